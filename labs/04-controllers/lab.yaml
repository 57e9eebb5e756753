number: 4
title: Controllers
core:
  steps: ["4.3", "4.2", "4.6"]
  firstTask:
    part: claim
    goal: keep one app from taking over another
    minutes: 30
    clusterNeeds: kubectl
    draftDeletesPods: true
  built: >-
    You have built controllers that heal a cluster. Their queue loses no change. They keep the right number of pods
    although their cache lags, and notice a dead node without trusting its clock.
steps:
  - id: "4.1"
    title: Informers
    points: 15
    hours: 4
    files: [informer-store.ts]
    size: { functions: 5, lines: 58 }
    order:
      - InformerStore.nextRequest
      - InformerStore.replace
      - InformerStore.interrupted
      - InformerStore.apply
      - InformerStore.byIndex
    tests: [tests/step-1-informer.test.ts, tests/scenarios-step-1-informer.test.ts]
    hints:
      InformerStore.nextRequest:
        question: >-
          One field of the class says whether there is a place from which to continue. Read its comment, and the type
          `NextRequest`.
        plan: >-
          Without a resourceVersion, only a list is possible. With one, watch from there.
        recipe: >-
          If `#resourceVersion` is undefined, return `{ request: 'list' }`. Otherwise, return a watch with that
          resourceVersion.
      InformerStore.replace:
        question: >-
          Which objects of the cache must go? Is a name enough to tell?
        plan: >-
          Write two private methods: one puts an object into the cache, and the other removes a key. Each returns its
          deltas, and keeps the indexes up to date. First remove each object that the list lacks, or has with another
          uid. Then put all objects of the list; the same resourceVersion gives no delta.
        recipe: >-
          To put an object, look at the one with the same key. If it has the same resourceVersion, return []. Otherwise
          remove it from its index entries, store the new object, index it by `fieldValues`, and return one delta. Now,
          for each key in the cache, remove it unless the list has this key with the same uid. Then put each object of
          the list, and store the resourceVersion of the list.
      InformerStore.interrupted:
        question: >-
          After which errors must `nextRequest` ask for a list? What does it look at to decide that?
        plan: >-
          After Expired and Gone, forget the resourceVersion. Keep the cache: the next list is compared with it.
        recipe: >-
          Set `#resourceVersion` to undefined for Expired and Gone. Do nothing for other reasons, and never clear the
          cache.
      InformerStore.apply:
        question: >-
          An event has a type, and it causes a change in your cache. Which of the two should your subscribers hear about?
          `replace` has done the same for many objects.
        plan: >-
          The cache decides, and not the type of the event. An object that it lacks is added, another version is an
          update, and the same version is nothing. DELETED counts only for an object in the cache. Every event moves the
          resourceVersion.
        recipe: >-
          Store the event's resourceVersion first. A BOOKMARK gives []. For DELETED, remove the key, with the event's
          object in the delta. For the other types, put the object.
      InformerStore.byIndex:
        question: >-
          The lookup only reads `#indexes`. Which methods must have kept it up to date? Think of an object whose field
          changes.
        plan: >-
          Each change of the cache first takes the key out of the indexes, under the values of the old object, and then
          enters it under the new values.
        recipe: >-
          Get the index's Map, and throw an Error if there is none. Then turn the keys of this value into objects.
          Wherever an object is stored or removed, first delete its key under the `fieldValues` of the old object.
  - id: "4.2"
    title: Workqueue and rate limiting
    points: 10
    hours: 3.5
    files: [workqueue.ts, rate-limiter.ts]
    size: { functions: 6, lines: 32 }
    order:
      - Workqueue.addAfter
      - Workqueue.add
      - Workqueue.take
      - Workqueue.done
      - TokenBucket.reserveMs
      - RateLimiter.delayMs
    tests: [tests/step-2-workqueue.test.ts]
    changed:
      2.0.0: The tests now check that `addAfter` keeps the delay of a key that is in the queue already.
    hints:
      Workqueue.addAfter:
        plan: >-
          Only note the time in `#due`; `take` does the rest. Compare times, and not delays.
        recipe: >-
          With a delay of 0 or less, call `add`. Otherwise store `nowMs + delayMs` in `#due`, unless the key has an
          earlier time there.
      Workqueue.add:
        question: >-
          A worker has the key, and it is added. What goes wrong if it enters `#queue` now, and what if you ignore it?
        plan: >-
          Keep two sets: the keys that need to be processed (`#dirty`), and those that workers have (`#processing`). A
          key can be in both. It belongs into `#queue` only if it is dirty and no worker has it.
        recipe: >-
          Declare `readonly #dirty = new Set<string>()`, and `#processing` likewise. Return if the key is dirty.
          Otherwise make it dirty, and push it to the queue unless it is being processed.
      Workqueue.take:
        question: >-
          The queue has no timer, so this method must notice that a delay is over. And what must `add` know while a
          worker has the key?
        plan: >-
          First add the keys of `#due` whose time has come. Then hand out the first key of the queue. Remember that a
          worker has it (`#processing`), and forget that it was added (`#dirty`), so that the next `add` counts again.
        recipe: >-
          Sort the entries of `#due` whose time is not later than `nowMs`, the earliest first. Delete each one there,
          and `add` it. Then shift a key from the queue. If there is one, it is no longer dirty, but being processed.
      Workqueue.done:
        question: >-
          A key was added while a worker had it. How can you know that now?
        plan: >-
          No worker has the key any more. If `add` has noted it in the meantime, this is the moment at which it enters
          the queue.
        recipe: >-
          Delete the key from `#processing`, and return if it was not there. If it is dirty, push it to the queue.
      TokenBucket.reserveMs:
        question: >-
          The bucket is empty, and three callers are waiting. How could one number tell the fourth how long to wait?
        plan: >-
          Let the number of tokens go below zero: -3 means that three tokens were promised in advance. Each call first
          adds what has come since the last call, and then takes one. The wait is the time until the number is 0 again.
        recipe: >-
          Add 10 tokens for each second since `#countedAtMs` (none at the first call), but keep at most 100. Store
          `nowMs`, and take one token. If the number is now negative, return -tokens / 10 seconds, in milliseconds.
          Otherwise return 0.
      RateLimiter.delayMs:
        plan: >-
          The head of the file has both limits. Count the failures of each key in `#failures`, and take a token at every
          call.
        recipe: >-
          Read the earlier failures of the key (0 if there are none), and store one more. Its own delay is 5 * 2 **
          (earlier failures), but at most `LONGEST_DELAY_MS`. Return the larger of that and `reserveMs` of the bucket.
  - id: "4.3"
    title: ReplicaSet and ReplicationController
    points: 20
    hours: 6
    files: [claims.ts, replicaset/slow-start.ts, replicaset/expectations.ts, replicaset/reconcile.ts, replicaset/ranking.ts]
    size: { functions: 7, lines: 49 }
    tests: [tests/step-3-replicaset.test.ts]
    changed:
      2.0.0: >-
        The patches that adopt and release pods must now name the resource `pods`, because the controller no longer
        corrects it.
    hints:
      claim:
        question: >-
          A candidate has one of three controllers: you, another one, or none. And it matches the selector, or not. In
          which of these six cases does a deletion change the answer?
        plan: >-
          The uid in the controller reference says whose a pod is. Leave the pods of others alone. Your own pods stay
          claimed while they match, and are released when they do not. A matching pod without a controller is adopted,
          and by that claimed. Then add the two rules about deletions.
        recipe: >-
          Skip a candidate whose `controllerOf` has another uid. If it has your uid: claim it if it matches; otherwise
          release it, unless the owner has a deletionTimestamp. If it has no controller: adopt and claim it if it
          matches, and neither it nor the owner has a deletionTimestamp.
      slowStartBatches:
        plan: >-
          Each batch is twice as large as the one before it. Only the last one may be smaller.
        recipe: >-
          Begin with the size 1. While something is left, push the smaller of the size and the rest, subtract it, and
          double the size.
      Expectations.expect:
        plan: >-
          One entry of `#expected` holds all that the other methods need. A new call replaces it.
        recipe: >-
          Set the entry of the key in `#expected`: the number of creations, a new Set of the deletions, and `nowMs`.
      Expectations.creationSeen:
        plan: >-
          New pods have generated names, so you can only count them. A pod that nobody expected must not make the number
          negative.
        recipe: >-
          If the key has an entry whose `creations` is above 0, subtract 1.
      Expectations.deletionSeen:
        plan: >-
          You know which pods you have deleted, so cross them off by name. Then it does no harm to see one twice.
        recipe: >-
          If the key has an entry, delete the pod from its Set.
      Expectations.met:
        question: >-
          There are three reasons why a controller need not wait. One of them has to do with time.
        plan: >-
          It need not wait if nothing was expected, if all of it was seen, or if the expectation is too old.
        recipe: >-
          Return true if the key has no entry, if its entry has no creations and no deletions left, or if
          `nowMs - sinceMs` is more than `TIMEOUT_MS`.
      reconcileReplicaSet:
        question: >-
          Before you count pods, decide which of them are yours. And before you act on the number, ask whether the cache
          shows your own last writes.
        plan: >-
          Claim among the active pods, and use only the claimed ones from then on: to count, to choose what to delete,
          for the status, and for `requeueAfterMs`. Open expectations stop only creations and deletions. The patches and
          the status are written all the same.
        recipe: >-
          claims = claim(owner, podSelector(owner), pods.filter(isActive)). Begin with claimPatches('pods', owner,
          claims). missing = (spec.replicas ?? 1) - claimed.length. If expectationsMet, and the owner has no
          deletionTimestamp: for missing > 0, add createPods(owner, min(missing, 500)); for missing < 0, add
          deletePods(owner, podsToDelete(claimed, min(-missing, 500), world.neighbours)). Then add statusUpdate of the
          claimed pods, if it is defined. Their nextAvailableMs gives requeueAfterMs.
  - id: "4.4"
    title: Deployment and the Recreate strategy
    points: 10
    hours: 2
    showsHarm: true
    files: [deployment/template-hash.ts, deployment/rollout.ts, deployment/recreate.ts, deployment/revisions.ts]
    size: { functions: 3, lines: 19 }
    tests: [tests/step-4-deployment.test.ts]
    hints:
      podTemplateHash:
        question: >-
          First make one text of the template and the collision count, then a number of the text, and then letters of
          the number. Which of these steps makes the order of fields unimportant?
        plan: >-
          Hash the `canonicalJson` of the template, followed by the collision count. Then write the number with the
          characters of `ALPHABET`.
        recipe: >-
          text = canonicalJson(template) + (collisionCount || ''). Begin with hash = FNV_OFFSET. For each byte of new
          TextEncoder().encode(text): hash = Math.imul(hash ^ byte, FNV_PRIME) >>> 0. Then replace each digit d of
          String(hash) by ALPHABET[d].
      findNewReplicaSet:
        question: >-
          The template of a ReplicaSet is never exactly that of its Deployment. What must you take away before you
          compare them?
        plan: >-
          Compare the templates by their content, each after `withoutHash`. Look at the oldest ReplicaSet first.
        recipe: >-
          In `oldestFirst(replicaSets)`, find the first one whose template is `isDeepStrictEqual` to that of the
          Deployment, both after `withoutHash`.
      recreateStep:
        question: >-
          Does an old ReplicaSet still want pods? Does an old pod still run? Ask in this order. How can you tell an old
          pod from a new one?
        plan: >-
          There are three phases. While old ReplicaSets want pods, scale them to 0. While an old pod is not finished,
          wait with an empty step. Then create the new ReplicaSet, or scale it. Its own pods are no reason to wait.
        recipe: >-
          If old ReplicaSets have `replicasOf` above 0, return `scaleTo` with 0 for each of them. A pod is old if the
          uid of its `controllerOf` is not that of the new ReplicaSet. If an old pod is not `isFinished`, return {
          scaleTo: {} }. Without a new ReplicaSet, return { createWith: wanted, scaleTo: {} }. Otherwise scale it to
          wanted, unless it has that size.
  - id: "4.5"
    title: Rolling updates and rollbacks
    points: 20
    hours: 4.5
    showsHarm: true
    files: [deployment/fenceposts.ts, deployment/rolling-update.ts, deployment/proportions.ts, deployment/history.ts, deployment/status.ts]
    size: { functions: 4, lines: 52 }
    tests: [tests/step-5-rolling-update.test.ts, tests/scenarios-step-5-deployment.test.ts]
    changed:
      2.0.0: >-
        `proportionalSizes` must now leave a ReplicaSet as it is when nothing of the total change is left, and never
        return a size below 0.
    hints:
      resolveFenceposts:
        plan: >-
          Turn each limit into a number of pods, with its own rounding. Look for the two zeros only afterwards.
        recipe: >-
          A number stays as it is. A percentage is Number.parseInt(text, 10) * replicas / 100, in this order, with
          Math.ceil for maxSurge and Math.floor for maxUnavailable. If both results are 0, maxUnavailable is 1.
      newReplicaSetSize:
        question: >-
          How many pods may exist in all, and how many do the ReplicaSets ask for now? The difference is the room to
          grow.
        plan: >-
          The room is `replicas + maxSurge`, less what all specs ask for. The new ReplicaSet grows by this room, if
          there is any, up to `replicas`.
        recipe: >-
          current = its replicas, or 0 if it does not exist. room = wanted + maxSurge(deployment) -
          totalReplicas(allReplicaSets(rollout)), but at least 0. Return the smaller of current + room and wanted.
      oldReplicaSetSizes:
        question: >-
          How many pods may go in all? And if you take them from the oldest ReplicaSet, which pods might you have
          overlooked?
        plan: >-
          The budget is what all specs ask for, less `replicas - maxUnavailable`, less the new replicas that are not
          available (0 or more). Spend it in two rounds, each from the oldest ReplicaSet: first on the pods that are not
          available, and then on the others.
        recipe: >-
          Calculate the budget, and go through the old ReplicaSets twice, the oldest first. In the first round, fewer =
          min(size - available, budget). In the second round, fewer = min(size, budget). It is never below 0, and is
          subtracted from both the size and the budget. Return only the sizes that have changed.
      proportionalSizes:
        question: >-
          Rounded shares rarely add up. Keep count of how much of the change is left. What do you do with the rest at
          the end?
        plan: >-
          Sort the ReplicaSets as the comment says. Give each its rounded share of the change, but no more than is left.
          The first one also gets the rest.
        recipe: >-
          change = new total - totalReplicas(active). Take `oldestFirst(active)`, reverse it if change > 0, and sort it
          by size, the largest first. left begins as change. For each one: share = Math.round(size * new total / former
          total) - size, or 0 if left is 0. It is given min(share, left) if the total grows, and otherwise max(share,
          left). At the end, add what is left to the first one, but do not go below 0.
  - id: "4.6"
    title: Node heartbeats and taint-based eviction
    points: 15
    hours: 3
    files: [nodes/heartbeat.ts, nodes/taints.ts, nodes/eviction.ts]
    size: { functions: 3, lines: 32 }
    tests: [tests/step-6-nodes.test.ts, tests/scenarios-step-6-nodes.test.ts]
    changed:
      2.0.0: >-
        A toleration now counts from `seenMs` instead of the taint's `timeAdded`, and when not-ready and unreachable
        replace each other, `wantedTaints` swaps their NoExecute taints in one check.
    hints:
      observeHeartbeat:
        question: >-
          You cannot trust the time in the Lease. What can you still learn from it, if you read it twice?
        plan: >-
          Keep both fields in `seen`. If one of them is different from last time, or this is the first check, the
          heartbeat is from now. Otherwise it stays as it was.
        recipe: >-
          Put `renewTime` of the Lease and `lastHeartbeatTime` of `nodeCondition(node, 'Ready')` into one string; either
          may be missing. If it equals `before?.seen`, return `before`. Otherwise return { seen, sinceMs: nowMs }.
      wantedTaints:
        question: >-
          What does the first check leave behind that the second check can see? And which taint shows that the evictions
          on this node have begun already?
        plan: >-
          First list the taints that are right now: NoSchedule for each problem, and, unless `noneReady` is true,
          NoExecute for NOT_READY or UNREACHABLE. That one is due if the node has the same key with NoSchedule already,
          or either key with NoExecute. Then compare this list with the taints of the node, by key and effect.
        recipe: >-
          isEvicting = the node has NOT_READY or UNREACHABLE with NoExecute. right = NoSchedule for each of
          `conditionKeys`; and NoExecute for those of these keys that are NOT_READY or UNREACHABLE, if noneReady is
          false, and isEvicting is true or the node has the key with NoSchedule already. kept = the present taints that
          are not ours, or are right by key and effect. missing = those of right that the node does not have. If nothing
          is missing and all are kept, return undefined. Otherwise return kept, and then missing with timeAdded.
      evictionTimeMs:
        question: >-
          Each NoExecute taint has its own time at which the pod must leave: at once, later, or never. Which of these
          times counts?
        plan: >-
          Each NoExecute taint gives one time, from its first matching toleration, or none. The earliest time counts.
        recipe: >-
          For each NoExecute taint, find the first toleration that `tolerates` it. If there is none, return seenMs. If
          its tolerationSeconds is undefined, go on with the next taint. Otherwise note seenMs + max(0, seconds) * 1000.
          Return the earliest noted time, or undefined.
  - id: "4.7"
    title: Endpoints and EndpointSlices
    points: 15
    hours: 3
    showsHarm: true
    files: [endpoints/pod-endpoint.ts, endpoints/pack.ts, endpoints/subsets.ts]
    size: { functions: 2, lines: 37 }
    tests: [tests/step-7-endpoints.test.ts]
    hints:
      targetPort:
        plan: >-
          A number is the answer already. A name is looked up in the ports of all containers, together with the
          protocol.
        recipe: >-
          target = port.targetPort ?? port.port. If it is a number, return it. Otherwise look through the ports of all
          containers for one with this name and the same protocol (?? 'TCP' on both sides), and return its
          containerPort.
      packSlices:
        question: >-
          Go through the slices of one group, and cross off the endpoints that they contain already. What is left? And
          how do you know in the end which slices have changed?
        plan: >-
          For each group, make a draft of each slice with its ports, with the endpoints that are still wanted. Put the
          other endpoints into these drafts, or into new ones. Only at the end, compare the drafts with the slices.
        recipe: >-
          Put the endpoints of a group into a Map by uid. Make a draft of each existing slice with its ports
          (`isDeepStrictEqual`). The draft gets those of its endpoints that are still in the Map, in their form from the
          Map; delete them there. Each endpoint that is left goes into the draft with the most endpoints below 100, or
          else into a new draft. Remove drafts without endpoints, but if the group has none at all, keep or make exactly
          one. A draft without a slice is a creation, and one whose endpoints differ from its slice is an update. Slices
          without a draft are deletions.
  - id: "4.8"
    title: Garbage collection and namespace deletion
    points: 15
    hours: 3
    showsHarm: true
    files: [garbage/collect.ts, namespaces/reconcile.ts]
    size: { functions: 4, lines: 32 }
    tests: [tests/step-8-garbage.test.ts, tests/scenarios-step-8-garbage.test.ts]
    changed:
      2.0.0: >-
        `collect` now deletes an object that has the finalizer `orphan` or `foregroundDeletion` with the policy of that
        finalizer.
    hints:
      collect:
        question: >-
          Count the owners by state. What happens if all are present, if some are, and if none is? An object without any
          owner has lost nobody.
        plan: >-
          An owner counts only while it is present. If all are, do nothing. If some are, forget the others. If none is,
          delete the object: in the Foreground if an owner is waiting and the object has dependents itself, and
          otherwise with the policy that its own finalizers ask for.
        recipe: >-
          leaving = the owners that are not present. If there is none, return []. If some other owner is present, return
          [forgetOwners(item, the uids of leaving)]. Otherwise return [deletion(item, policy)]. The policy is
          'Foreground' if an owner is waiting and the item has dependents. If not, it is 'Orphan' if the item's
          finalizers have ORPHAN, 'Foreground' if they have FOREGROUND, and otherwise 'Background'.
      awaitDependents:
        question: >-
          A dependent may have several owner references. Which of them says whether it blocks this owner?
        plan: >-
          Do nothing while a dependent blocks this owner. Otherwise, take the finalizer away.
        recipe: >-
          If any dependent has an owner reference with the item's uid and blockOwnerDeletion, return []. Otherwise
          return [removeFinalizer(item, FOREGROUND)].
      orphanDependents:
        question: >-
          Without its finalizer, the owner is gone at once. What would happen to a dependent that still names it?
        plan: >-
          First remove the reference from each dependent, and only then the finalizer. After a crash in between, the
          finalizer brings you back here.
        recipe: >-
          Return forgetOwners(dependent, [the uid of the item]) for each dependent, and then removeFinalizer(item,
          ORPHAN).
      reconcileNamespace:
        question: >-
          Is anything left? If so, which deletions are still needed, and does the status say the right thing already?
        plan: >-
          While there are contents, delete those that are not being deleted, write the status if it differs, and ask to
          look again. Only without contents, remove the finalizer.
        recipe: >-
          Without a deletionTimestamp, return no actions. With contents: deletion(item, 'Background') for each one
          without a deletionTimestamp. Unless `remainingStatus` is `isDeepStrictEqual` to the present status, add { do:
          'update', resource: 'namespaces', subresource: 'status', object: { ...namespace, status } }. Set
          requeueAfterMs. Without contents: if spec.finalizers has FINALIZER, return such an update of the subresource
          'finalize', with a spec that lacks it.
  - id: "4.9"
    title: Cloud controller manager
    points: 5
    hours: 1.5
    files: [cloud/load-balancer.ts]
    size: { functions: 1, lines: 16 }
    tests: [tests/step-9-load-balancer.test.ts, tests/scenarios-step-9-load-balancer.test.ts]
    hints:
      reconcileLoadBalancer:
        question: >-
          Is this Service yours at all? If so, what should its ingress contain now? Answer that for every type of
          Service, and only then look at what it contains.
        plan: >-
          Work out the wanted list, which is empty for other types, and compare it with the present one. Write only if
          they differ, and keep the rest of the status. The notes depend on which of the two lists is empty.
        recipe: >-
          Return no actions if the Service has a deletionTimestamp or a loadBalancerClass. before = the ingress in the
          status, or []. after = the entries for `ingressAddresses` if the type is LoadBalancer, or []. If they are
          `isDeepStrictEqual`, return no actions. Otherwise return { do: 'update', resource: 'services', subresource:
          'status', object }, where object is the Service with the status { ...status, loadBalancer: { ingress: after }
          }; without addresses, loadBalancer is {}. If before is empty, the notes ensuring and ensured go around it. If
          after is empty, deleting and deleted do.
  - id: "4.10"
    title: Leader election
    points: 10
    hours: 1.5
    star: true
    files: [leader-election/election.ts]
    size: { functions: 2, lines: 20 }
    tests: [tests/step-10-leader-election.test.ts, tests/scenarios-step-10-leader-election.test.ts]
    hints:
      observe:
        question: >-
          Two machines never agree on the time. What can a candidate know for certain about the Lease, if it uses only
          its own clock?
        plan: >-
          Measure how long the Lease has not changed. With the same resourceVersion, the earlier observation stays.
          Otherwise, and at the first read, the time is now.
        recipe: >-
          If there is an earlier observation, and `before.lease?.metadata.resourceVersion` equals that of `lease`,
          return `before`. Otherwise return { lease, sinceMs: nowMs }.
      electionStep:
        question: >-
          There are four cases: no Lease, your own, one that is still valid, and one that you may take. Which time tells
          you whether it is still valid, without the clock of another machine?
        plan: >-
          Create a missing Lease, and renew your own. Take that of another if it has no holder, or if its duration has
          passed since `sinceMs`. Otherwise wait. An update keeps the metadata, with its resourceVersion.
        recipe: >-
          Without a Lease, create it with the namespace and name of the candidate, and 0 transitions. If you are the
          holder, update only renewTime. If the holder is not empty, and nowMs < sinceMs + leaseDurationSeconds * 1000,
          wait. Otherwise update { ...lease, spec } with all five fields, and (leaseTransitions ?? 0) + 1.
  - id: "4.11"
    title: Job
    points: 10
    hours: 2
    star: true
    files: [workloads/job.ts]
    size: { functions: 2, lines: 22 }
    tests: [tests/step-11-job.test.ts]
    hints:
      countFinished:
        question: >-
          Adding one must happen in the same write as something that stops you from adding one again. What can that be?
        plan: >-
          A finished pod with the finalizer that is in neither list is added to its list. A listed uid stays while its
          pod has the finalizer. When the pod has lost it, or is gone, the uid leaves the list and the number grows.
          Other pods change nothing.
        recipe: >-
          tracked = the pods with the finalizer, by uid. For successes and failures alike: waiting = the listed uids
          that are in tracked; number = before + listed - waiting; uncounted = waiting, and then the tracked pods that
          `hasSucceeded` (or `hasFailed`) and are in neither list.
      podsWanted:
        question: >-
          Which number makes the caller neither create nor delete a pod?
        plan: >-
          With completions, run `parallelism` pods, but no more than successes are missing. Without completions, run
          `parallelism` pods until the first success, and after it those that are active.
        recipe: >-
          With suspend, return 0. If completions is undefined, return `active` after a success, and parallelism before.
          Otherwise return min(parallelism, completions - succeeded), but at least 0.
  - id: "4.12"
    title: CronJob
    points: 10
    hours: 3
    star: true
    showsHarm: true
    files: [workloads/cron-job.ts]
    size: { functions: 3, lines: 36 }
    tests: [tests/step-12-cron-job.test.ts]
    changed:
      2.0.0: >-
        `latestDue` must now cope with tens of thousands of missed times in a row, so it cannot follow them by
        recursion.
    hints:
      nextTime:
        question: >-
          Look at the clock on the wall at one moment. If the day is wrong, no hour of it can be right. How far can you
          skip then? And when do you give up?
        plan: >-
          Begin at the next full minute, and read the local clock. Skip a day that does not fit, then an hour, then a
          minute. Give up after `LONGEST_MS`.
        recipe: >-
          ms = the next full minute after afterMs. Repeat until afterMs + LONGEST_MS: read `localTime`. If the month or
          the day is wrong, ms = nextDay; if the hour is wrong, ms = nextHour; if the minute is wrong, add one minute;
          otherwise return ms. If neither kind of day is `*`, one of them has to fit, and otherwise both.
      latestDue:
        question: >-
          `nextTime` only goes forward. Call it again and again until it is later than now: which answer do you want?
          Where can you begin so that there are only few calls?
        plan: >-
          Look at the last hour first. If there is nothing, look at the last day, and so on, but never before `sinceMs`
          or the deadline.
        recipe: >-
          earliest = sinceMs, or with a deadline max(sinceMs, nowMs - deadlineSeconds * 1000). For the spans 1 h, 24 h,
          576 h, …: from = max(earliest, nowMs - span). Follow nextTime from there, and return the last time that is not
          later than nowMs, if there is one. Give up after the round in which from is earliest.
      cronStep:
        plan: >-
          First handle the cases in which nothing starts. The policy matters only if a Job is active.
        recipe: >-
          If the CronJob is suspended, or dueMs is undefined, return { replace: [] }. With Forbid and an active Job,
          return { replace: [], isForbidden: true }. Otherwise create `${name}-${dueMs / MINUTE_MS}`, and replace the
          active Jobs only if the policy is Replace.
  - id: "4.13"
    title: DaemonSet
    points: 10
    hours: 2
    star: true
    files: [workloads/daemon-set.ts]
    size: { functions: 2, lines: 25 }
    tests: [tests/step-13-daemon-set.test.ts]
    changed:
      2.0.0: >-
        Of several pods on a node, `daemonPlan` now keeps one that is bound before an older one that still waits for the
        scheduler.
    hints:
      fitsNode:
        question: >-
          Only the taints matter that the pods do not tolerate. Collect them first. Which effect forbids a pod to stay,
          and which ones forbid it to start?
        plan: >-
          A node that does not match allows nothing. Otherwise, a NoExecute taint that is not tolerated forbids both,
          and such a NoSchedule taint forbids only the start.
        recipe: >-
          If `matchesNode(daemonSet.spec?.template.spec, node)` is false, neither is allowed. repelling = the taints
          that none of `daemonTolerations(daemonSet)` tolerates. mayStay: none of them is NoExecute. mayStart: mayStay,
          and none of them is NoSchedule.
      daemonPlan:
        question: >-
          Go through the nodes. For each one, collect its pods with `nodeOfPod`, also those that do not run. Which
          single pod may stay? And which pods does this walk never reach?
        plan: >-
          For each node: create a pod if one may start and there is none at all. If pods may stay, keep one that has not
          ended and is not being deleted: the oldest bound one, or else the oldest. Delete the others. If pods may not
          stay, delete all. Also delete the unbound pods whose node is gone.
        recipe: >-
          For each node: if mayStart and it has no pod at all, create one. living = its pods that are neither finished
          nor being deleted, the oldest first. The one to keep is the first with a spec.nodeName, or else the first. If
          mayStay, all other pods are unwanted; otherwise all are. Pods without spec.nodeName whose `nodeOfPod` is not
          among the nodes are unwanted, too. Delete the unwanted pods that have no deletionTimestamp.
  - id: "4.14"
    title: StatefulSet
    points: 15
    hours: 2
    star: true
    files: [workloads/stateful-set.ts]
    size: { functions: 2, lines: 25 }
    tests: [tests/step-14-stateful-set.test.ts]
    hints:
      ordinalOf:
        plan: >-
          Cut off the name of the StatefulSet and the hyphen. All that is left must be digits.
        recipe: >-
          The name must start with the name of the StatefulSet and a hyphen. Test the rest with /^\d+$/, and return it
          as a number.
      orderedStep:
        question: >-
          Three pods are wanted, and the second one is missing. What may happen to the third one in the meantime? Make a
          list of the wanted ordinals, and look at surplus pods only if a walk through this list reaches its end.
        plan: >-
          Go through the wanted ordinals, the lowest first, and stop at the first pod that is missing, has ended, is
          being deleted or is not available. Only if all are healthy, look at the surplus pods. For Parallel, collect
          all that is missing, has ended or is surplus.
        recipe: >-
          For each wanted ordinal: without a member, create it; with a deletionTimestamp, do nothing; if it is finished,
          delete it; if it is not available, do nothing. Each of these ends the walk. After the walk, delete the surplus
          member with the highest ordinal, unless any surplus one has a deletionTimestamp. For Parallel: create all
          wanted ordinals without a member, and delete all members that are finished or surplus and have no
          deletionTimestamp.
  - id: "4.15"
    title: Updating DaemonSets and StatefulSets
    points: 10
    hours: 1.5
    star: true
    files: [workloads/updates.ts]
    size: { functions: 2, lines: 15 }
    tests: [tests/step-15-updates.test.ts]
    changed:
      2.0.0: >-
        Old pods of a DaemonSet that are not available now count against `maxUnavailable`, although they are still all
        replaced.
    hints:
      daemonPodsToReplace:
        question: >-
          Divide the pods into three groups: being deleted, not available, and working. Which groups use up the budget,
          and which pods need it?
        plan: >-
          All pods that are being deleted or are not available have used a part of `maxUnavailable`. The rest is for old
          pods that work. Old pods that are broken all go, even if nothing is left.
        recipe: >-
          missing = the pods that are being deleted, or are not available. Of the old pods that are not being deleted,
          return all that are not available, and max(0, maxUnavailable - missing) of the others.
      nextToReplace:
        question: >-
          The members come in any order. Which of them may be updated at all? And what must be true of the other pods
          before you may delete one that works?
        plan: >-
          Look at the old pods from the highest ordinal down to the partition. A broken one can go at once. Otherwise,
          the first one is the answer, but only if no pod is unavailable or being deleted.
        recipe: >-
          For OnDelete, return undefined. first = (ordinals.start ?? 0) + (partition ?? 0). Keep the members from first
          on that are neither updated nor being deleted, the highest ordinal first. If one of them is not available,
          return its pod. Otherwise, return the first one's pod if every member is available and not being deleted.
  - id: "4.16"
    title: Horizontal Pod Autoscaling
    points: 10
    hours: 2
    star: true
    showsHarm: true
    files: [workloads/autoscaler.ts]
    size: { functions: 2, lines: 27 }
    tests: [tests/step-16-autoscaler.test.ts]
    hints:
      proposedReplicas:
        question: >-
          Which usage of the unknown pods speaks most against the change that the measured pods ask for?
        plan: >-
          Calculate the ratio twice: first of the measured pods, to learn the direction, and then of all pods. Below 1,
          the unknown ones count as busy, and above 1 as idle. If either ratio is within the tolerance, or they are on
          different sides of 1, the number stays.
        recipe: >-
          ratio = the sum of usage * 100 / the sum of request / targetPercent. It is calm if Math.abs(1 - ratio) <=
          TOLERANCE. If the ratio of the measured pods (usage !== undefined) is calm, return current. Then take all
          pods: an unknown one uses request * max(100, targetPercent) / 100 if the first ratio was below 1, and
          otherwise 0. If this ratio is calm, or on the other side of 1, return current. Otherwise return
          Math.ceil(ratio * current).
      stabilized:
        plan: >-
          A proposal that is not smaller than `current` is taken as it is. A smaller one is replaced by the highest
          proposal of the window, itself included, but by no more than `current`.
        recipe: >-
          If proposed >= current, return proposed. Otherwise take the highest of proposed and the proposals with atMs >
          nowMs - windowMs, but at most current.
  - id: "4.17"
    title: Binding persistent volumes
    points: 10
    hours: 2.5
    star: true
    files: [volumes/binding.ts]
    size: { functions: 4, lines: 27 }
    tests: [tests/step-17-volumes.test.ts]
    changed:
      2.0.0: >-
        A reserved volume must now have the claim's modes (`hasModes`), and the annotation `BIND_COMPLETED` alone says
        that a claim was bound: a claim without it still needs the write `volumeName`, and one with it but without a
        `volumeName` is Lost.
    hints:
      isReservedFor:
        question: >-
          A claim is deleted, and a new one gets its name. Which field tells the two apart, and what if the claimRef
          lacks it?
        plan: >-
          Namespace and name must be those of the claim. The uid must be, too, if the reference has one.
        recipe: >-
          The claimRef must exist, with the claim's namespace and name. Its uid must be missing, or be that of the
          claim.
      bestVolume:
        question: >-
          Which demands hold for every volume, and which ones only for a volume that nobody has reserved?
        plan: >-
          First leave out the volumes that no claim of this size can have. Then look for a reserved one with the right
          modes, and only then for the smallest free one.
        recipe: >-
          Leave out the volumes that are too small (`memoryBytes` of both sizes) or are being deleted. Return the first
          reserved one for which `hasModes` is true, if there is one. Otherwise keep those without a claimRef that are
          Available, have the same class (?? '' on both sides), and for which `offers` is true. Return the smallest.
      bindingStep:
        question: >-
          Only the two references count. Which volume does the claim name? Which claim does the claimRef name, and does
          it have a uid? With these answers, each state has exactly one next step.
        plan: >-
          A claim that was bound, and names no volume, is Lost. For any other, find the volume. If it is missing or
          another's, the claim is Pending or Lost. If its claimRef lacks the uid, write that. If the claim was not bound
          yet, write its volumeName. Otherwise it is Bound.
        recipe: >-
          wasBound = the claim has the annotation. If it was bound and has no volumeName, the phase is Lost. volume =
          the named one, or without a name `bestVolume`. If there is none, or it has a claimRef and is not reserved for
          this claim, the phase is Lost if wasBound, and otherwise Pending. If there is no claimRef with a uid, write
          'claimRef'. Otherwise the phase is Bound if wasBound; if not, write 'volumeName'.
      afterRelease:
        plan: >-
          The claim is gone if no claim has the uid of the claimRef. Only then does the policy matter.
        recipe: >-
          Return undefined if there is no claimRef with a uid, or if that is the uid of the claim. Otherwise return
          'Delete' if the policy is Delete, and 'Retain' if not.
  - id: "4.18"
    title: A small controller manager
    points: 30
    hours: 6
    whole: true
    files: [small-controllers.ts]
    size: { functions: 1, lines: 140 }
    tests: [tests/step-18-small-controllers.test.ts]
    changed:
      2.1.0: >-
        The tests' API server now fills in defaults and validates, as a cluster does. So a stored slice or status can
        differ from what you have sent. Compare them with `hasFields`.
      2.2.0: >-
        A pod gets the annotations of its template. After an outage of the API server, each node gets its full time
        again. A new last stage checks all invariants under long, repeated and combined faults.
    hints:
      stage 1:
        question: >-
          Forget the events. Look at one ReplicaSet and its pods as they are now: what is the difference?
        plan: >-
          Write one function for a ReplicaSet: count its active pods, create or delete the difference, and write the
          status if it differs. A pass calls it for all ReplicaSets, and then deletes the pods whose ReplicaSet is gone.
        recipe: >-
          Cache ReplicaSets and pods. Own pods are those whose `controllerOf` has the uid of the set. Create with
          `generateName` and `referenceTo`; delete with the uid as a precondition. A pod is garbage if its owner has the
          kind ReplicaSet, and no set has that uid.
      stage 2:
        question: >-
          What should the slice of a Service contain now? And how do you notice that it does already?
        plan: >-
          Build the wanted endpoints and ports in a fixed order, compare them with the slice, and write only a
          difference. A slice named as its Service cannot be created twice.
        recipe: >-
          Sort the selected pods that have an address by name, build `endpoints` and `ports`, and create the slice, or
          update it unless `hasFields(slice, { endpoints, ports })`. Delete a slice whose Service is gone, by uid.
      stage 3:
        question: >-
          The clock of a node may be wrong, and your own connection may be broken. What can you still be sure of?
        plan: >-
          Compare each Lease with the one that you saw before, not with your clock. Count only silence that you have
          really observed, and begin again after an outage.
        recipe: >-
          In a loop of its own: every 5 seconds list the Leases, and count for each node the lists in a row with the
          same `renewTime`; from 8 on, set Ready to Unknown and delete its active pods. If a list fails, forget all
          counts.
      stage 4:
        question: >-
          Ask of every write: what happens if the cache is 10 seconds old, and I send this again?
        plan: >-
          An update of an old version is refused, and so is a second object with the same name. Creating a pod with
          `generateName` is not, and neither is a deletion. So let the cache tell you only when to look, and ask the API
          server before you act.
        recipe: >-
          If the cached active pods of a set are not `replicas`, `list` the namespace and count again. If no cached
          owner has the uid, `get` the owner, and delete unless it has that uid.
      stage 5:
        question: >-
          A request has failed. What do you know about the cluster now, and what do you not know?
        plan: >-
          A request without an answer may have happened, so count again before you repeat it. Only NotFound says that an
          object is gone. A failure ends the work on one object, and not the pass.
        recipe: >-
          Do the work for each object in `loop.attempt`, and let the first error end it. Use `unlessMissing` for the
          `get` of an owner.
      stage 6:
        question: >-
          You are killed after any one write. Does the next pass see what is left to do?
        plan: >-
          Let no write depend on your memory of an earlier one. A node that is Unknown already may still have pods to
          delete.
      stage 7:
        question: >-
          The report lists the few faults and changes that matter. What did your code believe after the last of them?
        plan: >-
          Look for something that you remember, or take from a cache, and that is no longer true. A node can die again, a
          name can belong to a new object, and a request that has failed can still arrive.
  - id: "4.19"
    title: An operator of your own
    points: 40
    hours: 5.5
    star: true
    whole: true
    files: [operator.ts]
    size: { functions: 1, lines: 126 }
    tests: [tests/step-19-operator.test.ts]
    changed:
      2.1.0: >-
        The tests now check the limit of 60 seconds after a long outage, too. The given reconcile loop waits longer by
        then, so call `loop.enqueueAfter(key, 30_000)` when a reconcile fails.
    hints:
      stage 1:
        question: >-
          The definition may be missing, or be an older one. Which writes cover both?
        plan: >-
          Correct the definition if it exists, and create it if not. Its schema must name every field of the type
          Website.
        recipe: >-
          Patch the definition, or create it after NotFound.
      stage 2:
        question: >-
          Write one function that gets only the key of a Website, and knows nothing about what has happened. What must
          it look at?
        plan: >-
          Each change of a Website or of a child only adds the key to the queue. The reconcile compares each child with
          what it should be. Let each error end the reconcile.
        recipe: >-
          Subscribe to four informers; wait until all are synced; start the loop. A child: missing → create it, with the
          owner reference; controllerOf(child)?.uid is not the Website's → throw; one of your fields differs → patch.
      stage 3:
        question: >-
          At which moment is `observedGeneration` true?
        plan: >-
          Write the status last, when the children have the spec of this generation.
        recipe: >-
          Compare, then update(WEBSITES, { ...website, status }, 'status').
      stage 4:
        question: >-
          The Website is deleted just after you have created its record. Who still knows about the record?
        plan: >-
          The reconcile has two halves. For a Website that is being deleted: remove the records, then the finalizer.
          Otherwise: add the finalizer before you create a record.
        recipe: >-
          Record: find; create one if none has the Service's clusterIP; delete all others.
      stage 5:
        question: >-
          Each write causes an event. What ends this circle?
        plan: >-
          Compare before each write, and only the fields that you set: the server adds others.
        recipe: >-
          Use `hasFields` for the children and the status.
      stage 6:
        question: >-
          If the process dies after any of its writes, does the next call still find all that it needs?
        plan: >-
          Write the finalizer, the children, the record and the status, in this order. Do not use the status as a
          memory: ask the provider each time which records exist.
      stage 7:
        question: >-
          Your cache is three seconds old. Which of your writes would do harm then?
        plan: >-
          A write that depends on what you have read must fail if the object has changed since.
        recipe: >-
          Patch the whole list of finalizers together with metadata.resourceVersion, and go on with the Website that the
          patch returns.
      stage 8:
        question: >-
          After a restart, each object arrives as added. Does your code depend on the type of an event?
        plan: >-
          Treat all events alike, and decide from the objects. Tell an old Website from a new one with its name by the
          uid.
  - id: "4.20"
    title: A small Deployment controller
    points: 15
    hours: 3
    star: true
    whole: true
    encore: true
    files: [small-deployments.ts]
    size: { functions: 1, lines: 62 }
    tests: [tests/step-20-small-deployments.test.ts]
    changed:
      2.1.0: >-
        The tests' API server now leaves out counts of 0, as a cluster does. So compare a status with `hasFields`.
      2.2.0: >-
        A request can arrive after its error, so scale a ReplicaSet only in the version that you have read. A new last
        stage checks all invariants under long, repeated and combined faults.
    hints:
      stage 1:
        question: >-
          Look at the ReplicaSets of one Deployment as they are now. Which one is missing, and which ones have no owner
          any more?
        plan: >-
          Find the ReplicaSets by the uid of their owner. Create the current one if it is missing, and give it the pods.
          Delete those whose Deployment is gone.
        recipe: >-
          If none `isCurrent`, create `replicaSetFor` and return. If no Deployment has the uid of the owner, delete the
          ReplicaSet, with its uid as a precondition.
      stage 2:
        question: >-
          Do not think of an update as a sequence of steps. How many pods should each ReplicaSet want at this moment?
        plan: >-
          The old ReplicaSets keep only as many ready pods as the current one still lacks. The current one gets the room
          that they leave. Scale the old ones first.
        recipe: >-
          missing = max(0, wanted − readyOf(current)). Each old one: keep = min(readyOf(set), missing − kept). The
          current one: min(wanted, wanted + 1 − kept).
      stage 3:
        question: >-
          Which of the numbers that you use can be out of date?
        plan: >-
          A cache may still show pods that you have given up, or lack a new Deployment. So count in a fresh list, and
          ask the API server before you delete. Add up the status from all ReplicaSets.
        recipe: >-
          `list` the ReplicaSets before you scale. Update the status, unless `hasFields`. If no cached Deployment has
          the owner's uid, `get` it, and delete the ReplicaSet unless it has that uid.
      stage 4:
        question: >-
          The report lists the few faults and changes that matter. What had changed between your read and your write?
        plan: >-
          Compute each number anew from the ReplicaSets as they are stored, also if it is lower than before. Write it with
          `update`, so that the API server refuses a request that a newer one has overtaken.
