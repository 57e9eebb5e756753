/**
 * MutatingAdmissionWebhook: asks the webhooks one after the other. Each one can change the object with a JSON patch, and
 * the next one sees the result.
 *
 * Source: apiserver `pkg/admission/plugin/webhook/mutating/{dispatcher,reinvocationcontext}.go`.
 */

import { isDeepStrictEqual } from 'node:util'
import type { ApiObject, ObjectMeta } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { definedOnly } from '#kit/defined-only.ts'
import type { AdmissionReview, ClusterView } from '../../../admission/plugin.ts'
import { internalError } from '../../../errors.ts'
import { applyDefaults } from '../../../kinds/defaults.ts'
import { applyJsonPatch } from '../../../patch/json-patch.ts'
import { isExempt, type ObjectView } from './object-view.ts'
import { ask, viewFor, webhooksIn } from './validating.ts'

export const MUTATING_WEBHOOKS = 'MutatingAdmissionWebhook'

/** Changes the draft of the review. */
export async function askMutatingWebhooks(
  review: AdmissionReview,
  cluster: ClusterView,
  reinvocation: Reinvocation,
): Promise<void> {
  const webhooks = webhooksIn(cluster, resources.mutatingWebhookConfigurations)
  if (webhooks.length === 0 || isExempt(review)) return
  for (const [index, { place, webhook }] of webhooks.entries()) {
    if (!reinvocation.mustAsk(place)) continue
    const view = await viewFor(webhook, review, cluster)
    if (!view) continue
    const response = await ask(webhook, asSent(review), view, cluster, true)
    const mutated = await patchDraft(review, view, response?.patch, webhook.name)
    if (mutated) reinvocation.noteChange()
    const ending = `webhook.admission.k8s.io/round_${reinvocation.round}_index_${index}`
    const names = { configuration: place.slice(0, place.lastIndexOf('/')), webhook: webhook.name }
    if (response) review.annotate?.(`mutation.${ending}`, JSON.stringify({ ...names, mutated }))
    else review.annotate?.(`failed-open.${ending}`, webhook.name)
    if (mutated) {
      const change = { ...names, patch: response?.patch, patchType: 'JSONPatch' }
      review.annotate?.(`patch.${ending}`, JSON.stringify(change), 'Request')
    }
    if (webhook.reinvocationPolicy === 'IfNeeded') reinvocation.noteAsked(place)
  }
}

/** Before it is stored, a new object has no `uid` and no time of creation. */
export function asSent(review: AdmissionReview): AdmissionReview {
  const { operation, draft, name } = review
  if (operation !== 'CREATE' || !draft?.metadata) return review
  const { uid, creationTimestamp, ...metadata } = draft.metadata
  const isGenerated = Boolean(metadata.generateName) && name.startsWith(metadata.generateName ?? '')
  if (isGenerated) delete metadata.name
  return { ...review, draft: { ...draft, metadata } }
}

/** Returns whether the object has changed. */
async function patchDraft(review: AdmissionReview, view: ObjectView, patch: unknown, name: string): Promise<boolean> {
  const { draft } = review
  if (!Array.isArray(patch) || patch.length === 0) return false
  if (!draft) {
    const why = `admission webhook "${name}" attempted to modify the object, which is not supported for this operation`
    throw internalError(why)
  }
  try {
    return await changeDraft(review, view, (shown) => applyJsonPatch(shown, patch) as ApiObject)
  } catch (error) {
    throw internalError((error as Error).message)
  }
}

/**
 * Replaces the draft with a changed one, which gets its defaults. Returns whether that differs.
 *
 * @param change gets the object as a webhook or a policy sees it
 */
export async function changeDraft(
  review: AdmissionReview,
  view: ObjectView,
  change: (shown: ApiObject) => ApiObject,
): Promise<boolean> {
  const draft = review.draft!
  const patched = await view.take(change(view.show(asSent(review).draft!)), draft)
  const changed = { ...patched, metadata: { ...patched.metadata, ...ownMetadata(draft, patched) } }
  applyDefaults(review.row, changed, review.old)
  if (isDeepStrictEqual(changed, draft)) return false
  for (const field of Object.keys(draft)) delete draft[field]
  Object.assign(draft, changed)
  return true
}

/** The metadata that only the server sets. */
function ownMetadata({ metadata = {} }: ApiObject, patched: ApiObject): ObjectMeta {
  const { uid, creationTimestamp, namespace } = metadata
  return definedOnly({ uid, creationTimestamp, namespace, name: patched.metadata?.name ?? metadata.name })
}

/**
 * Which mutating webhooks to ask a second time. If a webhook changes the object, the built-in plugins and the webhooks before
 * it have not seen the result. So all plugins run once more, and then the webhooks with the policy `IfNeeded` that
 * were asked before the change. Mutating policies take part in the same way.
 *
 * Source: apiserver `pkg/admission/plugin/webhook/mutating/reinvocationcontext.go`.
 */
export class Reinvocation {
  #isSecondRound = false
  /** Asked since the last change. */
  readonly #upToDate = new Set<string>()
  /** Asked before the last change. */
  readonly #outdated = new Set<string>()
  #hasChanged = false

  get hasChanged(): boolean {
    return this.#hasChanged
  }

  /** 0 or 1 */
  get round(): number {
    return this.#isSecondRound ? 1 : 0
  }

  /** @param place where the webhook is in the configurations */
  mustAsk(place: string): boolean {
    return !this.#isSecondRound || this.#outdated.has(place)
  }

  /** @param changedByPlugins in between */
  startSecondRound(changedByPlugins: boolean): void {
    this.#isSecondRound = true
    if (changedByPlugins) this.noteChange()
  }

  noteChange(): void {
    this.#hasChanged = true
    for (const place of this.#upToDate) this.#outdated.add(place)
    this.#upToDate.clear()
  }

  noteAsked(place: string): void {
    this.#upToDate.add(place)
  }
}
