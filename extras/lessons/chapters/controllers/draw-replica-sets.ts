/** A ReplicaSet is as wide as the pods that it wants. So a missing pod leaves a gap, and one too many hangs over. */

import { controllerOf, objectKey, type Pod, type ReplicaSet, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isActive, isReady, whyWrongStatus } from '../../../../labs/04-controllers/tests/small/checks.ts'
import type { Box, Chip } from '../../engine/picture.ts'
import { jsonFinder } from '../../engine/picture-parts.ts'
import { drawPods, nameOf, type View } from './view.ts'

/** With a larger surplus, the pods that are too many get a box of their own. */
const MAX_HANGING_PODS = 3

export function drawReplicaSets(view: View): Box[] {
  const sets = view.objects.list<ReplicaSet>(resources.replicaSets)
  const pods = view.objects.list<Pod>(resources.pods)
  const ownerOf = (pod: Pod) => (controllerOf(pod)?.kind === 'ReplicaSet' ? controllerOf(pod) : undefined)
  const ownedBy = (uid: string | undefined) => pods.filter((pod) => ownerOf(pod)?.uid === uid)
  const missing = new Map(pods.flatMap((pod) => ownerOf(pod) ?? []).map(({ uid, name }) => [uid, name]))
  for (const { metadata } of sets) missing.delete(metadata.uid)
  const others = ownedBy(undefined)
  return [
    ...sets.flatMap((set) => drawReplicaSet(view, set, ownedBy(set.metadata.uid))),
    ...[...missing].map(([uid, name]) => drawMissingOwner(view, name, ownedBy(uid))),
    ...(others.length > 0 ? [{ title: 'other pods', chips: drawPods(view, others) }] : []),
  ]
}

function drawReplicaSet(view: View, set: Stored<ReplicaSet>, pods: readonly Stored<Pod>[]): Box[] {
  const wanted = set.spec?.replicas ?? 1
  const { problem } = view.world.judge
  // The pods that hang over are those that should go: a wrongly created one, and then those that are not ready.
  const rankOf = (pod: Stored<Pod>) => (pod.metadata.uid === problem?.about?.id ? 2 : isReady(pod) ? 0 : 1)
  const active = pods.filter(isActive).sort((a, b) => rankOf(a) - rankOf(b))
  const inactive = pods.filter((pod) => !isActive(pod))
  const surplus = active.length - wanted
  const chips = drawPods(view, active).map(
    (chip, at): Chip => (view.blames && at >= wanted ? { ...chip, state: 'wrong' } : chip),
  )
  const piledUp = surplus > MAX_HANGING_PODS ? chips.splice(wanted) : []
  const isWrong = view.blames && surplus !== 0
  const boxes: Box[] = [
    {
      id: view.isTrue ? set.metadata.uid : undefined,
      title: `ReplicaSet ${nameOf(set)}`,
      note: `wants ${wanted}, has ${active.length}`,
      look: 'plain',
      state: isWrong ? 'wrong' : undefined,
      caption: isWrong ? `${Math.abs(surplus)} too ${surplus > 0 ? 'many' : 'few'}` : undefined,
      // The title would not fit over a single pod.
      capacity: wanted > 1 ? wanted : undefined,
      chips: chips.map((chip) => ({ ...chip, size: 1 })),
      json: jsonFinder(view.world, resources.replicaSets)(set),
    },
  ]
  // No pod was created wrongly, so the surplus comes from a change of the ReplicaSet.
  const isScaledDown = surplus > 0 && !problem?.caller && (set.metadata.generation ?? 1) > 1
  if (isWrong && isScaledDown) {
    boxes.push({ state: 'wrong', caption: `It was scaled down to ${wanted}, and the surplus is not deleted.` })
  }
  if (view.shows.includes('status')) boxes.push(drawStatus(view, set))
  if (piledUp.length > 0) boxes.push({ title: 'too many', chips: piledUp })
  if (inactive.length > 0) boxes.push({ title: 'not active', chips: drawPods(view, inactive) })
  return boxes
}

function drawStatus({ world, blames, isTrue }: View, set: Stored<ReplicaSet>): Box {
  const { replicas = 0, readyReplicas = 0 } = set.status ?? {}
  const isWrong = blames && whyWrongStatus(world, objectKey(set)) !== undefined
  return {
    id: isTrue ? `${set.metadata.uid}/status` : undefined,
    look: 'plain',
    state: isWrong ? 'wrong' : undefined,
    code: [`status: { replicas: ${replicas}, readyReplicas: ${readyReplicas} }`],
    caption: isWrong ? 'The status does not match the pods.' : undefined,
  }
}

function drawMissingOwner(view: View, name: string, pods: readonly Stored<Pod>[]): Box {
  const isWrong = view.blames && pods.some(isActive)
  return {
    title: `ReplicaSet ${name}`,
    note: view.isTrue ? 'deleted' : 'not in the cache',
    look: 'plain',
    state: isWrong ? 'wrong' : 'off',
    caption: isWrong ? 'Its pods still run, and nobody wants them.' : undefined,
    // A pod that nobody wants is never green.
    chips: drawPods(view, pods).map((chip) =>
      chip.state === 'ready' ? { ...chip, note: 'no owner', state: isWrong ? 'wrong' : 'failing' } : chip,
    ),
  }
}
