/**
 * `npm start [-- options]`: starts a Kubernetes cluster on this machine, and runs it until you press Ctrl-C.
 *
 * A cluster keeps the flags on which its data depends, so later starts need not repeat them: --small, --etcd-endpoints,
 * --encryption-provider-config, --ip-family dual, and --nodes above 2. To drop one, type it with another value.
 *
 * `--name NAME`: clusters with different names run side by side. The default is "default".
 *
 * `--nodes COUNT`: 1 to 9. The default is 2.
 *
 * `--etcd-members COUNT`: 1, 3 or 5, for a new cluster. The default is 3.
 *
 * `--mine LABS`: the labs whose components run your code instead of the solution: "3", "1,4" or "all".
 *
 * `--watch`: with --mine, load your code into the running cluster whenever you save it. This terminal then shows what
 * your code prints, and the results of its tests.
 *
 * `--whole-raft`: run the members of etcd on your Raft of step 1.15. This includes --mine 1. With --small, your etcd of
 * step 1.14 runs on it.
 *
 * `--small`: start the small cluster, which consists of the simple components that the lessons build. Add --mine to run
 * your versions of them. This cluster is named "small", and keeps its data separately.
 *
 * `--small LABS`: start the normal cluster, but with the small components of these labs. For example, `--small 3,5`
 * uses the small scheduler and kubelet. This works for labs 3 to 6.
 *
 * `--runtime docker|containerd|cri-o|fake`: what runs the containers of pods. The default is docker. containerd and
 * cri-o need Linux and root. fake only simulates containers.
 *
 * `--cloud`: give each Service of type LoadBalancer a real load balancer, which your browser finds at localhost.
 *
 * `--port PORT`: the port of the API server. The default is 6443 (with --small, 7443), or the next free one.
 *
 * `--etcd-endpoints URLS`: use a running etcd, such as http://127.0.0.1:2379. With "none", the cluster has its own again.
 *
 * `--eviction-hard THRESHOLDS`: when nodes evict pods, such as memory.available<100Mi.
 *
 * `--proxy-mode iptables|nftables|ipvs`: how kube-proxy writes the rules of Services.
 *
 * `--ip-family ipv4|dual`: with dual, pods and Services also have IPv6 addresses.
 *
 * `--scheduler-config FILE`: a KubeSchedulerConfiguration with profiles for the scheduler.
 *
 * `--encryption-provider-config FILE`: an EncryptionConfiguration that says which resources to encrypt in etcd.
 * With "none", the cluster no longer uses one.
 *
 * `--audit-policy-file FILE`: which requests to the API server to log.
 *
 * `--without COMPONENTS`: do not start these components, such as kube-scheduler, so that you can run them yourself.
 *
 * `--detach`: return when the cluster is ready; it continues to run. The exit code is 1 if it does not work as it should.
 *
 * `--trace`: record what the components do, for "npm run cluster -- journey pod/web-1".
 *
 * `--in-process`: run all components in one process, for a debugger.
 */

import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import {
  type ClusterDirectory,
  clusterDirectory,
  createDirectories,
  nameFlag,
} from '#cluster/data/cluster-directory.ts'
import { describeHolder, type Holder, lockCluster } from '#cluster/processes/cluster-lock.ts'
import { demandRightsFor } from '#cluster/processes/rights.ts'
import { runningState, stoppedNotes } from '#cluster/processes/running-state.ts'
import { commandOf, recordTypedStart, type TypedStart, withFlagsInAdvice } from '#cluster/processes/start-command.ts'
import { explained } from '#cluster/readiness/diagnosis.ts'
import { claimDirectory, isAllSmall } from '#cluster/small/small-cluster.ts'
import { offerReport } from '#course/offer-report.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createProgressLine } from '#terminal/progress-line.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { isUsageError } from '#terminal/usage-error.ts'
import { readUpFlags, type UpFlags } from './up/cluster-options.ts'
import { withDataFlags } from './up/data-flags.ts'
import { runDetached, starterOf } from './up/detached.ts'
import { giveUpWaiting, stopOnSignal, surviveClosedTerminal } from './up/interruption.ts'
import { explainThrown, failureOf, findingsOf, ownCodeLines, type StartupResult, sayHowToUse } from './up/messages.ts'
import { typedStart } from './up/typed-start.ts'

const FOLLOW_EVERY_MS = 200
const AFTER_CTRL_C = 130

surviveClosedTerminal()
try {
  process.exitCode = await up(readUpFlags(process.argv.slice(2)).name)
} catch (error) {
  console.error(explained(error))
  if (!isUsageError(error)) offerReport(repositoryRoot)
  process.exitCode = 1
}
// A boot that was interrupted may still wait for something.
process.exit()

async function up(name: string): Promise<number> {
  const directory = clusterDirectory(name)
  await demandRightsFor(directory)
  // This process keeps the lock until it exits. With --detach, the process that it starts takes the lock over.
  const lock = await lockCluster(directory, 'supervisor', process.send && process.ppid)
  if ('holder' in lock) {
    console.error(await whyNotAgain(directory, lock.holder))
    return 1
  }
  // The start that has spawned this process has kept --detach for itself.
  const isSpawned = process.send !== undefined
  const typed = typedStart([...process.argv.slice(2), ...(isSpawned ? ['--detach'] : [])])
  const { flags, start, notes } = withDataFlags(directory, typed)
  // This comes before the boot, because a boot that fails cleans up, and must not do so in another cluster's directory.
  claimDirectory(directory, isAllSmall(flags.small))
  // The start may fail because of such a flag, so this cannot wait until the cluster is ready.
  for (const note of notes) console.error(`${paint.open(note)}\n`)
  if (!flags.detach || isSpawned) return bootHere({ ...flags, detach: false, lock }, start)
  lock.stopRefreshing()
  return bootDetached(flags)
}

async function whyNotAgain(directory: ClusterDirectory, holder: Holder): Promise<string> {
  if (holder.role === 'command' || holder.elsewhere !== undefined) return describeHolder(directory, holder)
  const { name } = directory
  const state = await runningState(directory)
  return [
    `The cluster "${name}" is ${state ? 'running' : 'starting'} already (process ${holder.pid}).`,
    `Stop it with "npm run cluster -- down${nameFlag(name)}", or give the new one another --name.`,
    ...(state ? stoppedNotes(name, state) : []),
  ].join('\n')
}

async function bootHere(flags: UpFlags, start: TypedStart): Promise<number> {
  process.on('SIGTERM', giveUpWaiting)
  // With --detach, another process needs them.
  const { createCluster } = await import('#cluster/boot/boot.ts')
  const { bootWithProgress } = await import('./up/progress.ts')
  const ownCode = flags.mine ? await (await import('./own-code/show-own-code.ts')).showOwnCode(flags) : {}
  const startedMs = Date.now()
  const cluster = createCluster({ ...flags, apiServerPort: flags.port, ...ownCode })
  const interruption = stopOnSignal(cluster)
  process.off('SIGTERM', giveUpWaiting)
  const starter = starterOf(interruption)
  const untilStopped = async () => {
    const exitCode = await interruption.exitCode
    if (exitCode === AFTER_CTRL_C) console.error(`To continue with this cluster: ${commandOf(start)}`)
    return exitCode
  }
  let failure: string | undefined
  let findings: Omit<StartupResult, 'tookMs'> = { limits: [], faults: [] }
  try {
    // Ctrl-C does not wait for a boot that is under way.
    const result = await Promise.race([
      bootWithProgress(cluster, flags, starter.show),
      interruption.exitCode.then(() => undefined),
    ])
    if (result?.ready) findings = findingsOf(result)
    else if (result)
      failure = [...ownCodeLines(cluster.directory, flags, true), await failureOf(cluster.directory, result)].join('\n')
  } catch (error) {
    failure = explainThrown(error)
  }
  if (interruption.requested()) return untilStopped()
  if (failure !== undefined) {
    failure = withFlagsInAdvice(failure, start)
    console.error(`\n${failure}`)
    offerReport(repositoryRoot)
    starter.tell({ ready: false, failure })
    await cluster.stop()
    return 1
  }
  const complete = (texts: readonly string[]) => texts.map((text) => withFlagsInAdvice(text, start))
  const outcome = {
    tookMs: Date.now() - startedMs,
    faults: complete(findings.faults),
    limits: complete(findings.limits),
  }
  recordTypedStart(cluster.directory, start)
  starter.tell({ ready: true, outcome })
  sayHowToUse(cluster.directory, flags, outcome)
  return untilStopped()
}

async function bootDetached(flags: UpFlags): Promise<number> {
  const directory = clusterDirectory(flags.name)
  createDirectories(directory)
  const logFile = directory.logFile('supervisor')
  const args = process.argv.slice(2).filter((arg) => arg !== '--detach')
  console.log('Starting in the background …')
  const progress = createProgressLine(process.stdout)
  const follow = setInterval(() => progress.show(tail(logFile, 1)), FOLLOW_EVERY_MS)
  const endProgress = () => {
    clearInterval(follow)
    progress.clear()
  }
  const result = await runDetached(process.argv[1]!, args, logFile, flags.name, (failure) => {
    endProgress()
    console.error(`\n${failure}`)
  })
  endProgress()
  if (result.kind === 'interrupted') return AFTER_CTRL_C
  if (result.kind === 'ended') {
    console.error(
      `The cluster could not be started. ${relative(process.cwd(), logFile)} ends with:\n${tail(logFile, 15)}`,
    )
    return 1
  }
  const { report } = result
  if (report.ready) sayHowToUse(directory, flags, report.outcome)
  return report.ready && report.outcome.faults.length === 0 ? 0 : 1
}

function tail(file: string, lines: number): string {
  return readFileSync(file, 'utf8').trimEnd().split('\n').slice(-lines).join('\n')
}
