/**
 * Finds each student's row in a gradebook.
 *
 * The roster may be from another platform than the gradebook, so that its ids are those of another column, such as "SIS
 * User ID". One column is chosen for the whole class, because one student's number in one column can be another
 * student's number in the next.
 */
import { columnsOf } from '../intake/columns.ts'
import { idIn, keyOf, mentions, type Person, peopleIn, type Roster } from '../intake/roster.ts'
import type { Table } from '../intake/spreadsheet.ts'

type Known = Pick<Person, 'id' | 'name'>

export interface GradebookRow {
  readonly person: Person
  /** The id under which the results of this person are stored. Undefined if there is no match. */
  readonly id: string | undefined
}

/** One for each row of the table. Undefined for rows that are not about a student. */
export function matchRows(table: Table, students: readonly Known[], roster: Roster): (GradebookRow | undefined)[] {
  const known = new Map<string, Known | undefined>()
  for (const person of roster) {
    // An address that two people share identifies neither.
    for (const key of new Set(person.keys.filter(isAddress))) known.set(key, known.has(key) ? undefined : person)
  }
  for (const student of [...students, ...roster]) known.set(keyOf(student.id), student)

  const people = peopleIn(table)
  const { keys, names } = columnsOf(table)
  const columns = [
    people.map((person) => person?.id ?? ''),
    ...keys.filter((index) => !names.includes(index)).map((index) => table.rows.map((cells) => idIn(cells[index]))),
  ]
  const matches = columns.map((cells) => cells.map((cell, row) => people[row] && known.get(keyOf(cell))))
  const scoreOf = (column: readonly (Known | undefined)[]) =>
    column.reduce((sum, match, row) => sum + (match ? (mentions(people[row]!.name, match.name) ? 2 : 1) : 0), 0)
  const scores = matches.map(scoreOf)
  const best = matches[scores.indexOf(Math.max(...scores))]!
  return people.map((person, row) => person && { person, id: best[row]?.id })
}

function isAddress(key: string): boolean {
  return key.includes('@')
}
