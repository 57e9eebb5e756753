/** A checkout has the folders `cli`, `tests`, `authoring` and `extras`. A student may use these names, too. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { findCode, listArrived } from './find-code.ts'
import { unpack } from './unpack.ts'
import { zipOf } from './zip-of.ts'

const NAMES = ['cli', 'tests', 'authoring', 'extras']
const PORTS = 'labs/03-scheduler/src/filters/ports.ts'

const top = mkdtempSync(join(tmpdir(), 'kit-folders-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

/** Hands in a zip with these files. */
async function handIn(paths: readonly string[]): Promise<{ arrived: string[]; judged: string[] }> {
  const folder = mkdtempSync(join(top, 'case-'))
  writeFileSync(`${folder}.zip`, zipOf(paths.map((path) => ({ path, content: 'export function portsCollide() {}' }))))
  await unpack(`${folder}.zip`, 'zip', folder)
  return {
    arrived: listArrived(folder).map(({ from }) => from.join('/')),
    judged: [...findCode(folder, readCatalog()).values()].flatMap((files) => [...files.keys()]),
  }
}

it.each(NAMES)("takes no file of the kit's folder %s for a student's", async (name) => {
  const ours = listFiles(join(repositoryRoot, name), true).map((path) => `${name}/${path}`)
  expect(await handIn([PORTS, ...ours])).toEqual({ arrived: [PORTS], judged: ['filters/ports.ts'] })
})

it.each(NAMES)("takes no file of the kit's folder %s for a student's in a clone", (name) => {
  const arrived = listArrived(repositoryRoot).map(({ from }) => from.join('/'))
  expect(arrived.filter((path) => path.startsWith(`${name}/`))).toEqual([])
})

it.each(NAMES)('judges a helper in src/%s', async (name) => {
  const { judged } = await handIn([PORTS, `labs/03-scheduler/src/${name}/helper.ts`])
  expect(judged).toContain(`${name}/helper.ts`)
})

it.each(['cli', 'authoring', 'extras'])("finds the code in a student's own folder %s", async (name) => {
  expect(await handIn([`${name}/ports.ts`])).toEqual({ arrived: [`${name}/ports.ts`], judged: ['filters/ports.ts'] })
})
