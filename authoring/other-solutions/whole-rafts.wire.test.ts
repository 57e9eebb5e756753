/**
 * Kubernetes runs on somebody else's whole Raft, and loses no confirmed write while its leader is cut off and killed.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { copyFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { eventually, until } from '#testing/eventually.ts'
import { sample } from '#testing/sampling.ts'
import { describeWith } from '#testing/tools.ts'
import { runShell } from '#tests/testing/kit-folder.ts'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'
import { despiteElections } from '#tests/testing/test-cluster.ts'
import { readWholeRaft, WHOLE_RAFTS } from './whole-rafts.ts'

const CLUSTER = 'node cli/start.mjs cluster'
const START = 'node cli/start.mjs up --whole-raft --runtime fake --detach'
const LIMIT_MS = 10 * 60_000
const WAIT_MS = 2 * 60_000
/** Each pod takes so long that the rollout outlasts the faults. */
const SLOW_ROLLOUT = '{"spec":{"minReadySeconds":3,"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'

function createKit(raft: string) {
  const root = createLearnersCopy()
  writeFileSync(join(root, 'labs/01-etcd-raft/src/whole-raft.ts'), raft)
  const environment = { ...process.env, NO_COLOR: '1', KUBECONFIG: '.cluster/default/kubeconfig' }
  async function run(command: string): Promise<string> {
    const started = runShell(root, command, environment)
    if ((await started.exitCode) !== 0) throw new Error(`${command}\n${started.output()}`)
    return started.output()
  }
  onTestFinished(async () => {
    await run(`${CLUSTER} down --delete-data`)
    rmSync(root, { recursive: true, force: true, maxRetries: 10 })
  }, WAIT_MS)
  const findLeader = async () => /^(etcd-\d) +leader .* connected$/m.exec(await run(`${CLUSTER} status`))![1]!
  return { root, run, leader: () => eventually(findLeader, WAIT_MS) }
}

/** Creates one object after the other. A write that fails is not counted, whether it has happened or not. */
function keepCreating(run: (command: string) => Promise<string>, kind = 'configmap', flags = '') {
  const confirmed: string[] = []
  let isStopped = false
  const writing = (async () => {
    for (let count = 0; !isStopped; count++) {
      await run(`kubectl create ${kind} order-${count} ${flags}`).then(
        () => confirmed.push(`${kind.split(' ')[0]}/order-${count}`),
        () => undefined,
      )
      await sleep(100)
    }
  })()
  return {
    progress(): Promise<void> {
      const target = confirmed.length + 5
      return until(() => confirmed.length >= target, 'five more writes were confirmed')
    },
    async stop(): Promise<string[]> {
      isStopped = true
      await writing
      return confirmed
    },
  }
}

describeWith(['kubectl'], 'the small cluster on a whole Raft', () => {
  it('runs a whole etcd on it, and loses no confirmed write when the leader is killed', {
    timeout: LIMIT_MS,
  }, async () => {
    const { root, run } = createKit(readWholeRaft(WHOLE_RAFTS[0]))
    const etcd = 'small-etcd.ts'
    copyFileSync(join(root, 'solutions/01-etcd-raft', etcd), join(root, 'labs/01-etcd-raft/src', etcd))
    expect(await run(`${START} --small --name default --nodes 1`)).toMatch(/your code runs in 1\.14\D+1\.15/)
    const writer = keepCreating(run, 'service clusterip', '--tcp=80')
    onTestFinished(async () => void (await writer.stop()))
    await writer.progress()
    const leader = await eventually(async () => {
      const log = await run(`${CLUSTER} logs etcd-1`)
      return [...log.matchAll(/(etcd-\d) is the leader/g)].at(-1)![1]
    })
    await run(`${CLUSTER} kill ${leader}`)
    await writer.progress()
    const confirmed = await writer.stop()
    const names = await eventually(() => run('kubectl get services -o name'))
    expect(names.split('\n')).toEqual(expect.arrayContaining(confirmed))
  })
})

describeWith(['kubectl', 'etcdctl'], 'a cluster on a whole Raft', () => {
  it('says that etcd has no leader, if the Raft never elects one', {
    tags: 'not-sampled',
    timeout: LIMIT_MS,
  }, async () => {
    const { run } = createKit(
      readWholeRaft('heartbeats-only').replace('if (isMajorityWithMe(supporters.size)) becomeLeader()', ''),
    )
    await expect(run(START)).rejects.toThrow(/etcd has no leader.*\nMEMBER +ROLE.*\netcd-1 +(follower|candidate)/)
  })

  const chosen = sample(WHOLE_RAFTS, { of: 'Rafts', first: 1 })

  it.each(chosen)('%s loses no confirmed write, and starts without a cut', { timeout: LIMIT_MS }, async (name) => {
    const { run, leader } = createKit(readWholeRaft(name))
    const kubectl = (words: string) => despiteElections(() => run(`kubectl ${words}`))
    // The data comes from a cluster that has run the rest of the lab, and still gets a copy of its own.
    await run(`${START.replace('--whole-raft', '--mine 1')} && ${CLUSTER} down`)
    expect(await run(START)).toMatch(/go back to the copy.*your code runs in 1\.15/s)
    await kubectl('apply -f kit/examples/shop/shop.yaml')
    await kubectl('rollout status deployment shop')
    await kubectl(`patch deployment shop -p '${SLOW_ROLLOUT}'`)

    const writer = keepCreating(run)
    onTestFinished(async () => void (await writer.stop()))
    await kubectl('set env deployment shop RELEASE=2')
    const old = await leader()
    await run(`${CLUSTER} cut ${old}`)
    expect(await leader()).not.toBe(old)
    expect(await run(`${CLUSTER} status`)).toMatch(new RegExp(`^${old} .* cut off$`, 'm'))
    await writer.progress()
    await run(`${CLUSTER} heal`)
    await writer.progress()
    await run(`${CLUSTER} kill ${await leader()}`)
    await writer.progress()
    await eventually(() => run('kubectl rollout status deployment shop'), WAIT_MS)
    const confirmed = await writer.stop()

    const etcdctl = `export $(${CLUSTER} status | grep -o 'ETCDCTL_.*') && etcdctl`
    const addMember = run(`${etcdctl} member add etcd-4 --peer-urls https://127.0.0.1:1`)
    await expect(addMember).rejects.toThrow('has no changes of membership')

    await run(`${CLUSTER} cut etcd-1 && ${CLUSTER} down`)
    await run(START)
    expect(await run(`${CLUSTER} status`)).not.toContain('cut off')
    expect((await kubectl('get configmaps -o name'))!.split('\n')).toEqual(expect.arrayContaining(confirmed))
  })
})
