/** `npm run cluster -- status` and `kubeconfig`: whether a cluster runs, and how to reach it. */

import { existsSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { heldBackLabs } from '#cluster/data/accepted-code.ts'
import {
  type ClusterDirectory,
  clusterDirectories,
  clusterDirectory,
  nameFlag,
} from '#cluster/data/cluster-directory.ts'
import type { ClusterState } from '#cluster/data/cluster-state.ts'
import { lastStartOf } from '#cluster/data/last-start.ts'
import { createEngineClient } from '#cluster/engine/engine-client.ts'
import { problemAtEngine } from '#cluster/operations/engine-problems.ts'
import { describeHolder, livingHolderOfLock } from '#cluster/processes/cluster-lock.ts'
import { orphanedComponents, readState, runningState, stoppedNotes } from '#cluster/processes/running-state.ts'
import { recordedStart, startCommand, withFlagsInAdvice } from '#cluster/processes/start-command.ts'
import type { Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { listed } from '#kit/counted.ts'
import { parseMine } from '#loading/component-sources.ts'
import { alignColumns } from '#terminal/layout.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { describeCodeStatus, heldBackNotes, readCodeStatus } from '../own-code/code-status.ts'
import { setVariable } from '../shell/user-shell.mjs'
import { paintFault } from '../up/messages.ts'
import { type MemberState, membersOf, memberTable, noLeaderLines } from './members.ts'

const ANSWER_TIMEOUT_MS = 5_000

export async function status({ name, json }: { name: string; json?: boolean }): Promise<void> {
  const directory = clusterDirectory(name)
  const state = await runningState(directory)
  const orphans = await orphanedComponents(directory)
  const [nodes, members] = state ? await Promise.all([nodesOf(directory), membersOf(directory)]) : []
  const podCheck = state && state.runtime !== 'fake' ? lastStartOf(directory)?.podCheck : undefined
  const ownCode = state?.mine ? readCodeStatus(directory, state) : undefined
  const heldBack = state?.watch && heldBackLabs(state)
  const summary = {
    name,
    running: state !== undefined,
    ...state,
    nodes,
    members,
    ownCode,
    heldBack,
    podCheck,
    ...(!state && { orphans }),
  }
  if (json) console.log(JSON.stringify(summary, null, 2))
  else if (state)
    console.log(`${statusTable(name, state)}\n\n${nodeTable(nodes, state)}${etcdNote(directory, members)}`)
  else if (orphans.length > 0) console.log(orphanTable(name, orphans))
  else console.log(await notRunning(directory))
  if (!state) process.exitCode = 1
  const codeNotes = state && !json ? ownCode?.flatMap((each) => describeCodeStatus(each, name, state)) : undefined
  codeNotes?.unshift(...heldBackNotes(name, state))
  if (codeNotes?.length) console.log(`\n${paint.open(codeNotes.join('\n'))}`)
  if (json || orphans.length > 0 || !lastStartOf(directory)) return
  const say = (text: string) => console.log(withFlagsInAdvice(text, recordedStart(directory)))
  if (podCheck?.result === 'failed') say(`\nThe start has found a problem:\n${paintFault(podCheck.message)}`)
  if (podCheck?.result === 'not checked') say(`\n${paint.open(podCheck.message)}`)
  // The status has been printed, so the command has succeeded even if the engine is off or hangs.
  const deadline = setTimeout(() => process.exit(), ANSWER_TIMEOUT_MS)
  const problem = await problemAtEngine(createEngineClient(), directory).catch(() => undefined)
  clearTimeout(deadline)
  if (problem) console.log(`\n${paint.open(problem)}`)
}

async function notRunning(directory: ClusterDirectory): Promise<string> {
  const holder = await livingHolderOfLock(directory)
  if (holder?.elsewhere !== undefined) return describeHolder(directory, holder)
  if (holder?.role === 'supervisor') {
    return `The cluster "${directory.name}" is starting (process ${holder.pid}). The terminal of that start says what it waits for.`
  }
  const lines = [`The cluster "${directory.name}" is not running. Start it with "${startCommand(directory)}".`]
  const failure = lastStartOf(directory)?.failure
  if (failure) lines.push(`It has stopped by itself. ${failure}`)
  else if (readState(directory))
    lines.push('It was cut off, for example by a restart of the machine, a crash or a move of its folder.')
  for (const other of clusterDirectories()) {
    // The state of another user's cluster cannot be read.
    if (!(await runningState(other).catch(() => undefined))) continue
    lines.push(`The cluster "${other.name}" is running: npm run cluster -- status --name ${other.name}`)
  }
  return lines.join('\n')
}

function orphanTable(name: string, orphans: readonly { readonly name: string; readonly pid: number }[]): string {
  return [
    `The process that manages the cluster "${name}" was killed. ${orphans.length} components are still running:`,
    ...orphans.map((component) => `    ${component.name} (process ${component.pid})`),
    'If one of them stops, nothing starts it again.',
    `"${startCommand(clusterDirectory(name))}" continues with this cluster, its data and its pods; ` +
      `"npm run cluster -- down${nameFlag(name)}" stops it.`,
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

/** A node that was switched off a moment ago is still Ready, because the control plane has not noticed yet. */
function nodeTable(nodes: readonly NodeState[] | undefined, { nodesOff = [] }: ClusterState): string {
  if (!nodes) return paint.open('The API server does not answer, so the state of the nodes is unknown.')
  const rows = nodes.map(({ name, status, address = '' }) => {
    const shown = nodesOff.includes(name) ? `${status}, switched off` : status
    return [name, shown === 'Ready' ? shown : paint.open(shown), address]
  })
  return alignColumns([['NODE', 'STATUS', 'ADDRESS'], ...rows])
}

function statusTable(name: string, state: ClusterState): string {
  const rows = Object.entries(state.components).map(([component, { pid, restarts, stopped }]) => {
    const whyNone = stopped ? 'stopped' : 'starting again'
    return [component, pid === undefined ? paint.open(whyNone) : String(pid), String(restarts)]
  })
  const table = alignColumns([['COMPONENT', 'PROCESS', 'RESTARTS'], ...rows])
  const heldBack = heldBackLabs(state)
  const own = parseMine(state.mine).filter((lab) => !heldBack.includes(lab))
  const nameLabs = (labs: readonly unknown[]) => `${labs.length === 1 ? 'lab' : 'labs'} ${listed(labs.map(String))}`
  const source = own.length > 0 ? `your code for ${nameLabs(own)}` : 'our solutions for all labs'
  const small = state.small ? `the small components of ${nameLabs(state.small)}, ` : ''
  const raft = state.wholeRaft ? 'the Raft of step 1.15, ' : ''
  const place = state.container ? `, in the container ${state.container}` : ''
  const heading = `Cluster "${name}", running since ${state.startedAt}, with ${small}${raft}${source}${place}`
  return `${heading}\n\n${table}${restartNote(name, state)}`
}

/** A component that ends again and again has a process most of the time, so the table alone would look healthy. */
function restartNote(name: string, state: ClusterState): string {
  const restarted = Object.entries(state.components).flatMap(([component, { restarts, stopped }]) => {
    if (stopped || restarts === 0) return []
    const times = restarts === 1 ? 'once' : `${restarts} times`
    return [`${component} has ended ${times}. Its log says why: npm run cluster -- logs ${component}${nameFlag(name)}`]
  })
  const lines = [...stoppedNotes(name, state), ...restarted]
  return lines.length === 0 ? '' : `\n\n${paint.open(lines.join('\n'))}`
}

/** The ports are on this machine even if the members run in a container. */
function etcdNote(directory: ClusterDirectory, members: readonly MemberState[] = []): string {
  if (members.length === 0) return ''
  const pki = (file: string) => relative(process.cwd(), join(directory.pki, file)).replaceAll(sep, '/')
  const commands = [
    setVariable('ETCDCTL_ENDPOINTS', members.map(({ url }) => url).join(',')),
    setVariable('ETCDCTL_CACERT', pki('etcd-ca.crt')),
    setVariable('ETCDCTL_CERT', pki('apiserver-etcd-client.crt')),
    setVariable('ETCDCTL_KEY', pki('apiserver-etcd-client.key')),
    'etcdctl get /registry/ --prefix --keys-only',
  ]
  const table = [...noLeaderLines(members), memberTable(members)].join('\n')
  return `\n\n${table}\n\nTo reach etcd with etcdctl:\n${commands.map((command) => `    ${command}`).join('\n')}`
}

export function kubeconfig({ name }: { name: string }): void {
  const { kubeconfig } = clusterDirectory(name)
  if (!existsSync(kubeconfig)) throw new Error(`The cluster "${name}" has never been started, so it has no kubeconfig.`)
  console.log(relative(process.cwd(), kubeconfig))
}
