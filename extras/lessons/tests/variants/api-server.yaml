# Edits of the API server's checkpoints. extras/lessons/README.md describes the format.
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
  - wrong: takes the time of its start
    edits:
      - ["creationTimestamp: timestamp()", "creationTimestamp: startedAt"]
      - ["  const objects = new Map", "  const startedAt = timestamp()\n  const objects = new Map"]
    fails: 'metadata.creationTimestamp is "2026-01-01T00:00:00Z"'
  - wrong: keeps only metadata and spec
    edits: [["{ ...sent, metadata:", "{ kind: sent.kind, apiVersion: sent.apiVersion, spec: sent.spec, metadata:"]]
    fails: addressType is missing
  - wrong: drops the labels
    edits: [["...sent.metadata, ", "namespace: sent.metadata?.namespace, generateName: sent.metadata?.generateName, "]]
    fails: metadata.labels is missing
  - wrong: returns only the metadata
    edits: [["return object as Item", "return { metadata: object.metadata } as Item"]]
    fails: apiVersion is missing
  - wrong: stores no creationTimestamp
    edits: [["JSON.stringify(object)", "JSON.stringify({ ...object, metadata: { ...object.metadata, creationTimestamp: undefined } })"]]
    fails: metadata.creationTimestamp is missing
  - wrong: stores no generated name
    edits: [["JSON.stringify(object)", "JSON.stringify({ ...object, metadata: { ...object.metadata, name: sent.metadata?.name } })"]]
    fails: metadata.name is missing
  - wrong: draws one suffix for all names
    edits:
      - ["+ randomSuffix()", "+ suffix"]
      - ["  const objects = new Map", "  const suffix = randomSuffix()\n  const objects = new Map"]
    fails: Both pods are called
  - wrong: keeps objects by their name alone
    edits: [["return prefix + name", "return name"]]
    fails: because the slice is in another namespace
  - wrong: keeps the time of the client for a generated name
    edits: [["creationTimestamp: timestamp()", "creationTimestamp: (!sent.metadata?.name && sent.metadata?.creationTimestamp) || timestamp()"]]
    fails: 'metadata.creationTimestamp is "2020-01-01T00:00:00Z"'
  - wrong: keeps the uid of a client that sends a name
    edits: [["uid: newUid()", "uid: (sent.metadata?.name && sent.metadata.uid) || newUid()"]]
    fails: The copy has the uid of the original
  - right: changes the object that was sent
    edits: [["{ ...sent, metadata: { ...sent.metadata, ...identity } }", "sent; Object.assign(sent.metadata!, identity)"]]
store:
  - wrong: takes the first key with the prefix
    edits: [["items.find(({ key }) => key === keyOf(ref))", "items[0]"]]
  - wrong: does not wait for the write
    edits: [["await store.compareAndPut", "void store.compareAndPut"]]
    fails: Do you await
  - wrong: keeps the Map as a cache
    edits:
      - ["    const { items } = await store.list(keyOf(ref))", "    if (objects.has(keyOf(ref))) return JSON.parse(objects.get(keyOf(ref))!)\n    const { items } = await store.list(keyOf(ref))"]
      - ["    return object as Item", "    objects.set(keyOf(ref), JSON.stringify(object))\n    return object as Item"]
      - ["  async function create(", "  const objects = new Map<string, string>()\n  async function create("]
    fails: because the store no longer has that key
  - wrong: compares only the end of a key
    edits: [["key === keyOf(ref)", "key.endsWith(ref.name)"]]
    fails: because the store no longer has that key
  - wrong: takes the first key that is not longer by a hyphen
    edits: [["key === keyOf(ref)", "!key.startsWith(keyOf(ref) + '-')"]]
    fails: because the store no longer has that key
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
  - wrong: takes the condition from what was sent
    edits: [["Number(old.metadata.resourceVersion)", "Number(sent.metadata?.resourceVersion)"]]
    fails: update .* answered with Conflict
  - wrong: merges with the old object
    edits: [["const old = await get(ref)", "const old = await get(ref); sent = { ...old, ...sent }"]]
    fails: 'message is "Hello!"'
  - wrong: merges the metadata
    edits: [["const old = await get(ref)", "const old = await get(ref); sent = { ...sent, metadata: { ...old.metadata, ...sent.metadata } }"]]
    fails: 'metadata.labels is \{"by":"ana"\}'
  - wrong: replaces only the spec
    edits: [["const old = await get(ref)", "const old = await get(ref); sent = { ...old, spec: sent.spec }"]]
    fails: 'metadata.labels is \{"by":"ana"\}'
  - wrong: creates what is missing
    edits: [["const old = await get(ref)", "const old = await get(ref).catch(() => ({ metadata: { resourceVersion: '0' } }))"]]
    fails: because an update creates nothing
  - right: stores the version, and overwrites it on the way out
    edits: [["resourceVersion: undefined", ""]]
change:
  - wrong: returns a deleted object with its old version
    edits: [["return decode(json ?? encode(old), outcome.revision)", "return json ? decode(json, outcome.revision) : old"]]
    fails: answer to the deletion
  - wrong: still reads twice
    edits: [["Number(old.metadata.resourceVersion)", "Number((await get(ref)).metadata.resourceVersion)"]]
    fails: erased Ben's label
  - wrong: confirms a deletion that has lost
    edits: [["if (outcome.succeeded) return decode", "if (outcome.succeeded || !json) return decode"]]
    fails: Ana's deletion was confirmed, but the store still has web
  - wrong: returns only the metadata of a deleted object
    edits: [["json ?? encode(old)", "json ?? encode({ metadata: old.metadata })"]]
    fails: kind is missing
  - wrong: answers a patch with the old object
    edits: [["return change(ref, applyPatch)", "let was: Item; const next = await change(ref, (old) => applyPatch(was = old)); return ref.isStatus === undefined || applyPatch.length === 0 ? next : { ...was!, metadata: { ...was!.metadata, resourceVersion: next.metadata.resourceVersion } }"]]
    fails: metadata.labels is missing
  - wrong: returns a deleted object as an earlier read has found it
    edits: [["return change(ref, () => undefined)", "const first = await get(ref); const { metadata } = await change(ref, () => undefined); return decode(encode(first), Number(metadata.resourceVersion))"]]
    fails: metadata.labels is missing
  - wrong: lets an update merge
    edits: [["patch(ref, () => sent)", "patch(ref, (old) => ({ ...old, ...sent }))"]]
    fails: 'message is "Hello!"'
  - wrong: confirms the deletion of what is missing
    edits: [["return change(ref, () => undefined)", "return change(ref, () => undefined).catch((error) => { if (error.reason === 'NotFound') return { metadata: { name: ref.name } } as Item; throw error })"]]
    fails: because db is gone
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
  - wrong: refuses only an older version
    edits: [["seen.resourceVersion !== resourceVersion", "Number(seen.resourceVersion) < Number(resourceVersion)"]]
    fails: because web never had that version
  - wrong: checks only one precondition of a deletion
    edits: [["old, options.preconditions)", "old, options.preconditions?.uid ? { uid: options.preconditions.uid } : options.preconditions)"]]
    fails: because web never had that version
  - wrong: checks a deletion before its change
    edits: [["return change(ref, (old) => {\n      checkPreconditions(ref, old, options.preconditions)", "checkPreconditions(ref, await get(ref), options.preconditions)\n    return change(ref, (old) => {"]]
    fails: because Ben has changed web since that version
  - wrong: checks an update before its change
    edits: [["return patch(ref, () => sent)", "checkPreconditions(ref, await get(ref), sent.metadata); return change(ref, () => sent)"]]
    fails: because Ben has changed web since that version
try-again:
  - wrong: repeats only the write
    edits: [["return decode(json ?? encode(old), outcome.revision)", "return decode(json ?? encode(old), outcome.revision); edit = () => next"]]
  - wrong: tries three times
    edits: [["for (;;) {", "for (let tries = 0; ; tries++) { if (tries === 3) throw conflict(ref, 'busy')"]]
    fails: has got a conflict
  - wrong: repeats a write that has thrown
    edits: [["revision, json)", "revision, json).catch(() => ({ succeeded: false }))"]]
  - wrong: tries 50 times
    edits: [["for (;;) {", "for (let tries = 0; ; tries++) { if (tries === 50) throw conflict(ref, 'busy')"]]
    fails: patch .* answered with Conflict
  - wrong: gives up with another error after 10 tries
    edits: [["for (;;) {", "for (let tries = 0; ; tries++) { if (tries === 10) throw new Error('busy')"]]
    fails: patch .* answered with InternalError
  - wrong: does not try a deletion again
    edits: [["if (outcome.succeeded) return decode(json ?? encode(old), outcome.revision)", "if (outcome.succeeded) return decode(json ?? encode(old), outcome.revision); if (!json) throw conflict(ref, 'lost')"]]
    fails: delete .* answered with Conflict
  - wrong: does not try an update again
    edits: [["return patch(ref, () => sent)", "let tries = 0; return patch(ref, () => { if (tries++) throw conflict(ref, 'lost'); return sent })"]]
    fails: update .* answered with Conflict
  - wrong: confirms a write that has thrown
    edits: [["revision, json)", "revision, json).catch(() => ({ succeeded: true, revision }))"]]
    fails: was confirmed
  - wrong: repeats a deletion that has thrown
    edits: [["revision, json)", "revision, json).catch((error) => { if (json) throw error; return { succeeded: false } })"]]
    fails: was answered with NotFound
  - wrong: tries again only without preconditions
    edits:
      - ["      checkPreconditions(ref, old, options.preconditions)", "      checkPreconditions(ref, old, options.preconditions)\n      if (tries++ && options.preconditions?.uid) throw conflict(ref, 'lost')"]
      - ["options: DeleteOptions): Promise<Item> {", "options: DeleteOptions): Promise<Item> {\n    let tries = 0"]
    fails: delete .* answered with Conflict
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
  - wrong: merges a status with the old one
    edits: [["{ ...old, status: sent.status }", "{ ...old, status: { ...Object(old.status), ...Object(sent.status) } }"]]
    fails: 'The status is \{"replicas":1,"readyReplicas":1\}, and should be \{"replicas":1\}'
  - wrong: keeps a field that the user has left out
    edits: [["{ ...withServerFields(old, sent), status", "{ ...old, ...withServerFields(old, sent), status"]]
    fails: 'message is "Hello!"'
  - wrong: lets a patch of the status change the rest
    edits: [["if (ref.isStatus) return", "if (ref.isStatus && applyPatch.length > 0) return sent\n      if (ref.isStatus) return"]]
    fails: 'metadata.creationTimestamp is "2020-01-01T00:00:00Z"'
  - wrong: lets a patch write the fields of the server
    edits: [["{ ...withServerFields(old, sent), status", "{ ...(applyPatch.length > 0 ? sent : withServerFields(old, sent)), status"]]
    fails: 'metadata.creationTimestamp is "2020-01-01T00:00:00Z"'
list:
  - wrong: has the version of its newest object
    edits: [["resourceVersion: String(revision), items", "resourceVersion: String(Math.max(0, ...items.map((each) => each.modRevision))), items"]]
    fails: '"101"'
  - wrong: gives each object the version of the list
    edits: [["decode(value, modRevision)", "decode(value, revision)"]]
  - wrong: ignores the selectors
    edits: [["items: selected", "items: objects"]]
  - wrong: reads the version in a second list
    edits: [["String(revision), items", "String((await store.list(prefix)).revision), items"]]
    fails: The list lacks Ben's pod, so it shows the store at revision 100
  - wrong: reads the version in an earlier list
    edits: [["const { revision, items } = await store.list(prefix)", "const { revision } = await store.list(prefix); const { items } = await store.list(prefix)"]]
    fails: The list has Ben's pod, so it shows the store at revision 101
  - wrong: gives an empty list the version 0
    edits: [["String(revision), items", "String(selected.length > 0 ? revision : 0), items"]]
    fails: The list lacks Ben's pod, so it shows the store at revision 100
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
  - wrong: sends each modification
    edits: [["after && matches(after)", "after && (before || matches(after))"]]
    fails: has sent MODIFIED db with version 103
  - wrong: sends only the metadata of a deleted object
    edits: [["object: before }", "object: { metadata: before.metadata } }"]]
    fails: kind is missing
  - wrong: asks whether the old object matches
    edits: [["after && matches(after)", "after && matches(before ?? after)"]]
    fails: 'metadata.labels.app is "db"'
  - wrong: sends a change if one of the two objects matches
    edits: [["after && matches(after)", "after && (matches(after) || (before && matches(before)))"]]
    fails: The client has heard MODIFIED for db, which has lost app=web
echo:
  - wrong: compares with its own last write
    edits:
      - ["async function change(", "const written = new Map<string, Item>()\n  async function change("]
      - ["if (isSameJson(next, old)) return old", "const last = written.get(keyOf(ref))\n      if (isSameJson(next, old) || (last && isSameJson(next?.metadata?.labels, last.metadata.labels) && !isSameJson(last.metadata.labels, old.metadata.labels))) return old\n      written.set(keyOf(ref), next as Item)"]
    fails: the store has color=green
  - wrong: compares strings
    edits: [["isSameJson(next, old)", "JSON.stringify(next) === JSON.stringify(old)"]]
  - wrong: spares only the status
    edits: [["isSameJson(next, old)", "ref.isStatus && isSameJson(next, old)"]]
  - wrong: compares only metadata, spec and status
    edits: [["isSameJson(next, old)", "next && ['metadata', 'spec', 'status'].every((field) => isSameJson(next[field], old[field]))"]]
    fails: changes the Event, but nothing was written
  - wrong: compares only the labels of the metadata
    edits: [["isSameJson(next, old)", "next && isSameJson({ ...next, metadata: next.metadata?.labels }, { ...old, metadata: old.metadata.labels })"]]
    fails: changes the Event, but nothing was written
  - wrong: compares only in the first try
    edits:
      - ["for (;;) {", "for (let tries = 0; ; tries++) {"]
      - ["isSameJson(next, old)", "tries === 0 && isSameJson(next, old)"]
    fails: changes nothing, but was written
  - wrong: compares what was sent, with the parts that it ignores
    edits:
      - ["if (isSameJson(next, old)) return old", "if (next === old) return old"]
      - ["      if (ref.isStatus) return", "      if (isSameJson({ ...withServerFields(old, sent), status: ref.isStatus ? sent.status : (sent.status ?? old.status) }, old)) return old\n      if (ref.isStatus) return"]
    fails: changes nothing, but was written
  - wrong: takes a field that is removed for no change
    edits: [["isSameJson(next, old)", "next && Object.keys(next).every((field) => isSameJson(next[field], old[field]))"]]
    fails: changes the Event, but nothing was written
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
  - wrong: compares the specs as strings
    edits: [["!isSameJson(sent.spec, old.spec)", "JSON.stringify(sent.spec) !== JSON.stringify(old.spec)"]]
    fails: update .* answered with Invalid
  - wrong: protects only the node and the containers
    edits: [["!isSameJson(sent.spec, old.spec)", "['nodeName', 'containers'].some((field) => !isSameJson(Object(sent.spec)[field], Object(old.spec)[field]))"]]
    fails: because it changes the priority
  - wrong: lets an update leave out a field
    edits: [["!isSameJson(sent.spec, old.spec)", "!isSameJson({ ...Object(old.spec), ...Object(sent.spec) }, old.spec)"]]
    fails: because it removes the node
  - wrong: lets the image change
    edits: [["!isSameJson(sent.spec, old.spec)", "!isSameJson(...[sent, old].map(({ spec }) => JSON.parse(JSON.stringify(spec, (key, value) => key === 'image' ? undefined : value))))"]]
    fails: because it changes the image
  - wrong: makes only a pod without a node Pending
    edits: [["if (ref.kind === 'Pod') object.status", "if (ref.kind === 'Pod' && !Object(sent.spec).nodeName) object.status"]]
    fails: 'The status in the store is \{"phase":"Running","podIP":"10.244.1.2"\}, and should be \{"phase":"Pending"\}'
  - wrong: protects only a pod that is pending
    edits: [["ref.kind === 'Pod' && !isSameJson", "Object(old.status).phase === 'Pending' && !isSameJson"]]
    fails: because it changes the image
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
  - wrong: also sets the phase
    edits: [["{ ...old, spec: { ...spec, nodeName", "{ ...old, status: { phase: 'Running' }, spec: { ...spec, nodeName"]]
    fails: 'status.phase is "Running"'
  - wrong: drops the status
    edits: [["{ ...old, spec: { ...spec, nodeName", "{ ...old, status: undefined, spec: { ...spec, nodeName"]]
    fails: status is missing
  - wrong: checks the preconditions before its change
    edits: [["    await change(ref, (old) => {\n      checkPreconditions(ref, old, binding.metadata)", "    checkPreconditions(ref, await get(ref), binding.metadata)\n    await change(ref, (old) => {"]]
    fails: because Ben has changed the pod since that version
selection:
  - wrong: sends MODIFIED for what enters
    edits: [["type: wasSelected ?", "type: before ?"]]
  - wrong: sends DELETED for what the client never had
    edits: [["else if (wasSelected)", "else if (before)"]]
  - wrong: sends DELETED only for what this watch has sent
    edits:
      - ["} else if (wasSelected) {", "  seen.add(after.metadata.name)\n      } else if (wasSelected && seen.delete(before.metadata.name)) {"]
      - ["const { prefix, matches } = selection", "const { prefix, matches } = selection; const seen = new Set()"]
    fails: has not sent DELETED web with version 102
  - wrong: sends MODIFIED for what comes back
    edits:
      - ["send({ type: wasSelected ? 'MODIFIED' : 'ADDED', object: after })", "send({ type: wasSelected || seen.has(after.metadata.uid) ? 'MODIFIED' : 'ADDED', object: after }); seen.add(after.metadata.uid)"]
      - ["const { prefix, matches } = selection", "const { prefix, matches } = selection; const seen = new Set()"]
    fails: has sent MODIFIED web with version 105
  - wrong: sends DELETED for each change of what never matches
    edits: [["else if (wasSelected)", "else if (wasSelected || (before && after))"]]
    fails: has sent DELETED db with version 103
  - wrong: sends the old object for what enters
    edits: [["'ADDED', object: after", "'ADDED', object: wasSelected ? after : before ?? after"]]
    fails: metadata.labels is missing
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
  - wrong: lets the shorter period win
    edits: [["options.gracePeriodSeconds ?? spec?.terminationGracePeriodSeconds", "Math.min(options.gracePeriodSeconds ?? Infinity, spec?.terminationGracePeriodSeconds ?? 30)"]]
    fails: The pod web is gone, although it has a node, and the period is 2
  - wrong: removes a pod whose own period is 0, whatever the request says
    edits: [["|| !seconds)", "|| !seconds || spec.terminationGracePeriodSeconds === 0)"]]
    fails: The pod web is gone, although it has a node, and the period is 2
  - wrong: lets a second deletion with a period change the mark
    edits: [["if (old.metadata.deletionTimestamp) return old", "if (old.metadata.deletionTimestamp && !options.gracePeriodSeconds) return old"]]
    fails: 'metadata.deletionTimestamp is "2026-01-01T00:00:06Z"'
  - wrong: removes a pod with a period of 1
    edits: [["|| !seconds)", "|| !seconds || seconds <= 1)"]]
    fails: The pod web is gone, although it has a node, and the period is 1
  - wrong: marks with the time of the creation
    edits: [["deletionTimestamp: timestamp(),", "deletionTimestamp: old.metadata.creationTimestamp,"]]
    fails: 'metadata.deletionTimestamp is "2026-01-01T00:00:00Z"'
  - wrong: drops the labels of a marked pod
    edits: [["        ...old.metadata,\n", "        name: ref.name, namespace: old.metadata.namespace, uid: old.metadata.uid,\n"]]
    fails: metadata.labels is missing
  - wrong: drops the status of a marked pod
    edits: [["return { ...old, metadata }", "return { kind: old.kind, apiVersion: old.apiVersion, spec, metadata }"]]
    fails: status is missing
  - wrong: lets a second deletion shorten the period
    edits: [["if (old.metadata.deletionTimestamp) return old", "if (seconds >= (old.metadata.deletionGracePeriodSeconds ?? Infinity)) return old"]]
    fails: 'metadata.deletionTimestamp is "2026-01-01T00:00:06Z"'
  - wrong: removes a pod that has ended at once
    edits: [["|| !seconds)", "|| !seconds || Object(old.status).phase === 'Succeeded')"]]
    fails: The pod web is gone, although it has a node, and the period is 2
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
  - wrong: gives all Services one address
    edits:
      - ["?? randomClusterIp()", "?? address"]
      - ["  async function create(", "  const address = randomClusterIp()\n  async function create("]
    fails: Both Services have the address
  - wrong: drops the rest of a new spec
    edits: [["object.spec = { ...spec, clusterIP", "object.spec = { clusterIP"]]
    fails: The Service web has lost its spec.ports
  - wrong: lets an update make a Service headless
    edits: [["const clusterIP = (old", "const clusterIP = (sent as Service).spec?.clusterIP === 'None' ? 'None' : (old"]]
    fails: The cluster IP of db is "None"
  - wrong: lets an update change a headless Service
    edits: [["      if (ref.kind === 'Service') {\n        const clusterIP", "      if (ref.kind === 'Service' && Object(old.spec).clusterIP !== 'None') {\n        const clusterIP"]]
    fails: The cluster IP of db has changed from None to 10.96.1.1
  - wrong: lets an update of a Service erase the fields of the server
    edits: [["next.spec = { ...(sent as Service).spec, clusterIP }", "return { ...sent, spec: { ...(sent as Service).spec, clusterIP } }"]]
    fails: metadata.uid is missing
  - wrong: lets an update of a Service change only the spec
    edits: [["next.spec = { ...(sent as Service).spec, clusterIP }", "return { ...old, spec: { ...(sent as Service).spec, clusterIP } }"]]
    fails: metadata.labels is missing
  - wrong: merges the spec of a Service with the old one
    edits: [["{ ...(sent as Service).spec, clusterIP }", "{ ...(old as Service).spec, ...(sent as Service).spec, clusterIP }"]]
    fails: 'spec.selector is \{"app":"web"\}'
  - wrong: gives only the type ClusterIP an address
    edits: [["spec?.clusterIP ?? randomClusterIp()", "spec?.clusterIP ?? (spec?.type === 'ClusterIP' ? randomClusterIp() : undefined)"]]
    fails: The Service db has no address in spec.clusterIP
  - wrong: lets a patch remove the address
    edits: [["      if (ref.kind === 'Service') {\n        const clusterIP", "      if (ref.kind === 'Service' && (applyPatch.length === 0 || Object(sent.spec).clusterIP)) {\n        const clusterIP"]]
    fails: The cluster IP of web has changed from
  - wrong: gives a headless Service an address at its update
    edits: [["const clusterIP = (old as Service).spec?.clusterIP", "const clusterIP = Object(old.spec).clusterIP === 'None' && !Object(sent.spec).clusterIP ? randomClusterIp() : Object(old.spec).clusterIP"]]
    fails: The cluster IP of db has changed from None to 10.96.136.92
  - wrong: lets an update of a Service write the status
    edits: [["        next.spec = {", "        next.status = sent.status\n        next.spec = {"]]
    fails: 'status is \{"loadBalancer":\{"ingress":\[\{"ip":"192.0.2.1"\}\]\}\}'
cluster-ip:
  - wrong: looks at the stored Services
    edits:
      - - await store.compareAndPut(`/cluster-ips/${ip}`, 0, 'claimed')
        - "{ succeeded: (await store.list('/registry/services/')).items.every(({ value }) => !value.includes(ip)) }"
    fails: Both Services
  - wrong: gives up after one draw
    edits: [["MAX_CLAIMS = 100", "MAX_CLAIMS = 1"]]
  - wrong: claims an address only in its namespace
    edits:
      - ["await claimClusterIp()", "await claimClusterIp(sent.metadata?.namespace)"]
      - ["function claimClusterIp()", "function claimClusterIp(namespace)"]
      - ["/cluster-ips/${ip}", "/cluster-ips/${namespace}/${ip}"]
    fails: Both Services have the address
  - wrong: gives up after three draws
    edits: [["MAX_CLAIMS = 100", "MAX_CLAIMS = 3"]]
    fails: create .* answered with InternalError
  - wrong: takes a claim that has thrown for its own
    edits: [["0, 'claimed')", "0, 'claimed').catch(() => ({ succeeded: true }))"]]
    fails: The store has two Services with the address
  - wrong: claims a key in the registry
    edits: [["/cluster-ips/${ip}", "/registry/cluster-ips/${ip}"]]
    fails: The store has the key /registry/cluster-ips/
  - wrong: drops the rest of a new spec
    edits: [["object.spec = { ...spec, clusterIP", "object.spec = { clusterIP"]]
    fails: The port of the new Service is undefined
  - right: draws until an address is free
    edits: [["claims < MAX_CLAIMS", ""]]
  - right: keeps all addresses in one key
    design: other-api-server.ts
    edits: []
