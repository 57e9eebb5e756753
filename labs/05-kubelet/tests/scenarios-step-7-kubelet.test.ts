/** A whole kubelet in simulated time, with a fake container runtime. It uses your code of steps 5.1 to 5.7, except 5.3 (Docker). */
import { describe, expect } from 'vitest'
import type { CoreEvent, Lease, Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { labTest } from '#testing/lab-test.ts'
import { container, isRunning, mainState } from './fixtures.ts'
import { type SimulatedKubelet, withKubelet } from './simulated-kubelet.ts'

const SYNC = 'kubernetes pkg/kubelet/kubelet.go'

function untilSandboxes({ world, runtime }: SimulatedKubelet, states: readonly string[]): Promise<void> {
  const what = states.length === 0 ? 'the sandboxes to be removed' : `the sandboxes to be ${states.join(' and ')}`
  return world.until(
    what,
    async () => (await runtime.listPodSandbox()).map(({ state }) => state).join() === states.join(),
  )
}

describe('A node', () => {
  labTest(
    'registers itself and renews its Lease',
    {
      scenario: 'A kubelet starts in an empty cluster.',
      rule: 'Soon there are a Node and a Lease, and the Node is Ready.',
      source: SYNC,
    },
    () =>
      withKubelet(async (rig) => {
        const node = await rig.api.until<Node>(resources.nodes, 'node-1', () => true)
        expect(node.status?.conditions?.find(({ type }) => type === 'Ready')?.status).toBe('True')
        const lease = await rig.api.until<Lease>(resources.leases, 'kube-node-lease/node-1', () => true)
        expect(lease.spec?.holderIdentity).toBe('node-1')
      }),
  )
})

describe('A pod', () => {
  labTest(
    'runs, and is removed after it was deleted',
    {
      scenario: 'kubectl creates a pod, and later deletes it.',
      rule: 'The pod runs, and has an address. After the deletion, it stops, its last status is written, and then its object is removed.',
      source: SYNC,
    },
    () =>
      withKubelet(async (rig) => {
        await rig.create('web', 'trap "exit 0" TERM; sleep 1000')
        const running = await rig.until('web', isRunning)
        expect(running.status).toMatchObject({ podIP: '10.244.1.2', hostIP: '10.244.0.11', qosClass: 'BestEffort' })
        await rig.delete('web')
        const last = await rig.until('web', ({ status }) => status?.phase === 'Succeeded')
        expect(mainState(last)).toMatchObject({ terminated: { exitCode: 0, reason: 'Completed' } })
        await rig.untilGone('web')
        await rig.world.until(
          'the containers to be removed',
          async () => (await rig.runtime.listContainers()).length === 0,
        )
        await untilSandboxes(rig, [])
      }),
  )

  labTest(
    'has events that say what happened to it',
    {
      scenario: 'A pod has run and was deleted. kubectl describe shows its events.',
      rule: 'The events are Pulled, Created, Started and Killing, each one once, with the same messages as upstream.',
      source: 'kubernetes pkg/kubelet/events/event.go',
    },
    () =>
      withKubelet(async (rig) => {
        await rig.create('web', 'sleep 1000')
        await rig.until('web', isRunning)
        await rig.delete('web')
        await rig.untilGone('web')
        const events = await rig.api.untilList<CoreEvent>(resources.coreEvents, (all) =>
          all.some(({ reason }) => reason === 'Killing'),
        )
        const ofPod = events.filter(({ involvedObject }) => involvedObject.kind === 'Pod')
        expect(ofPod.map(({ reason, message, count }) => [reason, message, count]).sort()).toEqual([
          ['Created', 'Container created', 1],
          ['Killing', 'Stopping container main', 1],
          [
            'Pulled',
            'Container image "brain-and-muscle/demo:1" already present on machine and can be accessed by the pod',
            1,
          ],
          ['Started', 'Container started', 1],
        ])
      }),
  )

  labTest(
    'whose container crashes is in CrashLoopBackOff',
    {
      scenario: 'A container exits with 3 as soon as it starts.',
      rule: 'The first restart is immediate, and the second one waits. The status says why.',
      source: 'kubernetes kuberuntime_manager.go, doBackOff',
    },
    () =>
      withKubelet(async (rig) => {
        await rig.create('web', 'exit 3')
        const looping = await rig.until('web', (pod) => mainState(pod)?.waiting?.reason === 'CrashLoopBackOff')
        const [status] = looping.status?.containerStatuses ?? []
        expect(status).toMatchObject({ restartCount: 1, lastState: { terminated: { exitCode: 3 } } })
        expect(looping.status?.phase).toBe('Running')
      }),
  )

  labTest(
    'gets its environment variables',
    {
      scenario: 'A container has variables from a ConfigMap, from a field of the pod, and from another variable.',
      rule: 'The values are read when the container starts. If the ConfigMap is missing, the container waits for it.',
      source: 'kubernetes kubelet_pods.go, makeEnvironmentVariables',
    },
    () =>
      withKubelet(async (rig) => {
        const env = [
          { name: 'KEY', valueFrom: { configMapKeyRef: { name: 'conf', key: 'k' } } },
          { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
          { name: 'BOTH', value: '$(POD)-$(KEY)-$(NONE)' },
        ]
        const containers = [container('main', { command: ['sh', '-c', 'env; sleep 1000'], env })]
        const missing = await rig.create('web', '', { containers })
        const waiting = await rig.until('web', (pod) => mainState(pod)?.waiting?.message !== undefined)
        expect(mainState(waiting)?.waiting).toEqual({
          reason: 'CreateContainerConfigError',
          message: 'configmap "conf" not found',
        })
        expect(missing.metadata.name).toBe('web')
        const client = rig.api.client()
        await client.create(
          resources.configMaps,
          { metadata: { name: 'conf' }, data: { k: 'value' } },
          { namespace: 'default' },
        )
        await rig.until('web', isRunning)
        const [main] = await rig.runtime.listContainers()
        let text = ''
        const request = { follow: false }
        for await (const entry of rig.runtime.containerLogs(main!.id, request, new AbortController().signal))
          text += entry.text
        expect(text.split('\n')).toEqual(expect.arrayContaining(['KEY=value', 'POD=web', 'BOTH=web-value-$(NONE)']))
      }),
  )

  labTest(
    'runs its init containers first',
    {
      scenario: 'A pod has two init containers and one app container.',
      rule: 'They run one after the other, and each one starts once.',
      source: SYNC,
    },
    () =>
      withKubelet(async (rig) => {
        const initContainers = ['i1', 'i2'].map((name) => container(name, { command: ['sh', '-c', 'exit 0'] }))
        await rig.create('web', 'sleep 1000', { initContainers })
        await rig.until('web', isRunning)
        const starts = rig.runtime.calls.filter((call) => call.startsWith('startContainer'))
        expect(starts).toEqual(['startContainer i1', 'startContainer i2', 'startContainer main'])
      }),
  )

  labTest(
    'whose new image cannot be pulled says so',
    {
      scenario: 'A pod runs. Then kubectl sets an image that does not exist.',
      rule: 'The container is waiting, and the reason is its image. It did not crash.',
      source: SYNC,
    },
    () =>
      withKubelet(async (rig) => {
        await rig.create('web', 'sleep 1000')
        await rig.until('web', isRunning)
        const client = rig.api.client()
        const containers = [{ name: 'main', image: 'registry.example/none:1' }]
        const patch = { spec: { containers } }
        await client.patch(
          resources.pods,
          { namespace: 'default', name: 'web' },
          'application/strategic-merge-patch+json',
          patch,
        )
        await rig.until('web', (pod) => mainState(pod)?.waiting?.reason === 'ErrImagePull')
      }),
  )

  labTest(
    'with the policy Never is not restarted',
    {
      scenario: 'The container of one pod exits with 0, and that of another pod with 4.',
      rule: 'The first pod has Succeeded, and the second has Failed. Nothing is restarted, and the sandboxes stop.',
      source: SYNC,
    },
    () =>
      withKubelet(async (rig) => {
        await rig.create('good', 'exit 0', { restartPolicy: 'Never' })
        await rig.create('bad', 'exit 4', { restartPolicy: 'Never' })
        await rig.until('good', ({ status }) => status?.phase === 'Succeeded')
        const failed = await rig.until('bad', ({ status }) => status?.phase === 'Failed')
        expect(mainState(failed)).toMatchObject({ terminated: { exitCode: 4, reason: 'Error' } })
        await untilSandboxes(rig, ['SANDBOX_NOTREADY', 'SANDBOX_NOTREADY'])
        expect(rig.runtime.calls.filter((call) => call === 'startContainer main')).toHaveLength(2)
      }),
  )

  labTest(
    'whose sandbox was killed gets a new one with the same address',
    {
      scenario: 'A pod has an init container. Somebody kills its sandbox.',
      rule: 'The kubelet notices it, creates a new sandbox, and starts again with the init container.',
      source: 'kubernetes kuberuntime/util/util.go, PodSandboxChanged',
    },
    () =>
      withKubelet(async (rig) => {
        const initContainers = [container('i1', { command: ['sh', '-c', 'sleep 0.5'] })]
        await rig.create('web', 'sleep 1000', { initContainers })
        await rig.until('web', isRunning)
        const [sandbox] = await rig.runtime.listPodSandbox()
        await rig.runtime.stopPodSandbox(sandbox!.id)
        const again = await rig.until(
          'web',
          ({ status }) =>
            status?.containerStatuses?.[0]?.restartCount === 1 && status.containerStatuses[0].ready === true,
        )
        expect(again.status?.podIP).toBe('10.244.1.2')
        const starts = rig.runtime.calls.filter((call) => call.startsWith('startContainer'))
        expect(starts).toEqual(['i1', 'main', 'i1', 'main'].map((name) => `startContainer ${name}`))
        const second = async (name: string) => {
          const made = await rig.runtime.listContainers()
          const found = made.find(({ metadata }) => metadata.name === name && metadata.attempt === 1)
          return rig.runtime.containerStatus(found!.id)
        }
        const init = await second('i1')
        const main = await second('main')
        expect(init?.finishedAtMs, 'when the init container ended').toBeGreaterThan(0)
        expect(main?.startedAtMs, 'when main started').toBeGreaterThanOrEqual(init!.finishedAtMs)
      }),
  )

  labTest(
    'that was deleted with --force is still stopped',
    {
      scenario: 'A pod is deleted with --force --grace-period=0, so its object is gone at once.',
      rule: 'Containers without a Pod object are stopped and removed.',
      source: SYNC,
    },
    () =>
      withKubelet(async (rig) => {
        await rig.create('web', 'trap "exit 0" TERM; sleep 1000')
        await rig.until('web', isRunning)
        await rig.delete('web', 0)
        await rig.untilGone('web')
        await untilSandboxes(rig, [])
      }),
  )
})

describe('A kubelet after a restart', () => {
  labTest(
    'finds the running containers, and starts nothing twice',
    {
      scenario: 'Two pods run. The kubelet is killed, one pod is deleted, and the kubelet starts again.',
      rule: 'The kubelet finds containers by their labels. It removes those whose pod does not exist any more.',
      source: SYNC,
    },
    () =>
      withKubelet(async (rig) => {
        await rig.create('stays', 'trap "exit 0" TERM; sleep 1000')
        await rig.create('goes', 'trap "exit 0" TERM; sleep 1000')
        const { status } = await rig.until('stays', isRunning)
        await rig.until('goes', isRunning)
        await rig.stopKubelet()
        await rig.delete('goes', 0)
        await rig.startKubelet()
        await untilSandboxes(rig, ['SANDBOX_READY'])
        await rig.create('new', 'sleep 1000')
        const fresh = await rig.until('new', isRunning)
        expect(rig.runtime.calls.filter((call) => call === 'runPodSandbox stays')).toHaveLength(1)
        expect(fresh.status?.podIP).not.toBe(status?.podIP)
      }),
  )

  labTest(
    'keeps working while the API server is down',
    {
      scenario: 'The API server refuses the status for a while. In that time, a container crashes.',
      rule: 'The kubelet restarts the container, and writes the status as soon as it can.',
      source: SYNC,
    },
    () =>
      withKubelet(async (rig) => {
        await rig.create('web', 'sleep 1000')
        await rig.until('web', isRunning)
        const away = new StatusError(503, 'ServiceUnavailable', 'away')
        rig.api.failNext(away, ({ path }) => path.endsWith('/status'))
        const [main] = await rig.runtime.listContainers()
        rig.runtime.exit(main!.id, 3)
        const again = await rig.until('web', (pod: Pod) => pod.status?.containerStatuses?.[0]?.restartCount === 1)
        expect(again.status?.containerStatuses?.[0]?.lastState).toMatchObject({ terminated: { exitCode: 3 } })
      }),
  )

  labTest(
    'does nothing while its node is switched off',
    {
      scenario:
        'The container that is the node is stopped. A pod is assigned to this node. Then the node starts again.',
      rule: 'A node that is switched off renews no Lease and starts no pod. Afterwards, the pod starts.',
      source: 'kubernetes: node failure',
    },
    () =>
      withKubelet(async (rig) => {
        await rig.create('first', 'sleep 1000')
        await rig.until('first', isRunning)
        rig.runtime.setMachineOn(false)
        await rig.world.pass(5_000)
        await rig.create('second', 'sleep 1000')
        // Time to do wrong, for a kubelet that would.
        await rig.world.pass(5_000)
        expect(rig.runtime.calls).not.toContain('runPodSandbox second')
        expect(rig.api.writes.filter(({ path }) => path.includes('/pods/second'))).toEqual([])
        rig.runtime.setMachineOn(true)
        await rig.until('second', isRunning)
      }),
  )
})
