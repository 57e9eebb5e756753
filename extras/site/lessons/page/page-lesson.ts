/**
 * One lesson in a page: text, editor and picture. `lesson-flow.ts` makes the decisions.
 *
 * The reader answers the question. The picture plays the answer. Then the idea and the task appear, and after a pass,
 * the closing words.
 */
import { functionsOfTask } from '#lessons/engine/changed-functions.ts'
import type { Lesson } from '#lessons/engine/lesson.ts'
import { LessonFlow, type Whose } from '#lessons/engine/lesson-flow.ts'
import { hasPassed, type Played } from '#lessons/engine/played.ts'
import { type Paragraph, textForHelper, verdictOf } from '#lessons/engine/verdict.ts'
import { html } from '#pages/elements.ts'
import type { ChapterData } from '../../course-data/chapter-data.ts'
import { countTime, markPassedLessons } from '../../saved-work/page/saved-lessons.ts'
import { saveStepStatus } from '../../saved-work/page/saved-results.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'
import { type BrowserWorkplace, browserWorkplace } from './browser-workplace.ts'
import { createHelperButton } from './copy-for-helper.ts'
import { FileNotices } from './file-notices.ts'
import { createLessonEditor, type LessonEditor } from './lesson-editor.ts'
import { createLessonHelp } from './lesson-help.ts'
import { createLessonRunner } from './lesson-runner.ts'
import { createPicturePane, type PicturePane } from './picture-pane.ts'
import { type AskedQuestion, askQuestion } from './question.ts'
import { scrollToAfterwards, scrollToIdea } from './text-pane.ts'
import { describeRun, styleOf } from './verdict.ts'

export class PageLesson {
  readonly #screen: HTMLElement
  readonly #data: ChapterData
  readonly #lesson: Lesson
  readonly #place: BrowserWorkplace
  readonly #flow: LessonFlow
  readonly #editor: LessonEditor
  readonly #notices: FileNotices
  readonly #question: AskedQuestion
  readonly #picture: PicturePane
  /** A result that comes after a newer request is dropped. */
  #requests = 0
  #hasEdited = false
  /** The answer is recorded at once, but the page goes on only after the picture has played it. */
  #isPlayingAnswer = false

  constructor(screen: HTMLElement, data: ChapterData, lesson: Lesson) {
    this.#screen = screen
    this.#data = data
    this.#lesson = lesson
    this.#place = browserWorkplace(data, lesson)
    this.#flow = new LessonFlow(data, lesson, this.#place, createLessonRunner(data, lesson))
    this.#editor = createLessonEditor(document.getElementById('code-pane')!, data, this.#flow, {
      edited: (previous, text) => this.#saveEdit(previous, text),
      run: () => this.#run(),
    })
    this.#notices = new FileNotices(this.#flow, this.#editor)
    this.#question = askQuestion(screen.querySelector('.question')!, (answer) => this.#playAnswer(answer))
    this.#picture = createPicturePane(this.#question.element, this.#flow.hasCheckpoints(), (whose) =>
      this.#watch(whose),
    )
  }

  /** @param updateNotes what an update of the site has done to the learner's files */
  async start(updateNotes: readonly string[]): Promise<void> {
    const flow = this.#flow
    await this.#editor.showOwnFile()
    this.#editor.say(...updateNotes)
    this.#addHelp()
    this.#showProgress()
    onStorageChange(() => this.#followRecord())
    countTime(this.#lesson.id)
    this.#screen.classList.add('ready')
    this.#editor.showPlaces(functionsOfTask(this.#lesson, flow.file.code))
    if (!flow.asksQuestion()) return this.#watch('own')
    this.#question.takeEarlyClick()
    const first = await flow.playPreview()
    if (flow.asksQuestion()) this.#picture.preview(first)
  }

  /** Another tab or an opened file may have answered the question, or passed the lesson. */
  #followRecord(): void {
    if (this.#isPlayingAnswer) {
      markPassedLessons()
      this.#notices.refresh()
      return
    }
    const wasAsking = !this.#screen.matches('.answered')
    this.#showProgress()
    if (wasAsking && !this.#flow.asksQuestion()) void this.#watch('own')
  }

  #addHelp(): void {
    const help = createLessonHelp(this.#flow, {
      isWide: this.#picture.isBesideText,
      watchCheckpoint: () => {
        this.#picture.reveal()
        void this.#watch('after')
      },
      takeCheckpoint: () => {
        this.#notices.tell(this.#flow.file.takeCheckpoint())
        this.#run()
      },
    })
    const helperButton = createHelperButton(async () => {
      const played = await this.#flow.play('own')
      const said = [...verdictOf(played, this.#lesson, true).paragraphs, ...(await this.#editor.notesOn(played))]
      return textForHelper(this.#data.chapter, this.#lesson, played.source, said)
    }, this.#editor.say)
    document.getElementById('help')!.append(...help, helperButton)
  }

  #saveEdit(previous: string, text: string): void {
    const isNewFile = !this.#place.isStored()
    this.#place.saveEdit(previous, text)
    if (isNewFile) this.#flow.file.noteStart()
    if (!this.#hasEdited) this.#flow.noteWork()
    this.#hasEdited = true
  }

  async #playAnswer(answer: number): Promise<void> {
    const picture = this.#picture
    const request = ++this.#requests
    this.#isPlayingAnswer = true
    this.#flow.answer(answer)
    picture.setBusy()
    picture.reveal()
    const { own, whose, shown, change } = await this.#flow.playOpening(true)
    if (change) this.#notices.tell(change)
    picture.tell(undefined, [html('p', {}, 'Watch what happens.')])
    await picture.play(whose, shown)
    this.#isPlayingAnswer = false
    this.#showProgress()
    if (picture.isBesideText()) scrollToIdea(this.#question.element)
    if (request !== this.#requests) return
    picture.reveal()
    if (whose === 'own' || !hasPassed(own)) return this.#tell(whose, shown)
    const lead = html('p', {}, html('b', {}, 'Your code passes already.'), ' The picture shows code that does not.')
    await this.#tell('own', own, lead)
  }

  #run(): void {
    if (this.#flow.asksQuestion()) {
      this.#picture.tell(undefined, [html('p', {}, 'Make your prediction first: choose an answer to the question.')])
      this.#question.element.querySelector('button')!.focus()
      return
    }
    this.#picture.reveal()
    void this.#watch('own', this.#flow.run())
  }

  /** Plays the learner's code or ours, and tells the verdict at once. */
  async #watch(whose: Whose, playing = this.#flow.play(whose)): Promise<void> {
    const request = ++this.#requests
    this.#picture.setBusy()
    const played = await playing
    if (request !== this.#requests) return
    void this.#picture.play(whose, played)
    this.#showProgress()
    await this.#tell(whose, played)
  }

  /** @param lead stands in for the first paragraph of the verdict */
  async #tell(whose: Whose, played: Played, lead?: HTMLElement): Promise<void> {
    const request = this.#requests
    this.#showVerdict(whose, played, [], lead)
    if (whose !== 'own') return
    this.#markLines(played, [])
    const status = this.#flow.stepStatusAfter(played, this.#place.isStored())
    if (status) saveStepStatus(this.#data.chapter.step, status)
    if (hasPassed(played) && this.#picture.isBesideText()) scrollToAfterwards()
    // The notes take longer than the verdict.
    const notes = await this.#editor.notesOn(played)
    if (notes.length === 0 || request !== this.#requests) return
    this.#showVerdict(whose, played, notes, lead)
    this.#markLines(played, notes)
  }

  #showVerdict(whose: Whose, played: Played, notes: readonly Paragraph[], lead: HTMLElement | undefined): void {
    const words = describeRun(played, this.#lesson, whose === 'own', notes)
    const holds = () => whose !== 'own' || played.source.text === this.#place.text()
    this.#picture.tell(styleOf(played), lead ? words.with(0, lead) : words, holds)
  }

  /** The lines of the verdict. If a failure has none, those of the first note. */
  #markLines(played: Played, [note]: readonly Paragraph[]): void {
    if (played.source.text !== this.#place.text()) return
    const { lines, label } = verdictOf(played, this.#lesson, true).marks
    if (!note) this.#editor.mark(lines, label)
    else if (lines.length === 0 && !hasPassed(played)) {
      this.#editor.mark(note.places?.map(({ line }) => line) ?? [], 'see the note')
    }
  }

  #showProgress(): void {
    const { passed, watched = false } = this.#flow.record()
    const firstAnswer = this.#flow.firstAnswer()
    const isAnswered = !this.#flow.asksQuestion()
    this.#screen.classList.toggle('answered', isAnswered)
    this.#screen.classList.toggle('passed', passed)
    // Somebody who only watches gets the closing words, too.
    this.#screen.classList.toggle('watched', watched)
    document.getElementById('next')!.textContent = passed || watched ? 'Next →' : 'Skip →'
    markPassedLessons()
    this.#notices.refresh()
    if (firstAnswer !== undefined) this.#question.choose(firstAnswer)
    if (isAnswered) this.#question.reveal()
  }
}
