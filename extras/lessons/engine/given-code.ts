/**
 * Adds the given code that a lesson needs to a learner's file. It only ever adds: a name that the file has stays theirs.
 *
 * The file may be half-finished and have syntax errors, and this runs in the page, so it looks at the text only.
 */

/** An import of one name, or a top-level declaration. */
export interface GivenCode {
  readonly name: string
  /** With its comment. */
  readonly text: string
  /** The declarations that follow it in the checkpoint. It goes above the first of them that the file has. */
  readonly above: readonly string[]
}

const IMPORT = /^import\b[^'"]*['"].*/gm
/** An indented variable is a local one, and does not clash with a name at the top. */
const DECLARATION =
  /^(?:[ \t]*(?:export )?(?:async )?(?:function\*?|class|interface|type)|(?:export )?(?:const|let|var)) +([\w$]+)/gm
const COMMENT_LINE = /^\s*(\/\/|\/?\*)/

export function lackingIn(text: string, given: readonly GivenCode[]): GivenCode[] {
  const imported = [...text.matchAll(IMPORT)].flatMap(([statement]) => statement.split(/['"]/)[0]!.split(/[^\w$]+/))
  const names = new Set([...imported, ...declarationsOf(text).keys()])
  return given.filter(({ name }) => !names.has(name))
}

export function withGivenCode(text: string, given: readonly GivenCode[]): string {
  return lackingIn(text, given).reduce(
    (result, code) => (code.text.startsWith('import ') ? addImport(result, code) : addDeclaration(result, code)),
    text,
  )
}

function addImport(text: string, code: GivenCode): string {
  const last = [...text.matchAll(IMPORT)].at(-1)
  if (!last) return `${code.text}\n${text}`
  const end = last.index + last[0].length
  return `${text.slice(0, end)}\n${code.text}${text.slice(end)}`
}

function addDeclaration(text: string, code: GivenCode): string {
  const declarations = declarationsOf(text)
  const next = code.above.map((name) => declarations.get(name)).find((at) => at !== undefined && text[at]!.trim())
  if (next === undefined) return `${text.trimEnd()}\n\n${code.text}\n`
  const linesAbove = text.slice(0, next).split('\n').slice(0, -1)
  const start = linesAbove.findLastIndex((line) => !COMMENT_LINE.test(line)) + 1
  return text.split('\n').toSpliced(start, 0, code.text, '').join('\n')
}

/** Where the line of each declaration begins, by its name. */
function declarationsOf(text: string): Map<string, number> {
  return new Map([...text.matchAll(DECLARATION)].map((match) => [match[1]!, match.index]))
}
