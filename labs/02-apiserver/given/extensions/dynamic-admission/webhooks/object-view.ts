/**
 * How webhooks and policies see an object: in the version that their rules name. For two subresources, they see another
 * kind, as the client has sent it: a Scale, or a Binding.
 *
 * Source: apiserver `pkg/admission/conversion.go` (VersionedAttributes).
 */
import { type Webhook, webhookConcerns } from '#apiserver/admission/webhooks.ts'
import type { Scale } from '#apiserver/subresources/scale.ts'
import type { ApiObject, Pod, Stored } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { AdmissionReview, ClusterView } from '../../../admission/plugin.ts'
import { type DecodeObject, decodeObject } from '../../../encoding/decode-object.ts'
import { customKindOf } from '../../../kinds/custom-kind.ts'
import { rescaled, scaleIn } from '../../../subresources/handle-scale.ts'

export interface ObjectView {
  readonly operation: AdmissionReview['operation']
  readonly kind: { readonly group: string; readonly version: string; readonly kind: string }
  readonly resource: { readonly group: string; readonly version: string; readonly resource: string }
  /** The object as it is shown. */
  show(object: ApiObject): ApiObject
  /** The stored object after a change of the shown one. Fields that the kind does not have are left out. */
  take(changed: ApiObject, stored: ApiObject): ApiObject | Promise<ApiObject>
}

/** @param row the kind of the request, or the same kind in another version */
export function viewOf(row: KindRow, { row: asked, subresource, operation }: AdmissionReview): ObjectView {
  const { group, version, kind, plural } = row.resource
  const view = { operation, kind: { group, version, kind }, resource: { group, version, resource: plural } }
  const other = row.subresources.find(({ name }) => name === subresource)?.kind
  if (subresource === 'scale' && other) return { ...view, kind: other, ...scaleOfKind(asked) }
  if (subresource === 'binding' && other) return { ...view, operation: 'CREATE', kind: other, ...binding }
  if (other && other.kind !== kind) return { ...view, kind: other, show: asIs, take: (sent) => decoded(other, sent) }
  const { fromStorage = asIs, toStorage = asIs } = row.conversion ?? {}
  return { ...view, show: fromStorage, take: (changed) => toStorage(decoded(row.resource, changed)) }
}

/** The same view, of a kind whose versions are converted by a webhook. */
async function convertedView(
  view: ObjectView,
  row: KindRow,
  { row: asked, old, draft }: AdmissionReview,
  ask: ClusterView['askWebhook'],
): Promise<ObjectView> {
  const conversion = customKindOf(row.resource)?.conversion
  if (!conversion || row === asked || view.kind.kind !== row.resource.kind) return view
  const objects = [old, draft].filter((object) => object !== undefined)
  const converted = await conversion.convert(ask, objects, apiVersionOf(row.resource))
  return {
    ...view,
    // The draft may be shown without some of its metadata.
    show: (object) => ({ ...converted[object === old ? 0 : converted.length - 1]!, metadata: object.metadata }),
    async take(changed) {
      const sent = decoded(row.resource, changed)
      const [taken] = await conversion.convert(ask, [sent], apiVersionOf(asked.resource))
      return taken!
    },
  }
}

type Shape = Pick<ObjectView, 'show' | 'take'>

function decoded(kind: Parameters<DecodeObject>[0], changed: ApiObject): ApiObject {
  const { object, typeProblem } = decodeObject(kind, changed)
  if (typeProblem) throw new Error(typeProblem)
  return object
}

const asIs = (object: ApiObject) => object

const scaleOfKind = (row: KindRow): Shape => ({
  show: (object) => scaleIn(row, object as Stored<ApiObject>),
  take: (scale, stored) => rescaled(row, stored as Stored<ApiObject>, scale as Scale),
})

const binding: Shape = {
  show(pod) {
    const { name, namespace } = pod.metadata ?? {}
    const target = { kind: 'Node', name: (pod as Pod).spec?.nodeName }
    return { kind: 'Binding', apiVersion: 'v1', metadata: { name, namespace }, target }
  },
  take: (_binding, pod) => pod,
}

export interface Matching extends Webhook {
  readonly matchPolicy?: string
}

/** The configurations themselves are never checked. Otherwise, nobody could repair or delete a broken one. */
export function isExempt({ row }: AdmissionReview): boolean {
  return row.resource.group === 'admissionregistration.k8s.io'
}

/**
 * Whether a write concerns a webhook or a policy, and in which version that wants the object: that of the request, if possible.
 * Undefined if the write does not match.
 *
 * Source: apiserver `pkg/admission/plugin/webhook/generic/webhook.go` (ShouldCallHook), `pkg/admission/plugin/policy/matching`.
 */
export async function matchingView(
  matching: Matching,
  review: AdmissionReview,
  cluster: ClusterView,
): Promise<ObjectView | undefined> {
  const { row, old, draft, subresource } = review
  const rows = matching.matchPolicy === 'Exact' ? [row] : [row, ...cluster.otherVersions(row)]
  const { namespaced } = row.resource
  // The selector sees the object that the webhook gets. A Scale or a Binding does not have the labels of its parent.
  const { show } = viewOf(row, review)
  const objectLabels = [draft, old].flatMap((object) => (object ? [show(object).metadata?.labels ?? {}] : []))
  const namespaceLabels = await namespaceLabelsOf(review, cluster)
  const views = rows.map((one) => ({ one, view: viewOf(one, review) }))
  const found = views.find(({ view: { operation, resource } }) =>
    webhookConcerns(matching, { ...resource, subresource, operation, namespaced, namespaceLabels, objectLabels }),
  )
  return found && convertedView(found.view, found.one, review, cluster.askWebhook)
}

async function namespaceLabelsOf({ row, old, draft, namespace }: AdmissionReview, cluster: ClusterView) {
  if (row.resource.kind === 'Namespace' && row.resource.group === '') return (draft ?? old)?.metadata?.labels ?? {}
  return namespace ? ((await cluster.namespace(namespace))?.metadata.labels ?? {}) : undefined
}
