import { expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import type { LoadedLab } from './loaded-lab.ts'
import { createRunawayGuard } from './runaway.ts'
import { createScreen } from './screen.ts'

const WRONG = (): LoadedLab => ({ hasMistake: async () => true })
const RIGHT = (): LoadedLab => ({ hasMistake: async () => false })
const GROWING = [10, 50, 90, 130, 170]

function guarded(first: LoadedLab) {
  const said: string[] = []
  let code = first
  let isStopped = false
  const stopUntilNextLoad = () => {
    const wasRunning = !isStopped
    isStopped = true
    return wasRunning
  }
  const guard = createRunawayGuard(
    { loaded: () => code, stopUntilNextLoad },
    createScreen((text) => said.push(text)),
  )
  const pods = (length: number, metadata = {}): Pod[] => Array.from({ length }, () => ({ metadata }))
  const count = (staying: number, terminating = 0) =>
    guard([...pods(staying), ...pods(terminating, { deletionTimestamp: '2025-01-01T00:00:00Z' })])
  return {
    said,
    count,
    /** Resolves with whether the controllers are stopped after these numbers of pods. */
    async isStoppedAfter(counts: readonly number[]) {
      for (const each of counts) await count(each)
      return isStopped
    },
    save(next: LoadedLab) {
      code = next
      isStopped = false
    },
  }
}

it('stops wrong code whose pods keep growing beyond 100, and says so once', async () => {
  const cluster = guarded(WRONG())
  expect(await cluster.isStoppedAfter([10, 40, 70, 100])).toBe(false)
  expect(await cluster.isStoppedAfter([101])).toBe(true)
  await cluster.isStoppedAfter([105])
  expect(cluster.said).toEqual([expect.stringMatching(/is stopped until your next save.*101 pods.*npm run lab 4/s)])
})

it('never stops code that passes', async () => {
  expect(await guarded(RIGHT()).isStoppedAfter([...GROWING, 500, 1_000])).toBe(false)
})

it.each([
  ['stay', [150, 150, 150, 150, 150]],
  ['have jumped once', [10, 150, 150, 150, 150]],
  ['are cleaned up', [170, 150, 130, 110, 105]],
  ['rise a little before they are cleaned up', [170, 171, 173, 176, 140, 142, 110]],
])('does not stop a repair with another mistake while the pods %s', async (_, counts) => {
  const cluster = guarded(WRONG())
  await cluster.isStoppedAfter(GROWING)
  cluster.save(WRONG())
  expect(await cluster.isStoppedAfter(counts)).toBe(false)
})

it('does not stop a repair that replaces pods, whose old ones take time to end', async () => {
  const cluster = guarded(WRONG())
  for (const terminating of [0, 20, 40, 60, 80]) await cluster.count(150, terminating)
  expect(cluster.said).toEqual([])
})

it('stops the next save, too, if the pods grow again', async () => {
  const cluster = guarded(WRONG())
  await cluster.isStoppedAfter(GROWING)
  cluster.save(WRONG())
  expect(await cluster.isStoppedAfter([170, 180, 175, 190, 200])).toBe(true)
})

it('does not stop a repair because of tests that end after its save', async () => {
  let answer = (_: boolean) => {}
  const cluster = guarded({ hasMistake: () => new Promise((resolve) => (answer = resolve)) })
  await cluster.isStoppedAfter([10, 50, 90])
  const counting = cluster.count(130)
  cluster.save(RIGHT())
  answer(true)
  await counting
  expect(cluster.said).toEqual([])
})
