/**
 * `npm run lesson [kubelet | kubelet-restart] [-- --list]`: shows your current lesson, and runs your code each time you
 * save it.
 *
 * To open another lesson, add its name or the name of its chapter. `--list` lists all lessons, with their names and
 * your progress. Your progress is stored in `labs/lesson-record.json`, and is not sent anywhere.
 *
 * Exit code: 0 if your code has passed in its last run, or if you have reached the goals of a shop lesson. Otherwise 1,
 * and 2 for a mistake on the command line.
 */
import { parseArgs } from 'node:util'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { type Chapter, PART_NAMES } from '../engine/lesson.ts'
import { asksQuestion } from '../engine/lesson-flow.ts'
import { currentLesson, nextLesson } from '../engine/progress.ts'
import { readChapters } from '../engine/read-chapters.ts'
import type { LessonRecords } from '../engine/record.ts'
import { readRecord, readRecords } from '../engine/record-file.ts'
import { type ChapterStop, closingLessonOf, isBeforeEnding, stopsOf } from '../engine/stops.ts'
import { ask } from '../terminal/ask.ts'
import { createInputs } from '../terminal/inputs.ts'
import { printList, printReply, printText } from '../terminal/lesson-screen.ts'
import { createLessonPlayer } from '../terminal/play-in-subprocess.ts'
import { type TakenLesson, type Terminal, takeLesson } from '../terminal/take-lesson.ts'
import { takeShopLesson } from '../terminal/take-shop-lesson.ts'

const FINALE =
  '`npm run finale` runs the shop with real containers, on the components that you have finished. It needs a Docker ' +
  'engine, such as Docker Desktop.'

export async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { list: { type: 'boolean' } } })
  const chapters = readChapters(root)
  if (chapters.length === 0) throw new UsageError('This edition of the kit has no lessons. Try: npm run lab')
  if (positionals.length > 1) throw new UsageError('One lesson at a time: npm run lesson scheduler-loop')
  const records = readRecords(root)
  const [word] = positionals
  const first = word ? select(chapters, word, records) : currentLesson(chapters.map(withShop), records)
  // `npm run lesson --list`: npm keeps what stands before a `--` for itself, and tells.
  if (values.list || process.env.npm_config_list === 'true' || !first) {
    printList(chapters, records, first)
    printText(
      first
        ? '`npm run lesson` goes on, and `npm run lesson scheduler-loop` opens a lesson by its name.'
        : `You have come to the end of all chapters. ${FINALE}`,
    )
    return 0
  }
  const isNamed = word !== undefined && chapters.every(({ id }) => id !== word)
  const terminal = { root, inputs: createInputs(), player: createLessonPlayer(root), isNamed }
  try {
    return (await takeLessonsFrom(first, chapters, terminal)) ? 0 : 1
  } finally {
    terminal.inputs.close()
    terminal.player.close()
  }
}

/** Resolves with the verdict of the last run of the learner's code, or with whether a shop lesson's goals are reached. */
async function takeLessonsFrom(first: ChapterStop, chapters: readonly Chapter[], terminal: Terminal): Promise<boolean> {
  const all = chapters.flatMap((chapter) => stopsOf(chapter).map((stop) => ({ chapter, stop })))
  let hasPassed = false
  for (const { chapter, stop } of all.slice(all.findIndex((each) => each.stop === first))) {
    const taken = await takeStop(stop, chapter, chapters, terminal)
    hasPassed = taken.hasPassed
    if (taken.leave === 'quit') break
    const ending = endingAfter(stop, chapter)
    if (ending === undefined) continue
    printText(`${ending}\n\n${FINALE}\n\nPress Enter to go on, or type q.`)
    let input = await terminal.inputs.next()
    while (input === 'saved') input = await terminal.inputs.next()
    if (input === 'end' || input.line === 'q') break
  }
  return hasPassed
}

async function takeStop(
  stop: ChapterStop,
  chapter: Chapter,
  chapters: readonly Chapter[],
  terminal: Terminal,
): Promise<TakenLesson> {
  if (stop.kind === 'shop') return takeShopLesson({ ...terminal, chapters }, chapter, stop)
  if (stop.number === 1 && asksQuestion(stop, readRecord(root, stop.id))) await review(chapter, terminal)
  return takeLesson(terminal, chapter, stop)
}

/** The ending of a chapter or of a part, as Markdown, if one follows this stop. */
function endingAfter(stop: ChapterStop, chapter: Chapter): string | undefined {
  if (isBeforeEnding(chapter, stop)) return `# ${chapter.title}: the end\n\n${chapter.ending}`
  if (stop !== closingLessonOf(chapter) || chapter.partEnding === undefined) return undefined
  return `# ${PART_NAMES[chapter.part]}: the end\n\n${chapter.partEnding}`
}

async function review({ title, subtitle, opening, review }: Chapter, { inputs }: Terminal): Promise<void> {
  printText(`# ${title}: ${subtitle}\n\n${opening}`)
  if (review.length > 0) printText('First, two questions about what you have built.')
  for (const question of review) {
    printReply(question, await ask(inputs, question))
    printText(question.why)
  }
}

function withShop(chapter: Chapter): { lessons: ChapterStop[] } {
  return { lessons: stopsOf(chapter) }
}

function select(chapters: readonly Chapter[], word: string, records: LessonRecords): ChapterStop {
  const all = chapters.flatMap(stopsOf)
  const chapter = chapters.find(({ id }) => id === word)
  const lesson = chapter
    ? (nextLesson(withShop(chapter), records) ?? chapter.lessons[0])
    : all.find(({ id, name }) => [id, name].includes(word))
  if (lesson) return lesson
  const names = chapters.map(({ id }) => id).join(', ')
  throw new UsageError(
    `There is no lesson "${word}". The chapters are ${names}. This lists all lessons: npm run lesson -- --list`,
  )
}
