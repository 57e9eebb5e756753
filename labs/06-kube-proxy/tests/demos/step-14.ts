import { runProxy } from '#proxy/small-proxy.ts'
import { sceneDemo } from '#simulation/judge/scene-demo.ts'
import { stagesOf } from '../small-scenes.ts'

export const demo = sceneDemo(stagesOf(runProxy), 'lost rules come back', /you wrote/)
