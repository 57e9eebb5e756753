/** A write to the API server as a sentence of the timeline, in the words of the lessons. */
import type { ApiObject, EndpointSlice, ObjectMeta, Pod, ReplicaSet } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { Write } from '../journal.ts'
import { YOU } from './messages.ts'

/** What the lessons say about objects, each with the way to read it. */
const FACTS: Readonly<Record<string, (object: Pod & ReplicaSet & EndpointSlice) => unknown>> = {
  phase: ({ status }) => status?.phase,
  Ready: ({ status }: Pod) => status?.conditions?.find(({ type }) => type === 'Ready')?.status,
  address: ({ status }) => status?.podIP,
  'desired pods': ({ spec }) => spec?.replicas,
  'counted pods': ({ status }) => status?.replicas,
  'ready pods': ({ status }) => status?.readyReplicas,
  image: ({ spec }) => spec?.template?.spec?.containers[0]?.image,
  labels: ({ metadata }) => Object.entries(metadata?.labels ?? {}).map(([key, value]) => `${key}=${value}`),
  endpoints: ({ endpoints }) =>
    endpoints?.map(({ addresses, conditions }) => `${addresses}${conditions?.ready === false ? ' (not ready)' : ''}`),
  ports: ({ ports }) => ports?.map(({ port }) => port),
}

/** "you created the pod web-1", "the node node-1 changes: Ready True → Unknown" */
export function describeChange({ by, before, after }: Write): string {
  const object = titleOf((after ?? before)!)
  const say = (participle: string) => (by === YOU ? `you ${participle} ${object}` : `${object} is ${participle}`)
  if (!before) return say('created')
  if (!after) return say('deleted')
  if (after.metadata.deletionTimestamp && !before.metadata.deletionTimestamp) return `${say('marked')} for deletion`
  const node = (after as Pod).spec?.nodeName
  if (node && !(before as Pod).spec?.nodeName) return `${say('bound')} to ${node}`
  const changes = changedFacts(before, after).join('; ') || changedFields(before, after).join(', ')
  return `${by === YOU ? `you changed ${object}` : `${object} changes`}${changes && `: ${changes}`}`
}

/** "the pod web", "the Service shop/web" */
export function titleOf({
  kind,
  metadata: { namespace, name },
}: Pick<ApiObject, 'kind'> & { readonly metadata: ObjectMeta }): string {
  const noun = kind === 'Pod' || kind === 'Node' ? kind.toLowerCase() : kind
  const isNamespaceShown = namespace && namespace !== 'default' && kind !== 'Lease'
  return `the ${noun} ${isNamespaceShown ? `${namespace}/` : ''}${name}`
}

function changedFacts(before: ApiObject, after: ApiObject): string[] {
  return Object.entries(FACTS).flatMap(([name, read]) => {
    const [was, is] = [before, after].map((object) => {
      try {
        return [read(object as never) ?? []].flat().join(', ') || 'none'
      } catch {
        // The learner's code can write a field of any shape.
        return 'malformed'
      }
    })
    return was === is ? [] : `${name} ${was} → ${is}`
  })
}

/** "spec.unschedulable" */
function changedFields(before: ApiObject, after: ApiObject): string[] {
  return (['spec', 'status'] as const).flatMap((part) => {
    const [was, is] = [before, after].map((object): Record<string, unknown> => ({ ...(object[part] as object) }))
    const fields = Object.keys({ ...was, ...is }).filter((field) => !isSameJson(was![field], is![field]))
    return fields.map((field) => `${part}.${field}`)
  })
}
