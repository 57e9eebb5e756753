/** Pods that need several steps of lab 5 at once, in a simulated cluster. `other-solutions` runs them with other code. */
import { beforeAll, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import { createTerminal } from '#simulation/terminal/terminal.ts'

const PODS = `
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  initContainers: [{ name: proxy, image: proxy, restartPolicy: Always }]
  containers: [{ name: main, image: web }]
---
apiVersion: v1
kind: Pod
metadata: { name: typo }
spec:
  restartPolicy: Never
  containers: [{ name: main, image: 'busybox:1.36', command: [nosuchprogram] }]
`

let cluster: SimulatedCluster
beforeAll(async () => {
  cluster = await createCluster({ nodes: 1, leaderElection: false })
  await applyManifest(cluster, PODS)
  await cluster.run(10_000)
})

const statusOf = (name: string) => cluster.get<Pod>(resources.pods, name)?.status

it('a sidecar is restarted after each crash, although it then has the newest attempt of its pod', async () => {
  const proxy = () => statusOf('web')?.initContainerStatuses?.[0]
  for (const restartCount of [1, 2]) {
    await cluster.play({ type: 'exit-container', namespace: 'default', pod: 'web', container: 'proxy', exitCode: 1 })
    await cluster.runUntil(() => proxy()?.restartCount === restartCount && proxy()?.ready === true, 60_000)
    expect(proxy()).toMatchObject({ restartCount, state: { running: {} } })
  }
})

it('kubectl logs works for a container whose command does not exist', async () => {
  expect(statusOf('typo')?.phase).toBe('Failed')
  let output = ''
  const exitCode = await createTerminal({ cluster }).run('kubectl logs typo', { write: (text) => (output += text) })
  expect(exitCode, output).toBe(0)
})
