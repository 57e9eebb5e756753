- step: "4.1"
  name: lists-again-after-every-error
  mistake: Forgets the resourceVersion whenever a connection breaks.
  file: informer-store.ts
  find: |-
    if (reason === 'Expired' || reason === 'Gone') this.#resourceVersion = undefined
  replace: |-
    if (reason) this.#resourceVersion = undefined
- step: "4.1"
  name: ignores-bookmarks
  mistake: Remembers only the resourceVersions of events that carry objects.
  file: informer-store.ts
  find: |-
    this.#resourceVersion = event.object.metadata.resourceVersion
        switch
  replace: |-
    if (event.type !== 'BOOKMARK') this.#resourceVersion = event.object.metadata.resourceVersion
        switch
- step: "4.1"
  name: forgets-what-vanished-from-the-list
  mistake: Treats a new list as additions only, so deletions during an outage are never reported.
  file: informer-store.ts
  find: |-
    if (listed.get(key)?.metadata.uid !== known.metadata.uid) deltas.push(...this.#remove(key))
  replace: |-
    if (known.metadata.uid === '') deltas.push(...this.#remove(key))
- step: "4.1"
  name: compares-names-not-uids
  demo: true
  mistake: Overlooks that a name was deleted and created again between two lists.
  file: informer-store.ts
  find: |-
    listed.get(key)?.metadata.uid !== known.metadata.uid
  replace: |-
    listed.get(key)?.metadata.name !== known.metadata.name
- step: "4.1"
  name: index-keeps-old-values
  hint: InformerStore.replace
  mistake: Adds an updated object under its new index values, but does not remove it from the old ones.
  file: informer-store.ts
  find: |-
    if (previous) this.#unindex(key, previous)
  replace: |-
    if (previous && object.metadata.deletionTimestamp) this.#unindex(key, previous)
- step: "4.1"
  name: tells-repeated-events
  mistake: Reports an update although the version is the one it has.
  file: informer-store.ts
  find: |-
    if (previous?.metadata.resourceVersion === object.metadata.resourceVersion) return []
  replace: |-
    if (previous === object) return []
- step: "4.1"
  name: does-not-know-gone
  mistake: Continues a watch from the same position after the error Gone.
  file: informer-store.ts
  find: |-
    if (reason === 'Expired' || reason === 'Gone')
  replace: |-
    if (reason === 'Expired')
- step: "4.1"
  name: repeats-the-word-of-the-server
  hint: InformerStore.apply
  mistake: Reports a MODIFIED event as an update although the object was never reported as added.
  file: informer-store.ts
  find: |-
    return this.#put(event.object)
  replace: |-
    return this.#put(event.object).map((delta) => (event.type === 'MODIFIED' ? ({ ...delta, type: 'updated' } as never) : delta))
- step: "4.2"
  name: look-now-cancels-look-later
  mistake: Adding a key now cancels the time at which it was to be added again.
  file: workqueue.ts
  find: |-
    if (this.#dirty.has(key)) return
  replace: |-
    this.#due.delete(key)
        if (this.#dirty.has(key)) return
- step: "4.2"
  name: list-without-duplicates
  demo: true
  mistake: Queues each key that is not waiting already, even if a worker has it.
  file: workqueue.ts
  # The guide prints a whole queue without delays, so Workqueue hands its keys to a class of their own.
  prepare:
    - find: export class Workqueue {
      replace: |-
        class Queue {}

        export class Workqueue {
          readonly #keys = new Queue()
    - find: |-
        if (this.#dirty.has(key)) return
            this.#dirty.add(key)
            if (!this.#processing.has(key)) this.#queue.push(key)
      replace: this.#keys.add(key)
    - find: |-
        const key = this.#queue.shift()
            if (key === undefined) return undefined
            this.#dirty.delete(key)
            this.#processing.add(key)
            return key
      replace: return this.#keys.take()
    - find: |-
        if (!this.#processing.delete(key)) return
            if (this.#dirty.has(key)) this.#queue.push(key)
      replace: this.#keys.done(key)
    - find: this.#queue.length
      replace: this.#keys.waiting.length
  find: class Queue {}
  replace: |-
    class Queue {
      waiting: string[] = []

      add(key: string) {
        if (!this.waiting.includes(key)) this.waiting.push(key)
      }
      take() {
        return this.waiting.shift()
      }
      done(key: string) {
        // The key has already left the array.
      }
    }
- step: "4.2"
  name: hands-a-key-to-two-workers
  hint: Workqueue.add
  mistake: Queues a key although it is being processed.
  file: workqueue.ts
  find: |-
    if (!this.#processing.has(key)) this.#queue.push(key)
  replace: |-
    this.#queue.push(key)
- step: "4.2"
  name: forgets-what-came-during-processing
  mistake: Does not queue a key again that was added while it was processed.
  file: workqueue.ts
  find: |-
    if (this.#dirty.has(key)) this.#queue.push(key)
  replace: |-
    this.#dirty.delete(key)
- step: "4.2"
  name: later-delay-wins
  mistake: A later addAfter replaces an earlier one.
  file: workqueue.ts
  find: |-
    if (waitingMs === undefined || dueMs < waitingMs) this.#due.set(key, dueMs)
  replace: |-
    if (waitingMs !== dueMs) this.#due.set(key, dueMs)
- step: "4.2"
  name: backoff-without-limit
  mistake: Doubles the delay without a limit.
  file: rate-limiter.ts
  find: |-
    Math.min(FIRST_DELAY_MS * 2 ** failures, LONGEST_DELAY_MS)
  replace: |-
    FIRST_DELAY_MS * 2 ** failures
- step: "4.2"
  name: bucket-overflows
  mistake: The bucket has no limit, so a quiet hour saves tokens for a burst of requests.
  file: rate-limiter.ts
  find: |-
    Math.min(BUCKET_SIZE, this.#tokens + (elapsedMs / 1000) * REFILL_PER_SECOND) - 1
  replace: |-
    this.#tokens + (elapsedMs / 1000) * REFILL_PER_SECOND - 1
- step: "4.3"
  name: steals-pods
  hint: claim
  mistake: Adopts matching pods although they have another controller.
  file: claims.ts
  find: |-
    if (controller && controller.uid !== owner.metadata.uid) continue
  replace: |-
    if (controller && controller.kind !== owner.kind) continue
- step: "4.3"
  name: counts-by-labels
  mistake: Keeps a pod whose label was changed.
  file: claims.ts
  find: |-
    if (matches) claimed.push(candidate)
  replace: |-
    if (matches || controller) claimed.push(candidate)
- step: "4.3"
  name: trusts-a-stale-copy
  hint: reconcileReplicaSet
  mistake: Counts pods while its own creations are not in the cache yet.
  file: replicaset/reconcile.ts
  find: |-
    if (expectationsMet && owner.metadata.deletionTimestamp === undefined)
  replace: |-
    if (owner.metadata.deletionTimestamp === undefined)
- step: "4.3"
  name: counts-its-cache
  demo: true
  mistake: Creates or deletes the difference between the wanted number and the cache, whenever it is called.
  file: replicaset/reconcile.ts
  find: |-
    const missing = (owner.spec?.replicas ?? 1) - claims.claimed.length
      if (expectationsMet && owner.metadata.deletionTimestamp === undefined) {
        if (missing > 0) actions.push(...createPods(owner, Math.min(missing, MAX_AT_ONCE)))
        if (missing < 0) {
          const surplus = podsToDelete(claims.claimed, Math.min(-missing, MAX_AT_ONCE), world.neighbours)
          actions.push(...deletePods(owner, surplus))
        }
      }
  replace: |-
    const wanted = owner.spec?.replicas ?? 1
      const own = claims.claimed // the pods that belong to the shop
      if (own.length < wanted) {
        actions.push(...createPods(owner, wanted - own.length))
      } else if (own.length > wanted) {
        actions.push(...deletePods(owner, own.slice(wanted)))
      }
- step: "4.3"
  name: counts-finished-pods
  mistake: Failed and terminating pods count as replicas.
  file: replicaset/reconcile.ts
  find: |-
    pods.filter(isActive)
  replace: |-
    pods.filter((pod) => isActive(pod) || pod.metadata.name !== '')
- step: "4.3"
  name: deletes-ready-pods-first
  mistake: Ranks readiness the wrong way round.
  file: replicaset/ranking.ts
  find: |-
    isReady(pod) ? 1 : 0,
  replace: |-
    isReady(pod) ? 0 : 1,
- step: "4.3"
  name: creates-all-at-once
  mistake: Sends all creations at once, so five hundred requests fail where one would show the problem.
  file: replicaset/slow-start.ts
  find: |-
    size *= 2
  replace: |-
    size *= 1000
- step: "4.3"
  name: counts-a-deletion-twice
  mistake: Treats every update of a terminating pod as another deletion.
  file: replicaset/expectations.ts
  find: |-
    (expected.creations === 0 && expected.deletions.size === 0)
  replace: |-
    (expected.creations === 0 && expected.deletions.size <= 1)
- step: "4.3"
  name: waits-for-ever
  mistake: An expectation whose event was lost never expires.
  file: replicaset/expectations.ts
  find: |-
    || nowMs - expected.sinceMs > TIMEOUT_MS
  replace: |-
    || nowMs < expected.sinceMs
- step: "4.3"
  name: knows-its-pods-by-its-name
  mistake: Compares the name in the controller reference, so a ReplicaSet inherits the pods of a deleted one of its name.
  file: claims.ts
  find: |-
    controller.uid !== owner.metadata.uid
  replace: |-
    controller.name !== owner.metadata.name
- step: "4.3"
  name: leaving-owner-lets-go
  mistake: An owner that is being deleted releases pods, which then outlive it.
  file: claims.ts
  find: |-
    else if (!ownerLeaves) release.push(candidate)
  replace: |-
    else release.push(candidate)
- step: "4.3"
  name: adopts-the-dying
  mistake: Takes over an orphan that is being deleted.
  file: claims.ts
  find: |-
    && !ownerLeaves && candidate.metadata.deletionTimestamp === undefined
  replace: |-
    && !ownerLeaves
- step: "4.3"
  name: expectations-add-up
  mistake: Adds what is expected now to what was expected before, and waits for both.
  file: replicaset/expectations.ts
  find: |-
    this.#expected.set(key, { creations: asked.creations,
  replace: |-
    this.#expected.set(key, { creations: asked.creations + (this.#expected.get(key)?.creations ?? 0),
- step: "4.3"
  name: forgets-to-adopt-while-it-waits
  mistake: Writes nothing but the status while expectations are open.
  file: replicaset/reconcile.ts
  find: |-
    claimPatches('pods', owner, claims)
  replace: |-
    expectationsMet ? claimPatches('pods', owner, claims) : []
- step: "4.3"
  name: no-number-means-none
  mistake: Treats a missing number of replicas as 0.
  file: replicaset/reconcile.ts
  find: |-
    (owner.spec?.replicas ?? 1)
  replace: |-
    (owner.spec?.replicas ?? 0)
- step: "4.3"
  name: leaving-owner-deletes
  mistake: A ReplicaSet that is being deleted still removes what is too many, though they may be meant to be orphans.
  file: replicaset/reconcile.ts
  find: |-
    if (expectationsMet && owner.metadata.deletionTimestamp === undefined)
  replace: |-
    if (expectationsMet && (owner.metadata.deletionTimestamp === undefined || missing < 0))
- step: "4.3"
  name: deletes-without-limit
  mistake: Limits creations but not deletions.
  file: replicaset/reconcile.ts
  find: |-
    Math.min(-missing, MAX_AT_ONCE)
  replace: |-
    -missing
- step: "4.4"
  name: hash-depends-on-field-order
  mistake: Hashes the JSON as it happens to be written.
  file: deployment/template-hash.ts
  find: |-
    encode(canonicalJson(template) + (collisionCount || ''))
  replace: |-
    encode(JSON.stringify(template) + (collisionCount || ''))
- step: "4.4"
  name: ignores-the-collision-count
  mistake: Two templates with the same hash fight for one name for ever.
  file: deployment/template-hash.ts
  find: |-
    encode(canonicalJson(template) + (collisionCount || ''))
  replace: |-
    encode(canonicalJson(template) + (collisionCount ? '' : ''))
- step: "4.4"
  name: hash-label-is-a-difference
  hint: findNewReplicaSet
  mistake: Compares templates with the label that the controller itself added.
  file: deployment/rollout.ts
  find: |-
    isDeepStrictEqual(withoutHash(spec?.template), wanted)
  replace: |-
    isDeepStrictEqual(spec?.template, wanted)
- step: "4.4"
  name: undo-keeps-its-old-revision
  mistake: A template that comes back is not numbered anew.
  file: deployment/revisions.ts
  find: |-
    if (before >= next) return annotations
  replace: |-
    if (before > 0) return annotations
- step: "4.4"
  name: starts-new-pods-beside-terminating-ones
  mistake: Treats a pod with a deletionTimestamp as deleted.
  file: deployment/recreate.ts
  find: |-
    if (oldPods.some((pod) => !isFinished(pod))) return { scaleTo: {} }
  replace: |-
    if (oldPods.some((pod) => !isFinished(pod) && !pod.metadata.deletionTimestamp)) return { scaleTo: {} }
- step: "4.5"
  name: rounds-unavailability-up
  mistake: Rounds 25 % of 1 pod up, so the only pod may be unavailable.
  file: deployment/fenceposts.ts
  find: |-
    share(maxUnavailable, Math.floor)
  replace: |-
    share(maxUnavailable, Math.ceil)
- step: "4.5"
  name: exceeds-the-surge
  hint: newReplicaSetSize
  mistake: Counts only the old pods when it looks for room.
  file: deployment/rolling-update.ts
  find: |-
    totalReplicas(allReplicaSets(rollout))
  replace: |-
    totalReplicas(rollout.oldReplicaSets)
- step: "4.5"
  name: counts-pods-that-are-not-available
  mistake: Treats new pods as available as soon as they exist.
  file: deployment/rolling-update.ts
  find: |-
    let budget = totalReplicas(all) - mustStay - newMissing
  replace: |-
    let budget = totalReplicas(all) - mustStay - Math.min(0, newMissing)
- step: "4.5"
  name: gives-up-good-pods-first
  mistake: Does not clean up broken old pods before available ones.
  file: deployment/rolling-update.ts
  find: |-
    shrink((old) => replicasOf(old) - (old.status?.availableReplicas ?? 0))
  replace: |-
    shrink(() => 0)
- step: "4.5"
  name: loses-the-remainder
  mistake: Rounding makes pods disappear when a rollout is scaled.
  file: deployment/proportions.ts
  find: |-
    if (largest) largest[1] = Math.max(0, largest[1] + left)
  replace: |-
    if (largest) largest[1] = Math.max(0, largest[1])
- step: "4.5"
  name: forgets-the-youngest-not-the-lowest
  mistake: Cleans the history up by age, so an undone revision may be lost.
  file: deployment/history.ts
  find: |-
    const byRevision = [...kept].sort((one, other) => revisionOf(one) - revisionOf(other))
  replace: |-
    const byRevision = [...kept].sort((one, other) => revisionOf(one) - revisionOf(one) + Number(one === other))
- step: "4.5"
  name: complete-with-old-pods-left
  mistake: Calls a rollout complete while old pods still exist.
  file: deployment/status.ts
  find: |-
    if (replicas === wanted && updatedReplicas === wanted && availableReplicas === wanted) {
  replace: |-
    if (updatedReplicas === wanted && availableReplicas >= wanted) {
- step: "4.5"
  name: next-rollout-times-out-at-once
  mistake: Counts the deadline from the end of the rollout before, so a new one is late before it has begun.
  file: deployment/status.ts
  find: |-
    if (!current || settled || Date
  replace: |-
    if (!current || Date
- step: "4.6"
  name: believes-renew-time
  demo: true
  mistake: Takes the time in the Lease for the time of the last heartbeat.
  file: nodes/heartbeat.ts
  find: |-
    const seen = `${lease?.spec?.renewTime} ${nodeCondition(node, 'Ready')?.lastHeartbeatTime}`
      return before?.seen === seen ? before : { seen, sinceMs: nowMs }
  replace: |-
    const renewTime = lease?.spec?.renewTime
      const sinceMs = renewTime ? Date.parse(renewTime) : nowMs
      return { seen: '', sinceMs }
- step: "4.6"
  name: compares-clocks
  hint: observeHeartbeat
  mistake: Compares the time in the Lease with our own clock.
  file: nodes/heartbeat.ts
  find: |-
    before?.seen === seen ? before : { seen, sinceMs: nowMs }
  replace: |-
    before?.seen === seen ? before : { seen, sinceMs: Date.parse(lease?.spec?.renewTime ?? '') || nowMs }
- step: "4.6"
  name: hears-only-the-lease
  mistake: Ignores the node's own status as a sign of life.
  file: nodes/heartbeat.ts
  find: |-
    const seen = `${lease?.spec?.renewTime} ${nodeCondition(node, 'Ready')?.lastHeartbeatTime}`
  replace: |-
    const seen = `${lease?.spec?.renewTime} ${nodeCondition(node, 'Ready')?.type}`
- step: "4.6"
  name: evicts-everything
  mistake: Evicts although no node is ready at all.
  file: nodes/taints.ts
  find: |-
    ...(noneReady ? [] : evicting.map((key) => ({ key, effect: 'NoExecute' }))),
  replace: |-
    ...evicting.map((key) => ({ key, effect: noneReady ? 'NoExecute' : 'NoExecute' })),
- step: "4.6"
  name: removes-foreign-taints
  mistake: Replaces the taints of the node with its own, so those of users are lost.
  file: nodes/taints.ts
  find: |-
    (taint) => !isOurs(taint) || right.some(({ key, effect }) => key === taint.key && effect === taint.effect),
  replace: |-
    (taint) => right.some(({ key, effect }) => key === taint.key && effect === taint.effect),
- step: "4.6"
  name: one-toleration-is-enough
  mistake: A pod that tolerates one of two taints stays.
  file: nodes/eviction.ts
  find: |-
    if (!toleration) return seenMs
  replace: |-
    if (!toleration) continue
- step: "4.6"
  name: longest-toleration-decides
  mistake: Waits for the last toleration to run out.
  file: nodes/eviction.ts
  find: |-
    Math.min(...times)
  replace: |-
    Math.max(...times)
- step: "4.6"
  name: pressure-drives-pods-out
  mistake: Gives NoExecute to every condition that has NoSchedule, so a node short of memory loses all pods.
  file: nodes/taints.ts
  find: "(key === NOT_READY || key === UNREACHABLE) && isConfirmed("
  replace: "isConfirmed("
- step: "4.7"
  name: name-of-any-protocol
  mistake: Finds a named port whatever its protocol.
  file: endpoints/pod-endpoint.ts
  find: |-
    .find((candidate) => candidate.name === target && (candidate.protocol ?? 'TCP') === protocol)?.containerPort
  replace: |-
    .find((candidate) => candidate.name === target && protocol !== '')?.containerPort
- step: "4.7"
  name: terminating-pods-are-ready
  mistake: Sends new traffic to terminating pods.
  file: endpoints/pod-endpoint.ts
  find: |-
    (serving && !terminating)
  replace: |-
    serving
- step: "4.7"
  name: rewrites-every-slice
  hint: packSlices
  mistake: Writes slices that have not changed.
  file: endpoints/pack.ts
  find: |-
    const unchanged = !slice || isDeepStrictEqual(slice.endpoints ?? [], endpoints)
  replace: |-
    const unchanged = !slice
- step: "4.7"
  name: slice-of-101
  mistake: Off by one at the size of a slice.
  file: endpoints/pack.ts
  find: |-
    draft.endpoints.length < MOST_PER_SLICE
  replace: |-
    draft.endpoints.length <= MOST_PER_SLICE
- step: "4.7"
  name: not-ready-addresses-published
  mistake: Lists pods that are not ready among the addresses.
  file: endpoints/subsets.ts
  find: |-
    publishAll || isReady(pod) ? subset.addresses : subset.notReadyAddresses
  replace: |-
    publishAll || pod.status?.podIP ? subset.addresses : subset.notReadyAddresses
- step: "4.8"
  name: deletes-with-one-owner-left
  hint: collect
  mistake: Deletes an object when one owner is gone, although another owner still exists.
  file: garbage/collect.ts
  find: |-
    if (leaving.length < owners.length) return [forgetOwners(item, leaving)]
  replace: |-
    if (leaving.length === 0) return [forgetOwners(item, leaving)]
- step: "4.8"
  name: deletes-by-name
  mistake: Deletes whatever has the name now.
  file: garbage/collect.ts
  find: |-
    return { do: 'delete', resource, namespace, name, options: { propagationPolicy, preconditions: { uid } } }
  replace: |-
    return { do: 'delete', resource, namespace, name, options: uid ? { propagationPolicy } : {} }
- step: "4.8"
  name: finalizer-before-the-dependents
  mistake: Deletes the owner before its dependents have lost their owner references.
  file: garbage/collect.ts
  find: |-
    return [...dependents.map((dependent) => forgetOwners(dependent, [item.metadata.uid])), removeFinalizer(item, ORPHAN)]
  replace: |-
    return [removeFinalizer(item, ORPHAN), ...dependents.map((dependent) => forgetOwners(dependent, [item.metadata.uid]))]
- step: "4.8"
  name: waits-for-those-that-do-not-block
  mistake: An owner waits for all dependents, also for those without blockOwnerDeletion.
  file: garbage/collect.ts
  find: |-
    uid === item.metadata.uid && blockOwnerDeletion)
  replace: |-
    uid === item.metadata.uid && blockOwnerDeletion !== undefined)
- step: "4.8"
  name: waits-for-blockers-of-other-owners
  mistake: An owner waits for a dependent that blocks only another owner.
  file: garbage/collect.ts
  find: "({ uid, blockOwnerDeletion }) => uid === item.metadata.uid && blockOwnerDeletion"
  replace: "({ blockOwnerDeletion }) => blockOwnerDeletion"
- step: "4.8"
  name: lets-a-full-namespace-go
  mistake: Removes the finalizer when all deletions have been requested, instead of when all objects are gone.
  file: namespaces/reconcile.ts
  find: |-
    if (contents.length > 0) {
  replace: |-
    if (contents.some(({ metadata }) => metadata.deletionTimestamp === undefined)) {
- step: "4.8"
  name: deletes-again-and-again
  mistake: Deletes what is being deleted already.
  file: namespaces/reconcile.ts
  find: |-
    contents.filter(({ metadata }) => metadata.deletionTimestamp === undefined)
  replace: |-
    contents.filter(({ metadata }) => metadata.name !== '')
- step: "4.9"
  name: nodes-that-are-not-ready
  mistake: Sends traffic to every node that has an address.
  file: cloud/load-balancer.ts
  find: |-
    type === 'Ready' && status === 'True'
  replace: |-
    type === 'Ready' && status !== ''
- step: "4.9"
  name: keeps-addresses-of-another-type
  demo: true
  hint: reconcileLoadBalancer
  mistake: Does not take the addresses back when the type changes.
  file: cloud/load-balancer.ts
  find: |-
    const after = wants ? ingressAddresses(nodes).map((ip) => ({ ip, ipMode: 'VIP' })) : []
  replace: |-
    const after = wants ? ingressAddresses(nodes).map((ip) => ({ ip, ipMode: 'VIP' })) : before
- step: "4.9"
  name: overwrites-the-status
  mistake: Replaces the whole status with the addresses, so the conditions of others are lost.
  file: cloud/load-balancer.ts
  find: |-
    status: { ...status, loadBalancer
  replace: |-
    status: { loadBalancer
- step: "4.10"
  name: own-duration
  mistake: Waits for its own lease duration, not for that of the holder.
  file: leader-election/election.ts
  find: |-
    (lease.spec?.leaseDurationSeconds ?? 0) * 1000
  replace: |-
    LEASE_DURATION_MS
- step: "4.10"
  name: trusts-the-time-in-the-lease
  demo: true
  hint: observe
  mistake: Restarts the wait each time it reads the Lease, so a dead leader is never replaced.
  file: leader-election/election.ts
  find: |-
    return unchanged ? before : { lease, sinceMs: nowMs }
  replace: |-
    return unchanged && !lease ? before : { lease, sinceMs: nowMs }
- step: "4.10"
  name: takes-the-lease-of-the-living
  mistake: Does not wait until the Lease of another holder has expired.
  file: leader-election/election.ts
  find: |-
    if (lease.spec?.holderIdentity && nowMs < sinceMs + durationMs) return { do: 'wait' }
  replace: |-
    if (lease.spec?.holderIdentity && nowMs < sinceMs) return { do: 'wait' }
- step: "4.10"
  name: renewal-counts-as-a-transition
  mistake: Renewing acquires the Lease again.
  file: leader-election/election.ts
  find: |-
    lease: { ...lease, spec: { ...lease.spec, ...claim } }
  replace: |-
    lease: { ...lease, spec: { ...lease.spec, ...claim, acquireTime: time } }
- step: "4.2"
  name: due-keys-wait-for-an-empty-queue
  mistake: Looks at the delayed keys only if nothing else is in the queue, so in a busy cluster they wait forever.
  file: workqueue.ts
  find: |-
    const ripe = [...this.#due]
  replace: |-
    const ripe = (this.#queue.length > 0 ? [] : [...this.#due])
- step: "4.2"
  name: refills-whole-tokens
  mistake: Rounds the new tokens down at each call, so a bucket that is asked every 90 ms never gets any.
  file: rate-limiter.ts
  find: |-
    (elapsedMs / 1000) * REFILL_PER_SECOND)
  replace: |-
    Math.floor((elapsedMs / 1000) * REFILL_PER_SECOND))
- step: "4.3"
  name: adopts-every-orphan
  mistake: Uses the selector of a ReplicationController as a LabelSelector, which then selects every pod.
  file: replicaset/reconcile.ts
  find: |-
    claim(owner, podSelector(owner),
  replace: |-
    claim(owner, owner.spec?.selector as LabelSelector | undefined,
- step: "4.3"
  name: status-counts-pods-of-others
  mistake: The status counts all active pods of the namespace.
  file: replicaset/reconcile.ts
  find: |-
    statusUpdate(owner, resource, claims.claimed, nowMs)
  replace: |-
    statusUpdate(owner, resource, pods.filter(isActive), nowMs)
- step: "4.3"
  name: crowding-before-cost
  mistake: Looks at the number of pods on the node before the deletion cost.
  file: replicaset/ranking.ts
  find: |2
        deletionCost(pod),
        -(onNode.get(pod.spec?.nodeName ?? '') ?? 0),
  replace: |2
        -(onNode.get(pod.spec?.nodeName ?? '') ?? 0),
        deletionCost(pod),
- step: "4.3"
  name: ready-time-before-crowding
  mistake: Looks at the time since the pod became ready before the number of pods on the node.
  file: replicaset/ranking.ts
  find: |2
        -(onNode.get(pod.spec?.nodeName ?? '') ?? 0),
        -(readySinceMs(pod) ?? 0),
  replace: |2
        -(readySinceMs(pod) ?? 0),
        -(onNode.get(pod.spec?.nodeName ?? '') ?? 0),
- step: "4.3"
  name: sorts-the-list-of-the-caller
  mistake: Sorts the list that it was given instead of a copy.
  file: replicaset/ranking.ts
  find: |-
    const ranked = pods.map((pod) => ({ pod, ranks: ranks(pod) }))
  replace: |-
    ;(pods as Stored<Pod>[]).sort((one, other) => firstDifference(ranks(one), ranks(other)))
      const ranked = pods.map((pod) => ({ pod, ranks: ranks(pod) }))
- step: "4.4"
  name: changes-the-shared-replicaset
  mistake: Writes the annotations into the object of the informer's cache. Then nothing differs any more, and the update is never sent.
  file: deployment/revisions.ts
  find: |-
    const annotations = { ...newReplicaSet?.metadata.annotations, ...Object.fromEntries(inherited) }
  replace: |-
    const annotations = Object.assign(newReplicaSet?.metadata.annotations ?? {}, Object.fromEntries(inherited))
- step: "4.4"
  name: old-annotations-win
  mistake: An annotation that has changed on the Deployment never reaches the ReplicaSet.
  file: deployment/revisions.ts
  find: "{ ...newReplicaSet?.metadata.annotations, ...Object.fromEntries(inherited) }"
  replace: "{ ...Object.fromEntries(inherited), ...newReplicaSet?.metadata.annotations }"
- step: "4.4"
  name: compares-json-texts
  mistake: Two templates with their fields in another order count as different.
  file: deployment/rollout.ts
  find: |-
    isDeepStrictEqual(withoutHash(spec?.template), wanted)
  replace: |-
    JSON.stringify(withoutHash(spec?.template)) === JSON.stringify(wanted)
- step: "4.4"
  name: waits-for-new-pods
  mistake: Recreate also waits until the pods of the new ReplicaSet have stopped.
  file: deployment/recreate.ts
  find: |-
    pods.filter((pod) => controllerOf(pod)?.uid !== newReplicaSet?.metadata.uid)
  replace: |-
    pods.filter((pod) => controllerOf(pod)?.uid !== undefined)
- step: "4.5"
  name: trusts-the-status-of-the-new-replicaset
  mistake: Counts the missing new pods from the status, which does not know them yet, so too many old pods are stopped.
  file: deployment/rolling-update.ts
  find: |-
    replicasOf(newReplicaSet) - newAvailable
  replace: |-
    (newReplicaSet.status?.replicas ?? 0) - newAvailable
- step: "4.5"
  name: deletes-a-replicaset-that-wants-pods
  mistake: Deletes an old ReplicaSet that wants pods but has none yet.
  file: deployment/history.ts
  find: |2
            replicasOf(old) === 0 &&
  replace: ""
- step: "4.5"
  name: progress-ends-forever
  mistake: After the first rollout has ended, the condition never changes again.
  file: deployment/status.ts
  find: |-
    settled && replicas === updatedReplicas
  replace: |-
    settled
- step: "4.5"
  name: ignores-the-former-total
  mistake: Calculates the shares from the present sizes and not from the annotation max-replicas.
  file: deployment/proportions.ts
  find: |-
    Number(replicaSet.metadata.annotations?.[MAX_REPLICAS]) || deployment.status?.replicas || size
  replace: |-
    totalReplicas(active)
- step: "4.6"
  name: removes-users-noexecute-taints
  mistake: Treats every NoExecute taint as its own, and removes those of users.
  file: nodes/taints.ts
  find: |-
    (taint) => !isOurs(taint) ||
  replace: |-
    (taint) => (taint.effect !== 'NoExecute' && !isOurs(taint)) ||
- step: "4.7"
  name: looks-only-in-the-first-container
  mistake: Searches a named port only in the first container of the pod.
  file: endpoints/pod-endpoint.ts
  find: "[...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])]"
  replace: |-
    (pod.spec?.containers ?? []).slice(0, 1)
- step: "4.7"
  name: headless-without-ports
  mistake: A headless Service without ports gets no addresses.
  file: endpoints/subsets.ts
  find: |-
    ports.length === 0 && (service.spec?.ports ?? []).length > 0
  replace: |-
    ports.length === 0
- step: "4.9"
  name: compares-only-the-number-of-addresses
  mistake: The address of a node that was replaced stays in the status.
  file: cloud/load-balancer.ts
  find: |-
    isDeepStrictEqual(before, after)
  replace: |-
    before.length === after.length
- step: "4.11"
  name: counts-listed-pods-again
  mistake: Adds every finished pod with the finalizer to the list, although it is there already.
  file: workloads/job.ts
  find: |-
    holds(pod) && !known.has(pod.metadata.uid)
  replace: |-
    holds(pod) && known !== undefined
- step: "4.11"
  name: forgets-pods-that-are-gone
  mistake: Counts a listed pod only while it can still be seen.
  file: workloads/job.ts
  find: |-
    number: before + uids.length - waiting.length
  replace: |-
    number: before + uids.filter((uid) => pods.some((pod) => pod.metadata.uid === uid && !isTracked(pod))).length
- step: "4.11"
  name: counts-pods-without-finalizer-again
  demo: true
  hint: countFinished
  mistake: Counts all finished pods, including those that it has already counted.
  file: workloads/job.ts
  find: |-
    new Map(pods.filter(isTracked).map(
  replace: |-
    new Map(pods.map(
- step: "4.11"
  name: starts-more-pods-than-completions-are-left
  mistake: Always runs as many pods as parallelism allows.
  file: workloads/job.ts
  find: |-
    Math.min(parallelism, completions - succeeded)
  replace: |-
    succeeded < completions ? parallelism : 0
- step: "4.11"
  name: refills-the-queue
  mistake: Without completions, replaces pods that have ended although the work is done.
  file: workloads/job.ts
  find: |-
    return succeeded > 0 ? active : parallelism
  replace: |-
    return active > parallelism ? active : parallelism
- step: "4.11"
  name: runs-suspended-jobs
  mistake: Ignores suspend.
  file: workloads/job.ts
  find: |-
    if (suspend) return 0
  replace: |-
    if (suspend && parallelism === 0) return 0
- step: "4.11"
  name: one-retry-too-few
  mistake: Fails the Job when as many pods have failed as retries are allowed.
  file: workloads/job.ts
  find: |-
    counts.failed > backoffLimit
  replace: |-
    counts.failed >= backoffLimit
- step: "4.11"
  name: deadline-from-creation
  mistake: Measures the deadline from the creation of the Job.
  file: workloads/job.ts
  find: |-
    const startTime = job.status?.startTime
  replace: |-
    const startTime = job.metadata?.creationTimestamp
- step: "4.11"
  name: deadline-of-suspended-jobs
  mistake: Lets the time of a suspended Job run.
  file: workloads/job.ts
  find: |-
    !suspend && startTime
  replace: |-
    startTime
- step: "4.11"
  name: complete-with-active-pods
  mistake: Ends a Job while some of its pods still work.
  file: workloads/job.ts
  find: |-
    counts.active === 0 && counts.succeeded
  replace: |-
    counts.succeeded
- step: "4.11"
  name: finalizer-before-status
  mistake: Lets pods disappear before their success is written down.
  file: given/job/reconcile.ts
  find: |-
    ...updateJobStatus(job, progress, nowMs),
          ...together(counted.map(releasePod)),
  replace: |-
    ...together(counted.map(releasePod)),
          ...updateJobStatus(job, progress, nowMs),
- step: "4.12"
  name: same-minute-twice
  mistake: Answers the same minute again.
  file: workloads/cron-job.ts
  find: |-
    (Math.floor(afterMs / MINUTE_MS) + 1) * MINUTE_MS
  replace: |-
    Math.ceil(afterMs / MINUTE_MS) * MINUTE_MS
- step: "4.12"
  name: both-days-must-fit
  mistake: Wants the day of the month and the day of the week to fit, where one is enough.
  file: workloads/cron-job.ts
  find: |-
    isOneEnough ? days.some(Boolean) : days.every(Boolean)
  replace: |-
    days.every(Boolean)
- step: "4.12"
  name: any-day-will-do
  mistake: Takes a star for a day that fits, so the other field has no effect.
  file: workloads/cron-job.ts
  find: |-
    isOneEnough ? days.some(Boolean) : days.every(Boolean)
  replace: |-
    days.some(Boolean)
- step: "4.12"
  name: sunday-is-seven
  mistake: Calls Sunday 7, as some calendars do.
  file: workloads/cron-job.ts
  find: |-
    fields.daysOfWeek.has(dayOfWeek)
  replace: |-
    fields.daysOfWeek.has(dayOfWeek || 7)
- step: "4.12"
  name: ignores-the-time-zone
  mistake: Takes the fields for UTC.
  file: workloads/cron-job.ts
  find: |-
    const { timeZone } = fields
  replace: |-
    const timeZone = 'UTC'
- step: "4.12"
  name: first-missed-time
  hint: latestDue
  mistake: Returns the first of the missed times, so that all of them are started one after the other.
  file: workloads/cron-job.ts
  find: |-
    ms = nextTime(fields, ms)) latest = ms
  replace: |-
    ms = nextTime(fields, ms)) latest ??= ms
- step: "4.12"
  name: not-yet-at-the-very-moment
  mistake: Finds a time due only after it has passed.
  file: workloads/cron-job.ts
  find: |-
    ms !== undefined && ms <= nowMs
  replace: |-
    ms !== undefined && ms < nowMs
- step: "4.12"
  name: ignores-the-deadline
  mistake: Starts a Job however late it is.
  file: workloads/cron-job.ts
  find: |-
    deadlineSeconds === undefined ? sinceMs
  replace: |-
    sinceMs ? sinceMs
- step: "4.12"
  name: walks-through-all-missed-times
  mistake: Looks at every missed time since the last run.
  file: workloads/cron-job.ts
  find: |-
    const fromMs = Math.max(earliestMs, nowMs - spanMs)
  replace: |-
    const fromMs = Math.max(earliestMs, nowMs - spanMs * 1e9)
- step: "4.12"
  name: forbid-and-replace-mixed-up
  mistake: Waits for the active Job when the policy is Replace, and not when it is Forbid.
  file: workloads/cron-job.ts
  find: |-
    concurrencyPolicy === 'Forbid' &&
  replace: |-
    concurrencyPolicy === 'Replace' &&
- step: "4.12"
  name: forbid-without-active-jobs
  mistake: With the policy Forbid, never starts a Job.
  file: workloads/cron-job.ts
  find: |-
    concurrencyPolicy === 'Forbid' && activeJobs.length > 0
  replace: |-
    concurrencyPolicy === 'Forbid'
- step: "4.12"
  name: named-after-now
  mistake: Names the Job after the present time, so two looks create two Jobs.
  file: workloads/cron-job.ts
  find: |-
    ${dueMs / MINUTE_MS}
  replace: |-
    ${Math.floor(Date.now() / MINUTE_MS)}
- step: "4.12"
  name: replaces-while-suspended
  mistake: Starts Jobs of a suspended CronJob.
  file: workloads/cron-job.ts
  find: |-
    suspend || dueMs === undefined
  replace: |-
    dueMs === undefined
- step: "4.13"
  name: no-schedule-removes-running-pods
  demo: true
  hint: fitsNode
  mistake: Removes a running pod because of any taint, instead of only NoExecute taints.
  file: workloads/daemon-set.ts
  find: |-
    repelling.every(({ effect }) => effect !== 'NoExecute')
  replace: |-
    repelling.length === 0
- step: "4.13"
  name: advice-is-a-rule
  mistake: Keeps pods away from nodes with a PreferNoSchedule taint.
  file: workloads/daemon-set.ts
  find: |-
    mayStay && repelling.every(({ effect }) => effect !== 'NoSchedule')
  replace: |-
    repelling.length === 0
- step: "4.13"
  name: only-the-templates-tolerations
  mistake: Skips cordoned nodes, because the template does not tolerate their taint.
  file: workloads/daemon-set.ts
  find: |-
    const tolerations = daemonTolerations(daemonSet)
  replace: |-
    const tolerations = daemonTolerations(daemonSet) && (daemonSet.spec?.template.spec?.tolerations ?? [])
- step: "4.13"
  name: ignores-the-node-selector
  mistake: Runs a pod on every node.
  file: workloads/daemon-set.ts
  find: |-
    if (!matchesNode(
  replace: |-
    if (!node.metadata.name && !matchesNode(
- step: "4.13"
  name: pending-pods-do-not-count
  mistake: Looks only at the node to which a pod is bound, so a pending pod gets a twin.
  file: workloads/daemon-set.ts
  find: |-
    pods.filter((pod) => nodeOfPod(pod) === name)
  replace: |-
    pods.filter((pod) => pod.spec?.nodeName === name)
- step: "4.13"
  name: failed-pods-stay
  mistake: Leaves pods that have ended, so the node stays without a working one.
  file: workloads/daemon-set.ts
  find: |-
    (isFinished(pod) || living.includes(pod))
  replace: |-
    living.includes(pod)
- step: "4.13"
  name: successor-beside-the-old-pod
  mistake: Creates the next pod while the old one is still being stopped.
  file: workloads/daemon-set.ts
  find: |-
    mayStart && here.length === 0
  replace: |-
    mayStart && here.every(({ metadata }) => metadata.deletionTimestamp)
- step: "4.13"
  name: keeps-the-youngest
  mistake: Of several pods, keeps the youngest.
  file: workloads/daemon-set.ts
  find: |-
    createdMs(one) - createdMs(other)
  replace: |-
    createdMs(other) - createdMs(one)
- step: "4.13"
  name: waits-for-nodes-that-are-gone
  mistake: Forgets pods whose node was deleted before they were bound.
  file: workloads/daemon-set.ts
  find: |-
    !pod.spec?.nodeName && !names.has(nodeOfPod(pod))
  replace: |-
    !pod.spec && !names.has(nodeOfPod(pod))
- step: "4.13"
  name: deletes-twice
  mistake: Deletes pods that are being deleted already, again and again.
  file: workloads/daemon-set.ts
  find: |-
    unwanted.filter(({ metadata }) => !metadata.deletionTimestamp)
  replace: |-
    unwanted
- step: "4.14"
  name: takes-pods-of-other-sets
  mistake: Takes the number after the last hyphen, so web-api-0 counts as a pod of web.
  file: workloads/stateful-set.ts
  find: |-
    const rest = podName.slice(prefix.length)
  replace: |-
    const rest = podName.slice(podName.lastIndexOf('-') + 1)
- step: "4.14"
  name: next-before-the-previous-is-ready
  demo: true
  hint: orderedStep
  mistake: Does not wait until a pod is available.
  file: workloads/stateful-set.ts
  find: |-
    if (!member.isAvailable) return { create: [], delete: [] }
  replace: |-
    if (!member.pod) return { create: [], delete: [] }
- step: "4.14"
  name: ten-before-two
  mistake: Sorts ordinals as text.
  file: workloads/stateful-set.ts
  find: |-
    .sort((one, other) => other.ordinal - one.ordinal)
  replace: |-
    .sort((one, other) => (String(one.ordinal) < String(other.ordinal) ? 1 : -1))
- step: "4.14"
  name: deletes-a-leaving-pod-again
  mistake: Does not notice that a pod is being deleted already.
  file: workloads/stateful-set.ts
  find: |-
    if (isLeaving(member)) return { create: [], delete: [] }
  replace: |-
    if (isLeaving(member) && !isFinished(member.pod)) return { create: [], delete: [] }
- step: "4.14"
  name: uses-a-name-again
  hint: orderedStep
  mistake: Creates the successor while the old pod is still stopping.
  file: workloads/stateful-set.ts
  find: |-
    if (isLeaving(member)) return { create: [], delete: [] }
  replace: |-
    if (isLeaving(member)) return { create: [ordinal], delete: [] }
- step: "4.14"
  name: lowest-removed-first
  mistake: Removes the surplus pod with the lowest ordinal.
  file: workloads/stateful-set.ts
  find: |-
    const [highest] = surplus
  replace: |-
    const highest = surplus.at(-1)
- step: "4.14"
  name: removes-all-surplus-pods-at-once
  mistake: Deletes the next surplus pod while the one before it is still stopping.
  file: workloads/stateful-set.ts
  find: |-
    highest && !surplus.some(isLeaving) ? [highest.pod] : []
  replace: |-
    surplus.filter((one) => !isLeaving(one)).slice(0, 1).map(({ pod }) => pod)
- step: "4.14"
  name: parallel-waits
  mistake: Ignores the pod management policy.
  file: workloads/stateful-set.ts
  find: |-
    podManagementPolicy === 'Parallel'
  replace: |-
    podManagementPolicy === 'parallel'
- step: "4.14"
  name: always-starts-at-zero
  mistake: Ignores ordinals.start.
  file: workloads/stateful-set.ts
  find: |-
    const start = ordinals?.start ?? 0
  replace: |-
    const start = ordinals ? 0 : 0
- step: "4.14"
  name: one-claim-for-all
  mistake: Names the claim after the template and the StatefulSet only, so all pods share one volume.
  file: workloads/stateful-set.ts
  find: |-
    ${set.metadata.name}-${ordinal}`,
          ...(set
  replace: |-
    ${set.metadata.name}`,
          ...(set
- step: "4.15"
  name: lowest-first
  demo: true
  mistake: Updates the pod with the lowest ordinal first.
  file: workloads/updates.ts
  find: |-
    other.ordinal - one.ordinal
  replace: |-
    one.ordinal - other.ordinal
- step: "4.15"
  name: partition-off-by-one
  mistake: Does not update the pod at the partition itself.
  file: workloads/updates.ts
  find: |-
    ordinal >= first
  replace: |-
    ordinal > first
- step: "4.15"
  name: partition-without-start
  mistake: Counts the partition from 0, although the ordinals begin later.
  file: workloads/updates.ts
  find: |-
    (ordinals?.start ?? 0) + (updateStrategy
  replace: |-
    (ordinals ? 0 : 0) + (updateStrategy
- step: "4.15"
  name: ignores-on-delete
  mistake: Replaces pods although the user wants to do it.
  file: workloads/updates.ts
  find: |-
    updateStrategy?.type === 'OnDelete'
  replace: |-
    updateStrategy?.type === 'Never'
- step: "4.15"
  name: does-not-wait-for-the-successor
  mistake: Replaces the next pod before the successor of the last one is available.
  file: workloads/updates.ts
  find: |-
    member.isAvailable && !member.pod
  replace: |-
    !member.pod
- step: "4.15"
  name: broken-pods-wait-in-line
  hint: daemonPodsToReplace
  mistake: Treats broken old pods like healthy ones, so an update gets stuck behind a bad version.
  file: workloads/updates.ts
  find: |-
    return [...broken, ...healthy.slice(0, Math.max(0, maxUnavailable - missing))]
  replace: |-
    return [...healthy, ...broken].slice(0, Math.max(0, maxUnavailable - missing))
- step: "4.15"
  name: leaving-pods-are-not-missing
  mistake: Forgets that a pod which is being deleted is missing, too.
  file: workloads/updates.ts
  find: "isLeaving(one) || !one.isAvailable"
  replace: "!one.isAvailable"
- step: "4.15"
  name: new-pods-count-as-available
  mistake: Deletes the next old pod before the new one works.
  file: workloads/updates.ts
  find: "isLeaving(one) || !one.isAvailable"
  replace: "isLeaving(one) || (!one.isUpdated && !one.isAvailable)"
- step: "4.16"
  name: rounds-down
  mistake: Rounds to the nearest number, so the pods stay too busy.
  file: workloads/autoscaler.ts
  find: "Math.ceil(ratio * current)"
  replace: "Math.round(ratio * current)"
- step: "4.16"
  name: no-tolerance
  mistake: Reacts to every small difference.
  file: workloads/autoscaler.ts
  find: "<= TOLERANCE"
  replace: "<= 0 * TOLERANCE"
- step: "4.16"
  name: unknown-pods-are-idle
  hint: proposedReplicas
  mistake: Treats missing metrics as 0 when scaling down, so pods that have just started are removed again.
  file: workloads/autoscaler.ts
  find: "first < 1 ? Math.max(100, targetPercent) / 100 : 0"
  replace: "0"
- step: "4.16"
  name: turns-into-the-opposite
  mistake: Grows although the measured pods are idle, because of pods that nobody measured.
  file: workloads/autoscaler.ts
  find: "isCalm(ratio) || ratio < 1 !== first < 1"
  replace: "isCalm(ratio)"
- step: "4.16"
  name: window-for-growth
  mistake: Waits before it grows, too.
  file: workloads/autoscaler.ts
  find: |-
    if (proposed >= current) return proposed
  replace: |-
    if (proposed > current && history.length > 0) return current
- step: "4.16"
  name: grows-because-of-the-past
  mistake: Creates pods for a load that is over.
  file: workloads/autoscaler.ts
  find: |-
    Math.min(current, Math.max(proposed, ...recent))
  replace: |-
    Math.max(proposed, ...recent)
- step: "4.16"
  name: remembers-for-ever
  mistake: Never forgets an old proposal.
  file: workloads/autoscaler.ts
  find: |-
    atMs > nowMs - windowMs
  replace: |-
    atMs > nowMs - windowMs - 1e9
- step: "4.16"
  name: policies-before-the-minimum
  mistake: Lets the policies keep the number below minReplicas.
  file: workloads/autoscaler.ts
  find: |-
    Math.min(max, Math.max(min, Math.min(up, Math.max(down, wanted))))
  replace: |-
    Math.min(up, Math.max(down, Math.min(max, Math.max(min, wanted))))
- step: "4.17"
  name: data-for-the-next-claim
  demo: true
  hint: isReservedFor
  mistake: Recognizes a claim by its name only, so a new claim gets the data of the old one.
  file: volumes/binding.ts
  find: |-
    return !reference?.uid || reference.uid === metadata.uid
  replace: |-
    return true
- step: "4.17"
  name: sizes-as-text
  mistake: Compares sizes as text, so 900Mi is more than 1Gi.
  file: volumes/binding.ts
  find: |-
    large = volumes.filter((volume) => sizeOf(volume) >= wanted &&
  replace: |-
    large = volumes.filter((volume) => String(volume.spec?.capacity?.storage) >= String(claim.spec?.resources?.requests?.storage) &&
- step: "4.17"
  name: first-fit
  mistake: Takes the first volume that is large enough.
  file: volumes/binding.ts
  find: |-
    free.sort((one, other) => sizeOf(one) - sizeOf(other))[0]
  replace: |-
    free[0]
- step: "4.17"
  name: smallest-before-reserved
  mistake: Forgets the volume that was reserved before the crash, and reserves a second one.
  file: volumes/binding.ts
  find: |-
    if (reserved) return reserved
  replace: |-
    if (reserved && !volumes.some(({ spec }) => !spec?.claimRef)) return reserved
- step: "4.17"
  name: released-volume-again
  mistake: Binds a volume again that still has the data of another claim.
  file: volumes/binding.ts
  find: |-
    !volume.spec?.claimRef &&
          volume.status?.phase === 'Available' &&
  replace: |-
    volume.status?.phase !== 'Pending' && volume.status?.phase !== 'Bound' &&
- step: "4.17"
  name: any-phase
  mistake: Takes a volume that is not Available yet.
  file: volumes/binding.ts
  find: |-
    volume.status?.phase === 'Available' &&
  replace: ""
- step: "4.17"
  name: missing-class-differs
  mistake: An empty storage class and a missing one are not the same.
  file: volumes/binding.ts
  find: |-
    (volume.spec?.storageClassName ?? '') === (claim.spec?.storageClassName ?? '')
  replace: |-
    volume.spec?.storageClassName === claim.spec?.storageClassName
- step: "4.17"
  name: reference-without-uid
  mistake: Leaves the claimRef of an administrator as it is, without a uid.
  file: volumes/binding.ts
  find: |-
    if (!reference?.uid) return
  replace: |-
    if (!reference) return
- step: "4.17"
  name: another-volume-for-a-bound-claim
  mistake: Gives a claim an empty volume when its own is gone.
  file: volumes/binding.ts
  find: |-
    const volume = volumeName ? volumes.find(({ metadata }) => metadata.name === volumeName) : bestVolume(claim, volumes)
  replace: |-
    const volume = volumes.find(({ metadata }) => metadata.name === volumeName) ?? bestVolume(claim, volumes)
- step: "4.17"
  name: deletes-by-default
  mistake: Deletes the data unless the policy says Retain.
  file: volumes/binding.ts
  find: |-
    persistentVolumeReclaimPolicy === 'Delete' ? 'Delete' : 'Retain'
  replace: |-
    persistentVolumeReclaimPolicy === 'Retain' ? 'Retain' : 'Delete'
- step: "4.17"
  name: successor-keeps-the-volume
  mistake: Does not notice that the claim with this name is a new one.
  file: volumes/binding.ts
  find: |-
    claimRef.uid === claim?.metadata.uid
  replace: |-
    claim !== undefined
- step: "4.17"
  name: volume-without-a-claim-is-deleted
  mistake: Deletes a volume that was reserved for a claim that does not exist yet.
  file: volumes/binding.ts
  find: |-
    !claimRef?.uid || claimRef.uid
  replace: |-
    !claimRef || claimRef.uid
- step: "4.17"
  name: sorts-the-list-it-was-given
  mistake: Sorts the caller's list of volumes instead of a copy.
  file: volumes/binding.ts
  find: "const large = volumes.filter("
  replace: "const large = (volumes as Volume[]).sort((one, other) => sizeOf(one) - sizeOf(other)).filter("
- step: "4.3"
  name: status-counts-all-claimed-pods
  mistake: The status counts all pods of the owner, also those that have ended or are being deleted.
  file: replicaset/reconcile.ts
  find: "const status = statusUpdate(owner, resource, claims.claimed, nowMs)"
  replace: "const status = statusUpdate(owner, resource, claim(owner, podSelector(owner), pods).claimed, nowMs)"
- step: "4.7"
  name: endpoint-stays-in-two-slices
  mistake: Keeps an endpoint in each slice that has it.
  file: endpoints/pack.ts
  find: "arriving.get(targetRef?.uid) ?? []"
  replace: "endpoints.find((one) => one.targetRef?.uid === targetRef?.uid) ?? []"
- step: "4.11"
  name: listed-failure-also-succeeds
  mistake: Looks only into the list of the same kind, so a pod that was listed as failed is listed as a success, too.
  file: workloads/job.ts
  find: "holds(pod) && !known.has(pod.metadata.uid)"
  replace: "holds(pod) && !uids.includes(pod.metadata.uid)"
- step: "4.11"
  name: parallelism-zero-is-one
  mistake: Takes 0 for a missing value, so a Job cannot be paused.
  file: workloads/job.ts
  find: "  if (suspend) return 0\n"
  replace: "  if (suspend) return 0\n  if (parallelism === 0) return 1\n"
- step: "4.11"
  name: completions-zero-is-none
  mistake: Takes 0 completions for no completions.
  file: workloads/job.ts
  find: "if (completions === undefined) return"
  replace: "if (!completions) return"
- step: "4.11"
  name: exactly-as-many-successes
  mistake: A Job with one success too many never ends.
  file: workloads/job.ts
  find: "counts.succeeded >= completions"
  replace: "counts.succeeded === completions"
- step: "4.11"
  name: success-before-failure
  mistake: A Job with enough successes is complete, although it has failed.
  file: workloads/job.ts
  find: "  if (counts.failed > backoffLimit) return"
  replace: "  if (counts.active === 0 && counts.succeeded >= completions) return 'Complete'\n  if (counts.failed > backoffLimit) return"
- step: "4.12"
  name: skips-to-the-next-day-of-utc
  mistake: Skips to midnight in UTC, which is in the middle of the day elsewhere.
  file: workloads/cron-job.ts
  find: "ms = nextDay(ms, timeZone)"
  replace: "ms = (Math.floor(ms / (24 * HOUR_MS)) + 1) * 24 * HOUR_MS"
- step: "4.12"
  name: each-day-has-24-hours
  mistake: Finds the first midnight, and then adds 24 hours for each day, also when the clocks are changed.
  file: workloads/cron-job.ts
  find: "ms = nextDay(ms, timeZone)"
  replace: "ms = nextDay(ms - MINUTE_MS, timeZone) === ms ? ms + 24 * HOUR_MS : nextDay(ms, timeZone)"
- step: "4.12"
  name: deadline-instead-of-the-last-run
  mistake: With a deadline, forgets which time ran already, and starts its Job again.
  file: workloads/cron-job.ts
  find: "Math.max(sinceMs, nowMs - deadlineSeconds * 1000)"
  replace: "nowMs - deadlineSeconds * 1000"
- step: "4.13"
  name: leaving-pod-is-the-oldest
  mistake: Keeps a pod that is being deleted as the oldest one, and deletes the one that works.
  file: workloads/daemon-set.ts
  find: "here.filter((pod) => !isFinished(pod) && !pod.metadata.deletionTimestamp)"
  replace: "here.filter((pod) => !isFinished(pod))"
- step: "4.14"
  name: last-in-the-list-is-the-highest
  mistake: Turns the list around instead of sorting it, although web-9 is the last one by name.
  file: workloads/stateful-set.ts
  find: ".sort((one, other) => other.ordinal - one.ordinal)"
  replace: ".reverse()"
- step: "4.15"
  name: last-in-the-list-is-the-highest
  mistake: Turns the list around instead of sorting it, although web-9 is the last one by name.
  file: workloads/updates.ts
  find: ".sort((one, other) => other.ordinal - one.ordinal)"
  replace: ".reverse()"
- step: "4.15"
  name: updated-pods-never-leave
  mistake: Waits only for old pods that are being deleted, so two pods are missing if an updated one is deleted, too.
  file: workloads/updates.ts
  find: "!member.pod.metadata.deletionTimestamp"
  replace: "(member.isUpdated || !member.pod.metadata.deletionTimestamp)"
- step: "4.15"
  name: updated-daemons-never-leave
  mistake: Does not count an updated pod that is being deleted as missing.
  file: workloads/updates.ts
  find: "isLeaving(one) || !one.isAvailable"
  replace: "(isLeaving(one) && !one.isUpdated) || !one.isAvailable"
- step: "4.3"
  name: deletes-among-all-pods
  mistake: Chooses the pods to delete among all active pods of the namespace, not among the claimed ones.
  file: replicaset/reconcile.ts
  find: "podsToDelete(claims.claimed,"
  replace: "podsToDelete(pods.filter(isActive),"
- step: "4.3"
  name: deletes-among-matching-pods
  mistake: Chooses the pods to delete by their labels, also those of another controller.
  file: replicaset/reconcile.ts
  find: "podsToDelete(claims.claimed,"
  replace: "podsToDelete(pods.filter((pod) => isActive(pod) && pod.metadata.labels?.app === owner.spec?.template?.metadata?.labels?.app),"
- step: "4.3"
  name: deletes-among-inactive-pods
  mistake: Chooses the pods to delete also among those that have ended or are being deleted.
  file: replicaset/reconcile.ts
  find: "podsToDelete(claims.claimed,"
  replace: "podsToDelete(claim(owner, podSelector(owner), pods).claimed,"
- step: "4.5"
  name: history-limit-of-zero-is-default
  mistake: Takes a revisionHistoryLimit of 0 for a missing one.
  file: deployment/history.ts
  find: "revisionHistoryLimit ?? 10"
  replace: "revisionHistoryLimit || 10"
- step: "4.6"
  name: zero-seconds-is-for-ever
  mistake: "Takes tolerationSeconds: 0 for a toleration without an end."
  file: nodes/eviction.ts
  find: "toleration.tolerationSeconds === undefined"
  replace: "!toleration.tolerationSeconds"
- step: "4.12"
  name: looks-only-at-this-minute
  demo: true
  mistake: Starts a Job only in the minute in which it is due, and so makes up for no missed time.
  file: workloads/cron-job.ts
  find: |2-
      for (let spanMs = HOUR_MS; ; spanMs *= 24) {
        const fromMs = Math.max(earliestMs, nowMs - spanMs)
        let latest: number | undefined
        for (let ms = nextTime(fields, fromMs); ms !== undefined && ms <= nowMs; ms = nextTime(fields, ms)) latest = ms
        if (latest !== undefined || fromMs === earliestMs) return latest
      }
  replace: |2-
      const dueMs = nextTime(fields, Math.max(sinceMs, nowMs - MINUTE_MS))
      return dueMs !== undefined && dueMs <= nowMs ? dueMs : undefined
- step: "4.12"
  name: deadline-of-zero-is-none
  mistake: Takes a deadline of 0 seconds for no deadline.
  file: workloads/cron-job.ts
  find: "deadlineSeconds === undefined ?"
  replace: "!deadlineSeconds ?"
- step: "4.14"
  name: zero-replicas-is-one
  mistake: "Takes replicas: 0 for a missing number."
  file: workloads/stateful-set.ts
  find: "{ length: replicas }"
  replace: "{ length: replicas || 1 }"
- step: "4.16"
  name: idle-is-not-measured
  mistake: Takes a usage of 0 for a pod that was not measured.
  file: workloads/autoscaler.ts
  find: "usage !== undefined)\n  if (measured"
  replace: "usage)\n  if (measured"
- step: "4.16"
  name: idle-counts-as-busy
  mistake: Lets a pod with a usage of 0 count as busy when the number shrinks.
  file: workloads/autoscaler.ts
  find: "({ request, usage = request * share }) => ({ request, usage })"
  replace: "({ request, usage }) => ({ request, usage: usage || request * share })"
- step: "4.11"
  name: job-deadline-of-zero-is-none
  mistake: "Takes activeDeadlineSeconds: 0 for no deadline."
  file: workloads/job.ts
  find: "activeDeadlineSeconds !== undefined"
  replace: "activeDeadlineSeconds"
- step: "4.11"
  name: zero-completions-is-one
  mistake: "Takes completions: 0 for a missing number."
  file: workloads/job.ts
  find: "counts.succeeded >= completions"
  replace: "counts.succeeded >= (completions || 1)"
- step: "4.18"
  name: counts-in-its-cache
  hint: stage 4
  caughtBy: pods are not created twice
  mistake: Pods are counted in a cache that lags, so they are created twice.
  file: small-controllers.ts
  find: "if (own.length !== wanted) {"
  replace: "if (own.length < 0) {"
- step: "4.18"
  name: creates-again-after-lost-answer
  hint: stage 5
  caughtBy: a creation without an answer may or may not have happened
  mistake: A creation without an answer is repeated, although it may have happened.
  file: small-controllers.ts
  find: "count++) await createPod(set)"
  replace: "count++) await createPod(set).catch((error) => { if (error.name !== 'ConnectionError') throw error; count-- })"
- step: "4.18"
  name: collects-by-its-cache
  hint: stage 4
  caughtBy: an owner that is new is not gone
  mistake: An owner that the cache does not have yet is taken for one that is gone.
  file: small-controllers.ts
  find: "if (stored?.metadata.uid !== owner.uid) await"
  replace: "await"
- step: "4.18"
  name: owner-by-name
  mistake: A new ReplicaSet with the name of a deleted one is taken for the owner of its pods.
  file: small-controllers.ts
  find: "if (stored?.metadata.uid !== owner.uid) await"
  replace: "if (!stored) await"
- step: "4.18"
  name: counts-terminating-pods
  demo: true
  mistake: A pod that is being deleted still counts, so its replacement comes late.
  file: small-controllers.ts
  find: "return !hasEnded && !metadata?.deletionTimestamp"
  replace: "return !hasEnded"
- step: "4.18"
  name: slice-in-order-of-cache
  caughtBy: at rest, nothing is written
  mistake: The endpoints are in the order of the cache, so each restart writes all slices again.
  file: small-controllers.ts
  find: ".sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))"
  replace: ""
- step: "4.18"
  name: selects-in-all-namespaces
  caughtBy: a Service gets a slice with its pods
  mistake: A Service selects the pods of other namespaces, too.
  file: small-controllers.ts
  find: "pod.metadata.namespace === namespace && "
  replace: ""
- step: "4.18"
  name: trusts-the-nodes-clock
  hint: stage 3
  caughtBy: a node with a wrong clock is alive
  mistake: The time in a Lease is compared with the controller's clock, so a node with a wrong clock is considered dead.
  file: small-controllers.ts
  find: "if (misses >= MAX_MISSES)"
  replace: "if (clock.now() - Date.parse(renewTime ?? '') > 40_000)"
- step: "4.18"
  name: reads-heartbeats-in-its-cache
  caughtBy: controllers that hear nothing do not blame the nodes
  mistake: Heartbeats are read in a cache, so after an outage of the controller all nodes seem dead.
  file: small-controllers.ts
  find: "const leases = await client.list<Lease>(resources.leases, NODE_LEASES)"
  replace: |
    const own = checkNodes as { cached?: () => Stored<Lease>[] }
        own.cached ??= await loop.cache<Lease>(resources.leases)
        const leases = { items: own.cached() }
- step: "4.18"
  name: deletes-by-force
  mistake: A pod is removed at once, while its containers may still run.
  file: small-controllers.ts
  find: "{ preconditions: { uid, resourceVersion } }"
  replace: "{ gracePeriodSeconds: 0, preconditions: { uid, resourceVersion } }"
- step: "4.18"
  name: one-failure-stops-all
  hint: stage 5
  caughtBy: one ReplicaSet that fails does not stop the others
  mistake: A ReplicaSet that fails ends the pass, so the objects behind it are never synced.
  file: small-controllers.ts
  find: "await Promise.all(objects.map(attempt))"
  replace: "for (const object of objects) await sync(object)"
- step: "4.18"
  name: ignores-changed-ports
  mistake: Only the endpoints are compared, so a changed targetPort never reaches the slice.
  file: small-controllers.ts
  find: "hasFields(slice, wanted)"
  replace: "hasFields(slice, { endpoints: wanted.endpoints })"
- step: "4.18"
  name: collects-for-any-kind
  mistake: An owner of another kind is looked for among the ReplicaSets, so the pods of Jobs are deleted.
  file: small-controllers.ts
  find: "owner?.kind !== ownerKind.kind ||"
  replace: "!owner ||"
- step: "4.18"
  name: needs-a-first-heartbeat
  mistake: A node that dies before its first heartbeat stays Ready.
  file: small-controllers.ts
  find: "last && last.renewTime === renewTime"
  replace: "last && renewTime && last.renewTime === renewTime"
- step: "4.18"
  name: deletes-without-uid
  mistake: A deletion has no precondition, so it can hit a new pod with the same name.
  file: small-controllers.ts
  find: "{ preconditions: { uid, resourceVersion } }"
  replace: "{}"
- step: "4.18"
  name: endpoint-without-address
  mistake: A pod that has no address yet gets an endpoint, so a real API server refuses the slice.
  file: small-controllers.ts
  find: " && pod.status?.podIP"
  replace: ""
- step: "4.18"
  name: evacuates-only-once
  mistake: Pods are deleted only when the node is marked, so a crash in between leaves them on the dead node.
  file: small-controllers.ts
  find: "if (misses >= MAX_MISSES)"
  replace: "if (misses >= MAX_MISSES && isReady(node))"
- step: "4.19"
  name: definition-only-created
  mistake: Creates the definition if it is missing, and never corrects it.
  file: operator.ts
  find: "client.patch(definitions, { name }, MERGE, { spec })"
  replace: "client.get(definitions, { name })"
- step: "4.19"
  name: watches-only-websites
  hint: stage 2
  demo: true
  caughtBy: repairs children that somebody deletes or changes
  mistake: Reconciles when a Website changes, but not when a child does.
  file: operator.ts
  find: "for (const informer of watched) informer.subscribe("
  replace: "watched[0]!.subscribe("
- step: "4.19"
  name: skips-an-observed-generation
  caughtBy: repairs children that somebody deletes or changes
  mistake: Does nothing if the status already names this generation.
  file: operator.ts
  find: "  const children ="
  replace: "  if (website.status?.observedGeneration === website.metadata.generation) return\n  const children ="
- step: "4.19"
  name: takes-over-by-name
  caughtBy: goes on with the others when a Website cannot be built
  mistake: Takes each object with the right name for its child.
  file: operator.ts
  find: "controllerOf(child)?.uid !== uid"
  replace: "false"
- step: "4.19"
  name: status-first
  hint: stage 3
  caughtBy: creates the children, and keeps them as the spec says
  mistake: Reports a generation before it has applied it.
  file: operator.ts
  find: "  const children ="
  replace: "  if (website.status?.observedGeneration !== website.metadata.generation) await reportStatus(context, website, {})\n  const children ="
- step: "4.19"
  name: gives-up-the-record
  caughtBy: waits for a provider that is down, and leaves other finalizers alone
  mistake: Removes the finalizer although the provider has failed.
  file: operator.ts
  find: "await setAddress(context, website, undefined)"
  replace: "await setAddress(context, website, undefined).catch(() => {})"
- step: "4.19"
  name: record-before-finalizer
  hint: stage 4
  caughtBy: leaves nothing behind if the Website is deleted during the crash
  mistake: Adds the finalizer only after it has created the record.
  file: operator.ts
  find: "if (!finalizers.includes(FINALIZER)) website ="
  replace: "const hasRecord = (await context.dns.find(hostOf(website))).length > 0\n  if (hasRecord && !finalizers.includes(FINALIZER)) website ="
- step: "4.19"
  name: status-as-memory
  hint: stage 6
  caughtBy: creates the children, and keeps them as the spec says
  mistake: Believes that a Website without a status has no record yet.
  file: operator.ts
  find: "const records = await dns.find(hostOf(website))"
  replace: "const records = website.status || !address ? await dns.find(hostOf(website)) : []"
- step: "4.19"
  name: finalizers-from-a-stale-copy
  hint: stage 7
  caughtBy: does no harm with a cache that is three seconds old
  mistake: Replaces the list of finalizers without naming the resourceVersion.
  file: operator.ts
  find: "{ metadata: { finalizers, resourceVersion } }"
  replace: "{ metadata: { finalizers } }"
- step: "4.19"
  name: finalizes-only-on-update
  caughtBy: leaves nothing behind if the Website is deleted during the crash
  mistake: Takes an object that is added to the cache for a new one, which needs no cleaning up.
  file: operator.ts
  find: "informer.subscribe(({ object }) => loop.enqueue(objectKey(object)))"
  replace: "informer.subscribe(({ type, object }) => (type === 'added' && object.metadata.deletionTimestamp) || loop.enqueue(objectKey(object)))"
- step: "4.19"
  name: owner-by-name
  mistake: Takes the children of a deleted Website with the same name for its own.
  file: operator.ts
  find: "controllerOf(child)?.uid !== uid"
  replace: "controllerOf(child)?.name !== name"
- step: "4.19"
  name: deletes-one-record
  mistake: Deletes only the first of the records that are too many.
  file: operator.ts
  find: "for (const record of records) if (record !== right) await dns.delete(record.id)"
  replace: "const wrong = records.find((record) => record !== right)\n  if (wrong) await dns.delete(wrong.id)"
- step: "4.19"
  name: compares-only-replicas
  mistake: Compares only the replicas of the Deployment, so a changed image stays.
  file: operator.ts
  find: "if (hasFields(child, fields)) return child"
  replace: "if (hasFields(child, resource === resources.deployments ? { spec: { replicas: website.spec.replicas } } : fields)) return child"
- step: "4.19"
  name: patches-without-comparing
  mistake: Each reconcile patches the children, also if they are right.
  file: operator.ts
  find: "if (hasFields(child, fields)) return child"
  replace: ""
  caughtBy: sends no write for an event
- step: "4.19"
  name: repairs-from-a-stale-copy
  mistake: A repair names no resourceVersion, so it hits a child that a user has taken over.
  file: operator.ts
  find: "{ ...fields, metadata: { resourceVersion } }"
  replace: "fields"
  caughtBy: no longer its own
- step: "4.19"
  name: checks-only-one-owner
  mistake: Only the owner of the ConfigMap is checked, so the Service of a user is overwritten.
  file: operator.ts
  find: "if (controllerOf(child)?.uid !== uid)"
  replace: "if (resource === resources.configMaps && controllerOf(child)?.uid !== uid)"
  caughtBy: the Service of a user
- step: "4.19"
  name: keeps-equal-records
  mistake: Only records with a wrong address are deleted, so two equal ones stay.
  file: operator.ts
  find: "if (record !== right)"
  replace: "if (record.address !== address)"
  caughtBy: a second record with the right address
- step: "4.19"
  name: html-is-optional
  mistake: The schema does not require spec.html.
  caughtBy: defines the kind Website
  file: operator.ts
  find: "required: ['html'],"
  replace: ""
- step: "4.19"
  name: replicas-without-default
  mistake: The schema has no default for spec.replicas.
  caughtBy: defines the kind Website
  file: operator.ts
  find: "default: 1, "
  replace: ""
- step: "4.19"
  name: html-of-any-type
  mistake: The schema accepts a number as spec.html.
  caughtBy: defines the kind Website
  file: operator.ts
  find: "html: { type: 'string',"
  replace: "html: { 'x-kubernetes-preserve-unknown-fields': true,"
- step: "4.19"
  name: same-labels-for-all
  mistake: The pods of all Websites have the same labels, so each Service leads to all of them.
  caughtBy: creates the children
  file: operator.ts
  find: "{ website: name }"
  replace: "{ app: 'website' }"
- step: "4.19"
  name: reports-the-wanted-servers
  mistake: The status has the number of servers that the Website wants, and not the ready ones.
  caughtBy: reports the generation
  file: operator.ts
  find: "deployment.status?.readyReplicas ?? 0"
  replace: "website.spec.replicas"
- step: "4.19"
  name: removes-all-finalizers
  mistake: The finalizers of other controllers are removed, too.
  caughtBy: leaves other finalizers alone
  file: operator.ts
  find: "setFinalizers(context, website, others)"
  replace: "setFinalizers(context, website, [])"
- step: "4.19"
  name: deletes-children-by-name
  mistake: When a Website is deleted, each Service with its name is deleted, also that of a user.
  caughtBy: the Service of a user
  file: operator.ts
  find: "    await setAddress(context, website, undefined)"
  replace: "    await unlessMissing(context.client.delete(resources.services, website.metadata))\n    await setAddress(context, website, undefined)"
- step: "4.19"
  name: ignores-a-failed-deletion
  mistake: A record whose deletion has failed is taken for deleted.
  caughtBy: each call of the provider
  file: operator.ts
  find: "await dns.delete(record.id)"
  replace: "await dns.delete(record.id).catch(() => {})"
- step: "4.19"
  name: repeats-a-creation
  mistake: A creation without an answer is repeated, although the record may exist.
  caughtBy: each call of the provider
  file: operator.ts
  find: "await dns.create(hostOf(website), address)"
  replace: "await dns.create(hostOf(website), address).catch(() => dns.create(hostOf(website), address))"
- step: "4.19"
  name: throws-in-a-timer
  mistake: A Website is checked again from a timer, where nothing catches the error.
  caughtBy: waits for a provider that is down
  file: operator.ts
  find: "    await setAddress(context, website, undefined)"
  replace: "    context.clock.setTimer(100, () => context.dns.find(key))\n    await setAddress(context, website, undefined)"
- step: "4.19"
  name: unlimited-retry-delay
  mistake: The delay doubles after each failure, so the operator waits for minutes after a long outage.
  caughtBy: after a long outage
  file: operator.ts
  find: "loop.enqueueAfter(key, MAX_RETRY_MS)"
  replace: ""
- step: "4.19"
  name: finalizer-after-children
  mistake: The finalizer is added after the children, so a Website that cannot be built leaves a record behind.
  caughtBy: the record of a Website that cannot be built
  file: operator.ts
  prepare:
    - find: "  if (!finalizers.includes(FINALIZER)) website = await setFinalizers(context, website, [...others, FINALIZER])\n"
      replace: ""
  find: "  await setAddress(context, website, service.spec?.clusterIP)"
  replace: "  if (!finalizers.includes(FINALIZER)) website = await setFinalizers(context, website, [...others, FINALIZER])\n  await setAddress(context, website, service.spec?.clusterIP)"
- step: "4.19"
  name: changes-the-cached-website
  mistake: Adds the finalizer to the cached Website, so after a failed write the cache has one that the API server lacks.
  file: operator.ts
  find: "website = await setFinalizers(context, website, [...others, FINALIZER])"
  replace: "website = await setFinalizers(context, website, (website.metadata.finalizers = [...others, FINALIZER]))"
- step: "4.19"
  name: gives-up-on-the-api-server
  mistake: Stops its informers after 100 failed requests, so it never recovers from a long outage.
  caughtBy: long outage of the API server
  file: operator.ts
  find: "const informers = createInformers({ client, clock, log })"
  replace: "let failures = 0\n  const list: typeof client.list = (resource, options) =>\n    client.list<never>(resource, options).catch((error: unknown) => {\n      if (++failures === 100) informers.stop()\n      throw error\n    })\n  const informers = createInformers({ client: { ...client, list }, clock, log })"
- step: "4.20"
  name: counts-pods-that-are-not-ready
  hint: stage 2
  mistake: New pods replace old ones before they are ready.
  file: small-deployments.ts
  find: "wanted - readyOf(current))"
  replace: "wanted - (current.status?.replicas ?? 0))"
- step: "4.20"
  name: rolls-by-its-cache
  hint: stage 3
  caughtBy: a rollback while events are late
  mistake: Ready pods are counted in a cache that lags, so a rollback leaves a gap.
  file: small-deployments.ts
  find: "return list.items.filter("
  replace: "return replicaSets().filter("
- step: "4.20"
  name: each-old-set-keeps-all
  hint: stage 2
  mistake: Each old ReplicaSet keeps all that the current one lacks, so two of them leave no room.
  file: small-deployments.ts
  find: "missing - kept)"
  replace: "missing)"
- step: "4.20"
  name: keeps-broken-pods
  caughtBy: a broken version takes no ready pod away
  mistake: An old ReplicaSet keeps pods that are not ready.
  file: small-deployments.ts
  find: "Math.min(readyOf(set), missing"
  replace: "Math.min(set.spec?.replicas ?? 0, missing"
- step: "4.20"
  name: two-extra-pods
  demo: true
  mistake: An update uses two extra pods.
  file: small-deployments.ts
  find: "const MAX_SURGE = 1"
  replace: "const MAX_SURGE = 2"
- step: "4.20"
  name: deployment-by-name
  mistake: A new Deployment with an old name is taken for the owner of the old ReplicaSets.
  file: small-deployments.ts
  find: "if (stored?.metadata.uid === owner.uid) return"
  replace: "if (stored) return"
- step: "4.20"
  name: all-pods-are-updated
  mistake: The status counts the pods of old templates as updated.
  file: small-deployments.ts
  find: "updatedReplicas: current.status?.replicas ?? 0"
  replace: "updatedReplicas: ready"
- step: "4.20"
  name: status-at-rest
  mistake: The status is written in every pass.
  file: small-deployments.ts
  find: "if (hasFields(deployment.status, status)) return"
  replace: "if (hasFields(deployment.status, { status })) return"
- step: "4.20"
  name: keeps-sets-of-the-last-deployment
  mistake: No ReplicaSet is deleted when no Deployment is left.
  file: small-deployments.ts
  find: "deployments().some("
  replace: "deployments().every("
- step: "4.20"
  name: collects-by-its-cache
  mistake: A ReplicaSet is deleted because the cache does not have its new Deployment yet.
  file: small-deployments.ts
  find: "if (stored?.metadata.uid === owner.uid) return"
  replace: ""
- step: "4.20"
  name: zero-means-one
  mistake: A Deployment that is scaled to 0 keeps a pod.
  file: small-deployments.ts
  find: "deployment.spec?.replicas ?? 1"
  replace: "deployment.spec?.replicas || 1"
- step: "4.20"
  name: trusts-the-status-after-a-scale-down
  mistake: After a rollback, pods that are about to go count as ready.
  caughtBy: before the status has followed
  file: small-deployments.ts
  find: "wanted - readyOf(current)"
  replace: "wanted - (current.status?.readyReplicas ?? 0)"
- step: "4.20"
  name: deletes-a-set-by-its-name
  mistake: The deletion of an old ReplicaSet hits a new one with its name.
  caughtBy: with an old name stays
  file: small-deployments.ts
  find: "{ preconditions: { uid } }"
  replace: "{}"
- step: "4.20"
  name: finds-sets-by-the-owners-name
  mistake: A Deployment counts the ReplicaSets of an earlier one with its name.
  caughtBy: of an earlier Deployment do not count
  file: small-deployments.ts
  find: "controllerOf(set)?.uid === uid)"
  replace: "controllerOf(set)?.name === deployment.metadata.name)"
- step: "4.1"
  name: updates-only-the-first-index
  mistake: Adds an object only to the first index.
  file: informer-store.ts
  find: "const keys = keysByValue.get(value) ?? new Set()"
  replace: "if (name !== Object.keys(this.#indexPaths)[0]) continue\n        const keys = keysByValue.get(value) ?? new Set()"
- step: "4.2"
  name: adds-one-due-key
  mistake: Adds only the earliest key whose time has come.
  file: workqueue.ts
  find: "of ripe)"
  replace: "of ripe.slice(0, 1))"
- step: "4.3"
  name: forgets-the-neighbours
  mistake: Does not pass the pods of other revisions on to the ranking.
  file: replicaset/reconcile.ts
  find: ", world.neighbours)"
  replace: ")"
- step: "4.4"
  name: waits-only-for-running-pods
  mistake: Starts new pods beside an old one that is Pending or Unknown.
  file: deployment/recreate.ts
  find: "!isFinished(pod))"
  replace: "!isFinished(pod) && pod.status?.phase === 'Running')"
- step: "4.5"
  name: negative-slice
  mistake: Deletes history although there are fewer revisions than the limit.
  file: deployment/history.ts
  find: "Math.max(0, kept.length - limit)"
  replace: "kept.length - limit"
- step: "4.5"
  name: counts-on-ready-pods
  mistake: Counts on a new pod as soon as it is ready, and so ignores minReadySeconds.
  file: deployment/rolling-update.ts
  find: "newReplicaSet?.status?.availableReplicas"
  replace: "newReplicaSet?.status?.readyReplicas"
- step: "4.5"
  name: spares-ready-old-pods
  mistake: Stops an available pod in place of one that is only ready.
  file: deployment/rolling-update.ts
  find: "old.status?.availableReplicas"
  replace: "old.status?.readyReplicas"
- step: "4.5"
  name: trusts-the-old-status
  demo: true
  mistake: Counts the available pods in the statuses, which still include the pods that the last step gave up.
  file: deployment/rolling-update.ts
  prepare:
    - find: "replicasOf, totalReplicas }"
      replace: "replicasOf, totalAvailable, totalReplicas }"
  find: "  let budget = totalReplicas(all) - mustStay - newMissing"
  replace: |2-
      const available = totalAvailable(allReplicaSets(rollout))
      const minimum = replicasOf(deployment) - maxUnavailable(deployment)
      let budget = available - minimum // so many old pods may stop
- step: "4.5"
  name: room-from-the-statuses
  mistake: Counts only the pods that exist already when it looks for room.
  file: deployment/rolling-update.ts
  find: "totalReplicas(allReplicaSets(rollout))"
  replace: "allReplicaSets(rollout).reduce((sum, { status }) => sum + (status?.replicas ?? 0), 0)"
- step: "4.5"
  name: budget-from-the-statuses
  mistake: Counts on old pods that the last step has given up.
  file: deployment/rolling-update.ts
  find: "totalReplicas(all)"
  replace: "all.reduce((sum, { status }) => sum + (status?.replicas ?? 0), 0)"
- step: "4.5"
  name: missing-pods-are-not-broken
  mistake: Stops an available pod in place of one that does not exist.
  file: deployment/rolling-update.ts
  find: "replicasOf(old) - ("
  replace: "(old.status?.replicas ?? 0) - ("
- step: "4.5"
  name: shares-from-the-statuses
  mistake: Divides the change by the pods that exist, and not by the sizes.
  file: deployment/proportions.ts
  find: "const size = replicasOf(replicaSet)"
  replace: "const size = replicaSet.status?.replicas ?? 0"
- step: "4.5"
  name: largest-by-status
  mistake: Gives the remainder to the ReplicaSet that has the most pods, and not to the one that asks for the most.
  file: deployment/proportions.ts
  find: "replicasOf(other) - replicasOf(one)"
  replace: "(other.status?.replicas ?? 0) - (one.status?.replicas ?? 0)"
- step: "4.5"
  name: spends-the-budget-again
  mistake: Lets each old ReplicaSet give up as many pods as all of them may give up together.
  file: deployment/rolling-update.ts
  find: "budget -= fewer"
  replace: "budget -= 0"
- step: "4.5"
  name: complete-before-available
  mistake: Reports the end of a rollout whose pods are not available yet.
  file: deployment/status.ts
  find: " && availableReplicas === wanted)"
  replace: ")"
- step: "4.5"
  name: moves-pods-without-a-change
  mistake: Gives a ReplicaSet its share although nothing of the total change is left.
  file: deployment/proportions.ts
  find: "left === 0 ? 0 : "
  replace: ""
- step: "4.5"
  name: size-below-zero
  mistake: Takes the whole remainder from the largest ReplicaSet, even if it has fewer replicas.
  file: deployment/proportions.ts
  find: "Math.max(0, largest[1] + left)"
  replace: "largest[1] + left"
- step: "4.6"
  name: not-ready-never-evicts
  mistake: Adds NoExecute only to unreachable nodes.
  file: nodes/taints.ts
  find: "(key === NOT_READY || key === UNREACHABLE) && isConfirmed"
  replace: "key === UNREACHABLE && isConfirmed"
- step: "4.6"
  name: one-endless-toleration-is-enough
  mistake: Stops looking at taints after one that is tolerated for ever.
  file: nodes/eviction.ts
  find: "undefined) continue"
  replace: "undefined) break"
- step: "4.7"
  name: fills-the-first-slice
  mistake: Puts a new endpoint into the first slice with room, not into the fullest.
  file: endpoints/pack.ts
  find: "withRoom.sort((one, other) => other.endpoints.length - one.endpoints.length)"
  replace: "withRoom"
- step: "4.8"
  name: only-removes-the-finalizer
  demo: true
  mistake: Lets the owner go while its dependents still name it.
  file: garbage/collect.ts
  find: "  return [...dependents.map((dependent) => forgetOwners(dependent, [item.metadata.uid])), removeFinalizer(item, ORPHAN)]"
  replace: |2-
      // The dependents must stay, so leave them alone, and let the owner go.
      return [removeFinalizer(item, ORPHAN)]
- step: "4.8"
  name: asks-only-the-first-dependent
  mistake: Lets an owner go if its first dependent does not block it.
  file: garbage/collect.ts
  find: "dependents.some(blocks)"
  replace: "dependents.slice(0, 1).some(blocks)"
- step: "4.8"
  name: overrides-the-finalizer-orphan
  mistake: Deletes an object with the finalizer orphan in the Background, so its protected dependents are deleted, too.
  file: garbage/collect.ts
  find: "deletion(item, 'Orphan')"
  replace: "deletion(item, 'Background')"
- step: "4.8"
  name: overrides-the-finalizer-foreground
  mistake: Deletes an object with the finalizer foregroundDeletion in the Background.
  file: garbage/collect.ts
  find: "finalizers.includes(FOREGROUND) ? 'Foreground' : 'Background'"
  replace: "'Background'"
- step: "4.9"
  name: writes-without-the-subresource
  mistake: Updates the Service itself, which ignores the status.
  file: cloud/load-balancer.ts
  find: "    subresource: 'status',\n    object:"
  replace: "    object:"
- step: "4.13"
  name: creates-on-every-node
  mistake: Creates a pod also where none may start.
  file: workloads/daemon-set.ts
  find: "mayStart && here.length === 0"
  replace: "(mayStart || !mayStart) && here.length === 0"
- step: "4.13"
  name: keeps-a-waiting-pod
  mistake: Deletes a running pod in favour of an older one that is not bound yet.
  file: workloads/daemon-set.ts
  find: "oldestFirst.find((pod) => pod.spec?.nodeName) ?? oldestFirst[0]"
  replace: "oldestFirst[0]"
- step: "4.14"
  name: any-prefix-of-that-length
  mistake: Cuts off the name of the StatefulSet without comparing it.
  file: workloads/stateful-set.ts
  find: "podName.startsWith(prefix) && /"
  replace: "/"
- step: "4.15"
  name: deletes-leaving-daemons-again
  mistake: Deletes an old pod that is being deleted already.
  file: workloads/updates.ts
  find: "!one.isUpdated && !isLeaving(one)"
  replace: "!one.isUpdated"
- step: "4.15"
  name: broken-old-pods-cost-nothing
  mistake: Does not count broken old pods against maxUnavailable, so each bad update takes one more working pod.
  file: workloads/updates.ts
  find: "isLeaving(one) || !one.isAvailable"
  replace: "isLeaving(one) || (one.isUpdated && !one.isAvailable)"
- step: "4.17"
  name: reserved-for-the-whole-namespace
  mistake: Takes a volume that is reserved for another claim of the namespace.
  file: volumes/binding.ts
  find: " || reference?.name !== metadata.name"
  replace: ""
- step: "4.3"
  name: never-releases
  mistake: Keeps a pod whose label was changed, so it is deleted with the ReplicaSet.
  file: claims.ts
  find: "else if (!ownerLeaves) release.push(candidate)"
  replace: "else if (!ownerLeaves) continue"
- step: "4.20"
  name: ready-pods-of-one-set
  mistake: The status counts only the ready pods of the first ReplicaSet.
  caughtBy: an update is stuck
  file: small-deployments.ts
  find: "const ready = own.reduce("
  replace: "const ready = own.slice(0, 1).reduce("
- step: "4.20"
  name: deletes-old-sets
  mistake: An old ReplicaSet is deleted when it has no pods left.
  caughtBy: a new template gets a new ReplicaSet
  file: small-deployments.ts
  find: "await scale(set, keep)"
  replace: "await (keep > 0 ? scale(set, keep) : client.delete(resources.replicaSets, set.metadata))"
- step: "4.20"
  name: changes-the-template
  mistake: The new template is written into the ReplicaSet that exists.
  caughtBy: a new template gets a new ReplicaSet
  file: small-deployments.ts
  find: "await client.create(resources.replicaSets, replicaSetFor(deployment))"
  replace: "const set = replicaSetFor(deployment)\n      await (own[0] ? client.update(resources.replicaSets, { ...own[0], spec: set.spec }) : client.create(resources.replicaSets, set))"
- step: "4.20"
  name: set-without-selector
  mistake: A new ReplicaSet has no selector, so the API server of a cluster refuses it.
  caughtBy: a Deployment gets a ReplicaSet
  file: small-deployments.ts
  find: "await client.create(resources.replicaSets, replicaSetFor(deployment))"
  replace: "const { metadata, spec } = replicaSetFor(deployment)\n      await client.create(resources.replicaSets, { metadata, spec: { ...spec, selector: undefined } })"
- step: "4.20"
  name: set-with-part-of-the-template
  mistake: A new ReplicaSet gets only the names and images of the containers.
  caughtBy: more than its image
  file: small-deployments.ts
  find: "await client.create(resources.replicaSets, replicaSetFor(deployment))"
  replace: "const set = structuredClone(replicaSetFor(deployment))\n      for (const container of set.spec!.template!.spec!.containers) delete container.env\n      await client.create(resources.replicaSets, set)"
- step: "4.20"
  name: compares-only-the-image
  mistake: A template with the same image is taken for the same template.
  caughtBy: more than its image
  file: small-deployments.ts
  find: "isCurrent(set, deployment))"
  replace: "set.spec?.template?.spec?.containers[0]?.image === deployment.spec?.template.spec?.containers[0]?.image)"
- step: "4.20"
  name: expects-a-count-of-zero
  mistake: A status is expected to have readyReplicas, but the API server leaves out a count of 0.
  caughtBy: an update leaves no gap
  file: small-deployments.ts
  find: "wanted - readyOf(current))"
  replace: "wanted - (current.status ? Math.min(current.status.readyReplicas!, current.spec!.replicas!) : 0))"
- step: "4.20"
  name: collects-for-any-kind
  mistake: A ReplicaSet with an owner of another kind is deleted.
  caughtBy: of the last Deployment go
  file: small-deployments.ts
  find: "owner?.kind !== 'Deployment'"
  replace: "!owner"
- step: "4.20"
  name: failed-read-means-gone
  mistake: A Deployment that cannot be read is taken for one that is gone.
  caughtBy: a read that fails
  file: small-deployments.ts
  find: "await unlessMissing(client.get(resources.deployments, address))"
  replace: "await client.get(resources.deployments, address).catch(() => undefined)"
- step: "4.20"
  name: one-failure-stops-all
  mistake: A Deployment that fails ends the pass.
  caughtBy: does not stop the others
  file: small-deployments.ts
  find: "await loop.attempt(objectKey(deployment), () => syncDeployment(deployment))"
  replace: "await syncDeployment(deployment)"
- step: "4.20"
  name: grows-after-a-failed-scale-down
  mistake: The current ReplicaSet grows although an old one could not be scaled down.
  caughtBy: scale-down that fails
  file: small-deployments.ts
  find: "await scale(set, keep)"
  replace: "await scale(set, keep).catch(() => {})"
- step: "4.20"
  name: all-pods-are-available
  mistake: The status counts pods that are not ready as available.
  caughtBy: an update is stuck
  file: small-deployments.ts
  find: "availableReplicas: ready,"
  replace: "availableReplicas: own.reduce((sum, set) => sum + (set.status?.replicas ?? 0), 0),"
- step: "4.20"
  name: status-has-the-wanted-pods
  mistake: The status counts the pods that the ReplicaSets want, and not those that they have.
  caughtBy: the status leaves out pods that are only wanted
  file: small-deployments.ts
  find: "updatedReplicas: current.status?.replicas ?? 0"
  replace: "updatedReplicas: current.spec?.replicas ?? 0"
- step: "4.20"
  name: scales-at-rest
  mistake: Each pass writes the ReplicaSets, also if they are right.
  caughtBy: an update is stuck
  file: small-deployments.ts
  find: "if (set.spec?.replicas === replicas) return"
  replace: ""
- step: "4.20"
  name: touches-pods
  mistake: The controller deletes the pods of an old ReplicaSet itself.
  caughtBy: never touches a pod
  file: small-deployments.ts
  find: "await scale(set, keep)"
  replace: "await scale(set, keep)\n      const { items } = await client.list(resources.pods)\n      for (const pod of items) if (keep === 0 && controllerOf(pod)?.uid === set.metadata.uid) await client.delete(resources.pods, pod.metadata)"
- step: "4.20"
  name: ignores-the-signal
  mistake: The controller still rolls out templates after its signal has aborted.
  caughtBy: when its signal aborts
  file: small-deployments.ts
  find: "const { client } = context"
  replace: "context = { ...context, signal: new AbortController().signal }\n  const { client } = context"
- step: "4.20"
  name: misses-a-count-of-zero
  mistake: Takes a missing readyReplicas for a difference, so a Deployment without ready pods is written in every pass.
  caughtBy: without pods comes to rest
  file: small-deployments.ts
  find: "hasFields(deployment.status, status)"
  replace: "(hasFields(deployment.status, status) && deployment.status?.readyReplicas === ready)"
- step: "4.18"
  name: any-condition-means-ready
  mistake: Takes a pod for ready if any of its conditions is True.
  caughtBy: only ready pods get traffic
  file: small-controllers.ts
  find: "?.find(({ type }) => type === 'Ready')"
  replace: "?.find((condition) => condition.status === 'True')"
- step: "4.18"
  name: pod-without-labels
  mistake: A new pod lacks the labels of the template.
  caughtBy: a ReplicaSet gets its pods
  file: small-controllers.ts
  find: "labels: template?.metadata?.labels,"
  replace: ""
- step: "4.18"
  name: pod-in-default-namespace
  mistake: A new pod is always in the namespace default.
  caughtBy: in its namespace
  file: small-controllers.ts
  find: "namespace: set.metadata.namespace,"
  replace: ""
- step: "4.18"
  name: counts-succeeded-pods
  mistake: A pod that has Succeeded still counts.
  caughtBy: has succeeded is replaced
  file: small-controllers.ts
  find: "status?.phase === 'Succeeded' || "
  replace: ""
- step: "4.18"
  name: counts-failed-pods
  mistake: A pod that has Failed still counts.
  caughtBy: a pod that ends is replaced
  file: small-controllers.ts
  find: " || status?.phase === 'Failed'"
  replace: ""
- step: "4.18"
  name: all-pods-are-ready
  mistake: The status counts each active pod as ready.
  caughtBy: its status counts the pods
  file: small-controllers.ts
  find: "own.filter(isReady).length"
  replace: "own.length"
- step: "4.18"
  name: status-has-the-wanted-number
  mistake: The status has the number of pods that the ReplicaSet wants, and not the number that it has.
  caughtBy: fails does not stop the others
  file: small-controllers.ts
  prepare:
    - find: "replicas: own.length,"
      replace: "replicas: wanted,"
  find: "    for (let count = own.length; count < wanted; count++) await createPod(set)"
  replace: "    for (let count = own.length; count < wanted; count++) await createPod(set).catch(() => (count = wanted))"
- step: "4.18"
  name: status-at-rest
  mistake: The status is written in every pass.
  caughtBy: at rest, nothing is written
  file: small-controllers.ts
  find: "if (hasFields(set.status, status)) return"
  replace: ""
- step: "4.18"
  name: changes-its-cache
  mistake: The status is set in the cached ReplicaSet, so a write that fails is never repeated.
  caughtBy: its status counts the pods
  file: small-controllers.ts
  find: "{ ...set, status }, 'status'"
  replace: "Object.assign(set, { status }), 'status'"
- step: "4.18"
  name: one-label-is-enough
  mistake: A Service selects a pod that has only one label of its selector.
  caughtBy: all labels of its selector
  file: small-controllers.ts
  find: "matchesLabels(selector, pod.metadata.labels)"
  replace: "Object.entries(selector).some(([key, value]) => pod.metadata.labels?.[key] === value)"
- step: "4.18"
  name: labels-must-be-equal
  mistake: A Service does not select a pod that has more labels than its selector.
  caughtBy: all labels of its selector
  file: small-controllers.ts
  find: "matchesLabels(selector, pod.metadata.labels)"
  replace: "JSON.stringify(selector) === JSON.stringify(pod.metadata.labels)"
- step: "4.18"
  name: no-selector-selects-all
  mistake: A Service without a selector gets a slice with all pods.
  caughtBy: as long as its Service
  file: small-controllers.ts
  find: "if (Object.keys(selector).length === 0) return"
  replace: ""
- step: "4.18"
  name: keeps-orphaned-slices
  mistake: The slice of a deleted Service stays.
  caughtBy: as long as its Service
  file: small-controllers.ts
  find: "await collect(resources.endpointSlices, slices(), resources.services, services())"
  replace: ""
- step: "4.18"
  name: deletes-slice-without-uid
  mistake: The deletion of a slice has no precondition, so it can hit a new slice with the same name.
  caughtBy: a new slice with an old name
  file: small-controllers.ts
  find: "const options = { preconditions: { uid, resourceVersion } }"
  replace: "const options = kind === resources.pods ? { preconditions: { uid, resourceVersion } } : {}"
- step: "4.18"
  name: evacuates-without-uid
  mistake: The pods of a dead node are deleted by name, which can hit a new pod on another node.
  caughtBy: has moved to another node
  file: small-controllers.ts
  find: "(pod) => remove(resources.pods, pod))"
  replace: "(pod) => client.delete(resources.pods, pod.metadata))"
- step: "4.18"
  name: gives-up-early
  mistake: A node counts as dead after 20 seconds.
  caughtBy: the pods of a dead node are replaced
  file: small-controllers.ts
  find: "MAX_MISSES = 8"
  replace: "MAX_MISSES = 4"
- step: "4.18"
  name: gives-up-late
  mistake: A node counts as dead only after 100 seconds.
  caughtBy: the pods of a dead node are replaced
  file: small-controllers.ts
  find: "MAX_MISSES = 8"
  replace: "MAX_MISSES = 20"
- step: "4.18"
  name: trusts-a-future-heartbeat
  mistake: A heartbeat with a time in the future counts as fresh, so a node whose clock is ahead never dies.
  caughtBy: clock is ahead
  file: small-controllers.ts
  find: "if (misses >= MAX_MISSES)"
  replace: "if (misses >= MAX_MISSES && !(Date.parse(renewTime ?? '') > clock.now()))"
- step: "4.18"
  name: no-lease-means-dead
  mistake: A node that has no Lease yet counts as dead at once.
  caughtBy: before its first heartbeat
  file: small-controllers.ts
  find: "if (misses >= MAX_MISSES)"
  replace: "if (misses >= MAX_MISSES || !lease)"
- step: "4.18"
  name: first-condition-of-a-node
  mistake: The first condition of a node is taken for the condition Ready.
  caughtBy: the pods of a dead node are replaced
  file: small-controllers.ts
  find: "if (isReady(node)) {"
  replace: "if (node.status?.conditions?.[0]?.status === 'True') {"
- step: "4.18"
  name: one-deletion-stops-the-others
  mistake: A pod whose deletion is refused keeps the other pods of a deleted ReplicaSet from being deleted.
  caughtBy: the other deletions
  file: small-controllers.ts
  prepare:
    - find: "  ): Promise<void> {\n    await each(objects, async"
      replace: "  ): Promise<void> {\n    const inTurn = async (sync: (object: Stored<object>) => Promise<void>) => {\n      for (const object of objects) await sync(object)\n    }\n    await each(objects, async"
  find: "await each(objects, async (object) => {"
  replace: "await inTurn(async (object) => {"
- step: "4.18"
  name: ports-of-first-container
  mistake: A named port is looked up only in the first container of a pod.
  caughtBy: in any container
  file: small-controllers.ts
  find: "portsOf(service, pods)"
  replace: "portsOf(service, pods.map(({ spec }) => ({ spec: { containers: spec!.containers.slice(0, 1) } })))"
- step: "4.18"
  name: one-node-stops-the-others
  mistake: An error with one dead node ends the check, so the dead nodes after it keep their pods.
  caughtBy: one node that fails
  file: small-controllers.ts
  prepare:
    - find: "    const before = heartbeats"
      replace: "    const dead: Stored<Node>[] = []\n    const before = heartbeats"
  find: "await giveUp(node)\n    })"
  replace: "dead.push(node)\n    })\n    for (const node of dead) await giveUp(node)"
- step: "4.18"
  name: ignores-the-signal
  mistake: The controllers go on after their signal has aborted.
  caughtBy: when their signal aborts
  file: small-controllers.ts
  find: "const { client, clock, signal } = context"
  replace: "context = { ...context, signal: new AbortController().signal }\n  const { client, clock, signal } = context"
- step: "4.18"
  name: checks-nodes-after-the-abort
  mistake: Only the loop for dead nodes goes on after the signal has aborted.
  caughtBy: when their signal aborts
  file: small-controllers.ts
  find: "while (!signal.aborted) {"
  replace: "while (true) {"
- step: "4.18"
  name: compares-slices-as-text
  mistake: Compares the JSON text of the ports, but the API server fills in their names.
  caughtBy: at rest, nothing is written
  file: small-controllers.ts
  prepare:
    - find: "const wanted = sliceContent(service, selected)"
      replace: "const content = sliceContent(service, selected)\n    const wanted = { ...content, ports: content.ports?.map((port) => ({ ...port, name: port.name || undefined })) }"
  find: "!hasFields(slice, wanted)"
  replace: "!hasFields(slice.endpoints, wanted.endpoints) || JSON.stringify(slice.ports) !== JSON.stringify(wanted.ports)"
- step: "4.18"
  name: slice-without-address-type
  mistake: A new slice has no addressType, so the API server refuses it.
  file: small-controllers.ts
  find: "{ ...empty, ...wanted }"
  replace: "{ metadata: empty.metadata, ...wanted }"
- step: "4.18"
  name: waits-for-a-new-generation
  mistake: Takes only Services with a generation, but a Service has none.
  file: small-controllers.ts
  find: "const selector = service.spec?.selector ?? {}"
  replace: "const selector = service.spec?.selector ?? {}\n    if (!service.metadata.generation) return"
- step: "4.18"
  name: misses-a-count-of-zero
  mistake: Takes a missing readyReplicas for a difference, so a ReplicaSet without ready pods is written in every pass.
  caughtBy: for what is empty
  file: small-controllers.ts
  find: "hasFields(set.status, status)"
  replace: "(hasFields(set.status, status) && set.status?.readyReplicas === readyReplicas)"
- step: "4.18"
  name: compares-containers-with-the-template
  mistake: Counts only pods with exactly the containers of the template, but admission adds a mount to each.
  caughtBy: more than its template
  file: small-controllers.ts
  find: "controllerOf(pod)?.uid === uid && isActive(pod)"
  replace: "controllerOf(pod)?.uid === uid && isActive(pod) && hasFields(set.spec?.template?.spec?.containers, pod.spec?.containers)"
- step: "4.18"
  name: compares-pods-with-the-template
  mistake: Counts only pods that have the fields of the template, but admission makes the list of tolerations longer.
  caughtBy: more than its template
  file: small-controllers.ts
  find: "controllerOf(pod)?.uid === uid && isActive(pod)"
  replace: "controllerOf(pod)?.uid === uid && isActive(pod) && hasFields(pod.spec, set.spec?.template?.spec)"
- step: "4.1"
  name: empty-list-has-no-version
  hint: InformerStore.replace
  mistake: Forgets the resourceVersion of a list without objects, and so lists for ever.
  file: informer-store.ts
  find: "this.#resourceVersion = list.resourceVersion"
  replace: "if (listed.size + deltas.length > 0) this.#resourceVersion = list.resourceVersion"
- step: "4.1"
  name: every-key-has-a-namespace
  mistake: Builds each key from a namespace and a name, so no node is found by its name.
  file: informer-store.ts
  find: "this.#objects.set(key, object)"
  replace: "this.#objects.set(`${object.metadata.namespace}/${object.metadata.name}`, object)"
- step: "4.1"
  name: index-scans-all-objects
  mistake: Looks at every object for each lookup.
  file: informer-store.ts
  find: "[...(keysByValue.get(value) ?? [])].map((key) => this.#objects.get(key)!)"
  replace: "this.list().filter((object) => fieldValues(object, this.#indexPaths[index]!).includes(value))"
- step: "4.4"
  name: does-not-wait-for-old-pods
  demo: true
  mistake: Starts the new pods as soon as the old ReplicaSets are scaled to 0.
  file: deployment/recreate.ts
  find: |2-
      const stillWanted = oldReplicaSets.filter((old) => replicasOf(old) > 0)
      if (stillWanted.length > 0)
        return { scaleTo: Object.fromEntries(stillWanted.map(({ metadata }) => [metadata.name, 0])) }
      const oldPods = pods.filter((pod) => controllerOf(pod)?.uid !== newReplicaSet?.metadata.uid)
      if (oldPods.some((pod) => !isFinished(pod))) return { scaleTo: {} }
  replace: |2-
      for (const old of oldReplicaSets) {
        if (replicasOf(old) > 0) return { scaleTo: { [old.metadata.name]: 0 } }
      }
      // All old ReplicaSets are at 0, so the new one may start.
- step: "4.4"
  name: old-size-from-the-status
  mistake: Overlooks an old ReplicaSet that wants pods, but has none yet.
  file: deployment/recreate.ts
  find: "replicasOf(old) > 0"
  replace: "(old.status?.replicas ?? 0) > 0"
- step: "4.4"
  name: new-size-from-the-status
  mistake: Scales the new ReplicaSet again until its pods exist.
  file: deployment/recreate.ts
  find: "replicasOf(newReplicaSet)"
  replace: "newReplicaSet.status?.replicas"
- step: "4.4"
  name: drops-empty-annotations
  mistake: Takes an annotation with an empty value for a missing one.
  file: deployment/revisions.ts
  find: "([key]) => !NOT_INHERITED.has(key)"
  replace: "([key, value]) => value && !NOT_INHERITED.has(key)"
- step: "4.7"
  name: compares-endpoints-as-json
  mistake: Compares the JSON texts of endpoints, and so writes a slice whose fields only have another order.
  file: endpoints/pack.ts
  find: "isDeepStrictEqual(slice.endpoints ?? [], endpoints)"
  replace: "JSON.stringify(slice.endpoints ?? []) === JSON.stringify(endpoints)"
- step: "4.7"
  name: overlooks-hints
  mistake: Does not compare the hints of endpoints, so a new trafficDistribution never reaches the slices.
  file: endpoints/pack.ts
  find: "isDeepStrictEqual(slice.endpoints ?? [], endpoints)"
  replace: "isDeepStrictEqual((slice.endpoints ?? []).map(({ hints, ...rest }) => rest), endpoints.map(({ hints, ...rest }) => rest))"
- step: "4.7"
  name: cuts-the-list-again
  demo: true
  mistake: Cuts the list of endpoints into new slices each time, so one deleted pod changes them all.
  file: endpoints/pack.ts
  find: |2-
      for (const slice of existing.filter((candidate) => isDeepStrictEqual(candidate.ports ?? [], ports))) {
        const staying = (slice.endpoints ?? []).flatMap(({ targetRef }) => arriving.get(targetRef?.uid) ?? [])
        for (const { targetRef } of staying) arriving.delete(targetRef?.uid)
        drafts.push({ slice, ports, endpoints: staying })
      }
      for (const endpoint of arriving.values()) {
        const withRoom = drafts.filter((draft) => draft.endpoints.length < MOST_PER_SLICE)
        const [fullest] = withRoom.sort((one, other) => other.endpoints.length - one.endpoints.length)
        if (fullest) fullest.endpoints.push(endpoint)
        else drafts.push({ ports, endpoints: [endpoint] })
      }
  replace: |2-
      for (let start = 0; start < endpoints.length; start += 100) {
        const hundred = endpoints.slice(start, start + 100)
        drafts.push({ slice: existing[start / 100], ports, endpoints: hundred })
      }
- step: "4.7"
  name: subset-drops-app-protocol
  mistake: Copies only the name, the number and the protocol of a port.
  file: endpoints/subsets.ts
  find: "...rest,\n"
  replace: "protocol: rest.protocol,\n"
- step: "4.11"
  name: stops-workers-of-an-empty-queue
  hint: podsWanted
  mistake: After the first success, stops the active pods above the parallelism.
  file: workloads/job.ts
  find: "succeeded > 0 ? active :"
  replace: "succeeded > 0 ? Math.min(active, parallelism) :"
- step: "4.14"
  name: claims-get-all-pod-labels
  mistake: Gives a claim the labels of the pod template, and not only those of the selector.
  file: workloads/stateful-set.ts
  find: "...selector?.matchLabels }"
  replace: "...selector?.matchLabels, ...set.spec?.template.metadata?.labels }"
- step: "4.16"
  name: tolerance-of-the-mean
  hint: proposedReplicas
  mistake: Compares the mean of the pods' own ratios with the tolerance.
  file: workloads/autoscaler.ts
  find: "if (isCalm(first)) return current"
  replace: "const mean = measured.reduce((sum, { usage = 0, request }) => sum + usage / request, 0) / measured.length\n  if (isCalm((mean * 100) / targetPercent)) return current"
- step: "4.16"
  name: ignores-unmeasured-pods
  demo: true
  mistake: Applies the ratio of the measured pods to all pods, and so grows again while the new ones start.
  file: workloads/autoscaler.ts
  find: |2-
      const share = first < 1 ? Math.max(100, targetPercent) / 100 : 0
      const ratio = ratioOf(pods.map(({ request, usage = request * share }) => ({ request, usage })))
      if (isCalm(ratio) || ratio < 1 !== first < 1) return current
      return Math.ceil(ratio * current)
  replace: |2-
      const ratio = ratioOf(measured) // 2 if they use 100%, and 50% is wanted
      return Math.ceil(current * ratio)
- step: "4.16"
  name: no-second-tolerance-downwards
  mistake: Shrinks although the unmeasured pods could bring the ratio within the tolerance.
  file: workloads/autoscaler.ts
  find: "if (isCalm(ratio) ||"
  replace: "if ((ratio > 1 && isCalm(ratio)) ||"
- step: "4.17"
  name: terminating-claim-is-gone
  hint: afterRelease
  mistake: Deletes the data while the claim is still being deleted.
  file: volumes/binding.ts
  find: "claimRef.uid === claim?.metadata.uid) return undefined"
  replace: "(claimRef.uid === claim?.metadata.uid && !claim.metadata.deletionTimestamp)) return undefined"
- step: "4.17"
  name: reserved-volume-with-any-modes
  mistake: Takes a reserved volume that lacks the modes of the claim.
  file: volumes/binding.ts
  find: " && hasModes(volume, claim)"
  replace: ""
- step: "4.17"
  name: reserved-volume-needs-labels
  mistake: Demands the labels of the selector from a reserved volume.
  file: volumes/binding.ts
  find: "hasModes(volume, claim)"
  replace: "offers(volume, claim)"
- step: "4.17"
  name: new-volume-without-a-name
  mistake: Gives an empty volume to a claim that was bound, but has lost its volumeName.
  file: volumes/binding.ts
  find: "if (wasBound && !volumeName) return { phase: 'Lost' }"
  replace: ""
- step: "4.17"
  name: bound-without-the-annotation
  mistake: Calls a claim Bound that names its volume but lacks the annotation, so a later loss goes unnoticed.
  file: volumes/binding.ts
  find: "return wasBound ? { phase: 'Bound'"
  replace: "return volumeName ? { phase: 'Bound'"
- step: "4.2"
  name: take-keeps-the-key
  mistake: Reads the first key of the queue, and does not remove it.
  file: workqueue.ts
  find: "this.#queue.shift()"
  replace: "this.#queue[0]"
- step: "4.3"
  name: ranks-without-the-neighbours
  mistake: Counts only its own pods on each node, although it is given the neighbours.
  file: replicaset/ranking.ts
  find: "for (const { spec } of neighbours)"
  replace: "for (const { spec } of pods)"
- step: "4.6"
  name: same-number-of-taints
  mistake: Writes nothing if the number of taints stays the same.
  file: nodes/taints.ts
  find: "missing.length === 0 && kept.length === current.length"
  replace: "kept.length + missing.length === current.length"
- step: "4.6"
  name: remembers-only-the-later-time
  mistake: Remembers only the later of the two times, and misses heartbeats after the clock was set back.
  file: nodes/heartbeat.ts
  find: |-
    `${lease?.spec?.renewTime} ${nodeCondition(node, 'Ready')?.lastHeartbeatTime}`
  replace: |-
    [lease?.spec?.renewTime ?? '', nodeCondition(node, 'Ready')?.lastHeartbeatTime ?? ''].sort()[1]!
- step: "4.2"
  name: long-delays-take-no-token
  mistake: Takes no token for a key whose own delay is long.
  file: rate-limiter.ts
  find: "return Math.max(ownMs,"
  replace: "return ownMs > 1000 ? ownMs : Math.max(ownMs,"
- step: "4.2"
  name: done-cancels-the-time
  mistake: When done queues a key again, it deletes the time that addAfter has set.
  file: workqueue.ts
  find: "if (this.#dirty.has(key)) this.#queue.push(key)"
  replace: "if (this.#dirty.has(key)) this.#due.delete(key)\n    if (this.#dirty.has(key)) this.#queue.push(key)"
- step: "4.2"
  name: done-resets-the-failures
  mistake: Takes each done for a success, so the delay of a failing key never grows.
  file: workqueue.ts
  find: "if (this.#dirty.has(key)) this.#queue.push(key)"
  replace: "this.forget(key)\n    if (this.#dirty.has(key)) this.#queue.push(key)"
- step: "4.2"
  name: newest-key-first
  mistake: Gives out the key that was added last.
  file: workqueue.ts
  find: "#queue.shift()"
  replace: "#queue.pop()"
- step: "4.2"
  name: waiting-key-is-queued-twice
  mistake: A key that is added twice comes out twice.
  file: workqueue.ts
  find: "    if (this.#dirty.has(key)) return\n    this"
  replace: "    this"
- step: "4.2"
  name: waiting-key-loses-its-place
  mistake: A key that is added again moves to the end of the queue.
  file: workqueue.ts
  find: "if (this.#dirty.has(key)) return"
  replace: "if (this.#queue.includes(key)) this.#queue.splice(this.#queue.indexOf(key), 1)"
- step: "4.2"
  name: due-keys-in-any-order
  mistake: Adds the keys that are due in the order of their calls, and not of their times.
  file: workqueue.ts
  find: ".sort(([, one], [, other]) => one - other)"
  replace: ""
- step: "4.2"
  name: callers-share-a-token
  mistake: All callers of an empty bucket wait for the same token.
  file: rate-limiter.ts
  find: "(-this.#tokens / REFILL"
  replace: "(Math.min(1, -this.#tokens) / REFILL"
- step: "4.2"
  name: adds-both-delays
  mistake: Adds the delays of the key and the bucket, instead of taking the longer one.
  file: rate-limiter.ts
  find: "Math.max(ownMs, this.#bucket.reserveMs(nowMs))"
  replace: "ownMs + this.#bucket.reserveMs(nowMs)"
- step: "4.2"
  name: caps-bucket-delay
  mistake: Applies the limit of a key's own delay to the bucket's delay, too.
  file: rate-limiter.ts
  find: "this.#bucket.reserveMs(nowMs)"
  replace: "Math.min(this.#bucket.reserveMs(nowMs), LONGEST_DELAY_MS)"
- step: "4.2"
  name: no-delay-for-a-waiting-key
  mistake: Drops the delay of a key that is waiting already, so the later reconcile never happens.
  file: workqueue.ts
  find: "const dueMs = nowMs + delayMs"
  replace: "if (this.#dirty.has(key)) return\n    const dueMs = nowMs + delayMs"
- step: "4.3"
  name: no-requeue-without-a-status
  mistake: Does not ask to be called again if the status is right already.
  file: replicaset/reconcile.ts
  find: "if (status) actions.push(status)"
  replace: "if (!status) return { actions }\n  actions.push(status)"
- step: "4.3"
  name: other-apps-crowd-a-node
  mistake: Without neighbours, the pods of other apps decide which pod is deleted.
  file: replicaset/reconcile.ts
  find: "world.neighbours)"
  replace: "world.neighbours ?? pods)"
- step: "4.3"
  name: releases-only-one
  mistake: Releases only the first pod that no longer matches.
  file: claims.ts
  find: "else if (!ownerLeaves)"
  replace: "else if (!ownerLeaves && release.length === 0)"
- step: "4.3"
  name: steals-from-other-kinds
  mistake: Takes the pod of a Job for an orphan.
  file: claims.ts
  find: "= controllerOf(candidate)"
  replace: "= [controllerOf(candidate)].find((one) => one?.kind === owner.kind)"
- step: "4.3"
  name: any-reference-is-control
  mistake: Counts a pod that names it as an owner, but not as its controller.
  file: claims.ts
  find: "= controllerOf(candidate)"
  replace: "= candidate.metadata.ownerReferences?.find(({ uid }) => uid === owner.metadata.uid) ?? controllerOf(candidate)"
- step: "4.3"
  name: skips-pods-without-labels
  mistake: Does not release a pod that has lost all of its labels.
  file: claims.ts
  find: "const matches ="
  replace: "if (!candidate.metadata.labels) continue\n    const matches ="
- step: "4.3"
  name: adopted-is-not-claimed
  mistake: Adopts an orphan, and creates a pod in its place, too.
  file: claims.ts
  find: "adopt.push(candidate)\n      claimed.push(candidate)"
  replace: "adopt.push(candidate)"
- step: "4.3"
  name: leaving-owner-adopts
  mistake: An owner that is being deleted adopts orphans.
  file: claims.ts
  find: "matches && !ownerLeaves &&"
  replace: "matches &&"
- step: "4.3"
  name: last-batch-is-full
  mistake: The batches add up to more than the count.
  file: replicaset/slow-start.ts
  find: "Math.min(size, left)"
  replace: "size"
- step: "4.3"
  name: empty-last-batch
  mistake: Adds a batch of 0 if the others fit exactly.
  file: replicaset/slow-start.ts
  find: "left > 0"
  replace: "left >= 0"
- step: "4.3"
  name: creations-below-zero
  mistake: Waits after it has seen more pods than it expected.
  file: replicaset/expectations.ts
  find: "expected && expected.creations > 0"
  replace: "expected"
- step: "4.3"
  name: one-creation-is-enough
  mistake: Stops waiting when the first of several pods appears.
  file: replicaset/expectations.ts
  find: "creations -= 1"
  replace: "creations = 0"
- step: "4.3"
  name: deletion-counts-for-all-owners
  mistake: Counts a deletion for every owner.
  file: replicaset/expectations.ts
  find: "this.#expected.get(key)?.deletions"
  replace: "for (const each of this.#expected.values()) each.deletions"
- step: "4.3"
  name: keeps-the-first-time
  mistake: The timeout of a new expectation counts from the one before it.
  file: replicaset/expectations.ts
  find: "sinceMs: nowMs"
  replace: "sinceMs: this.#expected.get(key)?.sinceMs ?? nowMs"
- step: "4.3"
  name: timeout-frees-all-owners
  mistake: The timeout of one owner ends the wait of all others.
  file: replicaset/expectations.ts
  find: "if (!expected) return true"
  replace: "if (!expected) return true\n    if (nowMs - expected.sinceMs > TIMEOUT_MS) this.#expected.clear()"
- step: "4.3"
  name: unknown-owner-waits
  mistake: An owner that has never expected anything may not count.
  file: replicaset/expectations.ts
  find: "if (!expected) return true"
  replace: "if (!expected) return false"
- step: "4.3"
  name: forget-keeps-creations
  mistake: A new owner waits for the creations of a deleted one with its name.
  file: replicaset/expectations.ts
  find: "this.#expected.delete(key)"
  replace: "this.#expected.get(key)?.deletions.clear()"
- step: "4.3"
  name: creates-without-limit
  mistake: Limits deletions but not creations.
  file: replicaset/reconcile.ts
  find: "Math.min(missing, MAX_AT_ONCE)"
  replace: "missing"
- step: "4.3"
  name: limits-the-replicas
  mistake: Applies the limit to the wanted number, and so never has more than 500 pods.
  file: replicaset/reconcile.ts
  find: "(owner.spec?.replicas ?? 1)"
  replace: "Math.min(owner.spec?.replicas ?? 1, MAX_AT_ONCE)"
- step: "4.3"
  name: leaving-owner-creates
  mistake: A ReplicaSet that is being deleted replaces its pods.
  file: replicaset/reconcile.ts
  find: "owner.metadata.deletionTimestamp === undefined"
  replace: "(missing > 0 || !owner.metadata.deletionTimestamp)"
- step: "4.3"
  name: unknown-phase-has-ended
  mistake: Replaces a pod in the phase Unknown, which has not ended.
  file: replicaset/reconcile.ts
  find: "pods.filter(isActive)"
  replace: "pods.filter((pod) => isActive(pod) && pod.status?.phase !== 'Unknown')"
- step: "4.3"
  name: deletes-before-patches
  mistake: Deletes pods before it has adopted them.
  file: replicaset/reconcile.ts
  find: "actions.push(...deletePods"
  replace: "actions.unshift(...deletePods"
- step: "4.3"
  name: status-comes-first
  mistake: Writes the status before the pods.
  file: replicaset/reconcile.ts
  find: "actions.push(status)"
  replace: "actions.unshift(status)"
- step: "4.3"
  name: status-counts-the-neighbours
  mistake: The status counts the pods of the whole Deployment.
  file: replicaset/reconcile.ts
  find: "resource, claims.claimed,"
  replace: "resource, world.neighbours ?? claims.claimed,"
- step: "4.3"
  name: requeues-for-the-first-pod
  mistake: Asks only when the first pod of the list becomes available.
  file: replicaset/reconcile.ts
  find: "nextAvailableMs(owner, claims.claimed,"
  replace: "nextAvailableMs(owner, claims.claimed.slice(0, 1),"
- step: "4.3"
  name: requeues-at-once
  mistake: Asks to be called again at once if no pod is waiting.
  file: replicaset/reconcile.ts
  find: "? { actions } :"
  replace: "? { actions, requeueAfterMs: 0 } :"
- step: "4.3"
  name: leaving-owner-never-requeues
  mistake: The status of an owner that is being deleted misses pods that become available.
  file: replicaset/reconcile.ts
  find: "return requeueAfterMs === undefined"
  replace: "return requeueAfterMs === undefined || owner.metadata.deletionTimestamp"
- step: "4.3"
  name: selects-by-the-template
  mistake: Selects pods by the labels of the template, and not by the selector.
  file: replicaset/reconcile.ts
  find: "claim(owner, podSelector(owner),"
  replace: "claim(owner, { matchLabels: owner.spec?.template?.metadata?.labels },"
- step: "4.3"
  name: patches-the-wrong-resource
  mistake: Sends the patches for pods to the resource of their owner.
  file: replicaset/reconcile.ts
  find: "claimPatches('pods',"
  replace: "claimPatches(resource,"
- step: "4.6"
  name: spares-a-cordoned-node
  mistake: Evicts no pods from a node that has a second problem.
  file: nodes/taints.ts
  find: "noneReady ? []"
  replace: "noneReady || keys.length > 1 ? []"
- step: "4.6"
  name: needs-a-lease-for-a-heartbeat
  mistake: Misses the heartbeats of a node that has no Lease.
  file: nodes/heartbeat.ts
  find: "return before?.seen === seen ?"
  replace: "return before && (!lease || before.seen === seen) ?"
- step: "4.6"
  name: hears-only-the-status
  mistake: Ignores the Lease.
  file: nodes/heartbeat.ts
  find: "${lease?.spec?.renewTime} ${"
  replace: "${"
- step: "4.6"
  name: no-grace-for-an-unknown-node
  mistake: A node that is not ready at the first check gets no grace period.
  file: nodes/heartbeat.ts
  find: "{ seen, sinceMs: nowMs }"
  replace: "{ seen, sinceMs: before || nodeCondition(node, 'Ready')?.status !== 'Unknown' ? nowMs : 0 }"
- step: "4.6"
  name: hears-only-ready-nodes
  mistake: Ignores the heartbeats of a kubelet that reports a problem.
  file: nodes/heartbeat.ts
  find: "before?.seen === seen ?"
  replace: "before && (before.seen === seen || nodeCondition(node, 'Ready')?.status === 'False') ?"
- step: "4.6"
  name: hears-every-condition
  mistake: Takes the write of another program's condition for a heartbeat.
  file: nodes/heartbeat.ts
  find: "nodeCondition(node, 'Ready')?.lastHeartbeatTime"
  replace: "node.status?.conditions?.map((one) => one.lastHeartbeatTime)"
- step: "4.6"
  name: hears-every-write
  mistake: Takes each new version of the node for a heartbeat.
  file: nodes/heartbeat.ts
  find: "const seen = `"
  replace: "const seen = `${node.metadata?.resourceVersion}/"
- step: "4.6"
  name: needs-a-ready-condition
  mistake: Ignores the Lease of a node that has no condition Ready yet.
  file: nodes/heartbeat.ts
  find: "before?.seen === seen ?"
  replace: "before && (before.seen === seen || !nodeCondition(node, 'Ready')) ?"
- step: "4.6"
  name: keeps-the-first-note
  mistake: Compares with the first check, so a node that has renewed once lives forever.
  file: nodes/heartbeat.ts
  find: "{ seen, sinceMs: nowMs }"
  replace: "{ seen: before?.seen ?? seen, sinceMs: nowMs }"
- step: "4.6"
  name: taints-only-the-first-problem
  mistake: Adds NoSchedule only for the first problem.
  file: nodes/taints.ts
  find: "...keys.map("
  replace: "...keys.slice(0, 1).map("
- step: "4.6"
  name: pressure-taint-stays
  mistake: Never removes a taint for pressure.
  file: nodes/taints.ts
  find: "!isOurs(taint) ||"
  replace: "!isOurs(taint) || taint.key.endsWith('pressure') ||"
- step: "4.6"
  name: owns-taints-by-prefix
  mistake: Removes every NoExecute taint of node.kubernetes.io, also out-of-service.
  file: nodes/taints.ts
  find: "!isOurs(taint) ||"
  replace: "!(isOurs(taint) || (taint.effect === 'NoExecute' && taint.key.startsWith('node.'))) ||"
- step: "4.6"
  name: eviction-goes-on
  mistake: Keeps an existing NoExecute taint although no node is ready.
  file: nodes/taints.ts
  find: "noneReady ? [] :"
  replace: "noneReady ? current.filter(({ key, effect }) => effect === 'NoExecute' && evicting.includes(key)) :"
- step: "4.6"
  name: renews-time-added
  mistake: Each write gives our taints a new time.
  file: nodes/taints.ts
  find: "[...kept,"
  replace: "[...kept.map((taint) => (isOurs(taint) ? { ...taint, timeAdded } : taint)),"
- step: "4.6"
  name: no-time-added
  mistake: New taints have no timeAdded.
  file: nodes/taints.ts
  find: "({ ...taint, timeAdded })"
  replace: "taint"
- step: "4.6"
  name: foreign-taints-first
  mistake: Moves the taints of others before ours.
  file: nodes/taints.ts
  find: "[...kept,"
  replace: "[...kept.filter((taint) => !isOurs(taint)), ...kept.filter(isOurs),"
- step: "4.6"
  name: writes-at-each-check
  mistake: Returns the taints although nothing has changed.
  file: nodes/taints.ts
  find: "=== current.length) return undefined"
  replace: "=== current.length) return kept"
- step: "4.6"
  name: no-schedule-evicts
  mistake: Evicts pods for a NoSchedule taint.
  file: nodes/eviction.ts
  find: "effect === 'NoExecute'"
  replace: "effect !== 'PreferNoSchedule'"
- step: "4.6"
  name: last-toleration-counts
  mistake: Uses the last matching toleration.
  file: nodes/eviction.ts
  find: "?.find("
  replace: "?.findLast("
- step: "4.6"
  name: tolerates-by-key
  mistake: Ignores the value and the effect of a toleration.
  file: nodes/eviction.ts
  find: "tolerates(candidate, taint)"
  replace: "!candidate.key || candidate.key === taint.key"
- step: "4.6"
  name: negative-seconds-count
  mistake: A negative toleration ends before seenMs.
  file: nodes/eviction.ts
  find: "Math.max(0, toleration.tolerationSeconds)"
  replace: "toleration.tolerationSeconds"
- step: "4.6"
  name: toleration-without-key-never-ends
  mistake: Ignores the seconds of a toleration for all taints.
  file: nodes/eviction.ts
  find: "=== undefined) continue"
  replace: "=== undefined || !toleration.key) continue"
- step: "4.6"
  name: eviction-starts-over
  mistake: Treats a change between not-ready and unreachable as a new problem, so a flapping node keeps its pods.
  file: nodes/taints.ts
  find: "isEvicting || has(key, 'NoSchedule')"
  replace: "has(key, 'NoSchedule')"
- step: "4.6"
  name: counts-from-time-added
  mistake: Counts a toleration from timeAdded, so each new pod on a node with an old taint is evicted at once.
  file: nodes/eviction.ts
  find: "times.push(seenMs +"
  replace: "times.push((taint.timeAdded ? Date.parse(taint.timeAdded) : seenMs) +"
- step: "4.18"
  name: pod-without-annotations
  mistake: Copies only the labels and the spec of the template.
  caughtBy: the annotations of its template
  file: small-controllers.ts
  find: "annotations: template?.metadata?.annotations,"
  replace: ""
- step: "4.18"
  name: silence-includes-the-outage
  mistake: Times the silence with its clock, and does not begin again after an outage.
  caughtBy: under random faults
  file: small-controllers.ts
  prepare:
    - find: "const loop = createControlLoop(context)"
      replace: "const loop = createControlLoop(context)\n  const since = new Map<string, number>()"
  find: "if (misses >= MAX_MISSES)"
  replace: "if (!since.has(name + renewTime)) since.set(name + renewTime, clock.now())\n      if (clock.now() - since.get(name + renewTime)! >= 40_000)"
- step: "4.18"
  name: evicts-a-node-once
  mistake: Remembers that it has emptied a node, so the node cannot die again.
  caughtBy: under random faults
  file: small-controllers.ts
  prepare:
    - find: "const loop = createControlLoop(context)"
      replace: "const loop = createControlLoop(context)\n  const emptied = new Set<string>()"
  find: "if (misses >= MAX_MISSES) await giveUp(node)"
  replace: "if (misses < MAX_MISSES || emptied.has(name)) return\n      await giveUp(node)\n      if (!isReady(node) && !pods().some((pod) => pod.spec?.nodeName === name && isActive(pod))) emptied.add(name)"
- step: "4.18"
  name: trusts-late-heartbeats
  mistake: Checks that the API server answers, but reads the heartbeats in a cache.
  caughtBy: under random faults
  file: small-controllers.ts
  prepare:
    - find: "const loop = createControlLoop(context)"
      replace: "const loop = createControlLoop(context)\n  const cachedLeases = await loop.cache<Lease>(resources.leases)"
  find: "const leases = await client.list<Lease>(resources.leases, NODE_LEASES)"
  replace: "await client.list(resources.leases, NODE_LEASES)\n    const leases = { items: cachedLeases() }"
- step: "4.18"
  name: heartbeat-must-rise
  mistake: Takes only a later time for a heartbeat, although a clock can be set back.
  caughtBy: under random faults
  file: small-controllers.ts
  prepare:
    - find: "{ renewTime, misses })"
      replace: "{ renewTime: misses > 0 ? last?.renewTime : renewTime, misses })"
  find: "last.renewTime === renewTime"
  replace: "(renewTime ?? '') <= (last.renewTime ?? '')"
- step: "4.18"
  name: timeout-means-not-stored
  mistake: Creates a pod again after a 504, which it takes for a refusal.
  caughtBy: under random faults
  file: small-controllers.ts
  find: "count++) await createPod(set)"
  replace: "count++) await createPod(set).catch((error) => { if (error.code !== 504) throw error; count-- })"
- step: "4.18"
  name: waits-for-quiet
  mistake: Puts off all slices while any pod or Service keeps changing.
  caughtBy: under random faults
  file: small-controllers.ts
  prepare:
    - find: "const loop = createControlLoop(context)"
      replace: "const loop = createControlLoop(context)\n  let quiet = { key: '', sinceMs: 0 }"
  find: "await each(services(), syncService)"
  replace: "const key = [...pods(), ...services()].map(({ metadata }) => metadata.resourceVersion).join()\n    if (key !== quiet.key) quiet = { key, sinceMs: clock.now() }\n    if (clock.now() - quiet.sinceMs >= 2_000) await each(services(), syncService)"
- step: "4.20"
  name: scales-with-a-blind-patch
  mistake: Scales without a precondition, so a request that arrives late undoes newer ones.
  caughtBy: under random faults
  file: small-deployments.ts
  find: "client.update(resources.replicaSets, { ...set, spec })"
  replace: "client.patch(resources.replicaSets, set.metadata, 'application/merge-patch+json', { spec: { replicas: spec.replicas } })"
- step: "4.20"
  name: backs-off-without-a-limit
  mistake: Doubles its pause after each failure, so it sleeps long after a long fault.
  caughtBy: under random faults
  file: small-deployments.ts
  prepare:
    - find: "const loop = createControlLoop(context)"
      replace: "const loop = createControlLoop(context)\n  const retries = new Map<string, { atMs: number; pauseMs: number }>()"
  find: "await loop.attempt(objectKey(deployment), () => syncDeployment(deployment))"
  replace: |-
    const key = objectKey(deployment)
          const { atMs = 0, pauseMs = 1_000 } = retries.get(key) ?? {}
          if (context.clock.now() < atMs) continue
          if (await loop.attempt(key, () => syncDeployment(deployment))) retries.delete(key)
          else retries.set(key, { atMs: context.clock.now() + pauseMs, pauseMs: pauseMs * 2 })
- step: "4.20"
  name: creates-each-name-once
  mistake: Remembers the ReplicaSets that it has created, although their names can be needed again.
  caughtBy: under random faults
  file: small-deployments.ts
  prepare:
    - find: "const loop = createControlLoop(context)"
      replace: "const loop = createControlLoop(context)\n  const created = new Set<string>()"
  find: "await client.create(resources.replicaSets, replicaSetFor(deployment))"
  replace: "const set = replicaSetFor(deployment)\n      if (created.has(deployment.metadata.uid + objectKey(set))) return\n      await client.create(resources.replicaSets, set)\n      created.add(deployment.metadata.uid + objectKey(set))"
