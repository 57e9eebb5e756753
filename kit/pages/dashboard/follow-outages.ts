/**
 * The times in which a component was down, or etcd had no majority. A cluster writes no Events about these, and without
 * etcd it cannot write any. So the dashboard makes a mark of its own when an outage begins, and when it ends.
 */
import { counted } from '#kit/counted.ts'
import { componentId, componentTitle, type Outage, withOutage } from '../picture/overview.ts'
import type { ComponentView } from './cluster-view.ts'
import type { OwnMark } from './follow-events.ts'

/** Stands for all members together. */
const ETCD = 'etcd'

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
  const knownRestarts = new Map<string, number>()

  function healthOf({ name, state, says, restarts }: ComponentView): Health {
    // A killed component can be back before the next look at it. That was an outage, too.
    const hasRestarted = restarts > (knownRestarts.get(name) ?? restarts)
    knownRestarts.set(name, restarts)
    if (hasRestarted) return { name, trouble: `${titleOf(name)} is down: its process has ended` }
    return { name, trouble: state === 'down' ? `${titleOf(name)} is down: ${says}` : undefined }
  }

  function sentenceAtEnd({ component, fromMs }: Outage, nowMs: number): string {
    const sentence = component === ETCD ? 'etcd has a majority again' : `${titleOf(component)} is back`
    // Otherwise, it began before the dashboard was started.
    const isStartKnown = fromMs > firstLookMs!
    return isStartKnown ? `${sentence}, after ${durationOf(nowMs - fromMs)}` : sentence
  }

  return (components: readonly ComponentView[], nowMs: number): { outages: readonly Outage[]; marks: OwnMark[] } => {
    const marks: OwnMark[] = []
    for (const { name, trouble } of [...components.map(healthOf), ...healthOfEtcd(components)]) {
      const open = outages.find(({ component, untilMs }) => component === name && untilMs === undefined)
      // The timeline finds the marks at the ends of a band by their times, so each mark has a time of its own.
      const atMs = nowMs + marks.length
      const mark = { by: name, about: componentId(name), atMs }
      if (trouble && !open) marks.push({ ...mark, kind: 'fault', label: 'Outage', sentence: trouble })
      if (!trouble && open) marks.push({ ...mark, kind: 'event', label: 'Back', sentence: sentenceAtEnd(open, nowMs) })
      outages = withOutage(outages, name, trouble !== undefined, atMs)
    }
    firstLookMs ??= nowMs + marks.length
    return { outages, marks }
  }
}

/** Empty if the members cannot be seen from here. */
function healthOfEtcd(components: readonly ComponentView[]): Health[] {
  const members = components.filter(({ program }) => program === 'etcd')
  if (members.length === 0) return []
  // A member that says that it has no leader can still vote.
  const answering = members.filter(({ state, isLeader }) => state === 'running' || isLeader === false).length
  if (answering > members.length / 2) return [{ name: ETCD, trouble: undefined }]
  const count = `${answering} of ${counted(members.length, 'member')} ${answering === 1 ? 'answers' : 'answer'}`
  return [{ name: ETCD, trouble: `etcd has no majority: ${count}. Nothing can be stored, but pods keep running` }]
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
