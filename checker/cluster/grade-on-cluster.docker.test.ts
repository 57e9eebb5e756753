/**
 * A class is judged by the pods of a cluster while things go wrong, and gets the same points as on one machine.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 * @module-tag not-sampled
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Dockerode from 'dockerode'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'
import { makeClass } from '../make-class.ts'
import type { SubmissionGrade } from '../shared/results.ts'
import { NAMESPACE } from './job.ts'

const STUDENTS = 8
const NODE = 'node-2'
const MINUTES = 60_000
// One member saves processor time. The checker repeats requests that fail: grade-on-cluster.test.ts tests that.
const cluster = createTestCluster('graded', () => ['--etcd-members', '1'])
const place = mkdtempSync(join(tmpdir(), 'on-cluster-'))

beforeAll(() => cluster.up(), 10 * MINUTES)
afterAll(async () => {
  await cluster.down()
  cluster.forget()
  rmSync(place, { recursive: true, force: true })
}, 5 * MINUTES)

function check(out: string, ...options: string[]): ChildProcess {
  const command = ['cli/start.mjs', 'checker', join(place, 'class'), '--step', '6.1']
  const env = { ...process.env, VITEST: undefined, VITEST_POOL_ID: undefined }
  return spawn(process.execPath, [...command, '--out', join(place, out), ...options], { env, stdio: 'ignore' })
}

const onCluster = () => check('cluster', '--on-cluster', '--kubeconfig', cluster.directory.kubeconfig, '--workers', '3')

function gradesIn(out: string): Map<string, SubmissionGrade> {
  const names = existsSync(join(place, out)) ? readdirSync(join(place, out)) : []
  const grades = names
    .filter((name) => /^student-\d+\.json$/.test(name))
    .map((name) => JSON.parse(readFileSync(join(place, out, name), 'utf8')) as SubmissionGrade)
  return new Map(grades.map((grade) => [grade.id, grade]))
}

const seedsOf = (grades: ReturnType<typeof gradesIn>) =>
  [...grades].filter(([, { status }]) => status === 'graded').map(([id, { labs }]) => [id, labs[0]?.seed])

/**
 * The kubelet and kube-proxy run commands in their node's container. If the engine pauses it while one of them starts,
 * it can neither resume nor remove it. So both stand still meanwhile.
 */
async function pauseIfIdle(node: Dockerode.Container): Promise<void> {
  const pids = [`kubelet-${NODE}`, `kube-proxy-${NODE}`].map((name) => cluster.state().components[name]!.pid!)
  for (const pid of pids) process.kill(pid, 'SIGSTOP')
  try {
    expect((await node.inspect()).ExecIDs ?? []).toEqual([])
    await node.pause()
  } finally {
    for (const pid of pids) process.kill(pid, 'SIGCONT')
  }
}

it('judges each submission once, though it is stopped and then loses a node', { timeout: 40 * MINUTES }, async () => {
  makeClass(repositoryRoot, join(place, 'class'), STUDENTS)
  const stopped = onCluster()
  await vi.waitUntil(() => seedsOf(gradesIn('cluster')).length > 1, { timeout: 15 * MINUTES })
  stopped.kill('SIGINT')
  expect(await once(stopped, 'exit')).toEqual([130, null])
  const known = seedsOf(gradesIn('cluster'))

  const podsOn = (node: string) =>
    cluster.kubectl('get', 'pods', '-n', NAMESPACE, '--field-selector', `spec.nodeName=${node}`, '-o', 'name')
  const soon = { timeout: 10 * MINUTES, interval: 500 }
  await vi.waitUntil(async () => (await podsOn(NODE)) === '', soon)
  const continued = onCluster()
  await vi.waitUntil(async () => (await podsOn(NODE)) !== '', soon)
  const node = new Dockerode().getContainer(`bm-${cluster.directory.name}-${NODE}`)
  await vi.waitFor(() => pauseIfIdle(node), soon)
  expect(await once(continued, 'exit')).toEqual([0, null])
  await node.unpause()
  expect(await cluster.kubectl('get', 'jobs', '-n', NAMESPACE, '-o', 'name')).toBe('')

  // A random test gets new numbers whenever it runs.
  expect(seedsOf(gradesIn('cluster'))).toEqual(expect.arrayContaining(known))
  expect(await once(check('here'), 'exit')).toEqual([0, null])
  const points = (out: string) => [...gradesIn(out)].map(([id, grade]) => `${id}: ${grade.status} ${grade.points}`)
  expect(points('cluster')).toHaveLength(STUDENTS)
  expect(points('cluster')).toEqual(points('here'))
})
