/** A mock engine that takes each request, and then never finishes it. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { importImage } from './ensure-images.ts'
import { runProgram } from './host-program.ts'
import { runInContainer } from './run-in-container.ts'

const never = () => new Promise(() => {})
const done = async () => {}
const docker = {
  createContainer: async () => ({ start: done, remove: done, wait: never }),
  importImage: never,
} as never

it.each([
  [
    '"true" in a container of the image demo did not end',
    () => runInContainer(docker, { image: 'demo', command: ['true'], label: {} }),
  ],
  [
    'The image demo:1 was not imported',
    () => importImage(docker, { reference: 'demo:1', files: new Map(), config: [], check: '' }, ''),
  ],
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
