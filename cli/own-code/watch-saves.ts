/**
 * `npm start -- --mine 3 --watch`: after each save in a lab, loads its code and runs its tests. In labs 1 and 2, the
 * tests come first. A newer save ends the work on the one before it.
 */
import { statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { StartedComponents } from '#cluster/boot/boot-options.ts'
import { nameFlag } from '#cluster/data/cluster-directory.ts'
import { LABS_THAT_STORE } from '#cluster/data/way-back.ts'
import { paint } from '#course/terminal/stdout-paint.ts'
import { describeError } from '#kit/contracts/log.ts'
import { counted, listed } from '#kit/counted.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listOwnFiles, type OwnTexts, ownFolders, readOwnTexts } from '#loading/own-texts.ts'
import type { CodeLoader, Save } from './code-loader.ts'
import { runTests } from './run-tests.ts'

export interface SaveWatch {
  /** Loads the lab's files without waiting for their tests. */
  loadAnyway(): void
}

/** Notifications of the file system get lost when an editor saves by renaming, so we look at the files' times. */
const LOOK_EVERY_MS = 100
/** An editor may save in several steps, and `npm run reset` writes many files. */
const SETTLE_MS = 50
/** The tests would take the CPU from a component that is starting. */
const TESTS_WAIT_MS = 1_000
const MAX_NAMED_FILES = 3

export function watchSaves(lab: number, cluster: string, loader: CodeLoader, started: StartedComponents): SaveWatch {
  const folder = ownFolders(String(lab))[0]!
  const testsFirst = LABS_THAT_STORE.includes(lab)
  let seen = started.texts
  /** A file stays here until a run of its tests has come to its end. */
  const untested = new Set<string>()
  let stamp: string | undefined
  let current = new AbortController()

  async function handleSave(signal: AbortSignal, isForced: boolean): Promise<void> {
    const savedMs = performance.now()
    await sleep(SETTLE_MS)
    const loaded = await loader.loadedTexts()
    if (isOutdated(signal)) return
    const texts = readOwnTexts(String(lab))
    const save = { texts, changed: differences(loaded, texts), savedMs }
    const saved = differences(seen, texts)
    seen = texts
    const heading = isForced ? 'As you have asked:' : describeSave(saved.length > 0 ? saved : save.changed, texts)
    try {
      if (save.changed.length === 0) {
        if (saved.length > 0) console.log(`\n${heading} The cluster has this code already.`)
      } else if (testsFirst && !isForced) await loadIfTestsPass(save, heading, signal)
      else console.log(`\n${heading} ${await loader.load(save)}`)
    } catch (error) {
      const refusal = paint.bad('It is not loaded, and your earlier code still runs.')
      if (!signal.aborted) console.log(`\n${heading} ${refusal}\n${describeError(error)}`)
      return
    }
    if (!testsFirst) await testAfterLoad(save, signal)
  }

  async function loadIfTestsPass(save: Save, heading: string, signal: AbortSignal): Promise<void> {
    await loader.checkSyntax(save)
    console.log(`\n${heading} Its tests run first, because a mistake in lab ${lab} can damage the cluster's data.`)
    const hasPassed = await runTests({ lab, files: save.changed, signal })
    // The tests have read the disk, so their result is about these texts only if nothing was saved since.
    if (isOutdated(signal)) return
    console.log(hasPassed ? await loader.load(save) : paint.open(notLoadedNote(cluster)))
  }

  async function testAfterLoad({ changed }: Save, signal: AbortSignal): Promise<void> {
    for (const file of changed) untested.add(file)
    if (untested.size === 0) return
    await sleep(TESTS_WAIT_MS, undefined, { signal })
    await runTests({ lab, files: [...untested], signal })
    if (!signal.aborted) untested.clear()
  }

  function differences(a: OwnTexts, b: OwnTexts): string[] {
    const paths = [...new Set([...a.keys(), ...b.keys()])]
    return paths.filter((path) => path.startsWith(folder) && a.get(path) !== b.get(path))
  }

  /** After a newer save, this also starts the work on that one. */
  function isOutdated(signal: AbortSignal): boolean {
    if (!signal.aborted) lookForSave()
    return signal.aborted
  }

  function lookForSave(): void {
    if (stamp !== stampOf(lab)) startOver(false)
  }

  function startOver(isForced: boolean): void {
    stamp = stampOf(lab)
    current.abort()
    current = new AbortController()
    const { signal } = current
    handleSave(signal, isForced).catch((error: unknown) => {
      if (!isOutdated(signal)) console.log(paint.bad(`Your save could not be handled: ${describeError(error)}`))
    })
  }

  const timer = setInterval(lookForSave, LOOK_EVERY_MS)
  started.stopping.addEventListener('abort', () => {
    clearInterval(timer)
    current.abort()
  })
  return { loadAnyway: () => startOver(true) }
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

function describeSave(paths: readonly string[], texts: OwnTexts): string {
  const names =
    paths.length > MAX_NAMED_FILES ? counted(paths.length, 'file') : listed(paths.map((path) => basename(path)))
  return `${names} ${paths.some((path) => texts.has(path)) ? 'saved' : 'removed'}.`
}

function notLoadedNote(cluster: string): string {
  return `So it is not loaded, and your earlier code still runs. To load it anyway: npm run cluster -- load${nameFlag(cluster)}`
}
