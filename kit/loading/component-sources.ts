/**
 * Whose code stands behind `#etcd/…`, `#scheduler/…` and the other components: a solution's or a learner's.
 *
 * `imports` in package.json maps every component to its solution; Node and TypeScript need nothing else. Where a learner's lab takes
 * part, Node's hook, Vite and esbuild ask `findOwnFiles` first.
 */

import { existsSync, readFileSync, statSync } from 'node:fs'
import { join, posix } from 'node:path'
import type { Plugin } from 'esbuild'
import { decodeText } from '#kit/decode-text.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { WITHOUT_EDITOR_PATHS } from './bundle.mjs'
import { withCallRecords } from './call-records.ts'
import { withEnding } from './import-endings.ts'
import { LAB_OF } from './lab-of.ts'
import { completedFile, solutionFile, whoseFile } from './whose-file.ts'

/** As Vite's `resolve.alias` takes it. */
export interface ComponentAlias {
  readonly find: RegExp
  readonly replacement: string
}

/**
 * The aliases that put learners' labs in the place of solutions.
 *
 * @param mine "all", or lab numbers such as "3" or "1,4"; empty or undefined means all solutions
 */
export function componentAliases(mine: string | undefined, root = repositoryRoot): ComponentAlias[] {
  const own = parseMine(mine, root)
  return Object.entries(LAB_OF)
    .filter(([, lab]) => own.includes(numberOf(lab)))
    .map(([component, lab]) => ({
      // The component's given code is the same for both: package.json knows it.
      find: new RegExp(`^#${component}/(?!given/)`),
      replacement: `${join(root, 'labs', lab, 'src').replaceAll('\\', '/')}/`,
    }))
}

/** How loaders (Vite, esbuild, Node) find the learner's files. All paths are absolute, with `/`. */
export interface OwnFiles {
  /** Undefined: as if nothing were the learner's. */
  resolve(specifier: string, importer: string | undefined): string | undefined
  /** A file with parts that are not written, in which the solution stands in for them. Undefined: as it is on the disk. */
  load(file: string): string | undefined
  isOwn(file: string): boolean
}

/**
 * @param mine as for `componentAliases`
 * @param only the files that take a solution's place, from the root. Default: all files of these labs
 * @param prepare changes the text of each file of the learner's. Its path is from the root
 * @param texts the learner's files, by path from the root. Default: those on the disk
 */
export function findOwnFiles(
  mine: string | undefined,
  root = repositoryRoot,
  only?: readonly string[],
  prepare = (text: string, _path: string) => text,
  texts?: ReadonlyMap<string, string>,
): OwnFiles {
  const labs = Object.entries(LAB_OF).filter(([, lab]) => parseMine(mine, root).includes(numberOf(lab)))
  const base = `${withSlashes(root)}/`
  const fromRoot = (file: string) => (withSlashes(file).startsWith(base) ? withSlashes(file).slice(base.length) : '')
  const isOwn = (path: string) => labs.some(([, lab]) => path.startsWith(`labs/${lab}/src/`))
  const isUsed = (path: string) => !only || only.includes(path) || !existsSync(base + solutionFile(path))
  const exists = (path: string) => (texts && isOwn(path) ? texts.has(path) : existsSync(base + path))
  const hasWritten = (path: string) => isOwn(path) && isUsed(path) && exists(path)
  const targetOf = (specifier: string, importer: string) => {
    if (specifier.startsWith('.')) return posix.join(importer, '..', specifier)
    const [, name, path] = /^#(\w+)\/(?!given\/)(.+)$/.exec(specifier) ?? []
    const [, lab] = labs.find(([component]) => component === name) ?? []
    return lab ? `solutions/${lab}/${path}` : ''
  }
  return {
    isOwn: (file) => isOwn(fromRoot(file)),
    resolve(written, importingFile = '') {
      const importer = fromRoot(importingFile)
      const specifier = isOwn(importer) ? withEndingOnDisk(written, importer, root) : written
      if (specifier !== written && !isOwn(pathOfImport(specifier, importer)))
        return base + pathOfImport(specifier, importer)
      const target = targetOf(specifier, importer)
      const file = whoseFile({ specifier, importer, target }, hasWritten)
      // With `texts`, the disk may have lost a file that still counts, or have one that does not count yet.
      const isDeleted = isOwn(target) && !(exists(target) && existsSync(base + target)) && exists(file)
      // A file of the learner's may be a link, which the loader would follow out of the lab.
      return isDeleted || specifier !== written || hasWritten(file) ? base + file : undefined
    },
    load(file) {
      const path = fromRoot(file)
      if (!isOwn(path) || !path.endsWith('.ts') || !exists(path)) return undefined
      const bytes = texts ? Buffer.from(texts.get(path)!) : readFileSync(file)
      const prepared = prepare(decodeText(bytes), path)
      const whole = existsSync(base + solutionFile(path)) ? completedFile(path, prepared) : prepared
      return whole === bytes.toString() ? undefined : whole
    },
  }
}

/** `withEnding` for an import in a learner's file. @param importer from the root */
export function withEndingOnDisk(specifier: string, importer: string, root: string): string {
  return withEnding(specifier, (each) => {
    const file = join(root, pathOfImport(each, importer))
    return existsSync(file) && statSync(file).isFile()
  })
}

/** Where an import in a learner's file leads, if that is in its lab or in `kit/core`. Both paths are from the root. */
export function pathOfImport(specifier: string, importer: string): string {
  if (specifier.startsWith('.')) return posix.join(importer, '..', specifier)
  const [, name, path = ''] = /^#(\w+)\/(.+)$/.exec(specifier) ?? []
  if (name === 'kit') return `kit/core/${path}`
  const lab = importer.split('/')[1]
  if (LAB_OF[name as keyof typeof LAB_OF] !== lab) return ''
  return path.startsWith('given/') ? `labs/${lab}/${path}` : `labs/${lab}/src/${path}`
}

/** As Vite and Vitest write paths, on Windows, too. */
export function withSlashes(path: string): string {
  return path.replaceAll('\\', '/')
}

/**
 * For Vite: a learner's files in the place of the solution, which stands in for what is not written.
 *
 * @param replaced other texts for some of the learner's files, by path from the root
 * @param prepare changes the text of each file that is not replaced
 */
export function learnersFiles(
  mine: string | undefined,
  root = repositoryRoot,
  only?: readonly string[],
  replaced?: ReadonlyMap<string, string>,
  prepare = (_path: string, text: string) => text,
) {
  const own = findOwnFiles(mine, root, only, (text, path) =>
    withCallRecords(replaced?.get(path) ?? prepare(path, text)),
  )
  return {
    name: 'learners-files',
    enforce: 'pre' as const,
    resolveId: (specifier: string, importer?: string) => own.resolve(specifier, importer?.split('?')[0]),
    load: (id: string) => own.load(id.split('?')[0]!),
  }
}

/** The same for esbuild. */
export function componentsPlugin(mine: string | undefined, only?: readonly string[]): Plugin {
  const own = findOwnFiles(mine, repositoryRoot, only)
  return {
    name: 'components',
    setup(build) {
      Object.assign(build.initialOptions, WITHOUT_EDITOR_PATHS)
      if (!mine) return
      build.onResolve({ filter: /^[#.]/ }, ({ path, importer }) => {
        const file = own.resolve(path, importer)
        return file === undefined ? undefined : { path: join(file) }
      })
      build.onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const contents = own.load(path)
        return contents === undefined ? undefined : { contents, loader: 'ts' }
      })
    },
  }
}

/** The learner's labs as numbers. Throws with the list of labs when one does not exist. */
export function parseMine(mine: string | undefined, root = repositoryRoot): number[] {
  if (!mine) return []
  // An edition for the classroom may offer some of the labs only.
  const labs = Object.values(LAB_OF)
    .filter((lab) => existsSync(join(root, 'labs', lab, 'src')))
    .map(numberOf)
  if (mine === 'all') return labs
  return mine.split(',').map((part) => {
    const lab = Number(part.trim())
    if (labs.includes(lab)) return lab
    throw new Error(`There is no lab "${part.trim()}". Labs are ${labs.join(', ')}, or "all".`)
  })
}

function numberOf(lab: string): number {
  return Number(lab.slice(0, 2))
}
