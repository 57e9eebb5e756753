/** What a whole Raft is handed, and what the report says when it breaks a rule. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Message } from '#etcd/given/whole-raft/messages.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { withUnhandledRejections } from '#simulation/unhandled-rejections.ts'
import { clusterAt } from '../raft/cluster-at.ts'
import { loadWholeRaft } from './load-raft.ts'
import { explainFailedPromise, playWholeRaft } from './play.ts'
import { wholeRaftScenarios } from './scenarios.ts'

const OUR_RAFT = join(repositoryRoot, 'solutions/01-etcd-raft/whole-raft.ts')
const STORED = { term: 0, votedFor: null, snapshot: { index: 0, term: 0 }, entries: [] }
const SETTINGS = {
  id: 'a',
  members: ['a', 'b', 'c'],
  heartbeatTicks: 1,
  electionTicks: 10,
  maxEntries: 1,
  seed: 1,
  stored: STORED,
}

function ourRaftWith(find: string, replace: string) {
  const source = readFileSync(OUR_RAFT, 'utf8')
  expect(source).toContain(find)
  return loadWholeRaft({ replaced: { path: OUR_RAFT, source: source.replace(find, replace) } })
}

const scenario = (name: string) => wholeRaftScenarios.find((each) => each.name === name)!

it('hands a Raft only the declared fields of a message that a cluster has decoded', async () => {
  const start = await ourRaftWith("if (message.type === 'AppendRequest')", "if ('entries' in message)")
  const request = { type: 'VoteRequest', from: 'b', to: 'a', term: 1, lastLogIndex: 0, lastLogTerm: 0 }
  const message = { ...request, entries: [], granted: false } as Message
  const { calls } = start(SETTINGS).handle({ kind: 'receive', message })
  expect(calls.at(-1)).toMatchObject({ kind: 'send', message: { type: 'VoteResponse', granted: true } })
})

it('refuses a call of the host between inputs', async () => {
  const start = await ourRaftWith('return new Raft(host)', 'return new Raft((shared ??= host))\n}\nlet shared\n{')
  expect(String(playWholeRaft(scenario('first-election'), 1, start).error)).toContain(
    'keep no state outside `createRaft`',
  )
})

it('names the stage and the cause if a promise calls the host', async () => {
  const call = 'this.#host.saveTerm(term, votedFor)'
  const start = await ourRaftWith(call, `Promise.resolve().then(() => ${call})`)
  const story = scenario('first-election')
  const reasons: unknown[] = []
  await withUnhandledRejections(
    async () => void playWholeRaft(story, 1, start),
    (reason) => reasons.push(reason),
  )
  const { message } = explainFailedPromise(story, reasons[0])
  expect(message).toMatch(/^Stage 1 of 5, elections: A promise has failed\..* without promises/)
})

it('ends the report and the trace with the input that broke the rule, and with what the member did', async () => {
  const start = await ourRaftWith('this.#host.saveTerm(term, votedFor)', 'this.#host.saveTerm(term, null)')
  const { error, trace } = playWholeRaft(scenario('power-failure'), 1, start)
  const [sentence, events] = (error as Error).message.split('\n\n') as [string, string]
  const [, id] = /^Stage 3 of 5, crashes and restarts: (\w) votes for \1 in term 1/.exec(sentence)!
  expect(events).toMatch(/gets a tick\n +→ saveTerm\(1, null\)\n +→ send VoteRequest to .*\n +→ status: candidate.*$/)
  expect(trace.events.slice(trace.failure!.event - 1)).toMatchObject([
    { kind: 'state', member: id, status: { role: 'candidate', term: 1 } },
    { kind: 'ask', member: id, what: expect.stringContaining('gets a tick → saveTerm(1, null)') },
  ])
})

/** The first failure in the order of the step's tests, and the members at its event. */
async function firstFailureWith(find: string, replace: string) {
  const start = await ourRaftWith(find, replace)
  const runs = wholeRaftScenarios.values().map((each) => playWholeRaft(each, 1, start).trace)
  const trace = runs.find(({ failure }) => failure)!
  return { message: trace.failure!.message, members: clusterAt(trace, trace.failure!.event) }
}

it('has a trace with the votes that its failure names, although the first stage saves none', async () => {
  const { message, members } = await firstFailureWith('const isFree = ', 'const isFree = true || ')
  const [, voter, term, votedFor] = /(\w) has voted for \w in term (\d+), and now votes for (\w)/.exec(message)!
  const voteOf = (member?: string) => members.find(({ id }) => id === member)?.vote
  expect(voteOf(voter)).toEqual({ term: Number(term), votedFor })
  expect(voteOf(votedFor)).toEqual({ term: Number(term), votedFor })
})

it('shows what a member was started with if `createRaft` throws at the first start', async () => {
  const start = await ourRaftWith('this.#term = term', 'this.#term = entries.at(-1).term')
  const { error, trace } = playWholeRaft(scenario('first-election'), 1, start)
  const [sentence, events] = (error as Error).message.split('\n\n')
  expect(sentence).toMatch(/^Stage 1 of 5, elections: Cannot read properties of undefined/)
  expect(events).toMatch(/a starts with term 0, votedFor null, snapshot 0@0, entries \[\]$/)
  expect(trace.events[trace.failure!.event]).toMatchObject({ member: 'a', what: expect.stringContaining('starts') })
})

it('shows the crash and the saved state if `createRaft` throws at a restart', async () => {
  const start = await ourRaftWith('this.#log = [...entries]', 'this.#log = term > 0 ? entries.reverse() : []')
  const { error } = playWholeRaft(scenario('power-failure'), 1, start)
  const [sentence, events] = (error as Error).message.split('\n\n')
  expect(sentence).toMatch(/^Stage 3 of 5, crashes and restarts: Cannot assign to read only property/)
  expect(events).toMatch(/^The last events of a .* a gets .* a crashes.* a starts with term 1, .* entries \[1@1 .*\]$/s)
})

it('shows the number that has misled a leader', async () => {
  const start = await ourRaftWith('isCurrent ? request.readRound : 0', 'request.readRound')
  const { error } = playWholeRaft(scenario('proof-from-earlier-term'), 1, start)
  expect(String(error)).toMatch(/accepted false, .*conflict \d+@0, readRound 63\n +→ confirmRead/)
})

it('marks an input that it shows only at its last time', async () => {
  const start = await ourRaftWith('heard < this.#majority', 'heard < 2')
  const { error } = playWholeRaft(scenario('deaf-leader'), 1, start)
  expect(String(error)).toMatch(/gets a tick \(repeated\)\n +→ send AppendRequest/)
})

it.each([
  ['waits until its timeout is exceeded', 'this.#ticksToElection <= 0', 'this.#ticksToElection < 0'],
  ['does not round its timeout', 'Math.floor(random() * electionTicks)', 'random() * electionTicks'],
])('accepts a Raft that %s', async (_, find, replace) => {
  const start = await ourRaftWith(find, replace)
  expect(playWholeRaft(scenario('many-timeouts'), 1, start).error).toBeUndefined()
})

it('accepts a leader that steps down only when four times `electionTicks` are exceeded', async () => {
  const start = await ourRaftWith('<= this.#host.electionTicks', '<= 4 * this.#host.electionTicks')
  expect(playWholeRaft(scenario('last-answer'), 1, start).error).toBeUndefined()
})

it('repeats a run of a Raft that uses Math.random', async () => {
  const start = await ourRaftWith('random() * electionTicks', 'Math.random() * electionTicks')
  const play = () => playWholeRaft(scenario('leader-cut-off'), 1, start)
  expect(play().error).toBeUndefined()
  expect(play().trace).toEqual(play().trace)
})
