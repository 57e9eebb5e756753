/**
 * The composition root: one etcd member, from its options to a running server.
 */
import { readFile } from 'node:fs/promises'
import { createSecureContext } from 'node:tls'
import type { SnapshotPolicy } from '#etcd/wal/replay-after.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { createLog } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import type { ListenerTls } from '#kit/etcd-api/client-listener.ts'
import { EtcdError, etcdErrors } from '#kit/etcd-api/errors.ts'
import { bootstrapCluster, type JoiningFlags, markRemoved, REMOVED } from './server/bootstrap.ts'
import { currentPeerUrls, DEFAULT_TOKEN } from './server/cluster.ts'
import type { MemberAttributes } from './server/command.ts'
import { Engine } from './server/engine.ts'
import type { EngineOptions } from './server/engine-options.ts'
import { refuseForeignData } from './server/foreign-data.ts'
import { startGrpcServer } from './server/grpc-server.ts'
import { holdPorts } from './server/hold-ports.ts'
import { beginWithSnapshot } from './server/initial-snapshot.ts'
import { DEFAULT_QUOTA_BYTES } from './server/space.ts'
import type { PeerTls } from './transport/peer-link.ts'
import { startPeerTransport } from './transport/peer-transport.ts'
import { takeOver } from './wal/fence.ts'

/** Paths of PEM files. */
export interface CertificateFiles {
  readonly certFile: string
  readonly keyFile: string
  readonly trustedCaFile?: string | undefined
}

export interface PeerCertificateFiles extends CertificateFiles {
  readonly trustedCaFile: string
}

/** The options that are not described here are those of the parts: `InitialClusterFlags`, `EngineOptions`. */
export interface MemberOptions
  extends Partial<JoiningFlags>,
    Pick<EngineOptions, 'dataDirectory' | 'listenPeerUrls' | 'autoCompaction'>,
    Partial<Pick<EngineOptions, 'heartbeatIntervalMs' | 'electionTimeoutMs' | 'preVote' | 'clock' | 'log'>>,
    Partial<Pick<EngineOptions, 'onFatal' | 'onRemoved' | 'createCore' | 'cut'>> {
  readonly name: string
  /** This member included. Counts only for the first start. */
  readonly initialCluster: string
  /**
   * The same format, for members that may have moved while all members were stopped. Counts at every start. Each member
   * then updates its peer URLs in the cluster's list.
   */
  readonly currentCluster?: string | undefined
  /**
   * A file of `etcdctl snapshot save` with the data for a new cluster. Each initial member gets the same file. Counts
   * only for the first start.
   */
  readonly initialSnapshot?: string | undefined
  readonly listenClientUrls: readonly string[]
  /** The URLs that clients are told to use. Without it: `listenClientUrls`. */
  readonly advertiseClientUrls?: readonly string[] | undefined
  /** Needed for https URLs. With `trustedCaFile`, clients must show a certificate of that authority. */
  readonly clientTls?: CertificateFiles | undefined
  /** Needed for https URLs. Peers always show each other a certificate. */
  readonly peerTls?: PeerCertificateFiles | undefined
  /** The interval of progress notifications for a quiet watch, if its client asked for them. */
  readonly watchProgressIntervalMs?: number
  /** The number of entries after which a snapshot is taken. */
  readonly snapshotCount?: number
  /** The number of entries before a snapshot that stay in memory, for followers that are a little behind. */
  readonly snapshotCatchUpEntries?: number | undefined
  /** The maximum size of the store in bytes. 0: upstream's default; a negative number: no limit. */
  readonly quotaBackendBytes?: number
}
const CATCH_UP_ENTRIES = 5_000
/**
 * How long a removed member continues to run: the client must get its answer, and the other members must learn that the
 * removal is committed.
 */
const STOP_AFTER_REMOVAL_MS = 1000

/** A start that fails because of its ports or certificates leaves the data directory to the process that has it. */
export async function startMember(options: MemberOptions): Promise<RunningComponent> {
  const releasePeerPorts = await holdPorts(options.listenPeerUrls)
  try {
    const releaseClientPorts = await holdPorts(options.listenClientUrls)
    releaseClientPorts()
    return await startWithPorts(options, releasePeerPorts)
  } finally {
    releasePeerPorts()
  }
}

async function startWithPorts(options: MemberOptions, releasePeerPorts: () => void): Promise<RunningComponent> {
  const { name, dataDirectory, listenClientUrls, clock = systemClock, log = createLog(`etcd ${name}`) } = options
  const { heartbeatIntervalMs = 100, electionTimeoutMs = 1000, watchProgressIntervalMs = 600_000 } = options
  if (electionTimeoutMs < 5 * heartbeatIntervalMs) {
    throw new Error('--election-timeout must be at least five times --heartbeat-interval')
  }
  const clientTls = options.clientTls && (await readClientTls(options.clientTls))
  const peerTls = options.peerTls && (await readPeerTls(options.peerTls))
  // This throws if a certificate or a key is invalid.
  for (const tls of [clientTls, peerTls]) if (tls) createSecureContext(tls)

  const flags: JoiningFlags = { initialClusterState: 'new', initialClusterToken: DEFAULT_TOKEN, ...options }
  const onFatal = options.onFatal ?? (() => {})
  refuseForeignData(dataDirectory)
  const disk = await takeOver(dataDirectory, onFatal)
  const cluster = await bootstrapCluster(disk, dataDirectory, flags, peerTls)
  if (options.initialSnapshot !== undefined) {
    await beginWithSnapshot({ file: options.initialSnapshot, cluster, disk, dataDirectory, log })
  }
  const peerUrls = currentPeerUrls(cluster, options.currentCluster)
  const engine = await Engine.start({
    cluster,
    disk,
    dataDirectory,
    listenPeerUrls: options.listenPeerUrls,
    currentPeerUrls: peerUrls,
    peerTls,
    startTransport(transport) {
      releasePeerPorts()
      return startPeerTransport(transport)
    },
    createCore: options.createCore,
    cut: options.cut,
    heartbeatIntervalMs,
    electionTimeoutMs,
    preVote: options.preVote ?? true,
    snapshots: snapshotPolicy(options),
    quotaBytes: options.quotaBackendBytes || DEFAULT_QUOTA_BYTES,
    autoCompaction: options.autoCompaction,
    clock,
    log,
    onFatal,
    onRemoved: async () => {
      log.warn(REMOVED)
      await markRemoved(disk, dataDirectory)
      clock.setTimer(STOP_AFTER_REMOVAL_MS, () => options.onRemoved?.())
    },
  })
  const server = await startGrpcServer({
    engine,
    listenClientUrls,
    tls: clientTls,
    watchProgressIntervalMs,
    minLeaseTtlSeconds: Math.ceil((1.5 * electionTimeoutMs) / 1000),
    clock,
    log,
  }).catch(async (error) => {
    await engine.stop()
    throw error
  })
  log.info(`member ${name} serves clients on ${listenClientUrls.join(', ')}`)
  const clientURLs = options.advertiseClientUrls ?? listenClientUrls
  void publish(engine, { ID: cluster.self.id, name: cluster.self.name, clientURLs }, peerUrls.get(cluster.self.id))
  return {
    async stop() {
      await server.stop()
      await engine.stop()
    },
  }
}

/** Not more entries than there are between two snapshots: that is enough for members that lag. */
function snapshotPolicy({ snapshotCount = 10_000, snapshotCatchUpEntries }: MemberOptions): SnapshotPolicy {
  const catchUpEntries = snapshotCatchUpEntries ?? Math.min(CATCH_UP_ENTRIES, Math.floor(snapshotCount / 2))
  return { snapshotCount, catchUpEntries }
}

/**
 * Tells the cluster our client URLs, and our peer URLs if we have moved. Tries again until there is a leader, or until we
 * stop. When the first entry is applied here, all entries before it are applied, too.
 */
async function publish(
  engine: Engine,
  attributes: MemberAttributes,
  peerURLs: readonly string[] | undefined,
): Promise<void> {
  try {
    await engine.propose({ publish: attributes })
    engine.space.resume()
    const { ID } = attributes
    const hasMoved = peerURLs && peerURLs.join() !== engine.machine.members.get(ID)?.peerURLs.join()
    if (hasMoved) await engine.changeMembers({ kind: 'Update', ID, peerURLs, isLearner: false })
  } catch (error) {
    const isStopped = (error as Error).message === etcdErrors.stopped().message
    if (error instanceof EtcdError && error.code === 'UNAVAILABLE' && !isStopped)
      await publish(engine, attributes, peerURLs)
  }
}

async function readClientTls({ certFile, keyFile, trustedCaFile }: CertificateFiles): Promise<ListenerTls> {
  return {
    cert: await readFile(certFile),
    key: await readFile(keyFile),
    clientCa: trustedCaFile === undefined ? undefined : await readFile(trustedCaFile),
  }
}

async function readPeerTls({ certFile, keyFile, trustedCaFile }: PeerCertificateFiles): Promise<PeerTls> {
  return { cert: await readFile(certFile), key: await readFile(keyFile), ca: await readFile(trustedCaFile) }
}
