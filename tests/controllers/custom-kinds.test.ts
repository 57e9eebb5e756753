/** The controllers' watches of custom resources. */
import { afterEach, beforeEach, expect, it } from 'vitest'
import { type CustomKinds, startCustomKinds } from '#controllers/given/framework/custom-kinds.ts'
import type { Informer } from '#controllers/given/framework/informer.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { AnyObject } from '#kit/contracts/controllers.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'

const ALL = ['create', 'delete', 'get', 'list', 'watch']
/** A group as in the answer to GET /apis of kube-apiserver 1.32. */
const group = (name: string, ...versions: object[]) => ({ metadata: { name, creationTimestamp: null }, versions })
const version = (name: string, plural: string, verbs = ALL) => {
  const responseKind = { group: '', version: '', kind: plural.toUpperCase() }
  const resources = [{ resource: plural, responseKind, scope: 'Namespaced', singularResource: '', verbs }]
  return { version: name, resources, freshness: 'Current' }
}
const STALE = { version: 'v1', freshness: 'Stale' }

let answer: () => unknown
let clock: VirtualClock
let kinds: CustomKinds
let changed: () => void
const stopped: string[] = []
const watched = () => kinds.list().map(({ resource: { plural, version } }) => `${plural} ${version}`)

beforeEach(() => {
  clock = new VirtualClock()
  answer = () => ({
    items: [group('a.com', version('v2', 'as'), version('v1', 'as')), group('b.com', version('v1', 'bs'))],
  })
  const client = { raw: async () => answer() } as unknown as ApiClient
  const definitions = { subscribe: (listener: () => void) => (changed = listener) } as unknown as Informer<AnyObject>
  const start = ({ plural }: { plural: string }) =>
    ({ stop: () => stopped.push(plural) }) as unknown as Informer<AnyObject>
  kinds = startCustomKinds({ client, clock, log: silentLog }, [definitions], start)
  stopped.length = 0
  return kinds.synced
})
afterEach(() => kinds.stop())

it('watches each kind in the preferred version, and knows all versions', () => {
  expect(watched()).toEqual(['as v2', 'bs v1'])
  expect(kinds.find('a.com/v1', 'AS')).toMatchObject({ version: 'v1', plural: 'as' })
  expect(kinds.find('a.com/v3', 'AS')).toBeUndefined()
})

it('watches no kind that is built in, or that cannot be listed, watched and deleted', async () => {
  const items = [
    group('apps', version('v1', 'deployments')),
    group('c.com', version('v1', 'cs', ['delete', 'get', 'list'])),
  ]
  answer = () => ({ items })
  await clock.advanceAsync(30_000)
  expect(watched()).toEqual([])
  expect(kinds.find('c.com/v1', 'CS')).toBeDefined()
})

it('looks again a second after a definition has changed', async () => {
  answer = () => ({ items: [group('b.com', version('v1', 'bs')), group('d.com', version('v1', 'ds'))] })
  changed()
  await clock.advanceAsync(1_000)
  expect(watched()).toEqual(['bs v1', 'ds v1'])
  expect(stopped).toEqual(['as'])
})

it('keeps the kinds of a server that cannot be reached', async () => {
  answer = () => ({ items: [group('b.com', STALE)] })
  await clock.advanceAsync(30_000)
  expect(watched()).toEqual(['bs v1'])
  answer = () => {
    throw new Error('the API server is away')
  }
  await clock.advanceAsync(60_000)
  expect(watched()).toEqual(['bs v1'])
})
