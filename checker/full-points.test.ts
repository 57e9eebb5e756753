/**
 * Whoever has solved a lab gets all its points here, too: the boundary between tests and code must not get in the way of right code.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */

import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { labsToCheck } from '#testing/chosen-step.ts'
import { ONE_STEP_OF_EACH_LAB, sample } from '#testing/sampling.ts'
import { gradeOne } from './grade/grade.ts'
import { namespaceIsolation, processIsolation } from './judge/sandbox/isolate.ts'
import { whyNoNamespaces } from './judge/sandbox/namespace.ts'

const BOUNDS = { timeoutMs: 900_000, stuckAfterMs: 60_000, outputBytes: 16_000_000 }
const isolation = !whyNoNamespaces() ? namespaceIsolation : processIsolation

const place = mkdtempSync(join(tmpdir(), 'full-points-'))
afterAll(() => rmSync(place, { recursive: true, force: true }))

const catalog = labsToCheck(readCatalog(root))
const all = catalog.flatMap(({ steps }) => steps)
const chosen = sample(all, { of: 'steps', only: [...ONE_STEP_OF_EACH_LAB, '3.13'] }, ({ id }) => id)
const chosenLabs = catalog.map((lab) => ({ ...lab, steps: lab.steps.filter((step) => chosen.includes(step)) }))

it.each(chosenLabs)('lab $number', { timeout: BOUNDS.timeoutMs }, async (lab) => {
  const checkout = join(place, lab.name)
  cpSync(join(root, 'solutions', lab.name), join(checkout, 'labs', lab.name, 'src'), { recursive: true })
  const { labs, reason } = await gradeOne(checkout, { root, labs: [lab], isolation, bounds: BOUNDS })
  expect(reason).toBeUndefined()
  const graded = labs.flatMap(({ steps }) => steps)
  expect(graded).toHaveLength(lab.steps.length)
  const lost = graded.filter(({ points, maxPoints }) => points < maxPoints)
  expect(lost.map(({ step, status, detail }) => `${step} ${status}: ${detail}`)).toEqual([])
})
