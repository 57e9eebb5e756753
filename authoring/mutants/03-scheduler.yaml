- step: "3.1"
  name: endless-backoff
  mistake: The pause doubles without limit, so a pod that failed often waits for hours.
  file: queue.ts
  find: return Math.min(FIRST_BACKOFF_MS * 2 ** (attempts - 1), LAST_BACKOFF_MS)
  replace: return FIRST_BACKOFF_MS * 2 ** (attempts - 1)
- step: "3.1"
  name: backoff-doubles-too-early
  mistake: The first pause is already doubled.
  file: queue.ts
  find: 2 ** (attempts - 1)
  replace: 2 ** attempts
- step: "3.1"
  name: event-cuts-pause-short
  hint: SchedulingQueue.add
  mistake: A change in the cluster makes a pod active although its pause is not over.
  file: queue.ts
  find: "const place = pauseEndMs(queued) > nowMs ? this.#backoff : this.#active"
  replace: "const place = this.#active"
- step: "3.1"
  name: loses-change-during-attempt
  hint: SchedulingQueue.retryLater
  mistake: A change that comes while a pod is being tried is forgotten.
  file: queue.ts
  find: why === 'error' || missedChange
  replace: why === 'error'
- step: "3.1"
  name: notices-only-the-first-change
  mistake: The queue remembers that there was a change, but not how many, so later attempts miss theirs.
  file: queue.ts
  find: this.#moves++
  replace: this.#moves = 1
- step: "3.1"
  name: forgets-moves-at-pop
  mistake: The number of moves is not noted when the pod is popped, so old changes count as new ones.
  file: queue.ts
  find: "return { ...next, attempts: next.attempts + 1, movesSeen: this.#moves }"
  replace: "return { ...next, attempts: next.attempts + 1 }"
- step: "3.1"
  name: attempts-not-counted
  mistake: The attempt is not counted, so the pause never grows.
  file: queue.ts
  find: "attempts: next.attempts + 1, "
  replace: ""
- step: "3.1"
  name: own-status-patch-wakes
  mistake: Any update makes an unschedulable pod active, also the scheduler's own status patch, so it is tried without end.
  file: queue.ts
  find: if (place === this.#unschedulable && wishesOf(known.pod) !== wishesOf(pod)) this.#giveAnotherChance(key, nowMs)
  replace: if (place === this.#unschedulable) this.#giveAnotherChance(key, nowMs)
- step: "3.1"
  name: duplicate-on-update
  mistake: A pod that waits is added as a new one when it is reported again, so it is in two places.
  file: queue.ts
  find: "      if (!known) continue\n"
  replace: "      if (!known || place !== this.#active) continue\n"

- step: "3.1"
  name: update-resets-attempts
  mistake: A pod that is reported again counts as one that was never tried, so a pod that is patched often never backs off.
  file: queue.ts
  find: "place.set(key, { ...known, pod })"
  replace: "place.set(key, { ...known, pod, attempts: 0 })"
- step: "3.1"
  name: update-restarts-the-pause
  mistake: The pause starts anew whenever a waiting pod is reported again.
  file: queue.ts
  find: "place.set(key, { ...known, pod })"
  replace: "place.set(key, { ...known, pod, sinceMs: nowMs })"
- step: "3.1"
  name: new-pods-have-waited-since-1970
  mistake: A new pod has no time of arrival, so it goes before all that have waited longer.
  file: queue.ts
  find: "{ pod, attempts: 0, sinceMs: nowMs, movesSeen: 0 }"
  replace: "{ pod, attempts: 0, sinceMs: 0, movesSeen: 0 }"

- step: "3.2"
  name: ignores-init-containers
  mistake: Sums only the app containers.
  file: pod-requests.ts
  find: maxAmounts(steady, initPeak)
  replace: steady
- step: "3.2"
  name: adds-init-containers
  hint: podRequests
  mistake: Adds the requests of init containers to those of app containers, although they never run at the same time.
  file: pod-requests.ts
  find: maxAmounts(steady, initPeak)
  replace: addAmounts(steady, initPeak)
- step: "3.2"
  name: forgets-sidecars-beside-init
  mistake: Does not count a running sidecar beside the init containers that follow it.
  file: pod-requests.ts
  find: "isSidecar(container) ? sidecars : addAmounts(sidecars, alone)"
  replace: "isSidecar(container) ? sidecars : alone"
- step: "3.2"
  name: forgets-overhead
  mistake: Leaves out spec.overhead.
  file: pod-requests.ts
  find: return addAmounts(needed, parseAmounts(overhead))
  replace: return needed
- step: "3.2"
  name: confirmed-counts-twice
  mistake: "A pod counts twice: once as assumed and once as confirmed."
  file: cache.ts
  find: "  setPod(pod: Pod): void {\n    this.removePod(pod)\n"
  replace: "  setPod(pod: Pod): void {\n"
- step: "3.2"
  name: adds-at-each-event
  demo: true
  mistake: Each event about a pod adds its requests to the node again.
  file: cache.ts
  find: |-
    setPod(pod: Pod): void {
        this.removePod(pod)
        if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return
        this.#put({ pod, nodeName: pod.spec?.nodeName ?? '', assumed: false })
      }
  replace: |-
    setPod(pod: Pod): void {
        const nodeName = pod.spec?.nodeName ?? ''
        const info = this.#nodes.get(nodeName)
        if (info) this.#nodes.set(nodeName, withPod(info, pod))
        this.#pods.set(podIdentity(pod), { pod, nodeName, assumed: false })
      }
- step: "3.2"
  name: forgets-confirmed-pod
  mistake: A late failure frees the resources of a pod that is running.
  file: cache.ts
  find: if (this.isAssumed(pod)) this.removePod(pod)
  replace: this.removePod(pod)
- step: "3.2"
  name: node-loses-its-pods
  mistake: A node that is reported again looks empty.
  file: cache.ts
  find: "createNodeInfo(node, known?.pods ?? this.#podsOn(name))"
  replace: "createNodeInfo(node, known ? [] : this.#podsOn(name))"
- step: "3.2"
  name: early-pods-are-lost
  mistake: Pods that are reported before their node never count.
  file: cache.ts
  find: "known?.pods ?? this.#podsOn(name)"
  replace: "known?.pods ?? []"
- step: "3.2"
  name: ended-pods-keep-their-room
  mistake: A pod that has ended still counts.
  file: cache.ts
  find: "    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return\n"
  replace: ""

- step: "3.2"
  name: pods-known-by-name
  mistake: Uses the name of a pod as its key, so pods in two namespaces count as one.
  file: cache.ts
  find: "import { createNodeInfo, podIdentity, withoutPod, withPod } from '#scheduler/given/node-info.ts'\n"
  replace: |
    import { createNodeInfo, withoutPod, withPod } from '#scheduler/given/node-info.ts'
    const podIdentity = ({ metadata }: Pod) => metadata?.name ?? ''
- step: "3.2"
  name: pods-known-by-namespace-and-name
  mistake: Uses namespace and name as the key, so a new pod counts as the deleted one with the same name.
  file: cache.ts
  find: "import { createNodeInfo, podIdentity, withoutPod, withPod } from '#scheduler/given/node-info.ts'\n"
  replace: |
    import { createNodeInfo, withoutPod, withPod } from '#scheduler/given/node-info.ts'
    const podIdentity = ({ metadata }: Pod) => `${metadata?.namespace}/${metadata?.name}`

- step: "3.3"
  name: last-millicore-is-unusable
  mistake: Compares with >=, so the last millicore of a node can never be used.
  file: filters/resources.ts
  find: amount > 0 && amount > free
  replace: amount > 0 && amount >= free
- step: "3.3"
  name: zero-request-does-not-fit
  mistake: A pod that asks for nothing does not fit on a node that is over its limit.
  file: filters/resources.ts
  find: amount > 0 && amount > free
  replace: amount > free
- step: "3.3"
  name: one-pod-too-many
  mistake: Does not count the new pod itself.
  file: filters/resources.ts
  find: node.pods.length + 1 >
  replace: node.pods.length >
- step: "3.3"
  name: compares-with-whole-node
  mistake: Compares the request with the allocatable resources instead of the free ones.
  file: filters/resources.ts
  find: "(node.allocatable[name] ?? 0) - (node.requested[name] ?? 0)"
  replace: "node.allocatable[name] ?? 0"
- step: "3.3"
  name: checks-the-nodes-resources
  demo: true
  mistake: Goes through the resources of the node, and not through those that the pod requests.
  file: filters/resources.ts
  find: |-
    for (const name in requests) {
        const amount = requests[name]!
        const free = (node.allocatable[name] ?? 0) - (node.requested[name] ?? 0)
        if (amount > 0 && amount > free) reasons.push(`Insufficient ${name}`)
      }
  replace: |-
    for (const [name, size] of Object.entries(node.allocatable)) {
        const total = (node.requested[name] ?? 0) + (requests[name] ?? 0)
        if (total > size) reasons.push(`Insufficient ${name}`)
      }
- step: "3.3"
  name: only-the-first-reason
  hint: fitsResources
  mistake: Returns only one reason.
  file: filters/resources.ts
  find: if (reasons.length === 0) return FITS
  replace: "if (reasons.length === 0) return FITS\n  reasons.length = 1"
- step: "3.3"
  name: ports-ignore-protocol
  mistake: Treats 53/TCP and 53/UDP as the same port.
  file: filters/ports.ts
  find: sameAddress && a.protocol === b.protocol && a.hostPort
  replace: sameAddress && a.hostPort
- step: "3.3"
  name: wildcard-address-overlaps-nothing
  mistake: Compares addresses as texts, so 0.0.0.0 and 127.0.0.1 seem to be compatible.
  file: filters/ports.ts
  find: a.hostIP === b.hostIP || a.hostIP === '0.0.0.0' || b.hostIP === '0.0.0.0'
  replace: a.hostIP === b.hostIP
- step: "3.3"
  name: only-the-first-port
  mistake: Looks at the first host port of the pod only.
  file: filters/ports.ts
  find: "hostPortsOf(pod).some("
  replace: "hostPortsOf(pod).slice(0, 1).some("
- step: "3.3"
  name: pods-without-a-wish-fit-nowhere
  mistake: A pod without nodeName fits nowhere.
  file: filters/node-name.ts
  find: "!wanted || wanted === node.name"
  replace: "wanted === node.name"

- step: "3.4"
  name: exists-compares-values
  hint: tolerationCovers
  mistake: With Exists, still compares the value.
  file: tolerations.ts
  find: "return toleration.operator === 'Exists' || (toleration.value ?? '') === (taint.value ?? '')"
  replace: "return (toleration.value ?? '') === (taint.value ?? '')"
- step: "3.4"
  name: missing-value-is-no-value
  mistake: A taint without a value is not covered by the empty value.
  file: tolerations.ts
  find: "(toleration.value ?? '') === (taint.value ?? '')"
  replace: "(toleration.value ?? '') === taint.value"
- step: "3.4"
  name: effect-is-ignored
  mistake: A toleration of one effect covers all effects.
  file: tolerations.ts
  find: "  if (toleration.effect && toleration.effect !== taint.effect) return false\n"
  replace: ""
- step: "3.4"
  name: empty-key-matches-nothing
  mistake: A toleration without a key matches no taint, so nothing can tolerate everything.
  file: tolerations.ts
  find: toleration.key && toleration.key !== taint.key
  replace: toleration.key !== taint.key
- step: "3.4"
  name: no-execute-lets-new-pods-in
  mistake: Only NoSchedule keeps pods away.
  file: filters/taints.ts
  find: effect === 'NoSchedule' || effect === 'NoExecute'
  replace: effect === 'NoSchedule'
- step: "3.4"
  name: advice-forbids
  mistake: PreferNoSchedule keeps pods away.
  file: filters/taints.ts
  find: effect === 'NoSchedule' || effect === 'NoExecute'
  replace: effect !== undefined
- step: "3.4"
  name: cordon-knows-no-toleration
  mistake: A cordoned node rejects even pods that tolerate the taint.
  file: filters/unschedulable.ts
  find: "node.node.spec?.unschedulable === true && !tolerates(pod, CORDON_TAINT)"
  replace: "node.node.spec?.unschedulable === true && (!tolerates(pod, CORDON_TAINT) || true)"

- step: "3.5"
  name: not-in-needs-the-label
  mistake: NotIn fails on nodes without the label.
  file: node-selector.ts
  find: return value === undefined || !values.includes(value)
  replace: return value !== undefined && !values.includes(value)
- step: "3.5"
  name: numbers-compared-as-text
  demo: true
  mistake: Gt compares texts, so "10" is less than "9".
  file: node-selector.ts
  find: return wholeNumber(value) > wholeNumber(values[0])
  replace: return (value ?? '') > (values[0] ?? '')
- step: "3.5"
  name: missing-label-is-zero
  mistake: A missing label counts as the number 0.
  file: node-selector.ts
  find: return wholeNumber(value) < wholeNumber(values[0])
  replace: return Number(value ?? 0) < wholeNumber(values[0])
- step: "3.5"
  name: empty-term-matches-all
  hint: termMatches
  mistake: An empty term matches every node. Upstream, it matches none.
  file: node-selector.ts
  find: "  if (matchExpressions.length + matchFields.length === 0) return false\n"
  replace: ""
- step: "3.5"
  name: terms-are-joined-by-and
  mistake: All terms must match, instead of one.
  file: node-selector.ts
  find: "(required.nodeSelectorTerms ?? []).some("
  replace: "(required.nodeSelectorTerms ?? []).every("
- step: "3.5"
  name: selector-or-affinity
  mistake: One of selector and affinity is enough.
  file: node-selector.ts
  find: "matchesLabels(nodeSelector, node.metadata?.labels) &&"
  replace: "(Object.keys(nodeSelector).length > 0 && matchesLabels(nodeSelector, node.metadata?.labels)) ||"
- step: "3.5"
  name: fields-are-not-looked-at
  mistake: Ignores matchFields, so the pods of a DaemonSet go anywhere.
  file: node-selector.ts
  find: matchFields.every((requirement) => requirementHolds(requirement, fieldOf(node, requirement.key)))
  replace: matchFields.every((requirement) => requirement.key !== '')
- step: "3.5"
  name: preference-skips-the-selector
  mistake: Accepts every node if the node affinity has only preferences, and forgets the node selector.
  file: node-selector.ts
  find: "  return (\n    matchesLabels("
  replace: "  if (affinity?.nodeAffinity && !required) return true\n  return (\n    matchesLabels("

- step: "3.6"
  name: divides-by-zero
  mistake: Divides by the highest number although it may be 0.
  file: scores/normalize.ts
  find: "highest === 0 ? 0 : Math.floor((count * MAX_SCORE) / highest)"
  replace: "Math.floor((count * MAX_SCORE) / highest)"
- step: "3.6"
  name: rounds-instead-of-cutting
  hint: normalizeScores
  mistake: Rounds to the nearest number, where upstream rounds down.
  file: scores/normalize.ts
  find: Math.floor((count * MAX_SCORE) / highest)
  replace: Math.round((count * MAX_SCORE) / highest)
- step: "3.6"
  name: prefers-full-nodes
  mistake: Scores what is used instead of what is left.
  file: scores/least-allocated.ts
  find: Math.floor((left * MAX_SCORE) / total)
  replace: Math.floor(((total - left) * MAX_SCORE) / total)
- step: "3.6"
  name: balance-counts-defaults
  mistake: Uses the default amounts where the real requests are meant.
  file: scores/balanced-allocation.ts
  find: node.requested[name]
  replace: node.requestedForScoring[name]
- step: "3.6"
  name: fractions-above-one
  mistake: Fractions may be above 1, so scores may be below 0.
  file: scores/balanced-allocation.ts
  find: "Math.min(1, ((node.requested[name] ?? 0) + (requests[name] ?? 0)) / total)"
  replace: "((node.requested[name] ?? 0) + (requests[name] ?? 0)) / total"
- step: "3.6"
  name: counts-all-taints
  mistake: Counts NoSchedule taints like PreferNoSchedule taints.
  file: scores/taint-toleration.ts
  find: .filter(({ effect }) => effect === 'PreferNoSchedule')
  replace: ""
- step: "3.6"
  name: first-preference-only
  mistake: Uses only the weight of the first matching preference.
  file: scores/node-affinity.ts
  find: "return matching.reduce((sum, { weight }) => sum + weight, 0)"
  replace: "return matching[0]?.weight ?? 0"

- step: "3.7"
  name: filters-in-reverse
  mistake: Runs the filters from the last to the first, so the wrong reason is reported.
  file: scheduling-cycle.ts
  find: |-
    for (const { plugin, filter } of filters) {
  replace: |-
    for (const { plugin, filter } of [...filters].reverse()) {
- step: "3.7"
  name: asks-all-filters
  mistake: Runs the other filters after the first rejection, although their results are not needed.
  file: scheduling-cycle.ts
  find: |-
    for (const { plugin, filter } of filters) {
          const result = filter(node)
  replace: |-
    const results = filters.map(({ plugin, filter }) => ({ plugin, result: filter(node) }))
        for (const { plugin, result } of results) {
- step: "3.7"
  name: each-plugin-for-each-node
  demo: true
  mistake: Prepares and runs every filter for every node.
  file: scheduling-cycle.ts
  find: |-
    const filters = FILTERS.map((plugin) => ({ plugin: plugin.name, filter: plugin.forPod(pod, nodes) }))
      const feasible: NodeInfo[] = []
      const rejections: NodeRejection[] = []
      for (const node of nodes) {
        const rejection = firstRejection(node)
        if (rejection) rejections.push(rejection)
        else feasible.push(node)
      }
      return { feasible, rejections }

      function firstRejection(node: NodeInfo): NodeRejection | undefined {
        for (const { plugin, filter } of filters) {
          const result = filter(node)
          if (!result.fits) {
            return { node: node.name, plugin, reasons: result.reasons, evictionMayHelp: result.evictionMayHelp }
          }
        }
        return undefined
      }
  replace: |-
    const rejections = nodes.flatMap((node) => {
        const results = FILTERS.map((plugin) => {
          const check = plugin.forPod(pod, nodes)
          return { node: node.name, plugin: plugin.name, ...check(node) }
        })
        return results.find((result) => !result.fits) ?? []
      })
      const rejected = new Set(rejections.map(({ node }) => node))
      const feasible = nodes.filter(({ name }) => !rejected.has(name))
      return { rejections, feasible }
- step: "3.7"
  name: forgets-weights
  mistake: Adds up scores without their weights.
  file: scheduling-cycle.ts
  find: "?.map((score) => score * weight)"
  replace: ""
- step: "3.7"
  name: first-of-the-best
  mistake: Always takes the first of the best, so pods pile up.
  file: scheduling-cycle.ts
  find: "best[Math.floor(tieBreak * best.length)]!"
  replace: "best[0]!"
- step: "3.7"
  name: any-of-the-feasible
  mistake: Picks among all nodes instead of among the best.
  file: scheduling-cycle.ts
  find: "totals[position] === highest)"
  replace: "totals[position]! <= highest)"
- step: "3.7"
  name: lowest-total-wins
  mistake: Chooses the node with the lowest total.
  file: scheduling-cycle.ts
  find: "totals.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY)"
  replace: "totals.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY)"
- step: "3.7"
  name: reasons-sorted-by-name
  mistake: Sorts reasons by name, not the finished parts with their counts.
  file: fit-error.ts
  find: "const parts = [...counts].map(([reason, count]) => `${count} ${reason}`).sort()"
  replace: "const parts = [...counts].sort().map(([reason, count]) => `${count} ${reason}`)"
- step: "3.7"
  name: counts-reasons-as-nodes
  mistake: The denominator is the number of reasons instead of nodes.
  file: fit-error.ts
  find: "0/${reasonsByNode.length} nodes"
  replace: "0/${reasonsByNode.flat().length} nodes"
- step: "3.7"
  name: preemption-verdicts-swapped
  mistake: Says that preemption is not helpful for the nodes where it may help, and the other way round.
  file: fit-error.ts
  find: "evictionMayHelp ? 'No"
  replace: "!evictionMayHelp ? 'No"
- step: "3.7"
  name: binding-without-uid
  mistake: The binding lacks the uid of the pod, so it may bind another pod with the same name.
  file: announcements.ts
  find: "{ namespace, name, uid },\n    target"
  replace: "{ namespace, name },\n    target"

- step: "3.8"
  name: terms-know-no-namespace
  mistake: Selects pods of any namespace.
  file: pod-affinity-terms.ts
  find: return inNamespaces && matchesLabelSelector
  replace: return (inNamespaces || true) && matchesLabelSelector
- step: "3.8"
  name: first-of-group-never-starts
  mistake: The first pod of a group that wants to be together waits for itself for ever.
  file: filters/pod-affinity.ts
  find: return wanted.size === 0 && terms.every((term) => termSelects(term, pod, pod))
  replace: return false
- step: "3.8"
  name: loners-are-let-in
  mistake: A pod fits although no pod matches its affinity, not even the pod itself.
  file: filters/pod-affinity.ts
  find: return wanted.size === 0 && terms.every((term) => termSelects(term, pod, pod))
  replace: return wanted.size === 0
- step: "3.8"
  name: existing-pods-have-no-say
  demo: true
  hint: countAffinity
  mistake: Ignores the anti-affinity of pods that run already.
  file: filters/pod-affinity.ts
  find: "if (termSelects(term, other, pod)) addToDomain(counts.closed"
  replace: "if (termSelects(term, other, pod) && false) addToDomain(counts.closed"
- step: "3.8"
  name: any-term-is-enough
  mistake: A pod that matches only one of several affinity terms counts.
  file: filters/pod-affinity.ts
  find: affinity.length > 0 && affinity.every(
  replace: affinity.length > 0 && affinity.some(
- step: "3.8"
  name: dislike-attracts
  mistake: Preferred anti-affinity adds to the score.
  file: scores/pod-affinity.ts
  find: "weight: -weight"
  replace: "weight"
- step: "3.8"
  name: one-way-affection
  mistake: Only the new pod's preferences count.
  file: scores/pod-affinity.ts
  find: "    [other, pod],\n"
  replace: ""

- step: "3.9"
  name: leaving-pods-count
  mistake: Counts pods that are being deleted, so a rolling update spreads badly.
  file: topology-spread.ts
  find: "      !metadata?.deletionTimestamp &&\n"
  replace: ""
- step: "3.9"
  name: skew-off-by-one
  mistake: Forgets that the new pod itself adds to its domain.
  file: filters/topology-spread.ts
  find: "? 1 : 0"
  replace: "? 0 : 0"
- step: "3.9"
  name: self-always-counts
  mistake: Counts the new pod even where the constraint is not about it.
  file: filters/topology-spread.ts
  find: "? 1 : 0"
  replace: "? 1 : 1"
- step: "3.9"
  name: unreachable-nodes-count
  mistake: Measures against domains where the pod cannot go.
  file: filters/topology-spread.ts
  find: "      if (!countsNode(constraint, pod, node)) continue\n"
  replace: ""
- step: "3.9"
  name: weights-forgotten
  mistake: Leaves out the logarithm, so zones drown hosts.
  file: scores/topology-spread.ts
  find: "const weight = Math.log(podsByDomain.size + 2)"
  replace: "const weight = 1"
- step: "3.9"
  name: only-feasible-nodes-count
  mistake: Counts pods of a zone on feasible nodes only.
  file: scores/topology-spread.ts
  find: "  for (const node of all) {\n"
  replace: "  for (const node of taking) {\n"
- step: "3.1"
  name: backoff-by-shifting-bits
  mistake: Doubles with <<, which has 32 bits, so the back-off after the 23rd failure is negative.
  file: queue.ts
  find: FIRST_BACKOFF_MS * 2 ** (attempts - 1)
  replace: FIRST_BACKOFF_MS << (attempts - 1)
- step: "3.1"
  name: update-restarts-the-wait
  mistake: A change of an active pod starts its waiting time again, so it loses its turn.
  file: queue.ts
  find: "place.set(key, { ...known, pod })"
  replace: "place.set(key, place === this.#active ? { ...known, pod, sinceMs: nowMs } : { ...known, pod })"
- step: "3.1"
  name: changes-its-argument
  mistake: Writes the new time into the object of the caller.
  file: queue.ts
  find: "{ ...failed, sinceMs: nowMs }"
  replace: "Object.assign(failed, { sinceMs: nowMs })"
- step: "3.2"
  name: overhead-only-beside-the-app
  mistake: Adds the overhead to the app containers, but not to the init containers.
  file: pod-requests.ts
  find: addAmounts(needed, parseAmounts(overhead))
  replace: maxAmounts(addAmounts(steady, parseAmounts(overhead)), initPeak)
- step: "3.2"
  name: failed-pods-keep-their-resources
  mistake: Only pods in phase Succeeded count as finished.
  file: cache.ts
  find: pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed'
  replace: pod.status?.phase === 'Succeeded'
- step: "3.4"
  name: empty-key-is-a-key
  mistake: Takes only a missing key for "every key", not an empty one.
  file: tolerations.ts
  find: toleration.key && toleration.key !== taint.key
  replace: toleration.key !== undefined && toleration.key !== taint.key
- step: "3.6"
  name: rounds-only-the-mean
  mistake: Does not round the percentage of each resource, only the mean.
  file: scores/least-allocated.ts
  find: Math.floor((left * MAX_SCORE) / total)
  replace: (left * MAX_SCORE) / total
- step: "3.6"
  name: silent-pods-are-free
  demo: true
  mistake: Uses the real requests, so a thousand pods without requests look like none.
  file: scores/least-allocated.ts
  find: "    const left = total - (node.requestedForScoring[name] ?? 0) - (requests[name] ?? 0)"
  replace: |2-
        const taken = node.requested[name] ?? 0
        const left = total - taken - (requests[name] ?? 0)
- step: "3.6"
  name: missing-memory-is-unbalanced
  mistake: A node without memory counts as if 0 % of its memory were requested.
  file: scores/balanced-allocation.ts
  find: "[first = 0, second = first]"
  replace: "[first = 0, second = 0]"
- step: "3.7"
  name: scores-see-only-feasible-nodes
  mistake: Passes the feasible nodes to the score plugins instead of all nodes.
  file: scheduling-cycle.ts
  find: scoreNodes(pod, feasible, nodes)
  replace: scoreNodes(pod, feasible, feasible)
- step: "3.7"
  name: prepares-filters-for-each-node
  hint: findFeasibleNodes
  mistake: Calls forPod for each node, so the work grows with the square of the number of nodes.
  file: scheduling-cycle.ts
  find: const result = filter(node)
  replace: const result = FILTERS.find(({ name }) => name === plugin)!.forPod(pod, nodes)(node) ?? filter(node)
- step: "3.7"
  name: sorts-reasons-by-language
  mistake: Sorts with localeCompare, so "node(s)" comes before "Too many pods".
  file: fit-error.ts
  find: "`${count} ${reason}`).sort()"
  replace: "`${count} ${reason}`).sort((one, other) => one.localeCompare(other))"
- step: "3.8"
  name: counts-each-term-by-itself
  mistake: A pod that matches only one of several affinity terms counts for that term.
  file: filters/pod-affinity.ts
  find: |2
          if (affinity.length > 0 && affinity.every((term) => termSelects(term, pod, other))) {
            for (const { topologyKey } of affinity) addToDomain(counts.wanted, topologyKey, node, 1)
          }
  replace: |2
          for (const term of affinity) {
            if (termSelects(term, pod, other)) addToDomain(counts.wanted, term.topologyKey, node, 1)
          }
- step: "3.8"
  name: first-of-half-a-group
  mistake: The first pod of a group needs to match only one of its own terms.
  file: filters/pod-affinity.ts
  find: wanted.size === 0 && terms.every(
  replace: wanted.size === 0 && terms.some(
- step: "3.8"
  name: scores-its-own-required-terms
  mistake: The required affinity of the new pod counts for the score, too.
  file: scores/pod-affinity.ts
  find: |2
      for (const term of requiredAffinity(other)) {
  replace: |2
      for (const term of requiredAffinity(pod)) {
        if (termSelects(term, pod, other)) found.push({ topologyKey: term.topologyKey, weight: REQUIRED_TERM_WEIGHT })
      }
      for (const term of requiredAffinity(other)) {
- step: "3.9"
  name: counts-nodes-with-one-label
  mistake: A node without one of the topology labels still counts for the other constraints.
  file: filters/topology-spread.ts
  find: if (!hasAllDomains(node, constraints)) continue
  replace: if (!hasAllDomains(node, constraints.slice(-1))) continue
- step: "3.9"
  name: filter-counts-forbidden-nodes
  mistake: Nodes that the pod cannot use count for the filter.
  file: filters/topology-spread.ts
  find: if (!countsNode(constraint, pod, node)) continue
  replace: ""
- step: "3.9"
  name: score-counts-forbidden-nodes
  mistake: Nodes that the pod cannot use count for the score.
  file: scores/topology-spread.ts
  find: known === undefined || !countsNode(constraint, pod, node)
  replace: known === undefined
- step: "3.9"
  name: domains-without-feasible-nodes
  mistake: Domains without a feasible node are counted as domains.
  file: scores/topology-spread.ts
  find: new Map(taking.map((node) => [domainOf(node, topologyKey)!, 0]))
  replace: new Map(all.map((node) => [domainOf(node, topologyKey)!, 0]))
- step: "3.10"
  name: waits-for-any-terminating-pod
  mistake: The pod waits for every pod that is being preempted on its node, also for more important ones.
  file: preemption.ts
  find: "priorityOf(other) < priorityOf(pod) && isBeingPreempted(other)"
  replace: "isBeingPreempted(other)"
- step: "3.10"
  name: budget-checked-one-by-one
  mistake: Each pod is compared with what the budget allows at the beginning, so a budget for one eviction allows them all.
  file: preemption.ts
  find: "for (const budget of protecting) allowed.set(budget, allowed.get(budget)! - 1)"
  replace: ""
- step: "3.10"
  name: evicts-equals
  mistake: Pods with the same priority are victims, too, so two equal pods evict each other forever.
  file: preemption.ts
  find: "const isLess = (other: Pod) => priorityOf(other) < priorityOf(pod)"
  replace: "const isLess = (other: Pod) => priorityOf(other) <= priorityOf(pod)"
- step: "3.10"
  name: evicts-in-vain
  mistake: Pods are evicted although the new pod does not fit even then.
  file: preemption.ts
  find: "removed.length === 0 || !check(remaining).fits"
  replace: "removed.length === 0"
- step: "3.10"
  name: evicts-all-less-important-pods
  hint: selectVictims
  mistake: Evicts all pods of a lower priority, even those that could stay.
  file: preemption.ts
  find: "if (!check(fuller).fits) continue"
  replace: "continue"
- step: "3.10"
  name: stops-at-the-first-victim
  mistake: After the first pod that cannot come back, no other one is tried.
  file: preemption.ts
  find: "if (!check(fuller).fits) continue"
  replace: "if (!check(fuller).fits) break"
- step: "3.10"
  name: least-important-come-back-first
  mistake: The pods come back in the wrong order, so the most important ones are evicted.
  file: preemption.ts
  find: "new Set([...violating, ...removed])"
  replace: "new Set([...violating, ...removed.toReversed()])"
- step: "3.10"
  name: ignores-budgets-of-victims
  mistake: Pods that a budget protects come back in the same order as the others.
  file: preemption.ts
  find: "new Set([...violating, ...removed])"
  replace: "removed"
- step: "3.10"
  name: sums-negative-priorities
  mistake: Two victims with a negative priority look better than one.
  file: preemption.ts
  find: "priorityOf(victim) + 2 ** 31"
  replace: "priorityOf(victim)"
- step: "3.10"
  name: fewest-victims-before-priorities
  mistake: The number of victims counts before their priorities.
  file: preemption.ts
  find: "    ({ violations }) => violations,\n"
  replace: "    ({ violations }) => violations,\n    ({ victims }) => victims.length,\n"
- step: "3.10"
  name: earliest-start-of-all-victims
  mistake: The start of less important victims counts, too.
  file: preemption.ts
  find: "one.victims.filter((victim) => priorityOf(victim) === highest(one))"
  replace: "one.victims"
- step: "3.11"
  name: all-filters-must-agree
  mistake: The pod is tried again only if the change helps with all filters that rejected it.
  file: queueing-hints.ts
  find: "rejectedBy.some((name)"
  replace: "rejectedBy.every((name)"
- step: "3.11"
  name: no-hint-means-no
  mistake: A filter without a hint says no, so its pods wait forever.
  file: queueing-hints.ts
  find: "hints[name]?.(pod, change) ?? true"
  replace: "hints[name]?.(pod, change) ?? false"
- step: "3.11"
  name: pods-without-nodes-are-forgotten
  mistake: A pod that was created before the first node is never tried again.
  file: queueing-hints.ts
  find: "rejectedBy.length === 0 || "
  replace: ""
- step: "3.11"
  name: every-accepted-node-helps
  mistake: Each update of a node that was accepted all the time wakes the pod.
  file: queueing-hints.ts
  find: "return !change.before || !accepts(change.before)"
  replace: "return true"
- step: "3.11"
  name: resources-compared-as-fits
  demo: true
  hint: helpsWithResources
  mistake: A full node that grows does not help, because the pod would have fitted on the empty node before.
  file: queueing-hints.ts
  find: "return counting.some((name) => (empty.allocatable[name] ?? 0) > (before[name] ?? 0))"
  replace: "return !fitsResources(requests, createNodeInfo(change.before)).fits"
- step: "3.11"
  name: forgets-the-number-of-pods
  mistake: A node that may run more pods than before does not help.
  file: queueing-hints.ts
  find: "['pods', ...Object.keys"
  replace: "[...Object.keys"
- step: "3.11"
  name: new-pods-free-ports
  mistake: Every change of a pod with the wanted port counts, also its arrival.
  file: queueing-hints.ts
  find: "  if (change.after || !change.before) return false\n  const freed = hostPortsOf(change.before)"
  replace: "  const freed = hostPortsOf((change.before ?? change.after)!)"
- step: "3.12"
  name: prefers-the-worst-node
  demo: true
  mistake: The highest number wins, although the lowest one is best.
  file: own-plugin.ts
  find: "normalizeScores(feasible.map(gramsOfCarbon), true)"
  replace: "normalizeScores(feasible.map(gramsOfCarbon))"
- step: "3.12"
  name: raw-numbers-as-scores
  hint: ownScores
  mistake: The numbers are not brought to the scale from 0 to 100.
  file: own-plugin.ts
  find: "normalizeScores(feasible.map(gramsOfCarbon), true)"
  replace: "feasible.map((node) => 1000 - gramsOfCarbon(node))"
- step: "3.12"
  name: nonsense-is-a-number
  mistake: A node whose label is no number gets no number as its score.
  file: own-plugin.ts
  find: "/^\\d+$/.test(text) ? Number(text) : 450"
  replace: "Number(text || 450)"
- step: "3.12"
  name: negative-labels-are-numbers
  mistake: A node whose label is a negative number gets a score outside the scale.
  file: own-plugin.ts
  find: "/^\\d+$/.test(text)"
  replace: "/^-?\\d+$/.test(text)"
- step: "3.12"
  name: ranks-the-nodes
  mistake: Returns the scores from best to worst, instead of in the order of the nodes.
  file: own-plugin.ts
  find: "normalizeScores(feasible.map(gramsOfCarbon), true)"
  replace: "normalizeScores(feasible.map(gramsOfCarbon), true).sort((a, b) => b - a)"
- step: "3.12"
  name: leaves-nodes-out
  mistake: Nodes without the label get no score at all.
  file: own-plugin.ts
  find: "normalizeScores(feasible.map(gramsOfCarbon), true)"
  replace: "normalizeScores(feasible.filter(({ node }) => node.metadata?.labels?.[CARBON_LABEL]).map(gramsOfCarbon), true)"
- step: "3.12"
  name: remembers-the-last-call
  mistake: The scores depend on what the plugin was asked before.
  file: own-plugin.ts
  find: "return normalizeScores(feasible.map(gramsOfCarbon), true)"
  replace: "const seen = ownScores as { dirtiest?: number }\n  seen.dirtiest = Math.max(seen.dirtiest ?? 1, ...feasible.map(gramsOfCarbon))\n  return feasible.map((node) => 100 - Math.floor((gramsOfCarbon(node) * 100) / (seen.dirtiest! += 1)))"
- step: "3.9"
  name: counts-nodes-without-labels
  mistake: Nodes without the topology labels count, too, as a domain without a name.
  file: filters/topology-spread.ts
  find: "    if (!hasAllDomains(node, constraints)) continue\n"
  replace: ""
- step: "3.1"
  name: woken-pods-are-new
  mistake: A change in the cluster adds unschedulable pods again as new ones, so their back-off never grows.
  file: queue.ts
  find: "this.#unschedulable.keys()]) this.#giveAnotherChance(key, nowMs)"
  replace: "this.#unschedulable]) {\n      this.#unschedulable.delete(key[0])\n      this.add(key[1].pod, nowMs)\n    }"
- step: "3.1"
  name: changed-pods-are-new
  mistake: An unschedulable pod whose spec changes counts as a new one.
  file: queue.ts
  find: "wishesOf(known.pod) !== wishesOf(pod)) this.#giveAnotherChance(key, nowMs)"
  replace: "wishesOf(known.pod) !== wishesOf(pod)) {\n        this.#unschedulable.delete(key)\n        this.add(pod, nowMs)\n      }"
- step: "3.2"
  name: all-sidecars-beside-each-init-container
  mistake: Adds all sidecars to every init container, also to those that run before them.
  file: pod-requests.ts
  find: "isSidecar(container) ? sidecars : addAmounts(sidecars, alone)"
  replace: "isSidecar(container)\n      ? sidecars\n      : initContainers.filter(isSidecar).map(requestsOf).reduce(addAmounts, alone)"
- step: "3.2"
  name: leaving-pods-free-their-resources
  mistake: A pod that is being deleted does not count, although its containers still run.
  file: cache.ts
  find: "if (pod.status?.phase === 'Succeeded'"
  replace: "if (pod.metadata?.deletionTimestamp || pod.status?.phase === 'Succeeded'"
- step: "3.2"
  name: confirmed-pods-never-change
  mistake: A confirmed pod that is reported again on the same node keeps its old labels and requests.
  file: cache.ts
  find: "  setPod(pod: Pod): void {\n"
  replace: "  setPod(pod: Pod): void {\n    const known = this.#pods.get(podIdentity(pod))\n    if (known && !known.assumed && known.nodeName === pod.spec?.nodeName && !pod.status?.phase) return\n"
- step: "3.4"
  name: cordon-is-tolerated-by-name
  mistake: Looks for a toleration with the key of the cordon, so a pod that tolerates everything is kept away.
  file: filters/unschedulable.ts
  find: "!tolerates(pod, CORDON_TAINT)"
  replace: "!pod.spec?.tolerations?.some(({ key }) => key === CORDON_TAINT.key)"
- step: "3.4"
  name: one-toleration-is-enough
  demo: true
  hint: toleratesTaints
  mistake: A pod that tolerates one of several taints fits.
  file: filters/taints.ts
  find: const isLetIn = forbidding.every((taint) => tolerates(pod, taint))
  replace: const isLetIn = forbidding.length === 0 || forbidding.some((each) => tolerates(pod, each))
- step: "3.4"
  name: any-toleration-opens-a-cordon
  mistake: A pod with any toleration may run on a cordoned node.
  file: filters/unschedulable.ts
  find: "!tolerates(pod, CORDON_TAINT)"
  replace: "!pod.spec?.tolerations?.length"
- step: "3.8"
  name: all-anti-affinity-terms-at-once
  mistake: A pod is avoided only if it matches all anti-affinity terms, as for affinity.
  file: filters/pod-affinity.ts
  find: "if (termSelects(term, pod, other)) addToDomain(counts.shunned"
  replace: "if (antiAffinity.every((each) => termSelects(each, pod, other))) addToDomain(counts.shunned"
- step: "3.8"
  name: all-terms-of-existing-pods-at-once
  mistake: An existing pod keeps others away only if all of its anti-affinity terms select them.
  file: filters/pod-affinity.ts
  find: "if (termSelects(term, other, pod)) addToDomain(counts.closed"
  replace: "if (requiredAntiAffinity(other).every((each) => termSelects(each, other, pod))) addToDomain(counts.closed"
- step: "3.8"
  name: terms-of-existing-pods-in-our-namespace
  mistake: Evaluates the terms of existing pods with the namespace of the new pod.
  file: filters/pod-affinity.ts
  find: "if (termSelects(term, other, pod)) addToDomain(counts.closed"
  replace: "if (termSelects(term, pod, pod)) addToDomain(counts.closed"
- step: "3.8"
  name: preferences-of-existing-pods-in-our-namespace
  mistake: Evaluates the preferences of existing pods with the namespace of the new pod.
  file: scores/pod-affinity.ts
  find: "preferredAffinity(owner)) {\n      if (termSelects(term, owner, candidate))"
  replace: "preferredAffinity(owner)) {\n      if (termSelects(term, pod, candidate))"
- step: "3.10"
  name: budgets-known-by-name
  mistake: Uses the name of a budget as its key, so budgets in two namespaces share their evictions.
  file: preemption.ts
  find: "    for (const budget of protecting) allowed.set(budget, allowed.get(budget)! - 1)\n"
  replace: "    for (const { metadata } of protecting)\n      for (const budget of budgets)\n        if (budget.metadata?.name === metadata?.name) allowed.set(budget, allowed.get(budget)! - 1)\n"
- step: "3.11"
  name: amounts-compared-as-text
  mistake: Compares quantities as they are written, so 10 CPUs are less than 9.
  file: queueing-hints.ts
  find: "(empty.allocatable[name] ?? 0) > (before[name] ?? 0)"
  replace: "(change.after?.status?.allocatable?.[name] ?? '') > (change.before?.status?.allocatable?.[name] ?? '')"
- step: "3.11"
  name: growth-as-large-as-the-request
  mistake: A node must grow by as much as the pod requests, although the node may have had almost enough.
  file: queueing-hints.ts
  find: "(empty.allocatable[name] ?? 0) > (before[name] ?? 0)"
  replace: "(empty.allocatable[name] ?? 0) >= (before[name] ?? 0) + (requests[name] ?? 1)"
- step: "3.11"
  name: new-resources-do-not-grow
  mistake: A resource that the node did not have before is compared with undefined, so its first GPU helps nobody.
  file: queueing-hints.ts
  find: "> (before[name] ?? 0)"
  replace: "> before[name]!"
- step: "3.11"
  name: freed-ports-compared-by-address
  mistake: Only the same address frees a port, although the pod wants it on all addresses.
  file: queueing-hints.ts
  find: "portsCollide(wanted, port)"
  replace: "wanted.hostPort === port.hostPort && wanted.hostIP === port.hostIP"
- step: "3.11"
  name: all-ports-at-once
  mistake: A pod helps only if it frees all ports that the waiting pod wants.
  file: queueing-hints.ts
  find: "hostPortsOf(pod).some("
  replace: "hostPortsOf(pod).every("
- step: "3.13"
  name: does-not-assume
  demo: true
  hint: stage 4
  mistake: A binding counts only when the cache shows it, so the same room is given away again.
  file: small-scheduler.ts
  find: "running.filter((other) => nodesOf(other).includes(node.metadata.name))"
  replace: "running.filter((other) => other.spec?.nodeName === node.metadata.name)"
- step: "3.13"
  name: forgets-after-lost-answer
  hint: stage 5
  mistake: A binding without an answer is taken for one that has failed, and its room is given to another pod.
  file: small-scheduler.ts
  find: "log.error(`binding ${pod.metadata.name}`, error)"
  replace: "assumed.delete(pod.metadata.uid)"
- step: "3.13"
  name: never-sends-again
  mistake: A binding without an answer is taken for one that has happened, so the pod waits for ever.
  file: small-scheduler.ts
  find: "isBound: false }"
  replace: "isBound: true }"
- step: "3.13"
  name: never-chooses-again
  mistake: A binding is sent again for the same node, also if that node has been cordoned for minutes.
  caughtBy: random faults and changes
  file: small-scheduler.ts
  find: "const node = choose(pod)"
  replace: "const node = nodesOf(pod)[0] ?? choose(pod)"
- step: "3.13"
  name: timeout-frees-room
  mistake: An error with the code 504 is taken for a refusal, although the binding may be stored.
  caughtBy: random faults and changes
  file: small-scheduler.ts
  find: "log.error(`binding ${pod.metadata.name}`, error)"
  replace: "if ((error as { code?: number }).code === 504) assumed.delete(pod.metadata.uid)"
- step: "3.13"
  name: binds-by-name
  mistake: The Binding has no uid, so it also holds for a new pod with the same name.
  file: small-scheduler.ts
  find: "metadata: { name, uid }"
  replace: "metadata: { name }"
- step: "3.13"
  name: watches-from-now
  mistake: The watch does not begin at the list's resourceVersion, so a deletion between the two is missed.
  file: small-scheduler.ts
  find: "{ resourceVersion }, signal"
  replace: "{}, signal"
- step: "3.13"
  name: keeps-deleted-objects
  hint: stage 3
  mistake: A new list is added to the cache, so what was deleted during an outage stays in it.
  file: small-scheduler.ts
  find: "objects = new Map(items.map((item) => [objectKey(item), item]))"
  replace: "for (const item of items) objects.set(objectKey(item), item)"
- step: "3.13"
  name: watches-once
  mistake: A watch that ends without an error is not opened again.
  file: small-scheduler.ts
  find: "      onChange()\n    }\n"
  replace: "      onChange()\n    }\n    await new Promise(() => {})\n"
- step: "3.13"
  name: retries-without-pause
  mistake: A list that fails is sent again at once.
  file: small-scheduler.ts
  find: "await pause(clock, 1_000, signal)"
  replace: ""
- step: "3.13"
  name: one-failure-stops-all
  mistake: A binding that is refused ends the pass, so the pods behind it never get a node.
  file: small-scheduler.ts
  find: "log.error(`binding ${pod.metadata.name}`, error)"
  replace: "break"
- step: "3.13"
  name: frees-room-of-terminating-pod
  mistake: A pod frees its room when its deletion begins, although its containers still run.
  file: small-scheduler.ts
  find: "!hasEnded(other)"
  replace: "!hasEnded(other) && !other.metadata.deletionTimestamp"
- step: "3.13"
  name: failed-pod-keeps-room
  mistake: Only a pod that has Succeeded frees its room.
  file: small-scheduler.ts
  find: " || status?.phase === 'Failed'"
  replace: ""
- step: "3.13"
  name: bookmark-is-an-object
  mistake: A BOOKMARK goes into the cache, and the next pass throws because it has no spec.
  file: small-scheduler.ts
  find: "else if (type !== 'BOOKMARK') objects.set(objectKey(object), object)"
  replace: "else objects.set(objectKey(object), type === 'BOOKMARK' ? (undefined as never) : object)"
- step: "3.13"
  name: nodes-are-listed-once
  mistake: Nodes are only ever added to the cache, so one that has failed still gets pods.
  file: small-scheduler.ts
  find: "else if (type !== 'BOOKMARK')"
  replace: "else if (type === 'ADDED' || (type === 'MODIFIED' && resource === resources.pods))"
- step: "3.13"
  name: forgets-with-each-pass
  mistake: A binding counts only until the end of its pass, so a later pass gives its room away.
  file: small-scheduler.ts
  find: "if (!uids.has(uid)) assumed"
  replace: "if (uids.has(uid)) assumed"
- step: "3.13"
  name: binds-to-no-node
  mistake: A pod that fits nowhere gets a Binding without a node, again and again.
  file: small-scheduler.ts
  find: "!node || assumed"
  replace: "!node && assumed"
- step: "3.13"
  name: running-pod-frees-room
  mistake: Only pods that are Pending count on their node.
  file: small-scheduler.ts
  find: "status?.phase === 'Succeeded' || status?.phase === 'Failed'"
  replace: "status?.phase !== 'Pending'"
- step: "3.13"
  name: ready-by-any-condition
  mistake: A node counts as ready if any of its conditions is True.
  file: small-scheduler.ts
  find: "({ type }) => type === 'Ready'"
  replace: "({ status }) => status === 'True'"
- step: "3.1"
  name: wakes-only-one-pod
  mistake: A change in the cluster wakes only the first unschedulable pod.
  file: queue.ts
  find: "[...this.#unschedulable.keys()])"
  replace: "[...this.#unschedulable.keys()].slice(0, 1))"
- step: "3.1"
  name: trusts-the-attempt
  demo: true
  mistake: Each pod that did not fit waits for the next change, even if one came during its attempt.
  file: queue.ts
  find: |-
    const missedChange = this.#moves > failed.movesSeen
        const place = why === 'error' || missedChange ? this.#backoff : this.#unschedulable
        place.set(objectKey(failed.pod), { ...failed, sinceMs: nowMs })
  replace: |-
    const waiting = { ...failed, sinceMs: nowMs }
        if (why === 'unschedulable') {
          this.#unschedulable.set(objectKey(failed.pod), waiting)
        } else {
          this.#backoff.set(objectKey(failed.pod), waiting)
        }
- step: "3.1"
  name: back-offs-end-in-order
  mistake: Stops at the first pod whose back-off has not ended, although a later one may be due.
  file: queue.ts
  find: "if (pauseEndMs(queued) > nowMs) continue"
  replace: "if (pauseEndMs(queued) > nowMs) break"
- step: "3.1"
  name: new-pod-has-an-attempt
  mistake: A new pod begins with one attempt.
  file: queue.ts
  find: "{ pod, attempts: 0"
  replace: "{ pod, attempts: 1"
- step: "3.1"
  name: back-off-keeps-the-old-pod
  mistake: A pod in back-off does not get its newest version.
  file: queue.ts
  find: place.set(key, { ...known, pod })
  replace: if (place !== this.#backoff) place.set(key, { ...known, pod })
- step: "3.1"
  name: active-pod-keeps-its-old-status
  mistake: An active pod gets its newest version only if its spec or labels have changed.
  file: queue.ts
  find: place.set(key, { ...known, pod })
  replace: if (place !== this.#active || wishesOf(known.pod) !== wishesOf(pod)) place.set(key, { ...known, pod })
- step: "3.1"
  name: update-loses-a-tie
  mistake: A pod that changes goes behind those that were added in the same millisecond.
  file: queue.ts
  find: place.set(key, { ...known, pod })
  replace: |-
    place.delete(key)
          place.set(key, { ...known, pod })
- step: "3.1"
  name: labels-repair-nothing
  mistake: A change of its labels does not wake an unschedulable pod.
  file: queue.ts
  find: wishesOf(known.pod) !== wishesOf(pod)
  replace: "wishesOf({ spec: known.pod.spec }) !== wishesOf({ spec: pod.spec })"
- step: "3.1"
  name: requests-repair-nothing
  mistake: A change of its containers does not wake an unschedulable pod.
  file: queue.ts
  find: wishesOf(known.pod) !== wishesOf(pod)
  replace: "wishesOf(known.pod) !== wishesOf({ ...pod, spec: { ...pod.spec, containers: known.pod.spec!.containers } })"
- step: "3.1"
  name: removed-label-repairs-nothing
  mistake: The removal of a label does not wake an unschedulable pod.
  file: queue.ts
  find: "!== wishesOf(pod)"
  replace: "!== wishesOf({ ...pod, metadata: { labels: known.pod.metadata?.labels ? { ...known.pod.metadata.labels, ...pod.metadata?.labels } : pod.metadata?.labels } })"
- step: "3.1"
  name: new-version-wakes
  mistake: Each new resourceVersion wakes an unschedulable pod, also after the scheduler's own write.
  file: queue.ts
  find: wishesOf(known.pod) !== wishesOf(pod)
  replace: (wishesOf(known.pod) !== wishesOf(pod) || known.pod.metadata?.resourceVersion !== pod.metadata?.resourceVersion)
- step: "3.1"
  name: repair-wakes-all-pods
  mistake: The repair of one pod wakes all unschedulable pods.
  file: queue.ts
  find: wishesOf(pod)) this.#giveAnotherChance(key, nowMs)
  replace: wishesOf(pod)) this.moveAll(nowMs)
- step: "3.1"
  name: popped-pod-stays-active
  mistake: A pod stays in the queue during its attempt.
  file: queue.ts
  find: this.#active.delete(objectKey(next.pod))
  replace: ""
- step: "3.1"
  name: pop-removes-namesakes
  mistake: Popping a pod also removes the pods of that name in other namespaces.
  file: queue.ts
  find: this.#active.delete(objectKey(next.pod))
  replace: for (const [key, { pod }] of this.#active) if (pod.metadata?.name === next.pod.metadata?.name) this.#active.delete(key)
- step: "3.1"
  name: pop-ignores-priority
  mistake: Takes the pod that has waited longest, whatever its priority.
  file: queue.ts
  find: goesBefore(candidate, next)
  replace: candidate.sinceMs < next.sinceMs
- step: "3.1"
  name: negative-priority-is-never-next
  mistake: Never chooses a pod whose priority is below 0.
  file: queue.ts
  find: "!next || goesBefore(candidate, next)"
  replace: "next ? goesBefore(candidate, next) : (candidate.pod.spec?.priority ?? 0) >= 0"
- step: "3.1"
  name: last-of-equal-pods
  mistake: Of equal pods, takes the one that was added last.
  file: queue.ts
  find: goesBefore(candidate, next)
  replace: "!goesBefore(next, candidate)"
- step: "3.1"
  name: ties-go-by-name
  mistake: Of equal pods, takes the first by name.
  file: queue.ts
  find: of this.#active.values())
  replace: of [...this.#active.keys()].sort().map((key) => this.#active.get(key)!))
- step: "3.1"
  name: wakes-only-when-idle
  mistake: Looks for pods whose time has come only if no pod is active.
  file: queue.ts
  find: this.#wakeDue(nowMs)
  replace: if (this.#active.size === 0) this.#wakeDue(nowMs)
- step: "3.1"
  name: back-off-ends-late
  mistake: A pod is not ready in the millisecond at which its back-off ends.
  file: queue.ts
  find: "> nowMs) continue"
  replace: ">= nowMs) continue"
- step: "3.1"
  name: five-minutes-end-late
  mistake: A pod is not ready in the millisecond at which its five minutes end.
  file: queue.ts
  find: <= nowMs
  replace: < nowMs
- step: "3.1"
  name: failure-keeps-the-old-time
  mistake: The back-off counts from the pod's arrival instead of its failure.
  file: queue.ts
  find: "{ ...failed, sinceMs: nowMs }"
  replace: failed
- step: "3.1"
  name: error-waits-for-a-change
  mistake: After an error, a pod waits for a change in the cluster.
  file: queue.ts
  find: why === 'error' || missedChange
  replace: missedChange
- step: "3.1"
  name: woken-pods-always-back-off
  mistake: A woken pod goes to back-off although its back-off has ended.
  file: queue.ts
  find: "pauseEndMs(queued) > nowMs ? this.#backoff : this.#active"
  replace: this.#backoff
- step: "3.2"
  name: only-one-early-pod
  mistake: Of the pods that are reported before their node, only the first one counts.
  file: cache.ts
  find: "cached.nodeName === nodeName).map("
  replace: "cached.nodeName === nodeName).slice(0, 1).map("
- step: "3.5"
  name: only-the-first-field
  mistake: Looks only at the first of the matchFields.
  file: node-selector.ts
  find: "matchFields.every("
  replace: "matchFields.slice(0, 1).every("
- step: "3.7"
  name: binding-without-namespace
  mistake: The binding lacks the namespace of the pod.
  file: announcements.ts
  find: "{ namespace, name, uid },\n    target"
  replace: "{ name, uid },\n    target"
- step: "3.7"
  name: tie-break-is-not-passed-on
  mistake: Always asks pickNode for the first of the best nodes.
  file: scheduling-cycle.ts
  find: "pickNode(scores, tieBreak)"
  replace: "pickNode(scores, 0)"
- step: "3.8"
  name: only-the-first-pod-of-a-node
  mistake: Counts only the first pod on each node.
  file: filters/pod-affinity.ts
  find: "for (const other of node.pods)"
  replace: "for (const other of node.pods.slice(0, 1))"
- step: "3.8"
  name: only-one-topology-key
  mistake: The score adds up the weights of only one topology key.
  file: scores/pod-affinity.ts
  find: "[...weights.keys()].reduce("
  replace: "[...weights.keys()].slice(0, 1).reduce("
- step: "3.9"
  name: scores-only-one-constraint
  mistake: Only the first constraint counts for the score.
  file: scores/topology-spread.ts
  find: "for (const constraint of constraints)"
  replace: "for (const constraint of constraints.slice(0, 1))"
- step: "3.9"
  name: empty-domains-do-not-count
  demo: true
  hint: countDomains
  mistake: A domain without pods is not counted, so nothing pulls pods there.
  file: filters/topology-spread.ts
  find: "      podsByDomain.set(domain, (podsByDomain.get(domain) ?? 0) + countSelected(constraint, pod, node))"
  replace: |2-
          for (const { metadata } of node.pods) {
            if (matchesLabelSelector(constraint.labelSelector, metadata?.labels)) {
              podsByDomain.set(domain, (podsByDomain.get(domain) ?? 0) + 1)
            }
          }
- step: "3.9"
  name: hosts-by-their-label
  mistake: Two nodes with the same hostname label count as one domain.
  file: scores/topology-spread.ts
  find: "if (topologyKey === HOSTNAME_KEY)"
  replace: "if (false)"
- step: "3.10"
  name: evicts-until-it-fits
  demo: true
  mistake: Evicts the least important pods until the new pod fits, and spares none of them afterwards.
  file: preemption.ts
  prepare:
    - find: "createNodeInfo, withPod }"
      replace: "createNodeInfo, withoutPod }"
    - find: "const violating = violatingPods(removed, budgets)"
      replace: "const violating = violatingPods(removed, budgets)\n  const leastImportantFirst = removed.toReversed()"
  find: |2-
      const victims = new Set(removed)
      for (const other of new Set([...violating, ...removed])) {
        const fuller = withPod(remaining, other)
        if (!check(fuller).fits) continue
        remaining = fuller
        victims.delete(other)
      }
  replace: |2-
      const victims = new Set<Pod>()
      for (const other of leastImportantFirst) {
        if (check(node).fits) break
        node = withoutPod(node, other)
        victims.add(other)
      }
- step: "3.10"
  name: only-the-first-budget
  mistake: Only the first budget of a pod can forbid its eviction.
  file: preemption.ts
  find: "protecting.some("
  replace: "protecting.slice(0, 1).some("
- step: "3.11"
  name: only-the-first-freed-port
  mistake: Looks only at the first host port of the pod that has left.
  file: queueing-hints.ts
  find: "freed.some("
  replace: "freed.slice(0, 1).some("
- step: "3.13"
  name: forgets-after-refusal
  mistake: A refusal of the second try frees the room, although the first try may have bound the pod.
  file: small-scheduler.ts
  find: "log.error(`binding ${pod.metadata.name}`, error)"
  replace: "if ((error as { reason?: string }).reason === 'Forbidden') assumed.delete(pod.metadata.uid)"
- step: "3.13"
  name: binds-foreign-pods
  mistake: A pod of another scheduler is bound.
  caughtBy: a node must be ready
  file: small-scheduler.ts
  find: " && pod.spec?.schedulerName === 'default-scheduler'"
  replace: ""
- step: "3.13"
  name: ignores-unschedulable
  mistake: A node that is unschedulable gets pods.
  caughtBy: a node must be ready
  file: small-scheduler.ts
  find: " && !node.spec?.unschedulable"
  replace: ""
- step: "3.13"
  name: one-label-is-enough
  mistake: A node needs only one label of the nodeSelector.
  caughtBy: every label of the nodeSelector
  file: small-scheduler.ts
  find: "matchesLabels(pod.spec?.nodeSelector ?? {}, node.metadata?.labels)"
  replace: "!pod.spec?.nodeSelector || Object.entries(pod.spec.nodeSelector).some(([key, value]) => node.metadata?.labels?.[key] === value)"
- step: "3.13"
  name: unknown-is-ready
  mistake: A node counts as ready unless its condition Ready is False.
  caughtBy: a node must be ready
  file: small-scheduler.ts
  find: "ready?.status === 'True'"
  replace: "ready !== undefined && ready.status !== 'False'"
- step: "3.13"
  name: ignores-memory
  mistake: Memory requests do not count.
  caughtBy: fit into its allocatable
  file: small-scheduler.ts
  find: "needed.memoryBytes <= available.memoryBytes &&"
  replace: ""
- step: "3.13"
  name: ignores-pod-limit
  mistake: A node gets more pods than it allows.
  caughtBy: every pod on a node takes room
  file: small-scheduler.ts
  find: "needed.pods <= available.pods"
  replace: "true"
- step: "3.13"
  name: counts-only-own-pods
  mistake: The pods of another scheduler take no room.
  caughtBy: every pod on a node takes room
  file: small-scheduler.ts
  find: "!hasEnded(other)"
  replace: "!hasEnded(other) && other.spec?.schedulerName === 'default-scheduler'"
- step: "3.13"
  name: succeeded-pod-keeps-room
  mistake: Only a pod that has Failed frees its room.
  caughtBy: a pod waits until there is room
  file: small-scheduler.ts
  find: "status?.phase === 'Succeeded' || "
  replace: ""
- step: "3.13"
  name: cache-by-name
  mistake: The cache knows a pod by its name alone, so a pod of another namespace replaces it.
  caughtBy: in every namespace
  file: small-scheduler.ts
  find: "objects.set(objectKey(object), object)"
  replace: "objects.set(object.metadata.name, object)"
- step: "3.13"
  name: polls
  mistake: The scheduler lists every second, and never watches.
  caughtBy: does not poll
  file: small-scheduler.ts
  find: "const events = client.watch<T>(resource, { resourceVersion }, signal)"
  replace: "const events: { type: string; object: Stored<T> }[] = []"
- step: "3.13"
  name: binds-late
  mistake: A new pod waits for a pass that comes every 25 seconds.
  caughtBy: does not poll
  file: small-scheduler.ts
  find: "await sleep(1_000)"
  replace: "await pause(context.clock, 25_000, signal)"
- step: "3.13"
  name: changes-waiting-pod
  mistake: The scheduler writes the status of a pod before it binds the pod.
  caughtBy: a pod gets a node
  file: small-scheduler.ts
  find: "await bind(pod, node)"
  replace: "await client.patch(resources.pods, { ...pod.metadata, subresource: 'status' }, 'application/merge-patch+json', { status: { nominatedNodeName: node } })\n    await bind(pod, node)"
- step: "3.13"
  name: repeats-the-reason
  mistake: A pod that fits nowhere gets the same condition PodScheduled in each pass.
  caughtBy: gets no Binding
  file: small-scheduler.ts
  find: "if (!node || assumed"
  replace: "if (!node) await client.patch(resources.pods, { ...pod.metadata, subresource: 'status' }, 'application/merge-patch+json', { status: { conditions: [{ type: 'PodScheduled', status: 'False' }] } })\n    if (!node || assumed"
- step: "3.13"
  name: writes-another-condition
  mistake: A pod that fits nowhere gets the condition Ready, which belongs to the kubelet.
  caughtBy: gets no Binding
  file: small-scheduler.ts
  find: "if (!node || assumed"
  replace: "if (!node && !pod.status?.conditions?.length) await client.patch(resources.pods, { ...pod.metadata, subresource: 'status' }, 'application/merge-patch+json', { status: { conditions: [{ type: 'Ready', status: 'False' }] } })\n    if (!node || assumed"
- step: "3.13"
  name: reason-for-bound-pod
  mistake: The condition PodScheduled is written when the pod has its node already.
  caughtBy: pods that come later
  file: small-scheduler.ts
  find: "await bind(pod, node)"
  replace: "await bind(pod, node)\n    await client.patch(resources.pods, { ...pod.metadata, subresource: 'status' }, 'application/merge-patch+json', { status: { conditions: [{ type: 'PodScheduled', status: 'False' }] } })"
- step: "3.13"
  name: writes-for-waiting-pod
  mistake: A pod that fits nowhere causes a write in each pass.
  caughtBy: gets no Binding
  file: small-scheduler.ts
  find: "if (!node || assumed"
  replace: "if (!node) await client.create(resources.coreEvents, { metadata: { generateName: 'waits-' } })\n    if (!node || assumed"
- step: "3.13"
  name: broken-watch-ends-it
  mistake: A watch whose connection breaks is not opened again.
  caughtBy: a watch that breaks
  file: small-scheduler.ts
  find: "log.error(`watching ${resource.plural}`, error)"
  replace: "if (String(error).includes('watch /')) return"
- step: "3.13"
  name: throws-in-a-timer
  mistake: A binding is sent again from a timer, where nothing catches its error.
  caughtBy: whose binding is refused
  file: small-scheduler.ts
  find: "log.error(`binding ${pod.metadata.name}`, error)"
  replace: "context.clock.setTimer(500, () => schedule(pod))"
- step: "3.13"
  name: knows-no-kibibytes
  mistake: Only the units Mi and Gi are understood, but a kubelet reports Ki.
  caughtBy: as a cluster has them
  file: small-scheduler.ts
  find: "needed.memoryBytes <= available.memoryBytes"
  replace: "needed.memoryBytes <= available.memoryBytes && /[MG]i$/.test(node.status?.allocatable?.memory ?? '')"
- step: "3.13"
  name: ignores-the-signal
  mistake: The scheduler still binds pods after its signal has aborted.
  caughtBy: when its signal aborts
  file: small-scheduler.ts
  find: "const { client, log, signal } = context"
  replace: "context = { ...context, signal: new AbortController().signal }\n  const { client, log, signal } = context"
- step: "3.13"
  name: reads-the-leases
  mistake: Reads the heartbeats of the nodes, which a cluster forbids a scheduler.
  caughtBy: a pod gets a node
  file: small-scheduler.ts
  find: "const nodes = cache<Node>(context, resources.nodes, wake)"
  replace: "const nodes = cache<Node>(context, resources.nodes, wake)\n  cache(context, resources.leases, wake)"
- step: "3.13"
  name: skips-pods-with-volumes
  mistake: Leaves pods with volumes to another scheduler, but admission gives every pod a volume.
  caughtBy: the fields of admission
  file: small-scheduler.ts
  find: "return !isDeleted && "
  replace: "return !isDeleted && !pod.spec?.volumes && "
- step: "3.2"
  name: updates-a-node-in-place
  mistake: Changes the NodeInfo of a known node, and with it earlier snapshots.
  file: cache.ts
  find: "createNodeInfo(node, known?.pods ?? this.#podsOn(name))"
  replace: "Object.assign(known ?? {}, createNodeInfo(node, known?.pods ?? this.#podsOn(name)))"
- step: "3.2"
  name: same-spec-keeps-old-labels
  mistake: Skips the event about a confirmed pod whose spec and status are unchanged, so its labels stay old.
  file: cache.ts
  find: "  setPod(pod: Pod): void {"
  replace: "  setPod(pod: Pod): void {\n    const known = this.#pods.get(podIdentity(pod))\n    const textOf = ({ spec, status }: Pod) => JSON.stringify([spec, status])\n    if (known && !known.assumed && textOf(known.pod) === textOf(pod)) return"
- step: "3.2"
  name: removal-needs-a-node-name
  mistake: Frees no room for a confirmed pod if the deleted version names no node.
  file: cache.ts
  find: "if (node) this.#nodes.set(known"
  replace: "if (node && (known.assumed || pod.spec?.nodeName)) this.#nodes.set(known"
- step: "3.2"
  name: assumes-a-confirmed-pod
  mistake: assume throws only for a pod that is assumed, and not for one that is confirmed.
  file: cache.ts
  find: "if (this.#pods.has(podIdentity(pod))) throw"
  replace: "if (this.isAssumed(pod)) throw"
- step: "3.2"
  name: forgotten-pod-keeps-its-room
  mistake: A pod whose binding has failed still counts on its node.
  file: cache.ts
  find: "if (this.isAssumed(pod)) this.removePod(pod)"
  replace: "if (this.isAssumed(pod)) this.#pods.delete(podIdentity(pod))"
- step: "3.2"
  name: changed-node-stays-old
  mistake: Ignores the changes of a node that is known.
  file: cache.ts
  find: "createNodeInfo(node, known"
  replace: "createNodeInfo(known?.node ?? node, known"
- step: "3.2"
  name: only-the-first-app-container
  mistake: Counts only the first app container.
  file: pod-requests.ts
  find: containers.map(requestsOf)
  replace: containers.slice(0, 1).map(requestsOf)
- step: "3.2"
  name: only-the-last-init-container
  mistake: Forgets the peak of earlier init containers.
  file: pod-requests.ts
  find: maxAmounts(initPeak, running)
  replace: running
- step: "3.2"
  name: only-the-last-sidecar
  mistake: A sidecar replaces the sidecars before it.
  file: pod-requests.ts
  find: sidecars = addAmounts(sidecars, alone)
  replace: sidecars = alone
- step: "3.2"
  name: sidecars-end-before-the-app
  mistake: Does not count sidecars beside the app containers.
  file: pod-requests.ts
  find: reduce(addAmounts, sidecars)
  replace: reduce(addAmounts, {})
- step: "3.2"
  name: limit-replaces-a-missing-request
  mistake: Counts the limit of a resource that a container does not request.
  file: pod-requests.ts
  find: parseAmounts(container.resources?.requests)
  replace: parseAmounts({ ...container.resources?.limits, ...container.resources?.requests })
- step: "3.2"
  name: defaults-are-a-minimum
  mistake: Raises a small request, or one of 0, to the default.
  file: pod-requests.ts
  find: ({ ...defaults, ...parseAmounts(container.resources?.requests) })
  replace: maxAmounts(defaults, parseAmounts(container.resources?.requests))
- step: "3.2"
  name: defaults-only-without-requests
  mistake: A container that requests one resource gets no default for the others.
  file: pod-requests.ts
  find: ...defaults,
  replace: "...(container.resources?.requests ? {} : defaults),"
- step: "3.2"
  name: overhead-gets-defaults
  mistake: Adds the defaults to an overhead, as if it were a container.
  file: pod-requests.ts
  find: parseAmounts(overhead)
  replace: "overhead ? { ...defaults, ...parseAmounts(overhead) } : {}"
- step: "3.2"
  name: overhead-only-for-requested-resources
  mistake: Drops the overhead of a resource that no app container requests.
  file: pod-requests.ts
  find: parseAmounts(overhead)
  replace: Object.fromEntries(Object.entries(parseAmounts(overhead)).filter(([name]) => name in steady))
- step: "3.2"
  name: init-peak-only-of-cpu-and-memory
  mistake: Overlooks other resources, such as GPUs, that an init container requests.
  file: pod-requests.ts
  find: maxAmounts(steady, initPeak)
  replace: "maxAmounts(steady, { cpu: initPeak.cpu ?? 0, memory: initPeak.memory ?? 0 })"
- step: "3.2"
  name: second-call-keeps-the-first-defaults
  mistake: Remembers the result for each pod, also if the next call has other defaults.
  file: pod-requests.ts
  prepare:
    - find: export const SCORING_DEFAULTS
      replace: |-
        const results = new WeakMap<Pod, ResourceAmounts>()
        export const SCORING_DEFAULTS
  find: return addAmounts(needed, parseAmounts(overhead))
  replace: |-
    if (!results.has(pod)) results.set(pod, addAmounts(needed, parseAmounts(overhead)))
      return results.get(pod)!
- step: "3.2"
  name: scoring-defaults-for-everybody
  mistake: Uses the defaults of the scores if the caller gives none.
  file: pod-requests.ts
  find: "defaults: ResourceAmounts = {}"
  replace: "defaults: ResourceAmounts = SCORING_DEFAULTS"

- step: "3.2"
  name: node-skipped-if-same-room
  mistake: Ignores a node whose status is unchanged.
  file: cache.ts
  find: "    const known = this.#nodes.get(name)"
  replace: "    const known = this.#nodes.get(name)\n    if (known && JSON.stringify(known.node.status) === JSON.stringify(node.status)) return"

- step: "3.2"
  name: removal-keeps-ports
  mistake: Keeps the host ports of a removed pod.
  file: cache.ts
  find: "withoutPod(node, pod))"
  replace: "{ ...withoutPod(node, pod), usedPorts: node.usedPorts })"

- step: "3.2"
  name: limits-as-fallback
  mistake: Uses limits if there are no requests.
  file: pod-requests.ts
  find: "container.resources?.requests)"
  replace: "container.resources?.requests ?? container.resources?.limits)"
- step: "3.3"
  name: stops-at-a-request-of-zero
  mistake: Checks no further resources after a request of 0.
  file: filters/resources.ts
  find: "const amount = requests[name]!"
  replace: "const amount = requests[name]!\n    if (amount === 0) break"
- step: "3.3"
  name: keeps-one-port-for-each-number
  mistake: Compares only with the first used port that has the same number.
  file: filters/ports.ts
  find: "node.usedPorts.some("
  replace: "node.usedPorts.filter((used) => used.hostPort === wanted.hostPort).slice(0, 1).some("
- step: "3.3"
  name: unlisted-resource-is-unlimited
  mistake: A node has any amount of a resource that it does not list.
  file: filters/resources.ts
  find: node.allocatable[name] ?? 0
  replace: node.allocatable[name] ?? Infinity
- step: "3.3"
  name: unlisted-pods-are-unlimited
  mistake: A node that does not list a number of pods takes any number.
  file: filters/resources.ts
  find: node.allocatable.pods ?? 0
  replace: node.allocatable.pods ?? Infinity
- step: "3.3"
  name: only-cpu-and-memory
  mistake: Compares no other resources than cpu and memory.
  file: filters/resources.ts
  find: const name in requests
  replace: const name of ['cpu', 'memory']
- step: "3.3"
  name: amounts-have-32-bits
  mistake: Cuts what the node has to 32 bits, so 8 GiB become 0.
  file: filters/resources.ts
  find: node.allocatable[name] ?? 0
  replace: node.allocatable[name]! | 0
- step: "3.3"
  name: leaving-pods-do-not-count
  mistake: Does not count pods that are being deleted, although they still run.
  file: filters/resources.ts
  find: node.pods.length
  replace: node.pods.filter(({ metadata }) => !metadata?.deletionTimestamp).length
- step: "3.3"
  name: evictions-make-no-room
  mistake: Says that no eviction can help on a full node.
  file: filters/resources.ts
  find: unschedulable(...reasons)
  replace: "{ fits: false, reasons, evictionMayHelp: false }"
- step: "3.3"
  name: evictions-free-no-gpu
  mistake: Says that no eviction can free an extended resource.
  file: filters/resources.ts
  find: unschedulable(...reasons)
  replace: "{ fits: false, reasons, evictionMayHelp: !reasons.some((reason) => reason.includes('/')) }"
- step: "3.3"
  name: evictions-free-no-port
  mistake: Says that no eviction can free a port.
  file: filters/ports.ts
  find: unschedulable("node(s) didn't have free ports for the requested pod ports")
  replace: "{ ...unschedulable(\"node(s) didn't have free ports for the requested pod ports\"), evictionMayHelp: false }"
- step: "3.3"
  name: ports-ignore-the-address
  mistake: Ports on two different addresses collide.
  file: filters/ports.ts
  find: return sameAddress && a.protocol
  replace: return a.protocol
- step: "3.3"
  name: ports-ignore-the-number
  mistake: Ports with different numbers collide.
  file: filters/ports.ts
  find: b.protocol && a.hostPort === b.hostPort
  replace: b.protocol
- step: "3.3"
  name: wildcard-only-on-one-side
  mistake: Overlooks that the second port receives on all addresses.
  file: filters/ports.ts
  find: b.hostIP === '0.0.0.0'
  replace: "false"
- step: "3.3"
  name: address-matches-by-prefix
  mistake: Takes 10.0.0.1 and 10.0.0.10 for the same address.
  file: filters/ports.ts
  find: a.hostIP === b.hostIP
  replace: a.hostIP.startsWith(b.hostIP)
- step: "3.3"
  name: mixes-two-used-ports
  mistake: Finds the number in one used port, and the protocol and address in another.
  file: filters/ports.ts
  find: portsCollide(wanted, used)
  replace: node.usedPorts.some(({ hostPort }) => portsCollide(wanted, { ...used, hostPort }))
- step: "3.7"
  name: sorts-the-best-by-name
  mistake: Shares the range of tieBreak by name, and not in the order of the nodes.
  file: scheduling-cycle.ts
  find: "return best["
  replace: "return best.sort()["
- step: "3.7"
  name: scores-rejected-nodes
  mistake: A rejected node can win with a high score.
  file: scheduling-cycle.ts
  find: scoreNodes(pod, feasible, nodes)
  replace: scoreNodes(pod, nodes, nodes)
- step: "3.7"
  name: scores-without-a-choice
  mistake: Scores the only feasible node.
  file: scheduling-cycle.ts
  find: if (others.length === 0) return
  replace: if (nodes.length === 1) return
- step: "3.7"
  name: decision-without-scores
  mistake: The decision lacks the scores although there was a choice.
  file: scheduling-cycle.ts
  find: tieBreak), scores }
  replace: tieBreak) }
- step: "3.7"
  name: only-helpful-rejections
  mistake: The decision lacks the rejections against which no eviction helps.
  file: scheduling-cycle.ts
  find: rejections), rejections }
  replace: "rejections), rejections: rejections.filter(({ evictionMayHelp }) => evictionMayHelp) }"
- step: "3.7"
  name: message-ignores-the-pod
  mistake: The message is the same for a pod that must not preempt.
  file: scheduling-cycle.ts
  find: fitErrorMessage(pod, rejections)
  replace: fitErrorMessage({}, rejections)
- step: "3.7"
  name: named-node-skips-the-filters
  mistake: A pod that names a node gets it, even if the node is full.
  file: scheduling-cycle.ts
  find: const [only, ...others] = feasible
  replace: |-
    if (pod.spec?.nodeName) return { scheduled: true, nodeName: pod.spec.nodeName }
      const [only, ...others] = feasible
- step: "3.7"
  name: filters-do-not-see-full-nodes
  mistake: Plugins do not see the pods on nodes whose CPU is used up.
  file: scheduling-cycle.ts
  find: plugin.forPod(pod, nodes)
  replace: plugin.forPod(pod, nodes.filter(({ requested, allocatable }) => requested.cpu !== allocatable.cpu))
- step: "3.7"
  name: skips-a-filter
  mistake: Leaves out one of the filters.
  file: scheduling-cycle.ts
  find: FILTERS.map(
  replace: FILTERS.filter(({ name }) => name !== 'NodePorts').map(
- step: "3.7"
  name: stops-at-a-hundred-nodes
  mistake: Stops when it has found 100 feasible nodes.
  file: scheduling-cycle.ts
  find: const rejection = firstRejection(node)
  replace: |-
    if (feasible.length === 100) break
        const rejection = firstRejection(node)
- step: "3.7"
  name: feasible-nodes-in-reverse
  mistake: Returns the feasible nodes in reverse order.
  file: scheduling-cycle.ts
  find: feasible.push(node)
  replace: feasible.unshift(node)
- step: "3.7"
  name: rejection-has-one-reason
  mistake: A rejection has only the first reason of its filter.
  file: scheduling-cycle.ts
  find: "reasons: result.reasons"
  replace: "reasons: result.reasons.slice(0, 1)"
- step: "3.7"
  name: outer-nodes-get-half-a-share
  mistake: Rounds the position, so the first and the last of the best nodes get half a share.
  file: scheduling-cycle.ts
  find: Math.floor(tieBreak * best.length)
  replace: Math.round(tieBreak * (best.length - 1))
- step: "3.7"
  name: chooses-among-the-first-hundred
  mistake: Only the first 100 of the best nodes get a share.
  file: scheduling-cycle.ts
  find: tieBreak * best.length
  replace: tieBreak * Math.min(best.length, 100)
