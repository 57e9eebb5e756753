/**
 * The times in which a component was down, or etcd had no majority. A cluster writes no Events about these, and without
 * etcd it cannot write any. So the dashboard makes a mark of its own when an outage begins, and when it ends.
 * Each election in etcd gets a mark, too. A stopped cluster gets one pair of marks, and not a pair for each component.
 */
import { counted, listed } from '#kit/counted.ts'
import { CLUSTER, componentId, componentTitle, type Outage, withOutage } from '../picture/overview.ts'
import type { ComponentView } from './cluster-view.ts'
import type { OwnMark } from './follow-events.ts'

/** Stands for all members together. */
const ETCD = 'etcd'

const ENDS: Readonly<Record<string, string>> = {
  [ETCD]: 'etcd has a majority again',
  [CLUSTER]: 'The cluster runs again',
}

interface Health {
  readonly name: string
  /** A sentence, or undefined if it works. */
  readonly trouble: string | undefined
}

/** Returns a function that takes the components as they are now, and returns all outages and the new marks. */
export function followOutages() {
  let outages: readonly Outage[] = []
  /** The last time that the first look has used. */
  let firstLookMs: number | undefined
  /** The latest term of etcd in which a leader was seen. */
  let ledTerm = 0
  const knownRestarts = new Map<string, number>()
  /** These outages began with a mark, so they also end with one. */
  const announced = new Set<string>()
  const openOutageOf = (name: string) =>
    outages.find(({ component, untilMs }) => component === name && untilMs === undefined)

  function healthOf({ name, state, says, restarts, raft }: ComponentView): Health {
    // A killed component can be back before the next look at it. That was an outage, too.
    const hasRestarted = restarts > (knownRestarts.get(name) ?? restarts)
    knownRestarts.set(name, restarts)
    if (hasRestarted) return { name, trouble: `${titleOf(name)} is down: its process has ended` }
    if (raft && raft.cut !== 'none') return { name, trouble: `${titleOf(name)} is cut off from the other members` }
    return { name, trouble: state === 'down' ? `${titleOf(name)} is down: ${says}` : undefined }
  }

  /** A leader that is cut off still calls itself the leader, but of an earlier term. */
  function electionIn(components: readonly ComponentView[], atMs: number): OwnMark[] {
    const leaders = components.filter(({ raft }) => raft?.role === 'leader' && raft.term > ledTerm)
    const leader = leaders.sort((a, b) => a.raft!.term - b.raft!.term).at(-1)
    if (!leader) return []
    const { name, raft } = leader
    ledTerm = raft!.term
    if (firstLookMs === undefined) return []
    const sentence = `${name} leads, in term ${ledTerm}`
    return [{ by: name, about: componentId(name), atMs, kind: 'event', label: 'Elected', sentence }]
  }

  function sentenceAtEnd({ component, fromMs }: Outage, nowMs: number): string {
    const sentence = ENDS[component] ?? `${titleOf(component)} is back`
    // Otherwise, it began before the dashboard was started.
    const isStartKnown = fromMs > firstLookMs!
    return isStartKnown ? `${sentence}, after ${durationOf(nowMs - fromMs)}` : sentence
  }

  return (components: readonly ComponentView[], nowMs: number, isStopped = false) => {
    const marks: OwnMark[] = []
    // After a stop, the cluster is back when its API server answers.
    const answers = components.some(({ program, state }) => program === 'kube-apiserver' && state === 'running')
    const wasOut = openOutageOf(CLUSTER) !== undefined
    const isOut = isStopped || (wasOut && !answers)
    const cluster: Health = { name: CLUSTER, trouble: isOut ? 'The cluster is stopped' : undefined }
    // An unknown state neither begins nor ends an outage.
    const known = components.filter(({ state }) => state !== undefined)
    for (const { name, trouble } of [cluster, ...known.map(healthOf), ...healthOfEtcd(components)]) {
      const open = openOutageOf(name)
      // The timeline finds the marks at the ends of a band by their times, so each mark has a time of its own.
      const atMs = nowMs + marks.length
      const mark = { by: name, about: name === CLUSTER ? CLUSTER : componentId(name), atMs }
      if (trouble && !open && (name === CLUSTER || !(isOut || wasOut))) {
        announced.add(name)
        marks.push({ ...mark, kind: 'fault', label: 'Outage', sentence: trouble })
      }
      if (!trouble && open && announced.delete(name)) {
        marks.push({ ...mark, kind: 'event', label: 'Back', sentence: sentenceAtEnd(open, nowMs) })
      }
      outages = withOutage(outages, name, trouble !== undefined, atMs)
    }
    // The next start may have other data, and so an earlier term.
    if (isStopped) ledTerm = 0
    marks.push(...electionIn(components, nowMs + marks.length))
    firstLookMs ??= nowMs + marks.length
    return { outages, marks }
  }
}

/** Empty if the members cannot be seen from here. */
function healthOfEtcd(components: readonly ComponentView[]): Health[] {
  const members = components.filter(({ program }) => program === 'etcd')
  if (members.length === 0) return []
  const isCut = ({ raft }: ComponentView) => (raft?.cut ?? 'none') !== 'none'
  const missing = members.filter((member) => member.state !== 'running' || isCut(member))
  const needed = Math.floor(members.length / 2) + 1
  if (members.length - missing.length >= needed) return [{ name: ETCD, trouble: undefined }]
  const why = listed(missing.map((member) => `${member.name} is ${isCut(member) ? 'cut off' : 'down'}`))
  const need = members.length === 1 ? 'its only member' : `${needed} of its ${members.length} members`
  const trouble = `etcd has no majority: it needs ${need}, but ${why}. Nothing can be stored, but pods keep running`
  return [{ name: ETCD, trouble }]
}

function titleOf(component: string): string {
  const title = componentTitle(component)
  return /^(etcd|kube|DNS)/.test(title) ? title : `The ${title}`
}

function durationOf(ms: number): string {
  const seconds = Math.round(ms / 1000)
  if (seconds === 0) return 'less than a second'
  return seconds < 120 ? counted(seconds, 'second') : counted(Math.round(seconds / 60), 'minute')
}
