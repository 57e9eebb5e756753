/**
 * The new version with a learner's work in it: three trees in, one out.
 *
 * `labs/NN/src` is migrated part by part (`migrate-lab.ts`). Other files: what only one side changed is taken from that side; what both
 * changed is merged line by line; where that fails the new version's file counts, and the learner's is kept beside it as `name.mine`.
 * `package.json` is merged field by field. The learner's work in a lab that the new version lacks stays as it is.
 */

import { type Exports, withAddedFiles, withFormerFiles } from '#course/migrate/homes.ts'
import { migrateLab } from '#course/migrate/migrate-lab.ts'
import { describeChangedWork } from './changed-work.ts'
import { mergePackages } from './merge-packages.ts'
import type { Entry, Tree } from './repository.ts'
import { listRewrittenLines } from './rewritten-lines.ts'

export interface Versions {
  /** What the learner began with. */
  readonly base: Tree
  readonly mine: Tree
  readonly target: Tree
  readonly exports: Exports
}

/** What merging needs of git. */
export interface Contents {
  readTexts(ids: Iterable<string>): ReadonlyMap<string, string>
  writeTexts(texts: readonly string[]): readonly string[]
  mergeTexts(mine: string, base: string, theirs: string): string | undefined
}

export interface MergedVersions {
  readonly tree: Tree
  /** Files in `src` that hold something of the learner's. */
  readonly migrated: readonly string[]
  /** The lines of the learner's that have changed, below the path of each file. */
  readonly rewritten: readonly string[]
  /** A sentence for each step that asks for something new, if the learner has work in it. */
  readonly changedSteps: readonly string[]
  readonly unmerged: readonly UnmergedFile[]
  /** What else a learner should look at, one line each. */
  readonly notes: readonly string[]
}

/** A file whose changes could not be merged. */
export interface UnmergedFile {
  readonly path: string
  /** Continues a sentence that begins with the path. */
  readonly why: string
  /** The path of the learner's version in the merged tree. */
  readonly keptAs: string
}

const SOURCE = /^labs\/([^/]+)\/src\/(.+\.ts)$/
/** Tools write these files. The next command adds the learner's own packages to the new lock again. */
const GENERATED = /^(labs\/[^/]+\/\.stubs\.json|package-lock\.json)$/
const PACKAGES = 'package.json'
const REGULAR = '100644'

export function mergeVersions({ base, mine, target, exports }: Versions, contents: Contents): MergedVersions {
  const tree = new Map<string, Entry>()
  const texts = new Map<string, string>()
  const migrated: string[] = []
  const rewritten: string[] = []
  const changedSteps: string[] = []
  const unmerged: UnmergedFile[] = []
  const notes: string[] = []
  const added = [...mine.keys()].filter((path) => !base.has(path) && !target.has(path))
  const importable = withAddedFiles(withFormerFiles(exports, [...base.keys()]), added)

  const mergeFile = (path: string) => {
    const [old, own, next] = [base, mine, target].map((each) => each.get(path))
    const entry = isSame(own, old) || (GENERATED.test(path) && !isSame(next, old)) ? next : own
    if (entry) tree.set(path, entry)
    if (entry === next || isSame(next, old) || isSame(own, next)) return
    // Both changed it.
    if (next) tree.set(path, next)
    if (!own) return
    const merged = next && old && mergeTexts(path, own, old, next)
    if (merged !== undefined) texts.set(path, merged)
    else keepBeside(path, own, next ? 'has changed in the new version, too' : 'is no longer part of the kit')
  }

  const mergeTexts = (path: string, own: Entry, old: Entry, next: Entry) => {
    const known = contents.readTexts([own.id, old.id, next.id])
    const versions = [known.get(own.id)!, known.get(old.id)!, known.get(next.id)!] as const
    if (path !== PACKAGES) return contents.mergeTexts(...versions)
    const merged = mergePackages(...versions)
    for (const field of merged?.overruled ?? []) notes.push(`${path} has the new version's ${field}`)
    return merged?.text
  }

  const textIn = (each: Tree, path: string) => {
    const id = each.get(path)?.id
    return id === undefined ? '' : contents.readTexts([id]).get(id)!
  }

  const keepRemovedLab = (lab: string, entries: readonly (readonly [string, Entry])[]) => {
    if (entries.every(([path, entry]) => isSame(entry, base.get(path)))) return
    for (const [path, entry] of entries) tree.set(path, entry)
    if ([...base.keys()].some((path) => path.startsWith(`labs/${lab}/src/`)))
      notes.push(`labs/${lab} is no longer part of the course. Your files stay in its folder src, unchanged.`)
  }

  const keepBeside = (path: string, own: Entry, why: string) => {
    let name = `${path}.mine`
    for (let n = 2; tree.has(name) && !isSame(tree.get(name), own); n++) name = `${path}.mine-${n}`
    tree.set(name, own)
    if (!target.has(path)) tree.delete(path)
    unmerged.push({ path, why, keptAs: name })
  }

  const migrate = (lab: string) => {
    const folder = `labs/${lab}/src/`
    const entriesIn = (each: Tree) => [...each].filter(([path]) => path.startsWith(folder) && SOURCE.test(path))
    if (entriesIn(target).length === 0) return keepRemovedLab(lab, entriesIn(mine))
    const known = contents.readTexts([mine, base, target].flatMap(entriesIn).map(([, { id }]) => id))
    const filesOf = (each: Tree) =>
      new Map(entriesIn(each).map(([path, { id }]) => [path.slice(folder.length), known.get(id)!]))
    const stubs = filesOf(target)
    const own = filesOf(mine)
    const released = filesOf(base)
    const work = migrateLab({ lab, mine: own, released, stubs, exports: importable })
    const catalog = `labs/${lab}/lab.yaml`
    changedSteps.push(
      ...describeChangedWork(lab, { yaml: textIn(mine, catalog), files: own }, released, textIn(target, catalog)),
    )

    for (const [path, text] of work.files) {
      const lines = listRewrittenLines({
        released: released.get(path) ?? '',
        stub: stubs.get(path) ?? '',
        before: own.get(path) ?? '',
        after: text,
      })
      if (lines.length > 0) rewritten.push(folder + path, ...lines.map((line) => `  ${line}`))
      if (text === stubs.get(path)) tree.set(folder + path, target.get(folder + path)!)
      else {
        texts.set(folder + path, text)
        migrated.push(folder + path)
      }
    }
    for (const { path, text } of work.notes) notes.push(`${folder}${path} ${text}`)
    for (const path of work.changedGiven.keys()) {
      const home = `labs/${lab}/given/${path}`
      const place = target.has(home) ? home : folder + path
      keepBeside(place, mine.get(folder + path)!, 'is now provided by the kit, so you no longer edit it')
    }
  }

  const paths = [...new Set([...base.keys(), ...mine.keys(), ...target.keys()])]
  const labs = new Set(paths.flatMap((path) => SOURCE.exec(path)?.[1] ?? []))
  for (const path of paths) if (!SOURCE.test(path)) mergeFile(path)
  for (const lab of [...labs].sort()) migrate(lab)
  const ids = contents.writeTexts([...texts.values()])
  for (const [index, path] of [...texts.keys()].entries()) {
    tree.set(path, { mode: tree.get(path)?.mode ?? REGULAR, id: ids[index]! })
  }
  return { tree, migrated, rewritten, changedSteps, unmerged, notes }
}

function isSame(one: Entry | undefined, other: Entry | undefined): boolean {
  return one?.id === other?.id && one?.mode === other?.mode
}

export function describeUnmerged({ path, why, keptAs }: UnmergedFile): string {
  return `${path} ${why}: yours is kept as ${keptAs}`
}

/** For the report of an update. */
export function changedStepLines({ changedSteps }: Pick<MergedVersions, 'changedSteps'>): string[] {
  if (changedSteps.length === 0) return []
  return ['Your code is kept, but it may now fail these steps:', ...changedSteps.map((sentence) => `  ${sentence}`)]
}
