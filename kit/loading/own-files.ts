/**
 * Which files in a folder of a lab are the learner's. The tests, the notes of passed steps and a cluster all ask here.
 *
 * Links count as what they lead to, because Node follows them when it imports a file. The checker must not follow the
 * links of a submission, so it uses `listFiles` instead.
 */
import { readdirSync, realpathSync, type Stats, statSync } from 'node:fs'
import { join } from 'node:path'
import { isJunk } from '#kit/system/junk-files.ts'

/** The sorted paths from the folder, with `/`. Test files are left out unless `withTests` is set. */
export function listOwnFiles(folder: string, withTests = false): string[] {
  const paths = targetOf(folder)?.isDirectory() ? filesBelow(folder, []) : []
  return paths.filter((path) => withTests || !path.endsWith('.test.ts')).sort()
}

/** @param above the real paths of the folders that have led here. A link may lead back to one of them */
function filesBelow(folder: string, above: readonly string[]): string[] {
  const real = realpathSync.native(folder)
  if (above.includes(real)) return []
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const { name } = entry
    if (isJunk(name) || name === 'node_modules') return []
    const target = entry.isSymbolicLink() ? targetOf(join(folder, name)) : entry
    if (target?.isDirectory()) return filesBelow(join(folder, name), [...above, real]).map((path) => `${name}/${path}`)
    return target?.isFile() ? name : []
  })
}

/** Undefined for a link that leads nowhere, or to itself. */
function targetOf(path: string): Stats | undefined {
  try {
    return statSync(path)
  } catch {
    return undefined
  }
}
