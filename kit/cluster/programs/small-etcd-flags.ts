/** Starts a member of the small etcd of step 1.14 from its flags. */
import { randomInt, randomUUID } from 'node:crypto'
import { holdPorts } from '#etcd/given/server/hold-ports.ts'
import { memberOf } from '#etcd/given/small/member-of.ts'
import type { restoreRaft } from '#etcd/given/small/restore-raft.ts'
import { startMember } from '#etcd/small-etcd.ts'
import { systemClock as clock } from '#kit/contracts/clock.ts'
import { createLog } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { openFileDisk } from '../small/file-disk.ts'
import { openPeerNetwork } from '../small/peer-network.ts'
import { serveStore } from '../small/store-protocol.ts'
import { REQUIRED } from './program.ts'
import { endAtAnyError, parseSmallFlags } from './small-program.ts'

const LOOK_EVERY_MS = 250

export async function startSmallMember(
  argv: readonly string[],
  restore: typeof restoreRaft,
): Promise<RunningComponent> {
  const flags = parseSmallFlags(argv, 'small-etcd', 'One member of the small etcd.', {
    'name <name>': ['name of this member', REQUIRED],
    'data-dir <path>': ['directory of the log', REQUIRED],
    'listen-client-urls <url>': ['URL to listen on for the API server', REQUIRED],
    'listen-peer-urls <url>': ['URL to listen on for other members', REQUIRED],
    'initial-cluster <members>': ['name=peer-url of every member, separated by commas', REQUIRED],
    'cert-file <path>': ['certificate for clients and other members', REQUIRED],
    'key-file <path>': ['its private key', REQUIRED],
    'trusted-ca-file <path>': ['CA certificate that verifies clients and other members', REQUIRED],
  })
  const log = createLog(`etcd ${flags.name}`)
  endAtAnyError(log)
  const tls = { certFile: flags.certFile, keyFile: flags.keyFile, caFile: flags.trustedCaFile }
  const peerUrls = new Map(flags.initialCluster.split(',').map((member) => member.split('=') as [string, string]))
  // First the ports: a second process of this member must not take the file over.
  const network = await openPeerNetwork(flags.listenPeerUrls, peerUrls, tls)
  const releaseClientPort = await holdPorts([flags.listenClientUrls])
  releaseClientPort()
  const { records, disk, checkWriter } = await openFileDisk(flags.dataDir, (error) => {
    log.error('this member stops, because it can no longer store its votes and entries', error)
    process.exit(1)
  })
  const raft = restore(flags.name, [...peerUrls.keys()], records, randomInt(2 ** 31))
  const member = startMember(memberOf({ raft, disk, network, clock, uniqueId: () => randomUUID() }))
  const store: typeof member = {
    // The learner's member may be an instance of a class, whose methods a spread would lose.
    compareAndPut: (...args) => member.compareAndPut(...args),
    watch: (...args) => member.watch(...args),
    async list(...args) {
      const list = await member.list(...args)
      // A process that has taken the data over may have acknowledged writes that this one has never seen.
      checkWriter()
      return list
    },
  }
  await serveStore(flags.listenClientUrls, tls, store, log)
  log.info(`serving, with ${records.length} records from its disk`)

  let told = ''
  setInterval(() => {
    const { leader, term } = raft.status()
    const news = leader ? `${leader} is the leader of term ${term}` : 'there is no leader'
    if (news !== told) log.info(news)
    told = news
  }, LOOK_EVERY_MS)
  // To stop is the same as to crash: all that matters is on the disk.
  return { async stop() {} }
}
