import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { clusterDirectory, createDirectories } from '#cluster/data/cluster-directory.ts'
import { recordTypedStart, startCommand, watchCommand, withFlagsInAdvice } from '#cluster/processes/start-command.ts'
import { ALL_SMALL, claimDirectory } from '#cluster/small/small-cluster.ts'
import { withDataFlags } from './data-flags.ts'
import { argumentsOf, typedStart } from './typed-start.ts'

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

it('advice with one flag gets the other flags of the start', () => {
  expect(withFlagsInAdvice('Or type "npm start -- --runtime fake".', typed('--name demo --mine 3 --cloud'))).toBe(
    'Or type "npm start -- --runtime fake --name demo --mine 3".',
  )
})

it.each(['keys.yaml', 'my keys.yaml', "O'Neil''s.yaml", 'a=b', '-a'])('reads the recorded value %s back', (value) => {
  const args = [`--scheduler-config=${value}`, '--trace']
  expect(argumentsOf(typedStart(args))).toEqual(args)
})

describe('a start that lacks a recorded flag', () => {
  it.each([
    ['--encryption-provider-config keys.yaml', { encryptionProviderConfig: resolve('keys.yaml') }],
    ['--etcd-endpoints http://etcd:2379', { etcdEndpoints: ['http://etcd:2379'] }],
    ['--nodes 3', { nodes: 3 }],
    ['--ip-family dual', { ipFamily: 'dual' }],
  ])('on which the data depends, %s, uses it until it is dropped as the note says', (flag, options) => {
    recordTypedStart(directory, typed(`--trace ${flag}`))
    let advice = ''
    for (const others of ['--mine 3', '--detach']) {
      const { flags, start, notes } = withDataFlags(directory, typed(others))
      recordTypedStart(directory, start)
      expect(flags).toMatchObject({ ...options, trace: undefined })
      expect(notes.join()).toContain(`This start keeps ${flag},`)
      expect(startCommand(directory)).toBe(`npm start -- ${others} ${flag}`)
      advice = notes.join().split('npm start -- ')[1]!
    }
    for (const others of [advice, '']) {
      const { flags, start, notes } = withDataFlags(directory, typed(others))
      recordTypedStart(directory, start)
      expect(flags).not.toMatchObject(options)
      expect(notes).toEqual([])
    }
  })

  it('is refused if it conflicts with that flag', () => {
    recordTypedStart(directory, typed('--ip-family dual'))
    expect(() => withDataFlags(directory, typed('--proxy-mode ipvs'))).toThrow('--proxy-mode ipvs --ip-family ipv4')
  })

  it('keeps a small cluster small', () => {
    const small = clusterDirectory('lessons', base)
    claimDirectory(small, true)
    expect(withDataFlags(small, typed('--name lessons')).flags).toMatchObject({ name: 'lessons', small: ALL_SMALL })
  })

  it.each([
    ['--nodes 1 --trace', ''],
    ['--encryption-provider-config old.yaml', '--encryption-provider-config=new.yaml'],
  ])('is silent if "%s" is followed by "%s"', (before, now) => {
    recordTypedStart(directory, typed(before))
    expect(withDataFlags(directory, typed(now))).toMatchObject({ start: typed(now), notes: [] })
  })
})
