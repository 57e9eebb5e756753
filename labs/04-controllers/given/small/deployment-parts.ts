/** What the small Deployment controller knows about a ReplicaSet. These functions only read and fill in fields. */
import type { Deployment, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { referenceTo } from './object-parts.ts'

const HASH_LABEL = 'pod-template-hash'

/**
 * A ReplicaSet for the present template of the Deployment, which is its owner. It wants 0 pods.
 * Its name ends with a hash of the template, so the API server refuses a second one for the same template.
 */
export function replicaSetFor(deployment: Stored<Deployment>): ReplicaSet {
  const { namespace, name } = deployment.metadata
  const { selector, template } = deployment.spec ?? {}
  const hash = { [HASH_LABEL]: hashOf(template) }
  const labels = { ...template?.metadata?.labels, ...hash }
  const ownerReferences = [referenceTo(resources.deployments, deployment)]
  return {
    metadata: { namespace, name: `${name}-${hash[HASH_LABEL]}`, labels, ownerReferences },
    spec: {
      replicas: 0,
      selector: { ...selector, matchLabels: { ...selector?.matchLabels, ...hash } },
      template: { ...template, metadata: { ...template?.metadata, labels } },
    },
  }
}

/** Whether `replicaSetFor` has made this ReplicaSet of the template that the Deployment has now. */
export function isCurrent(set: ReplicaSet, deployment: Deployment): boolean {
  return set.metadata?.labels?.[HASH_LABEL] === hashOf(deployment.spec?.template)
}

/** How many ready pods the ReplicaSet has and will keep. Just after a scale-down, its status still counts more. */
export function readyOf({ spec, status }: ReplicaSet): number {
  return Math.min(status?.readyReplicas ?? 0, spec?.replicas ?? 0)
}

/** FNV-1a of the JSON text, whatever the order of the fields is. */
function hashOf(template: unknown = {}): string {
  const text = JSON.stringify(template, (_, value: unknown) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
    return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
  })
  let hash = 0x811c9dc5
  for (const character of text) hash = Math.imul(hash ^ character.codePointAt(0)!, 0x01000193) >>> 0
  return hash.toString(16)
}
