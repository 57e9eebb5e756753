/** A change of a schema also shows in the objects that were stored before: new defaults appear, and old fields go. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Schema } from '#apiserver/given/extensions/custom-resources/schema.ts'
import { DEFINITIONS, define, widgetDefinition } from '../testing/definitions.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const DEFINITION = `${DEFINITIONS}/widgets.example.com`
const STORED_VERSION = 'example.com/v1/namespaces/default/widgets'

function definitionWith(color: Schema) {
  const { spec, ...definition } = widgetDefinition(
    { type: 'object', properties: { color } },
    { selectableFields: [{ jsonPath: '.spec.color' }], subresources: { status: {} } },
  )
  const versions = ['v1', 'v2'].map((name) => ({ ...spec.versions[0]!, name, storage: name === 'v1' }))
  return { ...definition, spec: { ...spec, versions } }
}

describe.each(['v1', 'v2'])('in the version %s, a new default', (version) => {
  const widgets = `example.com/${version}/namespaces/default/widgets`
  const red = { spec: { color: 'red' } }
  let handler: InMemoryHandler
  beforeEach(async () => {
    handler = await startHandler()
    await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
    await define(handler, definitionWith({ type: 'string' }))
    await handler.send('POST', STORED_VERSION, { metadata: { name: 'old' }, spec: {} })
    await handler.seen(`${STORED_VERSION}/old`, () => true)
    await handler.send('PATCH', DEFINITION, { spec: definitionWith({ type: 'string', default: 'red' }).spec })
    await handler.seen(DEFINITION, ({ metadata }) => metadata?.generation === 2)
  })
  afterEach(() => handler.stop())

  it('shows in get, list and watch, and can be selected', async () => {
    expect((await handler.send('GET', `${widgets}/old`)).object).toMatchObject(red)
    expect((await handler.send('GET', widgets)).object.items).toMatchObject([red])
    expect((await handler.send('GET', `${widgets}?fieldSelector=spec.color=red`)).object.items).toMatchObject([red])
    const events = (await handler.watch(`${widgets}?watch=true`))[Symbol.asyncIterator]()
    expect((await events.next()).value).toMatchObject({ type: 'ADDED', object: red })
    await events.return?.()
  })

  it('is no change of the spec for a writer of labels or of the status', async () => {
    const unchanged = { ...red, metadata: { generation: 1 } }
    const labelled = await handler.send('PATCH', `${widgets}/old`, { metadata: { labels: { seen: 'yes' } } })
    expect(labelled.object).toMatchObject(unchanged)
    expect((await handler.send('PATCH', `${widgets}/old/status`, { status: { size: 1 } })).object).toMatchObject(
      unchanged,
    )
  })
})

describe('a field that has left the schema', () => {
  const old = `${STORED_VERSION}/old`
  const withFields = (properties: Schema['properties']) => widgetDefinition({ type: 'object', properties })
  let handler: InMemoryHandler
  beforeEach(async () => {
    const color = { type: 'string' }
    handler = await startHandler()
    await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
    await define(handler, withFields({ color, size: { type: 'integer' } }))
    await handler.send('POST', STORED_VERSION, { metadata: { name: 'old' }, spec: { color: 'red', size: 1 } })
    await handler.seen(old, () => true)
    await handler.send('PATCH', DEFINITION, { spec: withFields({ color }).spec })
    await handler.seen(DEFINITION, ({ metadata }) => metadata?.generation === 2)
  })
  afterEach(() => handler.stop())

  it('is missing in get and list', async () => {
    expect((await handler.send('GET', old)).object.spec).toEqual({ color: 'red' })
    expect((await handler.send('GET', STORED_VERSION)).object.items).toEqual([(await handler.send('GET', old)).object])
  })

  it('does not keep a client from sending back what it has read, and that is no change of the spec', async () => {
    const { object } = await handler.send('GET', old)
    const replaced = await handler.send('PUT', `${old}?fieldValidation=Strict`, object)
    expect(replaced).toMatchObject({ code: 200, object: { metadata: { generation: 1 } } })
  })
})
