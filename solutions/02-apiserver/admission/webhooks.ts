/**
 * Admission webhooks: which writes concern a webhook, and what its answer means.
 *
 * A webhook is a program outside of the API server. For each write that concerns it, the server asks the webhook before
 * the object is stored. `webhookConcerns` decides whether to ask, and `refusalOf` whether the write may continue. The
 * given code sends the questions (given/extensions/dynamic-admission/webhooks).
 *
 * Guarantee: if a webhook does not answer, its own `failurePolicy` decides, and nothing else.
 *
 * Source: apiserver `pkg/admission/plugin/webhook/predicates`, `pkg/admission/plugin/webhook/errors/statuserror.go`.
 */
import type { LabelSelector } from '#kit/api/objects.ts'
import { type Labels, matchesLabelSelector } from '#kit/api/selectors.ts'

/** A webhook of a configuration, mutating or validating. */
export interface Webhook {
  /** "images.example.com" */
  readonly name: string
  readonly rules?: readonly WebhookRule[]
  readonly namespaceSelector?: LabelSelector
  readonly objectSelector?: LabelSelector
  /** "Fail" or "Ignore" */
  readonly failurePolicy?: string
}

/** Which writes a webhook is asked about. */
export interface WebhookRule {
  readonly operations?: readonly string[]
  readonly apiGroups?: readonly string[]
  readonly apiVersions?: readonly string[]
  readonly resources?: readonly string[]
  readonly scope?: string
}

/** The facts about a write that decide which webhooks are asked. */
export interface WriteFacts {
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT'
  readonly group: string
  readonly version: string
  /** "pods" */
  readonly resource: string
  /** "status"; "" for the object itself. */
  readonly subresource: string
  /** Whether the object is in a namespace. A Namespace is not. */
  readonly namespaced: boolean
  /** The labels of the object's namespace. For a Namespace, its own labels. Undefined for other objects without a namespace. */
  readonly namespaceLabels: Labels | undefined
  /** The labels of the new object and of the old one. One of them may be missing. */
  readonly objectLabels: readonly Labels[]
}

/** What came back from a webhook: its response, or the reason why there is none. */
export type WebhookAnswer = { readonly response: WebhookResponse } | { readonly problem: string }

export interface WebhookResponse {
  readonly allowed: boolean
  readonly status?: { readonly code?: number; readonly reason?: string; readonly message?: string }
}

/** The error for the client. */
export interface Refusal {
  /** HTTP status code. */
  readonly code: number
  readonly message: string
}

/**
 * Whether a rule covers a write: all parts of the rule must match. In each list, one matching item is enough, and "*"
 * matches everything. An item of `resources` has two halves, as in "pods/status", and each may be "*". Without a slash,
 * an item stands only for the object itself, so "*" does not cover "pods/status". But "pods/*" covers the pod, too.
 * `scope` is "Namespaced", "Cluster", or "*" if it is missing.
 *
 * @lab 2.18 Match a rule
 */
export function ruleCovers(rule: WebhookRule, write: WriteFacts): boolean {
  const has = (list: readonly string[] = [], wanted: string) => list.includes('*') || list.includes(wanted)
  const { scope = '*' } = rule
  return (
    has(rule.operations, write.operation) &&
    has(rule.apiGroups, write.group) &&
    has(rule.apiVersions, write.version) &&
    (scope === '*' || (scope === 'Namespaced') === write.namespaced) &&
    (rule.resources ?? []).some((item) => {
      const [resource = '', subresource = ''] = item.split('/')
      return has([resource], write.resource) && has([subresource], write.subresource)
    })
  )
}

/**
 * Whether the server must ask a webhook about a write: one of its rules covers the write, and both of its selectors
 * match. A missing selector matches everything. A `namespaceSelector` never excludes an object without a namespace.
 *
 * A webhook with the `objectSelector` checked=yes guards the objects with this label, and no others. But the write
 * itself may change the labels. Nobody may use that to get around the webhook, in either direction.
 *
 * @lab 2.18 Choose the webhooks
 */
export function webhookConcerns(webhook: Webhook, write: WriteFacts): boolean {
  const { rules = [], namespaceSelector = {}, objectSelector = {} } = webhook
  return (
    rules.some((rule) => ruleCovers(rule, write)) &&
    (write.namespaceLabels === undefined || matchesLabelSelector(namespaceSelector, write.namespaceLabels)) &&
    // The old labels catch a write that removes the selected label, and the new ones a write that adds it.
    write.objectLabels.some((labels) => matchesLabelSelector(objectSelector, labels))
  )
}

/**
 * The error for the client, or undefined if the write may continue.
 *
 * Without a response, the `failurePolicy` decides, and only "Ignore" lets the write continue. The error has the code
 * 500: `failed calling webhook "<name>": <problem>`. If the response says no, the error has the code of its status, but
 * never one below 400: `admission webhook "<name>" denied the request: <message>`. The status may have only a `reason`,
 * or neither; then the text ends with `denied the request without explanation`.
 *
 * @written 2.18 Read the answer
 */
export function refusalOf({ name, failurePolicy }: Webhook, answer: WebhookAnswer): Refusal | undefined {
  if ('problem' in answer) {
    if (failurePolicy === 'Ignore') return undefined
    return { code: 500, message: `failed calling webhook "${name}": ${answer.problem}` }
  }
  const { allowed, status = {} } = answer.response
  if (allowed) return undefined
  const why = status.message || status.reason
  const message = `admission webhook "${name}" denied the request${why ? `: ${why}` : ' without explanation'}`
  return { code: Math.max(status.code ?? 0, 400), message }
}
