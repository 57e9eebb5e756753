/**
 * What was right by its guide stays green. `df213787/` has the code of three designs that passed the scenes of that
 * release. Each broke some rules of its guide. It fails the scenes of these rules, and passes all others.
 * The random stages are left out, because they have rules that no guide of that release had.
 *
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { Judge } from '#simulation/judge/judge.ts'
import type { Stages } from '#simulation/judge/scenes.ts'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf as controllerStages } from '../../labs/04-controllers/tests/small/stages.ts'
import { stagesOf as kubeletStages } from '../../labs/05-kubelet/tests/small/stages.ts'
import { stagesOf as proxyStages } from '../../labs/06-kube-proxy/tests/small-scenes.ts'
import { runControllers } from './df213787/other-controllers.ts'
import { runKubelet } from './df213787/other-kubelet.ts'
import { runProxy } from './df213787/other-proxy.ts'
import { withSampledSeeds } from './sampled-seeds.ts'

const OWNER_IS_GONE = 'A pod or slice whose owner is gone is deleted'
const PRECONDITION = '{ preconditions: { uid } }'
const NO_SENSE = 'A Service or slice that makes no sense harms no other Service'

describe('the released controllers', () =>
  testReleased(controllerStages(runControllers), {
    'a pod that has ended goes with its ReplicaSet, too': OWNER_IS_GONE,
    'a pod with an owner of another kind stays': OWNER_IS_GONE,
    'a slice with an owner of another kind stays': OWNER_IS_GONE,
    'a named port can be in any container': "the `name` of one of the pod's `spec.containers[].ports`",
    'one node that fails does not stop the others': 'A failure with one object never stops the others',
    'a node can die before its first heartbeat': 'A node counts as dead after 30 to 90 seconds without a heartbeat',
    'at rest, nothing is written': 'At rest, nothing is written',
    'at rest, nothing is written for what is empty': 'At rest, nothing is written',
    'a restart leaves the slices alone': 'At rest, nothing is written',
    'a dead node is given up only once': 'At rest, nothing is written',
    'a new pod with an old name is not deleted': PRECONDITION,
    'a new slice with an old name is not deleted': PRECONDITION,
    'a pod that has moved to another node is not deleted': PRECONDITION,
    'after an outage, each node gets its full time again': 'a new rule, for which 4.18 is marked as changed',
    'failures in one namespace do not stop the other Services': 'A failure with one object never stops the others',
  }))

describe('the released kubelet', () =>
  testReleased(kubeletStages(runKubelet), {
    'it ends when its signal aborts, and its containers run on': 'until `context.signal` aborts',
    'the containers of a pod share its grace period': 'the time that its containers get to end',
    'a pod that has ended never runs again, even if the runtime forgets it':
      'A pod that has succeeded or failed never runs again',
  }))

describe('the released proxy', () =>
  testReleased(withSampledSeeds(proxyStages(runProxy)), {
    'the chain KUBE-SERVICES shows that the proxy runs': 'Name a chain of yours in `nat` KUBE-SERVICES',
    'a port without a name has the empty name': "No name is the same as ''",
    'a bad port harms no other Service': NO_SENSE,
    'an unknown protocol harms no other Service': NO_SENSE,
    'a bad address harms no other Service': NO_SENSE,
  }))

/** @param broken by the title of a scene: the words of the release's guide that the design does not follow */
function testReleased(stages: Stages, broken: Readonly<Record<string, string>>): void {
  const kept = Object.entries(stages).map(([name, scenes]) => [
    name,
    scenes.filter(({ title, isPlanned }) => !broken[title] && !isPlanned),
  ])
  testScenes(Object.fromEntries(kept))
  it.each(Object.entries(broken))('fails "%s", as its guide said: "%s"', async (title) => {
    const scene = Object.values(stages)
      .flat()
      .find((each) => each.title === title)!
    const judge = Judge.ofSeed(1)
    await expect(judge.oversee(() => scene.play(judge))).rejects.toMatchObject({ name: 'AssertionError' })
  })
}
