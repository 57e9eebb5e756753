/** A cluster in a Worker of this page. It is ended if its code computes for long without a sign. */
import type { Texts } from '../../course-data/lab-data.ts'
import { COMPILER } from '../../workers/compiler-chunk.ts'
import { mayPause } from '../../workers/may-pause.ts'
import { loadChunk, type RunningProgram, startProgram } from '../../workers/page/start-worker.ts'
import type { ClusterRequest, ClusterSign, ClusterToRun } from '../messages.ts'

/** The example manifests by path. The build of the site defines it. */
declare const MANIFESTS: Texts

export const manifests = MANIFESTS
export const manifestPaths = Object.keys(manifests)

/** A Worker is silent for some seconds while it loads its modules. */
const STUCK_AFTER_SECONDS = 30

export interface Listener {
  onSign(sign: ClusterSign): void
  onEnd(reason: string): void
}

export class Connection {
  readonly #listener: Listener
  readonly #program: Promise<RunningProgram<void>>
  /** The questions that wait for an answer. They are rejected when the cluster ends. */
  readonly #waiting = new Set<(error: Error) => void>()
  #listens: () => void = () => {}
  readonly #whenListening = new Promise<void>((resolve) => {
    this.#listens = resolve
  })
  /** Once the cluster has ended. */
  #end: Error | undefined
  #silentSeconds = 0
  #watchdog: number | undefined

  constructor(options: Omit<ClusterToRun, 'manifests'>, listener: Listener) {
    this.#listener = listener
    this.#program = this.#start({ ...options, manifests })
    this.#program
      .then(({ result }) => result)
      .catch((error: Error) => this.end(`The cluster does not run. ${error.message.split('\n', 1)[0]}`))
  }

  /** Rejects with the cluster's words. */
  ask<Answer = void>(request: ClusterRequest): Promise<Answer> {
    return new Promise((resolve, reject) => {
      if (this.#end) return reject(this.#end)
      this.#waiting.add(reject)
      this.#whenListening
        .then(async () => (await this.#program).ask<Answer>(request))
        .then(resolve, reject)
        .finally(() => this.#waiting.delete(reject))
    })
  }

  /** Without a reason, the listener is not told. */
  end(reason?: string): void {
    if (this.#end) return
    this.#end = new Error(reason ?? 'The cluster has ended.')
    clearInterval(this.#watchdog)
    this.#program.then((program) => program.end()).catch(() => {})
    for (const reject of this.#waiting) reject(this.#end)
    if (reason) this.#listener.onEnd(reason)
  }

  async #start(input: ClusterToRun): Promise<RunningProgram<void>> {
    // A slow network is no endless loop: the silence is counted afterwards.
    const texts = Object.values(input.files)
    const chunks = [
      'cluster',
      ...(input.scenario ? [input.scenario.chunk] : []),
      ...(texts.length > 0 ? [COMPILER] : []),
    ]
    await Promise.all(chunks.map(loadChunk))
    // The solutions have no endless loop: they are silent only on a slow machine.
    if (!this.#end && texts.length > 0 && !texts.some(mayPause))
      this.#watchdog = window.setInterval(() => this.#countSilence(), 1_000)
    const labs = Object.keys(input.files).map((path) => path.split('/')[1])
    return startProgram<void, ClusterSign>({
      chunks,
      program: 'extras/site/cluster/run-cluster.ts',
      input,
      moved: Object.fromEntries(labs.map((lab) => [`solutions/${lab}`, `labs/${lab}/src`])),
      onSign: (sign) => {
        this.#silentSeconds = 0
        this.#listens()
        if (!this.#end) this.#listener.onSign(sign)
      },
    })
  }

  #countSilence(): void {
    if (++this.#silentSeconds < STUCK_AFTER_SECONDS) return
    this.end(
      `The cluster was stopped, because it has computed for ${STUCK_AFTER_SECONDS} seconds without an answer. ` +
        'Does your code contain an endless loop?',
    )
  }
}
