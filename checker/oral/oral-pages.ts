/** The sheets of an oral exam, and the teacher's key. A sheet contains nothing of the key. */
import { pageOf } from '../report/page.ts'
import { escapeMarkup } from '../report/plain-text.ts'
import type { CaughtChange } from './caught-change.ts'
import type { Question } from './questions.ts'

export interface Exam {
  readonly id: string
  readonly name: string
  readonly change?: CaughtChange | undefined
  readonly questions: readonly Question[]
}

const STYLE = '<style>pre { white-space: pre-wrap } section + section { break-before: page }</style>'

export function sheetsPage(exams: readonly Exam[]): string {
  return pageOf('Oral exam', STYLE + exams.map(sheetOf).join('\n'))
}

/** @param guideOf the address of a step's section in its guide */
export function keyPage(exams: readonly Exam[], guideOf: (step: string) => string): string {
  const link = (step: string) => `<a href="${escapeMarkup(guideOf(step))}">step ${escapeMarkup(step)}</a>`
  const keyOf = (exam: Exam) => {
    const { change, questions } = exam
    const failure = change
      ? `${changeOf(change)}<p>The tests then say this. ` +
        `For the effect on a cluster, see ${link(change.step)} in the ` +
        `guide.</p><pre>${escapeMarkup(change.report)}</pre>`
      : '<p>No step has passed, or the tests caught none of the changes that were tried. ' +
        'Let the student explain a function of your choice.</p>'
    const answers = questions.map(
      ({ step, text, answer }) => `<li>${escapeMarkup(text)}<br><b>${escapeMarkup(answer)}</b> (${link(step)})</li>`,
    )
    return `<section>${headingOf(exam)}${failure}<ol>${answers.join('')}</ol></section>`
  }
  return pageOf('Oral exam: the key', STYLE + exams.map(keyOf).join('\n'))
}

function sheetOf(exam: Exam): string {
  const { change, questions } = exam
  const aboutCode = change
    ? `<h3>Your code</h3>${changeOf(change)}<p>What breaks? On which input? What would a cluster do?</p>`
    : ''
  const items = questions.map(({ text }) => `<li><p>${escapeMarkup(text)}</p></li>`)
  return `<section>${headingOf(exam)}${aboutCode}<h3>Questions</h3><ol>${items.join('')}</ol></section>`
}

function headingOf({ id, name }: Exam): string {
  return `<h2>${escapeMarkup(name)}${id === name ? '' : ` <small>${escapeMarkup(id)}</small>`}</h2>`
}

function changeOf({ step, path, symbol, code, replacement }: CaughtChange): string {
  const [before, replaced, after] = code.map(escapeMarkup)
  const where =
    `<code>${escapeMarkup(symbol)}</code> in <code>${escapeMarkup(path)}</code> ` + `(step ${escapeMarkup(step)})`
  const what = replacement === '' ? 'is removed' : `becomes <code><mark>${escapeMarkup(replacement)}</mark></code>`
  return (
    `<p>In ${where}, the marked <code><mark>${replaced}</mark></code> ` +
    `${what}.</p><pre>${before}<mark><u>${replaced}</u></mark>${after}</pre>`
  )
}
