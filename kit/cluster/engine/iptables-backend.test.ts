/** Scripts stand in for iptables and update-alternatives, so the tests change nothing on this machine. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { followLegacyFirewall } from './iptables-backend.ts'

const SWITCHED = '--set iptables /usr/sbin/iptables-legacy\n--set ip6tables /usr/sbin/ip6tables-legacy\n'

it.runIf(process.platform === 'linux').each([
  ['nf_tables', ':FORWARD DROP [0:0]', true],
  ['nf_tables', '-A FORWARD -j REJECT --reject-with icmp-host-prohibited', true],
  ['nf_tables', ':FORWARD ACCEPT [0:0]', false],
  ['nf_tables', '', false],
  ['legacy', ':FORWARD DROP [0:0]', false],
])('with the backend %s and the legacy rules "%s", iptables is switched: %s', async (backend, rules, expected) => {
  const folder = mkdtempSync(join(tmpdir(), 'iptables-'))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
  const log = join(folder, 'log')
  const programs = {
    iptables: `echo 'iptables v1.8.11 (${backend})'`,
    'iptables-legacy-save': `printf '*filter\\n%s\\nCOMMIT\\n' '${rules}'`,
    'update-alternatives': `echo "$*" >> '${log}'`,
  }
  for (const [name, script] of Object.entries(programs)) {
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  }
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`)

  expect(await followLegacyFirewall()).toBe(expected)
  expect(existsSync(log) ? readFileSync(log, 'utf8') : '').toBe(expected ? SWITCHED : '')
})
