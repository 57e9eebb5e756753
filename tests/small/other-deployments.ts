/**
 * A Deployment controller of another shape, which the scenes of step 4.20 must accept. It watches nothing, uses no
 * given helper, finds a template by comparing it, and moves one pod in each round, with a patch.
 */
import { hasFields } from '#kit/api/has-fields.ts'
import { controllerOf, type Deployment, type ReplicaSet, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'

type Set = Stored<ReplicaSet>
type Template = NonNullable<Deployment['spec']>['template']

const MERGE = 'application/merge-patch+json'
const wish = (set: Set) => set.spec?.replicas ?? 0
const ready = (set: Set) => Math.min(wish(set), set.status?.readyReplicas ?? 0)
const sum = (sets: Set[], count: (set: Set) => number) => sets.reduce((total, set) => total + count(set), 0)
const checksumOf = (text: string) => [...text].reduce((total, letter) => (total * 31 + letter.charCodeAt(0)) >>> 0, 0)

/** The labels do not count, because another controller may have added one. */
function isSameTemplate(one: Template, other: Template): boolean {
  return (
    isSameJson(one.spec, other.spec) && isSameJson(one.metadata?.annotations ?? {}, other.metadata?.annotations ?? {})
  )
}

export async function runDeployments({ client, clock, log, signal }: Context): Promise<void> {
  function move(set: Set, by: number): Promise<unknown> {
    const patch = { metadata: { resourceVersion: set.metadata.resourceVersion }, spec: { replicas: wish(set) + by } }
    return client.patch(resources.replicaSets, set.metadata, MERGE, patch)
  }

  async function step({ metadata, spec, status }: Stored<Deployment>, sets: Set[]): Promise<unknown> {
    const { namespace, name, uid } = metadata
    const { replicas: wanted = 1, selector, template } = spec!
    const newest = sets.find((set) => isSameTemplate(set.spec!.template!, template))
    if (!newest) {
      // The name depends on the template, so a creation that is sent twice makes only one ReplicaSet.
      const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'Deployment', name, uid, controller: true }]
      return client.create<ReplicaSet>(resources.replicaSets, {
        metadata: { namespace, name: `${name}-${checksumOf(uid + JSON.stringify(template))}`, ownerReferences },
        spec: { replicas: 0, selector, template },
      })
    }
    const canSpare = (set: Set) => wish(set) > ready(set) || sum(sets, ready) > wanted
    const room = Math.min(wanted, Math.max(1, wanted + 1 - sum(sets, wish) + wish(newest)))
    const shrinking = sets.find((set) => wish(set) > (set === newest ? room : 0) && canSpare(set))
    if (shrinking) return move(shrinking, -1)
    if (wish(newest) < wanted && sum(sets, wish) <= wanted) return move(newest, 1)
    const counts = {
      replicas: sum(sets, (set) => set.status?.replicas ?? 0),
      updatedReplicas: newest.status?.replicas ?? 0,
      readyReplicas: sum(sets, ready),
      availableReplicas: sum(sets, ready),
    }
    const ref = { namespace, name, subresource: 'status' }
    return hasFields(status, counts) || client.patch(resources.deployments, ref, MERGE, { status: counts })
  }

  async function round(): Promise<void> {
    const sets = (await client.list<ReplicaSet>(resources.replicaSets)).items
    const deployments = (await client.list<Deployment>(resources.deployments)).items
    const isOwner = (deployment: Stored<Deployment>, set: Set) => controllerOf(set)?.uid === deployment.metadata.uid
    const garbage = sets.filter(
      (set) => controllerOf(set)?.kind === 'Deployment' && !deployments.some((each) => isOwner(each, set)),
    )
    await Promise.allSettled([
      ...garbage.map(({ metadata }) =>
        client.delete(resources.replicaSets, metadata, { preconditions: { uid: metadata.uid } }),
      ),
      ...deployments.map((each) =>
        step(
          each,
          sets.filter((set) => isOwner(each, set)),
        ),
      ),
    ])
  }

  while (!signal.aborted) {
    await round().catch((error: unknown) => log.error('a round', error))
    await pause(clock, 1_000, signal)
  }
}
