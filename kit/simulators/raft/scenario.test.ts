/**
 * The report of a failed simulation: a page, and a message with the path of the page and the command to repeat the run.
 *
 * @module-tag slow
 */
import { existsSync, readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createRaftState } from '#etcd/given/raft/create-state.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { type FailurePage, playOrThrow } from '#pages/raft-trace/play-or-throw.ts'
import { loadCore } from './load-core.ts'
import { type CreateCore, playScenario, type RaftScenario } from './scenario.ts'
import { scenarios } from './scenarios.ts'

const create: CreateCore = (start) => new Raft(createRaftState(start))

const story: RaftScenario = {
  step: '1.3',
  name: 'impossible',
  title: 'nobody leads',
  scenario: 'Three members start.',
  rule: 'There is no rule.',
  source: 'none',
  seeds: 1,
  stage: { members: 3 },
  play(stage) {
    const leader = stage.leader()
    stage.check(leader === 'nobody', `${leader} leads`)
  },
}

let root: string
beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'scenario-'))
})
afterAll(() => rm(root, { recursive: true }))

function messageOf(run: () => void): string {
  try {
    run()
    return ''
  } catch (error) {
    return (error as Error).message
  }
}

describe('a scenario that fails', () => {
  it('writes a trace page, and prints its path, the seed and the command', () => {
    const pages: FailurePage[] = []
    const message = messageOf(() => playOrThrow(story, 42, create, root, (page) => pages.push(page)))
    expect(message).toMatch(/^[abc] leads\n/)
    expect(message).toContain('Seed 42')
    expect(message).toContain('.lab/traces/lab-1-1.3-impossible-seed-42.html')
    expect(message).toContain('npm run trace -- 1.3 --scenario impossible --seed 42')
    expect(pages.map(({ path }) => existsSync(join(root, path)))).toEqual([true])
  })

  it('ends its trace at the failure, with the rule', () => {
    const { trace, error } = playScenario(story, 42, create)
    expect(error).toBeInstanceOf(Error)
    expect(trace.failure).toMatchObject({ event: trace.events.length - 1, rule: 'There is no rule.' })
  })

  it('reports only the missing part if code is not written', () => {
    const missing = new NotImplemented('1.1', 'tickElection', 'Lose patience', 'labs/x.ts')
    const unwritten: CreateCore = () => {
      throw missing
    }
    const before = existsSync(join(root, '.lab/traces/lab-1-1.3-impossible-seed-7.html'))
    expect(messageOf(() => playOrThrow(story, 7, unwritten, root))).toBe(missing.message)
    expect(existsSync(join(root, '.lab/traces/lab-1-1.3-impossible-seed-7.html'))).toBe(before)
  })
})

describe('the cause of a failure', () => {
  const playWith = async (file: string, find: string, replace: string, name: string, seed = 1) => {
    const path = join(repositoryRoot, 'solutions/01-etcd-raft/raft', file)
    const source = readFileSync(path, 'utf8')
    expect(source).toContain(find)
    const core = await loadCore({ replaced: { path, source: source.replace(find, replace) } })
    return playScenario(scenarios.find((each) => each.name === name)!, seed, core).trace.failure
  }

  it('is an entry of an older term that was committed by counting replicas', async () => {
    const failure = await playWith('commit.ts', ' && termAt(leader.log, held) === leader.term', '', 'figure-8')
    expect(failure?.rule).toContain('Leader Completeness')
    expect(failure?.cause?.sentence).toBe(
      'At 230 ms, b committed entry 2 because a, b, c have it. But the entry is of term 2, and b leads term 5.',
    )
  })

  it('is a leader without a majority', async () => {
    const failure = await playWith(
      'election.ts',
      'Math.floor(voters.length / 2) + 1',
      'Math.floor(voters.length / 2)',
      're-election',
    )
    expect(failure?.cause?.sentence).toBe(
      'b became leader of term 3 at 747 ms with 1 of 3 votes (b). That is no majority.',
    )
  })

  it('is a member that voted twice', async () => {
    const failure = await playWith('election.ts', 'raft.votedFor = request.from', '', 'many-elections', 3)
    expect(failure?.cause?.sentence).toBe('In term 1, f voted for e at 123 ms and for g at 128 ms.')
  })
})

describe('scenarios', () => {
  it('have unique names within their step', () => {
    const names = scenarios.map(({ step, name }) => `${step} ${name}`)
    expect(new Set(names).size).toBe(names.length)
  })

  it.each(scenarios.map((scenario) => [`${scenario.step} ${scenario.name}`, scenario] as const))(
    '%s: the same seed gives the same run',
    (_, scenario) => {
      const [once, again] = [0, 1].map(() => JSON.stringify(playScenario(scenario, 1, create).trace))
      expect(once === again).toBe(true)
    },
  )
})
