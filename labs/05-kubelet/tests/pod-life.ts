/**
 * The life of one pod in a runtime, for step 5.2. The test remembers what has happened, so it knows which containers
 * each sync must start. `computePodActions` has to find that out from the runtime's data alone.
 */

import type { Pod } from '#kit/api/objects.ts'
import type { ContainerStatus, PodSandbox } from '#kit/contracts/cri.ts'
import type { RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'
import { computePodActions } from '#kubelet/pod-actions.ts'
import type { Random } from '#simulators/random.ts'
import { expectEqual } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import type { Tell } from '#testing/sequences.ts'
import { attempt, container, ended, NOW, pod, sandbox } from './fixtures.ts'
import { inShort } from './noted-inputs.ts'

type PodEvent =
  /** An interrupted sync creates its containers, but does not start them. */
  | { readonly kind: 'sync'; readonly interrupted: boolean }
  | { readonly kind: 'exit'; readonly which: 'oldest' | 'newest'; readonly exitCode: number }
  | { readonly kind: 'sandbox stops' }

const APP_NAMES = ['a', 'b']

export function drawPodEvent(random: Random): PodEvent {
  if (random.chance(0.1)) return { kind: 'sandbox stops' }
  if (random.chance(0.55)) return { kind: 'sync', interrupted: random.chance(0.25) }
  return { kind: 'exit', which: random.pick(['oldest', 'newest']), exitCode: random.pick([0, 0, 1]) }
}

export function podWith(restartPolicy: string, initNames: readonly string[]): Pod {
  return pod({
    restartPolicy,
    initContainers: initNames.map((name) => container(name)),
    containers: APP_NAMES.map((name) => container(name)),
  })
}

export function playPodLife(subject: Pod, events: readonly PodEvent[], tell: Tell): void {
  const { restartPolicy, initContainers = [] } = subject.spec!
  const initNames = initContainers.map(({ name }) => name)
  let sandboxes: readonly PodSandbox[] = []
  let containers: readonly ContainerStatus[] = []
  let initsLeft = initNames
  let appsLeft = APP_NAMES
  const running = () => containers.filter(({ state }) => state === 'CONTAINER_RUNNING')
  const hasSandbox = () => sandboxes[0]?.state === 'SANDBOX_READY'

  function exit({ id, metadata, podSandboxId, createdAtMs }: ContainerStatus, exitCode: number): void {
    const { name } = metadata
    const exited = ended(name, exitCode, { attempt: metadata.attempt, podSandboxId, createdAtMs })
    containers = containers.map((one) => (one.id === id ? exited : one))
    if (initNames.includes(name)) {
      if (exitCode === 0) initsLeft = initsLeft.slice(1)
      else if (restartPolicy === 'Never') appsLeft = []
    } else if (restartPolicy === 'Never' || (restartPolicy === 'OnFailure' && exitCode === 0)) {
      appsLeft = appsLeft.filter((other) => other !== name)
    }
  }

  function stopSandbox(): void {
    sandboxes = sandboxes.map((one) => ({ ...one, state: 'SANDBOX_NOTREADY' }))
    initsLeft = initNames
    if (restartPolicy === 'Never' && containers.length > 0) appsLeft = []
  }

  function namesToStart(): readonly string[] {
    if (appsLeft.length === 0) return []
    const due = initsLeft.length > 0 ? initsLeft.slice(0, 1) : appsLeft
    return hasSandbox() ? due.filter((name) => !running().some(({ metadata }) => metadata.name === name)) : due
  }

  function sync(interrupted: boolean): void {
    const actions = computePodActions(subject, deepFreeze({ sandboxes, containers }))
    const names = namesToStart()
    expectEqual(actions.containersToStart.toSorted(), names, 'containersToStart of the last sync')
    expectEqual(actions.createSandbox, !hasSandbox() && names.length > 0, 'createSandbox of the last sync')
    if (sandboxes.length > 0)
      expectEqual(actions.killPod, !hasSandbox() || appsLeft.length === 0, 'killPod of the last sync')
    if (actions.createSandbox) expectEqual(actions.attempt, sandboxes.length, 'attempt of the last sync')
    else if (names.length > 0) expectEqual(actions.sandboxId, sandboxes[0]!.id, 'sandboxId of the last sync')
    if (actions.killPod || !hasSandbox()) {
      for (const one of running()) exit(one, 137)
      stopSandbox()
    }
    // The spec never changes here, and no probe fails, so no running container may be killed.
    const killed = actions.containersToKill.filter(({ id }) => running().some((one) => one.id === id))
    expectEqual(killed, [], 'containersToKill of the last sync')
    if (actions.createSandbox) sandboxes = [sandbox({ attempt: sandboxes.length }), ...sandboxes]
    for (const name of names) {
      const created = attempt(name, {
        attempt: containers.filter(({ metadata }) => metadata.name === name).length,
        state: interrupted ? 'CONTAINER_CREATED' : 'CONTAINER_RUNNING',
        podSandboxId: sandboxes[0]!.id,
        createdAtMs: NOW + containers.length,
      })
      containers = [created, ...containers]
      tell(interrupted ? `${name} is created, but not started` : `${name} starts`)
    }
  }

  let lastInput: RuntimePodStatus | undefined
  tell(inShort(subject))
  for (const event of events) {
    if (event.kind === 'sync') {
      // The same input gives the same actions.
      if (lastInput?.sandboxes === sandboxes && lastInput.containers === containers) continue
      lastInput = { sandboxes, containers }
      tell('sync')
      const isOver = appsLeft.length === 0 && !hasSandbox() && running().length === 0
      sync(event.interrupted)
      if (isOver) return
    } else if (hasSandbox() && event.kind === 'sandbox stops') {
      tell('the sandbox stops')
      stopSandbox()
    } else if (hasSandbox() && event.kind === 'exit') {
      const one = running().at(event.which === 'newest' ? 0 : -1)
      if (!one) continue
      tell(`${one.metadata.name} exits with ${event.exitCode}`)
      exit(one, event.exitCode)
    }
  }
}
