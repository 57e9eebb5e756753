/** What a running pod sees when a ConfigMap or a Secret is deleted, and another one takes its name, and what stays when the pod ends. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import { volumeDir } from '#kubelet/given/volumes/volumes.ts'
import { startKubeletCluster } from './testing/kubelet-cluster.ts'

const namespace = 'default'
const OBJECTS = [
  { resource: resources.configMaps, name: 'frozen', immutable: true, field: 'data' },
  { resource: resources.secrets, name: 'sealed', immutable: true, field: 'stringData' },
  { resource: resources.configMaps, name: 'plain', immutable: false, field: 'data' },
]

it('a pod keeps the data of immutable objects, and gets the new data of others', async () => {
  const { client, rootDir, runPod, stop } = await startKubeletCluster()
  onTestFinished(stop)
  for (const { resource, name, immutable, field } of OBJECTS) {
    await client.create(resource, { metadata: { namespace, name }, immutable, [field]: { [name]: 'old' } })
  }
  const sources = [{ configMap: { name: 'frozen' } }, { secret: { name: 'sealed' } }, { configMap: { name: 'plain' } }]
  const { metadata } = await runPod('reader', { volumes: [{ name: 'all', projected: { sources } }] })
  const read = (name: string) => readFileSync(join(volumeDir(rootDir, metadata.uid, 'all'), name), 'utf8')

  for (const { resource, name, field } of OBJECTS) {
    await client.delete(resource, { namespace, name })
    await client.create(resource, { metadata: { namespace, name }, [field]: { [name]: 'new' } })
  }
  // A new label renews the volumes at once. The kubelet may hear of the label before it hears of the objects.
  let round = 0
  const renewAndRead = async () => {
    const labels = { round: String(round++) }
    await client.patch(resources.pods, metadata, 'application/merge-patch+json', { metadata: { labels } })
    return read('plain')
  }

  await expect.poll(renewAndRead).toBe('new')
  expect([read('frozen'), read('sealed')]).toEqual(['old', 'old'])
})

it('a pod that has ended loses the files of its Secret, and keeps its empty directory', async () => {
  const { client, rootDir, runPod, stop } = await startKubeletCluster()
  onTestFinished(stop)
  await client.create(resources.secrets, { metadata: { namespace, name: 'word' }, stringData: { word: 'made-up' } })
  const volumes = [
    { name: 'secret', secret: { secretName: 'word' } },
    { name: 'empty', emptyDir: {} },
  ]
  const { metadata } = await runPod('reader', { volumes })
  const present = () =>
    volumes.map(({ name }) => name).filter((name) => existsSync(volumeDir(rootDir, metadata.uid, name)))
  expect(present()).toEqual(['secret', 'empty'])
  await client.patch(resources.pods, metadata, 'application/merge-patch+json', { spec: { activeDeadlineSeconds: 1 } })
  await expect.poll(present).toEqual(['empty'])
})
