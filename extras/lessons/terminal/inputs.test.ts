import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createInputs } from './inputs.ts'

/** Watches a file with the test's own clock. */
function watchFile() {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const stdin = vi.spyOn(process, 'stdin', 'get').mockReturnValue(new PassThrough() as never)
  const folder = mkdtempSync(join(tmpdir(), 'inputs-'))
  const file = join(folder, 'scheduler.ts')
  writeFileSync(file, 'old')
  utimesSync(file, 0, 0)
  const inputs = createInputs()
  onTestFinished(() => {
    inputs.close()
    stdin.mockRestore()
    vi.useRealTimers()
    rmSync(folder, { recursive: true })
  })
  inputs.watch(file)
  const onInput = vi.fn()
  void inputs.next().then(onInput)
  return { file, onInput }
}

it('an editor that truncates a file and then writes it has saved only after the write', async () => {
  const { file, onInput } = watchFile()
  writeFileSync(file, '')
  await vi.advanceTimersByTimeAsync(1_000)
  expect(onInput).not.toHaveBeenCalled()
  writeFileSync(file, 'new')
  await vi.advanceTimersByTimeAsync(200)
  expect(onInput).toHaveBeenCalledWith('saved')
})

it('a file that stays empty counts as saved', async () => {
  const { file, onInput } = watchFile()
  writeFileSync(file, '')
  await vi.advanceTimersByTimeAsync(3_000)
  expect(onInput).toHaveBeenCalledWith('saved')
})
