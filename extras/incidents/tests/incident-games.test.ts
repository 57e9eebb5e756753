/**
 * Games that were played on release c2d25fa0, under the rules 2, keep their pods and their verdicts.
 *
 * The fixture has a repair for each cause of each incident, and a wrong repair for each incident. A repair of a
 * component holds that release's whole solution of the lab, which comes from the repository's history.
 *
 * @module-tag slow
 */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { sample } from '#testing/sampling.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { processIsolation } from '../../../checker/judge/sandbox/isolate.ts'
import { judge, replay } from '../check.ts'
import { needsCode } from '../components/bug.ts'
import { listCode, readBug } from '../components/read-bug.ts'
import { createGrader, type Grader } from '../grading/grade-hand-in.ts'
import type { HandIn } from '../hand-in.ts'
import { INCIDENTS } from '../list.ts'
import { scenarioOf, seedFor } from '../start.ts'

interface Game extends HandIn {
  readonly cause: string
  readonly solved: boolean
  /** After the last move: the name, the node and the phase of each pod. */
  readonly pods: readonly string[]
}

const RELEASE = 'c2d25fa0'
const RULES_OF_RELEASE = 2
const TIMEOUT_MS = 120_000 * timeoutFactor

const fixture = readFileSync(new URL(`incident-games-${RELEASE}.fixture.jsonl`, import.meta.url), 'utf8')
const games = fixture
  .trim()
  .split('\n')
  .map((line): Game => JSON.parse(line))
const describePod = ({ metadata, spec, status }: Pod) => `${metadata?.name} ${spec?.nodeName} ${status?.phase}`
const git = (...args: string[]) => execFileSync('git', args, { cwd: root, encoding: 'utf8' })

/** @param lab a folder such as "03-scheduler" */
function releasedSolution(lab: string): Record<string, string> {
  const released = git('ls-tree', '-r', '--name-only', `${RELEASE}:solutions`).split('\n')
  const paths = listCode(root, lab).filter((path) => released.includes(path))
  return Object.fromEntries(paths.map((path) => [path, git('show', `${RELEASE}:solutions/${path}`)]))
}

describe.each(INCIDENTS.filter((incident) => !needsCode(incident)))('a saved game of $id', (incident) => {
  const own = games.filter((game) => game.incident === incident.id)

  it.each(sample(own, { of: 'games', first: 1 }, ({ cause }) => `${incident.id} ${cause}`))(
    'keeps its pods and its verdict: $cause, solved: $solved',
    { timeout: TIMEOUT_MS },
    async ({ seed, moves, pods, solved }) => {
      const run = await replay(incident, seed, moves, { rules: RULES_OF_RELEASE })
      expect(run.cluster.list<Pod>(resources.pods).map(describePod).sort()).toEqual(pods)
      expect(await judge(run)).toMatchObject({ solved })
    },
  )
})

describe('a repair with whole files of that release', () => {
  const causes = INCIDENTS.filter(needsCode).flatMap((incident) =>
    incident.causes.map((cause) => ({ incident, cause })),
  )
  const only = ['not-available', 'probe-timeout', 'second-policy']
  let grade: Grader

  beforeAll(async () => {
    const bounds = { timeoutMs: TIMEOUT_MS, stuckAfterMs: TIMEOUT_MS, outputBytes: 2 ** 24 }
    grade = await createGrader(root, processIsolation, bounds)
  })

  it.each(sample(causes, { of: 'repairs', only }, ({ cause }) => cause))(
    'still solves $incident.id with the cause $cause',
    { timeout: TIMEOUT_MS },
    async ({ incident, cause }) => {
      const seed = seedFor(incident, cause)
      const { path } = readBug(root, scenarioOf(incident, seed).scenario.mutant!)
      const code = releasedSolution(path.split('/')[0]!)
      const handIn = { incident: incident.id, seed, moves: [], code, rules: RULES_OF_RELEASE }
      // If a newer test of the step fails these files, add its title to extras/incidents/components/newer-tests.ts.
      expect(await grade(incident, handIn)).toEqual({ status: 'solved', reasons: [] })
    },
  )
})
