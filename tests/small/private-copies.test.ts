/** Given code shares no object with a whole API server or a whole etcd, in the step's tests and in a cluster. */
import { describe, expect, it } from 'vitest'
import type { Api, Item, Server } from '#apiserver/given/small/api.ts'
import type { Member } from '#etcd/given/small/member.ts'
import type { ApiObject, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Store } from '#kit/contracts/small-store.ts'
import { deepFreeze } from '#kit/deep-freeze.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster } from '#simulation/cluster.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { SMALL_CODE, type SmallCode } from '#simulation/small/programs.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import { stagesOf } from '../../labs/02-apiserver/tests/small/stages.ts'
import { withSampledSeeds } from './sampled-seeds.ts'

describe('an API server that erases the objects that it gets and sends', () =>
  testScenes(withSampledSeeds(stagesOf(startErasingServer))))

it.each<[string, Partial<SmallCode>]>([
  ['an API server', { startApiServer: startErasingServer }],
  ['an etcd', { startMember: startErasingMember }],
])('a cluster runs pods on %s that erases its objects after use', async (_, smallCode) => {
  const cluster = await createCluster({ small: true, nodes: 1, smallCode })
  await applyManifest(cluster, exampleFiles()['kit/examples/small/web.yaml']!)
  await cluster.run(5_000)
  expect(cluster.list<Pod>(resources.pods).map(({ status }) => status?.phase)).toEqual(Array(3).fill('Running'))
  expect(cluster.errors).toEqual([])
})

/** Our server, but it erases each object as soon as it may. Its answers are frozen, so a change of one would throw. */
function startErasingServer(server: Server): Api {
  const api = SMALL_CODE.startApiServer(server)
  const answer = async <T>(result: Promise<T>) => deepFreeze(await result)
  const applyTwice = (applyPatch: (present: Item) => ApiObject) => (present: Item) => {
    const lent = structuredClone(present)
    const first = take(applyPatch(lent))
    expect(lent).toEqual(present)
    const second = applyPatch(lent)
    erase(lent)
    expect(second).toEqual(first)
    return first
  }
  return {
    create: (collection, object) => answer(api.create(expectFrozen(collection), take(object))),
    get(ref) {
      expect(ref).not.toHaveProperty('isStatus')
      return answer(api.get(expectFrozen(ref)))
    },
    list: (selection) => answer(api.list(expectFrozen(selection))),
    watch: (selection, version, send) => api.watch(expectFrozen(selection), version, (event) => lend(event, send)),
    update: (ref, object) => answer(api.update(expectFrozen(ref), take(object))),
    patch: (ref, applyPatch) => answer(api.patch(expectFrozen(ref), applyTwice(applyPatch))),
    delete: (ref, options) => answer(api.delete(expectFrozen(ref), expectFrozen(options))),
    bind: (ref, binding) => api.bind(expectFrozen(ref), take(binding)),
  }
}

function startErasingMember(member: Member): Store {
  const store = SMALL_CODE.startMember(member)
  return {
    ...store,
    watch: (prefix, revision, onChange) => store.watch(prefix, revision, (change) => lend(change, onChange)),
  }
}

/** Returns a copy, and erases the original. */
function take<T>(value: T): T {
  const copy = structuredClone(value)
  erase(value)
  return copy
}

/** Passes a copy to `use`, and erases the copy afterwards. */
function lend<T>(value: T, use: (value: T) => void): void {
  const copy = structuredClone(value)
  use(copy)
  erase(copy)
}

/** Throws if any part of the value is frozen. */
function erase(value: unknown): void {
  if (typeof value !== 'object' || value === null) return
  for (const [field, part] of Object.entries(value)) {
    erase(part)
    delete (value as Record<string, unknown>)[field]
  }
}

function expectFrozen<T extends object>(argument: T): T {
  expect(argument).toSatisfy(Object.isFrozen)
  for (const part of Object.values(argument)) if (typeof part === 'object') expectFrozen(part)
  return argument
}
