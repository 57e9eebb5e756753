/**
 * What the small API server does in a cluster, and step 2.19 does not ask for. It refuses the pods, Services, ReplicaSets,
 * Deployments and Nodes that the big one refuses, in the same words, and it counts the `generation` of their specs.
 *
 * An object that was stored with errors can still be changed: only a new error is refused, and an old one gets a warning.
 */
import { validateMetadata } from '#apiserver/validation/metadata.ts'
import { type ApiObject, controllerOf, type Service } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { invalid } from '../errors.ts'
import { fixedFieldErrors, withFieldChecks } from '../validation/field-checks.ts'
import { goValue, invalidValue } from '../validation/field-errors.ts'
import { podWarnings } from '../validation/pod-warnings.ts'
import type { Api, Item, Ref } from './api.ts'
import type { Target } from './read-object.ts'

/** The kinds that users write. The others come from components, which their scenes have tested. */
const VALIDATED = ['Node', 'Pod', 'Service', 'ReplicaSet', 'Deployment']

/** The verbs for one request. */
export function withValidation(api: Api, { row, options }: Target): Api {
  if (!VALIDATED.includes(row.resource.kind)) return api

  /** Of the version that this request has sent to the API server. */
  let sentGeneration: number | undefined

  function errorsOf(object: ApiObject): readonly FieldError[] {
    const metadata = { ...object.metadata, name: object.metadata?.name ?? `${object.metadata?.generateName}xxxxx` }
    const own = [...validateMetadata({ metadata }, row.nameFormat), ...(row.validate?.(object) ?? [])]
    return withFieldChecks(object, own)
  }

  function accept(object: ApiObject, errors: readonly FieldError[], generation: number): ApiObject {
    if (errors.length > 0) throw invalid(row.resource, object.metadata?.name ?? '', errors)
    for (const warning of podWarnings(object)) options.warn?.(warning)
    return row.hasGeneration ? { ...object, metadata: { ...object.metadata, generation } } : object
  }

  function checkChange(sent: ApiObject, old: Item): ApiObject {
    const storedErrors = new Set(errorsOf(old).map(textOf))
    const errors = errorsOf(sent)
    const kept = errors.map(textOf).filter((text) => storedErrors.has(text))
    for (const warning of [...kept, ...relabelWarnings(sent, old)]) options.warn?.(warning)
    const added = errors.filter((error) => !storedErrors.has(textOf(error)))
    // A wrong selector can only be repaired if it may change.
    const fixed = storedErrors.size > 0 ? [] : immutableErrors(sent, old)
    const generation = (old.metadata.generation ?? 1) + (isSameJson(sent.spec, old.spec) ? 0 : 1)
    if (!isSameJson(sent.spec, old.spec)) sentGeneration = generation
    return accept(sent, [...added, ...fixed], generation)
  }

  function immutableErrors(sent: ApiObject, old: Item): readonly FieldError[] {
    // The small API server has its own rule for pods: nothing in their spec may change.
    if (sent.kind === 'Pod') return []
    if (sent.kind !== 'Service') return [...(row.validateUpdate?.(sent, old) ?? []), ...fixedFieldErrors(sent, old)]
    const address = (sent as Service).spec?.clusterIP
    const isKept = !address || address === (old as Service).spec?.clusterIP
    return isKept ? [] : [invalidValue('spec.clusterIPs[0]', goValue([address]), 'may not change once set')]
  }

  /**
   * An API server may keep the old generation, as it keeps the uid. Then the status is set back
   * instead. Otherwise, `kubectl rollout status` would take the counts of the old template for those of the new one.
   */
  async function markUnobserved(ref: Ref, written: Item): Promise<Item> {
    const { generation = 0 } = written.metadata
    if (ref.kind !== 'Deployment' || (sentGeneration ?? generation) === generation) return written
    const setBack = (old: Item) => ({ ...old, status: { ...Object(old.status), observedGeneration: generation - 1 } })
    return api.patch({ ...ref, isStatus: true }, setBack)
  }

  async function patch(ref: Ref, applyPatch: (present: Item) => ApiObject): Promise<Item> {
    if (ref.isStatus) return api.patch(ref, applyPatch)
    return markUnobserved(ref, await api.patch(ref, (old) => checkChange(applyPatch(old), old)))
  }

  return {
    get: (ref) => api.get(ref),
    list: (selection) => api.list(selection),
    watch: (selection, version, send) => api.watch(selection, version, send),
    delete: (ref, deletion) => api.delete(ref, deletion),
    bind: (ref, binding) => api.bind(ref, binding),
    patch,
    create: async (collection, sent) =>
      api.create(collection, accept(sent, [...errorsOf(sent), ...(row.validateCreate?.(sent) ?? [])], 1)),
    async update(ref, sent) {
      if (ref.isStatus) return api.update(ref, sent)
      // Without a version, only a patch sees the object that is really replaced.
      const version = sent.metadata?.resourceVersion
      if (!version) return patch(ref, () => sent)
      const { isStatus, ...refOfObject } = ref
      const old = await api.get(refOfObject)
      // The API server refuses another version as a conflict.
      const checked = old.metadata.resourceVersion === version ? checkChange(sent, old) : sent
      return markUnobserved(ref, await api.update(ref, checked))
    },
  }
}

function textOf({ field, message }: FieldError): string {
  return `${field}: ${message}`
}

function relabelWarnings({ kind, metadata }: ApiObject, old: Item): string[] {
  const owner = controllerOf(old)
  const hasLostLabel = Object.entries(old.metadata.labels ?? {}).some(
    ([key, value]) => metadata?.labels?.[key] !== value,
  )
  if (kind !== 'Pod' || owner?.kind !== 'ReplicaSet' || !hasLostLabel) return []
  return [
    `in the small cluster, a ReplicaSet knows its pods by their owner, not by their labels: ${owner.name} still ` +
      'counts this pod, and does not replace it',
  ]
}
