/** Inputs for which the tests of lab 5 accept several answers. Here, the solution keeps to that of Kubernetes. */
import { beforeEach, expect, it } from 'vitest'
import { parseLogOptions } from '#kubelet/container-logs.ts'
import { evictionOrder } from '#kubelet/eviction.ts'
import { computePodActions } from '#kubelet/pod-actions.ts'
import { shouldRestart } from '#kubelet/restart-policy.ts'
import { containerStatus } from '#kubelet/status/container-statuses.ts'
import { graceAfterHook } from '#kubelet/termination.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { attempt, container, pod, runtime } from '../../labs/05-kubelet/tests/fixtures.ts'

beforeEach(() => onlyForOurSolution(5, "the answer of upstream's kubelet for this input"))

const never = pod({ restartPolicy: 'Never' })

// pkg/kubelet/container/helpers.go (ShouldContainerBeRestarted)
it('starts a container in an unknown state, also under Never', () => {
  expect(shouldRestart(never, 'main', runtime(attempt('main', { state: 'CONTAINER_UNKNOWN' })))).toBe(true)
})

// pkg/kubelet/kuberuntime/kuberuntime_manager.go (computePodActions)
it('kills a pod together with its last container', () => {
  const failedProbes = { liveness: ['main-0'], startup: [] }
  expect(computePodActions(never, runtime(attempt('main')), failedProbes).killPod).toBe(true)
})

it('leaves out the empty message of a waiting container', () => {
  const waiting = { main: { reason: 'ErrImagePull', message: '' } }
  const input = { pod: never, runtime: runtime(), waiting, probes: {}, runtimeName: 'docker' }
  expect(containerStatus(container('main'), input).state).toEqual({ waiting: { reason: 'ErrImagePull' } })
})

// pkg/kubelet/kuberuntime/kuberuntime_container.go (executePreStopHook)
it('counts only the whole seconds of a hook', () => {
  expect(graceAfterHook(60, 10_999)).toBe(50)
})

it.each(['1.5', 'ten', '10x'])('refuses %s as limitBytes and as sinceSeconds', (value) => {
  expect(parseLogOptions({ limitBytes: value }, 0).ok).toBe(false)
  expect(parseLogOptions({ sinceSeconds: value }, 0).ok).toBe(false)
})

// pkg/kubelet/eviction/helpers.go (memory)
it('evicts the pod that is closest to its request first, if none is beyond it', () => {
  const pods = [10, 90, 50].map((usedBytes) => {
    return { uid: `uses-${usedBytes}`, priority: 0, isCritical: false, requestedBytes: 100, usedBytes }
  })
  expect(evictionOrder(pods).map(({ uid }) => uid)).toEqual(['uses-90', 'uses-50', 'uses-10'])
})
