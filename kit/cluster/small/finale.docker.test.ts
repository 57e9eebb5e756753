/**
 * `npm run finale`, as a learner who has finished nothing uses it.
 *
 * @module-tag slow
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import Dockerode from 'dockerode'
import { afterAll, expect, it } from 'vitest'
import { eventually } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'
import { readJsonFile } from '../data/cluster-directory.ts'
import { execInContainer } from '../network/container-exec.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { CLUSTER_LABEL } from '../network/network.ts'
import { NODE_LABEL, nodeContainerName } from '../network/node-container.ts'

const WITHIN_MS = 180_000
const cluster = createTestCluster(`finale-${process.pid}`)

describeWith(['docker', 'kubectl'], 'the finale', () => {
  afterAll(async () => {
    await cluster.down()
    cluster.forget()
  })

  it("serves a page through the proxy's rules, has logs, rolls, switches a node off, and leaves nothing behind", async () => {
    const docker = new Dockerode()
    const finale = spawn(process.execPath, ['cli/start.mjs', 'finale', '--name', cluster.directory.name])
    let output = ''
    for (const stream of [finale.stdout, finale.stderr]) stream.on('data', (text) => (output += text))
    await eventually(async () => expect(output).toContain('Ctrl-C stops everything'), WITHIN_MS)
    const url = /http:\/\/127\.0\.0\.1:\d+\//.exec(output)![0]
    const dockerName = readJsonFile<ClusterLayout>(cluster.directory.layoutFile)!.dockerName!
    const who = async () => (await (await fetch(`${url}who`)).json()) as { pod: string; version: string }
    expect(await (await fetch(url, { headers: { Accept: 'text/html' } })).text()).toMatch(/<code>shop-\S+, v1</)
    expect(await (await fetch(url)).text()).toMatch(/^Socks & Co. version 1, served by shop-/)
    const { pod } = await who()
    await expect.poll(() => cluster.kubectl('logs', pod)).toContain('GET /who')

    // The proxy is frozen first, because it would write its rules again.
    const proxy = cluster.state().components['kube-proxy-node-1']!.pid!
    process.kill(proxy, 'SIGSTOP')
    const flush = ['iptables', '--wait', '-t', 'nat', '-F', 'KUBE-SERVICES']
    await eventually(async () => {
      await execInContainer(docker, nodeContainerName(dockerName, 'node-1'), flush)
      expect((await fetch(url)).status).toBe(502)
    }, WITHIN_MS)
    process.kill(proxy, 'SIGCONT')
    await eventually(who, WITHIN_MS)

    finale.stdin.write('r\n')
    await eventually(async () => expect((await who()).version).toBe('2'), WITHIN_MS)

    finale.stdin.write('c\n')
    await eventually(async () => expect(output).toMatch(/Done, as with: docker kill \w{12}/), WITHIN_MS)

    finale.stdin.write('e\n')
    await eventually(async () => expect(output).toMatch(/Done, as with: npm run cluster -- kill etcd-\d/), WITHIN_MS)

    finale.stdin.write('o\n')
    await eventually(async () => expect(output).toContain('npm run cluster -- stop kube-apiserver'), WITHIN_MS)
    expect(cluster.state().components['kube-apiserver']).toMatchObject({ stopped: true })
    await eventually(who, WITHIN_MS)
    finale.stdin.write('o\n')
    await eventually(async () => expect(output).toContain('npm run cluster -- start kube-apiserver'), WITHIN_MS)

    const ofNode = [`${CLUSTER_LABEL}=${dockerName}`, `${NODE_LABEL}=node-2`]
    const containersOfNode = () => docker.listContainers({ filters: { label: ofNode } })
    await eventually(async () => expect((await containersOfNode()).length).toBeGreaterThan(1), WITHIN_MS)
    finale.stdin.write('n\n')
    await eventually(async () => expect(output).toContain('npm run cluster -- stop node-2'), WITHIN_MS)
    expect(await containersOfNode()).toEqual([])
    expect(cluster.state().components['kubelet-node-2']).toMatchObject({ stopped: true })
    finale.stdin.write('n\n')
    await eventually(async () => expect(output).toContain('npm run cluster -- start node-2'), WITHIN_MS)
    await eventually(async () => expect((await containersOfNode()).length).toBeGreaterThan(1), WITHIN_MS)

    finale.kill('SIGINT')
    expect((await once(finale, 'close'))[0]).toBe(130)
    const label = [`${CLUSTER_LABEL}=${dockerName}`]
    expect(await docker.listContainers({ all: true, filters: { label } })).toEqual([])
    await expect(fetch(url)).rejects.toThrow()
    expect(output).toContain('Now run your own app.')
  })
})
