/**
 * `npm run cluster -- COMMAND [--name NAME]`: manages a cluster that `npm start` has started. Without --name, it
 * manages the cluster "default". If that is not running but the cluster "small" is, it manages "small".
 *
 * `up`: the same as npm start.
 *
 * `down [--delete-data]`: stops the cluster, and cleans up after a crash. Its objects, certificates and logs are kept,
 * unless you add --delete-data. If you have other clusters than "default", that needs --name.
 *
 * `restore [COPY]`: gives a stopped cluster the objects that it had before your code of lab 1, 2 or 4 ran. Without a name,
 * it takes the newest copy. The present data is set aside. If you have other clusters than "default", it needs --name.
 *
 * `restore FILE`: does the same with the objects in a file of "etcdctl snapshot save".
 *
 * `clean NAME`: removes a Docker volume or network that was left behind when you deleted a cluster's folder. "npm run
 * doctor" lists them.
 *
 * `adopt VOLUME`: gives the data in a Docker volume to the cluster in this folder, for example after you have cloned
 * the kit again. It refuses while the folder that owns the volume is still in its place.
 *
 * `status [--json]`: shows its components, its nodes, and the members of its etcd, and how to reach these with etcdctl.
 *
 * `kubeconfig`: prints the path of its kubeconfig.
 *
 * `logs COMPONENT [-f]`: prints the log of one component; with -f or --follow also new lines as they are written.
 *
 * `kill COMPONENT`: kills one component (SIGKILL). It is started again.
 *
 * `stop COMPONENT`: ends one component, and keeps it down.
 *
 * `start COMPONENT`: starts a component that you have stopped.
 *
 * `stop NODE`: switches a node off, such as node-2. Its kubelet, kube-proxy, network and containers stop at once, as in
 * a loss of power.
 *
 * `start NODE`: switches the node on again. Its pods restart as their restartPolicy says, unless they were evicted.
 *
 * `cut MEMBER [--stop-clock]`: drops all traffic between a member of etcd, such as etcd-1, and the other members. Clients
 * still reach it. With --stop-clock, its Raft also gets no ticks, so a leader does not notice that it is cut off.
 *
 * `heal [MEMBER]`: ends the cut of this member, or of all members. A new start of the cluster has no cut, either.
 *
 * `load`: under --watch, loads your code of lab 1 or 2 although it fails its tests. It returns when that code runs.
 *
 * `open SERVICE[:PORT] [-n NAMESPACE] [--port PORT]`: shows a Service in your browser, through the rules of a node's
 * proxy. --port is the port on this machine; the default is a free one.
 *
 * `explain POD [-n NAMESPACE]`: says which node the scheduler chooses for a pod, such as pod/web-1, and why.
 *
 * `journey POD [-n NAMESPACE] [-o FILE]`: writes a page that follows a pod from "kubectl apply" to the rules of its
 * Service. It needs "npm start -- --trace".
 *
 * `run COMPONENT`: runs one component in this terminal, and connects it to the cluster that you name with --kubeconfig.
 * With --mine 3, it runs your code of that lab. Add --help for its flags.
 */

import { parseArgs } from 'node:util'
import { explained } from '#cluster/readiness/diagnosis.ts'
import { usualCluster } from '#cluster/small/small-cluster.ts'
import { offerReport } from '#course/offer-report.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { refuseRepeatedOptions } from '#terminal/repeated-options.ts'
import { isUsageError, UsageError } from '#terminal/usage-error.ts'
import { kill, load, logs, start, stop } from './cluster/components.ts'
import { adopt, clean, down } from './cluster/down.ts'
import { cut, heal } from './cluster/members.ts'
import { open } from './cluster/open.ts'
import { explain, journey } from './cluster/pods.ts'
import { restore } from './cluster/restore.ts'
import { runComponent } from './cluster/run-component.ts'
import { kubeconfig, status } from './cluster/status.ts'

const OPTIONS = {
  name: { type: 'string' },
  'delete-data': { type: 'boolean' },
  json: { type: 'boolean' },
  'stop-clock': { type: 'boolean' },
  follow: { type: 'boolean', short: 'f' },
  namespace: { type: 'string', short: 'n' },
  port: { type: 'string' },
  output: { type: 'string', short: 'o' },
} as const

interface Subcommand {
  /** What must follow its name. */
  readonly operand?: string
  readonly isOperandOptional?: boolean
  /** What the user may have meant if the operand is missing. */
  readonly advice?: string
  /** Besides `--name`. */
  readonly options?: readonly string[]
  run(flags: ReturnType<typeof readFlags>['flags'], operand: string): unknown
}

/** `up` is a command of its own, and `run` passes its flags on. */
const SUBCOMMANDS = new Map<string, Subcommand>([
  ['down', { options: ['delete-data'], run: down }],
  ['restore', { operand: 'copy or file', isOperandOptional: true, run: restore }],
  ['clean', { operand: 'volume or network', run: (_flags, name) => clean(name) }],
  ['adopt', { operand: 'volume', run: adopt }],
  ['status', { options: ['json'], run: status }],
  ['kubeconfig', { run: kubeconfig }],
  ['logs', { operand: 'component', options: ['follow'], run: (flags, component) => logs(component, flags) }],
  ['kill', { operand: 'component', run: (flags, component) => kill(component, flags) }],
  ['stop', { operand: 'component or node', advice: 'To stop the whole cluster, use "down".', run: stop }],
  ['start', { operand: 'component or node', advice: 'To start the whole cluster, use "up".', run: start }],
  [
    'cut',
    {
      operand: 'member of etcd',
      advice: 'For example: npm run cluster -- cut etcd-1',
      options: ['stop-clock'],
      run: cut,
    },
  ],
  ['heal', { operand: 'member of etcd', isOperandOptional: true, run: heal }],
  ['load', { run: load }],
  ['open', { operand: 'Service', options: ['namespace', 'port'], run: (flags, service) => open(service, flags) }],
  ['explain', { operand: 'pod', options: ['namespace'], run: (flags, pod) => explain(pod, flags) }],
  ['journey', { operand: 'pod', options: ['namespace', 'output'], run: (flags, pod) => journey(pod, flags) }],
])

try {
  const [name = '', ...args] = process.argv.slice(2)
  if (name === 'run') await runComponent(args)
  else await runSubcommand(name, args)
} catch (error) {
  console.error(explained(error))
  if (!isUsageError(error)) offerReport(repositoryRoot)
  process.exitCode = 1
}

function readFlags(args: string[]) {
  refuseRepeatedOptions(args, OPTIONS)
  const { values, positionals } = parseArgs({ args, options: OPTIONS, allowPositionals: true })
  const deleteData = values['delete-data']
  const name = values.name ?? usualCluster()
  const flags = { namespace: 'default', ...values, name, isNamed: values.name !== undefined, deleteData }
  return { flags, given: Object.keys(values), positionals }
}

async function runSubcommand(name: string, args: string[]): Promise<void> {
  const subcommand = SUBCOMMANDS.get(name)
  if (!subcommand)
    throw new UsageError(`Name one of up, ${[...SUBCOMMANDS.keys()].join(', ')} or run. --help explains them.`)
  const { operand, advice = '', options = [], run } = subcommand
  const { flags, given, positionals } = readFlags(args)
  const wrong = given.find((option) => option !== 'name' && !options.includes(option))
  if (wrong) throw new UsageError(`"${name}" has no option --${wrong}.`)
  const isLeftOut = subcommand.isOperandOptional && positionals.length === 0
  if (positionals.length !== (operand ? 1 : 0) && !isLeftOut) {
    throw new UsageError(
      operand
        ? `"${name}" needs one ${operand}. ${advice}`.trim()
        : `"${name}" takes no argument. Did you mean --name ${positionals[0]}?`,
    )
  }
  await run(flags, positionals[0] ?? '')
}
