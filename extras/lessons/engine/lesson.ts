/** Chapters and their lessons as plain data, for the page, the terminal and the checker. */
import type { ShopLesson } from '../shop/flow/shop-lesson.ts'

export interface Chapter {
  /** "scheduler", the name of its folder in `extras/lessons/chapters`. */
  readonly id: string
  /** "The scheduler" */
  readonly title: string
  /** The question that the component answers: "Where should a pod run?" */
  readonly subtitle: string
  /** The folder of its lab: "03-scheduler". */
  readonly lab: string
  /** The step that its last lesson passes: "3.13". */
  readonly step: string
  /** The file that grows, from the repository's root. */
  readonly file: string
  /** Part one has what runs a user's pods, and part two what stores the objects. */
  readonly part: 1 | 2
  /** Markdown. A few sentences that open the chapter. */
  readonly opening: string
  /** Questions about earlier chapters, which come before the first lesson. */
  readonly review: readonly ReviewQuestion[]
  readonly lessons: readonly Lesson[]
  /** Markdown. It is shown after the last lesson. */
  readonly ending: string
  /** The shop lessons that follow its lessons or its ending. */
  readonly shop: readonly ShopLesson[]
  /** Markdown. Only the last chapter of a part has it. */
  readonly partEnding: string | undefined
}

/** Both texts are Markdown. */
export interface AnswerChoice {
  readonly text: string
  /** It answers this very choice, whether right or wrong. */
  readonly reply?: string | undefined
}

export interface Question {
  /** Markdown. */
  readonly text: string
  readonly answers: readonly AnswerChoice[]
  /** The index of the right answer. The files count from 1. */
  readonly right: number
}

export interface ReviewQuestion extends Question {
  readonly why: string
}

export interface Lesson {
  /** It never changes, because records and addresses have it: "scheduler-10". Most newer lessons have their name. */
  readonly id: string
  /** What a learner types: "scheduler-assume". */
  readonly name: string
  /** Its position in the chapter, from 1. It changes when a lesson is inserted. */
  readonly number: number
  /** In a hunt, the learner repairs a copy of our version, in which a colleague has changed a line. */
  readonly kind: 'write' | 'hunt'
  /** Given code that the lesson adds to the learner's file: names of declarations in its checkpoint, or outlines. */
  readonly brings: readonly string[]
  readonly title: string
  readonly minutes: number
  /** The title of the scene that the lesson is about. */
  readonly scene: string
  /** The other scenes that must pass, also those of earlier lessons. The last lesson has only its own here. */
  readonly alsoPasses: readonly string[]
  /** Scenes that passed before this lesson, and may fail after it. A later lesson fixes them. */
  readonly breaks: readonly string[]
  /** The last lesson must pass all scenes of the chapter's step. */
  readonly isLast: boolean
  /** Words for the chapter's drawing, which say what the picture shows. */
  readonly shows: readonly string[]
  /** A regular expression. The checkpoint before the lesson fails with such a message. */
  readonly failsWith: string
  /** `evidence` is a regular expression. It finds the right answer in the run of the checkpoint before the lesson. */
  readonly question: Question & { readonly evidence: string }
  /** These three are Markdown. They stand before the question, after it, and after the pass. */
  readonly situation: string
  readonly idea: string
  readonly afterwards: string
  readonly hints: readonly string[]
}

export const PART_NAMES = { 1: 'Part one', 2: 'Part two' } as const

/** "The scheduler, lesson 4 of 11" */
export function placeOf(chapter: Chapter, lesson: Lesson): string {
  return `${chapter.title}, lesson ${lesson.number} of ${chapter.lessons.length}`
}

/** Whether a run shows what the lesson's text is about. */
export function failsAsTold(
  { scene, failsWith }: Lesson,
  {
    title,
    failure,
  }: {
    readonly title: string
    readonly failure?: { readonly message: string; readonly thrown?: string | undefined } | undefined
  },
): boolean {
  return (
    failure !== undefined && title === scene && new RegExp(failsWith).test(`${failure.message} ${failure.thrown ?? ''}`)
  )
}

/** What a pass means. The last lesson plays the scenes of the step, and not those that only earlier lessons use. */
export function describePass({ isLast }: Lesson, sceneCount: number): string {
  if (isLast) return 'The scene goes well, and so does the full test of your component.'
  return sceneCount === 1 ? 'The scene goes well.' : `All ${sceneCount} scenes go well.`
}

/** A chapter's folder, from the repository's root. */
export function folderOf({ id }: Pick<Chapter, 'id'>): string {
  return `extras/lessons/chapters/${id}`
}
