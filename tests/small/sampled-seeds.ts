/** The random stages take seconds for each design, so a sampled run plays only their first seeds. */
import type { Stages } from '#simulation/judge/scenes.ts'
import { seeds } from '#simulators/random.ts'
import { sample } from '#testing/sampling.ts'

const SAMPLED_SEEDS = 6

export function withSampledSeeds(stages: Stages): Stages {
  const sampled = Object.entries(stages).map(([name, scenes]) => [
    name,
    scenes.map((scene) => {
      if (!scene.isPlanned) return scene
      return { ...scene, seeds: sample(seeds(scene.seeds ?? 1), { of: 'seeds', first: SAMPLED_SEEDS }).length }
    }),
  ])
  return Object.fromEntries(sampled)
}
