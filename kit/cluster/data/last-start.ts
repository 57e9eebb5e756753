/**
 * Where the containers of a cluster were last started: from which folder, and on which engine. The record outlives the
 * cluster's processes, so commands can still say where something is left, and why.
 */
import { join } from 'node:path'
import { type ClusterDirectory, readJsonFile, writeJsonFile } from './cluster-directory.ts'

export interface LastStart {
  readonly folder: string
  /** The engine's address. */
  readonly engine: string
  /** Why the cluster has stopped by itself. */
  readonly failure?: string
}

type Place = Pick<ClusterDirectory, 'root'>

/** Undefined if the cluster has never used Docker, or only with an earlier version of the kit. */
export function lastStartOf(place: Place): LastStart | undefined {
  const record = readJsonFile<LastStart>(recordFile(place))
  return typeof record?.folder === 'string' ? record : undefined
}

export function recordStart(place: Place, engine: string): void {
  writeJsonFile(recordFile(place), { folder: place.root, engine })
}

/** @param failure undefined removes the recorded one */
export function recordFailure(place: Place, failure: string | undefined): void {
  const lastStart = lastStartOf(place)
  try {
    if (lastStart) writeJsonFile(recordFile(place), { ...lastStart, failure })
  } catch {
    // A full disk must not keep the cluster from stopping.
  }
}

function recordFile({ root }: Place): string {
  return join(root, 'last-start.json')
}
