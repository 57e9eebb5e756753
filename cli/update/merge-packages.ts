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

/**
 * Undefined if the learner's file is not a JSON object.
 *
 * @param baseText is empty if it is not known. Each field that differs is then kept, or reported as overruled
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

  const merged = merge(own, parse(baseText) ?? {}, next, [])
  return { text: `${JSON.stringify(merged, null, 2)}\n`, overruled }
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
