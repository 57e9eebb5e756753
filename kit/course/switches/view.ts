/**
 * The part of a recording that one figure shows. A chapter chooses it in a comment:
 *
 *     <!-- switches: hang readiness=/alive liveness=none,/alive -->   one situation, and one switch with two values
 *     <!-- switches: good preStop=none,sleep seconds=60 -->           only the first minute
 *     <!-- switches: goal liveness=/health -->                        all situations, all switches, and the goal
 *     <!-- switches: all liveness=/alive -->                          all situations with one setting
 *
 * A switch that is not named has its first value. A figure of one situation does not show it, so a chapter can
 * introduce its switches one at a time.
 */
import { excerptOf, filled } from './manifest.ts'
import {
  COLUMNS,
  type Period,
  POD_STATES,
  type PodState,
  type Recording,
  type Run,
  runKey,
  type Setting,
  type Situation,
  type Switch,
  settingsOf,
  situationsOfGoal,
} from './recording.ts'

export interface View {
  readonly recording: Recording
  readonly situations: readonly Situation[]
  readonly shown: readonly Switch[]
  /** The switches that the reader can change, with the values that they offer. */
  readonly offered: readonly Switch[]
  /** Where nobody can switch, the figure shows all of these. A page begins with the first. */
  readonly discussed: readonly Setting[]
  readonly hasGoal: boolean
  readonly seconds: number | undefined
}

export type ShownRun = Run & Situation

export function viewOf(recording: Recording, words: string): View {
  const [subject = '', ...assignments] = words.split(' ')
  const { seconds, ...given }: Setting = Object.fromEntries(assignments.map((word) => word.split('=')))
  const namesOf = (all: readonly { name: string }[]) => all.map(({ name }) => name)
  const demand = (word: string, known: readonly string[]) => {
    if (!known.includes(word)) throw new Error(`In "switches: ${words}", replace "${word}" with: ${known.join(', ')}.`)
  }
  demand(subject, [...namesOf(recording.situations), 'all', 'goal'])
  for (const name of Object.keys(given)) demand(name, namesOf(recording.switches))
  const chosen = recording.switches.map((control) => {
    const values = given[control.name]?.split(',') ?? control.values.slice(0, 1)
    for (const value of values) demand(value, control.values)
    return { ...control, values }
  })
  const situation = recording.situations.find(({ name }) => name === subject)
  return {
    recording,
    situations: situation ? [situation] : situationsOfGoal(recording.situations),
    shown: recording.switches.filter(({ name }) => !situation || name in given),
    offered: subject === 'goal' ? recording.switches : chosen.filter(({ values }) => values.length > 1),
    discussed: settingsOf(chosen),
    hasGoal: subject === 'goal',
    seconds: seconds ? Number(seconds) : undefined,
  }
}

/** One run for each situation of the view. */
export function runsOf({ recording, situations, seconds }: View, setting: Setting): ShownRun[] {
  return situations.map((situation) => {
    const run = { ...situation, ...recording.runs[runKey(recording, situation, setting)]! }
    return seconds ? beginningOf(run, seconds) : run
  })
}

export function describeSetting(view: View, setting: Setting): string[] {
  return view.shown.map(({ name, label }) => `${label}: ${setting[name]}`)
}

/** Where nobody can switch, each run has its own YAML. It is empty if the setting leaves out the fields in question. */
export function yamlOf({ recording, shown, offered }: View, setting: Setting): string {
  const discussed = offered.length > 0 ? offered : shown
  const present = discussed.filter((control) => filled({ text: '', control }, setting).length > 0)
  return excerptOf(recording, present)
    .flatMap((line) => filled(line, setting))
    .join('\n')
}

/**
 * The number of each decision of a run. A decision keeps its number when the reader switches. To keep the numbers
 * small, decisions that never occur in the same run may share one.
 */
export function decisionNumbers(view: View, run: ShownRun): number[] {
  const sentencesOf = ({ decisions }: Run) => decisions.map(({ component, text }) => `${component} ${text}`)
  const sentencesWith = (setting: Setting) =>
    sentencesOf(runsOf(view, { ...view.discussed[0], ...setting }).find(({ name }) => name === run.name)!)
  const longestFirst = settingsOf(view.offered)
    .map(sentencesWith)
    .toSorted((a, b) => b.length - a.length)
  // The run that the reader sees first is numbered in the order of time.
  const alternatives = [sentencesWith({}), ...longestFirst]
  const numbers = new Map<string, number>()
  for (const sentence of new Set(alternatives.flat())) {
    const neighbours = alternatives.filter((sentences) => sentences.includes(sentence)).flat()
    let number = 1
    while (neighbours.some((neighbour) => numbers.get(neighbour) === number)) number++
    numbers.set(sentence, number)
  }
  return sentencesOf(run).map((sentence) => numbers.get(sentence)!)
}

/** The states that a legend must explain. */
export function statesIn(runs: readonly Run[]): PodState[] {
  const used = new Set(runs.flatMap(({ rows }) => rows.flatMap(({ bars }) => bars.map(({ state }) => state))))
  return (Object.keys(POD_STATES) as PodState[]).filter((state) => used.has(state))
}

/** The times that an axis names, without its end. */
export function ticksOf({ seconds }: Situation): number[] {
  const step = [10, 30, 60].find((each) => seconds / each <= 7) ?? 120
  return Array.from({ length: Math.ceil(seconds / step) }, (_, index) => index * step)
}

/** "1:05" */
export function clockTime(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

function beginningOf(run: ShownRun, seconds: number): ShownRun {
  const slices = (run.good.length * seconds) / run.seconds
  if (slices % COLUMNS !== 0) throw new Error(`The runs of "${run.name}" cannot be cut after ${seconds} seconds.`)
  const cut = <Part extends Period>(parts: readonly Part[]) =>
    parts.filter(({ from }) => from < seconds).map((part) => ({ ...part, to: Math.min(part.to, seconds) }))
  return {
    ...run,
    seconds,
    rows: run.rows.map((row) => ({ ...row, bars: cut(row.bars) })),
    periods: cut(run.periods),
    decisions: run.decisions
      .map((decision) => ({ ...decision, marks: decision.marks.filter(({ at }) => at < seconds) }))
      .filter(({ marks }) => marks.length > 0),
    good: run.good.slice(0, slices),
    bad: run.bad.slice(0, slices),
  }
}
