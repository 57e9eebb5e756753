/**
 * Right code gets no note, and passes with the probe in it: each checkpoint, each solution, and the other designs.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readDiagnostics } from '#course/diagnostics/read-diagnostics.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { readCheckpoints } from '../../engine/checkpoints.ts'
import { readChapters } from '../../engine/read-chapters.ts'
import { playAndRead } from './play-and-read.ts'

const DESIGNS = join(root, 'tests/small')

describe.each(readChapters(root))('the chapter $id', (chapter) => {
  const checkpoints = readCheckpoints(root, chapter)
  const designs = listFiles(DESIGNS).filter((path) => path.endsWith(`other-${chapter.id}.ts`))
  const textOf = (design: string) => readFileSync(join(DESIGNS, design), 'utf8')

  it('has no mistake and no type error that a failed run would show', () => {
    expect(designs).not.toEqual([])
    for (const text of [...checkpoints, ...designs.map(textOf)]) {
      expect(readDiagnostics(root, { file: chapter.file, text }, true)).toEqual([])
    }
  })

  it.each(chapter.lessons)('gets no note in the scene of $name', async (lesson) => {
    const { said } = await playAndRead(chapter, { ...lesson, alsoPasses: [] }, checkpoints[lesson.number]!)
    expect(said.map(({ lead }) => lead?.text)).toEqual(['Passed.'])
  })

  // A design need not pass the scenes that only lessons have, and a released one need not pass the stricter ones.
  it.each(designs)('gets no note in a run of %s', async (design) => {
    const { played } = await playAndRead(chapter, chapter.lessons.at(-1)!, textOf(design))
    expect(played).toMatchObject({ notes: [] })
  })
})
