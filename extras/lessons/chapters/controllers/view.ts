/** What the parts of the controllers' picture share: whose objects are drawn, and how a pod looks. */

import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isActive, isReady } from '../../../../labs/04-controllers/tests/small/checks.ts'
import type { ControllersWorld } from '../../../../labs/04-controllers/tests/small/world.ts'
import type { Chip } from '../../engine/picture.ts'
import { jsonFinder } from '../../engine/picture-parts.ts'

/** The objects as they are, or as the controllers have been told. */
export interface View {
  readonly objects: Pick<ControllersWorld, 'list'>
  readonly world: ControllersWorld
  readonly isTrue: boolean
  /** The scene has failed, and this view shows what is true. Only then is anything drawn as wrong. */
  readonly blames: boolean
  readonly shows: readonly string[]
}

export function drawPods(view: View, pods: readonly Stored<Pod>[]): Chip[] {
  const jsonOf = jsonFinder(view.world, resources.pods)
  return pods.map((pod) => {
    const isWrong = view.blames && view.world.judge.problem?.about?.id === pod.metadata.uid
    const chip = { id: pod.metadata.uid, label: nameOf(pod), ...lookOfPod(view, pod), json: jsonOf(pod) }
    return isWrong ? { ...chip, state: 'wrong' } : chip
  })
}

function lookOfPod({ world, isTrue }: View, pod: Stored<Pod>): Pick<Chip, 'state' | 'note'> {
  const { metadata, spec, status } = pod
  if (metadata.deletionTimestamp) return { state: 'leaving', note: 'being deleted' }
  if (!isActive(pod)) return { state: 'done', note: status?.phase }
  if (status?.phase !== 'Running') return { state: 'waiting' }
  if (!isReady(pod)) return { state: 'failing', note: 'not ready' }
  const isDead = isTrue && !world.kubelets.isAlive(spec!.nodeName!)
  return isDead ? { state: 'failing', note: 'reported as ready' } : { state: 'ready' }
}

/** The namespace is named only if it is not the usual one. */
export function nameOf({ metadata: { namespace, name } }: Stored<object>): string {
  return namespace === 'default' ? name : `${namespace}/${name}`
}

export function labelsText(labels: Readonly<Record<string, string>> = {}): string {
  return Object.entries(labels)
    .map((label) => label.join('='))
    .join(' ')
}
