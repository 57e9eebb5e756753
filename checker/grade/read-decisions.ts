/**
 * The instructor's file: the decisions, and what they are about. No run overwrites it.
 *
 * To YAML, a step `3.10` without quotes is the number 3.1. So everything is read as text, and what must be a number is
 * made one here. A mistake in the file would silently change a grade, so it is refused.
 */
import { readFileSync } from 'node:fs'
import { decodeValidText } from '#kit/valid-text.ts'
import { offsetMsOf, problemOfTime } from '../intake/platform-time.ts'
import type { Decisions, Subject } from '../shared/decisions.ts'
import { problemOfMarks } from './oral-marks.ts'
import { parseWithAnswers } from './pasted-answers.ts'

type Read = (value: unknown, where: string) => unknown

/**
 * @param knownSteps `3` and `3.2`; without them, any name is taken
 * @param knownIds those of the roster; without them, any id is taken
 */
export function readDecisions(
  file: string,
  knownSteps?: Pick<ReadonlySet<string>, 'has'>,
  knownIds?: ReadonlySet<string>,
): Decisions & Subject {
  const fail = (where: string, problem: string): never => {
    throw new Error(`${file}: ${where} ${problem}`)
  }
  const text: Read = (value, where) => (typeof value === 'string' ? value : fail(where, 'must be a string'))
  const number: Read = (value, where) => {
    const read = typeof value === 'string' && value.trim() !== '' ? Number(value) : Number.NaN
    return Number.isFinite(read) ? read : fail(where, `must be a number, not "${value}"`)
  }
  const amount: Read = (value, where) =>
    (number(value, where) as number) < 0 ? fail(where, `must be 0 or more, not ${value}`) : Number(value)
  const percent: Read = (value, where) =>
    (amount(value, where) as number) > 100 ? fail(where, `must be from 0 to 100, not ${value}`) : Number(value)
  const time: Read = (value, where) => {
    const problem = problemOfTime(String(value))
    return problem ? fail(where, `must be a time such as 2026-01-12T22:15, not "${value}", which ${problem}`) : value
  }
  const oneOf =
    (...words: readonly string[]): Read =>
    (value, where) =>
      words.find((word) => word === String(value).toLowerCase()) ?? fail(where, `must be one of ${words.join(', ')}`)
  const isTrue: Read = (value, where) => oneOf('true', 'false')(value, where) === 'true'
  const texts: Read = (value, where) => [value].flat().map((each) => text(each, where))
  const step: Read = (value, where) =>
    knownSteps?.has(String(value).replace(/h$/, '')) === false
      ? fail(where, `names an unknown step "${value}"`)
      : text(value, where)
  const steps: Read = (value, where) =>
    Array.isArray(value)
      ? value.map((each) => step(each, where))
      : fail(where, 'must be a list of steps, such as ["2.4"]')
  const zone: Read = (value, where) => {
    try {
      offsetMsOf(String(value), 0)
      return value
    } catch {
      return fail(where, `must be a zone such as Europe/Berlin, not "${value}"`)
    }
  }
  const id: Read = (value, where) =>
    knownIds?.has(String(value)) === false
      ? fail(where, `names "${value}", which is no id on the roster`)
      : text(value, where)
  const ids: Read = (value, where) => [value].flat().map((each) => id(each, where))
  const groups: Read = (value, where) => {
    if (!Array.isArray(value) || !value.every(Array.isArray)) {
      return fail(where, 'must be a list of lists of ids, such as [["4711", "4712"]]')
    }
    const twice = value.flat().find((each, at, all) => all.indexOf(each) !== at)
    return twice === undefined ? value.map((each) => ids(each, where)) : fail(where, `names "${twice}" twice`)
  }
  const record =
    (read: Read, key: Read = text): Read =>
    (value, where) => {
      if (typeof value !== 'object' || value === null || Array.isArray(value)) return fail(where, 'must be a mapping')
      if (hasDecimalComma(value)) fail(where, 'seems to have a decimal comma. Write a point instead, as in 7.5')
      return Object.fromEntries(
        Object.entries(value).map(([name, each]) => [key(name, where), read(each, `${where}, ${name}:`)]),
      )
    }
  const fields =
    (known: Readonly<Record<string, Read>>): Read =>
    (value, where) => {
      const unknown = Object.keys(record((each) => each)(value, where) as object).find(
        (name) => !Object.hasOwn(known, name),
      )
      if (unknown) fail(where, `has no field "${unknown}". Known fields: ${Object.keys(known).join(', ')}`)
      const given = Object.entries(value as object).filter(
        ([name, each]) => name === 'steps' || (each !== '' && each !== null),
      )
      return Object.fromEntries(
        given.map(([name, each]) => [name, known[name]!(each, where === 'the file' ? name : `${where}: ${name}`)]),
      )
    }
  const byStep =
    (read: Read): Read =>
    (value, where) =>
      typeof value === 'string'
        ? fail(where, `must name each step, as in { "3.1": ${value} }`)
        : record(read, step)(value, where)
  const answers = { points: byStep(number), late_days: amount, confirmed: isTrue }
  const student = fields({
    ...answers,
    upload: text,
    uploads: record(fields(answers)),
    extra: number,
    oral: number,
    excused: steps,
    submitted: time,
    note: text,
    to_student: text,
  })
  const whole = fields({
    submissions: texts,
    roster: text,
    id_column: text,
    repositories: text,
    steps: (value, where) => texts(value || [], where),
    star_bonus: isTrue,
    hidden_tests: text,
    incidents: texts,
    own_seeds: isTrue,
    timeout: text,
    gradebook: text,
    column: text,
    feedback: isTrue,
    results: text,
    due: time,
    time_zone: zone,
    collected_at_deadline: isTrue,
    owners: record(ids),
    groups,
    late: fields({ free_days: amount, percent_per_day: percent }),
    weights: byStep(amount),
    bonus: steps,
    also_for: steps,
    accept: texts,
    oral: number,
    partial: (value, where) => (Array.isArray(value) ? steps(value, where) : oneOf('all')(value, where)),
    functions: byStep(texts),
    students: (value) =>
      Object.fromEntries(Object.entries(value as object).map(([id, each]) => [id, student(each, `student ${id}`)])),
    hidden: (value, where) =>
      oneOf('nothing', 'count', 'all')(value, `${where} says what students see of the folder under hidden_tests, and`),
  })
  const decisions = whole(readYaml(file) || {}, 'the file') as Decisions & Subject
  const problem = problemOfMarks(decisions)
  return problem ? fail('oral:', problem) : decisions
}

/** To YAML, `{ extra: 7,5 }` has the two fields `extra: 7` and `5`. */
function hasDecimalComma(mapping: object): boolean {
  const entries = Object.entries(mapping)
  const hasFraction = entries.some(([name, value]) => /^\d+$/.test(name) && value === null)
  return hasFraction && entries.some(([, value]) => typeof value === 'string' && /^-?\d+$/.test(value))
}

function readYaml(file: string): unknown {
  // Text that is copied from a web page may have no-break spaces, which YAML would take for letters.
  const text = decodeValidText(readFileSync(file), file).replaceAll('\u00a0', ' ')
  try {
    return parseWithAnswers(text)
  } catch (error) {
    const { message, mark } = error as Error & { readonly mark?: { readonly line: number } }
    const advice = adviceOn(text.split('\n'), mark?.line ?? -1)
    throw new Error(advice ? `${file}, ${advice}` : `${file} is not valid YAML: ${message}`)
  }
}

/** For the two usual mistakes. @param failed the index of the line at which the parser has stopped */
function adviceOn(lines: readonly string[], failed: number): string | undefined {
  if (/"[^"]*\\/.test(lines[failed] ?? '')) {
    return `line ${failed + 1}: a backslash has a special meaning between double quotes. Write the path with / instead.`
  }
  const entry = lines.findIndex((line, at) => {
    const followsWholeList = /^submissions: *[^\s#]/.test(lines[at - 1] ?? '')
    return /^ *- /.test(line) && (followsWholeList || (at === failed && /\.(zip|tar|tgz)\b/.test(line)))
  })
  if (entry < 0) return undefined
  const path = lines[entry]!.split(' #')[0]!.trim().slice('- '.length)
  return `line ${entry + 1}: this path does not fit into the list above it. Replace the line with "submissions: [${path}]", which adds to that list.`
}
