/**
 * One lesson in a terminal: the situation, the question, the run that answers it, the idea, and then a run at each
 * save. `lesson-flow.ts` makes the decisions.
 *
 * Without a keyboard, it prints the whole lesson and runs the file once.
 */
import { basename, join } from 'node:path'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { functionsOfTask } from '../engine/changed-functions.ts'
import type { Chapter, Lesson } from '../engine/lesson.ts'
import { fileOf } from '../engine/lesson-code.ts'
import type { Change, ChapterWithCode } from '../engine/lesson-file.ts'
import { LessonFlow } from '../engine/lesson-flow.ts'
import { hasPassed, type Played } from '../engine/played.ts'
import { readChapterCode } from '../engine/read-chapter-code.ts'
import { PAUSE_SECONDS } from '../engine/record.ts'
import { changeRecord } from '../engine/record-file.ts'
import { ask } from './ask.ts'
import { printNotes, writeForHelper } from './diagnostic-notes.ts'
import { folderWorkplace } from './folder-workplace.ts'
import type { Input, Inputs } from './inputs.ts'
import {
  printChangedFunctions,
  printChangedLines,
  printHeading,
  printKeys,
  printQuestion,
  printReply,
  printRun,
  printText,
} from './lesson-screen.ts'
import type { LessonPlayer } from './play-in-subprocess.ts'

export interface Terminal {
  readonly root: string
  readonly inputs: Inputs
  readonly player: LessonPlayer
  /** The learner has named the lesson. Until they answer its question, they may only want to look at it. */
  readonly isNamed: boolean
}

export interface TakenLesson {
  readonly leave: 'next' | 'quit'
  /** The verdict of the last run of the learner's code. */
  readonly hasPassed: boolean
}

type Command = readonly [key: string, meaning: string, act: () => unknown]

export function takeLesson(terminal: Terminal, chapter: Chapter, lesson: Lesson): Promise<TakenLesson> {
  return new TerminalLesson(terminal, chapter, lesson).take()
}

class TerminalLesson {
  readonly #terminal: Terminal
  readonly #data: ChapterWithCode
  readonly #lesson: Lesson
  readonly #flow: LessonFlow
  /** The file in which the learner writes, from the folder of the kit. */
  readonly #file: string
  #hasPassed = false
  #lastChange: Change | undefined
  #lastInputMs = Date.now()

  constructor(terminal: Terminal, chapter: Chapter, lesson: Lesson) {
    const { root, inputs } = terminal
    const stub = generateStubTree(root, chapter.lab).files.get(basename(chapter.file))!
    this.#terminal = terminal
    this.#data = { ...readChapterCode(root, chapter), chapter, stub }
    this.#lesson = lesson
    this.#file = fileOf(chapter, lesson)
    const place = folderWorkplace(root, this.#data, lesson, (copies) => {
      inputs.watch(join(root, this.#file))
      if (copies) printText(`A copy of the file as it was is in \`${copies}/\`.`)
    })
    this.#flow = new LessonFlow(this.#data, lesson, place, (text) => this.#play(text))
    inputs.watch(join(root, this.#file))
  }

  async take(): Promise<TakenLesson> {
    await this.#begin()
    for (;;) {
      const commands = this.#commands()
      const key = this.#keyOf(await this.#nextInput(commands))
      if (key === 'q' || key === 'n') return { leave: key === 'n' ? 'next' : 'quit', hasPassed: this.#hasPassed }
      const act = commands.find((command) => command[0] === key)?.[2]
      if (act) await act()
      else printText('Type one of these letters, and press Enter.')
    }
  }

  async #begin(): Promise<void> {
    const lesson = this.#lesson
    const { file } = this.#flow
    printHeading(this.#data.chapter, lesson)
    printText(lesson.situation)
    const isBeginning = await this.#askQuestion()
    // Neither the start file in place of the stub, nor the copy of a hunt, can cost or give away anything.
    const isHarmless = lesson.kind === 'hunt' || (isBeginning && lesson.number === 1)
    const start = isHarmless && file.text() === this.#data.stub ? file.startOffer()?.accept() : undefined

    const { own, whose, shown, change } = await this.#flow.playOpening(isBeginning)
    const obstacle = file.obstacle()
    if (!obstacle) printRun(shown, lesson, whose === 'own' ? this.#file : undefined)
    printReply(lesson.question, this.#flow.firstAnswer())
    printText(lesson.idea)
    printChangedFunctions(functionsOfTask(lesson, file.code))
    if (obstacle) return printText(`**${obstacle}**`)
    if (hasPassed(own)) printText('**Your code passes already.**')
    if (file.text() !== this.#data.stub) await this.#tell(own, whose === 'own' && !hasPassed(own))
    if (start) printText(start.sentence)
    if (change) this.#tellChange(change)
    const offer = file.offer()
    if (offer) printText(`**${offer.sentence}** ${offer.label} with \`s\`. Until then, your file does not change.`)
    else if (!hasPassed(own)) printText(`Write in \`${this.#file}\`. Each save runs it.`)
  }

  /** Resolves with whether the learner begins the lesson now. */
  async #askQuestion(): Promise<boolean> {
    const { question } = this.#lesson
    if (!this.#flow.asksQuestion()) {
      printQuestion(question)
      return false
    }
    const answer = await ask(this.#terminal.inputs, question)
    if (answer !== undefined) this.#flow.answer(answer)
    return answer !== undefined || !this.#terminal.isNamed
  }

  #commands(): Command[] {
    const flow = this.#flow
    const { situation, idea } = this.#lesson
    const commands: Command[] = [
      ['r', 'run', () => this.#run()],
      ['t', 'text', () => printText(`${situation}\n\n${idea}`)],
      ['h', 'hint', () => this.#showHint()],
      ['a', 'ask a helper', () => this.#askHelper()],
    ]
    if (flow.hasCheckpoints()) {
      commands.push(
        ['l', 'show the lines', () => this.#showLines()],
        ['v', 'watch these lines', () => this.#watchLines()],
        ['c', 'take the checkpoint', () => this.#takeCheckpoint()],
        [
          'w',
          'watch the previous checkpoint',
          async () => printRun(await flow.play('before'), this.#lesson, undefined),
        ],
      )
    }
    const offer = flow.file.offer()
    if (offer) commands.push(['s', offer.label.toLowerCase(), () => this.#acceptOffer()])
    if (this.#lastChange) commands.push(['u', 'undo the change of the file', () => this.#undo()])
    return commands
  }

  async #nextInput(commands: readonly Command[]): Promise<Input> {
    const keys = commands.map(([key, meaning]) => [key, meaning] as const)
    const { passed } = this.#flow.record()
    printKeys(passed ? [['Enter', 'next lesson'], ...keys, ['q', 'quit']] : [...keys, ['n', 'skip'], ['q', 'quit']])
    const input = await this.#terminal.inputs.next()
    // An undo would now take back more than the change.
    if (input === 'saved') this.#lastChange = undefined
    // A terminal does not see the typing in an editor, so the time between two saves counts, up to a limit.
    const seconds = Math.min((Date.now() - this.#lastInputMs) / 1000, 2 * PAUSE_SECONDS)
    this.#lastInputMs = Date.now()
    const record = this.#flow.record()
    if (!passed && record.workedAt) {
      changeRecord(this.#terminal.root, this.#lesson.id, { seconds: record.seconds + seconds })
    }
    return input
  }

  #keyOf(input: Input): string {
    if (input === 'end') return 'q'
    if (input === 'saved') return 'r'
    return input.line || (this.#flow.record().passed ? 'n' : 'r')
  }

  #play(text: string): Promise<Played> {
    const { root, player } = this.#terminal
    const { chapter, stub } = this.#data
    // The player reads the learner's own file itself, so that it can tell them about its encoding.
    const isOwn = text === this.#flow.file.text() && text !== stub
    const file = isOwn ? this.#file : `.lab/lesson/${chapter.id}.ts`
    if (!isOwn) writeFiles(root, [[file, text]])
    return player.play({ chapter, lesson: this.#lesson, path: join(root, file) })
  }

  async #run(): Promise<void> {
    await this.#tell(await this.#flow.run(), false)
  }

  /** @param isShown the run is on the screen already */
  async #tell(own: Played, isShown: boolean): Promise<void> {
    this.#hasPassed = hasPassed(own)
    if (!isShown) printRun(own, this.#lesson, this.#file)
    if (hasPassed(own)) this.#printAfterwards()
    if (!this.#flow.file.isOurs(own.source.text)) await printNotes(this.#terminal.root, own)
  }

  #printAfterwards(): void {
    const { afterwards, breaks } = this.#lesson
    printText(afterwards)
    if (breaks.length === 0) return
    printText(`These scenes may fail now, until a later lesson fixes them:\n\n- ${breaks.join('\n- ')}`)
  }

  #showHint(): void {
    const { hints } = this.#lesson
    for (const [at, hint] of hints.slice(0, this.#flow.showHint()).entries()) {
      printText(`**Hint ${at + 1} of ${hints.length}.** ${hint}`)
    }
  }

  async #askHelper(): Promise<void> {
    await writeForHelper(this.#terminal.root, this.#data.chapter, this.#lesson, await this.#flow.play('own'))
  }

  #showLines(): void {
    const { before, after } = this.#flow.file.code
    this.#flow.showLines()
    printText('This is one way to do it. Yours may look different.')
    printChangedLines(before!, after!)
  }

  async #watchLines(): Promise<void> {
    printRun(await this.#flow.play('after'), this.#lesson, undefined)
    this.#printAfterwards()
  }

  async #takeCheckpoint(): Promise<void> {
    this.#tellChange(this.#flow.file.takeCheckpoint())
    await this.#run()
  }

  #acceptOffer(): void {
    const offer = this.#flow.file.offer()
    if (!offer) return
    this.#flow.noteWork()
    this.#tellChange(offer.accept())
    printText(`Write in \`${this.#file}\`. Each save runs it.`)
  }

  #tellChange(change: Change): void {
    this.#lastChange = change
    this.#hasPassed = false
    printText(`${change.sentence} \`u\` undoes this.`)
  }

  #undo(): void {
    this.#lastChange!.undo()
    this.#lastChange = undefined
    this.#hasPassed = false
    printText('Your file is as it was before.')
  }
}
