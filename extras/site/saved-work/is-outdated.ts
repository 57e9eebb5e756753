import { withTodaysNames } from '#course/migrate/renames.ts'
import type { SavedFile } from '../course-data/lab-data.ts'

/**
 * Whether a file needs a migration: it began on another stub, or it uses a name that the kit no longer has.
 *
 * @param stub is that of this version, and empty for a learner's helper
 */
export function isOutdated({ text, stub: beginning }: SavedFile, stub = ''): boolean {
  return beginning !== stub || withTodaysNames(text) !== text
}
