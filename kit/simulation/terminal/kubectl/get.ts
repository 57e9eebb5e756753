/** `kubectl get`. The server makes the tables, so this file knows no columns. */
import { labelsText } from '#apiserver/given/tables/columns.ts'
import type { Table, TableRow } from '#apiserver/given/tables/table.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { isQuantity, quantityValue } from '#kit/api/quantity.ts'
import type { Resource } from '#kit/api/resources.ts'
import { type Status, StatusError, unlessMissing } from '#kit/api/status-error.ts'
import { table } from '../columns.ts'
import { fail } from '../program.ts'
import { command, type Kubectl } from './kubectl.ts'
import { plain, printObjects, valuesAt } from './output.ts'
import { select, selectors, type Wanted, wantedBy } from './select.ts'
import { typeName } from './types.ts'
import { watch } from './watch.ts'

const AS_TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json'

export const get = command({
  usage: 'TYPE [NAME…]',
  flags: `o|output= l|selector= field-selector= f|filename= A|all-namespaces w|watch watch-only
    output-watch-events show-labels L|label-columns=
    sort-by= no-headers show-managed-fields ignore-not-found raw=`,
  async run(kubectl) {
    const { args, io } = kubectl
    if (args.has('raw')) return getRaw(kubectl, args.required('raw'))
    const isTable = (args.get('output') ?? 'wide') === 'wide'
    if (args.has('watch') || args.has('watch-only'))
      return follow(kubectl, await wantedBy(kubectl, args.words), isTable)
    if (isTable) return printTables(kubectl, await wantedBy(kubectl, args.words))
    const targets = sorted(kubectl, await select(kubectl, args.words, true))
    const names = args.words.filter((word, at) => at > 0 || word.includes('/'))
    const isSingle = args.has('filename') ? targets.length === 1 : names.length === 1 && !args.words[0]!.includes(',')
    if (targets.length > 0 || !isSingle) io.out(printObjects(targets, isSingle, args))
  },
})

async function printTables(kubectl: Kubectl, wanted: readonly Wanted[]): Promise<void> {
  const { args, io } = kubectl
  const tables = new Map<Resource, Table>()
  for (const { resource, name, namespace } of wanted) {
    const query = { ...selectors(kubectl), includeObject: args.has('sort-by') ? 'Object' : undefined }
    const request = kubectl.request<Table>('GET', kubectl.path(resource, name, namespace), { query, accept: AS_TABLE })
    const found = await kubectl.attempt(() => (args.has('ignore-not-found') ? unlessMissing(request) : request))
    if (found?.rows.length)
      tables.set(resource, { ...found, rows: [...(tables.get(resource)?.rows ?? []), ...found.rows] })
  }
  const withTypes = new Set(wanted.map(({ resource }) => resource)).size > 1
  const texts = [...tables].map(([resource, found]) => {
    const { header, cellsOf } = layoutOf(kubectl, resource, found, withTypes)
    return table([...header, ...sorted(kubectl, found.rows).map(cellsOf)])
  })
  io.out(texts.join(args.has('no-headers') ? '' : '\n'))
  if (texts.length === 0 && !kubectl.hasFailed && !args.has('ignore-not-found')) io.err(nothingFound(wanted[0]!))
}

export function nothingFound({ resource, namespace }: Wanted): string {
  return resource.namespaced && namespace ? `No resources found in ${namespace} namespace.\n` : 'No resources found\n'
}

function layoutOf({ args }: Kubectl, resource: Resource, { columnDefinitions }: Table, withType = false) {
  const columns = [...(columnDefinitions ?? []).entries()].filter(
    ([, { priority }]) => !priority || args.get('output') === 'wide',
  )
  const withNamespace = args.has('all-namespaces') && resource.namespaced
  const labelKeys = args.list('label-columns')
  const around = (namespace: unknown, cells: unknown[], labels: unknown) => [
    ...(withNamespace ? [namespace] : []),
    ...cells,
    ...(args.has('show-labels') ? [labels] : []),
  ]
  const titles = [...columns.map(([, { name }]) => name), ...labelKeys.map((key) => key.split('/').at(-1)!)]
  return {
    header: args.has('no-headers')
      ? []
      : [
          around(
            'NAMESPACE',
            titles.map((title) => title.toUpperCase()),
            'LABELS',
          ),
        ],
    cellsOf({ cells, object }: TableRow): unknown[] {
      const { namespace, labels } = (object as ApiObject | undefined)?.metadata ?? {}
      const own = columns.map(
        ([at, { format }]) =>
          (withType && format === 'name' ? `${typeName(resource)}/` : '') +
          String(cells[at] ?? '').replace(/\n.*/s, '...'),
      )
      return around(namespace, [...own, ...labelKeys.map((key) => labels?.[key] ?? '')], labelsText(labels))
    },
  }
}

function sorted<T extends { readonly object?: unknown }>({ args }: Kubectl, items: readonly T[]): readonly T[] {
  const path = args.get('sort-by')
  if (!path) return items
  const keyOf = ({ object }: T) => plain(valuesAt(path, object)[0] ?? '')
  const compare = (a: string, b: string) =>
    (isQuantity(a) && isQuantity(b) ? quantityValue(a) - quantityValue(b) : 0) ||
    a.localeCompare(b, 'en', { numeric: true })
  return items.toSorted((a, b) => compare(keyOf(a), keyOf(b)))
}

/** Lists, and then watches from the list's version. */
async function follow(kubectl: Kubectl, wanted: readonly Wanted[], isTable: boolean): Promise<void> {
  const { args, io } = kubectl
  if (wanted.length > 1) fail('you may only specify a single resource type')
  const { resource, name, namespace } = wanted[0]!
  if (name) await kubectl.request('GET', kubectl.path(resource, name, namespace))
  const path = kubectl.path(resource, undefined, namespace)
  const request = {
    query: name ? { fieldSelector: `metadata.name=${name}` } : selectors(kubectl),
    accept: isTable ? AS_TABLE : undefined,
  }
  const list = await kubectl.request<Table & ApiObject>('GET', path, request)
  const { header, cellsOf } = layoutOf(kubectl, resource, list)
  const widths: number[] = []
  const withEvent = (type: string, cells: unknown[]) =>
    args.has('output-watch-events') ? [type.padEnd(8), ...cells] : cells
  const printRows = (type: string, { rows }: Table) => {
    if (rows.length > 0)
      io.out(
        table(
          [
            ...header.splice(0).map((cells) => withEvent('EVENT', cells)),
            ...rows.map((row) => withEvent(type, cellsOf(row))),
          ],
          widths,
        ),
      )
  }
  const printObject = (object: ApiObject) =>
    io.out(printObjects([{ resource, object }], true, args) + (args.get('output') === 'yaml' ? '---\n' : ''))
  if (!args.has('watch-only')) {
    if (isTable) printRows('ADDED', list)
    else for (const object of await kubectl.list(resource, namespace, request.query)) printObject(object)
  }
  const query = { ...request.query, watch: 'true', resourceVersion: list.metadata?.resourceVersion }
  await watch(kubectl, { ...request, path, query }, ({ type, object }) => {
    if (type === 'ERROR') throw StatusError.from(object as unknown as Status)
    if (isTable) printRows(type, object as unknown as Table)
    else printObject(object)
  })
}

async function getRaw(kubectl: Kubectl, path: string): Promise<void> {
  const print = (body: unknown) => kubectl.io.out(typeof body === 'string' ? body : `${JSON.stringify(body)}\n`)
  if (/[?&]watch=(1|true)/.test(path)) await watch(kubectl, { path }, print)
  else print(await kubectl.request('GET', path))
}
