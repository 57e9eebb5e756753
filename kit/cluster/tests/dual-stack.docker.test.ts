/**
 * A cluster with IPv4 and IPv6, and real pods on both nodes.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag not-sampled
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { askUntil } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'

const { up, down, kubectl, forget, directory } = createTestCluster(`dual-stack-${process.pid}`, () => [
  '--ip-family',
  'dual',
])

describeWith(['docker', 'kubectl'], 'a dual-stack cluster', () => {
  beforeAll(up)
  afterAll(async () => {
    await down()
    forget()
  })

  it('leads both addresses of a Service to the pods on both nodes', async () => {
    const command = ['--', 'node', '/demo/server.mjs']
    await kubectl('create', 'deployment', 'web', '--image=brain-and-muscle/demo:1', '--replicas=2', ...command)
    await kubectl('create', 'service', 'clusterip', 'web', '--tcp=80:8080')
    await kubectl('patch', 'service', 'web', '-p', '{"spec":{"ipFamilyPolicy":"RequireDualStack"}}')
    await kubectl('rollout', 'status', 'deployment/web', '--timeout=200s')
    const pods = (await kubectl('get', 'pods', '-o', 'jsonpath={.items[*].metadata.name}')).split(' ').sort()
    const addresses: string[] = JSON.parse(await kubectl('get', 'service', 'web', '-o', 'jsonpath={.spec.clusterIPs}'))
    expect(addresses.map((address) => address.includes(':'))).toEqual([false, true])
    for (const address of addresses) {
      const host = address.includes(':') ? `[${address}]` : address
      const ask = `fetch('http://${host}').then((answer) => answer.text()).then(console.log)`
      const answered = new Set<string>()
      const all = await askUntil(
        async () => answered.add(await kubectl('exec', pods[0]!, '--', 'node', '-e', ask)),
        ({ size }) => size === pods.length,
      )
      expect([...all].sort(), address).toEqual(pods)
    }
  })
  it('keeps clients away from a pod at both addresses, if a NetworkPolicy says so', async () => {
    const names = await kubectl('get', 'pods', '-o', 'jsonpath={.items[*].metadata.name}')
    const [name = '', other = ''] = names.split(' ')
    const ips: { ip: string }[] = JSON.parse(await kubectl('get', 'pod', name, '-o', 'jsonpath={.status.podIPs}'))
    const answers = async (ip: string) => {
      const url = `http://${ip.includes(':') ? `[${ip}]` : ip}:8080`
      const ask = `fetch('${url}').then(() => console.log('answered'), () => console.log('refused'))`
      return (await kubectl('exec', other, '--', 'node', '-e', ask)).trim()
    }
    for (const { ip } of ips) expect(await answers(ip), ip).toBe('answered')
    const spec = { podSelector: { matchLabels: { app: 'web' } }, policyTypes: ['Ingress'] }
    const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'closed' }, spec }
    const file = join(directory.root, 'closed.json')
    writeFileSync(file, JSON.stringify(policy))
    await kubectl('create', '-f', file)
    const isRefused = (answer: string) => answer === 'refused'
    for (const { ip } of ips) expect(await askUntil(() => answers(ip), isRefused)).toBe('refused')
  })
})
