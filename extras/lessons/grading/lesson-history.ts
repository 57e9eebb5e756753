/**
 * How a student has come to the code of a chapter: by writing, by watching, or with our checkpoints.
 *
 * The judge tells only what the code passes. This comes from the record of lessons, and from a comparison of the file
 * with the checkpoints. It never gives points.
 */

import { basename } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import type { Delivery } from '../../../checker/intake/deliveries.ts'
import { readNote } from '../../../checker/intake/take-in.ts'
import type { Chapter } from '../engine/lesson.ts'
import { codeOf } from '../engine/lesson-code.ts'
import { readChapterCode } from '../engine/read-chapter-code.ts'
import { readChapters } from '../engine/read-chapters.ts'
import type { LessonRecord, LessonRecords } from '../engine/record.ts'
import type { ChapterHistory } from './lesson-results.ts'
import { lessonRecordsOf } from './submitted-record.ts'

const COMMENT_LINE = /^(\/\/|\/?\*)/

/** Adds each student's history in the chapters of the graded steps, if there is any. */
export function withLessonHistory(root: string, deliveries: readonly Delivery[], labs: readonly Lab[]): Delivery[] {
  const steps = labs.flatMap((lab) => lab.steps.filter(({ small }) => small).map(({ id }) => id))
  if (steps.length === 0) return [...deliveries]
  const chapters = readChapters(root)
    .filter(({ step }) => steps.includes(step))
    .map((chapter) => ({ chapter, checkpoints: checkpointsByCode(root, chapter) }))
  return deliveries.map((delivery) => {
    const records = lessonRecordsOf(delivery) ?? {}
    const entries = chapters.flatMap(({ chapter, checkpoints }) => {
      const file = delivery.work?.get(chapter.lab)?.get(basename(chapter.file))
      const sameAs = file === undefined ? undefined : checkpoints.get(bareCode(readNote(file) ?? ''))
      const history = historyOf(chapter, records, sameAs)
      return history.written !== undefined || history.checkpoints.length > 0 ? [[chapter.step, history] as const] : []
    })
    if (entries.length === 0) return delivery
    return {
      ...delivery,
      addedFields: { lessonHistory: Object.fromEntries(entries) },
      needsNoCode: entries.every(([, { written }]) => written === 0),
    }
  })
}

/** The learner has answered the question or watched our lines, and has not begun to write. */
export function hasNotWritten({ passed, watched, firstAnswer, runs }: LessonRecord): boolean {
  return !passed && (watched === true || (firstAnswer !== undefined && runs === 0))
}

/** @param sameAs the checkpoint that has the same code as the student's file */
function historyOf({ lessons }: Chapter, records: LessonRecords, sameAs: number | undefined): ChapterHistory {
  // A hunt is repaired in a copy, so it says nothing about the file.
  const inFile = lessons.filter(({ kind }) => kind !== 'hunt')
  // Own lines can be the same as ours, letter by letter. So a pass in the record counts more than the comparison.
  const taken = inFile.filter(
    ({ id, number }) => records[id]?.tookCheckpoint || (number === sameAs && !records[id]?.passed),
  )
  const checkpoints = taken.map(({ number }) => number)
  const begun = lessons.flatMap(({ id }) => records[id] ?? [])
  if (begun.length === 0) return { checkpoints }
  const written = inFile.filter(({ id }) => records[id]?.passed && !records[id].tookCheckpoint)
  return { checkpoints, written: written.length, watched: begun.filter(hasNotWritten).length }
}

/** A checkpoint is also known with the given code that the next lesson adds to it. */
function checkpointsByCode(root: string, chapter: Chapter): Map<string, number> {
  const code = readChapterCode(root, chapter)
  const numbers = new Map<string, number>()
  let previous = 0
  for (const lesson of chapter.lessons.filter(({ kind }) => kind !== 'hunt')) {
    const { before, after } = codeOf(code, lesson)
    if (before) numbers.set(bareCode(before), previous)
    if (after) numbers.set(bareCode(after), lesson.number)
    previous = lesson.number
  }
  return numbers
}

/** Without lines of comments, and without what a formatter changes. */
function bareCode(text: string): string {
  const lines = text.split('\n').filter((line) => !COMMENT_LINE.test(line.trim()))
  return lines
    .join('')
    .replace(/[\s;,]/g, '')
    .replaceAll('"', "'")
}
