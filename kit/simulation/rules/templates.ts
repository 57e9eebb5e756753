/**
 * Whether a pod was made from a template.
 *
 * A pod is no exact copy: its controller, admission, the scheduler and users add to it, and no list of their additions
 * is complete. So the pod must only contain the template. What a template has lost shows in the copy that the
 * controller keeps in a ReplicaSet or a ControllerRevision.
 */
import {
  type ControllerRevision,
  controllerOf,
  type Pod,
  type PodTemplateSpec,
  type ReplicaSet,
} from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { History } from './history.ts'

/** The labels with which controllers tell their templates apart. */
const TEMPLATE_HASH = 'pod-template-hash'
const REVISION_HASH = 'controller-revision-hash'

export function isMadeFrom(pod: Pod, template: PodTemplateSpec | undefined, history: History): boolean {
  const source = sourceOf(pod, history)
  if (source && !isSameTemplate(source, template)) return false
  // Somebody may have changed the pod since its creation, and no controller replaces it for that.
  const created = history.firstVersionOf<Pod>(pod.metadata?.uid) ?? pod
  return template !== undefined && contains(created, withoutOverruledFields(template, pod))
}

/** @param copy the template in a ReplicaSet or a ControllerRevision */
export function isSameTemplate(copy: PodTemplateSpec | undefined, template: PodTemplateSpec | undefined): boolean {
  const comparable = ({ metadata, spec }: PodTemplateSpec = {}) => {
    const { [TEMPLATE_HASH]: _hash, ...labels } = metadata?.labels ?? {}
    return { labels, annotations: metadata?.annotations ?? {}, spec }
  }
  return isSameJson(comparable(copy), comparable(template))
}

/** The template that the pod's controller has kept for it. */
function sourceOf(pod: Pod, history: History): PodTemplateSpec | undefined {
  const owner = controllerOf(pod)
  if (!owner) return undefined
  if (owner.kind === 'ReplicaSet') return history.get<ReplicaSet>(owner.uid)?.spec?.template
  // The label of a StatefulSet's pod has the revision's whole name, and that of a DaemonSet's pod only its hash.
  const hash = pod.metadata?.labels?.[REVISION_HASH]
  const revision = [...history.ofKind('ControllerRevision').values()].find(
    (each) => controllerOf(each)?.uid === owner.uid && [hash, `${owner.name}-${hash}`].includes(each.metadata.name),
  ) as ControllerRevision | undefined
  return (revision?.data as { spec?: { template?: PodTemplateSpec } } | undefined)?.spec?.template
}

/** A DaemonSet and a StatefulSet replace some fields of their templates in each pod. */
function withoutOverruledFields({ metadata, spec }: PodTemplateSpec, pod: Pod): object {
  const overruled: Readonly<Record<string, readonly string[]>> = {
    DaemonSet: ['affinity', 'tolerations'],
    StatefulSet: ['hostname', 'subdomain', 'volumes'],
  }
  const left = overruled[controllerOf(pod)?.kind ?? ''] ?? []
  return {
    metadata: { labels: metadata?.labels, annotations: metadata?.annotations },
    spec: Object.fromEntries(Object.entries(spec ?? {}).filter(([field]) => !left.includes(field))),
  }
}

/** Objects may have more fields, and lists may have more items. An empty value in the part demands nothing. */
function contains(whole: unknown, part: unknown): boolean {
  if (part === undefined || part === null || part === '') return true
  if (Array.isArray(part))
    return part.every((item) => Array.isArray(whole) && whole.some((each) => contains(each, item)))
  if (typeof part !== 'object') return whole === part
  return Object.entries(part).every(([field, value]) => contains((whole as Record<string, unknown>)?.[field], value))
}
