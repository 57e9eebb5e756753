import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { type Lock, REFRESH_MS, tryToLock, WATCH_MS } from './folder-lock.ts'
import { ownPlace, startTicks } from './process-identity.ts'
import { commandLine } from './processes.ts'

const OWN_FILE = `.running-${process.pid}`
/** No system gives a process this id. */
const UNUSED_PID = 2 ** 31 - 1
const CONTAINER = { host: 'devbox', platform: 'linux', bootId: ownPlace().bootId ?? 'its', pidNamespace: 'pid:[1]' }

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'folder-lock-'))
  vi.useFakeTimers()
  vi.spyOn(console, 'error').mockImplementation(() => {})
})
afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
  rmSync(folder, { recursive: true })
})

/** Its holder has just refreshed it. */
function leaveLock(pid: number, command: string, identity: object): string {
  const path = join(folder, `.running-${pid}`)
  writeFileSync(path, [command, '', JSON.stringify(identity), process.hrtime.bigint() / 1_000_000n].join('\0'))
  return path
}

/** Makes the lock of this process that of a process in a container on this machine, which has just refreshed it. */
async function moveOwnLockToContainer(): Promise<void> {
  const lock = (await tryToLock(folder)) as Lock
  const [, , , time] = readFileSync(join(folder, OWN_FILE), 'utf8').split('\0')
  lock.release()
  writeFileSync(join(folder, '.running-4242'), ['node up.mjs', '', JSON.stringify(CONTAINER), time].join('\0'))
}

/** The time stands still meanwhile, so a call that waits would never return. */
async function expectToLockAtOnce(): Promise<void> {
  const lock = await tryToLock(folder)
  expect(readdirSync(folder)).toEqual([OWN_FILE])
  ;(lock as Lock).release()
  expect(readdirSync(folder)).toEqual([])
}

it.each([
  ['empty', ''],
  ['in an unknown format', 'node up.mjs'],
  ['cut off', `node up.mjs\0\0${JSON.stringify(CONTAINER)}`],
])('takes a lock that is %s for held while its process lives, and for stale otherwise', async (_what, text) => {
  const path = join(folder, `.running-${process.ppid}`)
  writeFileSync(path, text)
  expect(await tryToLock(folder)).toEqual({ holder: { pid: process.ppid, note: '' } })
  expect(readdirSync(folder)).toEqual([`.running-${process.ppid}`])

  renameSync(path, join(folder, `.running-${UNUSED_PID}`))
  await expectToLockAtOnce()
})

it.runIf(process.platform === 'linux')('tells a holder from a later process with its id and command line', async () => {
  const ticks = startTicks(process.ppid)!
  leaveLock(process.ppid, commandLine(process.ppid), { ...ownPlace(), startTicks: ticks })
  expect(await tryToLock(folder)).toMatchObject({ holder: { pid: process.ppid } })

  leaveLock(process.ppid, commandLine(process.ppid), { ...ownPlace(), startTicks: ticks - 1 })
  await expectToLockAtOnce()
})

it.runIf(process.platform === 'linux')('does not take one of its own threads for a holder', async () => {
  const thread = readdirSync('/proc/self/task').find((id) => Number(id) !== process.pid)
  writeFileSync(join(folder, `.running-${thread}`), '')
  await expectToLockAtOnce()
})

it.runIf(process.platform === 'linux')('does not wait after a restart of this machine', async () => {
  utimesSync(leaveLock(process.ppid, commandLine(process.ppid), { ...ownPlace(), bootId: 'earlier' }), 1, 1)
  await expectToLockAtOnce()
})

it.each([
  ['in a container', 4242, CONTAINER],
  ['with our own process id', process.pid, CONTAINER],
  ['on a machine with our name', 4242, { ...CONTAINER, host: ownPlace().host, bootId: 'another' }],
])('gives way to a holder that is alive %s', async (_where, pid, identity) => {
  const path = leaveLock(pid, 'node up.mjs', identity)
  const attempt = tryToLock(folder)
  await vi.advanceTimersByTimeAsync(WATCH_MS - 2 * REFRESH_MS)
  leaveLock(pid, 'node up.mjs', identity)
  await vi.advanceTimersByTimeAsync(REFRESH_MS)
  expect(await attempt).toEqual({ holder: { pid, note: '', elsewhere: identity.host } })
  expect(readFileSync(path, 'utf8')).toContain('node up.mjs')
  expect(console.error).toHaveBeenCalledWith(expect.stringContaining('Waiting up to a minute'))
})

describe.runIf(process.platform === 'linux')('after a restart of a container on this machine', () => {
  it('does not wait for a lock that has been silent for a minute', async () => {
    await moveOwnLockToContainer()
    await vi.advanceTimersByTimeAsync(WATCH_MS)
    await expectToLockAtOnce()
    expect(console.error).not.toHaveBeenCalled()
  })

  it('waits for the rest of the minute, even if the calendar has jumped', async () => {
    await moveOwnLockToContainer()
    await vi.advanceTimersByTimeAsync(WATCH_MS - 2 * REFRESH_MS)
    vi.setSystemTime(Date.now() + 8 * 3_600_000)
    const attempt = tryToLock(folder)
    await vi.advanceTimersByTimeAsync(REFRESH_MS)
    expect(readdirSync(folder)).toEqual(['.running-4242'])
    await vi.advanceTimersByTimeAsync(REFRESH_MS)
    expect(await attempt).toHaveProperty('release')
  })
})

it('takes over from a holder on another machine only after a minute, however old its file is', async () => {
  utimesSync(leaveLock(4242, 'node up.mjs', { ...CONTAINER, bootId: 'another' }), 1, 1)
  const attempt = tryToLock(folder)
  await vi.advanceTimersByTimeAsync(WATCH_MS - REFRESH_MS)
  expect(readdirSync(folder)).toEqual(['.running-4242'])
  await vi.advanceTimersByTimeAsync(REFRESH_MS)
  expect(await attempt).toHaveProperty('release')
  expect(readdirSync(folder)).toEqual([OWN_FILE])
})

it('refreshes its file by writing, which needs no ownership, and notices if a namesake has taken over during a pause', async () => {
  const onLost = vi.fn()
  const lock = (await tryToLock(folder, { onLost })) as Lock
  const text = () => readFileSync(join(folder, OWN_FILE), 'utf8')
  const before = text()
  await vi.advanceTimersByTimeAsync(REFRESH_MS)
  expect(text()).not.toBe(before)
  expect(text()).toHaveLength(before.length)
  expect(onLost).not.toHaveBeenCalled()

  leaveLock(process.pid, 'node up.mjs', CONTAINER)
  await vi.advanceTimersByTimeAsync(3 * REFRESH_MS)
  expect(onLost).toHaveBeenCalledOnce()
  lock.release()
  expect(text()).toContain(`node up.mjs\0\0${JSON.stringify(CONTAINER)}`)
})
