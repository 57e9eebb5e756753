/** The files of a volume, after the kubelet has crashed in the middle of their update. */
import { mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { writeAtomically } from '#kubelet/given/volumes/atomic-files.ts'
import type { FileOperation, VolumeUpdate } from '#kubelet/volume-update.ts'

/** After how many operations the kubelet crashes. */
const crash = vi.hoisted((): { after: number | undefined } => ({ after: undefined }))
vi.mock('#kubelet/volume-update.ts', async (load) => {
  const original = await load<typeof import('#kubelet/volume-update.ts')>()
  function* crashing(plan: readonly FileOperation[]) {
    yield* plan.slice(0, crash.after)
    if (crash.after !== undefined) throw new Error('crash')
  }
  return { ...original, updatePlan: (update: VolumeUpdate) => crashing(original.updatePlan(update)) }
})

it('the next update completes it, at whichever operation that was', async () => {
  const root = await mkdtemp(join(tmpdir(), 'interrupted-'))
  onTestFinished(() => rm(root, { recursive: true }))
  const file = (text: string) => ({ content: Buffer.from(text), mode: 0o644 })
  for (let operations = 0; operations < 7; operations++) {
    const volume = join(root, String(operations))
    await mkdir(volume)
    await writeAtomically(volume, { key: file('1') })
    crash.after = operations
    const wanted = { key: file('2'), added: file('2') }
    await expect(writeAtomically(volume, wanted)).rejects.toThrow('crash')
    crash.after = undefined
    await writeAtomically(volume, wanted)
    const texts = ['key', 'added'].map((name) => readFile(join(volume, name), 'utf8'))
    expect(await Promise.all(texts)).toEqual(['2', '2'])
    expect(await readdir(volume)).toHaveLength(4)
  }
})
