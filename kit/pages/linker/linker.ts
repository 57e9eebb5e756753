/**
 * Loads modules from texts in memory. So a page that was opened as a file can run the kit's code, with a learner's files among it.
 *
 * Each text is the body of a function, as `compileModule` writes it. A module runs when it is first needed.
 */
import { AWAITS_AT_TOP, importsOf } from '#loading/compiled-text.ts'
import { withEnding } from '#loading/import-endings.ts'
import { type ImportPatterns, resolveImport } from '#loading/resolve-import.ts'
import { whoseFile } from '#loading/whose-file.ts'
import { evaluate } from './evaluate.ts'
import type { ModuleCode } from './program.ts'
import { StillLoading, whenLoaded } from './still-loading.ts'

/** Modules are known by their paths from the root, which error stacks show in this folder. */
export const ROOT = '/kit-in-page'

/** The folder with replacements for Node's modules that a browser lacks. */
const STAND_INS = 'kit/pages/linker/node/'

const OWN_FILE = /^labs\/[^/]+\/src\//

/** @param module `node:fs/promises` */
export function standInFor(module: string): string {
  return `${STAND_INS}${module.slice('node:'.length).replaceAll('/', '-')}.ts`
}

/** These packages take long to load, and many programs import them but never call them. */
const LOADED_WHEN_USED = new Set(['@babel/parser', 'js-yaml', 're2js', 'sucrase', 'unbash'])

interface Loaded {
  exports: unknown
  /** Set while the module waits at an `await` outside of its functions. */
  running?: Promise<unknown> | undefined
}

/**
 * @param texts by path from the root, or by the name of a package; with package.json
 * @param moved where learners' files stand in the place of solutions: folders by the folders whose place they take. Solutions stand in for
 * files that are missing there.
 */
export function createLinker(texts: ReadonlyMap<string, string>, moved: Readonly<Record<string, string>>) {
  const code = new Map<string, ModuleCode>(texts)
  const { imports } = JSON.parse(texts.get('package.json')!) as { imports: ImportPatterns }
  const loaded = new Map<string, Loaded>()
  /** These modules start again when their import has loaded. In a cycle, another module already has their exports. */
  const interrupted = new Map<string, Loaded>()

  const hasWritten = (path: string) => code.has(path) && Object.values(moved).some((own) => path.startsWith(`${own}/`))
  const placeExactly = (specifier: string, importer: string): string => {
    const target = resolveImport(specifier, importer, imports)
    return target.startsWith('node:') ? standInFor(target) : whoseFile({ specifier, importer, target }, hasWritten)
  }
  const place = (written: string, importer: string): string => {
    const specifier = withEnding(written, (each) => code.has(placeExactly(each, importer)))
    return placeExactly(specifier, importer)
  }
  const read = (path: string): string | undefined => {
    const found = code.get(path)
    if (typeof found !== 'function') return found
    const text = found()
    code.set(path, text)
    return text
  }
  const importModule = (path: string) => (LOADED_WHEN_USED.has(path) ? loadWhenUsed(() => load(path)) : load(path))
  /** The kit may import a module that it never uses in a page. For a learner's file, that cannot be known. */
  const importForLearner = (path: string, importer: string) => {
    const isFile = /^(kit|extras|labs|solutions)\//.test(path) && !path.startsWith(STAND_INS)
    if (isFile) return importModule(path)
    if (!code.has(path)) throw new Error(cannotRun(importer, nameOf(path)))
    return path.startsWith(STAND_INS) ? withAllNames(importModule(path) as object, path) : importModule(path)
  }
  const load = (path: string): unknown => {
    const known = loaded.get(path)
    if (known?.running) throw new StillLoading(known.running)
    if (known) return known.exports
    const text = read(path)
    if (text === undefined) return absent(path)
    const module = interrupted.get(path) ?? { exports: {} }
    interrupted.delete(path)
    loaded.set(path, module)
    try {
      runModule(path, text, module)
    } catch (error) {
      loaded.delete(path)
      if (error instanceof StillLoading) interrupted.set(path, module)
      throw error
    }
    return load(path)
  }
  const runModule = (path: string, text: string, module: Loaded): void => {
    const url = `file://${ROOT}/${path}`
    const awaits = text.startsWith(AWAITS_AT_TOP)
    const importPath = OWN_FILE.test(path) ? importForLearner : importModule
    const require = Object.assign((name: string) => importPath(place(name, path), path), { later: whenLoaded })
    // On one line with the text's first, so that stacks show the lines of the file.
    const body = `(${awaits ? 'async ' : ''}function (require, module, exports, $meta) {${text}\n})`
    const run = compile(body, url, path)
    // Inside an async function, `StillLoading` would become a rejection. So its imports are loaded first.
    if (awaits) for (const specifier of importsOf(text)) require(specifier)
    module.running = run(require, module, module.exports, { url })?.then(() => {
      module.running = undefined
    })
  }
  return {
    /** Puts a text in the place of a module, or adds one. */
    define(path: string, text: ModuleCode) {
      code.set(path, text)
      loaded.delete(path)
    },
    /** These modules run again when they are next needed. */
    unload(isMeant: (path: string) => boolean) {
      for (const path of loaded.keys()) if (isMeant(path)) loaded.delete(path)
    },
    read,
    load: (path: string) => whenLoaded(() => load(path)),
  }
}

/** An import itself only asks for `__esModule`. */
function loadWhenUsed(load: () => unknown): unknown {
  return new Proxy({}, { get: (_, name) => name === '__esModule' || Reflect.get(load() as object, name) })
}

function compile(body: string, url: string, path: string) {
  try {
    return evaluate(body, url) as (...scope: unknown[]) => Promise<void> | undefined
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    // Only the browser finds some syntax errors, such as a name that is declared twice, and it names no place.
    const placed = new SyntaxError(`${path}: ${error.message}`)
    placed.stack = `SyntaxError: ${placed.message}\n    at ${url}:${lineOfSyntaxError(body, url, error.message)}:1`
    throw placed
  }
}

/** The number of lines in the shortest beginning of the body that has the same error. */
function lineOfSyntaxError(body: string, url: string, message: string): number {
  const lines = body.split('\n')
  const hasError = (count: number) => {
    try {
      // The last line ends a comment that is cut off. Nothing runs, because the function has no end.
      evaluate(`${lines.slice(0, count).join('\n')}\n/**/`, url)
      return false
    } catch (error) {
      return (error as Error).message === message
    }
  }
  let first = 1
  let last = lines.length - 1
  while (first < last) {
    const middle = Math.floor((first + last) / 2)
    if (hasError(middle)) last = middle
    else first = middle + 1
  }
  return first
}

/** A module of Node's, or a package that needs Node: importing it is no mistake, using it is. */
function absent(path: string): unknown {
  // An import in a lab's `src` leads to the solutions if the learner's file is not here.
  if (path.startsWith('solutions/')) {
    throw new Error(
      `This page does not have ${path.replace(/^solutions\/([^/]+)/, 'labs/$1/src')}. ` +
        'If it is a helper file, open a ZIP file of `labs` on the page of the step. ' +
        'Lessons in the browser cannot use helper files, so move that code into the file of the lesson.',
    )
  }
  if (/^(kit|extras|labs)\//.test(path) && !path.startsWith(STAND_INS)) {
    throw new Error(`This page does not have ${path}.`)
  }
  return new Proxy({}, { get: (_, name) => absentExport(name, path) })
}

/** A stand-in has only the exports that the kit uses. The others say so when they are called. */
function withAllNames(standIn: object, path: string): object {
  const module: object = new Proxy(standIn, {
    get(_, name) {
      if (name in standIn) return Reflect.get(standIn, name)
      return name === 'default' ? module : absentExport(name, path)
    },
  })
  return module
}

function absentExport(name: string | symbol, path: string): (() => never) | undefined {
  if (typeof name === 'symbol' || name === '__esModule' || name === 'then') return undefined
  return function absentInBrowsers() {
    throw new Error(`${name} of ${nameOf(path)} is not in browsers.`)
  }
}

function cannotRun(importer: string, module: string): string {
  return `This page cannot run ${importer}, because ${module} is not in browsers. Do without it, or use a terminal.`
}

/** The reverse of `standInFor`. Other paths stay as they are. */
function nameOf(path: string): string {
  if (!path.startsWith(STAND_INS)) return path
  return `node:${path.slice(STAND_INS.length).replace(/\.ts$/, '').replaceAll('-', '/')}`
}
