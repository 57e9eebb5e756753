import { expect, it, vi } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import type { Verdict } from './loaded-lab.ts'
import { createRunawayGuard } from './runaway.ts'
import { createScreen } from './screen.ts'

const GROWING = [10, 50, 90, 130, 170]

function guarded(first: Verdict) {
  const said: string[] = []
  let code = { verdict: first }
  let isStopped = false
  const stopUntilNextSave = () => {
    const wasRunning = !isStopped
    isStopped = true
    return wasRunning
  }
  const test = vi.fn(() => {
    code.verdict = 'testing'
  })
  const guard = createRunawayGuard(
    { loaded: () => code, test, stopUntilNextSave },
    createScreen((text) => said.push(text)),
  )
  const pods = (length: number, metadata = {}): Pod[] => Array.from({ length }, () => ({ metadata }))
  const count = (staying: number, terminating = 0) =>
    guard([...pods(staying), ...pods(terminating, { deletionTimestamp: '2025-01-01T00:00:00Z' })])
  return {
    said,
    test,
    /** The tests of the loaded code end. */
    judge(verdict: Verdict) {
      code.verdict = verdict
    },
    count,
    /** Whether the controllers are stopped after these numbers of pods. */
    isStoppedAfter(counts: readonly number[]) {
      for (const each of counts) count(each)
      return isStopped
    },
    save(verdict: Verdict) {
      code = { verdict }
      isStopped = false
    },
  }
}

it('stops wrong code whose pods keep growing beyond 100, and says so once', () => {
  const cluster = guarded('wrong')
  expect(cluster.isStoppedAfter([10, 40, 70, 100])).toBe(false)
  expect(cluster.isStoppedAfter([101])).toBe(true)
  cluster.isStoppedAfter([105])
  expect(cluster.said).toEqual([expect.stringMatching(/is stopped until your next save.*101 pods.*npm run lab 4/s)])
})

it('never stops code that passes', () => {
  expect(guarded('right').isStoppedAfter([...GROWING, 500, 1_000])).toBe(false)
})

it.each([
  ['stay', [150, 150, 150, 150, 150]],
  ['have jumped once', [10, 150, 150, 150, 150]],
  ['are cleaned up', [170, 150, 130, 110, 105]],
  ['rise a little before they are cleaned up', [170, 171, 173, 176, 140, 142, 110]],
])('does not stop a repair with another mistake while the pods %s', (_, counts) => {
  const cluster = guarded('wrong')
  cluster.isStoppedAfter(GROWING)
  cluster.save('wrong')
  expect(cluster.isStoppedAfter(counts)).toBe(false)
})

it('does not stop a repair that replaces pods, whose old ones take time to end', () => {
  const cluster = guarded('wrong')
  for (const terminating of [0, 20, 40, 60, 80]) cluster.count(150, terminating)
  expect(cluster.said).toEqual([])
})

it('stops the next save, too, if the pods grow again', () => {
  const cluster = guarded('wrong')
  cluster.isStoppedAfter(GROWING)
  cluster.save('wrong')
  expect(cluster.isStoppedAfter([170, 180, 175, 190, 200])).toBe(true)
})

it('starts the tests only when it matters, and stops code that cannot be tested', () => {
  const cluster = guarded('untested')
  cluster.isStoppedAfter([10, 40, 70, 100])
  expect(cluster.test).not.toHaveBeenCalled()
  expect(cluster.isStoppedAfter([110, 120, 130])).toBe(false)
  expect(cluster.test).toHaveBeenCalledOnce()
  cluster.judge('untestable')
  expect(cluster.isStoppedAfter([140])).toBe(true)
  expect(cluster.said).toEqual([expect.stringContaining('cannot be tested at the moment')])
})
