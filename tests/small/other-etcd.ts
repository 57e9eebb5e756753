/**
 * Step 1.14 in another shape, which shows that its tests demand no design. It works only once in each tick. Lists go
 * through the log, too. A revision is the index of an entry, the history is the only state, and without a leader a
 * request fails at once.
 */
import { type Member, TICK_MS } from '#etcd/given/small/member.ts'
import type { Change, KeyValue, Listing, Outcome, Store } from '#kit/contracts/small-store.ts'

type Command =
  { readonly prefix: string } | { readonly key: string; readonly expected: number; readonly value?: string | undefined }

export function startMember({ raft, disk, network, clock, uniqueId }: Member): Store {
  const history: Change[] = []
  const waiting = new Map<string, (answer: Outcome | Listing) => void>()
  const watches = new Set<() => void>()
  let isBusy = false

  function keysBelow(prefix: string): KeyValue[] {
    const newest = new Map(history.filter(({ key }) => key.startsWith(prefix)).map((change) => [change.key, change]))
    return [...newest.values()].flatMap(({ key, value, revision }) =>
      value === undefined ? [] : [{ key, value, modRevision: revision }],
    )
  }

  function execute(command: Command, revision: number): Outcome | Listing {
    if ('prefix' in command) return { revision, items: keysBelow(command.prefix) }
    const { key, expected, value } = command
    const old = keysBelow(key).find((each) => each.key === key)
    if ((old?.modRevision ?? 0) !== expected) return { succeeded: false }
    history.push({ revision, key, value, previous: old?.value })
    return { succeeded: true, revision }
  }

  function work(): void {
    if (isBusy || !raft.hasReady()) return
    isBusy = true
    const ready = raft.ready()
    void disk.append({ hardState: ready.hardState, entries: ready.entries }).then(() => {
      for (const { index, data } of ready.committedEntries.filter(({ data }) => data)) {
        const [id, command]: [string, Command] = JSON.parse(data)
        const answer = execute(command, index)
        waiting.get(id)?.(answer)
        waiting.delete(id)
      }
      for (const message of ready.messages) network.send(message)
      raft.advance(ready)
      isBusy = false
    })
  }

  function everyTick(): void {
    raft.tick()
    work()
    for (const catchUp of watches) catchUp()
    clock.setTimer(TICK_MS, everyTick)
  }

  function submit<Answer extends Outcome | Listing>(command: Command): Promise<Answer> {
    return new Promise((resolve, reject) => {
      const id = uniqueId()
      if (!raft.propose(JSON.stringify([id, command]))) throw new Error('no leader')
      waiting.set(id, (answer) => resolve(answer as Answer))
      clock.setTimer(4_900, () => waiting.delete(id) && reject(new Error('too late')))
    })
  }

  network.onMessage((message) => raft.step(message))
  clock.setTimer(TICK_MS, everyTick)
  return {
    compareAndPut: (key, expected, value) => submit<Outcome>({ key, expected, value }),
    list: (prefix) => submit<Listing>({ prefix }),
    watch(prefix, revision, onChange) {
      let position = 0
      const catchUp = () => {
        for (; position < history.length; position++) {
          const change = history[position]!
          if (change.revision > revision && change.key.startsWith(prefix)) onChange(change)
        }
      }
      watches.add(catchUp)
      return () => void watches.delete(catchUp)
    },
  }
}
