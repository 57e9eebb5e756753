/**
 * A printer: the columns of one kind, and the cells that an object has in them.
 *
 * Columns with a priority above 0 are the ones that `kubectl get -o wide` adds; the server always sends them all.
 * Source: kubernetes `pkg/printers/internalversion/printers.go`, meta/v1 `TableColumnDefinition`.
 */
import type { ApiObject, LabelSelector } from '#kit/api/objects.ts'
import { valueAt } from '../schemas/schemas.ts'

export interface Column {
  readonly name: string
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'date'
  /** "name" marks the column of the name. */
  readonly format: string
  readonly description: string
  readonly priority: number
}

export type Cell = string | number | boolean | null

/** Marks a row whose object has come to its end, which lets clients leave it out. */
export interface RowCondition {
  readonly type: 'Completed'
  readonly status: 'True'
  readonly reason: string
  readonly message: string
}

/** Objects may lack fields that their type calls required: old ones, or ones whose validation is lax. */
export interface Printer<T = ApiObject> {
  readonly columns: readonly Column[]
  /** One cell per column. `list` has all objects of the table, unless a single object was asked for. */
  cells(object: T, nowMs: number, list?: readonly T[]): readonly Cell[]
  conditions?(object: T): readonly RowCondition[] | undefined
}

/** The value of a cell: a function, or the path of a field, "spec.type". */
type CellOf<T> = string | ((object: T, nowMs: number) => Cell | undefined)

/** A column, with the function that fills it. */
export interface FilledColumn<T> extends Column {
  cell(object: T, nowMs: number, list?: readonly T[]): Cell
}

export function printerOf<T>(...filled: readonly FilledColumn<T>[]): Printer<T> {
  return {
    columns: filled.map(({ cell: _, ...column }) => column),
    cells: (object, nowMs, list) => filled.map(({ cell }) => cell(object, nowMs, list)),
  }
}

/** Prints objects of another form. */
export function printerAfter<T, Other>(convert: (object: T) => Other, printer: Printer<Other>): Printer<T> {
  return { columns: printer.columns, cells: (object, nowMs) => printer.cells(convert(object), nowMs) }
}

/** @param missing the cell for an object without a value */
export function column<T>(
  name: string,
  description: string,
  value: CellOf<T>,
  missing: Cell = '',
  type: Column['type'] = 'string',
): FilledColumn<T> {
  const read = typeof value === 'string' ? (object: T) => valueAt(object, value) as Cell : value
  const cell = (object: T, nowMs: number) => {
    const found = read(object, nowMs) ?? ''
    return found === '' ? missing : found
  }
  return { name, type, format: '', description, priority: 0, cell }
}

/** A column that only `-o wide` shows. */
export function wideColumn<T>(name: string, description: string, value: CellOf<T>, missing?: Cell): FilledColumn<T> {
  return { ...column(name, description, value, missing), priority: 1 }
}

type WithMetadata = Pick<ApiObject, 'metadata'>

export const nameColumn: FilledColumn<WithMetadata> = {
  ...column('Name', 'The name, unique within its namespace.', 'metadata.name'),
  format: 'name',
}
export const ageColumn: FilledColumn<WithMetadata> = column(
  'Age',
  'Time since the object was created.',
  ({ metadata }, nowMs) => age(metadata?.creationTimestamp, nowMs),
)

/** The table of most kinds: the name, a few columns, and the age. */
export function namedPrinter<T extends WithMetadata>(...columns: readonly FilledColumn<T>[]): Printer<T> {
  return printerOf<T>(nameColumn, ...columns, ageColumn)
}

/** Cells for a missing value. */
export const NONE = '<none>'
export const UNSET = '<unset>'

/** Up to three items, then how many there are beyond them: "a,b,c + 2 more...". */
export function firstThree(items: readonly string[]): string {
  const shown = items.slice(0, 3).join(',')
  return items.length > 3 ? `${shown} + ${items.length - 3} more...` : shown
}

const SECOND = 1000
const MINUTE = 60 * SECOND
const HOUR = 60 * MINUTE

/**
 * "5s", "3m20s", "26h", "2y35d". The longer ago, the coarser: two units at most, and the smaller one only while it still says
 * something. Clocks of two machines may differ: up to two seconds into the future still count as now.
 *
 * Source: apimachinery `pkg/util/duration`, `HumanDuration`.
 */
export function humanDuration(durationMs: number): string {
  const seconds = Math.trunc(durationMs / SECOND)
  if (seconds < -1) return '<invalid>'
  if (seconds < 0) return '0s'
  if (seconds < 120) return `${seconds}s`
  const minutes = Math.trunc(durationMs / MINUTE)
  if (minutes < 10) return twoUnits(minutes, 'm', seconds % 60, 's')
  if (minutes < 180) return `${minutes}m`
  const hours = Math.trunc(durationMs / HOUR)
  if (hours < 8) return twoUnits(hours, 'h', minutes % 60, 'm')
  if (hours < 48) return `${hours}h`
  const days = Math.trunc(hours / 24)
  if (days < 8) return twoUnits(days, 'd', hours % 24, 'h')
  if (days < 2 * 365) return `${days}d`
  const years = Math.trunc(days / 365)
  return years < 8 ? twoUnits(years, 'y', days % 365, 'd') : `${years}y`
}

function twoUnits(large: number, largeUnit: string, small: number, smallUnit: string): string {
  return small === 0 ? `${large}${largeUnit}` : `${large}${largeUnit}${small}${smallUnit}`
}

/** The age of an RFC 3339 timestamp; "<unknown>" when it is missing. */
export function age(timestamp: string | null | undefined, nowMs: number): string {
  if (!timestamp) return '<unknown>'
  return humanDuration(nowMs - Date.parse(timestamp))
}

/** Labels as one would type them after `kubectl get -l`. Source: apimachinery `labels.FormatLabels`. */
export function labelsText(labels: Readonly<Record<string, string>> | undefined): string {
  const pairs = Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`)
  return pairs.sort().join(',') || NONE
}

/** Source: apimachinery `metav1.FormatLabelSelector`. */
export function selectorText(selector: LabelSelector | undefined): string {
  const requirements: { key: string; text: string }[] = []
  for (const [key, value] of Object.entries(selector?.matchLabels ?? {}))
    requirements.push({ key, text: `${key}=${value}` })
  for (const { key, operator, values } of selector?.matchExpressions ?? []) {
    requirements.push({ key, text: expressionText(key, operator, values ?? []) })
  }
  requirements.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0))
  return requirements.map(({ text }) => text).join(',') || NONE
}

function expressionText(key: string, operator: string, values: readonly string[]): string {
  switch (operator) {
    case 'Exists':
      return key
    case 'DoesNotExist':
      return `!${key}`
    case 'NotIn':
      return `${key} notin (${[...values].sort().join(',')})`
    default:
      return `${key} in (${[...values].sort().join(',')})`
  }
}
