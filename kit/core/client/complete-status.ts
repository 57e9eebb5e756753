/**
 * Lets given code add to the status that a small component reports, such as the reason why a container waits.
 *
 * The component compares and replaces whole statuses, so a second writer would undo its writes, and be undone by them.
 * Therefore the component's own writes pass through here. Its last *report* on each object is remembered, and what is
 * stored is that report, completed. A write that would change nothing is not sent.
 */
import { applyPatch, type Operation } from 'rfc6902'
import type { ObjectMeta, Stored } from '../api/objects.ts'
import type { Resource } from '../api/resources.ts'
import { isSameJson } from '../api/same-json.ts'
import { unlessMissing } from '../api/status-error.ts'
import type { ApiClient } from '../contracts/api-client.ts'

interface Status {
  readonly conditions?: readonly { readonly type: string }[]
}

interface Reported {
  readonly metadata?: ObjectMeta
  readonly status?: Status
}

export interface StatusCompleter<T> {
  /** For the component. */
  readonly client: ApiClient
  /** Completes the last report again, because what given code knows may have changed. */
  refresh(object: Stored<T>): Promise<unknown>
  /** Forgets the reports on all other objects. */
  keepOnly(objects: readonly Stored<T>[]): void
}

/** @param complete may get a status that it has made itself: after a restart, the stored status is the only report */
export function createStatusCompleter<T extends Reported>(
  client: ApiClient,
  resource: Resource,
  complete: (object: Stored<T>, report: T['status']) => Promise<T['status']>,
): StatusCompleter<T> {
  type Write = Readonly<Record<'report' | 'sent' | 'stored', T['status']>>
  const writes = new Map<string, Write>()

  /** Our last write counts only while the object still has that status. */
  function lastWrite({ metadata, status }: Stored<T>): Write {
    const write = writes.get(metadata.uid)
    return write && isSameJson(write.stored, status) ? write : { report: status, sent: status, stored: status }
  }

  async function send(object: Reported, report: T['status'], sent: T['status']): Promise<Stored<T>> {
    const answer = await client.update<T>(resource, { ...object, status: sent } as T, 'status')
    writes.set(answer.metadata.uid, { report, sent, stored: structuredClone(answer.status) })
    return answer
  }

  /** @param change makes the component's write of the object as it has last reported it */
  async function takeReport(address: ObjectMeta, change: (old: Reported) => Reported): Promise<Stored<T>> {
    const present = await client.get<T>(resource, { namespace: address.namespace, name: address.name ?? '' })
    const last = structuredClone(lastWrite(present))
    const { metadata, status: report } = change({ ...present, status: last.report })
    const { uid = present.metadata.uid, resourceVersion } = metadata ?? {}
    const sent = await complete(present, report)
    if (uid !== present.metadata.uid || !isSameJson(sent, last.sent)) {
      return send({ ...present, metadata: { ...present.metadata, uid, resourceVersion } }, report, sent)
    }
    writes.set(uid, { ...last, report })
    return present
  }

  return {
    client: {
      ...client,
      update(kind, object, subresource) {
        if (kind !== resource || subresource !== 'status') return client.update(kind, object, subresource)
        const written = asSent(object as Reported)
        return takeReport(written.metadata ?? {}, () => written) as Promise<never>
      },
      patch(kind, ref, type, patch, options) {
        if (kind !== resource || ref.subresource !== 'status') return client.patch(kind, ref, type, patch, options)
        const written = asSent(patch)
        return takeReport(ref, (old) => patched(old, type, written)) as Promise<never>
      },
    },
    async refresh(object) {
      const last = lastWrite(object)
      const sent = await complete(object, last.report)
      if (!isSameJson(sent, last.sent)) await unlessMissing(send(object, last.report, sent))
    },
    keepOnly(objects) {
      const uids = new Set(objects.map(({ metadata }) => metadata.uid))
      for (const uid of writes.keys()) if (!uids.has(uid)) writes.delete(uid)
    },
  }
}

/** The component may change what it has sent or received, and that must not change what is remembered here. */
function asSent<Body>(body: Body): Body {
  return JSON.parse(JSON.stringify(body))
}

/** The fields of these statuses are numbers, strings and lists. So a merge patch replaces whole fields. */
function patched(old: Reported, type: string, patch: unknown): Reported {
  if (type === 'application/json-patch+json') {
    const copy = structuredClone(old)
    const failure = applyPatch(copy, patch as Operation[]).find((error) => error !== null)
    if (failure) throw failure
    return copy
  }
  const { metadata, status } = patch as Reported
  const merged = { ...old.status, ...status }
  if (type !== 'application/merge-patch+json' && status?.conditions) {
    const types = status.conditions.map((condition) => condition.type)
    const others = old.status?.conditions?.filter((condition) => !types.includes(condition.type)) ?? []
    merged.conditions = [...others, ...status.conditions]
  }
  return { metadata, status: Object.fromEntries(Object.entries(merged).filter(([, value]) => value !== null)) }
}
