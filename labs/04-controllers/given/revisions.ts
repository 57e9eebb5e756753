/**
 * The templates that a DaemonSet or StatefulSet has had. A Deployment keeps them in its ReplicaSets; these two keep them in
 * objects of the kind ControllerRevision, for `kubectl rollout undo`. Given.
 *
 * Source: kubernetes `pkg/controller/history/controller_history.go`.
 */
import { isDeepStrictEqual } from 'node:util'
import { claim, claimPatches, controllerReference } from '#controllers/claims.ts'
import { canonicalJson } from '#controllers/deployment/template-hash.ts'
import type { ControllerRevision, LabelSelector, PodTemplateSpec, Stored } from '#kit/api/objects.ts'
import type { Action, AnyObject } from '#kit/contracts/controllers.ts'
import { revisionHash, withNullTime } from './revision-hash.ts'
import { deletion } from './writes.ts'

interface Owner extends AnyObject {
  readonly spec?: {
    readonly selector?: LabelSelector
    readonly template: PodTemplateSpec
    readonly revisionHistoryLimit?: number
  }
  readonly status?: { readonly collisionCount?: number }
}

export interface RevisionStep {
  /** Of the owner's template. */
  readonly name: string
  readonly hash: string
  /** For the status. It grows when the name of a new revision is taken, so that the revision gets another one. */
  readonly collisionCount: number
  /** The earlier revisions of this owner, including those that it adopts now. */
  readonly own: readonly Stored<ControllerRevision>[]
  /** Creates the revision, or makes it the newest again after an undo. */
  readonly actions: readonly Action[]
}

/**
 * @param revisions all of the namespace
 * @param labels of the new revision, besides the labels of the pods
 */
export function currentRevision(
  owner: Stored<Owner>,
  revisions: readonly Stored<ControllerRevision>[],
  labels: (hash: string) => Record<string, string>,
  annotations?: Record<string, string>,
): RevisionStep {
  const template = owner.spec?.template ?? {}
  // kube-apiserver compares the text of this field, and sorts it when somebody patches the object, for instance its labels.
  const data = JSON.parse(canonicalJson({ spec: { template: { ...template, $patch: 'replace' } } }))
  const claims = claim(owner, owner.spec?.selector, revisions)
  const own = claims.claimed
  const adoption = claimPatches('controllerRevisions', owner, claims)
  const newest = Math.max(0, ...own.map(({ revision }) => revision))
  // After an adoption, two revisions can have the same template. Always take the same one, or they would be renumbered
  // in turn.
  const [found] = own
    .filter((revision) => isDeepStrictEqual(templateIn(revision.data), templateIn(data)))
    .sort((a, b) => b.revision - a.revision || (a.metadata.name < b.metadata.name ? -1 : 1))
  let collisionCount = owner.status?.collisionCount ?? 0
  if (found) {
    const object: Stored<ControllerRevision> = { ...found, revision: newest + 1 }
    const actions: Action[] =
      found.revision === newest ? [] : [{ do: 'update', resource: 'controllerRevisions', object }]
    const { name } = found.metadata
    return { name, hash: hashOf(owner, found), collisionCount, own, actions: [...adoption, ...actions] }
  }
  const names = new Set(revisions.map(({ metadata }) => metadata.name))
  const hashFor = (count: number) => revisionHash(template, count || undefined)
  const prefix = `${owner.metadata.name}-`
  while (names.has(prefix + hashFor(collisionCount))) collisionCount++
  const hash = hashFor(collisionCount)
  const object: ControllerRevision = {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: prefix + hash,
      namespace: owner.metadata.namespace,
      labels: { ...template.metadata?.labels, ...labels(hash) },
      ...(annotations && { annotations }),
      ownerReferences: [controllerReference(owner)],
    },
    data,
    revision: newest + 1,
  }
  const creation: Action = { do: 'create', resource: 'controllerRevisions', object }
  return { name: prefix + hash, hash, collisionCount, own, actions: [...adoption, creation] }
}

/** Deletes the oldest revisions that no pod uses, except for the last `revisionHistoryLimit`. */
export function deleteOldRevisions(
  owner: Stored<Owner>,
  revisions: readonly Stored<ControllerRevision>[],
  isUsed: (hash: string) => boolean,
): Action[] {
  const unused = revisions
    .filter((revision) => !isUsed(hashOf(owner, revision)))
    .sort((a, b) => a.revision - b.revision)
  const limit = owner.spec?.revisionHistoryLimit ?? 10
  const surplus = unused.slice(0, Math.max(0, unused.length - limit))
  return surplus.map((revision) => deletion('controllerRevisions', revision))
}

/** The data of a revision is immutable, so an older one keeps its `creationTimestamp: null`. That is no difference. */
function templateIn(data: unknown): PodTemplateSpec {
  return withNullTime((data as Pick<Owner, 'spec'> | undefined)?.spec?.template ?? {})
}

const hashOf = (owner: Stored<Owner>, revision: Stored<ControllerRevision>) =>
  revision.metadata.name.slice(owner.metadata.name.length + 1)
