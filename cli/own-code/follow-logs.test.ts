import { appendFileSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { clusterDirectory, createDirectories } from '#cluster/data/cluster-directory.ts'
import type { ComponentState } from '#cluster/data/cluster-state.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { createLog, logIfBug } from '#kit/contracts/log.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { hashOf } from '#loading/own-texts.ts'
import { followOwnCode } from './follow-logs.ts'
import { createScreen } from './screen.ts'

const QUEUE = 'labs/03-scheduler/src/queue.ts'
const CLAIMS = 'labs/04-controllers/src/claims.ts'
const OWN = placeOf(QUEUE, 'export function backoffMs')
const GIVEN = 'labs/03-scheduler/given/schedule-one.ts:50'

function textOf(file: string): string {
  return readFileSync(join(repositoryRoot, file), 'utf8')
}

function placeOf(file: string, code: string): string {
  return `${file}:${textOf(file).split(code)[0]!.split('\n').length}`
}

function thrownAt(error: Error, ...places: string[]): Error {
  const frames = places.map((place) => `    at work (/home/ada/kit/${place}:7)`)
  return Object.assign(error, { stack: [String(error), ...frames].join('\n') })
}

function loggedPlace(error: Error): string | undefined {
  const lines: string[] = []
  const log = createLog('kube-scheduler', (line) => lines.push(line))
  logIfBug(log, 'pod web', error)
  return lines[0] && /\(at (.*)\)$/m.exec(lines[0])![1]
}

it("logs the learner's innermost line for a mistake, and for an error that they have thrown", () => {
  expect(loggedPlace(thrownAt(new TypeError('x'), GIVEN, OWN))).toBe(OWN)
  expect(loggedPlace(thrownAt(new Error('two\nlines'), OWN, GIVEN))).toBe(OWN)
  expect(loggedPlace(new Error('wrapped', { cause: thrownAt(new RangeError('x'), OWN) }))).toBe(OWN)
})

it('names the given code if the stack has no line that the learner has written', () => {
  expect(loggedPlace(thrownAt(new TypeError('x'), GIVEN))).toBe(GIVEN)
  expect(loggedPlace(thrownAt(new TypeError('x'), 'solutions/03-scheduler/queue.ts:3', OWN, GIVEN))).toBe(GIVEN)
})

it("is quiet about expected errors, and about those that only pass through the learner's code", () => {
  expect(loggedPlace(thrownAt(new StatusError(409, 'Conflict', 'x'), OWN))).toBeUndefined()
  expect(loggedPlace(thrownAt(new Error('no such file'), GIVEN, OWN))).toBeUndefined()
})

function createTerminal(isWatching: boolean) {
  const base = mkdtempSync(join(tmpdir(), 'follow-logs-'))
  onTestFinished(() => rmSync(base, { recursive: true }))
  const directory = clusterDirectory('demo', base)
  createDirectories(directory)
  const components: Record<string, ComponentState> = {}
  const shown: string[] = []
  const clock = { nowMs: 0 }
  const append = (name: string, line: string) => appendFileSync(directory.logFile(name), `${line}\n`)
  const look = followOwnCode(
    directory,
    () => components,
    isWatching,
    createScreen((message) => shown.push(message)),
    () => clock.nowMs,
  )
  return {
    clock,
    logOf: (name: string) => createLog(name, (line) => append(name, line)),
    report: (name: string, text: string) => append(name, `2030-01-01T00:00:00Z trace ${text}`),
    /** @param changed the file that has this hash. The others are as on the disk */
    load(name: string, hash: string, changed = 'labs/03-scheduler/src/cache.ts') {
      const logOffset = statSync(directory.logFile(name), { throwIfNoEntry: false })?.size ?? 0
      const files = { [QUEUE]: hashOf(textOf(QUEUE)), [CLAIMS]: hashOf(textOf(CLAIMS)), [changed]: hash }
      components[name] = { restarts: 0, code: { files, functions: [`${QUEUE}:backoffMs`], logOffset } }
    },
    news(): string {
      look()
      return stripVTControlCharacters(shown.splice(0).join('\n'))
    },
  }
}

it('shows each place once after a load, also if several components log it', () => {
  const { load, logOf, news } = createTerminal(false)
  logOf('etcd-1').error('an earlier run', thrownAt(new TypeError('old'), GIVEN))
  for (const hash of ['first', 'second', 'first']) {
    for (const name of ['etcd-1', 'etcd-2']) load(name, hash)
    for (const name of ['etcd-1', 'etcd-2', 'etcd-1']) logOf(name).warn('will retry', thrownAt(new TypeError('x'), OWN))
    expect(news().split('\n')).toEqual([
      `Your code has thrown an error at ${OWN}`,
      '    etcd-1 will retry',
      expect.stringContaining('npm run cluster -- logs etcd-1 --name demo'),
    ])
  }
})

it("shows the learner's calls and output only under --watch, and never our own log or functions", () => {
  const said = [true, false].map((isWatching) => {
    const { load, logOf, report, news } = createTerminal(isWatching)
    load('kube-scheduler', 'a')
    logOf('kube-scheduler').info('our log\nhas two lines')
    for (const symbol of ['backoffMs', 'SchedulingQueue.constructor', 'SchedulingQueue.add']) {
      report('kube-scheduler', `called labs/03-scheduler/src/queue.ts:${symbol}`)
    }
    report('kube-scheduler', 'printed hello')
    return news()
  })
  expect(said).toEqual([
    'kube-scheduler has called your backoffMs and SchedulingQueue.add.\nkube-scheduler | hello',
    '',
  ])
})

it('limits the rate of output, says so, and goes on later', () => {
  const { load, report, news, clock } = createTerminal(true)
  load('kube-scheduler', 'a')
  for (let line = 1; line <= 100; line++) report('kube-scheduler', `printed ${line}`)
  expect(news()).toMatch(/\| 30\n.*lines are left out.*$/)
  clock.nowMs += 3_000
  report('kube-scheduler', 'printed later')
  expect(news()).toBe('kube-scheduler | later')
})

it("calls neither a given function nor a line of an earlier version 'your code'", () => {
  const { load, logOf, news } = createTerminal(false)
  const given = placeOf(CLAIMS, 'claims.adopt.map')
  load('kube-scheduler', 'earlier', QUEUE)
  logOf('kube-scheduler').error('a', thrownAt(new TypeError('x'), given))
  expect(news()).toContain(`The given code has failed at ${given}`)
  logOf('kube-scheduler').error('b', thrownAt(new TypeError('x'), OWN))
  expect(news()).toContain(`An error was thrown at ${OWN}, in an earlier version`)
})

it("shows a refusal in the refuser's words, once for all nodes", () => {
  const { load, report, news } = createTerminal(false)
  for (const name of ['kube-proxy-node-1', 'kube-proxy-node-2']) {
    load(name, 'a')
    report(name, 'refused-by-kernel Need TCP')
  }
  expect(news()).toMatch(/^The kernel has refused rules of kube-proxy-node-1.*\n {4}Need TCP\n.*$/)
})

it('names few first calls, and after a save only those in the saved file', () => {
  const { load, report, news } = createTerminal(true)
  const call = () => {
    for (const method of ['add', 'pop', 'retryLater', 'moveAll']) {
      report('kube-scheduler', `called ${QUEUE}:SchedulingQueue.${method}`)
    }
    report('kube-scheduler', `called ${CLAIMS}:claim`)
    return news()
  }
  load('kube-scheduler', 'a', CLAIMS)
  expect(call()).toMatch(/your SchedulingQueue.add, SchedulingQueue.pop and 3 more of your functions\.$/)
  load('kube-scheduler', 'b', CLAIMS)
  expect(call()).toBe('kube-scheduler has called your claim.')
})

it('prints a long message whole, and then only counts it, less and less often', () => {
  const { load, report, news, clock } = createTerminal(true)
  const print = () => {
    report('kube-scheduler', 'printed {')
    for (let line = 1; line <= 50; line++) report('kube-scheduler', `continued ${line}`)
    return news()
  }
  load('kube-scheduler', 'a')
  expect(print().split('\n')).toHaveLength(51)
  const later: string[] = []
  for (; clock.nowMs < 30_000; clock.nowMs += 1_000) later.push(print())
  expect(later.filter(Boolean)).toEqual(
    ['1 more time', '3 more times', '6 more times', '12 more times'].map((times) => `kube-scheduler | { … (${times})`),
  )
})

it('repeats an error that changing output has pushed off the screen', () => {
  const { load, logOf, report, news } = createTerminal(true)
  load('kube-scheduler', 'a')
  logOf('kube-scheduler').warn('will retry', thrownAt(new TypeError('x'), OWN))
  const error = news()
  report('kube-scheduler', 'printed one line')
  expect(news()).toBe('kube-scheduler | one line')
  for (let line = 1; line <= 20; line++) report('kube-scheduler', `printed ${line}`)
  expect(news().split('| 20\n')[1]).toBe(`Repeated from above:\n${error}`)
})
