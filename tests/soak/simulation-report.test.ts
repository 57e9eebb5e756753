/**
 * A mistake in a whole simulated cluster is found, shrunk and told.
 *
 * @module-tag slow
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { slowStartBatches } from '#controllers/replicaset/slow-start.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import type { Recording } from '#pages/picture/recording.ts'
import { trySimulation } from './simulation.ts'

vi.mock('#controllers/replicaset/slow-start.ts', { spy: true })

it('reports a surplus pod of a ReplicaSet with one command, the rule, the writes and the function', async () => {
  vi.mocked(slowStartBatches).mockImplementation((count) => (count > 0 ? [count + 1] : []))
  vi.stubEnv('LAB_MINE', '4')
  onTestFinished(() => {
    vi.mocked(slowStartBatches).mockRestore()
    vi.unstubAllEnvs()
  })
  const { sentence, page: file = '', replay } = (await trySimulation(3))!
  const page = dirname(file)
  const text = readFileSync(join(root, file), 'utf8')
  const { marks, overviews, problem } = JSON.parse(/id="data">(.*?)<\/script>/.exec(text)![1]!) as Recording
  // The page ends with the wrong write, and its picture has the pod.
  expect(marks.at(-1)).toMatchObject({ label: 'create', about: problem?.about, symbol: 'reconcileReplicaSet' })
  expect(overviews.at(-1)?.pods.at(-1)?.id).toBe(problem?.about)
  onTestFinished(() => rmSync(join(root, page), { recursive: true }))
  const commands = sentence.match(/kubectl .*/g)
  expect(commands).toEqual([expect.stringMatching(/^kubectl create -f deployment-[\w-]+\.yaml$/)])
  expect(sentence).toMatch(/Broken rule \(replica-count\).*replicaset controller created Pod/s)
  expect(sentence).toContain('reconcileReplicaSet in labs/04-controllers/src/replicaset/reconcile.ts')
  expect(sentence).toMatch(/with our solutions, run: npm run soak -- simulation --from 3 --seeds 1$/)
  expect(replay).toMatch(/^npm run soak -- simulation --from 3 --seeds 1 --steps \d+ --mine 4$/)
  expect(existsSync(join(root, page, commands![0].split(' ').at(-1)!))).toBe(true)
})
