/**
 * Checks the record of a trial: the answers to clients, the events of watchers, and the data of members.
 */
import type { TrialRecord } from './etcd-trial.ts'
import { replayHistory, unexplained, wrongAnswers } from './store-history.ts'
import type { StoreAnswer } from './store-operations.ts'
import { brokenGuarantees } from './watch-guarantees.ts'

/** What clients have noticed comes first. */
export function problemsOf({ operations, watches, differences, history: events }: TrialRecord): string[] {
  const { history, problems } = replayHistory(events)
  return [
    ...unexplained(operations, history),
    ...wrongAnswers(operations, history),
    ...problems,
    ...watches.flatMap((watch) => brokenGuarantees(watch, history)),
    ...differences,
  ]
}

/** Throws an error with all problems. */
export function judgeTrial(record: TrialRecord): void {
  const found = problemsOf(record)
  if (found.length === 0) return
  const more = found.length > 10 ? `\n- and ${found.length - 10} more` : ''
  throw new Error(
    `${found
      .slice(0, 10)
      .map((problem) => `- ${problem}`)
      .join('\n')}${more}\n${record.story}`,
  )
}

/** The data of a member at some time. */
export interface Standing {
  readonly who: string
  readonly hash: number
  readonly found: StoreAnswer['found']
}

/** Differences between members that should be equal. */
export function differencesOf([first, ...others]: readonly Standing[]): string[] {
  const keys = (found: StoreAnswer['found']) =>
    Object.entries(found).map(([key, version]) => `${key}@${version?.modRevision}`)
  return others.flatMap(({ who, hash, found }) => {
    const differs = `${who} differs from ${first!.who}`
    if (keys(found).join() !== keys(first!.found).join())
      return `${differs}: it has ${keys(found)}, not ${keys(first!.found)}`
    return hash === first!.hash ? [] : `${differs}: at one revision, its hash is ${hash}, not ${first!.hash}`
  })
}
