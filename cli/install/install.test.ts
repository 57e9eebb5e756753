/**
 * Packages are brought up to date by themselves; a learner without a network keeps those that were there.
 *
 * @module-tag slow
 */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { writeFiles } from '#tests/testing/small-repository.ts'
import { libcOfMachine } from './native-packages.mjs'

const WANTED = { '': { dependencies: {} }, 'node_modules/@some/tool': { version: '2.0.0', integrity: 'sha512-' } }
const READ_LOCK = `import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
const lock = readFileSync('package-lock.json', 'utf8')`
const INSTALL = `${READ_LOCK}
const wanted = Object.entries(JSON.parse(lock).packages)
const chosen = wanted.filter(([path, { dev }]) => path && !(dev && process.argv.includes('--omit=dev')))
for (const [path] of chosen) {
  mkdirSync(path, { recursive: true })
  writeFileSync(path + '/package.json', '{}')
}
writeFileSync('node_modules/.package-lock.json', JSON.stringify({ packages: Object.fromEntries(chosen) }))`
const NPM = {
  online: INSTALL,
  // It stops after the packages are unpacked, until the test removes the file `paused`.
  paused: `${INSTALL}
const { existsSync } = await import('node:fs')
const paused = new URL('paused', import.meta.url)
writeFileSync(paused, String(process.pid))
while (existsSync(paused)) await new Promise((resolve) => setTimeout(resolve, 10))`,
  // The download of a native package breaks off, which npm does not count as a failure.
  dropping: INSTALL.replace('path && ', "path && !path.endsWith('binding') && "),
  offline: `${READ_LOCK}
console.error('npm error cannot reach', JSON.parse(lock).packages['node_modules/@some/tool'].resolved)
process.exit(1)`,
}
const ELSEWHERE = { 'node_modules/binding': { version: '1.0.0', optional: true, os: ['sunos'], cpu: ['s390x'] } }

type Options = { needsTools?: boolean; triesPrograms?: boolean }

let root: string
beforeEach(() => {
  root = writeFiles(mkdtempSync(join(tmpdir(), 'install-')), {
    'package.json': '{"type":"module","dependencies":{}}',
    'package-lock.json': JSON.stringify({ packages: WANTED }),
  })
})
afterEach(() => rmSync(root, { recursive: true }))

const have = (packages: object) =>
  writeFiles(root, {
    'node_modules/.package-lock.json': JSON.stringify({ packages }),
    'node_modules/@some/tool/package.json': '{}',
    'node_modules/binding/package.json': '{}',
    'node_modules/earlier': '',
  })

function command(npm: keyof typeof NPM, environment: NodeJS.ProcessEnv, options: Options) {
  writeFiles(root, { 'npm.js': NPM[npm] })
  const code = `import { installPackages } from '${new URL('./install-packages.mjs', import.meta.url)}'
installPackages(process.cwd(), ${JSON.stringify(options)})`
  const env = { ...process.env, npm_execpath: join(root, 'npm.js'), ...environment }
  return { args: ['--input-type=module', '-e', code], how: { cwd: root, env } }
}

function install(npm: keyof typeof NPM, environment: NodeJS.ProcessEnv = {}, options: Options = {}) {
  const { args, how } = command(npm, environment, options)
  const { status, stderr } = spawnSync(process.execPath, args, { ...how, encoding: 'utf8' })
  return { status, stderr, hasEarlier: existsSync(join(root, 'node_modules/earlier')) }
}

function beginInstallation(npm: keyof typeof NPM, options = { needsTools: false }) {
  const { args, how } = command(npm, {}, options)
  const child = spawn(process.execPath, args, how)
  onTestFinished(() => void child.kill())
  let stderr = ''
  child.stderr.on('data', (text) => (stderr += text))
  return { child, stderr: () => stderr, ended: once(child, 'close') }
}

const has = (path: string) => existsSync(join(root, path))
const untilPaused = () => expect.poll(() => has('paused') && readFileSync(join(root, 'paused'), 'utf8')).toBeTruthy()
const drafts = () => readdirSync(join(root, '.lab/installation'))

it('a command stops if it needs the development tools, and they cannot be downloaded', () => {
  have({ 'node_modules/@some/tool': { version: '1.0.0' } })
  const stderr = expect.stringContaining('run the command again')
  expect(install('offline', {}, { needsTools: true })).toEqual({ status: 1, stderr, hasEarlier: true })
})

it('a damaged record of npm counts as no installation, and a damaged lock is named', () => {
  have(WANTED)
  writeFiles(root, { 'node_modules/.package-lock.json': '' })
  expect(install('online')).toMatchObject({ status: 0, hasEarlier: false })
  writeFiles(root, { 'package-lock.json': '{\n<<<<<<< HEAD' })
  expect(install('online')).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/^\S*package-lock.json is damaged/),
  })
})

it("installs a learner's own tool that the lock lacks, and names it if that fails", () => {
  have(WANTED)
  writeFiles(root, { 'package.json': '{"type":"module","devDependencies":{"prettier":"^3"}}' })
  expect(install('offline').stderr).toContain('If you have added prettier to package.json')
})

it('a command uses the installed packages if new ones cannot be downloaded', () => {
  have({ 'node_modules/@some/tool': { version: '1.0.0' } })
  const stderr = expect.stringContaining(
    'cannot reach https://registry.invalid/@some/tool/-/tool-2.0.0.tgz\n\nThe installation failed (see above). ' +
      'The command continues with the packages that were installed before.',
  )
  expect(install('offline')).toEqual({ status: 0, stderr, hasEarlier: true })
})

it('a native package whose download has broken off is named, and installed by the next command', () => {
  const binding = { version: '1.0.0', optional: true, os: [process.platform], cpu: [process.arch] }
  const packages = { ...WANTED, 'node_modules/binding': binding }
  writeFiles(root, { 'package-lock.json': JSON.stringify({ packages }) })
  const stderr = expect.stringMatching(/could not download binding.*run the command again/s)
  expect(install('dropping')).toMatchObject({ status: 1, stderr })

  // An earlier version of the kit took such an installation for complete.
  have(WANTED)
  rmSync(join(root, 'node_modules/binding'), { recursive: true })
  expect(install('dropping')).toMatchObject({ status: 1, stderr })
  expect(install('online')).toMatchObject({ status: 0 })
  expect(has('node_modules/binding')).toBe(true)
  expect(install('offline')).toMatchObject({ status: 0, stderr: '' })
})

it('the program for another C library is not missed, even if the lock file does not name its library', () => {
  const [other, own] = libcOfMachine() === 'musl' ? ['gnu', 'musl'] : ['musl', 'gnu']
  const entry = { version: '1.0.0', optional: true, os: [process.platform], cpu: [process.arch] }
  have(WANTED)
  const installWithout = (suffix: string) => {
    const packages = { ...WANTED, [`node_modules/binding-linux-x64-${suffix}`]: entry }
    writeFiles(root, { 'package-lock.json': JSON.stringify({ packages }) })
    return install('offline').status
  }
  expect(installWithout(other)).toBe(0)
  if (libcOfMachine()) expect(installWithout(own)).toBe(1)
})

it('doctor installs the packages again if a program among them does not run', () => {
  const doctor = (code: string) => {
    have(WANTED)
    writeFiles(root, { 'node_modules/rolldown/index.js': code })
    return install('online', {}, { triesPrograms: true })
  }
  expect(doctor('')).toEqual({ status: 0, stderr: '', hasEarlier: true })
  const stderr = expect.stringContaining('does not run')
  expect(doctor("process.kill(process.pid, 'SIGKILL')")).toEqual({ status: 0, stderr, hasEarlier: false })
})

it('a doctor that cannot download them leaves the other commands working', () => {
  have(WANTED)
  writeFiles(root, { 'node_modules/rolldown/index.js': 'process.exit(1)' })
  expect(install('offline', {}, { triesPrograms: true })).toMatchObject({ status: 1, hasEarlier: true })
  expect(install('offline')).toEqual({ status: 0, stderr: '', hasEarlier: true })
})

it('the packages of another platform are replaced once, and the lock file stays as it is', () => {
  have({ ...WANTED, ...ELSEWHERE })
  expect(install('online')).toEqual({ status: 0, stderr: expect.stringContaining('Installing'), hasEarlier: false })
  expect(install('offline')).toMatchObject({ status: 0, stderr: '' })
  expect(JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'))).toEqual({ packages: WANTED })
})

it.each([
  ['the packages of another platform', () => have({ ...WANTED, ...ELSEWHERE })],
  ['a cache without packages', () => writeFiles(root, { 'node_modules/.cache/compiled': '' })],
])('a command does not continue with %s if the installation fails', (_, prepare) => {
  prepare()
  expect(install('offline')).toMatchObject({ status: 1, stderr: expect.stringContaining('Solve this problem') })
})

it('development tools are added only for a command that needs them, and then stay through an update', () => {
  const packages = { ...WANTED, 'node_modules/@dev/linter': { version: '1.0.0', dev: true } }
  const hasLinter = () => existsSync(join(root, 'node_modules/@dev/linter'))
  writeFiles(root, { 'package-lock.json': JSON.stringify({ packages }) })
  install('online')
  expect(hasLinter()).toBe(false)
  expect(install('offline')).toMatchObject({ status: 0, stderr: '' })

  writeFiles(root, { 'node_modules/earlier': '' })
  expect(install('online', {}, { needsTools: true })).toMatchObject({ status: 0, hasEarlier: true })
  expect(hasLinter()).toBe(true)
  expect(install('offline', {}, { needsTools: true })).toMatchObject({ status: 0, stderr: '' })

  const newer = { ...packages, 'node_modules/new': { version: '1.0.0' } }
  writeFiles(root, { 'package-lock.json': JSON.stringify({ packages: newer }) })
  expect(install('online')).toMatchObject({ status: 0, hasEarlier: false })
  expect(hasLinter()).toBe(true)
})

it.each([false, true])('a command keeps what a second one has installed meanwhile (tools: %s)', async (needsTools) => {
  const packages = { ...WANTED, 'node_modules/linter': { version: '1.0.0', dev: true } }
  writeFiles(root, { 'package-lock.json': JSON.stringify({ packages }) })
  const first = beginInstallation('paused', { needsTools })
  await untilPaused()
  expect(install('online')).toMatchObject({ status: 0 })
  writeFiles(root, { 'node_modules/in-use': '' })

  rmSync(join(root, 'paused'))

  expect(await first.ended, first.stderr()).toEqual([0, null])
  expect(has('node_modules/in-use')).toBe(true)
  expect(has('node_modules/linter')).toBe(needsTools)
  expect(install('offline', {}, { needsTools })).toMatchObject({ status: 0, stderr: '' })
  expect(drafts()).toEqual([])
})

it.runIf(process.platform !== 'win32').each(['SIGINT', 'SIGKILL'] as const)(
  'an installation that %s ends reports no failure, and the next one removes its files',
  async (signal) => {
    const first = beginInstallation('paused')
    await untilPaused()
    first.child.kill(signal)
    process.kill(Number(readFileSync(join(root, 'paused'), 'utf8')), signal)
    expect(await first.ended).toEqual([null, signal])
    expect(first.stderr()).not.toContain('failed')

    expect(install('online')).toMatchObject({ status: 0 })
    expect(has('node_modules/@some/tool')).toBe(true)
    expect(drafts()).toEqual([])
  },
)

it('a command waits while another one moves packages, but not for one that was killed at that moment', async () => {
  const lock = join(root, '.lab/installation.lock')
  mkdirSync(lock, { recursive: true })
  const second = beginInstallation('online')
  await expect.poll(second.stderr).toContain('Waiting')
  expect(has('node_modules')).toBe(false)

  utimesSync(lock, 0, 0)

  expect(await second.ended).toEqual([0, null])
  expect(has('node_modules/@some/tool')).toBe(true)
  expect(existsSync(lock)).toBe(false)
})

it('a package that has been deleted is installed again', () => {
  have(WANTED)
  rmSync(join(root, 'node_modules/@some'), { recursive: true })
  expect(install('online')).toMatchObject({ status: 0, stderr: expect.stringContaining('Installing') })
  expect(existsSync(join(root, 'node_modules/@some/tool'))).toBe(true)
})

it.runIf(process.platform !== 'win32')('under yarn, npm installs the packages, or the message asks for npm', () => {
  const yarn = { npm_execpath: join(root, 'yarn.js'), PATH: root }
  expect(install('online', yarn)).toMatchObject({ status: 1, stderr: expect.stringContaining('Use npm') })
  writeFileSync(join(root, 'npm'), `#!/bin/sh\nexec '${process.execPath}' '${root}/npm.js'\n`, { mode: 0o755 })
  expect(install('online', yarn)).toMatchObject({ status: 0 })
})
