# Edits of etcd's checkpoints. extras/lessons/README.md describes the format.
revision:
  - wrong: leaves the revision of a list at 0
    edits: [["revision: lastRevision, items", "revision: 0, items"]]
  - wrong: gives a list the revision of its newest key
    edits: [["revision: lastRevision, items", "revision: Math.max(...items.map((each) => each.modRevision)), items"]]
    fails: but the last change had
  - wrong: does not count a deletion
    edits: [["++lastRevision", "value === undefined ? lastRevision : ++lastRevision"]]
    fails: It must be higher
  - wrong: goes on from the newest key that exists
    edits: [["++lastRevision", "lastRevision = Math.max(0, ...[...keys.values()].map((each) => each.modRevision)) + 1"]]
    fails: It must be higher
  - wrong: takes the time as the revision
    edits: [["++lastRevision", "lastRevision = clock.now()"]]
    fails: It must be higher
  - wrong: gives an empty list the revision 0
    edits: [["revision: lastRevision, items", "revision: items.length > 0 ? lastRevision : 0, items"]]
    fails: has the revision 0, but the last change had 2
  - wrong: keeps a count for each key as its modRevision
    edits: [["modRevision: revision }", "modRevision: (old?.modRevision ?? 0) + 1 }"]]
    fails: 'has answered \[/a = "blue" \(modRevision 1\)\]'
  - wrong: tells a watch the count of the key
    edits: [["const change = { revision,", "const change = { revision: (old?.modRevision ?? 0) + 1,"]]
    fails: 'has reported revision 1: /a from undefined to "blue"'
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
  - wrong: compares with the revision of the whole store
    edits: [["(old?.modRevision ?? 0) !== modRevision", "(old ? lastRevision : 0) !== modRevision"]]
    fails: has not succeeded, although its last change has revision 1
  - wrong: accepts the same value without a comparison
    edits: [["(old?.modRevision ?? 0) !== modRevision", "old?.value !== value && (old?.modRevision ?? 0) !== modRevision"]]
    fails: has succeeded, although the key exists
  - wrong: deletes a missing key without a comparison
    edits: [["(old?.modRevision ?? 0) !== modRevision", "(old || value !== undefined) && (old?.modRevision ?? 0) !== modRevision"]]
    fails: has succeeded, although the key does not exist
  - wrong: takes 0 for no condition in a deletion
    edits: [["(old?.modRevision ?? 0) !== modRevision", "(modRevision || value !== undefined) && (old?.modRevision ?? 0) !== modRevision"]]
    fails: has succeeded, although the key exists
  - wrong: tells the watchers of a refused write
    edits: [["return { succeeded: false }", "{ for (const each of watchers) each({ revision: lastRevision, key, value }); return { succeeded: false } }"]]
    fails: 'has reported revision 2: /a from undefined to "red"'
  - wrong: lets no deleted key be created again
    edits:
      - ["keys.delete(key)", "{ keys.delete(key); last.set(key, revision) }"]
      - ["(old?.modRevision ?? 0) !==", "(old?.modRevision ?? last.get(key) ?? 0) !=="]
      - ["  let lastRevision = 0", "  let lastRevision = 0; const last = new Map<string, number>()"]
    fails: has not succeeded, although the key does not exist
  - wrong: takes an empty value for a missing key
    edits: [["(old?.modRevision ?? 0) !==", "(old?.value ? old.modRevision : 0) !=="]]
    fails: has succeeded, although the key exists
  - right: leaves a gap in the revisions after a refusal
    edits: [["const old = keys.get(key)", "const old = keys.get(key); lastRevision++"], ["= ++lastRevision", "= lastRevision"]]
history:
  - wrong: repeats the change with the revision of the watch
    edits: [["change.revision > revision", "change.revision >= revision"], ["history.slice(revision)", "history"]]
  - wrong: checks the revision only for the past
    edits: [["change.revision > revision && ", ""]]
    fails: has reported revision 4
  - wrong: checks the prefix only for the future
    edits: [["history.slice(revision)) watcher(change)", "history.slice(revision)) onChange(change)"]]
    fails: nothing more
  - wrong: leaves deletions out of the past
    edits: [["history.slice(revision))", "history.slice(revision).filter((each) => each.value !== undefined))"]]
    fails: 'has reported revision 3: /a from undefined to "red"'
  - wrong: finds the prefix anywhere in a key
    edits: [["change.key.startsWith(prefix)", "change.key.includes(prefix)"]]
    fails: 'has reported revision 3: /b/a from undefined to "pink"'
  - wrong: ignores a watch from the future
    edits: [["watchers.add(watcher)", "if (revision <= history.length) watchers.add(watcher)"]]
    fails: 'has not reported revision 6: /e from undefined to "gray"'
  - wrong: reports the revision of a watch from the future
    edits: [["change.revision > revision", "change.revision >= revision"]]
    fails: 'has reported revision 5: /d from undefined to "gray"'
  - wrong: remembers only the last 100 changes
    edits: [["history.slice(revision))", "history.slice(-100))"]]
    fails: 'has reported revision 21: /a from undefined to "red"'
  - wrong: cannot stop a watch
    edits: [["watchers.delete(watcher)", "watchers.delete(onChange)"]]
    fails: 'has reported revision 122: /b from undefined to "blue"'
  - wrong: uses the history up
    edits:
      - ["history.slice(revision))", "history.slice(Math.max(revision, told)))"]
      - ["watchers.add(watcher)", "watchers.add(watcher); told = history.length"]
      - ["  const history: Change[] = []", "  const history: Change[] = []; let told = 0"]
    fails: 'has reported revision 121: /a from undefined to "pink"'
  - wrong: reports the past a little later
    edits: [["for (const change of history.slice(revision)) watcher(change)", "const past = history.slice(revision); clock.setTimer(100, () => past.forEach(watcher))"]]
    fails: 'has reported revision 121: /a from undefined to "pink"'
  - wrong: reports a refused write later
    edits: [["return { succeeded: false }", "{ history.push({ revision: history.length + 1, key, value }); return { succeeded: false } }"]]
    fails: 'has reported revision 3: /a from undefined to "gray"'
  - wrong: takes the prefix for a whole key in the past
    edits: [["history.slice(revision))", "history.filter((each) => prefix === '/' || each.key === prefix))"]]
    fails: 'has not reported revision 2: /ab from undefined to "blue"'
  - right: filters the whole history
    edits: [["history.slice(revision)", "history"]]
tick:
  - wrong: ticks once
    edits: [["clock.setTimer(TICK_MS, tick)", ""]]
  - wrong: ticks twice as fast
    edits: [["setTimer(TICK_MS,", "setTimer(TICK_MS / 2,"]]
    fails: It should be 30
  - wrong: ticks every 120 ms
    edits: [["setTimer(TICK_MS,", "setTimer(120,"]]
    fails: 'In three seconds, a member has called raft.tick\(\) 26 times'
  - wrong: begins after half a second
    edits: [["  tick()\n  return", "  clock.setTimer(500, tick)\n  return"]]
    fails: 'In three seconds, a member has called raft.tick\(\) 26 times'
  - wrong: stops after 100 ticks
    edits:
      - ["clock.setTimer(TICK_MS, tick)", "if (++ticks < 100) clock.setTimer(TICK_MS, tick)"]
      - ["  function tick()", "  let ticks = 0\n  function tick()"]
    fails: 'In 15 seconds, a member has called raft.tick\(\) 100 times'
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
  - wrong: applies entries before they are committed
    edits: [["of ready.committedEntries)", "of ready.entries)"]]
    fails: has reported /a, although no majority has its entry
  - wrong: executes the command at once on the leader, too
    edits: [["raft.propose(JSON.stringify(command))", "if (raft.status().role === 'leader') execute(command); raft.propose(JSON.stringify(command))"]]
    fails: has reported /a, although no majority has its entry
  - wrong: deletes past the log
    edits: [["raft.propose(JSON.stringify(command))", "if (value === undefined) execute(command); else raft.propose(JSON.stringify(command))"]]
    fails: The writes have left
  - wrong: applies only the first entry of a Ready
    edits: [["of ready.committedEntries)", "of ready.committedEntries.slice(0, 1))"]]
    fails: The writes have left
  - wrong: applies only the last entry of a Ready
    edits: [["of ready.committedEntries)", "of ready.committedEntries.slice(-1))"]]
    fails: The writes have left
  - wrong: skips all that follows an empty entry
    edits: [["committedEntries) apply(entry)", "committedEntries) { if (!entry.data) return; apply(entry) }"]]
    fails: The writes have left
  - wrong: leaves the modRevision out of the entry
    edits: [["JSON.stringify(command)", "JSON.stringify({ key, value, modRevision: 0 })"]]
    fails: The writes have left
  - wrong: turns a deletion into an empty value
    edits: [["JSON.stringify(command)", "JSON.stringify({ ...command, value: value ?? '' })"]]
    fails: The writes have left
  - wrong: compares only before it proposes
    edits:
      - ["    if ((old?.modRevision ?? 0) !== modRevision) return { succeeded: false }\n", ""]
      - ["raft.propose(JSON", "if ((keys.get(key)?.modRevision ?? 0) === modRevision) raft.propose(JSON"]
    fails: The writes have left
  - wrong: splits the entry at spaces
    edits:
      - ["JSON.stringify(command)", "[key, modRevision, value].join(' ')"]
      - ["JSON.parse(data)", "{ key: data.split(' ')[0]!, modRevision: Number(data.split(' ')[1]), value: data.split(' ')[2] || undefined }"]
    fails: The writes have left
  - wrong: proposes only what fits its own keys
    edits: [["raft.propose(JSON", "if ((keys.get(key)?.modRevision ?? 0) === modRevision) raft.propose(JSON"]]
    fails: The writes have left
  - wrong: turns an empty value into a deletion
    edits: [["JSON.stringify(command)", "JSON.stringify({ ...command, value: value || undefined })"]]
    fails: 'has answered \[/a=dark red, /b=pink\]'
  - right: leaves the waking to the next tick
    edits: [["wakeAll()\n    return { succeeded", "return { succeeded"]]
wait:
  - wrong: does not clear the variable
    edits: [["    lastOutcome = undefined\n", ""]]
    fails: although the key exists
  - wrong: sleeps only once
    edits: [["while (!lastOutcome)", "if (!lastOutcome)"]]
  - wrong: waits, and then always says that it has succeeded
    edits: [["return lastOutcome", "return { succeeded: true, revision: history.length }"]]
    fails: although the key exists
  - wrong: clears the variable only after a write
    edits:
      - ["    lastOutcome = undefined\n", ""]
      - ["    return lastOutcome", "    const outcome = lastOutcome; lastOutcome = undefined; return outcome"]
    fails: has succeeded, although the key exists
  - wrong: waits a fixed time
    edits: [["while (!lastOutcome) await sleep()", "const end = clock.now() + 500; while (clock.now() < end) await sleep(); lastOutcome ??= { succeeded: false }"]]
    fails: has not succeeded, although the key does not exist
  - wrong: gives up after a second
    edits: [["while (!lastOutcome) await sleep()", "const end = clock.now() + 1_000; while (!lastOutcome && clock.now() < end) await sleep(); lastOutcome ??= { succeeded: false }"]]
    fails: has not succeeded, although its last change has revision 1
  - wrong: refuses by its own keys, without the log
    edits: [["    lastOutcome = undefined\n", "    lastOutcome = undefined\n    if ((keys.get(key)?.modRevision ?? 0) !== modRevision) return { succeeded: false }\n"]]
    fails: The writes have left
id:
  - wrong: takes key and value as the id
    edits: [["uniqueId()", "key + value"]]
    fails: although Ana has the lock
  - wrong: counts its ids on each member
    edits: [["uniqueId()", "String(history.length + writes.size)"]]
  - wrong: executes only its own commands
    edits: [["const outcome = execute(command)", "if (!writes.has(command.id)) return; const outcome = execute(command)"]]
  - wrong: tells equal writes apart only by their member
    edits: [["uniqueId()", "raft.status().id + key + value"]]
    fails: has neither an answer nor an error
  - wrong: takes its ids from a counter outside startMember
    edits:
      - ["uniqueId()", "String(++count)"]
      - ["interface Command {", "let count = 0\ninterface Command {"]
    fails: a counter outside startMember
  - wrong: answers with the newest revision
    edits: [["    return outcome\n", "    return outcome.succeeded ? { succeeded: true, revision: history.length } : outcome\n"]]
    fails: 'has answered \[/a = "red" \(modRevision 1\), /b = "red" \(modRevision 2\), /c = "red" \(modRevision 3\)\]'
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
  - wrong: saves only the first entry of a Ready
    edits: [["disk.append({ hardState, entries })", "disk.append({ hardState, entries: entries.slice(0, 1) })"]]
    fails: has 4 entries, but its disk has only 1
  - wrong: saves only the last entry of a Ready
    edits: [["disk.append({ hardState, entries })", "disk.append({ hardState, entries: entries.slice(-1) })"]]
    fails: has 4 entries, but its disk has only 1
  - wrong: saves either the entries or the hard state
    edits: [["disk.append({ hardState, entries })", "disk.append(entries.length > 0 ? { entries } : { hardState, entries })"]]
    fails: The disk of etcd-3 lacks the hardState that came with its entries
  - right: applies first, since a majority has saved each committed entry
    edits:
      - ["    for (const entry of ready.committedEntries) apply(entry)\n", ""]
      - ["const { hardState, entries } = ready", "const { hardState, entries } = ready; ready.committedEntries.forEach(apply)"]
deadline:
  - wrong: skips a command whose deadline has passed
    edits:
      - ["JSON.stringify(command)", "JSON.stringify({ ...command, deadline })"]
      - ["const outcome = execute(command)", "if (clock.now() > JSON.parse(data).deadline) return\n    const outcome = execute(command)"]
  - wrong: does not give up while the disk is writing
    edits:
      - ["  function tick()", "  let isSaving = false\n  function tick()"]
      - ["await disk.append({ hardState, entries })", "{ isSaving = true; await disk.append({ hardState, entries }); isSaving = false }"]
      - ["if (clock.now() >= deadline)", "if (!isSaving && clock.now() >= deadline)"]
    fails: neither an answer nor an error
  - wrong: gives up after 4.5 seconds
    edits: [["3_000", "4_500"]]
    fails: has given up after 4\d\d\d ms
  - wrong: gives up after 1.5 seconds
    edits: [["3_000", "1_500"]]
    fails: after 1\d\d\d ms
  - wrong: says that the write has not succeeded
    edits: [["} finally {", "} catch { return { succeeded: false } } finally {"]]
    fails: must fail with an error
  - wrong: has one deadline for all writes
    edits: [["const deadline = clock", "deadline = clock"], ["  function tick()", "  let deadline = 0\n  function tick()"]]
    fails: has given up after
  - wrong: gives up after 3.3 seconds
    edits: [["3_000", "3_300"]]
    fails: has given up after 33\d\d ms
  - wrong: gives up after 2.7 seconds
    edits: [["3_000", "2_700"]]
    fails: has given up after 27\d\d ms
  - wrong: begins the three seconds again after each change
    edits:
      - ["while (!writes.get(id)) await sleepOrGiveUp(deadline)", "while (!writes.get(id)) await sleepOrGiveUp(Math.max(deadline, changedMs + TIMEOUT_MS))"]
      - ["history.push(change)", "history.push(change); changedMs = clock.now()"]
      - ["  function tick()", "  let changedMs = 0\n  function tick()"]
    fails: has given up after 61\d\d ms
  - wrong: forgets all waiting writes when one gives up
    edits: [["      writes.delete(id)", "      if (writes.get(id)) writes.delete(id); else writes.clear()"]]
    fails: has failed after 3\d\d\d ms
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
  - wrong: proposes again to a new leader
    edits: [["while (!writes.get(id)) await sleepOrGiveUp(deadline)", "let { term } = raft.status(); while (!writes.get(id)) { if (raft.status().term > term && raft.propose(JSON.stringify(command))) term = raft.status().term; await sleepOrGiveUp(deadline) }"]]
    fails: is in the log 2 times
  - wrong: proposes again after a second
    edits: [["while (!writes.get(id)) await sleepOrGiveUp(deadline)", "let sentMs = clock.now(); while (!writes.get(id)) { if (clock.now() > sentMs + 1_000 && raft.propose(JSON.stringify(command))) sentMs = clock.now(); await sleepOrGiveUp(deadline) }"]]
    fails: is in the log 3 times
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
  - wrong: reads the keys before it asks
    edits:
      - ["    const items = [...keys.values()].filter(({ key }) => key.startsWith(prefix))\n", ""]
      - ["reads.set(id, undefined)", "reads.set(id, undefined); const items = [...keys.values()].filter(({ key }) => key.startsWith(prefix))"]
    fails: 'has answered \[\]'
  - wrong: reads the revision before it asks
    edits:
      - ["revision: history.length, items", "revision, items"]
      - ["reads.set(id, undefined)", "reads.set(id, undefined); const revision = history.length"]
    fails: has the revision 0, but contains a later change
  - wrong: takes the prefix as the id
    edits: [["async function list(prefix: string) {\n    const id = uniqueId()", "async function list(prefix: string) {\n    const id = prefix"]]
    fails: has failed after 3\d\d\d ms
  - wrong: gives any answer to all waiting lists
    edits: [["if (reads.has(context)) reads.set(context, index)", "for (const id of reads.keys()) reads.set(id, index)"]]
    fails: has an answer that no majority has confirmed
  - wrong: takes only the first answer of a Ready
    edits: [["of ready.reads)", "of ready.reads.slice(0, 1))"]]
    fails: has failed after 3\d\d\d ms
  - wrong: keeps only the last answer
    edits: [["if (reads.has(context)) reads.set(context, index)", "reads.clear(); reads.set(context, index)"]]
    fails: has failed after 3\d\d\d ms
  - wrong: waits for a leader without a deadline
    edits: [["readIndex(id)) await sleepOrGiveUp(deadline)", "readIndex(id)) await sleep()"]]
    fails: has neither an answer nor an error
  - wrong: reads its own keys if no leader comes
    edits: [["while (!raft.readIndex(id)) await sleepOrGiveUp(deadline)", "while (!raft.readIndex(id)) { if (clock.now() >= deadline) { reads.set(id, 0); break }; await sleep() }"]]
    fails: has an answer that no majority has confirmed
  - wrong: waits for a leader for 4.5 seconds
    edits: [["readIndex(id)) await sleepOrGiveUp(deadline)", "readIndex(id)) await sleepOrGiveUp(deadline + 1_500)"]]
    fails: has given up after 45\d\d ms
read-index:
  - wrong: does not count empty entries
    edits: [["appliedIndex = index", "if (data) appliedIndex = index"]]
  - wrong: compares the index with the revision
    edits: [["appliedIndex < reads", "history.length < reads"]]
  - wrong: is one entry short
    edits: [["appliedIndex < reads", "appliedIndex + 1 < reads"]]
  - wrong: waits for the entry without a deadline
    edits: [["reads.get(id)!) await sleepOrGiveUp(deadline)", "reads.get(id)!) await sleep()"]]
    fails: has neither an answer nor an error
  - wrong: gives the wait for the entry three seconds of its own
    edits: [["while (appliedIndex < reads.get(id)!) await sleepOrGiveUp(deadline)", "const next = clock.now() + TIMEOUT_MS; while (appliedIndex < reads.get(id)!) await sleepOrGiveUp(next)"]]
    fails: and the other list after
  - wrong: reads its old keys at the deadline
    edits: [["while (appliedIndex < reads.get(id)!) await sleepOrGiveUp(deadline)", "while (appliedIndex < reads.get(id)! && clock.now() < deadline) await sleep()"]]
    fails: 'has answered \[\]'
  - wrong: waits for exactly that entry
    edits: [["appliedIndex < reads", "appliedIndex !== reads"]]
    fails: has failed after 3\d\d\d ms
  - wrong: counts entries as applied when they are saved
    edits:
      - ["appliedIndex = index", ""]
      - ["for (const message of ready.messages)", "appliedIndex = entries.at(-1)?.index ?? Math.max(appliedIndex, ready.committedEntries.at(-1)?.index ?? 0); for (const message of ready.messages)"]
    fails: 'has answered \[\]'
  - wrong: gives the last wait a second more
    edits: [["reads.get(id)!) await sleepOrGiveUp(deadline)", "reads.get(id)!) await sleepOrGiveUp(deadline + 1_000)"]]
    fails: has given up after 40\d\d ms, and the other list after 30\d\d ms
  - wrong: gives the last wait one second of its own
    edits: [["while (appliedIndex < reads.get(id)!) await sleepOrGiveUp(deadline)", "const next = clock.now() + 1_000; while (appliedIndex < reads.get(id)!) await sleepOrGiveUp(next)"]]
    fails: has given up after 22\d\d ms, and the other list after 30\d\d ms
  - right: asks Raft how far it has applied
    edits: [["appliedIndex < reads", "raft.status().appliedIndex < reads"]]
  - right: sends lists through the log
    design: other-etcd.ts
    edits: []
