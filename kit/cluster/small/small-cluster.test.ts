import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { readUpFlags } from '#cli/up/cluster-options.ts'
import { clusterDirectory, createDirectories } from '../data/cluster-directory.ts'
import { startCommand } from '../processes/start-command.ts'
import { openFileDisk } from './file-disk.ts'
import { claimDirectory } from './small-cluster.ts'

const base = mkdtempSync(join(tmpdir(), 'small-cluster-'))
afterAll(() => rmSync(base, { recursive: true }))

describe('--small', () => {
  it('has a name of its own', () => {
    const names = [[], ['--small'], ['--small', '--name', 'demo']].map((args) => readUpFlags(args).name)
    expect(names).toEqual(['default', 'small', 'demo'])
  })

  it('takes labs from 3 to 6 for the big cluster', () => {
    expect(readUpFlags(['--small', '5,3', '--mine', '3'])).toMatchObject({ name: 'default', small: [3, 5], mine: '3' })
    expect(readUpFlags(['--small=4', '--etcd-members=1']).small).toEqual([4])
    for (const labs of ['1', '2,3', '7', '3,', ''])
      expect(() => readUpFlags([`--small=${labs}`])).toThrow('from 3 to 6')
  })

  it.each([
    '--trace',
    '--in-process',
    '--etcd-members=1',
    '--ip-family=dual',
    '--proxy-mode=nftables',
    '--proxy-mode=ipvs',
    '--scheduler-config=x',
  ])('refuses %s', (flag) => expect(() => readUpFlags(['--small', flag])).toThrow('cannot be used with --small'))

  it("never opens a big cluster's data, nor the other way round", () => {
    const big = clusterDirectory('big', base)
    const small = clusterDirectory('demo', base)
    createDirectories(big)
    writeFileSync(big.layoutFile, '{}')
    expect(() => claimDirectory(big, true)).toThrow('is a normal one')
    claimDirectory(big, false)
    claimDirectory(small, true)
    writeFileSync(small.layoutFile, '{}')
    claimDirectory(small, true)
    expect(() => claimDirectory(small, false)).toThrow('is a small one')
    expect([big, small].map((each) => startCommand(each))).toEqual([
      'npm start -- --name big',
      'npm start -- --small --name demo',
    ])
    writeFileSync(big.stateFile, JSON.stringify({ mine: '3,4', small: [3, 5], runtime: 'fake' }))
    writeFileSync(small.stateFile, JSON.stringify({ mine: 'all', small: [1, 2, 3, 4, 5, 6], runtime: 'docker' }))
    expect([big, small].map((each) => startCommand(each))).toEqual([
      'npm start -- --small 3,5 --name big --mine 3,4 --runtime fake',
      'npm start -- --small --name demo --mine all',
    ])
  })
})

describe("a small member's disk", () => {
  const record = (index: number) => ({ entries: [{ term: 1, index, data: 'é\n' }] })
  async function session(folder: string, ...indexes: number[]) {
    const { records, disk, close } = await openFileDisk(join(base, folder), () => {})
    await Promise.all(indexes.map((index) => disk.append(record(index))))
    await close()
    return records
  }

  it('keeps records in order, and drops one that a crash has cut off', async () => {
    await session('torn', 1, 2)
    appendFileSync(join(base, 'torn', 'log.jsonl'), '{"entries":[{"te')
    await session('torn', 3)
    expect(await session('torn')).toEqual([1, 2, 3].map(record))
  })

  it('names a damaged line', async () => {
    await session('damaged', 1)
    appendFileSync(join(base, 'damaged', 'log.jsonl'), 'what\n')
    await expect(session('damaged')).rejects.toThrow('Line 2 of')
  })
})
