import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, it } from 'vitest'
import { isAlive, killGroup, OWN_GROUP, processExists } from './processes.ts'

const WAIT = 'setInterval(() => {}, 1000)'

it('killGroup ends a process that hangs, and the process that it has started', async () => {
  const parent = `
    const { pid } = require('node:child_process').spawn(process.execPath, ['-e', '${WAIT}'], { stdio: 'ignore' })
    require('node:fs').writeSync(1, String(pid))
    for (;;);`
  const child = spawn(process.execPath, ['-e', parent], OWN_GROUP)
  const [output] = await once(child.stdout, 'data')
  const pids = [child.pid!, Number(output)]
  expect(pids.map(isAlive)).toEqual([true, true])
  killGroup(child)
  await expect.poll(() => pids.map(isAlive)).toEqual([false, false])
})

it('does not take a missing pid, or the number of a process group, for a process', () => {
  expect([process.pid, 0, -1, Number.NaN].map(processExists)).toEqual([true, false, false, false])
})
