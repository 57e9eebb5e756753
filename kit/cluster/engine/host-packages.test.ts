import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { COMMAND_PACKAGE, PACKAGES } from './ensure-docker-engine.ts'
import { aptInstall } from './host-packages.ts'

/** Stand-ins for apt-get and apt-cache, which know docker-cli or not, and write down what they shall install. */
it.each([
  ['Debian 13', true],
  ['Debian 12', false],
])('the engine of %s comes with its command and with certificates', async (_, isKnown) => {
  const folder = mkdtempSync(join(tmpdir(), 'apt-'))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
  const programs = { 'apt-get': `echo "$*" >> ${folder}/log`, 'apt-cache': `exit ${isKnown ? 0 : 100}` }
  for (const [name, script] of Object.entries(programs)) {
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`)
    chmodSync(join(folder, name), 0o755)
  }
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`)

  expect(await aptInstall(PACKAGES, [COMMAND_PACKAGE])).toBeUndefined()
  const installed = readFileSync(join(folder, 'log'), 'utf8').trim().split('\n').at(-1)?.split(' ') ?? []
  expect(installed).toEqual(expect.arrayContaining(['--no-remove', 'docker.io', 'ca-certificates']))
  expect(installed.includes('docker-cli')).toBe(isKnown)
})
