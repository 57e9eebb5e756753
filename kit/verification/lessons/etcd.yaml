# Edits of etcd's checkpoints. kit/course/lessons/README.md describes the format.
revision:
  - wrong: leaves the revision of a list at 0
    edits: [["revision: lastRevision, items", "revision: 0, items"]]
  - wrong: gives a list the revision of its newest key
    edits: [["revision: lastRevision, items", "revision: Math.max(...items.map((each) => each.modRevision)), items"]]
    fails: but the last change had
  - wrong: does not count a deletion
    edits: [["++lastRevision", "value === undefined ? lastRevision : ++lastRevision"]]
    fails: It must be higher
  - right: begins at 1, as etcd does
    edits: [["let lastRevision = 0", "let lastRevision = 1"]]
compare:
  - wrong: compares only keys that exist
    edits: [["(old?.modRevision ?? 0) !== modRevision", "old && old.modRevision !== modRevision"]]
    fails: the key does not exist
  - wrong: takes 0 for no condition
    edits: [["(old?.modRevision ?? 0) !== modRevision", "modRevision && old?.modRevision !== modRevision"]]
    fails: the key exists
  - wrong: deletes without a comparison
    edits: [["(old?.modRevision ?? 0) !== modRevision", "value && (old?.modRevision ?? 0) !== modRevision"]]
    fails: undefined\) has succeeded
  - wrong: accepts a higher revision
    edits: [["(old?.modRevision ?? 0) !== modRevision", "old ? old.modRevision > modRevision : modRevision > 0"]]
    fails: the key has revision
  - right: leaves a gap in the revisions after a refusal
    edits: [["const old = keys.get(key)", "const old = keys.get(key); lastRevision++"], ["= ++lastRevision", "= lastRevision"]]
history:
  - wrong: repeats the change with the revision of the watch
    edits: [["change.revision > revision", "change.revision >= revision"], ["history.slice(revision)", "history"]]
  - wrong: checks the revision only for the past
    edits: [["change.revision > revision && ", ""]]
    fails: nothing more
  - wrong: checks the prefix only for the future
    edits: [["history.slice(revision)) watcher(change)", "history.slice(revision)) onChange(change)"]]
    fails: nothing more
  - right: filters the whole history
    edits: [["history.slice(revision)", "history"]]
tick:
  - wrong: ticks once
    edits: [["clock.setTimer(TICK_MS, tick)", ""]]
  - wrong: ticks twice as fast
    edits: [["setTimer(TICK_MS,", "setTimer(TICK_MS / 2,"]]
    fails: It should be 30
  - right: waits before the first tick
    edits: [["  tick()\n  return", "  clock.setTimer(TICK_MS, tick)\n  return"]]
ready:
  - wrong: does not wake the loop after a tick
    edits: [["raft.tick()\n    wakeAll()", "raft.tick()"]]
    fails: ready 0
  - wrong: sends only the first message
    edits: [["of ready.messages)", "of ready.messages.slice(0, 1))"]]
  - right: does the work without a promise
    edits: [["async function doWork(ready: Ready): Promise<void>", "function doWork(ready: Ready): void"]]
propose:
  - wrong: also executes the command at once
    edits: [["raft.propose(JSON.stringify(command))", "execute(command); raft.propose(JSON.stringify(command))"]]
    fails: but the leader has
  - wrong: parses the empty entry
    edits: [["if (data === '') return", ""]]
  - wrong: applies only on the leader
    edits: [["if (data === '') return", "if (data === '' || raft.status().role !== 'leader') return"]]
    fails: finds nothing
  - right: leaves the waking to the next tick
    edits: [["wakeAll() // Raft has work now.", ""]]
wait:
  - wrong: does not clear the variable
    edits: [["    lastOutcome = undefined\n", ""]]
    fails: although the key exists
  - wrong: sleeps only once
    edits: [["while (!lastOutcome)", "if (!lastOutcome)"]]
  - wrong: waits, and then always says that it has succeeded
    edits: [["return lastOutcome", "return { succeeded: true, revision: history.length }"]]
    fails: although the key exists
id:
  - wrong: takes key and value as the id
    edits: [["uniqueId()", "key + value"]]
    fails: although Ana has the lock
  - wrong: counts its ids on each member
    edits: [["uniqueId()", "String(history.length + writes.size)"]]
  - wrong: executes only its own commands
    edits: [["const outcome = execute(command)", "if (!writes.has(command.id)) return; const outcome = execute(command)"]]
  - right: keeps the outcomes of all members
    edits: [["if (writes.has(command.id)) ", ""]]
disk:
  - wrong: does not wait for the disk
    edits: [["await disk.append", "void disk.append"]]
    fails: not on its disk
  - wrong: sends before it saves
    edits: [["const { hardState, entries } = ready", "const { hardState, entries } = ready; ready.messages.forEach(network.send)"]]
    fails: not on its disk
  - wrong: saves only when there are entries
    edits: [["hardState || entries.length > 0", "entries.length > 0"]]
  - wrong: saves only when there is a hard state
    edits: [["hardState || entries.length > 0", "hardState"]]
  - right: applies first, since a majority has saved each committed entry
    edits:
      - ["    for (const entry of ready.committedEntries) apply(entry)\n", ""]
      - ["const { hardState, entries } = ready", "const { hardState, entries } = ready; ready.committedEntries.forEach(apply)"]
deadline:
  - wrong: gives up after 4.5 seconds
    edits: [["3_000", "4_500"]]
    fails: has given up after 4\d\d\d ms
  - wrong: gives up after 1.5 seconds
    edits: [["3_000", "1_500"]]
    fails: has given up after 1\d\d\d ms
  - wrong: says that the write has not succeeded
    edits: [["} finally {", "} catch { return { succeeded: false } } finally {"]]
    fails: must fail with an error
  - wrong: has one deadline for all writes
    edits: [["const deadline = clock", "deadline = clock"], ["  function tick()", "  let deadline = 0\n  function tick()"]]
    fails: has given up after
  - right: notices the deadline a tick later
    edits: [[">= deadline", "> deadline"]]
no-leader:
  - wrong: fails at once without a leader
    edits: [["while (!raft.propose(JSON.stringify(command))) await sleepOrGiveUp(deadline)", "if (!raft.propose(JSON.stringify(command))) throw new Error('no leader')"]]
    fails: should have waited
  - wrong: gives each wait three seconds
    edits: [["while (!writes.get(id)) await sleepOrGiveUp(deadline)", "const next = clock.now() + TIMEOUT_MS; while (!writes.get(id)) await sleepOrGiveUp(next)"]]
    fails: has given up after 4\d\d\d ms
  - wrong: waits for a leader without a deadline
    edits: [["(command))) await sleepOrGiveUp(deadline)", "(command))) await sleep()"]]
    fails: neither an answer nor an error
  - wrong: proposes again until it has an outcome
    edits: [["while (!writes.get(id)) await sleepOrGiveUp(deadline)", "while (!writes.get(id)) { await sleepOrGiveUp(deadline); if (!writes.get(id) && clock.now() % 100 === 0) raft.propose(JSON.stringify(command)) }"]]
  - right: asks for the leader before it proposes
    edits: [["while (!raft.propose(JSON.stringify(command))) await sleepOrGiveUp(deadline)", "while (!raft.status().leader) await sleepOrGiveUp(deadline); raft.propose(JSON.stringify(command))"]]
faster-writes:
  - wrong: lets only the leader apply early
    edits: [["of ready.committedEntries)", "of raft.status().role === 'leader' ? entries : ready.committedEntries)"]]
    fails: was confirmed
old-leader:
  - wrong: asks, and does not wait for the answer
    edits: [["while (reads.get(id) === undefined) await sleepOrGiveUp(deadline)", ""]]
    fails: '"old"'
  - wrong: trusts itself as the leader
    edits: [["reads.set(id, undefined)", "reads.set(id, raft.status().role === 'leader' ? 0 : undefined)"]]
    fails: '"old"'
  - wrong: asks only once without a leader
    edits: [["while (!raft.readIndex(id)) await sleepOrGiveUp(deadline)", "raft.readIndex(id)"]]
    fails: should have waited
  - wrong: is content with an earlier answer
    edits: [["while (reads.get(id) === undefined)", "while ([...reads.values()].every((index) => index === undefined))"], ["reads.delete(id)", ""]]
    fails: no majority has confirmed
read-index:
  - wrong: does not count empty entries
    edits: [["appliedIndex = index", "if (data) appliedIndex = index"]]
  - wrong: compares the index with the revision
    edits: [["appliedIndex < reads", "history.length < reads"]]
  - wrong: is one entry short
    edits: [["appliedIndex < reads", "appliedIndex + 1 < reads"]]
  - right: asks Raft how far it has applied
    edits: [["appliedIndex < reads", "raft.status().appliedIndex < reads"]]
  - right: sends lists through the log
    design: other-etcd.ts
    edits: []
