/**
 * The terminal of a real cluster leads from save to save, and stops controllers that run away. The tests build on each
 * other. `lead.test.ts` and `runaway.test.ts` have the single rules.
 *
 * @module-tag slow
 */
import { execFile } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { outsideOfTests } from '#authoring/gate/command-line.ts'
import { readNotes } from '#course/passes/note-file.ts'
import { generateStub } from '#course/stubs/generate-stub.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'
import { type WatchedCluster, watchedCluster } from '#tests/testing/watched-cluster.ts'

const FLAGS = ['--mine', '3,4', '--runtime', 'fake', '--nodes', '1', '--etcd-members', '1']
const SCHEDULER = 'labs/03-scheduler/src'
const PORTS = `${SCHEDULER}/filters/ports.ts`
const QUEUE = `${SCHEDULER}/queue.ts`
const CLAIMS = 'labs/04-controllers/src/claims.ts'
const CONTROLLERS = 'kube-controller-manager'
/** In the cluster, each call also sleeps. Otherwise, there would be thousands of pods by the time that the tests fail. */
const FORGETS_OWN_PODS = `if (process.env.CLUSTER_SUPERVISED) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 30)
  const orphans = candidates.filter(
    (each) => !controllerOf(each) && matchesLabelSelector(selector, each.metadata.labels),
  )
  return { claimed: orphans, adopt: orphans, release: [] }`

let root: string
let cluster: WatchedCluster
beforeAll(() => {
  root = createLearnersCopy()
  writeFiles(join(root, 'labs/04-controllers/src'), generateStubTree(root, '04-controllers').files)
  cluster = watchedCluster(root, `lead-${process.pid}`, outsideOfTests())
})
afterAll(async () => {
  await cluster.command('down')
  rmSync(root, { recursive: true, force: true, maxRetries: 10 })
})

/** Our solution of this file, with stubs in the place of these parts. */
function solutionOf(file: string, ...unwritten: string[]): string {
  const source = readFileSync(join(root, solutionFile(file)), 'utf8')
  return generateStub(source, solutionFile(file), file, (_, symbol) => !unwritten.includes(symbol)).text!
}

function runLab(step: string): Promise<string> {
  const options = { cwd: root, env: { ...outsideOfTests(), NO_COLOR: '1' } }
  return new Promise((resolve) =>
    execFile(process.execPath, ['cli/start.mjs', 'lab', step], options, (_, stdout) => resolve(stdout)),
  )
}

async function ask<Answer>(request: (client: ApiClient) => Promise<Answer>): Promise<Answer> {
  const client = createApiClient(loadKubeconfig(cluster.directory.kubeconfig))
  return request(client).finally(() => client.close())
}

describe('a cluster under --watch', { timeout: 600_000 }, () => {
  it('leads from its start into the first step', async () => {
    await cluster.start(...FLAGS)
    expect(await cluster.says(/Write: fitsResources \(.*resources\.ts:\d+\)/)).not.toContain('Things to try')
    cluster.save(`${SCHEDULER}/filters/resources.ts`, solutionOf(`${SCHEDULER}/filters/resources.ts`))
    await cluster.says(/Your first task is done.*\nSee the cure: .*\nNext: portsCollide \(/)
    cluster.save(PORTS, solutionOf(PORTS, 'hasFreePorts'))
    await cluster.says(/portsCollide passes its tests\.\nNext: hasFreePorts \(.*ports\.ts:\d+\)/)
  })

  it("names the learner's file if a function is gone, and shows a type error", async () => {
    cluster.save(PORTS, solutionOf(PORTS).replace(/^export function portsCollide[\s\S]*/m, '/* $& */'))
    expect(await cluster.says(/ports\.ts does not export portsCollide/)).not.toContain('solutions/')
    cluster.save(PORTS, solutionOf(PORTS).replace('a.protocol', 'a.protocl'))
    await cluster.says(/Fault in portsCollide[\s\S]*ports\.ts:\d+\n[\s\S]*'protocl'/)
  })

  it('ends the step after the repair, and notes its pass', async () => {
    cluster.save(PORTS, solutionOf(PORTS))
    await cluster.says(/Step 3\.3 passes[\s\S]*Next: step 3\.2.*\n.*npm run guide 3\.2\n.*Write: podRequests/)
    expect(readNotes(root, '03-scheduler').map(({ step }) => step)).toEqual(['3.3'])
  })

  it('names the planned second round', async () => {
    const firstRound =
      'this.#active.set(objectKey(pod), { pod, attempts: 0, sinceMs: nowMs, movesSeen: 0 })\n    if (pod) return'
    const withFirstRound = (text: string) => text.replace(/^ {2}add\(.*\{$/m, `$&\n    ${firstRound}`)
    cluster.save(QUEUE, withFirstRound(solutionOf(QUEUE, 'SchedulingQueue.moveAll')))
    await cluster.says(/Next: SchedulingQueue\.moveAll/)
    cluster.save(QUEUE, withFirstRound(solutionOf(QUEUE)))
    const output = await cluster.says(/Next: the planned second round of SchedulingQueue\.add \(.*queue\.ts:\d+\)/)
    expect(output).not.toContain('Fault in')
    cluster.save(QUEUE, solutionOf(QUEUE))
    await cluster.says(/Step 3\.1 passes[\s\S]*Next: step 3\.2/)
  })

  it('shares what is finished with npm run lab, which offers no second cluster', async () => {
    const output = await runLab('3.1')
    expect(output).toContain('Next: npm run lab 3.2 ')
    expect(output).not.toContain('npm start')
  })

  it('tests a step that is written before it ends the core', async () => {
    for (const file of ['pod-requests.ts', 'cache.ts', 'scheduling-cycle.ts']) {
      cluster.save(`${SCHEDULER}/${file}`, solutionOf(`${SCHEDULER}/${file}`))
    }
    await cluster.says(/You have finished the core of lab 3[\s\S]*Write: claim/)
    rmSync(join(root, '.lab/verdicts'), { recursive: true })
    cluster.save(QUEUE, `${solutionOf(QUEUE)}// edited\n`)
    await cluster.says(/You have finished the core of lab 3/)
  })

  it('stops controllers that create pods without end, and keeps them stopped until a repair cleans up', async () => {
    const isStopped = () => cluster.components()[CONTROLLERS]?.stopped
    // A start tests no code of lab 4, so the guard has to do that.
    await cluster.command('down')
    cluster.saveWithLine(CLAIMS, 'claim', FORGETS_OWN_PODS)
    await cluster.start(...FLAGS)
    const labels = { app: 'shop' }
    // No scheduler has this name, so no kubelet has to start and stop all these pods.
    const podSpec = { schedulerName: 'none', containers: [{ name: 'shop', image: 'shop:1' }] }
    const template = { metadata: { labels }, spec: podSpec }
    // The mistake also creates ReplicaSets. The repair must empty them, although no pod becomes available.
    const strategy = { rollingUpdate: { maxUnavailable: '100%' } }
    const spec = { replicas: 3, selector: { matchLabels: labels }, strategy, template }
    await ask((client) =>
      client.create(resources.deployments, { metadata: { namespace: 'default', name: 'shop' }, spec }),
    )
    await cluster.says(/kube-controller-manager is stopped until your code.*\n.*fails its tests/)
    await expect.poll(isStopped).toBe(true)

    cluster.saveWithLine(CLAIMS, 'claim', `// a comment\n${FORGETS_OWN_PODS}`)
    await cluster.says(/kube-controller-manager stays stopped until your code passes[\s\S]*counts 0 of its own 3 pods/)
    await cluster.says(/kube-controller-manager is stopped until your code.*\n.*fails its tests/)
    cluster.save(CLAIMS, 'if (')
    await cluster.says(/It is not loaded/)
    expect(isStopped()).toBe(true)

    cluster.save(CLAIMS, solutionOf(CLAIMS))
    await cluster.says(/Your first task is done[\s\S]*kube-controller-manager runs again/)
    const countPods = async () => (await ask((client) => client.list(resources.pods))).items.length
    await expect.poll(countPods, { timeout: 240_000, interval: 1_000 }).toBe(3)
    expect(isStopped()).toBeUndefined()
  })
})
