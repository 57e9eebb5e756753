/** What tests hand to learners' code is frozen. */
import { deepFreeze } from '#kit/deep-freeze.ts'

export { deepFreeze }

/** The exports of a module, with functions that freeze their arguments first. */
export function withFrozenInputs<Module extends object>(module: Module): Module {
  const exports = Object.entries(module).map(([name, part]) => {
    const isFunction = typeof part === 'function' && !/^class\b/.test(String(part))
    return [name, isFunction ? (...inputs: unknown[]) => part(...inputs.map(deepFreeze)) : part]
  })
  return Object.fromEntries(exports) as Module
}
