/** Our whole API server on loopback, with its state in memory, for all tests that need one. */
import { generateKeyPairSync } from 'node:crypto'
import { type ApiServerOptions, startApiServer } from '#apiserver/given/server.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { eventually } from '#testing/eventually.ts'

export interface StartedServer {
  readonly port: number
  /** "http://127.0.0.1:40123", or with https if there are certificates. */
  readonly url: string
  /** The administrator's, who has the token "admin". */
  readonly client: ApiClient
  stop(): Promise<void>
}

/** Resolves when the namespace `default` exists. */
export async function startServer({ tokens, ...options }: Partial<ApiServerOptions> = {}): Promise<StartedServer> {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const server = await startApiServer({
    etcd: createSimEtcdStore(),
    bindAddresses: ['127.0.0.1'],
    port: 0,
    advertiseAddress: '127.0.0.1',
    serviceClusterIpRange: '10.96.0.0/16',
    tokens: new Map([['admin', { name: 'admin', uid: '1', groups: ['system:masters'] }], ...(tokens ?? [])]),
    accountTokens: {
      issuer: 'https://kubernetes.default.svc',
      signingKey: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    },
    log: silentLog,
    ...options,
  })
  const url = `${options.tls ? 'https' : 'http'}://127.0.0.1:${server.port}`
  const certificateAuthority = options.tls?.clientCertificateAuthority
  const client = createApiClient({ server: url, token: 'admin', ...(certificateAuthority && { certificateAuthority }) })
  const stop = async () => {
    client.close()
    await server.stop()
  }
  try {
    await eventually(() => client.get(resources.namespaces, { name: 'default' }))
  } catch (error) {
    await stop()
    throw error
  }
  return { port: server.port, url, client, stop }
}
