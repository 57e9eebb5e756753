/** The line that says how the step stands. It follows the saved result, which another tab or an opened file may change. */
import type { Lab, Step } from '#course/catalog.ts'
import { FIRST_TASK_DONE } from '#course/first-task.ts'
import { html } from '#pages/elements.ts'
import type { Texts } from '../../course-data/lab-data.ts'
import { hasCurrentNote } from '../../saved-work/page/saved-passes.ts'
import { hasSeen, readResult, saveStepStatus, stepStatus } from '../../saved-work/page/saved-results.ts'
import { ShownVerdict } from '../../saved-work/page/shown-verdict.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'

const COLOURS: Readonly<Record<string, string>> = { passed: 'good', wrong: 'bad', broken: 'bad' }

/** @param labTexts all files of the lab as they are now */
export function createVerdict(lab: Lab, step: Step, labTexts: () => Texts) {
  const element = html('p', { class: 'verdict', role: 'status' })
  const shown = new ShownVerdict(element)
  /** The result that the line shows. It is undefined while the line shows a message. */
  let shownResult: string | undefined = ''

  function showResult(): void {
    const status = stepStatus(step.id)
    const result = readResult(step.id)
    const hasPassed = status === 'passed'
    const summary = result ? `: ${result.summary.replace(/ {2,}/, ', ')}` : ''
    const sentence = hasPassed || result ? `Step ${step.id}${hasPassed ? ' passes' : ''}${summary}.` : ''
    if (sentence === shownResult) return
    shownResult = sentence
    element.className = `verdict ${result?.summary === FIRST_TASK_DONE ? 'good' : (COLOURS[status ?? ''] ?? 'open')}`
    const passedEarlier = result ? ' passed before your last change.' : ' passed earlier. Run the tests on this code.'
    const stale = hasPassed ? passedEarlier : ': changed since the last run.'
    const holds = () => sentence === '' || isStatusCurrent(lab, step, labTexts())
    shown.show({ content: [sentence], holds, whenStale: [`Step ${step.id}${stale}`] })
  }

  /** Code that has passed is passed again when it comes back, such as after a reset and its undo. */
  function restorePass(): void {
    if (stepStatus(step.id) === 'passed' || !hasCurrentNote(lab.name, step.id, labTexts())) return
    if (!isStatusCurrent(lab, step, labTexts())) saveStepStatus(step.id, 'passed')
  }

  onStorageChange(() => {
    restorePass()
    if (shownResult !== undefined) showResult()
  })
  return {
    element,
    showResult,
    /** @param judged the files that the message is about, if it is a verdict */
    say(text: string, judged?: Texts): void {
      shownResult = undefined
      element.className = 'verdict'
      const holds = judged && (() => Object.entries(labTexts()).every(([path, now]) => judged[path] === now))
      shown.show({ content: [text], holds, whenStale: ['Your code has changed since the last run.'] })
    },
  }
}

/** Whether the saved status is about the step's files as they are now. */
export function isStatusCurrent(lab: Lab, step: Step, texts: Texts): boolean {
  const result = readResult(step.id)
  const paths = step.files.map((file) => `labs/${lab.name}/src/${file}`)
  if (result && paths.every((path) => hasSeen(result, path, texts[path]!))) return true
  // A lesson or an opened file leaves a pass note, but no result.
  return stepStatus(step.id) === 'passed' && hasCurrentNote(lab.name, step.id, texts)
}
