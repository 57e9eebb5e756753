/**
 * Reads the logs of this boot, and finds the reason why nodes are not ready.
 */
import { closeSync, openSync, readSync, statSync } from 'node:fs'
import type { Component } from '../components/components.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { type ComponentLog, type Diagnosis, diagnose } from './diagnosis.ts'

/** A slow machine gets more time than a component that complains. */
const TIMEOUT_WITH_ERRORS_MS = 60_000
const READ_EVERY_MS = 500

export class BootJournal {
  readonly #directory: ClusterDirectory
  #starts: readonly { readonly component: Component; readonly offset: number }[] = []
  #startedMs = 0
  #lastReadMs = 0
  /** How far the nodes are, in one clause. */
  progress = 'nothing has answered yet'

  constructor(directory: ClusterDirectory) {
    this.#directory = directory
  }

  /** Components start now. What their logs say already belongs to earlier boots. */
  begin(components: readonly Component[]): void {
    this.#startedMs = Date.now()
    this.#starts = components.map((component) => ({
      component,
      offset: logEnd(this.#directory.logFile(component.name)),
    }))
  }

  diagnose(): Diagnosis {
    return (
      diagnose(this.#logs(), this.#directory.name) ?? {
        cause: `No component logged an error, but ${this.progress}.`,
        remedy: 'The machine may be very busy: try again, or with "--nodes 1 --etcd-members 1".',
      }
    )
  }

  /** Whether waiting any longer is useless: a component complains and does not get over it. */
  isHopeless(): boolean {
    const nowMs = Date.now()
    if (nowMs - this.#lastReadMs < READ_EVERY_MS) return false
    this.#lastReadMs = nowMs
    return nowMs - this.#startedMs > TIMEOUT_WITH_ERRORS_MS && diagnose(this.#logs()) !== undefined
  }

  #logs(): ComponentLog[] {
    return this.#starts.map(({ component, offset }) => ({
      component,
      text: readLogSince(this.#directory.logFile(component.name), offset),
    }))
  }
}

function logEnd(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.size ?? 0
}

/** The content of the log after `offset`, at most its last megabyte. */
function readLogSince(file: string, offset: number): string {
  const end = logEnd(file)
  const start = Math.max(offset, end - 1_048_576)
  return end <= start ? '' : readPart(file, start, end).toString('utf8')
}

export function readPart(file: string, start: number, end: number): Buffer {
  const bytes = Buffer.alloc(end - start)
  const handle = openSync(file, 'r')
  try {
    readSync(handle, bytes, 0, bytes.length, start)
  } finally {
    closeSync(handle)
  }
  return bytes
}
