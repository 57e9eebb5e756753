/** The tests of the whole server. Step 2.12 runs them in simulated time, and the kit over HTTP and on a real etcd. */
import { beforeAll, expect } from 'vitest'
import type { ApiObject, Deployment, Pod, Service, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import type { ApiClient, WatchEvent } from '#kit/contracts/api-client.ts'
import { labTest, type TestTexts } from '#testing/lab-test.ts'

export interface TestedServer {
  clientOf(token: string | undefined): ApiClient
  /** Runs a test, and lets the server's time pass meanwhile. */
  play(test: () => Promise<void>): Promise<void>
}

export const CLUSTER = { advertiseAddress: '10.244.0.1', serviceClusterIpRange: '10.96.0.0/16' }

export const USERS = new Map([
  ['admin', { name: 'admin', groups: ['system:masters'] }],
  ['scheduler', { name: 'system:kube-scheduler', groups: [] }],
  ['node-1', { name: 'system:node:node-1', groups: ['system:nodes'] }],
  ['nobody', { name: 'nobody', groups: [] }],
])

const podOf = (name: string, more: Partial<Pod['spec'] & object> = {}): ApiObject => ({
  metadata: { name, namespace: 'default', labels: { app: name } },
  spec: { containers: [{ name: 'main', image: 'web:1' }], ...more },
})

/** @param start resolves when the server has made what every cluster has */
export function serverSuite(start: () => Promise<TestedServer>): void {
  let server: TestedServer
  let admin: ApiClient
  const clientOf = (token: string | undefined) => server.clientOf(token)
  const serverTest = (title: string, texts: TestTexts, test: () => Promise<void>) =>
    labTest(title, texts, () => server.play(test))

  beforeAll(async () => {
    server = await start()
    admin = clientOf('admin')
    // A controller's work in a whole cluster.
    const account = { metadata: { name: 'default', namespace: 'default' } }
    await server.play(async () => void (await admin.create(resources.serviceAccounts, account)))
  })

  serverTest(
    'has its namespaces and the Service kubernetes from the start',
    {
      scenario: 'A new cluster.',
      rule: 'Four namespaces, and the Service by which pods find the API server.',
      source: 'kubernetes pkg/controlplane/controller',
    },
    async () => {
      const { items } = await admin.list(resources.namespaces)
      expect(items.map(({ metadata }) => metadata.name)).toEqual([
        'default',
        'kube-node-lease',
        'kube-public',
        'kube-system',
      ])
      const service = await admin.get<Service>(resources.services, { namespace: 'default', name: 'kubernetes' })
      expect(service.spec?.clusterIP).toBe('10.96.0.1')
    },
  )

  serverTest(
    'creates, defaults, updates, patches and deletes',
    {
      scenario: 'The life of a Deployment.',
      rule: 'Every answer is the current object. The resourceVersion increases, and the generation increases when the spec changes.',
      source: 'apiserver pkg/endpoints/handlers',
    },
    async () => {
      const labels = { app: 'life' }
      const sent = {
        metadata: { name: 'life', namespace: 'default' },
        spec: {
          selector: { matchLabels: labels },
          template: { metadata: { labels }, spec: { containers: [{ name: 'a', image: 'a:1' }] } },
        },
      }
      const created = await admin.create<Deployment>(resources.deployments, sent)
      expect(created.spec?.strategy?.rollingUpdate?.maxSurge).toBe('25%')
      expect(created.metadata.generation).toBe(1)
      const ref = { namespace: 'default', name: 'life' }
      const patched = await admin.patch<Deployment>(
        resources.deployments,
        ref,
        'application/strategic-merge-patch+json',
        { spec: { replicas: 3, template: { spec: { containers: [{ name: 'b', image: 'b:1' }] } } } },
      )
      expect(patched.spec?.template.spec?.containers.map(({ name }) => name)).toEqual(['b', 'a'])
      expect([patched.metadata.generation, patched.spec?.replicas]).toEqual([2, 3])
      expect(Number(patched.metadata.resourceVersion)).toBeGreaterThan(Number(created.metadata.resourceVersion))

      await expect(admin.update(resources.deployments, created)).rejects.toMatchObject({ reason: 'Conflict' })
      const status = { ...patched, spec: { replicas: 99 }, status: { replicas: 1 } }
      const reported = await admin.update<Deployment>(resources.deployments, status as never, 'status')
      expect([reported.spec?.replicas, reported.status?.replicas, reported.metadata.generation]).toEqual([3, 1, 2])
      await admin.delete(resources.deployments, ref)
      await expect(admin.get(resources.deployments, ref)).rejects.toMatchObject({ reason: 'NotFound', code: 404 })
    },
  )

  serverTest(
    'reports all errors in one answer',
    {
      scenario: 'A pod with a bad name and no containers.',
      rule: 'A Status with a cause for each field.',
      source: 'apimachinery pkg/api/errors (NewInvalid)',
    },
    async () => {
      const bad = { metadata: { name: 'BAD_NAME', namespace: 'default' }, spec: { containers: [] } }
      const refusal = await admin.create(resources.pods, bad).then(
        () => expect.fail('created'),
        (error) => error,
      )
      expect(refusal).toMatchObject({ code: 422, reason: 'Invalid', details: { name: 'BAD_NAME', kind: 'Pod' } })
      expect(refusal.details.causes.map(({ field }: { field: string }) => field)).toEqual([
        'metadata.name',
        'spec.containers',
      ])
    },
  )

  serverTest(
    'lets a watch see every change after a list, exactly once',
    {
      scenario:
        'List, then create, change and delete a pod, and only then watch from the list’s version with a selector.',
      rule: 'Nothing is lost between list and watch.',
      source: 'KEP-365, apiserver pkg/storage/cacher',
    },
    async () => {
      const { resourceVersion } = await admin.list(resources.pods)
      await admin.create(resources.pods, podOf('seen'))
      await admin.create(resources.pods, podOf('unseen'))
      await admin.patch(resources.pods, { namespace: 'default', name: 'seen' }, 'application/merge-patch+json', {
        metadata: { annotations: { a: 'b' } },
      })
      await admin.delete(resources.pods, { namespace: 'default', name: 'seen' })
      const events = await collect(
        (signal) => admin.watch(resources.pods, { resourceVersion, labelSelector: 'app=seen' }, signal),
        3,
      )
      expect(events.map(({ type, object }) => [type, object.metadata.name])).toEqual([
        ['ADDED', 'seen'],
        ['MODIFIED', 'seen'],
        ['DELETED', 'seen'],
      ])
    },
  )

  serverTest(
    'lists in pages of one revision',
    {
      scenario: 'Seven config maps, listed three at a time, while an eighth is created.',
      rule: 'All pages have the same revision. Each page contains the number of remaining items.',
      source: 'apiserver pkg/storage/continue.go',
    },
    async () => {
      for (let i = 0; i < 7; i++) {
        await admin.create(resources.configMaps, { metadata: { name: `page-${i}`, namespace: 'kube-public' } })
      }
      const names: string[] = []
      let token = ''
      const remaining: unknown[] = []
      // Seven objects need three pages.
      do {
        const query = `limit=3${token && `&continue=${token}`}`
        const page = (await admin.raw('GET', `/api/v1/namespaces/kube-public/configmaps?${query}`)) as {
          metadata: { continue?: string; remainingItemCount?: number }
          items: Stored<ApiObject>[]
        }
        names.push(...page.items.map(({ metadata }) => metadata.name))
        remaining.push(page.metadata.remainingItemCount)
        if (!token)
          await admin.create(resources.configMaps, { metadata: { name: 'page-3a', namespace: 'kube-public' } })
        token = page.metadata.continue ?? ''
      } while (token && remaining.length < 4)
      expect(names).toEqual(['page-0', 'page-1', 'page-2', 'page-3', 'page-4', 'page-5', 'page-6'])
      expect(remaining).toEqual([4, 1, undefined])
    },
  )

  serverTest(
    'gives each Service an address of its own, and takes it back',
    {
      scenario: 'Ten Services at once; one asks for an address that is taken; it is deleted, and another asks again.',
      rule: 'No two Services have the same address. A released address can be used again.',
      source: 'kubernetes pkg/registry/core/service/ipallocator',
    },
    async () => {
      const service = (name: string, spec: object = {}) =>
        admin.create<Service>(resources.services, {
          metadata: { name, namespace: 'default' },
          spec: { ports: [{ port: 80 }], ...spec },
        })
      const made = await Promise.all(Array.from({ length: 10 }, (_, i) => service(`s-${i}`, { type: 'NodePort' })))
      const addresses = made.map(({ spec }) => spec?.clusterIP ?? '')
      expect(new Set(addresses).size).toBe(10)
      expect(new Set(made.map(({ spec }) => spec?.ports?.[0]?.nodePort)).size).toBe(10)
      await expect(service('again', { clusterIP: addresses[0] })).rejects.toMatchObject({ reason: 'Invalid' })
      await admin.delete(resources.services, { namespace: 'default', name: 's-0' })
      expect((await service('again', { clusterIP: addresses[0] })).spec?.clusterIP).toBe(addresses[0])
    },
  )

  serverTest(
    'deletes a pod in two steps',
    {
      scenario: 'A pod is bound to node-1 and deleted; its kubelet confirms.',
      rule: 'First the pod gets a deletionTimestamp. It is removed when the kubelet has confirmed the end.',
      source: 'kubernetes pkg/registry/core/pod',
    },
    async () => {
      const ref = { namespace: 'default', name: 'ends' }
      await admin.create(resources.pods, podOf('ends'))
      const scheduler = clientOf('scheduler')
      const binding = { metadata: { name: 'ends' }, target: { kind: 'Node', name: 'node-1' } }
      await scheduler.create(resources.pods, binding as never, { ...ref, subresource: 'binding' })
      await expect(
        scheduler.create(resources.pods, binding as never, { ...ref, subresource: 'binding' }),
      ).rejects.toMatchObject({ reason: 'Conflict' })
      await admin.delete(resources.pods, ref)
      expect((await admin.get<Pod>(resources.pods, ref)).metadata.deletionGracePeriodSeconds).toBe(30)
      await clientOf('node-1').delete(resources.pods, ref, { gracePeriodSeconds: 0 })
      await expect(admin.get(resources.pods, ref)).rejects.toMatchObject({ reason: 'NotFound' })
    },
  )

  serverTest(
    'shows one Event in two groups',
    {
      scenario: 'An event is written to events.k8s.io and read from the core group, by field.',
      rule: 'Both groups have the same stored objects.',
      source: 'kubernetes pkg/registry/core/event',
    },
    async () => {
      await admin.create(resources.events, {
        metadata: { name: 'e1', namespace: 'default' },
        regarding: { kind: 'Pod', namespace: 'default', name: 'web' },
        reason: 'Tried',
        note: 'It was tried.',
        type: 'Normal',
        reportingController: 'tester',
        reportingInstance: 't-1',
        action: 'Try',
        eventTime: '2026-01-01T00:00:00.000000Z',
      })
      const { items } = await admin.list<ApiObject>(resources.coreEvents, {
        namespace: 'default',
        fieldSelector: 'involvedObject.name=web,reason=Tried',
      })
      expect(items).toMatchObject([{ kind: 'Event', apiVersion: 'v1', message: 'It was tried.' }])
      expect(await admin.get(resources.events, { namespace: 'default', name: 'e1' })).toMatchObject({
        apiVersion: 'events.k8s.io/v1',
        note: 'It was tried.',
      })
    },
  )

  serverTest(
    'authenticates and authorizes requests',
    {
      scenario: 'Anonymous, a known user without roles, and the scheduler ask for namespaces, version and secrets.',
      rule: 'Anonymous users may only read health and version. For others, their roles count.',
      source: 'kubernetes bootstrappolicy/policy.go',
    },
    async () => {
      const anonymous = clientOf(undefined)
      await expect(anonymous.raw('GET', '/version')).resolves.toMatchObject({ major: '1' })
      await expect(anonymous.list(resources.namespaces)).rejects.toMatchObject({
        code: 403,
        message:
          'namespaces is forbidden: User "system:anonymous" cannot list resource "namespaces" in API group "" at the cluster scope',
      })
      await expect(clientOf('nobody').list(resources.pods, { namespace: 'default' })).rejects.toMatchObject({
        code: 403,
      })
      await expect(clientOf('wrong').raw('GET', '/version')).rejects.toMatchObject({ code: 401 })
      await expect(clientOf('scheduler').list(resources.pods)).resolves.toBeDefined()
      await expect(clientOf('scheduler').list(resources.secrets)).rejects.toSatisfy((error) =>
        hasReason(error, 'Forbidden'),
      )
    },
  )
}

/** The first `count` events of a watch. */
async function collect<T>(
  watch: (signal: AbortSignal) => AsyncIterable<WatchEvent<T>>,
  count: number,
): Promise<WatchEvent<T>[]> {
  const controller = new AbortController()
  const events: WatchEvent<T>[] = []
  for await (const event of watch(controller.signal)) {
    if (event.type !== 'BOOKMARK') events.push(event)
    if (events.length === count) break
  }
  controller.abort()
  return events
}
