/** The grades of incidents in their own words: as a table in the terminal, and as `incidents.csv`. */
import { join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { alignColumns } from '#terminal/layout.ts'
import type { Roster } from '../../../checker/intake/roster.ts'
import { writeTable } from '../../../checker/intake/spreadsheet.ts'
import { type Answering, howToAnswer, questionsAboutClass, withAnswers } from '../../../checker/report/answers.ts'
import type { ClassRow } from '../../../checker/report/class-page.ts'
import { plainLine, plainText } from '../../../checker/report/plain-text.ts'
import { HAND_IN_FILES, openResults } from '../../../checker/report/results-folder.ts'
import { sandboxNote } from '../../../checker/report/sandbox-note.ts'
import { studentPage } from '../../../checker/report/student-page.ts'
import { numberOfIncident } from './incident-steps.ts'

interface Line {
  readonly id: string
  readonly name: string
  /** One for each incident. Points in doubt are empty. */
  readonly cells: readonly { readonly status: string; readonly points: string }[]
  readonly points: string
  readonly maxPoints: number
  readonly notes: readonly string[]
}

/** Of a file's name, without `.html.tmp`. */
const MAX_NAME = 200

export function tableOfIncidents(rows: readonly ClassRow[], lab: Lab, roster: Roster, answering: Answering): string {
  const lines = linesOf(rows, lab, roster)
  const table = alignColumns([
    ['Student', ...titlesOf(lab), 'Points'],
    ...lines.map(({ id, cells, points, maxPoints }) => [
      id,
      ...cells.map(({ status }) => status),
      `${points || '?'} of ${maxPoints}`,
    ]),
  ])
  const notes = lines.flatMap(({ id, notes }) => notes.map((note) => `  ${id}: ${note}`))
  const sandbox = sandboxNote(rows.flatMap(({ grade }) => grade.labs))
  const questions = [
    ...questionsAboutClass(
      rows.map(({ final }) => final),
      answering,
    ),
    ...rows.flatMap(({ grade, final }) => withAnswers(grade.id, final, answering)),
  ]
  for (const { text, details = [] } of questions) {
    if (details.length > 0) notes.push(`  ${text}: ${details.map(plainLine).join('; ')}`)
  }
  const answers = questions.flatMap(({ lines }) =>
    lines.flatMap(({ label, line }) => [`  ${label}`, `    ${plainText(line)}`]),
  )
  return [
    table,
    ...(notes.length > 0 ? ['', 'Who needs a look', ...notes] : []),
    ...(answers.length > 0 ? ['', howToAnswer(answering), ...answers] : []),
    '',
    ...(answering.basis ?? []).map(plainLine),
    ...sandbox,
  ].join('\n')
}

/** Unlike the other reports, these stay when a later run grades labs into the same folder. */
export function writeIncidentReports(out: string, rows: readonly ClassRow[], lab: Lab, roster: Roster): string {
  const titles = titlesOf(lab)
  const lines = linesOf(rows, lab, roster).map(({ id, name, cells, points, notes }) => ({
    id: plainText(id),
    name,
    ...Object.fromEntries(cells.map((cell, at) => [titles[at], cell.points])),
    points,
    notes: notes.join('; '),
  }))
  const files = new Map([['incidents.csv', writeTable(['id', 'name', ...titles, 'points', 'notes'], lines)]])
  for (const { grade, final } of rows) {
    const name = encodeURIComponent(Buffer.from(grade.id).toString()).slice(0, MAX_NAME)
    files.set(`incidents/${name}.html`, studentPage(grade, final))
  }
  openResults(out).replace(files, (path) => HAND_IN_FILES.test(path))
  return `Points: ${join(out, 'incidents.csv')}. Reports with the commands: ${join(out, 'incidents')}`
}

function titlesOf({ steps }: Lab): string[] {
  return steps.map(({ id }) => `Incident ${numberOfIncident(id)}`)
}

/** Those on the roster who have handed in nothing come last. */
function linesOf(rows: readonly ClassRow[], lab: Lab, roster: Roster): Line[] {
  const maxPoints = lab.steps.reduce((sum, { points }) => sum + points, 0)
  const cells = lab.steps.map(() => ({ status: 'missing', points: '0' }))
  const absent = roster
    .filter(({ id }) => !rows.some(({ grade }) => grade.id === id))
    .map(({ id, name }) => ({ id: plainLine(id), name: plainLine(name), cells, points: '0', maxPoints, notes: [] }))
  return [...rows.map((row) => lineOf(row, lab)), ...absent]
}

function lineOf({ grade, final }: ClassRow, lab: Lab): Line {
  const steps = grade.labs.flatMap((each) => each.steps)
  const cells = lab.steps.map(({ id }) => {
    const status = steps.find(({ step }) => step === id)?.status
    if (!status || final.questions.some((question) => question.startsWith(`${id}: `))) {
      return { status: status ? 'needs a look' : 'grade again', points: '' }
    }
    const word = status === 'passed' ? 'solved' : status === 'not begun' ? 'missing' : 'not solved'
    return { status: word, points: String(final.steps.find(({ step }) => step === id)?.points) }
  })
  const problem = grade.status === 'graded' ? [] : [`${grade.status}: ${grade.reason}`]
  const remarks = (grade.remarks ?? []).filter((remark) => !final.questions.some((each) => each.includes(remark)))
  const notes = [
    ...problem,
    ...final.questions,
    grade.assumption ?? [],
    ...remarks,
    ...final.notes,
    final.privateNote ?? [],
  ].flat()
  return {
    id: plainLine(grade.id),
    name: plainLine(grade.name),
    cells,
    points: final.questions.length > 0 || final.isExcused || grade.status === 'error' ? '' : String(final.points),
    maxPoints: final.maxPoints,
    notes: notes.map((note) => plainText(note).replace(/\s/g, ' ')),
  }
}
