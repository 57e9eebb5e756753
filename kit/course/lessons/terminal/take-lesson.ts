/**
 * One lesson in a terminal: the situation, the question, the run that answers it, the idea, and then a run at each
 * save.
 *
 * Without a keyboard, it prints the whole lesson and runs the file once.
 */
import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { decodeText } from '#kit/decode-text.ts'
import { generateStubTree, keepCopies, writeFiles } from '../../stubs/stub-tree.ts'
import { readCheckpoints } from '../checkpoints.ts'
import { type Chapter, failsAsTold, type Lesson, type Question } from '../lesson.ts'
import type { Played } from '../played.ts'
import { type LessonRecord, PAUSE_SECONDS, prepareFile } from '../record.ts'
import { changeRecord, readRecord, readRecords } from '../record-file.ts'
import type { Input, Inputs } from './inputs.ts'
import {
  printChangedLines,
  printHeading,
  printKeys,
  printQuestion,
  printReply,
  printRun,
  printText,
} from './lesson-screen.ts'
import type { LessonPlayer } from './play-apart.ts'
import { printNotes, writeForHelper } from './slip-notes.ts'

export interface Terminal {
  readonly root: string
  readonly inputs: Inputs
  readonly player: LessonPlayer
}

export async function takeLesson(terminal: Terminal, chapter: Chapter, lesson: Lesson): Promise<'next' | 'quit'> {
  const { root, inputs, player } = terminal
  const path = join(root, chapter.file)
  const checkpoints = readCheckpoints(root, chapter)
  const before = checkpoints[lesson.number - 1]
  const after = checkpoints[lesson.number]
  const stub = generateStubTree(root, chapter.lab).files.get(basename(chapter.file))!
  const ownText = () => (existsSync(path) ? decodeText(readFileSync(path)).replaceAll('\r\n', '\n') : stub)
  const record = () => readRecord(root, lesson.id)
  const note = (change: Partial<LessonRecord>) => changeRecord(root, lesson.id, change)
  let lastInputMs = Date.now()

  function replaceFile(text: string): void {
    if (ownText() !== stub && !checkpoints.includes(ownText())) {
      printText(`Your own version is kept in \`${keepCopies(root, chapter.lab, [basename(chapter.file)])}/\`.`)
    }
    writeFiles(root, [[chapter.file, text]])
    inputs.watch(path)
  }

  async function prepare(): Promise<void> {
    const action = prepareFile(lesson, { text: ownText(), stub, checkpoints }, chapter, readRecords(root))
    if (action === 'ask') {
      const start = lesson.number === 1 ? 'the start file' : `the checkpoint of lesson ${lesson.number - 1}`
      const text = `This lesson begins with ${start}, but \`${chapter.file}\` has other work of yours.`
      const answers = [`Take ${start}, and keep a copy of my code.`, 'Go on with my code.'].map((text) => ({ text }))
      if ((await ask(inputs, { text, answers, right: 0 })) === 0) replaceFile(before!)
    }
    if (action === 'replace') replaceFile(before!)
    note({})
    inputs.watch(path)
  }

  function playCheckpoint(text: string): Promise<Played> {
    const file = `.lab/lesson/${chapter.id}.ts`
    writeFiles(root, [[file, text]])
    return player.play({ chapter, lesson, path: join(root, file) })
  }

  function tell(played: Played): void {
    printRun(played, lesson, chapter.file)
    if (!isPassed(played)) return
    note({ passed: true })
    printText(lesson.afterwards)
    if (lesson.breaks.length === 0) return
    printText(`These scenes may fail now, until a later lesson mends them:\n\n- ${lesson.breaks.join('\n- ')}`)
  }

  async function run(): Promise<void> {
    note({ runs: record().runs + 1 })
    const played = await player.play({ chapter, lesson, path })
    tell(played)
    if (!checkpoints.includes(played.source.text)) await printNotes(root, played)
  }

  /**
   * The learner's own code plays the answer, if it fails as the text says. Otherwise, the checkpoint before the lesson
   * does.
   */
  async function begin(): Promise<void> {
    printText(lesson.situation)
    const firstAnswer = record().firstAnswer ?? (await ask(inputs, lesson.question))
    if (record().firstAnswer !== undefined) printQuestion(lesson.question)
    note({ firstAnswer })
    const own = await player.play({ chapter, lesson, path })
    const showsOwn = before === undefined || ('run' in own && failsAsTold(lesson, own.run))
    if (showsOwn) printRun(own, lesson, chapter.file)
    else printRun(await playCheckpoint(before), lesson, undefined)
    printReply(lesson.question, firstAnswer)
    printText(lesson.idea)
    if (isPassed(own)) printText('**Your code passes already.**')
    if (isPassed(own) || !showsOwn) tell(own)
    if (!checkpoints.includes(own.source.text)) await printNotes(root, own)
    if (!isPassed(own)) printText(`Write in \`${chapter.file}\`. Each save runs it.`)
  }

  const commands: Record<string, readonly [meaning: string, act: () => unknown]> = {
    r: ['run', run],
    t: ['text', () => printText(`${lesson.situation}\n\n${lesson.idea}`)],
    h: ['hint', showHint],
    a: [
      'ask a helper',
      async () => writeForHelper(root, chapter, lesson, await player.play({ chapter, lesson, path })),
    ],
    ...(before !== undefined &&
      after !== undefined && {
        l: ['show the lines', showLines],
        c: ['take the checkpoint', takeCheckpoint],
        w: ['watch the checkpoint before', async () => printRun(await playCheckpoint(before), lesson, undefined)],
      }),
  }

  function showHint(): void {
    const hints = Math.min(lesson.hints.length, record().hints + 1)
    note({ hints })
    for (const [at, hint] of lesson.hints.slice(0, hints).entries())
      printText(`**Hint ${at + 1} of ${lesson.hints.length}.** ${hint}`)
  }

  function showLines(): void {
    note({ sawLines: true })
    printText('This is one way to do it. Yours may look different.')
    printChangedLines(before!, after!)
  }

  async function takeCheckpoint(): Promise<void> {
    note({ tookCheckpoint: true })
    replaceFile(after!)
    await run()
  }

  async function nextInput(): Promise<Input> {
    const keys = Object.entries(commands).map(([key, [meaning]]) => [key, meaning] as const)
    printKeys(
      record().passed ? [['Enter', 'next lesson'], ...keys, ['q', 'quit']] : [...keys, ['n', 'skip'], ['q', 'quit']],
    )
    const input = await inputs.next()
    const seconds = (Date.now() - lastInputMs) / 1000
    lastInputMs = Date.now()
    // A terminal does not see the typing in an editor, so the time between two saves counts, up to a limit.
    if (!record().passed) note({ seconds: record().seconds + Math.min(seconds, 2 * PAUSE_SECONDS) })
    return input
  }

  printHeading(chapter, lesson)
  await prepare()
  await begin()
  for (;;) {
    const input = await nextInput()
    if (input === 'end') return 'quit'
    const key = input === 'saved' ? 'r' : input.line || (record().passed ? 'n' : 'r')
    if (key === 'q') return 'quit'
    if (key === 'n') return 'next'
    if (Object.hasOwn(commands, key)) await commands[key]![1]()
    else printText('Type one of these letters, and press Enter.')
  }
}

/** Resolves with the index of the answer. Without a keyboard, there is none. */
export async function ask(inputs: Inputs, question: Question): Promise<number | undefined> {
  printQuestion(question)
  for (;;) {
    printText('Type the number of your answer, and press Enter.')
    let input = await inputs.next()
    while (input === 'saved') input = await inputs.next()
    if (input === 'end') return undefined
    if (input.line === 'q') process.exit(1)
    const answer = Number(input.line) - 1
    if (question.answers[answer] !== undefined) return answer
  }
}

function isPassed(played: Played): boolean {
  return 'run' in played && !played.run.failure
}
