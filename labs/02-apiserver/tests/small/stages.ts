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
    stages.map(([name, scenes]) => [name, scenes.map((scene) => inBothWorlds(scene, startApiServer))]),
  )
}

export function withWorld({ play, ...texts }: ServerScene, startApiServer: StartApiServer): Scene {
  return { ...texts, play: async (judge) => play(new ApiServerWorld(judge, startApiServer)) }
}

/**
 * The given code of a cluster changes the calls of the verbs. It also refuses some requests itself, which would hide a
 * verb's mistake. So a scene is played without that code, and then with it. The seeds of the random stage take
 * turns instead.
 */
function inBothWorlds({ play, ...texts }: ServerScene, startApiServer: StartApiServer): Scene {
  return {
    ...texts,
    async play(judge) {
      if (texts.isPlanned)
        return play(new ApiServerWorld(judge, startApiServer, { isInCluster: judge.round % 2 === 0 }))
      await play(new ApiServerWorld(judge, startApiServer))
      judge.note('all of it again, as in a cluster: there, an update without a version can reach you as a patch')
      await play(new ApiServerWorld(judge, startApiServer, { isInCluster: true }))
    },
  }
}
