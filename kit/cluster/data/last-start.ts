/**
 * Where the containers of a cluster were last started: from which folder, and on which engine. The record outlives the
 * cluster's processes, so commands can still say where something is left, and why.
 */
import { join } from 'node:path'
import { type ClusterDirectory, readJsonFile, writeJsonFile } from './cluster-directory.ts'
import type { RuntimeName } from './runtime-names.ts'

export interface LastStart {
  readonly folder: string
  /** The engine's address. */
  readonly engine: string
  /** Absent in what earlier versions wrote, which knew only Docker. */
  readonly runtime?: RuntimeName
  /** Why the cluster has stopped by itself. */
  readonly failure?: string
  /** Absent until the check has ended, and in what earlier versions wrote. */
  readonly podCheck?: PodCheck & { readonly checkedAt: string }
}

/** What the start has found out with its test pod: see ../readiness/pod-check.ts. */
export type PodCheck =
  | { readonly result: 'passed' }
  /** The message says what happened, and what to do. */
  | { readonly result: 'failed' | 'not checked'; readonly message: string }

type Place = Pick<ClusterDirectory, 'root'>

/** Undefined if the cluster has never used Docker, or only with an earlier version of the kit. */
export function lastStartOf(place: Place): LastStart | undefined {
  const record = readJsonFile<LastStart>(recordFile(place))
  return typeof record?.folder === 'string' ? record : undefined
}

export function recordStart(place: Place, engine: string, runtime: RuntimeName = 'docker'): void {
  writeJsonFile(recordFile(place), { folder: place.root, engine, runtime })
}

/** @param failure undefined removes the recorded one */
export function recordFailure(place: Place, failure: string | undefined): void {
  addToRecord(place, { failure })
}

export function recordPodCheck(place: Place, podCheck: PodCheck): void {
  addToRecord(place, { podCheck: { ...podCheck, checkedAt: new Date().toISOString() } })
}

function addToRecord(place: Place, news: object): void {
  const lastStart = lastStartOf(place)
  try {
    if (lastStart) writeJsonFile(recordFile(place), { ...lastStart, ...news })
  } catch {
    // A full disk must not keep the cluster from starting or stopping.
  }
}

function recordFile({ root }: Place): string {
  return join(root, 'last-start.json')
}
