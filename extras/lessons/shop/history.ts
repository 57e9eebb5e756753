/**
 * What goals must remember of a lesson, however long it runs. The cluster's journal keeps only the newest writes.
 */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { shortName } from '#simulation/images/images.ts'
import type { Journal, Write } from '#simulation/journal.ts'

/** A pod from its creation until its deletion begins. Times count from the start of the cluster. */
export interface PodLife {
  readonly name: string
  readonly image: string
  readonly fromMs: number
  untilMs?: number
  isDeletedByUser?: boolean
}

export class History {
  /** These are the writes that the learner, or a fault in the learner's place, has made. */
  readonly userWrites: Write[] = []
  /** By uid, the oldest first. */
  readonly #pods = new Map<string, PodLife>()

  constructor(journal: Journal) {
    journal.onWrite((write) => this.#record(write))
  }

  /** Returns all pods that a Deployment has ever had, the oldest first. */
  podsOf(deployment: string): PodLife[] {
    return [...this.#pods.values()].filter(({ name }) => name.startsWith(`${deployment}-`))
  }

  /** Returns the pods that a Deployment had at this time. */
  podsAt(deployment: string, atMs: number): PodLife[] {
    return this.podsOf(deployment).filter(({ fromMs, untilMs = Infinity }) => fromMs <= atMs && atMs < untilMs)
  }

  #record(write: Write): void {
    const { resource, name, by, atMs, before, after } = write
    if (by === 'user') this.userWrites.push(write)
    if (resource !== resources.pods.plural) return
    const { uid } = (after ?? before)!.metadata
    if (!before)
      this.#pods.set(uid, { name, image: shortName((after as Pod).spec?.containers[0]?.image), fromMs: atMs })
    const life = this.#pods.get(uid)
    if (!life || life.untilMs !== undefined || (after && !after.metadata.deletionTimestamp)) return
    life.untilMs = atMs
    life.isDeletedByUser = by === 'user'
  }
}
