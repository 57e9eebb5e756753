/** What a boot waits for once its components are started, and when it gives up. `readiness/` has the single checks. */
import { setTimeout as sleep } from 'node:timers/promises'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { describeError } from '#kit/contracts/log.ts'
import { waitUntil } from '#kit/system/wait-until.ts'
import { parseMine } from '#loading/component-sources.ts'
import { LAB_OF_PROGRAM, type Program } from '../components/components.ts'
import { nameFlag } from '../data/cluster-directory.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { etcdMembersOf } from '../operations/etcd-members.ts'
import { untilRulesWritten } from '../readiness/proxy-readiness.ts'
import { untilNodesReady, untilPodsAreAccepted } from '../readiness/readiness.ts'
import { isAllSmall } from '../small/small-cluster.ts'
import type { Boot } from './boot-context.ts'
import { correctPodRanges } from './pod-ranges.ts'
import { publishDns } from './publish-dns.ts'

const READY_TIMEOUT_MS = 240_000
/** A learner's code may never get there. */
const OWN_CONTROLLERS_TIMEOUT_MS = 30_000
const MEMBER_WAIT = { timeoutMs: 60_000, everyMs: 100 }

/** Returns whether the cluster has become ready. */
export async function waitForComponents(
  boot: Boot,
  layout: ClusterLayout,
  startedMs: number,
  nodeContainers: readonly string[],
): Promise<boolean> {
  const { options, directory, steps } = boot
  if (!(await waitForNodes(boot, layout, startedMs))) return false
  if (isAllSmall(options.small)) return waitForServiceRules(boot, nodeContainers)
  const connection = loadKubeconfig(directory.kubeconfig)
  await correctPodRanges(boot, connection, layout)
  await publishDns(connection, layout).catch((error: unknown) =>
    boot.warn(`Pods have no DNS: the Service kube-dns could not be written. ${describeError(error)}`),
  )
  await waitForControllers(boot, layout)
  return !steps.stopped && waitForServiceRules(boot, nodeContainers)
}

/**
 * The cluster becomes ready with a majority of etcd's members, so a missing member would go unnoticed. This waits until
 * each one answers or exits. `waitForRecovery` then decides about those that have exited.
 */
export async function waitForEtcdMembers({ directory, journal, steps, warn }: Boot): Promise<void> {
  const waits = etcdMembersOf(directory).map(async ({ name, report }) => {
    const isAccountedFor = async () => steps.stopped || journal.hasExited(name) || (await report()) !== undefined
    if (await waitUntil(isAccountedFor, MEMBER_WAIT)) return
    warn(
      `${name} does not answer, so etcd runs without this member. ` +
        `See its log: npm run cluster -- logs ${name}${nameFlag(directory.name)}`,
    )
  })
  await Promise.all(waits)
}

/**
 * A component may have exited only while the others were starting. Within 15 seconds, it either exits again or counts as
 * healthy. A start without any exit does not wait here.
 */
export async function waitForRecovery({ journal, steps }: Boot): Promise<void> {
  const readyMs = Date.now()
  while (journal.isUndecided(readyMs) && !steps.stopped) await sleep(100)
}

function waitForNodes(boot: Boot, { nodes }: ClusterLayout, sinceMs: number): Promise<boolean> {
  return untilNodesReady({
    directory: boot.directory,
    nodes: nodes.map(({ name }) => name),
    sinceMs,
    timeoutMs: READY_TIMEOUT_MS,
    report(reason) {
      boot.journal.progress = reason
      boot.report('nodes', reason)
    },
    hopeless: () => isHopeless(boot, ['etcd', 'kube-apiserver', 'kubelet']),
  })
}

/** A cluster without working controllers is still of use, so it starts with a warning. */
async function waitForControllers(boot: Boot, { nodes }: ClusterLayout): Promise<void> {
  const { options, directory, steps, journal, warn } = boot
  const program = 'kube-controller-manager'
  if (options.without?.includes(program) || options.small?.includes(LAB_OF_PROGRAM[program])) return
  const areAccepted = await untilPodsAreAccepted({
    directory,
    nodes: nodes.map(({ name }) => name),
    timeoutMs: options.mine || journal.wayBack?.isLatestRun ? OWN_CONTROLLERS_TIMEOUT_MS : READY_TIMEOUT_MS,
    report: (reason) => boot.report('nodes', reason),
    hopeless: () => steps.stopped || journal.hasGivenUp(program),
  })
  if (areAccepted) return
  warn(
    'Pods cannot run yet: the controllers have not created the default service account, or a node still has the ' +
      `taint not-ready. See their log: npm run cluster -- logs ${program}${nameFlag(directory.name)}`,
  )
}

async function waitForServiceRules(boot: Boot, nodeContainers: readonly string[]): Promise<boolean> {
  const { mine, without, ipFamily, proxyMode = 'iptables' } = boot.options
  // A learner's kube-proxy may be unfinished, and somebody else's may write other rules.
  if (without?.includes('kube-proxy') || parseMine(mine).includes(LAB_OF_PROGRAM['kube-proxy'])) return true
  boot.journal.progress = 'the rules of Services are not written yet'
  return untilRulesWritten(boot.docker, nodeContainers, {
    proxyMode,
    isDual: ipFamily === 'dual',
    timeoutMs: READY_TIMEOUT_MS,
    hopeless: () => isHopeless(boot, ['kube-proxy']),
  })
}

/** @param needed the programs whose work the boot is waiting for */
function isHopeless({ steps, journal }: Boot, needed: readonly Program[]): boolean {
  return steps.stopped || needed.some((program) => journal.hasGivenUp(program)) || journal.isHopeless()
}
