number: 3
title: Scheduler
core:
  steps: ["3.3", "3.2", "3.1", "3.7"]
  firstTask:
    part: fitsResources
    goal: keep a pod off a node that cannot run it
    minutes: 30
    clusterNeeds: kubectl
  built: >-
    You have built the heart of a scheduler. Its queue misses no change in the cluster, its cache never promises the
    same room twice, and its cycle picks one of the best nodes on which the pod fits.
steps:
  - id: "3.1"
    title: Scheduling queue
    points: 10
    hours: 4.5
    files: [queue.ts]
    size: { functions: 5, lines: 39 }
    tests: [tests/step-1-queue.test.ts]
    hints:
      backoffMs:
        question: >-
          Write down the back-off for 1, 2 and 3 attempts. How often has the first one been doubled in each case? The
          two limits are constants at the top of the file.
        plan: >-
          The first back-off is doubled once for each attempt after the first. Take the smaller of that and the limit.
        recipe: >-
          Multiply `FIRST_BACKOFF_MS` by `2 ** (attempts - 1)`, and limit the result to `LAST_BACKOFF_MS` with
          `Math.min`.
      SchedulingQueue.add:
        question: >-
          First round: the queue is three Maps, and their key is `objectKey(pod)`. Into which Map does a new pod go,
          and what are the four fields of its entry?

          Second round: in which Maps can a known pod be, and what must happen to it in each?
        plan: >-
          First round: store one entry in the Map of active pods.

          Second round: a known pod stays in its Map, and only its `pod` is replaced. One case moves it: it is
          unschedulable, and its spec or labels have changed. Then it is woken, as by a change in the cluster: it goes
          to back-off if that has not ended, and otherwise becomes active.
        recipe: >-
          First round: `set` the key `objectKey(pod)` in `#active` to an object with `pod`, `attempts: 0`,
          `sinceMs: nowMs` and `movesSeen: 0`.

          Second round: before that, look for the key in all three Maps. Of a known pod, replace only `pod`. If it is
          unschedulable, and `wishesOf` the old and the new pod differ, wake it: it goes to back-off if its
          `pauseEndMs` is after `nowMs`, and otherwise becomes active.
      SchedulingQueue.pop:
        question: >-
          The queue has no timer, so nobody else moves a pod whose time has come. What must `pop` do with the other
          two Maps, before it looks at the active pods?
        plan: >-
          First make all pods active whose time has come, and only then choose. The pod leaves the queue, so it must
          carry what `retryLater` will need to know: how many changes there have been so far. Count them in a field of
          the class.
        recipe: >-
          Declare `#moves = 0`. First move the pods whose time has come: those that have been unschedulable for five
          minutes, and those in back-off whose `pauseEndMs` is not after `nowMs`. Then find the first active pod by
          `goesBefore`, delete it from the Map, and return it with `attempts + 1` and `movesSeen: this.#moves`.
      SchedulingQueue.retryLater:
        question: >-
          During its attempt, a pod is in no Map, so a change cannot move it. How can you tell afterwards that there
          was one?
        plan: >-
          Let `moveAll` count its calls, and let `pop` note this count in `movesSeen`. If the count is higher now, the
          attempt has missed a change, and the pod goes to back-off, as after an error.
        recipe: >-
          Choose back-off if `why` is `error`, or if `#moves` is greater than `movesSeen`. Otherwise, choose
          unschedulable. Store the pod there with `sinceMs: nowMs`.
      SchedulingQueue.moveAll:
        question: >-
          Where does an unschedulable pod go if its back-off has not ended yet? And a pod whose attempt is under way is
          in no Map: how does `retryLater` learn of this change?
        plan: >-
          Move each unschedulable pod to back-off or to the active pods. Write that move as a private method, because
          the second round of `add` needs it, too. And count the call, for the pods that are in no Map.
        recipe: >-
          Increase `#moves`. Then try every unschedulable pod again: it goes to back-off if its `pauseEndMs` is after
          `nowMs`, and otherwise becomes active.
  - id: "3.2"
    title: Resource requests and the scheduler cache
    points: 10
    hours: 4.5
    files: [pod-requests.ts, cache.ts]
    size: { functions: 6, lines: 35 }
    tests: [tests/step-2-cache.test.ts]
    hints:
      podRequests:
        question: >-
          Draw a time line: which containers run at the same moment? A sidecar runs from its start to the end. At
          which moments can the sum of a resource be highest?
        plan: >-
          The sum can be highest while an init container runs, beside the sidecars that started before it, or at the
          end, when all app containers and all sidecars run. Take the maximum over these moments, for each resource,
          and add the overhead.
        recipe: >-
          The amounts of a container are `{ ...defaults, ...parseAmounts(container.resources?.requests) }`. Go through
          the init containers in order. Add a sidecar to the sum of the sidecars so far. For any other, keep the
          larger (`maxAmounts`) of the peak so far and of this container plus those sidecars. Take the larger of that
          peak and of all app containers plus all sidecars. Then add `parseAmounts(overhead)`.
      NodeCache.setNode:
        question: >-
          `createNodeInfo` takes a node and its pods. Which of the two Maps knows the pods of a node that was not
          known before?
        plan: >-
          `#pods` has every pod, whether its node is known or not. So build the NodeInfo anew, from the pods that
          `#pods` has on this node.
        recipe: >-
          Collect the `pod` of every entry of `#pods` whose `nodeName` is the name of this node. Store
          `createNodeInfo(node, pods)` in `#nodes`, under this name.
      NodeCache.assume:
        question: >-
          One Map says where each pod counts, and the other one what each node looks like. What must change in each?
          And what if the node is not known?
        plan: >-
          Always note the pod in `#pods`. Add it to the NodeInfo only if the node is known; otherwise `setNode` will
          do that.
        recipe: >-
          The key is `podIdentity(pod)`. Throw an Error if `#pods` has it. Otherwise, store `{ pod, nodeName, assumed:
          true }` there. If `#nodes` has the node, replace its NodeInfo by `withPod(info, pod)`.
      NodeCache.forget:
        plan: >-
          Only an assumption can be taken back. A confirmed pod stays.
        recipe: >-
          If `isAssumed(pod)`, call `removePod(pod)`. Otherwise, do nothing.
      NodeCache.setPod:
        question: >-
          The cache may know the pod already: assumed or confirmed, on this node or on another one. Which single call
          makes all these cases the same?
        plan: >-
          Do not tell the cases apart. Remove whatever the cache knows about the pod, and then add it as confirmed,
          unless it has finished.
        recipe: >-
          Call `removePod(pod)`. Return if the phase is `Succeeded` or `Failed`. Otherwise, add the pod to
          `spec.nodeName` as you did in `assume`, but with `assumed: false`. Write that once, as a private method.
      NodeCache.removePod:
        question: >-
          An assumed pod has no `spec.nodeName`. Where do you find the node on which the pod counts?
        plan: >-
          Do not trust the argument for anything but its identity. The entry in `#pods` says on which node the pod
          counts.
        recipe: >-
          Get the entry of `podIdentity(pod)` from `#pods`, and return if there is none. Delete it. If `#nodes` has
          the entry's `nodeName`, replace that NodeInfo by `withoutPod(info, pod)`.
  - id: "3.3"
    title: Filtering by resources and host ports
    points: 10
    hours: 2.5
    files: [filters/resources.ts, filters/ports.ts, filters/node-name.ts]
    size: { functions: 3, lines: 14 }
    order: [fitsResources, portsCollide, hasFreePorts]
    tests: [tests/step-3-filters.test.ts]
    hints:
      fitsResources:
        question: >-
          What is left of a resource is `allocatable` minus `requested`. Do you go through the resources of the pod,
          or of the node? And what does it mean if a name is missing?
        plan: >-
          Go through the resources of the pod, and skip requests of 0. Each request must be at most what is left, and
          a missing name counts as 0. The number of pods is a check of its own. Collect all reasons before you answer.
        recipe: >-
          Collect the reasons in an array. Add "Too many pods" if `node.pods.length + 1` is greater than
          `allocatable.pods ?? 0`. For each entry of `requests` whose amount is above 0 and greater than what is left,
          add `Insufficient <name>`; a missing name counts as 0. Return `FITS` if the array is empty, and otherwise
          `unschedulable(...reasons)`.
      portsCollide:
        plan: >-
          Number, protocol and address must all overlap. "All addresses" can be on either side.
        recipe: >-
          Two ports collide if `hostPort` and `protocol` are equal, and if the addresses are equal or one of them is
          "0.0.0.0".
      hasFreePorts:
        question: >-
          There are two lists: `hostPortsOf(pod)` and `node.usedPorts`. Which pairs must you compare? And could an
          eviction free a port?
        plan: >-
          Compare each port that the pod wants with each port in use. One collision is enough, and an eviction could
          end it.
        recipe: >-
          If `some` port of `hostPortsOf(pod)` collides with `some` port of `node.usedPorts` (`portsCollide`), return
          `unschedulable(reason)`. Otherwise, return `FITS`.
  - id: "3.4"
    title: Taints and tolerations
    points: 5
    hours: 1
    showsHarm: true
    files: [tolerations.ts, filters/taints.ts, filters/unschedulable.ts]
    size: { functions: 2, lines: 8 }
    tests: [tests/step-4-taints.test.ts]
    hints:
      tolerationCovers:
        question: >-
          There are three checks: effect, key and value. How does a toleration leave each of them open?
        plan: >-
          All three checks must pass. Effect and key pass if the toleration leaves them empty, or has those of the
          taint. The value passes with `Exists`, or if it is equal.
        recipe: >-
          Return false if the toleration's `effect` is not empty and differs. Return false if its `key` is not empty
          and differs. Then return whether the operator is `Exists`, or both values (with `?? ''`) are equal.
      toleratesTaints:
        question: >-
          Which effects keep a pod away? And must the pod tolerate one of these taints, or each of them?
        plan: >-
          Look for a taint that is a rule, and that the pod does not tolerate. No eviction removes a taint.
        recipe: >-
          Of `node.node.spec?.taints ?? []`, keep those with the effect `NoSchedule` or `NoExecute`. If
          `tolerates(pod, taint)` is true for `every` one of them, return `FITS`. Otherwise, return
          `unschedulableAndUnresolvable(reason)`.
  - id: "3.5"
    title: Node selector and node affinity
    points: 10
    hours: 2.5
    files: [node-selector.ts]
    size: { functions: 3, lines: 30 }
    tests: [tests/step-5-node-affinity.test.ts]
    hints:
      requirementHolds:
        question: >-
          What does each operator answer if the label is missing? And what does `wholeNumber` return for a text that
          is no whole number?
        plan: >-
          Handle each operator by itself. Two of them are the opposites of two others. `Gt` and `Lt` need no special
          case, because no comparison with NaN holds.
        recipe: >-
          Write a `switch` on the operator. `In`: the value is not undefined, and `values` has it. `Exists`: the value
          is not undefined. `NotIn` and `DoesNotExist` are the opposites of these two. `Gt` and `Lt`: compare
          `wholeNumber(value)` with `wholeNumber(values[0])`. Every comparison with NaN is false.
      termMatches:
        question: >-
          A term has two lists, and each may be missing. What does `every` return for an empty list, and what does
          Kubernetes want for a term without requirements?
        plan: >-
          Handle the term without any requirement first. In any other, all requirements must hold. The two lists
          differ only in where the value comes from.
        recipe: >-
          Return false if both lists are empty. Otherwise, `requirementHolds` must be true for `every` expression,
          with the node's label of its key, and for `every` field, with `fieldOf(node, key)`.
      matchesNodeRequirements:
        question: >-
          A pod without required node affinity may run anywhere, and one with an empty list of terms nowhere. How do
          you tell the two apart?
        plan: >-
          The selector must match. A missing required affinity allows every node; one that is there needs one matching
          term.
        recipe: >-
          `matchesLabels(nodeSelector ?? {}, labels)` must be true. If the pod has
          `requiredDuringSchedulingIgnoredDuringExecution` in its `nodeAffinity`, `some` of its `nodeSelectorTerms`
          must match, too.
  - id: "3.6"
    title: Scoring
    points: 10
    hours: 1.5
    showsHarm: true
    files:
      - scores/normalize.ts
      - scores/least-allocated.ts
      - scores/balanced-allocation.ts
      - scores/taint-toleration.ts
      - scores/node-affinity.ts
    size: { functions: 2, lines: 14 }
    tests: [tests/step-6-scores.test.ts]
    hints:
      normalizeScores:
        question: >-
          How do 3 and 7 give 42? Is a score rounded before it is reversed, or after? And what if the highest count is
          0?
        plan: >-
          A score is the count as a percentage of the highest count, rounded down. The reversed score is 100 minus
          that. A highest count of 0 needs a case of its own.
        recipe: >-
          A score is `Math.floor((count * MAX_SCORE) / highest)`, or 0 if the highest count is 0. Multiply first: `29
          / 100 * 100` is less than 29. With `lowestIsBest`, return `MAX_SCORE` minus that score.
      leastAllocatedScore:
        question: >-
          Follow the example in the comment: at which places is it rounded down? What happens if less than nothing is
          left, or if the node has none of a resource?
        plan: >-
          What is taken comes from `requestedForScoring`, in which no container is free. Make a list with one
          percentage, at least 0, for each of the two resources that the node has. The score is the mean of this list.
        recipe: >-
          For cpu and memory, skip the resource if its `allocatable` is missing or 0. `left` is that total, minus
          `requestedForScoring`, minus the request; a missing name is 0. The percentage is 0 if `left` is below 0, and
          otherwise `Math.floor((left * MAX_SCORE) / total)`. Return the mean, rounded down, or 0 if you have skipped
          both.
  - id: "3.7"
    title: Scheduling cycle and binding
    points: 15
    hours: 3.5
    files: [scheduling-cycle.ts, fit-error.ts, announcements.ts]
    size: { functions: 3, lines: 30 }
    order: [findFeasibleNodes, pickNode, schedulePod]
    tests: [tests/step-7-decide.test.ts, tests/scenarios-step-7-loop.test.ts]
    hints:
      findFeasibleNodes:
        question: >-
          `forPod` may count the pods of the whole cluster. How often do you call it, and how often the function that
          it returns?
        plan: >-
          Work in two phases. First call each plugin's `forPod` once, with all nodes. Then run the functions that you
          got on each node, and stop at the first one that rejects it.
        recipe: >-
          Before the loop over the nodes, call `plugin.forPod(pod, nodes)` for each of `FILTERS`, and keep the result
          with the plugin's name. Then run these functions on each node until one rejects it. That gives `{ node:
          node.name, plugin, reasons, evictionMayHelp }`. A node that none rejects is feasible.
      pickNode:
        question: >-
          If three nodes are the best, how do you turn a number in [0, 1) into 0, 1 or 2?
        plan: >-
          First make the list of the best nodes. Then stretch `tieBreak` to a position in this list.
        recipe: >-
          Find the highest total, keep the names that have it, and return `best[Math.floor(tieBreak * best.length)]`.
      schedulePod:
        plan: >-
          Filter first. Then there are three cases: no feasible node, one, and several. Only the last needs scores,
          and they get all nodes beside the feasible ones.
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
    size: { functions: 4, lines: 77 }
    tests: [tests/step-8-pod-affinity.test.ts]
    hints:
      termSelects:
        question: >-
          There are two questions: is the candidate in one of the term's namespaces, and do its labels match? When
          does the owner matter for the first one?
        plan: >-
          Namespace and labels must both match. The owner's namespace is only the default, for a term that says
          nothing about namespaces.
        recipe: >-
          If `namespaces` is missing or empty and there is no `namespaceSelector`, the candidate must be in the
          owner's namespace. Otherwise, `namespaces` must have its namespace, or there must be a `namespaceSelector`
          for which `isEmptySelector` is true. In both cases, `matchesLabelSelector(term.labelSelector, labels)` must
          be true, too.
      countAffinity:
        question: >-
          Ask for each of the three counts: whose term is it, which pod must it select, and in whose domain does it
          count?
        plan: >-
          Look at each running pod once. For `wanted` and `shunned`, the new pod has the terms, and they must select
          the running pod. For `closed`, the roles are swapped. It is always the node of the running pod whose domain
          counts.
        recipe: >-
          Go through all nodes, and each pod `other` on them. To count, call `addToDomain(counts, term.topologyKey,
          node, 1)`. `wanted`: if `every` term of `requiredAffinity(pod)` selects `other`, count each of these terms.
          `shunned`: count each term of `requiredAntiAffinity(pod)` that selects `other`. `closed`: count each term of
          `requiredAntiAffinity(other)` for which `termSelects(term, other, pod)` is true.
      fitsPodAffinity:
        question: >-
          Which count belongs to which reason? The new pod's terms give you the topology keys for two of them. Where
          do you find the keys for the third?
        plan: >-
          Affinity needs a wanted pod in the node's domain for every term, unless the pod is the first of its group.
          For anti-affinity, one counted pod is enough to reject the node. The keys of `closed` come from other pods,
          so take them from the Map itself.
        recipe: >-
          Affinity fails if the node lacks the label of a term. Otherwise, it holds if `countInDomain(wanted, key,
          node)` is above 0 for every term, or if `wanted.size` is 0 and every term selects the pod itself. Then
          reject the node if `shunned` is above 0 for the key of some anti-affinity term, and then if `closed` is
          above 0 for some of its own keys. Only the first answer is `unschedulableAndUnresolvable`.
      podAffinityScores:
        question: >-
          Five kinds of terms count between the new pod and a running one. Which are they, who owns each, and with
          which sign does it count?
        plan: >-
          First add up weights by domain: the preferred affinity and anti-affinity of both pods, and the required
          affinity of the running one. Then give each feasible node the sum over its domains, and scale these sums.
        recipe: >-
          Go through `all` nodes, and each pod on them. Call `addToDomain(weights, key, node, weight)` for each
          preferred term of one of the two pods that selects the other one, with `-weight` for anti-affinity. Add
          `REQUIRED_TERM_WEIGHT` for each required affinity term of the running pod that selects the new one. Return
          undefined if `weights` is empty. The sum of a feasible node is `countInDomain` over all keys. Its score is
          `Math.floor(100 * ((sum - lowest) / (highest - lowest)))`, or 0 if all sums are equal.
  - id: "3.9"
    title: Pod topology spread constraints
    points: 10
    hours: 2
    star: true
    showsHarm: true
    files: [filters/topology-spread.ts, topology-spread.ts, scores/topology-spread.ts]
    size: { functions: 2, lines: 21 }
    tests: [tests/step-9-topology-spread.test.ts]
    hints:
      countDomains:
        question: >-
          A zone without any matching pod has the lowest number. Does it get into your Map if you go through the pods?
          And if you go through the nodes?
        plan: >-
          Go through the nodes, and not through the pods. Each node that takes part adds its number to its domain,
          also if that number is 0.
        recipe: >-
          For each of `spreadConstraints(pod, 'DoNotSchedule')`, begin with an empty Map. Skip the nodes for which
          `hasAllDomains(node, constraints)` or `countsNode(constraint, pod, node)` is false. For each other node, add
          `countSelected` to the entry of its `domainOf`, also if that is 0.
      fitsSpread:
        question: >-
          How many matching pods would the domain have with the new pod? Does the new pod always match?
        plan: >-
          For each constraint, take the number of the node's domain, add 1 if the constraint selects the new pod, and
          subtract the lowest number. The result may be at most `maxSkew`.
        recipe: >-
          For each constraint: if `domainOf` is undefined, return `unschedulableAndUnresolvable` with the longer
          reason. `self` is 1 if the `labelSelector` matches the new pod, and otherwise 0. `lowest` is the smallest
          value in the Map, or 0 if the Map has fewer entries than `minDomains ?? 1`. Return `unschedulable` if
          `(podsByDomain.get(domain) ?? 0) + self - lowest` is above `maxSkew`. After the loop, return `FITS`.
  - id: "3.10"
    title: Preemption
    points: 10
    hours: 3
    star: true
    showsHarm: true
    files: [preemption.ts]
    size: { functions: 2, lines: 31 }
    tests: [tests/step-10-preemption.test.ts]
    hints:
      violatingPods:
        question: >-
          A budget allows one eviction, and three of its pods are on the list. What must you remember from one pod to
          the next?
        plan: >-
          Go through the pods in order, and remember how many evictions each budget has left. A pod uses up one of
          each of its budgets. One budget that had none left is enough.
        recipe: >-
          Keep a Map from each budget object to what it still allows. For each pod, subtract 1 from every budget that
          `protects` it. Only then look whether one of these is below 0: if so, the pod violates a budget.
      selectVictims:
        question: >-
          Look only at the pod with the highest rank. Which single call of `check` tells you whether it can be spared?
        plan: >-
          Ask which pods can stay. Remove all possible victims from a copy of the node. If the new pod fits, let them
          come back one by one, the highest rank first. Those that cannot come back are the victims.
        recipe: >-
          Sort the pods with a lower priority by `compareImportance`. `remaining` is `createNodeInfo(node.node,
          others)`. Return undefined if none was removed, or if `check(remaining)` does not fit. Go through the
          `violatingPods` of the sorted list, and then through the rest. If the new pod fits on `withPod(remaining,
          other)`, that is the new `remaining`. Otherwise, `other` is a victim. Sort the victims, too. `violations` is
          the number of violating pods among them.
  - id: "3.11"
    title: Queueing hints
    points: 10
    hours: 2
    star: true
    files: [queueing-hints.ts]
    size: { functions: 4, lines: 21 }
    tests: [tests/step-11-queueing-hints.test.ts]
    hints:
      isWorthRequeuing:
        plan: >-
          The pod needs only one node, so one yes of a filter that rejected it is enough. Without a hint, or without
          any rejection, nothing is proved.
        recipe: >-
          Return true if `rejectedBy` is empty. Otherwise, `some` name must have no hint in `hints`, or one that
          returns true for `(pod, change)`.
      isNewlyAccepted:
        question: >-
          Without `before`, the object is new, and without `after`, it is gone. In which cases does the answer of
          `accepts` turn from no to yes?
        plan: >-
          It helps if a node is accepted now and was not accepted before, because it was different or did not exist.
          Changes of pods never help.
        recipe: >-
          Return false for the kind `Pod`, without `after`, and if `accepts(after)` is false. Otherwise, return true
          if there is no `before`, or if `accepts(before)` is false.
      helpsWithResources:
        question: >-
          You see only empty nodes, so a node that was full looks as if the pod had fitted before. What can you
          compare instead?
        plan: >-
          A pod helps when it leaves. A node helps only if the pod would fit on it when it is empty. Besides, it must
          be new, or have more than before of a resource that the pod requests, or of `pods`.
        recipe: >-
          A pod helps if it has no `after`. A node needs an `after`, and `fitsResources(podRequests(pod),
          createNodeInfo(after))` must fit. Then it helps if it has no `before`. Otherwise, compare the `allocatable`
          of the two NodeInfos, with `?? 0`: `pods`, or a resource of which the pod requests more than 0, must have
          grown.
      helpsWithPorts:
        plan: >-
          Ports are free on a new node. Otherwise, only a pod that leaves can free one, and it must collide with a
          port that the waiting pod wants.
        recipe: >-
          A node helps if it has no `before`. A pod helps if it has no `after`, and `some` port of
          `hostPortsOf(before)` collides with `some` port of `hostPortsOf(pod)`.
  - id: "3.12"
    title: Scheduling framework and custom plugins
    points: 10
    hours: 1
    star: true
    files: [own-plugin.ts]
    size: { functions: 2, lines: 12 }
    tests: [tests/step-12-own-plugin.test.ts]
    hints:
      ownScores:
        question: >-
          What do you know about your machines that Kubernetes does not? Write it into a label, and turn the label
          into a number. Which number is fair for a node without it? And which function of step 3.6 brings numbers to
          a scale from 0 to 100?
        plan: >-
          Turn each node into a number that is finite and not negative, with a default for a label that is missing or
          nonsense. Then normalize these numbers.
        recipe: >-
          If the lowest price is best, return `normalizeScores(feasible.map(priceOf), true)`. `priceOf` reads
          `node.metadata?.labels?.['example.com/price']` of a NodeInfo's `node`, and returns 100 unless this is a text
          of digits. (`Number('')` is 0: an empty price would be the best one.)
      ownExample:
        plan: >-
          Build two nodes that differ in the one thing at which your plugin looks.
        recipe: >-
          Return a pod with a name, and two calls of `createNodeInfo`, such as `createNodeInfo({ metadata: { name:
          'cheap', labels: { 'example.com/price': '45' } } })`. Give the nodes different names, and different values
          of your label.
  - id: "3.13"
    title: A small scheduler
    points: 30
    hours: 5
    whole: true
    files: [small-scheduler.ts]
    size: { functions: 1, lines: 109 }
    tests: [tests/step-13-small-scheduler.test.ts]
    changed:
      2.2.0: >-
        The last stage has longer and harder faults. Choose the node again before each try of a binding. After a
        ConnectionError or a code of 500 or more, keep the pod's room on each node that you have asked for.
    hints:
      stage 1:
        question: >-
          Do not act on single events. If you had all pods and all nodes in front of you, what would you do?
        plan: >-
          Write one function, the pass, that looks at all waiting pods and binds each one to a node. Call it again and
          again.
        recipe: >-
          Until `signal.aborted`: list pods and nodes, and send a Binding for each pod without `spec.nodeName` that is
          yours and is not being deleted. Between passes, `await pause(clock, 1000, signal)`.
      stage 2:
        question: >-
          Which pods take room on a node? And does a pass know what it has just bound itself?
        plan: >-
          Filter the nodes by the invariants. A pod takes room until it has ended or is gone, and so does one that you
          have bound in this pass. A pod that fits nowhere is left for the next pass.
        recipe: >-
          Take the first node that is ready, schedulable and matches, and where `requestedBy` of the new pod and all
          its pods that have not ended is at most `allocatableOf` the node.
      stage 3:
        question: >-
          A watch tells you only what changes. Where must it begin, and what have you missed when it ends?
        plan: >-
          Keep two maps, of pods and of nodes, and let the pass read only these. A list replaces a map, and an event
          changes it. When a watch ends, begin again with a list.
        recipe: >-
          For each kind, loop until `signal.aborted`: list, replace the map, and watch from the list's `resourceVersion`.
          Skip
          a BOOKMARK. After any end or error, pause and begin again.
      stage 4:
        question: >-
          What does a pass not know about the pass before it?
        plan: >-
          Remember your own bindings, and count them until the cache shows them. A name can be used again, so it does
          not identify a pod.
        recipe: >-
          A third map, `assumed`, has the node of each binding that you have sent, by the pod's uid. `nodeOf(pod)` is
          `pod.spec.nodeName ?? assumed.get(uid)`. Keep an entry until the cache shows the pod with a node, or not at
          all. Put the uid into the Binding.
      stage 5:
        question: >-
          What do you know about a pod whose binding got no answer?
        plan: >-
          It may be bound, now or a minute later. So its room stays taken, and you ask again. A later refusal says
          nothing about the earlier request. Meanwhile, go on with the other pods.
        recipe: >-
          Note the node in `assumed` before you send the Binding, and keep it after any error. Send once in each pass,
          in a `try`. Skip pods whose binding has succeeded.
      stage 6:
        question: >-
          A fault can last for minutes. Is the node that you have chosen still right at its end?
        plan: >-
          Choose again before each try, and count the pod on every node that you have asked for. After a crash, bind
          nothing before you have listed the pods. For any other failure, read the faults that have led to it.
