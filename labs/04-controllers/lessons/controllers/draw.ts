/**
 * The controllers' picture: the ReplicaSets of a scene with their pods, and its Services with their slices.
 *
 * A lesson can also show the `status` of ReplicaSets, the `nodes` with their heartbeats, the `messages`, and what the
 * controllers were `told`.
 */
import { type Box, type Chip, messagesPanel, type Panel, type Picture } from '#course/lessons/picture.ts'
import type { EndpointSlice, Lease, Node, Pod, ReplicaSet, Service, Stored } from '#kit/api/objects.ts'
import { controllerOf } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isActive, isReady, readyOf } from '../../tests/small/checks.ts'
import type { ControllersWorld } from '../../tests/small/world.ts'

/** The objects as they are, or as the controllers have been told. */
interface View {
  readonly objects: Pick<ControllersWorld, 'list'>
  readonly world: ControllersWorld
  readonly isTrue: boolean
  readonly shows: readonly string[]
}

const MAX_MESSAGES = 3
const SILENCE_OF_FULL_BAR_S = 40
/** The age of a heartbeat is shown in such steps, so that a long scene has few frames. */
const SILENCE_STEP_S = 5

export function draw(world: ControllersWorld, shows: readonly string[]): Picture {
  const truth: View = { objects: world, world, isTrue: true, shows }
  const panels: Panel[] = [{ title: 'What is true', boxes: drawObjects(truth) }]
  if (shows.includes('messages')) panels.push(drawMessages(world))
  if (shows.includes('told')) {
    const boxes = drawObjects({ ...truth, objects: world.told, isTrue: false })
    panels.push({ title: 'What your controllers have been told', boxes })
  }
  return panels
}

function drawObjects(view: View): Box[] {
  const pods = view.objects.list<Pod>(resources.pods)
  if (view.shows.includes('nodes')) {
    return view.objects.list<Node>(resources.nodes).map((node) => drawNode(view, node, pods))
  }
  const single = pods.filter((pod) => controllerOf(pod)?.kind !== 'ReplicaSet')
  const singleRow = single.length > 0 ? [{ title: 'pods', chips: single.map((pod) => drawPod(view, pod)) }] : []
  return [...drawReplicaSets(view, pods), ...singleRow, ...drawServices(view)]
}

function drawReplicaSets(view: View, pods: readonly Stored<Pod>[]): Box[] {
  const sets = view.objects.list<ReplicaSet>(resources.replicaSets)
  const ownedBy = (uid: string) => pods.filter((pod) => controllerOf(pod)?.uid === uid)
  const boxes = sets.map(({ metadata, spec, status }): Box => {
    const own = ownedBy(metadata.uid)
    const statusLines = [
      `status.replicas: ${status?.replicas ?? 0}`,
      `status.readyReplicas: ${status?.readyReplicas ?? 0}`,
    ]
    return {
      title: `ReplicaSet ${nameOf(metadata)}`,
      note: `wants ${spec?.replicas}, has ${own.filter(isActive).length}`,
      look: 'brain',
      code: view.shows.includes('status') ? statusLines : undefined,
      chips: own.map((pod) => drawPod(view, pod)),
    }
  })
  const missing = missingOwners(view, pods, 'ReplicaSet', sets).map(([uid, box]) => ({
    ...box,
    chips: ownedBy(uid).map((pod) => drawPod(view, pod)),
  }))
  return [...boxes, ...missing]
}

function drawServices(view: View): Box[] {
  const services = view.objects.list<Service>(resources.services)
  const slices = view.objects.list<EndpointSlice>(resources.endpointSlices)
  const ownedBy = (uid: string | undefined) => slices.filter((slice) => controllerOf(slice)?.uid === uid).map(drawSlice)
  const boxes = services.map(({ metadata, spec }): Box => {
    const own = ownedBy(metadata.uid)
    return {
      title: `Service ${nameOf(metadata)}`,
      note: spec?.selector ? `selects ${labelsText(spec.selector)}` : 'no selector',
      look: 'brain',
      boxes: own.length > 0 ? own : [{ title: 'no slice' }],
    }
  })
  const missing = missingOwners(view, slices, 'Service', services).map(([uid, box]) => ({
    ...box,
    boxes: ownedBy(uid),
  }))
  return [...boxes, ...missing, ...ownedBy(undefined)]
}

/** The uid and an empty box for each owner that these objects name, and that is not among the `owners`. */
function missingOwners(view: View, objects: readonly Stored<object>[], kind: string, owners: Stored<object>[]) {
  const boxes = new Map<string, Box>()
  for (const owner of objects.map(controllerOf)) {
    if (owner?.kind !== kind || owners.some(({ metadata }) => metadata.uid === owner.uid)) continue
    const note = view.isTrue ? 'gone' : 'not in the cache'
    boxes.set(owner.uid, { title: `${kind} ${owner.name}`, note, look: 'plain', state: 'off' })
  }
  return [...boxes]
}

function drawSlice({ metadata, endpoints }: Stored<EndpointSlice>): Box {
  const chips = (endpoints ?? []).map(({ addresses, conditions }, at): Chip => {
    const chip = { id: `${metadata.uid}-${at}`, label: String(addresses?.[0] ?? 'no address') }
    return conditions?.ready === false ? { ...chip, note: 'not ready', state: 'failing' } : { ...chip, state: 'ready' }
  })
  return { title: `slice ${metadata.name}`, look: 'plain', chips }
}

function drawNode(view: View, node: Stored<Node>, pods: readonly Stored<Pod>[]): Box {
  const { name, uid } = node.metadata
  const isOff = view.isTrue && !view.world.kubelets.isAlive(name)
  const seconds = silenceSeconds(view, name)
  const age = seconds === 0 ? 'just now' : `${seconds} s ago`
  const heartbeat: Box =
    seconds === undefined
      ? { title: 'no heartbeat yet' }
      : { title: 'last heartbeat', note: age, look: 'plain', share: Math.min(1, seconds / SILENCE_OF_FULL_BAR_S) }
  return {
    title: name,
    note: `${isOff ? 'no power · ' : ''}Ready: ${readyOf(node)}`,
    look: 'node',
    state: isWrong(view, uid) ? 'wrong' : isOff ? 'off' : undefined,
    chips: pods.filter(({ spec }) => spec?.nodeName === name).map((pod) => drawPod(view, pod)),
    boxes: [heartbeat],
  }
}

/** The controllers know only the time in the Lease, which comes from the clock of the node. */
function silenceSeconds({ objects, world, isTrue }: View, node: string): number | undefined {
  const renewTime = objects.list<Lease>(resources.leases).find(({ metadata }) => metadata.name === node)
    ?.spec?.renewTime
  if (!renewTime) return undefined
  const ms = isTrue ? world.kubelets.silenceMs(node) : world.clock.now() - Date.parse(renewTime)
  return Math.floor(ms / 1000 / SILENCE_STEP_S) * SILENCE_STEP_S
}

function drawPod(view: View, pod: Stored<Pod>): Chip {
  const { metadata, status } = pod
  // A Service finds a pod by its labels, and needs its address.
  const facts = controllerOf(pod) ? [] : [labelsText(metadata.labels), status?.podIP]
  const chip = (state: Chip['state'], word?: string): Chip => ({
    id: metadata.uid,
    label: nameOf(metadata),
    note: [...facts, word].filter(Boolean).join(' · ') || undefined,
    state: isWrong(view, metadata.uid) ? 'wrong' : state,
  })
  if (metadata.deletionTimestamp) return chip('leaving', 'being deleted')
  if (!isActive(pod)) return chip('done', status?.phase)
  if (status?.phase !== 'Running') return chip('waiting')
  return isReady(pod) ? chip('ready') : chip('failing', 'not ready')
}

/** Late events pile up, so only the oldest are shown. */
function drawMessages({ judge }: ControllersWorld): Panel {
  const messages = judge.messages.current()
  const panel = messagesPanel(messages.slice(0, MAX_MESSAGES))
  if (messages.length <= MAX_MESSAGES) return panel
  return { ...panel, boxes: [...panel.boxes, { title: `and ${messages.length - MAX_MESSAGES} more` }] }
}

function isWrong({ world, isTrue }: View, uid: string): boolean {
  return isTrue && world.wrongUids.has(uid)
}

/** The namespace is named only if it is not the usual one. */
function nameOf({ namespace, name }: Stored<object>['metadata']): string {
  return namespace === 'default' ? name : `${namespace}/${name}`
}

function labelsText(labels: Readonly<Record<string, string>> = {}): string {
  return Object.entries(labels)
    .map((label) => label.join('='))
    .join(' ')
}
