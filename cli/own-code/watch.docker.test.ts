/**
 * A save brings the learner's code into a cluster with real containers.
 *
 * @module-tag early
 */
import { rmSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { outsideOfTests } from '#authoring/gate/command-line.ts'
import type { Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { describeWith } from '#testing/tools.ts'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'
import { watchedCluster } from '#tests/testing/watched-cluster.ts'

describeWith(['docker'], 'npm start -- --mine 3,5 --watch', () => {
  it('restarts only the components with the saved file, and keeps the containers', { timeout: 600_000 }, async () => {
    const root = createLearnersCopy()
    const cluster = watchedCluster(root, `watch-${process.pid}`, outsideOfTests())
    onTestFinished(async () => {
      await cluster.command('down', '--delete-data')
      rmSync(root, { recursive: true, force: true, maxRetries: 10 })
    })
    await cluster.start('--mine', '3,5', '--etcd-members', '1')
    const client = createApiClient(loadKubeconfig(cluster.directory.kubeconfig))
    onTestFinished(() => client.close())
    const metadata = { namespace: 'default', name: 'shop' }
    const pod = () => client.get<Pod>(resources.pods, metadata)
    const before = cluster.components()

    const choice = "console.log('I choose', 2); return 'node-2'"
    cluster.saveWithLine('labs/03-scheduler/src/scheduling-cycle.ts', 'pickNode', choice)
    await cluster.says(/scheduling-cycle\.ts saved\. kube-scheduler runs your new code/)
    const containers = [{ name: 'shop', image: 'brain-and-muscle/shop:1' }]
    await client.create<Pod>(resources.pods, { metadata, spec: { containers } })
    await cluster.says(/has called your .*pickNode[\s\S]*kube-scheduler \| I choose 2/)
    expect(await cluster.says(/Step 3\.7 fails \d+ of \d+ tests/)).not.toContain('became leader')
    await expect.poll(pod).toMatchObject({ spec: { nodeName: 'node-2' }, status: { phase: 'Running' } })
    const { containerID } = (await pod()).status!.containerStatuses![0]!

    cluster.saveWithLine('labs/05-kubelet/src/pod-actions.ts', 'computePodActions', "console.log('a sync')")
    await cluster.loadsAndPrints(/kubelet-node-1 and kubelet-node-2 run your new code/, /kubelet-node-2 \| a sync/)
    await cluster.says(/computePodActions pass their tests\.[\s\S]*Next: shouldRestart/)
    expect((await pod()).status?.containerStatuses).toMatchObject([{ containerID, restartCount: 0 }])
    const restarted = Object.entries(cluster.components()).filter(([name, { pid }]) => pid !== before[name]!.pid)
    expect(restarted.map(([name]) => name)).toEqual(['kube-scheduler', 'kubelet-node-1', 'kubelet-node-2'])
    for (const [name, { restarts }] of restarted) expect(restarts).toBe(before[name]!.restarts)
    expect((await client.get<Node>(resources.nodes, { name: 'node-1' })).status?.allocatable?.pods).toBe('30')
  })
})
