number: 4
title: Controllers
core:
  steps: ["4.2", "4.3", "4.6"]
  built: >-
    You have built controllers that heal a cluster. They keep the right number of pods although their cache lags, and
    notice a dead node without trusting its clock.
steps:
  - id: "4.1"
    title: Informers
    points: 15
    hours: 4
    files: [informer-store.ts]
    order:
      - InformerStore.nextRequest
      - InformerStore.replace
      - InformerStore.interrupted
      - InformerStore.apply
      - InformerStore.byIndex
    tests: [tests/step-1-informer.test.ts, tests/step-1-informer.wire.test.ts]
    hints:
      InformerStore.nextRequest:
        question: >-
          One field of the class says whether there is a place from which to continue. Read its comment, and the type
          `NextRequest`.
        recipe: >-
          If `#resourceVersion` is undefined, return `{ request: 'list' }`. Otherwise, return a watch with that
          resourceVersion.
      InformerStore.replace:
        question: >-
          Write two private methods: one puts an object into the copy, and the other removes a key. Each returns the
          deltas that it caused, and keeps the indexes up to date. Which objects of the copy must go?
        recipe: >-
          To put an object, look at the one with the same key. If it has the same resourceVersion, return [].
          Otherwise remove it from its index entries, store the new object, index it by `fieldValues`, and return one
          delta. Now, for each key in the copy, remove it unless the list has this key with the same uid. Then put
          each object of the list, and store the resourceVersion of the list.
      InformerStore.interrupted:
        question: >-
          After which errors must `nextRequest` ask for a list? What does it look at to decide that?
        recipe: >-
          Set `#resourceVersion` to undefined for Expired and Gone. Do nothing for other reasons, and never clear the
          copy.
      InformerStore.apply:
        question: >-
          An event has a type, and it causes a change in your copy. Which of the two should your subscribers hear
          about? `replace` has done the same for many objects.
        recipe: >-
          Store the event's resourceVersion first. A BOOKMARK gives []. For DELETED, remove the key, with the event's
          object in the delta. For the other types, put the object.
      InformerStore.byIndex:
        question: >-
          The lookup only reads `#indexes`. Which methods must have kept it up to date? Think of an object whose field
          changes.
        recipe: >-
          Get the index's Map, and throw an Error if there is none. Then turn the keys of this value into objects.
          Wherever an object is stored or removed, first delete its key under the `fieldValues` of the old object.
  - id: "4.2"
    title: Workqueue and rate limiting
    points: 10
    hours: 3
    files: [workqueue.ts, rate-limiter.ts]
    tests: [tests/step-2-workqueue.test.ts]
    hints:
      Workqueue.add:
        question: >-
          `#dirty` means "somebody must process this key", and `#processing` means "somebody is doing it now". In which
          of the two may a key in `#queue` be?
        recipe: >-
          Return if the key is dirty. Otherwise make it dirty, and push it to the queue unless it is being processed.
      Workqueue.addAfter:
        recipe: >-
          With a delay of 0 or less, call `add`. Otherwise store `nowMs + delayMs` in `#due`, unless the key has an
          earlier time there.
      Workqueue.take:
        question: >-
          The queue has no timer, so this method must notice that a delay is over. And in which sets is a key while a
          worker has it?
        recipe: >-
          Sort the entries of `#due` whose time is not later than `nowMs`, the earliest first. Delete each one there,
          and `add` it. Then shift a key from the queue. If there is one, it is no longer dirty, but being processed.
      Workqueue.done:
        question: >-
          A key was added while a worker had it. In which set can you see that?
        recipe: >-
          Delete the key from `#processing`. If it is dirty, push it to the queue.
      TokenBucket.reserveMs:
        question: >-
          Let the number of tokens go below zero. What does a bucket with -3 tokens tell you about the wait?
        recipe: >-
          Add 10 tokens for each second since `#countedAtMs` (none at the first call), but keep at most 100. Store
          `nowMs`, and take one token. If the number is now negative, return -tokens / 10 seconds, in milliseconds.
          Otherwise return 0.
      RateLimiter.delayMs:
        recipe: >-
          Read the earlier failures of the key (0 if there are none), and store one more. Its own delay is 5 * 2 **
          (earlier failures), but at most `LONGEST_DELAY_MS`. Return the larger of that and `reserveMs` of the bucket.
  - id: "4.3"
    title: ReplicaSet and ReplicationController
    points: 20
    hours: 6
    files: [claims.ts, replicaset/slow-start.ts, replicaset/expectations.ts, replicaset/reconcile.ts, replicaset/ranking.ts]
    tests: [tests/step-3-replicaset.test.ts]
    hints:
      claim:
        question: >-
          A candidate has one of three controllers: you, another one, or none. And it matches the selector, or not. In
          which of these six cases does a deletion change the answer?
        recipe: >-
          Skip a candidate whose `controllerOf` has another uid. If it has your uid: claim it if it matches; otherwise
          release it, unless the owner has a deletionTimestamp. If it has no controller: adopt and claim it if it
          matches, and neither it nor the owner has a deletionTimestamp.
      slowStartBatches:
        recipe: >-
          Begin with the size 1. While something is left, push the smaller of the size and the rest, subtract it, and
          double the size.
      Expectations.expect:
        recipe: >-
          Set the entry of the key in `#expected`: the number of creations, a new Set of the deletions, and `nowMs`.
      Expectations.creationSeen:
        recipe: >-
          If the key has an entry whose `creations` is above 0, subtract 1.
      Expectations.deletionSeen:
        recipe: >-
          If the key has an entry, delete the pod from its Set.
      Expectations.met:
        question: >-
          There are three reasons why a controller need not wait. The head of the file names the one that has to do with
          time.
        recipe: >-
          Return true if the key has no entry, if its entry has no creations and no deletions left, or if `nowMs -
          sinceMs` is more than `TIMEOUT_MS`.
      reconcileReplicaSet:
        question: >-
          Before you count pods, decide which of them are yours. And before you act on the number, ask whether the copy
          shows your own last writes.
        recipe: >-
          claims = claim(owner, podSelector(owner), pods.filter(isActive)). Begin with claimPatches('pods', owner,
          claims). missing = (spec.replicas ?? 1) - claimed.length. If expectationsMet, and the owner has no
          deletionTimestamp: for missing > 0, add createPods(owner, min(missing, 500)); for missing < 0, add
          deletePods(owner, podsToDelete(claimed, min(-missing, 500), world.neighbours)). Then add statusUpdate of the
          claimed pods, if it is defined. Their nextAvailableMs gives requeueAfterMs.
      podsToDelete:
        question: >-
          Can you turn each pod into a list of numbers, one for each rule, so that the smaller number is deleted first?
        recipe: >-
          Count the neighbours on each node. The numbers of a pod are: 1 with a node, otherwise 0; the place of its
          phase in `PHASE_ORDER`; 1 if it is ready, otherwise 0; `deletionCost`; and then, each with a minus: the
          neighbours on its node (or 0), `readySinceMs` (or 0), `mostRestarts`, and its creation time. Sort a copy of
          the pods with `firstDifference`, and take the first `count`.
  - id: "4.4"
    title: Deployment and the Recreate strategy
    points: 10
    hours: 3
    files: [deployment/template-hash.ts, deployment/rollout.ts, deployment/revisions.ts, deployment/recreate.ts]
    tests: [tests/step-4-deployment.test.ts]
    hints:
      podTemplateHash:
        question: >-
          First make one text of the template and the collision count, then a number of the text, and then letters of
          the number. Which of these steps makes the order of fields unimportant?
        recipe: >-
          text = canonicalJson(template) + (collisionCount || ''). Begin with hash = FNV_OFFSET. For each byte of new
          TextEncoder().encode(text): hash = Math.imul(hash ^ byte, FNV_PRIME) >>> 0. Then replace each digit d of
          String(hash) by ALPHABET[d].
      findNewReplicaSet:
        question: >-
          The template of a ReplicaSet is never exactly that of its Deployment. What must you take away before you
          compare them?
        recipe: >-
          In `oldestFirst(replicaSets)`, find the first one whose template is `isDeepStrictEqual` to that of the
          Deployment, both after `withoutHash`.
      revisionAnnotations:
        question: >-
          Which revision would a brand-new ReplicaSet get? Compare the present revision with that number: in which case
          is there something to remember?
        recipe: >-
          annotations = those of the ReplicaSet, overwritten by those of the Deployment that are not in NOT_INHERITED.
          next = the highest `revisionOf` the old ReplicaSets (or 0), plus 1. If its own revision is at least next,
          return the annotations. Otherwise append its own revision to the history, unless it is 0, and set REVISION to
          String(next).
      recreateStep:
        question: >-
          Does an old ReplicaSet still want pods? Does an old pod still run? Ask in this order. How can you tell an old
          pod from a new one?
        recipe: >-
          If old ReplicaSets have `replicasOf` above 0, return `scaleTo` with 0 for each of them. A pod is old if the
          uid of its `controllerOf` is not that of the new ReplicaSet. If an old pod is not `isFinished`, return {
          scaleTo: {} }. Without a new ReplicaSet, return { createWith: wanted, scaleTo: {} }. Otherwise scale it to
          wanted, unless it has that size.
  - id: "4.5"
    title: Rolling updates and rollbacks
    points: 20
    hours: 6.5
    files: [deployment/fenceposts.ts, deployment/rolling-update.ts, deployment/proportions.ts, deployment/history.ts, deployment/status.ts]
    tests: [tests/step-5-rolling-update.test.ts, tests/step-5-deployment.wire.test.ts]
    hints:
      resolveFenceposts:
        recipe: >-
          A number stays as it is. A percentage is Number.parseInt(text, 10) * replicas / 100, in this order, with
          Math.ceil for maxSurge and Math.floor for maxUnavailable. If both results are 0, maxUnavailable is 1.
      newReplicaSetSize:
        question: >-
          How many pods may exist in all, and how many do the ReplicaSets ask for now? The difference is the room to
          grow.
        recipe: >-
          current = its replicas, or 0 if it does not exist. room = wanted + maxSurge(deployment) -
          totalReplicas(allReplicaSets(rollout)), but at least 0. Return the smaller of current + room and wanted.
      oldReplicaSetSizes:
        question: >-
          The comment gives the budget. How much of it may one ReplicaSet use in the first round, and how much in the
          second? A status leaves out a number that is 0.
        recipe: >-
          Calculate the budget, and go through the old ReplicaSets twice, the oldest first. In the first round, fewer =
          min(size - available, budget). In the second round, fewer = min(size, budget). It is never below 0, and is
          subtracted from both the size and the budget. Return only the sizes that have changed.
      proportionalSizes:
        question: >-
          Rounded shares rarely add up. Keep count of how much of the change is left. What do you do with the rest at
          the end?
        recipe: >-
          change = new total - totalReplicas(active). Take `oldestFirst(active)`, reverse it if change > 0, and sort it
          by size, the largest first. For each one: share = Math.round(size * new total / former total) - size. It is
          given min(share, left) if the total grows, and otherwise max(share, left); left begins as change. At the end,
          add what is left to the first one, but do not go below 0.
      obsoleteReplicaSets:
        question: >-
          First choose the ReplicaSets above the limit, and only then ask which of them may go. How many do you choose
          if there are fewer than the limit?
        recipe: >-
          Leave out those with a deletionTimestamp, and sort the others by `revisionOf`. Take the first max(0, length -
          limit). Of these, return those with no replicas in spec and status, and whose generation is not above their
          observedGeneration.
      progress:
        question: >-
          Each rule of the comment is one `if` with a `return`. A status leaves out each number that is 0, and the first
          status is missing altogether. Where does that matter?
        recipe: >-
          Give 0 as the default to all numbers of `counts` and of `deployment.status ?? {}`, and find the condition with
          the type Progressing. All pods have the new template if replicas equals updatedReplicas; the difference is the
          number of old pods. Rule 4 needs a condition whose reason is not NewReplicaSetAvailable, and nowMs >
          Date.parse(lastUpdateTime) + seconds * 1000.
  - id: "4.6"
    title: Node heartbeats and taint-based eviction
    points: 15
    hours: 4.5
    files: [nodes/heartbeat.ts, nodes/taints.ts, nodes/eviction.ts]
    tests: [tests/step-6-nodes.test.ts, tests/step-6-nodes.wire.test.ts]
    hints:
      observeHeartbeat:
        question: >-
          A dead node sends nothing, so there is no event. What can you compare each time you look at the node, without
          any clock but your own?
        recipe: >-
          Put `renewTime` of the Lease and `lastHeartbeatTime` of `nodeCondition(node, 'Ready')` into one string; either
          may be missing. If it equals `before?.seen`, return `before`. Otherwise return { seen, sinceMs: nowMs }.
      conditionsWhenSilent:
        question: >-
          The same dead node is checked every few seconds. How do you notice that there is nothing new to write?
        recipe: >-
          Return undefined if nowMs - sinceMs is at most graceMs. Map the present conditions: one in REPORTED_BY_KUBELET
          that is not Unknown gets the four new fields. Then append one with the status Unknown for each type of that
          list that the node lacks. If you have neither changed nor added one, return undefined.
      wantedTaints:
        question: >-
          First make a list of the taints of ours that would be right now. Which of the present taints do you keep, and
          which ones are missing?
        recipe: >-
          right = NoSchedule for each of `conditionKeys`; and NoExecute for those of these keys that are NOT_READY or
          UNREACHABLE, if the node has the key with NoSchedule already and noneReady is false. kept = the present taints
          that are not ours, or are right by key and effect. missing = those of right that the node does not have. If
          nothing is missing and all are kept, return undefined. Otherwise return kept, and then missing with timeAdded.
      tolerates:
        recipe: >-
          Return false if the toleration has an effect that differs from the taint's, or a key that differs; an empty
          one does not count. With the operator Exists, return true. Otherwise the keys must be equal, and so must the
          values, each with ?? ''.
      evictionTimeMs:
        question: >-
          Each NoExecute taint has its own time at which the pod must leave: at once, later, or never. Which of these
          times counts?
        recipe: >-
          For each NoExecute taint, find the first toleration that `tolerates` it. If there is none, return seenMs. If
          its tolerationSeconds is undefined, go on with the next taint. Otherwise note (Date.parse(timeAdded), or
          seenMs) + max(0, seconds) * 1000. Return the earliest noted time, or undefined.
  - id: "4.7"
    title: Endpoints and EndpointSlices
    points: 15
    hours: 5
    files: [endpoints/pod-endpoint.ts, endpoints/pack.ts, endpoints/subsets.ts]
    tests: [tests/step-7-endpoints.test.ts]
    hints:
      targetPort:
        recipe: >-
          target = port.targetPort ?? port.port. If it is a number, return it. Otherwise look through the ports of all
          containers for one with this name and the same protocol (?? 'TCP' on both sides), and return its
          containerPort.
      podEndpoint:
        recipe: >-
          Return { addresses: [podIP], conditions: { ready, serving, terminating }, nodeName, targetRef: { kind: 'Pod',
          namespace, name, uid } }. serving is `isReady(pod)`, and terminating says whether the pod has a
          deletionTimestamp.
      packSlices:
        question: >-
          Put the wanted endpoints of one group into a Map by uid. Go through its slices, and take out of the Map what
          they contain already. What is left in the Map? And how do you know in the end which slices have changed?
        recipe: >-
          For each group, make a draft of each existing slice with its ports (`isDeepStrictEqual`). The draft gets those
          of its endpoints that are still in the Map, in their form from the Map; delete them there. Each endpoint that
          is left goes into the draft with the most endpoints below 100, or else into a new draft. Remove drafts without
          endpoints, but if the group has none at all, keep or make exactly one. A draft without a slice is a creation,
          and one whose endpoints differ from its slice is an update. Slices without a draft are deletions.
      endpointSubsets:
        question: >-
          Pods with equal ports share a subset. What can be the key of a Map that collects them? Sort, and leave out the
          empty lists, only at the end.
        recipe: >-
          For each pod: skip it if it is terminating, unless the Service publishes all. ports = `endpointPorts`, without
          a name that is ''. Skip the pod if ports is empty and the Service has ports. Find or create the subset with
          the key JSON.stringify(ports), and push { ip, nodeName, targetRef } to one of its two lists. At the end, sort
          the subsets by key and both lists by ip, and leave out each empty list.
  - id: "4.8"
    title: Garbage collection and namespace deletion
    points: 15
    hours: 3
    files: [garbage/collect.ts, namespaces/reconcile.ts]
    tests: [tests/step-8-garbage.test.ts, tests/step-8-garbage.wire.test.ts]
    hints:
      collect:
        question: >-
          Count the owners by state. What happens if all are present, if some are, and if none is? An object without any
          owner has lost nobody.
        recipe: >-
          leaving = the owners that are not present. If there is none, return []. If some other owner is present, return
          [forgetOwners(item, the uids of leaving)]. Otherwise return [deletion(item, policy)], with 'Foreground' if an
          owner is waiting and the item has dependents, and 'Background' if not.
      awaitDependents:
        question: >-
          A dependent may have several owner references. Which of them says whether it blocks this owner?
        recipe: >-
          If any dependent has an owner reference with the item's uid and blockOwnerDeletion, return []. Otherwise
          return [removeFinalizer(item, FOREGROUND)].
      orphanDependents:
        question: >-
          Without its finalizer, the owner is gone at once. What would happen to a dependent that still names it?
        recipe: >-
          Return forgetOwners(dependent, [the uid of the item]) for each dependent, and then removeFinalizer(item,
          ORPHAN).
      reconcileNamespace:
        question: >-
          Is anything left? If so, which deletions are still needed, and does the status say the right thing already?
        recipe: >-
          Without a deletionTimestamp, return no actions. With contents: deletion(item, 'Background') for each one
          without a deletionTimestamp. Unless `remainingStatus` is `isDeepStrictEqual` to the present status, add { do:
          'update', resource: 'namespaces', subresource: 'status', object: { ...namespace, status } }. Set
          requeueAfterMs. Without contents: if spec.finalizers has FINALIZER, return such an update of the subresource
          'finalize', with a spec that lacks it.
  - id: "4.9"
    title: Cloud controller manager
    points: 5
    hours: 2
    files: [cloud/load-balancer.ts]
    tests: [tests/step-9-load-balancer.test.ts, tests/step-9-load-balancer.wire.test.ts]
    hints:
      ingressAddresses:
        recipe: >-
          Keep the nodes that have no deletionTimestamp, whose label EXCLUDE_NODE is undefined (its value may be ''),
          and that have a condition with the type 'Ready' and the status 'True'. Of their `status.addresses`, take the
          `address` of each InternalIP, and sort these.
      reconcileLoadBalancer:
        question: >-
          Is this Service yours at all? If so, what should its ingress contain now? Answer that for every type of
          Service, and only then look at what it contains.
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
    hours: 2
    star: true
    files: [leader-election/election.ts]
    tests: [tests/step-10-leader-election.test.ts, tests/step-10-leader-election.wire.test.ts]
    hints:
      observe:
        question: >-
          Two machines never agree on the time. What can a candidate know for certain about the Lease, if it uses only
          its own clock?
        recipe: >-
          If there is an earlier observation, and `before.lease?.metadata.resourceVersion` equals that of `lease`,
          return `before`. Otherwise return { lease, sinceMs: nowMs }.
      electionStep:
        question: >-
          There are four cases: no Lease, your own, one that is still valid, and one that you may take. Which time tells
          you whether it is still valid, without the clock of another machine?
        recipe: >-
          Without a Lease, create it with the namespace and name of the candidate, and 0 transitions. If you are the
          holder, update only renewTime. If the holder is not empty, and nowMs < sinceMs + leaseDurationSeconds * 1000,
          wait. Otherwise update { ...lease, spec } with all five fields, and (leaseTransitions ?? 0) + 1.
      released:
        recipe: >-
          Return { ...lease, spec }, where spec is the old one with holderIdentity: '', leaseDurationSeconds: 1, and
          toMicroTime(nowMs) for both times.
  - id: "4.11"
    title: Job
    points: 10
    hours: 3
    star: true
    files: [workloads/job.ts]
    tests: [tests/step-11-job.test.ts]
    hints:
      countFinished:
        question: >-
          Ask two questions about each uid: is it in a list of the status? And does its pod still have the finalizer?
          Only one of the four answers makes a number grow.
        recipe: >-
          tracked = the pods with the finalizer, by uid. For successes and failures alike: waiting = the listed uids
          that are in tracked; number = before + listed - waiting; uncounted = waiting, and then the tracked pods that
          `hasSucceeded` (or `hasFailed`) and are in neither list.
      podsWanted:
        question: >-
          Ask first whether the Job is suspended, and then whether it has completions. Is 0 the same as a missing
          number?
        recipe: >-
          With suspend, return 0. If completions is undefined, return `active` after a success, and parallelism before.
          Otherwise return min(parallelism, completions - succeeded), but at least 0.
      jobVerdict:
        recipe: >-
          If failed > (backoffLimit ?? 6), return 'BackoffLimitExceeded'. If the Job is not suspended, has a startTime,
          its activeDeadlineSeconds is not undefined, and nowMs - Date.parse(startTime) >= seconds * 1000, return
          'DeadlineExceeded'. If active is 0 and succeeded >= (completions ?? 1), return 'Complete'.
  - id: "4.12"
    title: CronJob
    points: 10
    hours: 3
    star: true
    files: [workloads/cron-job.ts]
    tests: [tests/step-12-cron-job.test.ts]
    hints:
      nextTime:
        question: >-
          Look at the clock on the wall at one moment. If the day is wrong, no hour of it can be right. How far can you
          skip then? And when do you give up?
        recipe: >-
          ms = the next full minute after afterMs. Repeat until afterMs + LONGEST_MS: read `localTime`. If the month or
          the day is wrong, ms = nextDay; if the hour is wrong, ms = nextHour; if the minute is wrong, add one minute;
          otherwise return ms. If neither kind of day is `*`, one of them has to fit, and otherwise both.
      latestDue:
        question: >-
          `nextTime` only goes forward. Call it again and again until it is later than now: which answer do you want?
          Where can you begin so that there are only few calls?
        recipe: >-
          earliest = sinceMs, or with a deadline max(sinceMs, nowMs - deadlineSeconds * 1000 - 1). The - 1 keeps a time
          exactly at the deadline. For the spans 1 h, 24 h, 576 h, …: from = max(earliest, nowMs - span). Follow
          nextTime from there, and return the last time that is not later than nowMs, if there is one. Give up after the
          round in which from is earliest.
      cronStep:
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
    tests: [tests/step-13-daemon-set.test.ts]
    hints:
      fitsNode:
        question: >-
          Only the taints matter that the pods do not tolerate. Collect them first. Which effect forbids a pod to stay,
          and which ones forbid it to start?
        recipe: >-
          If `matchesNode(daemonSet.spec?.template.spec, node)` is false, neither is allowed. repelling = the taints
          that none of `daemonTolerations(daemonSet)` tolerates. mayStay: none of them is NoExecute. mayStart: mayStay,
          and none of them is NoSchedule.
      daemonPlan:
        question: >-
          Go through the nodes. For each one, collect its pods with `nodeOfPod`, also those that do not run. Which
          single pod may stay? And which pods does this walk never reach?
        recipe: >-
          For each node: if mayStart and it has no pod at all, create one. living = its pods that are neither finished
          nor being deleted. If mayStay, all but the oldest living pod are unwanted; otherwise all are. Pods without
          spec.nodeName whose `nodeOfPod` is not among the nodes are unwanted, too. Delete the unwanted pods that have
          no deletionTimestamp.
  - id: "4.14"
    title: StatefulSet
    points: 15
    hours: 2.5
    star: true
    files: [workloads/stateful-set.ts]
    tests: [tests/step-14-stateful-set.test.ts]
    hints:
      ordinalOf:
        recipe: >-
          The name must start with the name of the StatefulSet and a hyphen. Test the rest with /^\d+$/, and return it
          as a number.
      orderedStep:
        question: >-
          Three pods are wanted, and the second one is missing. What may happen to the third one in the meantime? Make a
          list of the wanted ordinals, and look at surplus pods only if a walk through this list reaches its end.
        recipe: >-
          For each wanted ordinal: without a member, create it; with a deletionTimestamp, do nothing; if it is finished,
          delete it; if it is not available, do nothing. Each of these ends the walk. After the walk, delete the surplus
          member with the highest ordinal, unless any surplus one has a deletionTimestamp. For Parallel: create all
          wanted ordinals without a member, and delete all members that are finished or surplus and have no
          deletionTimestamp.
      claimsFor:
        recipe: >-
          For each template, return its spec, and the metadata { ...its own, name, namespace, labels: { ...its own,
          ...matchLabels } }. The name is `${name of the template}-${name of the set}-${ordinal}`.
  - id: "4.15"
    title: Updating DaemonSets and StatefulSets
    points: 10
    hours: 1.5
    star: true
    files: [workloads/updates.ts]
    tests: [tests/step-15-updates.test.ts]
    hints:
      daemonPodsToReplace:
        question: >-
          Divide the pods into three groups: missing already, old and broken, old and healthy. Which group uses up the
          budget, and which one needs it?
        recipe: >-
          missing = the pods that are being deleted, or are updated and not available. Of the old pods that are not
          being deleted, return all that are not available, and max(0, maxUnavailable - missing) of the others.
      nextToReplace:
        question: >-
          The members come in any order. Walk from the highest ordinal down: what must be true of a pod so that you may
          go past it?
        recipe: >-
          For OnDelete, return undefined. first = (ordinals.start ?? 0) + (partition ?? 0). Go through the members from
          first on, the highest ordinal first. If one is being deleted, return undefined; if it is not updated, return
          its pod; if it is not available, return undefined.
  - id: "4.16"
    title: Horizontal Pod Autoscaling
    points: 10
    hours: 2
    star: true
    files: [workloads/autoscaler.ts]
    tests: [tests/step-16-autoscaler.test.ts]
    hints:
      proposedReplicas:
        question: >-
          Calculate the ratio twice: first with the measured pods, to learn the direction, and then with all pods, where
          the unknown ones speak against this direction. Can you compare usage and target without dividing?
        recipe: >-
          For a list of pods, used = the sum of usage * 100, and wanted = the sum of request * targetPercent. It is calm
          if Math.abs(used - wanted) <= wanted * TOLERANCE. If the measured pods (usage !== undefined) are calm, return
          current. Then take all pods: an unknown one adds request * max(100, targetPercent) to used if used was below
          wanted, and otherwise 0. If they are calm, or the direction has changed, return current. Otherwise return
          Math.ceil(used * current / wanted).
      stabilized:
        recipe: >-
          If proposed >= current, return proposed. Otherwise take the highest of proposed and the proposals with atMs >
          nowMs - windowMs, but at most current.
      withinLimits:
        question: >-
          Both pairs of limits move the number into a range. If the two ranges do not overlap, does the first move win,
          or the last?
        recipe: >-
          First move the number into the range from down to up. Then move the result into the range from min to max.
  - id: "4.17"
    title: Binding persistent volumes
    points: 10
    hours: 2.5
    star: true
    files: [volumes/binding.ts]
    tests: [tests/step-17-volumes.test.ts]
    hints:
      isReservedFor:
        question: >-
          A claim is deleted, and a new one gets its name. Which field tells the two apart, and what if the claimRef
          lacks it?
        recipe: >-
          The claimRef must exist, with the claim's namespace and name. Its uid must be missing, or be that of the
          claim.
      bestVolume:
        question: >-
          Which demands hold for every volume, and which ones only for a volume that nobody has reserved?
        recipe: >-
          Leave out the volumes that are too small (`memoryBytes` of both sizes) or are being deleted. Return the first
          reserved one, if there is one. Otherwise keep those without a claimRef that are Available, have the same class
          (?? '' on both sides), and for which `offers` is true. Return the smallest.
      bindingStep:
        question: >-
          Only the two references count. Which volume does the claim name? Which claim does the claimRef name, and does
          it have a uid? With these answers, each state has exactly one next step.
        recipe: >-
          wasBound = the claim has a volumeName and the annotation. volume = the named one, or without a name
          `bestVolume`. If there is none, or it has a claimRef and is not reserved for this claim, the phase is Lost if
          wasBound, and otherwise Pending. If there is no claimRef with a uid, write 'claimRef'. Otherwise the phase is
          Bound if wasBound; if not, write 'volumeName'.
      afterRelease:
        recipe: >-
          Return undefined if there is no claimRef with a uid, or if that is the uid of the claim. Otherwise return
          'Delete' if the policy is Delete, and 'Retain' if not.
  - id: "4.18"
    title: A whole controller manager
    points: 30
    hours: 6
    whole: true
    files: [small-controllers.ts]
    tests: [tests/step-18-small-controllers.test.ts]
    hints:
      runControllers:
        question: >-
          Write one function for a ReplicaSet and one for a Service. Each computes what should be, compares, and writes
          the difference; a pass calls them for all objects, each in `loop.attempt`. Then ask of every write: what
          happens if the cache is 10 seconds old, and I send this again?

          An update of an old version is refused, and so is a second object with the same name: a slice named as its
          Service is safe. Creating a pod with `generateName` is not, and neither is a deletion. So let the cache tell
          you only when to look: if a count or an owner seems wrong, ask the API server with `list` or `get` before you
          act. For nodes, compare each Lease with the one that you saw before, not with your clock.
        recipe: >-
          ReplicaSet: if the cached active pods with its uid are not `replicas`, list the namespace and count again;
          create the missing ones, and let the first error end this sync.

          Service: sort the selected pods by name, build `endpoints` and `ports`, and create the slice, or update it
          unless `hasFields(slice, { endpoints, ports })`.

          Garbage: if no cached owner has the uid, `get` the owner, and delete unless it has that uid.

          Nodes, in a loop of its own: every 5 seconds list the Leases, and count for each node the lists in a row with
          the same `renewTime`; from 8 on, set Ready to Unknown and delete its active pods.
  - id: "4.19"
    title: An operator of your own
    points: 40
    hours: 5
    star: true
    whole: true
    files: [operator.ts]
    tests: [tests/step-19-operator.test.ts]
    hints:
      startOperator:
        question: >-
          Write one function that gets only the key of a Website, and knows nothing about what has happened. What must
          it look at? And if the process dies after any of its writes: does the next call still find all that it needs?

          Each change of a Website or of a child only adds the key to the queue. The reconcile has two halves. For a
          Website that is being deleted: remove the records, then the finalizer. Otherwise: finalizer, children, record,
          status, in this order, and each only if it differs. Ask the provider each time which records exist. Let each
          error end the reconcile.
        recipe: >-
          Start: patch the definition, or create it after NotFound; subscribe to four informers; wait until all are
          synced; start the loop.

          A child: missing → create it, with the owner reference; controllerOf(child)?.uid is not the Website's → throw;
          one of your fields differs → patch.

          Finalizers: patch the whole list together with metadata.resourceVersion, and go on with the Website that the
          patch returns.

          Record: find; create one if none has the Service's clusterIP; delete all others.

          Status: compare, then update(WEBSITES, { ...website, status }, 'status').
  - id: "4.20"
    title: A whole Deployment controller
    points: 15
    hours: 2.5
    star: true
    whole: true
    encore: true
    files: [small-deployments.ts]
    tests: [tests/step-20-small-deployments.test.ts]
    hints:
      runDeployments:
        question: >-
          Do not think of an update as a sequence of steps. Look at the ReplicaSets of one Deployment as they are now.
          How many pods should each of them want at this moment?

          The old ReplicaSets keep only as many ready pods as the current one still lacks. The current one gets the room
          that they leave. Scale the old ones first, and count in a fresh list: a cache may still show pods that you
          have given up.
        recipe: >-
          List the ReplicaSets, and keep those with the Deployment's uid. If none `isCurrent`, create `replicaSetFor`
          and return. missing = max(0, wanted − readyOf(current)). Each old one: keep = min(readyOf(set), missing −
          kept). The current one: min(wanted, wanted + 1 − kept). Then update the status, unless `hasFields`.

          Garbage: if no cached Deployment has the owner's uid, `get` it, and delete the ReplicaSet unless it has that
          uid.
