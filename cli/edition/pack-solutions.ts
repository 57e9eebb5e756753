/**
 * Finished components that run and cannot be read: the solution of a lab as one packed bundle, and for each of its files a small module
 * that exports the same from there. So every import of the kit finds what it finds beside the solutions.
 *
 * esbuild removes types and comments; brotli hides the rest from people, editors and `grep`. That is no secret. The bundle has
 * shortened names, but `PACKED_PARTS` has the solution with all its names.
 */
import { readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { brotliCompressSync } from 'node:zlib'
import { exportsOf } from '#course/migrate/homes.ts'
import { parseFile } from '#course/stubs/declarations.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { bundle } from '#loading/bundle.mjs'

const BUNDLE = 'bundle.mjs'
export const MINIFIED = { format: 'cjs', minify: true } as const

/** What `bundle.mjs` does: each part runs once, when its module is loaded, with what that module has imported. */
const bundleOf = (
  packed: string,
) => `/** The finished component, for a cluster that works while you write yours. There is nothing to read here. */
import { brotliDecompressSync } from 'node:zlib'

/** By path. The pages of the guides run them, too. */
export const parts = JSON.parse(brotliDecompressSync(Buffer.from('${packed}', 'base64')).toString('utf8'))

export function part(path, imports) {
  const module = { exports: {} }
  new Function('require', 'module', parts[path])((name) => imports[name], module)
  return module.exports
}
`

/** Texts by path under `solutions/<lab>`. */
export async function packSolution(root: string, lab: string): Promise<Map<string, string>> {
  const folder = join(root, 'solutions', lab)
  const paths = listFiles(folder).filter((path) => path.endsWith('.ts'))
  const parts = await translate(folder, paths, MINIFIED)
  const files = new Map<string, string>()
  for (const [path, code] of parts) {
    const up = relative(dirname(path), '.').replaceAll('\\', '/') || '.'
    const head = `import { part } from '${up}/${BUNDLE}'`
    files.set(path, moduleOf(head, path, code, readFileSync(join(folder, path), 'utf8')))
  }
  const packed = brotliCompressSync(JSON.stringify(Object.fromEntries(parts))).toString('base64')
  return files.set(BUNDLE, bundleOf(packed))
}

/**
 * A trial takes single functions and methods from a solution, and mixes them with the learner's. So they must keep their
 * names, and helpers their tag. Returns the content of `PACKED_PARTS`: the code by path from the root.
 */
export async function packParts(root: string, lab: string): Promise<Buffer> {
  const paths = listFiles(join(root, 'solutions', lab)).map((path) => `solutions/${lab}/${path}`)
  const solutionOf = (path: string) => parseFile(path, readFileSync(join(root, path), 'utf8'))
  const mixed = paths.filter((path) => path.endsWith('.ts') && !solutionOf(path).wholeHead)
  // Without a format, the exports stay at their declarations.
  const texts = [...(await translate(root, mixed, { format: undefined, platform: 'browser', minifyWhitespace: true }))]
  const tagged = texts.map(([path, code]) => {
    const helpers = solutionOf(path).declarations.flatMap(({ symbol, solutionOnly }) => (solutionOnly ? symbol : []))
    const places = parseFile(path, code).declarations.filter(({ symbol }) => helpers.includes(symbol))
    const tag = (text: string, start: number) => `${text.slice(0, start)}/** @solution-only */${text.slice(start)}`
    return [path, places.map(({ start }) => start).reduceRight(tag, code)]
  })
  return brotliCompressSync(JSON.stringify(Object.fromEntries(tagged)))
}

/** Each file alone, so that a learner's file can take its place. Returns the code by path. */
export async function translate(
  folder: string,
  paths: readonly string[],
  options: Partial<Parameters<typeof bundle>[0]>,
) {
  const entryPoints = paths.map((path) => join(folder, path))
  const { files } = await bundle({
    runsIn: 'node',
    entryPoints,
    outbase: folder,
    outdir: folder,
    bundle: false,
    ...options,
  })
  const codeOf = (path: string) => files.find((file) => file.path === join(folder, path.replace(/ts$/, 'js')))!.text
  return new Map(paths.map((path) => [path, codeOf(path)]))
}

/**
 * A module with the same imports and exports as the source, which runs its packed code.
 *
 * @param head declares the function `part`
 */
export function moduleOf(head: string, path: string, code: string, source: string): string {
  const imported = [...new Set([...code.matchAll(/\brequire\("([^"]+)"\)/g)].map(([, specifier]) => specifier!))]
  const exported = exportsOf(source).flatMap(({ name, isType }) => (isType ? [] : [name]))
  const { statements } = parseFile(path, source)
  const given = imported
    .map((specifier, index) => `'${specifier}': ${usedPartOf(`i${index}`, specifier, statements)}`)
    .join(', ')
  return [
    head,
    ...imported.map((specifier, index) => `import * as i${index} from '${specifier}'`),
    `export const { ${exported.join(', ')} } = part('${path}', { ${given} })`,
    '',
  ].join('\n')
}

/**
 * Code for an object with only those names that the source imports from another file of its lab. With the whole
 * namespace, a bundle would keep all functions of a learner's file, and the cluster would say that they all run.
 */
function usedPartOf(
  namespace: string,
  specifier: string,
  statements: ReturnType<typeof parseFile>['statements'],
): string {
  if (!specifier.startsWith('.')) return namespace
  const getters: string[] = []
  for (const statement of statements) {
    if (!('source' in statement) || statement.source?.value !== specifier) continue
    if (statement.type !== 'ImportDeclaration') return namespace
    for (const each of statement.importKind === 'type' ? [] : statement.specifiers) {
      if (each.type !== 'ImportSpecifier' || each.imported.type !== 'Identifier') return namespace
      const { name } = each.imported
      if (each.importKind !== 'type') getters.push(`get ${name}() { return ${namespace}.${name} }`)
    }
  }
  return `{ ${getters.join(', ')} }`
}
