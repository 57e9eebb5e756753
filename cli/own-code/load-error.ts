/** Why the learner's code cannot be bundled, in words that begin with their own file. */
import { describeError } from '#kit/contracts/log.ts'

/** esbuild gives the place of the import, which is often in one of our files. */
const MISSING_EXPORT = /No matching export in "(?:[^"]*\/)?(labs\/[^"]+)" for import "([^"]+)"/g

export function describeLoadError(error: unknown): string {
  const text = describeError(error)
  const missing = [...text.matchAll(MISSING_EXPORT)].map(
    ([, file, name]) =>
      `${file} does not export ${name}, but other code imports it. ` +
      'If you have removed it, renamed it or commented it out, put it back.',
  )
  return missing.length > 0 ? [...new Set(missing)].join('\n') : text
}
