/**
 * Lets Node import any TypeScript, and the learner's labs in the place of the solutions. Types are removed, not checked.
 * Lines stay where they are, so stack traces need no source maps.
 */
import { readFileSync } from 'node:fs'
import modules from 'node:module'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { testRunFolder } from './test-run-folder.mjs'

const require = modules.createRequire(import.meta.url)
const ROOT = new URL('../../', import.meta.url).href
const FILE_OF_KIT = /^(authoring|checker|cli|extras|kit|solutions|tests|labs\/[^/]+\/(given|tests))\//

let isRegistered = false
/** @type {import('./component-sources.ts').OwnFiles | undefined} */
let own
/** @type {typeof import('./compile-own-code.ts').compileOwnModule} */
let compileOwnModule

/** For all that this process imports from now on. @param {string} [mine] the learner's labs, such as "3" or "1,4" */
export async function registerHook(mine) {
  if (!isRegistered) {
    // A run of `npm test` starts dozens of processes that load the same files, so they share a cache in its folder.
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
  const ownText = own?.load(filePath)
  if (ownText === undefined && isStrippedByNode(url)) return nextLoad(url, context)
  const text = ownText ?? readFileSync(filePath, 'utf8')
  return { format: 'module', source: compile(text, filePath), shortCircuit: true }
}

/**
 * Node itself is quickest, because its compile cache keeps the results. But it strips no types below `node_modules`, and
 * refuses what is more than a type, such as an enum. So it gets only the kit's own files, which have none of that.
 *
 * @param {string} url
 */
function isStrippedByNode(url) {
  return url.startsWith(ROOT) && !url.includes('/node_modules/') && FILE_OF_KIT.test(url.slice(ROOT.length))
}

/** @param {string} text @param {string} filePath @returns {string} */
function compile(text, filePath) {
  if (own?.isOwn(filePath)) return compileOwnModule(text, filePath)
  return require('sucrase').transform(text, { transforms: ['typescript'], disableESTransforms: true, filePath }).code
}
