import { startOperator } from '#controllers/operator.ts'
import { sceneDemo } from '#simulation/judge/scene-demo.ts'
import { stagesOf } from '../operator/stages.ts'

export const demo = sceneDemo(
  stagesOf(startOperator),
  'keeps one DNS record for each Website, until the Website is deleted',
  /operator ((creates|deletes) the DNS record shop|removes the last finalizer)/,
)
