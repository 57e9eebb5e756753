/** A simulated engine runs the commands on this machine. As on a named pipe of Windows, a connection ends as a whole. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import Dockerode from 'dockerode'
import { expect, it, onTestFinished } from 'vitest'
import { execInContainer } from './container-exec.ts'

async function startEngine(): Promise<Dockerode> {
  let exec = { Cmd: [''], AttachStdin: false }
  let ExitCode: number | null = null
  const server = createServer(async (request, response) => {
    if (request.method === 'POST') exec = (await json(request)) as typeof exec
    response.statusCode = request.method === 'POST' ? 201 : 200
    response.end(JSON.stringify({ Id: 'exec', ExitCode }))
  })
  server.on('upgrade', async (_, socket) => {
    socket.on('end', () => socket.destroy())
    socket.write('HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n')
    const child = spawn(exec.Cmd[0]!, exec.Cmd.slice(1))
    socket.pipe(child.stdin)
    if (!exec.AttachStdin) child.stdin.end()
    child.stdout.on('data', (bytes: Buffer) => {
      socket.write(Buffer.concat([Buffer.from([1, 0, 0, 0, 0, 0, 0, bytes.length]), bytes]))
    })
    await once(child, 'close')
    ExitCode = child.exitCode
    socket.end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return new Dockerode({ protocol: 'http', host: '127.0.0.1', port: (server.address() as AddressInfo).port })
}

it.runIf(process.platform === 'linux').each([
  [0, ''],
  [300_000, 'ü\n'.repeat(100_000)],
])('a command reads %d bytes to their end, and its output arrives', async (length, input) => {
  const result = await execInContainer(await startEngine(), 'node', ['sh', '-c', 'wc -c; exit 3'], input)
  expect(result).toEqual({ exitCode: 3, stdout: `${length}\n`, stderr: '' })
})
