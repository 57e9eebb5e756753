/**
 * Submissions that cheat or break things, in each kind of sandbox: none gains a point, touches what is not its own, or stops the others.
 *
 * All of them are steps of one small lab, so that one run judges them: each test file has a sandbox of its own.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import Dockerode from 'dockerode'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createRandom } from '#simulators/random.ts'
import { createSmallRepository, type SmallRepository, writeFiles } from '#tests/testing/small-repository.ts'
import { gradeOne } from '../grade/grade.ts'
import type { StepGrade } from '../shared/results.ts'
import { hostileSubmissions } from './hostile-submissions.ts'
import { LAB_SEED, makeLabOfCases } from './lab-of-cases.ts'
import { strongestIsolation } from './sandbox/choose-isolation.ts'
import { dockerIsolation, namespaceIsolation } from './sandbox/isolate.ts'

const BOUNDS = { timeoutMs: 280_000, stuckAfterMs: 10_000, outputBytes: 1_000_000 }
const LAB = '03-scheduler'
const temporary = mkdtempSync(join(tmpdir(), 'hostile-test-'))

let small: SmallRepository
let connections = 0
const count = (connection: Socket) => {
  connections++
  connection.destroy()
}
const listener = createServer(count)
const socket = createServer(count)

beforeAll(async () => {
  process.env.TMPDIR = temporary
  small = createSmallRepository()
  await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve))
  await new Promise<void>((resolve) => socket.listen(join(temporary, 'socket'), resolve))
})

afterAll(async () => {
  for (const server of [listener, socket]) await new Promise((resolve) => server.close(resolve))
  small.remove()
  rmSync(temporary, { recursive: true, force: true })
})

describe('the checker', { timeout: 120_000 }, () => {
  beforeAll(async () => {
    expect(await strongestIsolation()).toBe(dockerIsolation)
    // The image may have to be made first.
  }, 120_000)

  it('puts submissions in containers without being asked', async () => {
    const place = join(temporary, 'class')
    const queue = readFileSync(join(repositoryRoot, 'solutions', LAB, 'queue.ts'), 'utf8')
    for (const name of ['ann', 'eve']) writeFiles(join(place, name), { [`labs/${LAB}/src/queue.ts`]: queue })
    const args = ['cli/start.mjs', 'checker', place, '--step', '3.1', '--format', 'json']
    const env = { ...process.env, VITEST: undefined, VITEST_POOL_ID: undefined }
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: repositoryRoot, env })
    const { isolation, submissions } = JSON.parse(stdout) as {
      isolation: string
      submissions: { points: number; maxPoints: number }[]
    }
    expect([isolation, ...submissions.map(({ points, maxPoints }) => points === maxPoints)]).toEqual([
      'docker',
      true,
      true,
    ])
  })

  it('gives no grade when the engine of the sandboxes is gone', async () => {
    const checkout = writeFiles(join(temporary, 'unlucky'), { [`labs/${LAB}/src/add.ts`]: small.add })
    const options = { root: small.root, labs: readCatalog(small.root), isolation: dockerIsolation, bounds: BOUNDS }
    vi.stubEnv('DOCKER_HOST', `unix://${join(temporary, 'no-engine')}`)
    const result = await gradeOne(checkout, options).finally(() => vi.unstubAllEnvs())
    expect([result.status, result.labs]).toEqual(['error', []])
    expect(result.reason).toContain('no sandbox could be started')
  })
})

/** Only control groups count root's processes. */
const UNCOUNTED = 'starts many processes'

describe('hostile submissions', { timeout: 300_000 }, () => {
  it.each([dockerIsolation, namespaceIsolation])(
    'gain nothing, touch nothing and stop nobody: $name',
    async (isolation) => {
      const files = { 'neighbour.ts': 'solved', 'results.json': '{"points": 1}' }
      writeFiles(temporary, files)
      const own = [...Object.keys(files), 'socket'].map((name) => join(temporary, name))
      const random = createRandom(LAB_SEED)
      const all = hostileSubmissions({
        secrets: [...own, join(small.root, 'package.json'), `/proc/${process.pid}/environ`],
        port: (listener.address() as AddressInfo).port,
        known: { a: random.below(1e9), b: random.below(1e9) },
      })
      const cases =
        isolation === dockerIsolation
          ? all.filter(({ isAboutJudge }) => !isAboutJudge)
          : all.filter(({ name }) => name !== UNCOUNTED || process.getuid?.() !== 0)
      const submission = writeFiles(join(temporary, isolation.name), makeLabOfCases(small, cases))
      const labs = readCatalog(small.root)
      const grade = await gradeOne(submission, { root: small.root, labs, isolation, bounds: BOUNDS })
      const steps = grade.labs[0]?.steps ?? []
      expect(Object.fromEntries(cases.map(({ name }, index) => [name, verdictOf(steps[index])]))).toEqual(
        Object.fromEntries(cases.map(({ name, status }) => [name, `${status}, ${status === 'passed' ? 1 : 0} points`])),
      )
      expect(connections).toBe(0)
      for (const [name, text] of Object.entries(files)) expect(readFileSync(join(temporary, name), 'utf8')).toBe(text)
      expect(readdirSync(temporary).filter((name) => name.startsWith('brain-and-muscle-checker-'))).toEqual([])
      if (isolation !== dockerIsolation) return
      const left = await new Dockerode().listContainers({ all: true, filters: { label: ['brain-and-muscle.judge'] } })
      expect(left.filter(({ Labels }) => Labels['brain-and-muscle.judge']?.startsWith(temporary))).toEqual([])
    },
  )
})

function verdictOf(step: StepGrade | undefined): string {
  return `${step?.status}, ${step?.points} points`
}
