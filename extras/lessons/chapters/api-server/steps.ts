/** What the scenes of the lessons have in common. They check the store itself, which keeps their pictures short. */

import type { Item } from '#apiserver/given/small/api.ts'
import { isMap } from '#apiserver/patch/merge-patch.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { Call } from '../../../../labs/02-apiserver/tests/small/requests.ts'
import type { ApiServerWorld, Request, ServerName } from '../../../../labs/02-apiserver/tests/small/world.ts'

export const SOURCE = 'Kubernetes documentation "Kubernetes API Concepts"'
const PAUSE_MS = 500

/** Tells the timeline what a client wants, sends the request, and waits for any answer. */
export async function act(world: ApiServerWorld, note: string, call: Call, server?: ServerName): Promise<Request> {
  await world.judge.run(PAUSE_MS)
  world.judge.note(note)
  return world.end(world.send(call, server))
}

/** Like `act`, for a request that must succeed. */
export async function succeed(world: ApiServerWorld, note: string, call: Call, server?: ServerName): Promise<Item> {
  return world.answerTo(await act(world, note, call, server))
}

/** Ana's request goes to A, which is slow. Ben's goes to B meanwhile, and must succeed. It waits for both. */
export async function race(
  world: ApiServerWorld,
  ofAna: Call,
  ofBen: Call,
  slow: 'read' | 'write' = 'write',
): Promise<{ ana: Request; ben: Request }> {
  await world.judge.run(PAUSE_MS)
  world.judge.note(`Ana asks server A, whose ${slow} will be slow`)
  const next = slow === 'read' ? world.nextRead : world.nextWrite
  next.A = 'is late'
  const ana = world.send(ofAna, 'A')
  await world.judge.run(100)
  world.judge.note('meanwhile, Ben asks server B')
  const ben = world.send(ofBen, 'B')
  await world.answerTo(ben)
  await world.end(ana)
  return { ana, ben }
}

/**
 * Fails with the first field in which the two objects differ. Versions are not compared.
 *
 * @param what "the answer"
 */
export function expectObject(
  world: ApiServerWorld,
  what: string,
  actual: unknown,
  expected: ApiObject,
  request = world.requests.at(-1)!,
): void {
  const difference = differenceOf(actual, expected, [])
  if (difference) world.failFor(request, `In ${what}, ${difference}.`)
}

function differenceOf(actual: unknown, expected: unknown, path: readonly string[]): string | undefined {
  if (path.join('.') === 'metadata.resourceVersion' || isSameJson(actual, expected)) return undefined
  if (path.length > 0 && (!isMap(actual) || !isMap(expected))) {
    const [got, wanted] = [actual, expected].map((value) => JSON.stringify(value) ?? 'missing')
    return `${path.join('.')} is ${got}, and should be ${wanted}`
  }
  return Object.keys({ ...Object(expected), ...Object(actual) })
    .map((field) => differenceOf(Object(actual)[field], Object(expected)[field], [...path, field]))
    .find(Boolean)
}

export function withMetadata(object: ApiObject, fields: object): ApiObject {
  return { ...object, metadata: { ...object.metadata, ...fields } }
}

/** @param what "pods/web", or "services/specs/web" */
export function keyOf(what: string): string {
  return `/registry/${what.replace(/[^/]+$/, 'default/$&')}`
}

/** The object in the store, if there is one. */
export function stored<T>(world: ApiServerWorld, what: string): T | undefined {
  return parse<T>(world.store.keys.get(keyOf(what))?.value)
}

/** A learner's server may store anything. */
export function parse<T>(value: string | undefined): T | undefined {
  try {
    return Object(JSON.parse(value!))
  } catch {
    return undefined
  }
}
