/**
 * Recorded runs as time lines. The site's builder draws the first setting with this file, and the page draws the others.
 * Times become percentages of the width, so that the text keeps its size on every screen.
 */
import {
  type Bar,
  inColumns,
  type Mark,
  type Outline,
  type Period,
  POD_STATES,
  type Row,
  type Setting,
} from '#course/switches/recording.ts'
import {
  clockTime,
  decisionNumbers,
  runsOf,
  type ShownRun,
  statesIn,
  ticksOf,
  type View,
} from '#course/switches/view.ts'
import { escapeHtml } from '../escape-html.ts'

type NumberedMark = Mark & { readonly number: number }

/** With more rows than this, the bars are thinner. */
const MAX_FULL_ROWS = 6
const MARK_WIDTH_EM = 1.4

export function timelinesHtml(view: View, setting: Setting): string {
  const runs = runsOf(view, setting)
  const drawn = runs.map((run) => `<div class="sw-run">${verdictHtml(run)}${chartHtml(view, run)}</div>`)
  return drawn.join('') + legendHtml(view, runs)
}

export function legendHtml(view: View, runs: readonly ShownRun[]): string {
  const { good, bad } = view.recording.counted
  const key = (name: string, meaning: string) => `<span><i class="is-${name}"></i>${meaning}</span>`
  const legend = [
    ...statesIn(runs).map((state) => key(state, POD_STATES[state].meaning)),
    key('good', good),
    key('bad', bad),
  ]
  return `<div class="sw-legend" aria-hidden="true">${legend.join('')}</div>`
}

/** How far the setting is from the goal. */
export function scoreHtml(view: View, setting: Setting): string {
  const runs = runsOf(view, setting)
  const passed = runs.filter(({ meetsGoal }) => meetsGoal).length
  const words =
    passed === runs.length ? 'You have reached the goal.' : `Good in ${passed} of ${runs.length} situations.`
  return `<span aria-hidden="true">${runs.map(signOf).join('')}</span> ${words}`
}

function signOf({ meetsGoal }: ShownRun): string {
  const [name, label, sign] = meetsGoal ? ['met', 'Good:', '✔'] : ['missed', 'Bad:', '✖']
  return `<span class="sw-${name}" role="img" aria-label="${label}">${sign}</span>`
}

export function verdictHtml(run: ShownRun): string {
  return `<div class="sw-title">${escapeHtml(run.title)}</div><div class="sw-outcome">${signOf(run)}<span>${escapeHtml(run.outcome)}</span></div>`
}

export function chartHtml(view: View, run: ShownRun): string {
  const { recording } = view
  const numbers = decisionNumbers(view, run)
  const line = (name: string, label: string, content: string) =>
    `<div class="sw-${name}"><span>${escapeHtml(label)}</span><div>${content}</div></div>`
  const pods = run.rows.map(({ label, bars }, index) => {
    const marks = marksIn(run, numbers, index)
    const drawn = bars.map((bar) => barHtml(run, bar, marks))
    return line('pod', label === run.rows[index - 1]?.label ? '' : label, drawn.join('') + marksHtml(run, marks))
  })
  const periods = run.periods.map((period, index) =>
    labelHtml(period, 'period', `${placeOf(run, period)};--line:${index}`),
  )
  const ticks = ticksOf(run).map((tick) => `<span style="left:${share(run, tick)}">${clockTime(tick)}</span>`)
  const otherMarks = marksHtml(run, marksIn(run, numbers, undefined))
  const decisions = run.decisions.map(
    ({ component, text, marks }, index) =>
      `<li><i class="sw-mark" aria-hidden="true">${numbers[index]}</i><span><span class="sw-spoken">At ${clockTime(marks[0]!.at)}: </span>The <b>${escapeHtml(component)}</b> ${escapeHtml(text)}.</span></li>`,
  )
  const description = [
    ...run.periods.map(describe),
    ...run.rows.map(describeRow),
    ...describeHarm(recording, run),
  ].join('. ')
  return [
    `<div class="sw-chart${run.rows.length > MAX_FULL_ROWS ? ' sw-thin' : ''}" style="--periods:${periods.length}" role="img" aria-label="Time line. ${escapeHtml(description)}.">`,
    line('periods', '', periods.join('')),
    otherMarks && line('decided', '', otherMarks),
    ...pods,
    line('counts', recording.counted.label, countsSvg(run)),
    line('axis', 'minutes', ticks.join('')),
    `</div>${decisions.length > 0 ? `<ol>${decisions.join('')}</ol>` : ''}`,
  ].join('')
}

/** The bar's word stands in its longest stretch without a mark. */
function barHtml(run: ShownRun, bar: Bar, marks: readonly NumberedMark[]): string {
  const cuts = [bar.from, ...marks.map(({ at }) => at).filter((at) => at > bar.from && at < bar.to), bar.to]
  const stretches = cuts.slice(1).map((to, index) => ({ from: cuts[index]!, to, text: bar.text }))
  const longest = stretches.reduce((best, each) => (each.to - each.from > best.to - best.from ? each : best))
  const shape = `<span class="sw-bar is-${bar.state}" style="${placeOf(run, bar)}" title="${escapeHtml(describe(bar))}"></span>`
  return shape + labelHtml(longest, 'word', placeOf(run, longest))
}

function labelHtml({ text }: Period, name: string, style: string): string {
  return `<span class="sw-${name}" style="${style}"><span>${escapeHtml(text)}</span></span>`
}

function marksIn({ decisions }: ShownRun, numbers: readonly number[], row: number | undefined): NumberedMark[] {
  return decisions
    .flatMap(({ marks }, index) => marks.map((mark) => ({ ...mark, number: numbers[index]! })))
    .filter((mark) => mark.row === row)
    .toSorted((a, b) => a.at - b.at)
}

/** A mark moves to the right as far as it must, so that it covers no earlier mark. */
function marksHtml(run: ShownRun, marks: readonly NumberedMark[]): string {
  let left = ''
  const drawn = marks.map(({ at, number }) => {
    left = left ? `max(${share(run, at)}, ${left} + ${MARK_WIDTH_EM}em)` : share(run, at)
    return `<i class="sw-mark" style="left:${left}">${number}</i>`
  })
  return drawn.join('')
}

/** A column for each slice of time, with the bad part at the bottom. */
function countsSvg(run: ShownRun): string {
  const bad = inColumns(run.bad)
  const all = inColumns(run.good).map((good, column) => good + bad[column]!)
  const most = Math.max(1, ...all)
  const path = (name: string, counts: readonly number[]) =>
    `<path class="is-${name}" d="${counts.map((count, column) => (count ? `M${column} ${most}v-${count}h.8V${most}` : '')).join('')}"/>`
  return `<svg aria-hidden="true" viewBox="0 0 ${all.length} ${most}" preserveAspectRatio="none">${path('good', all)}${path('bad', bad)}</svg>`
}

function placeOf(run: ShownRun, { from, to }: Period): string {
  return `left:${share(run, from)};width:${share(run, to - from)}`
}

function share({ seconds }: ShownRun, part: number): string {
  return `${((100 * part) / seconds).toFixed(2)}%`
}

function describe({ from, to, text }: Period): string {
  return `${clockTime(from)}${to > from ? ` to ${clockTime(to)}` : ''}: ${text}`
}

function describeHarm({ counted }: Outline, { bad, seconds }: ShownRun): string[] {
  const first = bad.findIndex((count) => count > 0)
  const last = bad.findLastIndex((count) => count > 0)
  const timeOf = (slice: number) => clockTime((slice * seconds) / bad.length)
  return first < 0 ? [] : [`Some ${counted.label} were ${counted.bad} between ${timeOf(first)} and ${timeOf(last + 1)}`]
}

function describeRow({ label, bars }: Row, index: number): string {
  return `Row ${index + 1}, ${label}, ${bars.map((bar) => `${describe(bar)} (${POD_STATES[bar.state].meaning})`).join('; ')}`
}
