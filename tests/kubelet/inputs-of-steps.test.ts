/** The given code hands the steps only what their comments describe, and understands all that their tests accept. */
import { expect, it, vi } from 'vitest'
import type { ContainerStatus, Pod, Stored } from '#kit/api/objects.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { criLabels, type RuntimeService } from '#kit/contracts/cri.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { type EvictionOptions, startEviction } from '#kubelet/given/eviction/eviction-loop.ts'
import { withLostRuns } from '#kubelet/given/runtime/lost-runs.ts'
import type { RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'
import { findLogAttempt } from '#kubelet/given/server/log-attempt.ts'
import { generatePodStatus } from '#kubelet/given/status/pod-status.ts'
import { formatTime } from '#kubelet/given/status/times.ts'
import { computeActions } from '#kubelet/given/sync/sidecar-actions.ts'
import { stopEverything } from '#kubelet/given/sync/stop-containers.ts'
import type { SyncParts } from '#kubelet/given/sync/sync-parts.ts'
import { computePodActions, noFailedProbes } from '#kubelet/pod-actions.ts'
import { asInitContainer, stopOrder } from '#kubelet/sidecars.ts'
import { attempt, container, ended, NOW, pod, runtime } from '../../labs/05-kubelet/tests/fixtures.ts'

vi.mock('#kubelet/pod-actions.ts', { spy: true })
vi.mock('#kubelet/sidecars.ts', { spy: true })

const sidecar = container('proxy', { restartPolicy: 'Always' })
const migrate = container('migrate')
const debugged = { ephemeralContainers: [{ name: 'debugger' }] }

/** What `computePodActions` gets to see. */
function inputsOfStep(subject: Pod, status: RuntimePodStatus, failed = noFailedProbes) {
  computeActions(subject, status, { failed, verdicts: {} })
  const [, { containers }, probes] = vi.mocked(computePodActions).mock.lastCall!
  return { containers, ids: containers.map(({ id }) => id), probes }
}

function reported(name: string, state: ContainerStatus['state'], restartCount = 0): ContainerStatus {
  const containerID = `docker://${name}-${restartCount}`
  return { name, state, restartCount, containerID, ready: !state?.waiting, image: '', imageID: '' }
}

const succeededAt = (ms: number) => ({
  terminated: { exitCode: 0, startedAt: formatTime(ms), finishedAt: formatTime(ms) },
})

it('step 5.2 sees no ephemeral container', () => {
  const subject = pod({ initContainers: [migrate], ...debugged })
  expect(inputsOfStep(subject, runtime(attempt('debugger'), ended('migrate', 1))).ids).toEqual(['migrate-0'])
})

it('step 5.2 sees a sidecar only until a later container is there', () => {
  const subject = pod({ initContainers: [sidecar, migrate] })
  const restarted = [attempt('proxy', { attempt: 1 }), ended('proxy', 1)]
  expect(inputsOfStep(subject, runtime(...restarted)).ids).toEqual(['proxy-1', 'proxy-0'])
  expect(inputsOfStep(subject, runtime(...restarted, ended('migrate', 0))).ids).toEqual(['migrate-0'])
})

it('step 5.2 sees no exit code in a sidecar that step 5.10 shows as created', () => {
  vi.mocked(asInitContainer).mockImplementationOnce((one) => ({ ...one, state: 'CONTAINER_CREATED' }))
  const { containers } = inputsOfStep(pod({ initContainers: [sidecar] }), runtime(ended('proxy', 1)))
  expect(containers).toMatchObject([{ state: 'CONTAINER_CREATED', exitCode: 0 }])
})

it('step 5.2 sees no unknown state', () => {
  const { containers } = inputsOfStep(pod(), runtime(attempt('main', { state: 'CONTAINER_UNKNOWN' })))
  expect(containers).toMatchObject([{ state: 'CONTAINER_CREATED' }])
})

it('step 5.2 sees only the failed probes of running app containers', () => {
  const subject = pod({ initContainers: [sidecar], containers: [container('a'), container('b')] })
  const status = runtime(attempt('a'), ended('b', 0), attempt('proxy'))
  const { probes } = inputsOfStep(subject, status, { liveness: ['a-0', 'b-0'], startup: ['proxy-0'] })
  expect(probes).toEqual({ liveness: ['a-0'], startup: [] })
})

it('app containers start in the order of the spec, however step 5.2 lists them', () => {
  const subject = pod({ containers: [container('b'), container('a')] })
  const actions = { ...computePodActions(subject, runtime()), containersToStart: ['a', 'b'] }
  vi.mocked(computePodActions).mockReturnValueOnce(actions)
  const { containersToStart } = computeActions(subject, runtime(), { failed: noFailedProbes, verdicts: {} })
  expect(containersToStart).toEqual(['b', 'a'])
})

it.each([
  ['both init containers', [attempt('main', { createdAtMs: NOW + 900 })]],
  ['the second one', [attempt('main', { createdAtMs: NOW + 900 }), ended('first', 0, { createdAtMs: NOW + 300 })]],
  ['all containers', []],
])('the list begins with the newest, if the runtime has lost %s of the same second', (_lost, present) => {
  const subject = pod({
    restartPolicy: 'Never',
    initContainers: [container('first'), container('second')],
    status: {
      initContainerStatuses: [reported('first', succeededAt(NOW)), reported('second', succeededAt(NOW))],
      containerStatuses: [reported('main', { running: { startedAt: formatTime(NOW) } })],
    },
  })
  const { containers } = withLostRuns(subject, runtime(...present), NOW + 5_000)
  expect(containers.map(({ id }) => id)).toEqual(['main-0', 'second-0', 'first-0'])
  const times = containers.map(({ createdAtMs }) => createdAtMs)
  expect(times).toEqual(times.toSorted((a, b) => b - a))
})

it('an init container that has succeeded does not wait, although its start had answered with an error', () => {
  const status = generatePodStatus({
    pod: pod({ initContainers: [migrate] }),
    runtime: runtime(attempt('main'), ended('migrate', 0)),
    waiting: { migrate: { reason: 'RunContainerError', message: 'The engine did not answer in time.' } },
    probes: {},
    runtimeName: 'docker',
    hostIp: '10.0.0.1',
    judgeResize: () => undefined,
    nowMs: NOW,
    isTerminal: false,
  })
  expect(status.initContainerStatuses).toMatchObject([{ ready: true, state: { terminated: { exitCode: 0 } } }])
})

it.each([
  ['has been removed', reported('migrate', succeededAt(NOW)), []],
  ['has been removed, but not its earlier failure', reported('migrate', succeededAt(NOW), 1), [ended('migrate', 1)]],
  ['was removed before its end was reported', reported('migrate', { running: {} }), []],
])('a pod stays initialized if the init container that succeeded %s', (_case, known, rest) => {
  const status = generatePodStatus({
    pod: pod({ initContainers: [migrate], status: { initContainerStatuses: [known] } }),
    runtime: runtime(attempt('main'), ...rest),
    waiting: {},
    probes: {},
    runtimeName: 'docker',
    hostIp: '10.0.0.1',
    judgeResize: () => undefined,
    nowMs: NOW,
    isTerminal: false,
  })
  expect(status.phase).toBe('Running')
  expect(status.conditions).toContainEqual(expect.objectContaining({ type: 'Initialized', status: 'True' }))
  const { restartCount } = known
  expect(status.initContainerStatuses).toMatchObject([{ restartCount, state: { terminated: { exitCode: 0 } } }])
})

it('step 5.8 does not say of a lost container that it is waiting to start', () => {
  const subject = pod({ status: { containerStatuses: [reported('main', { terminated: { exitCode: 137 } })] } })
  const message = 'container "main" in pod "web" is terminated, and the node has no log of it'
  expect(findLogAttempt(subject, 'main', [], false)).toEqual({ ok: false, message })
})

it('step 5.8 sees a start time in an attempt that has ended without starting', () => {
  const found = findLogAttempt(pod(), 'main', [ended('main', 128, { startedAtMs: 0 })], false)
  expect(found).toMatchObject({ ok: true, value: { id: 'main-0', startedAtMs: NOW } })
})

it('an ephemeral container gets its grace period, even if step 5.10 orders only the containers of the spec', async () => {
  vi.mocked(stopOrder).mockImplementationOnce(({ spec }) => [spec!.containers.map(({ name }) => name), ['proxy']])
  const stopped: string[] = []
  const parts = {
    runtime: { stopContainer: async (id: string) => void stopped.push(id), stopPodSandbox: async () => {} },
    recorder: { record() {} },
    clock: systemClock,
  }
  const status = runtime(attempt('debugger'), attempt('main'), attempt('proxy'))
  await stopEverything(parts as unknown as SyncParts, pod({ initContainers: [sidecar], ...debugged }), status)
  expect(stopped).toEqual(['debugger-0', 'main-0', 'proxy-0'])
})

it('step 5.11 sees the requests of sidecars, as it sees their usage', async () => {
  const MI = 2 ** 20
  const requesting = (memory: string) => ({ resources: { requests: { memory } } })
  const containers = [container('main', requesting('100Mi'))]
  const pods: Stored<Pod>[] = [
    pod({ metadata: { uid: 'modest' }, containers, initContainers: [{ ...sidecar, ...requesting('400Mi') }] }),
    pod({ metadata: { uid: 'greedy' }, containers }),
  ]
  const using = (uid: string, size: number) => ({ labels: { [criLabels.podUid]: uid }, workingSetBytes: size * MI })
  const usage = async () => ({ containers: [using('modest', 380), using('greedy', 300)] })
  const scarce = { availableBytes: 50 * MI, capacityBytes: 1000 * MI }
  const end = vi.fn<EvictionOptions['end']>()
  const eviction = startEviction({
    thresholds: { 'memory.available': '100Mi' },
    runtime: { usage } as unknown as RuntimeService,
    rootDir: '.',
    clock: systemClock,
    log: silentLog,
    pods: () => pods,
    report() {},
    signals: async () => ({ 'memory.available': scarce, 'nodefs.available': scarce }),
    end,
  })
  await expect.poll(() => end.mock.lastCall?.[0]).toBeDefined()
  eviction.stop()
  expect(end.mock.lastCall?.[0]).toBe('greedy')
})
