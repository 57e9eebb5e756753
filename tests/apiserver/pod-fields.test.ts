/** Defaults and validation of rarely used fields of a pod. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { ApiObject } from '#kit/api/objects.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

const NAMESPACE = 'v1/namespaces/default'
let handler: InMemoryHandler

beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
})
afterAll(() => handler.stop())

const pod = (name: string, spec: object = {}) => ({
  metadata: { name },
  spec: { containers: [{ name: 'c', image: 'i:1' }], ...spec },
})
const specOf = ({ object }: { object: ApiObject }) => object.spec as object

it('a gRPC probe and a projected token have the defaults that kubectl describe needs', async () => {
  const volume = { name: 'token', projected: { sources: [{ serviceAccountToken: { path: 'token' } }] } }
  const containers = [{ name: 'c', image: 'i:1', livenessProbe: { grpc: { port: 7 } } }]
  const created = await handler.send('POST', `${NAMESPACE}/pods`, pod('rare', { containers, volumes: [volume] }))
  expect(specOf(created)).toMatchObject({
    containers: [{ livenessProbe: { grpc: { port: 7, service: '' } } }],
    volumes: [{ projected: { sources: [{ serviceAccountToken: { path: 'token', expirationSeconds: 3600 } }] } }],
  })
  const template = { ...pod('x', { containers }), metadata: { labels: { a: 'b' } } }
  const spec = { selector: { matchLabels: { a: 'b' } }, template }
  const deployment = await handler.send('POST', 'apps/v1/namespaces/default/deployments', {
    metadata: { name: 'd' },
    spec,
  })
  expect(specOf(deployment)).toMatchObject({
    template: { spec: { containers: [{ livenessProbe: { grpc: { service: '' } } }] } },
  })
})

it('a Secret with data that is not base64 is refused', async () => {
  const secret = { metadata: { name: 's' }, data: { password: 'open sesame!' } }
  const refused = await handler.send('POST', `${NAMESPACE}/secrets`, secret)
  expect(refused).toMatchObject({
    code: 400,
    object: {
      message: 'Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 4',
    },
  })
  const cut = await handler.send('POST', `${NAMESPACE}/secrets`, { ...secret, data: { password: 'admin' } })
  expect(cut.object.message).toContain('illegal base64 data at input byte 4')
  expect((await handler.send('POST', `${NAMESPACE}/secrets`, { ...secret, data: { a: 'YWRtaW4=', b: '' } })).code).toBe(
    201,
  )
})

it('a pod needs an existing RuntimeClass, and gets its settings', async () => {
  const refused = await handler.send('POST', `${NAMESPACE}/pods`, pod('strange', { runtimeClassName: 'none' }))
  expect(refused.code).toBe(403)
  expect(refused.object.message).toBe('pods "strange" is forbidden: pod rejected: RuntimeClass "none" not found')
  await handler.send('POST', 'node.k8s.io/v1/runtimeclasses', {
    metadata: { name: 'small' },
    handler: 'small',
    overhead: { podFixed: { cpu: '10m' } },
    scheduling: { nodeSelector: { small: 'yes' } },
  })
  const created = await handler.send('POST', `${NAMESPACE}/pods`, pod('small', { runtimeClassName: 'small' }))
  expect(specOf(created)).toMatchObject({ overhead: { cpu: '10m' }, nodeSelector: { small: 'yes' } })
  const other = pod('other', { runtimeClassName: 'small', nodeSelector: { small: 'no' } })
  expect((await handler.send('POST', `${NAMESPACE}/pods`, other)).object.message).toContain('conflict')
})

it('a Service that changes its type loses the fields that the server set for the old type', async () => {
  const service = { metadata: { name: 'moved' }, spec: { type: 'NodePort', ports: [{ port: 80 }] } }
  const created = await handler.send('POST', `${NAMESPACE}/services`, service)
  expect(specOf(created)).toMatchObject({ clusterIP: expect.any(String), ports: [{ nodePort: expect.any(Number) }] })
  const path = `${NAMESPACE}/services/moved`
  const inside = await handler.send('PATCH', path, { spec: { type: 'ClusterIP' } })
  expect(specOf(inside)).toMatchObject({ clusterIP: (specOf(created) as { clusterIP: string }).clusterIP })
  expect(JSON.stringify(specOf(inside))).not.toMatch(/nodePort|externalTrafficPolicy/)
  const outside = await handler.send('PATCH', path, { spec: { type: 'ExternalName', externalName: 'example.com' } })
  expect(outside.code).toBe(200)
  expect(JSON.stringify(specOf(outside))).not.toMatch(/clusterIP|ipFamil/)
})

it('scheduling gates can be removed but not added, and a pod with gates cannot be bound', async () => {
  const gates = (...names: string[]) => ({ schedulingGates: names.map((name) => ({ name })) })
  const path = `${NAMESPACE}/pods/gated`
  const { object } = await handler.send('POST', `${NAMESPACE}/pods`, pod('gated', gates('a.io/x', 'a.io/y')))
  expect(object.status).toMatchObject({
    conditions: [
      {
        type: 'PodScheduled',
        status: 'False',
        reason: 'SchedulingGated',
        message: 'Scheduling is blocked due to non-empty scheduling gates',
        lastTransitionTime: object.metadata?.creationTimestamp,
      },
    ],
  })
  const bind = () =>
    handler.send('POST', `${path}/binding`, { metadata: { name: 'gated' }, target: { kind: 'Node', name: 'n1' } })
  const update = (spec: object) => handler.send('PUT', path, { ...object, metadata: { name: 'gated' }, spec })
  const spec = specOf({ object })

  expect((await bind()).object.message).toBe(
    'Operation cannot be fulfilled on pods/binding "gated": pod gated has non-empty .spec.schedulingGates',
  )
  expect((await update({ ...spec, ...gates('a.io/x', 'a.io/z') })).object.message).toBe(
    `Pod "gated" is invalid: spec.schedulingGates[1].name: Forbidden: only deletion is allowed, but found new scheduling gate 'a.io/z'`,
  )
  expect((await update({ ...spec, ...gates('a.io/x') })).code).toBe(200)
  expect((await update({ ...spec, schedulingGates: undefined })).code).toBe(200)
  expect((await update({ ...spec, ...gates('a.io/x') })).code).toBe(422)
  expect((await bind()).code).toBe(201)
  const placed = await handler.send('POST', `${NAMESPACE}/pods`, pod('placed', { ...gates('a.io/x'), nodeName: 'n1' }))
  expect(placed.object.message).toContain(
    'spec.nodeName: Forbidden: cannot be set until all schedulingGates have been cleared',
  )
})
