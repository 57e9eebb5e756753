/**
 * JSON patch: a list of operations. Either all of them are applied, in order, or none. A library does the work.
 *
 * Kubernetes allows more than the RFC does, and so do we. `replace` also sets a field that is missing, `test` takes a
 * missing field for null, and a negative index counts from the end of its list.
 *
 * Source: RFC 6902; evanphx/json-patch 4.12; apiserver `pkg/endpoints/handlers/patch.go` (jsonPatcher) for the answers
 * to bad patches.
 */
import { applyPatch, type Operation, Pointer } from 'rfc6902'
import { isMap, type Json } from '#apiserver/patch/merge-patch.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { badRequest } from '../errors.ts'

const MAX_OPERATIONS = 10_000
/** As much as a request may bring. */
const MAX_COPIED_CHARACTERS = 3 * 1024 * 1024

/**
 * The target after all operations; the target itself is not changed. A patch that is no list is a 400, an operation that
 * cannot be done (a parent that is missing, a `test` that fails) a 422 "the server rejected our request due to an error
 * in our request". With `mayFailTest`, a `test` that fails gives the unchanged target instead.
 */
export function applyJsonPatch(target: Json, patch: Json, { mayFailTest = false } = {}): Json {
  if (!Array.isArray(patch) || !patch.every(isMap))
    throw badRequest('json: cannot unmarshal object into Go value of type jsonpatch.Patch')
  if (patch.length > MAX_OPERATIONS) {
    throw new StatusError(
      413,
      'RequestEntityTooLarge',
      `The allowed maximum operations in a JSON patch is ${MAX_OPERATIONS}, got ${patch.length}`,
    )
  }
  // The library changes lists and maps in place, and the first operation may replace the root.
  const root = { target: structuredClone(target) }
  let copied = 0
  for (const { path, from, ...operation } of patch as unknown as Sent[]) {
    if (!isPointer(path) || (from !== undefined && !isPointer(from))) throw rejected()
    const source = from === undefined ? undefined : withPlainIndexes(root, `/target${from}`)
    const within = { ...operation, from: source, path: destinationOf(root, `/target${path}`, operation.op, source) }
    if (within.op === 'copy') copied += sizeAt(root, within.from)
    if (copied > MAX_COPIED_CHARACTERS) throw copiesTooMuch(copied)
    if (namesItems(root, within.path) && namesItems(root, within.from) && isDone(root, within)) continue
    if (mayFailTest && within.op === 'test') return target
    throw rejected()
  }
  return root.target
}

/** As clients send it: anything may be missing, or something else. */
interface Sent {
  readonly op?: unknown
  readonly path?: unknown
  readonly from?: unknown
  readonly value?: unknown
}

/** Before something is put in front of it. */
function isPointer(text: unknown): text is string {
  return typeof text === 'string' && /^($|\/)/.test(text)
}

/** The path with plain indexes. An item that is inserted at -1 becomes the last one of the longer list. */
function destinationOf(root: object, path: string, op: unknown, source: string | undefined): string {
  const plain = withPlainIndexes(root, path)
  const changesParent = op === 'move' && lookUp(root, source).parent !== lookUp(root, plain).parent
  return op === 'add' || op === 'copy' || changesParent ? withPlainIndexes(root, path, 1) : plain
}

/** Replaces each negative index. `newItems` is the number of items by which the list at the pointer's end will grow. */
function withPlainIndexes(root: object, pointer: string, newItems = 0): string {
  const tokens = pointer.split('/')
  let parent: unknown = root
  for (let at = 1; at < tokens.length && parent; at++) {
    if (Array.isArray(parent) && /^-[1-9][0-9]*$/.test(tokens[at]!)) {
      const length = parent.length + (at === tokens.length - 1 ? newItems : 0)
      tokens[at] = String(length + Number(tokens[at]))
    }
    parent = lookUp(parent, `/${tokens[at]}`).value
  }
  return tokens.join('/')
}

function isDone(root: object, operation: Sent & { readonly path: string }): boolean {
  const { parent, value } = lookUp(root, operation.path)
  const isMissingField = isMap(parent) && value === undefined
  if (isMissingField && operation.op === 'test') return operation.value === null
  const op = isMissingField && operation.op === 'replace' ? 'add' : operation.op
  try {
    return applyPatch(root, [{ ...operation, op } as Operation])[0] === null
  } catch {
    // A pointer that is none.
    return false
  }
}

/** The value at a pointer, and the list or map that contains it. Undefined if the pointer has no target. */
function lookUp(
  root: object,
  pointer = '',
): { readonly parent?: unknown; readonly key?: string; readonly value?: unknown } {
  try {
    return Pointer.fromJSON(pointer).evaluate(root)
  } catch {
    return {}
  }
}

/** Only items of lists and entries of maps count, and not other properties in JavaScript (`length`, `__proto__`). */
function namesItems(root: object, pointer: string | undefined): boolean {
  const { parent, key = '' } = lookUp(root, pointer)
  if (key === '__proto__') return false
  return !Array.isArray(parent) || /^(-|0|[1-9][0-9]*)$/.test(key)
}

function sizeAt(root: object, pointer: string | undefined): number {
  return JSON.stringify(lookUp(root, pointer).value ?? null).length
}

function rejected(): StatusError {
  return new StatusError(422, 'Invalid', 'the server rejected our request due to an error in our request', {})
}

/** Limits the size: thirty operations that each copy the object into itself would make it a billion times larger. */
function copiesTooMuch(size: number): StatusError {
  const why = `the accumulated size increase of copy is ${size}, exceeding the limit ${MAX_COPIED_CHARACTERS}`
  return new StatusError(413, 'RequestEntityTooLarge', `Unable to complete the copy, ${why}`)
}
