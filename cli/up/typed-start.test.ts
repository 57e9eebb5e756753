import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { clusterDirectory, createDirectories } from '#cluster/data/cluster-directory.ts'
import { recordTypedStart, startCommand, watchCommand } from '#cluster/processes/start-command.ts'
import { withDataFlags } from './data-flags.ts'
import { typedStart } from './typed-start.ts'

const base = mkdtempSync(join(tmpdir(), 'typed-start-'))
const directory = clusterDirectory('default', base)
createDirectories(directory)
afterAll(() => rmSync(base, { recursive: true }))

it('repeats every flag that was typed, and quotes what a shell would split', () => {
  const args = ['--nodes', '3', '--mine=3', '--eviction-hard', 'memory.available<1Gi', '--detach']
  recordTypedStart(directory, { ...typedStart(args), hasSudo: false })
  const others = "--eviction-hard 'memory.available<1Gi'"
  expect(startCommand(directory)).toBe(`npm start -- --nodes 3 --mine 3 ${others} --detach`)
  expect(watchCommand(directory, [4, 3])).toBe(`npm start -- --mine 3,4 --watch --nodes 3 ${others}`)
})

it('reads the record of version 1.5, with its sudo', () => {
  writeFileSync(join(directory.root, 'typed-start.json'), '{ "flags": ["--runtime containerd"], "hasSudo": true }')
  expect(startCommand(directory)).toBe('sudo env "PATH=$PATH" npm start -- --runtime containerd')
})

const typed = (flags: string) => ({ ...typedStart(flags.split(' ').filter(Boolean)), hasSudo: false })

it('quotes for PowerShell on Windows', () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32')
  vi.stubEnv('SHELL', '')
  onTestFinished(() => {
    vi.restoreAllMocks()
    vi.unstubAllEnvs()
  })
  expect(typed("--scheduler-config C:\\O'Neil\\a.yaml").flags).toEqual(["--scheduler-config 'C:\\O''Neil\\a.yaml'"])
})

it.each([
  ['--nodes 1', 'backup', '--nodes 1 --name backup'],
  ['--name demo --nodes 1', 'backup', '--nodes 1 --name backup'],
  ['--name demo --nodes 1', 'default', '--nodes 1'],
  ['--small', 'default', '--small --name default'],
  ['--small --name demo', 'small', '--small'],
])('a cluster of "%s" that is copied to "%s" is started with "%s"', (original, name, flags) => {
  const copy = clusterDirectory(name, base)
  createDirectories(copy)
  recordTypedStart(copy, typed(original))
  expect(startCommand(copy)).toBe(`npm start -- ${flags}`)
})

it('advice to start with another flag keeps the recorded ones that go with it', () => {
  recordTypedStart(directory, typed('--cloud --runtime docker --small 3 --nodes 3'))
  expect(startCommand(directory, ['--runtime fake'])).toBe('npm start -- --runtime fake --small 3 --nodes 3')
  expect(watchCommand(directory, [3])).toBe('npm start -- --mine 3 --watch --cloud --runtime docker --nodes 3')
})

describe('a start that lacks a recorded flag', () => {
  it.each([
    '--encryption-provider-config keys.yaml',
    '--etcd-endpoints http://etcd:2379',
    '--nodes 3',
    '--ip-family dual',
  ])('on which the data depends, %s, says so each time, and keeps it', (flag) => {
    recordTypedStart(directory, typed(`--trace ${flag}`))
    for (const flags of ['--mine 3', '--detach']) {
      const { start, warning } = withDataFlags(directory, typed(flags))
      recordTypedStart(directory, start)
      expect(warning).toContain(`This start lacks ${flag},`)
      expect(warning).toContain(`npm start -- ${flags} ${flag}\n`)
      expect(startCommand(directory)).toBe(`npm start -- ${flags} ${flag}`)
    }
  })

  it.each([
    ['--nodes 1 --trace', ''],
    ['--nodes 3', '--nodes 2'],
    ['--encryption-provider-config old.yaml', '--encryption-provider-config=new.yaml'],
    ['--ip-family dual', '--proxy-mode ipvs'],
  ])('is silent if "%s" is followed by "%s"', (before, now) => {
    recordTypedStart(directory, typed(before))
    expect(withDataFlags(directory, typed(now))).toEqual({ start: typed(now) })
  })
})
