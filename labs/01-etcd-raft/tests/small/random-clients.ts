/**
 * The clients of the random stage. Keys and values come from small pools, so each of them returns.
 *
 * This file also checks that each request ends in time, and that none fails without a cause.
 */
import type { Outcome } from '#kit/contracts/small-store.ts'
import { about } from '#simulation/judge/finding.ts'
import type { Change } from '#simulation/judge/random-stage.ts'
import { MEMBERS } from '#simulation/small/members.ts'
import { createRandom, type Random } from '#simulators/random.ts'
import type { HistoryMonitor, JudgedWatch } from './history-monitor.ts'
import type { Machines } from './machines.ts'
import { DEADLINE_MS, type EtcdWorld, type Request } from './world.ts'

/** One key begins another. */
const KEYS = ['/a', '/ab', '/b']
const PREFIXES = ['/', '/', '/a', '/b']
const VALUES = ['blue', 'green', '']
const MAX_WATCHES = 3

export class Clients {
  readonly #world: EtcdWorld
  readonly #monitor: HistoryMonitor
  readonly #machines: Machines
  #watches: JudgedWatch[] = []

  constructor(world: EtcdWorld, monitor: HistoryMonitor, machines: Machines) {
    this.#world = world
    this.#monitor = monitor
    this.#machines = machines
  }

  changes(): Record<string, Change> {
    const ofMember = (make: (random: Random, member: string) => string): Change => ({
      make(given, repetition) {
        const random = createRandom(given.below(2 ** 31) + repetition, 0)
        return make(random, random.pick(MEMBERS))
      },
    })
    return {
      'write and lists': {
        ...ofMember((random, member) => {
          const key = random.pick(KEYS)
          void this.#write(random, member, key).then(() => this.#listEverywhere(random))
          return `a client writes ${key} through ${member}, and then lists on each member`
        }),
        isAlwaysOn: true,
      },
      'rival writes': {
        ...ofMember((random) => {
          const key = random.pick(KEYS)
          for (const member of MEMBERS) void this.#write(random, member, key)
          return `clients write ${key} through all members at once`
        }),
        isAlwaysOn: true,
      },
      'row of writes': ofMember((random) => {
        const key = random.pick(KEYS)
        const members = Array.from({ length: 4 }, () => random.pick(MEMBERS))
        void this.#writeInTurn(random, members, key)
        return `a client writes ${key} through ${members.join(', then ')}`
      }),
      'write beside a list': {
        ...ofMember((random, member) => {
          const key = random.pick(KEYS)
          const reader = random.pick(MEMBERS)
          void this.#write(random, member, key)
          void this.#list(random, reader)
          return `a client writes ${key} through ${member}, and another one lists on ${reader}`
        }),
        canBeSteady: true,
      },
      watch: ofMember((random, member) => {
        const prefix = random.pick(PREFIXES)
        const known = [0, ...this.#monitor.history.map(({ revision }) => revision)]
        const revision = random.chance(0.5) ? known.at(-1)! : random.pick(known)
        void this.#machines.whenAwake(member, () => this.#watch(member, prefix, revision))
        return `a client watches ${prefix} on ${member}, after revision ${revision}`
      }),
    }
  }

  /** A client whose member has started again resumes its watch there, as an API server does. */
  resumeWatchesOn(member: string): void {
    for (const judged of this.#monitor.watches) if (judged.member === member) this.#monitor.watches.delete(judged)
    this.#monitor.watch(member, '', 0)
    this.#watches = this.#watches.map((old) =>
      old.member === member ? this.#monitor.watch(member, old.prefix, old.revision) : old,
    )
  }

  #watch(member: string, prefix: string, revision: number): void {
    this.#watches.push(this.#monitor.watch(member, prefix, revision))
    if (this.#watches.length <= MAX_WATCHES) return
    const oldest = this.#watches.shift()!
    void this.#machines.whenAwake(oldest.member, () => {
      oldest.watch.stop()
      oldest.finalCount = oldest.watch.changes.length
    })
  }

  async #writeInTurn(random: Random, members: readonly string[], key: string): Promise<void> {
    let modRevision: number | undefined
    for (const member of members) {
      const request = await this.#write(random, member, key, modRevision)
      if (!request?.answer?.succeeded) modRevision = undefined
      else modRevision = 'value' in request.call && request.call.value === undefined ? 0 : request.answer.revision
    }
  }

  /** Without `given`, most writes name the key's present revision, and some an earlier one. */
  #write(random: Random, member: string, key: string, given?: number): Promise<Request<Outcome> | undefined> {
    const monitor = this.#monitor
    const age = random.chance(0.8) ? 0 : 1 + random.below(6)
    const modRevision = given ?? monitor.modRevisionOf(key, monitor.history.at(-1 - age)?.revision ?? 0)
    const value = modRevision > 0 && random.chance(0.4) ? undefined : random.pick(VALUES)
    return this.#ask(member, () => monitor.write(member, key, modRevision, value))
  }

  #listEverywhere(random: Random): void {
    for (const member of MEMBERS) void this.#list(random, member)
  }

  async #list(random: Random, member: string): Promise<void> {
    const prefix = random.pick(PREFIXES)
    await this.#ask(member, () => this.#monitor.list(member, prefix))
  }

  /** Resolves when the request has ended, or with undefined if the member is down. */
  async #ask<Answer>(member: string, send: () => Request<Answer>): Promise<Request<Answer> | undefined> {
    const { judge, loop } = this.#world
    const machines = this.#machines
    const request = await machines.whenAwake(member, send)
    if (!request) return undefined
    const sentMs = judge.nowMs
    const calm = machines.calmPeriod()
    let timer = loop.plan(DEADLINE_MS + 1, undefined, checkDeadline)

    /** A paused member can do nothing, so its five seconds begin again. */
    function checkDeadline(): void {
      const leftMs = Math.max(sentMs, machines.awakeSinceMs(member)) + DEADLINE_MS - judge.nowMs
      if (leftMs >= 0) timer = loop.plan(leftMs + 1, undefined, checkDeadline)
      else judge.report(about(request!.id, `${request!.text} has neither an answer nor an error after five seconds.`))
    }

    await request.ended
    timer.cancel()
    if (request.state === 'failed' && calm !== undefined && calm === machines.calmPeriod()) {
      const problem = `has failed with "${request.error}", although all members are well, and have a leader.`
      judge.report(about(request.id, `${request.text} ${problem}`))
    }
    return request
  }
}
