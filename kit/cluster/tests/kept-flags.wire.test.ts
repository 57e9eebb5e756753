/**
 * What was chosen once stays chosen. Real processes; pods only pretend.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it, onTestFinished, vi } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { eventually } from '#testing/eventually.ts'
import { createKitFolder } from '#tests/testing/kit-folder.ts'
import { clusterDirectory } from '../data/cluster-directory.ts'

const START = ['up', '--detach', '--runtime', 'fake', '--nodes', '1']
const KEYS = {
  apiVersion: 'apiserver.config.k8s.io/v1',
  kind: 'EncryptionConfiguration',
  resources: [
    { resources: ['secrets'], providers: [{ aesgcm: { keys: [{ name: 'a', secret: btoa('k'.repeat(32)) }] } }] },
  ],
}

const folder = createKitFolder()
const directory = clusterDirectory('default', folder.path)
vi.stubEnv('DOCKER_HOST', `unix://${join(folder.path, 'docker.sock')}`)
afterAll(async () => {
  await folder.run(['cluster', 'down']).exitCode
  vi.unstubAllEnvs()
  folder.remove()
})

async function type(exitCode: number, ...args: string[]): Promise<string> {
  const command = folder.run(args)
  expect(await command.exitCode, command.output()).toBe(exitCode)
  return command.output()
}

async function storeSecretAndStop(name: string): Promise<void> {
  const client = createApiClient(loadKubeconfig(directory.kubeconfig))
  const secret = { metadata: { name, namespace: 'default' }, data: { password: btoa(`the password ${name}`) } }
  await client.create(resources.secrets, secret)
  expect((await client.list(resources.secrets)).items.map(({ metadata }) => metadata.name)).toContain('first')
  client.close()
  await type(0, 'cluster', 'down')
}

/** The volume's claim is gone, as after a wrong garbage collector has deleted it. */
async function expectDeletedVolumeToKeepFiles(): Promise<void> {
  const client = createApiClient(loadKubeconfig(directory.kubeconfig))
  writeFiles(directory.volumes, [['pvc-1/notes.txt', 'my notes']])
  await client.create(resources.persistentVolumes, {
    metadata: { name: 'pvc-1', annotations: { 'pv.kubernetes.io/provisioned-by': 'brain-and-muscle/local-folder' } },
    spec: {
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Mi' },
      hostPath: { path: '/notes' },
      persistentVolumeReclaimPolicy: 'Delete',
      claimRef: { namespace: 'default', name: 'notes', uid: '1' },
    },
  })
  await eventually(async () => expect((await client.list(resources.persistentVolumes)).items).toEqual([]), 120_000)
  client.close()
  expect(existsSync(join(directory.volumes, 'pvc-1', 'notes.txt'))).toBe(true)
}

it('a cluster keeps its encryption, and refuses starts that conflict with its data', { timeout: 300_000 }, async () => {
  writeFileSync(join(folder.path, 'my keys.json'), JSON.stringify(KEYS))
  await type(0, ...START, '--etcd-members', '1', '--encryption-provider-config', 'my keys.json')
  await storeSecretAndStop('first')

  expect(await type(1, ...START, '--etcd-members', '3')).toContain('Its data is on 1 member of etcd')
  expect(await type(1, ...START, '--encryption-provider-config', 'none')).toContain('cannot decrypt')

  expect(await type(0, ...START, '--mine', '4')).toMatch(
    /keeps --encryption-provider-config 'my keys.json'.*your lab 4 can damage.*npm run cluster -- restore/s,
  )
  await expectDeletedVolumeToKeepFiles()
  await storeSecretAndStop('second')
  const log = join(directory.data, 'etcd-1')
  const stored = listFiles(log).map((path) => readFileSync(join(log, path), 'latin1'))
  expect(stored.join()).toContain('/registry/secrets/default/second')
  expect(stored.join().includes(btoa('the password second'))).toBe(false)
})

it('refuses the small proxy while a NetworkPolicy is stored, and says how to delete it', {
  timeout: 600_000,
}, async () => {
  const unneeded = 'kube-scheduler,kube-controller-manager,cloud-controller-manager,cluster-dns'
  const start = [...START, '--name', 'policies', '--etcd-members', '1', '--without', unneeded]
  const stop = () => type(0, 'cluster', 'down', '--name', 'policies')
  onTestFinished(async () => void (await stop()))
  await type(0, ...start)
  const client = createApiClient(loadKubeconfig(clusterDirectory('policies', folder.path).kubeconfig))
  const policy = { metadata: { name: 'deny', namespace: 'default' }, spec: { podSelector: {} } }
  await client.create(resources.networkPolicies, policy)
  client.close()
  await stop()
  expect(await type(1, ...start, '--small', '6')).toContain(
    'kubectl delete networkpolicy deny -n default --context=brain-and-muscle-policies',
  )
})
