/** What `status` and `explain` say about the learner's code in a running cluster. */
import { describeHeldBack, heldBackLabs } from '#cluster/data/accepted-code.ts'
import { type ClusterDirectory, nameFlag } from '#cluster/data/cluster-directory.ts'
import type { ClusterState } from '#cluster/data/cluster-state.ts'
import { listed } from '#kit/counted.ts'
import { outdatedFiles, ownFolder, readOwnTexts } from '#loading/own-texts.ts'
import { createLogReader } from './log-reader.ts'

export interface CodeStatus {
  readonly component: string
  /** Its last error or hang since it has loaded its code. */
  readonly lastProblem: string | undefined
  /** The files that have changed since then. */
  readonly newerFiles: readonly string[]
}

/** For each component that contains files of the learner's. */
export function readCodeStatus(directory: ClusterDirectory, state: ClusterState): CodeStatus[] {
  const texts = readOwnTexts(state.mine)
  const heldBack = heldBackLabs(state).map(ownFolder)
  return Object.entries(state.components).flatMap(([component, { code, stopped }]) => {
    if (!code || stopped) return []
    let lastProblem: string | undefined
    let isBlocked = false
    for (const entry of createLogReader(directory.logFile(component), component, code)()) {
      if (!('key' in entry)) continue
      const { kind, text } = entry
      if (kind !== 'exited') lastProblem = text
      else if (isBlocked) lastProblem = `${lastProblem}\n    Since then, ${text}`
      isBlocked = kind === 'blocked'
    }
    const newerFiles = outdatedFiles(code, texts).filter((file) => !heldBack.some((folder) => file.startsWith(folder)))
    return { component, lastProblem, newerFiles }
  })
}

export function heldBackNotes(cluster: string, state: ClusterState | undefined): string[] {
  return heldBackLabs(state)
    .map((lab) => describeHeldBack(lab, cluster))
    .map(({ title, text }) => `${title}.\n    ${text}`)
}

export function describeCodeStatus(status: CodeStatus, cluster: string, { watch }: ClusterState): string[] {
  const { component, lastProblem, newerFiles } = status
  const notes = lastProblem ? [`${component}: ${lastProblem}`] : []
  if (newerFiles.length === 0) return notes
  const advice = watch
    ? 'The terminal of npm start says why.'
    : `To load your newest code: npm run cluster -- kill ${component}${nameFlag(cluster)}`
  const verb = newerFiles.length === 1 ? 'is' : 'are'
  return [...notes, `${listed(newerFiles)} ${verb} newer than the code that ${component} runs.\n    ${advice}`]
}
