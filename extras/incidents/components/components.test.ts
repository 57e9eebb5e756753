/**
 * For each cause of each incident of a component: with the bug, the check fails and the debrief's way shows what it
 * says. The solution passes. A tempting wrong repair fails.
 *
 * @module-tag slow
 */

import { beforeAll, describe, expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { compileOwnCode } from '#loading/compile-own-code.ts'
import { splitAtCode } from '#loading/find-and-replace.ts'
import { createCollector, type ModuleTexts } from '#pages/linker/collect-modules.ts'
import { computedModules } from '#pages/linker/computed-modules.ts'
import { createLinker } from '#pages/linker/linker.ts'
import { sample } from '#testing/sampling.ts'
import { check } from '../check.ts'
import { INCIDENTS } from '../list.ts'
import { scenarioOf, seedFor } from '../start.ts'
import { needsCode } from './bug.ts'
import { readBug, readSolution } from './read-bug.ts'

type WrongRepair = readonly [find: string, replace: string, problem: RegExp]

const NEVER_FAILS: WrongRepair = [
  'inARow >= threshold ?',
  "answer === 'success' && inARow >= threshold ?",
  /no longer restarted/,
]
const NO_ISOLATION: WrongRepair = ['ingress.length > 0 &&', 'ingress.length < 0 &&', /no policy allows/]

/** By cause: changes to the solution's file that end the symptom, each with the problem that the check must find. */
const WRONG_REPAIRS: Readonly<Record<string, WrongRepair[]>> = {
  'soft-taint': [["effect === 'NoSchedule' || effect === 'NoExecute'", "effect === 'NoExecute'", /does not tolerate/]],
  'init-container': [['maxAmounts(steady, initPeak)', 'steady', /its init container needs/]],
  'node-generation': [['wholeNumber(value) > wholeNumber(values[0])', 'true', /node affinity rules out/]],
  'one-failure': [NEVER_FAILS],
  'scattered-failures': [NEVER_FAILS],
  'slow-start': [
    [': container.hasStarted', ": container.hasStarted && kind !== 'liveness'", /no longer restarted/],
    [': container.hasStarted', ': nowMs > container.startedAtMs + 40_000', /startup probe still allows/],
  ],
  rounding: [['share(maxUnavailable, Math.floor)', '0', /replaces 1 pods/]],
  'not-available': [['totalReplicas(all) - mustStay - newMissing', '0', /not ready within/]],
  'second-policy': [
    ['ingress.flatMap((spec) => spec.ingress', 'ingress.slice(0, 1).flatMap((spec) => spec.ingress', /monitor cannot/],
  ],
  'other-namespace': [NO_ISOLATION],
  'port-range': [['first === last ? first :', "first === last ? first : first + ':65535' ||", /outside the range/]],
  'lost-variable': [['rule.mergeKey !== undefined && (', "field === 'containers' && (", /next release should have/]],
  'probe-timeout': [['timeoutSeconds: 1,', 'timeoutSeconds: 5,', /timeout of 5 seconds/]],
  'steps-down': [
    [
      'return raft.leaderTicks - quorumIndex(heardAt) >= raft.timing.electionTicks',
      'return false',
      /still calls itself/,
    ],
  ],
  'never-catches-up': [['raft.receivedSnapshot = snapshot', 'raft.log = emptyLog()', /./]],
}

let modules: ModuleTexts

beforeAll(async () => {
  const entries = ['check', 'list', 'start'].map((name) => `extras/incidents/${name}.ts`)
  modules = await createCollector(root, await computedModules(root)).modulesOf(entries)
})

async function startWith(path: string, source: string, id: string, seed: number) {
  const linker = createLinker(modules, {})
  linker.define(`solutions/${path}`, compileOwnCode(source, path))
  const { INCIDENTS } = (await linker.load('extras/incidents/list.ts')) as typeof import('../list.ts')
  const { start } = (await linker.load('extras/incidents/start.ts')) as typeof import('../start.ts')
  const { judge } = (await linker.load('extras/incidents/check.ts')) as typeof import('../check.ts')
  const run = await start(INCIDENTS.find((each) => each.id === id)!, seed)
  return { run, judge: () => judge(run) }
}

const causes = INCIDENTS.filter(needsCode).flatMap((incident) =>
  sample(incident.causes, { of: 'causes', first: 1 }).map((cause) => ({ incident, cause })),
)

it('has an incident of a component for each lab', () => {
  expect(
    INCIDENTS.filter(needsCode)
      .map(({ lab }) => lab)
      .sort(),
  ).toEqual([1, 2, 3, 4, 5, 6])
})

describe.each(causes)('$incident.id, $cause', ({ incident, cause }) => {
  const seed = seedFor(incident, cause)
  const { mutant, debrief, hints } = scenarioOf(incident, seed).scenario
  const bug = readBug(root, mutant!)

  it(`fails with the bug, and the debrief leads to it (seed ${seed})`, async () => {
    const { run, judge } = await startWith(bug.path, bug.source, incident.id, seed)
    for (const { command, shows } of debrief.path) expect((await run.attempt(command)).output, command).toContain(shows)
    // Elections must leave a trace in the log.
    if (cause === 'steps-down') {
      const log = ['1', '2', '3'].flatMap((id) => run.cluster.logOf(`etcd-${id}`))
      expect(log.filter((line) => line.includes('is leader in term')).length).toBeGreaterThan(5)
    }
    expect(run.traffic.failures).toBeGreaterThan(0)
    expect((await judge()).solved).toBe(false)
    const solution = readSolution(root, bug.path)
    const [, name] = [...solution.slice(0, solution.indexOf(bug.right)).matchAll(/^(?:export )?function (\w+)/gm)].at(
      -1,
    )!
    expect(hints[2]).toContain(`\`${name}\` of \`${bug.path.replace(/^.*?\//, '')}\``)
  })

  it(`passes with the solution (seed ${seed})`, async () => {
    expect(await check(incident, seed, [])).toEqual({ solved: true, problems: [] })
  })

  it.each(WRONG_REPAIRS[cause]!)(`fails with wrong repair %$ (seed ${seed})`, async (find, replace, problem) => {
    const { head, tail } = splitAtCode(readSolution(root, bug.path), find, `The repair does not fit ${bug.path}`)
    const { judge } = await startWith(bug.path, head + replace + tail, incident.id, seed)
    expect((await judge()).problems[0]).toMatch(problem)
  })
})
