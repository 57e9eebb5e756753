/** The last lesson of a chapter leaves a pass note, which the checker finds. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { type Delivery, receive } from '../../../checker/intake/deliveries.ts'
import type { Lesson } from '../engine/lesson.ts'
import type { ChapterWithCode } from '../engine/lesson-file.ts'
import { LessonFlow } from '../engine/lesson-flow.ts'
import type { Played } from '../engine/played.ts'
import { folderWorkplace } from '../terminal/folder-workplace.ts'
import { LESSON_RECORD } from './submitted-record.ts'

const labs = readCatalog()
const lab = labs[2]!
const SRC = `labs/${lab.name}/src/`

const place = mkdtempSync(join(tmpdir(), 'pass-note-'))
afterAll(() => rmSync(place, { recursive: true }))
const newFolder = () => mkdtempSync(join(place, 'folder-'))

async function handIn(root: string): Promise<Delivery> {
  const folder = newFolder()
  writeFiles(join(folder, 'ann'), readFiles(root))
  const deliveries = await receive([folder], { labs, scratch: newFolder(), recordFile: LESSON_RECORD })
  expect(deliveries).toHaveLength(1)
  return deliveries[0]!
}

describe('a pass note', () => {
  it.each([
    { isLast: true, whose: 'own', failure: undefined, noted: ['3.13'] },
    { isLast: true, whose: 'own', failure: { message: 'no pod is bound' }, noted: undefined },
    { isLast: true, whose: 'after', failure: undefined, noted: undefined },
    { isLast: false, whose: 'own', failure: undefined, noted: undefined },
  ] as const)(
    "comes only from one's own pass of a chapter's last lesson: %j",
    async ({ isLast, whose, failure, noted }) => {
      const told = vi.spyOn(console, 'error').mockImplementation(() => {})
      onTestFinished(() => told.mockRestore())
      const root = newFolder()
      const file = `${SRC}small-scheduler.ts`
      writeFiles(root, [[file, '// mine\r\n']])
      const question = { text: 'Why?', answers: [] }
      const lesson = { id: 'bind', number: 1, kind: 'write', isLast, question, alsoPasses: [] } as unknown as Lesson
      const chapter = { lab: lab.name, step: '3.13', file, lessons: [lesson] }
      const data = {
        chapter,
        stub: '',
        checkpoints: ['', '// mine\n'],
        hunts: {},
        given: {},
      } as unknown as ChapterWithCode
      const workplace = folderWorkplace(root, data, lesson, () => {})
      await new LessonFlow(data, lesson, workplace, async () => ({ run: { failure } }) as Played).play(whose)
      expect((await handIn(root)).passedAtHome).toEqual(noted)
      expect(told).toHaveBeenCalledTimes(noted ? 1 : 0)
    },
  )
})
