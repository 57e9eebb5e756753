import { expect, it, vi } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import type { Verdict } from './loaded-lab.ts'
import { createRunawayGuard } from './runaway.ts'
import { createScreen } from './screen.ts'

const GROWING = [10, 50, 90, 130, 170]

function guarded(first: Verdict) {
  const said: string[] = []
  let verdict = first
  let saves = 0
  let isStopped = false
  const setStopped = (wanted: boolean) => () => {
    const changes = isStopped !== wanted
    isStopped = wanted
    return changes
  }
  const test = vi.fn(() => {
    verdict = 'testing'
  })
  const guard = createRunawayGuard(
    { verdict: () => verdict, saves: () => saves, testLoaded: test },
    { pause: setStopped(true), resume: setStopped(false), isPaused: () => isStopped },
    createScreen((text) => said.push(text)),
  )
  const pods = (length: number, metadata = {}): Pod[] => Array.from({ length }, () => ({ metadata }))
  const count = (staying: number, terminating = 0) =>
    guard([...pods(staying), ...pods(terminating, { deletionTimestamp: '2025-01-01T00:00:00Z' })])
  return {
    said,
    test,
    /** The tests of the loaded code end. */
    judge(result: Verdict) {
      verdict = result
    },
    count,
    /** Whether the controllers are stopped after these numbers of pods. */
    isStoppedAfter(counts: readonly number[]) {
      for (const each of counts) count(each)
      return isStopped
    },
    /** The new code is loaded, and its tests begin. */
    save() {
      saves++
      verdict = 'testing'
    },
    startByHand: setStopped(false),
  }
}

it('stops wrong code whose pods keep growing beyond 100, and says so once', () => {
  const cluster = guarded('wrong')
  expect(cluster.isStoppedAfter([10, 40, 70, 100])).toBe(false)
  expect(cluster.isStoppedAfter([101])).toBe(true)
  cluster.isStoppedAfter([105])
  expect(cluster.said).toEqual([
    expect.stringMatching(/is stopped until your code.*101 pods.*fails its tests.*npm run lab 4/s),
  ])
})

it('stops wrong code that finds many pods at its start, and adds more', () => {
  expect(guarded('wrong').isStoppedAfter([170, 180, 175, 190, 200])).toBe(true)
})

it('never stops code that passes', () => {
  expect(guarded('right').isStoppedAfter([...GROWING, 500, 1_000])).toBe(false)
})

it.each([
  ['stay', [150, 150, 150, 150, 150]],
  ['have jumped once', [10, 150, 150, 150, 150]],
  ['are cleaned up', [170, 150, 130, 110, 105]],
  ['rise a little before they are cleaned up', [170, 171, 173, 176, 140, 142, 110]],
])('does not stop code with another mistake while the pods %s', (_, counts) => {
  expect(guarded('wrong').isStoppedAfter(counts)).toBe(false)
})

it('does not stop a repair that replaces pods, whose old ones take time to end', () => {
  const cluster = guarded('wrong')
  for (const terminating of [0, 20, 40, 60, 80]) cluster.count(150, terminating)
  expect(cluster.said).toEqual([])
})

it('keeps the controllers stopped across saves, says why after each, and starts them once the tests pass', () => {
  const cluster = guarded('wrong')
  cluster.isStoppedAfter(GROWING)
  for (const verdict of ['wrong', 'untestable', 'untested'] as const) {
    cluster.save()
    expect(cluster.isStoppedAfter([170])).toBe(true)
    cluster.judge(verdict)
    expect(cluster.isStoppedAfter([170, 170])).toBe(true)
  }
  expect(cluster.test).toHaveBeenCalledOnce()
  cluster.judge('right')
  expect(cluster.isStoppedAfter([170, 170])).toBe(false)
  const sentences = ['fails its tests', 'fails its tests', 'could not be tested', 'runs again']
  expect(cluster.said).toEqual(sentences.map((sentence) => expect.stringContaining(sentence)))
})

it('stops growth under saves that come so often that no test ends, and does not say that the code fails', () => {
  const cluster = guarded('testing')
  const isStoppedAfterSave = (count: number) => {
    cluster.save()
    return cluster.isStoppedAfter([count])
  }
  expect(GROWING.map(isStoppedAfterSave)).toEqual([false, false, false, false, true])
  expect(cluster.said).toEqual([expect.stringContaining('could not be tested')])
})

it('does not hold against a later mistake that the pods have grown under right code', () => {
  const cluster = guarded('right')
  cluster.isStoppedAfter(GROWING)
  cluster.save()
  cluster.judge('wrong')
  expect(cluster.isStoppedAfter([170, 171])).toBe(false)
})

it('stops controllers again that the learner has started', () => {
  const cluster = guarded('wrong')
  cluster.isStoppedAfter(GROWING)
  cluster.startByHand()
  expect(cluster.isStoppedAfter([170])).toBe(false)
  expect(cluster.isStoppedAfter([180])).toBe(true)
})

it('starts the tests only when it matters, and stops code that cannot be tested', () => {
  const cluster = guarded('untested')
  cluster.isStoppedAfter([10, 40, 70, 100])
  expect(cluster.test).not.toHaveBeenCalled()
  expect(cluster.isStoppedAfter([110, 120, 130])).toBe(false)
  expect(cluster.test).toHaveBeenCalledOnce()
  cluster.judge('untestable')
  expect(cluster.isStoppedAfter([140])).toBe(true)
  expect(cluster.said).toEqual([expect.stringContaining('could not be tested')])
})
