/** A component that does nothing passes no scene. Otherwise, that scene could pass code that never meets its fault. */
import { describe, expect, it } from 'vitest'
import { Judge } from '#simulation/judge/judge.ts'
import { stagesOf as schedulerStages } from '../../labs/03-scheduler/tests/small-scenes.ts'
import { stagesOf as deploymentStages } from '../../labs/04-controllers/tests/deployments/stages.ts'
import { stagesOf as controllerStages } from '../../labs/04-controllers/tests/small/stages.ts'
import { stagesOf as kubeletStages } from '../../labs/05-kubelet/tests/small/stages.ts'
import { stagesOf as proxyStages } from '../../labs/06-kube-proxy/tests/small-scenes.ts'

const idle = () => new Promise<void>(() => {})

describe.each([
  ['scheduler', schedulerStages(idle)],
  ['controller manager', controllerStages(idle)],
  ['Deployment controller', deploymentStages(idle)],
  ['kubelet', kubeletStages(idle)],
  ['proxy', proxyStages(idle)],
])('a %s that does nothing', (_, stages) => {
  it.each(Object.values(stages).flat())('fails $title', async ({ play }) => {
    const judge = Judge.ofSeed(1)
    await expect(judge.oversee(() => play(judge))).rejects.toMatchObject({ name: 'AssertionError' })
  })
})
