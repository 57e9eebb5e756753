/** The program of the process in which the terminal plays lessons. */
import { repositoryRoot } from '#kit/repository-root.ts'
import type { Chapter, Lesson } from '../engine/lesson.ts'
import { createLoader, loadProgram } from '../engine/load-in-node.ts'
import { playText } from '../engine/play-text.ts'
import { sendHeartbeat, serveParent } from './serve-parent.ts'

export interface TextToPlay {
  readonly chapter: Chapter
  readonly lesson: Lesson
  readonly text: string
}

serveParent(async ({ chapter, lesson, text }: TextToPlay) => {
  const program = await loadProgram(repositoryRoot, chapter)
  // From this first sign on, silence is the fault of the learner's code.
  sendHeartbeat('')
  return playText(program, lesson, text, createLoader(repositoryRoot, chapter.file), sendHeartbeat)
})
