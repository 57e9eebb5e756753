/**
 * The scheduler's picture: pods, and the nodes that they are on.
 *
 * A lesson can also show the `room` on the nodes, the count of `lists`, the `messages`, and what the scheduler was
 * `told`.
 */
import { type Box, type Chip, messagesPanel, type Panel, type Picture } from '#course/lessons/picture.ts'
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { allocatableOf, requestedBy } from '#scheduler/given/small/amounts.ts'
import type { SchedulerWorld } from '../../tests/small-world.ts'

/** A scheduler that lists once a second sends about so many lists in the scene. */
const LISTS_OF_FULL_BAR = 130

export function draw(world: SchedulerWorld, shows: readonly string[]): Picture {
  const showsRoom = shows.includes('room')
  const panels: Panel[] = [{ title: 'What is true', boxes: drawObjects(world, showsRoom, world.misplacedUid) }]
  if (shows.includes('messages')) panels.push(messagesPanel(world.judge.messages.current()))
  if (shows.includes('told')) {
    panels.push({ title: 'What your scheduler has been told', boxes: drawObjects(world.told, showsRoom) })
  }
  if (shows.includes('lists')) panels.push({ title: 'What the API server has sent you', boxes: drawLists(world) })
  return panels
}

/** @param wrongUid the pod whose binding has broken a rule */
function drawObjects(objects: Pick<SchedulerWorld, 'list'>, showsRoom: boolean, wrongUid?: string): Box[] {
  const pods = objects.list<Pod>(resources.pods)
  const chipsOf = (some: Stored<Pod>[]) => some.map((pod) => drawPod(pod, pod.metadata.uid === wrongUid))
  const nodes = objects.list<Node>(resources.nodes).map((node): Box => {
    const own = pods.filter(({ spec }) => spec?.nodeName === node.metadata.name)
    const isWrong = own.some(({ metadata }) => metadata.uid === wrongUid)
    const room = showsRoom ? roomOf(node, own) : undefined
    const labels = Object.entries(node.metadata.labels ?? {}).map((label) => label.join('='))
    const words = [!isReady(node) && 'not ready', node.spec?.unschedulable && 'cordoned', ...labels, room?.text]
    return {
      title: node.metadata.name,
      note: words.filter(Boolean).join(' · '),
      look: 'node',
      state: isWrong ? 'wrong' : isReady(node) ? undefined : 'off',
      share: room?.share,
      chips: chipsOf(own),
    }
  })
  return [{ title: 'waiting pods', chips: chipsOf(pods.filter(({ spec }) => !spec?.nodeName)) }, ...nodes]
}

function drawPod({ metadata, spec, status }: Stored<Pod>, isWrong: boolean): Chip {
  const chip = { id: metadata.uid, label: metadata.name }
  const wishes = Object.entries(spec?.nodeSelector ?? {}).map((label) => label.join('='))
  const note = spec?.schedulerName === 'default-scheduler' ? wishes.join(' ') : spec?.schedulerName
  if (isWrong) return { ...chip, note, state: 'wrong' }
  if (hasEnded({ status })) return { ...chip, note: status?.phase, state: 'done' }
  if (metadata.deletionTimestamp) return { ...chip, note: 'being deleted', state: 'leaving' }
  return { ...chip, note, state: spec?.nodeName ? 'ready' : 'waiting' }
}

/** Of processors, memory and places for pods, the one that is fullest. */
function roomOf(node: Node, pods: readonly Pod[]): { readonly text: string; readonly share: number } {
  const needed = requestedBy(pods.filter((pod) => !hasEnded(pod)))
  const available = allocatableOf(node)
  const measure = (name: keyof typeof needed, unit: number, words: string) => ({
    text: `${needed[name] / unit} of ${available[name] / unit} ${words}`,
    share: needed[name] / available[name],
  })
  const measures = [
    measure('cpuMillicores', 1_000, available.cpuMillicores === 1_000 ? 'processor' : 'processors'),
    measure('memoryBytes', 2 ** 30, 'GiB'),
    measure('pods', 1, 'pods'),
  ]
  return measures.reduce((fullest, each) => (each.share > fullest.share ? each : fullest))
}

function drawLists({ requests }: SchedulerWorld): Box[] {
  const count = (wanted: string) => requests.filter(({ verb }) => verb === wanted).length
  return [
    { title: 'whole lists', note: String(count('list')), look: 'brain', share: count('list') / LISTS_OF_FULL_BAR },
    { title: 'watches', note: String(count('watch')), look: 'brain' },
  ]
}

function isReady({ status }: Node): boolean {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True'
}

function hasEnded({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed'
}
