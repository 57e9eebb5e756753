# Edits of the API server's checkpoints. kit/course/lessons/README.md describes the format.
create:
  - wrong: keeps the uid of the client
    edits: [["uid: newUid()", "uid: sent.metadata?.uid ?? newUid()"]]
    fails: no new metadata.uid
  - wrong: keeps the time of the client
    edits: [["creationTimestamp: timestamp()", "creationTimestamp: sent.metadata?.creationTimestamp ?? timestamp()"]]
    fails: creationTimestamp
  - wrong: drops the rest of the metadata
    edits: [["...sent.metadata, ", ""]]
    fails: generateName
  - wrong: stores the object without its identity
    edits: [["JSON.stringify(object)", "JSON.stringify(sent)"]]
  - right: changes the object that was sent
    edits: [["{ ...sent, metadata: { ...sent.metadata, ...identity } }", "sent; Object.assign(sent.metadata!, identity)"]]
store:
  - wrong: takes the first key with the prefix
    edits: [["items.find(({ key }) => key === keyOf(ref))", "items[0]"]]
  - wrong: does not wait for the write
    edits: [["await store.compareAndPut", "void store.compareAndPut"]]
    fails: Do you await
  - right: lists the whole collection
    edits: [["store.list(keyOf(ref))", "store.list(ref.prefix)"]]
create-once:
  - wrong: looks first, and ignores the outcome
    edits:
      - ["if (!outcome.succeeded) throw alreadyExists(ref)", ""]
      - ["const outcome =", "if ((await store.list(keyOf(ref))).items.length) throw alreadyExists(ref); const outcome ="]
    fails: both told
  - wrong: leaves the version a number
    edits: [["String(revision)", "revision"]]
  - wrong: gives the answer of get no version
    edits: [["decode(found.value, found.modRevision)", "JSON.parse(found.value)"]]
update:
  - wrong: answers with the old version
    edits: [["decode(encode(sent), outcome.revision)", "decode(encode(sent), revision)"]]
    fails: resourceVersion in the answer
  - wrong: answers with the old object
    edits: [["decode(encode(sent),", "decode(encode(old),"]]
    fails: replicas in the answer
  - wrong: confirms a write that has lost
    edits: [["throw conflict(ref, 'another writer was faster')", "return sent as Item"]]
    fails: must be refused with Conflict
  - wrong: stores the version, and lets it win
    edits: [["resourceVersion: undefined", ""], ["resourceVersion = String", "resourceVersion ??= String"]]
    fails: resourceVersion in the answer
  - right: stores the version, and overwrites it on the way out
    edits: [["resourceVersion: undefined", ""]]
change:
  - wrong: returns a deleted object with its old version
    edits: [["return decode(json ?? encode(old), outcome.revision)", "return json ? decode(json, outcome.revision) : old"]]
    fails: answer to the deletion
  - wrong: still reads twice
    edits: [["Number(old.metadata.resourceVersion)", "Number((await get(ref)).metadata.resourceVersion)"]]
    fails: erased Ben's label
  - right: lets update call change
    edits: [["patch(ref, () => sent)", "change(ref, () => sent)"]]
preconditions:
  - wrong: checks only the version
    edits: [["seen.uid && seen.uid !== uid", "false"]]
  - wrong: demands a uid
    edits: [["seen.uid && seen.uid !== uid", "seen.resourceVersion === undefined && seen.uid !== uid"]]
  - wrong: does not check a deletion
    edits: [["checkPreconditions(ref, old, options.preconditions)", ""]]
  - wrong: checks an update, and no patch
    edits:
      - ["checkPreconditions(ref, old, sent.metadata)", ""]
      - ["patch(ref, () => sent)", "change(ref, (old) => { checkPreconditions(ref, old, sent.metadata); return sent })"]
    fails: patch .* has succeeded
try-again:
  - wrong: repeats only the write
    edits: [["return decode(json ?? encode(old), outcome.revision)", "return decode(json ?? encode(old), outcome.revision); edit = () => next"]]
  - wrong: tries three times
    edits: [["for (;;) {", "for (let tries = 0; ; tries++) { if (tries === 3) throw conflict(ref, 'busy')"]]
    fails: has got a conflict
  - wrong: repeats a write that has thrown
    edits: [["revision, json)", "revision, json).catch(() => ({ succeeded: false }))"]]
  - right: calls itself
    edits: [["return decode(json ?? encode(old), outcome.revision)", "return decode(json ?? encode(old), outcome.revision); return change(ref, edit)"]]
status:
  - wrong: takes the status of a user where there is none
    edits: [["status: old.status }", "status: old.status ?? sent.status }"]]
    fails: status in the store
  - wrong: lets a user write only the spec
    edits: [["{ ...withServerFields(old, sent), status: old.status }", "{ ...old, spec: sent.spec }"]]
  - wrong: lets a status bring its spec along
    edits: [["{ ...old, status: sent.status }", "withServerFields(old, sent)"]]
  - wrong: checks no preconditions for a status
    edits: [["checkPreconditions(ref, old, sent.metadata)", "if (!ref.isStatus) checkPreconditions(ref, old, sent.metadata)"]]
list:
  - wrong: has the version of its newest object
    edits: [["resourceVersion: String(revision), items", "resourceVersion: String(Math.max(0, ...items.map((each) => each.modRevision))), items"]]
    fails: '"101"'
  - wrong: gives each object the version of the list
    edits: [["decode(value, modRevision)", "decode(value, revision)"]]
  - wrong: ignores the selectors
    edits: [["items: selected", "items: objects"]]
  - right: has another order
    edits: [["items: selected", "items: selected.reverse()"]]
watch:
  - wrong: ignores the selectors
    edits: [["after && matches(after)", "after"]]
    fails: has sent ADDED db
  - wrong: sends each deletion
    edits: [[" && matches(before)", ""]]
    fails: has sent DELETED db
  - wrong: gives a deletion an older version
    edits: [["decode(previous, revision)", "decode(previous, revision - 1)"]]
  - wrong: never ends the watch of the store
    edits: [["return store.watch(", "store.watch("], ["      }\n    })\n  }\n\n  return { create", "      }\n    })\n    return () => {}\n  }\n\n  return { create"]]
    fails: still watches
echo:
  - wrong: compares strings
    edits: [["isSameJson(next, old)", "JSON.stringify(next) === JSON.stringify(old)"]]
  - wrong: spares only the status
    edits: [["isSameJson(next, old)", "ref.isStatus && isSameJson(next, old)"]]
fixed-spec:
  - wrong: keeps the rest of a claimed status
    edits: [["{ phase: 'Pending' }", "{ ...Object(sent.status), phase: 'Pending' }"]]
    fails: podIP
  - wrong: protects only the node
    edits: [["!isSameJson(sent.spec, old.spec)", "Object(sent.spec).nodeName !== Object(old.spec).nodeName"]]
    fails: must be refused with Invalid
  - wrong: fixes the spec of each kind
    edits: [["ref.kind === 'Pod' && !isSameJson", "!isSameJson"]]
  - wrong: checks the spec of a status, too
    edits: [["if (ref.isStatus) return", "if (ref.isStatus && (ref.kind !== 'Pod' || isSameJson(sent.spec, old.spec))) return"]]
bind:
  - wrong: changes the old object itself
    edits: [["return { ...old, spec: { ...spec, nodeName: binding.target.name } }", "spec!.nodeName = binding.target.name; return old"]]
    fails: change the old object itself
  - wrong: looks for a node only once
    edits:
      - ["    await change(ref, (old) => {", "    const first = await get(ref)\n    await change(ref, (old) => {"]
      - ["if (spec?.nodeName) {", "if ((first as Pod).spec?.nodeName) {"]
    fails: Ben has bound
  - wrong: ignores the preconditions
    edits: [["checkPreconditions(ref, old, binding.metadata)", ""]]
  - wrong: accepts the same node again
    edits: [["if (spec?.nodeName) {", "if (spec?.nodeName && spec.nodeName !== binding.target.name) {"]]
  - wrong: drops the rest of the spec
    edits: [["{ ...spec, nodeName", "{ nodeName"]]
selection:
  - wrong: sends MODIFIED for what enters
    edits: [["type: wasSelected ?", "type: before ?"]]
  - wrong: sends DELETED for what the client never had
    edits: [["else if (wasSelected)", "else if (before)"]]
  - right: sends what leaves as it is now
    edits: [["object: before }", "object: after ?? before }"]]
first-pod:
  - wrong: begins one change too early
    edits: [["Number(version),", "Number(version) - 1,"]]
graceful-deletion:
  - wrong: lets the period of the pod win over 0
    edits: [["options.gracePeriodSeconds ??", "options.gracePeriodSeconds ||"]]
  - wrong: marks a pod again
    edits: [["if (old.metadata.deletionTimestamp) return old", ""]]
  - wrong: marks a pod without a node
    edits: [[" || !spec?.nodeName", ""]]
  - wrong: leaves the period out of the mark
    edits: [["deletionGracePeriodSeconds: seconds,", ""]]
  - right: has the default of 30 seconds once more
    edits: [["spec?.terminationGracePeriodSeconds", "spec?.terminationGracePeriodSeconds ?? 30"]]
address:
  - wrong: gives a headless Service an address
    edits: [["spec?.clusterIP ?? randomClusterIp()", "randomClusterIp()"]]
    fails: headless
  - wrong: keeps the address only if none is sent
    edits: [["const clusterIP = (old", "const clusterIP = (sent as Service).spec?.clusterIP ?? (old"]]
    fails: cluster IP of db
  - wrong: keeps the whole spec
    edits: [["{ ...(sent as Service).spec, clusterIP }", "old.spec"]]
    fails: port after the update
cluster-ip:
  - wrong: looks at the stored Services
    edits:
      - - await store.compareAndPut(`/cluster-ips/${ip}`, 0, 'claimed')
        - "{ succeeded: (await store.list('/registry/services/')).items.every(({ value }) => !value.includes(ip)) }"
    fails: Both Services
  - wrong: gives up after one draw
    edits: [["MAX_CLAIMS = 100", "MAX_CLAIMS = 1"]]
  - right: draws until an address is free
    edits: [["claims < MAX_CLAIMS", ""]]
  - right: keeps all addresses in one key
    design: other-api-server.ts
    edits: []
