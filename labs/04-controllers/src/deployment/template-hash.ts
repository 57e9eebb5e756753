/**
 * A short name for a pod template. The same template always gets the same name, and different templates almost always
 * get different names.
 *
 * The name is the value of the label `pod-template-hash`, and part of the names of the ReplicaSet and its pods. So if a
 * controller tries to create the same ReplicaSet twice (its cache was out of date, or it was restarted), the server
 * answers AlreadyExists, and there is no second ReplicaSet.
 *
 * Source: kubernetes `pkg/controller/controller_utils.go` (ComputeHash), apimachinery `util/rand` (SafeEncodeString).
 * Upstream hashes a text that only Go can print; any hash that never changes will do.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { PodTemplateSpec } from '#kit/api/objects.ts'

/**
 * The letters and digits that Kubernetes uses in generated names: without vowels, so that no words appear, and without
 * 0, 1 and 3, which look like letters.
 */
const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789'
const FNV_OFFSET = 0x811c9dc5
const FNV_PRIME = 0x01000193

/**
 * A name of 1 to 10 characters from `ALPHABET` for this template.
 *
 * - Equal templates have equal names, in every process and after every restart, also if their fields are in another
 *   order.
 * - Different templates have different names, with rare exceptions.
 * - `collisionCount` changes the name. It is raised if two templates happen to have the same name.
 *
 * Which hash you use is up to you. FNV-1a is one of the simplest: start with `FNV_OFFSET`; for each byte of the text,
 * XOR it into the hash, then multiply by `FNV_PRIME`; keep 32 bits (`Math.imul` and `>>> 0` do that).
 *
 * @lab 4.4 Name a template by its hash
 */
export function podTemplateHash(template: PodTemplateSpec, collisionCount = 0): string {
  throw new NotImplemented(
    '4.4',
    'podTemplateHash',
    'Name a template by its hash',
    'labs/04-controllers/src/deployment/template-hash.ts',
  )
}

/** JSON with the fields of every object in alphabetical order, so that equal values give equal texts. Given. */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`
  if (value === null || typeof value !== 'object') return JSON.stringify(value) ?? 'null'
  const fields = Object.entries(value).filter(([, field]) => field !== undefined)
  fields.sort(([one], [other]) => (one < other ? -1 : 1))
  return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${canonicalJson(field)}`).join(',')}}`
}
