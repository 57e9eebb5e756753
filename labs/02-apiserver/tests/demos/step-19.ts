import { startApiServer } from '#apiserver/small-api-server.ts'
import { sceneDemo } from '#simulation/judge/scene-demo.ts'
import { RACE_STAGES } from '../small/race-stages.ts'
import { withWorld } from '../small/stages.ts'

/** The tests play each scene twice, and a demo only once. */
const scenes = RACE_STAGES['Two writers']!.map((scene) => withWorld(scene, startApiServer))

export const demo = sceneDemo({ scenes }, 'lets only one of two creations win')
