/** A mock engine that takes each request, and then never finishes it. */
import { fileURLToPath } from 'node:url'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createFileCopier } from '../host/file-copier.ts'
import { importImage } from '../images/ensure-images.ts'
import { runProgram } from '../images/host-program.ts'
import { runInContainer } from '../images/run-in-container.ts'
import { openTunnel } from '../tunnel/tunnel.ts'

const never = () => new Promise(() => {})
const done = async () => {}
const container = { id: 'host', modem: { dial: never }, start: done, remove: done, wait: never, putArchive: never }
const docker = { createContainer: async () => container, importImage: never } as never
const files = new Map([['/file', fileURLToPath(import.meta.url)]])

it.each([
  [
    '"true" in a container of the image demo did not end',
    () => runInContainer(docker, { image: 'demo', command: ['true'], label: {} }),
  ],
  [
    'The image demo:1 was not imported',
    () => importImage(docker, { reference: 'demo:1', files: new Map(), config: [], check: '' }, ''),
  ],
  ['The files of the components did not reach the container host', createFileCopier(container as never, () => files)],
  ['The engine did not attach to the container', () => openTunnel(docker, {})],
])('a wait ends with: %s', async (message, wait) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const failed = expect(wait()).rejects.toThrow(`${message} within`)
  await vi.runAllTimersAsync()
  await failed
})

it('a program of this machine that does not end is killed', async () => {
  const result = await runProgram(process.execPath, ['--eval', 'setInterval(() => {}, 1000)'], {}, 10)
  expect(result).toMatchObject({ ok: false, stderr: expect.stringContaining('did not end within 0.01 seconds') })
})
