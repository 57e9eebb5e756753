/**
 * The kubelet's picture: the pods as the API server has them, beside the sandboxes and containers on the machine.
 *
 * A lesson can also show the `containers` in the status of a pod, the `node`, and its `lease`.
 */
import type { Box, Chip, Picture } from '#course/lessons/picture.ts'
import type { Lease, Node, Pod, PodStatus, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { readyOf } from '../../tests/small/checks.ts'
import type { SceneContainer, SceneSandbox } from '../../tests/small/runtime.ts'
import type { KubeletWorld } from '../../tests/small/world.ts'

type ContainerStatus = NonNullable<PodStatus['containerStatuses']>[number]

export function draw(world: KubeletWorld, shows: readonly string[]): Picture {
  const pods = world.list<Pod>(resources.pods)
  const objects = [
    ...(shows.includes('node') ? [drawNode(world)] : []),
    ...(shows.includes('lease') ? [drawLease(world)] : []),
    ...pods.map((pod) => drawPod(world, pod, shows.includes('containers'))),
  ]
  const kubelet: Chip = world.isKubeletUp
    ? { id: 'kubelet', label: 'your kubelet', state: 'ready' }
    : { id: 'kubelet', label: 'your kubelet', note: 'down', state: 'failing' }
  const sandboxes = world.runtime.sandboxes.map((sandbox) => drawSandbox(world, sandbox))
  const sides: Box[] = [
    { title: 'API server', look: 'brain', boxes: objects },
    { title: 'machine', look: 'node', chips: [kubelet], boxes: sandboxes },
  ]
  return [{ title: 'What is stored, and what really runs', boxes: [{ isRow: true, boxes: sides }] }]
}

function drawPod({ wrongId }: KubeletWorld, pod: Stored<Pod>, showsContainers: boolean): Box {
  const { name, uid } = pod.metadata
  const containers = showsContainers ? (pod.status?.containerStatuses ?? []) : []
  return {
    title: `pod ${name}`,
    note: pod.status?.podIP,
    look: 'plain',
    state: uid === wrongId ? 'wrong' : undefined,
    chips: [...drawPhase(pod), ...containers.map((status) => drawRestarts(uid, status))],
    boxes: containers.flatMap(({ state }) => (state?.waiting ? [{ title: state.waiting.reason }] : [])),
  }
}

function drawPhase(pod: Stored<Pod>): Chip[] {
  const phase = pod.status?.phase ?? 'Pending'
  const chip = { id: pod.metadata.uid, label: phase }
  if (pod.metadata.deletionTimestamp) return [{ ...chip, label: 'being deleted', state: 'leaving' }]
  if (phase === 'Pending') return [{ ...chip, state: 'waiting' }]
  if (phase !== 'Running') return [{ ...chip, state: 'done' }]
  if (readyOf(pod) === 'True') return [{ ...chip, note: 'ready', state: 'ready' }]
  return [chip, { id: `${chip.id}/ready`, label: 'not ready', state: 'failing' }]
}

function drawRestarts(podUid: string, { name, restartCount }: ContainerStatus): Chip {
  return { id: `${podUid}/${name}`, label: `${restartCount} ${restartCount === 1 ? 'restart' : 'restarts'}` }
}

function drawSandbox(world: KubeletWorld, { id, podName, ip, isRunning, containers }: SceneSandbox): Box {
  const hasOneName = containers.every(({ name }) => name === containers[0]?.name)
  const chips = containers.map((container) => drawContainer(world, container, hasOneName))
  if (world.runtime.slowWork.has(id)) chips.push({ id: `${id}/pull`, label: 'pulling image', state: 'waiting' })
  const state = isRunning ? undefined : 'off'
  return {
    title: `sandbox of ${podName}`,
    note: isRunning ? ip : 'stopped',
    look: 'plain',
    state: id === world.wrongId ? 'wrong' : state,
    chips,
  }
}

function drawContainer({ wrongId, runtime }: KubeletWorld, container: SceneContainer, hasOneName: boolean): Chip {
  const { id, name, restartCount, state, exitCode } = container
  const label = hasOneName && restartCount > 0 ? `run ${restartCount + 1}` : name
  const chip = { id, label, note: state === 'exited' ? `exit ${exitCode}` : state }
  if (id === wrongId) return { ...chip, state: 'wrong' }
  if (state === 'exited') return { ...chip, state: exitCode === 0 ? 'done' : 'failing' }
  if (runtime.slowWork.has(id)) return { ...chip, note: 'stopping', state: 'leaving' }
  return { ...chip, state: state === 'running' ? 'ready' : 'waiting' }
}

function drawNode(world: KubeletWorld): Box {
  const node = world.get<Node>(resources.nodes, world.machine.name)
  if (!node) return { title: 'no Node', look: 'plain', state: 'off' }
  const ready = readyOf(node)
  const chip: Chip = { id: 'node', label: 'Ready', note: ready, state: ready === 'True' ? 'ready' : 'failing' }
  return { title: `Node ${node.metadata.name}`, look: 'plain', chips: [chip] }
}

function drawLease(world: KubeletWorld): Box {
  const lease = world.get<Lease>(resources.leases, `kube-node-lease/${world.machine.name}`)
  if (!lease) return { title: 'no Lease', look: 'plain', state: 'off' }
  const ageSeconds = Math.floor((world.clock.now() - Date.parse(String(lease.spec?.renewTime))) / 1000)
  return { title: 'Lease', note: Number.isNaN(ageSeconds) ? 'no time' : `${ageSeconds} s old`, look: 'plain' }
}
