/** Tells once about each step that has changed since the learner worked on it in this browser. */
import { describeChange, hasWorkIn } from '#course/changed-steps.ts'
import type { ChangedStep } from '../../course-data/lab-data.ts'
import { readFile } from './saved-work.ts'
import { read, write } from './storage.ts'

/** The changes that the site had at the last visit, one a line. */
const KNOWN = 'kit.known-changes'

/** Returns a sentence for each change that is new to this browser. */
export function takeNewChanges(steps: readonly ChangedStep[]): string[] {
  const known = read(KNOWN)?.split('\n') ?? []
  const all = steps.flatMap((step) =>
    step.changes.map((change) => ({ step, change, key: `${step.id} ${change.version}` })),
  )
  const news = all.filter(({ key }) => !known.includes(key))
  if (news.length > 0) write(KNOWN, all.map(({ key }) => key).join('\n'))
  const hasWork = ({ id, paths }: ChangedStep) =>
    paths.map(readFile).some((file) => hasWorkIn(id, file?.text, file?.stub))
  return news.filter(({ step }) => hasWork(step)).map(({ step, change }) => describeChange(step, change))
}
