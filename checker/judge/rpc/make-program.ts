/**
 * Builds the program that sandboxes run for one lab of a submission. The bundler gets a folder with the learner's files and the given code,
 * and runs in a sandbox, where it can read nothing else. The program that earns points holds no test, no solution of a
 * part that is judged, and no other submission.
 */
import { mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { LAB_OF } from '#loading/lab-of.ts'
import { BUNDLER } from '../judge-program.ts'
import type { Isolation } from '../sandbox/isolate.ts'
import { readAnswer } from '../sandbox/read-answer.ts'
import { plainSource } from './plain-source.ts'
import { type Bundle, ENTRY, PROGRAM, PROGRAM_FOLDER, TREE } from './program-name.ts'

/** A hundred times the size of a lab. */
const MAX_BYTES = 32 * 1024 * 1024

export interface Workplace {
  /** The tree with the learner's files in `labs/<lab>/src`. */
  readonly root: string
  readonly lab: string
  /** A folder in the tree, for the program and for temporary files. */
  readonly place: string
  readonly owner: string
}

/** What to bundle together with the learner's files. */
export interface Recipe {
  /** The text of the first module, which lies at the root of the tree. */
  readonly entry: string
  /** The files that it needs besides the lab's given code and the kit's core, from the root. */
  readonly files: readonly string[]
  readonly hasSourceMap: boolean
}

const DRIVER: Recipe = { entry: "import './checker/judge/rpc/driver.ts'", files: [], hasSourceMap: true }

/** Returns the folder with the program that answers the judge's calls. */
export async function makeProgram(workplace: Workplace, start: Isolation['start']): Promise<string> {
  const { code, map } = await bundleInSandbox(workplace, start, DRIVER)
  const folder = join(workplace.place, PROGRAM_FOLDER)
  mkdirSync(folder)
  writeFileSync(join(folder, PROGRAM), code)
  writeFileSync(join(folder, `${PROGRAM}.map`), map)
  return folder
}

export async function bundleInSandbox(
  { root, lab, place, owner }: Workplace,
  start: Isolation['start'],
  recipe: Recipe,
): Promise<Bundle> {
  const bundler = join(place, 'bundler')
  writeTree(root, lab, join(bundler, TREE), recipe)
  writeFileSync(join(bundler, PROGRAM), readFileSync(join(root, BUNDLER)))
  const packages = realpathSync(join(root, 'node_modules'))
  const bundle = JSON.parse(await readAnswer(start, { program: bundler, packages, owner }, MAX_BYTES)) as Bundle
  rmSync(bundler, { recursive: true })
  return bundle
}

/** All files that the bundler may read, without packages. */
function writeTree(root: string, lab: string, tree: string, { entry, files, hasSourceMap }: Recipe): void {
  const component = Object.entries(LAB_OF).find(([, folder]) => folder === lab)?.[0]
  const src = `labs/${lab}/src`
  for (const folder of ['kit/core', 'checker/judge/rpc', `labs/${lab}/given`]) {
    writeFiles(join(tree, folder), readFiles(join(root, folder)))
  }
  writeFiles(tree, [[ENTRY, entry], ...files.map((path) => [path, readFileSync(join(root, path))] as const)])
  const own = [...readFiles(join(root, src), true)].map(([path, text]) => [path, plainSource(path, text)] as const)
  writeFiles(join(tree, src), own)
  const { imports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { imports: object }
  // Without `type`, the modules that throw can be CommonJS.
  const settings = { imports: { ...imports, [`#${component}/*`]: `./${src}/*` }, hasSourceMap }
  writeFileSync(join(tree, 'package.json'), JSON.stringify(settings))
}
