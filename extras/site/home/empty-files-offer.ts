/** The front page and the map both offer the way from empty files. */
import { emptyFileSteps, type Lab } from '#course/catalog.ts'

/** Empty for an edition without such steps. */
export function emptyFilesOffer(labs: readonly Lab[]): string {
  if (emptyFileSteps(labs).length === 0) return ''
  return `<p class="shortcut">If you would rather design each component yourself,
<a href="empty-files.html">build Kubernetes from empty files</a>.</p>`
}
