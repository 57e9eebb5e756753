/** How a lesson looks in a terminal. */

import { renderMarkdown } from '#course/guides/render-markdown.ts'
import { lastLines } from '#simulation/judge/timeline.ts'
import { indent, pageWidth, printable, spread, wrap } from '#terminal/layout.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { changedPassages } from '../engine/changed-lines.ts'
import { type Chapter, type Lesson, placeOf, type Question } from '../engine/lesson.ts'
import { pictureLines } from '../engine/picture.ts'
import type { Played } from '../engine/played.ts'
import { describeRecord, type LessonRecords, lessonRecordOf } from '../engine/record.ts'
import { type ChapterStop, stopsOf } from '../engine/stops.ts'
import { type Paragraph, verdictOf } from '../engine/verdict.ts'

const width = () => pageWidth(process.stdout) - 2
const wrapped = (lines: readonly string[]) => lines.flatMap((line) => wrap(line, width()))

export function printText(markdown: string): void {
  process.stdout.write(`\n${renderMarkdown(markdown, paint, width(), 2).join('\n')}\n`)
}

export function printHeading(chapter: Chapter, lesson: ChapterStop): void {
  const position = lesson.kind === 'shop' ? `${chapter.title}, your shop` : placeOf(chapter, lesson)
  const place = `${position} · about ${lesson.minutes} minutes`
  print([paint.quiet('─'.repeat(width())), paint.quiet(place), paint.strong(lesson.title)])
}

export function printQuestion({ text, answers }: Question): void {
  printText([`**${text}**`, '', ...answers.map((answer, at) => `${at + 1}. ${answer.text}`)].join('\n'))
}

export function printReply({ answers, right }: Question, answer: number | undefined): void {
  const chosen = answer === undefined ? undefined : answers[answer]
  if (chosen) printText(`**${answer === right ? 'Right.' : 'Not quite.'}** You said: ${chosen.text}`)
  if (chosen?.reply) printText(chosen.reply)
  if (answer !== right) printText(`The right answer is: ${answers[right]!.text}`)
  if (!chosen && answers[right]!.reply) printText(answers[right]!.reply)
}

/** @param keys what can be typed, each with its meaning */
export function printKeys(keys: readonly (readonly [key: string, meaning: string])[]): void {
  // A key and its meaning stay in one line.
  const texts = keys.map(([key, meaning]) => `${paint.link(key)} ${paint.quiet(meaning)}`.replaceAll(' ', '\u00a0'))
  print(wrap(['Type a letter, and press Enter:', ...texts].join('\u00a0\u00a0 '), width()))
}

/** @param file the learner's file, if their code has run. Otherwise, a checkpoint has. */
export function printRun(played: Played, lesson: Lesson, file: string | undefined): void {
  if ('run' in played) {
    const { timeline, frames } = played.run
    print(wrapped(lastLines(timeline).map(printable)).map(paint.quiet))
    print(wrapped(pictureLines(frames.at(-1)?.picture ?? []).map(printable)))
  }
  const { paragraphs, background } = verdictOf(played, lesson, file !== undefined)
  // The lesson's text has told its own scene.
  const isOtherScene = 'run' in played && played.run.title !== lesson.scene
  printParagraphs(isOtherScene ? [...paragraphs, ...background] : paragraphs, played.source.file)
}

/** @param file the file that their places are in */
export function printParagraphs(paragraphs: readonly Paragraph[], file: string): void {
  const lines = paragraphs.flatMap(({ lead, text, places = [] }) => [
    ...wrap(lead ? `${paint[lead.tone](lead.text)} ${printable(text)}` : printable(text), width()),
    ...places.flatMap(({ line, code }, at) => [
      `  ${at === 0 ? 'at' : 'called from'} ${paint.link(`${file}:${line}`)}`,
      `    ${paint.quiet(printable(code))}`,
    ]),
  ])
  print(lines)
}

export function printChangedFunctions(names: readonly string[]): void {
  const list = new Intl.ListFormat('en').format(names.map((name) => `\`${name}\``))
  if (names.length > 0) printText(`Our solution changes the ${names.length > 1 ? 'functions' : 'function'} ${list}.`)
}

export function printChangedLines(before: string, after: string): void {
  const painted = {
    added: (text: string) => paint.good(`+ ${text}`),
    removed: (text: string) => paint.bad(`- ${text}`),
    same: (text: string) => paint.quiet(`  ${text}`),
  }
  for (const passage of changedPassages(before, after)) print(passage.map(({ change, text }) => painted[change](text)))
}

/** Each lesson has the name that opens it. */
export function printList(
  chapters: readonly Chapter[],
  records: LessonRecords,
  current: ChapterStop | undefined,
): void {
  const nameWidth = Math.max(...chapters.flatMap(stopsOf).map(({ name }) => name.length))
  for (const chapter of chapters) {
    const lines = stopsOf(chapter).map((lesson) => {
      const record = lessonRecordOf(records[lesson.id])
      const mark = record.passed ? paint.good('✔') : lesson === current ? paint.link('▶') : ' '
      const name = `${mark} ${paint.link(lesson.name.padEnd(nameWidth))}  ${lesson.title}`
      return spread(name, paint.quiet(describeRecord(record)), width())
    })
    print([`${paint.strong(chapter.title)} · ${chapter.subtitle}`, ...lines])
  }
}

function print(lines: readonly string[]): void {
  process.stdout.write(`\n${indent(lines, 2).join('\n')}\n`)
}
