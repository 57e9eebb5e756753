/** What `npm start` says at its end: how to use the cluster, or why there is none. */
import { join, relative, sep } from 'node:path'
import { type ClusterDirectory, nameFlag, readJsonFile } from '#cluster/data/cluster-directory.ts'
import type { ClusterState } from '#cluster/data/cluster-state.ts'
import { otherClusterWarning } from '#cluster/operations/other-cluster.ts'
import { type Diagnosis, explained } from '#cluster/readiness/diagnosis.ts'
import { isAllSmall } from '#cluster/small/small-cluster.ts'
import { standIns } from '#course/runner/reports/stand-in-report.ts'
import { paint } from '#course/terminal/stdout-paint.ts'
import { counted } from '#kit/counted.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseMine, withSlashes } from '#loading/component-sources.ts'
import type { UpFlags } from '../cluster-options.ts'
import { shellWord, useKubeconfig } from '../user-shell.mjs'

export interface Outcome {
  readonly tookMs: number
  /** What does not work although all nodes are ready, each with what to do. */
  readonly limits: readonly string[]
}

/** One process for each lab, from lab 1 on. */
const COMPONENTS = [
  'etcd-1',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'kubelet-node-1',
  'kube-proxy-node-1',
]

/** A process that runs the learner's code, if there is one. */
function componentToKill(mine: string | undefined): string {
  const [lab = 3] = parseMine(mine)
  return COMPONENTS[lab - 1]!
}

export function sayHowToUse(directory: ClusterDirectory, flags: UpFlags, outcome: Outcome): void {
  const { tookMs, limits } = outcome
  const name = nameFlag(flags.name)
  const service = isAllSmall(flags.small) ? 'web' : 'hello'
  const manifest = join(repositoryRoot, 'kit/examples', isAllSmall(flags.small) ? 'small/web.yaml' : 'hello.yaml')
  const example = withSlashes(relative(process.cwd(), manifest))
  const otherCluster = otherClusterWarning()
  const lines = [
    '',
    `${paint.good('Ready')} in ${(tookMs / 1000).toFixed(1)} s: ${counted(flags.nodes, 'node')}. To use it with kubectl:`,
    '',
    paint.strong(`    ${useKubeconfig(relative(process.cwd(), directory.kubeconfig))}`),
    '',
    ...(otherCluster ? [paint.open(otherCluster), ''] : []),
    'Things to try:',
    '    kubectl get nodes -o wide',
    `    kubectl apply -f ${shellWord(example)}`,
    '    kubectl get pods -o wide -w',
    ...(flags.runtime === 'fake'
      ? []
      : ['Open the Service in your browser:', `    npm run cluster -- open ${service}${name}`]),
    `Kill a component, and see that it restarts${flags.mine ? ' with your newest code' : ''}:`,
    `    npm run cluster -- kill ${componentToKill(flags.mine)}${name}`,
    `    npm run cluster -- status${name}`,
    'Watch the cluster in your browser:',
    `    npm run dashboard${flags.name === 'default' ? '' : ` --${name}`}`,
    '',
    `Logs: ${relative(process.cwd(), directory.logs)}${sep}    Stop: ${flags.detach ? `npm run cluster -- down${name}` : 'Ctrl-C'}`,
  ]
  const container = readJsonFile<ClusterState>(directory.stateFile)?.container
  if (container)
    lines.push('', `This Docker engine has its own network, so the components run in the container ${container}.`)
  if (flags.runtime === 'fake') lines.push('', paint.open('Runtime "fake": containers are only simulated.'))
  for (const limit of limits) lines.push('', paint.open(limit))
  for (const line of standIns(flags.mine, (lab) => flags.small?.includes(lab) ?? false))
    lines.push('', paint.open(line))
  console.log(lines.join('\n'))
}

/** Why there is no cluster: the cause and the way out. */
export function failureOf(directory: ClusterDirectory, { cause, remedy }: Diagnosis): string {
  const logs = `All logs: ${relative(process.cwd(), directory.logs)}${sep}`
  return [paint.bad('The nodes did not become ready.'), cause, remedy, logs].join('\n')
}

/** Why a step before the start of the components failed. */
export function explainThrown(error: unknown): string {
  const [message = '', ...more] = explained(error, 'The start').split('\n')
  return [paint.bad(`The cluster could not be started: ${message}`), ...more].join('\n')
}
