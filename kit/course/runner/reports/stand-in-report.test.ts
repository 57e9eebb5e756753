import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { readCatalog } from '../../catalog.ts'
import { prepareNotes } from '../../passes/note-file.ts'
import { generateStubTree } from '../../stubs/stub-tree.ts'
import { ownSteps } from './running-parts.ts'
import { standIns } from './stand-in-report.ts'

it('a cluster says in which steps the code of the learner runs', () => {
  const root = mkdtempSync(join(tmpdir(), 'own-steps-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const path of ['solutions/03-scheduler', 'labs/03-scheduler/lab.yaml']) {
    cpSync(join(repositoryRoot, path), join(root, path), { recursive: true })
  }
  const source = join(root, 'labs/03-scheduler/src')
  const { files, tasks } = generateStubTree(repositoryRoot, '03-scheduler')
  writeFiles(source, files)
  const functions = tasks.map(({ file, symbol }) => `${file}:${symbol}`)
  const said = (isSmall = false) => [
    ...ownSteps('3', () => isSmall, functions, root),
    ...standIns('3', () => isSmall, root),
  ]
  expect(said()).toEqual([expect.stringContaining('you have written nothing')])

  const written = [...tasks.filter(({ step }) => step === '3.1'), tasks.find(({ symbol }) => symbol === 'podRequests')!]
  for (const { file, step, symbol } of written) {
    const call = new RegExp(`NotImplemented(?=\\(\\s*'${step}',\\s*'${symbol}')`)
    writeFiles(root, [[file, readFileSync(join(root, file), 'utf8').replace(call, 'Error')]])
  }
  expect(said()).toContain('Lab 3 (Scheduler): your present code of 3.1 has not passed "npm run lab" yet.')
  const lab = readCatalog(root)[0]!
  prepareNotes(root, lab)([{ step: lab.steps[0]!, status: 'passed' }])
  expect(said()).toEqual([
    'Lab 3 (Scheduler): your code runs in 3.1, and in parts of 3.2.',
    'Lab 3 (Scheduler): the solution stands in for what you have not written in 3.2 to 3.12.',
  ])
  expect(said(true)).toEqual([expect.stringContaining('you have written nothing')])
})
