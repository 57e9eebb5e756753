/** What `npm start` says at its end: how to use the cluster, or why there is none. */

import { join, relative, sep } from 'node:path'
import type { BootResult } from '#cluster/boot/boot.ts'
import { runningFunctions } from '#cluster/components/bundle-programs.ts'
import { heldBackLabs } from '#cluster/data/accepted-code.ts'
import { type ClusterDirectory, nameFlag, readJsonFile } from '#cluster/data/cluster-directory.ts'
import type { ClusterState } from '#cluster/data/cluster-state.ts'
import { otherClusterWarning } from '#cluster/operations/other-cluster.ts'
import { asOwner } from '#cluster/processes/rights.ts'
import { explained } from '#cluster/readiness/diagnosis.ts'
import { isAllSmall } from '#cluster/small/small-cluster.ts'
import { MAX_LISTED_LABS, ownSteps } from '#course/runner/reports/running-parts.ts'
import { standIns } from '#course/runner/reports/stand-in-report.ts'
import { counted } from '#kit/counted.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseMine, withSlashes } from '#loading/component-sources.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { noLeaderReport } from '../cluster/members.ts'
import { heldBackNotes, readCodeStatus } from '../own-code/code-status.ts'
import { leadAtStart } from '../own-code/lead.ts'
import { describeLoadError } from '../own-code/load-error.ts'
import { shellWord, useKubeconfig } from '../shell/user-shell.mjs'
import type { UpFlags } from './cluster-options.ts'

export interface StartupResult {
  readonly tookMs: number
  /** What does not work although all nodes are ready, each with what to do. */
  readonly limits: readonly string[]
  /** Why pods will not work, each with what to do. */
  readonly faults: readonly string[]
}

const TRY_LOAD_BALANCER = [
  'Give it a load balancer, and find its URL among the annotations:',
  '    kubectl expose deployment hello --name front --type LoadBalancer --port 8000 --target-port 8080',
  '    kubectl describe service front',
]
const CLOUD_NOTE = 'With --cloud, step 4.9 does not run. A given controller asks Docker for load balancers instead.'

export function findingsOf(result: BootResult & { ready: true }): Pick<StartupResult, 'limits' | 'faults'> {
  const { podCheck, exiting } = result
  const faults = [...exiting.values()].map(({ cause, remedy }) => `${cause}\n${remedy}`)
  const limits = [...result.limits]
  if (podCheck?.result === 'failed') faults.push(podCheck.message)
  if (podCheck?.result === 'not checked') limits.push(podCheck.message)
  return { limits, faults }
}

/** Which of the learner's code the components run. After `--detach`, nobody has seen its problems during the start. */
export function ownCodeLines(directory: ClusterDirectory, flags: UpFlags, withProblems: boolean): string[] {
  const state = readJsonFile<ClusterState>(directory.stateFile)
  const problems =
    state && withProblems ? readCodeStatus(directory, state).flatMap(({ lastProblem }) => lastProblem ?? []) : []
  const isSmall = (lab: number) => flags.small?.includes(lab) ?? false
  return [
    ...ownSteps(runningLabs(directory, flags), isSmall, runningFunctions(directory, flags)),
    ...heldBackNotes(flags.name, state).map((note) => paint.open(note)),
    ...problems.map(paintFault),
  ]
}

/** `--mine`, without the labs that are held back. */
function runningLabs({ stateFile }: ClusterDirectory, { mine }: UpFlags): string {
  const heldBack = heldBackLabs(readJsonFile<ClusterState>(stateFile))
  return parseMine(mine)
    .filter((lab) => !heldBack.includes(lab))
    .join()
}

export function sayHowToUse(directory: ClusterDirectory, flags: UpFlags, outcome: StartupResult): void {
  const { tookMs, limits, faults } = outcome
  const name = nameFlag(flags.name)
  const service = isAllSmall(flags.small) ? 'web' : 'hello'
  const manifest = join(repositoryRoot, 'kit/examples', isAllSmall(flags.small) ? 'small/web.yaml' : 'hello.yaml')
  const example = withSlashes(relative(process.cwd(), manifest))
  const otherCluster = otherClusterWarning()
  const thingsToTry = [
    'Things to try:',
    '    kubectl get nodes -o wide',
    `    kubectl apply -f ${shellWord(example)}`,
    '    kubectl get pods -o wide -w',
    ...(flags.runtime === 'fake'
      ? []
      : ['Open the Service in your browser:', `    npm run cluster -- open ${service}${name}`]),
    ...(flags.cloud ? TRY_LOAD_BALANCER : []),
    'Kill a component, and see that it restarts:',
    `    ${asOwner(`npm run cluster -- kill kube-scheduler${name}`)}`,
    `    npm run cluster -- status${name}`,
    'Watch the cluster in your browser:',
    `    npm run dashboard${name && ` --${name}`}`,
    '',
  ]
  const isReady = faults.length === 0
  // The small components are written in lessons, which lead the way themselves. A whole Raft replaces lab 1's first tasks.
  const hasLead = (lab: number) => !flags.small?.includes(lab) && !(flags.wholeRaft && lab === 1)
  const labs = flags.watch && isReady ? parseMine(flags.mine).filter(hasLead) : []
  const lead = leadAtStart({ root: repositoryRoot, directory, paint }, labs)
  const heading = isReady
    ? `${paint.good('Ready')} in ${(tookMs / 1000).toFixed(1)} s: ${counted(flags.nodes, 'node')}.`
    : `${paint.bad('The cluster does not work as it should.')} It stays up for a closer look.`
  const lines = [
    '',
    `${heading} To use it with kubectl:`,
    '',
    paint.strong(`    ${useKubeconfig(relative(process.cwd(), directory.kubeconfig))}`),
    '',
    ...(otherCluster ? [paint.open(otherCluster), ''] : []),
    ...(isReady && lead.length === 0 ? thingsToTry : []),
    `Logs: ${relative(process.cwd(), directory.logs)}${sep}    Stop: ${flags.detach ? asOwner(`npm run cluster -- down${name}`) : 'Ctrl-C'}`,
  ]
  const container = readJsonFile<ClusterState>(directory.stateFile)?.container
  if (container)
    lines.push('', `This Docker engine has its own network, so the components run in the container ${container}.`)
  if (flags.runtime === 'fake') lines.push('', paint.open('Runtime "fake": containers are only simulated.'))
  if (flags.cloud) lines.push('', paint.open(CLOUD_NOTE))
  for (const limit of limits) lines.push('', paint.open(limit))
  if (flags.mine) lines.push('', ...ownCodeLines(directory, flags, flags.detach ?? false))
  const running = runningLabs(directory, flags)
  const isBrief = parseMine(running).length > MAX_LISTED_LABS
  const isSmall = (lab: number): boolean => flags.small?.includes(lab) ?? false
  for (const line of standIns(running, isSmall, repositoryRoot, isBrief, flags.wholeRaft)) lines.push(paint.open(line))
  if (flags.watch)
    lines.push('', 'Save a file of your lab, and the cluster loads it. This terminal shows what it does.')
  lines.push(...lead)
  for (const fault of faults) lines.push('', paintFault(fault))
  console.log(lines.join('\n'))
}

/** Its first line says what has failed. */
export function paintFault(fault: string): string {
  return fault.replace(/^.*/, (line) => paint.bad(`✖ ${line}`))
}

/** Why there is no cluster: the cause and the way out. */
export async function failureOf(directory: ClusterDirectory, result: BootResult & { ready: false }): Promise<string> {
  const { diagnosis, podCheck } = result
  const logs = `All logs: ${relative(process.cwd(), directory.logs)}${sep}`
  const lines = [
    paint.bad('The nodes did not become ready.'),
    ...(await noLeaderReport(directory)),
    diagnosis.cause,
    diagnosis.remedy,
    logs,
  ]
  if (podCheck?.result === 'failed') lines.push('', paintFault(podCheck.message))
  return lines.join('\n')
}

/** Why a step before the start of the components failed. */
export function explainThrown(error: unknown): string {
  const [message = '', ...more] = explained(describeLoadError(error), 'The start').split('\n')
  return [paint.bad(`The cluster could not be started: ${message}`), ...more].join('\n')
}
