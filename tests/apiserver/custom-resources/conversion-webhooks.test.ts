/** A custom kind whose versions are converted by a webhook: v1 has `spec.size`, and v1beta1 has `spec.count`. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { ApiObject, CustomResourceDefinition } from '#kit/api/objects.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { DEFINITIONS, define, widgetDefinition } from '../testing/definitions.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'
import { startWebhook, type TestWebhook } from '../testing/webhook.ts'

const V1 = 'example.com/v1/namespaces/default/widgets'
const BETA = 'example.com/v1beta1/namespaces/default/widgets'
const DEFINITION = `${DEFINITIONS}/widgets.example.com`

interface Widget extends ApiObject {
  readonly spec: { readonly size?: number; readonly count?: number }
}

const store = createSimEtcdStore()
let handler: InMemoryHandler
let webhook: TestWebhook
/** The webhook's answer in place of the correct one. */
let wrongAnswer: object | undefined

function converted({ spec, ...widget }: Widget, apiVersion: string): Widget {
  const size = spec.size ?? spec.count
  return { ...widget, apiVersion, spec: apiVersion.endsWith('beta1') ? { count: size } : { size } } as Widget
}

beforeAll(async () => {
  webhook = await startWebhook(({ objects, desiredAPIVersion }) => {
    const convertedObjects = (objects as Widget[]).map((widget) => converted(widget, String(desiredAPIVersion)))
    return { result: { status: 'Success' }, convertedObjects, ...wrongAnswer }
  })
  handler = await startHandler(store)
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  const specOf = (field: string) =>
    widgetDefinition({ type: 'object', required: [field], properties: { [field]: { type: 'integer', maximum: 9 } } })
  const v1 = {
    ...specOf('size').spec.versions[0]!,
    subresources: { status: {} },
    selectableFields: [{ jsonPath: '.spec.size' }],
  }
  const beta = {
    ...specOf('count').spec.versions[0]!,
    name: 'v1beta1',
    storage: false,
    subresources: { status: {} },
    selectableFields: [{ jsonPath: '.spec.count' }],
  }
  const { clientConfig } = webhook
  const conversion = { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } }
  await define(handler, widgetDefinition(undefined, {}, { versions: [v1, beta], conversion }))
})
afterAll(() => {
  handler?.stop()
  webhook?.stop()
})

const storedWidget = (name: string) =>
  JSON.parse(store.contents().get(`/registry/example.com/widgets/default/${name}`)?.value ?? '{}')

it('stores one version, and answers in the version of the request', async () => {
  const created = await handler.send('POST', BETA, { metadata: { name: 'a' }, spec: { count: 2 } })
  expect(created).toMatchObject({ code: 201, object: { apiVersion: 'example.com/v1beta1', spec: { count: 2 } } })
  expect(storedWidget('a')).toMatchObject({ apiVersion: 'example.com/v1', spec: { size: 2 } })
  expect((await handler.send('GET', `${V1}/a`)).object.spec).toEqual({ size: 2 })
  await handler.send('POST', V1, { metadata: { name: 'b' }, spec: { size: 3 } })
  const { object } = await handler.send('GET', BETA)
  expect(object).toMatchObject({ apiVersion: 'example.com/v1beta1', kind: 'WidgetList' })
  expect((object.items as Widget[]).map(({ spec }) => spec)).toEqual([{ count: 2 }, { count: 3 }])
})

it('applies updates and patches to the object as the client sees it', async () => {
  await handler.send('POST', V1, { metadata: { name: 'c' }, spec: { size: 1 } })
  const patched = await handler.send('PATCH', `${BETA}/c`, { spec: { count: 4 } })
  expect(patched).toMatchObject({ code: 200, object: { spec: { count: 4 } } })
  const replaced = await handler.send('PUT', `${BETA}/c`, { ...patched.object, spec: { count: 5 } })
  expect(replaced).toMatchObject({ code: 200, object: { spec: { count: 5 } } })
  const withStatus = await handler.send('PATCH', `${BETA}/c/status`, { status: { ready: true }, spec: { count: 6 } })
  expect(withStatus.object).toMatchObject({ spec: { count: 5 }, status: { ready: true } })
  expect(storedWidget('c')).toMatchObject({ spec: { size: 5 } })
  expect(await handler.send('PUT', `${BETA}/c`, patched.object)).toMatchObject({ code: 409 })
  expect((await handler.send('DELETE', `${BETA}/c`)).code).toBe(200)
})

it('converts the events of a watch', async () => {
  await handler.send('POST', V1, { metadata: { name: 'w' }, spec: { size: 8 } })
  const seen: unknown[] = []
  for await (const { type, object } of await handler.watch(`${BETA}?watch=true&fieldSelector=metadata.name=w`)) {
    seen.push([type, object.apiVersion, object.spec])
    if (seen.length === 2) break
    await handler.send('PATCH', `${V1}/w`, { spec: { size: 9 } })
  }
  expect(seen).toEqual([
    ['ADDED', 'example.com/v1beta1', { count: 8 }],
    ['MODIFIED', 'example.com/v1beta1', { count: 9 }],
  ])
})

it('selects by the fields of the version that is asked for', async () => {
  for (const [name, size] of Object.entries({ s1: 6, s2: 7, s3: 6 })) {
    await handler.send('POST', V1, { metadata: { name, labels: { selected: 'yes' } }, spec: { size } })
  }
  const names = async (path: string) => {
    const { object } = await handler.send('GET', path)
    return (object.items as Widget[] | undefined)?.map(({ metadata }) => metadata?.name) ?? object.message
  }
  expect(await names(`${BETA}?fieldSelector=spec.count=6`)).toEqual(['s1', 's3'])
  expect(await names(`${BETA}?fieldSelector=spec.count=6&limit=1`), 'a page').toEqual(['s1'])
  expect(await names(`${V1}?fieldSelector=spec.size=7`)).toEqual(['s2'])
  expect(await names(`${BETA}?fieldSelector=spec.size=6`)).toBe('field label not supported: spec.size')

  const seen: string[] = []
  const changes = [6, 5, 6].map((size) => () => handler.send('PATCH', `${V1}/s2`, { spec: { size } }))
  for await (const { type, object } of await handler.watch(`${BETA}?watch=true&fieldSelector=spec.count=6`)) {
    seen.push(`${type} ${object.metadata?.name} ${(object as Widget).spec.count}`)
    if (seen.length === 5) break
    if (seen.length >= 2) await changes.shift()?.()
  }
  expect(seen).toEqual(['ADDED s1 6', 'ADDED s3 6', 'ADDED s2 6', 'DELETED s2 6', 'ADDED s2 6'])

  await handler.send('DELETE', `${BETA}?fieldSelector=spec.count=6&labelSelector=selected`)
  expect(await names(`${V1}?labelSelector=selected`)).toEqual([])
})

it('checks an object with the schema of its own version', async () => {
  const { object } = await handler.send('POST', BETA, { metadata: { name: 'd' }, spec: { count: 10 } })
  expect(object).toMatchObject({ code: 422, details: { causes: [{ field: 'spec.count' }] } })
})

it.each([
  [{ result: { status: 'Failed', message: 'no idea' } }, 'failed: no idea'],
  [{ convertedObjects: [] }, 'returned 0 objects, expected 1'],
  [
    { convertedObjects: [{ apiVersion: 'example.com/v1beta1', kind: 'Widget', metadata: { name: 'other' } }] },
    'returned invalid converted object at index 0: must have the same name',
  ],
  [
    { convertedObjects: [{ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'e' } }] },
    'index 0: invalid groupVersion (expected example.com/v1beta1, received example.com/v1)',
  ],
])('refuses the answer %j', async (answer, why) => {
  await handler.send('POST', V1, { metadata: { name: 'e' }, spec: { size: 1 } })
  wrongAnswer = answer
  const { code, object } = await handler.send('GET', `${BETA}/e`)
  wrongAnswer = undefined
  expect(code).toBe(500)
  expect(object.message).toContain('conversion webhook for example.com/v1, Kind=Widget ')
  expect(object.message).toContain(why)
  expect((await handler.send('GET', `${V1}/e`)).code).toBe(200)
})

it('lets a policy see the version that it names', async () => {
  const metadata = { name: 'few' }
  const operations = ['CREATE']
  const rule = { apiGroups: ['example.com'], apiVersions: ['v1beta1'], resources: ['widgets'], operations }
  const path = 'admissionregistration.k8s.io/v1/validatingadmissionpolic'
  const spec = {
    matchConstraints: { resourceRules: [rule] },
    validations: [{ expression: 'object.spec.count < 5' }],
  }
  await handler.send('POST', `${path}ies`, { metadata, spec })
  const binding = { policyName: 'few', validationActions: ['Deny'] }
  await handler.send('POST', `${path}ybindings`, { metadata, spec: binding })
  await handler.seen(`${path}ies/few`, () => true)
  await handler.seen(`${path}ybindings/few`, () => true)
  const widget = { metadata: { name: 'f' } }
  for (const [version, spec] of [
    [V1, { size: 7 }],
    [BETA, { count: 7 }],
  ] as const) {
    const { object } = await handler.send('POST', version, { ...widget, spec })
    expect(object.message).toContain('failed expression: object.spec.count < 5')
  }
  expect((await handler.send('POST', V1, { ...widget, spec: { size: 4 } })).code).toBe(201)
})

it('stores old objects in the new version when they are changed', async () => {
  const { object } = await handler.send('POST', V1, { metadata: { name: 'g' }, spec: { size: 1 } })
  const { spec } = (await handler.send('GET', DEFINITION)).object as unknown as CustomResourceDefinition
  const versions = spec.versions.map((version) => ({ ...version, storage: version.name === 'v1beta1' }))
  const changed = await handler.send('PATCH', DEFINITION, { spec: { versions } })
  expect(changed.object).toMatchObject({ status: { storedVersions: ['v1', 'v1beta1'] } })
  await handler.seen(DEFINITION, () => true)
  expect((await handler.send('GET', `${V1}/g`)).object.spec).toEqual({ size: 1 })
  expect((await handler.send('GET', `${BETA}/g`)).object.spec).toEqual({ count: 1 })
  const updated = await handler.send('PUT', `${V1}/g`, { ...object, spec: { size: 2 } })
  expect(updated).toMatchObject({ code: 200, object: { spec: { size: 2 } } })
  expect(storedWidget('g')).toMatchObject({ apiVersion: 'example.com/v1beta1', spec: { count: 2 } })
})
