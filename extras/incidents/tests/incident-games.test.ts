/**
 * Games that were played on earlier releases keep their moves and their verdicts, with today's components.
 *
 * The fixture of c2d25fa0 has a repair for each cause of each incident, and a wrong repair for each incident. A repair of
 * a component holds that release's whole solution of the lab, which comes from the repository's history. The games of
 * d33c09c1 name pods, revisions and uids, and most were played with the real kubectl.
 *
 * @module-tag slow
 */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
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
  /** What is special about its moves. */
  readonly what?: string
}

const RELEASE = 'c2d25fa0'
const RULES_OF_RELEASE = 2
const TIMEOUT_MS = 120_000 * timeoutFactor

function gamesOf(release: string): Game[] {
  const fixture = readFileSync(new URL(`incident-games-${release}.fixture.jsonl`, import.meta.url), 'utf8')
  const lines = fixture.trim().split('\n')
  return lines.map((line) => JSON.parse(line))
}

async function expectSameVerdict({ incident, seed, moves, rules = RULES_OF_RELEASE, solved }: Game): Promise<void> {
  const run = await replay(INCIDENTS.find(({ id }) => id === incident)!, seed, moves, { rules })
  expect(run.moves).toEqual(moves)
  expect(await judge(run)).toMatchObject({ solved })
}

const games = gamesOf(RELEASE)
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
    'keeps its verdict: $cause, solved: $solved',
    { timeout: TIMEOUT_MS },
    expectSameVerdict,
  )
})

it.each(gamesOf('d33c09c1'))('a game of $incident keeps its verdict: $what', { timeout: TIMEOUT_MS }, expectSameVerdict)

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
