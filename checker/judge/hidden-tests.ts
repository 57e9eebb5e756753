/**
 * Tests that no student has: `--hidden DIR` takes them from folders named after steps, such as `DIR/3.2/edge-cases.test.ts`.
 *
 * Those of a step are a row of their own, `3.2h`, worth as much as the step. So the step keeps its points when they fail. What a student is
 * told of them, the instructor decides.
 */

import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, posix, sep } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import { decodeText } from '#kit/decode-text.ts'
import { copyWithoutJunk } from '#kit/system/copy.ts'
import { listFiles } from '#kit/system/file-tree.ts'

/** Under a lab's folder in a pristine tree, where its own tests are. */
const PLACE = 'tests/hidden'
const RELATIVE_IMPORT = /(?<=\b(?:from|import) *\(? *['"])\.\.?\/[^'"\n]+/g

export function isHidden(step: string): boolean {
  return step.endsWith('h')
}

/** `3.2` for `3.2h`, and for `3.2`. */
export function visibleIdOf(step: string): string {
  return step.replace(/h$/, '')
}

/** @param folder with a folder for each step that has such tests */
export function withHiddenTests(lab: Lab, folder: string | undefined): Lab {
  if (!folder) return lab
  return { ...lab, steps: lab.steps.flatMap((step) => [step, ...hiddenStep(step, folder)]) }
}

function hiddenStep(step: Step, folder: string): Step[] {
  const paths = listFiles(join(folder, step.id), true).filter((path) => path.endsWith('.test.ts'))
  const tests = paths.map((path) => `${PLACE}/${step.id}/${path}`)
  return tests.length > 0 ? [{ ...step, id: `${step.id}h`, title: `${step.title}: hidden tests`, tests }] : []
}

/** The texts of all files in the instructor's folder, by path. */
export function readHiddenTests(folder: string): [path: string, text: string][] {
  return listFiles(folder, true).map((path) => [path, decodeText(readFileSync(join(folder, path)))])
}

/** Puts them into a lab of a pristine tree. */
export function copyHiddenTests(folder: string, lab: string): void {
  const number = Number(lab.split(sep).at(-1)!.slice(0, 2))
  for (const step of readdirSync(folder).filter((name) => name.match(/^(\d+)\.\d+$/)?.[1] === String(number))) {
    copyWithoutJunk(join(folder, step), join(lab, PLACE, step))
    const paths = listFiles(join(lab, PLACE, step), true).filter((path) => path.endsWith('.ts'))
    for (const path of paths) redirectImports(lab, `${PLACE}/${step}/${path}`)
  }
}

/** A copy of a public test imports `./fixtures.ts`. If no such file is beside it, that means the lab's own. */
function redirectImports(lab: string, path: string): void {
  const file = join(lab, path)
  const isIn = (folder: string, specifier: string) =>
    [specifier, `${specifier}.ts`].some((name) => existsSync(join(folder, name)))
  const text = decodeText(readFileSync(file)).replace(RELATIVE_IMPORT, (specifier) =>
    isIn(dirname(file), specifier) || !isIn(join(lab, 'tests'), specifier)
      ? specifier
      : posix.relative(`/${posix.dirname(path)}`, posix.join('/tests', specifier)),
  )
  writeFileSync(file, text)
}

/** As the judge finds them, in the tree that it runs in. */
export function hiddenTestsOf(lab: string): string | undefined {
  const folder = join(lab, PLACE)
  return existsSync(folder) ? folder : undefined
}

/** A hash of all files in a step's folder, and in the folders of other steps that they refer to. */
export function hashOfHidden(folder: string, row: string): string {
  const hash = createHash('sha256')
  const steps = new Set([visibleIdOf(row)])
  for (const step of steps) {
    for (const path of listFiles(join(folder, step), true)) {
      const content = readFileSync(join(folder, step, path))
      hash.update(`${step}/${path}\0${content.length}\0`).update(content)
      for (const [, other] of decodeText(content).matchAll(/\.\.\/(\d+\.\d+)\//g)) steps.add(other!)
    }
  }
  return hash.digest('hex')
}
