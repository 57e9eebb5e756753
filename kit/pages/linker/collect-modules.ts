/**
 * The kit's code for a page: all modules that some files need, as texts that `linker.ts` loads.
 *
 * A file of the kit is compiled alone, so that any of them can be replaced in the page. A package is one text. For modules of Node's that the
 * code really uses, `node/` has what stands in for them.
 */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import { join } from 'node:path'
import { setImmediate as yieldToTimers } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import { bundle } from '#loading/bundle.mjs'
import { compileModule } from '#loading/compile-module.ts'
import { importsOf } from '#loading/compiled-text.ts'
import { parseSource, spanOf } from '#loading/parse-source.ts'
import { type ImportPatterns, resolveImport } from '#loading/resolve-import.ts'
import { standInFor } from './linker.ts'

export type ModuleTexts = Map<string, string>

const TYPESCRIPT = '@ts-morph/common'

export interface Collector {
  /** Everything that these files need, and they themselves, but without `typeScriptModules`. */
  modulesOf(entries: readonly string[]): Promise<ModuleTexts>
}

/**
 * @param replaced texts of files that need more than a browser has, by path
 * @param keepsComments to remove them takes as long as all the rest, which pays only if the modules cross a network
 */
export function createCollector(
  root: string,
  replaced: ReadonlyMap<string, string> = new Map(),
  { keepsComments = false } = {},
): Collector {
  const { imports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { imports: ImportPatterns }
  const compiled = new Map<string, { text: string; needs: readonly string[] }>()
  const packages = new Map<string, Promise<string>>()

  const compile = (path: string) => {
    let module = compiled.get(path)
    if (!module) {
      const source = replaced.get(path) ?? readFileSync(join(root, path), 'utf8')
      const text = compileModule(keepsComments ? source : withoutComments(source), path)
      module = { text, needs: importsOf(text).map((specifier) => resolveImport(specifier, path, imports)) }
      compiled.set(path, module)
    }
    return module
  }
  const bundled = (name: string) => {
    const text = packages.get(name) ?? bundlePackage(root, name)
    packages.set(name, text)
    return text
  }

  return {
    async modulesOf(entries) {
      const texts: ModuleTexts = new Map([['package.json', JSON.stringify({ imports })]])
      const names = new Set<string>()
      const needed = new Set(entries)
      // It grows while it is read.
      for (const path of needed) {
        if (path.startsWith('node:')) {
          if (existsSync(join(root, standInFor(path)))) needed.add(standInFor(path))
        } else if (/^(kit|extras|labs|solutions|tests)\//.test(path)) {
          // There are hundreds. The line that says what is being done moves.
          await yieldToTimers()
          const { text, needs } = compile(path)
          texts.set(path, text)
          for (const each of needs) needed.add(each)
        } else if (path === 'vitest/internal/browser') {
          texts.set(path, "module.exports = require('vitest')")
          needed.add('vitest')
        } else if (path !== TYPESCRIPT && !NEEDS_NODE.has(path) && !isOnlyInNode(path)) {
          // A text inside a module may look like an import, such as the program of a container.
          names.add(path)
        }
      }
      await Promise.all([...names].map(async (name) => texts.set(name, await bundled(name))))
      return texts
    },
  }
}

/** A script with modules, for `unpackText` and `parseChunk`. */
export function packChunk(name: string, texts: ModuleTexts): string {
  return packedScript(name, JSON.stringify(Object.fromEntries(texts)))
}

/** For `unpackText`. */
export function packedScript(name: string, text: string): string {
  return `(globalThis.kitChunks ??= {})['${name}'] = '${gzipSync(text).toString('base64')}'\n`
}

/** Comments are for people. Lines stay where they are. */
function withoutComments(source: string): string {
  const { comments } = parseSource(source)
  const kept: string[] = []
  let at = 0
  for (const { start, end } of comments.map(spanOf)) {
    kept.push(source.slice(at, start), source.slice(start, end).replace(/[^\n]+/g, ''))
    at = end
  }
  return [...kept, source.slice(at)].join('')
}

/**
 * TypeScript's compiler, which is larger than all other modules together. A program needs it only to compile or to check
 * a learner's code.
 */
export function typeScriptModules(): ModuleTexts {
  // Only this file of the package, as it is: bundling it would take seconds. Without `process`, it looks for no files.
  const file = createRequire(import.meta.url).resolve(`${TYPESCRIPT}/dist/typescript.js`)
  return new Map([[TYPESCRIPT, `const process = undefined; ${readFileSync(file, 'utf8')}\n;module.exports = { ts }`]])
}

/** Packages that only work on Node. */
const NEEDS_NODE = new Set(['@peculiar/x509', 'dockerode', 'esbuild', 'reflect-metadata', 'ws'])

/** "fs", but not "buffer", which is a package, too. */
const isOnlyInNode = (name: string) => isBuiltin(name) && name !== 'buffer'

/** Both are one module: the tests and their runner must share what is declared. */
const VITEST_RUNNER = "export { startTests } from 'vitest/internal/browser'"

async function bundlePackage(root: string, name: string): Promise<string> {
  // Many packages have no default export. It is then undefined.
  const exported = [`import * as all from '${name}'`, `export * from '${name}'`, 'export default all.default']
  const { text } = await bundle({
    runsIn: 'page',
    stdin: { contents: [...exported, ...(name === 'vitest' ? [VITEST_RUNNER] : [])].join('\n'), resolveDir: root },
    format: 'cjs',
    external: ['node:*', 'vite/module-runner'],
    minify: true,
  })
  return text
}
