/**
 * Our control plane in this process, with its state in memory and two simulated nodes, for the recorded commands.
 *
 * The token "admin" belongs to the cluster administrator.
 */
import { type CertificateAndKey, createAuthority } from '#cluster/certificates/pki.ts'
import { startControllerManager } from '#controllers/given/controller-manager.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import type { UserInfo } from '#kit/contracts/apiserver.ts'
import type { Log } from '#kit/contracts/log.ts'
import { startScheduler } from '#scheduler/given/scheduler.ts'
import { createSimEtcdStore, type SimEtcdStore } from '#simulators/etcd-store.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { type StartedServer, startServer } from '#tests/apiserver/testing/start-server.ts'
import { startHollowNode } from './hollow-node.ts'

export interface CompatCluster {
  /** "https://127.0.0.1:40123" */
  readonly server: string
  readonly certificateAuthority: string
  /** Any certificate with its key, for commands that need files. */
  readonly certificate: string
  readonly privateKey: string
  /** Resolves when there was no write for some time. */
  quiet(): Promise<void>
  stop(): Promise<void>
}

const USERS: ReadonlyMap<string, UserInfo> = new Map(
  Object.entries({
    'kube-controller-manager': { name: 'system:kube-controller-manager', groups: [] },
    'kube-scheduler': { name: 'system:kube-scheduler', groups: [] },
    'hollow-1': { name: 'system:node:hollow-1', groups: ['system:nodes'] },
    'hollow-2': { name: 'system:node:hollow-2', groups: ['system:nodes'] },
  }),
)

const QUIET_MS = 400
const QUIET_TIMEOUT_MS = 6_000
const POLL_MS = 20

export async function startCompatCluster(log: Log): Promise<CompatCluster> {
  const parts: Part[] = []
  const stop = async () => {
    for (const part of parts.reverse()) await part.stop()
  }
  try {
    return { ...(await startParts(parts, log)), stop }
  } catch (error) {
    await stop()
    throw error
  }
}

/** @param parts everything that has started is added to it, in order */
async function startParts(parts: Part[], log: Log): Promise<Omit<CompatCluster, 'stop'>> {
  const running = <T extends Part>(part: T): T => {
    parts.push(part)
    return part
  }
  const authority = await createAuthority()
  const serving = await authority.issue({ commonName: 'kube-apiserver', usages: ['server'], ips: ['127.0.0.1'] })
  const store = createSimEtcdStore()
  const server = running(await startReadyServer(store, authority.cert, serving, log))
  const clientOf = (token: string, userAgent = token) => {
    const client = createApiClient({ server: server.url, certificateAuthority: authority.cert, token }, userAgent)
    running({ stop: () => client.close() })
    return client
  }
  for (const ordinal of [1, 2]) {
    running(await startHollowNode(ordinal, clientOf(`hollow-${ordinal}`, 'hollow-kubelet'), log))
  }
  const manager = clientOf('kube-controller-manager')
  running(await startControllerManager({ client: manager, log, rootCertificateAuthority: authority.cert }))
  // Without chance between equal nodes: later commands depend on which node a pod is on.
  running(await startScheduler({ client: clientOf('kube-scheduler'), log, random: () => 0 }))
  const keys = { certificateAuthority: authority.cert, certificate: serving.cert, privateKey: serving.key }
  await quiet(() => store.revision)
  return { server: server.url, ...keys, quiet: () => quiet(() => store.revision) }
}

interface Part {
  stop(): unknown
}

async function startReadyServer(
  etcd: SimEtcdStore,
  authority: string,
  { cert, key }: CertificateAndKey,
  log: Log,
): Promise<StartedServer> {
  try {
    return await startServer({
      etcd,
      tls: { certificate: cert, privateKey: key, clientCertificateAuthority: authority },
      kubelet: { certificateAuthority: authority, clientCertificate: cert, clientPrivateKey: key },
      tokens: USERS,
      log,
    })
  } catch (error) {
    const reason = (error as Error).message
    throw new UsageError(`The API server did not become ready: ${reason}. npm run lab 2 shows the missing parts.`)
  }
}

/** Resolves when there was no write for some time. */
export async function quiet(currentRevision: () => unknown): Promise<void> {
  const deadline = Date.now() + QUIET_TIMEOUT_MS
  let revision = await currentRevision()
  let since = Date.now()
  while (Date.now() - since < QUIET_MS && Date.now() < deadline) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS))
    const now = await currentRevision()
    if (now !== revision) since = Date.now()
    revision = now
  }
}
