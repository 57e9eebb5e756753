/** The files that a teacher has changed in an edition, or added to it. */
import { isDeepStrictEqual } from 'node:util'
import type { Contents } from '../update/merge-versions.ts'
import type { Entry, Tree } from '../update/repository.ts'

/** The ending that `merge-versions.ts` gives to a file that it could not merge. */
export const MINE = /\.mine(-\d+)?$/
/** These are merged part by part, or generated. */
const MERGED = /^labs\/[^/]+\/(src\/|\.stubs)/

/** The files that the teacher has changed or added, with their entries. */
export function changedFiles(base: Tree, mine: Tree): [path: string, entry: Entry][] {
  return [...mine].filter(([path, { id }]) => id !== base.get(path)?.id && !MERGED.test(path) && !MINE.test(path))
}

/**
 * The teacher's `package.json`, with the `imports` of the kit's new one. They say where the kit's folders are, so no
 * command starts with those of another version.
 */
export function withKitsImports(own: Entry, next: Entry, contents: Contents): Entry {
  const texts = contents.readTexts([own.id, next.id])
  try {
    const settings = JSON.parse(texts.get(own.id)!)
    const imports = { ...settings.imports, ...JSON.parse(texts.get(next.id)!).imports }
    if (isDeepStrictEqual(imports, settings.imports)) return own
    const [id] = contents.writeTexts([`${JSON.stringify({ ...settings, imports }, null, 2)}\n`])
    return { ...own, id: id! }
  } catch {
    // A file that is not JSON stays as it is, and npm tells the teacher about it.
    return own
  }
}
