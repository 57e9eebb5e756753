/** The learner's file and record in a folder of the kit, as the flow of a lesson needs them. */
import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { makeNote } from '#course/passes/make-note.ts'
import { keepNotes, readCode } from '#course/passes/note-file.ts'
import { remindOfNotes } from '#course/passes/reminder.ts'
import { backupFolder } from '#course/stubs/stub-tree.ts'
import { fromEditable, toEditable } from '#kit/editable-text.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import type { Lesson } from '../engine/lesson.ts'
import { fileOf } from '../engine/lesson-code.ts'
import type { ChapterWithCode, Workplace } from '../engine/lesson-file.ts'
import { changeRecord, readRecords } from '../engine/record-file.ts'

/** @param onReplaced gets the folder of the copy, if there was something to keep */
export function folderWorkplace(
  root: string,
  { chapter, stub }: ChapterWithCode,
  lesson: Lesson,
  onReplaced: (copies: string | undefined) => void,
): Workplace {
  const file = fileOf(chapter, lesson)
  const path = join(root, file)
  const text = () => (existsSync(path) ? toEditable(readFileSync(path)).replaceAll('\r\n', '\n') : stub)
  return {
    text,
    replace(next) {
      const copies = [stub, next].includes(text()) ? undefined : backupFolder(root, chapter.lab, new Date())
      if (copies) writeFiles(join(root, copies), [[basename(file), readFileSync(path)]])
      writeFiles(root, [[file, fromEditable(next)]])
      onReplaced(copies)
    },
    notePassedStep(passed) {
      const texts = readCode(root, chapter.lab).set(basename(file), passed)
      const note = makeNote({ id: chapter.step, files: [basename(file)] }, [], texts)
      if (keepNotes(root, chapter.lab, [note])) remindOfNotes(root)
    },
    readRecords: () => readRecords(root),
    changeRecord: (id, change) => changeRecord(root, id, change),
  }
}
