/** Pods with sidecars: the order of their start, their status, and their termination. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Container, Pod } from '#kit/api/objects.ts'
import { container, isRunning, mainState } from '../../labs/05-kubelet/tests/fixtures.ts'
import { type Rig, startRig } from '../../labs/05-kubelet/tests/kubelet-rig.ts'

const UNTIL_STOPPED = 'trap "exit 3" TERM; sleep 1000'
const sidecar = (name: string, changes: Partial<Container> = {}) =>
  container(name, { command: ['sh', '-c', UNTIL_STOPPED], restartPolicy: 'Always', ...changes })

const initStatus = (pod: Pod, name: string) => pod.status?.initContainerStatuses?.find((one) => one.name === name)
const condition = (pod: Pod, type: string) => pod.status?.conditions?.find((one) => one.type === type)?.status

describe('A pod with sidecars', () => {
  let rig: Rig
  beforeAll(async () => {
    rig = await startRig()
  })
  afterAll(() => rig.stop())

  it('runs them beside the app containers', async () => {
    const initContainers = [sidecar('proxy'), container('init', { command: ['true'] }), sidecar('logs')]
    await rig.create('beside', UNTIL_STOPPED, { initContainers })
    const pod = await rig.until('beside', (one) => isRunning(one) && condition(one, 'Ready') === 'True')
    expect(['proxy', 'init', 'logs'].map((name) => initStatus(pod, name)?.started)).toEqual([true, false, true])
    expect(pod.status?.initContainerStatuses?.map(({ ready }) => ready)).toEqual([true, true, true])
    const started = (name: string) => Date.parse(initStatus(pod, name)?.state?.running?.startedAt ?? '')
    expect(started('proxy')).toBeLessThanOrEqual(started('logs'))
  })

  it('succeeds without them', async () => {
    await rig.create('job', 'exit 0', { restartPolicy: 'Never', initContainers: [sidecar('proxy')] })
    const pod = await rig.until('job', ({ status }) => status?.phase === 'Succeeded')
    expect(mainState(pod)?.terminated?.exitCode).toBe(0)
    expect(initStatus(pod, 'proxy')?.state?.terminated?.exitCode).toBe(3)
  })

  it('waits for a startup probe before the next container starts', async () => {
    const startupProbe = { exec: { command: ['false'] }, periodSeconds: 1, failureThreshold: 1000 }
    await rig.create('slow', UNTIL_STOPPED, { initContainers: [sidecar('proxy', { startupProbe })] })
    const pod = await rig.until('slow', (one) => Boolean(initStatus(one, 'proxy')?.state?.running))
    expect({ phase: pod.status?.phase, started: initStatus(pod, 'proxy')?.started }).toEqual({
      phase: 'Pending',
      started: false,
    })
    expect([condition(pod, 'Initialized'), mainState(pod)?.waiting?.reason]).toEqual(['False', 'PodInitializing'])
  })

  it('is initialized once they have started, ready or not', async () => {
    const readinessProbe = { exec: { command: ['false'] }, periodSeconds: 1 }
    const env = [{ name: 'LATE', valueFrom: { configMapKeyRef: { name: 'late', key: 'late' } } }]
    const spec = { initContainers: [sidecar('proxy', { readinessProbe })], containers: [container('main', { env })] }
    await rig.create('waiting', '', spec)
    const pod = await rig.until('waiting', (one) => mainState(one)?.waiting?.reason === 'CreateContainerConfigError')
    expect([initStatus(pod, 'proxy')?.ready, condition(pod, 'Initialized')]).toEqual([false, 'True'])
  })

  it('restarts a sidecar that ended, under the policy Never, too', async () => {
    const initContainers = [sidecar('proxy', { command: ['sh', '-c', 'sleep 1'] })]
    await rig.create('again', UNTIL_STOPPED, { restartPolicy: 'Never', initContainers })
    const isRestarted = (one: Pod) => (initStatus(one, 'proxy')?.restartCount ?? 0) > 0
    const pod = await rig.until('again', (one) => isRestarted(one) && mainState(one)?.running !== undefined)
    expect(pod.status?.phase).toBe('Running')
  })

  it('stops them after the app containers, the last one first', async () => {
    const initContainers = [sidecar('first'), sidecar('second')]
    await rig.create('ordered', UNTIL_STOPPED, { initContainers, terminationGracePeriodSeconds: 30 })
    const { metadata } = await rig.until('ordered', isRunning)
    const stopped: string[] = []
    const stopContainer = rig.runtime.stopContainer.bind(rig.runtime)
    rig.runtime.stopContainer = async (id, timeoutSeconds) => {
      const status = await rig.runtime.containerStatus(id)
      await stopContainer(id, timeoutSeconds)
      if (status?.labels['io.kubernetes.pod.uid'] === metadata?.uid) stopped.push(status?.metadata.name ?? '')
    }
    await rig.delete('ordered')
    await rig.untilGone('ordered')
    expect(stopped).toEqual(['main', 'second', 'first'])
  })
})
