/**
 * Checks a chapter: each checkpoint passes its lesson, and the one before it does what the text and the question say.
 */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeFiles } from '#kit/system/file-tree.ts'
import { countNewLines } from '../engine/changed-lines.ts'
import { readCheckpoints } from '../engine/checkpoints.ts'
import { type AnswerChoice, type Chapter, failsAsTold, type Lesson } from '../engine/lesson.ts'
import { type ChapterCode, codeOf } from '../engine/lesson-code.ts'
import { loadComponent, loadProgram } from '../engine/load-in-node.ts'
import { type Box, type Chip, isWire, type PictureElement } from '../engine/picture.ts'
import {
  type ChapterProgram,
  type Component,
  fails,
  findScene,
  type LessonRun,
  playLesson,
} from '../engine/play-lesson.ts'
import { readChapterCode } from '../engine/read-chapter-code.ts'
import { runLines } from '../engine/run-text.ts'

export interface CheckedLesson {
  readonly problems: readonly string[]
  /** "4 scheduler-requests  183 words  6 new lines  Requests, not usage" */
  readonly summary: string
  readonly before: LessonRun
  readonly after: LessonRun
}

const MAX_NEW_LINES = 20
/** The first lesson of the course, and the repair in a hunt. */
const MAX_NEW_LINES_OF_SHORT_LESSON = 3
/** The aim is 200 words. Code does not count. */
const MAX_WORDS = 300
/** A checkpoint may pass a scene by luck. Other right code need not have that luck, so the scene counts as broken. */
const SEEDS_TO_BREAK = 20
const MAX_BLIND_SHARE = 0.45
/** Ways to choose without reading. Each gives an answer a score, and takes the highest. */
const BLIND_RULES: Readonly<Record<string, (answer: AnswerChoice, at: number) => number>> = {
  first: (_, at) => -at,
  last: (_, at) => at,
  shortest: ({ text }) => -text.length,
  longest: ({ text }) => text.length,
}

/** `00.ts` is the start file. */
export function checkpointFile(folder: string, number: number): string {
  return join(folder, `${String(number).padStart(2, '0')}.ts`)
}

/** Writes all checkpoints of the chapter as files into a folder of the kit. */
export function unpackCheckpoints(root: string, chapter: Chapter, folder: string): void {
  rmSync(folder, { recursive: true, force: true })
  writeFiles(
    folder,
    readCheckpoints(root, chapter).map((text, number) => [checkpointFile('', number), text]),
  )
}

/** @param folder has the unpacked checkpoints */
export async function checkLesson(
  root: string,
  chapter: Chapter,
  lesson: Lesson,
  folder: string,
  chapterCode: ChapterCode = readChapterCode(root, chapter),
): Promise<CheckedLesson> {
  const { number } = lesson
  const program = await loadProgram(root, chapter)
  const code = codeOf(chapterCode, lesson)
  const startFile = join(folder, `before-${number}.ts`)
  writeFileSync(startFile, code.before!)
  const earlier = await loadComponent(startFile)
  const own = await loadComponent(checkpointFile(folder, number))
  const before = await playLesson(program, lesson, earlier)
  const after = await playLesson(program, lesson, own)
  const newLines = countNewLines(code.before!, code.after!)
  const words = countWords(lesson)

  const problems = [
    ...checkPassingRun(after),
    ...checkFailingRun(lesson, before),
    ...checkEvidence(lesson, before),
    ...(await checkBrokenScenes(program, lesson, earlier, own)),
    ...checkLimits(lesson, newLines, words),
  ]

  const sizes = `${String(words).padStart(3)} words  ${String(newLines).padStart(2)} new lines`
  return {
    problems,
    summary: `${String(number).padStart(2)} ${lesson.name.padEnd(30)} ${sizes}  ${lesson.title}`,
    before,
    after,
  }
}

/** Checks that each answer has a reply, and that no guessing strategy finds the right answer too often. */
export function checkQuestions({ lessons }: Pick<Chapter, 'lessons'>): string[] {
  const problems = lessons
    .filter(({ question }) => question.answers.some(({ reply }) => !reply))
    .map(({ name }) => `An answer of ${name} has no reply.`)
  for (const [rule, score] of Object.entries(BLIND_RULES)) {
    // A tie counts as a win.
    const won = lessons.filter(({ question: { answers, right } }) => {
      const scores = answers.map(score)
      return scores[right] === Math.max(...scores)
    })
    if (won.length <= MAX_BLIND_SHARE * lessons.length) continue
    const names = won.map(({ name }) => name).join(', ')
    problems.push(`The ${rule} answer is right in ${won.length} of ${lessons.length} lessons: ${names}.`)
  }
  return problems
}

/** Checks the run of the lesson's own checkpoint. */
function checkPassingRun({ title, failure, frames }: LessonRun): string[] {
  const problems: string[] = []
  if (failure) problems.push(`Its checkpoint fails "${title}": ${failure.message}`)
  if (frames.some(({ picture }) => hasRedMark(picture))) problems.push('The picture of its checkpoint has a red mark.')
  return problems
}

/** Checks the run of the code with which the lesson begins. */
function checkFailingRun(lesson: Lesson, run: LessonRun): string[] {
  const problems: string[] = []
  if (!failsAsTold(lesson, run)) {
    const message = `${run.failure?.message} ${run.failure?.thrown ?? ''}`
    problems.push(`The checkpoint before it does not fail the scene as told: ${message}`)
  }
  const aboutId = run.failure?.aboutId
  if (aboutId === undefined) {
    problems.push('The verdict on the checkpoint before it does not say what it is about.')
  } else {
    const blamed = piecesOf(run.frames.at(-1)?.picture ?? []).filter(({ id }) => id === aboutId)
    if (!hasRedMark(blamed)) problems.push(`The last picture before it has no red mark on "${aboutId}".`)
  }
  return problems
}

/** Checks that the failing run shows the right answer to the lesson's question. */
function checkEvidence({ question: { evidence }, failsWith }: Lesson, run: LessonRun): string[] {
  const problems: string[] = []
  if (!new RegExp(evidence).test(runLines(run).join('\n'))) problems.push('The run has no evidence for the answer.')
  if (failsWith.includes(evidence)) problems.push('The evidence for the answer only repeats `fails`.')
  return problems
}

/** Checks that each scene in `breaks` passes before the lesson, and fails after it. */
async function checkBrokenScenes(
  program: ChapterProgram,
  lesson: Lesson,
  earlier: Component,
  own: Component,
): Promise<string[]> {
  const problems: string[] = []
  for (const title of lesson.breaks) {
    if (await fails(findScene(program, earlier, title))) problems.push(`"${title}" fails before the lesson, too.`)
    const scene = { ...findScene(program, own, title), seeds: SEEDS_TO_BREAK }
    if (!(await fails(scene))) problems.push(`It does not break "${title}".`)
  }
  return problems
}

function checkLimits(lesson: Lesson, newLines: number, words: number): string[] {
  const problems: string[] = []
  const isHunt = lesson.kind === 'hunt'
  if (isHunt && lesson.brings.length + lesson.breaks.length > 0) problems.push('A hunt brings and breaks nothing.')
  const maxLines = lesson.id === 'scheduler-1' || isHunt ? MAX_NEW_LINES_OF_SHORT_LESSON : MAX_NEW_LINES
  if (newLines > maxLines) problems.push(`It has more than ${maxLines} new lines.`)
  if (words > MAX_WORDS) problems.push(`It has more than ${MAX_WORDS} words.`)
  if (lesson.hints.length === 0) problems.push('It has no hint.')
  const hasUsualLength = lesson.minutes >= 2 && lesson.minutes <= 15
  if (!hasUsualLength) problems.push('It must take 2 to 15 minutes.')
  return problems
}

/** All boxes and chips. */
function piecesOf(parts: readonly PictureElement[]): (Box | Chip)[] {
  return parts.flatMap((part): readonly (Box | Chip)[] =>
    isWire(part) ? (part.messages ?? []) : [part, ...(part.chips ?? []), ...piecesOf(part.boxes ?? [])],
  )
}

/** On one of them, or on something inside. */
function hasRedMark(pieces: readonly (PictureElement | Chip)[]): boolean {
  return JSON.stringify(pieces, ['state', 'boxes', 'chips', 'messages']).includes('"state":"wrong"')
}

function countWords({ situation, idea, afterwards }: Lesson): number {
  const prose = [situation, idea, afterwards].join('\n').replace(/^```.*?^```/gms, '')
  return prose.match(/\S*\w\S*/g)?.length ?? 0
}
