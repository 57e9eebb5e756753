/**
 * An open puzzle with switches. It shows the verdicts of all situations, and the time line of one. The page's address
 * holds the setting, as in `?situation=hang&readiness=/alive`, so a reload keeps it, and a link can choose it.
 * Without such an address, the puzzle opens as the reader left it.
 */
import type { Setting } from '#course/switches/recording.ts'
import { runsOf, viewOf } from '#course/switches/view.ts'
import { chartHtml, legendHtml, verdictHtml } from '#pages/switches/timeline-html.ts'
import type { SwitchPuzzle } from '../puzzle.ts'
import { hideEnding, offerHint, part, place, showEnding, tell } from './puzzle-frame.ts'
import { isPuzzleSolved, savedLines, saveSetting } from './saved-puzzles.ts'

/** The build writes it in front of this code. */
declare const PUZZLE: SwitchPuzzle

const id = place.dataset.puzzle!
const view = viewOf(PUZZLE.recording, PUZZLE.goal)
const firstSetting = view.discussed[0]!
const repair = viewOf(PUZZLE.recording, PUZZLE.answer).discussed[0]!
const buttons = [...place.querySelectorAll('input')]
const address = new URLSearchParams(location.search)
const query = buttons.some(({ name }) => address.has(name)) ? address : new URLSearchParams(savedLines(id))

let ownSetting = { ...firstSetting, ...settingOf(buttons.filter(({ name, value }) => query.get(name) === value)) }
/** At first, a situation that goes wrong is open. It stays open when a switch changes, so that the effect can be seen. */
let chosen = view.situations.find(({ name }) => name === address.get('situation'))?.name
/** Our repair, while it is shown. The reader may vary it, but that is not their own setting, and solves nothing. */
let shownRepair: Setting | undefined
/** A link to the right setting does not solve the puzzle. */
let hasSwitched = false
let drawnRuns = runsOf(view, ownSetting)

offerHint()
place.addEventListener('open-puzzle', draw)
// Enter on a radio button would otherwise reload the page.
place.addEventListener('submit', (event) => event.preventDefault())
place.addEventListener('change', () => {
  const setting = settingOf(buttons.filter(({ checked }) => checked))
  if (shownRepair) showRepair(setting)
  else choose(setting)
  // In a small window, the effect may be out of view. The time line comes last, because it matters most.
  for (const effect of [...place.querySelectorAll('.puzzle-changed'), part('.sw-chart')]) {
    effect.scrollIntoView({ block: 'nearest' })
  }
})
part('#restart-puzzle').addEventListener('click', () => {
  chosen = undefined
  choose(firstSetting)
})
part('#show-repair').addEventListener('click', () => showRepair(shownRepair ? undefined : repair))
part('.switches').addEventListener('click', ({ target }) => {
  const pressed = (target as Element).closest('button')
  if (!pressed) return
  chosen = pressed.value
  keepInAddress()
  draw()
  part('.switches [aria-expanded="true"]').focus()
})

function settingOf(some: readonly HTMLInputElement[]): Setting {
  return Object.fromEntries(some.map(({ name, value }) => [name, value]))
}

function showRepair(setting: Setting | undefined): void {
  shownRepair = setting
  draw()
}

function choose(setting: Setting): void {
  ownSetting = setting
  shownRepair = undefined
  hasSwitched = true
  saveSetting(id, String(new URLSearchParams(setting)))
  keepInAddress()
  draw()
}

function keepInAddress(): void {
  history.replaceState(null, '', `?${new URLSearchParams({ ...(chosen && { situation: chosen }), ...ownSetting })}`)
}

function draw(): void {
  const setting = shownRepair ?? ownSetting
  for (const button of buttons) button.checked = setting[button.name] === button.value
  for (const lines of place.querySelectorAll<HTMLElement>('[data-switch]')) {
    lines.hidden = setting[lines.dataset.switch!] !== lines.dataset.value
  }
  part('#show-repair').textContent = shownRepair ? 'Back to my setting' : 'Show a repair'

  const runs = runsOf(view, setting)
  const failed = runs.filter(({ meetsGoal }) => !meetsGoal)
  const open = runs.find(({ name }) => name === chosen) ?? failed[0] ?? runs[0]!
  chosen = open.name
  const drawn = runs.map((run, index) => {
    const mark = run.outcome === drawnRuns[index]!.outcome ? '' : ' class="puzzle-changed"'
    const head = `<button type="button"${mark} value="${run.name}" aria-expanded="${run === open}">${verdictHtml(run)}</button>`
    return `<div class="sw-run">${head}${run === open ? chartHtml(view, run) + legendHtml(view, [run]) : ''}</div>`
  })
  part('.switches').innerHTML = drawn.join('')
  drawnRuns = runs

  if (failed.length > 0) {
    hideEnding()
    const passed = runs.length - failed.length
    const signs = runs.map(({ meetsGoal }) => (meetsGoal ? '✔' : '✖')).join('')
    const earlier = isPuzzleSolved(id) ? ' You have solved this puzzle before.' : ''
    const colour = passed > 0 ? 'puzzle-onward' : 'run-bad'
    tell(`${signs} This setting works in ${passed} of ${runs.length} situations.${earlier}`, colour)
  } else {
    showEnding((hasSwitched || isPuzzleSolved(id)) && !shownRepair)
    tell('✔ This setting solves the puzzle.', 'run-good')
  }
}
