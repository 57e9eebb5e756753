/** The lifecycle of a CustomResourceDefinition, from the acceptance of its names to its deletion. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { CustomResourceDefinition } from '#kit/api/objects.ts'
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { DEFINITIONS, define, isEstablished, widgetDefinition } from '../testing/definitions.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const WIDGETS = 'example.com/v1/namespaces/default/widgets'
const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' }, spec: { size: 1 } }

describe('a custom resource definition', () => {
  let store: KeyValueStore
  let handlers: InMemoryHandler[]
  let handler: InMemoryHandler
  const start = async () => {
    const started = await startHandler(store)
    handlers.push(started)
    return started
  }
  beforeEach(async () => {
    handlers = []
    store = createSimEtcdStore()
    handler = await start()
    await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  })
  afterEach(() => {
    for (const each of handlers) each.stop()
  })

  it('serves its kind with every verb, once it is established', async () => {
    expect((await handler.send('GET', DEFINITIONS)).code).toBe(200)
    await define(handler, widgetDefinition())
    const created = await handler.send('POST', WIDGETS, widget)
    expect(created).toMatchObject({ code: 201, object: { spec: { size: 1 }, metadata: { generation: 1 } } })
    const patched = await handler.send('PATCH', `${WIDGETS}/a`, { spec: { size: 2 } })
    expect(patched).toMatchObject({ code: 200, object: { spec: { size: 2 }, metadata: { generation: 2 } } })
    expect((await handler.send('GET', WIDGETS)).object).toMatchObject({
      kind: 'WidgetList',
      items: [{ metadata: { name: 'a' } }],
    })
    expect((await handler.send('DELETE', `${WIDGETS}/a`)).code).toBe(200)
    expect((await handler.send('GET', `${WIDGETS}/a`)).object.message).toBe('widgets.example.com "a" not found')
  })

  it('has the conditions and names of upstream', async () => {
    await define(handler, widgetDefinition())
    const { object } = await handler.send('GET', `${DEFINITIONS}/widgets.example.com`)
    expect(object.status).toEqual({
      storedVersions: ['v1'],
      acceptedNames: {
        plural: 'widgets',
        singular: 'widget',
        kind: 'Widget',
        listKind: 'WidgetList',
        shortNames: ['wd'],
      },
      conditions: [
        {
          type: 'NamesAccepted',
          status: 'True',
          reason: 'NoConflicts',
          message: 'no conflicts found',
          lastTransitionTime: expect.any(String),
        },
        {
          type: 'Established',
          status: 'True',
          reason: 'InitialNamesAccepted',
          message: 'the initial names have been accepted',
          lastTransitionTime: expect.any(String),
        },
      ],
    })
  })

  it('is not served as long as another kind of the group has its names', async () => {
    await define(handler, widgetDefinition())
    const names = { plural: 'gadgets', singular: 'gadget', kind: 'Widget', shortNames: ['wd'] }
    const gadgets = { ...widgetDefinition(undefined, {}, { names }), metadata: { name: 'gadgets.example.com' } }
    await handler.send('POST', DEFINITIONS, gadgets)
    const path = `${DEFINITIONS}/gadgets.example.com`
    const refused = { type: 'NamesAccepted', status: 'False', message: '"WidgetList" is already in use' }
    await handler.seen(path, ({ status }) => (status as { conditions: object[] }).conditions.length > 0)
    expect((await handler.send('GET', path)).object).toMatchObject({
      status: { conditions: [refused, { type: 'Established', status: 'False', reason: 'NotAccepted' }] },
    })
    expect((await handler.send('GET', 'example.com/v1/gadgets')).code).toBe(404)
    await handler.send('DELETE', `${DEFINITIONS}/widgets.example.com`)
    await handler.seen(path, isEstablished)
    expect((await handler.send('GET', 'example.com/v1/gadgets')).code).toBe(200)
  })

  it('is deleted after all objects of its kind', async () => {
    await define(handler, widgetDefinition())
    await handler.send('POST', WIDGETS, { ...widget, metadata: { name: 'held', finalizers: ['example.com/hold'] } })
    await handler.send('POST', WIDGETS, widget)
    expect((await handler.send('DELETE', `${DEFINITIONS}/widgets.example.com`)).object).toMatchObject({
      metadata: { finalizers: ['customresourcecleanup.apiextensions.k8s.io'] },
    })
    await handler.seen(`${WIDGETS}/held`, ({ metadata }) => Boolean(metadata?.deletionTimestamp))
    expect(await handler.send('POST', WIDGETS, widget)).toMatchObject({
      code: 405,
      object: { message: 'create not allowed while custom resource definition is terminating' },
    })
    await handler.send('PATCH', `${WIDGETS}/held`, { metadata: { finalizers: null } })
    await expect.poll(async () => (await handler.send('GET', `${DEFINITIONS}/widgets.example.com`)).code).toBe(404)
    // Whoever defines it again begins without objects.
    await define(handler, widgetDefinition())
    expect((await handler.send('GET', WIDGETS)).object.items).toEqual([])
  })

  it('is known to all API servers at once, and after a restart', async () => {
    const other = await start()
    await define(handler, widgetDefinition())
    expect((await other.send('POST', WIDGETS, widget)).code).toBe(201)
    handler.stop()
    const restarted = await start()
    expect((await restarted.send('GET', `${WIDGETS}/a`)).object.spec).toEqual({ size: 1 })
  })

  it('cannot take the place of a kind of the server', async () => {
    const names = { plural: 'ingresses', kind: 'Ingress' }
    const definition = { ...widgetDefinition(undefined, {}, { names, group: 'networking.k8s.io' }) }
    const annotations = { 'api-approved.kubernetes.io': 'unapproved, a test' }
    await define(handler, {
      ...definition,
      metadata: { name: 'ingresses.networking.k8s.io', annotations },
    } as CustomResourceDefinition)
    const refused = await handler.send('POST', 'networking.k8s.io/v1/namespaces/default/ingresses', {
      metadata: { name: 'a' },
      spec: {},
    })
    expect(refused.code).toBe(422)
  })
})
