/**
 * Brings new code of one lab into the running cluster: bundles the programs that contain its changed files, and restarts
 * their processes.
 *
 * Guarantee: the programs on disk are bundled only from texts that were given to `load`. So code that is held back does
 * not reach a component after a crash, a restart, or a save in another lab.
 */
import { statSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { StartedComponents } from '#cluster/boot/boot-options.ts'
import {
  bundlePrograms,
  type CodeOptions,
  codeOfProgram,
  programsInUse,
  runningFunctions,
} from '#cluster/components/bundle-programs.ts'
import type { Program } from '#cluster/components/components.ts'
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { idleParts } from '#course/runner/reports/running-parts.ts'
import { paint } from '#course/terminal/stdout-paint.ts'
import { listed } from '#kit/counted.ts'
import { checkSyntax } from '#loading/bundle.mjs'
import { type OwnTexts, outdatedFiles } from '#loading/own-texts.ts'

export interface Save {
  /** All files of the lab. */
  readonly texts: OwnTexts
  /** Those that differ from the loaded ones, or are gone. */
  readonly changed: readonly string[]
  readonly savedMs: number
}

const FIRST_LINE_TIMEOUT_MS = 30_000
const POLL_MS = 20

export class CodeLoader {
  readonly #directory: ClusterDirectory
  readonly #options: CodeOptions
  readonly #started: StartedComponents
  #texts: OwnTexts
  /** A program can contain several labs, so one load follows the other. */
  #lastLoad: Promise<unknown> = Promise.resolve()
  /** While this is true, the output of the new code must wait, so that it follows the line about the load. */
  isRestarting = false

  constructor(directory: ClusterDirectory, options: CodeOptions, started: StartedComponents) {
    this.#directory = directory
    this.#options = options
    this.#started = started
    this.#texts = started.texts
  }

  /** The code of all labs, once the loads that are under way have ended. */
  async loadedTexts(): Promise<OwnTexts> {
    await this.#lastLoad
    return this.#texts
  }

  /** Throws if a changed file that some program contains has a syntax error. */
  checkSyntax(save: Save): Promise<void> {
    const texts = this.#textsAfter(save)
    const files = programsInUse(this.#options).flatMap((program) => this.#outdatedFiles(program, texts))
    return checkSyntax([...new Set(files)], texts)
  }

  /** Resolves with a message for the learner. Rejects, and changes nothing, if the code cannot be bundled. */
  load(save: Save): Promise<string> {
    const loading = this.#lastLoad.then(() => this.#loadNow(save))
    this.#lastLoad = loading.catch(() => {})
    return loading
  }

  async #loadNow(save: Save): Promise<string> {
    const texts = this.#textsAfter(save)
    const programs = programsInUse(this.#options).filter((program) => this.#outdatedFiles(program, texts).length > 0)
    if (programs.length > 0) await bundlePrograms(this.#directory, this.#options, { programs, texts })
    this.#texts = texts
    if (programs.length === 0) return 'No component of this cluster contains this code.'

    const names = this.#started.components.filter(({ program }) => programs.includes(program)).map(({ name }) => name)
    const stopped = names.filter((name) => this.#stateOf(name)?.stopped)
    const restarted = names.filter((name) => !stopped.includes(name))
    this.isRestarting = true
    const results = await Promise.all(restarted.map((name) => this.#restart(name)))
    this.isRestarting = false

    const seconds = ((performance.now() - save.savedMs) / 1000).toFixed(1)
    const { notes, isAllIdle } = idleParts(save.changed, runningFunctions(this.#directory, this.#options))
    const has = restarted.length === 1 ? 'has' : 'have'
    const runs = restarted.length === 1 ? 'runs' : 'run'
    const outcome = isAllIdle ? `${has} restarted` : `${runs} your new code`
    const sentences = stopped.map((name) => `${name} stays stopped, and gets this code when you start it.`)
    if (results.includes(false)) sentences.unshift(`${listed(restarted)} ${has} not restarted yet.`)
    else if (restarted.length > 0) sentences.unshift(`${listed(restarted)} ${outcome} (${seconds} s).`)
    if (isAllIdle && notes.length === 0) notes.push('You have written no function there yet, so our code stands in.')
    return [sentences.join(' '), ...notes.map((note) => paint.open(note))].join('\n')
  }

  /** Resolves with true when the new process has written its first line. */
  async #restart(name: string): Promise<boolean> {
    const before = this.#stateOf(name)?.code
    this.#started.supervisor.reloadComponent(name)
    const deadlineMs = performance.now() + FIRST_LINE_TIMEOUT_MS
    while (performance.now() < deadlineMs && !this.#stateOf(name)?.stopped) {
      const code = this.#stateOf(name)?.code
      const size = statSync(this.#directory.logFile(name), { throwIfNoEntry: false })?.size ?? 0
      if (code && code !== before && size > code.logOffset) return true
      await sleep(POLL_MS)
    }
    return false
  }

  #textsAfter({ texts, changed }: Save): OwnTexts {
    return new Map([...[...this.#texts].filter(([path]) => !changed.includes(path)), ...texts])
  }

  #outdatedFiles(program: Program, texts: OwnTexts): string[] {
    return outdatedFiles(codeOfProgram(this.#directory, program, this.#options), texts)
  }

  #stateOf(component: string) {
    return this.#started.supervisor.state().components[component]
  }
}
