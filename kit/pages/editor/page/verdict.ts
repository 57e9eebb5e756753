/** The line that says how the step stands. After a reload, it says what the last run has found. */
import type { Step } from '#course/catalog.ts'
import { FIRST_TASK_DONE } from '#course/first-task.ts'
import type { Texts } from '../../course-data/lab-data.ts'
import { html } from '../../elements.ts'
import { hasSeen, readResult } from '../../saved-work/page/saved-results.ts'
import { stepStatus } from '../../saved-work/page/saved-work.ts'

const COLOURS: Readonly<Record<string, string>> = { passed: 'good', wrong: 'bad', broken: 'bad' }

export function createVerdict(step: Step) {
  const element = html('p', { class: 'verdict', role: 'status' })

  return {
    element,
    say(text: string): void {
      element.className = 'verdict'
      element.textContent = text
    },
    /** @param texts the step's files as they are now */
    showResult(texts: Texts): void {
      const status = stepStatus(step.id)
      if (!status) return
      const result = readResult(step.id)
      const hasPassed = status === 'passed'
      const isChanged = result && Object.entries(texts).some(([path, text]) => !hasSeen(result, path, text))
      if (!hasPassed && (!result || isChanged)) return
      const summary = result ? `: ${result.summary.replace(/ {2,}/, ', ')}` : ''
      const sentence = isChanged
        ? `Step ${step.id} passed before your last change.`
        : `Step ${step.id}${hasPassed ? ' passes' : ''}${summary}.`
      element.className = `verdict ${result?.summary === FIRST_TASK_DONE ? 'good' : (COLOURS[status] ?? 'open')}`
      element.textContent = sentence
    },
  }
}
