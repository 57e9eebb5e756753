/**
 * `npm run lab` with `--seeds`, `--seed` and `--history`, in a learner's copy of the kit.
 *
 * @module-tag slow
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { readMutants } from '#course/mutants.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { eventually, until } from '#testing/eventually.ts'
import { runShell } from '#tests/testing/kit-folder.ts'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'

const HISTORY = { tags: 'not-sampled', timeout: 10 * 60_000 } as const
const RAFT = '01-etcd-raft/whole-raft.ts'
const PROXY = '06-kube-proxy/small-proxy.ts'

let root: string
beforeAll(() => {
  root = createLearnersCopy()
})
afterAll(() => rmSync(root, { recursive: true, force: true, maxRetries: 10 }))

const solutionOf = (file: string) => readFileSync(join(repositoryRoot, 'solutions', file), 'utf8')
const save = (file: string, text: string) => writeFileSync(join(root, 'labs', file.replace('/', '/src/')), text)

async function lab(words: string) {
  const started = runShell(root, `node cli/start.mjs lab ${words}`, { ...process.env, NO_COLOR: '1' })
  return { exitCode: await started.exitCode, output: started.output() }
}

it.each([
  ['3.1 --seeds 2', 'need one step with an empty file'],
  ['1.15 --seeds 0', 'must be a whole number'],
  ['1.14 --history', '--history needs step 1.15'],
  ['1.15 --history', 'You have not begun step 1.15'],
])('npm run lab %s is refused', async (words, reason) => {
  expect(await lab(words)).toEqual({ exitCode: 2, output: expect.stringContaining(reason) })
})

describe('--seeds', () => {
  it('stops at a failure, and prints a command that repeats it with the same numbers', async () => {
    const drawing = "export async function runProxy() { throw new Error('drew ' + Math.random()) }"
    save(PROXY, drawing)
    const numberIn = ({ output }: { output: string }) => /drew\s+(0\.\d+)/.exec(output)![1]
    const first = await lab('6.14 --seeds 5')
    expect(first.exitCode).toBe(1)
    const seed = Number(/To repeat this run: npm run lab 6\.14 -- --seed (\d+)/.exec(first.output)![1])
    const [, oneTest] = /This test +npm run lab 6\.14 -- (.*)/.exec(first.output)!
    expect(numberIn(await lab(`6.14 ${oneTest}`))).toBe(numberIn(first))
    expect(numberIn(await lab(`6.14 --seed ${seed ^ 1}`))).not.toBe(numberIn(first))
  })

  it('runs right code once for each seed', { tags: 'not-sampled' }, async () => {
    save(PROXY, solutionOf(PROXY))
    const { exitCode, output } = await lab('6.14 --seeds 2')
    expect(output).toMatch(/✔ Run 1 of 2.*✔ Run 2 of 2.*passes with all these seeds/s)
    expect(exitCode).toBe(0)
  })
})

describe('--history', () => {
  it('removes its temporary folders when the terminal is closed', async () => {
    save(RAFT, solutionOf(RAFT))
    const TMPDIR = join(root, 'temporary')
    mkdirSync(TMPDIR)
    const folders = () => readdirSync(TMPDIR).filter((name) => name.startsWith('etcd-'))
    const started = runShell(root, 'node cli/start.mjs lab 1.15 --history', { ...process.env, TMPDIR })
    await until(() => folders().length > 0, 'the check has a temporary folder')
    process.kill(-started.process.pid!, 'SIGHUP')
    await started.exitCode
    await eventually(async () => expect(folders()).toEqual([]))
  })

  it('passes with our Raft', HISTORY, async () => {
    save(RAFT, solutionOf(RAFT))
    expect(await lab('1.15 --history')).toEqual({ exitCode: 0, output: expect.stringContaining('are linearizable') })
  })

  it('shows the operations that a stale read contradicts', HISTORY, async () => {
    const { mutants } = readMutants(repositoryRoot, readCatalog())
    save(RAFT, mutants.find(({ step, name }) => step.id === '1.15' && name === 'reads-without-asking')!.source)
    const { exitCode, output } = await lab('1.15 --history')
    expect(output.replace(/\s+/g, ' ')).toMatch(
      /answer from the past.* s c\d+ asks member.* s c\d+ asks member.*--history --seed/,
    )
    expect(exitCode).toBe(1)
  })
})
