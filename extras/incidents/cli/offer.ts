/** The incidents' line in the overview of `npm run lab`. */
import type { Offer } from '#course/runner/session/overview.ts'
import { countSolved } from '../progress.ts'

export function offer(): Offer {
  return { command: 'npm run incident', text: `find out why a cluster is broken: ${countSolved('.')} solved` }
}
