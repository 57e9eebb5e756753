/** The judge is a stand-in here. `checker.test.ts` runs a hidden test in the real one. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { copyHiddenTests, withHiddenTests } from '../judge/hidden-tests.ts'
import { gradeLab } from '../judge/judge.ts'
import { processIsolation } from '../judge/sandbox/isolate.ts'
import { onlySteps } from './merge.ts'
import { openStore } from './store.ts'
import { tryHiddenTests } from './try-hidden-tests.ts'

let place: string
let judgedSteps: string[]
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'hidden-'))
  judgedSteps = []
})
afterEach(() => rmSync(place, { recursive: true, force: true }))

function tryFiles(paths: readonly string[], status: 'passed' | 'broken' = 'passed'): Promise<string[]> {
  const folder = join(place, 'hidden')
  writeFiles(folder, new Map(paths.map((path) => [path, ''])))
  const labs = onlySteps(readCatalog(), ({ id }) => ['3.3', '3.4'].includes(id))
  return tryHiddenTests(folder, {
    root,
    labs: labs.map((lab) => withHiddenTests(lab, folder)),
    isolation: processIsolation,
    bounds: { timeoutMs: 1, stuckAfterMs: 1, outputBytes: 1 },
    parts: { root, stubs: new Map(), exports: new Map() },
    store: openStore(join(place, 'trial')),
    async judgeSubmission(submission, [lab], _options, judged) {
      const solution = readFileSync(join(root, 'solutions', lab!.name, 'tolerations.ts'), 'utf8')
      expect(submission.labs.get(lab!.name)?.get('tolerations.ts')).toBe(solution)
      const result = { status, passed: 1, total: 1, detail: 'the cause', report: '' }
      judgedSteps.push(...lab!.steps.map(({ id }) => id))
      judged(gradeLab(lab!, { steps: lab!.steps.map(({ id }) => ({ step: id, ...result })) }))
    },
  })
}

it('stops with the cause if our solution fails, and remembers only a pass', async () => {
  await expect(tryFiles(['3.4/a.test.ts'], 'broken')).rejects.toThrow(/nobody was graded.*3\.4.*broken.*the cause/s)
  expect([await tryFiles([]), await tryFiles([])]).toEqual([[], []])
  expect(judgedSteps).toEqual(['3.4h', '3.4h'])
})

it('stops at a folder without a test, and warns of a test that is left out beside another', async () => {
  await expect(tryFiles(['3.3/a.test.ts', '3.4/a.spec.ts'])).rejects.toThrow('3.4 holds no test')
  expect(await tryFiles(['3.4/b.test.ts'])).toEqual([expect.stringContaining('a.spec.ts was not run')])
})

it('only warns if no chosen step has a folder', async () => {
  expect(await tryFiles(['3.5/a.spec.ts'])).toEqual([expect.stringContaining('No hidden tests were run')])
})

it("leads an import to the lab's helper only if it finds nothing where it points", () => {
  const imports = (...paths: string[]) => paths.map((path) => `import { a } from '${path}'\n`).join('')
  writeFiles(place, [
    ['03-scheduler/tests/fixtures.ts', ''],
    ['03-scheduler/tests/checks.ts', ''],
    ['hidden/3.4/checks.ts', ''],
    ['hidden/3.4/a.test.ts', imports('./fixtures.ts', './checks.ts', '../../checks.ts', './missing.ts')],
  ])
  copyHiddenTests(join(place, 'hidden'), join(place, '03-scheduler'))
  expect(readFileSync(join(place, '03-scheduler/tests/hidden/3.4/a.test.ts'), 'utf8')).toBe(
    imports('../../fixtures.ts', './checks.ts', '../../checks.ts', './missing.ts'),
  )
})
