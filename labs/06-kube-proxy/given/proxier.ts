/**
 * kube-proxy's composition root and its loop: watches Services and EndpointSlices, and makes the node's rules follow.
 *
 * Level-triggered: whatever changed, a sync looks at all Services, and writes only what differs. Rules of Services that have not
 * changed are neither made nor compared again. Changes that come close together are answered by one update.
 *
 * Guarantees: nothing is written before the first lists are complete, and a start begins with the rules that are there;
 * so a restart leaves no gap. One Service with rules that the node refuses does not keep others from being updated.
 *
 * Source: kubernetes `pkg/proxy/iptables/proxier.go`.
 */
import type { EndpointSlice, Node, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createEventRecorder, eventSubjectOf } from '#kit/client/event-recorder.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'
import { describeError, type Log, silentLog } from '#kit/contracts/log.ts'
import type { NftApplier } from '#kit/contracts/nft-table.ts'
import type { FlowTable, ProxyConfig, ServicePortInfo, ServicePortName } from '#kit/contracts/proxy.ts'
import { mergeRules, type RuleApplier } from '#kit/contracts/proxy-rules.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { nodePortsRule } from './base-rules.ts'
import { FlowCleaner } from './flow-cleaner.ts'
import { Fragments } from './fragments.ts'
import { ProxyHealth } from './health/answers.ts'
import { HealthServers } from './health/health-servers.ts'
import { KernelIpvs } from './ipvs/kernel-ipvs.ts'
import { balanceWithIpvs, ipvsNodeRules } from './ipvs/rules.ts'
import type { IpvsApplier } from './ipvs/virtual-server.ts'
import { KernelRules, RulesRefused } from './kernel-rules.ts'
import { KernelTable } from './nftables/kernel-table.ts'
import { type NodeTable, nodeTable } from './nftables/table.ts'
import { PolicySource } from './policies/policy-source.ts'
import { RefusedServices } from './refused-services.ts'
import { type Fragment, rulesOfNode, rulesPerService } from './rules.ts'
import { type ServiceState, ServiceStates } from './service-states.ts'
import { SyncRunner } from './sync-runner.ts'
import { zoneOf } from './topology.ts'
import { traceSync } from './trace-sync.ts'

export interface KubeProxyOptions {
  readonly client: ApiClient
  readonly nodeName: string
  readonly config: ProxyConfig
  readonly applier: RuleApplier
  /** Takes the rules of Services in nftables mode. The rules of NetworkPolicies stay in iptables. */
  readonly nftables?: NftApplier | undefined
  /** Chooses the endpoints in IPVS mode, with node ports at `nodeIp`. All other rules stay in iptables. */
  readonly ipvs?: { readonly applier: IpvsApplier; readonly nodeIp: string } | undefined
  /** Without it, UDP flows to endpoints that are gone stay. */
  readonly flows?: FlowTable | undefined
  /** An address of this machine that the node reaches, for answers to health checks. Without it, nothing answers them. */
  readonly healthAddress?: string | undefined
  readonly clock?: Clock
  readonly log?: Log
}

/** Keys that come before and after those of all Services. The order of rules matters. */
const FIRST = ''
const LAST = '~'
const NAME_SERVER = 'kube-system/kube-dns'

/** Services without a cluster IP, and those that another proxy looks after, need no rules. */
const NOT_OURS = '!service.kubernetes.io/headless,!service.kubernetes.io/service-proxy-name'

export async function startKubeProxy(options: KubeProxyOptions): Promise<RunningComponent> {
  const { client, nodeName, config, applier, clock = systemClock, log = silentLog } = options

  // 1. Every change asks for a sync.
  const runner = new SyncRunner(clock, log)
  const health = new ProxyHealth(clock)
  const changed = () => {
    health.changed()
    runner.changed()
  }
  const states = new ServiceStates(nodeName, changed)
  const watching = { client, clock, log, labelSelector: NOT_OURS }
  const services = startListWatch<Service>({
    ...watching,
    resource: resources.services,
    handlers: states.serviceHandlers,
  })
  const slices = startListWatch<EndpointSlice>({
    ...watching,
    resource: resources.endpointSlices,
    handlers: states.sliceHandlers,
  })

  const node = startListWatch<Node>({
    client,
    clock,
    log,
    resource: resources.nodes,
    fieldSelector: `metadata.name=${nodeName}`,
    handlers: { added: changed, updated: (now, before) => zoneOf(now) !== zoneOf(before) && changed() },
  })
  const policies = new PolicySource({ client, nodeName, clock, log, changed })

  // 2. The rules in the kernel, and the rules that it refuses.
  const kernel = new KernelRules(applier, clock, log)
  const table = options.nftables && new KernelTable(options.nftables, config, clock, log)
  const recorder = createEventRecorder({ client, clock, log, component: 'kube-proxy', host: nodeName })
  const warn = (port: ServicePortName, reason: string, message: string) => {
    const service = services.get(serviceKey(port))
    if (!service) return
    recorder.record(eventSubjectOf({ apiVersion: 'v1', kind: 'Service', ...service }), 'Warning', reason, message)
  }
  const refused = new RefusedServices(applier, clock, ({ name, port, protocol }, reason) => {
    log.warn(`this node refuses the rules of ${name}, which are left out: ${reason}`)
    warn(
      name,
      'RulesRefused',
      `Node ${nodeName} does not forward port ${port}/${protocol}: it refuses the rules. ${reason}`,
    )
  })
  const ipvs = options.ipvs && new KernelIpvs({ ...options.ipvs, log, warn, syncAgain: () => runner.again() })
  const stopListening = applier.onReset(() => {
    log.warn('the network stack is new: writing all rules again')
    kernel.forget()
    table?.forget()
    refused.forget()
    runner.changed()
  })

  // 3. A sync: the rules of all Services. What the kernel refuses costs only the Services that it belongs to.
  const reportOnce = onceForEachReason(log)
  const rules = new Fragments<Fragment>()
  const tables = new Fragments<NodeTable>()
  const healthServers =
    options.healthAddress === undefined
      ? undefined
      : new HealthServers({
          address: options.healthAddress,
          isHealthy: () => health.isHealthy(),
          own: { '/healthz': () => health.healthz(node.get(nodeName)), '/livez': () => health.livez() },
          log,
        })
  const cleaner = options.flows && new FlowCleaner(options.flows, config, log)
  async function sync(): Promise<void> {
    const changed = states.update(zoneOf(node.get(nodeName)))
    const ofNameServer = states.all.get(NAME_SERVER)?.endpoints ?? {}
    const checked = states.select(({ healthCheckNodePort }) => healthCheckNodePort > 0)
    const others = mergeRules(await policies.rules(ofNameServer), (await healthServers?.update(...checked)) ?? {})
    rules.set(FIRST, rulesOfNode(ipvs ? mergeRules(ipvsNodeRules(), others) : others))
    rules.set(LAST, nodePortsRule())
    if (table) await applyNftables(table, changed)
    else if (ipvs) await applyIpvs(ipvs, changed)
    else await applyIptables(changed, states.all)
    health.updated()
    await cleaner?.clean(...states.select(({ protocol }) => protocol === 'UDP'))
  }
  const tableOf = ({ ports, endpoints, near }: ServiceState) => nodeTable(ports, endpoints, config, near)
  const rulesOf = ({ ports, endpoints, near }: ServiceState) =>
    rulesPerService(ports, endpoints, config, reportOnce, near, ipvs && balanceWithIpvs)
  async function applyNftables(writer: NonNullable<typeof table>, changed: Changes): Promise<void> {
    for (const [key, state] of changed) tables.set(key, state && tableOf(state))
    await kernel.apply(rules)
    await writer.apply(tables)
  }
  async function applyIpvs(writer: NonNullable<typeof ipvs>, changed: Changes): Promise<void> {
    // The change of one Service can give an address to another, so all of them count as changed.
    const all = writer.withOwnAddresses(states.all)
    // The rules that restrict a Service are in the kernel before IPVS serves it.
    await applyIptables(new Map([...changed, ...all]), all)
    const served = refused.leaveOut([...all.values()].flatMap(rulesOf))
    await writer.apply(all, new Set(served.map(({ service }) => service.name)))
  }
  let someLeftOut = false
  async function applyIptables(changed: Changes, all: ReadonlyMap<string, ServiceState>) {
    const update = () => {
      // A Service that was refused may be tried again although it has not changed.
      const mayDiffer = someLeftOut || !refused.isEmpty ? new Map([...changed, ...all]) : changed
      someLeftOut = !refused.isEmpty
      for (const [key, state] of mayDiffer)
        rules.set(key, state && mergeRules(...refused.leaveOut(rulesOf(state)).map((one) => one.rules)))
    }
    update()
    try {
      await kernel.apply(rules)
    } catch (error) {
      const suspects = [...all.values()].flatMap(rulesOf)
      const foundSome = error instanceof RulesRefused && (await refused.find(refused.leaveOut(suspects)))
      if (!foundSome) throw error
      update()
      await kernel.apply(rules)
    }
  }

  // 4. Half of the truth would look like Services without endpoints: the first sync waits for all lists.
  void Promise.all([services.synced, slices.synced, node.synced, policies.synced]).then(() =>
    runner.start(traceSync(sync, slices.list)),
  )

  return {
    async stop() {
      stopListening()
      services.stop()
      slices.stop()
      node.stop()
      policies.stop()
      await runner.stop()
      healthServers?.stop()
    },
  }
}

/** The Services that have changed since the last sync, by key. Undefined stands for one that is gone. */
type Changes = ReadonlyMap<string, ServiceState | undefined>

/** "default/web:http" is a port of the Service "default/web". */
function serviceKey(name: ServicePortName): string {
  return name.split(':', 1)[0] ?? name
}

/** Reports Services whose rules cannot be made. Each reason once: a sync comes often. */
function onceForEachReason(log: Log): (service: ServicePortInfo, error: unknown) => void {
  const reported = new Map<ServicePortName, string>()
  return ({ name }, error) => {
    const reason = describeError(error)
    if (reported.get(name) === reason) return
    reported.set(name, reason)
    log.error(`no rules for ${name}`, error)
  }
}
