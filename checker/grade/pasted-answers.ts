/**
 * Parses a file of decisions into which answers were pasted. Each answer is one line, such as `students: { … }`. YAML
 * allows a field only once, so these lines are parsed one by one, and merged with the rest of the file.
 */
import { FAILSAFE_SCHEMA, load } from 'js-yaml'

const ANSWER = /^(students|owners): \{.*\}$/
/** Other lines may refer to it, so its line must stay with them. */
const ANCHOR = /[:,[{] *&/

export function parseWithAnswers(text: string): unknown {
  const lines = text.split('\n')
  const answers = lines.map((line) => parseAnswer(line.trim()))
  // Empty lines keep the line numbers in error messages right.
  const rest = parse(lines.map((line, at) => (answers[at] ? '' : line)).join('\n'))
  return merge([rest, ...answers], [])
}

function parse(text: string): unknown {
  return load(text, { schema: FAILSAFE_SCHEMA })
}

function parseAnswer(line: string): unknown {
  try {
    return ANSWER.test(line) && !ANCHOR.test(line) ? parse(line) : undefined
  } catch {
    // The mapping continues on the next line, or has a mistake that is reported with the rest of the file.
    return undefined
  }
}

/** @param path the fields that lead to these values */
function merge(values: readonly unknown[], path: readonly string[]): unknown {
  const given = values.filter(Boolean)
  if (given.length < 2) return given[0] ?? values[0]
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
  return typeof value === 'object' && !Array.isArray(value)
}
