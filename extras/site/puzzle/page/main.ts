/** An open puzzle with code: an editor in the place of the printed code, and its latest run beside it. */
import { typescriptLanguage } from '@codemirror/lang-javascript'
import { html } from '#pages/elements.ts'
import { createCodeView } from '../../code/page/code-view.ts'
import { createVersionList } from '../../code/page/version-list.ts'
import { replaceFile, saveEdit } from '../../saved-work/page/saved-work.ts'
import { onStorageChange, storageProblem } from '../../saved-work/page/storage.ts'
import type { Puzzle } from '../puzzle.ts'
import { hideEnding, offerHint, part, place, showEnding, tell } from './puzzle-frame.ts'
import { isSolved, roundsView, summaryOf } from './rounds-view.ts'
import { createRunner } from './runner.ts'
import { hasSolvedWith, isPuzzleSolved, pathOfLines, savedLines, takeOldLines } from './saved-puzzles.ts'

/** The build defines it. */
declare const PUZZLES: readonly Puzzle[]

const HAS_TOUCH_SCREEN = matchMedia('(pointer: coarse)').matches
const HOW_TO = HAS_TOUCH_SCREEN
  ? 'Tap the code to edit it. `console.log` prints values.'
  : 'Ctrl+Enter runs. `console.log` prints values. Escape, then Tab leaves the editor.'
const NO_FIGURE = 'The figure of your lines appears here when you run them.'

const puzzle = PUZZLES.find(({ step }) => step === place.dataset.puzzle)!
const path = pathOfLines(puzzle.step)
const play = createRunner(puzzle)
const panel = part('.puzzle-panel')
const result = part('#puzzle-result')
const dialog = place.closest('dialog')

let ownText = puzzle.obvious
/** The text that "Start again" has replaced, until the next edit. */
let discarded: string | undefined
let showsRepair = false
/** Counts the runs, so that the result of an outdated one is not shown. */
let latestRun = 0
/** The index of the situation that went wrong last. A reader who has repaired it wants to see it. */
let lastWrong = 0

const isMethod = puzzle.before?.includes('class {')
const language = typescriptLanguage.configure({ top: isMethod ? 'SingleClassItem' : 'Script' })
const code = createCodeView({ edited, run, extend: () => [] }, language)
const warning = html(
  'p',
  { class: 'run-bad', hidden: '' },
  'This browser cannot store your lines. Copy them to keep them.',
)

part('.code').replaceWith(code.element)
takeOldLines(puzzle.step, puzzle.obvious)
panel.append(
  warning,
  createVersionList(showSavedLines, (each) => each === path),
)
offerHint()
part('#run-puzzle').addEventListener('click', run)
part('#restart-puzzle').addEventListener('click', startAgain)
part('#show-repair').addEventListener('click', toggleRepair)
place.addEventListener('open-puzzle', open)
// Otherwise, one key in this tab would overwrite all that the reader has written in another.
onStorageChange(() => {
  if ((savedLines(puzzle.step) ?? puzzle.obvious) !== ownText) showSavedLines()
})
// In the editor, Escape frees the Tab key, and must not close the dialog.
code.element.addEventListener('keydown', (event) => {
  if (event.key === 'Escape') event.preventDefault()
})
// The link to the chapter would lose the reader's place in it.
dialog?.addEventListener('click', (event) => {
  if (!(event.target as Element).matches('[href^="read-"]')) return
  event.preventDefault()
  dialog.close()
})

function open(): void {
  showSavedLines()
  // On the puzzle's own screen, a screen reader should begin with the story.
  if (!document.getElementById('open-puzzle')) return
  if (!dialog) panel.scrollIntoView({ block: 'nearest' })
  // On a phone, the keyboard would cover the task.
  if (!HAS_TOUCH_SCREEN) code.focus()
}

/**
 * A stored text runs by itself only if it has solved the puzzle. Any other may be the endless loop that made the reader
 * reload. Until it runs, it has no figure.
 */
function showSavedLines(): void {
  ownText = savedLines(puzzle.step) ?? puzzle.obvious
  showsRepair = false
  discarded = undefined
  abandonRun()
  const { figure, obvious } = puzzle
  const isUntouched = ownText === obvious
  const rounds = [{ about: figure.about, figure, printed: [] }]
  result.replaceChildren(...(isUntouched ? roundsView(puzzle, rounds, obvious) : [html('p', {}, NO_FIGURE)]))
  result.classList.remove('outdated')
  const earlier = isPuzzleSolved(puzzle.step) ? '✔ You have solved this puzzle before. ' : ''
  tell(earlier + (isUntouched ? HOW_TO : 'Here are your lines again. Run them to draw their figure.'))
  showText()
  if (hasSolvedWith(puzzle.step, ownText)) void run()
}

function edited(_path: string, previous: string, text: string): void {
  discarded = undefined
  saveEdit(path, previous, { text, stub: puzzle.obvious })
  noteSaved(text)
  labelButtons()
  // A ✖ is what the reader is working on, and stays. A ✔ must not vouch for lines that have not run.
  if (!part('.puzzle-ending') && !result.hasAttribute('aria-busy')) return
  abandonRun()
  result.classList.add('outdated')
  tell('Run the changed lines to draw their figure.')
}

function noteSaved(text: string): void {
  ownText = text
  warning.hidden = storageProblem() === undefined
}

function startAgain(): void {
  const next = discarded ?? puzzle.obvious
  discarded = ownText === puzzle.obvious ? undefined : ownText
  showsRepair = false
  replaceFile(path, { text: next, stub: puzzle.obvious }, '"Start again"')
  noteSaved(next)
  showText()
  void run()
}

function toggleRepair(): void {
  showsRepair = !showsRepair
  showText()
  void run()
}

function shownText(): string {
  return showsRepair ? puzzle.repair.trimEnd() : ownText
}

function showText(): void {
  code.show(showsRepair ? 'Our repair' : 'Your lines', shownText(), showsRepair)
  panel.classList.toggle('shows-repair', showsRepair)
  labelButtons()
}

function labelButtons(): void {
  part('#restart-puzzle').textContent = discarded === undefined ? 'Start again' : 'Restore my lines'
  part('#show-repair').textContent = showsRepair ? 'Back to my lines' : 'Show a repair'
}

async function run(): Promise<void> {
  abandonRun()
  const thisRun = latestRun
  const text = shownText()
  result.setAttribute('aria-busy', 'true')
  tell('Running …')
  try {
    const rounds = await play(text)
    if (thisRun !== latestRun) return
    result.replaceChildren(...roundsView(puzzle, rounds, text, lastWrong))
    result.classList.remove('outdated')
    const summary = summaryOf(puzzle, rounds)
    if (isSolved(puzzle, rounds)) {
      tell(showsRepair ? '✔ This is our repair. Your own lines are kept.' : summary, 'run-good')
      showEnding(!showsRepair, text)
    } else {
      lastWrong = rounds.length - 1
      tell(summary, summary.startsWith('✖') ? 'run-bad' : 'puzzle-onward')
    }
    revealResult(showsRepair || text === puzzle.obvious || rounds.some(({ failure }) => failure))
  } catch (error) {
    if (thisRun !== latestRun) return
    result.classList.add('outdated')
    tell(`The lines could not be run. ${(error as Error).message.split('\n')[0]}`, 'run-bad')
  }
  result.removeAttribute('aria-busy')
}

function abandonRun(): void {
  latestRun++
  result.removeAttribute('aria-busy')
  hideEnding()
}

/** Shows the task, the code and the first row that goes wrong. A phone has room for either the code or the figure. */
function revealResult(isAboutCode: boolean): void {
  const isBeside = result.getBoundingClientRect().left > panel.getBoundingClientRect().right
  if (isBeside) {
    result.querySelector('.run-harm')?.scrollIntoView({ block: 'nearest' })
    panel.scrollIntoView({ block: 'nearest' })
  } else if (!isAboutCode) {
    part('.puzzle-tools').scrollIntoView()
  }
}
