/** Given code keeps what the steps of lab 2 promise to the functions that learners write, whatever their design is. */
import { generateKeyPairSync } from 'node:crypto'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { authenticate } from '#apiserver/auth/authenticate.ts'
import { bindingHolds } from '#apiserver/auth/token-claims.ts'
import { chargeAll } from '#apiserver/counting/quotas.ts'
import { pruned } from '#apiserver/custom-resources/defaults-and-pruning.ts'
import { createAccountTokens, TokenHolders } from '#apiserver/given/auth/account-tokens.ts'
import { decodeCustom, inSchema } from '#apiserver/given/extensions/custom-resources/schema-rules.ts'
import { applyPatch, STRATEGIC_PATCH } from '#apiserver/given/patch/apply-patch.ts'
import { appliedObject } from '#apiserver/managed-fields/apply.ts'
import { updatedMetadata } from '#apiserver/metadata.ts'
import { strategicMerge } from '#apiserver/patch/strategic-merge.ts'
import { withOffset } from '#apiserver/services/free-offset.ts'
import { withScale } from '#apiserver/subresources/scale.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import type { TxnRequest } from '#kit/contracts/key-value-store.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { define, widgetDefinition } from './testing/definitions.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

vi.mock('#apiserver/auth/authenticate.ts', { spy: true })
vi.mock('#apiserver/auth/token-claims.ts', { spy: true })
vi.mock('#apiserver/counting/quotas.ts', { spy: true })
vi.mock('#apiserver/custom-resources/defaults-and-pruning.ts', { spy: true })
vi.mock('#apiserver/managed-fields/apply.ts', { spy: true })
vi.mock('#apiserver/metadata.ts', { spy: true })
vi.mock('#apiserver/patch/strategic-merge.ts', { spy: true })
vi.mock('#apiserver/services/free-offset.ts', { spy: true })
vi.mock('#apiserver/subresources/scale.ts', { spy: true })

const CORE = 'v1/namespaces/default'
const WIDGETS = 'example.com/v1/namespaces/default/widgets'
const ANY_JSON = { 'x-kubernetes-preserve-unknown-fields': true }

let handler: InMemoryHandler
/** Runs before etcd gets a transaction. */
let beforeTxn: (request: TxnRequest) => Promise<void>
beforeEach(async () => {
  const store = createSimEtcdStore()
  beforeTxn = async () => {}
  const txn = store.txn.bind(store)
  store.txn = (request) => beforeTxn(request).then(() => txn(request))
  handler = await startHandler(store)
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
})
afterEach(() => {
  handler.stop()
  vi.resetAllMocks()
})

const createService = (name: string) =>
  handler.send('POST', `${CORE}/services`, { metadata: { name }, spec: { ports: [{ port: 80 }] } })

it('an unchanged object gets no new version, even if step 2.2 reorders its fields and leaves one undefined', async () => {
  const { object } = await handler.send('POST', `${CORE}/configmaps`, { metadata: { name: 'a' } })
  const reordered = Object.fromEntries(Object.entries(object.metadata!).reverse())
  vi.mocked(updatedMetadata).mockImplementation(() => ({ ...reordered, generation: undefined }))
  expect((await handler.send('PUT', `${CORE}/configmaps/a`, object)).object).toEqual(object)
})

it('step 2.3 need not remove the Endpoints of a deleted Service if their controller was faster', async () => {
  await createService('web')
  await handler.send('POST', `${CORE}/endpoints`, { metadata: { name: 'web' } })
  const removals: TxnRequest[] = []
  beforeTxn = async (request) => {
    if (!request.compare?.key.includes('endpoints')) return
    removals.push(request)
    if (removals.length === 1) await handler.send('DELETE', `${CORE}/endpoints/web`)
  }
  expect((await handler.send('DELETE', `${CORE}/services/web`)).code).toBe(200)
  expect(removals, 'the attempt that fails, and that of the controller').toHaveLength(2)
})

describe('step 2.8', () => {
  it('gets no patch for a list whose keys repeat, not even inside a new item of another list', () => {
    const ports = ['UDP', 'TCP'].map((protocol) => ({ containerPort: 53, protocol }))
    const containers = [{ name: 'dns', ports }]
    const pod = { kind: 'Pod', spec: { containers: [{ name: 'web' }] } }
    const patched = applyPatch(pod, STRATEGIC_PATCH, { spec: { containers } })
    expect(patched.spec).toEqual({ containers: [...containers, { name: 'web' }] })
    expect(vi.mocked(strategicMerge).mock.lastCall?.[1]).toEqual({ spec: {} })
  })
})

it('step 2.10 gets an object with replicas, also for a custom resource without a spec', async () => {
  const scale = { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' }
  await define(handler, widgetDefinition(undefined, { subresources: { scale } }))
  await handler.send('POST', WIDGETS, { metadata: { name: 'a' } })
  await handler.send('PUT', `${WIDGETS}/a/scale`, { metadata: { name: 'a' }, spec: { replicas: 2 } })
  expect(vi.mocked(withScale).mock.lastCall?.[0].spec).toHaveProperty('replicas')
  expect((await handler.send('GET', `${WIDGETS}/a`)).object.spec).toEqual({ size: 2 })
})

it('system:authenticated is the last group of a user, wherever step 2.11 puts it', async () => {
  vi.mocked(authenticate).mockReturnValueOnce({ name: 'ann', groups: ['system:authenticated', 'b', 'a'] })
  const { groups } = await new TokenHolders(new Map(), undefined).userOf({ bearerToken: 'secret' })
  expect(groups).toEqual(['b', 'a', 'system:authenticated'])
})

describe('the token of a pod', () => {
  const object = { name: 'web', uid: 'uid-1' }
  const binding = { namespace: 'default', serviceaccount: object, pod: object }
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const signingKey = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
  const caches = { of: () => ({ cache: { get: () => ({ metadata: object }) } }) }
  const sources = { caches, clock: systemClock, newUid: () => 'id' } as unknown as Parameters<
    typeof createAccountTokens
  >[1]
  const accounts = createAccountTokens({ issuer: 'kit', signingKey }, sources)
  const userOfToken = () => {
    const bearerToken = accounts.issue(binding, { audiences: ['kit'], expirationSeconds: 3607 })
    return new TokenHolders(new Map(), accounts).userOf({ bearerToken })
  }

  it('keeps its extra, even if step 2.11 returns only the name, uid and groups', async () => {
    const groups = ['system:serviceaccounts', 'system:authenticated']
    vi.mocked(authenticate).mockReturnValueOnce({ name: 'system:serviceaccount:default:web', uid: 'uid-1', groups })
    expect(await userOfToken()).toMatchObject({ groups, extra: { 'authentication.kubernetes.io/pod-name': ['web'] } })
  })

  it('reaches step 2.13 with only its namespace and its objects', async () => {
    await userOfToken()
    expect(vi.mocked(bindingHolds).mock.lastCall?.[0]).toEqual(binding)
  })
})

it('step 2.12 gets a bitmap that has its memory to itself', async () => {
  await createService('first')
  await createService('second')
  const [bitmap] = vi.mocked(withOffset).mock.lastCall!
  expect(Object.getPrototypeOf(bitmap)).toBe(Uint8Array.prototype)
  expect(bitmap.buffer.byteLength).toBe(bitmap.length)
})

describe('step 2.15', () => {
  const apply = (path: string, body: ApiObject, manager = 'me') =>
    handler.send('APPLY', `${path}?fieldManager=${manager}`, body)
  const applyWidget = (spec: object, manager?: string) =>
    apply(`${WIDGETS}/a`, { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' }, spec }, manager)
  const lastArguments = () => {
    const [, live, , before] = vi.mocked(appliedObject).mock.lastCall!
    return { live: live as ApiObject, before }
  }
  const defineWidgets = () => {
    const limits = { type: 'object', nullable: true, additionalProperties: { type: 'string' } }
    const properties = { name: { type: 'string' }, value: ANY_JSON, limits }
    const items = { type: 'object', required: ['name'], properties }
    const parts = {
      type: 'array',
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name'],
      items,
    } as const
    return define(handler, widgetDefinition({ type: 'object', properties: { ...properties, parts } }))
  }

  it('keeps the metadata when a manager drops the last label', async () => {
    const path = `${CORE}/configmaps/counter`
    const counter = (metadata: object) => ({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'counter', ...metadata },
    })
    const { resourceVersion } = (await apply(path, counter({ labels: { a: '1' } }))).object.metadata!
    await apply(path, counter({ labels: { a: '2' } }))
    expect((await apply(path, counter({ resourceVersion }))).code, 'with an outdated version').toBe(409)
    const { code, object } = await apply(path, counter({}))
    expect([code, object.metadata?.labels]).toEqual([200, undefined])
  })

  describe.each([
    ['in a struct', (fields: object) => ({ name: 'a', ...fields })],
    ['in an item of a list', (fields: object) => ({ parts: [{ name: 'a', ...fields }] })],
  ])('%s', (_, specOf) => {
    it.each([
      [{ value: { x: 1 } }, { value: 'off' }],
      [{ value: { x: 1 } }, { value: [1, 2] }],
      [{ value: 'off' }, { value: { x: 1 } }],
    ])('sees neither the value %j nor its fields if %j replaces it', async (first, second) => {
      await defineWidgets()
      await applyWidget(specOf(first))
      expect((await applyWidget(specOf(second))).object.spec).toEqual(specOf(second))
      expect(lastArguments().live.spec).toEqual(specOf({}))
      expect(JSON.stringify(lastArguments().before)).not.toContain('f:x')
    })

    it('stores null in place of a map whose entries only this manager has applied', async () => {
      await defineWidgets()
      await applyWidget(specOf({ limits: { x: '1' } }))
      expect((await applyWidget(specOf({ limits: null }))).object.spec).toEqual(specOf({ limits: null }))
    })
  })

  describe('a list that repeats a key', () => {
    const templateWith = (fields: object) => ({
      apiVersion: 'v1',
      kind: 'PodTemplate',
      metadata: { name: 'web' },
      template: { spec: { containers: [{ name: 'web', image: 'web', ...fields }] } },
    })
    async function containerAfter(created: object, applied: object): Promise<object | undefined> {
      await handler.send('POST', `${CORE}/podtemplates`, templateWith(created))
      const path = `${CORE}/podtemplates/web?fieldManager=me&force=true`
      const { code, object } = await handler.send('APPLY', path, templateWith(applied))
      expect(code, String(object.message)).toBe(200)
      return (object as ReturnType<typeof templateWith>).template.spec.containers[0]
    }

    it('shows a variable that is set twice only once, if it is applied', async () => {
      const twice = ['A', 'B', 'A', 'B'].map((name, position) => ({ name, value: String(position) }))
      await containerAfter({ env: twice }, { env: [twice[2]] })
      expect(lastArguments().live).toMatchObject(templateWith({ env: [twice[2], twice[1], twice[3]] }))
    })

    it('keeps nothing of the items that the applied one replaces, as kube-apiserver 1.32', async () => {
      const valueFrom = { fieldRef: { fieldPath: 'metadata.name' } }
      const created = {
        env: [
          { name: 'A', value: 'one' },
          { name: 'A', valueFrom },
        ],
        ports: [
          { containerPort: 80, name: 'a' },
          { containerPort: 80, name: 'b', hostPort: 8080 },
        ],
      }
      const env = [{ name: 'A', value: 'three' }]
      const container = await containerAfter(created, { env, ports: [{ containerPort: 80 }] })
      expect(container).toEqual(expect.objectContaining({ env, ports: [{ containerPort: 80, protocol: 'TCP' }] }))
    })
  })

  describe('a struct that is applied as {} after it had a field', () => {
    const issuer = { type: 'string' }
    const properties = {
      tls: { type: 'object', properties: { issuer, days: { type: 'integer', default: 90 } } },
      backup: { type: 'object', properties: { issuer } },
    }
    beforeEach(async () => {
      await define(handler, widgetDefinition({ type: 'object', properties }))
      await applyWidget({ tls: { issuer: 'ours' }, backup: { issuer: 'ours' } })
    })

    it('stays with its defaults, and the same apply again changes nothing', async () => {
      onlyForOurSolution(2, 'that an emptied struct stays')
      const { object } = await applyWidget({ tls: {}, backup: {} })
      expect(object.spec).toEqual({ tls: { days: 90 }, backup: {} })
      expect((await applyWidget({ tls: {}, backup: {} })).object).toEqual(object)
    })
  })

  it('reports a conflict if a string would replace the map of another manager', async () => {
    await defineWidgets()
    await handler.send('POST', `${WIDGETS}?fieldManager=other`, { metadata: { name: 'a' }, spec: { value: { x: 1 } } })
    const { code, object } = await applyWidget({ value: 'off' })
    expect([code, object.message]).toEqual([409, expect.stringContaining('.spec.value')])
  })
})

it('step 2.16 is asked to decide in a dry run, too, and nothing is charged', async () => {
  const path = `${CORE}/resourcequotas/q`
  const hard = { services: '5' }
  await handler.send('POST', `${CORE}/resourcequotas`, { metadata: { name: 'q' }, spec: { hard } })
  await handler.send('PATCH', `${path}/status`, { status: { hard, used: { services: '0' } } })
  await handler.seen(path, () => true)
  const service = { metadata: { name: 'web' }, spec: { ports: [{ port: 80 }] } }
  expect((await handler.send('POST', `${CORE}/services?dryRun=All`, service)).code).toBe(201)

  const [, , store] = vi.mocked(chargeAll).mock.lastCall!
  const decide = vi.fn((quota) => quota)
  await store.update('q', decide)
  expect(decide).toHaveBeenCalledOnce()
  expect((await handler.send('GET', path)).object.status).toMatchObject({ used: { services: '0' } })
})

it('step 2.17 gets a schema for the items of a list in a field that may hold any JSON', () => {
  const routes = [[{ path: '/cart' }]]
  expect(decodeCustom({ routes }, { type: 'object', properties: { routes: ANY_JSON } }).object).toEqual({ routes })
  const [, schema] = vi.mocked(pruned).mock.lastCall!
  expect(schema.properties?.routes?.items?.items).toMatchObject(ANY_JSON)
})

it('a stored object that fits its schema stays the same, even if step 2.17 returns a copy in another order', () => {
  const object = { spec: { size: 1, color: 'red' } }
  vi.mocked(pruned).mockReturnValueOnce({ spec: { color: 'red', size: 1 } })
  expect(inSchema(object, { type: 'object', properties: { spec: ANY_JSON } })).toBe(object)
})
