/**
 * Decides what a lesson may do to the learner's file, for the page and the terminal.
 *
 * - A look at a lesson changes nothing. If the file does not fit the lesson, the learner gets an offer.
 * - Each replacement says what it did, keeps a copy, and can be undone.
 */
import { lackingIn, withGivenCode } from './given-code.ts'
import type { Chapter, Lesson } from './lesson.ts'
import { type ChapterCode, codeOf, type LessonCode } from './lesson-code.ts'
import type { LessonRecord, LessonRecords } from './record.ts'

export interface ChapterWithCode extends ChapterCode {
  readonly chapter: Chapter
  readonly stub: string
}

/** Where the learner's work is kept: in a browser, or in a folder. */
export interface Workplace {
  /** The file as the learner sees it. */
  text(): string
  /** It keeps a copy of their work. @param replacedBy as a list of copies names it: "the start file" */
  replace(text: string, replacedBy: string): void
  /** The chapter's step has passed with this text of its file. */
  notePassedStep?(text: string): void
  readRecords(): LessonRecords
  changeRecord(id: string, change: Partial<LessonRecord>): void
}

/** Sentences are Markdown, with nothing but inline code. */
export interface Offer {
  readonly kind: 'start' | 'given'
  readonly sentence: string
  /** "Take the start file" */
  readonly label: string
  accept(): Change
}

export interface Change {
  readonly sentence: string
  undo(): void
}

export class LessonFile {
  readonly code: LessonCode
  readonly #data: ChapterWithCode
  readonly #lesson: Lesson
  readonly #place: Workplace
  /** The lesson whose checkpoint this one begins with. */
  readonly #previous: Lesson | undefined
  /** Our texts, each with the number of the last lesson whose lines it has. */
  readonly #ours: ReadonlyMap<string | undefined, number>

  constructor(data: ChapterWithCode, lesson: Lesson, place: Workplace) {
    this.code = codeOf(data, lesson)
    this.#data = data
    this.#lesson = lesson
    this.#place = place
    const lessons = data.chapter.lessons.filter(({ kind }) => kind === 'write')
    this.#previous = lessons.findLast(({ number }) => number < lesson.number)
    this.#ours = new Map([
      [data.checkpoints[0], 0],
      ...lessons.map((each, at) => [codeOf(data, each).before, lessons[at - 1]?.number ?? 0] as const),
      ...lessons.map(({ number }) => [data.checkpoints[number], number] as const),
    ])
  }

  text(): string {
    return this.#place.text()
  }

  /** Whether the learner has written nothing in it. */
  isOurs(text: string): boolean {
    return this.#ours.has(text) || text === this.code.before
  }

  /** It is our checkpoint of a later lesson, so it passes this one without the learner's doing. */
  isAhead(text: string): boolean {
    return this.#lesson.kind === 'write' && (this.#ours.get(text) ?? 0) > this.#lesson.number
  }

  /** What the file needs for this lesson. Undefined if it fits. */
  offer(): Offer | undefined {
    return this.startOffer() ?? this.givenOffer()
  }

  startOffer(): Offer | undefined {
    const { before } = this.code
    if (before === undefined || this.#fits(this.text())) return undefined
    const start = this.#nameOfStart()
    const accept = () => {
      const change = this.#replace(before, start)
      this.noteStart()
      return change
    }
    const sentence = `This lesson begins with ${start}, but your file ${this.#describe(this.text())}.`
    return { kind: 'start', sentence, label: `Take ${start}`, accept }
  }

  givenOffer(): Offer | undefined {
    const names = this.#lackingNames()
    if (!names || this.text() === this.#data.stub) return undefined
    const accept = () => ({
      ...this.#replace(withGivenCode(this.text(), this.code.given), 'given code'),
      sentence: `This lesson has added given code to your file: ${names}. Your own lines are unchanged.`,
    })
    const sentence = `This lesson uses given code that your file lacks: ${names}.`
    return { kind: 'given', sentence, label: 'Add the given code', accept }
  }

  /** In an edition without checkpoints, a later lesson has nothing to begin with. */
  obstacle(): string | undefined {
    if (this.code.before !== undefined || this.text() !== this.#data.stub) return undefined
    const { name } = this.#data.chapter.lessons[0]!
    return `This edition has no checkpoints, so take the lessons in their order. Begin with lesson 1, \`${name}\`.`
  }

  /** Notes that the learner goes on from our code, and not from their own. */
  noteStart(): void {
    if (!this.#previous || this.#lesson.kind === 'hunt') return
    if (this.#place.readRecords()[this.#previous.id]?.passed) return
    this.#place.changeRecord(this.#previous.id, { tookCheckpoint: true })
  }

  takeCheckpoint(): Change {
    this.#place.changeRecord(this.#lesson.id, { tookCheckpoint: true })
    return this.#replace(this.code.after!, `the checkpoint of lesson ${this.#lesson.number}`)
  }

  /**
   * | the file is     | it fits if                                                                        |
   * | --------------- | --------------------------------------------------------------------------------- |
   * | the stub        | never                                                                             |
   * | a hunt's copy   | always                                                                            |
   * | a checkpoint    | it has the earlier lessons, and no later ones unless the learner has come so far  |
   * | their own work  | they have passed the lesson before or a later one, or have chosen this file here  |
   */
  #fits(text: string): boolean {
    if (text === this.#data.stub) return false
    if (this.#lesson.kind === 'hunt') return true
    const previous = this.#previous?.number ?? 0
    const checkpoint = this.#ours.get(text)
    if (checkpoint === undefined) return this.#hasPassedFrom(previous) || this.#hasChosenFileHere()
    const hasEarlierLessons = checkpoint >= previous
    return hasEarlierLessons && (!this.isAhead(text) || this.#hasPassedFrom(this.#lesson.number))
  }

  /** The lesson with this number, or a later one. */
  #hasPassedFrom(first: number): boolean {
    const records = this.#place.readRecords()
    const { lessons } = this.#data.chapter
    return lessons.some(({ id, kind, number }) => kind === 'write' && number >= first && records[id]?.passed)
  }

  /** They have run the file in this lesson or taken its start, and have worked on no other lesson of the chapter since. */
  #hasChosenFileHere(): boolean {
    const records = this.#place.readRecords()
    const here = records[this.#lesson.id]
    const tookStart = this.#previous !== undefined && records[this.#previous.id]?.tookCheckpoint === true
    const isLatest = this.#data.chapter.lessons.every(({ id }) => (records[id]?.workedAt ?? 0) <= (here?.workedAt ?? 0))
    return ((here?.runs ?? 0) > 0 || tookStart) && isLatest
  }

  #lackingNames(): string {
    return lackingIn(this.text(), this.code.given)
      .map(({ name }) => `\`${name}\``)
      .join(', ')
  }

  #nameOfStart(): string {
    if (this.#lesson.kind === 'hunt') return "your colleague's version"
    return this.#previous ? `the checkpoint of lesson ${this.#previous.number}` : 'the start file'
  }

  #describe(text: string): string {
    if (text === this.#data.stub) return 'has no code yet'
    const level = this.#ours.get(text)
    if (level === undefined) return 'contains other code that you have written'
    return level === 0 ? 'is the start file' : `is our version after lesson ${level}`
  }

  #replace(text: string, replacedBy: string): Change {
    const earlier = this.text()
    this.#place.replace(text, replacedBy)
    const file = this.#lesson.kind === 'hunt' ? 'The copy for this lesson' : 'Your file'
    return { sentence: `${file} is now ${replacedBy}.`, undo: () => this.#place.replace(earlier, 'an undo') }
  }
}
