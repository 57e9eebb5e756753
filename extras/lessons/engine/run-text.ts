/** A run of a lesson as lines of text: its timeline, its last picture and its verdict. */
import { lastLines } from '#simulation/judge/timeline.ts'
import { pictureLines } from './picture.ts'
import type { LessonRun } from './play-lesson.ts'

export function runLines({ title, timeline, frames, failure }: LessonRun): string[] {
  return [
    `Scene: ${title}`,
    ...lastLines(timeline),
    '',
    ...pictureLines(frames.at(-1)?.picture ?? []),
    '',
    failure ? `Not yet. ${failure.message}` : 'Passed.',
    ...(failure?.thrown ? [`Your code threw ${failure.thrown}`] : []),
    ...(failure?.lines.length ? [`Line ${failure.lines.join(', called from line ')}`] : []),
  ]
}
