/**
 * Finds the file or the symbol that a guide names in backticks.
 *
 * A wrong link is worse than none. So a name is looked up in the files that its page names first, then in the lab, then in the kit, and
 * it must be unique where it is found. A plain word such as `send` is only looked up in the files of its page.
 */
import type { LabData } from '../editor/lab-data.ts'
import { declarationsIn, type SourcePlace } from '../editor/source-address.ts'
import { type ImportPatterns, resolveImport } from '../linker/resolve-import.ts'
import type { Sources } from './source-files.ts'

/** Takes all names of a page, and the id of its step. */
export type LinkFinder = (names: readonly string[], step?: string) => ReadonlyMap<string, SourcePlace>

export function createLinkFinder(
  sources: Sources,
  { lab, stubs, tasks }: Pick<LabData, 'lab' | 'stubs' | 'tasks'>,
): LinkFinder {
  const { imports } = JSON.parse(sources.get('package.json')!) as { imports: ImportPatterns }
  const home = `labs/${lab.name}/`
  const texts = new Map([...sources, ...Object.entries(stubs)])
  const under = (...folders: string[]) => [...texts.keys()].filter((path) => folders.some((f) => path.startsWith(f)))
  const ofLab = under(`${home}src/`, `${home}given/`)
  const ofKit = under('kit/core/')
  const ofTests = under(`${home}tests/`, 'kit/')
  const ofApi = under('node_modules/kubernetes-types/').filter(isStableApi)
  const exportsOf = (paths: readonly string[]) => indexOf(paths, texts, false)
  const exported = [exportsOf(ofLab), exportsOf(ofKit), exportsOf(ofApi)]

  function findFile(name: string, nearby: readonly string[]): string | undefined {
    if (!/^[\w#./-]+\.(ts|yaml)$/.test(name)) return undefined
    const isImport = Object.keys(imports).some(
      (pattern) => pattern.endsWith('*') && name.startsWith(pattern.slice(0, -1)),
    )
    const path = isImport ? resolveImport(name, '', imports).replace(/^solutions\/([^/]+)/, 'labs/$1/src') : name
    const exact = [path, home + path].find((each) => texts.has(each))
    return exact ?? only([nearby, ofLab, ofTests].map((paths) => paths.filter((each) => each.endsWith(`/${path}`))))
  }

  return (names, stepId) => {
    const links = new Map<string, SourcePlace>()
    const own = lab.steps.find(({ id }) => id === stepId)?.files.map((file) => `${home}src/${file}`) ?? []
    for (const name of names) {
      const path = findFile(name, own)
      if (path) links.set(name, { path })
    }
    const named = [...new Set([...links.values()].map(({ path }) => path))]
    const nearby = [indexOf(own, texts, true), indexOf(named, texts, true)]
    const members = [own, named].map((paths) => paths.flatMap((path) => membersIn(path, texts.get(path) ?? '')))
    const parts = tasks.filter(({ step }) => step === stepId).map(({ symbol }) => symbol)
    for (const name of names) {
      const [, symbol, owner = ''] = /^((\w+)(?:\.#?\w+)?)(?:\(.*\))?$/.exec(name) ?? []
      // `status.phase` is a field, whatever else is called `status`.
      if (!symbol || links.has(name) || (symbol !== owner && !/^[A-Z]|[a-z][A-Z]/.test(owner))) continue
      const indexes = /[A-Z]/.test(owner) ? [...nearby, ...exported] : nearby
      const path = only(indexes.map((index) => index.get(owner) ?? []))
      // `add` is a method only if the step asks for it.
      const isMeant = ({ at }: SourcePlace) =>
        String(at).endsWith(`.${symbol}`) && (/[a-z][A-Z]/.test(symbol) || parts.includes(String(at)))
      const place = path ? { path, at: symbol } : only(members.map((group) => group.filter(isMeant)))
      if (place) links.set(name, place)
    }
    return links
  }
}

/** The files that declare each name. */
function indexOf(paths: readonly string[], texts: Sources, withPrivate: boolean): Map<string, string[]> {
  const index = new Map<string, string[]>()
  for (const path of paths) {
    const declarations = declarationsIn(texts.get(path) ?? '').filter(({ isExported }) => isExported || withPrivate)
    for (const name of new Set(declarations.map((each) => each.name)))
      index.set(name, [...(index.get(name) ?? []), path])
  }
  return index
}

/** The fields and methods of the classes and interfaces of a file. */
function membersIn(path: string, text: string): SourcePlace[] {
  return [...text.matchAll(/^export (?:class|interface) (\w+).*\n((?: .*\n|\n)*)/gm)].flatMap(([, owner, body]) =>
    [...body!.matchAll(/^ {2}(?:readonly |async )?(\w+)[?:(<]/gm)].map(([, name]) => ({
      path,
      at: `${owner}.${name}`,
    })),
  )
}

/** The match of the first group that has any, unless it has several. */
function only<Match>(groups: readonly (readonly Match[])[]): Match | undefined {
  const matches = groups.find((group) => group.length > 0)
  return matches?.length === 1 ? matches[0] : undefined
}

function isStableApi(path: string): boolean {
  return path.endsWith('/v1.d.ts')
}
