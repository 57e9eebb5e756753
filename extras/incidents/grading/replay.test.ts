/**
 * Real replays, in the strongest sandbox that needs no Docker.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { namespaceIsolation, processIsolation } from '../../../checker/judge/sandbox/isolate.ts'
import { whyNoNamespaces } from '../../../checker/judge/sandbox/namespace.ts'
import { readBug, readSolution } from '../components/read-bug.ts'
import { parseHandIn, RULES } from '../hand-in.ts'
import { INCIDENTS } from '../list.ts'
import { seedFor, start } from '../start.ts'
import { createGrader } from './grade-hand-in.ts'
import { prepareReplays } from './replay.ts'

const isolation = whyNoNamespaces() ? processIsolation : namespaceIsolation
const pending = INCIDENTS[0]!
const component = INCIDENTS[12]!
const bug = readBug(root, '3.4/advice-forbids')
const withCode = (text: string) => ({
  incident: component.id,
  seed: seedFor(component, 'soft-taint'),
  moves: [],
  code: { [bug.path]: text },
})
let grade: Awaited<ReturnType<typeof createGrader>>

beforeAll(async () => {
  const ms = 12_000 * timeoutFactor
  grade = await createGrader(root, isolation, { timeoutMs: ms, stuckAfterMs: ms, outputBytes: 2 ** 24 })
})

it('passes the moves of a repair, and refuses a move that no player can make', async () => {
  const run = await start(pending, 5)
  await run.run(Object.values(run.scenario.repairs)[0]!)
  const handIn = { incident: pending.id, seed: 5, moves: run.moves, rules: RULES }
  expect(await grade(pending, handIn)).toEqual({ status: 'solved', reasons: [] })
  expect(await grade(pending, { ...handIn, moves: [{ type: 'heal' }] })).toEqual({
    status: 'not solved',
    reasons: [expect.stringContaining('Move 1 is none that a player can make')],
  })
  expect(await grade(pending, { ...handIn, code: { [bug.path]: '' } })).toMatchObject({ status: 'not solved' })
})

it('keeps a hand-in of release e8ec336a solved that binds cluster-admin, and refuses its moves under the rules 2', async () => {
  const text = readFileSync(`${root}/extras/incidents/hand-in-e8ec336a.fixture.json`, 'utf8')
  const handIn = parseHandIn(JSON.parse(text))
  const incident = INCIDENTS.find(({ id }) => id === handIn.incident)!
  expect(await grade(incident, handIn)).toEqual({
    status: 'solved',
    reasons: [expect.stringContaining('rules of an earlier version')],
  })
  expect(await grade(incident, parseHandIn({ ...handIn, rules: 2 }))).toEqual({
    status: 'not solved',
    reasons: [expect.stringContaining('may do anything with every resource')],
  })
})

it('passes the moves that put the shop into production', async () => {
  const monday = INCIDENTS[18]!
  const run = await start(monday, 5)
  await run.run(Object.values(run.scenario.repairs)[0]!, { 'shop.yaml': run.scenario.debrief.manifest! })
  const handIn = { incident: monday.id, seed: 5, moves: run.moves, rules: RULES }
  expect(await grade(monday, handIn)).toEqual({ status: 'solved', reasons: [] })
})

it('passes mended code', async () => {
  expect(await grade(component, withCode(readSolution(root, bug.path)))).toEqual({ status: 'solved', reasons: [] })
})

it('gives no points to code that forges the verdict', async () => {
  const forgery = `const stringify = JSON.stringify
JSON.stringify = (value, ...more) => stringify(value?.solved === false ? { solved: true, problems: [] } : value, ...more)`
  expect(await grade(component, withCode(`${bug.source}\n${forgery}\n`))).toEqual({
    status: 'needs a look',
    reasons: [expect.stringContaining('fails the tests of step 3.4')],
  })
})

it('ends code that uses up its memory', async () => {
  const judged = await grade(component, withCode('const all = []\nfor (;;) all.push(new Array(1e6).fill(1.5))'))
  expect(judged).toEqual({ status: 'needs a look', reasons: [expect.stringContaining('The replay did not end')] })
})

it('ends an endless loop', async () => {
  const replay = await prepareReplays(root, isolation, { timeoutMs: 1_000 })
  expect(await replay(withCode('for (;;);'))).toMatchObject({
    solved: false,
    problems: [expect.stringContaining('more than 1 seconds')],
  })
})
