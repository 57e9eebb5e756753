/**
 * The options of a write, from its query.
 *
 * Source: apimachinery `pkg/apis/meta/v1/validation/validation.go` (ValidateCreateOptions, ValidatePatchOptions).
 */
import { isTrue } from '#apiserver/request-info.ts'
import type { ApiRequest, FieldError, UserInfo } from '#kit/contracts/apiserver.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { memoize } from '#kit/memoize.ts'
import { invalid } from '../errors.ts'
import {
  dryRunErrors,
  forbiddenField,
  goValue,
  invalidValue,
  notSupported,
  required,
  tooLong,
} from '../validation/field-errors.ts'

export const APPLY_PATCH = 'application/apply-patch+yaml'

const VALIDATIONS = ['', 'Ignore', 'Strict', 'Warn']

/** By method, the kind whose fields the query parameters are. */
const optionsKinds: Readonly<Record<string, string>> = {
  POST: 'CreateOptions',
  PUT: 'UpdateOptions',
  PATCH: 'PatchOptions',
}

/** The user, and the options `?dryRun=All` and `?fieldValidation=…`. */
export interface WriteOptions {
  /** Undefined for the server itself, to which no policy applies. */
  readonly user?: UserInfo
  /** The writer's name in managed fields. Undefined for the server itself. */
  readonly manager?: string
  /** Whether an apply takes fields from other managers (`?force=true`). */
  readonly force?: boolean
  /** Throws if an update or patch would have to create the object, and the user may not. */
  authorizeCreation?(): Promise<void>
  readonly dryRun: boolean
  readonly fieldValidation: 'Strict' | 'Warn' | 'Ignore'
  /** Fields that the request's body has twice. */
  readonly duplicateFields?: readonly string[] | undefined
  /** The same, with their lines, for a body in YAML. */
  readonly duplicateKeys?: readonly string[] | undefined
  /** The options as the client has sent them: `dryRun`, `fieldManager`, `fieldValidation`. */
  readonly sent?: Readonly<Record<string, unknown>>
  /** Sends a warning to the client. */
  warn?(warning: string): void
  /** Adds an annotation to the audit event. */
  annotate?: ((key: string, value: string, level?: 'Request') => void) | undefined
}

/** The options that admission needs. */
export function admissionOptions({
  user,
  dryRun,
  sent,
  warn,
  annotate,
}: Pick<WriteOptions, 'user' | 'dryRun' | 'sent' | 'warn' | 'annotate'>) {
  return { user, dryRun, options: sent, warn, annotate }
}

export function writeOptionsOf(request: ApiRequest, user: UserInfo): WriteOptions {
  const { query } = request
  const kind = optionsKinds[request.method]
  const errors = kind ? validateOptions(request) : []
  if (kind && errors.length > 0) throw invalid({ group: 'meta.k8s.io', kind }, '', errors)
  const fieldValidation = query.fieldValidation?.[0]
  return {
    user,
    manager: managerOf(request),
    force: isTrue(query.force),
    dryRun: (query.dryRun ?? []).includes('All'),
    fieldValidation: fieldValidation === 'Strict' || fieldValidation === 'Ignore' ? fieldValidation : 'Warn',
    duplicateFields: request.duplicateFields,
    duplicateKeys: request.duplicateKeys,
    sent: definedOnly({
      dryRun: query.dryRun,
      fieldManager: query.fieldManager?.[0],
      fieldValidation,
    }),
  }
}

function validateOptions({ method, query, contentType }: ApiRequest): FieldError[] {
  const isApply = contentType === APPLY_PATCH
  const fieldValidation = query.fieldValidation?.[0]
  const manager = query.fieldManager?.[0] ?? ''
  return [
    ...(isApply && !manager ? [required('fieldManager', 'is required for apply patch')] : []),
    ...(method === 'PATCH' && !isApply && query.force
      ? [forbiddenField('force', 'may not be specified for non-apply patch')]
      : []),
    ...validateManager(manager),
    ...dryRunErrors(query.dryRun ?? []),
    ...(fieldValidation === undefined || VALIDATIONS.includes(fieldValidation)
      ? []
      : [notSupported('fieldValidation', fieldValidation, VALIDATIONS)]),
  ]
}

const MAX_BYTES = 128
const UNPRINTABLE = /[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u

/** "kubectl" of "kubectl/v1.32.0 (linux/amd64) kubernetes/70d3cc9"; "" when nothing is known. */
export function managerOf({ query, userAgent = '' }: Pick<ApiRequest, 'query' | 'userAgent'>): string {
  const named = query.fieldManager?.[0]
  return named || managerOfAgent(userAgent)
}

const managerOfAgent = memoize((userAgent) => {
  let name = ''
  for (const character of userAgent.split('/')[0] ?? '') {
    if (UNPRINTABLE.test(character)) continue
    if (Buffer.byteLength(name + character) > MAX_BYTES) break
    name += character
  }
  return name
})

/** The error in `?fieldManager=…`, if there is one. */
export function validateManager(name: string): FieldError[] {
  const errors = Buffer.byteLength(name) > MAX_BYTES ? [tooLong('fieldManager', MAX_BYTES)] : []
  let position = 0
  for (const character of name) {
    const what = `invalid character ${codePoint(character)} (at position ${position})`
    if (UNPRINTABLE.test(character)) errors.push(invalidValue('fieldManager', goValue(name), what))
    position += Buffer.byteLength(character)
  }
  return errors
}

/** "U+000A" */
function codePoint(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`
}
