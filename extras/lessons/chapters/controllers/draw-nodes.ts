/** The nodes with their pods. A bar fills up while a node is silent. */

import type { Lease, Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isActive, isReady, readyOf } from '../../../../labs/04-controllers/tests/small/checks.ts'
import type { Box } from '../../engine/picture.ts'
import { jsonFinder } from '../../engine/picture-parts.ts'
import { drawPods, type View } from './view.ts'

const SILENCE_OF_FULL_BAR_S = 40
/** The age of a heartbeat is shown in such steps, so that a long scene has few frames. */
const SILENCE_STEP_S = 5
const HOUR_MS = 3_600_000

export function drawNodes(view: View): Box[] {
  const pods = view.objects.list<Pod>(resources.pods)
  const podsOn = (name: string | undefined) => pods.filter(({ spec }) => spec?.nodeName === name)
  const nodes = view.objects.list<Node>(resources.nodes).map((node) => drawNode(view, node, podsOn(node.metadata.name)))
  const waiting = podsOn(undefined)
  return [
    { isRow: true, boxes: nodes },
    ...(waiting.length > 0 ? [{ title: 'waiting pods', chips: drawPods(view, waiting) }] : []),
  ]
}

function drawNode(view: View, node: Stored<Node>, pods: readonly Stored<Pod>[]): Box {
  const { name } = node.metadata
  const isOff = view.isTrue && !view.world.kubelets.isAlive(name)
  const caption = view.blames ? complaintAbout(node, pods, isOff) : undefined
  return {
    id: view.isTrue ? node.metadata.uid : undefined,
    title: name,
    note: `${isOff ? 'no power · ' : ''}Ready: ${readyOf(node)}`,
    look: 'node',
    state: caption ? 'wrong' : isOff ? 'off' : undefined,
    caption,
    chips: drawPods(view, pods),
    boxes: drawHeartbeat(view, name),
    json: jsonFinder(view.world, resources.nodes)(node),
  }
}

function complaintAbout(node: Node, pods: readonly Pod[], isOff: boolean): string | undefined {
  if (!isOff) return isReady(node) ? undefined : 'It is alive, and was given up.'
  if (isReady(node)) return 'It is dead, and counts as ready.'
  return pods.some(isActive) ? 'It is dead, and its pods still count.' : undefined
}

/** The controllers know only the time in the Lease, which comes from the clock of the node. */
function drawHeartbeat({ objects, world, isTrue }: View, node: string): Box[] {
  const lease = objects.list<Lease>(resources.leases).find(({ metadata }) => metadata.name === node)
  if (!lease?.spec?.renewTime) return [{ title: 'no heartbeat yet' }]
  const claimedMs = world.clock.now() - Date.parse(lease.spec.renewTime)
  const ms = isTrue ? world.kubelets.silenceMs(node) : claimedMs
  const seconds = Math.floor(ms / 1000 / SILENCE_STEP_S) * SILENCE_STEP_S
  const hoursBehind = Math.round((claimedMs - ms) / HOUR_MS)
  const heartbeat: Box = {
    title: 'last heartbeat',
    note: seconds === 0 ? 'just now' : `${seconds} s ago`,
    look: 'plain',
    share: Math.min(1, Math.max(0, seconds / SILENCE_OF_FULL_BAR_S)),
    json: jsonFinder(world, resources.leases)(lease),
  }
  if (hoursBehind === 0) return [heartbeat]
  return [heartbeat, { title: `clock: ${Math.abs(hoursBehind)} h ${hoursBehind > 0 ? 'behind' : 'ahead'}` }]
}
