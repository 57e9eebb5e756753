import { execFileSync } from 'node:child_process'
import { appendFileSync, mkdtempSync, readFileSync, realpathSync, rmSync, statSync, truncateSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { writeFiles } from '#kit/system/file-tree.ts'
import { ensurePrograms } from '#loading/programs.ts'
import { clusterDirectory } from '../data/cluster-directory.ts'
import { codeOfProgram } from './bundle-programs.ts'

let directory: string
beforeEach(() => {
  directory = mkdtempSync(join(realpathSync(tmpdir()), 'bundle-'))
})
afterEach(() => rmSync(directory, { recursive: true }))

it('bundles programs again only if they would differ', async () => {
  const program = join(directory, 'cluster-dns.js')
  const isNewAfter = async (mine?: string) => {
    appendFileSync(program, '// the last one')
    await ensurePrograms({ programs: ['cluster-dns'], directory, mine })
    return !readFileSync(program, 'utf8').endsWith('// the last one')
  }
  expect(await isNewAfter()).toBe(true)
  expect(await isNewAfter()).toBe(false)
  expect(await isNewAfter('6')).toBe(true)
  expect(await isNewAfter('6')).toBe(false)
})

it('counts the Deployment controller of step 4.20 as running only in the small cluster', () => {
  const cluster = clusterDirectory('default', directory)
  const file = 'labs/04-controllers/src/small-deployments.ts'
  const code = { files: { [file]: 'hash' }, functions: [`${file}:runDeployments`] }
  writeFiles(cluster.programs, [['small-kube-controller-manager.own.json', JSON.stringify(code)]])
  const functionsWith = (small: number[]) =>
    codeOfProgram(cluster, 'kube-controller-manager', { mine: '4', small, runtime: 'fake' })?.functions
  expect(functionsWith([1, 2, 3, 4, 5, 6])).toEqual(code.functions)
  expect(functionsWith([4])).toEqual([])
})

describe('a bundled program', () => {
  const source = join(import.meta.dirname, '..', 'programs', 'cluster-dns.ts')
  const make = (text: string) =>
    ensurePrograms({ programs: ['cluster-dns'], directory, mine: undefined, replaced: new Map([[source, text]]) })
  // As outside of tests, the compiled code is then kept beside the bundle.
  const env = { ...process.env, TEST_RUN_FOLDER: undefined }
  const run = () =>
    execFileSync(process.execPath, [join(directory, 'cluster-dns.mjs')], { encoding: 'utf8', env }).trim()

  it('keeps its compiled code, but not after a change of the same length, and not if the code is damaged', async () => {
    const cache = join(directory, 'cluster-dns.cache')
    await make("console.log('one')")
    expect(run()).toBe('one')
    const first = statSync(cache)
    expect(run()).toBe('one')
    expect(statSync(cache).ino).toBe(first.ino)

    await make("console.log('two')")
    expect(run()).toBe('two')
    truncateSync(cache, 100)
    expect(run()).toBe('two')
    expect(statSync(cache).size).toBe(first.size)
  })

  it('runs as a module does: strictly, with `await` outside of functions, and with the sources in stack traces', async () => {
    await make(`import { setImmediate } from 'node:timers/promises'
export const frozen: { size: number } = Object.freeze({ size: await setImmediate(1) })
function grow() {
  frozen.size = 2
}
try { grow() } catch (error) { console.log(error.stack) }`)
    expect(run()).toMatch(/^TypeError: Cannot assign to read only property 'size'/)
    expect(run()).toContain(`at grow (${source}:4:`)
  })
})
