/**
 * An etcd of three members in one process: the code of lab 1 as `npm start` runs it, on disks in memory. What they send to each other is
 * encoded as for a network, but no socket carries it.
 *
 * Each member can be killed and started again. It then begins with what its disk had synced.
 */
import { Engine } from '#etcd/given/server/engine.ts'
import { createServices } from '#etcd/given/server/grpc-services.ts'
import type { PeerTransportOptions, startPeerTransport } from '#etcd/given/transport/peer-transport.ts'
import { decodePeerFrame, encodePeerFrame } from '#etcd/given/transport/wire.ts'
import { type Clock, defer, systemClock } from '#kit/contracts/clock.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import { type Log, silentLog } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import { createMemoryServer } from './memory-channel.ts'
import { MemoryDisk } from './memory-disk.ts'
import { createRandom, type Random } from './random.ts'

export interface EtcdMembers {
  /** How to start each member, again and again. To stop one is like cutting its power. */
  readonly members: ReadonlyMap<string, (own?: MemberSurroundings) => Promise<RunningComponent>>
  /** Those that run. */
  readonly engines: ReadonlyMap<string, Engine>
  connect(): EtcdClient
}

/** What a member has for itself, so that it can be paused alone. */
export interface MemberSurroundings {
  readonly clock?: Clock
  readonly entropy?: Entropy
  readonly log?: Log
}

export interface EtcdMembersOptions {
  readonly clock?: Clock
  readonly logOf?: (member: string) => Log
  /** For what a disk keeps of unsynced writes when the power fails. */
  readonly random?: Random
}

const FOUNDERS = [1, 2, 3].map((id) => ({ id: String(id), name: `etcd-${id}`, peerURLs: [`http://etcd-${id}:2380`] }))
const TIMING = { heartbeatIntervalMs: 100, electionTimeoutMs: 1000 }
/** Small, because all of it is in memory. So a member that was away for half a minute gets a snapshot. */
const SIZES = {
  segmentBytes: 64 * 1024,
  reserveBytes: 0,
  quotaBytes: 0,
  snapshots: { snapshotCount: 200, catchUpEntries: 20 },
}

export function createEtcdMembers({
  clock: sharedClock = systemClock,
  logOf = () => silentLog,
  random = createRandom(1),
}: EtcdMembersOptions = {}): EtcdMembers {
  const network = createNetwork()
  const engines = new Map<string, Engine>()
  const servers = new Map(FOUNDERS.map(({ name }) => [name, createMemoryServer(name, sharedClock)]))
  const disks = new Map(FOUNDERS.map(({ name }) => [name, new MemoryDisk()]))

  async function startMember(self: (typeof FOUNDERS)[number], own: MemberSurroundings = {}): Promise<RunningComponent> {
    const { id, name } = self
    const { clock = sharedClock, entropy, log = logOf(name) } = own
    const disk = disks.get(name)!
    const server = servers.get(name)!
    const engine = await Engine.start({
      ...TIMING,
      ...SIZES,
      preVote: true,
      disk,
      clock,
      entropy,
      log,
      cluster: { clusterId: '1', self, founders: FOUNDERS, contacts: FOUNDERS },
      dataDirectory: '/data',
      listenPeerUrls: self.peerURLs,
      startTransport: network.transportOn(disk, clock),
      onFatal: (error) => log.error('the disk has failed', error),
      onRemoved: () => {},
    })
    engines.set(name, engine)
    server.start(
      createServices({ engine, clock, entropy, log, minLeaseTtlSeconds: 2, watchProgressIntervalMs: 600_000 }),
    )
    return {
      async stop() {
        network.cutOff(id)
        server.stop()
        engines.delete(name)
        disks.set(name, disk.crash(random))
        await engine.stop()
      },
    }
  }

  return {
    members: new Map(FOUNDERS.map((self) => [self.name, (own) => startMember(self, own)])),
    engines,
    connect: () =>
      createEtcdClient({
        endpoints: [...servers.keys()],
        openChannel: (name) => servers.get(name)!.channel,
        clock: sharedClock,
      }),
  }
}

/** Messages arrive in order. Those to a member that does not run are lost. */
function createNetwork() {
  const members = new Map<string, PeerTransportOptions & { readonly clock: Clock }>()
  return {
    transportOn:
      (disk: MemoryDisk, clock: Clock): typeof startPeerTransport =>
      async (options) => {
        const own = { ...options, clock }
        members.set(own.id, own)
        const peer = (id: string) => (members.get(own.id) === own ? members.get(id) : undefined)
        return {
          send(to, frame) {
            const receiver = peer(to)
            if (!receiver) return false
            const bytes = encodePeerFrame(frame)
            defer(receiver.clock, () => peer(to)?.onFrame(own.id, decodePeerFrame(bytes)))
            return true
          },
          sendSnapshot(message, file) {
            async function* content() {
              yield await disk.read(file)
            }
            // If it does not arrive, the core will try again.
            peer(message.to)
              ?.onSnapshot?.(message, content())
              .catch(() => {})
          },
          isConnected: (to) => peer(to) !== undefined,
          setPeers() {},
          async close() {},
        }
      },
    cutOff(id: string) {
      members.delete(id)
    },
  }
}
