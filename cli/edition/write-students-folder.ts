/**
 * Puts an edition or a workshop into a folder in which somebody works on the labs. Their work is merged with the new
 * version as `npm run update` does it in a clone.
 */
import type { Exports } from '#course/migrate/homes.ts'
import { followMoves } from '../update/follow-moves.ts'
import { describeUnmerged, mergeVersions } from '../update/merge-versions.ts'
import type { Tree } from '../update/repository.ts'
import { type Files, type FolderVersions, readFolder, TEACHERS_VERSIONS } from './read-folder.ts'
import { replaceFiles } from './replace-files.ts'
import { changedFiles } from './teachers-changes.ts'
import { migratedLabs, type Written } from './written.ts'

/** @param exports of the version that the files are made of */
export function writeStudentsFolder(folder: string, files: Files, exports: Exports): Written {
  const found = readFolder(folder, files)
  const { mine, target, contents } = found
  const base = baseWithTeachersChanges(found, files)
  const merged = mergeVersions(followMoves({ base, mine, target, exports }, contents), contents)
  return {
    previous: replaceFiles(folder, found, merged.tree, '.'),
    migrated: migratedLabs(merged),
    changedSteps: merged.changedSteps,
    notes: [...found.notes, ...merged.unmerged.map(describeUnmerged), ...merged.notes],
  }
}

/** The hashes are those of the kit's files, but the student has begun with the teacher's. */
function baseWithTeachersChanges({ base, mine }: FolderVersions, files: Files): Tree {
  const ofTeacher = new Set(String(files.get(TEACHERS_VERSIONS) ?? '').split('\n'))
  return new Map([...base, ...changedFiles(base, mine).filter(([, { id }]) => ofTeacher.has(id))])
}
