/** Stands between your code and what it is handed. It counts the calls, and checks the promises that Raft relies on. */
import type { Entry, Message, Ready } from '#etcd/given/raft/messages.ts'
import type { DiskRecord, Member } from '#etcd/given/small/member.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { Members } from '#simulation/small/members.ts'
import { CallLog } from './call-log.ts'

const NO_CALLS = { tick: 0, ready: 0, advance: 0, send: 0, step: 0, propose: 0, readIndex: 0 }

export class RaftMonitor {
  /** From now on, a member may promise only what is on its disk. */
  checksDisks = false
  /** The data that the members have proposed, the oldest first. */
  readonly proposals: string[] = []
  /** By member. */
  readonly logs = new Map<string, CallLog>()
  readonly #judge: Judge
  readonly #members: Members
  readonly #calls = { ...NO_CALLS }
  #announcedTerm = 0

  constructor(judge: Judge, members: Members) {
    this.#judge = judge
    this.#members = members
  }

  /** How often all members together have called `tick`. */
  get ticks(): number {
    return this.#calls.tick
  }

  /** For a member that does nothing, the call that is missing says why. */
  summary(): string {
    const counts = Object.entries(this.#calls).map(([name, count]) => `${name} ${count}`)
    return `Calls of all members so far: ${counts.join(', ')}.`
  }

  observe(name: string, member: Member): Member {
    const { raft, disk, network } = member
    const log = this.logs.get(name) ?? new CallLog(this.#judge)
    this.logs.set(name, log)
    log.add(() => 'starts')
    const report = (message: string) => this.#judge.report(message, this.#judge.caller())
    // This Raft hands any value back as it came. That of step 1.15 does not.
    const expectString = (call: string, value: unknown) => {
      if (typeof value !== 'string') report(`${name} has called ${call}(${JSON.stringify(value)}). It takes a string.`)
    }
    const counted =
      <Args extends unknown[], Result>(call: keyof typeof NO_CALLS, run: (...args: Args) => Result) =>
      (...args: Args) => {
        this.#calls[call]++
        return run(...args)
      }
    let open: Ready | undefined
    return {
      ...member,
      raft: {
        tick: counted('tick', () => raft.tick()),
        step: counted('step', (message: Message) => {
          log.addMessage('receives', message)
          raft.step(message)
        }),
        propose: counted('propose', (data: string) => {
          expectString('propose', data)
          this.proposals.push(data)
          const isTaken = raft.propose(data)
          if (isTaken) log.add(() => `proposes ${data}`)
          return isTaken
        }),
        readIndex: counted('readIndex', (id: string) => {
          expectString('readIndex', id)
          const isTaken = raft.readIndex(id)
          if (isTaken) log.add(() => `calls readIndex("${id}")`)
          return isTaken
        }),
        hasReady: () => raft.hasReady(),
        status: () => raft.status(),
        ready: counted('ready', () => {
          if (open) {
            report(
              `${name} has called ready() again before advance(). Then Raft hands out the same entries twice. ` +
                'Finish one Ready before you take the next, also while the disk is writing.',
            )
          }
          open = raft.ready()
          log.addReady(open)
          this.#announceLeader(name, member)
          return open
        }),
        advance: counted('advance', (ready: Ready) => {
          if (!open) report(`${name} has called advance() without a new Ready. Call it once for each ready().`)
          const last = ready.entries.at(-1)
          if (this.checksDisks && last && !this.#hasEntry(name, last)) {
            report(`${name} has called advance(), but entry ${last.index} of that Ready is not on its disk.`)
          }
          open = undefined
          raft.advance(ready)
        }),
      },
      disk: {
        append(record: DiskRecord) {
          const saved = disk.append(record)
          log.addRecord(record, saved)
          return saved
        },
      },
      network: {
        ...network,
        send: counted('send', (message: Message) => {
          log.addMessage('sends', message)
          const problem = this.checksDisks && this.#brokenPromise(message)
          if (problem) report(problem)
          network.send(message)
        }),
      },
    }
  }

  #announceLeader(name: string, { raft }: Member): void {
    const { role, term } = raft.status()
    if (role !== 'leader' || term <= this.#announcedTerm) return
    this.#announcedTerm = term
    this.#judge.record(`${name} is the leader of term ${term}`)
  }

  /** A leader may send entries while it writes them itself (Ongaro's thesis §10.2.1). Only answers are promises. */
  #brokenPromise(message: Message): string | undefined {
    const { from, to, term } = message
    const records = this.#members.disks.get(from)!
    if (message.type === 'VoteResponse' && message.granted) {
      const isStored = records.some(
        ({ hardState }) => hardState && hardState.term >= term && (hardState.term > term || hardState.votedFor),
      )
      if (!isStored)
        return (
          `${from} has voted for ${to} in term ${term}, but this vote is not on its disk. ` +
          'After a crash, it could vote again.'
        )
    }
    if (message.type !== 'AppendResponse' || !message.accepted || message.matchIndex === 0) return undefined
    if (this.#hasEntry(from, { index: message.matchIndex })) return undefined
    return (
      `${from} has told ${to} that it has entry ${message.matchIndex}, but that entry is not on its disk. ` +
      'A crash would lose it.'
    )
  }

  #hasEntry(name: string, { index, term }: Pick<Entry, 'index'> & Partial<Entry>): boolean {
    const isMeant = (entry: Entry) => entry.index === index && entry.term === (term ?? entry.term)
    return this.#members.disks.get(name)!.some(({ entries }) => entries.some(isMeant))
  }
}
