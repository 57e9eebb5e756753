/**
 * The kubelet's picture: the learner's kubelet between its two worlds. On the left are the pods as the API server has
 * them, and on the right the sandboxes and containers that the runtime has.
 *
 * A lesson can also show the `containers` in the status of a pod, the `node`, and its `lease`.
 */

import type { Lease, Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { About } from '#simulation/judge/finding.ts'
import { SERVER, YOU } from '#simulation/judge/messages.ts'
import { readyOf } from '../../../../labs/05-kubelet/tests/small/checks.ts'
import type { SceneContainer, SceneSandbox } from '../../../../labs/05-kubelet/tests/small/runtime.ts'
import type { KubeletWorld } from '../../../../labs/05-kubelet/tests/small/world.ts'
import type { Box, Chip, Picture, Wire, WireMessage } from '../../engine/picture.ts'
import { apiWires, jsonFinder, markOfError } from '../../engine/picture-parts.ts'
import { blameOf } from './blame.ts'
import type { ContainerStatus } from './scenes/moves.ts'

const RUNTIME = 'runtime'
/** With more pods or sandboxes, each gets only one line. */
const MAX_FRAMED_BOXES = 3
/** More runs than this have no room for their exit codes. */
const MAX_NAMED_RUNS = 3
/** A kubelet tries again in each pass, so a call that keeps failing stays in the picture. */
const REFUSAL_SHOWN_MS = 2_000
/** The bar of a Lease is full when a controller would take the node for dead. */
const MAX_SILENCE_SECONDS = 40

export function draw(world: KubeletWorld, shows: readonly string[]): Picture {
  const blame = blameOf(world)
  const machineObjects = [
    ...(shows.includes('node') || blame?.id === 'Node' ? [drawNode(world)] : []),
    ...(shows.includes('lease') || blame?.id === 'Lease' ? [drawLease(world)] : []),
  ]
  const pods = world.list<Pod>(resources.pods).map((pod) => drawPod(world, pod, shows.includes('containers')))
  const sandboxes = world.runtime.sandboxes.map((sandbox) => drawSandbox(world, sandbox))
  const isCrowded = Math.max(pods.length, sandboxes.length) > MAX_FRAMED_BOXES
  const marked = (box: Box) => (box.id === blame?.id ? withBlame(box, blame!) : isCrowded ? asOneLine(box) : box)
  const server: Box = {
    id: SERVER,
    title: 'API server',
    note: 'what should run',
    look: 'brain',
    grow: 2.4,
    boxes: [...machineObjects, ...pods].map(marked),
  }
  const runtime: Box = {
    id: RUNTIME,
    title: 'Container runtime',
    note: 'what runs',
    look: 'node',
    grow: 2.7,
    state: world.runtime.isDown ? 'off' : undefined,
    caption: sandboxes.length === 0 ? 'It is empty.' : undefined,
    boxes: sandboxes.map(marked),
  }
  return [server, ...apiWires(world), drawKubelet(world), drawCalls(world), runtime]
}

/** What is blamed has nothing green in it. */
function withBlame(box: Box, blame: About): Box {
  const chips = box.chips?.map((chip): Chip => (chip.state === 'ready' ? { ...chip, state: 'wrong' } : chip))
  return { ...box, chips, state: 'wrong', caption: blame.caption ?? box.caption }
}

function asOneLine({ id, title, chips, json }: Box): Box {
  return { id, title, chips, json }
}

function drawKubelet(world: KubeletWorld): Box {
  const { isKubeletUp, kubeletKills, judge, told } = world
  const jsonOf = jsonFinder(world, resources.pods)
  const known = isKubeletUp ? told.list<Pod>(resources.pods) : []
  const chips = known.map((pod): Chip => ({ id: pod.metadata.uid, label: nameOf(pod), json: jsonOf(pod) }))
  const boxes = chips.length > 0 ? [{ title: 'knows of', chips }] : []
  const box: Box = { id: YOU, title: 'Your kubelet', look: 'yours', grow: 1.3, boxes }
  if (markOfError(judge)) return { ...box, ...markOfError(judge) }
  if (kubeletKills === 0) return box
  if (!isKubeletUp) return { ...box, state: 'off', caption: 'It was killed.' }
  return { ...box, caption: 'It was killed, and is back.' }
}

/** Most calls are over at once. The wire has those that take long, and the one that has just failed. */
function drawCalls({ runtime, judge }: KubeletWorld): Wire {
  const messages = [...runtime.slowWork].map(
    ([id, work]): WireMessage => ({ id, label: work === 'pulling' ? 'pull an image' : 'SIGTERM', state: 'late' }),
  )
  const { refusal } = runtime
  if (refusal && judge.nowMs - refusal.atMs < REFUSAL_SHOWN_MS) {
    messages.push({ id: 'refused-call', label: refusal.message, state: 'failing' })
  }
  return { from: YOU, to: RUNTIME, label: 'your calls', messages, grow: 1.1 }
}

function drawPod(world: KubeletWorld, pod: Stored<Pod>, showsContainers: boolean): Box {
  const { metadata, spec, status } = pod
  const entries = showsContainers ? (status?.containerStatuses ?? []) : []
  const policy = spec?.restartPolicy === 'Never' ? 'restart: Never' : undefined
  return {
    id: metadata.uid,
    title: `pod ${nameOf(pod)}`,
    note: spec?.nodeName ? (policy ?? status?.podIP) : 'has no node',
    look: 'plain',
    chips: [drawPhase(world, pod), ...entries.flatMap((entry) => drawEntry(metadata.uid, entry))],
    json: jsonFinder(world, resources.pods)(pod),
  }
}

function nameOf({ metadata: { namespace, name } }: Stored<Pod>): string {
  return namespace === 'default' ? name : `${namespace}/${name}`
}

function drawPhase({ runtime, judge }: KubeletWorld, pod: Stored<Pod>): Chip {
  const phase = pod.status?.phase ?? 'Pending'
  const chip = { id: pod.metadata.uid, label: phase }
  if (pod.metadata.deletionTimestamp) return { ...chip, label: 'being deleted', state: 'leaving' }
  if (phase === 'Pending') return { ...chip, state: 'waiting' }
  if (phase !== 'Running') return { ...chip, state: phase === 'Succeeded' ? 'done' : 'failing' }
  if (readyOf(pod) !== 'True') return { ...chip, note: 'not ready', state: 'failing' }
  const blamedId = judge.problem?.about?.id
  const isBad = runtime.containersOf(pod.metadata.uid).some((each) => keepsCrashing(each) || each.id === blamedId)
  return { ...chip, note: 'ready', state: isBad ? 'failing' : 'ready' }
}

/** Only what is worth a look: restarts, and the reason for which a container waits. */
function drawEntry(podUid: string, { name, restartCount, state }: ContainerStatus): Chip[] {
  const id = `${podUid}/${name}`
  const restarts = `${restartCount} ${restartCount === 1 ? 'restart' : 'restarts'}`
  return [
    ...(restartCount > 0 ? [{ id: `${id}/restarts`, label: restarts }] : []),
    ...(state?.waiting ? [{ id, label: state.waiting.reason ?? 'waiting', state: 'waiting' as const }] : []),
  ]
}

function drawSandbox(world: KubeletWorld, sandbox: SceneSandbox): Box {
  const { id, podUid, podName, ip, isRunning, containers } = sandbox
  const chips = containers.map((container) => drawContainer(world, container))
  if (world.runtime.slowWork.has(id)) chips.push({ id: `${id}/pull`, label: 'pulling its image', state: 'late' })
  const kept = world.runtime.containersOf(podUid)
  const removed = isRunning ? world.runsOf(podUid).filter((run) => !kept.includes(run)) : []
  const earlier = removed
    .map(drawEndedRun)
    .map((chip) => (removed.length > MAX_NAMED_RUNS ? { ...chip, label: '×' } : chip))
  const pod = world.podOf(podUid)
  return {
    id,
    title: `sandbox of ${pod ? nameOf(pod) : podName}`,
    note: isRunning ? ip : 'stopped',
    look: 'plain',
    state: isRunning ? undefined : 'off',
    chips,
    boxes: earlier.length > 0 ? [{ title: 'earlier runs', chips: earlier }] : [],
    json: { now: { id, podUid, ip, isRunning, containers: containers.map(({ image, startedAtMs, ...rest }) => rest) } },
  }
}

function drawContainer({ runtime }: KubeletWorld, container: SceneContainer): Chip {
  const { id, name, state } = container
  if (state === 'exited') return { ...drawEndedRun(container), label: name, note: `exit ${container.exitCode}` }
  const chip = { id, label: name, note: state }
  if (state === 'created') return { ...chip, state: 'waiting' }
  if (runtime.slowWork.has(id)) return { ...chip, note: 'stopping', state: 'leaving' }
  return { ...chip, state: keepsCrashing(container) ? 'failing' : 'ready' }
}

function drawEndedRun({ id, exitCode }: SceneContainer): Chip {
  return { id, label: `exit ${exitCode}`, state: exitCode === 0 ? 'done' : 'failing' }
}

/** Such a container serves nobody, so it is not green in the second for which it runs. */
function keepsCrashing({ image }: SceneContainer): boolean {
  return image === 'crashing'
}

function drawNode(world: KubeletWorld): Box {
  const node = world.get<Node>(resources.nodes, world.machine.name)
  const box: Box = { id: 'Node', title: `Node ${world.machine.name}`, look: 'plain' }
  if (!node) return { ...box, note: 'does not exist', state: 'off' }
  const ready = readyOf(node)
  const chip: Chip = { id: 'node', label: 'Ready', note: ready, state: ready === 'True' ? 'ready' : 'failing' }
  return { ...box, chips: [chip], json: { now: node } }
}

function drawLease(world: KubeletWorld): Box {
  const lease = world.get<Lease>(resources.leases, `kube-node-lease/${world.machine.name}`)
  const ageMs = world.clock.now() - Date.parse(String(lease?.spec?.renewTime))
  const seconds = Math.floor((Number.isNaN(ageMs) ? world.elapsedMs : ageMs) / 1000)
  return {
    id: 'Lease',
    title: 'Lease',
    note: lease ? `renewed ${seconds} s ago` : `no heartbeat for ${seconds} s`,
    look: 'plain',
    share: Math.min(1, seconds / MAX_SILENCE_SECONDS),
    json: { now: lease ?? null },
  }
}
