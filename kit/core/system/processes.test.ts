import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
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

it.runIf(process.platform === 'linux')('a killed process is alive until its port is free', async () => {
  // It takes the kernel a while to free this memory, which it does before it closes the port.
  const program = `
    globalThis.memory = Buffer.alloc(200e6, 1)
    const server = require('node:net').createServer().listen(0, '127.0.0.1', () => console.log(server.address().port))`
  const child = spawn(process.execPath, ['-e', program], { env: { ...process.env, FORCE_COLOR: '0' } })
  const [port] = await once(child.stdout, 'data')
  child.kill('SIGKILL')
  while (isAlive(child.pid!));
  const server = createServer().listen(Number(port), '127.0.0.1')
  await expect(once(server, 'listening')).resolves.toEqual([])
  server.close()
})
