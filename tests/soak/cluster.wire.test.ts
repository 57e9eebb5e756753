/**
 * The trial of a complete cluster: its checks find faults, and a short run has none.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag not-sampled
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { describe, expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { type ClusterReport, formatReport, isGood } from './cluster-report.ts'
import { Ledger } from './ledger.ts'
import { leftProcesses, untilNothingIsLeft } from './leftovers.ts'

const LIMIT_MS = 240_000
const done = async () => {}
const refused = () => Promise.reject(new Error('no answer'))

const good: ClusterReport = {
  minutes: 1,
  acknowledged: 3,
  failed: 0,
  longestGap: { ms: 0, during: '' },
  faults: [],
  samples: [],
  lost: [],
  left: [],
}

describe('the check of a cluster', () => {
  it('finds acknowledged writes that are lost, and no others', async () => {
    const ledger = new Ledger()
    for (const name of ['kept', 'older', 'gone', 'undeleted', 'unclear']) {
      await ledger.write(name, '0', done)
      await ledger.write(name, '1', done)
    }
    await ledger.write('undeleted', undefined, done)
    await ledger.write('unclear', '2', refused)
    const found = { kept: '1', older: '0', undeleted: '1', unclear: '2' }
    const lost = ledger.lostWrites(new Map(Object.entries(found)))
    expect(lost).toEqual([
      'older has the value 0, but the last acknowledged write says that it has the value 1',
      'gone does not exist, but the last acknowledged write says that it has the value 1',
      'undeleted has the value 1, but the last acknowledged write says that it does not exist',
    ])
    expect(isGood(good)).toBe(true)
    expect(isGood({ ...good, lost })).toBe(false)
    expect(formatReport({ ...good, lost })).toContain(`Lost writes: 3\n  ${lost[0]}`)
  })

  it('finds a process that was left behind', async () => {
    const folder = join(root, '.cluster', `left-${process.pid}`)
    const stray = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)', folder])
    await once(stray, 'spawn')
    const look = async () => leftProcesses(folder)
    const left = await untilNothingIsLeft(look, 0)
    expect(left).toEqual([expect.stringContaining(`process ${stray.pid} `)])
    expect(isGood({ ...good, left })).toBe(false)
    stray.kill()
    expect(await untilNothingIsLeft(look)).toEqual([])
  })
})

// The running cluster needs Linux.
it.runIf(process.platform === 'linux')(
  'a short run loses no write, and leaves no process or container',
  { timeout: LIMIT_MS },
  async () => {
    const flags = ['--runtime', 'fake', '--minutes', '0.01', '--json']
    const child = spawn(process.execPath, [join(root, 'cli/start.mjs'), 'soak', 'cluster', ...flags], {
      cwd: root,
    })
    const ended = once(child, 'close')
    const [out, errors] = await Promise.all([text(child.stdout), text(child.stderr)])
    expect(await ended, errors).toEqual([0, null])
    const report = JSON.parse(out) as ClusterReport
    expect(report).toMatchObject({ ok: true, lost: [], left: [] })
    expect(report.faults).toHaveLength(2)
    expect(report.samples).toHaveLength(3)
  },
)
