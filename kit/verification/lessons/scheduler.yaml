loop:
  - wrong: returns at the first pod that has a node
    edits: [["nodeName) continue", "nodeName) return"]]
    fails: wiki has no node
  - wrong: binds again, and swallows the error
    edits: [["if (pod.spec?.nodeName) continue", ""], ["'node-1')", "'node-1').catch(() => {})"]]
    fails: Nothing has changed
  - wrong: does not pause
    edits: [["await pause(clock, 1_000, signal)", ""]]
  - wrong: never ends
    edits: [["!signal.aborted", "true"]]
    fails: still send requests
  - right: pauses first, and for a tenth of a second
    edits: [["await pause(clock, 1_000, signal)", ""], ["await pass()", "await pause(clock, 100, signal); await pass()"]]
nodes:
  - wrong: names the new node
    edits: [["best?.metadata.name", "'node-2'"]]
  - wrong: binds although there is no node
    edits: [["if (node) await", "await"]]
  - wrong: lists the nodes only once
    edits: [["const nodes = async () =>", "const first = (await client.list<Node>(resources.nodes)).items; const nodes = async () => first ??"]]
    fails: no such node
filter:
  - wrong: takes Unknown for ready
    edits: [["=== 'True'", "!== 'False'"]]
  - wrong: takes False for ready
    edits: [["=== 'True'", "!== 'Unknown'"]]
  - wrong: takes any condition
    edits: [["({ type }) => type === 'Ready'", "({ status }) => status === 'True'"]]
  - wrong: falls back on a dead node
    edits: [["isReady(node))", "isReady(node)) ?? (await nodes())[0]"]]
  - wrong: needs a status
    edits: [["node.status?.conditions?.", "node.status.conditions."]]
labels:
  - wrong: ignores the cordon
    edits: [["!node.spec?.unschedulable && ", ""]]
  - wrong: ignores the labels
    edits: [[" && hasLabels", ""]]
  - wrong: compares the labels the wrong way round
    edits: [["pod.spec?.nodeSelector ?? {}, node.metadata?.labels", "node.metadata?.labels ?? {}, pod.spec?.nodeSelector"]]
  - wrong: binds the pods of other schedulers
    edits: [[" || !isOurs(pod)", ""]]
requests:
  - wrong: ignores memory
    edits: [["needed.memoryBytes <= available.memoryBytes &&", ""]]
  - wrong: ignores the number of pods
    edits: [["needed.pods <= available.pods", "true"]]
  - wrong: refuses an exact fit
    edits: [["needed.cpuMillicores <=", "needed.cpuMillicores <"]]
  - wrong: forgets the new pod
    edits: [["[...podsOn(node), pod]", "podsOn(node)"]]
  - wrong: counts only its own pods
    edits: [["running = await pods()", "running = (await pods()).filter(isOurs)"]]
phases:
  - wrong: binds a pod that is being deleted
    edits: [["!isDeleted && ", ""]]
    fails: is being deleted
  - wrong: still counts a pod that has failed
    edits: [[" || status?.phase === 'Failed'", ""]]
  - wrong: frees the room when the deletion begins
    edits: [["!hasEnded(other)", "!hasEnded(other) && !other.metadata.deletionTimestamp"]]
  - wrong: counts only running pods
    edits: [["!hasEnded(other)", "other.status?.phase === 'Running'"]]
score:
  - wrong: takes the fullest node
    edits: [["podsOn(a).length - podsOn(b).length", "podsOn(b).length - podsOn(a).length"]]
  - wrong: takes turns
    edits: [["podsOn(a).length - podsOn(b).length", "turn(a) - turn(b)"], ["const [best]", "const turn = (node) => podsOn(node).filter(({ metadata }) => metadata.name > 'b').length; const [best]"]]
  - right: takes the node with the least requested CPU
    edits: [["podsOn(a).length - podsOn(b).length", "requestedBy(podsOn(a)).cpuMillicores - requestedBy(podsOn(b)).cpuMillicores"]]
errors:
  - wrong: ends the pass at the first error
    edits: [["name}`, error)", "name}`, error); return"]]
    fails: c has no node
  - wrong: logs nothing
    edits: [["log.error(`binding ${pod.metadata.name}`, error)", ""]]
    fails: your log says nothing
  - wrong: does not await the binding
    edits: [["if (node) await bind", "if (node) bind"]]
watch:
  - wrong: forgets the items of the list
    edits: [["objects = new Map(items.map((item) => [objectKey(item), item]))", ""]]
    fails: It was in the list
  - wrong: forgets ADDED
    edits: [["type !== 'BOOKMARK'", "type === 'MODIFIED'"]]
    fails: an ADDED event
  - wrong: forgets MODIFIED
    edits: [["type !== 'BOOKMARK'", "type === 'ADDED'"]]
    fails: a MODIFIED event
  - wrong: forgets DELETED
    edits: [["objects.delete(objectKey(object))", "{}"]]
    fails: a DELETED event
  - wrong: awaits the watch
    edits: [["function cachePods", "async function cachePods"], ["void listAndWatch()", "await listAndWatch()"], ["= cachePods(", "= await cachePods("]]
    fails: no pass runs
  - wrong: tells pods apart by their name alone
    edits: [["[objectKey(item), item]", "[item.metadata.name, item]"], ["objects.delete(objectKey(object))", "objects.delete(object.metadata.name)"], ["objects.set(objectKey(object),", "objects.set(object.metadata.name,"]]
  - right: lists the nodes in each pass
    edits: [["for (const pod of await pods()) {", "await nodes(); for (const pod of await pods()) {"]]
cache:
  - wrong: lists the nodes once, and does not watch them
    edits: [["const events =", "if (resource === resources.nodes) return; const events ="]]
assume:
  - wrong: binds an assumed pod again
    edits: [[" || assumed.has(uid)", ""]]
    fails: another binding
  - wrong: forgets with each pass
    edits: [["if (!uids.has(uid)) assumed", "assumed"]]
  - wrong: remembers by name
    edits: [["assumed.get(pod.metadata.uid)", "assumed.get(pod.metadata.name)"], ["(pod) => pod.metadata.uid", "(pod) => pod.metadata.name"], ["const { uid } = pod.metadata", "const uid = pod.metadata.name"]]
  - right: never forgets
    edits: [["if (!uids.has(uid)) assumed.delete(uid)", "{}"]]
watches-end:
  - wrong: adds the new list to the old cache
    edits: [["objects = new Map(items.map((item) => [objectKey(item), item]))", "for (const item of items) objects.set(objectKey(item), item)"]]
  - wrong: gives up after an error
    edits: [["plural}`, error)", "plural}`, error); return"]]
  - wrong: does not pause
    edits: [["      await pause(clock, 1_000, signal)", ""]]
  - wrong: never ends
    edits: [["    while (!signal.aborted) {\n      try", "    while (true) {\n      try"]]
wake-up:
  - wrong: is not woken by nodes
    edits: [["resources.nodes, wake", "resources.nodes, () => {}"]]
    fails: heard of node-2
  - wrong: is not woken by deletions
    edits: [["      onChange()", "      if (type !== 'DELETED') onChange()"]]
    fails: old is gone
  - wrong: has no timer any more
    edits: [["sleep(1_000)", "sleep(1_000_000)"]]
uid:
  - wrong: asks first, and sends no uid
    edits: [["metadata: { name, uid }", "metadata: { name }"], ["const binding = {", "if ((await client.get(resources.pods, { namespace, name })).metadata.uid !== uid) return; const binding = {"]]
no-answer:
  - wrong: never sends a binding again
    edits: [["{ node, isBound: false }", "{ node, isBound: true }"]]
  - wrong: chooses anew for a pod whose binding has failed
    edits: [["nodeOf(pod) ?? choose(pod)", "choose(pod) ?? nodeOf(pod)"]]
