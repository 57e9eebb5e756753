/** What a worker runs must be the same in the image and on the instructor's machine, or the grades would differ. */
import { hashKit } from '#course/runner/session/result-cache.ts'

export function versionOf(root: string): string {
  return hashKit(root).slice(0, 16)
}
