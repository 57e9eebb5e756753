/** The checker overwrites only its own grades. Any other value in a gradebook's cell may have been entered by hand. */
import { acceptance, tokenOf } from '../grade/change-questions.ts'
import { holdBack } from '../grade/disagreements.ts'
import { finalGrade } from '../grade/final-grade.ts'
import type { Cell, GradedRun, History, WrittenCell } from '../grade/history.ts'
import { numberIn, withoutGrouping } from '../intake/columns.ts'
import type { Decisions } from '../shared/decisions.ts'
import { hasGrade, isExcusedIn, pointsInCell } from './gradebook.ts'

/** Other texts, such as Blackboard's "Needs Grading", only say that there is no grade yet. */
const GRADE_AS_TEXT = /^(\d|[A-F][+-]?$|(in)?complete$|pass|fail)/i

/** Returns the decisions with the cells to keep and a question about the others. Adds the cells to the history. */
export function compareCells(history: History, { cells, grades, steps }: GradedRun, decided: Decisions): Decisions {
  if (decided.reused?.some(({ isColumn }) => isColumn)) return decided
  const byId = new Map(grades.map((grade) => [grade.id, grade]))
  const accepted = new Set(decided.accept)
  const keptCells = new Map<string, string>()
  const open: (Cell & { readonly value: number })[] = []
  for (const cell of cells) {
    const { key, student, person, text } = cell
    const written: WrittenCell = { values: [], ...history.cells.get(key), steps, submitted: person.submitted }
    history.cells.set(key, written)
    const grade = byId.get(student)
    const isZeroForMissing = written.wasMissing === true && numberIn(text) === 0
    written.wasMissing = isZeroForMissing || (!grade && written.values.length === 0)
    const row = grade && { grade, final: finalGrade(grade, decided) }
    if (!row || !hasGrade(row) || isExcusedIn(text)) continue
    const value = pointsInCell(row.final, cell.maximum)
    const isOurs = isZeroForMissing || [...written.values, value].some((each) => explains(each, cell))
    // An export from before the change by hand must not undo that change.
    const foreign = isOurs ? written.kept : text
    if (foreign !== undefined && accepted.has(tokenFor('keep', key, foreign))) {
      written.kept = foreign
      keptCells.set(student, foreign)
    } else if (isOurs || accepted.has(tokenFor('replace', key, text))) {
      written.values = [...new Set([...written.values, value])]
    } else {
      open.push({ ...cell, value })
    }
  }
  const tokens = (answer: string) => open.map(({ key, text }) => ({ token: tokenFor(answer, key, text) }))
  const advice = open.length > 1 ? '. To keep only some, paste both lines, and delete the other "keep" codes' : ''
  const ids = open.map(({ student }) => student)
  return holdBack({ ...decided, keptCells }, ids, {
    text: `The gradebook has points that the checker has no record of, so they may have been entered by hand${advice}`,
    details: open.map(
      ({ key, person, text, value }) =>
        `${person.name} has ${text} (${tokenFor('keep', key, text)}), and earns ${value}`,
    ),
    lines: [
      acceptance(tokens('keep'), "To keep the gradebook's points, also in later runs:"),
      acceptance(tokens('replace'), 'To replace them:'),
    ],
  })
}

function tokenFor(answer: string, key: string, text: string): string {
  return tokenOf(answer, [key, numberIn(text) ?? text])
}

/** True if the cell has no grade, or has this value, rounded to the cell's decimals. A whole number may be a raised grade. */
function explains(value: number, { text }: Cell): boolean {
  const shown = numberIn(text)
  if (shown === undefined) return !GRADE_AS_TEXT.test(text)
  const halfOfLastDigit = (number: string) => 0.5 / 10 ** (number.split(/[.,]/)[1]?.length ?? 0)
  const digits = withoutGrouping(text)
  const tolerance = Math.max(0.01, /[.,]/.test(digits) ? halfOfLastDigit(digits) : 0)
  return Number(Math.abs(shown - value).toFixed(3)) <= tolerance
}
