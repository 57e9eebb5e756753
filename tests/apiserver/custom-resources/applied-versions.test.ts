/**
 * Server-side apply in all versions of a custom kind that a webhook converts. v1 has `spec.size` and `spec.address`
 * ("host:80"); v1beta1 has `spec.count`, `spec.host` and `spec.port`. Both have `spec.tags`. The expected owners are those
 * of kube-apiserver 1.32.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { ApiObject, CustomResourceDefinition } from '#kit/api/objects.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { DEFINITIONS, define, widgetDefinition } from '../testing/definitions.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'
import { startWebhook, type TestWebhook } from '../testing/webhook.ts'

type Version = 'v1' | 'v1beta1'
type Spec = Readonly<Record<string, unknown>>

const INTEGER = { type: 'integer' }
const TEXT = { type: 'string' }
const TAGS = { type: 'object', additionalProperties: TEXT }
const DEFINITION = `${DEFINITIONS}/widgets.example.com`

let handler: InMemoryHandler
let webhook: TestWebhook
/** The version to which the webhook cannot convert. */
let broken: Version | undefined

function convertedSpec({ size, count = size, address, host, port, tags }: Spec, version: string): Spec {
  const [sentHost, sentPort] = typeof address === 'string' ? address.split(':') : [host, port]
  const place = [sentHost, sentPort].some((part) => part !== undefined)
  const spec =
    version === 'v1'
      ? { size: count, address: place ? `${sentHost ?? ''}:${sentPort ?? ''}` : undefined }
      : { count, host: sentHost || undefined, port: sentPort ? Number(sentPort) : undefined }
  return JSON.parse(JSON.stringify({ ...spec, tags }))
}

beforeAll(async () => {
  webhook = await startWebhook(({ objects, desiredAPIVersion }) => {
    const apiVersion = String(desiredAPIVersion)
    const version = apiVersion.split('/')[1]!
    if (version === broken) return { result: { status: 'Failed', message: 'no idea' } }
    const convertedObjects = (objects as (ApiObject & { spec?: Spec })[]).map(({ spec, ...widget }) => ({
      ...widget,
      apiVersion,
      ...(spec && { spec: convertedSpec(spec, version) }),
    }))
    return { result: { status: 'Success' }, convertedObjects }
  })
  handler = await startHandler(createSimEtcdStore())
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  const versionWith = (properties: object) =>
    widgetDefinition({ type: 'object', properties: { ...properties, tags: TAGS } }).spec.versions[0]!
  const v1 = { ...versionWith({ size: INTEGER, address: TEXT }), subresources: { status: {} } }
  const beta = { ...versionWith({ count: INTEGER, host: TEXT, port: INTEGER }), subresources: { status: {} } }
  const { clientConfig } = webhook
  const conversion = { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } }
  const versions = [v1, { ...beta, name: 'v1beta1', storage: false }]
  await define(handler, widgetDefinition(undefined, {}, { versions, conversion }))
})
afterAll(() => {
  handler?.stop()
  webhook?.stop()
})

const pathOf = (version: Version, name: string) => `example.com/${version}/namespaces/default/widgets/${name}`

async function apply(manager: string, version: Version, name: string, fields: object, force = false) {
  const path = `${pathOf(version, name)}?fieldManager=${manager}&force=${force}`
  const [objectName] = name.split('/')
  const head = { apiVersion: `example.com/${version}`, kind: 'Widget', metadata: { name: objectName } }
  const { code, object } = await handler.send('APPLY', path, { ...head, ...fields })
  return { code, object, spec: (object as { spec?: Spec }).spec, owners: ownersOf(object), message: object.message }
}

/** `{ "ann v1beta1": ["count", "tags.x"] }`: the fields of the spec, or else those of the status. */
function ownersOf({ metadata }: ApiObject) {
  const entries = (metadata?.managedFields ?? []).map(({ manager, apiVersion, fieldsV1 }) => {
    const { 'f:spec': spec, 'f:status': status } = fieldsV1 as Record<string, object>
    return [`${manager} ${apiVersion?.split('/')[1]}`, namesIn(spec ?? status ?? {}).sort()]
  })
  return Object.fromEntries(entries)
}

function namesIn(set: object, prefix = ''): string[] {
  return Object.entries(set).flatMap(([element, below]) => {
    const name = prefix + element.replace('f:', '')
    return Object.keys(below).length === 0 ? [name] : namesIn(below, `${name}.`)
  })
}

it('keeps each owner in the version that it has used', async () => {
  const created = await apply('ann', 'v1beta1', 'a', { spec: { count: 1, host: 'h', port: 1, tags: { x: '1' } } })
  expect(created).toMatchObject({ code: 201, owners: { 'ann v1beta1': ['count', 'host', 'port', 'tags.x'] } })
  const shared = await apply('bob', 'v1', 'a', { spec: { size: 1 } })
  expect(shared).toMatchObject({
    code: 200,
    spec: { size: 1, address: 'h:1', tags: { x: '1' } },
    owners: { 'ann v1beta1': ['count', 'host', 'port', 'tags.x'], 'bob v1': ['size'] },
  })
  const again = await apply('bob', 'v1', 'a', { spec: { size: 1 } })
  expect(again.object.metadata).toEqual(shared.object.metadata)
})

it('finds conflicts in the version of the other owner', async () => {
  await apply('ann', 'v1beta1', 'b', { spec: { count: 1, host: 'h', port: 1, tags: { x: '1' } } })
  const change = { spec: { size: 2, address: 'h:2' } }
  expect(await apply('bob', 'v1', 'b', change)).toMatchObject({
    code: 409,
    message: 'Apply failed with 2 conflicts: conflicts with "ann":\n- .spec.count\n- .spec.port',
  })
  const forced = await apply('bob', 'v1', 'b', change, true)
  expect(forced.owners).toEqual({ 'ann v1beta1': ['host', 'tags.x'], 'bob v1': ['address', 'size'] })
  expect((await apply('ann', 'v1beta1', 'b', { spec: { count: 3, port: 3 } })).message).toBe(
    'Apply failed with 2 conflicts: conflicts with "bob":\n- .spec.address\n- .spec.size',
  )
})

it('deletes fields that were applied in another version', async () => {
  await apply('ann', 'v1', 'c', { spec: { size: 1, address: 'h:1', tags: { x: '1', y: '1' } } })
  const moved = await apply('ann', 'v1beta1', 'c', { spec: { host: 'h', port: 1, tags: { y: '1' } } })
  expect(moved.spec).toEqual({ host: 'h', port: 1, tags: { y: '1' } })
  expect(moved.owners).toEqual({ 'ann v1beta1': ['host', 'port', 'tags.y'] })
  expect((await apply('ann', 'v1', 'c', { spec: { tags: { y: '1' } } })).spec).toEqual({ tags: { y: '1' } })
})

it('keeps a field of which another owner wants a part', async () => {
  await apply('ann', 'v1beta1', 'd', { spec: { count: 1, host: 'h', port: 1 } })
  await apply('bob', 'v1beta1', 'd', { spec: { port: 1 } })
  const moved = await apply('ann', 'v1', 'd', { spec: { size: 1 } })
  expect(moved).toMatchObject({ spec: { size: 1, address: 'h:1' }, owners: { 'bob v1beta1': ['port'] } })
})

it('records other writes in their own version, too', async () => {
  const metadata = { name: 'e' }
  const created = await handler.send('POST', 'example.com/v1beta1/namespaces/default/widgets?fieldManager=cat', {
    metadata,
    spec: { count: 1, host: 'h' },
  })
  expect(ownersOf(created.object)).toEqual({ 'cat v1beta1': ['.', 'count', 'host'] })
  const patched = await handler.send('PATCH', `${pathOf('v1', 'e')}?fieldManager=cat`, { spec: { size: 2 } })
  expect(ownersOf(patched.object)).toEqual({ 'cat v1beta1': ['.', 'host'], 'cat v1': ['size'] })
  const status = { status: { ready: true } }
  await handler.send('PATCH', `${pathOf('v1beta1', 'e/status')}?fieldManager=eve`, status)
  expect((await apply('fay', 'v1', 'e/status', { status: { ready: false } })).message).toBe(
    'Apply failed with 1 conflict: conflict with "eve" with subresource "status" using example.com/v1beta1: .status.ready',
  )
})

it('refuses values of a wrong type', async () => {
  const { code, message } = await apply('ann', 'v1beta1', 'f', { spec: { count: 'x', tags: [] } })
  expect(code).toBe(500)
  expect(message).toContain('.spec.count: expected numeric (int or float), got "x"')
  expect(message).toContain('.spec.tags: expected map, got []')
})

it('needs the webhook to apply, and forgets the owners if another write does without it', async () => {
  await apply('ann', 'v1beta1', 'g', { spec: { count: 1 } })
  broken = 'v1beta1'
  const failed = await apply('bob', 'v1', 'g', { spec: { tags: { x: '1' } } })
  const patched = await handler.send('PATCH', pathOf('v1', 'g'), { spec: { size: 2 } })
  broken = undefined
  expect(failed.message).toBe('conversion webhook for example.com/v1, Kind=Widget failed: no idea')
  expect(patched).toMatchObject({ code: 200, object: { spec: { size: 2 } } })
  expect(patched.object.metadata).not.toHaveProperty('managedFields')
})

it('still knows what was applied in a version that is no longer served', async () => {
  await apply('ann', 'v1beta1', 'h', { spec: { count: 1, host: 'h', port: 1 } })
  const { spec } = (await handler.send('GET', DEFINITION)).object as unknown as CustomResourceDefinition
  const versions = spec.versions.map((version) => ({ ...version, served: version.name === 'v1' }))
  await handler.send('PATCH', DEFINITION, { spec: { versions } })
  await handler.seen(DEFINITION, () => true)
  expect((await apply('ann', 'v1', 'h', { spec: { size: 1 } })).spec).toEqual({ size: 1 })
})
