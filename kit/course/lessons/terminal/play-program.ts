/** The program of the process in which the terminal plays lessons. Code that never comes back can be killed there. */
import { repositoryRoot } from '#kit/repository-root.ts'
import type { Chapter, Lesson } from '../lesson.ts'
import { loadComponent, loadProgram } from '../load-in-node.ts'
import { type LessonRun, playLesson } from '../play-lesson.ts'

export interface PlayRequest {
  readonly chapter: Chapter
  readonly lesson: Lesson
  /** The absolute path of the component's file. */
  readonly path: string
}

export type Played = { readonly run: LessonRun } | { readonly problem: string }
/** A text is a sign of life. */
export type PlayAnswer = Played | string

const tell = (answer: PlayAnswer) => process.send!(answer)

process.on('message', async ({ chapter, lesson, path }: PlayRequest) => {
  try {
    const program = await loadProgram(repositoryRoot, chapter)
    tell('loaded')
    tell({ run: await playLesson(program, lesson, await loadComponent(path), tell) })
  } catch (error) {
    tell({ problem: String((error as Error)?.message ?? error).replace(/^Error transforming .*?\.ts: /, '') })
  }
})
// The code of an earlier run may still fail, with a timer of its own.
process.on('unhandledRejection', () => {})
process.on('disconnect', () => process.exit())
