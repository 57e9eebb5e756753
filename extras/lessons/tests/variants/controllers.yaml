count:
  - wrong: counts all pods
    edits: [["controllerOf(pod)?.uid === uid", "true"]]
  - wrong: finds the owner by its name
    edits: [["controllerOf(pod)?.uid === uid", "controllerOf(pod)?.name === set.metadata.name"]]
  - wrong: creates all pods if any is missing
    edits: [["count = own.length;", "count = own.length < wanted ? 0 : wanted;"]]
  - wrong: needs an owner in each pod
    edits: [["controllerOf(pod)?.uid === uid", "controllerOf(pod).uid === uid"]]
    fails: TypeError
  - wrong: counts by labels and namespace, and not by the uid of the owner
    edits: [["controllerOf(pod)?.uid === uid", "pod.metadata.namespace === set.metadata.namespace && matchesLabels(set.spec.selector.matchLabels, pod.metadata.labels)"]]
    fails: The ReplicaSet default/web wants 3 active pods, and has 1
  - wrong: finds the owner by name and namespace, and not by its uid
    edits: [["controllerOf(pod)?.uid === uid", "pod.metadata.namespace === set.metadata.namespace && controllerOf(pod)?.name === set.metadata.name"]]
    fails: The ReplicaSet default/web wants 3 active pods, and has 2
  - wrong: creates pods although none is missing, if there are too many
    edits: [["count = own.length; count < wanted", "count = 0; count < Math.abs(wanted - own.length)"]]
    fails: Now default/shop has 3 active pods, and wants 1
  - wrong: leaves out the annotations of the template
    edits: [["annotations: template?.metadata?.annotations,", ""]]
    fails: lacks the annotations of the template
active:
  - wrong: counts a pod that is being deleted
    edits: [[" && !metadata?.deletionTimestamp", ""]]
  - wrong: counts a pod that has succeeded
    edits: [["status?.phase === 'Succeeded' || ", ""]]
  - wrong: counts only running pods
    edits: [["status?.phase === 'Succeeded' || status?.phase === 'Failed'", "status?.phase !== 'Running'"]]
  - wrong: takes a running pod that is not ready for one that is not active
    edits: [["return !hasEnded &&", "return !hasEnded && !(status?.phase === 'Running' && !isReady({ status })) &&"]]
    fails: Now default/web has 2 active pods, and wants 1
scale-down:
  - wrong: deletes the last pods
    edits: [["readyFirst.slice(wanted)", "own.slice(wanted)"]]
  - wrong: deletes the first pods
    edits: [["readyFirst.slice(wanted)", "own.toReversed().slice(wanted)"]]
  - wrong: deletes all pods that are not ready, if there is a surplus
    edits: [["readyFirst.slice(wanted)", "readyFirst.filter((pod, at) => own.length > wanted && (at >= wanted || !isReady(pod)))"]]
  - wrong: takes a pod without the condition Ready for ready
    edits: [["Number(isReady(b)) - Number(isReady(a))", "Number(b.status.conditions?.[0].status !== 'False') - Number(a.status.conditions?.[0].status !== 'False')"]]
    fails: web wants two pods, and you have kept web-2, which is not ready
  - right: deletes one pod in each pass
    edits: [["readyFirst.slice(wanted)", "readyFirst.slice(wanted).slice(-1)"]]
status:
  - wrong: compares only readyReplicas
    edits: [["hasFields(set.status, status)", "hasFields(set.status, { readyReplicas })"]]
  - wrong: compares only replicas
    edits: [["hasFields(set.status, status)", "hasFields(set.status, { replicas: own.length })"]]
  - wrong: always writes
    edits: [["hasFields(set.status, status)", "false"]]
  - wrong: reports the wanted pods, and not the active ones, if a creation fails
    edits:
      - ["replicas: own.length", "replicas: wanted"]
      - ["await createPod(set)", "await createPod(set).catch(() => {})"]
    fails: 'readyReplicas: Invalid value: 2: cannot be greater than status.replicas'
  - wrong: counts pods that have failed
    edits: [["replicas: own.length", "replicas: pods().filter((pod) => controllerOf(pod)?.uid === uid && !pod.metadata.deletionTimestamp).length"]]
    fails: 'readyReplicas: Invalid value: 2: cannot be greater than status.replicas'
  - wrong: counts the ready pods of all ReplicaSets
    edits: [["own.filter(isReady)", "pods().filter(isActive).filter(isReady)"]]
    fails: 'readyReplicas: Invalid value: 4: cannot be greater than status.replicas'
  - wrong: compares the wrong way round
    edits: [["hasFields(set.status, status)", "hasFields(status, set.status)"]]
    fails: The status of web has replicas 3 and readyReplicas 0
  - wrong: writes the status of only the first ReplicaSet
    edits: [["hasFields(set.status, status)", "set.metadata.uid !== replicaSets()[0].metadata.uid || hasFields(set.status, status)"]]
    fails: The status of web has replicas 0 and readyReplicas 0
old-cache:
  - wrong: asks only if the cache shows too few
    edits: [["own.length !== wanted", "own.length < wanted"]]
  - wrong: asks in each pass
    edits: [["own.length !== wanted", "true"]]
  - wrong: counts pods that are not active in the list
    edits: [["items.filter(counts)", "items.filter((pod) => controllerOf(pod)?.uid === uid)"]]
  - wrong: lists the namespace default
    edits: [["resources.pods, { namespace })", "resources.pods, { namespace: 'default' })"]]
    fails: Now shop/web has 2 active pods, and wants 1
  - wrong: acts on the count of the cache if the list fails
    edits: [["resources.pods, { namespace })", "resources.pods, { namespace }).catch(() => ({ items: pods() }))"]]
    fails: Now shop/web has 2 active pods, and wants 1
  - wrong: creates again after an error
    edits: [["await createPod(set)", "await createPod(set).catch(() => createPod(set))"]]
    fails: Now shop/web has 2 active pods, and wants 1
colleague:
  - wrong: counts pods that wait, but also those that have failed
    edits: [["status?.phase === 'Succeeded' || status?.phase === 'Failed'", "status?.phase === 'Succeeded'"]]
    fails: wants 2 active pods, and has 1
service:
  - wrong: takes all pods
    edits: [["matchesLabels(selector, pod.metadata.labels)", "true"]]
  - wrong: finds the slice by the name of its owner
    edits: [["controllerOf(one)?.uid === uid", "controllerOf(one)?.name === service.metadata.name"]]
  - wrong: creates the slice in each pass
    edits: [["if (!slice)", "if (true)"]]
  - wrong: compares the labels the wrong way round
    edits: [["matchesLabels(selector, pod.metadata.labels)", "matchesLabels(pod.metadata.labels, selector)"]]
    fails: 'The slices of default/web lead to 10\.244\.1\.2:8080/TCP'
  - wrong: compares only the label app, and not the whole selector
    edits: [["matchesLabels(selector, pod.metadata.labels)", "selector.app === pod.metadata.labels?.app"]]
    fails: 'The slices of default/web lead to 10\.244\.1\.1:8080/TCP'
  - wrong: gives no slice to a Service without pods
    edits: [["if (!slice)", "if (!slice && selected.length > 0)"]]
    fails: The Service web has no slice, so its traffic goes nowhere
  - wrong: remembers that it has created a slice, and does not look whether the Service owns one
    edits:
      - ["if (!slice) {", "if (!slice && !made.has(uid)) {\n made.add(uid)"]
      - ["const loop =", "const made = new Set(); const loop ="]
    fails: The Service web has no slice, so its traffic goes nowhere
  - wrong: needs an owner in each slice
    edits: [["controllerOf(one)?.uid", "controllerOf(one).uid"]]
    fails: TypeError
selector:
  - wrong: takes an empty selector for one that matches all
    edits: [["Object.keys(selector).length === 0", "!service.spec?.selector"]]
  - wrong: selects in all namespaces
    edits: [["pod.metadata.namespace === namespace && ", ""]]
  - wrong: selects pods without an address
    edits: [[" && pod.status?.podIP", ""]]
  - wrong: takes a node for an address
    edits: [["&& pod.status?.podIP", "&& pod.spec?.nodeName"]]
    fails: 'addresses\[0\]: Invalid value: "": must be a valid IP'
  - wrong: takes the phase Running for an address
    edits: [["&& pod.status?.podIP", "&& pod.status?.phase === 'Running'"]]
    fails: 'addresses\[0\]: Invalid value: "": must be a valid IP'
ready:
  - wrong: keeps pods that are being deleted
    edits: [[".filter(isActive)", ""]]
  - wrong: does not sort
    edits: [[".sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))", ""]]
  - wrong: does not compare the ports
    edits: [["hasFields(slice, wanted)", "hasFields(slice, { endpoints: wanted.endpoints })"]]
  - wrong: always writes
    edits: [["!hasFields(slice, wanted)", "true"]]
  - wrong: keeps the pods that have ended, although they are not active
    edits: [[".filter(isActive)", ".filter((pod) => !pod.metadata.deletionTimestamp)"]]
    fails: the slice still has its address 10\.244\.1\.1
  - wrong: deletes the slice, and does not update it
    edits: [["await client.update(resources.endpointSlices, { ...slice, ...wanted })", "await remove(resources.endpointSlices, slice)"]]
    fails: You have deleted the slice of web, so no request reaches b
  - right: leaves out the pods that are not ready
    edits: [[".filter(isActive)", ".filter(isActive).filter(isReady)"]]
garbage:
  - wrong: stops at the first failure
    edits: [["await each(objects, async", "const inTurn = async (all, sync) => { for (const one of all) await sync(one) }; await inTurn(objects, async"]]
  - wrong: stops at the first failure with a slice
    edits: [["await each(objects, async", "const inTurn = async (all, sync) => { for (const one of all) await sync(one) }; await (kind === resources.pods ? each : inTurn)(objects, async"]]
    fails: not deleted the slice web
  - wrong: judges owners of any kind
    edits: [["owner?.kind !== ownerKind.kind", "!owner"]]
  - wrong: finds the owner by its name
    edits: [["metadata.uid === owner.uid", "metadata.name === owner.name"]]
  - wrong: deletes again and again
    edits: [[" || object.metadata.deletionTimestamp", ""]]
  - wrong: deletes a slice again that has a deletionTimestamp
    edits: [["|| object.metadata.deletionTimestamp", "|| (kind === resources.pods && object.metadata.deletionTimestamp)"]]
    fails: you send a request to delete EndpointSlice web
new-owner:
  - wrong: takes any error for NotFound
    edits: [["client.get(ownerKind, address)", "client.get(ownerKind, address).catch(() => undefined)"]]
  - wrong: deletes slices without asking
    edits: [["if (stored?.metadata.uid", "if (kind !== resources.pods || stored?.metadata.uid"]]
  - wrong: does not compare the uid
    edits: [["stored?.metadata.uid !== owner.uid", "!stored"]]
  - wrong: looks for the owner in default, and not in the namespace of its object
    edits: [["namespace: object.metadata.namespace, name: owner.name", "namespace: 'default', name: owner.name"]]
    fails: Its owner, the Service web, exists
  - wrong: looks for the owner of a pod in default
    edits: [["namespace: object.metadata.namespace, name: owner.name", "namespace: kind === resources.pods ? 'default' : object.metadata.namespace, name: owner.name"]]
    fails: Its owner shop/web exists, wants 1 active pod, and now has 0
  - wrong: takes any error for NotFound, if the owner is a Service
    edits: [["client.get(ownerKind, address)", "client.get(ownerKind, address).catch((error) => { if (kind === resources.pods) throw error })"]]
    fails: Its owner, the Service web, exists
heartbeat:
  - wrong: drops the other fields of the status
    edits: [["...node.status, ", ""]]
  - wrong: writes again and again
    edits: [["if (isReady(node))", "if (true)"]]
  - wrong: gives up after two heartbeats
    edits: [["40_000", "20_000"]]
  - wrong: waits for 30 seconds, and not for 40
    edits: [["40_000", "30_000"]]
    fails: You have marked node-2 after \d+ seconds without a heartbeat
  - wrong: waits for 80 seconds, and not for 40
    edits: [["40_000", "80_000"]]
    fails: You have marked node-2 after \d+ seconds without a heartbeat
  - wrong: takes a new node without a Lease for one whose heartbeat is too old
    edits: [["if (!renewTime) return", "if (!renewTime) return giveUp(node)"]]
    fails: it has been silent for only \d+ seconds
  - wrong: stops at a node without a Lease, and does not check each node
    edits: [["await each(nodes(), checkNode)", "for (const node of nodes()) { if (!leases().some(({ metadata }) => metadata.name === node.metadata.name)) return; await checkNode(node) }"]]
    fails: node-30 is dead, and its condition Ready is True
  - wrong: marks only the first silent node, and not each
    edits: [["await each(nodes(), checkNode)", "const old = leases().find(({ spec }) => clock.now() - Date.parse(spec?.renewTime) > 40_000); await each(nodes().filter(({ metadata }) => metadata.name === old?.metadata.name), checkNode)"]]
    fails: node-3 is dead, and its condition Ready is True
  - wrong: marks a node only once, also if it has come back in between
    edits:
      - ["if (isReady(node)) {", "if (!marked.has(node.metadata.name)) {\n marked.add(node.metadata.name)"]
      - ["const loop =", "const marked = new Set(); const loop ="]
    fails: node-3 is dead, and its condition Ready is True
  - wrong: reads the Lease of a node with a longer name, and not that with the name of its node
    edits: [["metadata.name === node.metadata.name", "metadata.name.startsWith(node.metadata.name)"]]
    fails: You have given up node-3, but it has been silent for only \d+ seconds
  - right: waits as long as Kubernetes does
    edits: [["40_000", "50_000"]]
evict:
  - wrong: evicts only when it marks the node
    edits: [["> MAX_SILENCE_MS)", "> MAX_SILENCE_MS && isReady(node))"]]
  - wrong: evicts before it marks the node
    edits: [["if (isReady(node))", "if (isReady(node) && !pods().some((pod) => pod.spec?.nodeName === node.metadata.name && isActive(pod)))"]]
  - wrong: deletes again and again
    edits: [["stranded.filter(isActive)", "stranded"]]
  - wrong: evicts only running pods, and not all active ones
    edits: [["stranded.filter(isActive)", "stranded.filter(isActive).filter((pod) => pod.status.phase === 'Running')"]]
    fails: The pod default/b is on the dead node-2, and is not being deleted
  - wrong: evicts only the pods that have an owner
    edits: [["stranded.filter(isActive)", "stranded.filter(isActive).filter(controllerOf)"]]
    fails: The pod default/b is on the dead node-2, and is not being deleted
  - wrong: evicts from each node that is not ready, although its heartbeat is new
    edits: [["> MAX_SILENCE_MS)", "> MAX_SILENCE_MS || !isReady(node))"]]
    fails: Its node is node-1, and it has been silent for only \d+ seconds
  - wrong: evicts although it has failed to mark the node first
    edits: [["{ ...node, status }, 'status')", "{ ...node, status }, 'status').catch(() => {})"]]
    fails: You have deleted a pod while node-2 is still Ready
  - wrong: stops at the first pod that it cannot delete
    edits: [["await each(stranded.filter(isActive), (pod) => remove(resources.pods, pod))", "for (const pod of stranded.filter(isActive)) await remove(resources.pods, pod)"]]
    fails: The pod c is still on the dead node-2
  - wrong: evicts once for each node, and not whenever it has active pods
    edits:
      - ["    const stranded =", "    if (done.has(node.metadata.name)) return\n    done.add(node.metadata.name)\n    const stranded ="]
      - ["const loop =", "const done = new Set(); const loop ="]
    fails: The pod default/b is on the dead node-2, and is not being deleted
  - right: also deletes the pods that have ended
    edits: [["stranded.filter(isActive)", "stranded.filter((pod) => !pod.metadata.deletionTimestamp)"]]
clocks:
  - wrong: counts in each pass, too
    edits: [["await each(services(), syncService)", "await each(services(), syncService); await checkNodes()"]]
  - wrong: skips a node without a Lease
    edits: [["last && last.renewTime", "renewTime && last && last.renewTime"]]
  - wrong: never begins at 0 again
    edits: [["last.misses + 1 : 0", "last.misses + 1 : (last?.misses ?? 0)"]]
  - wrong: gives up after six misses, and not after eight
    edits: [["MAX_MISSES = 8", "MAX_MISSES = 6"]]
    fails: You have marked node-2 after \d+ seconds without a heartbeat
  - wrong: looks every ten seconds, and not every five
    edits: [["NODE_CHECK_MS = 5_000", "NODE_CHECK_MS = 10_000"]]
    fails: You have marked node-2 after \d+ seconds without a heartbeat
  - wrong: gives up only at the eighth miss, and not after it
    edits: [["misses >= MAX_MISSES", "misses === MAX_MISSES"]]
    fails: The pod a is still on the dead node-2
  - wrong: takes only a later time for a heartbeat, and not each change
    edits:
      - ["last.renewTime === renewTime", "!(renewTime > (last.renewTime ?? ''))"]
      - ["{ renewTime, misses })", "{ renewTime: misses ? last.renewTime : renewTime, misses })"]
    fails: it has been silent for only \d+ seconds
  - wrong: counts 40 passes, and has no loop of its own
    edits:
      - ["await loop.attempt('checking the nodes', checkNodes)", ""]
      - ["MAX_MISSES = 8", "MAX_MISSES = 40"]
      - ["await each(services(), syncService)", "await each(services(), syncService); await checkNodes()"]
    fails: it has been silent for only \d+ seconds
  - wrong: has one counter
    edits: [["before.get(name)", "before.get('')"], ["heartbeats.set(name,", "heartbeats.set('',"]]
    fails: node-30 is dead, and its condition Ready is True
  - right: notes by its own clock when it has last seen a change
    edits: [["last.misses + 1 : 0", "last.misses : clock.now()"], ["misses >= MAX_MISSES", "clock.now() - misses > 40_000"]]
who-is-silent:
  - wrong: counts a list that has failed as a miss
    edits: [["NODE_LEASES)", "NODE_LEASES).catch(() => ({ items: [] }))"]]
  - wrong: counts in a cache if the list fails
    edits:
      - ["  let heartbeats =", "  const cached = await loop.cache<Lease>(resources.leases, NODE_LEASES)\n  let heartbeats ="]
      - ["client.list<Lease>(resources.leases, NODE_LEASES)", "client.list<Lease>(resources.leases, NODE_LEASES).catch(() => ({ items: cached() }))"]
    fails: You have given up node-1
  - wrong: asks the API server, but counts the misses in a cache
    edits:
      - ["  let heartbeats =", "  const cached = await loop.cache<Lease>(resources.leases, NODE_LEASES)\n  let heartbeats ="]
      - ["leases.items.find", "cached().find"]
    fails: it has been silent for only \d+ seconds
  - wrong: counts no miss any more after a failed check
    edits: [["await loop.attempt('checking the nodes', checkNodes)", "if (!(await loop.attempt('checking the nodes', checkNodes))) await pause(clock, 1e9, signal)"]]
    fails: node-\d is dead, and its condition Ready is True
  - wrong: keeps its counts across an outage
    edits: [["    heartbeats = new Map()\n", "    await client.list(resources.leases, { ...NODE_LEASES })\n    heartbeats = new Map()\n"]]
    fails: You have given up node-1
