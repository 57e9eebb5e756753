/**
 * Under `--watch`, the learner's code of labs 1 and 2 runs only if it has passed its tests, or if they have asked for it.
 * This record has a hash of the code that a cluster has accepted last, so that its next start need not test it again.
 */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { parseMine } from '#loading/component-sources.ts'
import { hashOf, MISSING, type OwnTexts, ownFolder } from '#loading/own-texts.ts'
import { type ClusterDirectory, nameFlag, readJsonFile, writeJsonFile } from './cluster-directory.ts'
import type { ClusterState } from './cluster-state.ts'
import { LABS_THAT_STORE } from './way-back.ts'

/** By the lab's number. */
type Hashes = Readonly<Record<number, string>>

export function isAccepted(directory: ClusterDirectory, lab: number, texts: OwnTexts): boolean {
  return readJsonFile<Hashes>(recordFile(directory))?.[lab] === hashOfLab(lab, texts)
}

export function recordAccepted(directory: ClusterDirectory, lab: number, texts: OwnTexts): void {
  const file = recordFile(directory)
  writeJsonFile(file, { ...readJsonFile<Hashes>(file), [lab]: hashOfLab(lab, texts) })
}

/** After a restore, the code that has damaged the data must not run on it again without its tests. */
export function forgetAccepted(directory: ClusterDirectory): void {
  rmSync(recordFile(directory), { force: true })
}

/** The labs for which our code runs, because the start has not accepted the learner's. */
export function heldBackLabs(state: ClusterState | undefined): number[] {
  if (!state?.watch) return []
  const running = Object.values(state.components).filter(({ stopped }) => !stopped)
  const files = running.flatMap(({ code }) => Object.entries(code?.files ?? {}))
  return LABS_THAT_STORE.filter((lab) => {
    const ofLab = files.filter(([path]) => path.startsWith(ownFolder(lab)))
    return parseMine(state.mine).includes(lab) && ofLab.length > 0 && ofLab.every(([, hash]) => hash === MISSING)
  })
}

export function describeHeldBack(lab: number, cluster: string): { title: string; text: string } {
  return {
    title: `Our code runs for all of lab ${lab}, because yours has not passed its tests`,
    text: `Yours is loaded when a save passes them. To load it anyway: npm run cluster -- load${nameFlag(cluster)}`,
  }
}

function hashOfLab(lab: number, texts: OwnTexts): string {
  return hashOf(JSON.stringify([...texts].filter(([path]) => path.startsWith(ownFolder(lab)))))
}

function recordFile({ root }: ClusterDirectory): string {
  return join(root, 'accepted-code.json')
}
