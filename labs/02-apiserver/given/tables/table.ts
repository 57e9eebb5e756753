/**
 * The server-side Table: `kubectl get` asks for rows and columns instead of objects, so that every client shows a kind in
 * the same way without knowing it.
 *
 * Guarantee: a row per item in the list's order, a cell per column; the list's metadata (resourceVersion, continue) is kept.
 * Source: apiserver `pkg/endpoints/handlers/response.go` (`asTable`, `asPartialObjectMetadata`), meta/v1 `Table`.
 */
import type { ApiObject } from '#kit/api/objects.ts'
import { clusterPrinters } from './cluster.ts'
import { type Cell, type Column, column, nameColumn, type Printer, printerOf, type RowCondition } from './columns.ts'
import { networkPrinters } from './network.ts'
import { nodePrinter, podPrinter } from './pods.ts'
import { storedOnlyPrinters } from './stored-only.ts'
import { volumePrinters } from './volumes.ts'
import { workloadPrinters } from './workloads.ts'

/** The content of each row's `object`: nothing, metadata only (the default), or the whole object. */
export type IncludeObject = 'None' | 'Metadata' | 'Object'

export interface TableRow {
  readonly cells: readonly Cell[]
  readonly conditions?: readonly RowCondition[]
  readonly object?: object | null
}

export interface Table {
  readonly kind: 'Table'
  readonly apiVersion: string
  readonly metadata: object
  /** Null in all but the first event of a watch. */
  readonly columnDefinitions: readonly Column[] | null
  readonly rows: readonly TableRow[]
}

export interface TableOptions {
  readonly nowMs: number
  readonly includeObject: IncludeObject
  /** "v1", or "v1beta1" for old clients. */
  readonly tableVersion: string
  readonly withoutColumns?: boolean
  /** Of a custom kind. The printers of built-in kinds are known by name. */
  readonly printer?: Printer | undefined
}

/** An object, or a list of them (recognised by its `items`). */
type ObjectOrList = ApiObject & { items?: readonly ApiObject[] }

/**
 * @param apiVersion of the items, "apps/v1"
 * @param kind of the items, "Deployment"
 */
export function tableOf(answer: ObjectOrList, apiVersion: string, kind: string, options: TableOptions): Table {
  const printer = (options.printer ?? printerFor(apiVersion, kind)) as Printer<object>
  const rows = (answer.items ?? [answer]).map((item) => tableRowOf(item, answer.items, printer, options))
  return {
    kind: 'Table',
    apiVersion: `meta.k8s.io/${options.tableVersion}`,
    metadata: answer.items ? (answer.metadata ?? {}) : { resourceVersion: answer.metadata?.resourceVersion },
    columnDefinitions: options.withoutColumns ? null : printer.columns,
    rows,
  }
}

function tableRowOf(
  item: ApiObject,
  list: readonly ApiObject[] | undefined,
  printer: Printer<object>,
  { nowMs, includeObject, tableVersion }: TableOptions,
): TableRow {
  const objects = { None: null, Object: item, Metadata: partialObjectMetadata(item, tableVersion) }
  return {
    cells: printer.cells(item, nowMs, list),
    conditions: printer.conditions?.(item),
    object: objects[includeObject],
  }
}

/** The object with everything but its metadata left out. */
export function partialObjectMetadata(object: ApiObject, version = 'v1') {
  return { kind: 'PartialObjectMetadata', apiVersion: `meta.k8s.io/${version}`, metadata: object.metadata ?? {} }
}

export function partialObjectMetadataList(list: ObjectOrList, version = 'v1') {
  return {
    kind: 'PartialObjectMetadataList',
    apiVersion: `meta.k8s.io/${version}`,
    metadata: list.metadata ?? {},
    items: (list.items ?? []).map((item) => partialObjectMetadata(item, version)),
  }
}

/** The printers of all built-in kinds. */
const printers: Readonly<Record<string, Printer<never>>> = {
  'v1/Node': nodePrinter,
  'v1/Pod': podPrinter,
  ...clusterPrinters,
  ...networkPrinters,
  ...storedOnlyPrinters,
  ...volumePrinters,
  ...workloadPrinters,
}

/** For kinds without columns of their own. */
const plainPrinter = printerOf<ApiObject>(
  nameColumn,
  column('Created At', 'When the object was created.', 'metadata.creationTimestamp', null, 'date'),
)

/** @param apiVersion "v1", "apps/v1" */
export function printerFor(apiVersion: string, kind: string): Printer<object> {
  // The key determines T, which the type system cannot express.
  return (printers[`${apiVersion}/${kind}`] ?? plainPrinter) as Printer<object>
}
