/**
 * Handling a `Ready`, in the only order that is safe: write to disk, send, apply.
 *
 * A message is a promise: "I voted for you", "I have this entry". If a member sends it and crashes before its disk has
 * the data, it can vote twice, or a committed entry is lost.
 * Source: Raft figure 2 ("Updated on stable storage before responding to RPCs"); etcd 3.5 `raft/doc.go`,
 * `server/etcdserver/raft.go` (`start`).
 */
import type { Entry, Message, ReadState, Ready } from '#etcd/given/raft/messages.ts'
import type { WalRecord } from '../wal/replay.ts'

/** The I/O that the member does for Raft. Each function handles one part of a `Ready`. */
export interface ReadyPorts {
  /** Resolves when the record is on disk. */
  persist(record: WalRecord): Promise<void>
  send(message: Message): void
  apply(entry: Entry): void
  serve(read: ReadState): void
}

/**
 * First persists the hard state and the entries in one record, and waits until it is on disk. If there is neither, it
 * persists nothing. Then it sends the messages, applies the committed entries in order, and at last serves the reads,
 * which need these entries.
 *
 * @lab 1.4 Persist, then send, then apply
 */
export async function handleReady(ready: Ready, ports: ReadyPorts): Promise<void> {
  const { hardState, entries, messages, committedEntries, reads } = ready
  if (hardState || entries.length > 0) await ports.persist(hardState ? { hardState, entries } : { entries })
  for (const message of messages) ports.send(message)
  for (const entry of committedEntries) ports.apply(entry)
  for (const read of reads) ports.serve(read)
}
