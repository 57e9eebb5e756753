/** Rules for what is stored: no write is lost or made for ever, a quota holds, and a Lease has one holder. */
import type { Lease, Pod, ResourceQuota } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isActive } from './pod-state.ts'
import { type EndRule, nameOf, objectOf, problem, type WriteRule } from './rule.ts'

/** The cluster counts as quiet after this time without a write. */
export const QUIET_MS = 60_000

export const quota: WriteRule<Pod> = {
  name: 'quota',
  statement: 'A namespace never gets more pods than its quota allows',
  exception: 'The quota controller can overwrite the count from a copy that lacks the newest pods.',
  keptBy: [],
  resource: 'pods',
  check(write, { cluster, history }) {
    if (write.before) return undefined
    for (const quota of cluster.list<ResourceQuota>(resources.resourceQuotas, write.namespace)) {
      const count = cluster.list<Pod>(resources.pods, write.namespace).filter(isActive).length
      if (quota.spec?.scopes || quota.spec?.scopeSelector || !(count > Number(quota.status?.hard?.pods))) continue
      const unseen = history.unseenBy({ ...write, by: 'kube-controller-manager' })
      if (unseen.some(({ name, controller }) => name === quota.metadata.name && controller === 'resourcequota'))
        continue
      return `${nameOf(quota)} allows ${quota.status?.hard?.pods} pods, and ${write.name} is number ${count}`
    }
    return undefined
  },
}

export const oneLeader: WriteRule<Lease> = {
  name: 'one-leader',
  statement: 'A candidate takes the Lease of another one only when it has expired',
  keptBy: ['04-controllers/leader-election/election.ts#electionStep'],
  resource: 'leases',
  check({ before, after: lease, by }, { cluster }) {
    // An API server has a Lease of its own, which it takes again after a restart.
    if (by === 'kube-apiserver') return undefined
    const { holderIdentity, renewTime = '', leaseDurationSeconds = 0 } = before?.spec ?? {}
    if (!holderIdentity || !lease?.spec?.holderIdentity || lease.spec.holderIdentity === holderIdentity)
      return undefined
    const leftMs = Date.parse(renewTime) + leaseDurationSeconds * 1000 - cluster.clock.now()
    return leftMs > 0 ? `${nameOf(lease)} was taken ${Math.ceil(leftMs / 1000)} s before it expired` : undefined
  },
}

export const writesStop: EndRule = {
  name: 'writes-stop',
  statement: 'When all is done, nobody writes any more, except for heartbeats and Events',
  keptBy: [],
  *check({ cluster, history }) {
    const writes = history.since(cluster.elapsedMs - QUIET_MS)
    const last = writes.at(-1)
    if (last)
      yield problem(objectOf(last), `is still written by ${last.by}; the last minute had ${writes.length} writes`)
  },
}

export const writesStay: EndRule = {
  name: 'writes-stay',
  statement: 'An acknowledged write stays: the API server lists the last version of each object',
  keptBy: [],
  async *check({ cluster, history }) {
    for (const resource of [resources.pods, resources.services, resources.configMaps, resources.replicaSets]) {
      const written = history.all().filter(({ kind }) => kind === resource.kind)
      const { items } = await cluster.client.list(resource)
      const versions = new Map(items.map(({ metadata }) => [metadata.uid, Number(metadata.resourceVersion)]))
      for (const object of written.filter(({ metadata }) => history.get(metadata.uid))) {
        const { uid, resourceVersion } = object.metadata
        if ((versions.get(uid) ?? 0) < Number(resourceVersion))
          yield problem(object, `has lost its version ${resourceVersion}`)
      }
      for (const object of items.filter(({ metadata }) => !history.get(metadata.uid))) {
        const deletedAtMs = history.lastWrite(object.metadata.uid)?.atMs ?? 0
        if (deletedAtMs < cluster.elapsedMs - QUIET_MS) yield problem(object, 'is back after its deletion')
      }
    }
  },
}
