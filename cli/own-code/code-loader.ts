/**
 * Brings new code of one lab into the running cluster: bundles the programs that contain its changed files, and restarts
 * their processes.
 *
 * Guarantee: the programs on disk are bundled only from texts that were given to `load`. So code that is held back does
 * not reach a component after a crash, a restart, or a save in another lab.
 */
import type { StartedComponents } from '#cluster/boot/boot-options.ts'
import {
  bundlePrograms,
  type CodeOptions,
  codeOfProgram,
  filesInPrograms,
  programsInUse,
  runningFunctions,
} from '#cluster/components/bundle-programs.ts'
import type { Program } from '#cluster/components/components.ts'
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { idleParts } from '#course/runner/reports/running-parts.ts'
import { listed } from '#kit/counted.ts'
import { checkSyntax } from '#loading/bundle.mjs'
import { type OwnTexts, outdatedFiles } from '#loading/own-texts.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { noLeaderReport } from '../cluster/members.ts'
import { emptyParts } from './own-functions.ts'
import { restartComponent, untilApiAnswers } from './restart.ts'

export interface Save {
  /** All files of the lab. */
  readonly texts: OwnTexts
  /** Those that differ from the loaded ones, or are gone. */
  readonly changed: readonly string[]
  readonly savedMs: number
}

export interface LoadResult {
  /** For the learner. */
  readonly message: string
  /** The code could not be loaded, or a component does not work with it. */
  readonly hasFailed: boolean
}

const START_TIMEOUT_MS = 30_000
/** If a start takes longer, the output of the new code may tell why. */
const HOLD_OUTPUT_MS = 5_000
/** After a restart of these, no request is answered for a moment. */
const PROGRAMS_BEHIND_API: readonly Program[] = ['etcd', 'kube-apiserver']

export class CodeLoader {
  readonly #directory: ClusterDirectory
  readonly #options: CodeOptions
  readonly #started: StartedComponents
  #texts: OwnTexts
  /** A program can contain several labs, so one bundling follows the other. */
  #lastBundling: Promise<unknown> = Promise.resolve()
  /** The restarts that are under way. */
  readonly #restarts = new Set<{ beganMs: number }>()
  /** The components that `pause` has stopped. Those that the learner has stopped stay down. */
  readonly #paused = new Set<string>()

  constructor(directory: ClusterDirectory, options: CodeOptions, started: StartedComponents) {
    this.#directory = directory
    this.#options = options
    this.#started = started
    this.#texts = started.texts
  }

  /** While this is true, the output of the new code must wait, so that it follows the line about the load. */
  get holdsOutput(): boolean {
    return [...this.#restarts].some(({ beganMs }) => performance.now() - beganMs < HOLD_OUTPUT_MS)
  }

  /** The code of all labs, once the bundling that is under way has ended. */
  async loadedTexts(): Promise<OwnTexts> {
    await this.#lastBundling
    return this.#texts
  }

  /** Stops the component until `resume`, whatever is loaded in the meantime. Returns false if it is stopped already. */
  pause(name: string): boolean {
    if (this.#isStopped(name)) return false
    this.#paused.add(name)
    this.#started.supervisor.stopComponent(name, 'SIGKILL')
    return true
  }

  /** False again if the learner has started it. */
  isPaused(name: string): boolean {
    return this.#paused.has(name) && this.#isStopped(name)
  }

  /** Starts the component again, with the loaded code. Returns false if it was not paused. */
  resume(name: string): boolean {
    const wasPaused = this.isPaused(name)
    this.#paused.delete(name)
    if (wasPaused) this.#started.supervisor.startComponent(name)
    return wasPaused
  }

  /** Those of the files that some program contains. */
  filesInUse(files: readonly string[]): string[] {
    return filesInPrograms(this.#directory, this.#options).filter((file) => files.includes(file))
  }

  /** Throws if a changed file that some program contains has a syntax error. */
  checkSyntax({ changed, texts }: Save): Promise<void> {
    return checkSyntax(this.filesInUse(changed), texts)
  }

  /**
   * Resolves when the new code runs, or fails to. Rejects, and changes nothing, if the code cannot be bundled.
   *
   * @param signal ends the wait for the components, but does not undo the load
   */
  async load(save: Save, signal: AbortSignal): Promise<LoadResult> {
    const bundling = this.#lastBundling.then(() => this.#bundle(save))
    this.#lastBundling = bundling.catch(() => {})
    const programs = await bundling
    if (programs.length === 0) return { message: 'No component of this cluster contains this code.', hasFailed: false }

    const changed = this.#started.components.filter(({ program }) => programs.includes(program)).map(({ name }) => name)
    const stopped = changed.filter((name) => this.#isStopped(name))
    const restarted = changed.filter((name) => !stopped.includes(name))
    const functions = runningFunctions(this.#directory, this.#options)
    const problem = await this.#restart(restarted, programs, signal)

    const seconds = ((performance.now() - save.savedMs) / 1000).toFixed(1)
    const { notes, isAllIdle } = idleParts(save.changed, functions, save.texts)
    const has = restarted.length === 1 ? 'has' : 'have'
    const runs = restarted.length === 1 ? 'runs' : 'run'
    const outcome = isAllIdle ? `${has} restarted` : `${runs} your new code`
    const sentences = stopped.map((name) =>
      this.isPaused(name)
        ? `${name} stays stopped until your code passes its tests.`
        : `${name} stays stopped, and gets this code when you start it.`,
    )
    if (problem) sentences.unshift(`It is loaded, but ${problem}.`)
    else if (restarted.length > 0) sentences.unshift(`${listed(restarted)} ${outcome} (${seconds} s).`)
    if (isAllIdle && !problem && notes.length === 0)
      notes.push('You have written no function there yet, so our code stands in.')
    const empty = save.changed.flatMap((file) => emptyParts(file, save.texts.get(file) ?? ''))
    notes.push(...empty.map((symbol) => `Your ${symbol} is empty, so it does nothing and returns undefined.`))
    const noLeader = problem && programs.includes('etcd') ? await noLeaderReport(this.#directory) : []
    const message = [sentences.join(' '), ...noLeader, ...notes.map((note) => paint.open(note))].join('\n')
    return { message, hasFailed: problem !== undefined }
  }

  /** Returns the programs that have changed. */
  async #bundle(save: Save): Promise<Program[]> {
    const texts = new Map([...[...this.#texts].filter(([path]) => !save.changed.includes(path)), ...save.texts])
    const isOutdated = (program: Program) =>
      outdatedFiles(codeOfProgram(this.#directory, program, this.#options), texts).length > 0
    const programs = programsInUse(this.#options).filter(isOutdated)
    if (programs.length > 0) await bundlePrograms(this.#directory, this.#options, { programs, texts })
    this.#texts = texts
    return programs
  }

  /** Resolves with what is wrong, if anything. */
  async #restart(names: readonly string[], programs: readonly Program[], signal: AbortSignal) {
    const restart = { beganMs: performance.now() }
    this.#restarts.add(restart)
    const timeout = new AbortController()
    const timer = setTimeout(() => timeout.abort(), START_TIMEOUT_MS).unref()
    const waiting = AbortSignal.any([signal, timeout.signal])
    try {
      const { supervisor } = this.#started
      const problems = await Promise.all(
        names.map((name) => restartComponent(this.#directory, supervisor, name, waiting)),
      )
      const problem = problems.find((each) => each !== undefined)
      const affectsApi = names.length > 0 && programs.some((program) => PROGRAMS_BEHIND_API.includes(program))
      if (problem || !affectsApi || this.#isStopped('kube-apiserver')) return problem
      return await untilApiAnswers(this.#directory, programs.includes('etcd'), waiting)
    } finally {
      clearTimeout(timer)
      this.#restarts.delete(restart)
    }
  }

  #isStopped(component: string): boolean {
    return this.#started.supervisor.state().components[component]?.stopped ?? false
  }
}
