import { appendFileSync, mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { clusterDirectory, createDirectories } from '#cluster/data/cluster-directory.ts'
import type { ComponentState } from '#cluster/data/cluster-state.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { createLog, logIfBug } from '#kit/contracts/log.ts'
import { followOwnCode } from './follow-logs.ts'

const OWN = 'labs/03-scheduler/src/queue.ts:12'
const GIVEN = 'labs/03-scheduler/given/schedule-one.ts:50'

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
    (message) => shown.push(message),
    () => clock.nowMs,
  )
  return {
    clock,
    logOf: (name: string) => createLog(name, (line) => append(name, line)),
    report: (name: string, text: string) => append(name, `2030-01-01T00:00:00Z trace ${text}`),
    load(name: string, hash: string) {
      const logOffset = statSync(directory.logFile(name), { throwIfNoEntry: false })?.size ?? 0
      components[name] = { restarts: 0, code: { files: { 'queue.ts': hash }, functions: [], logOffset } }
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
