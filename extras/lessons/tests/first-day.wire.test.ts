/**
 * Lessons on a learner's first day, with the real command. `tests/commands/first-day.wire.test.ts` says where it runs.
 *
 * @module-tag slow
 * @module-tag own-process
 */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { beginFirstDay } from '#authoring/gate/first-day.ts'
import { LONGEST_WAIT_MS } from '#testing/timeout-factor.ts'
import { readRecord } from '../engine/record-file.ts'

const SCHEDULER = 'labs/03-scheduler/src/small-scheduler.ts'
const { root, read, start } = beginFirstDay()

it('passes a lesson', async () => {
  const lesson = start('lesson')
  lesson.type('1')
  await expect.poll(lesson.output).toContain(`Write in ${SCHEDULER}`)
  const firstLine = read(SCHEDULER).replace('// Your first line goes here.', "await bind(pod, 'node-1')")
  writeFileSync(join(root, SCHEDULER), firstLine)
  await expect.poll(() => readRecord(root, 'scheduler-1').passed).toBe(true)
  await lesson.endsWith(0)
})

it('passes a shop lesson', { tags: 'not-sampled', timeout: 600_000 }, async () => {
  const takeCheckpoint = start('lesson', 'scheduler-loop')
  for (const line of ['1', 'c']) takeCheckpoint.type(line)
  await takeCheckpoint.endsWith(0)

  const shop = start('lesson', 'shop-open')
  shop.type('kubectl apply -f shop.yaml')
  // Under Wine on a busy machine, the command and the cluster can each take a minute or two to start.
  await expect.poll(shop.output).toContain('This cluster and its containers are simulated.')
  await expect.poll(shop.output, { timeout: 2 * LONGEST_WAIT_MS }).toContain('$ kubectl apply')
  await expect.poll(shop.output).toContain('created')
  const manifest = '.lab/shop/shop-open/shop.yaml'
  writeFileSync(join(root, manifest), read(manifest).replace('replicas: 1', 'replicas: 3'))
  shop.type('kubectl apply -f shop.yaml')
  await expect.poll(() => readRecord(root, 'shop-open').passed).toBe(true)
  await shop.endsWith(0)
})
