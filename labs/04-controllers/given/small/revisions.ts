/**
 * The revisions of a Deployment, for `kubectl rollout history` and `undo`. Each of its ReplicaSets has a number in an
 * annotation, and that of the present template has the highest. kubectl does the rest: an undo copies an old template back.
 */
import type { Deployment, ReplicaSet, Stored } from '#kit/api/objects.ts'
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
  for (const set of unnumbered) await annotate(client, resources.replicaSets, set, { [REVISION]: String(++highest) })

  const revision = { [REVISION]: String(Math.max(revisionOf(current), highest + 1)) }
  const cause = deployment.metadata.annotations?.[CHANGE_CAUSE]
  await annotate(client, resources.replicaSets, current, { ...revision, ...(cause && { [CHANGE_CAUSE]: cause }) })
  await annotate(client, resources.deployments, deployment, revision)
}

function revisionOf({ metadata }: ReplicaSet): number {
  return Number(metadata?.annotations?.[REVISION]) || 0
}

/** The version is a precondition, so a cache that lags cannot give out a wrong number. */
async function annotate(
  client: ApiClient,
  resource: Resource,
  { metadata }: Stored<object>,
  annotations: Readonly<Record<string, string>>,
): Promise<void> {
  if (Object.entries(annotations).every(([key, value]) => metadata.annotations?.[key] === value)) return
  const { namespace, name, resourceVersion } = metadata
  const patch = { metadata: { resourceVersion, annotations } }
  await unlessMissing(client.patch(resource, { namespace, name }, 'application/merge-patch+json', patch))
}
