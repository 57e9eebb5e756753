/** Mount points for volumes that are mounted inside a ConfigMap, a Secret or their like. */
import { lstat, mkdir, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { makeMountPoints, type VolumeFiles, writeAtomically } from '#kubelet/given/volumes/atomic-files.ts'
import { nestedMountPoints } from '#kubelet/given/volumes/nested-mounts.ts'

function pointsInOuter(...paths: string[]): readonly string[] | undefined {
  const inner = paths.map((mountPath) => ({ name: 'inner', mountPath }))
  const containers = [{ name: 'main', volumeMounts: [...inner, { name: 'outer', mountPath: '/etc/app' }] }]
  return nestedMountPoints({ spec: { containers, volumes: [{ name: 'outer' }, { name: 'inner' }] } }).get('outer')
}

it('are the paths inside the outer mount, however they are spelled', () => {
  expect(pointsInOuter('/etc/app/a/', 'etc//app/b/./c', '/etc/app/a/deeper')).toEqual(['a', 'b/c'])
})

it('never lie outside the volume', () => {
  expect(pointsInOuter('/etc/app-2', '/etc/app.d/x', '/etc/app/../../../x', '/etc/app/.', '/etc')).toEqual([])
})

it('stay the same folders when the files change, and replace no file', async () => {
  const root = await mkdtemp(join(tmpdir(), 'nested-'))
  onTestFinished(() => rm(root, { recursive: true }))
  const volume = join(root, 'volume')
  await mkdir(volume)
  const file = (text: string) => ({ content: Buffer.from(text), mode: 0o644 })
  const inner = join(volume, 'private')

  const first: VolumeFiles = { key: file('1') }
  await makeMountPoints(volume, ['private', 'key', '..data/x'], first)
  await writeAtomically(volume, first)
  // A folder that is deleted and made again would lose it.
  await mkdir(join(inner, 'mark'))
  await writeAtomically(volume, { key: file('2') })
  await writeAtomically(volume, { key: file('3'), private: file('3') })
  expect((await lstat(join(inner, 'mark'))).isDirectory()).toBe(true)
  expect(await readFile(join(volume, 'key'), 'utf8')).toBe('3')
})
