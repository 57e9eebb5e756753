/** A container's own `restartPolicy` and `restartPolicyRules`, with a whole kubelet in simulated time. */
import { expect, it } from 'vitest'
import type { Container, Pod } from '#kit/api/objects.ts'
import { withKubelet } from '../../labs/05-kubelet/tests/simulated-kubelet.ts'

const container = (name: string, script: string, rules: Partial<Container> = {}): Container => {
  return { name, image: 'brain-and-muscle/demo:1', command: ['sh', '-c', script], ...rules }
}
const restartOn = (operator: string, ...values: number[]): Partial<Container> => {
  return { restartPolicy: 'Never', restartPolicyRules: [{ action: 'Restart', exitCodes: { operator, values } }] }
}
const statusOf = ({ status }: Pod, name: string) =>
  [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].find((one) => one.name === name)
const hasRestarted = (name: string) => (pod: Pod) => (statusOf(pod, name)?.restartCount ?? 0) >= 2
const hasEnded = ({ status }: Pod) => status?.phase === 'Succeeded' || status?.phase === 'Failed'

it.each<[string, Partial<Container>, number]>([
  ['Never', { restartPolicy: 'Always' }, 0],
  ['Never', { restartPolicy: 'OnFailure' }, 1],
  ['Never', restartOn('In', 42), 42],
  ['Always', restartOn('NotIn', 42), 0],
])('in a pod with the policy %s, a container with %j restarts after the exit code %i', (restartPolicy, rules, code) =>
  withKubelet(async ({ create, until }) => {
    await create('web', '', { restartPolicy, containers: [container('main', `exit ${code}`, rules)] })
    const pod = await until('web', (seen) => hasRestarted('main')(seen) || hasEnded(seen))
    expect(pod.status?.phase).toBe('Running')
  }),
)

it.each<[Partial<Container>, number, string]>([
  [{ restartPolicy: 'Never' }, 1, 'Failed'],
  [{ restartPolicy: 'OnFailure' }, 0, 'Succeeded'],
  [restartOn('In', 42), 1, 'Failed'],
  [restartOn('NotIn', 0), 0, 'Succeeded'],
])('in a pod with the policy Always, a container with %j and the exit code %i ends it as %s', (rules, code, phase) =>
  withKubelet(async ({ create, until }) => {
    await create('web', '', { restartPolicy: 'Always', containers: [container('main', `exit ${code}`, rules)] })
    const pod = await until('web', (seen) => hasRestarted('main')(seen) || hasEnded(seen))
    expect(pod.status?.phase).toBe(phase)
    expect(statusOf(pod, 'main')).toMatchObject({ restartCount: 0, state: { terminated: { exitCode: code } } })
  }),
)

it('an init container with the policy Never fails its pod', () =>
  withKubelet(async ({ create, until }) => {
    const initContainers = [container('setup', 'exit 1', { restartPolicy: 'Never' })]
    await create('web', 'sleep 1000', { restartPolicy: 'Always', initContainers })
    const pod = await until('web', (seen) => hasRestarted('setup')(seen) || hasEnded(seen))
    expect(pod.status?.phase).toBe('Failed')
  }))

it('an init container with the policy OnFailure is repeated in a pod with the policy Never', () =>
  withKubelet(async ({ create, until }) => {
    const initContainers = [container('setup', 'exit 1', { restartPolicy: 'OnFailure' })]
    await create('web', 'sleep 1000', { restartPolicy: 'Never', initContainers })
    const pod = await until('web', (seen) => hasRestarted('setup')(seen) || hasEnded(seen))
    expect(pod.status?.phase).toBe('Pending')
  }))

it('a container with the policy Never stays down after its liveness probe has failed', () =>
  withKubelet(async ({ create, until }) => {
    const livenessProbe = { exec: { command: ['false'] }, failureThreshold: 1 }
    const containers = [container('main', 'sleep 1000', { restartPolicy: 'Never', livenessProbe })]
    await create('web', '', { restartPolicy: 'Always', containers })
    const pod = await until('web', (seen) => hasRestarted('main')(seen) || hasEnded(seen))
    expect(statusOf(pod, 'main')?.restartCount).toBe(0)
  }))

it.each(['stopPodSandbox', 'removePodSandbox'] as const)(
  'a container with the policy Never stays down after %s',
  (call) =>
    withKubelet(async ({ create, until, runtime, world }) => {
      const containers = [container('once', 'sleep 1000', { restartPolicy: 'Never' }), container('main', 'sleep 1000')]
      await create('web', '', { restartPolicy: 'Always', containers })
      await until('web', ({ status }) => status?.phase === 'Running')
      await world.pass(5_000)
      const [sandbox] = await runtime.listPodSandbox()
      await runtime[call](sandbox!.id)
      const pod = await until(
        'web',
        (seen) => statusOf(seen, 'main')?.restartCount === 1 && statusOf(seen, 'main')!.ready,
      )
      expect(statusOf(pod, 'once')).toMatchObject({ restartCount: 0, state: { terminated: {} } })
    }),
)
