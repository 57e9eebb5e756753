/**
 * Builds the core of each lab as its guides tell it, in one cluster under `--watch`: the first task, and for each step the
 * commands under "Predict", a save of right code, and the experiment under "See it". With Docker, it also makes and repairs
 * the mistakes that the guides invite to.
 *
 * The steps of a lab depend on each other. To run one lab: npm test -- guides/core -t 'lab 4 with docker'
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFailed } from 'vitest'
import { outsideOfTests } from '#authoring/gate/command-line.ts'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { tasksOf } from '#course/runner/parts/parts.ts'
import { generateStub } from '#course/stubs/generate-stub.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { eventually } from '#testing/eventually.ts'
import { sample } from '#testing/sampling.ts'
import { describeWith } from '#testing/tools.ts'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'
import { watchedCluster } from '#tests/testing/watched-cluster.ts'
import { CORE_PROMISES, type Mistake } from './core-promises.ts'
import { ANSWER_WITHIN_MS, type Outputs } from './guide-commands.ts'
import { PROMISED_OUTPUTS } from './promised-outputs.ts'
import { createSecondTerminal } from './second-terminal.ts'
import { readStepGuide } from './step-guide.ts'

type Runtime = 'docker' | 'fake'

/** A step needs the steps before it, so each lab's sample is a beginning of its core. */
const SAMPLE = ['3.3 docker', '6.2 docker']
const STEP_LIMIT_MS = 20 * 60_000
const LIST_OBJECTS = 'kubectl get deployments,pods,services,configmaps,roles,rolebindings -o name'
const IN_EVERY_CLUSTER = ['service/kubernetes', 'configmap/kube-root-ca.crt']

const OUTPUTS: Outputs = Object.assign({}, ...Object.values(PROMISED_OUTPUTS))

const labs = readCatalog()
const runtimesOf = (lab: Lab): Runtime[] =>
  lab.core.firstTask?.clusterNeeds?.includes('Docker') ? ['docker'] : ['docker', 'fake']
const all = labs.flatMap((lab) => runtimesOf(lab).flatMap((runtime) => lab.core.steps.map((id) => `${id} ${runtime}`)))
const chosen = sample(all, { of: 'steps', only: SAMPLE })

it('has a promise for each experiment, mistake and variant of the guides, also outside the sample', () => {
  expect(Object.keys(CORE_PROMISES).sort()).toEqual(labs.flatMap((lab) => lab.core.steps).sort())
  for (const lab of labs) {
    for (const id of lab.core.steps) {
      const { predict, seeIt } = readStepGuide(lab, id)
      const { mistake, withoutDocker } = CORE_PROMISES[id]!
      expect([mistake, withoutDocker].map(Boolean), id).toEqual([seeIt.mistake, seeIt.withoutDocker].map(Boolean))
      if (predict.length > 0) expect(Object.keys(OUTPUTS)).toContain(`${id} Predict`)
    }
  }
})

for (const lab of labs) {
  for (const runtime of runtimesOf(lab)) {
    const steps = lab.core.steps.filter((id) => chosen.includes(`${id} ${runtime}`))
    if (steps.length === 0) continue
    const tools = runtime === 'docker' ? (['docker', 'kubectl'] as const) : (['kubectl'] as const)
    describeWith(tools, `lab ${lab.number} with ${runtime}`, () => {
      let builder: ReturnType<typeof createBuilder>
      beforeAll(() => {
        builder = createBuilder(lab, runtime)
      })
      afterAll(() => builder.close(), STEP_LIMIT_MS)
      it.each(steps)('step %s', { timeout: STEP_LIMIT_MS }, (id) => builder.followStep(id))
    })
  }
}

/** Somebody with a copy of the kit, who does what the guides of this lab say. */
function createBuilder(lab: Lab, runtime: Runtime) {
  const root = createLearnersCopy()
  const name = `core-${process.pid}`
  const cluster = watchedCluster(root, name, outsideOfTests())
  const terminal = createSecondTerminal(root, name, outsideOfTests())
  const read = (file: string) => readFileSync(join(root, file), 'utf8')
  const written = new Set<string>()

  /** The file with our solution of the parts that are written, and stubs for all others. */
  function rightCode(file: string): string {
    const solution = solutionFile(file)
    return generateStub(read(solution), solution, file, (_, symbol) => written.has(symbol)).text!
  }

  async function start(command: string): Promise<void> {
    const flags = command.replace(/^npm start -- | --watch$/g, '').split(' ')
    await cluster.start(...flags, ...(runtime === 'fake' ? ['--runtime', 'fake'] : []))
  }

  async function load(file: string, code: string): Promise<void> {
    expect(code, `the save changes ${file}`).not.toBe(read(file))
    cluster.save(file, code)
    await cluster.says(/runs? your new code/)
  }

  async function followFirstTask(id: string): Promise<void> {
    const { firstTask } = readStepGuide(lab, id)
    const { harm, cure } = CORE_PROMISES[id]!.firstTask!
    const part = lab.core.firstTask!.part
    const { file } = tasksOf(repositoryRoot, lab).find(({ symbol }) => symbol === part)!
    const [startCommand, setVariable] = firstTask(1, 'sh')
    await start(startCommand!)
    await terminal.type(setVariable!)

    const imports = firstTask(2, 'ts')
    const draft = imports.pop()!
    const stubCall = new RegExp(`throw new NotImplemented\\(\\s*'[\\d.]+',\\s*'${part}',[^)]*\\)`)
    await load(file, [...imports, rightCode(file).replace(stubCall, () => draft)].join('\n'))
    await cluster.says(new RegExp(`Fault in ${part}`))
    await terminal.type(firstTask(3, 'sh')[0]!, harm)

    written.add(part)
    await load(file, rightCode(file))
    await cluster.says(/Your first task is done/)
    await terminal.type(firstTask(5, 'sh').join('\n'), cure)
  }

  /** @param startCommand if no cluster runs yet */
  async function writeStep(id: string, startCommand: string | undefined): Promise<void> {
    const parts = tasksOf(repositoryRoot, lab).filter(
      ({ step, symbol, isChore }) => step === id && !isChore && !written.has(symbol),
    )
    for (const { symbol } of parts) written.add(symbol)
    for (const file of new Set(parts.map((part) => part.file))) {
      if (startCommand) cluster.save(file, rightCode(file))
      else await load(file, rightCode(file))
    }
    if (startCommand) await start(startCommand)
  }

  async function followExperiment(id: string): Promise<void> {
    const { experiment, cleanUp = '' } = readStepGuide(lab, id).seeIt
    await terminal.type(experiment, CORE_PROMISES[id]!.experiment)
    await terminal.type(cleanUp)
  }

  async function followWithMistake(id: string, { file, edit, harm, isRace, cure }: Mistake): Promise<void> {
    const { seeIt, obviousCode } = readStepGuide(lab, id)
    const path = `labs/${lab.name}/src/${file}`
    const block = seeIt.mistake!.block ?? seeIt.experiment
    if (seeIt.mistake!.block) await terminal.type(seeIt.experiment, CORE_PROMISES[id]!.experiment)
    else await followExperiment(id)

    await load(path, edit(rightCode(path), obviousCode))
    await eventually(() => terminal.type(block, harm), isRace ? 3 * ANSWER_WITHIN_MS : 0)

    await load(path, rightCode(path))
    for (const beginning of Object.keys(cure ?? {})) {
      const look = block.split('\n').findLast((command) => command.startsWith(beginning))!
      await terminal.type(look, { shows: cure! })
    }
    await terminal.type(seeIt.cleanUp!)
    if (!cure) await followExperiment(id)
  }

  /** The names of the objects in the cluster, without what controllers append. */
  async function remainingApps(): Promise<string[]> {
    const objects = (await terminal.succeed(LIST_OBJECTS)).trim().split('\n')
    const own = objects.filter((object) => !IN_EVERY_CLUSTER.includes(object))
    return [...new Set(own.map((object) => object.split(/[/-]/)[1]!))]
  }

  return {
    async followStep(id: string): Promise<void> {
      onTestFailed(() => console.log(terminal.takeTranscript()))
      terminal.takeTranscript()
      const { predict, seeIt } = readStepGuide(lab, id)
      const promises = CORE_PROMISES[id]!
      async function followPredict(): Promise<void> {
        if (predict.length > 0) await terminal.type(predict.join('\n'), { shows: OUTPUTS[`${id} Predict`]! })
      }

      if (promises.firstTask) await followFirstTask(id)
      if (!seeIt.start) await followPredict()
      await writeStep(id, seeIt.start)
      const variant = runtime === 'fake' ? seeIt.withoutDocker : undefined
      if (variant) await terminal.type(variant, promises.withoutDocker)
      else if (runtime === 'docker' && promises.mistake) await followWithMistake(id, promises.mistake)
      else await followExperiment(id)
      if (seeIt.start) await followPredict()

      // Our code would give the same results. The terminal names only calls in the last saved file, which a variant may not need.
      if (!variant) await cluster.says(/has called your/)
      await eventually(async () => expect(await remainingApps()).toEqual(promises.leaves ?? []), ANSWER_WITHIN_MS)
    },
    async close(): Promise<void> {
      await cluster.command('down', '--delete-data')
      rmSync(root, { recursive: true, force: true, maxRetries: 10 })
    },
  }
}
