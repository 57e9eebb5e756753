/** Reads a page of the lessons, which is YAML and then Markdown, and checks its fields. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { memoize } from '#kit/memoize.ts'
import { parseYaml } from '#kit/yaml.ts'

export type Fields = Readonly<Record<string, unknown>>

const MAX_REMEMBERED_LENGTH = 20_000
/** One command may read the lessons many times, and parsing takes most of that time. */
const parseOnce = memoize((yaml) => parseYaml(yaml), MAX_REMEMBERED_LENGTH)

export function refuseUnknown(fields: Fields, known: readonly string[]): void {
  const unknown = Object.keys(fields).find((name) => !known.includes(name))
  if (unknown) throw new Error(`"${unknown}" is not one of the fields ${known.join(', ')}`)
}

/** A page is YAML between two lines of `---`, and then Markdown. */
export function readPage<Result>(root: string, path: string, parse: (fields: Fields, body: string) => Result): Result {
  try {
    const page = readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')
    const [, head, body] = /^---\n(.*?)\n---\n(.*)$/s.exec(page) ?? []
    if (head === undefined) throw new Error('it must begin with YAML between two lines of ---')
    return parse(parseOnce(head) as Fields, body!.trim())
  } catch (error) {
    throw new Error(`${path}: ${(error as Error).message}`)
  }
}

export function text(fields: Fields, name: string): string {
  const value = fields[name]
  if (typeof value !== 'string') throw new Error(`${name} must be a string`)
  return value.trim()
}

export function optionalText(fields: Fields, name: string): string | undefined {
  return fields[name] === undefined ? undefined : text(fields, name)
}

export function texts(fields: Fields, name: string): string[] {
  const value = fields[name] ?? []
  if (Array.isArray(value) && value.every((each) => typeof each === 'string')) return value.map((each) => each.trim())
  throw new Error(`${name} must be a list of strings`)
}
