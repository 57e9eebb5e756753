/** Rules for what is stored: no write is lost or made for ever, a quota holds, and a Lease has one holder. */
import type { Lease, Pod, ResourceQuota } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Write } from '../journal.ts'
import { isActive } from './pod-state.ts'
import {
  type EndRule,
  EXCUSED,
  isCreation,
  nameOf,
  objectOf,
  type Problem,
  problem,
  QUIET_MS,
  type WriteRule,
} from './rule.ts'

export const quota: WriteRule<Pod> = {
  name: 'quota',
  statement: 'A namespace never gets more pods than its quota allows',
  exception:
    'The quota controller can overwrite the count from a view that lacks the newest pods. ' +
    'The rule does not judge a quota with scopes.',
  keptBy: [],
  resource: 'pods',
  appliesTo: isCreation,
  check(write, { cluster, history, faults }) {
    for (const quota of cluster.list<ResourceQuota>(resources.resourceQuotas, write.namespace)) {
      const count = cluster.list<Pod>(resources.pods, write.namespace).filter(isActive).length
      const limit = quota.status?.hard?.pods
      if (limit === undefined || count <= Number(limit) || quota.spec?.scopes || quota.spec?.scopeSelector) continue
      const wasOverwritten = history
        .since(faults.informedUntilMs('kube-controller-manager'))
        .some((other) => other.controller === 'resourcequota' && objectOf(other).metadata.uid === quota.metadata.uid)
      return wasOverwritten ? EXCUSED : `${nameOf(quota)} allows ${limit} pods, and ${write.name} is number ${count}`
    }
    return undefined
  },
}

export const oneLeader: WriteRule<Lease> = {
  name: 'one-leader',
  statement: 'A candidate takes the Lease of another one only when it has expired',
  keptBy: ['04-controllers/leader-election/election.ts#electionStep'],
  resource: 'leases',
  appliesTo({ before, after, by }) {
    const former = before?.spec?.holderIdentity
    const holder = after?.spec?.holderIdentity
    // An API server has a Lease of its own, which it takes again after a restart.
    return !!former && !!holder && former !== holder && by !== 'kube-apiserver'
  },
  check({ before, after }, { cluster }) {
    const { renewTime = '', leaseDurationSeconds = 0 } = before?.spec ?? {}
    const leftMs = Date.parse(renewTime) + leaseDurationSeconds * 1000 - cluster.clock.now()
    return leftMs > 0 ? `${nameOf(after!)} was taken ${Math.ceil(leftMs / 1000)} s before it expired` : undefined
  },
}

export const writesStop: EndRule = {
  name: 'writes-stop',
  statement: 'When all is done, nobody writes any more, except for heartbeats and Events',
  keptBy: [],
  check: ({ cluster, history }) => endlessWrites(history.since(cluster.elapsedMs - QUIET_MS), cluster.addedComponents),
}

/**
 * Names the busiest writer of the last minute. An added component comes first, because the others only answer its
 * writes.
 */
export function endlessWrites(writes: readonly Write[], addedComponents: readonly string[]): Problem[] {
  const ofAdded = writes.filter(({ by }) => addedComponents.includes(by))
  const byWriter = largestGroup(ofAdded.length > 0 ? ofAdded : writes, ({ by }) => by)
  const last = largestGroup(byWriter, ({ resource, namespace, name }) => `${resource}/${namespace}/${name}`).at(-1)
  if (!last) return []
  const message = `is still written by ${last.by}, which made ${byWriter.length} writes in the last minute`
  return [{ ...problem(objectOf(last), message), by: last.by }]
}

function largestGroup(writes: readonly Write[], keyOf: (write: Write) => string): Write[] {
  const groups = new Map<string, Write[]>()
  let largest: Write[] = []
  for (const write of writes) {
    const group = groups.get(keyOf(write)) ?? []
    groups.set(keyOf(write), group)
    if (group.push(write) > largest.length) largest = group
  }
  return largest
}

export const writesStay: EndRule = {
  name: 'writes-stay',
  statement: 'An acknowledged write stays: the API server lists the last version of each object',
  keptBy: [],
  async *check({ cluster, history }) {
    const ofBigCluster = cluster.isSmall ? [] : [resources.configMaps]
    for (const resource of [resources.pods, resources.services, ...ofBigCluster, resources.replicaSets]) {
      const written = history.all().filter(({ kind }) => kind === resource.kind)
      const { items } = await cluster.client.list(resource)
      const versions = new Map(items.map(({ metadata }) => [metadata.uid, Number(metadata.resourceVersion)]))
      for (const object of written.filter(({ metadata }) => history.get(metadata.uid))) {
        const { uid, resourceVersion } = object.metadata
        if ((versions.get(uid) ?? 0) < Number(resourceVersion)) {
          yield problem(object, `has lost its version ${resourceVersion}`)
        }
      }
      for (const object of items.filter(({ metadata }) => !history.get(metadata.uid))) {
        const deletedAtMs = history.lastWrite(object.metadata.uid)?.atMs ?? 0
        if (deletedAtMs < cluster.elapsedMs - QUIET_MS) yield problem(object, 'is back after its deletion')
      }
    }
  },
}
