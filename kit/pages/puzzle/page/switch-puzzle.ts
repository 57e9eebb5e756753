/**
 * An open puzzle with switches. It shows the verdicts of all situations, and the time line of one. The page's address
 * holds the setting, as in `?situation=hang&readiness=/alive`, so a reload keeps it, and a link can choose it.
 */
import type { Setting } from '#course/switches/recording.ts'
import { runsOf, viewOf } from '#course/switches/view.ts'
import { chartHtml, legendHtml, verdictHtml } from '../../switches/timeline-html.ts'
import type { SwitchPuzzle } from '../puzzle.ts'
import { hideEnding, offerHint, part, place, showEnding, tell } from './puzzle-frame.ts'

/** The build writes it in front of this code. */
declare const PUZZLE: SwitchPuzzle

const view = viewOf(PUZZLE.recording, PUZZLE.goal)
const firstSetting = view.discussed[0]!
const repair = viewOf(PUZZLE.recording, PUZZLE.answer).discussed[0]!
const query = new URLSearchParams(location.search)
const buttons = [...place.querySelectorAll('input')]

let ownSetting = { ...firstSetting, ...settingOf(buttons.filter(({ name, value }) => query.get(name) === value)) }
/** Until the reader chooses a situation, the first one that goes wrong is open. */
let chosen = view.situations.find(({ name }) => name === query.get('situation'))?.name
let showsRepair = false
/** A link to the right setting does not solve the puzzle. */
let hasSwitched = false

offerHint()
place.addEventListener('open-puzzle', draw)
// Enter on a radio button would otherwise reload the page.
place.addEventListener('submit', (event) => event.preventDefault())
place.addEventListener('change', () => choose(settingOf(buttons.filter(({ checked }) => checked))))
part('#restart-puzzle').addEventListener('click', () => {
  chosen = undefined
  choose(firstSetting)
})
part('#show-repair').addEventListener('click', () => {
  showsRepair = !showsRepair
  draw()
})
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

function choose(setting: Setting): void {
  ownSetting = setting
  showsRepair = false
  hasSwitched = true
  keepInAddress()
  draw()
}

function keepInAddress(): void {
  history.replaceState(null, '', `?${new URLSearchParams({ ...(chosen && { situation: chosen }), ...ownSetting })}`)
}

function draw(): void {
  const setting = showsRepair ? repair : ownSetting
  for (const button of buttons) button.checked = setting[button.name] === button.value
  for (const lines of place.querySelectorAll<HTMLElement>('[data-switch]')) {
    lines.hidden = setting[lines.dataset.switch!] !== lines.dataset.value
  }
  part('#show-repair').textContent = showsRepair ? 'Back to my setting' : 'Show a repair'

  const runs = runsOf(view, setting)
  const failed = runs.filter(({ meetsGoal }) => !meetsGoal)
  const open = runs.find(({ name }) => name === chosen) ?? failed[0] ?? runs[0]!
  const drawn = runs.map((run) => {
    const head = `<button type="button" value="${run.name}" aria-expanded="${run === open}">${verdictHtml(run)}</button>`
    return `<div class="sw-run">${head}${run === open ? chartHtml(view, run) + legendHtml(view, [run]) : ''}</div>`
  })
  part('.switches').innerHTML = drawn.join('')

  if (failed.length > 0) {
    hideEnding()
    tell(`✖ This setting works in ${runs.length - failed.length} of ${runs.length} situations.`, 'run-bad')
  } else {
    showEnding(hasSwitched && !showsRepair)
    tell('✔ This setting solves the puzzle.', 'run-good')
  }
}
