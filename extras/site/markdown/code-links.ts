/**
 * Finds the file or the symbol that a guide names in backticks.
 *
 * A wrong link is worse than none. So a name is looked up in widening circles: in the files of the page's step, in the
 * files that the page names, in the lab, and in the kit. It must be unique in the first circle that has it. A plain
 * word such as `send` is only looked up in the first two circles.
 */
import { posix } from 'node:path'
import { type ImportPatterns, resolveImport } from '#loading/resolve-import.ts'
import type { Sources } from '../code/source-files.ts'
import type { LabData } from '../course-data/lab-data.ts'
import { declarationsIn, type SourcePlace } from '../course-data/source-address.ts'

/** Takes all names of a page, and the id of its step. */
export type LinkFinder = (names: readonly string[], step?: string) => ReadonlyMap<string, SourcePlace>

/** The paths of the files that declare each name. */
type Declarations = ReadonlyMap<string, readonly string[]>

/** The files that the guide of one lab can name. */
interface LabFiles {
  /** `labs/03-scheduler/` */
  readonly folder: string
  /** All files by path, with the stubs in the place of the solutions. */
  readonly texts: Sources
  readonly imports: ImportPatterns
  /** The circles of paths, after those of the page. */
  readonly paths: readonly (readonly string[])[]
  /** The circles of exported names, after those of the page. */
  readonly exported: readonly Declarations[]
}

/** The first two circles: the files of the page's step, and those that the page names. */
interface PageSymbols {
  readonly declared: readonly Declarations[]
  readonly members: readonly (readonly SourcePlace[])[]
  /** The symbols that the step asks the learner to write. */
  readonly parts: readonly string[]
}

const FILE_NAME = /^[\w#./-]+\.(ts|yaml)$/
/** `Raft`, `Raft.step` or `Raft.step(message)`. The groups are `Raft.step` and `Raft`. */
const SYMBOL = /^((\w+)(?:\.#?\w+)?)(?:\(.*\))?$/
const CAMEL_CASE = /[a-z][A-Z]/
/** The groups are the name and the indented body. */
const CLASS_OR_INTERFACE = /^export (?:class|interface) (\w+).*\n((?: .*\n|\n)*)/gm
const MEMBER = /^ {2}(?:readonly |async )?(\w+)[?:(<]/gm

export function createLinkFinder(
  sources: Sources,
  { lab, stubs, tasks }: Pick<LabData, 'lab' | 'stubs' | 'tasks'>,
): LinkFinder {
  const files = listLabFiles(`labs/${lab.name}/`, new Map([...sources, ...Object.entries(stubs)]))
  return (names, stepId) => {
    const step = lab.steps.find(({ id }) => id === stepId)
    const stepPaths = step?.files.map((file) => `${files.folder}src/${file}`) ?? []
    const links = new Map<string, SourcePlace>()

    // Files come first, because symbols are looked up in them.
    for (const name of names.filter((each) => FILE_NAME.test(each))) {
      const path = findFile(name, stepPaths, files)
      if (path) links.set(name, { path })
    }

    const namedPaths = [...new Set([...links.values()].map(({ path }) => path))]
    const circles = [stepPaths, namedPaths]
    const page: PageSymbols = {
      declared: circles.map((paths) => declarationsOf(paths, files.texts, 'all')),
      members: circles.map((paths) => paths.flatMap((path) => membersOf(path, files.texts))),
      parts: tasks.filter((task) => task.step === stepId).map(({ symbol }) => symbol),
    }
    for (const name of names.filter((each) => !links.has(each))) {
      const place = findSymbol(name, page, files)
      if (place) links.set(name, place)
    }
    return links
  }
}

function findFile(name: string, stepPaths: readonly string[], files: LabFiles): string | undefined {
  // A relative import is written for one of the step's files.
  const beside = stepPaths.map((each) => posix.join(posix.dirname(each), name)).find((each) => files.texts.has(each))
  if (name.startsWith('.') && beside) return beside
  const path = pathOfImport(name, files.imports) ?? name
  const exact = [path, files.folder + path].find((each) => files.texts.has(each))
  const circles = [stepPaths, ...files.paths]
  return exact ?? uniqueInFirst(circles.map((paths) => paths.filter((each) => each.endsWith(`/${path}`))))
}

function findSymbol(name: string, page: PageSymbols, files: LabFiles): SourcePlace | undefined {
  const [, symbol, owner = ''] = SYMBOL.exec(name) ?? []
  if (!symbol) return undefined
  // `status.phase` is a field, whatever else is called `status`.
  const isField = symbol !== owner && !/^[A-Z]/.test(owner) && !CAMEL_CASE.test(owner)
  if (isField) return undefined

  const isPlainWord = !/[A-Z]/.test(owner)
  const circles = isPlainWord ? page.declared : [...page.declared, ...files.exported]
  const path = uniqueInFirst(circles.map((declarations) => declarations.get(owner) ?? []))
  return path ? { path, at: symbol } : findMember(symbol, page)
}

/** A field or method that is named without its class. A plain word such as `add` must be a part of the step. */
function findMember(name: string, { members, parts }: PageSymbols): SourcePlace | undefined {
  const isMeant = ({ at }: SourcePlace) =>
    String(at).endsWith(`.${name}`) && (CAMEL_CASE.test(name) || parts.includes(String(at)))
  return uniqueInFirst(members.map((circle) => circle.filter(isMeant)))
}

/** The match of the first circle that has any. Undefined if that circle has several. */
function uniqueInFirst<Match>(circles: readonly (readonly Match[])[]): Match | undefined {
  const matches = circles.find((circle) => circle.length > 0)
  return matches?.length === 1 ? matches[0] : undefined
}

/** The learner's file for an import such as `#scheduler/queue.ts`. Undefined if the name is no import. */
function pathOfImport(name: string, imports: ImportPatterns): string | undefined {
  const prefixes = Object.keys(imports).flatMap((pattern) => (pattern.endsWith('*') ? pattern.slice(0, -1) : []))
  if (!prefixes.some((prefix) => name.startsWith(prefix))) return undefined
  return resolveImport(name, '', imports).replace(/^solutions\/([^/]+)/, 'labs/$1/src')
}

function listLabFiles(folder: string, texts: Sources): LabFiles {
  const under = (...folders: string[]) =>
    [...texts.keys()].filter((path) => folders.some((each) => path.startsWith(each)))
  const ofLab = under(`${folder}src/`, `${folder}given/`)
  const ofStableApi = under('node_modules/kubernetes-types/').filter((path) => path.endsWith('/v1.d.ts'))
  const { imports } = JSON.parse(texts.get('package.json')!) as { imports: ImportPatterns }
  return {
    folder,
    texts,
    imports,
    paths: [ofLab, under(`${folder}tests/`, 'kit/')],
    exported: [ofLab, under('kit/core/'), ofStableApi].map((paths) => declarationsOf(paths, texts, 'exported')),
  }
}

function declarationsOf(paths: readonly string[], texts: Sources, which: 'all' | 'exported'): Declarations {
  const found = new Map<string, string[]>()
  for (const path of paths) {
    const declarations = declarationsIn(texts.get(path) ?? '').filter(({ isExported }) => isExported || which === 'all')
    for (const name of new Set(declarations.map((each) => each.name))) {
      found.set(name, [...(found.get(name) ?? []), path])
    }
  }
  return found
}

/** The fields and methods of the classes and interfaces that a file exports. */
function membersOf(path: string, texts: Sources): SourcePlace[] {
  return [...(texts.get(path) ?? '').matchAll(CLASS_OR_INTERFACE)].flatMap(([, owner, body]) =>
    [...body!.matchAll(MEMBER)].map(([, name]) => ({ path, at: `${owner}.${name}` })),
  )
}
