/** One member of our own etcd of lab 1, in this process. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type MemberOptions, startMember } from '#etcd/given/member.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { eventually } from '#testing/eventually.ts'

/**
 * A member gives up a request after seven election timeouts, and a lease lasts for at least one and a half. Both must
 * be long enough for a busy machine. The first election does not wait for this timeout.
 */
const ELECTION_TIMEOUT_MS = 3_000

export interface OwnEtcd {
  readonly endpoint: string
  /** It is removed when the member stops. */
  readonly dataDirectory: string
  stop(): Promise<void>
}

/** Resolves when the member answers reads. */
export async function startOwnEtcd(more: Pick<MemberOptions, 'clock' | 'quotaBackendBytes'> = {}): Promise<OwnEtcd> {
  const dataDirectory = await mkdtemp(join(tmpdir(), 'own-etcd-'))
  const endpoint = `http://127.0.0.1:${await freePort()}`
  const peerUrl = `http://127.0.0.1:${await freePort()}`
  const member = await startMember({
    name: 'own',
    dataDirectory,
    listenClientUrls: [endpoint],
    listenPeerUrls: [peerUrl],
    initialCluster: `own=${peerUrl}`,
    electionTimeoutMs: ELECTION_TIMEOUT_MS,
    log: silentLog,
    ...more,
  })
  const client = createEtcdClient({ endpoints: [endpoint] })
  await eventually(() => client.range({ key: 'any' })).finally(() => client.close())
  return {
    endpoint,
    dataDirectory,
    async stop() {
      await member.stop()
      await rm(dataDirectory, { recursive: true, force: true })
    },
  }
}
