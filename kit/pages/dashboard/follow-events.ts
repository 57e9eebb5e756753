/**
 * The Events of a real cluster as marks of the timeline. Such a cluster has no journal, but each Event names the
 * component that reports it.
 *
 * The cause of a mark is the Event before it about the same object. For an object's first Event, it is the owner's
 * Event that names it.
 */
import type { CoreEvent, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { componentTitle, type Mark, objectId, shortPodName } from '../picture/overview.ts'

/** A probe that fails so soon after the start of its container has come too early. */
const EARLY_PROBE_MS = 3_000
const KEPT_MARKS = 300
const MAX_MESSAGE = 500
/** Owners report these when they make an object, or give it work. */
const OF_OWNERS = ['ScalingReplicaSet', 'SuccessfulCreate']
const PLURALS = new Map(Object.values(resources).map(({ kind, plural }) => [kind, plural]))

/** Something that the dashboard has just noticed by itself. */
export type OwnMark = Omit<Mark, 'number' | 'time' | 'cause'>

/** Returns a function that takes all Events that exist now, and returns the newest marks, oldest first. */
export function followEvents(): (events: readonly Stored<CoreEvent>[], own?: readonly OwnMark[]) => readonly Mark[] {
  let marks: Mark[] = []
  let seen = new Set<string>()
  let count = 0
  return (events, own = []) => {
    const fresh = events.filter((event) => !seen.has(versionOf(event)))
    seen = new Set(events.map(versionOf))
    // Times are in whole seconds.
    fresh.sort((a, b) => secondOf(a) - secondOf(b) || revisionOf(a) - revisionOf(b))
    for (const event of fresh.slice(-KEPT_MARKS)) marks = [...marks, markOf(event, count++, marks)].slice(-KEPT_MARKS)
    for (const mark of own) {
      marks = [...marks, { ...mark, number: count++, ...timesOf(mark.atMs, marks) }].slice(-KEPT_MARKS)
    }
    return marks
  }
}

function markOf(event: Stored<CoreEvent>, number: number, earlier: readonly Mark[]): Mark {
  const { kind = '', namespace, name = '' } = event.involvedObject ?? {}
  const about = objectId(PLURALS.get(kind) ?? kind, kind === 'Node' ? '' : namespace, name)
  const by = reporterOf(event)
  const namesIt = ({ label, sentence, about: owner }: Mark) =>
    OF_OWNERS.includes(label) &&
    owner !== about &&
    owner.split('/')[1] === namespace &&
    sentence.split(' ').includes(name)
  const cause = earlier.findLast((mark) => mark.about === about || namesIt(mark))
  const message = (event.message ?? '').slice(0, MAX_MESSAGE).replace(/\.$/, '')
  const isStarting = isEarlyProbe(
    event,
    earlier.findLast((mark) => mark.about === about && mark.label === 'Started'),
  )
  const said = isStarting ? 'A probe came before the program was ready, as is usual at a start' : message
  return {
    number,
    by,
    about,
    cause: cause?.number,
    label: isStarting ? 'Probed' : (event.reason ?? ''),
    kind: event.type === 'Warning' && !isStarting ? 'warning' : 'event',
    sentence: `${kind} ${kind === 'Pod' ? shortPodName(name) : name}: ${said} (${componentTitle(by)})`,
    ...timesOf(secondOf(event) * 1000, earlier),
  }
}

/** A timeline only goes forward, whatever the clocks of the components say. */
function timesOf(atMs: number, earlier: readonly Mark[]): Pick<Mark, 'atMs' | 'time'> {
  return { atMs: Math.max(atMs, earlier.at(-1)?.atMs ?? 0), time: new Date(atMs).toTimeString().slice(0, 8) }
}

/** The kubelet probes a new container at once, and reports a failure also if the program only needs a moment to start. */
function isEarlyProbe(event: Stored<CoreEvent>, started: Mark | undefined): boolean {
  const isProbe = event.reason === 'Unhealthy' && /^(Readiness|Startup) probe failed/.test(event.message ?? '')
  return isProbe && started !== undefined && secondOf(event) * 1000 - started.atMs <= EARLY_PROBE_MS
}

/** Schedulers have names of their own, and so have controllers. */
function reporterOf({ source, reportingComponent }: CoreEvent): string {
  const component = source?.component || reportingComponent || 'unknown'
  if (component === 'kubelet' || component === 'kube-proxy')
    return source?.host ? `${component}-${source.host}` : component
  if (component.endsWith('scheduler')) return 'kube-scheduler'
  if (component === 'service-controller') return 'cloud-controller-manager'
  return /controller|autoscaler/.test(component) ? 'kube-controller-manager' : component
}

/** An Event that is repeated is updated. */
const versionOf = ({ metadata, count }: Stored<CoreEvent>) => `${metadata.uid} ${count}`
const revisionOf = ({ metadata }: Stored<CoreEvent>) => Number(metadata.resourceVersion)

function secondOf({ lastTimestamp, eventTime, metadata }: Stored<CoreEvent>): number {
  return Math.floor(Date.parse(String(lastTimestamp ?? eventTime ?? metadata.creationTimestamp)) / 1000) || 0
}
