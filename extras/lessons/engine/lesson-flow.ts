/**
 * The decisions of one lesson: when the question is asked, whose code plays, and what goes into the record. The page
 * and the terminal only show what is decided here, and in `lesson-file.ts`.
 */
import { failsAsTold, type Lesson } from './lesson.ts'
import { type Change, type ChapterWithCode, LessonFile, type Workplace } from './lesson-file.ts'
import { hasPassed, type Played, passesStep } from './played.ts'
import { withWorkTime } from './progress.ts'
import { answerRecord, firstAnswerOf, type LessonRecord, lessonRecordOf } from './record.ts'

/** The learner's code, or ours before or after the lesson. */
export type Whose = 'own' | 'before' | 'after'

/** The run that answers the question. */
export interface Opening {
  readonly own: Played
  /** The learner's own code plays, if it fails as the text says. Otherwise, ours does. */
  readonly whose: Whose
  readonly shown: Played
  /** The given code that the lesson has added. */
  readonly change: Change | undefined
}

export class LessonFlow {
  readonly file: LessonFile
  readonly lesson: Lesson
  readonly #place: Workplace
  readonly #play: (text: string) => Promise<Played>

  constructor(data: ChapterWithCode, lesson: Lesson, place: Workplace, play: (text: string) => Promise<Played>) {
    this.file = new LessonFile(data, lesson, place)
    this.lesson = lesson
    this.#place = place
    this.#play = play
  }

  record(): LessonRecord {
    return lessonRecordOf(this.#place.readRecords()[this.lesson.id])
  }

  firstAnswer(): number | undefined {
    return firstAnswerOf(this.record(), this.lesson.question)
  }

  asksQuestion(): boolean {
    return asksQuestion(this.lesson, this.record())
  }

  hasCheckpoints(): boolean {
    return this.file.code.before !== undefined && this.file.code.after !== undefined
  }

  answer(index: number): void {
    this.noteWork(answerRecord(this.lesson.question, index))
  }

  /** The run whose first picture stands beside the question. It records nothing. */
  playPreview(): Promise<Played> {
    return this.#play(this.file.code.before ?? this.file.text())
  }

  /** @param isBeginning the learner has just begun the lesson, so it may add the given code that their file needs */
  async playOpening(isBeginning: boolean): Promise<Opening> {
    let own = await this.play('own')
    const offer = isBeginning && !hasPassed(own) ? this.file.offer() : undefined
    const change = offer?.kind === 'given' ? offer.accept() : undefined
    if (change) own = await this.play('own')
    const showsOwn = this.file.code.before === undefined || ('run' in own && failsAsTold(this.lesson, own.run))
    return { own, change, whose: showsOwn ? 'own' : 'before', shown: showsOwn ? own : await this.play('before') }
  }

  /** A pass of the learner's code is recorded, unless that code is only our checkpoint of a later lesson. */
  async play(whose: Whose): Promise<Played> {
    const text = whose === 'own' ? this.file.text() : this.file.code[whose]!
    const played = await this.#play(text)
    if (whose === 'own' && hasPassed(played) && !this.file.isAhead(text)) this.noteWork({ passed: true })
    if (whose === 'own' && this.stepStatusAfter(played, true) === 'passed') this.#place.notePassedStep?.(text)
    if (whose === 'after' && !this.record().passed && !this.asksQuestion()) this.noteWork({ watched: true })
    return played
  }

  /** The learner has asked for a run. */
  async run(): Promise<Played> {
    this.noteWork({ runs: this.record().runs + 1 })
    const played = await this.play('own')
    const isOurs = this.file.isAhead(played.source.text)
    if (isOurs && hasPassed(played) && !this.record().passed) this.noteWork({ passed: true, tookCheckpoint: true })
    return played
  }

  /** What a run of the learner's own file says about the chapter's step. A failure counts only if they have tried. */
  stepStatusAfter(played: Played, hasOwnFile: boolean): 'passed' | 'wrong' | undefined {
    const hasTried = hasPassed(played) || (hasOwnFile && this.record().runs > 0)
    if (!this.lesson.isLast || !hasTried) return undefined
    return passesStep(this.lesson, played) ? 'passed' : 'wrong'
  }

  /** Returns how many hints are shown now. */
  showHint(): number {
    const hints = Math.min(this.lesson.hints.length, this.record().hints + 1)
    this.noteWork({ hints })
    return hints
  }

  showLines(): void {
    this.noteWork({ sawLines: true })
  }

  noteWork(change: Partial<LessonRecord> = {}): void {
    const { id } = this.lesson
    this.#place.changeRecord(id, withWorkTime(this.#place.readRecords(), id, change))
  }
}

/** A lesson that is passed does not ask again, even if its question has changed. */
export function asksQuestion({ question }: Lesson, record: LessonRecord): boolean {
  return !record.passed && firstAnswerOf(record, question) === undefined
}
