/** Step 5.6: container states, the pod's phase and its conditions. */
import { describe, expect } from 'vitest'
import type { ContainerStatus } from '#kit/api/objects.ts'
import { nothingRunning } from '#kubelet/given/runtime/runtime-pod-status.ts'
import * as conditionsModule from '#kubelet/status/conditions.ts'
import * as statusesModule from '#kubelet/status/container-statuses.ts'
import { type ContainerStatusInput, containerStatus, initContainerStatus } from '#kubelet/status/container-statuses.ts'
import * as phaseModule from '#kubelet/status/phase.ts'
import { qosClass } from '#kubelet/status/qos.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { attempt, container, ended, MINUTE, NOW, pod, runtime, SECOND } from './fixtures.ts'
import { inShort, withNotedInputs } from './noted-inputs.ts'

const { podPhase } = withNotedInputs(phaseModule)
const { apiState } = withNotedInputs(statusesModule)
const { condition, containersReady, initialized } = withNotedInputs(conditionsModule)

const STATUSES = 'kubernetes kubelet_pods.go, convertToAPIContainerStatuses'
const PHASE = 'kubernetes kubelet_pods.go, getPhase'
const CONDITIONS = 'kubernetes pkg/kubelet/status/generate.go'
const QOS = 'kubernetes pkg/apis/core/v1/helper/qos'

const running: ContainerStatus['state'] = { running: { startedAt: '2026-01-01T00:00:00Z' } }
const waits = (reason: string): ContainerStatus['state'] => ({ waiting: { reason } })
const exited = (exitCode: number): NonNullable<ContainerStatus['state']> => ({ terminated: { exitCode } })

describe('A container state', () => {
  labTest(
    'is running, terminated or waiting',
    {
      scenario: 'Four containers: one runs, one has failed, one was created but not started, and one does not exist.',
      rule: 'An attempt that runs is `running`, since its start. `formatTime` writes the time.',
      source: STATUSES,
    },
    () => {
      const started = { startedAtMs: NOW + 2 * SECOND }
      expect(apiState(attempt('main', started), 'ContainerCreating', 'docker')).toEqual({
        running: { startedAt: '2026-01-01T00:00:02Z' },
      })
      noteRule('An attempt that has exited is `terminated`. Its containerID begins with the name of the runtime.')
      const failed = ended('main', 3, { ...started, finishedAtMs: NOW + 5 * SECOND })
      expect(apiState(failed, 'ContainerCreating', 'containerd')).toEqual({
        terminated: {
          exitCode: 3,
          reason: 'Error',
          startedAt: '2026-01-01T00:00:02Z',
          finishedAt: '2026-01-01T00:00:05Z',
          containerID: 'containerd://main-0',
        },
      })
      expect(apiState(ended('main', 0), '', 'docker')).toMatchObject({
        terminated: { exitCode: 0, reason: 'Completed' },
      })
      noteRule('An attempt that was only created, or none at all, is `waiting`, with `waitingReason` as the reason.')
      expect(apiState(attempt('main', { state: 'CONTAINER_CREATED' }), 'ErrImagePull', 'docker')).toEqual({
        waiting: { reason: 'ErrImagePull' },
      })
      expect(apiState(undefined, 'PodInitializing', 'docker')).toEqual({ waiting: { reason: 'PodInitializing' } })
    },
  )

  labTest(
    'has the message of the runtime',
    {
      scenario: 'A container whose command does not exist.',
      rule: '`terminated` has the reason and the message of the attempt. If the message is empty, the field is missing.',
      source: STATUSES,
    },
    () => {
      const failed = ended('main', 128, { reason: 'StartError', message: 'no such file' })
      expect(apiState(failed, '', 'docker').terminated).toMatchObject({ reason: 'StartError', message: 'no such file' })
      expect(apiState(ended('main', 1), '', 'docker').terminated?.message).toBeUndefined()
    },
  )
})

describe('A container status', () => {
  type Changes = Partial<ContainerStatusInput>
  const input = (changes: Changes) => {
    noteInput(inShort(changes))
    return deepFreeze({
      pod: pod(),
      runtime: nothingRunning,
      waiting: {},
      probes: {},
      runtimeName: 'docker',
      ...changes,
    })
  }
  const status = (changes: Changes) => containerStatus(container('main'), input(changes))

  labTest(
    'is waiting before the first start',
    {
      scenario: 'A pod is new, and its container does not exist yet.',
      rule: 'It waits as ContainerCreating. The image comes from the spec, imageID and lastState are empty, and there is no containerID.',
      source: STATUSES,
    },
    () => {
      expect(status({})).toEqual({
        name: 'main',
        state: { waiting: { reason: 'ContainerCreating' } },
        lastState: {},
        ready: false,
        restartCount: 0,
        image: 'brain-and-muscle/demo:1',
        imageID: '',
        started: false,
      })
      noteRule('The reason is PodInitializing if the pod has init containers, and otherwise ContainerCreating.')
      const withInit = status({ pod: pod({ initContainers: [container('i1')] }) })
      expect(withInit.state).toEqual({ waiting: { reason: 'PodInitializing' } })
      expect(status({ pod: pod({ initContainers: [] }) }).state).toEqual({ waiting: { reason: 'ContainerCreating' } })
    },
  )

  labTest(
    'is ready and started when the container runs',
    {
      scenario: 'The container runs, and has no probes.',
      rule: 'Without probes, a running container is started and ready.',
      source: STATUSES,
    },
    () => {
      expect(status({ runtime: runtime(attempt('main')) })).toMatchObject({
        state: { running: { startedAt: '2026-01-01T00:00:00Z' } },
        ready: true,
        started: true,
      })
      noteRule(
        'image, imageID and containerID come from the newest attempt, even if the spec has another image by now.',
      )
      const newest = attempt('main', { attempt: 1, image: 'old:1', imageRef: 'sha256:def' })
      const actual = status({ runtime: runtime(newest, ended('main', 3)), runtimeName: 'containerd' })
      expect(actual).toMatchObject({ image: 'old:1', containerID: 'containerd://main-1' })
      expect(actual.imageID, 'imageID').toContain('sha256:def')
      noteRule('A container that does not run is neither started nor ready, whatever its probes have said.')
      const probes = { 'main-0': { started: true, ready: true } }
      for (const other of [ended('main', 0), attempt('main', { state: 'CONTAINER_CREATED' })]) {
        expect(status({ runtime: runtime(other), probes })).toMatchObject({ started: false, ready: false })
      }
    },
  )

  labTest(
    'follows the probes',
    {
      scenario: 'A container runs, and has a startup probe, a readiness probe, or both.',
      rule: 'It is started unless its startup probe says no. It is ready if it is started, unless its readiness probe says no.',
      source: STATUSES,
    },
    () => {
      for (const [verdict, expected] of [
        [{ started: false }, { started: false, ready: false }],
        [
          { started: false, ready: true },
          { started: false, ready: false },
        ],
        [{ started: true }, { started: true, ready: true }],
        [{ ready: false }, { started: true, ready: false }],
        [
          { started: true, ready: false },
          { started: true, ready: false },
        ],
        [{ ready: true }, { started: true, ready: true }],
      ] as const) {
        expect(status({ runtime: runtime(attempt('main')), probes: { 'main-0': verdict } })).toMatchObject(expected)
      }
      noteRule('The results of probes belong to one attempt, by its id.')
      const again = runtime(attempt('main', { attempt: 1 }), ended('main', 137))
      expect(status({ runtime: again, probes: { 'main-0': { started: false } } }).started).toBe(true)
    },
  )

  labTest(
    'says how the attempt before ended',
    {
      scenario: 'A container has several attempts in the runtime.',
      rule: 'lastState says how the run before the present one has ended. restartCount counts the restarts.',
      source: STATUSES,
    },
    () => {
      const again = status({ runtime: runtime(attempt('main', { attempt: 1 }), ended('main', 3)) })
      expect(again).toMatchObject({ restartCount: 1, ready: true, lastState: { terminated: { exitCode: 3 } } })
      const thrice = runtime(ended('main', 5, { attempt: 2 }), ended('main', 4, { attempt: 1 }), ended('main', 3))
      expect(status({ runtime: thrice })).toMatchObject({ state: exited(5), lastState: exited(4), restartCount: 2 })
      noteRule('lastState is {} unless the attempt before, of the same container, has exited.')
      const neverStarted = attempt('main', { state: 'CONTAINER_CREATED' })
      expect(status({ runtime: runtime(attempt('main', { attempt: 1 }), neverStarted) }).lastState).toEqual({})
      expect(status({ runtime: runtime(ended('other', 1), attempt('main'), ended('third', 2)) }).lastState).toEqual({})
    },
  )

  labTest(
    'shows CrashLoopBackOff while the container waits for its restart',
    {
      scenario:
        'A container was restarted six times, and has crashed again. The runtime has only the last two attempts.',
      rule: 'state says why it waits, and lastState how the run before the awaited one has ended. restartCount counts all restarts.',
      source: STATUSES,
    },
    () => {
      const waiting = { main: { reason: 'CrashLoopBackOff', message: 'back-off 10s' } }
      const attempts = runtime(ended('main', 4, { attempt: 6 }), ended('main', 3, { attempt: 5 }))
      const looping = status({ waiting, runtime: attempts })
      expect(looping.state).toEqual({ waiting: { reason: 'CrashLoopBackOff', message: 'back-off 10s' } })
      expect(looping.lastState).toMatchObject({ terminated: { exitCode: 4 } })
      expect(looping).toMatchObject({ restartCount: 6, ready: false })
      noteRule(
        'lastState says how the run before the awaited one has ended. An attempt that was only created has not run.',
      )
      const created = attempt('main', { attempt: 1, state: 'CONTAINER_CREATED' })
      expect(status({ waiting, runtime: runtime(created, ended('main', 3)) })).toMatchObject({
        state: { waiting: waiting.main },
        lastState: exited(3),
      })
    },
  )

  labTest(
    'shows why an image cannot be pulled',
    {
      scenario: 'The image cannot be pulled, so the container has never run.',
      rule: 'The reason is ErrImagePull instead of ContainerCreating. lastState is empty.',
      source: STATUSES,
    },
    () => {
      const pulling = status({ waiting: { main: { reason: 'ErrImagePull', message: 'not found' } } })
      expect(pulling.state).toEqual({ waiting: { reason: 'ErrImagePull', message: 'not found' } })
      expect(pulling.lastState).toEqual({})
      noteRule('A reason for waiting belongs to the container with that name.')
      const other = { reason: 'ErrImagePull', message: 'not found' }
      expect(status({ waiting: { other } }).state).toEqual({ waiting: { reason: 'ContainerCreating' } })
    },
  )

  labTest(
    'ignores an old reason for waiting',
    {
      scenario: 'There is a reason for waiting, but the container runs by now, or will not be restarted.',
      rule: 'A reason for waiting counts only if the container should run (`shouldRestart`), but does not.',
      source: STATUSES,
    },
    () => {
      const waiting = { main: { reason: 'RunContainerError', message: '' } }
      expect(status({ waiting, runtime: runtime(attempt('main')) }).state).toEqual(running)
      const deleted = { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } }
      for (const changes of [{ restartPolicy: 'Never' }, { restartPolicy: 'OnFailure' }, deleted]) {
        expect(status({ waiting, pod: pod(changes), runtime: runtime(ended('main', 0)) }).state).toMatchObject(
          exited(0),
        )
      }
    },
  )

  labTest(
    'of an init container is ready when the container has succeeded',
    {
      scenario: 'An init container runs, has failed, or has succeeded.',
      rule: 'For an init container, ready means that it has succeeded.',
      source: STATUSES,
    },
    () => {
      const withInit = pod({ initContainers: [container('i1')] })
      const init = (changes: Changes) => initContainerStatus(container('i1'), input({ pod: withInit, ...changes }))
      expect(init({})).toMatchObject({ name: 'i1', ready: false, state: { waiting: { reason: 'PodInitializing' } } })
      expect(init({ runtime: runtime(attempt('i1')) })).toMatchObject({ ready: false, started: true })
      expect(init({ runtime: runtime(ended('i1', 5)) })).toMatchObject({ ready: false, started: false })
      expect(init({ runtime: runtime(ended('i1', 0)) })).toMatchObject({ ready: true, started: false })
      noteRule('An init container that runs again has not succeeded yet.')
      expect(init({ runtime: runtime(attempt('i1', { attempt: 1 }), ended('i1', 0)) }).ready).toBe(false)
      const waiting = { i1: { reason: 'CrashLoopBackOff', message: 'back-off 10s' } }
      noteRule('An init container waits for its restart as an app container does.')
      expect(init({ runtime: runtime(ended('i1', 5)), waiting })).toMatchObject({
        state: { waiting: { reason: expect.stringMatching(/^(CrashLoopBackOff|PodInitializing)$/) } },
        lastState: exited(5),
      })
      noteRule('Init containers have no probes.')
      expect(init({ runtime: runtime(attempt('i1')), probes: { 'i1-0': { started: false } } }).started).toBe(true)
    },
  )
})

/** A container status with the fields that the phase and the conditions depend on. */
function shown(state: ContainerStatus['state'], changes: Partial<ContainerStatus> = {}): ContainerStatus {
  const ready = state?.running !== undefined
  return deepFreeze({
    name: 'main',
    image: '',
    imageID: '',
    restartCount: 0,
    ready,
    state: state ?? {},
    lastState: {},
    ...changes,
  })
}

describe('The pod phase', () => {
  const phase = (restartPolicy: string, ...states: ContainerStatus['state'][]) =>
    podPhase(
      pod({ restartPolicy }),
      states.map((state) => shown(state)),
      [],
    )

  labTest(
    'is Pending until every container has run',
    {
      scenario: 'One container runs. The other one still waits for its image.',
      rule: 'The pod is Pending while one of its containers has never run.',
      source: PHASE,
    },
    () => {
      expect(phase('Always', running, waits('ErrImagePull'))).toBe('Pending')
      expect(phase('Always', running, running)).toBe('Running')
      expect(phase('Never', exited(3), waits('ErrImagePull'))).toBe('Pending')
    },
  )

  labTest(
    'stays Running in a crash loop',
    {
      scenario: 'A container has ended, or waits for its restart. The policy will restart it.',
      rule: 'A pod is Running if all its containers have run, and one of them runs or will run again.',
      source: PHASE,
    },
    () => {
      const looping = shown(waits('CrashLoopBackOff'), { lastState: exited(3) })
      expect(phase('Always', exited(0))).toBe('Running')
      expect(phase('Always', exited(3))).toBe('Running')
      expect(podPhase(pod(), [looping], [])).toBe('Running')
      expect(podPhase(pod(), [looping, shown(running)], [])).toBe('Running')
      expect(podPhase(pod({ restartPolicy: 'OnFailure' }), [looping], [])).toBe('Running')
      expect(podPhase(pod(), [shown(exited(0))], [])).toBe('Running')
    },
  )

  labTest(
    'is Succeeded or Failed when no container will run again',
    {
      scenario: 'The two containers of a pod end, under the policies Never and OnFailure.',
      rule: 'The pod is Running while a container runs or will be restarted. After that, it has Succeeded only if all exit codes are 0.',
      source: PHASE,
    },
    () => {
      expect(phase('Never', exited(0), exited(0))).toBe('Succeeded')
      expect(phase('Never', exited(0), exited(3))).toBe('Failed')
      expect(phase('Never', exited(0), running)).toBe('Running')
      expect(phase('OnFailure', exited(0), exited(0))).toBe('Succeeded')
      expect(phase('OnFailure', exited(0), exited(3))).toBe('Running')
      expect(phase('Never', exited(3), exited(0))).toBe('Failed')
      expect(phase('Never', exited(3), running)).toBe('Running')
      expect(phase('OnFailure', exited(0), running)).toBe('Running')
    },
  )

  labTest(
    'follows the exit codes when the pod is deleted',
    {
      scenario: 'A pod with the policy Always was deleted, and its containers have ended.',
      rule: 'No container will be restarted. The pod has Succeeded only if all its containers, also the init containers, ended with 0.',
      source: PHASE,
    },
    () => {
      const stopped = (containers: ContainerStatus[], init: ContainerStatus[] = []) =>
        podPhase(pod(), containers, init, true)
      expect(stopped([shown(exited(0))])).toBe('Succeeded')
      expect(stopped([shown(exited(0)), shown(exited(137))])).toBe('Failed')
      expect(podPhase(pod({ restartPolicy: 'Never' }), [shown(exited(0))], [shown(exited(5))], true)).toBe('Failed')
      expect(stopped([shown(exited(0))], [shown(exited(0))])).toBe('Succeeded')
      expect(stopped([shown(exited(0)), shown(waits('ErrImagePull'))])).toBe('Failed')
    },
  )

  labTest(
    'is Pending until the init containers have succeeded',
    {
      scenario: 'An init container runs, has failed, or has succeeded.',
      rule: 'The pod is Pending until all init containers have succeeded. Only under Never, a failure of one lets the pod fail.',
      source: PHASE,
    },
    () => {
      const init = (restartPolicy: string, state: ContainerStatus['state']) =>
        podPhase(pod({ restartPolicy }), [shown(waits('PodInitializing'))], [shown(state)])
      expect(init('Always', running)).toBe('Pending')
      expect(init('Never', running)).toBe('Pending')
      expect(init('Always', exited(5))).toBe('Pending')
      expect(init('Never', exited(5))).toBe('Failed')
      expect(podPhase(pod(), [shown(running)], [shown(exited(0))])).toBe('Running')
      expect(podPhase(pod(), [shown(running)], [shown(running)])).toBe('Pending')
      expect(init('OnFailure', exited(5))).toBe('Pending')
      expect(init('Never', waits('PodInitializing'))).toBe('Pending')
      expect(init('Never', exited(0))).toBe('Pending')
      const never = pod({ restartPolicy: 'Never' })
      const initializing = [shown(waits('PodInitializing'))]
      expect(podPhase(never, initializing, [shown(exited(0)), shown(exited(5))])).toBe('Failed')
      expect(podPhase(never, initializing, [shown(waits('RunContainerError'), { lastState: exited(5) })])).toBe(
        'Failed',
      )
      for (const second of [running, waits('PodInitializing')]) {
        expect(podPhase(pod(), [shown(running)], [shown(exited(0)), shown(second)])).toBe('Pending')
      }
    },
  )
})

describe('The pod conditions', () => {
  labTest(
    'say which containers are not ready',
    {
      scenario: 'Of containers a, b and c, only b is ready.',
      rule: 'The message has the names of all containers that are not ready: in brackets, with spaces between them.',
      source: CONDITIONS,
    },
    () => {
      const statuses = [
        shown(waits('x'), { name: 'a' }),
        shown(running, { name: 'b' }),
        shown(running, { name: 'c', ready: false }),
      ]
      expect(containersReady('Pending', statuses)).toEqual({
        status: 'False',
        reason: 'ContainersNotReady',
        message: 'containers with unready status: [a c]',
      })
      noteRule('ContainersReady is True exactly if all containers are `ready`. Then it has no reason and no message.')
      expect(containersReady('Running', [shown(running, { ready: false })]).status).toBe('False')
      expect(containersReady('Running', [shown(running)])).toEqual({ status: 'True' })
    },
  )

  labTest(
    'say how a pod has ended',
    {
      scenario: 'A pod has Succeeded, another has Failed.',
      rule: 'A pod that has ended is not ready. The reason is PodCompleted or PodFailed.',
      source: CONDITIONS,
    },
    () => {
      expect(containersReady('Succeeded', [shown(exited(0))])).toEqual({ status: 'False', reason: 'PodCompleted' })
      expect(containersReady('Failed', [shown(exited(1))])).toEqual({ status: 'False', reason: 'PodFailed' })
      expect(containersReady('Succeeded', [shown(running)])).toEqual({ status: 'False', reason: 'PodCompleted' })
      expect(containersReady('Failed', [shown(running)])).toEqual({ status: 'False', reason: 'PodFailed' })
      noteRule(
        'If the pod has Succeeded, Initialized is True with the reason PodCompleted. If it has Failed, its init containers decide.',
      )
      expect(initialized('Failed', [])).toEqual({ status: 'True' })
      expect(initialized('Failed', [shown(exited(5))])).toMatchObject({
        status: 'False',
        reason: 'ContainersNotInitialized',
      })
      expect(initialized('Succeeded', [shown(waits('PodInitializing'))])).toEqual({
        status: 'True',
        reason: 'PodCompleted',
      })
      expect(initialized('Succeeded', [])).toEqual({ status: 'True', reason: 'PodCompleted' })
    },
  )

  labTest(
    'say which init containers have not succeeded yet',
    {
      scenario: 'The init container i1 has succeeded. i2 and i3 have not.',
      rule: 'Initialized is True only when all init containers are ready, which means that they have succeeded.',
      source: CONDITIONS,
    },
    () => {
      const done = shown(exited(0), { name: 'i1', ready: true })
      const open = [shown(running, { name: 'i2', ready: false }), shown(waits('PodInitializing'), { name: 'i3' })]
      expect(initialized('Pending', [done, ...open])).toEqual({
        status: 'False',
        reason: 'ContainersNotInitialized',
        message: 'containers with incomplete status: [i2 i3]',
      })
      expect(initialized('Running', [done])).toEqual({ status: 'True' })
      expect(initialized('Pending', [])).toEqual({ status: 'True' })
    },
  )

  labTest(
    'keep the time at which their status last changed',
    {
      scenario:
        'Ready has been False since midnight. A minute later it is False for another reason. In another pod it becomes True.',
      rule: 'Only another status is a transition. Deployments use this time to see for how long a pod has been ready.',
      source: CONDITIONS,
    },
    () => {
      const previous = [
        { type: 'Initialized', status: 'False', lastTransitionTime: '2026-01-01T00:00:30Z' },
        { type: 'Ready', status: 'False', reason: 'Old', message: 'old', lastTransitionTime: '2026-01-01T00:00:00Z' },
      ]
      const since = (type: string, status: string) =>
        condition(type, { status }, previous, NOW + MINUTE).lastTransitionTime
      expect(since('Ready', 'False')).toBe('2026-01-01T00:00:00Z')
      expect(since('Ready', 'True')).toBe('2026-01-01T00:01:00Z')
      noteRule('Only the previous condition of the same type counts. Without one, the transition is now.')
      expect(since('ContainersReady', 'False')).toBe('2026-01-01T00:01:00Z')
      noteRule('A condition has its type, the new verdict and nothing of the old one. Its lastProbeTime is NO_TIME.')
      for (const verdict of [
        { status: 'True' },
        { status: 'False' },
        { status: 'False', reason: 'New', message: 'new' },
      ]) {
        const { lastTransitionTime: _, ...rest } = condition('Ready', verdict, previous, NOW + MINUTE)
        expect(rest).toEqual({ type: 'Ready', ...verdict, lastProbeTime: null })
      }
    },
  )
})

describe('The QoS class', () => {
  const limits = (cpu: string, memory: string) => ({ cpu, memory })
  const qos = (...resources: object[]) => {
    noteInput(resources)
    return qosClass(
      pod({ containers: resources.map((one, position) => container(`c${position}`, { resources: one })) }),
    )
  }
  const qosWithInit = (init: object, main: object) => {
    noteInput({ init, main })
    return qosClass(
      pod({
        initContainers: [container('i1', { resources: init })],
        containers: [container('main', { resources: main })],
      }),
    )
  }

  labTest(
    'is Guaranteed when the requests of all containers equal their limits',
    {
      scenario: 'The containers of a pod have these requests and limits.',
      rule: 'Every container needs limits for cpu and memory. A missing request equals the limit, and "1" equals "1000m".',
      source: QOS,
    },
    () => {
      expect(qos({ limits: limits('1', '1Gi') })).toBe('Guaranteed')
      expect(qos({ limits: limits('1', '1Gi'), requests: limits('1000m', '1024Mi') })).toBe('Guaranteed')
      expect(qos({ limits: limits('1', '1Gi') }, {})).toBe('Burstable')
      expect(qos({ limits: limits('1', '1Gi'), requests: limits('500m', '1Gi') })).toBe('Burstable')
      expect(qos({ requests: limits('1', '1Gi') })).toBe('Burstable')
      expect(qos({ limits: { memory: '1Gi' } })).toBe('Burstable')
      expect(qos({ limits: { cpu: '1' } })).toBe('Burstable')
      expect(qos({ limits: limits('1', '1Gi'), requests: { cpu: '1' } }, { limits: limits('2', '1Mi') })).toBe(
        'Guaranteed',
      )
      expect(qos({ limits: limits('1', '1Gi'), requests: limits('1', '1073741824') })).toBe('Guaranteed')
      noteRule('A missing request equals the limit, but a request of zero does not.')
      expect(qos({ limits: limits('1', '1Gi'), requests: limits('0', '1Gi') })).toBe('Burstable')
      noteRule('A limit of zero counts as missing, and only cpu and memory count.')
      expect(qos({ limits: limits('0', '1Gi') })).toBe('Burstable')
      expect(qos({ limits: limits('1', '1Gi'), requests: { 'ephemeral-storage': '1Gi' } })).toBe('Guaranteed')
      noteRule('Init containers count like all others.')
      expect(qosWithInit({}, { limits: limits('1', '1Gi') })).toBe('Burstable')
    },
  )

  labTest(
    'compares requests and limits with their units',
    {
      scenario: 'A container requests 1Mi of memory, and its limit is 1Gi.',
      rule: 'A request equals its limit only if the amounts are equal. The same number with another unit is another amount.',
      source: QOS,
    },
    () => {
      expect(qos({ limits: limits('1', '1Gi'), requests: limits('1', '1Mi') })).toBe('Burstable')
    },
  )

  labTest(
    'is BestEffort without any request or limit',
    {
      scenario: 'The containers of a pod have these requests and limits.',
      rule: 'BestEffort means that no container has a request or a limit, and no init container. Only amounts above zero count, and only those of cpu and memory.',
      source: QOS,
    },
    () => {
      expect(qos({}, {})).toBe('BestEffort')
      expect(qos({ requests: { cpu: '0' } })).toBe('BestEffort')
      expect(qos({ requests: { 'example.com/gpu': '1' } })).toBe('BestEffort')
      expect(qos({ requests: { cpu: '1m' } })).toBe('Burstable')
      expect(qosWithInit({ requests: { memory: '1Mi' } }, {})).toBe('Burstable')
      expect(qos({}, { requests: { memory: '1Mi' } })).toBe('Burstable')
      expect(qos({ limits: limits('0', '0') })).toBe('BestEffort')
    },
  )
})
