/**
 * Searches files for answers, such as the solutions' code, also if they are escaped or in a `.br` file. It does not
 * recognize code whose names are shortened.
 */
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { parseFile } from '#course/stubs/declarations.ts'
import { generateStubTree, labNames } from '#course/stubs/stub-tree.ts'
import { readFiles } from '#kit/system/file-tree.ts'

/** Shorter lines, and a few longer ones, say the same in given code, in tests and in solutions. */
const TELLING_LENGTH = 30
const BY_CHANCE = 10
/** Of a function's body, without white space. */
const TELLING_BODY = 100

type Files = Iterable<readonly [path: string, text: string | Buffer]>

export interface Answers {
  /** A file with many lines of these texts has an answer. */
  readonly texts?: readonly string[]
  /** One of these is enough. */
  readonly passages?: readonly string[]
  /** Students get these texts, so their lines are no answers. */
  readonly given?: readonly string[]
}

export function answersOfLabs(root: string): Answers {
  const solutions = labNames(root).flatMap((lab) => [...readFiles(join(root, 'solutions', lab))])
  return {
    texts: solutions.map(([, text]) => text),
    passages: solutions.flatMap(bodiesOf),
    given: labNames(root).flatMap((lab) => [...generateStubTree(root, lab).files.values()]),
  }
}

/** Returns a function that names each file with an answer, and what it has found there. */
export function createAnswerSearch(...answers: readonly Answers[]): (files: Files) => string[] {
  const all = (kind: keyof Answers) => answers.flatMap((each) => each[kind] ?? [])
  const given = new Set(all('given').flatMap(linesOf))
  const lines = new Set(
    all('texts')
      .flatMap(linesOf)
      .filter((line) => !given.has(line)),
  )
  const passages = all('passages').map(squeezed)
  return (files) =>
    [...files].flatMap(([path, content]) => {
      const text = unescaped(String(path.endsWith('.br') ? brotliDecompressSync(content) : content))
      const found = new Set(linesOf(text).filter((line) => lines.has(line)))
      if (found.size >= BY_CHANCE) return [`${path}: ${found.size} lines`]
      const dense = squeezed(text)
      const passage = passages.find((each) => dense.includes(each))
      return passage ? [`${path}: ${passage}`] : []
    })
}

function bodiesOf([path, text]: [string, string]): string[] {
  if (!path.endsWith('.ts')) return []
  return parseFile(path, text)
    .declarations.flatMap(({ lab, body }) => (lab && !lab.isChore && body ? text.slice(body.start, body.end) : []))
    .filter((body) => squeezed(body).length >= TELLING_BODY)
}

/** Undoes JSON, also JSON in JSON, and HTML. */
export function unescaped(text: string): string {
  const entities: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', '#39': "'" }
  return text
    .replace(/\\+n/g, '\n')
    .replace(/<\/?(span|a|code|pre|wbr)\b[^<>]*>/g, '')
    .replace(/&(lt|gt|amp|quot|#39);/g, (_, name: string) => entities[name]!)
}

/** Without what esbuild changes when it prints code: white space, semicolons, and the kind of quotes. */
function squeezed(text: string): string {
  return unescaped(text)
    .replace(/^\+|[\s\\;]/gm, '')
    .replaceAll("'", '"')
}

function linesOf(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.replace(/^\+|\\/g, '').trim())
    .filter((line) => line.length >= TELLING_LENGTH && !/^import |^\} from /.test(line))
}
