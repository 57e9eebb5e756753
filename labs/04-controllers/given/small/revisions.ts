/**
 * The revisions of a Deployment, for `kubectl rollout history` and `undo`. Each of its ReplicaSets has a number in an
 * annotation, and that of the present template has the highest. kubectl does the rest: an undo copies an old template back.
 */
import { hasFields } from '#kit/api/has-fields.ts'
import type { Deployment, ObjectMeta, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'

const REVISION = 'deployment.kubernetes.io/revision'
const CHANGE_CAUSE = 'kubernetes.io/change-cause'

/** Whether the ReplicaSet has the Deployment's template. A label that only tells its pods from others does not count. */
export function hasTemplateOf({ spec: set }: ReplicaSet, { spec }: Deployment): boolean {
  const wanted = spec?.template.metadata
  const { labels = {}, annotations } = set?.template?.metadata ?? {}
  const isAdded = (key: string) => !wanted?.labels?.[key] && set?.selector?.matchLabels?.[key] !== undefined
  const ownLabels = Object.fromEntries(Object.entries(labels).filter(([key]) => !isAdded(key)))
  return isSameJson(
    [set?.template?.spec, ownLabels, annotations ?? {}],
    [spec?.template.spec, wanted?.labels ?? {}, wanted?.annotations ?? {}],
  )
}

export async function numberRevisions(
  client: ApiClient,
  deployment: Stored<Deployment>,
  current: Stored<ReplicaSet>,
  old: readonly Stored<ReplicaSet>[],
): Promise<void> {
  let highest = Math.max(0, ...old.map(revisionOf))
  // These were replaced before they got a number.
  const unnumbered = old.filter((set) => revisionOf(set) === 0)
  unnumbered.sort((a, b) => Date.parse(a.metadata.creationTimestamp) - Date.parse(b.metadata.creationTimestamp))
  for (const set of unnumbered) await annotateSet(client, set, { [REVISION]: String(++highest) })

  const revision = { [REVISION]: String(Math.max(revisionOf(current), highest + 1)) }
  const cause = deployment.metadata.annotations?.[CHANGE_CAUSE]
  await annotateSet(client, current, { ...revision, ...(cause && { [CHANGE_CAUSE]: cause }) })
  await addMetadata(client, resources.deployments, deployment, { annotations: revision })
}

function revisionOf({ metadata }: ReplicaSet): number {
  return Number(metadata?.annotations?.[REVISION]) || 0
}

/** kubectl finds the ReplicaSets of a Deployment by its selector. So they need the labels of their pods, too. */
function annotateSet(
  client: ApiClient,
  set: Stored<ReplicaSet>,
  annotations: ObjectMeta['annotations'],
): Promise<void> {
  const labels = { ...set.spec?.template?.metadata?.labels, ...set.metadata.labels }
  return addMetadata(client, resources.replicaSets, set, { labels, annotations })
}

/** The version is a precondition, so a cache that lags cannot give out a wrong number. */
async function addMetadata(
  client: ApiClient,
  resource: Resource,
  { metadata }: Stored<object>,
  added: ObjectMeta,
): Promise<void> {
  if (hasFields({ labels: {}, ...metadata }, added)) return
  const { namespace, name, resourceVersion } = metadata
  const patch = { metadata: { resourceVersion, ...added } }
  await unlessMissing(client.patch(resource, { namespace, name }, 'application/merge-patch+json', patch))
}
