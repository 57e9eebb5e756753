/** The program of the process in which the terminal plays lessons. Code that never comes back can be killed there. */
import { repositoryRoot } from '#kit/repository-root.ts'
import type { Chapter, Lesson } from '../lesson.ts'
import { createLoader, loadProgram } from '../load-in-node.ts'
import { playText } from '../play-text.ts'
import type { Outcome } from '../played.ts'

export interface TextToPlay {
  readonly chapter: Chapter
  readonly lesson: Lesson
  readonly text: string
}

/** A text is a sign of life: the title of the scene that begins, or empty before the first one. */
export type PlayAnswer = Outcome | string

const tell = (answer: PlayAnswer) => process.send!(answer)

process.on('message', async ({ chapter, lesson, text }: TextToPlay) => {
  try {
    const program = await loadProgram(repositoryRoot, chapter)
    tell('')
    tell(await playText(program, lesson, text, createLoader(repositoryRoot, chapter.file), tell))
  } catch (error) {
    tell({ problem: String((error as Error)?.message ?? error), lines: [] })
  }
})
// A real timer of the learner's code may fail at any moment. The scene's verdict counts, and a note names the timer.
process.on('unhandledRejection', () => {})
process.on('uncaughtException', () => {})
process.on('disconnect', () => process.exit())
