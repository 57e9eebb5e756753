/** Whether the loaded code of a lab is wrong. A save tests only the steps of its files, and a start may test none. */
import { readCatalog } from '#course/catalog.ts'
import { editedFiles } from '#course/runner/parts/parts.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { ownFolder, readOwnTexts } from '#loading/own-texts.ts'
import type { CodeLoader } from './code-loader.ts'
import { differences } from './file-changes.ts'
import { runTests } from './run-tests.ts'
import { createScreen } from './screen.ts'

/** One load of the learner's code. */
export interface LoadedLab {
  /** This may have to run the tests, so ask only when it matters. */
  hasMistake(): Promise<boolean>
}

/** Resolves at the first mistake, because pods may be multiplying while the run searches for its cause. */
export function findsMistake(run: (onMistake: () => void) => Promise<unknown>): Promise<boolean> {
  return new Promise((resolve) => {
    const end = () => resolve(false)
    run(() => resolve(true)).then(end, end)
  })
}

/**
 * Runs the tests of all edited files at the first question, and shows nothing of them.
 *
 * @param untilNextSave returns a signal that the next save aborts
 */
export function testWhenAsked(lab: number, loader: CodeLoader, untilNextSave: () => AbortSignal): LoadedLab {
  let answer: Promise<boolean> | undefined

  async function test(): Promise<boolean> {
    const signal = untilNextSave()
    const unloaded = differences(await loader.loadedTexts(), readOwnTexts(String(lab)))
    // The tests read the disk, so they can speak only about code that is both saved and loaded.
    const isOnDisk = !unloaded.some((path) => path.startsWith(ownFolder(lab)))
    const files = editedFiles(repositoryRoot, readCatalog().find(({ number }) => number === lab)!)
    const screen = createScreen(() => {})
    const hasMistake =
      isOnDisk && (await findsMistake((onMistake) => runTests({ lab, files, screen, signal, onMistake })))
    if (!hasMistake && (!isOnDisk || signal.aborted)) answer = undefined
    return hasMistake
  }

  return {
    hasMistake() {
      answer ??= test().catch(() => false)
      return answer
    },
  }
}
