count:
  - wrong: counts all pods
    edits: [["controllerOf(pod)?.uid === uid", "true"]]
  - wrong: finds the owner by its name
    edits: [["controllerOf(pod)?.uid === uid", "controllerOf(pod)?.name === set.metadata.name"]]
  - wrong: creates all pods if any is missing
    edits: [["count = own.length;", "count = own.length < wanted ? 0 : wanted;"]]
active:
  - wrong: counts a pod that is being deleted
    edits: [[" && !metadata?.deletionTimestamp", ""]]
  - wrong: counts a pod that has succeeded
    edits: [["status?.phase === 'Succeeded' || ", ""]]
  - wrong: counts only running pods
    edits: [["status?.phase === 'Succeeded' || status?.phase === 'Failed'", "status?.phase !== 'Running'"]]
scale-down:
  - wrong: deletes the last pods
    edits: [["readyFirst.slice(wanted)", "own.slice(wanted)"]]
  - wrong: deletes the first pods
    edits: [["readyFirst.slice(wanted)", "own.toReversed().slice(wanted)"]]
  - wrong: deletes all pods that are not ready, if there is a surplus
    edits: [["readyFirst.slice(wanted)", "readyFirst.filter((pod, at) => own.length > wanted && (at >= wanted || !isReady(pod)))"]]
  - right: deletes one pod in each pass
    edits: [["readyFirst.slice(wanted)", "readyFirst.slice(wanted).slice(-1)"]]
status:
  - wrong: compares only readyReplicas
    edits: [["hasFields(set.status, status)", "hasFields(set.status, { readyReplicas })"]]
  - wrong: compares only replicas
    edits: [["hasFields(set.status, status)", "hasFields(set.status, { replicas: own.length })"]]
  - wrong: always writes
    edits: [["hasFields(set.status, status)", "false"]]
old-cache:
  - wrong: asks only if the cache shows too few
    edits: [["own.length !== wanted", "own.length < wanted"]]
  - wrong: asks in each pass
    edits: [["own.length !== wanted", "true"]]
  - wrong: counts pods that are not active in the list
    edits: [["items.filter(counts)", "items.filter((pod) => controllerOf(pod)?.uid === uid)"]]
service:
  - wrong: takes all pods
    edits: [["matchesLabels(selector, pod.metadata.labels)", "true"]]
  - wrong: finds the slice by the name of its owner
    edits: [["controllerOf(one)?.uid === uid", "controllerOf(one)?.name === service.metadata.name"]]
  - wrong: creates the slice in each pass
    edits: [["if (!slice)", "if (true)"]]
selector:
  - wrong: takes an empty selector for one that matches all
    edits: [["Object.keys(selector).length === 0", "!service.spec?.selector"]]
  - wrong: selects in all namespaces
    edits: [["pod.metadata.namespace === namespace && ", ""]]
  - wrong: selects pods without an address
    edits: [[" && pod.status?.podIP", ""]]
ready:
  - wrong: keeps pods that are being deleted
    edits: [[".filter(isActive)", ""]]
  - wrong: does not sort
    edits: [[".sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))", ""]]
  - wrong: does not compare the ports
    edits: [["hasFields(slice, wanted)", "hasFields(slice, { endpoints: wanted.endpoints })"]]
  - wrong: always writes
    edits: [["!hasFields(slice, wanted)", "true"]]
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
new-owner:
  - wrong: takes any error for NotFound
    edits: [["client.get(ownerKind, address)", "client.get(ownerKind, address).catch(() => undefined)"]]
  - wrong: deletes slices without asking
    edits: [["if (stored?.metadata.uid", "if (kind !== resources.pods || stored?.metadata.uid"]]
  - wrong: does not compare the uid
    edits: [["stored?.metadata.uid !== owner.uid", "!stored"]]
heartbeat:
  - wrong: drops the other fields of the status
    edits: [["...node.status, ", ""]]
  - wrong: writes again and again
    edits: [["if (isReady(node))", "if (true)"]]
  - wrong: gives up after two heartbeats
    edits: [["40_000", "20_000"]]
  - right: waits as long as Kubernetes does
    edits: [["40_000", "50_000"]]
evict:
  - wrong: evicts only when it marks the node
    edits: [["> MAX_SILENCE_MS)", "> MAX_SILENCE_MS && isReady(node))"]]
  - wrong: evicts before it marks the node
    edits: [["if (isReady(node))", "if (isReady(node) && !pods().some((pod) => pod.spec?.nodeName === node.metadata.name && isActive(pod)))"]]
  - wrong: deletes again and again
    edits: [["stranded.filter(isActive)", "stranded"]]
  - right: also deletes the pods that have ended
    edits: [["stranded.filter(isActive)", "stranded.filter((pod) => !pod.metadata.deletionTimestamp)"]]
clocks:
  - wrong: counts in each pass, too
    edits: [["await each(services(), syncService)", "await each(services(), syncService); await checkNodes()"]]
  - wrong: skips a node without a Lease
    edits: [["last && last.renewTime", "renewTime && last && last.renewTime"]]
  - wrong: never begins at 0 again
    edits: [["last.misses + 1 : 0", "last.misses + 1 : (last?.misses ?? 0)"]]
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
