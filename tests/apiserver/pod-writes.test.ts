/** What the server drops from a pod, what it adds at a binding, and what it says about a forbidden change. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { DISABLED_FIELDS } from '#apiserver/given/encoding/disabled-fields.ts'
import { schemaNamed } from '#apiserver/given/schemas/schemas.ts'
import type { Pod } from '#kit/api/objects.ts'
import { type PlainServer, startPlainServer } from './testing/plain-server.ts'

const PODS = '/api/v1/namespaces/default/pods'
const JOBS = '/apis/batch/v1/namespaces/default/jobs'
const ZONE = 'topology.kubernetes.io/zone'
const main = { name: 'main', image: 'web:1' }

let server: PlainServer
const post = (path: string, body: object) => server.ask(path, { method: 'POST', body })
const patch = (path: string, body: object) =>
  server.ask(path, { method: 'PATCH', body, headers: { 'Content-Type': 'application/strategic-merge-patch+json' } })
const createPod = (name: string, spec: object = {}, path = PODS) =>
  post(path, { metadata: { name }, spec: { containers: [main], ...spec } })

beforeAll(async () => {
  server = await startPlainServer()
  await post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } })
  await post('/api/v1/nodes', { metadata: { name: 'node-1', labels: { [ZONE]: 'a', disk: 'ssd' } } })
})
afterAll(() => server.stop())

it('lists only fields as disabled that exist', () => {
  for (const [type, fields] of Object.entries(DISABLED_FIELDS)) {
    expect(Object.keys(schemaNamed(`io.k8s.api.${type}`)?.fields ?? {})).toEqual(expect.arrayContaining([...fields]))
  }
})

it('drops the field of a feature that is off, also with strict validation', async () => {
  const volumes = [{ name: 'v', emptyDir: { mode: 0o700 } }]
  const { status, body } = await createPod('dropped', { volumes }, `${PODS}?fieldValidation=Strict`)
  expect(status).toBe(201)
  expect((body as Pod).spec?.volumes?.[0]).toEqual({ name: 'v', emptyDir: {} })
})

it("gives a bound pod the binding's labels and its node's zone, and ends its nomination", async () => {
  await createPod('bound')
  await patch(`${PODS}/bound/status`, { status: { nominatedNodeName: 'node-2' } })
  await post(`${PODS}/bound/binding`, { metadata: { name: 'bound', labels: { a: 'b' } }, target: { name: 'node-1' } })
  const { body } = await server.ask(`${PODS}/bound`)
  expect(body.metadata?.labels).toEqual({ a: 'b', [ZONE]: 'a' })
  expect(body.status).not.toHaveProperty('nominatedNodeName')
})

it('gives the zone to a pod that is created with its node', async () => {
  expect((await createPod('placed', { nodeName: 'node-1' })).body.metadata?.labels).toEqual({ [ZONE]: 'a' })
})

it('shows the forbidden change of a pod as a diff, without the allowed one', async () => {
  await createPod('changed')
  const { body } = await patch(`${PODS}/changed`, {
    spec: { dnsPolicy: 'Default', containers: [{ ...main, image: 'web:2' }] },
  })
  const changes = body.message?.split('\n').filter((line) => /^[-+]/.test(line))
  expect(changes).toEqual(['- "DNSPolicy": "ClusterFirst",', '+ "DNSPolicy": "Default",'])
})

it("lets a suspended Job's resources change once its pods are gone", async () => {
  const template = { spec: { restartPolicy: 'Never', containers: [main] } }
  await post(JOBS, { metadata: { name: 'queued' }, spec: { suspend: true, template } })
  const resize = (cpu: string) =>
    patch(`${JOBS}/queued`, {
      spec: { template: { spec: { containers: [{ ...main, resources: { limits: { cpu } } }] } } },
    })
  expect((await resize('1')).status).toBe(200)
  await patch(`${JOBS}/queued/status`, { status: { active: 1 } })
  expect((await resize('2')).status).toBe(422)
})

it('judges a pod by its own resources in a LimitRange and in a quota', async () => {
  const namespace = '/api/v1/namespaces/limited'
  const hard = { 'requests.cpu': '2' }
  await post('/api/v1/namespaces', { metadata: { name: 'limited' } })
  await post(`${namespace}/serviceaccounts`, { metadata: { name: 'default' } })
  await post(`${namespace}/limitranges`, {
    metadata: { name: 'l' },
    spec: { limits: [{ type: 'Pod', min: { cpu: 1 } }] },
  })
  await post(`${namespace}/resourcequotas`, { metadata: { name: 'q' }, spec: { hard } })
  await patch(`${namespace}/resourcequotas/q/status`, { status: { hard, used: { 'requests.cpu': '0' } } })
  const answerFor = async (cpu: string) =>
    (await createPod('own', { resources: { limits: { cpu } } }, `${namespace}/pods?dryRun=All`)).body.message

  await expect.poll(() => answerFor('500m')).toContain('minimum cpu usage per Pod is 1, but request is 500m')
  await expect.poll(() => answerFor('3')).toContain('exceeded quota: q, requested: requests.cpu=3')
  expect(await answerFor('2')).toBeUndefined()
})
