/**
 * No request causes an internal error: thousands of random requests for all kinds, verbs and patch types, with bodies from the schemas. SEED=…
 * sets the seed.
 *
 * Some errors of clients have the code 500 at upstream's server, and also here.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { schemaNamed, schemaNameOf } from '#apiserver/given/schemas/schemas.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import { parseYaml } from '#kit/yaml.ts'
import { createRandom, type Random } from '#simulators/random.ts'
import { kindRows } from '#tests/apiserver/testing/all-kinds.ts'
import { define, widgetDefinition } from './testing/definitions.ts'
import { startHandler } from './testing/handler-in-memory.ts'

const REQUESTS = 30_000
const ALSO_UPSTREAM = [
  'failed to create typed patch object',
  'resourceVersion should not be set on objects to be created',
  'Internal error occurred: no preferred addresses found',
]
const oneOfEachKind = readFileSync(new URL('./testing/one-of-each-kind.yaml', import.meta.url), 'utf8')

interface Kind {
  /** Of the objects: "apps/v1/namespaces/default/deployments" */
  readonly path: string
  readonly schema: string
  readonly subresources: readonly string[]
  readonly example: ApiObject
}

it('no random request ends in an internal error', async ({ task }) => {
  const seed = Number(process.env.SEED ?? 1)
  task.meta.seed = seed
  const random = createRandom(seed)
  const handler = await startHandler()
  const loose = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
  const whole = { openAPIV3Schema: loose } as never
  await define(handler, widgetDefinition(undefined, { schema: whole, subresources: { status: {} } }))
  /** An example for each message. */
  const failures = new Map<string, string>()
  const codes = new Map<number, number>()
  const kinds = [...builtInKinds(), widgets]
  for (let count = 0; count < REQUESTS; count++) {
    const request = anyRequest(random, random.pick(kinds))
    const [method, path, body] = request
    const { code, object } = await handler.send(method, path, body).catch((error: Error) => {
      // Streams and files are no objects.
      if (/ answered \w+$/.test(error.message)) return { code: 200, object: {} as ApiObject }
      throw error
    })
    codes.set(code, (codes.get(code) ?? 0) + 1)
    const { message = '' } = object as { message?: string }
    if (code === 500 && !ALSO_UPSTREAM.some((text) => message.startsWith(text))) {
      failures.set(message, `${method} ${path} ${JSON.stringify(body)}`)
    }
  }
  handler.stop()
  expect(Object.fromEntries(failures)).toEqual({})
  // Requests that fail authentication or validation do not reach the code behind it.
  expect((codes.get(200) ?? 0) + (codes.get(201) ?? 0)).toBeGreaterThan(REQUESTS / 20)
})

function builtInKinds(): Kind[] {
  const examples = oneOfEachKind.split(/^---$/m).map((text) => parseYaml(text) as ApiObject)
  return kindRows.flatMap(({ resource, subresources }) => {
    const { kind, plural, namespaced } = resource
    const apiVersion = apiVersionOf(resource)
    const path = `${apiVersion}/${namespaced ? 'namespaces/default/' : ''}${plural}`
    const schema = schemaNameOf(resource)
    const example = examples.find((one) => one.kind === kind) ?? { metadata: { name: 'x' } }
    return [
      { path, schema, subresources: subresources.map(({ name }) => name), example: { ...example, apiVersion, kind } },
    ]
  })
}

const widgets: Kind = {
  path: 'example.com/v1/namespaces/default/widgets',
  schema: 'io.k8s.api.core.v1.Pod',
  subresources: ['status'],
  example: { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'x' } },
}

const PARAMETERS = [
  'dryRun=All',
  'force=true',
  'fieldManager=m',
  'fieldValidation=Strict',
  'limit=1',
  'labelSelector=a',
]
const PATCHES = ['PATCH', 'JSON', 'STRATEGIC', 'APPLY']

function anyRequest(random: Random, kind: Kind): [method: string, path: string, body?: unknown] {
  const name = random.chance(0.8) ? (kind.example.metadata?.name ?? 'x') : random.pick(['y', 'default', 'node-1'])
  const subresource = kind.subresources.length > 0 && random.chance(0.2) ? `/${random.pick(kind.subresources)}` : ''
  const query = random.chance(0.2) ? `?${random.pick(PARAMETERS)}` : ''
  const item = `${kind.path}/${name}${subresource}${query}`
  const body = () => anyBody(random, kind)
  if (random.chance(0.3)) return ['POST', kind.path + query, body()]
  if (random.chance(0.2)) return ['PUT', item, body()]
  if (random.chance(0.1)) return ['GET', random.chance(0.5) ? item : kind.path + query]
  if (random.chance(0.1)) return ['DELETE', item, random.chance(0.5) ? undefined : body()]
  const patch = random.pick(PATCHES)
  return [patch, item, patch === 'JSON' ? operations(random, body()) : body()]
}

/** A valid object, with some fields that the kind has, and with some mistakes. */
function anyBody(random: Random, { example, schema }: Kind): unknown {
  if (random.chance(0.01)) return random.pick(ODD)
  const body = merged(example, random.chance(0.7) ? (anyValue(random, schema, 0) as object) : {})
  return { ...(body as object), ...(random.chance(0.9) && { apiVersion: example.apiVersion, kind: example.kind }) }
}

function merged(base: unknown, change: unknown): unknown {
  const isObject = (value: unknown) => typeof value === 'object' && value !== null && !Array.isArray(value)
  if (!isObject(base) || !isObject(change)) return change ?? base
  const result: Record<string, unknown> = { ...(base as object) }
  for (const [name, value] of Object.entries(change as object)) result[name] = merged(result[name], value)
  return result
}

const ODD: readonly unknown[] = [
  null,
  0,
  -1,
  1.5,
  1e300,
  '',
  'x',
  'ä',
  true,
  [],
  {},
  [null],
  [[]],
  { a: {} },
  { a: { b: [{}] } },
  '\u0000',
  [{}],
  '2026-13-01T00:00:00Z',
  '1e999',
  '10.0.0.256',
  'a/b/c',
  '-',
  'UPPER',
  '__proto__',
  'constructor',
  { length: 3 },
]
const TEXTS = [
  'x',
  'a',
  'y',
  '10.0.0.1',
  '80',
  '50%',
  '1Gi',
  'a.b/c',
  '2026-01-01T00:00:00Z',
  'Always',
  'TCP',
  'f00::1',
]

/** @param type as in the schemas: "string", "[]io.k8s…", "map integer" */
function anyValue(random: Random, type: string, depth: number): unknown {
  if (random.chance(0.03)) return random.pick(ODD)
  if (type.startsWith('[]')) {
    return Array.from({ length: random.below(3) }, () => anyValue(random, type.slice(2), depth + 1))
  }
  if (type.startsWith('map ')) return { [random.pick(TEXTS)]: anyValue(random, type.slice(4), depth + 1) }
  const schema = schemaNamed(type)
  if (type === 'integer' || type === 'number') return random.below(100)
  if (type === 'boolean') return random.chance(0.5)
  if (!schema || schema.type === 'any') return random.pick(random.chance(0.5) ? TEXTS : ODD)
  const names = Object.keys(schema.fields)
  const chance = Math.min(0.5, 3 / names.length)
  const chosen = names.filter((name) => depth < 8 && (random.chance(chance) || schema.fields[name]!.required))
  const entries = chosen.map((name) => [name, anyValue(random, schema.fields[name]!.type, depth + 1)])
  if (random.chance(0.05)) entries.push([random.pick(DIRECTIVES), random.pick(ODD)])
  return Object.fromEntries(entries)
}
const DIRECTIVES = [
  '$patch',
  '$retainKeys',
  '$setElementOrder/containers',
  '$deleteFromPrimitiveList/finalizers',
  'other',
]

function operations(random: Random, value: unknown): unknown {
  const paths = [
    '',
    '/',
    '/metadata',
    '/metadata/labels',
    '/metadata/managedFields',
    '/spec',
    '/spec/-',
    '/status',
    '/kind',
  ]
  return Array.from({ length: 1 + random.below(2) }, () => ({
    op: random.pick(['add', 'replace', 'remove', 'test', 'move', 'copy']),
    path: random.pick(paths),
    from: random.pick(paths),
    value: random.chance(0.5) ? value : random.pick(ODD),
  }))
}
