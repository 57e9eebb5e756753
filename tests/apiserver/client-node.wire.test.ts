/**
 * The official JavaScript client, unchanged, against our API server: requests, patches of each type, objects of any
 * kind, watches and informers. All in one file, because the client takes long to load.
 */
import { readFileSync } from 'node:fs'
import { PassThrough } from 'node:stream'
import * as k8s from '@kubernetes/client-node'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { startTestApiServer, type TestApiServer } from './testing/test-api-server.ts'

const namespace = 'default'

describe('@kubernetes/client-node', () => {
  const store = createSimEtcdStore()
  let server: TestApiServer
  let config: k8s.KubeConfig
  let core: k8s.CoreV1Api
  beforeAll(async () => {
    // Something has happened before, and is forgotten.
    const past = [1, 2, 3].map((time) => store.put('/earlier', `${time}`))
    await store.compact(past.at(-1)!)
    server = await startTestApiServer(store)
    config = new k8s.KubeConfig()
    config.loadFromFile(server.kubectl.kubeconfig)
    core = config.makeApiClient(k8s.CoreV1Api)
  })
  afterAll(() => server?.stop())

  const createConfigMap = (name: string, labels: Record<string, string>, data: Record<string, string> = {}) =>
    core.createNamespacedConfigMap({ namespace, body: { metadata: { name, labels }, data } })

  it('creates, reads, lists in pages, updates, patches and deletes', async () => {
    for (const name of ['a', 'b', 'c'])
      await core.createNamespacedConfigMap({
        namespace,
        body: { metadata: { name, labels: { app: 'x' } }, data: { n: '1' } },
      })
    const first = await core.listNamespacedConfigMap({ namespace, labelSelector: 'app=x', limit: 2 })
    const _continue = first.metadata?._continue
    const second = await core.listNamespacedConfigMap({
      namespace,
      labelSelector: 'app=x',
      limit: 2,
      _continue: _continue!,
    })
    expect([...first.items, ...second.items].map(({ metadata }) => metadata?.name)).toEqual(['a', 'b', 'c'])

    const read = await core.readNamespacedConfigMap({ namespace, name: 'a' })
    await core.replaceNamespacedConfigMap({ namespace, name: 'a', body: { ...read, data: { n: '2' } } })
    const stale = core.replaceNamespacedConfigMap({ namespace, name: 'a', body: { ...read, data: { n: '3' } } })
    await expect(stale).rejects.toMatchObject({ code: 409 })

    const patch = [{ op: 'replace', path: '/data/n', value: '4' }]
    expect((await core.patchNamespacedConfigMap({ namespace, name: 'a', body: patch })).data).toEqual({ n: '4' })
    await core.deleteNamespacedConfigMap({ namespace, name: 'a' })
    await expect(core.readNamespacedConfigMap({ namespace, name: 'a' })).rejects.toMatchObject({ code: 404 })
  })

  it('keeps an informer up to date', async () => {
    const path = `/api/v1/namespaces/${namespace}/configmaps`
    const seen: string[] = []
    const informer = k8s.makeInformer(
      config,
      path,
      () => core.listNamespacedConfigMap({ namespace, labelSelector: 'app=i' }),
      'app=i',
    )
    informer.on('add', ({ metadata }) => seen.push(`add ${metadata?.name}`))
    informer.on('update', ({ metadata }) => seen.push(`update ${metadata?.name}`))
    informer.on('delete', ({ metadata }) => seen.push(`delete ${metadata?.name}`))
    await informer.start()
    const body = { metadata: { name: 'watched', labels: { app: 'i' } }, data: { n: '1' } }
    const created = await core.createNamespacedConfigMap({ namespace, body })
    await core.replaceNamespacedConfigMap({ namespace, name: 'watched', body: { ...created, data: { n: '2' } } })
    await core.deleteNamespacedConfigMap({ namespace, name: 'watched' })
    await expect.poll(() => seen).toEqual(['add watched', 'update watched', 'delete watched'])
    await informer.stop()
  })

  it('follows logs, and runs commands in containers', async () => {
    await core.createNamespacedPod({
      namespace,
      body: { metadata: { name: 'web' }, spec: { nodeName: 'node-1', containers: [{ name: 'main', image: 'i' }] } },
    })
    expect(await core.readNamespacedPodLog({ namespace, name: 'web', tailLines: 1 })).toBe('three\n')

    const logs = collectText(new PassThrough())
    // After an abort, the library leaves the error of its own stream unhandled.
    logs.stream.on('pipe', (source) => source.on('error', () => {}))
    const following = await new k8s.Log(config).log(namespace, 'web', 'main', logs.stream, { follow: true })
    await expect.poll(logs.text).toMatch(/^one\ntwo\nthree\nmore\n/)
    following.abort()

    const output = collectText(new PassThrough())
    const status = await new Promise<k8s.V1Status>((resolve, reject) => {
      const command = ['echo', 'hello', 'there']
      new k8s.Exec(config)
        .exec(namespace, 'web', 'main', command, output.stream, null, null, false, resolve)
        .catch(reject)
    })
    expect([status.status, output.text()]).toEqual(['Success', 'hello there\n'])
  })

  it('sends all types of patches', async () => {
    const apps = config.makeApiClient(k8s.AppsV1Api)
    const labels = { app: 'web' }
    const spec = { containers: [{ name: 'a', image: 'a:1' }] }
    await apps.createNamespacedDeployment({
      namespace,
      body: {
        metadata: { name: 'web' },
        spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
      },
    })
    const patch = (type: k8s.PatchStrategy, body: object) =>
      apps.patchNamespacedDeployment(
        { namespace, name: 'web', body, fieldManager: 'test' },
        k8s.setHeaderOptions('Content-Type', type),
      )
    const replicas = [{ op: 'replace', path: '/spec/replicas', value: 2 }]
    expect((await patch(k8s.PatchStrategy.JsonPatch, replicas)).spec?.replicas).toBe(2)
    expect((await patch(k8s.PatchStrategy.MergePatch, { spec: { replicas: 3 } })).spec?.replicas).toBe(3)
    const sidecar = { spec: { template: { spec: { containers: [{ name: 'b', image: 'b:1' }] } } } }
    const merged = await patch(k8s.PatchStrategy.StrategicMergePatch, sidecar)
    expect(merged.spec?.template.spec?.containers.map(({ name }) => name).sort()).toEqual(['a', 'b'])
    const scale = await apps.readNamespacedDeploymentScale({ namespace, name: 'web' })
    expect([scale.spec?.replicas, scale.status?.selector]).toEqual([3, 'app=web'])
  })

  it('finds an object by its apiVersion and kind', async () => {
    const objects = k8s.KubernetesObjectApi.makeApiClient(config)
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'any', namespace }, stringData: { a: 'b' } }
    await objects.create(secret)
    expect(await objects.read(secret)).toMatchObject({ type: 'Opaque', data: { a: 'Yg==' } })
    expect((await objects.list('v1', 'Secret', namespace)).items).toHaveLength(1)
    expect(await objects.delete(secret)).toMatchObject({ status: 'Success' })
    await expect(objects.read(secret)).rejects.toMatchObject({ code: 404 })
  })

  it('gets a Status with the reason if a request is refused', async () => {
    const body = { metadata: { name: 'BAD_NAME' } }
    const refused = await core
      .createNamespacedConfigMap({ namespace, body })
      .catch((error) => error as k8s.ApiException<string>)
    if (!(refused instanceof k8s.ApiException)) throw new Error('it was not refused')
    expect(refused.code).toBe(422)
    expect(JSON.parse(refused.body)).toMatchObject({ kind: 'Status', reason: 'Invalid', details: { name: 'BAD_NAME' } })
  })

  it('watches from the resourceVersion of a list, and continues a watch that has ended', async () => {
    const path = `/api/v1/namespaces/${namespace}/configmaps`
    const labelSelector = 'app=watch'
    const watchFrom = (resourceVersion: string | undefined, seen: string[], until: number) =>
      new Promise<string | undefined>((resolve, reject) => {
        let newest: string | undefined
        const watching = new k8s.Watch(config).watch(
          path,
          { labelSelector, resourceVersion, allowWatchBookmarks: true },
          async (type, { metadata }: k8s.V1ConfigMap) => {
            if (type === 'BOOKMARK') return
            seen.push(`${type} ${metadata?.name}`)
            newest = metadata?.resourceVersion
            if (seen.length === until) (await watching).abort()
          },
          (error: Error | null) => (error && error.name !== 'AbortError' ? reject(error) : resolve(newest)),
        )
      })
    const seen: string[] = []
    const { metadata } = await core.listNamespacedConfigMap({ namespace, labelSelector })
    const first = watchFrom(metadata?.resourceVersion, seen, 2)
    await createConfigMap('one', { app: 'watch' })
    await createConfigMap('two', { app: 'watch' })
    const newest = await first
    await core.deleteNamespacedConfigMap({ namespace, name: 'one' })
    await watchFrom(newest, seen, 3)
    expect(seen).toEqual(['ADDED one', 'ADDED two', 'DELETED one'])
  })

  it('lists again if the resourceVersion of an informer is too old', async () => {
    await createConfigMap('gone', { app: 'inform' })
    const stale = await core.listNamespacedConfigMap({ namespace, labelSelector: 'app=inform' })
    await core.deleteNamespacedConfigMap({ namespace, name: 'gone' })
    await createConfigMap('here', { app: 'inform' })

    let lists = 0
    const listFn = async () => {
      lists++
      if (lists > 1) return core.listNamespacedConfigMap({ namespace, labelSelector: 'app=inform' })
      return { ...stale, metadata: { ...stale.metadata, resourceVersion: '1' } }
    }
    const path = `/api/v1/namespaces/${namespace}/configmaps`
    const informer = k8s.makeInformer(config, path, listFn, 'app=inform')
    const seen: string[] = []
    informer.on('add', ({ metadata }) => seen.push(`add ${metadata?.name}`))
    informer.on('delete', ({ metadata }) => seen.push(`delete ${metadata?.name}`))
    await informer.start()
    await expect.poll(() => seen).toEqual(['add gone', 'delete gone', 'add here'])
    expect(lists).toBe(2)
    await createConfigMap('later', { app: 'inform' })
    await expect.poll(() => seen.at(-1)).toBe('add later')
    expect(informer.list().map(({ metadata }) => metadata?.name)).toEqual(['here', 'later'])
    await informer.stop()
  })

  it('applies a definition, and writes a custom object and its status', async () => {
    const text = readFileSync(new URL('../../kit/examples/backup-definition.yaml', import.meta.url), 'utf8')
    const objects = k8s.KubernetesObjectApi.makeApiClient(config)
    await objects.patch(
      k8s.loadYaml<k8s.KubernetesObject>(text),
      undefined,
      undefined,
      'test',
      true,
      k8s.PatchStrategy.ServerSideApply,
    )
    const backups = config.makeApiClient(k8s.CustomObjectsApi)
    const place = { group: 'example.com', version: 'v1', plural: 'backups', namespace, name: 'daily' }
    await expect.poll(() => backups.listNamespacedCustomObject(place).catch(() => undefined)).toBeDefined()

    const body = {
      apiVersion: 'example.com/v1',
      kind: 'Backup',
      metadata: { name: 'daily' },
      spec: { schedule: '@daily' },
    }
    await backups.createNamespacedCustomObject({ ...place, body })
    const asMergePatch = k8s.setHeaderOptions('Content-Type', k8s.PatchStrategy.MergePatch)
    await backups.patchNamespacedCustomObjectStatus({ ...place, body: { status: { made: 1 } } }, asMergePatch)
    expect(await backups.getNamespacedCustomObject(place)).toMatchObject({ spec: { keep: 7 }, status: { made: 1 } })
  })
})

function collectText(stream: PassThrough) {
  let text = ''
  stream.on('data', (chunk) => {
    text += chunk
  })
  return { stream, text: () => text }
}
