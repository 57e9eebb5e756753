/**
 * Identifies the columns in the table of a course platform.
 *
 * Moodle and Blackboard name them in the teacher's language, so they are identified by their order and content. If that
 * is ambiguous, the instructor must name the column.
 */
import { ACCOUNTS, FIRST_NAMES, GROUPS, IDS, LAST_NAMES, NAMES } from './column-titles.ts'
import { readTime } from './platform-time.ts'
import type { Table } from './spreadsheet.ts'

export interface Columns {
  readonly platform: 'Moodle' | 'Canvas' | 'Blackboard' | undefined
  /** Indexes of columns. */
  readonly id: number
  /** One column, or those of the first and the last name. */
  readonly names: readonly number[]
  /** Other columns that identify a person. */
  readonly keys: readonly number[]
  readonly login: number
  /** Columns that may name a student's group. */
  readonly groups: readonly number[]
  readonly submitted: number
  /** Moodle's columns that may have a student's own due date: one for it, and the status, which names an extension. */
  readonly due: readonly number[]
  /** Moodle's columns for the grade and the maximum grade. */
  readonly grade: number
  readonly maximum: number
}

export function columnsOf(table: Table, idColumn?: string): Columns {
  const own = (names: readonly string[]) => names.map((name) => table.indexOf(name)).filter((index) => index >= 0)
  const parts = [table.indexOf(...FIRST_NAMES), table.indexOf(...LAST_NAMES)].filter((index) => index >= 0)
  const name = table.indexOf(...NAMES)
  const known: Columns = {
    platform: table.indexOf('SIS Login ID') >= 0 || table.indexOf('SIS User ID') >= 0 ? 'Canvas' : undefined,
    id: own(IDS)[0] ?? -1,
    names: name >= 0 ? [name] : parts,
    keys: own([...IDS, ...NAMES, 'github_id']),
    login: table.indexOf('github_username', ...(table.indexOf('github_id') >= 0 ? ['username'] : [])),
    groups: own(GROUPS),
    submitted: table.indexOf('Last modified (submission)'),
    due: [],
    grade: -1,
    maximum: -1,
  }
  const ofPlatform = blackboardColumns(table, known) ?? moodleColumns(table, known) ?? known
  // A teacher may add the accounts to any platform's table, so they must not change which platform it is taken for.
  const columns = {
    ...ofPlatform,
    keys: [...ofPlatform.keys, ...own(ACCOUNTS)],
    login: known.login >= 0 ? known.login : table.indexOf(...ACCOUNTS),
  }
  return idColumn === undefined ? columns : { ...columns, id: named(table, idColumn) }
}

export function named(table: Table, name: string): number {
  const index = table.indexOf(name)
  if (index >= 0) return index
  throw new Error(
    `there is no column "${name}". Columns are: ${table.columns.map((column) => `"${column}"`).join(', ')}`,
  )
}

/**
 * `Lab 6 [Total Pts: 100 Score] |55123`. Before such columns come the last name, the first name, the user name and the
 * student's number.
 */
export function isBlackboardTitle(title: string): boolean {
  return /\|\s*\d+$/.test(title)
}

function blackboardColumns(table: Table, known: Columns): Columns | undefined {
  if (!table.columns.some(isBlackboardTitle)) return undefined
  const user = table.indexOf('Username')
  if (user >= 0) return { ...known, platform: 'Blackboard', id: user }
  return { ...known, platform: 'Blackboard', names: [1, 0], id: 2, keys: [2, 3] }
}

/** `Participant 1001`, `Teilnehmer/in1001`: a common word and a number. */
const PARTICIPANT = /^(\p{L}[^\d]*)(\d+)$/u

/** Undefined for rows that are not about a student, such as totals. */
export function participantNumber(cell: string): string | undefined {
  return PARTICIPANT.exec(cell.trim())?.[2]
}

/**
 * The columns of a grading worksheet, in their order (`mod/assign/gradingtable.php`): participant, name, [address,
 * phone, department and the like], status, [from, due, cut-off], [group], grade, maximum grade, [state of the marking
 * workflow], "can be changed", time of the submission. Those in brackets depend on the site and the assignment. If the
 * columns were moved, their English names are used.
 */
function moodleColumns(table: Table, known: Columns): Columns | undefined {
  // In the tables of other platforms, `Section 1` or `Team 2` looks like a participant.
  if (known.platform || known.login >= 0 || table.indexOf('canvas_user_id') >= 0) return undefined
  const places = table.columns.map((_, index) => index)
  const countParticipants = (index: number) => new Set(participantsIn(table, index).map((row) => row[index])).size
  // A column `ID` always has the ids. In some languages, that is Moodle's title for the participants.
  const candidates = table.indexOf('ID') >= 0 ? [table.indexOf('ID')] : places
  const id = candidates.find(
    (index) => !known.groups.includes(index) && countParticipants(index) > table.rows.length / 2,
  )
  if (id === undefined) return undefined
  const rows = participantsIn(table, id)
  const cellsOf = (index: number) => rows.map((row) => (row[index] ?? '').trim())
  const isGrade = (index: number) => cellsOf(index).every((cell) => /^-?$/.test(cell) || numberIn(cell) !== undefined)
  const isMaximum = (index: number) => new Set(cellsOf(index)).size === 1 && (numberIn(cellsOf(index)[0]!) ?? 0) > 0
  const found = places.find((index) => index > id && isGrade(index) && isMaximum(index + 1))
  const grade = table.indexOf('Grade') >= 0 ? table.indexOf('Grade') : (found ?? -1)
  // In a table of the instructor's own, `Seat 12` looks like a participant, too.
  const isElsewhere = known.id >= 0 ? known.id !== id : id > 0
  if (isElsewhere && found === undefined && table.indexOf('Maximum grade') < 0) return undefined
  // `stud4711` and `s-4711` may be student numbers of the university.
  const [, word = ''] = PARTICIPANT.exec(cellsOf(id)[0]!) ?? []
  if (/^[\w.-]+$/.test(word) && (grade < 0 || word.length < 5)) return undefined
  const hasTimes = (index: number) => cellsOf(index).some((cell) => readTime(cell) !== undefined)
  const emails = places.filter((index) => cellsOf(index).some((cell) => /^\S+@\S+$/.test(cell)))
  const isName = new Set(cellsOf(id + 1)).size > rows.length / 2 && !emails.includes(id + 1)
  // A status can have a date, too, after a dash.
  const isDate = (index: number) =>
    cellsOf(index).every((cell) => /^-?$|\p{Nd}{4}/u.test(cell) && !cell.includes(' - '))
  const hasClock = (index: number) => hasTimes(index) || cellsOf(index).some((cell) => /\p{Nd}:\p{Nd}{2}/u.test(cell))
  const isFilled = (index: number) => cellsOf(index).every((cell) => /\p{L}/u.test(cell))
  const afterGrade = found === undefined ? undefined : found + (isDate(found + 3) ? 3 : 4)
  const beforeGrade = places.filter((index) => index > id + 1 && index < grade)
  // Columns that are empty, or have phone numbers, are not the three dates: at least one of these has a time of day.
  const from = beforeGrade.find((index) => {
    const three = [index, index + 1, index + 2]
    return index + 2 < grade && isFilled(index - 1) && three.every(isDate) && three.some(hasClock)
  })
  const due = table.indexOf('Due date') >= 0 ? [table.indexOf('Due date')] : from === undefined ? [] : [from + 1]
  return {
    ...known,
    platform: 'Moodle',
    due: [...due, ...beforeGrade.filter((index) => !isDate(index) && isFilled(index) && !emails.includes(index))],
    id,
    names: known.names.length > 0 ? known.names : isName ? [id + 1] : [],
    keys: [id, ...(isName ? [id + 1] : []), ...emails, ...known.keys],
    groups: known.groups.length > 0 ? known.groups : beforeGrade,
    submitted: known.submitted >= 0 ? known.submitted : (afterGrade ?? places.findIndex(hasTimes)),
    grade,
    maximum: table.indexOf('Maximum grade') >= 0 || grade < 0 ? table.indexOf('Maximum grade') : grade + 1,
  }
}

/** The rows with a participant, whose word is that of most rows. */
function participantsIn({ rows }: Table, column: number): (readonly string[])[] {
  const wordOf = (row: readonly string[]) => PARTICIPANT.exec((row[column] ?? '').trim())?.[1]
  const words = rows.flatMap((row) => wordOf(row) ?? [])
  const count = (word: string) => words.filter((each) => each === word).length
  const most = [...new Set(words)].sort((a, b) => count(b) - count(a))[0]
  return rows.filter((row) => most !== undefined && wordOf(row) === most)
}

/** `50.00`, `50,00`, `1,000.00`, `1.000,00` or `1 000,00`. Undefined if it is not a number. */
export function numberIn(cell: string): number | undefined {
  const text = withoutGrouping(cell)
  return /^-?\d+([.,]\d+)?(e[+-]?\d+)?$/i.test(text) ? Number(text.replace(',', '.')) : undefined
}

/** Removes the separators of thousands. It leaves `1,000` as it is, because that comma may be a decimal one. */
export function withoutGrouping(cell: string): string {
  const text = cell.normalize('NFKC').trim()
  const [, separator, fraction] = /^-?\d{1,3}([ '’.,])\d{3}(?:\1\d{3})*((?!\1)[.,]\d+)?$/.exec(text) ?? []
  if (separator === undefined || (!fraction && /^-?\d+[.,]\d+$/.test(text))) return text
  return text.replaceAll(separator, '')
}
