/** Step 5.2: the actions for a pod, as a pure function of its spec and of what the runtime has. */
import { describe, expect } from 'vitest'
import { criAnnotations } from '#kit/contracts/cri.ts'
import { nothingRunning } from '#kubelet/given/runtime/runtime-pod-status.ts'
import * as podActionsModule from '#kubelet/pod-actions.ts'
import * as restartPolicyModule from '#kubelet/restart-policy.ts'
import { containerHash } from '#kubelet/restart-policy.ts'
import { combinations, listsOf } from '#testing/all-inputs.ts'
import { expectEqual, expectSameItems } from '#testing/by-meaning.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { checkSequences } from '#testing/sequences.ts'
import { attempt, container, ended, pod, runtime, sandbox } from './fixtures.ts'
import { withNotedInputs } from './noted-inputs.ts'
import { drawPodEvent, playPodLife, podWith } from './pod-life.ts'

const { shouldRestart } = withNotedInputs(restartPolicyModule)
const { computePodActions, initProgress, sandboxToCreate } = withNotedInputs(podActionsModule)

const ACTIONS = 'kubernetes kuberuntime_manager.go, computePodActions'
const SANDBOX = 'kubernetes kuberuntime/util/util.go, PodSandboxChanged'
const RESTART = 'kubernetes pkg/kubelet/container/helpers.go, ShouldContainerBeRestarted'
const INIT = 'kubernetes kuberuntime_container.go, computeInitContainerActions'

/** 137 and 143 come from signals. A runtime may report -1 if it has lost the process. */
const FAILURE_CODES = [1, 3, 137, 143, 255, -1]

const created = (name: string) => attempt(name, { state: 'CONTAINER_CREATED' })
const dying = pod({ metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } })
/** A sandbox that has stopped, with these containers. */
const stopped = (...containers: ReturnType<typeof attempt>[]) => ({
  sandboxes: [sandbox({ state: 'SANDBOX_NOTREADY' })],
  containers,
})

describe('The restart policy', () => {
  labTest(
    'decides whether a container starts again',
    {
      scenario: 'A container has ended with exit code 0 or another one, under each of the three policies.',
      rule: 'Always restarts it in both cases, OnFailure only after a failure, and Never not at all. Without a policy, Always applies.',
      source: RESTART,
    },
    () => {
      for (const [changes, afterSuccess, afterFailure] of [
        [{ restartPolicy: 'Always' }, true, true],
        [{ restartPolicy: 'OnFailure' }, false, true],
        [{ restartPolicy: 'Never' }, false, false],
        [{}, true, true],
      ] as const) {
        expect(shouldRestart(pod(changes), 'main', runtime(ended('main', 0)))).toBe(afterSuccess)
        for (const exitCode of FAILURE_CODES) {
          expect(shouldRestart(pod(changes), 'main', runtime(ended('main', exitCode)))).toBe(afterFailure)
        }
      }
    },
  )

  labTest(
    'does not forbid the first start',
    {
      scenario: 'A container does not exist yet, was created but not started, or runs.',
      rule: 'The policy is about restarts. A container that has never started may start.',
      source: RESTART,
    },
    () => {
      for (const restartPolicy of ['Never', 'OnFailure', 'Always']) {
        const subject = pod({ restartPolicy })
        noteRule('The policy is about restarts. A container that has never started may start.')
        expect(shouldRestart(subject, 'main', nothingRunning)).toBe(true)
        expect(shouldRestart(subject, 'main', runtime(created('main')))).toBe(true)
        noteRule('A container that runs is not started again.')
        expect(shouldRestart(subject, 'main', runtime(attempt('main')))).toBe(false)
      }
    },
  )

  labTest(
    'judges the last run, and starts nothing in a pod that is being deleted',
    {
      scenario: 'A pod has several attempts in the runtime. Another pod is being deleted.',
      rule: 'The policy judges how this container has last ended.',
      source: RESTART,
    },
    () => {
      const two = pod({ restartPolicy: 'OnFailure', containers: [container('a'), container('b')] })
      expect(shouldRestart(two, 'a', runtime(ended('a', 0, { attempt: 1 }), ended('a', 3)))).toBe(false)
      expect(shouldRestart(two, 'b', runtime(attempt('a'), ended('b', 1)))).toBe(true)
      noteRule('A pod with a deletionTimestamp starts nothing, whatever the state of its container is.')
      expect(shouldRestart(dying, 'main', nothingRunning)).toBe(false)
      for (const newest of [ended('main', 3), created('main'), attempt('main', { state: 'CONTAINER_UNKNOWN' })]) {
        expect(shouldRestart(dying, 'main', runtime(newest))).toBe(false)
      }
    },
  )
})

describe('A new sandbox', () => {
  labTest(
    'is not needed while the newest one is ready',
    {
      scenario: 'The sandbox of the pod is ready.',
      rule: 'The ready sandbox is used. An older one that has stopped makes no difference.',
      source: SANDBOX,
    },
    () => {
      const dead = sandbox({ state: 'SANDBOX_NOTREADY' })
      const status = { sandboxes: [sandbox({ attempt: 1 }), dead], containers: [] }
      expect(sandboxToCreate(status)).toMatchObject({ create: false, sandboxId: 'sandbox-1' })
    },
  )

  labTest(
    'is needed when there is none, when the newest has stopped, and when two are ready',
    {
      scenario: 'A pod is new, or its newest sandbox has stopped, or it has several sandboxes that are ready.',
      rule: 'A pod without a sandbox needs one with the attempt 0.',
      source: SANDBOX,
    },
    () => {
      const ready = (attempt: number) => sandbox({ attempt })
      const dead = (attempt: number) => sandbox({ attempt, state: 'SANDBOX_NOTREADY' })
      const decide = (...sandboxes: ReturnType<typeof sandbox>[]) => sandboxToCreate({ sandboxes, containers: [] })
      expect(decide()).toMatchObject({ create: true, attempt: 0 })
      noteRule('A pod cannot keep a newest sandbox that has stopped. The new one has the next number.')
      expect(decide(dead(2))).toMatchObject({ create: true, attempt: 3 })
      expect(decide(dead(1), ready(0))).toMatchObject({ create: true, attempt: 2 })
      noteRule('A pod cannot keep its sandbox while another one is ready, too. The new sandbox has the next number.')
      expect(decide(ready(1), ready(0))).toMatchObject({ create: true, attempt: 2 })
      expect(decide(ready(2), dead(1), ready(0))).toMatchObject({ create: true, attempt: 3 })
      expect(decide(ready(2), ready(1), ready(0))).toMatchObject({ create: true, attempt: 3 })
    },
  )
})

describe('Init containers', () => {
  const twoSteps = (changes = {}) => pod({ initContainers: [container('i1'), container('i2')], ...changes })

  labTest(
    'run one after the other',
    {
      scenario: 'A pod has the init containers i1 and i2. The kubelet syncs it several times while they run.',
      rule: 'The next one starts when the one before has succeeded. After the last one, the app containers start.',
      source: INIT,
    },
    () => {
      const look = (...containers: ReturnType<typeof attempt>[]) => initProgress(twoSteps(), runtime(...containers))
      expect(look()).toEqual({ kind: 'start', name: 'i1' })
      expect(look(attempt('i1'))).toEqual({ kind: 'wait' })
      expect(look(ended('i1', 0))).toEqual({ kind: 'start', name: 'i2' })
      expect(look(attempt('i2'), ended('i1', 0))).toEqual({ kind: 'wait' })
      expect(look(ended('i2', 0), ended('i1', 0))).toEqual({ kind: 'done' })
      noteRule(
        'An init container that was created but never started must be started. It has neither succeeded nor failed.',
      )
      expect(look(created('i1'))).toEqual({ kind: 'start', name: 'i1' })
      const never = twoSteps({ restartPolicy: 'Never' })
      expect(initProgress(never, runtime(created('i2'), ended('i1', 0)))).toEqual({ kind: 'start', name: 'i2' })
      noteRule('A pod without init containers is done with them.')
      expect(initProgress(pod(), runtime())).toEqual({ kind: 'done' })
    },
  )

  labTest(
    'have failed if they ran out of memory, whatever their exit code is',
    {
      scenario:
        'An init container runs `migrate; echo done`. The kernel kills `migrate`, so the shell exits with 0, and the reason is OOMKilled.',
      rule: 'An attempt with the reason OOMKilled has failed. The app must not start on a preparation that is half done.',
      source: 'kubernetes pkg/kubelet/kuberuntime/helpers.go, isInitContainerFailed',
    },
    () => {
      const killed = runtime(ended('i1', 0, { reason: 'OOMKilled' }))
      expect(initProgress(twoSteps(), killed)).toEqual({ kind: 'start', name: 'i1' })
      expect(initProgress(twoSteps({ restartPolicy: 'Never' }), killed)).toEqual({ kind: 'failed' })
    },
  )

  labTest(
    'run again after a failure, unless the policy is Never',
    {
      scenario: 'An init container exits with a code other than 0.',
      rule: 'Under Always and OnFailure it starts again. Under Never the pod has failed.',
      source: INIT,
    },
    () => {
      const failed = runtime(ended('i1', 5))
      expect(initProgress(twoSteps(), failed)).toEqual({ kind: 'start', name: 'i1' })
      expect(initProgress(twoSteps({ restartPolicy: 'OnFailure' }), failed)).toEqual({ kind: 'start', name: 'i1' })
      expect(initProgress(twoSteps({ restartPolicy: 'Never' }), failed)).toEqual({ kind: 'failed' })
      expect(initProgress(twoSteps(), runtime(ended('i2', 5), ended('i1', 0)))).toEqual({ kind: 'start', name: 'i2' })
      for (const exitCode of FAILURE_CODES) {
        expect(initProgress(twoSteps(), runtime(ended('i1', exitCode)))).toEqual({ kind: 'start', name: 'i1' })
      }
      noteRule('An init container runs until it has succeeded, and never twice at the same time.')
      expect(initProgress(twoSteps(), runtime(attempt('i1', { attempt: 1 }), ended('i1', 5)))).toEqual({ kind: 'wait' })
      const succeeded = runtime(ended('i1', 0, { attempt: 1 }), ended('i1', 5))
      expect(initProgress(twoSteps(), succeeded)).toEqual({ kind: 'start', name: 'i2' })
      noteRule('The policy Never ends the pod only after a failure. After a success, the next init container starts.')
      expect(initProgress(twoSteps({ restartPolicy: 'Never' }), runtime(ended('i1', 0)))).toEqual({
        kind: 'start',
        name: 'i2',
      })
    },
  )

  labTest(
    'do not run again after an app container was created',
    {
      scenario: 'An app container has an attempt. The init containers were removed from the runtime to save space.',
      rule: 'An init container that has succeeded in this sandbox never runs again, even if the runtime has removed it.',
      source: INIT,
    },
    () => {
      expect(initProgress(twoSteps(), runtime(attempt('main')))).toEqual({ kind: 'done' })
      expect(initProgress(twoSteps(), runtime(ended('main', 3)))).toEqual({ kind: 'done' })
      const twoApps = twoSteps({ containers: [container('a'), container('b')] })
      expect(initProgress(twoApps, runtime(created('b')))).toEqual({ kind: 'done' })
    },
  )

  labTest(
    'do not run again after they were removed',
    {
      scenario: 'i1 succeeded and was removed from the runtime. i2 has an attempt. There is no app container yet.',
      rule: 'An init container that has succeeded in this sandbox never runs again, even if the runtime has removed it.',
      source: INIT,
    },
    () => {
      expect(initProgress(twoSteps(), runtime(ended('i2', 0)))).toEqual({ kind: 'done' })
      expect(initProgress(twoSteps(), runtime(attempt('i2')))).toEqual({ kind: 'wait' })
      const threeSteps = pod({ initContainers: [container('i1'), container('i2'), container('i3')] })
      expect(initProgress(threeSteps, runtime(ended('i2', 0)))).toEqual({ kind: 'start', name: 'i3' })
    },
  )

  labTest(
    'begin again in a new sandbox',
    {
      scenario: 'The sandbox was killed while the app container ran. In the new sandbox, i1 runs again and succeeds.',
      rule: 'Each init container must succeed in the newest sandbox, before an app container starts there.',
      source: INIT,
    },
    () => {
      const before = [ended('main', 137), ended('i2', 0), ended('i1', 0)]
      const sandboxes = [sandbox({ attempt: 1 }), sandbox({ state: 'SANDBOX_NOTREADY' })]
      const here = { attempt: 1, podSandboxId: 'sandbox-1' }
      const look = (...now: ReturnType<typeof attempt>[]) =>
        initProgress(twoSteps(), { sandboxes, containers: [...now, ...before] })
      expect(look()).toEqual({ kind: 'start', name: 'i1' })
      expect(look(attempt('i1', here))).toEqual({ kind: 'wait' })
      expect(look(ended('i1', 0, here))).toEqual({ kind: 'start', name: 'i2' })
      expect(look(ended('i2', 0, here), ended('i1', 0, here))).toEqual({ kind: 'done' })
    },
  )
})

describe('The actions', () => {
  const twoApps = (restartPolicy: string) => pod({ restartPolicy, containers: [container('a'), container('b')] })
  const nothing = { killPod: false, createSandbox: false, containersToKill: [], containersToStart: [] }

  labTest(
    'for a new pod are a sandbox and its containers',
    {
      scenario: 'A pod with containers a and b was just assigned to this node.',
      rule: 'Create the sandbox with attempt 0, and start all containers.',
      source: ACTIONS,
    },
    () => {
      const actions = computePodActions(pod({ containers: [container('a'), container('b')] }), nothingRunning)
      expect(actions).toMatchObject({ createSandbox: true, attempt: 0, containersToKill: [] })
      expectSameItems(actions.containersToStart, ['a', 'b'], 'containersToStart')
    },
  )

  labTest(
    'for a new pod with init containers are a sandbox and the first of them',
    {
      scenario: 'A pod with the init containers i1 and i2 is new. The kubelet syncs it until its app container starts.',
      rule: 'Init containers run alone, one after the other.',
      source: ACTIONS,
    },
    () => {
      const withInit = pod({ initContainers: [container('i1'), container('i2')] })
      expect(computePodActions(withInit, nothingRunning)).toMatchObject({
        createSandbox: true,
        containersToStart: ['i1'],
      })
      noteRule('While an init container runs, there is nothing to do. The pod has not ended.')
      expect(computePodActions(withInit, runtime(attempt('i1')))).toMatchObject(nothing)
      noteRule(
        'When an init container has succeeded, the next one starts in the same sandbox. The app containers start last.',
      )
      expect(computePodActions(withInit, runtime(ended('i1', 0)))).toMatchObject({
        ...nothing,
        containersToStart: ['i2'],
      })
      const done = runtime(ended('i2', 0), ended('i1', 0))
      expect(computePodActions(withInit, done)).toMatchObject({ ...nothing, containersToStart: ['main'] })
    },
  )

  labTest(
    'for a pod that runs are none',
    {
      scenario: 'Everything is as it should be, and the kubelet syncs the pod again.',
      rule: 'Level-triggered: the same input gives the same actions. If all is as it should be, there are none.',
      source: ACTIONS,
    },
    () => {
      expect(computePodActions(pod(), runtime(attempt('main')))).toMatchObject(nothing)
      noteRule('Without a new sandbox, sandboxId says where containers start.')
      const sandboxes = [sandbox({ attempt: 2 })]
      const containers = [attempt('main', { podSandboxId: 'sandbox-2' })]
      expect(computePodActions(pod(), { sandboxes, containers })).toMatchObject({ sandboxId: 'sandbox-2' })
    },
  )

  labTest(
    'for one crashed container start only that one',
    {
      scenario: 'Of containers a and b, b has crashed.',
      rule: 'Container a keeps running. The sandbox stays, so the pod keeps its address.',
      source: ACTIONS,
    },
    () => {
      const startB = { ...nothing, containersToStart: ['b'] }
      expect(computePodActions(twoApps('Always'), runtime(attempt('a'), ended('b', 1)))).toMatchObject(startB)
      noteRule('The restart policy holds for each app container on its own.')
      expect(computePodActions(twoApps('OnFailure'), runtime(ended('a', 0), ended('b', 1)))).toMatchObject(startB)
      expect(computePodActions(twoApps('Never'), runtime(ended('a', 1), created('b')))).toMatchObject(startB)
      expectSameItems(computePodActions(twoApps('Always'), runtime(ended('a', 0))).containersToStart, ['a', 'b'])
      expect(computePodActions(dying, runtime(ended('main', 1)))).toMatchObject({ containersToStart: [] })
    },
  )

  labTest(
    'for a stopped sandbox start everything again',
    {
      scenario: 'Somebody killed the sandbox, and its containers have ended, too.',
      rule: 'A pod that cannot keep its sandbox is killed as a whole, and goes on in a new one.',
      source: ACTIONS,
    },
    () => {
      const status = stopped(ended('main', 137))
      expect(computePodActions(pod(), status)).toMatchObject({
        killPod: true,
        createSandbox: true,
        attempt: 1,
        containersToStart: ['main'],
      })
      noteRule(
        'Under Always, which is the default, a container starts in the new sandbox even if it has succeeded or still runs.',
      )
      expect(computePodActions(pod(), stopped(ended('main', 0)))).toMatchObject({ containersToStart: ['main'] })
      expect(computePodActions(pod(), stopped(attempt('main')))).toMatchObject({
        killPod: true,
        containersToStart: ['main'],
      })
      noteRule('A new sandbox begins with the first init container, even if that one has succeeded in the old sandbox.')
      const withInit = pod({ initContainers: [container('i1'), container('i2')] })
      const before = stopped(ended('main', 137), ended('i2', 0), ended('i1', 0))
      expect(computePodActions(withInit, before)).toMatchObject({ createSandbox: true, containersToStart: ['i1'] })
    },
  )

  labTest(
    'for a stopped sandbox under Never start nothing again',
    {
      scenario: 'A pod has the policy Never. Its container was started, and then its sandbox was killed.',
      rule: 'Under Never, no container starts a second time. So this pod has ended, and the caller must be told.',
      source: ACTIONS,
    },
    () => {
      const status = stopped(ended('main', 137))
      const actions = computePodActions(pod({ restartPolicy: 'Never' }), status)
      expect(actions).toMatchObject({ killPod: true, createSandbox: false, containersToStart: [] })
    },
  )

  labTest(
    'for a stopped sandbox under Never start nothing, even if a container never had its turn',
    {
      scenario:
        'A pod has the policy Never. Its sandbox was killed after one container had started, and before the next one.',
      rule: 'Under Never, a pod that has any container in the runtime gets no new sandbox. It has ended.',
      source: ACTIONS,
    },
    () => {
      const finished = { killPod: true, createSandbox: false, containersToStart: [] }
      expect(computePodActions(twoApps('Never'), stopped(ended('a', 137)))).toMatchObject(finished)
      expect(computePodActions(twoApps('Never'), stopped(attempt('a')))).toMatchObject(finished)
      const withInit = pod({ restartPolicy: 'Never', initContainers: [container('i1')] })
      expect(computePodActions(withInit, stopped(ended('i1', 0)))).toMatchObject(finished)
      noteRule('Under Never, any container in the runtime rules out a new sandbox, even one in an older sandbox.')
      for (const state of ['SANDBOX_READY', 'SANDBOX_NOTREADY'] as const) {
        const status = {
          sandboxes: [sandbox({ state, attempt: 1 }), sandbox({ state })],
          containers: [ended('a', 137)],
        }
        expect(computePodActions(twoApps('Never'), status)).toMatchObject(finished)
      }
    },
  )

  labTest(
    'for a stopped sandbox under Never are a new one, if it was still empty',
    {
      scenario: 'A pod has the policy Never. Its sandbox was killed before any container was created.',
      rule: 'Never forbids a second start, and not the first one. Nothing of this pod has run yet.',
      source: ACTIONS,
    },
    () => {
      const status = stopped()
      const actions = computePodActions(pod({ restartPolicy: 'Never' }), status)
      expect(actions).toMatchObject({ createSandbox: true, attempt: 1, containersToStart: ['main'] })
    },
  )

  labTest(
    'for a stopped sandbox under OnFailure start only what has not succeeded',
    {
      scenario: 'A pod has the policy OnFailure, and its container a has succeeded. Then its sandbox is killed.',
      rule: 'Under OnFailure, each container runs until it has succeeded, and then never again.',
      source: ACTIONS,
    },
    () => {
      const two = twoApps('OnFailure')
      for (const others of [[ended('b', 137)], [attempt('b')], [created('b')], []]) {
        const actions = computePodActions(two, stopped(...others, ended('a', 0)))
        expect(actions).toMatchObject({ createSandbox: true, containersToStart: ['b'] })
      }
      noteRule('A pod in which no app container will run any more has ended, and gets no new sandbox.')
      const finished = { killPod: true, createSandbox: false, containersToStart: [] }
      const done = stopped(ended('b', 0, { attempt: 1 }), ended('b', 1), ended('a', 0))
      expect(computePodActions(two, done)).toMatchObject(finished)
      const withInit = pod({ restartPolicy: 'OnFailure', initContainers: [container('i1')] })
      expect(computePodActions(withInit, stopped(ended('main', 0), ended('i1', 0)))).toMatchObject(finished)
      noteRule('If an app container is left to run, the new sandbox begins with the first init container.')
      expect(computePodActions(withInit, stopped(ended('main', 1), ended('i1', 0))).containersToStart).toEqual(['i1'])
    },
  )

  labTest(
    'for a pod that has ended stop its sandbox',
    {
      scenario: 'Containers have ended, and the restart policy starts none of them again.',
      rule: 'A pod in which no app container will run any more has ended, and keeps no sandbox.',
      source: ACTIONS,
    },
    () => {
      const actions = computePodActions(pod({ restartPolicy: 'Never' }), runtime(ended('main', 0)))
      expect(actions).toMatchObject({ killPod: true, createSandbox: false, containersToStart: [] })
      noteRule('After an init container has failed under Never, no app container will run. The pod has ended.')
      const initFailed = pod({ restartPolicy: 'Never', initContainers: [container('i1')] })
      expect(computePodActions(initFailed, runtime(ended('i1', 5)))).toMatchObject({
        killPod: true,
        createSandbox: false,
        containersToStart: [],
      })
      noteRule('A pod has not ended while one of its app containers goes on running.')
      expect(computePodActions(twoApps('Never'), runtime(attempt('a'), ended('b', 1)))).toMatchObject(nothing)
      expect(computePodActions(twoApps('Never'), runtime(ended('a', 0), attempt('b')))).toMatchObject(nothing)
    },
  )

  labTest(
    'for a new image replace the container',
    {
      scenario: 'kubectl set image has changed the image of a running container. The pod has the policy Never.',
      rule: 'A container whose definition has changed is killed and started again, whatever the restart policy says.',
      source: ACTIONS,
    },
    () => {
      const made = containerHash(container('main', { image: 'old:1' }))
      const running = attempt('main', { annotations: { [criAnnotations.containerHash]: made } })
      const actions = computePodActions(pod({ restartPolicy: 'Never' }), runtime(running))
      expect(actions.containersToKill).toEqual([
        { id: 'main-0', name: 'main', message: 'Container main definition changed, will be restarted' },
      ])
      expect(actions).toMatchObject({ killPod: false, containersToStart: ['main'] })
      noteRule('After a changed definition, nothing forbids the new start: not even a failed probe under Never.')
      const both = computePodActions(pod({ restartPolicy: 'Never' }), runtime(running), {
        liveness: ['main-0'],
        startup: [],
      })
      expect(both).toMatchObject({ containersToKill: [{ id: 'main-0' }], containersToStart: ['main'] })
      noteRule('A container whose hash is that of its spec has not changed. `definitionChanged` compares them.')
      const same = pod({ containers: [container('main', { image: 'old:1' })] })
      expect(computePodActions(same, runtime(running))).toMatchObject(nothing)
    },
  )

  labTest(
    'for a failed probe follow the restart policy',
    {
      scenario: 'A container runs, but its liveness probe or its startup probe has reached the failure threshold.',
      rule: 'The container is killed. It starts again, unless the policy is Never.',
      source: ACTIONS,
    },
    () => {
      for (const probe of ['liveness', 'startup']) {
        const failed = { liveness: [], startup: [], [probe]: ['main-0'] }
        const decide = (changes: object) => computePodActions(pod(changes), runtime(attempt('main')), failed)
        const message = `Container main failed ${probe} probe`
        noteRule('The container is killed, and starts again in the same sandbox. The message names the probe.')
        for (const changes of [{}, { restartPolicy: 'OnFailure' }]) {
          expect(decide(changes)).toMatchObject({
            killPod: false,
            containersToKill: [{ id: 'main-0', name: 'main', message: `${message}, will be restarted` }],
            containersToStart: ['main'],
          })
        }
        noteRule('Under Never, the container is killed and does not start again.')
        expect(decide({ restartPolicy: 'Never' })).toMatchObject({
          createSandbox: false,
          containersToKill: [{ id: 'main-0', name: 'main', message }],
          containersToStart: [],
        })
      }
    },
  )

  labTest(
    'for a failed probe kill only the container with that id',
    {
      scenario:
        'A pod has the containers a and b. The probes of one of them, of both, or of an earlier attempt have failed.',
      rule: 'Each running container is judged on its own, by its id. The pod stays while another container goes on running.',
      source: ACTIONS,
    },
    () => {
      const status = runtime(attempt('a', { attempt: 1 }), attempt('b'), ended('a', 137))
      const killed = (restartPolicy: string, ...liveness: string[]) => {
        const { killPod, containersToKill } = computePodActions(twoApps(restartPolicy), status, {
          liveness,
          startup: [],
        })
        return { killPod, ids: containersToKill.map(({ id }) => id).sort() }
      }
      expect(killed('Never', 'b-0')).toEqual({ killPod: false, ids: ['b-0'] })
      expect(killed('Always', 'a-1', 'b-0')).toEqual({ killPod: false, ids: ['a-1', 'b-0'] })
      expect(killed('Always', 'a-0')).toEqual({ killPod: false, ids: [] })
    },
  )

  labTest(
    'lead to a pod that needs none, and start nothing twice',
    {
      scenario:
        'A pod is synced again and again, and the actions are carried out. In between, containers exit and sandboxes stop.',
      rule: 'In each sandbox, the init containers succeed one by one before an app container starts. The restart policy holds across sandboxes, and no container runs twice at once. Containers start in the sandbox that sandboxId names, or in a new sandbox with the next attempt number. A healthy container is killed only when its pod has ended or has lost its sandbox.',
      source: ACTIONS,
    },
    (context) => {
      for (const initNames of [[], ['i1'], ['i1', 'i2']]) {
        for (const restartPolicy of ['Always', 'OnFailure', 'Never']) {
          const subject = podWith(restartPolicy, initNames)
          checkSequences(context, {
            count: 20,
            length: 30,
            draw: drawPodEvent,
            play: (events, tell) => playPodLife(subject, events, tell),
          })
        }
      }
    },
  )
})

labTest(
  'Each app container is judged on its own, whatever the state of the other one is',
  {
    scenario: 'A pod has a ready sandbox, and the containers a and b.',
    rule: 'Only a running container is killed for its probe or its image. The restart policy decides about one that has exited. The pod ends when nothing will run any more.',
    source: ACTIONS,
  },
  () => {
    const policies = ['Always', 'OnFailure', 'Never']
    const afterFailure = ['Always', 'OnFailure']
    const annotations = { [criAnnotations.containerHash]: 'of-an-old-image' }
    const running = (name: string) => [attempt(name)]
    const replaced = (name: string) => [
      attempt(name, { attempt: 1, annotations: { [criAnnotations.containerHash]: containerHash(container(name)) } }),
      ended(name, 137, { annotations }),
    ]
    const outdated = (name: string) => [attempt(name, { annotations })]
    const states = [
      { is: 'running', make: running, startsUnder: [] as string[], stays: true },
      { is: 'missing', make: () => [], startsUnder: policies },
      { is: 'created', make: (name: string) => [created(name)], startsUnder: policies },
      { is: 'exited with 0', make: (name: string) => [ended(name, 0)], startsUnder: ['Always'] },
      { is: 'exited with 1', make: (name: string) => [ended(name, 1)], startsUnder: afterFailure },
      {
        is: 'exited with 0, old image',
        make: (name: string) => [ended(name, 0, { annotations })],
        startsUnder: ['Always'],
      },
      { is: 'running, after an attempt with an old image', make: replaced, startsUnder: [], stays: true },
      { is: 'running, old image', make: outdated, startsUnder: policies, killed: true, reason: 'definition' },
      {
        is: 'running, liveness probe failed',
        make: running,
        startsUnder: afterFailure,
        killed: true,
        reason: 'liveness',
      },
      {
        is: 'running, startup probe failed',
        make: running,
        startsUnder: afterFailure,
        killed: true,
        reason: 'startup',
      },
      { is: 'running, old image, startup probe failed', make: outdated, startsUnder: policies, killed: true },
    ]
    for (const { restartPolicy, ...both } of combinations({ restartPolicy: policies, a: states, b: states })) {
      const namesOf = (applies: (state: typeof both.a) => unknown) =>
        (['a', 'b'] as const).filter((name) => applies(both[name]))
      const failed = (probe: string) => namesOf(({ is }) => is.includes(probe)).map((name) => `${name}-0`)
      noteInput({ restartPolicy, a: both.a.is, b: both.b.is })
      const { containersToStart, containersToKill, killPod, sandboxId } = podActionsModule.computePodActions(
        pod({ restartPolicy, containers: [container('a'), container('b')] }),
        runtime(...both.b.make('b'), ...both.a.make('a')),
        { liveness: failed('liveness'), startup: failed('startup') },
      )
      expectEqual(
        containersToStart.toSorted(),
        namesOf(({ startsUnder }) => startsUnder.includes(restartPolicy)),
        'containersToStart',
      )
      expectEqual(
        containersToKill.map(({ name }) => name).sort(),
        namesOf(({ killed }) => killed),
        'containersToKill',
      )
      for (const { name, message } of containersToKill) {
        const { reason = '' } = name === 'a' ? both.a : both.b
        expect(message, `the message for ${name}`).toContain(`Container ${name} `)
        expect(message, `the message for ${name}`).toContain(reason)
      }
      if (containersToStart.length > 0) expectEqual(sandboxId, 'sandbox-0', 'sandboxId')
      const goesOn = containersToStart.length > 0 || namesOf(({ stays }) => stays).length > 0
      // A pod whose last container is killed may end now, or in the next sync.
      if (goesOn || containersToKill.length === 0) expectEqual(killPod, !goesOn, 'killPod')
    }
  },
)

labTest(
  'The actions are right for each list of up to three sandboxes',
  {
    scenario:
      'The newest sandbox has the attempt 10, and the container runs in it. The runtime has removed the oldest sandboxes.',
    rule: 'A pod keeps its newest sandbox if only that one is ready. Otherwise, it is killed as a whole, and starts again in a sandbox with the next number, unless its policy is Never.',
    source: SANDBOX,
  },
  () => {
    for (const { restartPolicy, states } of combinations({
      restartPolicy: ['Always', 'OnFailure', 'Never'],
      states: listsOf(['SANDBOX_READY', 'SANDBOX_NOTREADY'], 3),
    })) {
      const sandboxes = states.map((state, age) => sandbox({ state, attempt: 10 - age }))
      const containers = [attempt('main', { podSandboxId: 'sandbox-10' })]
      const actions = computePodActions(pod({ restartPolicy }), { sandboxes, containers })
      if (states.lastIndexOf('SANDBOX_READY') === 0) {
        expect(actions).toMatchObject({ killPod: false, createSandbox: false, containersToStart: [] })
      } else if (restartPolicy === 'Never') {
        expect(actions).toMatchObject({ killPod: true, createSandbox: false, containersToStart: [] })
      } else {
        expect(actions).toMatchObject({ killPod: true, createSandbox: true, attempt: 11, containersToStart: ['main'] })
      }
    }
  },
)

labTest(
  'The last init container with an attempt decides, whichever earlier ones were removed',
  {
    scenario: 'A pod has four init containers. The runtime has removed some of those that have succeeded.',
    rule: 'Init containers run in the order of the spec, each until it has succeeded, and then never again. Under Never, a failure ends the pod.',
    source: INIT,
  },
  () => {
    const names = ['mount', 'fetch', 'unpack', 'check']
    const initContainers = names.map((name) => container(name))
    for (const { restartPolicy, isKept } of combinations({
      restartPolicy: ['Always', 'OnFailure', 'Never'],
      isKept: listsOf([true, false], 3),
    })) {
      const earlier = names.filter((_, index) => isKept[index]).map((name) => ended(name, 0))
      const name = names[isKept.length]!
      const next = names[isKept.length + 1]
      const progressWith = (newest: ReturnType<typeof attempt>) =>
        initProgress(pod({ restartPolicy, initContainers }), runtime(newest, ...earlier.toReversed()))
      expectEqual(progressWith(created(name)), { kind: 'start', name })
      expectEqual(progressWith(attempt(name)), { kind: 'wait' })
      expectEqual(progressWith(ended(name, 0)), next ? { kind: 'start', name: next } : { kind: 'done' })
      expectEqual(
        progressWith(ended(name, 1)),
        restartPolicy === 'Never' ? { kind: 'failed' } : { kind: 'start', name },
      )
    }
  },
)
