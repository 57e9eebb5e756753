/**
 * Puts the learner's texts into the programs of a cluster. Their functions and loops get calls to `own-code-reporter.ts`,
 * and all lines stay where they are.
 */
import { join, relative } from 'node:path'
import type { Metafile, Plugin } from 'esbuild'
import { repositoryRoot } from '#kit/repository-root.ts'
import { findOwnFiles, parseMine, withSlashes } from '../component-sources.ts'
import { type BundledCode, hashOf, type OwnTexts, ownFolder } from '../own-texts.ts'
import { ownerOf, unwrittenParts } from '../stand-ins.ts'
import { type Node, type Visit, withInsertions } from '../syntax-tree.ts'
import { symbolAround, withWatchedLoops } from '../watch-loops.ts'

export interface OwnSources {
  readonly mine: string
  /** The files that take a solution's place. Default: all. */
  readonly only: readonly string[] | undefined
  readonly texts: OwnTexts
}

const CALL_IN_BUNDLE = /globalThis\.noteCall\("([^"]+)"\)/g

/** By path. After a save, only the saved file is parsed again. */
const prepared = new Map<string, { text: string; result: string }>()

export function ownCode(sources: OwnSources) {
  return { plugin: pluginFor(sources), codeIn: codeInBundle.bind(undefined, sources) }
}

function pluginFor({ mine, only, texts }: OwnSources): Plugin {
  const own = findOwnFiles(mine, repositoryRoot, only, prepare, texts)
  return {
    name: 'own-code',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^[#.]/ }, ({ path, importer }) => {
        const file = own.resolve(path, importer)
        return file === undefined ? undefined : { path: join(file) }
      })
      onLoad({ filter: /[\\/]labs[\\/][^\\/]+[\\/]src[\\/]/ }, ({ path }) => {
        const text = own.load(path) ?? texts.get(withSlashes(relative(repositoryRoot, path)))
        if (text === undefined) return undefined
        // A cluster judges no step. So esbuild can drop the unwritten parts, and the functions that only they call.
        return { contents: text.replace(/isJudged\$\('[\d.]+'\)/g, 'false'), loader: 'default' }
      })
    },
  }
}

/** @param entry the program's key in `inputs` */
function codeInBundle(
  { mine, only, texts }: OwnSources,
  bundle: string,
  entry: string,
  inputs: Metafile['inputs'],
): BundledCode {
  const imported = new Set([entry])
  // The set grows while it is read.
  for (const file of imported) for (const { path } of inputs[file]?.imports ?? []) imported.add(path)
  const folders = parseMine(mine).map(ownFolder)
  // Where our file stands in for a missing one, the program changes when that file comes back.
  const paths = [...imported]
    .map((path) => path.replace(/^solutions\/([^/]+)\/(?=.*\.ts$)/, 'labs/$1/src/'))
    .filter((path) => folders.some((folder) => path.startsWith(folder)))
    .filter((path) => imported.has(path) || !only || only.includes(path))
  return {
    files: Object.fromEntries(paths.sort().map((path) => [path, hashOf(texts.get(path))])),
    functions: [...bundle.matchAll(CALL_IN_BUNDLE)].map(([, name]) => name!),
  }
}

function prepare(text: string, path: string): string {
  if (prepared.get(path)?.text !== text) {
    prepared.set(path, { text, result: withNotedCalls(path, withWatchedLoops(path, text)) })
  }
  return prepared.get(path)!.result
}

function withNotedCalls(path: string, text: string): string {
  const unwritten = new Set(unwrittenParts(text).map(({ symbol }) => ownerOf(symbol)))
  return withInsertions(text, (visit, wrap) => {
    const { node, parent } = visit
    const message = loggedMessage(node)
    if (message) wrap(message, 'globalThis.noteLog(', ')')
    if (!isFunction(node) || isInFunction(parent)) return
    const body = node.body!
    const symbol = symbolAround({ node: body, parent: visit })
    if (!symbol || unwritten.has(ownerOf(symbol))) return
    const call = `globalThis.noteCall(${JSON.stringify(`${path}:${symbol}`)})`
    if (body.type === 'BlockStatement') wrap({ ...body, start: body.start + 1 }, `${call};`, '')
    else wrap(body, `(${call}, `, ')')
  })
}

/** The first argument of `log.info(…)` or `context.log.warn(…)`. The small components print in this way. */
function loggedMessage({ callee, arguments: [message] = [] }: Node): Node | undefined {
  const isLog = (callee?.object?.property ?? callee?.object)?.name === 'log'
  const isLevel = ['info', 'warn', 'error'].includes(callee?.property?.name ?? '')
  return isLog && isLevel && message?.type !== 'SpreadElement' ? message : undefined
}

function isFunction({ type, body }: Node): boolean {
  return /Function|Method/.test(type) && body !== undefined
}

function isInFunction(visit: Visit | undefined): boolean {
  return visit !== undefined && (isFunction(visit.node) || isInFunction(visit.parent))
}
