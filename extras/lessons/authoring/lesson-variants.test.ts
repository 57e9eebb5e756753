/**
 * What a task demands, its own lesson checks.
 *
 * @module-tag slow
 */
import { EventEmitter, setMaxListeners } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { sample } from '#testing/sampling.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { checkVariants } from './lesson-variants.ts'

// A variant may wait on its signal once for each pod. Node would warn of a leak.
const { defaultMaxListeners } = EventEmitter
setMaxListeners(0)
afterAll(() => setMaxListeners(defaultMaxListeners))

// Only inside the kit do imports such as `#kit/…` work.
mkdirSync(join(root, '.lab'), { recursive: true })

const sampledChapters = sample(readChapters(root), { of: 'chapters', only: ['scheduler', 'proxy'] }, ({ id }) => id)

describe.each(sampledChapters)('the chapter $id', (chapter) => {
  const folder = mkdtempSync(join(root, '.lab', 'variants-'))
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  it.each(chapter.lessons)('lesson $number fails its sloppy variants, and passes the right ones', async (lesson) => {
    expect(await checkVariants(root, chapter, lesson, folder)).toEqual([])
  })
})
