/**
 * Lets Node import TypeScript, and the learner's labs in the place of the solutions. Types are removed, not checked.
 * Lines stay where they are, so stack traces need no source maps.
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import modules from 'node:module'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { replaceFile } from '#kit/system/files.mjs'
import { testRunFolder } from './test-run-folder.mjs'

const require = modules.createRequire(import.meta.url)

let isRegistered = false
/** @type {import('./component-sources.ts').OwnFiles | undefined} */
let own
/** @type {typeof import('./compile-own-code.ts').compileOwnModule} */
let compileOwnModule

/** For all that this process imports from now on. @param {string} [mine] the learner's labs, such as "3" or "1,4" */
export async function registerHook(mine) {
  if (!isRegistered) {
    const runFolder = testRunFolder()
    if (runFolder) modules.enableCompileCache(join(runFolder, 'code'))
    modules.registerHooks({ resolve, load })
    isRegistered = true
  }
  if (!mine) return
  // Only now, because the code that finds the learner's files is TypeScript itself.
  const { findOwnFiles } = await import('./component-sources.ts')
  compileOwnModule = (await import('./compile-own-code.ts')).compileOwnModule
  try {
    own = findOwnFiles(mine)
  } catch {
    // There is no such lab: the command itself says so.
  }
}

/** @type {import('node:module').ResolveHookSync} */
function resolve(specifier, context, nextResolve) {
  const importer = own && context.parentURL?.startsWith('file:') ? fileURLToPath(context.parentURL) : undefined
  const file = own?.resolve(specifier, importer)
  return nextResolve(file === undefined ? specifier : pathToFileURL(file).href, context)
}

/** @type {import('node:module').LoadHookSync} */
function load(url, context, nextLoad) {
  if (!/^file:.*\.m?ts(\?|$)/.test(url)) return nextLoad(url, context)
  const filePath = fileURLToPath(url)
  const text = own?.load(filePath) ?? readFileSync(filePath, 'utf8')
  return { format: 'module', source: compileOnce(text, filePath), shortCircuit: true }
}

/**
 * A run of `npm test` starts dozens of processes that load the same files, so they share the results in its folder.
 *
 * @param {string} text
 * @param {string} filePath
 */
function compileOnce(text, filePath) {
  const runFolder = testRunFolder()
  if (!runFolder) return compile(text, filePath)
  const kept = join(runFolder, 'compiled', createHash('sha256').update(text).digest('hex'))
  if (existsSync(kept)) return readFileSync(kept, 'utf8')
  const code = compile(text, filePath)
  replaceFile(kept, code)
  return code
}

/** @param {string} text @param {string} filePath @returns {string} */
function compile(text, filePath) {
  if (own?.isOwn(filePath)) return compileOwnModule(text, filePath)
  return require('sucrase').transform(text, { transforms: ['typescript'], disableESTransforms: true, filePath }).code
}
