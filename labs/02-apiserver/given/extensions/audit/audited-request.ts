/**
 * The audit events of one request. The HTTP server says when the request begins and ends, and the core says who sends it
 * and what it means.
 *
 * Source: apiserver `pkg/endpoints/filters/audit.go`, `pkg/audit/request.go`.
 */
import type { ApiObject } from '#kit/api/objects.ts'
import type { AuditNotes, ListObject, RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { userFields } from '../../auth/user-fields.ts'
import type { RequestObserver } from '../../http/request-observer.ts'
import type { AuditSink } from './log-file.ts'
import { type AuditPolicy, type AuditStage, type Decision, decideAudit } from './policy.ts'

/** The attributes of a request that the HTTP server knows. */
export interface ReceivedRequest {
  readonly auditID: string
  readonly requestURI: string
  readonly sourceIPs: readonly string[]
  readonly userAgent?: string | undefined
}

export class AuditedRequest implements RequestObserver, AuditNotes {
  readonly notes = this
  readonly #request: ReceivedRequest
  readonly #policy: AuditPolicy
  readonly #sink: AuditSink
  readonly #receivedMs = Date.now()
  readonly #annotations: Record<string, string> = {}
  #info: RequestInfo | undefined
  #user: UserInfo | undefined
  #impersonated: UserInfo | undefined
  #decision: Decision | undefined
  #body: ApiObject | undefined
  #answer: ApiObject | undefined

  constructor(request: ReceivedRequest, policy: AuditPolicy, sink: AuditSink) {
    this.#request = request
    this.#policy = policy
    this.#sink = sink
  }

  means(info: RequestInfo): void {
    this.#info = info
  }

  isFrom(user: UserInfo): void {
    if (!this.#info) return
    this.#user = user
    this.#decision = decideAudit(this.#policy, this.#info, user)
    this.#write('RequestReceived')
  }

  actsAs(user: UserInfo): void {
    if (user !== this.#user) this.#impersonated = user
  }

  sends(body: unknown): void {
    // The core changes the object. A patch may be a list.
    if (this.#hasBody && typeof body === 'object' && body !== null) this.#body = structuredClone(body as ApiObject)
    const { metadata } = (body ?? {}) as ApiObject
    if (this.#info && !this.#info.name && metadata?.name) this.#info = { ...this.#info, name: metadata.name }
  }

  get #hasBody(): boolean {
    return this.#decision?.level === 'Request' || this.#decision?.level === 'RequestResponse'
  }

  /** The first value of a key counts. */
  annotate(key: string, value: string, level?: 'Request'): void {
    if (level && !this.#hasBody) return
    if (!Object.hasOwn(this.#annotations, key)) this.#annotations[key] = value
  }

  answers(object: ApiObject): void {
    this.#answer = object
  }

  get auditId(): string {
    return this.#request.auditID
  }

  streams(_answer: unknown, code: number): void {
    this.#write('ResponseStarted', code)
  }

  ends(code: number): void {
    // The user is not known.
    const isUnknown = !this.#user && this.#info
    if (isUnknown) this.#decision = decideAudit(this.#policy, isUnknown, undefined)
    this.#write(isUnknown ? 'ResponseStarted' : 'ResponseComplete', code)
  }

  #write(stage: AuditStage, code?: number): void {
    const { level = 'None', omitStages = [] } = this.#decision ?? {}
    if (level === 'None' || omitStages.includes(stage) || !this.#info) return
    const { auditID, requestURI, sourceIPs, userAgent } = this.#request
    const isWhole = level === 'RequestResponse' && stage === 'ResponseComplete'
    const event = {
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level,
      auditID,
      stage,
      requestURI,
      verb: this.#info.verb,
      user: userFields(this.#user ?? {}),
      impersonatedUser: this.#impersonated && userFields(this.#impersonated),
      sourceIPs,
      userAgent,
      objectRef: referenceTo(this.#info, this.#body),
      responseStatus: code === undefined ? undefined : statusOf(code, this.#answer),
      requestObject: this.#shown(this.#body),
      responseObject: isWhole ? this.#shown(this.#answer) : undefined,
      requestReceivedTimestamp: microTime(this.#receivedMs),
      stageTimestamp: microTime(Date.now()),
      annotations: Object.keys(this.#annotations).length > 0 ? this.#annotations : undefined,
    }
    this.#sink.write(JSON.stringify(event))
  }

  #shown(object: ApiObject | undefined): unknown {
    if (!object || !this.#decision?.omitManagedFields) return object
    const { items } = object as Partial<ListObject>
    return items ? { ...object, items: items.map(withoutManagedFields) } : withoutManagedFields(object)
  }
}

function withoutManagedFields(object: ApiObject): ApiObject {
  if (!object.metadata?.managedFields) return object
  const { managedFields: _omitted, ...metadata } = object.metadata
  return { ...object, metadata }
}

function referenceTo(info: RequestInfo, body: ApiObject | undefined) {
  if (!info.isResourceRequest) return undefined
  const { resource, namespace, name, apiGroup, apiVersion, subresource } = info
  const { uid, resourceVersion } = body?.metadata ?? {}
  const parts = { resource, namespace, name, uid, apiGroup, apiVersion, resourceVersion, subresource }
  return Object.fromEntries(Object.entries(parts).filter(([, value]) => value))
}

function statusOf(code: number, answer: ApiObject | undefined) {
  if (answer?.kind !== 'Status') return { metadata: {}, code }
  const { status, message, reason, details } = answer as ApiObject & Record<string, unknown>
  return definedOnly({ metadata: {}, status, message, reason, details, code })
}

function microTime(ms: number): string {
  return new Date(ms).toISOString().replace('Z', '000Z')
}
