/**
 * The border between given code and the verbs of the small API server. The tests and the clusters all call the verbs
 * through it.
 *
 * Guarantee: an argument with a readonly type is frozen. Each API object crosses the border as a copy, in both
 * directions. So a verb may change or keep the objects that it gets and gives away, and nobody else notices.
 */
import { deepFreeze } from '#kit/deep-freeze.ts'
import type { Api } from './api.ts'

export function isolateVerbs(api: Api): Api {
  return {
    create: async (collection, object) => copy(await api.create(deepFreeze(collection), copy(object))),
    get: async (ref) => copy(await api.get(deepFreeze(ref))),
    list: async (selection) => copy(await api.list(deepFreeze(selection))),
    watch: (selection, version, send) => api.watch(deepFreeze(selection), version, (event) => send(copy(event))),
    update: async (ref, object) => copy(await api.update(deepFreeze(ref), copy(object))),
    patch: async (ref, applyPatch) =>
      copy(await api.patch(deepFreeze(ref), (present) => copy(applyPatch(copy(present))))),
    delete: async (ref, options) => copy(await api.delete(deepFreeze(ref), deepFreeze(options))),
    bind: (ref, binding) => api.bind(deepFreeze(ref), copy(binding)),
  }
}

/** As after a trip over the network: without undefined fields. */
function copy<T>(value: T): T {
  return value === undefined ? value : JSON.parse(JSON.stringify(value))
}
