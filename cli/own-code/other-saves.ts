/** Under `--watch`, answers a save that the cluster does not load: in another lab, or in given code. */
import { parseMine } from '#loading/component-sources.ts'
import { ownFolder } from '#loading/own-texts.ts'
import { nameFiles, trackChanges } from './file-changes.ts'
import type { Screen } from './screen.ts'

/** These are many files, and nobody waits for the answer. */
const LOOK_EVERY_MS = 2_000

export function watchOtherSaves(mine: readonly number[], screen: Screen, stopping: AbortSignal): void {
  const labs = parseMine('all')
  const others = labs.filter((lab) => !mine.includes(lab))
  const changesInGiven = trackChanges(labs.map(givenFolder))
  const changesInOthers = trackChanges(others.map(ownFolder))
  const timer = setInterval(() => {
    const given = changesInGiven()
    if (given.length > 0) {
      screen.say(
        `\n${nameFiles(given)} changed. Given code is not loaded now, but when a save in src/ restarts its component, ` +
          'or at the next start.',
      )
    }
    const changed = changesInOthers()
    for (const lab of others) {
      const files = changed.filter((path) => path.startsWith(ownFolder(lab)))
      if (files.length === 0) continue
      screen.say(
        `\n${nameFiles(files)} changed, but this cluster runs our code of lab ${lab}. ` +
          `To run yours, start it with --mine ${[...mine, lab].sort().join()}.`,
      )
    }
  }, LOOK_EVERY_MS)
  stopping.addEventListener('abort', () => clearInterval(timer))
}

export function givenFolder(lab: number): string {
  return ownFolder(lab).replace(/src\/$/, 'given/')
}
