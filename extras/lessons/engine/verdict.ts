/** The verdict about a run, in words. The page and the terminal only differ in how they show it. */

import type { Remark } from '#course/diagnostics/remark.ts'
import { type Chapter, describePass, failsAsTold, type Lesson, placeOf } from './lesson.ts'
import type { Played, Source } from './played.ts'

/** A line of the learner's file. */
export interface Place {
  readonly line: number
  readonly code: string
}

export interface Paragraph {
  /** It is shown in bold, before the text: "Not yet." */
  readonly lead?: { readonly text: string; readonly tone: 'good' | 'bad' | 'open' }
  /** It can have code in backticks. */
  readonly text: string
  /** The innermost first. Each further one has called the one before. */
  readonly places?: readonly Place[]
}

export interface LessonVerdict {
  /** The first one says whether the code passes. */
  readonly paragraphs: readonly Paragraph[]
  /** More about the scene. The page folds it. */
  readonly background: readonly Paragraph[]
  /** The lines to mark in the editor, and what to write beside the first one. */
  readonly marks: { readonly lines: readonly number[]; readonly label: string }
}

const MAX_PLACES = 2
const MAX_ERROR_LENGTH = 500
const MAX_CODE_LENGTH = 160
const CANNOT_RUN = { text: 'Your code cannot run.', tone: 'bad' } as const
const NO_MARKS = { lines: [], label: '' }

/** @param isOwn whether the learner's code has run, and not a checkpoint */
export function verdictOf(played: Played, lesson: Lesson, isOwn: boolean): LessonVerdict {
  const { source } = played
  if ('problem' in played) {
    const places = played.lines.map((line) => placeAt(source, line))
    const where = places[0] ? `${source.file.split('/').at(-1)} has an error in line ${places[0].line}. ` : ''
    const paragraphs = [{ lead: CANNOT_RUN, text: where + played.problem, places }]
    const marks = { lines: ownLines(source, played.lines), label: 'the error is here' }
    return { paragraphs, background: [], marks }
  }
  const { failure, title, scenario, rule, sceneCount } = played.run
  const notes = isOwn ? played.notes.map((note) => noteOf(source, note)) : []
  if (!failure) {
    const lead = { text: isOwn ? 'Passed.' : 'The checkpoint passes.', tone: 'good' } as const
    const pass = { lead, text: describePass(lesson, sceneCount) }
    return { paragraphs: [pass, ...notes], background: [], marks: NO_MARKS }
  }

  const lines = isOwn ? ownLines(source, failure.lines) : []
  const places = lines.map((line) => placeAt(source, line))
  const lead = { text: isOwn ? 'Not yet.' : 'The checkpoint before this lesson fails.', tone: 'bad' } as const
  // The instrumented code has the probe's name in places that the learner has never seen.
  const thrown = failure.thrown?.slice(0, MAX_ERROR_LENGTH).replace(/\$probe\.\w+(\(\.\.\.\))?/g, '(…)')
  const instead =
    isOwn && !source.isUntouched ? (failure.instead ?? []).map((remark) => paragraphOf(source, remark)) : []
  const isOtherScene = title !== lesson.scene
  // Every scene checks all rules of its world. So its own rule is the broken one only if it fails as it was meant to.
  const purpose = `${failsAsTold(lesson, played.run) ? 'The rule' : 'The scene was made to test this'}: ${rule}`
  return {
    paragraphs: [
      { lead, text: failure.message, places: thrown && failure.isThrownThere ? [] : places },
      ...(thrown ? [{ text: `It threw ${thrown}`, places: failure.isThrownThere ? places : [] }] : []),
      ...instead,
      ...notes,
      ...(isOtherScene
        ? [{ text: `The scene of this lesson goes well, but this other scene fails: ${scenario}` }]
        : []),
      ...(failure.story?.length ? [{ text: `What has led to it: ${failure.story.join(' ')}` }] : []),
    ],
    background: [...(isOtherScene ? [] : [{ text: scenario }]), { text: purpose }],
    marks: { lines, label: failure.isThrownThere ? 'the error came from here' : 'this broke the rule' },
  }
}

/** A mistake, which fails nothing by itself. */
export function noteOf(source: Source, note: Remark): Paragraph {
  return { lead: { text: 'Note.', tone: 'open' }, ...paragraphOf(source, note) }
}

/** For *Copy for a helper*: all that a neighbour, an assistant or a bug report needs, as Markdown. */
export function textForHelper(chapter: Chapter, lesson: Lesson, source: Source, said: readonly Paragraph[]): string {
  const verdict = said.map(({ lead, text, places = [] }) =>
    [lead ? `${lead.text} ${text}` : text, ...places.map(({ line, code }) => `    line ${line}: ${code}`)].join('\n\n'),
  )
  return [
    'I am learning how Kubernetes works by building it, with the course Brain & Muscle. ' +
      'Please give me a hint, and not the answer: I want to find and fix the mistake myself.',
    `## ${placeOf(chapter, lesson)}: ${lesson.title} (${lesson.name})`,
    lesson.situation.trim(),
    lesson.idea.trim(),
    '## The result',
    ...verdict,
    `## My code (${source.file})`,
    `\`\`\`\`ts\n${source.text.trimEnd()}\n\`\`\`\`\n`,
  ].join('\n\n')
}

function paragraphOf(source: Source, { text, lines }: Remark): Paragraph {
  const [line = lines[0]] = ownLines(source, lines)
  return { text, places: line === undefined ? [] : [placeAt(source, line)] }
}

function ownLines(source: Source, lines: readonly number[]): number[] {
  const given = new Set(source.given.split('\n').map((line) => line.trim()))
  return lines.filter((line) => !given.has(placeAt(source, line).code)).slice(0, MAX_PLACES)
}

function placeAt({ text }: Source, line: number): Place {
  return { line, code: (text.split('\n')[line - 1] ?? '').trim().slice(0, MAX_CODE_LENGTH) }
}
