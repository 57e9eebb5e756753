/** kubectl's errors are written for people who know YAML. After a command, the shop's terminal adds a beginner's hint. */
import { COMMON_SENTENCES, FIELD_SENTENCES } from '#simulation/terminal/kubectl/field-sentences.ts'
import { nearest } from '#simulation/terminal/why-missing.ts'

const INDENTATION =
  'In YAML, indentation says what belongs to what. Lines that belong together begin in the same column, and so do the ' +
  'dashes of a list. Each level is two spaces deeper.'
const KNOWN_FIELDS = [COMMON_SENTENCES, ...Object.values(FIELD_SENTENCES)].flatMap(Object.keys)
/** Every blank or control character but the space, the tab and the ends of lines. */
const INVISIBLE = /(?![ \t\r\n])[\p{Z}\p{Cf}\p{Cc}]/u
const INVISIBLE_NAMES: Readonly<Record<string, string>> = {
  '00A0': 'a no-break space',
  '200B': 'a zero-width space',
}

/** A pattern of a line, and what to say after "Line 6". */
type Slip = readonly [RegExp, string]

/** kubectl may accept these, and do something else than was meant. */
const SILENT_MISTAKES: readonly Slip[] = [
  [/\0/, "is UTF-16, which PowerShell's >> appends. Delete the file's end from there, and write it in your editor."],
  [/[:-] [“”„‘’]/, 'has curly quotes, which YAML takes as a part of the value. Remove them, or use straight ones.'],
]
const SYNTAX_MISTAKES: readonly Slip[] = [
  [/^ *```/, 'belongs to the page from which the text was copied. Remove all lines with ```.'],
  [/^ +--- *$/, 'has spaces before ---. It must begin in the first column, and so must apiVersion and kind.'],
  [/^ *(?:- )?[A-Za-z]+:\S/, 'needs a space after its colon.'],
  [/^ *\t/, 'is indented with a tab. YAML takes only spaces.'],
]

/**
 * @param errors what a command has printed as errors. It is empty after a command that has worked.
 * @param manifest the file, if the command has read it. Otherwise, it is empty.
 */
export function adviceFor(errors: string, manifest: string): string | undefined {
  const lines = manifest.split(/\r?\n/).map((line) => line.replace(/(^| )#.*/, ''))
  const isRefused = /unknown field|error parsing|error validating|cannot unmarshal|is invalid/.test(errors)
  return (
    findMistake(lines, SILENT_MISTAKES) ??
    findInvisible(lines) ??
    findSecondKind(lines) ??
    (isRefused ? findMistake(lines, SYNTAX_MISTAKES) : undefined) ??
    explainError(errors)
  )
}

function findMistake(lines: readonly string[], slips: readonly Slip[]): string | undefined {
  for (const [pattern, words] of slips) {
    const at = lines.findIndex((line) => pattern.test(line))
    if (at >= 0) return `Line ${at + 1} ${words}`
  }
  return undefined
}

function findInvisible(lines: readonly string[]): string | undefined {
  const at = lines.findIndex((line) => INVISIBLE.test(line))
  const found = INVISIBLE.exec(lines[at] ?? '')
  if (!found) return undefined
  const code = found[0].codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')
  const name = `${INVISIBLE_NAMES[code] ?? 'an invisible character'} (U+${code})`
  return `Line ${at + 1} has ${name} in column ${found.index + 1}. It comes with copied text. Type the line again.`
}

/** Of a key that an object has twice, the last value counts. So the first object is lost without a word. */
function findSecondKind(lines: readonly string[]): string | undefined {
  let kinds = 0
  for (const [at, line] of lines.entries()) {
    if (line.startsWith('---')) kinds = 0
    if (line.startsWith('kind:') && ++kinds > 1)
      return `Line ${at + 1} has a second kind, so only the last object counts. Put a line with --- between the objects.`
  }
  return undefined
}

function explainError(errors: string): string | undefined {
  const type = /doesn't have a resource type "([\w.-]{1,100})"/.exec(errors)?.[1]
  if (type) return `kubectl wants the kind first, and then the name. For example: pod ${type}, or deployment ${type}`
  const field = /unknown field "(?:[^"]{0,200}\.)?([\w-]{1,100})"/.exec(errors)?.[1]
  if (field) {
    const meant = KNOWN_FIELDS.includes(field) ? undefined : nearest(field, KNOWN_FIELDS)
    return meant ? `Did you mean ${meant}?` : `${field} is misspelled, or stands under the wrong line. ${INDENTATION}`
  }
  if (errors.includes('quantities must match'))
    return 'An amount is a number with a unit: 500m or 2 for CPUs, and 64Mi or 1Gi for memory.'
  if (errors.includes('no matches for kind'))
    return 'A Deployment has the apiVersion apps/v1, and a Service v1. Each kind begins with a capital letter.'
  if (/cannot unmarshal object .{0,200} of type \[\]/.test(errors))
    return 'This field is a list. Each of its items begins with a dash.'
  if (/cannot unmarshal (number|bool) .{0,200} of type string/.test(errors))
    return 'This value must be a string. Put it in quotes.'
  if (errors.includes('field is immutable'))
    return 'To change this field, delete the object with kubectl delete, and apply the file again.'
  if (!errors.includes('error parsing')) return undefined
  return `Look at that line, and at those above it.${/indentation|mapping/.test(errors) ? ` ${INDENTATION}` : ''}`
}
