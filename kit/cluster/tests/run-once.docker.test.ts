/**
 * The pod of a Job runs once, however its container is lost. Each run adds a line to a file in a volume.
 *
 * @module-tag slow
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Dockerode from 'dockerode'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Job, Pod } from '#kit/api/objects.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import { isAlive } from '#kit/system/processes.ts'
import { eventually, until } from '#testing/eventually.ts'
import { sample } from '#testing/sampling.ts'
import { describeWith, skipWithout } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'
import { DEMO_IMAGE } from '../images/recipes.ts'

const WITHIN_MS = 240_000
const lacksRoot = process.getuid?.() === 0 ? [] : ['root']

describeWith(['docker', 'kubectl'], 'a Job with Docker', () => checksOf('docker'))
describeWith(['docker', 'kubectl', 'containerd', 'ptp'], 'a Job', () => {
  describe('with containerd', { ...skipWithout(lacksRoot), tags: 'not-sampled' }, () => checksOf('containerd'))
})

function checksOf(runtime: 'docker' | 'containerd'): void {
  const name = `once-${runtime.slice(0, 4)}-${process.pid}`
  const cluster = createTestCluster(name, () => ['--nodes', '1', '--etcd-members', '1', '--runtime', runtime])
  const { kubectl } = cluster
  const command = (...args: string[]) => cluster.npmScript('cluster', ...args, '--name', name)
  let volume: string

  async function remove(pod: Pod, what: 'container' | 'sandbox'): Promise<void> {
    const docker = new Dockerode()
    const all = await docker.listContainers({ filters: { label: [`${criLabels.podUid}=${pod.metadata!.uid}`] } })
    const found = all.find(({ Labels }) => (Labels[criLabels.containerName] === 'main') === (what === 'container'))
    await docker.getContainer(found!.Id).remove({ force: true })
  }

  const waysOfEachRuntime: Record<string, (pod: Pod) => Promise<void>> = {
    async 'its cluster is stopped'() {
      await cluster.down()
      await cluster.up()
    },
    async 'its supervisor is killed, and down cleans up'() {
      const { supervisorPid } = cluster.state()
      process.kill(supervisorPid, 'SIGKILL')
      await until(() => !isAlive(supervisorPid), 'the supervisor has ended')
      await cluster.down()
      await cluster.up()
    },
    async 'its node loses power'() {
      await command('stop', 'node-1')
      await command('start', 'node-1')
    },
  }
  const ways: typeof waysOfEachRuntime = {
    ...(runtime === 'docker' && { 'its container is removed': (pod) => remove(pod, 'container') }),
    ...waysOfEachRuntime,
    ...(runtime === 'docker' && { 'its sandbox is removed': (pod) => remove(pod, 'sandbox') }),
  }

  beforeAll(async () => {
    volume = mkdtempSync(join(tmpdir(), 'runs-'))
    await cluster.up()
  })
  afterAll(async () => {
    await command('down', '--delete-data')
    rmSync(volume, { recursive: true })
  })

  it.each(sample(Object.keys(ways), { of: 'ways to lose a container', first: 2 }))('runs once if %s', async (way) => {
    const job = `migration-${Object.keys(ways).indexOf(way)}`
    const pod = async (): Promise<Pod> =>
      JSON.parse(await kubectl('get', 'pods', '-l', `job-name=${job}`, '-o', 'json')).items[0]
    const runs = () => readFileSync(join(volume, job), 'utf8')
    writeFileSync(join(volume, 'job.json'), JSON.stringify(countingJob(job, volume)))
    await kubectl('create', '-f', join(volume, 'job.json'))
    await eventually(async () => expect([(await pod()).status?.phase, runs()]).toEqual(['Running', 'run\n']), WITHIN_MS)

    await ways[way]!(await pod())
    await kubectl('wait', '--for=condition=Failed', `job/${job}`, `--timeout=${WITHIN_MS}ms`)
    const ended = { ready: false, restartCount: 0, state: { terminated: {} } }
    expect((await pod()).status).toMatchObject({ phase: 'Failed', containerStatuses: [ended] })
    // The kubelet deletes a pod only after each sync of it is over, so a second run would have begun by then.
    await kubectl('delete', 'job', job, '--cascade=foreground')
    expect(runs()).toBe('run\n')
  })
}

/** It gets no second pod, which would add a line, too. */
function countingJob(name: string, folder: string): Job {
  const command = ['sh', '-c', `echo run >> /runs/${name}; exec sleep 9999`]
  const spec = {
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 1,
    containers: [{ name: 'main', image: DEMO_IMAGE, command, volumeMounts: [{ name: 'runs', mountPath: '/runs' }] }],
    volumes: [{ name: 'runs', hostPath: { path: folder } }],
  }
  return { apiVersion: 'batch/v1', kind: 'Job', metadata: { name }, spec: { backoffLimit: 0, template: { spec } } }
}
