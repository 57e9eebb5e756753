/** Operators with the usual slips, and slips in their tests. Each gets a short message that names it. */
import { describe, expect, it, onTestFinished } from 'vitest'
import type { ApiObject } from '#kit/api/objects.ts'
import { customResource, resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { applyManifest } from '../apply-manifest.ts'
import { createCluster, type SimulatedCluster } from '../cluster.ts'
import type { Move } from '../moves.ts'
import type { ClusterOptions } from '../parts.ts'
import type { StartComponent } from '../programs.ts'
import { expectSettled } from './expect-settled.ts'
import { watchRules } from './watch-rules.ts'

const start = (operator: StartComponent, options: ClusterOptions = {}) =>
  createCluster({ nodes: 1, leaderElection: false, components: { operator }, ...options })

/** An operator that repeats its one request until it succeeds. */
function retrying(request: (client: ApiClient) => Promise<unknown>): StartComponent {
  return ({ client, clock, log }) => {
    const attempt = () =>
      request(client).catch((error: Error) => {
        log.warn(`${error.message}; will retry`, error)
        clock.setTimer(5_000, attempt)
      })
    void attempt()
  }
}

async function failureOf(cluster: SimulatedCluster): Promise<string> {
  const message = await expectSettled(cluster).then(
    () => 'It has settled.',
    (error: Error) => error.message,
  )
  expect(message.split('\n').length).toBeLessThan(12)
  return message
}

describe('expectSettled', () => {
  it('fails for an operator that never starts, as settle does', async () => {
    const cluster = await start(() => Promise.reject(new Error('a setting is missing')))
    expect(await failureOf(cluster)).toMatch(/operator keeps failing: a setting is missing\nThe log of operator/)
    expect(await watchRules(cluster).settle(10_000)).toMatchObject([{ rule: { name: 'components-run' } }])
  })

  it('fails for an operator without rights, and passes once it has them', async () => {
    const user = 'system:serviceaccount:default:operator'
    const identities = { operator: { commonName: user, organizations: [] } }
    const cluster = await start(
      retrying((client) => client.list(resources.secrets)),
      { identities },
    )
    expect(await failureOf(cluster)).toMatch(/operator is still refused: GET \/api\/v1\/secrets: .*forbidden/)
    await cluster.client.create(resources.clusterRoleBindings, {
      metadata: { name: 'operator' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ kind: 'User', name: user }],
    })
    await expectSettled(cluster)
    await cluster.play({ type: 'stop', component: 'operator' })
    expect(await failureOf(cluster)).toContain('operator is down')
  })

  it('fails for an operator that lists a kind that is not served', async () => {
    const cluster = await start(retrying((client) => client.list(customResource('example.com/v1', 'Crew'))))
    expect(await failureOf(cluster)).toContain('operator is still refused: GET /apis/example.com/v1/crews')
  })

  it('fails for an operator whose loop throws while nobody awaits it', async () => {
    // Vitest would report the rejection as an error of this file.
    const listeners = process.listeners('unhandledRejection')
    process.removeAllListeners('unhandledRejection')
    onTestFinished(() => {
      for (const listener of listeners) process.on('unhandledRejection', listener)
    })
    const cluster = await start(({ clock }) => {
      async function loop(): Promise<void> {
        await new Promise<void>((resolve) => clock.setTimer(30_000, resolve))
        throw new Error('the loop has ended')
      }
      void loop()
    })
    expect(await failureOf(cluster)).toContain('nobody awaited it: the loop has ended')
  })

  it('finds a hot loop after few writes', async () => {
    const cluster = await start(async ({ client, clock }) => {
      const secret = () => ({ metadata: { name: 'child' }, stringData: { at: `${clock.now()}` } })
      await client.create(resources.secrets, secret())
      for (;;) await client.update(resources.secrets, secret())
    })
    const { count } = cluster.journal
    expect(await failureOf(cluster)).toContain('writes-stop, by operator: Secret default/child is still written')
    expect(cluster.journal.count - count).toBeLessThan(200)
  })

  it('blames the writer of an owner in another namespace, also if the write is long past', async () => {
    const cluster = await start(async ({ client }) => {
      const { name, uid } = (await client.create(resources.configMaps, { metadata: { name: 'owner' } })).metadata
      const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name, uid }]
      await client.create(resources.secrets, { metadata: { namespace: 'kube-system', name: 'key', ownerReferences } })
    })
    await cluster.run(5_000)
    const message = await failureOf(cluster)
    expect(message).toMatch(/operator gave Secret kube-system\/key the owner .* must be in the same namespace/)
    expect(message).not.toContain('collects-only-garbage')
  })
})

it('an operator applies with a field manager and force, and managers have the names of their components', async () => {
  const ref = { namespace: 'default', name: 'settings' }
  const settings = (colour: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: ref, data: { colour } })
  let conflict = ''
  const cluster = await start(async ({ client }) => {
    const apply = (force: boolean) =>
      client.patch(resources.configMaps, ref, 'application/apply-patch+yaml', settings('red'), {
        fieldManager: 'painter',
        force,
      })
    await client.create(resources.configMaps, settings('blue'))
    conflict = await apply(false).then(String, (error: Error) => error.message)
    await apply(true)
  })
  await expectSettled(cluster)
  expect(conflict).toContain('conflict with "operator"')
  const { data, metadata } = cluster.get<ApiObject>(resources.configMaps, 'settings')!
  expect(data).toEqual({ colour: 'red' })
  expect(metadata.managedFields).toContainEqual(expect.objectContaining({ manager: 'painter', operation: 'Apply' }))
})

it('a slip in a test is refused', async () => {
  const plurals = ['Gateway', 'Sandbox', 'Policy', 'Mesh'].map((kind) => customResource('example.com/v1', kind).plural)
  expect(plurals).toEqual(['gateways', 'sandboxes', 'policies', 'meshes'])

  const cluster = await start(() => {})
  const gateways = customResource('example.com/v1', 'Gateway')
  expect(() => cluster.list(gateways)).toThrow('does not serve gateways.example.com')
  await applyManifest(
    cluster,
    `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: gateways.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Gateway, plural: gateways }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]`,
  )
  expect(cluster.list(gateways)).toEqual([])
  expect(() => cluster.get({ ...gateways, namespaced: false }, 'a')).toThrow('has the scope Namespaced')

  const play = (move: object) => cluster.play(move as Move)
  await expect(play({ type: 'network', component: '*', faults: { watchLag: 3_000 } })).rejects.toThrow('"watchLag"')
  await expect(play({ type: 'network', component: '*', faults: { lostAnswers: 50 } })).rejects.toThrow('from 0 to 1')
  await expect(play({ type: 'crash', component: 'operator', afterWrite: 1 })).rejects.toThrow('"afterWrite"')
})
