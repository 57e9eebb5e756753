/** The part of the class page that shows how far each student has come in each chapter. */
import { type ClassRow, link, section } from '../../../checker/report/class-page.ts'
import { escapeMarkup } from '../../../checker/report/plain-text.ts'
import { chapterProgress, describeCode, describeWork } from './lesson-progress.ts'

const ABOUT_PROGRESS =
  'The checker has tested the code against the lessons. What was written, watched or taken from a checkpoint is mostly ' +
  "from the student's own record, which students can edit."

/** Returns HTML, which is empty if nobody has begun a chapter. */
export function progressSection(rows: readonly ClassRow[]): string {
  const lines = rows.flatMap(({ grade }) => {
    const begun = grade.labs.flatMap((lab) => lab.steps).flatMap((step) => chapterProgress(grade, step) ?? [])
    return begun.map((progress) => {
      const { step, title } = progress.step
      return [link(grade), ...[`${step} ${title}`, describeCode(progress), describeWork(progress)].map(escapeMarkup)]
    })
  })
  if (lines.length === 0) return ''
  return `${section('Who has come how far', lines, '')}<p><small>${ABOUT_PROGRESS}</small></p>`
}
