/**
 * The marks of the timeline: the journal without its heartbeats and Events, the faults, and the elections of etcd. It
 * also has the times in which components were out. It keeps only the newest marks, so its memory is bounded.
 */
import { controllerOf, type Node, type Pod, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Write } from '#simulation/journal.ts'
import { componentId, type Mark, type Outage, objectId, USER, withOutage } from '../picture/overview.ts'
import { type MarkText, markOfFault, markOfWrite, smallSymbolOf } from './describe-mark.ts'
import { Past } from './past.ts'

/** The cluster as it was when a pod got its node. */
export interface Placement {
  readonly nodes: readonly Node[]
  readonly pods: readonly Stored<Pod>[]
}

const KEPT_MARKS = 3_000

export class MarkLog {
  readonly marks: Mark[] = []
  /** How many marks were ever made. */
  count = 0
  /** How many of them were not minor. */
  majorCount = 0
  outages: readonly Outage[] = []
  /** The components that have renewed a Lease. The player clears this set. */
  readonly heartbeats = new Set<string>()
  /** By the id of a pod that exists. */
  readonly placements = new Map<string, Placement>()
  /** The ids of the existing pods that were created with a `nodeName`. */
  readonly placedByManifest = new Set<string>()
  readonly past: Past
  readonly #cluster: SimulatedCluster
  readonly #numberByRevision = new Map<number, number>()
  #movesRead: number
  #setupCount = 0
  /** The last term of Raft in which etcd had a leader. */
  #leaderTerm = 0

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster
    this.past = new Past(cluster)
    this.#movesRead = cluster.moves.length
    // What the components write to start the cluster is of no interest.
    const { writes } = cluster.journal
    const first = writes.findIndex(({ by }) => by === USER)
    for (const write of first < 0 ? [] : writes.slice(first)) this.#record(write)
    // They were taken from the present, not from the time of each binding.
    this.placements.clear()
    cluster.journal.onWrite((write) => this.#record(write))
  }

  /** Notes new faults and outages. Call it before time passes. */
  update(): void {
    const { moves, components, nodes, elapsedMs } = this.#cluster
    for (; this.#movesRead < moves.length; this.#movesRead++) {
      const move = moves[this.#movesRead]!
      if (move.type === 'wait' || move.type === 'request') continue
      this.#add(markOfFault(move), USER, elapsedMs)
      this.past.record()
    }
    for (const { name, state, node } of components) {
      const isOut = state !== 'running' || nodes.some((machine) => machine.name === node && machine.state !== 'on')
      const outages = withOutage(this.outages, name, isOut, elapsedMs)
      if (outages !== this.outages) this.past.record()
      this.outages = outages
    }
    this.noteElection()
  }

  /** An election is no write, so only a look at the members shows it. The first election is part of the start. */
  noteElection(): void {
    for (const [member, { role, term }] of this.#cluster.raftStatus()) {
      if (role !== 'leader' || term <= this.#leaderTerm) continue
      const isFirst = this.#leaderTerm === 0
      this.#leaderTerm = term
      if (isFirst) continue
      const sentence = `${member} was elected leader of etcd, in term ${term}`
      const cause = this.marks.findLast(({ kind, about }) => kind === 'fault' && about.startsWith(componentId('etcd')))
      const text: MarkText = { kind: 'work', label: 'leader', sentence, about: componentId(member) }
      this.#add(text, member, this.#cluster.elapsedMs, cause?.number)
      this.past.record()
    }
  }

  /** What the user has done so far was done by a scenario, and not by the reader. */
  endSetup(): void {
    this.update()
    this.past.begin()
    this.#setupCount = this.count
    for (const [at, mark] of this.marks.entries())
      if (mark.by === USER) this.marks[at] = { ...mark, sentence: mark.sentence.replace(/^You/, 'Somebody') }
  }

  /** What the reader has done. */
  ownMarks(): Mark[] {
    return this.marks.filter(({ by, number }) => by === USER && number >= this.#setupCount)
  }

  #record(write: Write): void {
    this.update()
    if (write.resource === 'leases' && write.by !== USER) this.heartbeats.add(write.by)
    const description = markOfWrite(write)
    if (!description) return
    const { about, label } = description
    const cause = this.#causeOf(write, description)
    this.#numberByRevision.set(write.revision, this.count)
    if (this.#numberByRevision.size > KEPT_MARKS)
      this.#numberByRevision.delete(this.#numberByRevision.keys().next().value!)
    const symbol = this.#cluster.isSmall ? smallSymbolOf(write.by) : description.symbol
    this.#add({ ...description, symbol }, write.by, write.atMs, cause)
    this.past.record(write)
    if (!write.after) {
      this.placements.delete(about)
      this.placedByManifest.delete(about)
    }
    if (write.resource === 'pods' && !write.before && (write.after as Pod).spec?.nodeName)
      this.placedByManifest.add(about)
    if (label === 'bind')
      this.placements.set(about, {
        nodes: this.#cluster.list<Node>(resources.nodes),
        pods: this.#cluster.list<Pod>(resources.pods),
      })
  }

  /**
   * The journal knows which write woke the writer. It cannot know what a timer has waited for, or that a fault came
   * first.
   */
  #causeOf(write: Write, { label, about }: MarkText): number | undefined {
    if (write.by === USER) return undefined
    const last = (matches: (mark: Mark) => boolean) => this.marks.findLast(matches)?.number
    const node = (write.after as Pod | undefined)?.spec?.nodeName
    const onNode = (mark: Mark, name = write.name) => mark.about === `nodes//${name}`
    if (write.resource === 'nodes' && label === 'NotReady')
      return last((mark) => mark.kind === 'fault' && (onNode(mark) || mark.about.endsWith(`/kubelet-${write.name}`)))
    if (write.resource === 'nodes' && label === 'taint')
      return last((mark) => onNode(mark) && mark.label === 'NotReady')
    if (label === 'evict') return last((mark) => onNode(mark, node) && mark.label === 'taint')
    // A kubelet learns of its containers by asking at intervals, so its report continues the story of the pod.
    if (write.by.startsWith('kubelet-')) return last((mark) => mark.about === about && mark.kind !== 'minor')
    const { journal } = this.#cluster
    const known = journal.why(write).findLast(({ revision }) => this.#numberByRevision.has(revision))
    // The small controllers look at all objects, whichever change has woken them.
    const owner = this.#cluster.isSmall && label === 'create' ? controllerOf(write.after!) : undefined
    if (owner && known?.resource !== write.resource) {
      const ownerId = objectId(`${owner.kind.toLowerCase()}s`, write.namespace, owner.name)
      return last((mark) => mark.about === ownerId && mark.kind !== 'minor')
    }
    return known && this.#numberByRevision.get(known.revision)
  }

  #add(description: MarkText, by: string, atMs: number, cause?: number): void {
    this.marks.push({ ...description, by, cause, number: this.count++, atMs })
    if (description.kind !== 'minor') this.majorCount++
    if (this.marks.length > 2 * KEPT_MARKS) this.marks.splice(0, KEPT_MARKS)
  }
}
