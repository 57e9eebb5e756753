import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { removeStalePidFiles } from './stale-pid-files.ts'

it.runIf(process.platform === 'linux')('a pid file stays only if its process is the right program', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'pid-files-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const thisProgram = readFileSync('/proc/self/comm', 'utf8').trim()
  const files = { dockerd: join(folder, 'stale.pid'), [thisProgram]: join(folder, 'right.pid') }
  for (const file of Object.values(files)) writeFileSync(file, String(process.pid))
  await removeStalePidFiles({ ...files, containerd: join(folder, 'missing.pid') })
  expect(readdirSync(folder)).toEqual(['right.pid'])
})
