/**
 * A repository with this kit and one small lab, for tests of the tools. They depend neither on the real labs nor
 * on the state of this checkout.
 */

import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { runStubs } from '#course/stubs/command.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createFolderWithPackages } from '#loading/folder-with-packages.ts'

export interface SmallRepository {
  readonly root: string
  /** Solution texts of the two steps: `add.ts` for 3.1, `plus.ts` for 3.2. */
  readonly add: string
  readonly plus: string
  remove(): void
}

const COPIED = [
  'kit',
  'checker',
  'cli',
  'authoring',
  'extras',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'labs/tsconfig.json',
  'tsconfig.browser.json',
  'pnpm-workspace.yaml',
]

const ADD = `/** Sums. */

/**
 * Adds.
 *
 * @lab 3.1 Add two numbers
 */
export function add(a: number, b: number): number {
  return a + b
}
`
const PLUS = ADD.replaceAll('3.1', '3.2').replaceAll('add', 'plus')

/** @param withKit false for tests that run no commands in it, because copying the kit takes time */
export function createSmallRepository(withKit = true): SmallRepository {
  const root = createFolderWithPackages('small-repository-', join(repositoryRoot, 'node_modules'))
  // The chapters of the lessons are about the real labs.
  const filter = (path: string) => path !== join(repositoryRoot, 'extras/lessons/chapters')
  for (const path of COPIED) {
    if (withKit || path === 'package.json')
      cpSync(join(repositoryRoot, path), join(root, path), { recursive: true, filter })
    else writeFiles(root, { [path.includes('.') ? path : `${path}/empty`]: '' })
  }
  writeFiles(root, {
    'solutions/03-scheduler/add.ts': ADD,
    'solutions/03-scheduler/plus.ts': PLUS,
    'labs/03-scheduler/lab.yaml': `number: 3\ntitle: Sums\nsteps:${yamlOf(1, 'add.ts')}${yamlOf(2, 'plus.ts')}\n`,
    'labs/03-scheduler/tests/step-1.test.ts': testOf('add'),
    'labs/03-scheduler/tests/step-2.test.ts': testOf('plus'),
  })
  runStubs(root, { labs: [], check: false, force: false })
  return { root, add: ADD, plus: PLUS, remove: () => rmSync(root, { recursive: true, force: true }) }
}

/** Writes files, by path under a folder, and returns the folder. */
export function writeFiles(folder: string, files: Readonly<Record<string, string>>): string {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

function testOf(symbol: string): string {
  return `import { expect } from 'vitest'
import { labTest } from '#testing/lab-test.ts'
import { ${symbol} } from '#scheduler/${symbol}.ts'

labTest('adds', { scenario: 'You add 1 and 2.', rule: 'Sums are sums.', source: 'Peano' }, ({ seed }) => {
  seed(7)
  expect(${symbol}(1, 2)).toBe(3)
})
`
}

function yamlOf(number: number, file: string): string {
  return `
  - id: "3.${number}"
    title: Step ${number}
    points: ${number * 10}
    files: [${file}]
    tests: [tests/step-${number}.test.ts]
    hints: [a nudge, the idea, the code]`
}
