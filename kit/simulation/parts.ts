/**
 * The composition root: makes etcd, the API server, the machines and a component for each entry of the cluster's list.
 * Nothing runs yet.
 */

import {
  IDENTITIES,
  type Identity,
  listComponents,
  nodeIdentity,
  type Program,
  SMALL_PROGRAM_NAMES,
} from '#cluster/components/component-list.ts'
import { CLUSTER_DOMAIN } from '#cluster/network/cluster-services.ts'
import type { restoreRaft } from '#etcd/given/small/restore-raft.ts'
import type { Stored } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import { type KeyValueStore, prefixRange } from '#kit/contracts/key-value-store.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { type FollowedZone, followZone } from '#proxy/given/dns/zone.ts'
import { type ApiServer, builtInKinds, startApiServer } from './api-server.ts'
import { Component } from './component.ts'
import { createQuickEtcd, createRaftEtcd, type Etcd } from './etcd.ts'
import { EventLoop } from './event-loop.ts'
import { createFetch, type Fetch, webhookClient } from './fetch.ts'
import { Images } from './images/images.ts'
import type { ObjectSource } from './images/pod-files.ts'
import type { ContainerShell, PretendImage } from './images/pretend-image.ts'
import { REGISTRY, Recorder } from './journal.ts'
import { Logs } from './logs.ts'
import { MAX_NODES, Machine, type MachineSize } from './machine.ts'
import { Link } from './network.ts'
import { Process } from './process.ts'
import {
  CLIENT_PROGRAMS,
  type ComponentContext,
  type StartComponent,
  startSchedulerWithoutSpreading,
} from './programs.ts'
import { Refusals } from './refusals.ts'
import { seededEntropy, seededEntropyBySubject, seededRandom } from './seeded-entropy.ts'
import { startSmallApiServer } from './small/api-server.ts'
import { SmallEtcd } from './small/etcd.ts'
import { OpenWrites } from './small/open-writes.ts'
import { SMALL_CODE, type SmallCode, smallPrograms } from './small/programs.ts'

export interface ClusterOptions {
  /** Default: 1. */
  readonly seed?: number
  /** Default: 3. */
  readonly nodes?: number
  /** Of each node. Default: 4 processors and 8 GiB. */
  readonly machine?: MachineSize
  /** The small cluster: the six components that learners write whole, and no others. */
  readonly small?: boolean
  /** For the small cluster: functions that run in the place of the solutions, such as a learner's `runScheduler`. */
  readonly smallCode?: Partial<SmallCode>
  /** For the small cluster: makes the Raft of each member of etcd. Default: the Raft of lab 1's steps. */
  readonly restoreRaft?: typeof restoreRaft | undefined
  /**
   * Three members that run lab 1, or one that only answers as etcd does. Default: "quick", and "raft" in a small
   * cluster.
   */
  readonly etcd?: 'quick' | 'raft'
  /**
   * Without it, the scheduler and the controller managers renew no Leases, which are most of the work of a quiet
   * cluster. Default: true.
   */
  readonly leaderElection?: boolean
  /** Whether the scheduler spreads the pods of a workload that has no constraints of its own. Default: true. */
  readonly spreadsByDefault?: boolean
  /** At least so many of the newest writes are kept. Default: all. */
  readonly journalLimit?: number
  /** The API server keeps so many changes of each kind, for watches that resume. Default: 10,000. */
  readonly watchHistory?: number
  /**
   * By the name of a component ("kubelet-node-2") or a program ("kubelet"): another implementation, or "down" for one
   * that does not start. Any other name adds a component, such as an operator.
   */
  readonly components?: Readonly<Record<string, StartComponent | 'down'>>
  /** As whom an added component talks to the API server. Default: an administrator. */
  readonly identities?: Readonly<Record<string, Identity>>
  /** By name and tag: images that behave. Another tag of such a name cannot be pulled. */
  readonly images?: Readonly<Record<string, PretendImage>>
  /** Runs the commands of containers, and exec probes in pretend images. Without it, they only pretend. */
  readonly containerShell?: ContainerShell
  /** Which other images can be pulled. They run without doing anything. Default: all. */
  readonly canPull?: (image: string) => boolean
  /** Puts something between the API server and etcd. */
  readonly wrapStore?: (store: KeyValueStore) => KeyValueStore
  /** By name: what the move `action` does. */
  readonly actions?: Readonly<Record<string, (value: number) => unknown>>
}

export class ClusterWiring {
  readonly loop = new EventLoop()
  readonly logs = new Logs(this.loop)
  readonly refusals = new Refusals(this.loop)
  readonly journal: Recorder
  readonly etcd: Etcd | SmallEtcd
  readonly machines: readonly Machine[]
  readonly images: Images
  /** For requests that are part of the run. */
  readonly send: Fetch
  readonly actions: ReadonlyMap<string, (value: number) => unknown>
  readonly objects: ObjectSource = {
    get: <T>(resource: Resource, name: string, namespace = 'default') =>
      this.journal.objectsOf(resource).get(resource.namespaced ? `${namespace}/${name}` : name) as
        | Stored<T>
        | undefined,
    list: <T>(resource: Resource) => [...this.journal.objectsOf(resource).values()] as Stored<T>[],
  }
  readonly components: readonly Component[]
  readonly addedComponents: readonly string[]
  /** Undefined while it does not serve. */
  server: ApiServer | undefined
  /** Undefined while the name server does not answer. */
  zone: FollowedZone | undefined
  readonly seed: number
  readonly #options: ClusterOptions
  readonly #smallCode: SmallCode
  /** Its counts outlive a crash of the API server, so that no uid is given twice. */
  readonly #entropyFor: (subject: string) => Entropy
  #isRecording = false

  constructor(options: ClusterOptions) {
    const {
      seed = 1,
      nodes = 3,
      machine = { cpus: 4, memoryBytes: 8 * 2 ** 30 },
      journalLimit = Number.POSITIVE_INFINITY,
    } = options
    if (!Number.isInteger(nodes) || nodes < 0 || nodes > MAX_NODES) {
      throw new RangeError(`A simulated cluster has 0 to ${MAX_NODES} nodes, not ${nodes}.`)
    }
    this.#options = options
    this.seed = seed
    this.#entropyFor = seededEntropyBySubject(seed)
    this.journal = new Recorder(this.loop, builtInKinds(), journalLimit)
    this.#smallCode = { ...SMALL_CODE, ...definedOnly(options.smallCode ?? {}) }
    const { startMember } = this.#smallCode
    const isQuick = options.etcd === 'quick'
    if (options.small)
      this.etcd = new SmallEtcd(this.loop, seed, this.journal, isQuick, startMember, options.restoreRaft)
    else this.etcd = options.etcd === 'raft' ? createRaftEtcd(this.loop, seed) : createQuickEtcd(this.loop)
    this.images = new Images({
      images: options.images ?? {},
      shell: options.containerShell,
      canPull: options.canPull,
      objects: this.objects,
      createProcess: () => new Process(this.loop, this.logs.logOf('images')),
      clientFor: (process, name, identity) => this.linkFor(name, identity).clientFor(process),
      call: (from, url) => this.send(from, url),
    })
    this.machines = Array.from({ length: nodes }, (_, at) => new Machine(this.loop, seed, at + 1, machine, this.images))
    this.send = createFetch(this, 'requests')
    this.actions = new Map(Object.entries(options.actions ?? {}))
    const listed = listComponents(
      this.etcd.members,
      this.machines.map(({ name }) => name),
    ).filter(({ program }) => !options.small || SMALL_PROGRAM_NAMES.includes(program))
    const added = Object.keys(options.components ?? {})
      .filter((key) => !listed.some(({ name, program }) => key === name || key === program))
      .map((name) => ({ name, program: name }))
    this.addedComponents = added.map(({ name }) => name)
    this.components = [...listed, ...added].map((entry) => this.#create(entry))
  }

  get isSmall(): boolean {
    return this.etcd instanceof SmallEtcd
  }

  get spreadsByDefault(): boolean {
    return this.#options.spreadsByDefault ?? true
  }

  /** What the options say about this component. */
  choiceFor({ name, program }: Entry): StartComponent | 'down' | undefined {
    return this.#options.components?.[name] ?? this.#options.components?.[program]
  }

  linkFor(name: string, identity: Identity, isInstant = false): Link {
    const random = isInstant ? undefined : seededRandom(this.seed, `network of ${name}`)
    const { loop, refusals } = this
    return new Link({ loop, refusals, name, identity, ...(random && { random }), server: () => this.server })
  }

  #create(entry: Entry): Component {
    const { name, program, node } = entry
    const choice = this.choiceFor(entry)
    const isServer = program === 'etcd' || program === 'kube-apiserver'
    if (isServer && typeof choice === 'function') {
      throw new Error(`${name} cannot be replaced in the options, only the clients of the API server can.`)
    }
    const known: Partial<Record<string, Identity>> = IDENTITIES
    const identity = this.#options.identities?.[name] ?? (program === 'kubelet' ? nodeIdentity(node!) : known[program])
    const link = this.linkFor(name, identity ?? IDENTITIES.admin)
    const entropy = seededEntropy(this.seed, name)
    const start = async (process: Process) => {
      if (program === 'etcd') return this.etcd.start(name, process, entropy)
      if (program === 'kube-apiserver') return this.#startApiServer(process, entropy)
      const machine = this.machines.find((each) => each.name === node)
      const context: ComponentContext = {
        name,
        entropy,
        clock: process.clock,
        log: process.log,
        signal: signalThatNeverAborts(),
        leaderElect: this.#options.leaderElection ?? true,
        client: link.clientFor(process),
        clientOf: (controller) => link.clientFor(process, controller),
        node: machine && { ...machine, runtime: machine.runtimeFor(process) },
      }
      if (typeof choice === 'function') return choice(context)
      if (program === 'cluster-dns') return this.#startNameServer(process, context)
      if (program === 'kube-scheduler' && !this.isSmall && !this.spreadsByDefault)
        return startSchedulerWithoutSpreading(context)
      const startProgram: Partial<Record<string, StartComponent>> = this.isSmall
        ? smallPrograms(this.#smallCode)
        : CLIENT_PROGRAMS
      if (!startProgram[program])
        throw new Error(`There is no program for ${name}. Give one in the option "components".`)
      return startProgram[program](context)
    }
    const isReplaced = typeof choice === 'function'
    const log = this.logs.logOf(name)
    const errors = { logsStack: this.isSmall || isReplaced, endsAtAnyError: this.isSmall }
    return new Component({ ...entry, ...errors, loop: this.loop, log, link, start })
  }

  async #startApiServer(process: Process, entropy: Entropy): Promise<void> {
    const { etcd, journal } = this
    const reach = (address: string) => this.#reach(address)
    const options = { process, entropy, entropyFor: this.#entropyFor, journal, reach }
    process.onEnd(() => {
      this.server = undefined
    })
    if (etcd instanceof SmallEtcd) {
      const { startApiServer: start } = this.#smallCode
      this.server = await startSmallApiServer(options, etcd.storeFor(process), start, new OpenWrites(this.loop))
      return
    }
    const store = await process.receive(etcd.connect())
    if (!this.#isRecording) await process.receive(this.#startJournal(etcd))
    const { wrapStore = (same: KeyValueStore) => same } = this.#options
    const askWebhook = webhookClient(this, process)
    const { watchHistory } = this.#options
    const isRunning = (program: string) =>
      this.components.some(({ status }) => status.program === program && status.state === 'running')
    const proxy = this.#options.components?.['kube-proxy']
    const refusesNetworkPolicies = typeof proxy === 'function' && proxy.ignoresNetworkPolicies
    const server = await startApiServer({
      ...options,
      askWebhook,
      watchHistory,
      isRunning,
      refusesNetworkPolicies,
      store: wrapStore(store),
    })
    if (process.state !== 'down') this.server = server
  }

  async #startJournal(etcd: Etcd): Promise<void> {
    const store = await etcd.connect()
    if (this.#isRecording) return
    this.#isRecording = true
    const follow = async () => {
      for await (const { events } of store.watch({ ...prefixRange(REGISTRY), startRevision: 1 })) {
        for (const event of events) this.journal.record(event)
      }
    }
    follow().catch((error: unknown) =>
      this.loop.fail(new Error('The journal has lost its watch of etcd.', { cause: error })),
    )
  }

  async #startNameServer(process: Process, context: ComponentContext): Promise<void> {
    this.zone = await followZone({ ...context, domain: CLUSTER_DOMAIN })
    process.onEnd(() => {
      this.zone = undefined
    })
  }

  #reach(address: string): Machine {
    const machine = this.machines.find(({ nodeIp }) => nodeIp === address)
    const kubelet = this.components.find(({ name }) => name === `kubelet-${machine?.name}`)
    if (machine?.state === 'on' && kubelet?.status.state === 'running') return machine
    throw new StatusError(503, 'ServiceUnavailable', `the kubelet at ${address} does not answer`)
  }
}

/** It keeps no listeners. Node would warn of more than ten, and each cache or pause of a component adds one. */
function signalThatNeverAborts(): AbortSignal {
  return Object.assign(new AbortController().signal, { addEventListener() {} })
}

interface Entry {
  readonly name: string
  readonly program: Program | string
  readonly node?: string | undefined
}
