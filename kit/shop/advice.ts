/** kubectl's errors are written for people who know YAML. After one of them, the shop's terminal adds a beginner's hint. */

const INDENTATION =
  'In YAML, indentation says what belongs to what. Lines that belong together begin in the same column, and so do the ' +
  'dashes of a list. Each level is two spaces deeper.'
const MISSING_SPACE = /^ *(?:- )?[A-Za-z]+:\S/

/** @param error the last error that a command has printed */
export function adviceFor(error: string, manifest: string): string | undefined {
  const lineWith = (matches: (line: string) => boolean) => manifest.split('\n').findIndex(matches) + 1
  const field = /unknown field "(?:[^"]{0,200}\.)?([\w-]{1,100})"/.exec(error)?.[1]
  const type = /doesn't have a resource type "([\w.-]{1,100})"/.exec(error)?.[1]
  if (type) return `kubectl wants the kind first, and then the name. For example: pod ${type}, or deployment ${type}`
  if (error.includes('quantities must match')) {
    return 'An amount is a number with a unit: 500m or 2 for CPUs, and 64Mi or 1Gi for memory.'
  }
  if (!field && !/error parsing|cannot unmarshal|is invalid/.test(error)) return undefined

  const tight = lineWith((line) => MISSING_SPACE.test(line))
  if (tight) return `Line ${tight} needs a space after its colon.`
  const tab = lineWith((line) => /^ *\t/.test(line))
  if (tab) return `Line ${tab} is indented with a tab. YAML takes only spaces.`
  if (!field)
    return error.includes('error parsing') ? `Look at that line, and at those above it. ${INDENTATION}` : undefined
  return `${field} is misspelled, or stands under the wrong line. ${INDENTATION}`
}
