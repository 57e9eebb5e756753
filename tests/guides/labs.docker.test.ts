/**
 * Follows each lab as a builder does, in one running cluster: the core, the longer experiment, and all other steps.
 * With simulated pods, it follows the core, and the commands under "Predict" of the other steps.
 *
 * A step of the core needs those before it. To run one lab: npm test -- guides/labs -t 'lab 4 with docker'
 * To run only its core, or one other step, add ` > core` or ` > extension 4.12$` to that title.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { inLearningOrder } from '#course/core.ts'
import { sample } from '#testing/sampling.ts'
import { inThisShare } from '#testing/shares.ts'
import { describeWith, skipWithout, type Tool } from '#testing/tools.ts'
import { missingForIpvs } from '#tests/testing/ipvs-needs.ts'
import { type Builder, createBuilder, OUTPUTS, type Runtime } from './builder.ts'
import { CORE_PROMISES } from './core-promises.ts'
import { readExperiment, readStepGuide } from './step-guide.ts'
import { WHOLE_PROMISES } from './whole-promises.ts'

/** Of a core, only a beginning can be in the sample. */
const SAMPLE = ['1.1 fake', '1.6 docker', '3.3 docker', '3.4 docker', '6.2 docker', '6.8 docker']
const STEP_LIMIT_MS = 20 * 60_000

const labs = readCatalog()
const runtimesOf = (lab: Lab): Runtime[] =>
  lab.core.firstTask?.clusterNeeds?.includes('Docker') ? ['docker'] : ['docker', 'fake']
/** The pages of a round share a cluster. Those with Docker take much longer, so they are dealt to the shares first. */
const rounds = (['docker', 'fake'] as const).flatMap((runtime) =>
  labs.filter((lab) => runtimesOf(lab).includes(runtime)).map((lab) => ({ lab, runtime })),
)
const all = inThisShare(rounds).flatMap(({ lab, runtime }) => pagesOf(lab, runtime).map((id) => `${id} ${runtime}`))
const chosen = sample(all, { of: 'pages', only: SAMPLE })

it('has a promise for each experiment, mistake and variant of the cores, also outside the sample', () => {
  expect(Object.keys(CORE_PROMISES).sort()).toEqual(labs.flatMap(stepsWithSeeIt).sort())
  for (const lab of labs) {
    expect(stepsWithSeeIt(lab).sort()).toEqual([...lab.core.steps].sort())
    for (const id of stepsWithSeeIt(lab)) {
      const seeIt = readStepGuide(lab, id).readSeeIt()
      const { mistake, withoutDocker } = CORE_PROMISES[id]!
      expect([mistake, withoutDocker].map(Boolean), id).toEqual([seeIt.mistake, seeIt.withoutDocker].map(Boolean))
    }
  }
})

it('has a promise for each prediction, and a command for each promise, also outside the sample', () => {
  const sections = labs.flatMap((lab) => [
    ...lab.steps.flatMap(({ id }) => readStepGuide(lab, id).sections),
    readExperiment(lab),
  ])
  const predictions = sections.map(({ place }) => place).filter((place) => /Predict|experiment/i.test(place))
  expect(Object.keys(OUTPUTS)).toEqual(expect.arrayContaining(predictions))
  for (const [place, shows] of Object.entries(OUTPUTS)) {
    const lines = sections.flatMap((section) => (section.place === place ? section.blocks.join('\n').split('\n') : []))
    const missing = Object.keys(shows).filter((beginning) => !lines.some((line) => line.startsWith(beginning)))
    expect(missing, place).toEqual([])
  }
})

for (const { lab, runtime } of rounds) {
  const pages = pagesOf(lab, runtime).filter((id) => chosen.includes(`${id} ${runtime}`))
  if (pages.length === 0) continue
  const tools: Tool[] = runtime === 'docker' ? ['docker', 'kubectl'] : ['kubectl']
  if (lab.number === 1) tools.push('etcd', 'etcdctl')

  describeWith(tools, `lab ${lab.number} with ${runtime}`, () => {
    let builder: Builder
    beforeAll(async () => {
      builder = await createBuilder(lab, runtime)
    }, STEP_LIMIT_MS)
    afterEach(() => builder.leavePage(), STEP_LIMIT_MS)
    afterAll(() => builder.close(), STEP_LIMIT_MS)

    for (const id of pages) {
      const options = { timeout: STEP_LIMIT_MS, ...skipWithout(id === '6.13' ? missingForIpvs : []) }
      if (id in CORE_PROMISES) it(`core ${id}`, options, () => builder.followCoreStep(id))
      else if (id === readExperiment(lab).place)
        it('longer experiment', options, () => builder.followLongerExperiment())
      else it(`extension ${id}`, options, () => builder.followExtension(id))
    }
  })
}

/** The ids of the pages that have commands, in the builder's order. */
function pagesOf(lab: Lab, runtime: Runtime): string[] {
  const isTyped = (place: string) => runtime === 'docker' || place.endsWith('Predict')
  const extensions = inLearningOrder(lab)
    .map(({ id }) => id)
    .filter((id) => !lab.core.steps.includes(id) && readStepGuide(lab, id).sections.some(({ place }) => isTyped(place)))
  const longer = runtime === 'docker' ? [readExperiment(lab).place] : []
  return [...lab.core.steps, ...longer, ...extensions]
}

/** Without those that `whole-steps.docker.test.ts` follows. */
function stepsWithSeeIt(lab: Lab): string[] {
  return lab.steps.map(({ id }) => id).filter((id) => readStepGuide(lab, id).hasSeeIt && !(id in WHOLE_PROMISES))
}
