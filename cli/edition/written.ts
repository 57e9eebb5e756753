/** What has happened to a folder into which an edition or a workshop was written. */
import { changedStepLines, type MergedVersions } from '../update/merge-versions.ts'

export interface Written extends Pick<MergedVersions, 'changedSteps' | 'notes'> {
  /** Where an older edition lies now, with the work as it was: relative to the folder. */
  readonly previous: string | undefined
  /** Labs in which somebody's work was migrated into the new stubs. */
  readonly migrated: readonly string[]
}

export function migratedLabs({ migrated }: MergedVersions): string[] {
  return [...new Set(migrated.map((path) => path.split('/')[1]!))]
}

/** What the owner of the folder should know, a line each. */
export function describeWritten({ previous, migrated, changedSteps, notes }: Written): string[] {
  return [
    ...(migrated.length > 0 ? [`The written parts of ${migrated.join(', ')} are in the new version, too.`] : []),
    ...changedStepLines({ changedSteps }),
    ...(previous ? [`The previous version is in ${previous}`] : []),
    ...(notes.length > 0 ? ['Please check these files:', ...notes.map((note) => `  ${note}`)] : []),
  ]
}
