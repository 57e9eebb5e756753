/**
 * Lets Node import TypeScript: `node --import ./strip-types.mjs`. Types are removed, not checked, and lines stay where they are.
 *
 * For `npm test`. The module runner of Vitest makes a property of every imported name, and tests that only compute take longer with it.
 * Node runs hooks in a thread of their own, which loads this file again.
 */
import { readFileSync } from 'node:fs'
import { createRequire, register } from 'node:module'
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'

const require = createRequire(import.meta.url)

/** @type {import('node:module').LoadHook} */
export function load(url, context, nextLoad) {
  if (!/^file:.*\.ts(\?|$)/.test(url)) return nextLoad(url, context)
  const filePath = fileURLToPath(url)
  const options = { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true, filePath }
  const { code } = require('sucrase').transform(readFileSync(filePath, 'utf8'), options)
  return { format: 'module', source: code, shortCircuit: true }
}

if (isMainThread) register(import.meta.url)
