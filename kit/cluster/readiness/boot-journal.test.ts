import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { clusterDirectory } from '../data/cluster-directory.ts'
import { BootJournal } from './boot-journal.ts'

let journal: BootJournal
beforeEach(() => {
  vi.useFakeTimers()
  journal = new BootJournal(clusterDirectory('demo', '/nowhere'))
  journal.begin(['etcd-1', 'etcd-2'].map((name) => ({ name, program: 'etcd', args: [] })))
})
afterEach(() => void vi.useRealTimers())

function exitAndWait(component: string, times: number, pauseMs = 100, runMs = 500): void {
  for (let exit = 0; exit < times; exit++) {
    journal.noteExit(component, 'exited with code 1', pauseMs)
    vi.advanceTimersByTime(pauseMs + runMs)
  }
}

it('does not name a component that has recovered from its first exits', () => {
  exitAndWait('etcd-1', 3)
  const readyMs = Date.now()
  expect(journal.isUndecided(readyMs)).toBe(true)
  vi.advanceTimersByTime(10_000)
  expect(journal.isUndecided(readyMs)).toBe(false)
  expect(journal.exiting().size).toBe(0)
})

it('names a component that exits again, even if a slow machine needs long to start it', () => {
  exitAndWait('etcd-1', 1, 5_000, 8_000)
  const readyMs = Date.now()
  exitAndWait('etcd-1', 1, 5_000, 8_000)
  expect(journal.isUndecided(readyMs)).toBe(false)
  expect([...journal.exiting().keys()]).toEqual(['etcd-1'])
})

it('gives up on a program only if all of its processes keep exiting', () => {
  exitAndWait('etcd-1', 5)
  expect(journal.hasGivenUp('etcd')).toBe(false)
  exitAndWait('etcd-2', 5)
  expect(journal.hasGivenUp('etcd')).toBe(true)
  expect(journal.hasGivenUp('kubelet')).toBe(false)
})

it("gives up sooner after the learner's lab 1 or 2 has run on the data, and names the way back", () => {
  vi.advanceTimersByTime(100_000)
  expect(journal.isHopeless()).toBe(false)
  journal.wayBack = { labs: [2], inVolume: false, isLatestRun: true }
  vi.advanceTimersByTime(1_000)
  expect(journal.isHopeless()).toBe(true)
  expect(journal.diagnose().remedy).toContain('npm run cluster -- down --delete-data --name demo')
})
