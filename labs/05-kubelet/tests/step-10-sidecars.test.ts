/** Step 5.10: sidecars, as pure functions of the pod's spec and of what the runtime has. */
import { describe, expect } from 'vitest'
import * as sidecarsModule from '#kubelet/sidecars.ts'
import { inAnyOrder } from '#testing/by-meaning.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import { attempt, container, ended, pod, runtime, sandbox } from './fixtures.ts'
import { withNotedInputs } from './noted-inputs.ts'

const { asInitContainer, sidecarsToRestart, stopOrder } = withNotedInputs(sidecarsModule)

const START = 'kubernetes kuberuntime_container.go, computeInitContainerActions'
const STOP = 'kubernetes kuberuntime_termination_order.go, newTerminationOrdering'

const sidecar = (name: string) => container(name, { restartPolicy: 'Always' })

/** proxy (sidecar), migrate, logs (sidecar), then the app containers main and web. */
const shop = pod({
  restartPolicy: 'Never',
  initContainers: [sidecar('proxy'), container('migrate'), sidecar('logs')],
  containers: [container('main'), container('web')],
})

describe('A sidecar among init containers', () => {
  labTest(
    'lets the next one start as soon as it has started',
    {
      scenario: 'A sidecar runs. First its startup probe has not succeeded yet, and then it has.',
      rule: 'Init containers wait for the end of an ordinary one, but only for the start of a sidecar.',
      source: START,
    },
    () => {
      expect(asInitContainer(attempt('proxy'), false).state).toBe('CONTAINER_RUNNING')
      expect(asInitContainer(attempt('proxy'), true)).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 0 })
    },
  )

  labTest(
    'must start again when it has ended',
    {
      scenario: 'A sidecar has ended with exit code 0 or 1, was created and never started, or is in an unknown state.',
      rule: 'A sidecar that does not run must start, whatever its exit code and the restart policy.',
      source: START,
    },
    () => {
      const attempts = [
        ended('proxy', 0),
        ended('proxy', 1),
        attempt('proxy', { state: 'CONTAINER_CREATED' }),
        attempt('proxy', { state: 'CONTAINER_UNKNOWN' }),
      ]
      for (const one of attempts) {
        for (const hasStarted of [false, true]) {
          expect(asInitContainer(one, hasStarted).state).toBe('CONTAINER_CREATED')
        }
      }
    },
  )

  labTest(
    'keeps its identity',
    {
      scenario: 'A sidecar is the second attempt in its sandbox.',
      rule: 'Only `state` and `exitCode` change: the kubelet finds containers by their names, sandboxes and attempts.',
      source: START,
    },
    () => {
      for (const second of [attempt('proxy', { attempt: 1 }), ended('proxy', 1, { attempt: 1 })]) {
        const { state, exitCode } = second
        for (const hasStarted of [false, true]) {
          expect({ ...asInitContainer(second, hasStarted), state, exitCode }).toEqual(second)
        }
      }
    },
  )
})

describe('A sidecar that ended', () => {
  labTest(
    'starts again, whatever the restart policy of the pod',
    {
      scenario:
        'The policy of the pod is Never. "main" runs, and both sidecars have ended, one of them with exit code 0.',
      rule: 'Sidecars restart until the pod ends, in the order of the spec. Init containers that are no sidecars do not run again.',
      source: START,
    },
    () => {
      const status = runtime(attempt('main'), ended('logs', 0), ended('migrate', 0), ended('proxy', 1))
      expect(sidecarsToRestart(shop, status)).toEqual(['proxy', 'logs'])
    },
  )

  labTest(
    'starts again while a later init container runs',
    {
      scenario:
        'A sidecar does not run, and a later container has an attempt. At first, these are "proxy" and "migrate".',
      rule: 'The init containers have gone past "proxy", so nobody else would start it. The turn of "logs" has not come.',
      source: START,
    },
    () => {
      expect(sidecarsToRestart(shop, runtime(attempt('migrate'), ended('proxy', 1)))).toEqual(['proxy'])
      noteRule('A sidecar must run from its turn on, and `initProgress` never goes back.')
      expect(sidecarsToRestart(shop, runtime(ended('migrate', 0), ended('proxy', 1)))).toEqual(['proxy'])
      const web = attempt('web', { state: 'CONTAINER_CREATED' })
      expect(sidecarsToRestart(shop, runtime(web, ended('logs', 1), attempt('proxy')))).toEqual(['logs'])
      noteRule('A sidecar also does not run if it is only created, or if the runtime has no attempt of it.')
      const logs = attempt('logs', { state: 'CONTAINER_CREATED' })
      expect(sidecarsToRestart(shop, runtime(attempt('main'), logs))).toEqual(['proxy', 'logs'])
    },
  )

  labTest(
    'is left alone while it runs, or before its turn',
    {
      scenario: 'All containers run; or no container behind a sidecar has an attempt; or nothing has started.',
      rule: 'No sidecar starts before its turn, or twice. `initProgress` starts the one whose turn it is.',
      source: START,
    },
    () => {
      const all = runtime(attempt('web'), attempt('main'), attempt('logs'), ended('migrate', 0), attempt('proxy'))
      expect(sidecarsToRestart(shop, all)).toEqual([])
      expect(sidecarsToRestart(shop, runtime(attempt('proxy')))).toEqual([])
      expect(sidecarsToRestart(shop, runtime())).toEqual([])
      expect(sidecarsToRestart(shop, runtime(ended('proxy', 1)))).toEqual([])
      expect(sidecarsToRestart(shop, runtime(ended('logs', 1), ended('migrate', 0), attempt('proxy')))).toEqual([])
      expect(sidecarsToRestart(shop, { sandboxes: [], containers: [] })).toEqual([])
      expect(sidecarsToRestart(pod(), runtime(ended('main', 1)))).toEqual([])
    },
  )

  labTest(
    'is found by its newest attempt',
    {
      scenario: 'The first attempt of "proxy" failed, and the second one runs.',
      rule: 'Only the newest attempt of a container says how the container is.',
      source: START,
    },
    () => {
      const status = runtime(attempt('main'), attempt('logs'), attempt('proxy', { attempt: 1 }), ended('proxy', 1))
      expect(sidecarsToRestart(shop, status)).toEqual([])
    },
  )

  labTest(
    'starts again, also after an earlier restart',
    {
      scenario:
        '"main" runs. "proxy" was restarted after that, so it has the newest attempt of the pod. It ends again.',
      rule: 'The pod has come as far as the last container of the spec that has an attempt, however old that attempt is.',
      source: START,
    },
    () => {
      const older = [attempt('main'), attempt('logs'), ended('migrate', 0), ended('proxy', 1)]
      expect(sidecarsToRestart(shop, runtime(ended('proxy', 1, { attempt: 1 }), ...older))).toEqual(['proxy'])
    },
  )

  labTest(
    'does not count if it ended in an older sandbox',
    {
      scenario: 'The pod got a new sandbox, in which only "proxy" runs. All other containers ended in the old one.',
      rule: 'A new sandbox begins with the first init container, and only containers in it have been reached.',
      source: START,
    },
    () => {
      const sandboxes = [sandbox({ attempt: 1 }), sandbox({ state: 'SANDBOX_NOTREADY' })]
      const inNew = attempt('proxy', { attempt: 1, podSandboxId: 'sandbox-1' })
      const containers = [inNew, ended('main', 137), ended('logs', 137), ended('migrate', 0), ended('proxy', 137)]
      expect(sidecarsToRestart(shop, { sandboxes, containers })).toEqual([])
      noteRule('A sidecar that runs only in an older sandbox does not run in the newest one.')
      const migrate = attempt('migrate', { attempt: 1, podSandboxId: 'sandbox-1' })
      expect(sidecarsToRestart(shop, { sandboxes, containers: [migrate, attempt('proxy')] })).toEqual(['proxy'])
    },
  )
})

describe('The end of a pod with sidecars', () => {
  labTest(
    'stops nothing that is still needed',
    {
      scenario: 'All containers of the pod run.',
      rule: 'App containers may need their sidecars until they have stopped, and a sidecar those that started before it.',
      source: STOP,
    },
    () => {
      expect(stopOrder(shop, ['proxy', 'web', 'logs', 'main']).map(inAnyOrder)).toEqual([
        ['main', 'web'],
        ['logs'],
        ['proxy'],
      ])
    },
  )

  labTest(
    'does not depend on the order in which the runtime lists the containers',
    {
      scenario:
        'All containers run. The runtime lists the newest first, because "proxy" has crashed and started again.',
      rule: 'A sidecar may need those before it in the spec, until it has stopped.',
      source: STOP,
    },
    () => {
      expect(stopOrder(shop, ['logs', 'main', 'proxy'])).toEqual([['main'], ['logs'], ['proxy']])
      expect(stopOrder(shop, ['proxy', 'main', 'logs'])).toEqual([['main'], ['logs'], ['proxy']])
      const three = pod({ initContainers: ['b', 'c', 'a'].map(sidecar) })
      expect(stopOrder(three, ['a', 'b', 'c'])).toEqual([['a'], ['c'], ['b']])
    },
  )

  labTest(
    'skips what does not run',
    {
      scenario: 'The app containers have ended. Or the pod is deleted while "migrate" runs, or "main" alone is left.',
      rule: 'Only running containers stop, in as few groups as possible. A container that is no sidecar may need all sidecars.',
      source: STOP,
    },
    () => {
      expect(stopOrder(shop, ['proxy', 'logs'])).toEqual([['logs'], ['proxy']])
      // In Kubernetes, a sidecar does not wait for an init container, so one group is fine, too.
      const groupsOf = (running: string[]) => stopOrder(shop, running).map((group) => group.toSorted().join(' and '))
      expect(groupsOf(['migrate', 'proxy'])).toBeOneOf([['migrate', 'proxy'], ['migrate and proxy']])
      expect(stopOrder(shop, ['main'])).toEqual([['main']])
      expect(stopOrder(shop, [])).toEqual([])
      expect(stopOrder(pod(), ['main'])).toEqual([['main']])
      expect(groupsOf(['logs', 'migrate'])).toBeOneOf([['migrate', 'logs'], ['logs and migrate']])
    },
  )
})
