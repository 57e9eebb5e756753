/**
 * Reads the logs of this boot, counts the exits of its components, and finds the reason why nodes are not ready.
 */

import { closeSync, openSync, readSync, statSync } from 'node:fs'
import { PLACE_OF_BUG } from '#kit/contracts/log.ts'
import type { Component, Program } from '../components/components.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { describeWayBack, type WayBack } from '../data/way-back.ts'
import { HEALTHY_AFTER_MS } from '../processes/supervisor.ts'
import { type ComponentLog, type Diagnosis, diagnose, diagnoseExits } from './diagnosis.ts'

/** A slow machine gets more time than a component that complains. */
const TIMEOUT_WITH_ERRORS_MS = 60_000
/** If the learner's code may have damaged the data, a component that complains of a bug will not get over it. */
const TIMEOUT_WITH_BUG_MS = 15_000
/** Damaged data can also stop a start without any error. */
const TIMEOUT_AFTER_OWN_CODE_MS = 90_000
const READ_EVERY_MS = 500
/** A single exit can be an accident. */
const EXITS_TO_REPORT = 2
const EXITS_TO_GIVE_UP = 5

/** The exits of a component since it last ran for a while. */
interface Exits {
  readonly count: number
  readonly lastMs: number
  /** If the component has not exited again by then, it has recovered. */
  readonly recoveredMs: number
  /** Of the last one: "exited with code 9". */
  readonly how: string
}

export class BootJournal {
  readonly #directory: ClusterDirectory
  #starts: readonly { readonly component: Component; readonly offset: number }[] = []
  readonly #exits = new Map<string, Exits>()
  #startedMs = 0
  #lastReadMs = 0
  /** How far the nodes are, in one clause. */
  progress = 'nothing has answered yet'
  /** Present if the learner's lab 1, 2 or 4 has run on the cluster's data. */
  wayBack: WayBack | undefined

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

  /** @param pauseMs until the component is started again */
  noteExit(component: string, how: string, pauseMs: number): void {
    const lastMs = Date.now()
    const recoveredMs = lastMs + pauseMs + HEALTHY_AFTER_MS
    this.#exits.set(component, { count: this.#exitsInARow(component) + 1, lastMs, recoveredMs, how })
  }

  /** Whether the component has exited, and has not recovered since. */
  hasExited(component: string): boolean {
    return this.#exitsInARow(component) > 0
  }

  /** One diagnosis for each component that keeps exiting, by its name. */
  exiting(): Map<string, Diagnosis> {
    const logs = this.#logs().filter(({ keepsExiting }) => keepsExiting)
    return new Map(logs.map((log) => [log.component.name, diagnoseExits(log, this.#directory.name)]))
  }

  /** Whether a component that exited before this moment has neither recovered nor exited again since. */
  isUndecided(momentMs: number): boolean {
    return [...this.#exits].some(([component, { lastMs }]) => lastMs < momentMs && this.hasExited(component))
  }

  /** Whether all processes of this program exit again and again, so that it is useless to wait for their work. */
  hasGivenUp(program: Program): boolean {
    const starts = this.#starts.filter(({ component }) => component.program === program)
    return starts.length > 0 && starts.every(({ component }) => this.#exitsInARow(component.name) >= EXITS_TO_GIVE_UP)
  }

  diagnose(): Diagnosis {
    const { name } = this.#directory
    const { cause, remedy } = diagnose(this.#logs(), name) ?? {
      cause: `No component logged an error, but ${this.progress.replace(/\.$/, '')}.`,
      remedy: 'The machine may be very busy: try again, or with fewer nodes: npm start -- --nodes 1',
    }
    if (!this.wayBack) return { cause, remedy }
    return { cause, remedy: `${remedy}\n\n${describeWayBack(this.wayBack, name, 'If that is the cause')}\n` }
  }

  /** Whether waiting any longer is useless: a component complains and does not get over it. */
  isHopeless(): boolean {
    const nowMs = Date.now()
    if (nowMs - this.#lastReadMs < READ_EVERY_MS) return false
    this.#lastReadMs = nowMs
    const waitedMs = nowMs - this.#startedMs
    if (this.wayBack?.isLatestRun && waitedMs > TIMEOUT_WITH_BUG_MS) {
      if (waitedMs > TIMEOUT_AFTER_OWN_CODE_MS || PLACE_OF_BUG.test(diagnose(this.#logs())?.cause ?? '')) return true
    }
    return waitedMs > TIMEOUT_WITH_ERRORS_MS && diagnose(this.#logs()) !== undefined
  }

  #exitsInARow(component: string): number {
    const exits = this.#exits.get(component)
    return exits && Date.now() < exits.recoveredMs ? exits.count : 0
  }

  #logs(): ComponentLog[] {
    return this.#starts.map(({ component, offset }) => ({
      component,
      text: readLogSince(this.#directory.logFile(component.name), offset),
      keepsExiting:
        this.#exitsInARow(component.name) >= EXITS_TO_REPORT ? this.#exits.get(component.name)?.how : undefined,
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
