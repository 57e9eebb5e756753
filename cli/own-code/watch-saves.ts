/**
 * `npm start -- --mine 3 --watch`: loads each saved file into the components that contain it, and runs its tests.
 *
 * Guarantee: the programs on disk are bundled only from texts that were accepted here. So code that has a syntax error,
 * or fails the tests of lab 1 or 2, does not reach a component after a crash, a restart or a save in another lab.
 */
import { statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { StartedComponents } from '#cluster/boot/boot-options.ts'
import { bundlePrograms, codeOfProgram, programsInUse, runningFunctions } from '#cluster/components/bundle-programs.ts'
import { type ClusterDirectory, nameFlag } from '#cluster/data/cluster-directory.ts'
import { LABS_THAT_STORE } from '#cluster/data/way-back.ts'
import { idleParts } from '#course/runner/reports/running-parts.ts'
import { paint } from '#course/terminal/stdout-paint.ts'
import { describeError } from '#kit/contracts/log.ts'
import { counted, listed } from '#kit/counted.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { checkSyntax } from '#loading/bundle.mjs'
import { parseMine } from '#loading/component-sources.ts'
import { listOwnFiles, type OwnTexts, outdatedFiles, ownFolders, readOwnTexts } from '#loading/own-texts.ts'
import type { UpFlags } from '../cluster-options.ts'
import { runTests } from './run-tests.ts'

export interface SaveWatch {
  /** While this is true, the output of the new code must wait, so that it follows the line about the load. */
  isRestarting(): boolean
}

/** Notifications of the file system get lost when an editor saves by renaming, so we look at the files' times. */
const LOOK_EVERY_MS = 100
/** An editor may save in several steps, and `npm run reset` writes many files. */
const SETTLE_MS = 50
/** The tests would take the CPU from a component that is starting. */
const TESTS_WAIT_MS = 1_000
const FIRST_LINE_TIMEOUT_MS = 30_000
const MAX_NAMED_FILES = 3

export function watchSaves(directory: ClusterDirectory, flags: UpFlags, started: StartedComponents): SaveWatch {
  const { supervisor, controlSocket, stopping } = started
  let accepted = started.texts
  /** A program can contain several labs, so one load follows the other. */
  let lastLoad: Promise<unknown> = Promise.resolve()
  let isRestarting = false

  /** Returns a function that loads the lab's files without waiting for their tests. */
  function watchLab(lab: number): () => void {
    const [folder] = ownFolders(String(lab))
    const isOfLab = (path: string) => path.startsWith(folder!)
    const differences = (a: OwnTexts, b: OwnTexts) =>
      [...new Set([...a.keys(), ...b.keys()])].filter((path) => isOfLab(path) && a.get(path) !== b.get(path))
    let seen = accepted
    let tested = accepted
    let stamp: string | undefined
    let current = new AbortController()

    async function handleSave(signal: AbortSignal, isForced: boolean): Promise<void> {
      const savedMs = performance.now()
      await sleep(SETTLE_MS, undefined, { signal })
      await lastLoad
      if (signal.aborted || stamp !== stampOf(lab)) return
      const texts = readOwnTexts(String(lab))
      const changed = differences(accepted, texts)
      const saved = differences(seen, texts)
      const heading = isForced ? 'As you have asked:' : `${namesOfFiles(saved.length > 0 ? saved : changed)} saved.`
      seen = texts
      const testsFirst = LABS_THAT_STORE.includes(lab)
      const test = (files: string[]) => runTests({ lab, files, signal, stopsAtFailure: testsFirst })
      const refuse = (error: unknown) => {
        if (signal.aborted) return false
        console.log(`\n${heading} ${paint.bad('It is not loaded, and your earlier code still runs.')}`)
        console.log(describeError(error))
        return false
      }
      const loadInTurn = (start: string) => {
        const others = () => [...accepted].filter(([path]) => !isOfLab(path))
        const loading = lastLoad.then(() => load(new Map([...others(), ...texts]), changed, start, savedMs))
        const isLoaded = loading.then(() => true, refuse)
        lastLoad = isLoaded
        return isLoaded
      }

      if (changed.length === 0) {
        if (saved.length > 0) console.log(`\n${heading} The cluster has this code already.`)
      } else if (testsFirst && !isForced) {
        const inUse = outdatedPrograms(texts).flatMap(({ files }) => files.filter(isOfLab))
        if (!(await checkSyntax(inUse, texts).then(() => true, refuse))) return
        console.log(`\n${heading} Its tests run first, because a mistake in lab ${lab} can damage the cluster's data.`)
        const hasPassed = await test(changed)
        // The tests have read the disk, so their result is about these texts only if nothing was saved since.
        if (signal.aborted || stamp !== stampOf(lab)) return
        if (hasPassed) await loadInTurn('')
        else console.log(paint.open(notLoadedNote(directory.name)))
      } else if (!(await loadInTurn(`\n${heading} `))) return

      const untested = differences(tested, texts)
      if (testsFirst || untested.length === 0) return
      await sleep(TESTS_WAIT_MS, undefined, { signal })
      await test(untested)
      if (!signal.aborted) tested = texts
    }

    function startOver(isForced: boolean): void {
      stamp = stampOf(lab)
      current.abort()
      current = new AbortController()
      const { signal } = current
      handleSave(signal, isForced).catch((error: unknown) => {
        if (!signal.aborted) console.log(paint.bad(`Your save could not be handled: ${describeError(error)}`))
      })
    }

    const timer = setInterval(() => stamp !== stampOf(lab) && startOver(false), LOOK_EVERY_MS)
    stopping.addEventListener('abort', () => {
      clearInterval(timer)
      current.abort()
    })
    return () => startOver(true)
  }

  function outdatedPrograms(texts: OwnTexts) {
    return programsInUse(flags)
      .map((program) => ({ program, files: outdatedFiles(codeOfProgram(directory, program, flags), texts) }))
      .filter(({ files }) => files.length > 0)
  }

  /** Throws, and changes nothing, if the texts cannot be bundled. */
  async function load(texts: OwnTexts, changed: readonly string[], start: string, savedMs: number): Promise<void> {
    const programs = outdatedPrograms(texts).map(({ program }) => program)
    if (programs.length > 0) await bundlePrograms(directory, flags, { programs, texts })
    accepted = texts
    const names = started.components.filter(({ program }) => programs.includes(program)).map(({ name }) => name)
    const stopped = names.filter((name) => supervisor.state().components[name]?.stopped)
    const restarted = names.filter((name) => !stopped.includes(name))
    isRestarting = true
    const results = await Promise.all(restarted.map(restart)).finally(() => {
      isRestarting = false
    })
    if (stopping.aborted) return

    const { notes, isAllIdle } = idleParts(changed, runningFunctions(directory, flags))
    const sentences = stopped.map((name) => `${name} stays stopped, and gets this code when you start it.`)
    const seconds = ((performance.now() - savedMs) / 1000).toFixed(1)
    const [has, runs] = restarted.length === 1 ? ['has', 'runs'] : ['have', 'run']
    const outcome = isAllIdle ? `${has} restarted` : `${runs} your new code`
    if (names.length === 0) sentences.push('No component of this cluster contains this code.')
    else if (results.includes(false)) sentences.unshift(`${listed(restarted)} ${has} not restarted yet.`)
    else if (restarted.length > 0) sentences.unshift(`${listed(restarted)} ${outcome} (${seconds} s).`)
    console.log(start + sentences.join(' '))
    if (names.length > 0) for (const note of notes) console.log(paint.open(note))
  }

  /** Resolves with true when the new process has written its first line. */
  async function restart(name: string): Promise<boolean> {
    const codeNow = () => supervisor.state().components[name]?.code
    const before = codeNow()
    supervisor.reloadComponent(name)
    const deadlineMs = performance.now() + FIRST_LINE_TIMEOUT_MS
    while (performance.now() < deadlineMs && !stopping.aborted && !supervisor.state().components[name]?.stopped) {
      const size = statSync(directory.logFile(name), { throwIfNoEntry: false })?.size ?? 0
      if (codeNow() !== before && size > (codeNow()?.logOffset ?? 0)) return true
      await sleep(20)
    }
    return false
  }

  const labs = [...new Set(parseMine(flags.mine))].map(watchLab)
  controlSocket?.onLoadRequest(() => {
    for (const loadAnyway of labs) loadAnyway()
  })
  return { isRestarting: () => isRestarting }
}

/** It changes whenever a file of the lab is written, added or removed. */
function stampOf(lab: number): string {
  try {
    const stamps = listOwnFiles(String(lab)).map((path) => {
      const { size, mtimeMs, ctimeMs } = statSync(join(repositoryRoot, path))
      return [path, size, mtimeMs, ctimeMs]
    })
    return stamps.join()
  } catch {
    return 'a file or folder is being replaced'
  }
}

function namesOfFiles(paths: readonly string[]): string {
  return paths.length > MAX_NAMED_FILES ? counted(paths.length, 'file') : listed(paths.map((path) => basename(path)))
}

function notLoadedNote(cluster: string): string {
  return `So it is not loaded, and your earlier code still runs. To load it anyway: npm run cluster -- load${nameFlag(cluster)}`
}
