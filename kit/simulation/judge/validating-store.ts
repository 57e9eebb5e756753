/**
 * The store of a fake cluster. It decodes, defaults and validates objects with the code of the big API server, so a
 * component gets the same objects and the same refusals in its tests as in a cluster.
 *
 * A scene's own writes are decoded and defaulted, too. But they are never refused, and may change any field, because
 * the scene stands for all other components, and for users of the small API server, which validates less.
 *
 * A component must work in the big cluster, where admission adds fields to each pod, and in the small one, where it does
 * not. So each scene chooses, with `admitsPods`. There are no `managedFields`, because `runComponent` hides them in a
 * cluster, too. A new Node lacks the taint `not-ready`, which the big cluster gives it for a moment.
 */
import { withDefaultTolerations } from '#apiserver/admission/default-tolerations.ts'
import { TOKEN_VOLUME_PREFIX, withServiceAccount, withTokenVolume } from '#apiserver/admission/service-account.ts'
import { withPriority } from '#apiserver/given/admission/plugins/new-pods.ts'
import { decodeObject } from '#apiserver/given/encoding/decode-object.ts'
import { invalid } from '#apiserver/given/errors.ts'
import { applyDefaults } from '#apiserver/given/kinds/defaults.ts'
import { SMALL_KINDS } from '#apiserver/given/small/kinds.ts'
import { statusStrategy } from '#apiserver/given/subresources/strategies.ts'
import { decodeBody } from '#apiserver/given/verbs/decode-body.ts'
import { creationErrors, mainStrategy, updateErrors } from '#apiserver/given/verbs/strategy.ts'
import { updatedMetadata } from '#apiserver/metadata.ts'
import type { ApiObject, Pod, PodSpec } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { type SimObject, SimStore, storeName } from '#simulators/api-server/store.ts'

const ROWS = new Map(SMALL_KINDS.map((row) => [storeName(row.resource), row]))
const SUFFIX_LENGTH = 5

export class ValidatingStore extends SimStore {
  /** True while the store changes for the learner's code. */
  isServing = false
  /** While this is true, a scene's objects are stored as it writes them. */
  skipsDefaults = false
  /** While this is true, a new pod gets the fields that admission adds in the big cluster. */
  admitsPods = false
  /** What the learner's code has written in vain: 'EndpointSlice: unknown field "endpoint"'. */
  readonly droppedFields = new Set<string>()

  override update(resource: string, namespace: string | undefined, name: string, next: ApiObject, part: string) {
    if (this.skipsDefaults) return super.update(resource, namespace, name, next, part)
    const row = this.traitsOf(resource)
    const old = this.get(resource, namespace, name)
    const strategy = part === 'status' ? statusStrategy(row) : mainStrategy(row)
    const draft = strategy.prepare(this.#decode(row, next), structuredClone(old))
    applyDefaults(row, draft, old)
    draft.metadata = updatedMetadata(draft, old, row)
    if (this.isServing) refuseIfInvalid(row, draft, updateErrors(row, strategy, draft, old))
    return super.update(resource, namespace, name, draft, part)
  }

  protected override prepareNew(resource: string, object: SimObject): SimObject {
    if (this.skipsDefaults) return super.prepareNew(resource, object)
    const row = this.traitsOf(resource)
    const draft = this.#decode(row, object)
    const { status } = draft
    applyDefaults(row, draft)
    row.prepareForCreate?.(draft)
    const { spec } = draft as Pod
    if (this.admitsPods && resource === 'pods' && spec) draft.spec = admitted(spec, object.metadata.uid)
    if (this.isServing) refuseIfInvalid(row, draft, creationErrors(row, draft))
    else if (status) draft.status = { ...Object(draft.status), ...status }
    return draft as SimObject
  }

  protected override traitsOf(resource: string): KindRow {
    return ROWS.get(resource)!
  }

  #decode({ resource }: KindRow, object: ApiObject): ApiObject {
    if (!this.isServing) return decodeObject(resource, object).object
    const options = { dryRun: false, fieldValidation: 'Warn' } as const
    const { draft, warnings } = decodeBody({ decode: decodeObject }, resource, object, options)
    for (const warning of warnings) this.droppedFields.add(`${resource.kind}: ${warning.replace(/\[\d+\]/g, '[]')}`)
    return draft
  }
}

/** As in a cluster without a default PriorityClass. The uid gives each pod another name for its token volume. */
function admitted(spec: PodSpec, uid: string): PodSpec {
  const withToken = withTokenVolume(withServiceAccount(spec), {}, TOKEN_VOLUME_PREFIX + uid.slice(0, SUFFIX_LENGTH))
  return { ...withPriority(withToken, undefined), tolerations: withDefaultTolerations(spec.tolerations ?? []) }
}

function refuseIfInvalid(row: KindRow, draft: ApiObject, errors: readonly FieldError[]): void {
  if (errors.length > 0) throw invalid(row.resource, draft.metadata?.name ?? '', errors)
}
