/** Plays the stories of the chapters with switches, and makes the files of their runs. */
import { type Outline, type Run, runKey, type Setting, settingsOf } from '#course/switches/recording.ts'
import { Stage } from './stage.ts'
import { autoscaling } from './stories/autoscaling.ts'
import { drains } from './stories/drains.ts'
import { jobs } from './stories/jobs.ts'
import { probes } from './stories/probes.ts'
import { releases } from './stories/releases.ts'
import type { PlayedSituation, Story } from './story.ts'

/** By the id of their chapter. */
export const STORIES: Readonly<Record<string, Story>> = { probes, releases, autoscaling, drains, jobs }

export async function playRun(story: Story, situation: PlayedSituation, setting: Setting, seed = 1): Promise<Run> {
  const stage = new Stage(story, situation, setting, seed)
  const verdict = await situation.play(stage)
  return { ...verdict, ...stage.timeline() }
}

export function outlineOf({ manifest, switches, situations, goal, counted }: Outline): Outline {
  const described = situations.map(({ name, title, seconds, isException }) => ({ name, title, seconds, isException }))
  return { manifest, switches, situations: described, goal, counted }
}

/** Returns a `Recording` as JSON, with one line for each run, so that a diff names the runs that have changed. */
export async function record(story: Story, onRun: (key: string, run: Run) => void): Promise<string> {
  const field = (key: string, value: unknown) => `${JSON.stringify(key)}: ${JSON.stringify(value)}`
  const runs: string[] = []
  for (const situation of story.situations) {
    for (const setting of settingsOf(story.switches)) {
      const key = runKey(story, situation, setting)
      const run = await playRun(story, situation, setting)
      onRun(key, run)
      runs.push(`    ${field(key, run)}`)
    }
  }
  const outline = Object.entries(outlineOf(story)).map(([key, value]) => `  ${field(key, value)},`)
  return ['{', ...outline, '  "runs": {', runs.join(',\n'), '  }', '}', ''].join('\n')
}
