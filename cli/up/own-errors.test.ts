import { appendFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { StatusError } from '#kit/api/status-error.ts'
import { createLog, logIfBug } from '#kit/contracts/log.ts'
import { followOwnErrors } from './own-errors.ts'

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

it('shows each place of this run once, also if several components log it', () => {
  const logs = mkdtempSync(join(tmpdir(), 'own-errors-'))
  onTestFinished(() => rmSync(logs, { recursive: true }))
  const logOf = (name: string) => createLog(name, (line) => appendFileSync(join(logs, `${name}.log`), `${line}\n`))
  logOf('etcd-1').error('an earlier run', thrownAt(new TypeError('old'), GIVEN))
  const shown: string[] = []
  const look = followOwnErrors({ logs, name: 'demo' }, (message) => shown.push(message))

  for (const name of ['etcd-1', 'etcd-2', 'etcd-1']) {
    logOf(name).warn('will retry', thrownAt(new TypeError('x'), OWN))
    look()
  }

  expect(shown).toHaveLength(1)
  expect(shown[0]).toContain(`Your code has thrown an error at ${OWN}`)
  expect(shown[0]).toContain('npm run cluster -- logs etcd-1 --name demo')
})
