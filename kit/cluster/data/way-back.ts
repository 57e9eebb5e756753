/**
 * A mistake in lab 1, 2 or 4 can damage a cluster's data, and often without any error. This record says that such code
 * has run on the data, and which copy (`etcd-copies.ts`) is from the time before.
 */
import { join } from 'node:path'
import { type ClusterDirectory, deleteCommand, nameFlag, readJsonFile, writeJsonFile } from './cluster-directory.ts'
import { dateOfCopy } from './etcd-copies.ts'

export const LABS_THAT_STORE: readonly number[] = [1, 2]
/** A wrong controller stores objects properly, but may delete or overwrite them. */
export const LABS_THAT_DELETE: readonly number[] = [4]

export interface WayBack {
  /** The learner's labs that have run on the data. */
  readonly labs: readonly number[]
  /** The learner's whole Raft has run on it, too. */
  readonly wholeRaft?: true
  /** Absent if the cluster began with their code. */
  readonly copy?: string | undefined
  /** The data lies in the cluster's Docker volume, and not in its folder. */
  readonly inVolume: boolean
  /** Since then, the cluster has neither become ready without that code, nor gone back to a copy. */
  readonly isLatestRun: boolean
}

export function readWayBack(directory: ClusterDirectory): WayBack | undefined {
  const record = readJsonFile<WayBack>(recordFile(directory))
  return Array.isArray(record?.labs) ? record : undefined
}

export function recordWayBack(directory: ClusterDirectory, wayBack: WayBack): void {
  writeJsonFile(recordFile(directory), wayBack)
}

/** @param condition when to take the way back: "If objects are missing" */
export function describeWayBack({ labs, copy }: WayBack, cluster: string, condition: string): string {
  const risk = `A mistake in your lab ${labs.join(' or ')} can damage this cluster's data.`
  const command = (words: string) => `    ${commandFor(cluster, words)}`
  const way = copy
    ? [
        `${condition}, go back to the copy of ${dateOfCopy(copy)}, which the kit made before your code ran:`,
        command('down'),
        command(`restore ${copy}`),
      ]
    : [
        `The cluster began with your code, so there is no copy. ${condition}, delete the data:`,
        `    ${deleteCommand(cluster)}`,
      ]
  return [risk, ...way].join('\n')
}

/** `restore` never guesses which cluster is meant, so it always gets the name. */
export function commandFor(cluster: string, words: string): string {
  return `npm run cluster -- ${words}${words.startsWith('restore') ? ` --name ${cluster}` : nameFlag(cluster)}`
}

function recordFile({ root }: ClusterDirectory): string {
  return join(root, 'way-back.json')
}
