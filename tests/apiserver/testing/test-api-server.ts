/**
 * Our whole API server over TLS on loopback, its state in memory or in an etcd, with a node, and with the
 * administrator's kubectl.
 */
import type { ApiServerOptions } from '#apiserver/given/server.ts'
import { type Authority, createAuthority } from '#cluster/certificates/pki.ts'
import type { ApiObject, Deployment, Node, ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { createEventRecorder, eventSubjectOf } from '#kit/client/event-recorder.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { parseYaml } from '#kit/yaml.ts'
import { type Machine, newNode, nodeConditions } from '#kubelet/node-status.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { kindRows } from './all-kinds.ts'
import { createKubectl, type Kubectl } from './kubectl.ts'
import { startProcessKubelet } from './process-kubelet.ts'
import { startServer } from './start-server.ts'

export interface TestApiServer {
  readonly kubectl: Kubectl
  /** The administrator's kubectl of another version; removed when the server stops. */
  kubectlOf(program: string): Kubectl
  readonly client: ApiClient
  readonly url: string
  /** Issues certificates that the server accepts. */
  readonly authority: Authority
  /** The kubectl of another user, with a certificate. It is removed when the server stops. */
  kubectlAs(user: string, groups?: readonly string[]): Promise<Kubectl>
  /** A client of another user, with a certificate. It is closed when the server stops. */
  clientAs(user: string, groups?: readonly string[]): Promise<ApiClient>
  /** A client that authenticates only with the token. */
  clientWithToken(token: string): ApiClient
  /** Creates the objects of YAML documents, in the namespace `default`. For objects that a test needs, and for no test of `kubectl create`. */
  create(manifests: string): Promise<void>
  /** Writes the status of an object ("pod web-1"), in place of its controller or kubelet. */
  setStatus(object: string, status: object): Promise<void>
  /** Creates a ReplicaSet, in place of the Deployment controller. */
  createReplicaSet(deployment: string, revision: number, image: string): Promise<void>
  createEvent(pod: string, reason: string, message: string): Promise<void>
  stop(): Promise<void>
}

/** @param etcd where the state is kept; in memory when not given */
export async function startTestApiServer(
  etcd: ApiServerOptions['etcd'] = createSimEtcdStore(),
  more: Pick<ApiServerOptions, 'audit' | 'clock' | 'extensions' | 'encryption' | 'proxyClient' | 'requestHeader'> = {},
): Promise<TestApiServer> {
  const authority = await createAuthority()
  const [serving, admin, kubeletClient, node] = await Promise.all([
    authority.issue({ commonName: 'kube-apiserver', usages: ['server'], ips: ['127.0.0.1'] }),
    authority.issue({ commonName: 'kubernetes-admin', organizations: ['system:masters'], usages: ['client'] }),
    authority.issue({
      commonName: 'kube-apiserver-kubelet-client',
      organizations: ['system:masters'],
      usages: ['client'],
    }),
    authority.issue({ commonName: 'node-1', usages: ['server'], ips: ['127.0.0.1'] }),
  ])
  const kubelet = await startProcessKubelet({
    certificate: node.cert,
    privateKey: node.key,
    clientCertificateAuthority: authority.cert,
  })
  const server = await startServer({
    etcd,
    tls: { certificate: serving.cert, privateKey: serving.key, clientCertificateAuthority: authority.cert },
    kubelet: {
      certificateAuthority: authority.cert,
      clientCertificate: kubeletClient.cert,
      clientPrivateKey: kubeletClient.key,
    },
    ...more,
  })
  const connection = {
    server: server.url,
    certificateAuthority: authority.cert,
    clientCertificate: admin.cert,
    clientKey: admin.key,
  }
  const client = createApiClient(connection)
  const kubectl = createKubectl(connection)
  // There is no controller that creates it.
  await client.create(resources.serviceAccounts, { metadata: { name: 'default', namespace: 'default' } })
  await client.create<Node>(resources.nodes, testNode(kubelet.port))

  const others: Kubectl[] = []
  const clients = [client]
  return {
    kubectl,
    client,
    url: connection.server,
    authority,
    kubectlOf(program) {
      const other = createKubectl(connection, program)
      others.push(other)
      return other
    },
    async kubectlAs(user, groups = []) {
      const { cert, key } = await authority.issue({ commonName: user, organizations: groups, usages: ['client'] })
      const other = createKubectl({ ...connection, clientCertificate: cert, clientKey: key })
      others.push(other)
      return other
    },
    async clientAs(user, groups = []) {
      const { cert, key } = await authority.issue({ commonName: user, organizations: groups, usages: ['client'] })
      const other = createApiClient({ ...connection, clientCertificate: cert, clientKey: key })
      clients.push(other)
      return other
    },
    clientWithToken: (token) =>
      createApiClient({ server: connection.server, certificateAuthority: authority.cert, token }),
    create: (manifests) => createObjects(client, manifests),
    async setStatus(object, status) {
      const [kind, name = ''] = object.split(' ')
      const resource = kind === 'pod' ? resources.pods : resources.deployments
      const ref = { namespace: 'default', name, subresource: 'status' }
      await client.patch(resource, ref, 'application/merge-patch+json', { status })
    },
    createReplicaSet: (deployment, revision, image) => createReplicaSet(client, deployment, revision, image),
    createEvent: (pod, reason, message) => createEvent(client, pod, reason, message),
    async stop() {
      for (const each of clients) each.close()
      await server.stop()
      await kubelet.stop()
      for (const each of [kubectl, ...others]) each.remove()
    },
  }
}

async function createObjects(client: ApiClient, manifests: string): Promise<void> {
  for (const document of manifests.split(/^---$/m)) {
    const object = parseYaml(document) as ApiObject
    const row = kindRows.find(({ resource: { kind, group, version } }) => {
      return kind === object.kind && object.apiVersion === (group ? `${group}/${version}` : version)
    })
    if (!row) throw new Error(`no kind ${object.apiVersion} ${object.kind}`)
    await client.create(row.resource, object, row.resource.namespaced ? { namespace: 'default' } : {})
  }
}

function testNode(kubeletPort: number): Node {
  const machine: Machine = {
    name: 'node-1',
    ip: '127.0.0.1',
    podCidr: '10.244.1.0/24',
    kubeletPort,
    machineId: '',
    bootId: '',
    cpus: 2,
    memoryBytes: 4 * 2 ** 30,
    diskBytes: 0,
    architecture: 'amd64',
    kernelVersion: '6.1',
    osImage: 'Linux',
    containerRuntimeVersion: 'containerd://1',
  }
  return newNode(machine, nodeConditions([], [], Date.now()))
}

async function createReplicaSet(client: ApiClient, owner: string, revision: number, image: string): Promise<void> {
  const deployment = await client.get<Deployment>(resources.deployments, { namespace: 'default', name: owner })
  const labels = { ...deployment.spec!.template.metadata?.labels, 'pod-template-hash': `hash${revision}` }
  await client.create<ReplicaSet>(resources.replicaSets, {
    metadata: {
      name: `${owner}-hash${revision}`,
      namespace: 'default',
      labels,
      annotations: { 'deployment.kubernetes.io/revision': `${revision}` },
      ownerReferences: [
        { apiVersion: 'apps/v1', kind: 'Deployment', name: owner, uid: deployment.metadata.uid, controller: true },
      ],
    },
    spec: {
      replicas: 0,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'web', image }] } },
    },
  })
}

async function createEvent(client: ApiClient, name: string, reason: string, message: string): Promise<void> {
  const events = createEventRecorder({ client, clock: systemClock, log: silentLog, component: 'default-scheduler' })
  const pod = await client.get(resources.pods, { namespace: 'default', name })
  events.record(eventSubjectOf(pod), 'Normal', reason, message)
  await events.flush()
}
