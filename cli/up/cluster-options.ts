/** The flags of `npm start`, parsed and checked. */
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import type { BootOptions } from '#cluster/boot/boot-options.ts'
import { PROGRAMS } from '#cluster/components/components.ts'
import { isCriRuntime, RUNTIMES } from '#cluster/data/runtime-names.ts'
import { IP_FAMILIES } from '#cluster/network/dual-stack.ts'
import { IPVS_IS_IPV4_ONLY, PROXY_MODES } from '#cluster/network/proxy-mode.ts'
import { commandOf } from '#cluster/processes/start-command.ts'
import { ALL_SMALL, isAllSmall, SMALL_CLUSTER, type SmallLabs } from '#cluster/small/small-cluster.ts'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { inSuggestedOrder } from '#course/core.ts'
import { writtenFunctions } from '#course/runner/parts/parts.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseMine } from '#loading/component-sources.ts'
import { oneOf, UsageError, wholeNumber } from '#terminal/usage-error.ts'
import { typedStart } from './typed-start.ts'

export interface UpFlags extends Omit<BootOptions, 'apiServerPort' | 'base' | 'onStarted'> {
  readonly port?: number
  readonly detach?: boolean
}

const MAY_BE_LEFT_OUT = PROGRAMS.filter((name) => name !== 'etcd' && name !== 'kube-apiserver')

export function readUpFlags(args: string[]): UpFlags {
  const { values } = parseArgs({
    // The value of --small is optional.
    args: args.map((arg, at) => (arg === '--small' && (args[at + 1] ?? '-').startsWith('-') ? '--small=all' : arg)),
    options: {
      name: { type: 'string' },
      small: { type: 'string' },
      nodes: { type: 'string', default: '2' },
      'etcd-members': { type: 'string' },
      mine: { type: 'string' },
      watch: { type: 'boolean' },
      'whole-raft': { type: 'boolean' },
      runtime: { type: 'string', default: 'docker' },
      cloud: { type: 'boolean' },
      port: { type: 'string' },
      'etcd-endpoints': { type: 'string' },
      'eviction-hard': { type: 'string' },
      'proxy-mode': { type: 'string' },
      'ip-family': { type: 'string' },
      'scheduler-config': { type: 'string' },
      'encryption-provider-config': { type: 'string' },
      'audit-policy-file': { type: 'string' },
      without: { type: 'string' },
      detach: { type: 'boolean' },
      trace: { type: 'boolean' },
      'in-process': { type: 'boolean' },
    },
  })
  if (values.trace && values['in-process']) throw new UsageError('--in-process cannot be used with --trace.')
  if (values['proxy-mode'] === 'ipvs' && values['ip-family'] === 'dual') throw new UsageError(IPVS_IS_IPV4_ONLY)
  const ownLabs = parseMine(values.mine)
  if (values['whole-raft']) {
    checkWholeRaft(values)
    if (!ownLabs.includes(1)) values.mine = [1, ...ownLabs].join()
  }
  if (values.watch) checkWatch(values, args)
  const small = values.small === undefined ? undefined : smallLabs(values.small)
  if (small) checkSmall(small, values)
  if (values.cloud) checkCloud(values)
  if (isCriRuntime(values.runtime)) checkOwnRuntime(small, values)
  const ifGiven = <T>(text: string | undefined, read: (text: string) => T) =>
    text === undefined ? undefined : read(text)
  return {
    name: values.name ?? (isAllSmall(small) ? SMALL_CLUSTER : 'default'),
    small,
    nodes: wholeNumber('--nodes', values.nodes, 1, 9),
    etcdMembers: ifGiven(values['etcd-members'], memberCount),
    mine: values.mine,
    watch: values.watch,
    wholeRaft: values['whole-raft'],
    runtime: oneOf('--runtime', values.runtime, RUNTIMES),
    cloud: values.cloud,
    port: ifGiven(values.port, (text) => wholeNumber('--port', text, 1, 65_535)),
    etcdEndpoints: ifGiven(unlessNone(values['etcd-endpoints']), endpoints),
    evictionHard: values['eviction-hard'],
    proxyMode: ifGiven(values['proxy-mode'], (text) => oneOf('--proxy-mode', text, PROXY_MODES)),
    ipFamily: ifGiven(values['ip-family'], (text) => oneOf('--ip-family', text, IP_FAMILIES)),
    // Components run in other folders.
    schedulerConfig: ifGiven(values['scheduler-config'], resolve),
    encryptionProviderConfig: ifGiven(unlessNone(values['encryption-provider-config']), resolve),
    endsEncryption: values['encryption-provider-config'] === 'none',
    auditPolicyFile: ifGiven(values['audit-policy-file'], resolve),
    without: values.without?.split(',').map((name) => oneOf('--without', name, MAY_BE_LEFT_OUT)),
    detach: values.detach,
    trace: values.trace,
    inProcess: values['in-process'],
  }
}

/** The value "none" drops a flag that the cluster would otherwise keep: see `data-flags.ts`. */
function unlessNone(value: string | undefined): string | undefined {
  return value === 'none' ? undefined : value
}

function checkWatch(values: Readonly<Record<string, string | boolean | undefined>>, args: readonly string[]): void {
  if (!values.mine) {
    const typed = typedStart(['--mine', labsToWatch(values.small === 'all').join(), ...args])
    throw new UsageError(`--watch loads your code when you save it, so name your labs: ${commandOf(typed)}`)
  }
  if (values.detach) {
    throw new UsageError('--watch cannot be used with --detach: it needs this terminal to show what your code does.')
  }
  if (values['in-process']) {
    throw new UsageError('--watch cannot be used with --in-process: it loads your code by restarting single processes.')
  }
}

/** The labs that the learner has begun, or else the one to begin with. */
function labsToWatch(isSmall: boolean): number[] {
  const labs = inSuggestedOrder(readCatalog())
  const isBegun = (lab: Lab) => writtenFunctions(repositoryRoot, lab, isSmall).length > 0
  const begun = labs.filter(isBegun)
  return (begun.length > 0 ? begun : labs.slice(0, 1)).map(({ number }) => number).sort()
}

function refuse(flag: string, other: string, why: string): never {
  throw new UsageError(`${flag} cannot be used with ${other}: ${why}.`)
}

function checkWholeRaft(values: Readonly<Record<string, string | boolean | undefined>>): void {
  const flag = '--whole-raft'
  if (values['in-process']) refuse(flag, '--in-process', 'its members run only as processes')
  if (values['etcd-members'] === '1') refuse(flag, '--etcd-members 1', 'step 1.15 is about three to five members')
  if (unlessNone(values['etcd-endpoints'] as string | undefined))
    refuse(flag, '--etcd-endpoints', 'that etcd has a Raft of its own')
}

function checkCloud({ runtime, small, without }: { runtime: string; small?: string; without?: string }): void {
  if (runtime === 'fake')
    refuse('--cloud', '--runtime fake', 'a load balancer is a real container, and needs real nodes')
  if (small !== undefined)
    refuse('--cloud', '--small', 'it needs the full components. For example, the small proxy has no node ports')
  if (without?.split(',').includes('cloud-controller-manager'))
    refuse('--cloud', '--without cloud-controller-manager', 'that component creates the load balancers')
}

function checkOwnRuntime(
  small: SmallLabs | undefined,
  values: Readonly<Record<string, string | boolean | undefined>>,
): void {
  const runtime = `--runtime ${values.runtime}`
  if (small?.includes(5)) refuse(runtime, '--small', 'the small kubelet talks only to Docker')
  if (values['in-process']) refuse(runtime, '--in-process', "each node's runtime is a process of its own")
  if (values['ip-family'] === 'dual') refuse(runtime, '--ip-family dual', 'its pods get only IPv4 addresses')
}

function smallLabs(text: string): SmallLabs {
  if (text === 'all') return ALL_SMALL
  if (/^[3-6](,[3-6])*$/.test(text)) return ALL_SMALL.filter((lab) => text.includes(String(lab)))
  throw new UsageError(
    `--small takes labs from 3 to 6, such as 3,5, and not "${text}". The small etcd and API server run only with ` +
      'all the others: use --small alone.',
  )
}

/** What a small component does not have. */
const NOT_WITH_SMALL: readonly (readonly [lab: number, flag: string, why: string])[] = [
  [1, 'etcd-members', 'the small etcd always has three members'],
  [1, 'etcd-endpoints', 'the small API server talks only to the small etcd'],
  [2, 'encryption-provider-config', 'the small API server encrypts nothing'],
  [2, 'audit-policy-file', 'the small API server keeps no audit log'],
  [3, 'scheduler-config', 'the small scheduler has no plugins'],
  [5, 'eviction-hard', 'the small kubelet evicts no pods'],
]

function checkSmall(small: SmallLabs, values: Readonly<Record<string, string | boolean | undefined>>): void {
  for (const [lab, flag, why] of NOT_WITH_SMALL)
    if (small.includes(lab) && values[flag] !== undefined) refuse(`--${flag}`, '--small', why)
  if (values.trace) refuse('--trace', '--small', 'the small components record nothing')
  if (values['in-process']) refuse('--in-process', '--small', 'the small components run only as processes')
  if (values['ip-family'] === 'dual') refuse('--ip-family dual', '--small', 'the small components know only IPv4')
  const { 'proxy-mode': proxyMode } = values
  if (small.includes(6) && (proxyMode === 'nftables' || proxyMode === 'ipvs'))
    refuse(`--proxy-mode ${proxyMode}`, '--small', 'the small proxy writes iptables')
}

function memberCount(text: string): number {
  if (['1', '3', '5'].includes(text)) return Number(text)
  throw new UsageError(
    '--etcd-members must be 1, 3 or 5. An even number does not help: four members survive only one failure, as ' +
      'three do.',
  )
}

function endpoints(text: string): string[] {
  const urls = text.split(',').map((url) => url.trim())
  const wrong = urls.find((url) => !URL.canParse(url) || !/^https?:$/.test(new URL(url).protocol))
  if (wrong === undefined) return urls
  throw new UsageError(`--etcd-endpoints: "${wrong}" is not a URL such as http://127.0.0.1:2379.`)
}
