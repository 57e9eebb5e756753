/** The scenes of step 2.19. Each begins with two API servers on an empty store. */
import type { Scene, Stages } from '#simulation/judge/scenes.ts'
import { FAULT_STAGES } from './fault-stages.ts'
import { OBJECT_STAGES } from './object-stages.ts'
import { POD_STAGES } from './pod-stages.ts'
import { RACE_STAGES } from './race-stages.ts'
import { WATCH_STAGES } from './watch-stages.ts'
import { ApiServerWorld, type ServerScene, type StartApiServer } from './world.ts'
import { WRITE_STAGES } from './write-stages.ts'

export function stagesOf(startApiServer: StartApiServer): Stages {
  const stages = Object.entries({
    ...OBJECT_STAGES,
    ...WRITE_STAGES,
    ...POD_STAGES,
    ...WATCH_STAGES,
    ...RACE_STAGES,
    ...FAULT_STAGES,
  })
  return Object.fromEntries(
    stages.map(([name, scenes]) => [name, scenes.map((scene) => withWorld(scene, startApiServer))]),
  )
}

export function withWorld({ play, ...texts }: ServerScene, startApiServer: StartApiServer): Scene {
  return { ...texts, play: async (judge) => play(new ApiServerWorld(judge, startApiServer)) }
}
