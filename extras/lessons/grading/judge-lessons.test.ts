/**
 * The checker plays real checkpoints in a sandbox, and tells their lessons.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { gradeOne } from '../../../checker/grade/grade.ts'
import { onlySteps } from '../../../checker/grade/merge.ts'
import { namespaceIsolation, processIsolation } from '../../../checker/judge/sandbox/isolate.ts'
import { whyNoNamespaces } from '../../../checker/judge/sandbox/namespace.ts'
import { readCheckpoints } from '../engine/checkpoints.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { createTutorial } from './tutorial.ts'

const BOUNDS = { timeoutMs: 600_000, stuckAfterMs: 60_000, outputBytes: 16_000_000 }
const isolation = whyNoNamespaces() ? processIsolation : namespaceIsolation

const checkout = mkdtempSync(join(tmpdir(), 'lessons-'))
afterAll(() => rmSync(checkout, { recursive: true, force: true }))

it('tells the lesson of a checkpoint, and gives no points for it', { timeout: BOUNDS.timeoutMs }, async () => {
  const chapter = readChapters(root).find(({ id }) => id === 'scheduler')!
  writeFiles(checkout, [[chapter.file, readCheckpoints(root, chapter)[5]!]])
  const labs = onlySteps(readCatalog(root), ({ id }) => id === chapter.step)

  const grade = await gradeOne(checkout, {
    root,
    labs,
    isolation,
    bounds: BOUNDS,
    tutorialJudge: createTutorial(root).judge,
  })

  expect(grade.labs[0]?.steps).toMatchObject([{ points: 0, lessons: { highest: 5, count: chapter.lessons.length } }])
})
