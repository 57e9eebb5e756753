/**
 * Each example in kit/examples does what its first lines promise. (cluster.docker.test.ts has hello.yaml.)
 *
 * @module-tag slow
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { askUntil } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'

const { up, down, kubectl, forget } = createTestCluster(`examples-${process.pid}`, () => ['--etcd-members', '1'])

const apply = (example: string) => kubectl('apply', '-f', `kit/examples/${example}.yaml`)
const linesOf = async (selector: string) => (await kubectl('logs', '-l', selector, '--tail=-1')).split('\n')

describeWith(['docker', 'kubectl'], 'the examples', () => {
  beforeAll(up)
  afterAll(async () => {
    await down()
    forget()
  })

  it('a Job shares the work of a queue among its pods', { tags: 'not-sampled' }, async () => {
    await apply('job-work-queue')
    await kubectl('wait', '--for=condition=complete', 'job/workers', '--timeout=200s')
    const done = (await linesOf('job-name=workers')).filter((line) => line.startsWith('working on'))
    expect(new Set(done).size).toBe(9)
  })

  it('a DaemonSet runs on every node', async () => {
    await apply('daemon-set')
    await kubectl('rollout', 'status', 'daemonset/node-watch', '--timeout=200s')
    const nodes = await askUntil(
      async () => new Set((await linesOf('app=node-watch')).map((line) => line.split(' ')[0])),
      ({ size }) => size === 2,
    )
    expect([...nodes].sort()).toEqual(['node-1', 'node-2'])
  })

  it('a CronJob starts a Job', async () => {
    await apply('cron-job')
    await kubectl('create', 'job', 'now', '--from=cronjob/hello-cron')
    await kubectl('wait', '--for=condition=complete', 'job/now', '--timeout=200s')
    expect(await linesOf('job-name=now')).toContain('Hello from the Kubernetes cluster')
    await kubectl('delete', 'cronjob', 'hello-cron')
  })

  it('an autoscaler follows the load of a web server', { tags: 'not-sampled' }, async () => {
    await apply('autoscaler')
    const replicas = () => kubectl('get', 'deployment', 'busy', '-o', 'jsonpath={.spec.replicas}')
    expect(await askUntil(replicas, (count) => Number(count) > 2)).toMatch(/^[34]$/)
    await kubectl('delete', '-f', 'kit/examples/autoscaler.yaml')
  })

  it('a StatefulSet keeps its data when its pods are replaced, and when the cluster is started again', async () => {
    await apply('stateful-set')
    const isStarted = (times: number) => async () => {
      await kubectl('rollout', 'status', 'statefulset/counter', '--timeout=200s')
      return (await kubectl('logs', 'counter-0')).includes(`counter-0 was started ${times} times`)
    }
    expect(await askUntil(isStarted(1), Boolean)).toBe(true)
    await kubectl('delete', 'pod', 'counter-0')
    expect(await askUntil(isStarted(2), Boolean)).toBe(true)
    await down()
    await up()
    expect(await askUntil(isStarted(3), Boolean)).toBe(true)
  })
})
