/**
 * The same cluster with a real etcd behind its API server. Pods only pretend: what is tried here is storage.
 *
 * @module-tag slow
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type RealEtcd, startRealEtcd } from '#kit/etcd-api/real-etcd.ts'
import { readSnapshotFile } from '#kit/etcd-api/snapshot-file.ts'
import { askUntil, eventually } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'

describeWith(['kubectl', 'etcd'], 'a cluster on a real etcd', () => {
  let etcd: RealEtcd | undefined
  const { directory, up, down, kubectl, state, npmScript, forget } = createTestCluster(
    `real-etcd-${process.pid}`,
    () => ['--runtime', 'fake', '--nodes', '1', '--etcd-endpoints', etcd?.endpoint ?? ''],
  )
  const rollout = () => kubectl('rollout', 'status', 'deployment/hello', '--timeout=200s')
  const uid = () => kubectl('get', 'deployment', 'hello', '-o', 'jsonpath={.metadata.uid}')
  const images = () => kubectl('get', 'pods', '-l', 'app=hello', '-o', 'jsonpath={.items[*].spec.containers[0].env}')

  beforeAll(async () => {
    etcd = await startRealEtcd()
    await up()
  })
  afterAll(async () => {
    await down()
    await etcd?.stop()
    forget()
  })

  it('runs a Deployment, rolls out a change, and undoes it', async () => {
    await kubectl('apply', '-f', 'kit/examples/hello.yaml')
    await rollout()
    await kubectl('set', 'env', 'deployment/hello', 'COLOUR=blue')
    await rollout()
    expect(await images()).toContain('blue')
    await kubectl('rollout', 'undo', 'deployment/hello')
    await rollout()
    await askUntil(images, (now) => !now.includes('blue'))
  })

  it('recovers after its API server was killed, and keeps all objects while it is stopped', async () => {
    const before = await uid()
    await npmScript('cluster', 'kill', 'kube-apiserver', '--name', `real-etcd-${process.pid}`)
    await eventually(() => kubectl('scale', 'deployment/hello', '--replicas=4'))
    await rollout()
    expect(Object.keys(state().components).filter((component) => component.startsWith('etcd'))).toEqual([])
    await down()
    // The start keeps --etcd-endpoints, and saves a snapshot before the learner's controllers run.
    await npmScript('up', '--name', directory.name, '--detach', '--runtime', 'fake', '--nodes', '1', '--mine', '4')
    const snapshots = join(directory.root, 'etcd-snapshots')
    const { versions } = readSnapshotFile(readFileSync(join(snapshots, readdirSync(snapshots)[0]!)))
    expect(versions.map(({ key }) => String(key))).toContain('/registry/deployments/default/hello')
    expect(await uid()).toBe(before)
    await kubectl('scale', 'deployment/hello', '--replicas=5')
    await rollout()
  })
})
