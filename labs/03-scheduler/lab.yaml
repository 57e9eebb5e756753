number: 3
title: Scheduler
core:
  steps: ["3.1", "3.2", "3.3", "3.7"]
  built: >-
    You have built a scheduler. It never forgets a waiting pod, never promises the same room twice, and picks a node
    on which the pod fits.
steps:
  - id: "3.1"
    title: Scheduling queue
    points: 10
    hours: 4
    files: [queue.ts]
    tests: [tests/step-1-queue.test.ts]
    hints:
      backoffMs:
        question: >-
          Write down the back-off for 1, 2 and 3 attempts. How often has the first one been doubled in each case? The
          two limits are constants at the top of the file.
        recipe: >-
          Multiply `FIRST_BACKOFF_MS` by `2 ** (attempts - 1)`, and limit the result to `LAST_BACKOFF_MS` with
          `Math.min`.
      SchedulingQueue.add:
        question: >-
          The queue is three Maps, and their key is `objectKey(pod)`, which you import from `#kit/api/objects.ts`.
          Begin with a new pod: which four fields does its `QueuedPod` have? Then ask where a known pod can be.
        recipe: >-
          Look in all three Maps first. A new pod goes into `#active`, with `attempts: 0`, `sinceMs: nowMs` and
          `movesSeen: this.#moves`. Of a known pod, replace only `pod`. If it is unschedulable, and `wishesOf` the old
          and the new pod differ, try it again: it goes to back-off if its `pauseEndMs` is after `nowMs`, and
          otherwise becomes active. Write that as a private method.
      SchedulingQueue.pop:
        question: >-
          The queue has no timer, so nobody else moves a pod whose time has come. What must `pop` do with the other
          two Maps, before it looks at the active pods?
        recipe: >-
          First move the pods whose time has come: those that have been unschedulable for five minutes, and those in
          back-off whose `pauseEndMs` is not after `nowMs`. Then find the first active pod by `goesBefore`, delete it
          from the Map, and return it with `attempts + 1` and `movesSeen: this.#moves`.
      SchedulingQueue.retryLater:
        question: >-
          This method only chooses a Map. Which field of the failed pod tells you whether the cluster has changed
          during its attempt?
        recipe: >-
          Choose back-off if `why` is `error`, or if `#moves` is greater than `movesSeen`. Otherwise, choose
          unschedulable. Store the pod there with `sinceMs: nowMs`.
      SchedulingQueue.moveAll:
        question: >-
          You have already tried one unschedulable pod again, in `add`. And a pod whose attempt is under way is in no
          Map: how does `retryLater` learn of this change?
        recipe: >-
          Increase `#moves`. Then try every unschedulable pod again: it goes to back-off if its `pauseEndMs` is after
          `nowMs`, and otherwise becomes active.
  - id: "3.2"
    title: Resource requests and the scheduler cache
    points: 10
    hours: 4
    files: [pod-requests.ts, cache.ts]
    tests: [tests/step-2-cache.test.ts]
    hints:
      podRequests:
        question: >-
          Draw a time line: which containers run at the same moment? A sidecar runs from its start to the end. At
          which moments can the sum of a resource be highest?
        recipe: >-
          The amounts of a container are `{ ...defaults, ...parseAmounts(container.resources?.requests) }`. Go through
          the init containers in order. Add a sidecar to the sum of the sidecars so far. For any other, keep the
          larger (`maxAmounts`) of the peak so far and of this container plus those sidecars. Take the larger of that
          peak and of all app containers plus all sidecars. Then add `parseAmounts(overhead)`.
      NodeCache.setNode:
        question: >-
          `createNodeInfo` takes a node and its pods. Which of the two Maps knows the pods of a node that was not
          known before?
        recipe: >-
          Collect the `pod` of every entry of `#pods` whose `nodeName` is the name of this node. Store
          `createNodeInfo(node, pods)` in `#nodes`, under this name.
      NodeCache.assume:
        question: >-
          One Map says where each pod counts, and the other one what each node looks like. What must change in each?
          And what if the node is not known?
        recipe: >-
          The key is `podIdentity(pod)`. Throw an Error if `#pods` has it. Otherwise, store `{ pod, nodeName, assumed:
          true }` there. If `#nodes` has the node, replace its NodeInfo by `withPod(info, pod)`.
      NodeCache.forget:
        recipe: >-
          If `isAssumed(pod)`, call `removePod(pod)`. Otherwise, do nothing.
      NodeCache.setPod:
        question: >-
          The cache may know the pod already: assumed or confirmed, on this node or on another one. Which single call
          makes all these cases the same?
        recipe: >-
          Call `removePod(pod)`. Return if the phase is `Succeeded` or `Failed`. Otherwise, add the pod to
          `spec.nodeName` as you did in `assume`, but with `assumed: false`. Write that once, as a private method.
      NodeCache.removePod:
        question: >-
          An assumed pod has no `spec.nodeName`. Where do you find the node on which the pod counts?
        recipe: >-
          Get the entry of `podIdentity(pod)` from `#pods`, and return if there is none. Delete it. If `#nodes` has
          the entry's `nodeName`, replace that NodeInfo by `withoutPod(info, pod)`.
  - id: "3.3"
    title: Filtering by resources and host ports
    points: 10
    hours: 2
    files: [filters/node-name.ts, filters/resources.ts, filters/ports.ts]
    tests: [tests/step-3-filters.test.ts]
    hints:
      hasRequestedName:
        recipe: >-
          Return `FITS` if `spec.nodeName` is missing, or equal to `node.name`. No eviction changes the name of a
          node, so the other answer is `unschedulableAndUnresolvable(reason)`.
      fitsResources:
        question: >-
          What is left of a resource is `allocatable` minus `requested`. Do you go through the resources of the pod,
          or of the node? And what does it mean if a name is missing?
        recipe: >-
          Collect the reasons in an array. Add "Too many pods" if `node.pods.length + 1` is greater than
          `allocatable.pods ?? 0`. For each entry of `requests` whose amount is above 0 and greater than what is left,
          add `Insufficient <name>`; a missing name counts as 0. Return `FITS` if the array is empty, and otherwise
          `unschedulable(...reasons)`.
      hasFreePorts:
        question: >-
          There are two lists: `hostPortsOf(pod)` and `node.usedPorts`. Which pairs must you compare? And could an
          eviction free a port?
        recipe: >-
          If `some` port of `hostPortsOf(pod)` collides with `some` port of `node.usedPorts` (`portsCollide`), return
          `unschedulable(reason)`. Otherwise, return `FITS`.
      portsCollide:
        recipe: >-
          Two ports collide if `hostPort` and `protocol` are equal, and if the addresses are equal or one of them is
          "0.0.0.0".
  - id: "3.4"
    title: Taints and tolerations
    points: 5
    hours: 1.5
    files: [tolerations.ts, filters/taints.ts, filters/unschedulable.ts]
    tests: [tests/step-4-taints.test.ts]
    hints:
      tolerationCovers:
        question: >-
          There are three checks: effect, key and value. How does a toleration leave each of them open?
        recipe: >-
          Return false if the toleration's `effect` is not empty and differs. Return false if its `key` is not empty
          and differs. Then return whether the operator is `Exists`, or both values (with `?? ''`) are equal.
      toleratesTaints:
        question: >-
          Which effects keep a pod away? And must the pod tolerate one of these taints, or each of them?
        recipe: >-
          Of `node.node.spec?.taints ?? []`, keep those with the effect `NoSchedule` or `NoExecute`, and `find` the
          first one for which `tolerates(pod, taint)` is false. Without one, return `FITS`. Otherwise, return
          `unschedulableAndUnresolvable(reason)`, with `taint.value ?? ''` in the reason.
      isOpenFor:
        recipe: >-
          If `node.node.spec?.unschedulable` is true and `tolerates(pod, CORDON_TAINT)` is false, return
          `unschedulableAndUnresolvable(reason)`. Otherwise, return `FITS`.
  - id: "3.5"
    title: Node selector and node affinity
    points: 10
    hours: 2.5
    files: [node-selector.ts]
    tests: [tests/step-5-node-affinity.test.ts]
    hints:
      requirementHolds:
        question: >-
          What does each operator answer if the label is missing? And what does `wholeNumber` return for a text that
          is no whole number?
        recipe: >-
          Write a `switch` on the operator. `In`: the value is not undefined, and `values` has it. `Exists`: the value
          is not undefined. `NotIn` and `DoesNotExist` are the opposites of these two. `Gt` and `Lt`: compare
          `wholeNumber(value)` with `wholeNumber(values[0])`. Every comparison with NaN is false.
      termMatches:
        question: >-
          A term has two lists, and each may be missing. What does `every` return for an empty list, and what does
          Kubernetes want for a term without requirements?
        recipe: >-
          Return false if both lists are empty. Otherwise, `requirementHolds` must be true for `every` expression,
          with the node's label of its key, and for `every` field, with `fieldOf(node, key)`.
      matchesNodeRequirements:
        question: >-
          A pod without required node affinity may run anywhere, and one with an empty list of terms nowhere. How do
          you tell the two apart?
        recipe: >-
          `matchesLabels(nodeSelector ?? {}, labels)` must be true. If the pod has
          `requiredDuringSchedulingIgnoredDuringExecution` in its `nodeAffinity`, `some` of its `nodeSelectorTerms`
          must match, too.
  - id: "3.6"
    title: Scoring
    points: 10
    hours: 2.5
    files:
      - scores/normalize.ts
      - scores/least-allocated.ts
      - scores/balanced-allocation.ts
      - scores/taint-toleration.ts
      - scores/node-affinity.ts
    tests: [tests/step-6-scores.test.ts]
    hints:
      normalizeScores:
        question: >-
          How do 3 and 7 give 42? Is a score rounded before it is reversed, or after? And what if the highest count is
          0?
        recipe: >-
          A score is `Math.floor((count * MAX_SCORE) / highest)`, or 0 if the highest count is 0. Multiply first: `29
          / 100 * 100` is less than 29. With `lowestIsBest`, return `MAX_SCORE` minus that score.
      leastAllocatedScore:
        question: >-
          Follow the example in the comment: at which places is it rounded down? What happens if less than nothing is
          left, or if the node has none of a resource?
        recipe: >-
          For cpu and memory, skip the resource if its `allocatable` is missing or 0. `left` is that total, minus
          `requestedForScoring`, minus the request; a missing name is 0. The percentage is 0 if `left` is below 0, and
          otherwise `Math.floor((left * MAX_SCORE) / total)`. Return the mean, rounded down, or 0 if you have skipped
          both.
      balancedScore:
        question: >-
          75 % and 25 % differ by 50 points, and the score is 75. What is the formula? Does it also hold for 25 % and
          75 %?
        recipe: >-
          For cpu and memory, skip the resource if its `allocatable` is missing or 0. The fraction is `Math.min(1,
          (requested + request) / total)`; a missing name is 0. With fewer than two fractions, return `MAX_SCORE`.
          Otherwise, return `Math.floor((1 - Math.abs(a - b) / 2) * MAX_SCORE)`.
      untoleratedAdvice:
        recipe: >-
          Of `node.node.spec?.taints ?? []`, count those whose effect is `PreferNoSchedule`, and for which
          `tolerates(pod, taint)` is false.
      preferenceWeight:
        recipe: >-
          Each item of `preferencesOf(pod)` has a `weight` and a `preference`. Add up the weights of those for which
          `termMatches(preference, node.node)` is true.
  - id: "3.7"
    title: Scheduling cycle and binding
    points: 15
    hours: 5.5
    files: [announcements.ts, fit-error.ts, scheduling-cycle.ts]
    order:
      [
        bindingOf, notScheduled, scheduledAnnouncement, failedAnnouncement, summarize, fitErrorMessage,
        findFeasibleNodes, scoreNodes, pickNode, schedulePod,
      ]
    tests: [tests/step-7-decide.test.ts, tests/step-7-loop.wire.test.ts]
    hints:
      bindingOf:
        recipe: >-
          Take `namespace`, `name` and `uid` from the pod's metadata. Return `{ apiVersion: 'v1', kind: 'Binding',
          metadata: { namespace, name, uid }, target: { kind: 'Node', name: nodeName } }`.
      notScheduled:
        recipe: >-
          Return an object with the fields `type`, `status`, `reason` and `message`. The status is the string
          `'False'`, and not a boolean.
      scheduledAnnouncement:
        recipe: >-
          Return an object with the four fields of `Announcement`. For the note, `objectKey(pod)` gives
          "<namespace>/<name>".
      failedAnnouncement:
        recipe: >-
          Return `{ type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', note: message }`.
      summarize:
        question: >-
          A node may have several reasons: which number follows "0/"? And do you sort the reasons, or the finished
          parts?
        recipe: >-
          Count the reasons of `reasonsByNode.flat()` in a Map. Make a text "<count> <reason>" of each entry, `sort()`
          these texts, and join them with ", ". The number of nodes is `reasonsByNode.length`. The sentence ends with
          a full stop.
      fitErrorMessage:
        question: >-
          Both halves of the message have the same form. Which list of reasons gives you the second half?
        recipe: >-
          Handle the empty list first. The first half is `summarize` of the `reasons` of each rejection. Then comes "
          preemption: ". With `preemptionPolicy: Never`, the fixed text follows. Otherwise, call `summarize` again,
          with a list of one text for each node, chosen by `evictionMayHelp`.
      findFeasibleNodes:
        question: >-
          `forPod` may count the pods of the whole cluster. How often do you call it, and how often the function that
          it returns?
        recipe: >-
          Before the loop over the nodes, call `plugin.forPod(pod, nodes)` for each of `FILTERS`, and keep the result
          with the plugin's name. Then run these functions on each node until one rejects it. That gives `{ node:
          node.name, plugin, reasons, evictionMayHelp }`. A node that none rejects is feasible.
      scoreNodes:
        question: >-
          A plugin scores all feasible nodes in one call. In a `ScoreCard`, what belongs to the same position? Are the
          scores in `byPlugin` weighted?
        recipe: >-
          Begin with a total of 0 for each feasible node. For each `{ plugin, weight }` of `SCORES`, call
          `plugin.score(pod, feasible, all)`, and skip the plugin if it returns undefined. Multiply each score by the
          weight, store this list in `byPlugin[plugin.name]`, and add it to the totals. `nodes` has the names.
      pickNode:
        question: >-
          If three nodes are the best, how do you turn a number in [0, 1) into 0, 1 or 2?
        recipe: >-
          Find the highest total, keep the names that have it, and return `best[Math.floor(tieBreak * best.length)]`.
      schedulePod:
        recipe: >-
          Call `findFeasibleNodes`. Without a feasible node, return `scheduled: false`, the `message` of
          `fitErrorMessage`, and the `rejections`. With one, return its name. With more, the `scores` are
          `scoreNodes(pod, feasible, nodes)`, and the `nodeName` is `pickNode(scores, tieBreak)`.
  - id: "3.8"
    title: Inter-pod affinity and anti-affinity
    points: 10
    hours: 5
    star: true
    files: [pod-affinity-terms.ts, filters/pod-affinity.ts, scores/pod-affinity.ts]
    tests: [tests/step-8-pod-affinity.test.ts]
    hints:
      termSelects:
        question: >-
          There are two questions: is the candidate in one of the term's namespaces, and do its labels match? When
          does the owner matter for the first one?
        recipe: >-
          If `namespaces` is missing or empty and there is no `namespaceSelector`, the candidate must be in the
          owner's namespace. Otherwise, `namespaces` must have its namespace, or there must be a `namespaceSelector`
          for which `isEmptySelector` is true. In both cases, `matchesLabelSelector(term.labelSelector, labels)` must
          be true, too.
      countAffinity:
        question: >-
          Ask for each of the three counts: whose term is it, which pod must it select, and in whose domain does it
          count?
        recipe: >-
          Go through all nodes, and each pod `other` on them. To count, call `addToDomain(counts, term.topologyKey,
          node, 1)`. `wanted`: if `every` term of `requiredAffinity(pod)` selects `other`, count each of these terms.
          `shunned`: count each term of `requiredAntiAffinity(pod)` that selects `other`. `closed`: count each term of
          `requiredAntiAffinity(other)` for which `termSelects(term, other, pod)` is true.
      fitsPodAffinity:
        question: >-
          Which count belongs to which reason? The new pod's terms give you the topology keys for two of them. Where
          do you find the keys for the third?
        recipe: >-
          Affinity fails if the node lacks the label of a term. Otherwise, it holds if `countInDomain(wanted, key,
          node)` is above 0 for every term, or if `wanted.size` is 0 and every term selects the pod itself. Then
          reject the node if `shunned` is above 0 for the key of some anti-affinity term, and then if `closed` is
          above 0 for some of its own keys. Only the first answer is `unschedulableAndUnresolvable`.
      podAffinityScores:
        question: >-
          Five kinds of terms count between the new pod and a running one. Which are they, who owns each, and with
          which sign does it count?
        recipe: >-
          Go through `all` nodes, and each pod on them. Call `addToDomain(weights, key, node, weight)` for each
          preferred term of one of the two pods that selects the other one, with `-weight` for anti-affinity. Add
          `REQUIRED_TERM_WEIGHT` for each required affinity term of the running pod that selects the new one. Return
          undefined if `weights` is empty. The sum of a feasible node is `countInDomain` over all keys. Its score is
          `Math.floor((100 * (sum - lowest)) / (highest - lowest))`, or 0 if all sums are equal.
  - id: "3.9"
    title: Pod topology spread constraints
    points: 10
    hours: 4.5
    star: true
    files: [topology-spread.ts, filters/topology-spread.ts, scores/topology-spread.ts]
    tests: [tests/step-9-topology-spread.test.ts]
    hints:
      countSelected:
        recipe: >-
          Count those of `node.pods` that are in the namespace of the new pod, have no `deletionTimestamp`, and whose
          labels match: `matchesLabelSelector(constraint.labelSelector, labels)`.
      countDomains:
        question: >-
          A zone without any matching pod has the lowest number. Does it get into your Map if you go through the pods?
          And if you go through the nodes?
        recipe: >-
          For each of `spreadConstraints(pod, 'DoNotSchedule')`, begin with an empty Map. Skip the nodes for which
          `hasAllDomains(node, constraints)` or `countsNode(constraint, pod, node)` is false. For each other node, add
          `countSelected` to the entry of its `domainOf`, also if that is 0.
      fitsSpread:
        question: >-
          How many matching pods would the domain have with the new pod? Does the new pod always match?
        recipe: >-
          For each constraint: if `domainOf` is undefined, return `unschedulableAndUnresolvable` with the longer
          reason. `self` is 1 if the `labelSelector` matches the new pod, and otherwise 0. `lowest` is the smallest
          value in the Map, or 0 if the Map has fewer entries than `minDomains ?? 1`. Return `unschedulable` if
          `(podsByDomain.get(domain) ?? 0) + self - lowest` is above `maxSkew`. After the loop, return `FITS`.
      spreadScores:
        question: >-
          You get two lists of nodes. Which of them gives the domains, and which the pods in these domains? What is
          different for `HOSTNAME_KEY`?
        recipe: >-
          Take `spreadConstraints(pod, 'ScheduleAnyway')`, and drop the nodes without `hasAllDomains` from both lists.
          For each constraint, `domains` is the number of different `domainOf` among the feasible nodes. `count` is
          the sum of `countSelected` over those of `all` that are in the node's domain and pass `countsNode`. For
          `HOSTNAME_KEY`, they are the number of feasible nodes, and the node's own `countSelected`. Add up `count *
          Math.log(domains + 2) + maxSkew - 1`, and `Math.round` the sum. Then use the formula of the comment, and
          multiply before you divide. The dropped nodes get 0.
  - id: "3.10"
    title: Preemption
    points: 10
    hours: 4
    star: true
    files: [preemption.ts]
    tests: [tests/step-10-preemption.test.ts]
    hints:
      whyNotEligible:
        recipe: >-
          Check `spec.preemptionPolicy` first. Then return the second text if `some` pod of `nominated?.pods` has a
          lower `priorityOf` than the new pod, and `isBeingPreempted`.
      violatingPods:
        question: >-
          A budget allows one eviction, and three of its pods are on the list. What must you remember from one pod to
          the next?
        recipe: >-
          Keep a Map from each budget object to what it still allows. For each pod, subtract 1 from every budget that
          `protects` it. Only then look whether one of these is below 0: if so, the pod violates a budget.
      selectVictims:
        question: >-
          Do not ask which pods must go. Ask which pods can stay: begin with a node from which all less important pods
          are gone. In which order do they come back?
        recipe: >-
          Sort the pods with a lower priority by `compareImportance`. `remaining` is `createNodeInfo(node.node,
          others)`. Return undefined if none was removed, or if `check(remaining)` does not fit. Go through the
          `violatingPods` of the sorted list, and then through the rest. If the new pod fits on `withPod(remaining,
          other)`, that is the new `remaining`. Otherwise, `other` is a victim. Sort the victims, too. `violations` is
          the number of violating pods among them.
      pickCandidate:
        question: >-
          Can you write each rule as a function that gives a candidate a number, so that the lowest number wins?
        recipe: >-
          Make a list of five such functions. For each, keep only the candidates with the lowest number. At the end,
          take the first. The most important victim is `victims[0]`. For the latest start, take the negative of its
          `startedMs`.
  - id: "3.11"
    title: Queueing hints
    points: 10
    hours: 2
    star: true
    files: [queueing-hints.ts]
    tests: [tests/step-11-queueing-hints.test.ts]
    hints:
      isWorthRequeuing:
        recipe: >-
          Return true if `rejectedBy` is empty. Otherwise, `some` name must have no hint in `hints`, or one that
          returns true for `(pod, change)`.
      isNewlyAccepted:
        question: >-
          Without `before`, the object is new, and without `after`, it is gone. In which cases does the answer of
          `accepts` turn from no to yes?
        recipe: >-
          Return false for the kind `Pod`, without `after`, and if `accepts(after)` is false. Otherwise, return true
          if there is no `before`, or if `accepts(before)` is false.
      helpsWithResources:
        question: >-
          You see only empty nodes, so a node that was full looks as if the pod had fitted before. What can you
          compare instead?
        recipe: >-
          A pod helps if it has no `after`. A node needs an `after`, and `fitsResources(podRequests(pod),
          createNodeInfo(after))` must fit. Then it helps if it has no `before`. Otherwise, compare the `allocatable`
          of the two NodeInfos, with `?? 0`: `pods`, or a resource of which the pod requests more than 0, must have
          grown.
      helpsWithPorts:
        recipe: >-
          A node helps if it has no `before`. A pod helps if it has no `after`, and `some` port of
          `hostPortsOf(before)` collides with `some` port of `hostPortsOf(pod)`.
  - id: "3.12"
    title: Scheduling framework and custom plugins
    points: 10
    hours: 1
    star: true
    files: [own-plugin.ts]
    tests: [tests/step-12-own-plugin.test.ts]
    hints:
      ownScores:
        question: >-
          What do you know about your machines that Kubernetes does not? Write it into a label, and turn the label
          into a number. Which number is fair for a node without it? And which function of step 3.6 brings numbers to
          a scale from 0 to 100?
        recipe: >-
          If the lowest price is best, return `normalizeScores(feasible.map(priceOf), true)`. `priceOf` reads
          `node.metadata?.labels?.['example.com/price']` of a NodeInfo's `node`, and returns 100 unless this is a text
          of digits. (`Number('')` is 0: an empty price would be the best one.)
      ownExample:
        recipe: >-
          Return a pod with a name, and two calls of `createNodeInfo`, such as `createNodeInfo({ metadata: { name:
          'cheap', labels: { 'example.com/price': '45' } } })`. Give the nodes different names, and different values
          of your label.
  - id: "3.13"
    title: A whole scheduler
    points: 30
    hours: 4.5
    whole: true
    files: [small-scheduler.ts]
    tests: [tests/step-13-small-scheduler.test.ts]
    hints:
      runScheduler:
        question: >-
          Do not act on single events. Keep two maps, of pods and of nodes, and write one function, the pass, that
          looks at all waiting pods and binds those that fit. An event only changes a map. What does a pass not know
          about the pass before it? And what do you know about a pod whose binding got no answer?
        recipe: >-
          For each kind, run a loop for ever: list, replace the map, and watch from the list's `resourceVersion`.
          After any end or error, pause and begin again.


          A third map, `assumed`, has the node of each binding that you have sent, by the pod's uid. `nodeOf(pod)` is
          `pod.spec.nodeName ?? assumed.get(uid)`. Keep an entry, also after an error, until the cache shows the pod
          with a node, or not at all.


          In a pass, go through the waiting pods that are yours. Take the assumed node, or else the first node that is
          ready, schedulable, matches, and has room for the pod and all others with this `nodeOf` that have not ended.
          Note it, and send the Binding once, in a `try`. Skip pods whose binding has succeeded. Between passes,
          `await pause(clock, 1000, signal)`.
