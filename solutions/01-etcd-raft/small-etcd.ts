/**
 * A whole member of etcd: the loop around Raft, and a store with compare-and-put,
 * list and watch. Three such members keep the same keys, and lose no confirmed write
 * when some or all of them crash.
 *
 * Raft makes the members agree on one thing: a log of commands. Each member applies
 * these commands, in that order, to a store in its own memory. Same commands, same
 * order, same store. Everything else follows from that:
 *
 * - A write is a command in the log. Its outcome is decided when it is applied.
 * - A read waits until this member has applied all that was committed when it began.
 * - A watch is a position in the history of changes.
 * - A restart is an empty store, and the whole log once more.
 *
 * Left out: snapshots and compaction, so log and history grow forever; leases;
 * transactions over several keys; changes of membership.
 * Source: etcd 3.5 `contrib/raftexample`, `server/etcdserver/v3_server.go`; Ongaro's
 * thesis §6.
 *
 * @whole
 */
import type { Entry, Ready } from '#etcd/given/raft/messages.ts'
import {
  type Member,
  type Network,
  type SmallRaft,
  TICK_MS,
} from '#etcd/given/small/member.ts'
import { createSleepers, type Sleepers } from '#etcd/given/small/sleepers.ts'
import type { Change, KeyValue, Outcome, Store } from '#kit/contracts/small-store.ts'

/** A write that a client has asked for. As JSON, it is a log entry. */
interface Command {
  /** The member that has proposed the command recognizes it by this id. */
  readonly id: string
  readonly key: string
  readonly modRevision: number
  readonly value: string | undefined
}

/** Raft may lose a request without notice, so each request has a timeout. */
const TIMEOUT_MS = 3_000

/**
 * Starts a member, and returns its store. It is called again after each crash.
 * Nothing is called to stop a member.
 *
 * Clients may ask any member. Each `compareAndPut` and `list` ends within five
 * seconds: with an answer that is true for the whole cluster, or with an error.
 *
 * @lab 1.14 Write a whole member of etcd
 */
export function startMember({ raft, disk, network, clock, uniqueId }: Member): Store {
  const keys = new Map<string, KeyValue>()
  const watchers = new Set<(change: Change) => void>()
  /** All changes. The first has revision 1, so the store's revision is the length. */
  const history: Change[] = []
  /** The writes that wait on this member, by id, with the outcome once it is known. */
  const writes = new Map<string, Outcome | undefined>()
  /** The lists that wait on this member, by id, with Raft's answer once it is known. */
  const reads = new Map<string, number | undefined>()
  let appliedIndex = 0
  const { sleep, wakeAll } = runRaft(raft, network, doWork)

  function tick(): void {
    clock.setTimer(TICK_MS, tick)
    raft.tick()
    wakeAll()
  }

  async function doWork(ready: Ready): Promise<void> {
    const { hardState, entries } = ready
    // The disk comes first, because a message is a promise: "I have this entry."
    if (hardState || entries.length > 0) await disk.append({ hardState, entries })
    for (const message of ready.messages) network.send(message)
    for (const entry of ready.committedEntries) apply(entry)
    for (const { context, index } of ready.reads) {
      if (reads.has(context)) reads.set(context, index)
    }
  }

  function apply({ index, data }: Entry): void {
    appliedIndex = index
    if (data === '') return // A new leader begins with an empty entry.
    const command: Command = JSON.parse(data)
    const outcome = execute(command)
    if (writes.has(command.id)) writes.set(command.id, outcome)
  }

  /**
   * The comparison is here, and not before the proposal: only the log says which of
   * two writes came first.
   */
  function execute({ key, modRevision, value }: Command): Outcome {
    const old = keys.get(key)
    if ((old?.modRevision ?? 0) !== modRevision) return { succeeded: false }
    const revision = history.length + 1
    if (value === undefined) keys.delete(key)
    else keys.set(key, { key, value, modRevision: revision })
    const change = { revision, key, value, previous: old?.value }
    history.push(change)
    for (const watcher of watchers) watcher(change)
    return { succeeded: true, revision }
  }

  /** An error means "unknown": the request may still take effect. */
  async function sleepOrGiveUp(deadline: number): Promise<void> {
    if (clock.now() >= deadline) throw new Error('request timed out')
    await sleep()
  }

  async function compareAndPut(
    key: string,
    modRevision: number,
    value: string | undefined,
  ): Promise<Outcome> {
    const id = uniqueId()
    const command: Command = { id, key, modRevision, value }
    const deadline = clock.now() + TIMEOUT_MS
    writes.set(id, undefined)
    try {
      // Once Raft has taken the command, it must not be proposed again.
      while (!raft.propose(JSON.stringify(command))) await sleepOrGiveUp(deadline)
      wakeAll() // Raft has work now.
      while (!writes.get(id)) await sleepOrGiveUp(deadline)
      return writes.get(id)!
    } finally {
      writes.delete(id)
    }
  }

  /**
   * This member may be behind, or a leader that was replaced and does not know it. So a
   * majority must confirm how much of the log is committed.
   */
  async function list(prefix: string) {
    const id = uniqueId()
    const deadline = clock.now() + TIMEOUT_MS
    reads.set(id, undefined)
    try {
      while (!raft.readIndex(id)) await sleepOrGiveUp(deadline)
      wakeAll()
      while (reads.get(id) === undefined) await sleepOrGiveUp(deadline)
      while (appliedIndex < reads.get(id)!) await sleepOrGiveUp(deadline)
    } finally {
      reads.delete(id)
    }
    const items = [...keys.values()].filter(({ key }) => key.startsWith(prefix))
    return { revision: history.length, items }
  }

  /** It replays the history and subscribes without an `await`, so it misses nothing. */
  function watch(prefix: string, revision: number, onChange: (change: Change) => void) {
    const watcher = (change: Change) => {
      // The client may come from a member that is ahead of this one.
      if (change.revision > revision && change.key.startsWith(prefix)) onChange(change)
    }
    for (const change of history.slice(revision)) watcher(change)
    watchers.add(watcher)
    return () => void watchers.delete(watcher)
  }

  tick()
  return { compareAndPut, list, watch }
}

/**
 * Drives Raft. It gives Raft each message that arrives, and calls `doWork` for one
 * `Ready` at a time.
 *
 * Returns `sleep`, for code that waits for a condition, and `wakeAll`, which makes
 * that code check again. Call `wakeAll` whenever you have given Raft something.
 */
function runRaft(
  raft: SmallRaft,
  network: Network,
  doWork: (ready: Ready) => Promise<void> | void,
): Sleepers {
  const { sleep, wakeAll } = createSleepers()
  async function run(): Promise<never> {
    for (;;) {
      await sleep()
      while (raft.hasReady()) {
        const ready = raft.ready()
        await doWork(ready)
        raft.advance(ready)
        wakeAll()
      }
    }
  }
  network.onMessage((message) => {
    raft.step(message)
    wakeAll()
  })
  void run()
  return { sleep, wakeAll }
}
