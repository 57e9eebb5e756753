/**
 * A learner's mistakes in a running cluster, and the way back from the worst one. The tests build on each other.
 *
 * @module-tag slow
 */
import { readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { outsideOfTests } from '#authoring/gate/command-line.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import type { Lease, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { localProcesses } from '#pages/dashboard/local-processes.ts'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'
import { type WatchedCluster, watchedCluster } from '#tests/testing/watched-cluster.ts'

const FLAGS = ['--runtime', 'fake', '--nodes', '1', '--etcd-members', '1']
const CYCLE = 'labs/03-scheduler/src/scheduling-cycle.ts'
const QUEUE = 'labs/03-scheduler/src/queue.ts'
const STORE = 'labs/02-apiserver/src/storage/object-store.ts'
const STORE_TESTS = 'labs/02-apiserver/tests/step-3-object-store.test.ts'
const PRECIOUS = { namespace: 'default', name: 'precious' }

let root: string
let cluster: WatchedCluster
beforeAll(() => {
  root = createLearnersCopy()
  writeFiles(join(root, 'labs/02-apiserver/src'), generateStubTree(root, '02-apiserver').files)
  cluster = watchedCluster(root, `mistakes-${process.pid}`, outsideOfTests())
})
afterAll(async () => {
  await cluster.command('down')
  rmSync(root, { recursive: true, force: true, maxRetries: 10 })
})

async function ask<Answer>(request: (client: ApiClient) => Promise<Answer>): Promise<Answer> {
  const client = createApiClient(loadKubeconfig(cluster.directory.kubeconfig))
  return request(client).finally(() => client.close())
}

function textOf(file: string): string {
  return readFileSync(join(root, file), 'utf8')
}

/** Replaces the stub's `throw` of one part. */
function writePart(file: string, symbol: string, body: string): void {
  const stub = new RegExp(`throw new NotImplemented\\(\\s*'[\\d.]+',\\s*'${symbol}',[^]*?\\.ts',?\\s*\\)`)
  cluster.save(file, readFileSync(join(root, file), 'utf8').replace(stub, body))
}

describe('a cluster with mistakes of the learner', { timeout: 600_000 }, () => {
  it('says at its start what really runs', async () => {
    writePart(QUEUE, 'backoffMs', 'return 1')
    writePart(QUEUE, 'SchedulingQueue.add', 'backoffMs(1)')
    cluster.saveWithLine(CYCLE, 'schedulePod', '')
    for (const file of ['ipvs.ts', 'nftables.ts']) {
      cluster.save(`labs/06-kube-proxy/src/${file}`, readFileSync(join(root, 'solutions/06-kube-proxy', file), 'utf8'))
    }
    const output = await cluster.command('up', '--detach', '--mine', '3,6', ...FLAGS)
    expect(output).toContain('Lab 3 (Scheduler): your code runs in 3.7.')
    expect(output).toContain('your present code of 3.7 has not passed')
    expect(output).toContain('Your SchedulingQueue runs once pop, retryLater and moveAll are written.')
    expect(output).toContain('Your backoffMs runs once SchedulingQueue is written.')
    expect(output).toMatch(/no component of this cluster uses your code of .*6\.12 to 6\.13/)
    await ask((client) => client.create(resources.configMaps, { metadata: PRECIOUS }))
  })

  it('has newer files and errors in its status, and keeps the Lease when a kill loads new code', async () => {
    const lease = { namespace: 'kube-system', name: 'kube-scheduler' }
    const holder = async () => (await ask((client) => client.get<Lease>(resources.leases, lease))).spec?.holderIdentity
    await expect.poll(holder).toBeTruthy()
    const holderBefore = await holder()
    cluster.saveWithLine(CYCLE, 'schedulePod', "throw new Error('first')")
    expect(await cluster.command('status')).toContain(`${CYCLE} is newer than the code that kube-scheduler runs`)
    expect(await cluster.command('explain', 'web')).toContain(`${CYCLE} is newer`)

    await cluster.command('kill', 'kube-scheduler')
    await expect.poll(() => cluster.command('status')).not.toContain('is newer')
    const spec = { containers: [{ name: 'web', image: 'web:1' }] }
    await ask((client) => client.create<Pod>(resources.pods, { metadata: { namespace: 'default', name: 'web' }, spec }))
    await expect.poll(() => cluster.command('status')).toMatch(/kube-scheduler: Your code has thrown .*\n.*first/)
    expect(await holder()).toBe(holderBefore)
    expect(cluster.components()['kube-scheduler']?.restarts).toBe(0)
    await cluster.command('down')
  })

  it('shows a second error in the same line, a loop and a syntax error under --watch', async () => {
    expect(await cluster.start('--mine', '2,3,5', ...FLAGS)).toContain("A copy of etcd's data")
    await cluster.says(/Your code has thrown .*\n.*first/)
    cluster.saveWithLine(CYCLE, 'schedulePod', "throw new Error('second')")
    await cluster.says(/Your code has thrown .*\n.*second/)
    cluster.saveWithLine(CYCLE, 'schedulePod', "while (true) console.log('again')")
    expect(await cluster.says(/Your loop in schedulePod \(.*cycle\.ts:\d+\) has blocked/)).toContain('left out')

    const { pid } = cluster.components()['kube-scheduler']!
    cluster.saveWithLine(CYCLE, 'schedulePod', 'if (')
    await cluster.says(/your earlier code still runs[\s\S]*cycle\.ts:\d+/)
    expect(cluster.components()['kube-scheduler']?.pid).toBe(pid)
  })

  it("shows a refusal in the API server's words, and the function at fault", async () => {
    cluster.saveWithLine(CYCLE, 'schedulePod', 'return { scheduled: true, nodeName: 0 }')
    await cluster.says(/The API server has refused a request of kube-scheduler.*\n.*cannot unmarshal number/)
    await cluster.says(/Step 3\.7 fails .*\n {4}.+\n {4}Fault in schedulePod \(/)
  })

  it('names an empty function, and tests what else is in a file without a written part', async () => {
    writePart('labs/03-scheduler/src/filters/resources.ts', 'fitsResources', '')
    await cluster.says(/Your fitsResources is empty[\s\S]*Fault in fitsResources \(.*\), which is empty/)
    const stub = generateStubTree(root, '03-scheduler').files.get('filters/resources.ts')!
    cluster.save('labs/03-scheduler/src/filters/resources.ts', `${stub}\nthrow new Error('at the top')`)
    await cluster.says(/kube-scheduler exits at its start[\s\S]*Step 3\.3 cannot run its tests.*\n.*at the top/)
    cluster.save('labs/03-scheduler/src/filters/resources.ts', stub)
    await cluster.says(/kube-scheduler has restarted/)
  })

  it('answers a save that it does not load', async () => {
    for (const [file, answer] of [
      ['labs/04-controllers/src/claims.ts', /claims\.ts changed.* --mine 2,3,4,5\./],
      ['labs/03-scheduler/given/schedule-one.ts', /schedule-one\.ts changed\. Given code is not loaded now/],
    ] as const) {
      cluster.save(file, `${textOf(file)}// edited\n`)
      await cluster.says(answer)
    }
  })

  it('loads a helper file that comes after its import, but leaves a stopped component stopped', async () => {
    cluster.save(
      CYCLE,
      `import './helper.ts'\n${readFileSync(join(root, 'solutions/03-scheduler/scheduling-cycle.ts'))}`,
    )
    await cluster.says(/Could not resolve/)
    cluster.save('labs/03-scheduler/src/helper.ts', "console.log('one')")
    await cluster.loadsAndPrints(/helper\.ts saved\. kube-scheduler/, /kube-scheduler \| one/)
    await cluster.command('stop', 'kube-scheduler')
    cluster.save('labs/03-scheduler/src/helper.ts', "console.log('two')")
    await cluster.says(/kube-scheduler stays stopped/)
    await cluster.command('start', 'kube-scheduler')
    await cluster.says(/kube-scheduler \| two/)
  })

  // On Windows, only an administrator may link a file.
  it.skipIf(process.platform === 'win32')('follows a link', async () => {
    writeFileSync(join(root, 'elsewhere.ts'), "console.log('three')")
    rmSync(join(root, 'labs/03-scheduler/src/helper.ts'))
    symlinkSync(join(root, 'elsewhere.ts'), join(root, 'labs/03-scheduler/src/helper.ts'))
    await cluster.says(/kube-scheduler \| three/)
    await cluster.says(/helper\.ts saved\. kube-scheduler (runs|has restarted)/)
    cluster.save('elsewhere.ts', "console.log('four')")
    await cluster.loadsAndPrints(/helper\.ts saved\. kube-scheduler/, /kube-scheduler \| four/)
  })

  it('does not say that a saved function runs if only our stand-in would call it', async () => {
    cluster.save(CYCLE, generateStubTree(root, '03-scheduler').files.get('scheduling-cycle.ts')!)
    await cluster.says(/kube-scheduler has restarted/)
    writePart(CYCLE, 'pickNode', 'return nodes[0]')
    await cluster.says(/kube-scheduler has restarted.*\nYour pickNode runs once schedulePod is written/)
    // Otherwise, this verdict would come in the middle of the next test.
    await cluster.says(/Fault in pickNode/)
  })

  it('loads wrong code of lab 2 only on request, even if the rest of its step is not written', async () => {
    const codeOfLab2 = (component: string) =>
      Object.entries(cluster.components()[component]!.code!.files).filter(([path]) => path.includes('02-apiserver'))
    const before = ['kube-apiserver', 'kubelet-node-1'].map(codeOfLab2)
    // The kubelet contains this file, too.
    const shared = before[1]![0]![0]
    writePart(STORE, 'encodeObject', 'return JSON.stringify(object.metadata)')
    await cluster.says(/Step 2\.3 fails .*\n.*\n.*Fault in encodeObject[\s\S]*not loaded.*npm run cluster -- load/)
    cluster.save(shared, `${readFileSync(join(root, shared))}\n// edited\n`)
    await cluster.says(/Its tests run first[\s\S]*your new code of lab 2 is not loaded/)

    await cluster.command('kill', 'kube-apiserver')
    cluster.saveWithLine('labs/05-kubelet/src/pleg.ts', 'diffRelist', "console.log('a relist')")
    await cluster.says(/kubelet-node-1 runs your new code/)
    await expect.poll(() => ask((client) => client.get(resources.configMaps, PRECIOUS))).toBeDefined()
    expect(['kube-apiserver', 'kubelet-node-1'].map(codeOfLab2)).toEqual(before)
    // Otherwise, the results of this save would come between those of the next test.
    await cluster.says(/Step 5\.5 passes[\s\S]*Write: /)
  })

  it('takes skipped tests for no pass, and tests a helper in JavaScript', async () => {
    const helper = 'labs/02-apiserver/src/storage/encode.js'
    const wrong = textOf(STORE)
    const tests = textOf(STORE_TESTS)
    writeFileSync(join(root, helper), 'export const encode = (value) => JSON.stringify(value)')
    writeFileSync(join(root, STORE_TESTS), tests.replace('describe(', 'describe.skip('))
    const right = textOf('solutions/02-apiserver/storage/object-store.ts').replace('JSON.stringify(', 'encode(')
    cluster.save(STORE, `import { encode } from './encode.js'\n${right}`)
    await cluster.says(/Step 2\.3 has skipped tests.*\n.*\.skip from .*object-store\.test\.ts[\s\S]*not loaded/)
    writeFileSync(join(root, STORE_TESTS), tests)
    cluster.save(STORE, textOf(STORE))
    await cluster.says(/kube-apiserver.* runs? your new code/)
    // Without a retry: the server answers by now.
    await ask((client) => client.get(resources.configMaps, PRECIOUS))

    cluster.save(helper, "export const encode = () => '{}'")
    await cluster.says(/Step 2\.3 fails [\s\S]*not loaded/)
    await cluster.command('down')
    writeFileSync(join(root, STORE), wrong)
  })

  it('waits at its start for the repair of a syntax error, and runs our lab 2 until it is asked to load', async () => {
    const wrong = textOf(STORE)
    writeFileSync(join(root, STORE), `${wrong}\nif (`)
    const starting = cluster.start('--mine', '2', ...FLAGS)
    await cluster.says(/object-store\.ts:\d+[\s\S]*when you have saved a repair/)
    cluster.save(STORE, wrong)
    const heldBack = 'Our code runs for all of lab 2'
    expect(await starting).toMatch(new RegExp(`Fault in encodeObject[\\s\\S]*${heldBack}`))
    expect(await cluster.command('status')).toContain(heldBack)
    expect(cluster.components()['kube-apiserver']?.code?.functions).toEqual([])
    const dashboard = localProcesses(cluster.directory)
    onTestFinished(() => dashboard.close())
    expect(dashboard.notices?.()).toMatchObject([{ title: expect.stringContaining(heldBack) }])

    await ask((client) => client.delete(resources.configMaps, PRECIOUS))
    expect(await cluster.command('load')).toMatch(/runs? your new code|It is loaded, but/)
    expect(await cluster.command('status')).not.toContain(heldBack)
    await cluster.says(/kube-apiserver has called your encodeObject/)
  })

  it('gets its objects back by the advice of the next start', async () => {
    expect(await cluster.command('restore')).toContain('Stop it first')
    await cluster.command('down')
    // Whether this start fails depends on which objects the wrong code has written.
    const advice = await cluster.command('up', '--detach', ...FLAGS)
    const [, copy] = /npm run cluster -- restore (\S+)/.exec(advice)!
    await cluster.command('down')
    expect(await cluster.command('restore', copy!)).toContain('is set aside')
    expect(await cluster.command('up', '--detach', ...FLAGS)).not.toContain('restore')
    expect(await ask((client) => client.get(resources.configMaps, PRECIOUS))).toMatchObject({ metadata: PRECIOUS })
  })
})
