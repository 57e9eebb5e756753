/**
 * For tests: searches files for the solutions' code and the incidents' repairs, also if they are escaped or in a `.br`
 * file. It does not recognize code whose names are shortened.
 */
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { parseFile } from '#course/stubs/declarations.ts'
import { generateStubTree, labNames } from '#course/stubs/stub-tree.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { scenarioOf, seedFor } from '#incidents/start.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import { readCheckpoints } from '#lessons/engine/checkpoints.ts'
import { readChapterCode } from '#lessons/engine/read-chapter-code.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'

/** Shorter lines, and a few longer ones, say the same in given code, in tests and in solutions. */
const TELLING_LENGTH = 30
const BY_CHANCE = 10
/** Of a function's body, without white space. */
const TELLING_BODY = 100
/** A hand-in, a saved game and a link to a moment all have moves. */
const MOVES = '"moves":[{'

type Files = Iterable<readonly [path: string, text: string | Buffer]>

/** Returns a function that names each file with an answer, and what it has found there. */
export function createAnswerSearch(root: string): (files: Files) => string[] {
  const solutions = labNames(root).flatMap((lab) => [...readFiles(join(root, 'solutions', lab))])
  const stubs = labNames(root).flatMap((lab) => [...generateStubTree(root, lab).files.values()])
  // Lessons hand out a start file, and later more given code.
  const ofLessons = readChapters(root).flatMap((chapter) => [
    readCheckpoints(root, chapter)[0]!,
    unescaped(JSON.stringify(readChapterCode(root, chapter).given)),
  ])
  const incidents = [...readFiles(join(root, 'extras/incidents'))].filter(([path]) => path.endsWith('/incident.ts'))
  const given = new Set([...stubs, ...ofLessons].flatMap(linesOf))
  const lines = new Set(
    [...solutions, ...incidents].flatMap(([, text]) => linesOf(text)).filter((line) => !given.has(line)),
  )
  const passages = [MOVES, ...solutions.flatMap(bodiesOf), ...repairs()]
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
    .declarations.flatMap(({ lab, body }) =>
      lab && !lab.isChore && body ? squeezed(text.slice(body.start, body.end)) : [],
    )
    .filter((body) => body.length >= TELLING_BODY)
}

/** The scripts for one seed of each cause. */
function repairs(): string[] {
  const scenarios = INCIDENTS.flatMap((incident) =>
    incident.causes.map((cause) => scenarioOf(incident, seedFor(incident, cause)).scenario),
  )
  return scenarios.flatMap((scenario) => Object.values(scenario.repairs).map(squeezed))
}

/** Undoes JSON, also JSON in JSON, and HTML. */
function unescaped(text: string): string {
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
