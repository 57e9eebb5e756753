/**
 * What is wrong with the page's cluster: what code has thrown, which invariant it has broken, and whether etcd can
 * store anything.
 */
import type { RaftStatus } from '#etcd/given/raft/messages.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { ComponentError } from '#simulation/logs.ts'
import type { Violation } from '#simulation/rules/rule.ts'
import { watchRules } from '#simulation/rules/watch-rules.ts'
import { readableStack } from '../linker/evaluate.ts'
import { currentLeader } from '../picture/current-leader.ts'
import type { Problem } from '../picture/explanation.ts'
import { clockTime, componentId, componentTitle, objectId } from '../picture/overview.ts'

/** More than several elections take. */
const STUCK_MS = 8_000
/** The first ones matter: the others may follow from them. */
const MAX_PROBLEMS = 3
const OWN_PLACE = /(?:(\w+)(?: \(|@))?file:\/\/\S*?\/(labs\/[\w-]+\/src\/[\w/-]+\.ts:\d+)/

/** Returns a function that lists them. */
export function followProblems(cluster: SimulatedCluster, hasOwnCode: boolean): () => Problem[] {
  // The small cluster leaves out much of what the rules demand.
  const rules = hasOwnCode && !cluster.isSmall ? watchRules(cluster) : undefined
  const found = new Map<string, Problem>()
  const read = new WeakSet<ComponentError>()
  const note = (key: string, problem: Problem) =>
    found.size < MAX_PROBLEMS && !found.has(key) && found.set(key, problem)
  let commitIndex = 0
  let committedAtMs = cluster.elapsedMs
  return () => {
    for (const error of hasOwnCode ? cluster.errors.filter((each) => !read.has(each)) : []) {
      read.add(error)
      const problem = problemOfError(error)
      // Components also log errors that are part of their work, such as a pod that fits nowhere.
      if (problem.place || error.component.startsWith('etcd-') || /^(Type|Range|Reference)Error/.test(error.stack))
        note(problem.place ?? error.component, problem)
    }
    if (found.size < MAX_PROBLEMS)
      for (const violation of rules?.violations() ?? [])
        if (violation.write) note(violation.rule.name, problemOf(violation))
    const leader = currentLeader(cluster.raftStatus().values())
    if (leader && (leader.commitIndex > commitIndex || leader.commitIndex === leader.lastIndex)) {
      commitIndex = leader.commitIndex
      committedAtMs = cluster.elapsedMs
    }
    const members = cluster.components.filter(({ program }) => program === 'etcd')
    const hasQuorum = members.filter(({ state }) => state === 'running').length > members.length / 2
    // Without a quorum, the picture says why nothing is stored. A store without Raft cannot be stuck.
    if (!hasQuorum || cluster.raftStatus().size === 0) committedAtMs = cluster.elapsedMs
    return [
      ...found.values(),
      ...(cluster.elapsedMs - committedAtMs > STUCK_MS ? [{ title: 'etcd is stuck', text: whyStuck(leader) }] : []),
      ...(cluster.journal.count === 0 ? [lateStart(cluster.logOf('kube-apiserver'))] : []),
    ]
  }
}

/** @param error without a component if it is not known */
export function problemOfError({ component, message, stack, atMs }: ComponentError): Problem {
  const [, symbol, place] = OWN_PLACE.exec(readableStack(stack)) ?? []
  const title = `An exception${component && ` in ${componentTitle(component)}`} at ${clockTime(atMs)}`
  return { title, text: message, place, symbols: symbol ? [symbol] : [], about: component && componentId(component) }
}

export function problemOf({ rule, message, write, about, atMs }: Violation): Problem {
  const resource = write?.resource ?? Object.values(resources).find(({ kind }) => kind === about?.kind)?.plural
  const object = write ?? about?.metadata
  return {
    title: `A rule was broken at ${clockTime(atMs)}: ${rule.statement}`,
    text: `${message}.`,
    symbols: rule.keptBy.map((place) => place.split('#')[1]!),
    about: resource && object && objectId(resource, object.namespace, object.name),
  }
}

function whyStuck(leader: RaftStatus | undefined): string {
  if (!leader) return 'No member of etcd is the leader, so nothing can be stored.'
  const { id, commitIndex, lastIndex } = leader
  return (
    `etcd-${id} is the leader. It has ${lastIndex} entries, but commits none after ${commitIndex}, so nothing can ` +
    'be stored.'
  )
}

function lateStart(log: readonly string[]): Problem {
  const last = log.at(-1)
  return { title: 'The API server has not started', text: last ? `Its last message: ${last}` : 'It waits for etcd.' }
}
