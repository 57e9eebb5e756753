/**
 * The stored runs are what our components do, and the goal of a chapter does not depend on luck.
 *
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { fileInLastPart } from '#course/guides/reading-path.ts'
import { readRecording } from '#course/switches/blocks.ts'
import { runKey, type Setting, type Situation, settingsOf, situationsOfGoal } from '#course/switches/recording.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { sample } from '#testing/sampling.ts'
import { playRun, STORIES } from './record.ts'

const OTHER_SEEDS = sample([2, 3], { of: 'other seeds', first: 1 })

describe.each(Object.entries(STORIES))('the chapter on %s', { timeout: 600_000 }, (id, story) => {
  const { runs } = readRecording(repositoryRoot, fileInLastPart(id))
  const stored = (situation: Situation, setting: Setting) => runs[runKey(story, situation, setting)]!
  const judged = situationsOfGoal(story.situations)
  const firstFailure = (setting: Setting) => judged.find((each) => !stored(each, setting).meetsGoal)
  const all = settingsOf(story.switches)
  const goodOneFirst = new Set([all.find((setting) => !firstFailure(setting))!, ...all])
  // The sample is a setting that meets the goal, and one that does not.
  const settings = sample([...goodOneFirst], { of: 'settings', first: 2 }, (setting) =>
    Object.values(setting).join(' '),
  )

  it.each(settings)(`has the runs of %j (if not: npm run stubs -- --record ${id})`, async (setting) => {
    for (const situation of story.situations) {
      expect(await playRun(story, situation, setting), situation.name).toEqual(stored(situation, setting))
    }
  })

  it.each(settings)('judges %j in the same way with other seeds', async (setting) => {
    // One bad situation is enough to miss the goal.
    const failure = firstFailure(setting)
    for (const situation of failure ? [failure] : judged) {
      for (const seed of OTHER_SEEDS) {
        const { meetsGoal, outcome } = await playRun(story, situation, setting, seed)
        expect(meetsGoal, `${situation.name}, seed ${seed}: ${outcome}`).toBe(!failure)
      }
    }
  })
})
