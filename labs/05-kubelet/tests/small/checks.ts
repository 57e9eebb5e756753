/** What the scenes wait for. Each function says what is still wrong, or returns undefined. */

import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { KubeletWorld } from './world.ts'

const MAX_CLOCK_ERROR_MS = 10_000

/** Looks only at the runtime, and not at the pod's status. */
export function whyNotStarted(world: KubeletWorld, pod: Stored<Pod>): Finding | undefined {
  const { metadata, spec } = pod
  const stopped = spec!.containers.find(({ name }) => world.runsOf(metadata.uid, name).at(-1)?.state !== 'running')
  return (
    stopped && world.aboutSandboxOf(pod, `The container "${stopped.name}" of the pod ${metadata.name} does not run.`)
  )
}

export function whyNotRunning(world: KubeletWorld, created: Stored<Pod>): Finding | undefined {
  const notStarted = whyNotStarted(world, created)
  if (notStarted) return notStarted
  const { name, uid } = created.metadata
  const pod = world.podOf(uid)
  const { phase, podIP } = pod?.status ?? {}
  const runs = `The pod ${name} runs, but its`
  const ip = world.runtime.sandboxes.find(({ podUid, isRunning }) => podUid === uid && isRunning)?.ip
  if (phase !== 'Running') return about(uid, `${runs} status.phase is ${phase}.`)
  if (podIP !== ip) return about(uid, `${runs} status.podIP is ${podIP}. Its sandbox has ${ip}.`)
  if (readyOf(pod) !== 'True') return about(uid, `${runs} condition Ready is ${readyOf(pod)}.`)
  return whyWrongContainerStatuses(world, created)
}

/** Each container that has been started needs an entry, with the right `ready` and `restartCount`. */
export function whyWrongContainerStatuses(world: KubeletWorld, { metadata, spec }: Stored<Pod>): Finding | undefined {
  const statuses = world.podOf(metadata.uid)?.status?.containerStatuses ?? []
  for (const { name } of spec!.containers) {
    const runs = world.runsOf(metadata.uid, name)
    const last = runs.at(-1)
    if (!last) continue
    const container = `The container "${name}" of the pod ${metadata.name}`
    const status = statuses.find((each) => each.name === name)
    if (!status) return about(metadata.uid, `${container} has no entry in status.containerStatuses.`)
    const isRunning = last.state === 'running'
    if (Boolean(status.ready) !== isRunning) {
      return about(
        metadata.uid,
        `${container} ${isRunning ? 'runs' : 'has exited'}, but its status says ready: ${status.ready}.`,
      )
    }
    const restarts = runs.length - 1
    // The runtime also counts a container that was created and never started.
    const highest = Math.max(restarts, last.restartCount)
    const isCounted = status.restartCount >= restarts && status.restartCount <= highest
    if (!isCounted)
      return about(metadata.uid, `${container} has the restartCount ${status.restartCount}. It should be ${restarts}.`)
  }
  return undefined
}

/** A container that has never been started is not ready. */
export function whyReadyTooEarly(world: KubeletWorld, { metadata: { name, uid } }: Stored<Pod>): Finding | undefined {
  const statuses = world.podOf(uid)?.status?.containerStatuses ?? []
  const early = statuses.find((status) => status.ready && world.runsOf(uid, status.name).length === 0)
  return (
    early &&
    about(uid, `The container "${early.name}" of the pod ${name} has never run, but its status says ready: true.`)
  )
}

export function whyNotUnready(world: KubeletWorld, { metadata }: Stored<Pod>, wanted: string): Finding | undefined {
  const pod = world.podOf(metadata.uid)
  const phase = pod?.status?.phase
  if (phase !== wanted)
    return about(metadata.uid, `The pod ${metadata.name} has the phase ${phase}. It should be ${wanted}.`)
  const ready = readyOf(pod)
  if (ready === 'True') return about(metadata.uid, `The pod ${metadata.name} is Ready, but not all its containers run.`)
  // A kubelet may wait with its first report until it has created the containers.
  if (ready === 'False' || phase === 'Pending') return undefined
  return about(metadata.uid, `The condition Ready of the pod ${metadata.name} is ${ready}. It should be False.`)
}

export function whyNotGone(world: KubeletWorld, { metadata: { name, uid } }: Stored<Pod>): Finding | undefined {
  const sandbox = world.runtime.sandboxes.find(({ podUid }) => podUid === uid)
  if (sandbox) return about(sandbox.id, `The pod ${name} was deleted, but the runtime still has its ${sandbox.id}.`)
  if (!world.podOf(uid)) return undefined
  return about(uid, `Nothing of the pod ${name} runs, but its object is still there. It waits for its kubelet.`)
}

export function whyNotRegistered(world: KubeletWorld): string | undefined {
  const { machine } = world
  const node = world.get<Node>(resources.nodes, machine.name)
  if (!node) return `There is no Node ${machine.name}.`
  if (readyOf(node) !== 'True') return `The Node's condition Ready is ${readyOf(node)}.`
  const { allocatable = {}, addresses = [] } = node.status!
  const wrong = Object.entries(machine.allocatable).find(([name, amount]) => allocatable[name] !== amount)
  if (wrong) return `The Node's status.allocatable lacks ${wrong.join(': ')}.`
  const hasAddress = addresses.some(({ type, address }) => type === 'InternalIP' && address === machine.ip)
  return hasAddress ? undefined : `The Node's status.addresses lack the InternalIP ${machine.ip}.`
}

export function renewTimeProblem(renewTime: string, nowMs: number): string | undefined {
  const has = `The Lease has the renewTime ${renewTime}.`
  const isRecent = Math.abs(Date.parse(renewTime) - nowMs) < MAX_CLOCK_ERROR_MS
  if (!isRecent) return `${has} It should be the time of clock.now().`
  if (/\.\d{6}Z$/.test(renewTime)) return undefined
  return `${has} It needs six digits after the point: ${new Date(renewTime).toISOString().replace('Z', '000Z')}.`
}

export function readyOf(object: Pod | Node | undefined): string {
  return object?.status?.conditions?.find(({ type }) => type === 'Ready')?.status ?? 'missing'
}
