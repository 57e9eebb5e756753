/**
 * Answers are lines that the instructor pastes into the file of decisions, such as `students: { … }`. YAML allows a
 * field only once, so these lines are parsed one by one, and merged with the rest of the file.
 */
import { FAILSAFE_SCHEMA, load } from 'js-yaml'
import type { LineToPaste } from '../shared/decisions.ts'

const ANSWER =
  /^((students|owners): \{|(also_for|accept|submissions): \[|(time_zone|collected_at_deadline|results): [^\s#])/
const ANCHOR = /[:,[{] *&([^\s,[\]{}]+)/g
/** Each answer adds to these lists. */
const GROWING_LISTS = ['also_for', 'accept', 'excused']
const ABOUT_UPLOAD = ['points', 'late_days', 'confirmed']

/**
 * @param fields those of the student, such as `late_days: 1`
 * @param upload the name of the upload that they are about
 */
export function answerAbout(student: string, label: string, fields: string, upload?: string): LineToPaste {
  const all = upload === undefined ? fields : `${fields}, upload: ${upload}`
  return { label, line: `students: { ${JSON.stringify(student)}: { ${all} } }` }
}

/** One line for the answers about several students. */
export function joinAnswers(answers: readonly LineToPaste[]): LineToPaste {
  const entries = answers.map(({ line }) => line.slice('students: { '.length, -' }'.length))
  return { label: answers[0]!.label, line: `students: { ${entries.join(', ')} }` }
}

/** The field `points` of an answer. */
export function pointsField(rows: readonly (readonly [step: string, points: number])[]): string {
  return `points: { ${rows.map(([step, points]) => `"${step}": ${points}`).join(', ')} }`
}

export function parseWithAnswers(text: string): unknown {
  const lines = text.split('\n')
  const answers = lines.map((line) => parseAnswer(line.trim(), text))
  // Empty lines keep the line numbers in error messages right.
  const rest = parse(lines.map((line, at) => (answers[at] ? '' : line)).join('\n'))
  return merge([rest, ...answers].map(sortByUpload), [])
}

/** Moves the answers that name an upload under that name, so that they do not collide with those about another one. */
function sortByUpload(part: unknown): unknown {
  const { students } = (part ?? {}) as { students?: unknown }
  if (!isMapping(students)) return part
  const sorted = Object.entries(students).map(([id, own]) => {
    const { upload, ...fields } = (own ?? {}) as Record<string, unknown>
    if (typeof upload !== 'string') return [id, own]
    const only = (isAboutUpload: boolean) =>
      Object.fromEntries(Object.entries(fields).filter(([name]) => ABOUT_UPLOAD.includes(name) === isAboutUpload))
    return [id, { ...only(false), uploads: { [upload]: only(true) } }]
  })
  return { ...(part as object), students: Object.fromEntries(sorted) }
}

function parse(text: string): unknown {
  return load(text, { schema: FAILSAFE_SCHEMA })
}

function parseAnswer(line: string, file: string): unknown {
  // A line must stay with the others if they refer to one of its anchors.
  const isReferredTo = () => [...line.matchAll(ANCHOR)].some(([, name]) => file.includes(`*${name}`))
  try {
    return ANSWER.test(line) && !isReferredTo() ? parse(line) : undefined
  } catch {
    // The mapping continues on the next line, or has a mistake that is reported with the rest of the file.
    return undefined
  }
}

/** @param path the fields that lead to these values */
function merge(values: readonly unknown[], path: readonly string[]): unknown {
  const given = values.filter(Boolean)
  if (given.length < 2) return given[0] ?? values[0]
  if (GROWING_LISTS.includes(path.at(-1)!) && given.every(Array.isArray)) return [...new Set(given.flat())]
  // A single path may be written without a list.
  if (path.join() === 'submissions') return [...new Set(given.flat())]
  if (!given.every(isMapping)) {
    if (new Set(given.map((value) => JSON.stringify(value))).size === 1) return given[0]
    throw new Error(`${path.join(': ') || 'the file'} has different values. Keep only one of them.`)
  }
  const fields = new Map<string, unknown[]>()
  for (const [name, value] of given.flatMap(Object.entries)) {
    if (fields.has(name)) fields.get(name)!.push(value)
    else fields.set(name, [value])
  }
  return Object.fromEntries([...fields].map(([name, all]) => [name, merge(all, [...path, name])]))
}

function isMapping(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
