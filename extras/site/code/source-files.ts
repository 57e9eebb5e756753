/**
 * The code that pages show and check types against. It never has a solution: a lab's `src` is its stubs, or what the
 * reader has written.
 */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { LIB_FOLDER } from '../course-data/source-address.ts'

/** Texts by path from the root. */
export type Sources = ReadonlyMap<string, string>

const KIT_FOLDERS = ['kit/core', 'kit/simulators', 'kit/testing', 'kit/cluster', 'kit/simulation', 'kit/examples']
/** The kit's own tests, and a teacher's hidden ones. */
const NOT_SHOWN = /^kit\/.*\.test\.ts$|^labs\/[^/]+\/tests\/hidden\//
/** What the files of learners can import. */
const TYPE_PACKAGES = ['kubernetes-types', '@types/node']

export function readSources(root: string, labs: readonly Lab[]): Sources {
  const folders = [...KIT_FOLDERS, ...labs.flatMap(({ name }) => [`labs/${name}/given`, `labs/${name}/tests`])]
  const isShown = (path: string) => /\.(ts|yaml)$/.test(path) && !NOT_SHOWN.test(path)
  const { imports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { imports: unknown }
  return new Map([
    ['package.json', JSON.stringify({ imports })],
    ...folders.flatMap((folder) => readFolder(join(root, folder), folder, isShown)),
    ...TYPE_PACKAGES.flatMap((name) => packageTypes(root, name)),
  ])
}

/** The types of JavaScript itself. They come with TypeScript's compiler, which takes a moment to load. */
export async function readLibraryTypes(): Promise<Sources> {
  const { getLibFiles } = await import('@ts-morph/common')
  const libs = getLibFiles().filter(({ fileName }) => /^lib\.(es|decorators)/.test(fileName))
  return new Map(libs.map(({ fileName, text }) => [`${LIB_FOLDER}/${fileName}`, text]))
}

function packageTypes(root: string, name: string): [string, string][] {
  const folders = createRequire(join(root, 'package.json')).resolve.paths(name) ?? []
  const manifest = folders.map((folder) => join(folder, name, 'package.json')).find(existsSync)
  return manifest ? readFolder(dirname(manifest), `node_modules/${name}`, (path) => path.endsWith('.d.ts')) : []
}

function readFolder(folder: string, shownAs: string, isWanted: (path: string) => boolean): [string, string][] {
  const paths = listFiles(folder, true).filter((path) => isWanted(`${shownAs}/${path}`))
  return paths.map((path) => [`${shownAs}/${path}`, readFileSync(join(folder, path), 'utf8')])
}
