/** Server-side apply of null and of empty lists in a custom kind. The expected answers are those of kube-apiserver 1.32. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { define, widgetDefinition } from '../testing/definitions.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const TEXT = { type: 'string' }
const SET = { type: 'array', 'x-kubernetes-list-type': 'set', items: TEXT } as const
const properties = {
  free: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
  tags: { type: 'object', nullable: true, additionalProperties: TEXT },
  zones: { ...SET, nullable: true },
  groups: { type: 'object', additionalProperties: SET },
}

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  await define(handler, widgetDefinition({ type: 'object', properties }))
})
afterAll(() => handler?.stop())

async function apply(manager: string, name: string, spec: object) {
  const path = `example.com/v1/namespaces/default/widgets/${name}?fieldManager=${manager}`
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name }, spec }
  const { object } = await handler.send('APPLY', path, widget)
  const entry = object.metadata?.managedFields?.find((one) => one.manager === manager)
  return { spec: object.spec, owned: (entry?.fieldsV1 as Record<string, object> | undefined)?.['f:spec'] }
}

it('owns an empty list, unless it is a field of a struct whose items have owners', async () => {
  const spec = { free: { list: [] }, groups: { admins: [] }, zones: [] }
  const owned = { 'f:free': { 'f:list': {} }, 'f:groups': { 'f:admins': {} } }
  expect(await apply('ann', 'a', spec)).toEqual({ spec, owned })
})

it('removes with null only what the same manager has applied', async () => {
  const free = { inner: { a: 1 } }
  const spec = { free, tags: { a: '1' }, zones: ['a'] }
  const nulls = { tags: null, zones: null }
  await apply('ann', 'b', spec)
  expect(await apply('bob', 'b', nulls)).toEqual({ spec, owned: { 'f:tags': {}, 'f:zones': {} } })
  expect(await apply('eve', 'b', { free: { inner: null } })).toEqual({ spec, owned: { 'f:free': { 'f:inner': {} } } })
  expect((await apply('ann', 'b', { free, ...nulls })).spec).toEqual({ free, ...nulls })
})
