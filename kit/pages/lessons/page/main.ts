/**
 * The page of a lesson: text, editor and picture. This file puts the pieces together, and has the order of things.
 *
 * The reader answers the question. The picture plays the answer. Then the idea and the task appear, and after a pass,
 * the closing words.
 */
import { failsAsTold } from '#course/lessons/lesson.ts'
import { prepareFile } from '#course/lessons/record.ts'
import { textForHelper, verdictOf } from '#course/lessons/verdict.ts'
import { changeRecord, countTime, markPassedLessons, readRecord, readRecords } from '../../editor/page/saved-lessons.ts'
import { saveStepStatus } from '../../editor/page/saved-work.ts'
import { loadJson } from '../../editor/page/start-worker.ts'
import { onStorageChange } from '../../editor/page/storage.ts'
import { updateWork } from '../../editor/page/update-work.ts'
import { button, html } from '../../elements.ts'
import { arrangePanes } from '../../panes/page/panes.ts'
import { type ChapterData, chunksOf } from '../chapter-data.ts'
import type { PlayedCode } from '../run-lesson.ts'
import { createHelperButton } from './copy-for-helper.ts'
import { createLessonEditor } from './lesson-editor.ts'
import { createLessonHelp } from './lesson-help.ts'
import { createLessonRunner } from './lesson-runner.ts'
import { createPicturePane, type Whose } from './picture-pane.ts'
import { askQuestion } from './question.ts'
import { scrollToIdea, watchText } from './text-pane.ts'
import { describeRun, outcomeOf } from './verdict.ts'
import { tellLoadFailure } from './while-loading.ts'

const screen = document.getElementById('lesson')!
arrangePanes(screen)
watchText()
Promise.all([loadJson<ChapterData>(chunksOf(screen.dataset.chapter!).data), updateWork()]).then(
  ([data, notes]) => start(data, notes),
  (error) => tellLoadFailure(error.message),
)

async function start(data: ChapterData, updateNotes: readonly string[]): Promise<void> {
  const { chapter, checkpoints, stub } = data
  const lesson = chapter.lessons[Number(screen.dataset.lesson) - 1]!
  const before = checkpoints[lesson.number - 1]
  const play = createLessonRunner(data, lesson)
  const editor = await createLessonEditor(document.getElementById('code-pane')!, data, run)
  const question = askQuestion(screen.querySelector('.question')!, playAnswer)
  const picture = createPicturePane(question.element, checkpoints.length > lesson.number, watch)
  const isAnswered = () => readRecord(lesson.id).firstAnswer !== undefined
  /** A result that comes after a newer request is dropped. */
  let requests = 0

  /** Plays the learner's code or a checkpoint, and tells the verdict at once. */
  async function watch(whose: Whose): Promise<void> {
    const request = ++requests
    const text = { own: editor.text(), before, after: checkpoints[lesson.number] }[whose]!
    picture.setBusy()
    const played = await play(text)
    if (request !== requests) return
    void picture.play(whose, played)
    await tell(whose, played, text)
  }

  async function tell(whose: Whose, played: PlayedCode, text: string): Promise<void> {
    const request = requests
    const outcome = outcomeOf(played)
    picture.tell(outcome, describeRun(played, lesson, whose === 'own'))
    if (whose !== 'own') return
    const { lines, label } = verdictOf(played, lesson, true).marks
    if (text === editor.text()) editor.mark(lines, label)
    if (lesson.isLast) saveStepStatus(chapter.step, outcome === 'passed' ? 'passed' : 'wrong')
    if (outcome === 'passed') pass()
    const notes = await editor.notesOn(played)
    if (notes.length > 0 && request === requests) picture.tell(outcome, describeRun(played, lesson, true, notes))
  }

  function pass(): void {
    changeRecord(lesson.id, { passed: true })
    showProgress()
    if (picture.isBesideText()) document.getElementById('afterwards')!.scrollIntoView({ block: 'nearest' })
  }

  function run(): void {
    if (!isAnswered()) {
      picture.tell(undefined, [html('p', {}, 'Make your prediction first: choose an answer to the question.')])
      question.element.querySelector('button')!.focus()
      return
    }
    changeRecord(lesson.id, { runs: readRecord(lesson.id).runs + 1 })
    picture.reveal()
    void watch('own')
  }

  /**
   * The learner's own code plays the answer, if it fails as the text says. Otherwise, the checkpoint before the lesson
   * does.
   */
  async function playAnswer(firstAnswer: number): Promise<void> {
    changeRecord(lesson.id, { firstAnswer })
    const request = ++requests
    const text = editor.text()
    picture.setBusy()
    picture.reveal()
    const own = await play(text)
    const whose = before === undefined || ('run' in own && failsAsTold(lesson, own.run)) ? 'own' : 'before'
    const shown = whose === 'own' ? own : await play(before!)
    picture.tell(undefined, [html('p', {}, 'Watch what happens.')])
    await picture.play(whose, shown)
    showProgress()
    if (picture.isBesideText()) scrollToIdea(question.element)
    if (request !== requests) return
    await tell(whose, shown, text)
    picture.reveal()
    if (whose === 'own' || outcomeOf(own) === 'failed') return
    picture.tell('passed', [
      html('p', {}, html('b', {}, 'Your code passes already.'), ' The picture shows code that does not.'),
    ])
    if (lesson.isLast) saveStepStatus(chapter.step, 'passed')
    pass()
  }

  function showProgress(): void {
    const { firstAnswer, passed } = readRecord(lesson.id)
    screen.classList.toggle('answered', firstAnswer !== undefined)
    screen.classList.toggle('passed', passed)
    document.getElementById('next')!.textContent = passed ? 'Next →' : 'Skip →'
    markPassedLessons()
    if (firstAnswer === undefined) return
    question.choose(firstAnswer)
    question.reveal()
  }

  function prepare(): void {
    const action = prepareFile(lesson, { text: editor.text(), stub, checkpoints }, chapter, readRecords())
    const start = lesson.number === 1 ? 'the start file' : `the checkpoint of lesson ${lesson.number - 1}`
    const replace = () => editor.replace(before!, start)
    editor.say(...updateNotes)
    if (action === 'replace') replace()
    if (action !== 'ask') return
    const take = () => {
      replace()
      editor.say('Your own version is kept, under "Your work" at the bottom.')
    }
    editor.say(
      `This lesson begins with ${start}, but this file has other work of yours.`,
      html(
        'span',
        { class: 'tools' },
        button(`Take ${start}`, take, { id: 'take-start' }),
        button('Keep my code', () => editor.say()),
      ),
    )
  }

  const help = createLessonHelp(lesson, checkpoints, {
    isWide: picture.isBesideText,
    watchCheckpoint() {
      // Somebody who only reads gets the closing words, too.
      screen.classList.add('watched')
      picture.reveal()
      void watch('after')
    },
    takeCheckpoint() {
      changeRecord(lesson.id, { tookCheckpoint: true })
      editor.replace(checkpoints[lesson.number]!, `the checkpoint of lesson ${lesson.number}`)
      run()
    },
  })
  const helperButton = createHelperButton(async () => {
    const played = await play(editor.text())
    const said = [...verdictOf(played, lesson, true).paragraphs, ...(await editor.notesOn(played))]
    return textForHelper(chapter, lesson, played.source, said)
  }, editor.say)
  document.getElementById('help')!.append(...help, helperButton)
  prepare()
  showProgress()
  onStorageChange(markPassedLessons)
  countTime(lesson.id)
  screen.classList.add('ready')
  const after = checkpoints[lesson.number]
  if (before && after && lesson.kind !== 'hunt') editor.showPlace(before, after)
  if (isAnswered()) return watch('own')
  question.takeEarlyClick()
  const first = await play(before ?? editor.text())
  if (!isAnswered()) picture.preview(first)
}
