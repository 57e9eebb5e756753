/**
 * The program of a Worker: migrates work that began on other stubs into this version, with the code of `npm run update`.
 */

import { migrateLab } from '#course/migrate/migrate-lab.ts'
import { readParts } from '#course/migrate/parts.ts'
import type { Export } from '#loading/module-links.ts'
import { type SavedFile, type Texts, textsOfLab } from '../course-data/lab-data.ts'
import { isOutdated } from './is-outdated.ts'

export interface WorkToMigrate {
  /** By path from the root. A file without a stub in this version is a helper, or has become given code. */
  readonly files: Readonly<Record<string, SavedFile>>
  readonly stubs: Texts
  readonly exports: readonly [specifier: string, names: readonly Export[]][]
}

export interface MigratedWork {
  /** Without files that have a syntax error: they are migrated once it is corrected. */
  readonly texts: Texts
  /** What the learner should look at. */
  readonly notes: readonly string[]
}

export async function run({ files, stubs, exports }: WorkToMigrate): Promise<MigratedWork> {
  const texts: Record<string, string> = {}
  const notes: string[] = []
  const outdated = Object.keys(files).filter((path) => isOutdated(files[path]!, stubs[path]))
  for (const lab of new Set(outdated.map((path) => path.split('/')[1]!))) {
    const folder = `labs/${lab}/src/`
    const paths = Object.keys(files).filter((path) => path.startsWith(folder))
    const mine = textsOfLab(stubs, lab)
    const released = textsOfLab(stubs, lab)
    for (const path of paths) {
      const { text, stub } = files[path]!
      mine.set(path.slice(folder.length), text)
      if (path in stubs || stub !== '') released.set(path.slice(folder.length), stub)
    }
    const migrated = migrateLab({ lab, mine, released, stubs: textsOfLab(stubs, lab), exports: new Map(exports) })
    for (const path of paths) {
      const name = path.slice(folder.length)
      if (!migrated.files.has(name)) continue
      if (readParts(files[path]!.text)) {
        texts[path] = migrated.files.get(name)!
        notes.push(...migrated.notes.filter((note) => note.path === name).map(({ text }) => `${path}: ${text}`))
      } else if (outdated.includes(path)) {
        notes.push(
          `${path} has a syntax error. Correct it and reload the page, or import it again, so that it can be updated.`,
        )
      }
    }
  }
  return { texts, notes }
}
