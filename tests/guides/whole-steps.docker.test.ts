/**
 * Follows "See it" of each whole component in the book's cluster: first with our solution as the learner's code, and then
 * with the mistake that the guide invites to. An experiment without `docker` commands also runs with simulated pods.
 *
 * To run one: npm test -- guides/whole-steps -t '4.18 with docker'
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFailed, onTestFinished } from 'vitest'
import { type Lab, readCatalog, type Step } from '#course/catalog.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { sample } from '#testing/sampling.ts'
import { inThisShare } from '#testing/shares.ts'
import { describeWith, type Tool } from '#testing/tools.ts'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'
import { watchedCluster } from '#tests/testing/watched-cluster.ts'
import { type Runtime, storesObjects } from './builder.ts'
import { createSecondTerminal, ownName } from './second-terminal.ts'
import { readStepGuide } from './step-guide.ts'
import { WHOLE_PROMISES } from './whole-promises.ts'

const SAMPLE = ['3.13 with fake']
const STEP_LIMIT_MS = 20 * 60_000

const steps = readCatalog().flatMap((lab) => lab.steps.filter(({ whole }) => whole).map((step) => ({ lab, step })))
const rounds = (['docker', 'fake'] as const).flatMap((runtime) =>
  steps
    .filter(({ lab, step }) => runtime === 'docker' || !callsDocker(lab, step))
    .map(({ lab, step }) => ({ lab, step, runtime, title: `${step.id} with ${runtime}` })),
)
const chosen = sample(
  inThisShare(rounds).map(({ title }) => title),
  { of: 'experiments', only: SAMPLE },
)

it('has promises for each whole component, and a command for each promise, also outside the sample', () => {
  expect(Object.keys(WHOLE_PROMISES).sort()).toEqual(steps.map(({ step }) => step.id).sort())
  for (const { lab, step } of steps) {
    const { experiment, harm } = readStepGuide(lab, step.id).readSeeItInBook()
    const promises = WHOLE_PROMISES[step.id]!
    const missing = (block: string, shows: object) =>
      Object.keys(shows).filter((beginning) => !block.split('\n').some((line) => line.startsWith(beginning)))
    expect(missing(experiment, promises.experiment.shows), step.id).toEqual([])
    expect(missing(harm, promises.harm.shows), step.id).toEqual([])
  }
})

it('has a mistake that changes the solution for each whole component, also outside the sample', () => {
  for (const { lab, step } of steps) {
    const { right, wrong } = codeOf(lab, step)
    expect(wrong, step.id).not.toBe(right)
  }
})

for (const { lab, step, runtime, title } of rounds.filter(({ title }) => chosen.includes(title))) {
  const tools: Tool[] = runtime === 'docker' ? ['docker', 'kubectl'] : ['kubectl']
  if (readStepGuide(lab, step.id).readSeeItInBook().harm.includes('etcdctl')) tools.push('etcdctl')
  describeWith(tools, title, () => {
    it('survives the fault, and does harm with the mistake', { timeout: STEP_LIMIT_MS }, () =>
      follow(lab, step, runtime),
    )
  })
}

function callsDocker(lab: Lab, { id }: Step): boolean {
  return /^docker /m.test(readStepGuide(lab, id).readSeeItInBook().experiment)
}

/** The learner's file, and its text without and with the mistake. */
function codeOf(lab: Lab, step: Step) {
  const file = `labs/${lab.name}/src/${step.files[0]}`
  const right = readFileSync(join(repositoryRoot, solutionFile(file)), 'utf8')
  return { file, right, wrong: WHOLE_PROMISES[step.id]!.mistake(right) }
}

async function follow(lab: Lab, step: Step, runtime: Runtime): Promise<void> {
  const { start, experiment, harm, wayBack } = readStepGuide(lab, step.id).readSeeItInBook()
  const promises = WHOLE_PROMISES[step.id]!
  const { file, right, wrong } = codeOf(lab, step)
  const root = createLearnersCopy()
  const terminal = await createSecondTerminal(root)
  const book = watchedCluster(root, ownName('book'), terminal.environment)
  onTestFinished(async () => {
    await book.command('down', '--delete-data')
    terminal.close()
    rmSync(root, { recursive: true, force: true, maxRetries: 10 })
  }, STEP_LIMIT_MS)
  onTestFailed(() => console.log(terminal.takeTranscript()))

  book.save(file, right)
  const [deletion, command] = start.split('\n') as [string, string]
  const runtimeFlags = runtime === 'fake' ? ['--runtime', 'fake'] : []
  // An operator is no component, so its cluster need not watch the learner's files.
  const watchedFlags = /^npm start -- --name book (.*) --watch$/.exec(command)?.[1]
  await terminal.type([deletion])
  if (watchedFlags) await book.start(...watchedFlags.split(' '), ...runtimeFlags)
  else await terminal.type([[command, ...runtimeFlags].join(' ')])
  await terminal.type([experiment], promises.experiment)

  book.save(file, wrong)
  if (storesObjects(lab)) {
    await book.says(/npm run cluster -- load/)
    await terminal.succeed('npm run cluster -- load --name book')
  }
  if (watchedFlags) await book.says(/runs? your new code/)
  await terminal.type([harm], promises.harm)

  await terminal.type([wayBack])
  await terminal.leavePage()
}
