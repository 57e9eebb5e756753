import { expect, it, onTestFinished, vi } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { createResultCache } from '#course/runner/session/result-cache.ts'
import { createSmallRepository, writeFiles } from '#tests/testing/small-repository.ts'
import { judgeOwnLabs } from './own-labs.ts'

vi.mock('../own-code/run-tests.ts', () => ({ runTests: async () => ({ verdict: 'untestable' }) }))

it('takes the pass of npm run lab for exactly this code, and does not blame code that cannot be tested', async () => {
  const { root, add, remove } = createSmallRepository(false)
  onTestFinished(remove)
  const lab = readCatalog(root)[0]!
  const save = (text: string) => writeFiles(root, { [`labs/${lab.name}/src/add.ts`]: text })

  save(add)
  const passed = { lab, step: lab.steps[0]!, status: 'passed', tests: [], parts: [] } as const
  createResultCache(root).write(lab, [passed])
  expect(await judgeOwnLabs(root)).toMatchObject([{ state: 'right' }])

  save(`${add}// edited\n`)
  expect(await judgeOwnLabs(root)).toMatchObject([{ state: 'untestable' }])
})
