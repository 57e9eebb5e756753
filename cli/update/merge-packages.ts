/**
 * Merges `package.json` field by field. A merge of lines fails when a package that the learner has added stands next to
 * one whose version has changed.
 */
import { isDeepStrictEqual } from 'node:util'

type Fields = Record<string, unknown>

export interface MergedPackages {
  readonly text: string
  /** The fields that both sides have changed, each with the learner's value. The new version's value counts. */
  readonly overruled: readonly string[]
}

/** People add entries to these fields. */
const EXTENDED = ['dependencies', 'devDependencies', 'optionalDependencies', 'overrides', 'scripts']

/**
 * Undefined if the learner's file is not a JSON object.
 *
 * @param baseText is empty if it is not known, as in a kit that came as a zip
 */
export function mergePackages(ownText: string, baseText: string, nextText: string): MergedPackages | undefined {
  const own = parse(ownText)
  const next = parse(nextText)
  if (!own || !next) return undefined
  const overruled: string[] = []

  const merge = (mine: unknown, base: unknown, theirs: unknown, path: readonly string[]): unknown => {
    if (isDeepStrictEqual(mine, base) || isDeepStrictEqual(mine, theirs)) return theirs
    if (isDeepStrictEqual(theirs, base)) return mine
    if (isFields(mine) && (isFields(theirs) || theirs === undefined)) {
      const old = isFields(base) ? base : {}
      const names = new Set([...Object.keys(theirs ?? {}), ...Object.keys(mine)])
      return Object.fromEntries(
        [...names].map((name) => [name, merge(mine[name], old[name], theirs?.[name], [...path, name])]),
      )
    }
    overruled.push(`${path.join('.')} (yours was ${JSON.stringify(mine) ?? 'removed'})`)
    return theirs
  }

  const merged = merge(own, parse(baseText) ?? withoutAdditions(own, next), next, [])
  return { text: `${JSON.stringify(merged, null, 2)}\n`, overruled }
}

/** The likely beginning of the learner's file. */
function withoutAdditions(own: Fields, next: Fields): Fields {
  const base = { ...own }
  for (const field of EXTENDED) {
    const known = next[field]
    if (!isFields(own[field])) continue
    const entries = Object.entries(own[field]).filter(([name]) => isFields(known) && name in known)
    base[field] = Object.fromEntries(entries)
  }
  return base
}

function parse(text: string): Fields | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return isFields(value) ? value : undefined
  } catch {
    return undefined
  }
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
