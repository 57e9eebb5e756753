/**
 * Somebody with a copy of the kit, who does what the guides of a lab say, while one cluster runs under `--watch`.
 *
 * In the core, this builder saves right code for each step. With Docker, and always in labs 1 and 2, it also makes and
 * repairs the mistakes that the guides invite to. It does not write the extensions, because our solution stands in for them anyway.
 */
import { cpSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFailed } from 'vitest'
import type { Lab } from '#course/catalog.ts'
import { tasksOf } from '#course/runner/parts/parts.ts'
import { generateStub } from '#course/stubs/generate-stub.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { eventually } from '#testing/eventually.ts'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'
import { watchedCluster } from '#tests/testing/watched-cluster.ts'
import { CORE_PROMISES, type Mistake } from './core-promises.ts'
import { type Outputs, PROMISED_OUTPUTS } from './promised-outputs.ts'
import { ANSWER_WITHIN_MS, createSecondTerminal, ownName } from './second-terminal.ts'
import { readExperiment, readStepGuide, type Section } from './step-guide.ts'

export type Runtime = 'docker' | 'fake'
export type Builder = Awaited<ReturnType<typeof createBuilder>>

export const OUTPUTS: Outputs = Object.assign({}, ...Object.values(PROMISED_OUTPUTS))

const KINDS = [
  'deployments,replicasets,statefulsets,daemonsets,cronjobs,jobs,pods,hpa,pdb',
  'services,networkpolicies,configmaps,pvc,pv,quota,roles,rolebindings',
  'namespaces,priorityclasses,crd,validatingwebhookconfigurations',
]
const KUBECTL = 'kubectl --kubeconfig .cluster/default/kubeconfig'
const LIST_OBJECTS = `${KUBECTL} get ${KINDS.join()} -o name`
const LIST_NODES = `${KUBECTL} get nodes -o jsonpath='{range .items[*]}node/{.metadata.name} {.metadata.labels} {.spec}{"\\n"}{end}'`

/** etcd and the API server. Code that fails their tests runs only after `npm run cluster -- load`. */
export const storesObjects = ({ number }: Lab) => number <= 2
const usesCluster = ({ blocks }: Section) => blocks.some((block) => /(\.cluster\/|bm-)default\b/.test(block))
const isPrediction = ({ place }: Section) => place.endsWith('Predict')

export async function createBuilder(lab: Lab, runtime: Runtime) {
  const root = createLearnersCopy()
  const terminal = await createSecondTerminal(root)
  const cluster = watchedCluster(root, ownName('default'), terminal.environment)
  const book = watchedCluster(root, ownName('book'), terminal.environment)
  const read = (file: string) => readFileSync(join(root, file), 'utf8')
  const beginsInBook = lab.core.firstTask?.draftDeletesPods
  const written = new Set<string>()
  /** Undefined until the cluster runs. */
  let contentsAtStart: string[] | undefined

  /** The file with our solution of the parts that are written, and stubs for all others. */
  function rightCode(file: string): string {
    const solution = solutionFile(file)
    return generateStub(read(solution), solution, file, (_, symbol) => written.has(symbol)).text!
  }

  /** A line for each object, and for each node with its labels and taints. */
  async function contents(): Promise<string[]> {
    return (await terminal.succeed(`${LIST_OBJECTS} && ${LIST_NODES}`)).trim().split('\n')
  }

  /** The names of what has been added or changed since the start, without what controllers append. */
  async function remainingApps(): Promise<string[]> {
    const added = (await contents()).filter((line) => !contentsAtStart!.includes(line))
    return [...new Set(added.map((line) => line.split(/[/-]/)[1]!))]
  }

  /** Without those that a watched cluster adds itself. */
  function flagsOf(command: string): string[] {
    const flags = command.replace(/^npm start -- (--name book )?| --watch$/g, '').split(' ')
    return runtime === 'fake' ? [...flags, '--runtime', 'fake'] : flags
  }

  /** Starts the learner's own cluster with the command in the guide of the core's first step. */
  async function start(): Promise<void> {
    const { firstTask, readSeeIt } = readStepGuide(lab, lab.core.steps[0]!)
    await cluster.start(...flagsOf(readSeeIt().start ?? firstTask(beginsInBook ? 6 : 1)[0]!))
    contentsAtStart = await eventually(async () => {
      const lines = await contents()
      expect(lines).toContain('configmap/kube-root-ca.crt')
      expect(lines.join('\n')).not.toContain('"taints"')
      return lines
    }, ANSWER_WITHIN_MS)
  }

  async function load(file: string, code: string, into = cluster): Promise<void> {
    expect(code, `the save changes ${file}`).not.toBe(read(file))
    into.save(file, code)
    await into.says(/runs? your new code/)
  }

  async function follow(sections: readonly Section[]): Promise<void> {
    for (const { place, blocks } of sections) await terminal.type(blocks, { shows: OUTPUTS[place] ?? {} })
  }

  async function followFirstTask(id: string): Promise<void> {
    const { firstTask } = readStepGuide(lab, id)
    const { harm, cure } = CORE_PROMISES[id]!.firstTask!
    const part = lab.core.firstTask!.part
    const { file } = tasksOf(repositoryRoot, lab).find(({ symbol }) => symbol === part)!
    const harmed = beginsInBook ? book : cluster
    if (beginsInBook) {
      const [empty, startBook] = firstTask(1)[0]!.split('\n')
      await terminal.type([empty!])
      await book.start(...flagsOf(startBook!))
    } else await start()

    const imports = firstTask(2, /^ts$/)
    const draft = imports.pop()!
    const stubCall = new RegExp(`throw new NotImplemented\\(\\s*'[\\d.]+',\\s*'${part}',[^)]*\\)`)
    await load(file, [...imports, rightCode(file).replace(stubCall, () => draft)].join('\n'), harmed)
    await harmed.says(new RegExp(`Fault in ${part}`))
    await terminal.type(firstTask(3), harm)

    written.add(part)
    await load(file, rightCode(file), harmed)
    await harmed.says(/Your first task is done/)
    await terminal.type(firstTask(5), cure)
    if (beginsInBook) await start()
  }

  async function writeStep(id: string): Promise<void> {
    const parts = tasksOf(repositoryRoot, lab).filter(
      ({ step, symbol, isChore }) => step === id && !isChore && !written.has(symbol),
    )
    for (const { symbol } of parts) written.add(symbol)
    for (const file of new Set(parts.map((part) => part.file))) {
      if (contentsAtStart) await load(file, rightCode(file))
      else cluster.save(file, rightCode(file))
    }
  }

  async function followExperiment(id: string): Promise<void> {
    const { experiment, cleanUp } = readStepGuide(lab, id).readSeeIt()
    await terminal.type([experiment], CORE_PROMISES[id]!.experiment)
    if (cleanUp) await terminal.type([cleanUp])
  }

  async function followWithMistake(id: string, { file, edit, harm, isRace, cure }: Mistake): Promise<void> {
    const { readSeeIt, obviousCode } = readStepGuide(lab, id)
    const { experiment, mistake, cleanUp } = readSeeIt()
    const path = `labs/${lab.name}/src/${file}`
    const block = mistake!.block ?? experiment
    if (mistake!.block) await terminal.type([experiment], CORE_PROMISES[id]!.experiment)
    else await followExperiment(id)

    await load(path, edit(rightCode(path), obviousCode))
    await eventually(() => terminal.type([block], harm), isRace ? 3 * ANSWER_WITHIN_MS : 0)

    await load(path, rightCode(path))
    const [namesCluster, ...commands] = block.split('\n')
    for (const beginning of Object.keys(cure ?? {})) {
      const look = commands.findLast((command) => command.startsWith(beginning))!
      await terminal.type([`${namesCluster}\n${look}`], { shows: cure! })
    }
    await terminal.type([cleanUp!])
    if (!cure) await followExperiment(id)
  }

  /** The cluster refuses a store that fails its tests, and such a store may leave data that nothing repairs. */
  async function followWithWrongStore(id: string, { file, edit, harm }: Mistake): Promise<void> {
    const { readSeeIt, obviousCode } = readStepGuide(lab, id)
    const { experiment, mistake } = readSeeIt()
    const path = `labs/${lab.name}/src/${file}`
    await followExperiment(id)
    await cluster.says(/has called your/)

    if (mistake!.start) {
      await cluster.command('down')
      await book.start(...flagsOf(mistake!.start))
    }
    const harmed = mistake!.start ? book : cluster
    harmed.save(path, edit(rightCode(path), mistake!.code ?? obviousCode))
    await harmed.says(/npm run cluster -- load/)
    await terminal.succeed(`npm run cluster -- load${mistake!.start ? ' --name book' : ''}`)
    await harmed.says(/runs? your new code/)
    await terminal.type([mistake!.block ?? experiment], harm)

    if (!mistake!.start) await load(path, rightCode(path))
    if (mistake!.wayBack) await terminal.type([mistake!.wayBack])
    if (!mistake!.start) return
    cluster.save(path, rightCode(path))
    await start()
  }

  function printTranscriptOnFailure(): void {
    terminal.takeTranscript()
    onTestFailed(() => console.log(terminal.takeTranscript()))
  }

  return {
    async followCoreStep(id: string): Promise<void> {
      printTranscriptOnFailure()
      const { sections, readSeeIt } = readStepGuide(lab, id)
      const promises = CORE_PROMISES[id]!

      if (promises.firstTask) await followFirstTask(id)
      // Without a first task, the cluster starts only under "See it".
      const early = sections.filter((section) => isPrediction(section) && (contentsAtStart || !usesCluster(section)))
      await follow(early)
      await writeStep(id)
      if (!contentsAtStart) await start()

      const variant = runtime === 'fake' ? readSeeIt().withoutDocker : undefined
      if (variant) await terminal.type([variant], promises.withoutDocker)
      else if (storesObjects(lab)) await followWithWrongStore(id, promises.mistake!)
      else if (runtime === 'docker' && promises.mistake) await followWithMistake(id, promises.mistake)
      else await followExperiment(id)
      await follow(sections.filter((section) => !early.includes(section)))

      // Our code would give the same results. The terminal names only calls in the last saved file, which a variant may not need.
      if (!variant && !storesObjects(lab)) await cluster.says(/has called your/)
      await eventually(async () => expect(await remainingApps()).toEqual(promises.leaves ?? []), ANSWER_WITHIN_MS)
    },

    /** @param kit the root of another kit, in which somebody has finished the lab's core */
    async followExperimentsWithCodeOf(kit: string): Promise<void> {
      printTranscriptOnFailure()
      cpSync(join(kit, 'labs', lab.name, 'src'), join(root, 'labs', lab.name, 'src'), { recursive: true })
      await start()
      for (const id of lab.core.steps) await followExperiment(id)
      await cluster.says(/has called your/)
    },

    async followLongerExperiment(): Promise<void> {
      printTranscriptOnFailure()
      await follow([readExperiment(lab)])
    },

    /** An extension needs no other step, and leaves the cluster as it has found it. */
    async followExtension(id: string): Promise<void> {
      printTranscriptOnFailure()
      const sections = readStepGuide(lab, id).sections.filter((each) => runtime === 'docker' || isPrediction(each))
      if (!sections.some(usesCluster)) return follow(sections)
      if (!contentsAtStart) await start()
      const before = await contents()
      await follow(sections)
      await eventually(async () => expect(await contents()).toEqual(before), ANSWER_WITHIN_MS)
    },

    leavePage: terminal.leavePage,

    async close(): Promise<void> {
      await cluster.command('down', '--delete-data')
      await book.command('down', '--delete-data')
      terminal.close()
      rmSync(root, { recursive: true, force: true, maxRetries: 10 })
    },
  }
}
