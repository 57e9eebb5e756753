/**
 * `npm run cluster -- COMMAND [--name NAME]`: manages a cluster that `npm start` has started. Without a name, that is "default",
 * or "small" while only that one runs.
 *
 * `up`: the same as npm start.
 *
 * `down [--delete-data]`: stops the cluster, and cleans up after a crash. Its objects, certificates and logs are kept, unless you ask.
 *
 * `status [--json]`: shows its components and nodes.
 *
 * `kubeconfig`: prints the path of its kubeconfig.
 *
 * `logs COMPONENT [-f]`: prints the log of one component; with -f or --follow also new lines as they are written.
 *
 * `kill COMPONENT`: kills one component (SIGKILL). It is started again.
 *
 * `explain POD [-n NAMESPACE]`: says which node the scheduler chooses for a pod, such as pod/web-1, and why.
 *
 * `journey POD [-n NAMESPACE] [-o FILE]`: writes a page that follows a pod from "kubectl apply" to the rules of its Service. It needs
 * "npm start -- --trace".
 *
 * `run COMPONENT`: runs one component here, on the API server of any --kubeconfig. Add --help for its flags.
 */
import { spawn } from 'node:child_process'
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import chalk from 'chalk'
import { type ClusterDirectory, clusterDirectory, nameFlag } from '#cluster/cluster-directory.ts'
import { PROGRAMS } from '#cluster/components.ts'
import { deleteFolderOfPods } from '#cluster/delete-data.ts'
import { explained } from '#cluster/diagnosis.ts'
import { noSuchComponent, orphanedComponents, runningState } from '#cluster/running-state.ts'
import { hasSmallData, startCommand, usualCluster } from '#cluster/small/small-cluster.ts'
import type { ClusterState } from '#cluster/supervisor.ts'
import { tearDown } from '#cluster/teardown.ts'
import { alignColumns } from '#course/terminal/layout.ts'
import { offerReport } from '#course/terminal/offer-report.ts'
import { isUsageError, UsageError } from '#course/terminal/usage-error.ts'
import type { Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { unmountBelow } from '#kubelet/given/volumes/run-as-root.ts'
import { registerHook } from '#loading/hook.mjs'

const ANSWER_TIMEOUT_MS = 5_000

interface NameFlag {
  readonly name: string
}

const OPTIONS = {
  name: { type: 'string' },
  'delete-data': { type: 'boolean' },
  json: { type: 'boolean' },
  follow: { type: 'boolean', short: 'f' },
  namespace: { type: 'string', short: 'n' },
  output: { type: 'string', short: 'o' },
} as const

interface Subcommand {
  /** What must follow its name. */
  readonly operand?: string
  /** Besides `--name`. */
  readonly options?: readonly string[]
  run(flags: ReturnType<typeof readFlags>['flags'], operand: string): unknown
}

/** `up` is a command of its own, and `run` passes its flags on. */
const SUBCOMMANDS = new Map<string, Subcommand>([
  ['down', { options: ['delete-data'], run: down }],
  ['status', { options: ['json'], run: status }],
  ['kubeconfig', { run: kubeconfig }],
  ['logs', { operand: 'component', options: ['follow'], run: (flags, component) => logs(component, flags) }],
  ['kill', { operand: 'component', run: (flags, component) => kill(component, flags) }],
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
  const { values, positionals } = parseArgs({ args, options: OPTIONS, allowPositionals: true })
  const deleteData = values['delete-data']
  const name = values.name ?? usualCluster()
  if (deleteData && name !== (values.name ?? 'default'))
    throw new UsageError(`Say whose data to delete: --name ${name} or --name default.`)
  const flags = { namespace: 'default', ...values, name, deleteData }
  return { flags, given: Object.keys(values), positionals }
}

async function runSubcommand(name: string, args: string[]): Promise<void> {
  const subcommand = SUBCOMMANDS.get(name)
  if (!subcommand)
    throw new UsageError(`Name one of up, ${[...SUBCOMMANDS.keys()].join(', ')} or run. --help explains them.`)
  const { operand, options = [], run } = subcommand
  const { flags, given, positionals } = readFlags(args)
  const wrong = given.find((option) => option !== 'name' && !options.includes(option))
  if (wrong) throw new UsageError(`"${name}" has no option --${wrong}.`)
  if (positionals.length !== (operand ? 1 : 0)) {
    throw new Error(
      operand
        ? `"${name}" needs one ${operand}.`
        : `"${name}" takes no argument. Did you mean --name ${positionals[0]}?`,
    )
  }
  await run(flags, positionals[0] ?? '')
}

async function runComponent([component = '', ...flags]: readonly string[]): Promise<void> {
  if (!(PROGRAMS as readonly string[]).includes(component))
    throw new Error(`There is no component "${component}". Components are ${PROGRAMS.join(', ')}.`)
  if (process.env.LAB_MINE && !flags.includes('--help')) {
    const { standIns } = await import('#course/runner/stand-in-report.ts')
    for (const line of standIns(process.env.LAB_MINE)) console.error(chalk.yellow(line))
  }
  await runProgram(new URL(`../../cluster/programs/${component}.ts`, import.meta.url), withoutMine(flags))
}

/** `--mine` is for this kit: it has already decided whose code is loaded. */
function withoutMine(flags: readonly string[]): string[] {
  return flags.filter((flag, at) => !/^--mine(=|$)/.test(flag) && flags[at - 1] !== '--mine')
}

async function runProgram(program: URL, args: readonly string[]): Promise<void> {
  const child = spawn(process.execPath, [...process.execArgv, fileURLToPath(program), ...args], { stdio: 'inherit' })
  // Ctrl-C reaches the child as well; this process only waits for its exit code.
  process.on('SIGINT', () => {})
  process.on('SIGTERM', () => child.kill('SIGTERM'))
  process.exitCode = await new Promise<number>((resolve) => child.on('exit', (code) => resolve(code ?? 1)))
}

async function down({ name, deleteData }: NameFlag & { deleteData?: boolean }): Promise<void> {
  const directory = clusterDirectory(name)
  if (runningState(directory)) console.error(`Stopping the cluster "${name}" …`)
  // The flags are in the state file, which goes with the processes.
  const start = `"${startCommand(directory)}"`
  const { found, sameNameElsewhere } = await tearDown(directory)
  if (deleteData) {
    // A kubelet that was killed may have left a folder of the host mounted there.
    await unmountBelow(directory.root)
    await deleteFolderOfPods(directory.root)
    console.log(`The cluster "${name}" is stopped, and its data is deleted.`)
    return
  }
  const said = {
    running: `The cluster "${name}" is stopped. Its data is kept: ${start} continues with it. (--delete-data deletes it.)`,
    leftovers: `Removed what was left of the cluster "${name}" after a crash.`,
    nothing: `The cluster "${name}" was not running, and there was nothing to remove.`,
  }
  console.log(said[found])
  if (sameNameElsewhere)
    console.log(`Another cluster of this name was not stopped. It belongs to ${sameNameElsewhere}: stop it there.`)
}

async function status({ name, json }: NameFlag & { json?: boolean }): Promise<void> {
  const directory = clusterDirectory(name)
  const state = runningState(directory)
  const orphans = orphanedComponents(directory)
  const nodes = state && (await nodesOf(directory))
  if (json)
    console.log(
      JSON.stringify({ name, running: state !== undefined, ...state, nodes, ...(!state && { orphans }) }, null, 2),
    )
  else if (state) console.log(`${statusTable(name, state)}\n\n${nodeTable(nodes)}`)
  else if (orphans.length > 0) console.log(orphanTable(name, orphans))
  else console.log(`The cluster "${name}" is not running. Start it with "${startCommand(clusterDirectory(name))}".`)
  if (!state) process.exitCode = 1
}

function orphanTable(name: string, orphans: readonly { readonly name: string; readonly pid: number }[]): string {
  return [
    `The process that manages the cluster "${name}" was killed. ${orphans.length} components are still running:`,
    ...orphans.map((component) => `    ${component.name} (process ${component.pid})`),
    'If one of them stops, nothing starts it again.',
    `"${startCommand(clusterDirectory(name))}" continues with this cluster, its data and its pods; "npm run cluster -- down${nameFlag(name)}" stops it.`,
  ].join('\n')
}

interface NodeState {
  readonly name: string
  /** "Ready", "NotReady" */
  readonly status: string
  readonly address: string | undefined
}

/** Undefined if the API server does not answer. */
async function nodesOf({ kubeconfig }: ClusterDirectory): Promise<NodeState[] | undefined> {
  const client = createApiClient(loadKubeconfig(kubeconfig), 'status')
  const deadline = setTimeout(() => client.close(), ANSWER_TIMEOUT_MS)
  try {
    const { items } = await client.list<Node>(resources.nodes)
    return items.map(({ metadata, status }) => ({
      name: metadata.name,
      status: status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True' ? 'Ready' : 'NotReady',
      address: status?.addresses?.find(({ type }) => type === 'InternalIP')?.address,
    }))
  } catch {
    return undefined
  } finally {
    clearTimeout(deadline)
    client.close()
  }
}

function nodeTable(nodes: readonly NodeState[] | undefined): string {
  if (!nodes) return chalk.yellow('The API server does not answer, so the state of the nodes is unknown.')
  const rows = nodes.map(({ name, status, address = '' }) => {
    return [name, status === 'Ready' ? status : chalk.yellow(status), address]
  })
  return alignColumns([['NODE', 'STATUS', 'ADDRESS'], ...rows])
}

function statusTable(name: string, state: ClusterState): string {
  const rows = Object.entries(state.components).map(([component, { pid, restarts }]) => {
    return [component, pid === undefined ? chalk.yellow('starting again') : String(pid), String(restarts)]
  })
  const table = alignColumns([['COMPONENT', 'PROCESS', 'RESTARTS'], ...rows])
  const source = state.mine ? `labs ${state.mine} from labs/, the others from solutions/` : 'all labs from solutions/'
  const small = state.small ? `small components of labs ${state.small.join(',')}, ` : ''
  const heading = `Cluster "${name}", running since ${state.startedAt}, ${small}${source}`
  return `${heading}\n\n${table}${restartNote(name, state)}`
}

/** A component that ends again and again has a process most of the time, so the table alone would look healthy. */
function restartNote(name: string, { components }: ClusterState): string {
  const lines = Object.entries(components).flatMap(([component, { restarts }]) => {
    if (restarts === 0) return []
    const times = restarts === 1 ? 'once' : `${restarts} times`
    return [`${component} has ended ${times}. Its log says why: npm run cluster -- logs ${component}${nameFlag(name)}`]
  })
  return lines.length === 0 ? '' : `\n\n${chalk.yellow(lines.join('\n'))}`
}

function kubeconfig({ name }: NameFlag): void {
  const { kubeconfig } = clusterDirectory(name)
  if (!existsSync(kubeconfig)) throw new Error(`The cluster "${name}" has never been started, so it has no kubeconfig.`)
  console.log(relative(process.cwd(), kubeconfig))
}

function logs(component: string, { name, follow }: NameFlag & { follow?: boolean }): void {
  const directory = clusterDirectory(name)
  const file = directory.logFile(component)
  if (!existsSync(file)) throw new Error(noSuchComponent(component, loggedComponents(directory)))
  const child = spawn('tail', follow ? ['-n', '100', '-F', file] : ['-n', '+1', file], { stdio: 'inherit' })
  process.on('SIGINT', () => {})
  child.on('exit', (code) => {
    process.exitCode = code ?? 0
  })
}

async function kill(component: string, { name }: NameFlag): Promise<void> {
  // It brings the bundler, which other subcommands do not need.
  const { killComponent } = await import('#cluster/kill-component.ts')
  console.log(await killComponent(clusterDirectory(name), component))
  console.log(`To see it: npm run cluster -- status${nameFlag(name)}`)
}

async function explain(pod: string, { name, namespace }: NameFlag & { namespace: string }): Promise<void> {
  const directory = clusterDirectory(name)
  const state = runningState(directory)
  if (!state)
    throw new Error(`The cluster "${name}" is not running. Start it with "${startCommand(clusterDirectory(name))}".`)
  if (state.small?.includes(3))
    throw new Error(
      'The small scheduler cannot explain its choice. "explain" needs the big one: start without --small.',
    )
  const podName = podNameOf(pod)
  if (state.mine && !process.env.LAB_MINE) {
    // The learner's scheduler decides, so its code has to explain.
    await registerHook(state.mine)
  }
  const { explainPod } = await import('./explain-pod.ts')
  const client = createApiClient(loadKubeconfig(directory.kubeconfig), 'explain')
  try {
    console.log(await explainPod(client, podName, namespace, state.schedulerConfig))
  } finally {
    client.close()
  }
}

async function journey(
  pod: string,
  { name, namespace, output }: NameFlag & { namespace: string; output?: string },
): Promise<void> {
  if (hasSmallData(clusterDirectory(name)))
    throw new Error('The small components record no journey. It needs the big ones: npm start -- --trace')
  const podName = podNameOf(pod)
  const { journeyOf } = await import('#pages/journey/journey-of.ts')
  const { renderJourney } = await import('#pages/journey/render-journey.ts')
  const story = journeyOf(clusterDirectory(name), namespace, podName)
  const file = output ?? `journey-${podName}.html`
  writeFileSync(file, renderJourney(`${namespace}/${podName}`, story))
  console.log(`Open this page in a browser, keep it, or send it: ${file}`)
}

function podNameOf(pod: string): string {
  const [, name] = /^(?:pods?\/)?([^/]+)$/.exec(pod) ?? []
  if (name) return name
  throw new Error(
    `"${pod}" is not the name of a pod. Write it as pod/web-1, and add --namespace if it is not in default.`,
  )
}

function loggedComponents({ logs }: ClusterDirectory): string[] {
  if (!existsSync(logs)) return []
  return readdirSync(logs).flatMap((file) => (file.endsWith('.log') ? [file.slice(0, -'.log'.length)] : []))
}
