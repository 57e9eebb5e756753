/**
 * The requests of clients to a store, and its answers.
 */
export interface Version {
  readonly value: string
  readonly createRevision: number
  readonly modRevision: number
  /** 1 when created; one more with each put. */
  readonly version: number
}

export type StoreRequest =
  | { readonly kind: 'get'; readonly key: string }
  /** All keys at once. */
  | { readonly kind: 'list' }
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | { readonly kind: 'delete'; readonly key: string }
  /** Puts `value` under all `keys` if the first still has this mod revision (0: does not exist); otherwise reads the first. */
  | { readonly kind: 'swap'; readonly keys: readonly string[]; readonly ifRevision: number; readonly value: string }

export interface StoreAnswer {
  /** The answer's header: the store's revision just after the operation. */
  readonly revision: number
  /** The versions before the operation, by key. Null for a key that did not exist. */
  readonly found: Readonly<Record<string, Version | null>>
  /** Of a swap. */
  readonly succeeded?: boolean
}

export interface StoreOperation {
  readonly client: string
  /** The member that the client asked. */
  readonly member: string
  readonly request: StoreRequest
  /** Absent if the client got none: the operation may take effect at any later time, or never. */
  readonly answer?: StoreAnswer
  /** Positions among all calls and returns of a trial: only their order counts. */
  readonly calledAt: number
  /** Infinity without an answer. */
  readonly returnedAt: number
  /** Milliseconds since the trial began, for reports. */
  readonly fromMs: number
  readonly toMs: number
}

export function keysOf(request: StoreRequest): readonly string[] {
  if (request.kind === 'list') return []
  return request.kind === 'swap' ? request.keys : [request.key]
}

export function isWrite({ kind }: StoreRequest): boolean {
  return kind === 'put' || kind === 'delete' || kind === 'swap'
}

export function isSame(a: Version | null, b: Version | null): boolean {
  if (a === null || b === null) return a === b
  return (
    a.value === b.value &&
    a.modRevision === b.modRevision &&
    a.createRevision === b.createRevision &&
    a.version === b.version
  )
}

/** True if an answered operation has changed the store, and so has a revision of its own. */
export function hasChanged(request: StoreRequest, answer: StoreAnswer): boolean {
  if (request.kind === 'swap') return answer.succeeded === true
  if (request.kind === 'delete') return answer.found[request.key] !== null
  return request.kind === 'put'
}

export function describeRequest(request: StoreRequest): string {
  switch (request.kind) {
    case 'get':
      return `get ${request.key}`
    case 'list':
      return 'get all'
    case 'put':
      return `put ${request.key} = ${request.value}`
    case 'delete':
      return `delete ${request.key}`
    case 'swap':
      return `if ${request.keys[0]} is of revision ${request.ifRevision}: put ${request.keys.join(', ')} = ${request.value}`
  }
}

function describeAnswer({ revision, found, succeeded }: StoreAnswer): string {
  const outcome = succeeded === undefined ? '' : succeeded ? 'done, ' : 'not done, '
  const what = Object.entries(found).map(([key, version]) => `${key} ${describeVersion(version)}`)
  return `${outcome}at revision ${revision}${what.length > 0 ? `; found ${what.join(', ')}` : ''}`
}

function describeVersion(version: Version | null): string {
  return version ? `= ${version.value} of revision ${version.modRevision}` : 'absent'
}

/** A line for each answered operation, in the order of their calls. */
export function describeOperations(operations: readonly StoreOperation[]): string[] {
  return operations
    .toSorted((a, b) => a.calledAt - b.calledAt)
    .map(({ client, member, request, answer, fromMs, toMs }) => {
      const asked = `${client} asks member ${member}: ${describeRequest(request)}`
      return `  ${(fromMs / 1000).toFixed(3)} s  ${asked}. Answer after ${Math.ceil(toMs - fromMs)} ms: ${describeAnswer(answer!)}`
    })
}
