bind:
  - wrong: misspells the node's name
    edits: [["bind(pod, 'node-1')", "bind(pod, 'node1')"]]
    fails: there is no such node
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
  - wrong: remembers its own bindings, and does not skip each pod that has a node
    edits:
      - ["if (pod.spec?.nodeName) continue", "if (seen.has(pod.metadata.uid)) continue; seen.add(pod.metadata.uid)"]
      - ["const pods =", "const seen = new Set(); const pods ="]
    fails: you send a request to create the binding of Pod old
  - wrong: skips only the pods of node-1, and not each pod that has a node
    edits: [["nodeName) continue", "nodeName === 'node-1') continue"]]
    fails: you send a request to create the binding of Pod old
  - wrong: stops when a pass finds no work
    edits: [["await pass()", "await pass(); await pause(clock, 6000, signal); if ((await pods()).every((p) => p.spec.nodeName)) return"]]
    fails: The pod web has no node, although it fits on node-1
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
  - wrong: keeps the first node that it has found, although it no longer exists
    edits:
      - ["const [best] = await nodes()", "best ??= (await nodes())[0]"]
      - ["const nodes =", "let best; const nodes ="]
    fails: there is no such node
filter:
  - wrong: takes Unknown for ready
    edits: [["=== 'True'", "!== 'False'"]]
  - wrong: takes False for ready
    edits: [["=== 'True'", "!== 'Unknown'"]]
  - wrong: takes any condition
    edits: [["({ type }) => type === 'Ready'", "({ status }) => status === 'True'"]]
  - wrong: falls back on a dead node
    edits: [["isReady(node))", "isReady(node)) ?? (await nodes())[0]"]]
  - wrong: takes the last condition for Ready
    edits: [["find(({ type }) => type === 'Ready')", "at(-1)"]]
    fails: the node's condition Ready is False
  - wrong: needs a condition Ready in each list of conditions
    edits:
      - ["const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')", "const ready = node.status?.conditions?.find(({ type }) => type === 'Ready').status"]
      - ["ready?.status ===", "ready ==="]
    fails: TypeError
  - wrong: needs conditions in each status
    edits: [["conditions?.find", "conditions.find"]]
    fails: TypeError
  - wrong: takes a node whose conditions lack Ready for ready
    edits: [["return ready?.status === 'True'", "return node.status?.conditions?.every(({ type, status }) => type !== 'Ready' || status === 'True')"]]
    fails: the node's condition Ready is missing
labels:
  - wrong: ignores the cordon
    edits: [["!node.spec?.unschedulable && ", ""]]
  - wrong: ignores the labels
    edits: [[" && hasLabels", ""]]
  - wrong: compares the labels the wrong way round
    edits: [["pod.spec?.nodeSelector ?? {}, node.metadata?.labels", "node.metadata?.labels ?? {}, pod.spec?.nodeSelector"]]
  - wrong: binds the pods of other schedulers
    edits: [[" || !isOurs(pod)", ""]]
  - wrong: takes unschedulable false for a cordon
    edits: [["!node.spec?.unschedulable", "node.spec?.unschedulable === undefined"]]
    fails: The pod web has no node, although it fits on node-1
  - wrong: ignores the cordon for a pod without a nodeSelector
    edits: [["!node.spec?.unschedulable", "(!node.spec?.unschedulable || !pod.spec?.nodeSelector)"]]
    fails: the node is unschedulable
  - wrong: lets a node without labels match each nodeSelector
    edits: [["const hasLabels = ", "const hasLabels = !node.metadata?.labels || "]]
    fails: 'its nodeSelector is \{"disk":"ssd"\}'
  - wrong: ends the pass at a pod of another scheduler
    edits: [["if (pod.spec?.nodeName || !isOurs(pod)) continue", "if (pod.spec?.nodeName) continue; if (!isOurs(pod)) return"]]
    fails: The pod web has no node, although it fits on node-1
  - wrong: ends the pass at a pod that must wait
    edits: [["if (node) await bind(pod, node)", "if (!node) return; await bind(pod, node)"]]
    fails: The pod web has no node, although it fits on node-1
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
  - wrong: takes any free memory for enough, and does not add the new pod
    edits: [["needed.memoryBytes <=", "requestedBy(pods.slice(0, -1)).memoryBytes <"]]
    fails: the node has memory 2Gi, and its pods \(old, large\) now request 2560Mi
  - wrong: takes any free CPU for enough, and does not add the new pod
    edits: [["needed.cpuMillicores <=", "requestedBy(pods.slice(0, -1)).cpuMillicores <"]]
    fails: the node has cpu 2, and its pods \(old, busy\) now request 2500m
  - wrong: ends the pass at a pod that fits nowhere
    edits: [["if (node) await bind(pod, node)", "if (!node) return; await bind(pod, node)"]]
    fails: The pod web has no node, although it fits on node-1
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
  - wrong: ends the pass at a pod that is being deleted
    edits: [["if (pod.spec?.nodeName ||", "if (!pod.spec?.nodeName && pod.metadata.deletionTimestamp) return; if (pod.spec?.nodeName ||"]]
    fails: The pod wiki has no node, although it fits on node-1
  - wrong: still counts an ended pod for the number of pods
    edits:
      - ["accepts(node, pod) && hasRoom", "accepts(node, pod) && all.filter((o) => o.spec.nodeName === node.metadata.name).length < allocatableOf(node).pods && hasRoom"]
      - ["const running =", "const all = await pods(); const running ="]
    fails: The pod b has no node, although it fits on node-1
score:
  - wrong: takes the fullest node
    edits: [["podsOn(a).length - podsOn(b).length", "podsOn(b).length - podsOn(a).length"]]
  - wrong: takes turns
    edits: [["podsOn(a).length - podsOn(b).length", "turn(a) - turn(b)"], ["const [best]", "const turn = (node) => podsOn(node).filter(({ metadata }) => metadata.name > 'b').length; const [best]"]]
  - wrong: scores before it looks for room, and not among the nodes that pass all filters
    edits:
      - [" && hasRoom(node, [...podsOn(node), pod]))", ")"]
      - ["return best?.metadata.name", "return best && hasRoom(best, [...podsOn(best), pod]) ? best.metadata.name : undefined"]
    fails: The pod web has no node, although it fits on node-1
  - wrong: counts ended pods for the emptiest node
    edits:
      - ["podsOn(a).length - podsOn(b).length", "count(a) - count(b)"]
      - ["const [best]", "const all = await pods(); const count = (node) => all.filter(({ spec }) => spec.nodeName === node.metadata.name).length; const [best]"]
    fails: You have bound web to node-1, which had two pods
  - wrong: counts only its own pods for the emptiest node
    edits: [["podsOn(a).length - podsOn(b).length", "podsOn(a).filter(isOurs).length - podsOn(b).filter(isOurs).length"]]
    fails: You have bound web to node-1, which had two pods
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
  - wrong: catches the errors of bind, and not those of choose
    edits: [["      try {\n        await schedule(pod)", "      const node = await choose(pod)\n      try {\n        if (node) await bind(pod, node)"]]
    fails: An error has ended your component
  - wrong: logs each pod, and not the error
    edits:
      - ["log.error(`binding ${pod.metadata.name}`, error)", ""]
      - ["      try {", "      log.info(`trying ${pod.metadata.name}`); try {"]
    fails: The binding of b was refused, and your log says nothing about that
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
  - wrong: keeps a BOOKMARK as a pod
    edits: [["else if (type !== 'BOOKMARK')", "else"]]
    fails: You have kept a BOOKMARK, and now you read it as a pod or a node
  - wrong: still lists the pods in choose
    edits: [["running = (await pods())", "running = (await client.list(resources.pods)).items"]]
    fails: You have asked for \d+ lists of all pods in a quiet minute
  - right: lists the nodes in each pass
    edits: [["for (const pod of await pods()) {", "await nodes(); for (const pod of await pods()) {"]]
cache:
  - wrong: lists the nodes once, and does not watch them
    edits: [["const events =", "if (resource === resources.nodes) return; const events ="]]
  - wrong: still lists the pods in choose
    edits: [["running = (await pods())", "running = (await client.list(resources.pods)).items"]]
    fails: You have asked for \d+ lists of all pods in a quiet minute
  - wrong: keeps a BOOKMARK as an object
    edits: [["else if (type !== 'BOOKMARK')", "else"]]
    fails: You have kept a BOOKMARK, and now you read it as a pod or a node
assume:
  - wrong: binds an assumed pod again
    edits: [[" || assumed.has(uid)", ""]]
    fails: another binding
  - wrong: forgets with each pass
    edits: [["if (!uids.has(uid)) assumed", "assumed"]]
  - wrong: remembers by name
    edits: [["assumed.get(pod.metadata.uid)", "assumed.get(pod.metadata.name)"], ["(pod) => pod.metadata.uid", "(pod) => pod.metadata.name"], ["const { uid } = pod.metadata", "const uid = pod.metadata.name"]]
  - wrong: counts assumed pods for the room, and not for the emptiest node
    edits: [["podsOn(a).length - podsOn(b).length", "podsOn(a).filter((p) => p.spec.nodeName).length - podsOn(b).filter((p) => p.spec.nodeName).length"]]
    fails: You have bound a and b to node-1, and the other node is empty
  - wrong: counts an assumed pod on every node
    edits: [["nodeOf(other) === node.metadata.name", "other.spec.nodeName ? other.spec.nodeName === node.metadata.name : nodeOf(other)"]]
    fails: You have bound a and b to node-1, and the other node is empty
  - wrong: counts an assumed pod after it has ended
    edits:
      - ["!hasEnded(other)", "!hasEnded(other) || assumed.has(other.metadata.uid)"]
      - ["if (!uids.has(uid)) assumed.delete(uid)", "{}"]
    fails: The pod e has no node, although it fits on node-1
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
  - wrong: pauses only after an error, and not before each new try
    edits:
      - ["      await pause(clock, 1_000, signal)", ""]
      - ["plural}`, error)", "plural}`, error); await pause(clock, 1_000, signal)"]
    fails: Your watches end quietly, and you have listed the pods \d+ times in
colleague:
  - wrong: repairs it by dropping the check for pods that it has bound already
    edits: [["if (!node || assumed.has(uid)) return", "if (!node) return"]]
    fails: another binding
wake-up:
  - wrong: is not woken by nodes
    edits: [["resources.nodes, wake", "resources.nodes, () => {}"]]
    fails: heard of node-2
  - wrong: is not woken by deletions
    edits: [["      onChange()", "      if (type !== 'DELETED') onChange()"]]
    fails: old is gone
  - wrong: has no timer any more
    edits: [["sleep(1_000)", "sleep(1_000_000)"]]
  - wrong: pauses for ten seconds without an event, and not for one
    edits: [["sleep(1_000)", "sleep(10_000)"]]
    fails: The binding of c was refused, and you have not tried again
  - wrong: pauses for two seconds without an event, and not for one
    edits: [["sleep(1_000)", "sleep(2_000)"]]
    fails: The binding of c was refused, and you have not tried again
  - wrong: is not woken by MODIFIED events
    edits: [["      onChange()", "      if (type !== 'MODIFIED') onChange()"]]
    fails: The pod job has waited for \d+ ms, after you heard that node-1 is open
  - wrong: is not woken by a change of a node
    edits: [["      onChange()", "      if (type !== 'MODIFIED' || resource === resources.pods) onChange()"]]
    fails: The pod job has waited for \d+ ms, after you heard that node-1 is open
  - wrong: shortens the pause, and lets no event end it
    edits: [["sleep(1_000)", "pause(context.clock, 100, signal)"]]
    fails: You have tried to bind c \d+ times in five seconds, without an event
  - wrong: starts a pass of its own for each event
    edits:
      - ["resources.pods, wake", "resources.pods, () => void pass()"]
      - ["resources.nodes, wake", "resources.nodes, () => void pass()"]
    fails: You have bound a, and then you have sent another binding for it
uid:
  - wrong: asks first, and sends no uid
    edits: [["metadata: { name, uid }", "metadata: { name }"], ["const binding = {", "if ((await client.get(resources.pods, { namespace, name })).metadata.uid !== uid) return; const binding = {"]]
no-answer:
  - wrong: never sends a binding again
    edits: [["isBound: false }", "isBound: true }"]]
  - wrong: never chooses again
    edits: [["const node = choose(pod)", "const node = nodesOf(pod)[0] ?? choose(pod)"]]
    fails: the node is unschedulable
  - wrong: sends a binding again that has not failed
    edits: [[" || assumed.get(uid)?.isBound", ""]]
    fails: You have bound web, and then you have sent another binding for it
  - wrong: forgets the assumption, and asks again for another node
    edits: [["const node = choose(pod)", "if (!assumed.get(uid)?.isBound) assumed.delete(uid); const node = choose(pod)"]]
    fails: now request 2000m
  - wrong: keeps the room only on the newest node
    edits: [["[...nodesOf(pod), node]", "[node]"]]
    fails: now request 2000m
  - wrong: counts the pod against itself
    edits: [["metadata.uid !== pod.metadata.uid", "metadata.uid"]]
    fails: has no node
  - right: does not prefer a node that it has asked for
    edits: [["fitting.find((name) => nodesOf(pod).includes(name)) ?? fitting[0]", "fitting[0]"]]
