import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { generateAll } from '../stubs.ts'

const LAB_YAML = 'labs/03-scheduler/lab.yaml'
const GUIDE = 'labs/03-scheduler/README.md'
const INCLUDE = '<!-- include: labs/03-scheduler/src/queue.ts#pop -->\n<!-- /include -->\n'

it.each([
  {
    fault: 'a mutant that does not fit',
    path: 'authoring/mutants/03-scheduler.yaml',
    text: '[{ step: "3.1", name: lazy, mistake: Does nothing., file: queue.ts, find: push, replace: "" }]',
    error: '"lazy" does not fit solutions/03-scheduler/queue.ts: the code to find occurs 0 times',
  },
  { fault: 'a wrong include', path: GUIDE, text: INCLUDE.replace('pop', 'push'), error: 'has no symbol push' },
  {
    fault: 'a figure without its mutant',
    path: GUIDE,
    text: `${INCLUDE}<!-- figure: 3.1 obvious -->\n<!-- /figure -->\n`,
    error: 'Step 3.1 has no mutant with `demo: true`',
  },
])('names $fault, and writes nothing', async ({ path, text, error }) => {
  const root = mkdtempSync(join(tmpdir(), 'stubs-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  // The stub is missing and the guide is outdated, so there is something to write.
  writeFiles(root, [
    [LAB_YAML, readFileSync(join(repositoryRoot, LAB_YAML))],
    ['solutions/03-scheduler/queue.ts', '/** @lab 3.1 Do it */\nexport function pop(): void {}\n'],
    [GUIDE, INCLUDE],
    [path, text],
  ])
  const before = readFiles(root)
  await expect(generateAll(root, { labs: [], check: false, force: false })).rejects.toThrow(error)
  expect(readFiles(root)).toEqual(before)
})
