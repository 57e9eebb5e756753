/** The decisions that the page and the terminal share, with a cluster that has reached its goals. */
import { expect, it } from 'vitest'
import { type LessonRecord, lessonRecordOf } from '../../engine/record.ts'
import type { ComponentFile } from '../serve-shop.ts'
import { ShopFlow } from './shop-flow.ts'

function createFlow(readFiles: () => ComponentFile[] = () => []): ShopFlow {
  const records: Record<string, LessonRecord> = {}
  return new ShopFlow(
    { id: 'shop-open', part: 1 },
    {
      start: () => ({ ask: async () => ({ isDone: true, manifest: '' }), end() {}, silentSeconds: 1 }),
      readFiles,
      readManifest: () => '',
      replaceManifest() {},
      readRecords: () => records,
      changeRecord(id, change) {
        records[id] = lessonRecordOf({ ...records[id], ...change })
      },
      write() {},
      saveFiles() {},
      showObstacle() {},
    },
  )
}

it("reads the learner's files anew at each start", () => {
  let text = 'broken'
  const flow = createFlow(() => [{ component: 'scheduler', path: 'small-scheduler.ts', text }])
  flow.open()
  text = 'fixed'
  flow.open()
  expect(flow.shop.files).toMatchObject([{ text: 'fixed' }])
})

it('records a pass, and does not draw Continue back to the lesson after that', async () => {
  const flow = createFlow()
  flow.open()
  await flow.pass(1_000)
  const passed = flow.record()
  expect(passed).toMatchObject({ passed: true, workedAt: expect.any(Number) })
  await flow.run('kubectl get pods')
  expect(flow.record()).toEqual(passed)
})
