/**
 * A cluster with `--proxy-mode ipvs`, wherever the kernel has IPVS. The tests build on each other.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import Dockerode from 'dockerode'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { execInContainer } from '#cluster/network/container-exec.ts'
import { nodeContainerName } from '#cluster/network/node-container.ts'
import { URL_ANNOTATION } from '#controllers/given/cloud/finalizer.ts'
import { eventually } from '#testing/eventually.ts'
import { missingTools, skipWithout } from '#testing/tools.ts'
import { missingForIpvs } from '#tests/testing/ipvs-needs.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'

const WITHIN_MS = 180_000
const name = `ipvs-${process.pid}`
const missing = [...missingForIpvs, ...missingTools(['docker', 'kubectl'])]

/**
 * Each pod is a server and a client. At port 7000, it answers each message with its name and the client's address. At
 * port 7001, the test tells it to send a message. With "keep", it uses the same connection or UDP flow as before.
 */
const PROGRAM = `
  const answer = (address) => process.env.POD + ' ' + address
  net.createServer((socket) => socket.on('error', () => {}).on('data', () => socket.write(answer(socket.remoteAddress))))
    .listen(7000, '0.0.0.0')
  const udp = dgram.createSocket('udp4', (_, { address, port }) => udp.send(answer(address), port, address)).bind(7000)
  const kept = {}
  http.createServer(async ({ url }, response) => {
    const [, protocol, host, port, keep] = url.split('/')
    const isNew = !kept[url]
    const socket = kept[url] ?? (protocol === 'tcp' ? new net.Socket() : dgram.createSocket('udp4')).on('error', () => {})
    if (keep) kept[url] = socket
    const signal = AbortSignal.timeout(5000)
    try {
      if (isNew) await events.once(socket.connect(Number(port), host) ?? socket, 'connect', { signal })
      protocol === 'tcp' ? socket.write('?') : socket.send('?')
      response.end((await events.once(socket, protocol === 'tcp' ? 'data' : 'message', { signal }))[0])
    } catch (error) {
      response.end(signal.aborted ? 'dropped' : error.code)
    }
    if (!keep) protocol === 'tcp' ? socket.destroy() : socket.close()
  }).listen(7001)
  process.on('SIGTERM', () => process.exit())`

const PODS = { a: 'node-1', b: 'node-2', friend: 'node-1', stranger: 'node-1', host: 'node-1' } as const
type Pod = keyof typeof PODS

describe('a cluster with --proxy-mode ipvs', { ...skipWithout(missing), timeout: 900_000 }, () => {
  let flags = ['--proxy-mode', 'ipvs']
  const cluster = createTestCluster(name, () => ['--etcd-members', '1', ...flags])
  const { kubectl } = cluster
  const docker = new Dockerode()
  const soon = (check: () => Promise<unknown>) => eventually(check, WITHIN_MS)
  /** Of pods and nodes, by their names. */
  const ips: Record<string, string> = {}

  async function apply(...items: readonly object[]): Promise<void> {
    const file = join(cluster.directory.root, 'objects.json')
    writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
    await kubectl('apply', '--validate=false', '-f', file)
  }

  /** A Service for TCP and UDP in front of the pods a and b. Its cluster IP and its node port end in `number`. */
  function service(number: number, spec: object = {}): object {
    const ports = ['TCP', 'UDP'].map((protocol) => ({
      name: protocol.toLowerCase(),
      protocol,
      port: 80 + number,
      targetPort: 7000,
      nodePort: 30_000 + number,
    }))
    return {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: `web-${number}` },
      spec: { type: 'NodePort', clusterIP: `10.96.0.${100 + number}`, selector: { app: 'web' }, ports, ...spec },
    }
  }

  /** The pod that answers and the client that it sees, such as "a 10.244.1.5"; or "ECONNREFUSED" or "dropped". */
  const ask = async (client: Pod, target: string) => (await fetch(`http://${ips[client]}:7001/${target}`)).text()

  /** The different results of four connections. Of an answer, only the name of the pod counts. */
  async function results(client: Pod, target: string): Promise<string[]> {
    const answers = await Promise.all([1, 2, 3, 4].map(() => ask(client, target)))
    return [...new Set(answers.map((answer) => answer.split(' ')[0]!))].sort()
  }

  const expectSoon = (client: Pod, target: string, expected: readonly string[]) =>
    soon(async () => expect(await results(client, target), `${client} to ${target}`).toEqual(expected))

  async function inNode(...command: string[]): Promise<string> {
    return (await execInContainer(docker, nodeContainerName(name, 'node-1'), command)).stdout
  }

  const warnings = (service: string) =>
    kubectl('get', 'events', `--field-selector=type=Warning,involvedObject.name=${service}`)

  beforeAll(async () => {
    await cluster.up()
    const pods = Object.entries(PODS).map(([pod, nodeName]) => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: pod, labels: { pod, ...(pod.length === 1 && { app: 'web' }) } },
      spec: {
        nodeName,
        hostNetwork: pod === 'host',
        containers: [
          {
            name: 'main',
            image: 'brain-and-muscle/demo:1',
            command: ['node', '--eval', PROGRAM],
            env: [{ name: 'POD', value: pod }],
          },
        ],
      },
    }))
    await apply(...pods, service(1))
    await kubectl('wait', '--for=condition=Ready', 'pods', '--all', '--timeout=500s')
    for (const { metadata, status } of JSON.parse(await kubectl('get', 'pods,nodes', '-o', 'json')).items)
      ips[metadata.name] = status.podIP ?? status.addresses[0].address
  }, 900_000)
  afterAll(() => cluster.npmScript('cluster', 'down', '--delete-data', '--name', name), 900_000)

  it('serves cluster IPs and node ports with IPVS: for pods, for the node, and for an endpoint itself', async () => {
    for (const protocol of ['tcp', 'udp'])
      for (const client of ['friend', 'host', 'a'] as const)
        for (const address of ['10.96.0.101/81', `${ips['node-1']}/30001`, `${ips['node-2']}/30001`])
          await expectSoon(client, `${protocol}/${address}`, ['a', 'b'])
    expect(await ask('friend', 'tcp/web-1/81')).toMatch(new RegExp(`^[ab] ${ips.friend}$`))
    expect(await ask('friend', 'tcp/10.96.0.101/7000')).toBe('dropped')
    expect(await inNode('ipvsadm', '-Ln')).toMatch(new RegExp(`TCP +10.96.0.101:81 rr\n +-> ${ips.a}:7000 +Masq +1`))
    expect(await inNode('iptables-save')).not.toContain(`--to-destination ${ips.a}`)
  })

  it('lets a NetworkPolicy hold through a cluster IP and a node port, in both directions', async () => {
    const policy = (spec: object) => ({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'only' },
      spec,
    })
    const pod = (pod: Pod) => ({ matchLabels: { pod } })
    await apply(
      policy({ podSelector: { matchLabels: { app: 'web' } }, ingress: [{ from: [{ podSelector: pod('friend') }] }] }),
    )
    for (const protocol of ['tcp', 'udp']) {
      for (const address of ['10.96.0.101/81', `${ips['node-1']}/30001`, `${ips['node-2']}/30001`])
        await expectSoon('stranger', `${protocol}/${address}`, ['ECONNREFUSED'])
      await expectSoon('friend', `${protocol}/10.96.0.101/81`, ['a', 'b'])
    }
    const fromOutside = fetch(`http://${ips['node-1']}:30001`)
    await expect(fromOutside).rejects.toMatchObject({ cause: { code: 'ECONNREFUSED' } })

    await apply(
      policy({ podSelector: pod('stranger'), policyTypes: ['Egress'], egress: [{ to: [{ podSelector: pod('b') }] }] }),
    )
    await expectSoon('stranger', 'tcp/web-1/81', ['ECONNREFUSED', 'b'])
    await expectSoon('stranger', `tcp/${ips['node-1']}/30001`, ['ECONNREFUSED', 'b'])
    await kubectl('delete', 'networkpolicy', 'only')
  })

  it('lets only the source ranges use a load balancer, also if a second Service wants its address', async () => {
    const restricted = service(2, { type: 'LoadBalancer', loadBalancerSourceRanges: [`${ips.friend}/32`] })
    const open = service(3, { type: 'LoadBalancer', selector: { pod: 'b' }, ports: [{ port: 82, targetPort: 7000 }] })
    await apply(restricted)
    await expectSoon('friend', `tcp/${ips['node-1']}/82`, ['a', 'b'])
    await apply(open)
    await expectSoon('stranger', 'tcp/10.96.0.103/82', ['b'])
    await soon(async () => expect(await warnings('web-3')).toMatch(/AddressInUse.*default\/web-2:tcp/))
    for (const node of ['node-1', 'node-2']) {
      await expectSoon('friend', `tcp/${ips[node]}/82`, ['a', 'b'])
      for (const client of ['stranger', 'host'] as const)
        expect(await results(client, `tcp/${ips[node]}/82`), `${client} to ${node}`).toEqual(['dropped'])
    }
    await kubectl('delete', 'service', 'web-2')
    await expectSoon('stranger', `tcp/${ips['node-1']}/82`, ['b'])
  })

  it('has session affinity, external IPs, traffic policies, and Services without endpoints or on a node', async () => {
    const local = { internalTrafficPolicy: 'Local', externalTrafficPolicy: 'Local' }
    await apply(
      service(4, { sessionAffinity: 'ClientIP', externalIPs: ['10.96.200.1'] }),
      service(5, local),
      service(6, { ...local, selector: { pod: 'b' } }),
      service(7, { selector: { pod: 'none' } }),
      service(8, { selector: { pod: 'host' } }),
    )
    for (const address of ['10.96.0.104/84', '10.96.200.1/84'])
      await soon(async () => expect(String(await results('friend', `tcp/${address}`))).toMatch(/^[ab]$/))
    await expectSoon('friend', 'tcp/10.96.0.105/85', ['a'])
    await soon(async () => expect(await ask('b', `tcp/${ips['node-1']}/30005`)).toMatch(/^a /))
    await soon(async () => expect(await warnings('web-5')).toContain('LocalEndpointsOnly'))
    await expectSoon('friend', `tcp/${ips['node-1']}/30006`, ['b'])
    await expectSoon('friend', 'tcp/10.96.0.106/86', ['dropped'])
    await expectSoon('b', `tcp/${ips['node-1']}/30006`, ['dropped'])
    await expectSoon('friend', 'tcp/10.96.0.107/87', ['ECONNREFUSED'])
    await expectSoon('friend', `tcp/${ips['node-1']}/30007`, ['ECONNREFUSED'])
    for (const client of ['friend', 'b', 'host'] as const) await expectSoon(client, 'tcp/10.96.0.108/88', ['host'])
    expect((await fetch(`http://${ips['node-1']}:10256/healthz`)).status).toBe(200)
  })

  it('keeps the open connections of a pod that leaves, and moves its UDP flows and its clients with affinity', async () => {
    const affinity = { sessionAffinity: 'ClientIP' }
    await apply(service(9, { ...affinity, selector: { pod: 'a' } }))
    await expectSoon('friend', 'tcp/10.96.0.109/89', ['a'])
    for (const protocol of ['tcp', 'udp']) expect(await ask('friend', `${protocol}/10.96.0.109/89/keep`)).toMatch(/^a /)
    await apply(service(9, { ...affinity, selector: { pod: 'b' } }))
    await expectSoon('friend', 'tcp/10.96.0.109/89', ['b'])
    await expectSoon('friend', 'udp/10.96.0.109/89/keep', ['b'])
    expect(await ask('friend', 'tcp/10.96.0.109/89/keep')).toMatch(/^a /)
    expect(await inNode('ipvsadm', '-Ln', '-t', '10.96.0.109:89')).toMatch(new RegExp(`${ips.a}:7000 +Masq +0 +1 `))
  })

  it('writes the table again when a node has restarted', async () => {
    await docker.getContainer(nodeContainerName(name, 'node-2')).restart({ t: 0 })
    await expectSoon('b', 'tcp/10.96.0.101/81', ['a', 'b'])
    await expectSoon('friend', `tcp/${ips['node-2']}/30001`, ['a', 'b'])
  })

  it('runs the shop and hello.yaml, and the shop behind a load balancer of --cloud', async () => {
    await kubectl('delete', 'pods,services', '--all', '--now')
    await cluster.down()
    flags = [...flags, '--cloud']
    await cluster.up()
    await kubectl('apply', '-f', 'kit/examples/hello.yaml', '-f', 'kit/examples/shop/shop.yaml')
    await kubectl('wait', '--for=condition=Available', 'deployments', '--all', '--timeout=500s')
    for (const app of ['hello', 'shop']) {
      const pods = await kubectl('get', 'pods', '-l', `app=${app}`, '-o', 'jsonpath={.items[*].metadata.name}')
      const visits = `for n in 1 2 3; do busybox wget -qO- http://${app}; done`
      await soon(async () => {
        const answers = await kubectl('exec', 'client', '--', 'sh', '-c', visits)
        expect(answers.match(new RegExp(`${app}-\\S+`, 'g'))?.sort()).toEqual(pods.split(' ').sort())
      })
    }
    await kubectl('patch', 'service', 'shop', '-p', '{"spec":{"type":"LoadBalancer","externalTrafficPolicy":"Local"}}')
    await soon(async () => {
      const url = await kubectl('get', 'service', 'shop', '-o', `jsonpath={.metadata.annotations.${URL_ANNOTATION}}`)
      expect(await (await fetch(url)).text()).toContain('Socks & Co.')
    })
  })
})
