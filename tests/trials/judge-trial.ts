/**
 * Checks the record of a trial: the answers to clients, the events of watchers, and the data of members.
 */
import type { TrialRecord } from './etcd-trial.ts'
import { replayHistory, unexplained, wrongAnswers } from './store-history.ts'
import type { StoreAnswer } from './store-operations.ts'
import { brokenGuarantees } from './watch-guarantees.ts'

/** Throws an error with all problems. */
export function judgeTrial({ operations, watches, differences, history: events, story }: TrialRecord): void {
  const { history, problems } = replayHistory(events)
  const found = [
    ...problems,
    ...wrongAnswers(operations, history),
    ...unexplained(operations, history),
    ...watches.flatMap((watch) => brokenGuarantees(watch, history)),
    ...differences,
  ]
  if (found.length === 0) return
  const more = found.length > 10 ? `\n- and ${found.length - 10} more` : ''
  throw new Error(
    `${found
      .slice(0, 10)
      .map((problem) => `- ${problem}`)
      .join('\n')}${more}\n${story}`,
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
