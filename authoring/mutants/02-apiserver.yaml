- step: "2.1"
  name: namespace-status-is-a-resource
  hint: parseRequestInfo
  mistake: Treats the status of a namespace as a resource named "status" inside the namespace.
  file: request-info.ts
  find: "const insideNamespace = parts[2] !== undefined && !NAMESPACE_SUBRESOURCES.includes(parts[2])"
  replace: "const insideNamespace = parts[2] !== undefined"
- step: "2.1"
  name: does-not-decode
  mistake: Does not decode the parts of the path, so an object with a colon in its name is not found.
  file: request-info.ts
  find: ".map(decodeURIComponent)"
  replace: ".map(String)"
- step: "2.1"
  name: watch-of-one-object
  mistake: Treats a GET of one object as a watch.
  file: request-info.ts
  find: "return name ? verbForOneObject"
  replace: "return name && !isTrue(query.watch) ? verbForOneObject"
- step: "2.1"
  name: discovery-is-a-resource
  mistake: Treats the discovery document of a group as a resource.
  file: request-info.ts
  find: "parts.length <= headLength"
  replace: "parts.length < headLength"
- step: "2.1"
  name: any-word-leads-to-resources
  mistake: Treats every long path as the path of a resource.
  file: request-info.ts
  find: "(apiPrefix !== 'api' && apiPrefix !== 'apis') || "
  replace: ""
- step: "2.1"
  name: selector-names-what-is-deleted
  mistake: A rule with one resource name also allows the deletion of a collection.
  file: request-info.ts
  find: "(verb === 'list' || verb === 'watch' ? selectedName(request.query) : '')"
  replace: "selectedName(request.query)"
- step: "2.1"
  name: last-part-is-the-subresource
  mistake: Uses the end of a long path as the subresource, so no rule matches it.
  file: request-info.ts
  find: "const [resource = '', pathName = '', subresource = ''] = parts"
  replace: "const [resource = '', pathName = ''] = parts\n  const subresource = parts.length > 2 ? (parts.at(-1) ?? '') : ''"
- step: "2.1"
  name: reads-by-position
  demo: true
  mistake: Takes whatever follows the name of a namespace for a resource inside it.
  file: request-info.ts
  find: |-
    if (parts[0] === 'namespaces' && parts[1] !== undefined) {
        namespace = parts[1]
        const insideNamespace = parts[2] !== undefined && !NAMESPACE_SUBRESOURCES.includes(parts[2])
        if (insideNamespace) parts.splice(0, 2)
      }
  replace: |-
    if (parts[0] === 'namespaces' && parts.length > 2) {
        namespace = parts[1]!
        parts.splice(0, 2) // what remains is resource, name and subresource
      }
- step: "2.2"
  name: ignores-resource-version
  mistake: Accepts an update that was made from an older version.
  file: metadata.ts
  find: "if (sentVersion && sentVersion !== kept.resourceVersion) throw conflict(resource, kept.name)"
  replace: ""
- step: "2.2"
  name: status-raises-generation
  hint: countsAsChange
  demo: true
  mistake: Increases the generation when only the status changes.
  file: metadata.ts
  find: "const { metadata: _draftMetadata, status: _draftStatus, ...wanted } = draft"
  replace: "const { metadata: _draftMetadata, ...wanted } = draft"
- step: "2.2"
  name: keeps-sent-uid
  mistake: Lets the creator choose the uid.
  file: metadata.ts
  find: "    uid: facts.uid,\n"
  replace: "    uid: sent.uid ?? facts.uid,\n"
- step: "2.2"
  name: update-starts-deletion
  mistake: Lets a PUT with a deletionTimestamp delete the object.
  file: metadata.ts
  find: "      deletionTimestamp: kept.deletionTimestamp,\n"
  replace: "      deletionTimestamp: kept.deletionTimestamp ?? deletionTimestamp,\n"
- step: "2.2"
  name: suffix-is-cut
  mistake: Cuts the whole generated name to 63 characters, and the random part with it.
  file: metadata.ts
  find: "return prefix.slice(0, MAX_GENERATED_PREFIX) + suffix"
  replace: "return (prefix + suffix).slice(0, MAX_GENERATED_PREFIX + 5)"
- step: "2.2"
  name: believes-the-generation-sent
  mistake: Lets the sender choose the generation.
  file: metadata.ts
  find: "(kept.generation ?? 1) +"
  replace: "(sent.generation ?? kept.generation ?? 1) +"
- step: "2.2"
  name: changes-the-hour-of-birth
  mistake: Takes creationTimestamp from what was sent.
  file: metadata.ts
  find: "creationTimestamp: kept.creationTimestamp,"
  replace: "creationTimestamp: sent.creationTimestamp ?? kept.creationTimestamp,"
- step: "2.2"
  name: refuses-only-older-versions
  mistake: Compares resourceVersions as numbers, so an update based on another version passes if its number is higher.
  file: metadata.ts
  find: "if (sentVersion && sentVersion !== kept.resourceVersion)"
  replace: "if (sentVersion && Number(sentVersion) < Number(kept.resourceVersion))"
- step: "2.2"
  name: the-last-label-stays
  mistake: Labels that an update leaves out keep their old values, so nobody can remove the last one.
  file: metadata.ts
  find: |2-
        ...usersPart,
        ...definedOnly({
          name: kept.name,
  replace: |2-
        ...{ labels: kept.labels },
        ...usersPart,
        ...definedOnly({
          name: kept.name,
- step: "2.2"
  name: adds-one-to-nothing
  mistake: "Adds one to a generation that old objects do not have. The result is NaN, which JSON stores as null."
  file: metadata.ts
  find: "(kept.generation ?? 1) +"
  replace: "kept.generation! +"
- step: "2.2"
  name: null-is-a-map
  mistake: Compares with a function of its own that takes null for a map, so every update of a Deployment throws.
  file: metadata.ts
  find: "return !isDeepStrictEqual(wanted, before)"
  replace: "const isSame = (a: any, b: any): boolean => typeof a === 'object' && typeof b === 'object' ? Object.keys({ ...a, ...b }).every((key) => isSame(a[key], b[key])) && Object.keys(a).length === Object.keys(b).length : a === b\n  return !isSame(wanted, before)"
- step: "2.3"
  name: blind-put
  demo: true
  hint: change
  mistake: Writes without a condition, and so undoes a change that it has not seen.
  file: storage/object-store.ts
  find: |-
    return { compare, success: { put: { key, value, lease: outcome.lease } }, failure }
  replace: |-
    const put = { key, value, lease: outcome.lease }
      const request = { success: { put } }
      return request as TxnRequest
- step: "2.3"
  name: version-inside-the-value
  mistake: Stores the version inside the value.
  file: storage/object-store.ts
  find: "return JSON.stringify({ ...object, metadata })"
  replace: "return JSON.stringify(object)"
- step: "2.3"
  name: writes-no-change
  mistake: Writes an update that changes nothing, so every apply wakes all watchers.
  file: storage/object-store.ts
  find: "if (current && value === storedText(current)) return undefined"
  replace: ""
- step: "2.3"
  name: update-makes-events-immortal
  mistake: Puts the new version of an event without a lease, so it never vanishes.
  file: storage/object-store.ts
  find: "value, lease: outcome.lease }"
  replace: "value }"
- step: "2.3"
  name: forgets-the-winner
  mistake: After a conflict, assumes that the object was deleted.
  file: storage/object-store.ts
  find: "return { current: answer.current && decodeObject(answer.current.value, answer.current.modRevision) }"
  replace: "return { current: undefined }"
- step: "2.3"
  name: old-version-after-write
  mistake: Returns the written object with the version that it replaced.
  file: storage/object-store.ts
  find: "return { done: storedObject(storedText(outcome.put), answer.revision) }"
  replace: "return { done: storedObject(storedText(outcome.put), Number(current?.metadata.resourceVersion ?? answer.revision)) }"
- step: "2.3"
  name: drops-the-users-fields
  mistake: "Drops every field called resourceVersion, also in a ConfigMap's data."
  file: storage/object-store.ts
  find: "return JSON.stringify({ ...object, metadata })"
  replace: "return JSON.stringify({ ...object, metadata }, (key, value) => (key === 'resourceVersion' ? undefined : value))"
- step: "2.4"
  name: port-is-a-tag
  hint: defaultPullPolicy
  demo: true
  mistake: Treats the port of a registry as a tag.
  file: kinds/pod-defaults.ts
  find: "const lastPart = name.slice(name.lastIndexOf('/') + 1)"
  replace: "const lastPart = name"
- step: "2.4"
  name: default-wins
  mistake: Overwrites values that the user has set.
  file: kinds/pod-defaults.ts
  find: "    ...spec,\n  }\n"
  replace: "    ...spec,\n    terminationGracePeriodSeconds: spec.terminationGracePeriodSeconds || 30,\n  }\n"
- step: "2.4"
  name: forgets-init-containers
  mistake: Defaults only the app containers.
  file: kinds/pod-defaults.ts
  find: "if (spec.initContainers) filled.initContainers = spec.initContainers.map(containerWithDefaults)"
  replace: ""
- step: "2.4"
  name: half-a-strategy
  mistake: Leaves a strategy alone as soon as one of its numbers is given.
  file: kinds/deployment.ts
  find: "const rollingUpdate = { maxUnavailable: '25%', maxSurge: '25%', ...spec.strategy?.rollingUpdate }"
  replace: "const rollingUpdate = spec.strategy?.rollingUpdate ?? { maxUnavailable: '25%', maxSurge: '25%' }"
- step: "2.4"
  name: external-name-has-family
  mistake: Gives address families to a Service that has no address.
  file: kinds/service-defaults.ts
  find: "...(type !== 'ExternalName' && {"
  replace: "...(type !== 'Unheard' && {"
- step: "2.4"
  name: false-becomes-true
  mistake: "Overwrites a false of the user, so a load balancer gets node ports that it must not have."
  file: kinds/service-defaults.ts
  find: "    ...spec,\n    ...(spec.sessionAffinity"
  replace: "    ...spec,\n    ...(type === 'LoadBalancer' && { allocateLoadBalancerNodePorts: spec.allocateLoadBalancerNodePorts || true }),\n    ...(spec.sessionAffinity"
- step: "2.4"
  name: always-ipv4
  mistake: "Replaces the address families that the user has chosen."
  file: kinds/service-defaults.ts
  find: "    ...spec,\n    ...(spec.sessionAffinity"
  replace: "    ...spec,\n    ...(type !== 'ExternalName' && { ipFamilies: ['IPv4'] }),\n    ...(spec.sessionAffinity"
- step: "2.4"
  name: latest-anywhere
  mistake: "Looks for the word latest in the whole name of the image, not only in its tag."
  file: kinds/pod-defaults.ts
  find: "return tag === 'latest' ?"
  replace: "return tag === 'latest' || image.includes('latest') ?"
- step: "2.5"
  name: stops-at-first-label
  mistake: Reports only the first bad label.
  file: validation/metadata.ts
  find: "    complain('metadata.labels', value, labelValueProblem(value))\n"
  replace: "    complain('metadata.labels', value, labelValueProblem(value))\n    if (errors.length > 0) break\n"
- step: "2.5"
  name: finalizers-may-come-late
  mistake: Allows new finalizers on an object that is being deleted.
  file: validation/metadata.ts
  find: "const added = (object.metadata?.finalizers ?? []).filter((finalizer) => !before.includes(finalizer))"
  replace: "const added: string[] = []"
- step: "2.5"
  name: annotations-weigh-values-only
  mistake: Does not count the keys of annotations.
  file: validation/metadata.ts
  find: "Object.entries(annotations).flat().join('')"
  replace: "Object.values(annotations).join('')"
- step: "2.5"
  name: compares-spelling
  mistake: Compares quantities as text.
  file: validation/pod.ts
  find: "if (compareQuantities(parseQuantity(request), parseQuantity(limit)) > 0) {"
  replace: "if (request > limit) {"
- step: "2.5"
  name: names-per-list
  mistake: Lets an app container have the name of an init container.
  file: validation/pod.ts
  find: "      if (names.has(container.name)) errors"
  replace: "      if (i === 0) names.clear()\n      if (names.has(container.name)) errors"
- step: "2.5"
  name: selector-need-not-match
  demo: true
  mistake: Does not compare the selector with the template's labels.
  file: validation/template.ts
  find: "if (selector && !isEmptySelector(selector) && !matchesLabelSelector(selector, labels)) {"
  replace: "if (selector && !isEmptySelector(selector) && !labels) {"
- step: "2.5"
  name: counts-finalizers
  hint: validateMetadataUpdate
  mistake: Finds a new finalizer only if there are more than before, so one can be replaced by another.
  file: validation/metadata.ts
  find: if (added.length === 0) return []
  replace: if ((object.metadata?.finalizers ?? []).length <= before.length) return []
- step: "2.5"
  name: ignores-match-expressions
  mistake: Compares only the selector's matchLabels with the template.
  file: validation/template.ts
  find: "!matchesLabelSelector(selector, labels)"
  replace: "!matchesLabelSelector({ matchLabels: selector.matchLabels ?? {} }, labels)"
- step: "2.6"
  name: notin-needs-the-label
  demo: true
  hint: matchesRequirements
  mistake: Treats notin as false for an object that lacks the label.
  file: selectors/label-selector.ts
  find: "return operator === '!' || operator === '!=' || operator === 'notin'"
  replace: "return operator === '!' || operator === '!='"
- step: "2.6"
  name: compares-numbers-as-text
  mistake: Compares numbers by their first digit.
  file: selectors/label-selector.ts
  find: "if (operator === '>') return isInteger(value) && BigInt(value) > BigInt(values[0] ?? 0)"
  replace: "if (operator === '>') return isInteger(value) && value > (values[0] ?? '')"
- step: "2.6"
  name: double-equals-unknown
  mistake: Does not accept == for =.
  file: selectors/label-selector.ts
  find: "    case '==':\n"
  replace: ""
- step: "2.6"
  name: field-prefix
  mistake: Accepts a value that only begins with the wanted one.
  file: selectors/field-selector.ts
  find: "((fields[field] ?? '') === value) === (operator === '=')"
  replace: "(fields[field] ?? '').startsWith(value) === (operator === '=')"
- step: "2.6"
  name: keeps-backslashes
  mistake: Leaves the backslashes in the value.
  file: selectors/field-selector.ts
  find: "value: value.replace(/\\\\([\\\\,=])/g, '$1')"
  replace: "value"
- step: "2.6"
  name: missing-label-is-zero
  mistake: Compares numbers although the label is missing.
  file: selectors/label-selector.ts
  find: "    if (value === undefined) return operator"
  replace: "    if (value === undefined && operator === '<') return 0 < Number(values[0])\n    if (value === undefined) return operator"
- step: "2.6"
  name: missing-label-is-empty
  mistake: Treats a missing label like an empty one.
  file: selectors/label-selector.ts
  find: "    if (value === undefined) return operator === '!' ||"
  replace: "    if (value === undefined && operator === '=') return values[0] === ''\n    if (value === undefined) return operator === '!' ||"
- step: "2.6"
  name: fractions-are-numbers
  mistake: Compares values that are not integers.
  file: selectors/label-selector.ts
  find: "isInteger(value) && BigInt(value) > BigInt(values[0] ?? 0)"
  replace: "Number(value) > Number(values[0])"
- step: "2.6"
  name: reads-the-number-in-front
  mistake: Reads only the digits at the beginning of a value, so 3x counts as 3.
  file: selectors/label-selector.ts
  find: "isInteger(value) && BigInt(value) < BigInt(values[0] ?? 0)"
  replace: "Number.parseInt(value, 10) < Number(values[0])"
- step: "2.6"
  name: empty-label-is-missing
  mistake: Treats an empty label like a missing one.
  file: selectors/label-selector.ts
  find: "return operator === 'exists'"
  replace: "return operator === 'exists' && value !== ''"
- step: "2.6"
  name: unknown-field-is-not-empty
  mistake: Does not treat a missing field as an empty text.
  file: selectors/field-selector.ts
  find: "(fields[field] ?? '')"
  replace: "fields[field]"
- step: "2.7"
  name: skips-at-position
  mistake: Sends the change again at which the watch begins.
  file: storage/watch-cache.ts
  find: "return this.#history.slice(firstAfter(this.#history, revision))"
  replace: "return this.#history.slice(firstAfter(this.#history, revision - 1))"
- step: "2.7"
  name: never-expires
  hint: WatchCache.changesAfter
  mistake: Returns an empty list instead of an error when the history no longer has the changes.
  file: storage/watch-cache.ts
  find: "if (revision < this.#historyStart) return 'expired'"
  replace: ""
- step: "2.7"
  name: list-keeps-history
  mistake: Keeps the old history after a new list, although changes between them are missing.
  file: storage/watch-cache.ts
  find: "    this.#historyStart = revision\n"
  replace: ""
- step: "2.7"
  name: tears-a-revision
  mistake: Drops single changes, so a watcher sees only a part of a revision.
  file: storage/watch-cache.ts
  find: "this.#history.splice(0, firstAfter(this.#history, forgotten.revision))"
  replace: "this.#history = this.#history.slice(-this.#capacity)\n    this.#historyStart = forgotten.revision - 1"
- step: "2.7"
  name: deleted-at-old-version
  mistake: Sends an object that no longer matches with its old version, so that the watch continues too early.
  file: storage/watch-cache.ts
  find: "return { type: 'DELETED', object: { ...previous, metadata: { ...previous.metadata, resourceVersion } } }"
  replace: "return { type: 'DELETED', object: previous }"
- step: "2.7"
  name: hands-out-the-live-history
  mistake: A watcher that needs every change gets the history itself, which grows while the watcher sends it.
  file: storage/watch-cache.ts
  find: return this.#history.slice(firstAfter(this.#history, revision))
  replace: |-
    const first = firstAfter(this.#history, revision)
        return first === 0 ? this.#history : this.#history.slice(first)
- step: "2.7"
  name: history-survives-a-list
  mistake: "Keeps the old changes after a new list. When the history is full again, an expired position becomes valid."
  file: storage/watch-cache.ts
  find: "    this.#history = []\n"
  replace: ""
- step: "2.7"
  name: sends-what-is-left
  demo: true
  mistake: Sends the changes that the history still has, although older ones are missing.
  file: storage/watch-cache.ts
  find: |-
    if (revision < this.#historyStart) return 'expired'
        return this.#history.slice(firstAfter(this.#history, revision))
  replace: |-
    const missed = []
        for (const change of this.#history) {
          if (change.revision > revision) missed.push(change)
        }
        return missed
- step: "2.8"
  name: null-is-a-value
  hint: applyMergePatch
  mistake: Stores the null instead of taking the field away.
  file: patch/merge-patch.ts
  find: "if (value === null) delete merged[field]\n    else merged"
  replace: "merged"
- step: "2.8"
  name: replaces-keyed-list
  demo: true
  hint: strategicMerge
  mistake: Replaces a list that has a merge key.
  file: patch/strategic-merge.ts
  find: "else if (rule.mergeKey !== undefined && (Array.isArray(change)"
  replace: "else if (rule.mergeKey === '' && (Array.isArray(change)"
- step: "2.8"
  name: ignores-retain-keys
  mistake: Keeps fields that exclude each other.
  file: patch/strategic-merge.ts
  find: "if (Array.isArray(patch.$retainKeys)) {"
  replace: "if (Array.isArray(patch.$keepKeys)) {"
- step: "2.8"
  name: delete-adds
  mistake: Merges an item with a delete directive instead of removing it.
  file: patch/strategic-merge.ts
  find: "if (isMap(change) && change.$patch === 'delete') merged.delete(identity(change))\n    else if"
  replace: "if"
- step: "2.8"
  name: ignores-the-order
  mistake: Ignores $setElementOrder.
  file: patch/strategic-merge.ts
  find: "const wanted = (order ?? changes).map(identity)"
  replace: "const wanted = changes.map(identity)"
- step: "2.8"
  name: retains-only-what-changes
  mistake: Also drops the fields that are listed in $retainKeys.
  file: patch/strategic-merge.ts
  find: "if (!patch.$retainKeys.includes(field)) delete"
  replace: "delete"
- step: "2.8"
  name: stores-a-new-item-as-sent
  mistake: Stores a new item together with its nulls and directives.
  file: patch/strategic-merge.ts
  find: "merged.set(identity(change), strategicMerge(isMap(before) ? before : {}, change, rule.of ?? NO_RULES))"
  replace: "merged.set(identity(change), isMap(before) ? strategicMerge(before, change, rule.of ?? NO_RULES) : change)"
- step: "2.8"
  name: stores-a-list-as-sent
  mistake: Stores a replaced list together with its nulls and directives.
  file: patch/strategic-merge.ts
  find: "merged[field] = withoutDirectives(change)"
  replace: "merged[field] = change"
- step: "2.8"
  name: null-empties-a-keyed-list
  mistake: A null leaves an empty list instead of removing the list.
  file: patch/strategic-merge.ts
  find: "if (change === null) delete merged[field]"
  replace: "if (change === null) Array.isArray(before) ? (merged[field] = []) : delete merged[field]"
- step: "2.8"
  name: changes-the-item-in-the-cache
  mistake: Changes the existing item in place, although others may be reading it.
  file: patch/strategic-merge.ts
  find: "merged.set(identity(change), strategicMerge(isMap(before) ? before : {}, change, rule.of ?? NO_RULES))"
  replace: "merged.set(identity(change), Object.assign(before ?? {}, strategicMerge(isMap(before) ? before : {}, change, rule.of ?? NO_RULES)))"
- step: "2.8"
  name: merges-a-map-into-a-text
  mistake: Merges a map into a string, character by character.
  file: patch/strategic-merge.ts
  find: "= strategicMerge(isMap(before) ? before : {}, change, rule.of ?? NO_RULES)"
  replace: "= strategicMerge((before ?? {}) as JsonMap, change, rule.of ?? NO_RULES)"
- step: "2.8"
  name: cleans-the-whole-object
  mistake: Removes directives and nulls also from fields that the patch does not name.
  file: patch/strategic-merge.ts
  find: "const merged: Record<string, unknown> = { ...target }"
  replace: "const merged: Record<string, unknown> = { ...(withoutDirectives(target) as JsonMap) }"
- step: "2.9"
  name: ignores-finalizers
  hint: decideDeletion
  mistake: Removes an object that still has a finalizer.
  file: deletion.ts
  find: "if (!isHeld && grace === 0) return { action: 'remove' }"
  replace: "if (grace === 0) return { action: 'remove' }"
- step: "2.9"
  name: waits-for-nobody
  mistake: Gives a grace period to a pod without a node, where no kubelet will ever finish the deletion.
  file: deletion.ts
  find: "if (!spec?.nodeName || isFinished) return 0"
  replace: "if (isFinished) return 0"
- step: "2.9"
  name: prolongs-deletion
  hint: decideDeletion
  mistake: A second DELETE can make the grace period longer.
  file: deletion.ts
  find: "Math.min(named < 0 ? 1 : named, graceBefore)"
  replace: "(named < 0 ? 1 : named)"
- step: "2.9"
  name: both-policies
  mistake: Keeps the finalizer of the old policy beside the new one.
  file: deletion.ts
  find: "const others = finalizers.filter((finalizer) => finalizer !== foreground && finalizer !== orphan)"
  replace: "const others = [...finalizers]"
- step: "2.9"
  name: removes-living-objects
  mistake: Removes an object that has no finalizers, though nobody deleted it.
  file: deletion.ts
  find: "Boolean(deletionTimestamp) && "
  replace: ""
- step: "2.9"
  name: no-grace-is-thirty-seconds
  mistake: Treats a grace period of 0 in the spec like a missing one.
  file: deletion.ts
  find: "spec?.terminationGracePeriodSeconds ?? 30"
  replace: "(spec?.terminationGracePeriodSeconds || 30)"
- step: "2.10"
  name: status-changes-spec
  demo: true
  hint: onlyStatus
  mistake: Lets a status update change the spec.
  file: subresources/status.ts
  find: "definedOnly({ ...rest, metadata:"
  replace: "definedOnly({ ...rest, ...draft, metadata:"
- step: "2.10"
  name: binds-twice
  mistake: Binds a pod again that already has a node.
  file: subresources/binding.ts
  find: "if (spec?.nodeName) throw conflict("
  replace: "if (spec?.nodeName === binding.target.name) throw conflict("
- step: "2.10"
  name: two-conditions
  mistake: Keeps the old PodScheduled condition beside the new one.
  file: subresources/binding.ts
  find: "const conditions = before.map((condition) => (condition.type === 'PodScheduled' ? scheduled : condition))"
  replace: "const conditions = [...before]"
- step: "2.10"
  name: scale-forgets-version
  mistake: Ignores the resourceVersion of a Scale.
  file: subresources/scale.ts
  find: "const resourceVersion = scale.metadata?.resourceVersion || object.metadata.resourceVersion"
  replace: "const { resourceVersion } = object.metadata"
- step: "2.11"
  name: wrong-token-is-anonymous
  mistake: Treats a request with a wrong token as anonymous.
  file: auth/authenticate.ts
  find: "if (!user) throw new StatusError(401, 'Unauthorized', 'Unauthorized')"
  replace: "if (!user) return ANONYMOUS"
- step: "2.11"
  name: allows-by-prefix
  mistake: A rule for pods also allows all resources whose names begin with "pods", such as subresources.
  file: auth/rbac.ts
  find: "return list.includes('*') || list.includes(word)"
  replace: "return list.some((item) => item === '*' || word.startsWith(item))"
- step: "2.11"
  name: list-ignores-names
  hint: ruleAllows
  mistake: A rule with one resource name also allows listing all objects.
  file: auth/rbac.ts
  find: "(resourceNames.length === 0 || (info.name !== '' && resourceNames.includes(info.name)))"
  replace: "(resourceNames.length === 0 || info.name === '' || resourceNames.includes(info.name))"
- step: "2.11"
  name: namespaced-binding-everywhere
  hint: isAllowed
  mistake: A binding in a namespace also applies to requests without a namespace.
  file: auth/rbac.ts
  find: "(namespace === undefined || (info.isResourceRequest && namespace === info.namespace)) &&"
  replace: "(namespace === undefined || info.namespace === '' || namespace === info.namespace) &&"
- step: "2.11"
  name: any-secret-by-name
  demo: true
  mistake: A kubelet may read a Secret with the right name in any namespace.
  file: auth/node-authorizer.ts
  find: "pods.filter(({ metadata }) => metadata?.namespace === namespace)"
  replace: "pods"
- step: "2.11"
  name: token-of-any-account
  mistake: A kubelet may get tokens for all service accounts of a namespace in which it runs a pod.
  file: auth/node-authorizer.ts
  find: "return podsHere().some(({ spec }) => spec?.serviceAccountName === name)"
  replace: "return podsHere().length > 0"
- step: "2.11"
  name: group-is-enough
  mistake: Accepts the name of a kubelet without the group system:nodes.
  file: auth/node-authorizer.ts
  find: "if (!user.groups.includes(NODES_GROUP) || !user.name.startsWith(USER_PREFIX)) return undefined"
  replace: "if (!user.name.startsWith(USER_PREFIX)) return undefined"
- step: "2.11"
  name: needs-every-group
  mistake: The user must be in all groups of a binding, instead of one.
  file: auth/rbac.ts
  find: "groups.some((group)"
  replace: "groups.every((group)"
- step: "2.11"
  name: needs-every-rule
  mistake: All rules of a role must allow the request, instead of one.
  file: auth/rbac.ts
  find: "rules.some((rule) =>"
  replace: "rules.every((rule) =>"
- step: "2.11"
  name: paths-without-verbs
  mistake: Ignores the verb for requests of non-resource paths.
  file: auth/rbac.ts
  find: "if (!lists(rule.verbs, info.verb)) return false"
  replace: "if (info.isResourceRequest && !lists(rule.verbs, info.verb)) return false"
- step: "2.11"
  name: token-before-certificate
  mistake: A token takes precedence over the client certificate.
  file: auth/authenticate.ts
  find: "if (certificate?.commonName) {"
  replace: "if (certificate?.commonName && bearerToken === undefined) {"
- step: "2.11"
  name: creates-through-any-door
  mistake: Treats the creation of a subresource of a node as the creation of the node.
  file: auth/node-authorizer.ts
  find: "if (subresource && subresource !== 'status') return false"
  replace: "if (subresource && subresource !== 'status' && verb !== 'create') return false"
- step: "2.11"
  name: role-of-another-namespace
  mistake: Uses any role with this name, also one of another namespace.
  file: auth/role-objects.ts
  find: "new Map(roles.map((role) => [`${role.metadata?.namespace ?? ''}/${role.metadata?.name}`, role]))"
  replace: "new Map(roles.map((role) => [`${role.metadata?.namespace ? namespaceOf(bindings) : ''}/${role.metadata?.name}`, role]))\n  function namespaceOf(all: readonly BindingObject[]) {\n    return all[0]?.metadata?.namespace ?? ''\n  }"
- step: "2.11"
  name: cluster-role-holds-everywhere
  mistake: A RoleBinding to a ClusterRole applies in all namespaces.
  file: auth/role-objects.ts
  find: "groups, namespace, rules:"
  replace: "groups, namespace: roleRef.kind === 'Role' ? namespace : undefined, rules:"
- step: "2.11"
  name: account-without-namespace
  mistake: Treats a service account as a user with its short name.
  file: auth/role-objects.ts
  find: "return [serviceAccountUser(subject.namespace ?? namespace ?? '', subject.name)]"
  replace: "return [subject.name]"
- step: "2.11"
  name: watches-everybodys-pods
  mistake: Lets a kubelet watch the pods of all nodes.
  file: auth/node-authorizer.ts
  find: "if (verb === 'list' || verb === 'watch') return selectsNode(info, nodeName)"
  replace: "if (verb === 'list' || verb === 'watch') return true"
- step: "2.11"
  name: looks-at-one-pod
  mistake: Looks only at the first pod of the node.
  file: auth/node-authorizer.ts
  find: "const isOwnPod = () => pods.some("
  replace: "const isOwnPod = () => pods.slice(0, 1).some("
- step: "2.11"
  name: commands-by-get
  mistake: A kubelet may read all subresources of its pods. Over a WebSocket, even exec is a GET.
  file: auth/node-authorizer.ts
  find: "      if (subresource) return false"
  replace: "      if (subresource) return verb === 'get' && isOwnPod()"
- step: "2.11"
  name: evicts-from-other-nodes
  mistake: Lets a kubelet evict the pods of all nodes.
  file: auth/node-authorizer.ts
  find: "if (subresource === 'eviction') return verb === 'create' && isOwnPod()"
  replace: "if (subresource === 'eviction') return verb === 'create'"
- step: "2.11"
  name: cuts-any-prefix
  mistake: Cuts off the length of the prefix without checking that the name begins with it.
  file: auth/node-authorizer.ts
  find: "if (!user.groups.includes(NODES_GROUP) || !user.name.startsWith(USER_PREFIX)) return undefined"
  replace: "if (!user.groups.includes(NODES_GROUP)) return undefined"
- step: "2.11"
  name: any-star-slash
  mistake: Treats a rule for one subresource of all resources ("*/scale") as a rule for all subresources.
  file: auth/rbac.ts
  find: "resources.includes(`*/${info.subresource}`)"
  replace: "resources.some((one) => one.startsWith('*/'))"
- step: "2.11"
  name: kubelet-through-the-proxy
  mistake: Treats nodes/proxy as reading a node, so each kubelet can run commands through all the others.
  file: auth/node-authorizer.ts
  find: "if (subresource && subresource !== 'status') return false"
  replace: "if (subresource && subresource !== 'status' && !reads) return false"
- step: "2.11"
  name: no-name-is-any-name
  mistake: "Lets a kubelet read all Secrets of a namespace with a request that has no name."
  file: auth/node-authorizer.ts
  find: "reads && podsHere().some((pod) => referencedNames(pod, resource).includes(name))"
  replace: "reads && podsHere().some((pod) => name === '' || referencedNames(pod, resource).includes(name))"
- step: "2.11"
  name: nameless-references
  mistake: "A pod that refers to a Secret without a name opens all Secrets of its namespace to its kubelet."
  file: auth/node-authorizer.ts
  find: "names.flatMap((name) => name || [])"
  replace: "names.flatMap((name) => name ?? [])"
- step: "2.11"
  name: deletes-through-any-door
  mistake: "Treats a DELETE of any subresource of a pod as the deletion of the pod."
  file: auth/node-authorizer.ts
  find: "      if (subresource) return false"
  replace: "      if (subresource) return verb === 'delete' && isOwnPod()"
- step: "2.11"
  name: forbids-only-the-proxy
  mistake: "Knows only the subresource proxy of a node, and allows all others."
  file: auth/node-authorizer.ts
  find: "if (subresource && subresource !== 'status') return false"
  replace: "if (subresource === 'proxy') return false"
- step: "2.12"
  name: guards-updates
  demo: true
  mistake: Rejects updates in a terminating namespace, so finalizers can never be removed.
  file: admission/namespace-lifecycle.ts
  find: "if (operation !== 'CREATE' || !row.resource.namespaced) return"
  replace: "if (!row.resource.namespaced) return"
- step: "2.12"
  name: phase-only
  mistake: Checks the phase of the namespace, and not its deletionTimestamp.
  file: admission/namespace-lifecycle.ts
  find: "if (!namespace.metadata?.deletionTimestamp) return"
  replace: "if (Object(namespace.status).phase !== 'Terminating') return"
- step: "2.12"
  name: tolerates-twice
  mistake: Does not see that a toleration without a key tolerates everything.
  file: admission/default-tolerations.ts
  find: "(!key || key === taint) && "
  replace: "key === taint && "
- step: "2.12"
  name: wraps-into-the-band
  mistake: After the end of the range, continues at its beginning, in the part that is reserved.
  file: services/free-offset.ts
  find: "const offset = first + ((start + step) % length)"
  replace: "const offset = (first + start + step) % size"
- step: "2.12"
  name: toggles-the-bit
  mistake: Releasing a number that is free marks it as used.
  file: services/free-offset.ts
  find: "copy[offset >> 3] = taken ? byte | bit : byte & ~bit"
  replace: "copy[offset >> 3] = byte ^ bit"
- step: "2.12"
  name: clears-the-byte
  hint: withOffset
  mistake: Releases all eight numbers of a byte instead of one.
  file: services/free-offset.ts
  find: "copy[offset >> 3] = taken ? byte | bit : byte & ~bit"
  replace: "copy[offset >> 3] = taken ? byte | bit : 0"
- step: "2.12"
  name: searches-the-band-from-its-start
  mistake: Chooses numbers of the reserved part in order, and not at random.
  file: services/free-offset.ts
  find: "const start = Math.floor(fraction * length)"
  replace: "const start = first > 0 || band === 0 ? Math.floor(fraction * length) : 0"
- step: "2.12"
  name: overrules-patience
  mistake: Adds the default toleration although the user has set one.
  file: admission/default-tolerations.ts
  find: "TAINTS.filter((taint) => !isTolerated(taint)).map("
  replace: "TAINTS.filter((taint) => isTolerated(taint) || true).map("
- step: "2.12"
  name: keyless-tolerates-every-effect
  mistake: Does not look at the effect of a toleration without a key.
  file: admission/default-tolerations.ts
  find: "(!key || key === taint) && (!effect || effect === 'NoExecute')"
  replace: "!key || (key === taint && (!effect || effect === 'NoExecute'))"
- step: "2.12"
  name: account-and-nothing-else
  mistake: Loses the other fields of the spec.
  file: admission/service-account.ts
  find: "return { ...spec, serviceAccountName: account, serviceAccount: account }"
  replace: "return { containers: spec.containers, serviceAccountName: account, serviceAccount: account }"
- step: "2.12"
  name: taints-by-key-only
  mistake: Accepts a taint with another effect instead of the required one.
  file: admission/node-taints.ts
  find: "key === NOT_READY && effect === 'NoSchedule'"
  replace: "key === NOT_READY && effect !== ''"
- step: "2.13"
  name: accepts-expired
  hint: acceptedAudiences
  mistake: Checks when a token becomes valid, but not when it expires.
  file: auth/token-claims.ts
  find: "if (nowSeconds > claims.exp + LEEWAY_SECONDS || nowSeconds"
  replace: "if (nowSeconds"
- step: "2.13"
  name: ignores-audience
  mistake: Accepts a token for any audience.
  file: auth/token-claims.ts
  find: "return audiences.filter((audience) => claims.aud.includes(audience))"
  replace: "return [...audiences]"
- step: "2.13"
  name: needs-every-audience
  mistake: A token must be for all accepted audiences, instead of one.
  file: auth/token-claims.ts
  find: "return audiences.filter((audience) => claims.aud.includes(audience))"
  replace: "return audiences.every((audience) => claims.aud.includes(audience)) ? [...audiences] : []"
- step: "2.13"
  name: any-issuer
  mistake: Does not check the issuer of the token.
  file: auth/token-claims.ts
  find: "if (claims.iss !== issuer) return []"
  replace: "if (!claims.iss) return []"
- step: "2.13"
  name: names-are-enough
  demo: true
  hint: bindingHolds
  mistake: Accepts a token for an account or pod that was deleted and created again.
  file: auth/token-claims.ts
  find: "if (uid !== object.uid) return false"
  replace: "if (uid === undefined) return false"
- step: "2.13"
  name: outlives-its-pod
  mistake: Checks only that the account exists, so a token stays valid after its pod was deleted.
  file: auth/token-claims.ts
  find: "const wanted = { serviceaccount, pod, secret,"
  replace: "const wanted = { serviceaccount, secret,"
- step: "2.13"
  name: milliseconds
  mistake: Compares a time in milliseconds with one in seconds.
  file: auth/token-claims.ts
  find: "Date.parse(deletionTimestamp) / 1000 >"
  replace: "Date.parse(deletionTimestamp) >"
- step: "2.13"
  name: one-group
  mistake: Leaves out the group of all service accounts in the namespace.
  file: auth/token-claims.ts
  find: "['system:serviceaccounts', `system:serviceaccounts:${namespace}`]"
  replace: "['system:serviceaccounts']"
- step: "2.13"
  name: mounts-over-the-users-mount
  mistake: Mounts the token although the container has something else at that path.
  file: admission/service-account.ts
  find: "if (volumeMounts.some(({ mountPath }) => mountPath === TOKEN_MOUNT_PATH)) return container"
  replace: "if (volumeMounts.some((one) => one.name === mount.name)) return container"
- step: "2.13"
  name: account-before-pod
  mistake: The setting of the account takes precedence over that of the pod.
  file: admission/service-account.ts
  find: "spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true"
  replace: "account.automountServiceAccountToken ?? spec.automountServiceAccountToken ?? true"
- step: "2.13"
  name: volume-for-nobody
  mistake: Adds the volume even if no container mounts it.
  file: admission/service-account.ts
  find: "return isMounted && !present ?"
  replace: "return (isMounted || !present) && !present ?"
- step: "2.13"
  name: issued-for-good-from
  mistake: Checks the time at which a token was issued (iat) instead of the time from which it is valid (nbf).
  file: auth/token-claims.ts
  find: "nowSeconds < claims.nbf -"
  replace: "nowSeconds < claims.iat -"
- step: "2.13"
  name: only-pods-are-deleted
  mistake: Checks the deletion of the pod, but not that of the account.
  file: auth/token-claims.ts
  find: "return !deletionTimestamp ||"
  replace: "return kind !== 'pod' || !deletionTimestamp ||"
- step: "2.13"
  name: changes-the-spec-it-was-given
  mistake: Adds the mount to the caller's list instead of a copy.
  file: admission/service-account.ts
  find: "volumeMounts: [...volumeMounts, mount] }"
  replace: "volumeMounts: (volumeMounts.push(mount), volumeMounts) }"
- step: "2.14"
  name: parent-owns-children
  mistake: Removes the fields below a removed field, too. But the owner of the map of labels does not own each label.
  file: managed-fields/field-set.ts
  find: "const below = combine(left, right, keep)"
  replace: "const below = isKept ? combine(left, right, keep) : EMPTY"
- step: "2.14"
  name: forgets-what-only-right-has
  hint: combine
  mistake: Uses only the elements of the left set, so a union lacks those of the right one.
  file: managed-fields/field-set.ts
  find: "!keep(false, true)) continue"
  replace: "keep(false, true)) continue"
- step: "2.14"
  name: always-a-new-set
  mistake: Returns a new set although nothing has changed, so every write changes every entry.
  file: managed-fields/field-set.ts
  find: "return isLeft ? left : combined"
  replace: "return combined"
- step: "2.14"
  name: new-map-unowned
  mistake: The writer of a new map owns its entries, but not the map itself.
  file: managed-fields/compare.ts
  find: "nodeOf(before === undefined, inside.written)"
  replace: "nodeOf(false, inside.written)"
- step: "2.14"
  name: rewrites-equal-lists
  mistake: Compares leaves by identity, so a list that was sent again counts as written.
  file: managed-fields/compare.ts
  find: "isDeepStrictEqual(before, after)"
  replace: "Object.is(before, after)"
- step: "2.14"
  name: everybody-keeps-theirs
  demo: true
  mistake: The old owner keeps a field that another manager has overwritten, so both own it.
  file: managed-fields/update.ts
  find: "difference(difference(entry.fieldsV1, changes.written), changes.removed)"
  replace: "difference(entry.fieldsV1, changes.removed)"
- step: "2.14"
  name: forgets-its-past
  mistake: Replaces the writer's entry with the fields of this write, so the fields of earlier writes are lost.
  file: managed-fields/update.ts
  find: "own ? union(own.fieldsV1, written) : written"
  replace: "written"
- step: "2.14"
  name: touches-the-clock
  mistake: Updates the time of the entry although the write changed nothing, so every such write is stored.
  file: managed-fields/update.ts
  find: "if (!written || isEmpty(written)) return inOrder(others)"
  replace: "if (!written) return inOrder(others)"
- step: "2.14"
  name: zero-is-nothing
  mistake: Treats 0, false and the empty string as missing, so scaling to 0 looks like removing the field.
  file: managed-fields/compare.ts
  find: "if (after === undefined) return { removed"
  replace: "if (!after) return { removed"
- step: "2.14"
  name: order-of-keys
  mistake: Compares values as JSON text, so the same map in another order counts as changed.
  file: managed-fields/compare.ts
  find: "isDeepStrictEqual(before, after)"
  replace: "JSON.stringify(before) === JSON.stringify(after)"
- step: "2.14"
  name: owns-what-is-gone
  mistake: Adds to the fields that the writer owned before the write, so it still owns fields that it has just removed.
  file: managed-fields/update.ts
  find: "const own = others.find("
  replace: "const own = entries.find("
- step: "2.14"
  name: null-is-removed
  mistake: Takes null for a missing value, so nobody owns a field that was set to null.
  file: managed-fields/compare.ts
  find: "if (after === undefined) return { removed: EMPTY }"
  replace: "if (after === undefined || after === null) return { removed: EMPTY }"
- step: "2.15"
  name: null-is-not-sent
  mistake: Takes null for a missing value, so an apply cannot set a nullable field to null.
  file: managed-fields/merge.ts
  find: "if (applied === undefined) return live"
  replace: "if (applied === undefined || applied === null) return live"
- step: "2.15"
  name: claims-structs
  mistake: Owns structs as well as their fields, so managers that apply different fields of a spec conflict.
  file: managed-fields/fields-of.ts
  find: "type.shape !== 'struct'"
  replace: "true"
- step: "2.15"
  name: claims-empty-lists
  mistake: Owns a list without items.
  file: managed-fields/fields-of.ts
  find: "isList || hasParts"
  replace: "hasParts"
- step: "2.15"
  name: owns-no-empty-list
  mistake: Owns no empty list in a map or without a schema, so such a list stays when it is no longer applied.
  file: managed-fields/fields-of.ts
  find: "    if (node) fields[element] = node"
  replace: "    if (node && (child.type.shape === 'leaf' || JSON.stringify(child.value) !== '[]')) fields[element] = node"
- step: "2.15"
  name: null-replaces-a-map
  mistake: An applied null replaces a map that has entries, so the entries of other managers are lost without a conflict.
  file: managed-fields/merge.ts
  find: "  if (applied === null) return live\n"
  replace: ""
- step: "2.15"
  name: replaces-lists
  hint: mergeApplied
  mistake: Replaces a list with keys with the applied list, so the items of other managers are lost.
  file: managed-fields/merge.ts
  find: "return mergeItems(type, asList(live), asList(applied))"
  replace: "return applied"
- step: "2.15"
  name: appends-new-items
  mistake: Puts new items after the live ones, and ignores the order in which they were applied.
  file: managed-fields/merge.ts
  find: "waiting.find((next) => liveItems.has(next.element))?.element === element"
  replace: "!liveItems.has(element)"
- step: "2.15"
  name: never-prunes
  mistake: Merges the applied fields, but does not remove fields that are no longer applied.
  file: managed-fields/apply.ts
  find: "withoutFields(type, merged, unwanted) ?? {}"
  replace: "merged"
- step: "2.15"
  name: prunes-what-others-own
  demo: true
  mistake: Removes fields that are no longer applied, even if another manager owns them, too.
  file: managed-fields/apply.ts
  find: "withStructs(type, wanted)"
  replace: "withStructs(type, fieldsOf(type, config))"
  prepare:
    - find: "import { withStructs }"
      replace: "import { fieldsOf, withStructs }"
- step: "2.15"
  name: owns-for-ever
  mistake: Adds the applied fields to those of earlier applies, so a manager can never give up a field.
  file: managed-fields/apply.ts
  find: "entryOf(writer, own, now ?? before?.time)"
  replace: "entryOf(writer, before ? union(before.fieldsV1, own) : own, now ?? before?.time)"
  prepare:
    - find: "intersection, isEmpty }"
      replace: "intersection, isEmpty, union }"
- step: "2.15"
  name: new-time-without-change
  mistake: Loses the time of the last change when an apply changes nothing.
  file: managed-fields/apply.ts
  find: "now ?? before?.time"
  replace: "now"
- step: "2.15"
  name: empty-replaces
  mistake: An applied empty list or map replaces the live one, so the items of other managers are lost.
  file: managed-fields/merge.ts
  find: "(!hasParts(type, live) && !hasParts(type, applied))"
  replace: "!hasParts(type, applied)"
- step: "2.15"
  name: false-is-not-sent
  mistake: Treats false, 0 and the empty string as missing, so they cannot be applied.
  file: managed-fields/merge.ts
  find: "if (applied === undefined) return live"
  replace: "if (!applied) return live"
- step: "2.15"
  name: items-as-sent
  mistake: Replaces the live item with the applied one, so its other fields are lost.
  file: managed-fields/merge.ts
  find: "mergeApplied(type.items, before, item)"
  replace: "mergeApplied(type.items, undefined, item)"
- step: "2.15"
  name: takes-what-nobody-owns
  mistake: Removes all fields that no manager has applied, not only those that this manager had applied before.
  file: managed-fields/apply.ts
  find: "withStructs(type, before)"
  replace: "withStructs(type, fieldsOf(type, merged))"
  prepare:
    - find: "import { withStructs }"
      replace: "import { fieldsOf, withStructs }"
- step: "2.15"
  name: leaves-the-wrapping
  mistake: Ignores structs when it compares the sets, so an empty struct stays after its fields were removed.
  file: managed-fields/apply.ts
  find: "difference(withStructs(type, before), withStructs(type, wanted))"
  replace: "difference(before, wanted)"
- step: "2.15"
  name: one-entry-for-each-name
  mistake: Uses any entry with the manager's name, so the fields of its updates are no longer tracked.
  file: managed-fields/apply.ts
  find: "const before = entries.find((entry) => isSameWriter(entry, writer))"
  replace: "const before = entries.find((entry) => entry.manager === writer.manager)"
- step: "2.16"
  name: remembers-the-first-look
  mistake: Reads the quota once. After a conflict, it writes a result that is based on the old version.
  file: counting/quotas.ts
  find: "await store.update(name, (current) => {"
  replace: |-
    const current = await store.read(name)
    await store.update(name, () => {
- step: "2.16"
  name: charges-in-vain
  hint: chargeAll
  mistake: Adds the usage to the first quota before it has checked the second one.
  file: counting/quotas.ts
  find: "    if (!outcome.fits) return outcome.why"
  replace: ""
- step: "2.16"
  name: forgets-what-the-update-found
  mistake: Ignores that the request no longer fits when the quota is updated.
  file: counting/quotas.ts
  find: "    if (why) return why"
  replace: ""
- step: "2.16"
  name: keeps-an-old-refusal
  mistake: Rejects the request because the first attempt did not fit, although the second one did and its usage was added.
  file: counting/quotas.ts
  find: "why = outcome.fits ? undefined : outcome.why"
  replace: "if (!outcome.fits) why = outcome.why"
- step: "2.16"
  name: compares-as-text
  mistake: Compares quantities as text, so 200m is more than 1, and 10 is less than 9.
  file: counting/quotas.ts
  find: "namesAbove(onlyNamed(total, Object.keys(requested)), hard)"
  replace: "Object.keys(requested).filter((name) => (total[name] ?? '') > (hard[name] ?? ''))"
- step: "2.16"
  name: loses-what-others-use
  mistake: Writes only the usage of this request, so the count of Services is lost when a pod is created.
  file: counting/quotas.ts
  find: "used: { ...total }"
  replace: "used: { ...onlyNamed(total, Object.keys(requested)) }"
- step: "2.16"
  name: believes-the-spec
  mistake: Uses the limits of the spec, for which the controller has not counted the usage yet.
  file: counting/quotas.ts
  find: "const { hard = {}, used = {} } = quota.status ?? {}"
  replace: "const { hard = {}, used = {} } = { ...quota.status, hard: quota.spec?.hard }"
- step: "2.16"
  name: unknown-is-gone
  mistake: Treats a pod in phase Unknown as one that has ended.
  file: counting/disruptions.ts
  find: "['Pending', 'Succeeded', 'Failed'].includes(status?.phase ?? '')"
  replace: "status?.phase !== 'Running'"
- step: "2.16"
  name: any-condition-is-ready
  mistake: Treats a pod as ready if any of its conditions is True.
  file: counting/disruptions.ts
  find: "type === 'Ready' && answer === 'True'"
  replace: "type !== '' && answer === 'True'"
- step: "2.16"
  name: come-again-for-ever
  mistake: Answers "too many requests" although the status of the budget is invalid, so clients retry forever.
  file: counting/disruptions.ts
  find: "  if (disruptionsAllowed < 0) throw"
  replace: |-
    if (disruptionsAllowed === 0) throw budgetIsUsedUp(metadata.name, status)
      if (disruptionsAllowed < 0) throw
- step: "2.16"
  name: gives-back-too
  mistake: Subtracts usage when an update needs less. The controller does this, too, so it is subtracted twice.
  file: counting/quotas.ts
  find: "withoutZeros(withoutNegatives(subtractAmounts(usage, before)))"
  replace: "withoutZeros(subtractAmounts(usage, before))"
- step: "2.16"
  name: refuses-everything-when-over
  mistake: Rejects a ConfigMap because there are too many pods.
  file: counting/quotas.ts
  find: "namesAbove(onlyNamed(total, Object.keys(requested)), hard)"
  replace: "namesAbove(total, hard)"
- step: "2.16"
  name: checks-the-old-usage
  mistake: Compares the limit with the usage before the write, so a full quota admits one more pod.
  file: counting/quotas.ts
  find: "namesAbove(onlyNamed(total,"
  replace: "namesAbove(onlyNamed(used,"
- step: "2.16"
  name: counts-the-unlimited
  mistake: Adds resources to the status that the quota does not limit.
  file: counting/quotas.ts
  find: "const requested = onlyNamed(added, Object.keys(hard))"
  replace: "const requested = added"
- step: "2.16"
  name: never-takes
  mistake: Does not decrease disruptionsAllowed, so any number of pods can be evicted.
  file: counting/disruptions.ts
  find: "disruptionsAllowed: disruptionsAllowed - 1,"
  replace: "disruptionsAllowed,"
- step: "2.16"
  name: leaves-no-name
  mistake: Does not add the pod to disruptedPods, so the controller counts it as healthy.
  file: counting/disruptions.ts
  find: "disruptedPods: { ...disruptedPods, [podName]: now },"
  replace: "disruptedPods,"
- step: "2.16"
  name: believes-old-numbers
  mistake: Uses a status that belongs to an older generation of the spec.
  file: counting/disruptions.ts
  find: "if (!status || (status.observedGeneration ?? 0) < (metadata.generation ?? 0))"
  replace: "if (!status)"
- step: "2.16"
  name: broken-means-free
  mistake: Evicts all pods that are not ready, even if there are too few healthy ones.
  file: counting/disruptions.ts
  find: "return desiredHealthy > 0 && currentHealthy >= desiredHealthy"
  replace: "return true"
- step: "2.16"
  name: always-allow-the-healthy
  mistake: AlwaysAllow allows the eviction of all pods, not only of unhealthy ones.
  file: counting/disruptions.ts
  find: "type === 'Ready' && answer === 'True')) return false"
  replace: |-
    type === 'Ready' && answer === 'True'))
      return budget.spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow'
- step: "2.16"
  name: looks-then-writes
  demo: true
  hint: chargeAll
  mistake: Checks the quota first and adds the usage later, although the quota may have changed in between.
  file: counting/quotas.ts
  find: |2-
        let why: string | undefined
        await store.update(name, (current) => {
          const outcome = chargeQuota(current, added)
          why = outcome.fits ? undefined : outcome.why
          return outcome.fits ? outcome.quota : current
        })
        if (why) return why
  replace: |2-
        // The check has found room, so count the new pod.
        await store.update(name, (quota) => {
          const used = addAmounts(quota.status?.used ?? {}, added)
          return { ...quota, status: { ...quota.status, used } }
        })
- step: "2.16"
  name: asks-about-the-dying
  mistake: Checks the budget for a pod that is being deleted, so draining a node never ends.
  file: counting/disruptions.ts
  find: "metadata.deletionTimestamp !== undefined || "
  replace: ""
- step: "2.17"
  name: replaces-falsy-values
  mistake: Treats 0 as a missing value.
  file: custom-resources/defaults-and-pruning.ts
  find: "const isMissing = given === undefined ||"
  replace: "const isMissing = !given ||"
- step: "2.17"
  name: ignores-nullable
  mistake: Replaces a null that the schema allows.
  file: custom-resources/defaults-and-pruning.ts
  find: "(given === null && fieldSchema && !fieldSchema.nullable)"
  replace: "(given === null && fieldSchema !== undefined)"
- step: "2.17"
  name: keeps-nulls
  mistake: Keeps a null that the schema does not allow.
  file: custom-resources/defaults-and-pruning.ts
  find: "given === undefined || (given === null && fieldSchema && !fieldSchema.nullable)"
  replace: "given === undefined"
- step: "2.17"
  name: shallow-defaults
  demo: true
  hint: withDefaults
  mistake: Fills in a default, but not the defaults inside of it.
  file: custom-resources/defaults-and-pruning.ts
  find: "const result = withDefaults(isMissing ? fieldSchema?.default : given, fieldSchema)"
  replace: "const result = isMissing ? fieldSchema?.default : withDefaults(given, fieldSchema)"
- step: "2.17"
  name: prunes-open-objects
  mistake: Ignores that a schema keeps unknown fields.
  file: custom-resources/defaults-and-pruning.ts
  find: "else if (keepsUnknownFields(schema)) kept[name] = field"
  replace: "else if (fieldSchema) kept[name] = field"
- step: "2.17"
  name: open-objects-keep-all
  mistake: Does not prune the known fields of a schema that keeps unknown ones.
  file: custom-resources/defaults-and-pruning.ts
  find: "else if (fieldSchema) kept[name] = pruned("
  replace: "else if (fieldSchema && keepsUnknownFields(schema)) kept[name] = field\n    else if (fieldSchema) kept[name] = pruned("
- step: "2.17"
  name: metadata-everywhere
  mistake: Keeps apiVersion, kind and metadata in every map.
  file: custom-resources/defaults-and-pruning.ts
  find: "isObject && FIELDS_OF_EVERY_OBJECT"
  replace: "FIELDS_OF_EVERY_OBJECT"
- step: "2.17"
  name: short-paths
  mistake: Reports only the name of a removed field, not its path.
  file: custom-resources/defaults-and-pruning.ts
  find: "else removed.push(fieldPath)"
  replace: "else removed.push(name)"
- step: "2.17"
  name: schema-before-metadata
  mistake: "Prunes the metadata of an embedded object by its schema, which lists no fields, so the object loses its name."
  file: custom-resources/defaults-and-pruning.ts
  find: "if (isObject && FIELDS_OF_EVERY_OBJECT.includes(name)) kept[name] = field\n    else if (fieldSchema) kept[name] = pruned(field, fieldSchema, removed, fieldPath)"
  replace: "if (fieldSchema) kept[name] = pruned(field, fieldSchema, removed, fieldPath)\n    else if (isObject && FIELDS_OF_EVERY_OBJECT.includes(name)) kept[name] = field"
- step: "2.17"
  name: falsy-defaults
  mistake: "Ignores the defaults false, 0 and \"\"."
  file: custom-resources/defaults-and-pruning.ts
  find: "isMissing ? fieldSchema?.default : given"
  replace: "isMissing ? fieldSchema?.default || undefined : given"
- step: "2.17"
  name: prunes-the-items-of-an-open-list
  mistake: Removes unknown fields from the items of a list whose schema keeps them.
  file: custom-resources/defaults-and-pruning.ts
  find: "const items = keepsUnknownFields(schema)"
  replace: "const items = keepsUnknownFields(schema.items)"
- step: "2.18"
  name: subresources-without-slash
  hint: ruleCovers
  mistake: Lets a rule for pods match the status of pods, too.
  file: admission/webhooks.ts
  find: "has([subresource], write.subresource)"
  replace: "(subresource === '' || has([subresource], write.subresource))"
- step: "2.18"
  name: no-star-in-halves
  mistake: Accepts "*" alone, but not in "pods/*" or "*/scale".
  file: admission/webhooks.ts
  find: "has([resource], write.resource)"
  replace: "resource === write.resource"
- step: "2.18"
  name: ignores-scope
  mistake: Ignores the scope of a rule.
  file: admission/webhooks.ts
  find: "(scope === '*' || (scope === 'Namespaced') === write.namespaced) &&"
  replace: ""
- step: "2.18"
  name: ignores-versions
  mistake: Compares the group, and not the version.
  file: admission/webhooks.ts
  find: "has(rule.apiVersions, write.version) &&"
  replace: ""
- step: "2.18"
  name: selects-cluster-objects
  mistake: Applies the namespace selector to objects without a namespace.
  file: admission/webhooks.ts
  find: "(write.namespaceLabels === undefined || matchesLabelSelector(namespaceSelector, write.namespaceLabels))"
  replace: "matchesLabelSelector(namespaceSelector, write.namespaceLabels)"
- step: "2.18"
  name: new-labels-only
  mistake: Looks only at the new labels. So a user could remove the label, and the webhook would not hear of it.
  file: admission/webhooks.ts
  find: "write.objectLabels.some((labels) => matchesLabelSelector(objectSelector, labels))"
  replace: "matchesLabelSelector(objectSelector, write.objectLabels[0])"
- step: "2.18"
  name: always-fails-closed
  demo: true
  mistake: Ignores the failure policy.
  file: admission/webhooks.ts
  find: "if (failurePolicy === 'Ignore') return undefined"
  replace: ""
- step: "2.18"
  name: fails-open
  mistake: Lets the write continue unless the policy says Fail. A missing policy means Fail, too.
  file: admission/webhooks.ts
  find: "failurePolicy === 'Ignore'"
  replace: "failurePolicy !== 'Fail'"
- step: "2.18"
  name: refuses-with-success
  mistake: Answers with the code 200 if the webhook sent it together with its rejection.
  file: admission/webhooks.ts
  find: "Math.max(status.code ?? 0, 400)"
  replace: "status.code ?? 400"
- step: "2.18"
  name: reason-first
  mistake: Shows the reason, although there is a message.
  file: admission/webhooks.ts
  find: "status.message || status.reason"
  replace: "status.reason || status.message"
- step: "2.4"
  name: security-context-erased
  mistake: Replaces the security context of the pod by an empty one, so runAsNonRoot is lost.
  file: kinds/pod-defaults.ts
  find: "    securityContext: {},\n    ...spec,"
  replace: "    ...spec,\n    securityContext: {},"
- step: "2.4"
  name: dns-policy-overwritten
  mistake: Replaces the user's dnsPolicy by the default.
  file: kinds/pod-defaults.ts
  find: "    securityContext: {},\n    ...spec,\n  }"
  replace: "    securityContext: {},\n    ...spec,\n  }\n  filled.dnsPolicy = 'ClusterFirst'"
- step: "2.4"
  name: termination-message-overwritten
  mistake: Replaces the user's terminationMessagePolicy by the default.
  file: kinds/pod-defaults.ts
  find: "    terminationMessagePolicy: 'File',\n    ...container,"
  replace: "    ...container,\n    terminationMessagePolicy: 'File',"
- step: "2.4"
  name: resource-claims-dropped
  mistake: Keeps only the limits and requests of the resources.
  file: kinds/pod-defaults.ts
  find: "const resources = { ...container.resources }"
  replace: "const resources: NonNullable<Container['resources']> = {}"
- step: "2.4"
  name: requests-added-to-limits
  mistake: Adds empty requests to a container that has only limits.
  file: kinds/pod-defaults.ts
  find: "if (requests) resources.requests = canonicalAmounts(requests)"
  replace: "if (requests || limits) resources.requests = canonicalAmounts(requests ?? {})"
- step: "2.4"
  name: field-ref-for-every-source
  mistake: Adds a fieldRef to a variable whose value comes from a Secret.
  file: kinds/pod-defaults.ts
  find: "if (!fieldRef) return variable"
  replace: "if (!variable.valueFrom) return variable"
- step: "2.4"
  name: probe-timeout-overwritten
  mistake: Replaces the user's timeoutSeconds by the default.
  file: kinds/pod-defaults.ts
  find: "    timeoutSeconds: 1,\n    periodSeconds: 10,\n    successThreshold: 1,\n    failureThreshold: 3,\n    ...probe,"
  replace: "    periodSeconds: 10,\n    successThreshold: 1,\n    failureThreshold: 3,\n    ...probe,\n    timeoutSeconds: 1,"
- step: "2.4"
  name: old-account-name-wins
  mistake: Prefers serviceAccount to serviceAccountName.
  file: kinds/pod-defaults.ts
  find: "spec.serviceAccountName || spec.serviceAccount"
  replace: "spec.serviceAccount || spec.serviceAccountName"
- step: "2.4"
  name: progress-deadline-overwritten
  mistake: Replaces the user's progressDeadlineSeconds by the default.
  file: kinds/deployment.ts
  find: "    progressDeadlineSeconds: 600,\n    ...spec,"
  replace: "    ...spec,\n    progressDeadlineSeconds: 600,"
- step: "2.4"
  name: service-port-loses-fields
  mistake: Builds each port anew, without its name and its node port.
  file: kinds/service-defaults.ts
  find: "({ protocol: 'TCP', targetPort: port.port, ...port })"
  replace: "({ protocol: port.protocol ?? 'TCP', targetPort: port.targetPort ?? port.port, port: port.port })"
- step: "2.4"
  name: digest-wins-over-latest
  mistake: Lets a digest decide, although the name also has the tag latest.
  file: kinds/pod-defaults.ts
  find: "return tag === 'latest' ?"
  replace: "return tag === 'latest' && !digest ?"
- step: "2.4"
  name: templates-get-host-ports
  mistake: Gives a template hostPorts, which it keeps after hostNetwork is turned off.
  file: kinds/pod-defaults.ts
  find: "filled.containers = spec.containers.map(containerWithDefaults)"
  replace: "filled.containers = spec.containers.map(containerWithDefaults).map((one) => (spec.hostNetwork ? withHostPorts(one) : one))"
- step: "2.5"
  name: quantities-without-units
  mistake: Compares quantities with parseFloat, so 500m is more than 1.
  file: validation/pod.ts
  find: "compareQuantities(parseQuantity(request), parseQuantity(limit)) > 0"
  replace: "Number.parseFloat(request) > Number.parseFloat(limit)"
- step: "2.5"
  name: limit-of-zero-is-none
  mistake: Takes a limit of 0 for no limit.
  file: validation/pod.ts
  find: "limit === undefined || !isQuantity(limit)"
  replace: "!Number.parseFloat(limit ?? '') || !isQuantity(limit)"
- step: "2.10"
  name: status-without-metadata-erases-it
  mistake: Loses the metadata if the update has none.
  file: subresources/status.ts
  find: "metadata: draft.metadata ?? old.metadata, status: draft.status"
  replace: "metadata: draft.metadata, status: draft.status"
- step: "2.13"
  name: token-drops-container-fields
  mistake: Keeps only the name and the image of a container that gets the token.
  file: admission/service-account.ts
  find: "{ ...container, volumeMounts: ["
  replace: "{ name: container.name, ...(container.image && { image: container.image }), volumeMounts: ["
- step: "2.9"
  name: grace-of-zero-in-spec-is-default
  mistake: "Takes terminationGracePeriodSeconds: 0 for a missing period."
  file: deletion.ts
  find: "options.gracePeriodSeconds ?? spec?.terminationGracePeriodSeconds ?? 30"
  replace: "options.gracePeriodSeconds ?? (spec?.terminationGracePeriodSeconds || 30)"
- step: "2.10"
  name: binding-adds-empty-annotations
  mistake: Gives a pod without annotations an empty map of them.
  file: subresources/binding.ts
  find: "Object.keys(annotations).length > 0 ? { ...metadata, annotations } : metadata"
  replace: "{ ...metadata, annotations }"
- step: "2.19"
  name: get-takes-a-prefix
  mistake: Takes the first key that begins with the name, so web-2 is returned for web.
  file: small-api-server.ts
  find: items.find(({ key }) => key === keyOf(ref))
  replace: items[0]
- step: "2.19"
  name: creates-over-another
  demo: true
  mistake: Overwrites the object that has the name already.
  file: small-api-server.ts
  find: if (!outcome.succeeded) throw alreadyExists(ref)
  replace: if (!outcome.succeeded) return update(ref, sent)
- step: "2.19"
  name: ignores-the-resource-version
  hint: stage 3
  mistake: Accepts an update that is based on an old version, and so undoes another client's write.
  file: small-api-server.ts
  find: seen.resourceVersion && seen.resourceVersion !== resourceVersion
  replace: seen.resourceVersion === 'never'
- step: "2.19"
  name: ignores-the-uid
  mistake: Deletes or binds a new object for a client that means an earlier one of the same name.
  file: small-api-server.ts
  find: seen.uid && seen.uid !== uid
  replace: seen.uid === 'never'
- step: "2.19"
  name: conflict-instead-of-retry
  hint: stage 6
  mistake: Answers with a conflict whenever another writer was faster, also to a patch that names no version.
  file: small-api-server.ts
  find: if (outcome.succeeded) return decode(json ?? encode(old), outcome.revision)
  replace: if (outcome.succeeded) return decode(json ?? encode(old), outcome.revision); throw conflict(ref, 'too late')
- step: "2.19"
  name: retries-without-deciding-again
  hint: stage 6
  mistake: After a lost race, writes the same object again with the new revision, and so erases the winner's write.
  file: small-api-server.ts
  find: if (outcome.succeeded) return decode(json ?? encode(old), outcome.revision)
  replace: "return outcome.succeeded ? decode(json ?? encode(old), outcome.revision) : change(ref, () => next)"
- step: "2.19"
  name: retries-after-a-lost-answer
  mistake: Takes an error of the store for a lost race, and applies a patch a second time.
  file: small-api-server.ts
  find: store.compareAndPut(keyOf(ref), revision, json)
  replace: "store.compareAndPut(keyOf(ref), revision, json).catch(() => ({ succeeded: false as const }))"
- step: "2.19"
  name: writes-what-has-not-changed
  mistake: Makes a new version for a write that changes nothing, so a controller can wake itself forever.
  file: small-api-server.ts
  find: if (isSameJson(next, old)) return old
  replace: ""
- step: "2.19"
  name: update-replaces-the-status
  mistake: Lets a manifest erase the status that a component has written.
  file: small-api-server.ts
  find: "status: old.status }"
  replace: "status: sent.status }"
- step: "2.19"
  name: status-replaces-the-spec
  mistake: Stores the whole object that comes with a status, so a component's old copy undoes a user's change.
  file: small-api-server.ts
  find: "{ ...old, status: sent.status }"
  replace: "{ ...old, ...sent, metadata: old.metadata }"
- step: "2.19"
  name: keeps-a-status-that-was-not-sent
  mistake: Keeps the old status if an update of the status has none.
  file: small-api-server.ts
  find: "{ ...old, status: sent.status }"
  replace: "{ ...old, status: sent.status ?? old.status }"
- step: "2.19"
  name: binds-again
  mistake: Moves a pod to another node while the first kubelet runs it.
  file: small-api-server.ts
  find: if (spec?.nodeName) {
  replace: if (spec?.nodeName === 'nowhere') {
- step: "2.19"
  name: removes-a-running-pod
  mistake: Removes a pod at once, although its containers still run.
  file: small-api-server.ts
  find: "|| !spec?.nodeName ||"
  replace: "|| spec ||"
- step: "2.19"
  name: looks-for-a-free-address
  hint: stage 6
  mistake: Checks that no stored Service has the address, which two servers can both find true.
  file: small-api-server.ts
  find: await store.compareAndPut(`/cluster-ips/${ip}`, 0, 'claimed')
  replace: "{ succeeded: (await store.list('/registry/services/')).items.every(({ value }) => !value.includes(JSON.stringify(ip))) }"
- step: "2.19"
  name: update-loses-the-address
  mistake: Lets a manifest without a cluster IP erase the address of a Service.
  file: small-api-server.ts
  find: next.spec = { ...(sent as Service).spec, clusterIP }
  replace: next.spec = sent.spec
- step: "2.19"
  name: frees-the-address-after-a-lost-answer
  mistake: Gives the address back when the store has not answered, although the Service may exist.
  file: small-api-server.ts
  find: store.compareAndPut(keyOf(ref), 0, encode(object))
  replace: >-
    store.compareAndPut(keyOf(ref), 0, encode(object)).catch(async (error) => {
    const [claim] = (await store.list(`/cluster-ips/${(object as Service).spec?.clusterIP}`)).items;
    if (claim) await store.compareAndPut(claim.key, claim.modRevision, undefined);
    throw error })
- step: "2.19"
  name: list-has-the-version-of-its-newest-object
  mistake: Gives a list the version of its newest object, so its watch begins with changes that the list has already.
  file: small-api-server.ts
  find: "resourceVersion: String(revision), items"
  replace: "resourceVersion: String(Math.max(0, ...items.map(({ modRevision }) => modRevision)) || revision), items"
- step: "2.19"
  name: watch-looks-only-at-the-new-value
  hint: stage 5
  mistake: Sends MODIFIED for an object that has just begun to match, which the client has never seen.
  file: small-api-server.ts
  find: "type: wasSelected ? 'MODIFIED'"
  replace: "type: before ? 'MODIFIED'"
- step: "2.19"
  name: watch-misses-what-leaves
  mistake: Says nothing when an object stops matching, so the client keeps it forever.
  file: small-api-server.ts
  find: else if (wasSelected)
  replace: else if (wasSelected && !after)
- step: "2.19"
  name: update-takes-only-the-spec
  mistake: An update changes only metadata and spec, so the endpoints of a slice never change.
  file: small-api-server.ts
  find: "return { ...sent, metadata }"
  replace: "return { ...old, spec: sent.spec, metadata }"
- step: "2.19"
  name: status-without-preconditions
  mistake: Checks no precondition for a status, so a kubelet reports on a new pod with an old name.
  file: small-api-server.ts
  find: "checkPreconditions(ref, old, sent.metadata)"
  replace: "if (!ref.isStatus) checkPreconditions(ref, old, sent.metadata)"
- step: "2.19"
  name: gives-up-after-ten-tries
  mistake: Answers a patch with a conflict after ten lost races.
  file: small-api-server.ts
  find: "    for (;;) {\n      const old"
  replace: "    for (let tries = 0; ; tries++) {\n      if (tries === 10) throw conflict(ref, 'too busy')\n      const old"
- step: "2.19"
  name: failed-read-is-not-found
  mistake: Answers with NotFound when the store has failed.
  file: small-api-server.ts
  find: "await store.list(keyOf(ref))"
  replace: "await store.list(keyOf(ref)).catch(() => ({ items: [] }))"
- step: "2.2"
  name: leases-cannot-be-updated
  mistake: Refuses every update of a kind that needs a resourceVersion, also one that has it.
  file: metadata.ts
  find: "!sentVersion && kind.allowUnconditionalUpdate"
  replace: "kind.allowUnconditionalUpdate"
- step: "2.2"
  name: status-never-counts
  mistake: Ignores a change of the status also in a custom kind without /status.
  file: metadata.ts
  find: "statusCounts || countsAsChange(draft, old)"
  replace: "countsAsChange(draft, old)"
- step: "2.5"
  name: compares-what-is-no-quantity
  mistake: Parses a request that is no quantity, so the validation throws.
  file: validation/pod.ts
  find: " || !isQuantity(request)) continue"
  replace: ") continue"
- step: "2.5"
  name: refuses-every-restart-policy
  mistake: Refuses the restartPolicy of a template, also if it is the expected one.
  file: validation/template.ts
  find: " && template.spec.restartPolicy !== restartPolicy"
  replace: ""
- step: "2.9"
  name: every-kind-has-grace
  mistake: Gives a grace period to every object with a nodeName, not only to pods.
  file: deletion.ts
  find: "  if (!traits.gracefulDeletion) return 0\n"
  replace: ""
- step: "2.9"
  name: marks-again
  mistake: Writes a marked object again for a DELETE that changes nothing.
  file: deletion.ts
  find: "if (onRecord && grace === graceBefore && finalizersStay) return { action: 'wait' }"
  replace: ""
- step: "2.9"
  name: removes-at-the-deadline
  demo: true
  mistake: Lets the clock end a grace period, although the containers may still be running.
  file: deletion.ts
  find: |-
    if (onRecord && graceBefore > 0 && grace === graceBefore) return { action: 'wait' }
  replace: |-
    const deadline = metadata.deletionTimestamp
      if (deadline !== undefined) {
        const isOver = Date.parse(deadline) <= nowMs
        return { action: isOver ? 'remove' : 'wait' }
      }
- step: "2.10"
  name: annotations-replace-the-metadata
  mistake: A binding with annotations erases all other metadata of the pod.
  file: subresources/binding.ts
  find: "{ ...metadata, annotations } : metadata"
  replace: "{ annotations } : metadata"
- step: "2.11"
  name: creates-leases-anywhere
  mistake: Lets a kubelet create Leases in every namespace.
  file: auth/node-authorizer.ts
  find: "namespace === 'kube-node-lease' && (verb === 'create' || name === nodeName)"
  replace: "verb === 'create' || (namespace === 'kube-node-lease' && name === nodeName)"
- step: "2.11"
  name: any-binding-is-enough
  mistake: Allows everything to a user who has a binding, whatever its rules say.
  file: auth/rbac.ts
  find: "rules.some((rule) => ruleAllows(rule, info))"
  replace: "rules.length > 0"
- step: "2.12"
  name: default-cannot-be-updated
  mistake: Refuses every write of the namespace default, not only its deletion.
  file: admission/namespace-lifecycle.ts
  find: "operation === 'DELETE' && row"
  replace: "row"
- step: "2.15"
  name: head-of-the-queue-only
  mistake: Looks only at the first queued item, although it may be a new one.
  file: managed-fields/merge.ts
  find: "waiting.find((next) => liveItems.has(next.element))?.element"
  replace: "waiting[0]?.element"
- step: "2.18"
  name: no-labels-is-no-namespace
  mistake: Takes a namespace without labels for no namespace, so every namespaceSelector matches it.
  file: admission/webhooks.ts
  find: "write.namespaceLabels === undefined ||"
  replace: "Object.keys(write.namespaceLabels ?? {}).length === 0 ||"
- step: "2.19"
  name: service-loses-its-spec
  mistake: Keeps only the address of a new Service, and loses its ports and its selector.
  file: small-api-server.ts
  find: "{ ...spec, clusterIP: spec?.clusterIP ??"
  replace: "{ clusterIP: spec?.clusterIP ??"
- step: "2.19"
  name: create-loses-the-kind
  mistake: Stores a new object without its kind and apiVersion, so kubectl cannot read it.
  caughtBy: all that the client has sent
  file: small-api-server.ts
  find: "= { ...sent, metadata: { ...sent.metadata, ...identity } }"
  replace: "= { ...sent, kind: undefined, apiVersion: undefined, metadata: { ...sent.metadata, ...identity } }"
- step: "2.19"
  name: create-loses-the-owner
  mistake: Keeps only some metadata of a new object, so a pod loses its owner.
  caughtBy: all that the client has sent
  file: small-api-server.ts
  find: "{ ...sent.metadata, ...identity }"
  replace: "{ ...sent.metadata, ...identity, ownerReferences: undefined }"
- step: "2.19"
  name: time-of-its-start
  mistake: Asks for the time only once, so all objects are as old as the server.
  caughtBy: a time and a suffix of its own
  file: small-api-server.ts
  find: "creationTimestamp: timestamp() }"
  replace: "creationTimestamp: startedAt }"
  prepare:
    - find: "  async function create("
      replace: "  const startedAt = timestamp()\n  async function create("
- step: "2.19"
  name: one-suffix-for-all
  mistake: Draws one suffix at its start, so the second generated name is taken.
  caughtBy: a time and a suffix of its own
  file: small-api-server.ts
  find: generateName + randomSuffix()
  replace: generateName + suffix
  prepare:
    - find: "  async function create("
      replace: "  const suffix = randomSuffix()\n  async function create("
- step: "2.19"
  name: keeps-the-uid-of-a-copy
  mistake: Keeps the uid that a client has sent with a new object.
  caughtBy: deletes the object that the client means
  file: small-api-server.ts
  find: "uid: newUid()"
  replace: "uid: sent.metadata?.uid ?? newUid()"
- step: "2.19"
  name: new-pod-keeps-its-status
  mistake: Lets a new pod claim that it runs.
  caughtBy: begins a pod as Pending
  file: small-api-server.ts
  find: "object.status = { phase: 'Pending' }"
  replace: "object.status = { phase: 'Pending', ...Object(object.status) }"
- step: "2.19"
  name: headless-gets-an-address
  mistake: Gives an address to a Service whose clusterIP is None.
  caughtBy: an address of its own
  file: small-api-server.ts
  find: spec?.clusterIP ?? (await claimClusterIp())
  replace: await claimClusterIp()
- step: "2.19"
  name: addresses-for-each-namespace
  mistake: Keeps addresses unique only within a namespace.
  caughtBy: keeps an address taken
  file: small-api-server.ts
  find: "`/cluster-ips/${ip}`"
  replace: "`/cluster-ips${prefix}${ip}`"
  prepare:
    - find: "claimClusterIp(): Promise"
      replace: "claimClusterIp(prefix: string): Promise"
    - find: await claimClusterIp()
      replace: await claimClusterIp(ref.prefix)
- step: "2.19"
  name: frees-the-address-before-deleting
  mistake: Gives the address of a Service back before it knows that the deletion succeeds.
  caughtBy: keeps an address taken
  file: small-api-server.ts
  find: "options: DeleteOptions): Promise<Item> {"
  replace: "options: DeleteOptions): Promise<Item> {\n    const ip = ((await get(ref)) as Service).spec?.clusterIP\n    const [claim] = ip ? (await store.list(`/cluster-ips/${ip}`)).items : []\n    if (claim) await store.compareAndPut(claim.key, claim.modRevision, undefined)"
- step: "2.19"
  name: list-ignores-selectors
  mistake: Lists objects that do not match the selectors.
  caughtBy: lists what matches
  file: small-api-server.ts
  find: "items: selected"
  replace: "items: objects"
- step: "2.19"
  name: list-has-only-metadata
  mistake: Lists objects without their spec and status.
  caughtBy: lists what matches
  file: small-api-server.ts
  find: "items: selected"
  replace: "items: selected.map(({ metadata }) => ({ metadata }))"
- step: "2.19"
  name: failed-list-is-empty
  mistake: Answers with an empty list when the store has failed.
  caughtBy: a failed read
  file: small-api-server.ts
  find: await store.list(prefix)
  replace: "await store.list(prefix).catch(() => ({ revision: 1, items: [] }))"
- step: "2.19"
  name: update-loses-the-owner
  mistake: Takes only labels and annotations from the metadata of an update.
  caughtBy: change the owner
  file: small-api-server.ts
  find: "    uid: old.metadata.uid,"
  replace: "    ownerReferences: old.metadata.ownerReferences,\n    uid: old.metadata.uid,"
- step: "2.19"
  name: update-erases-the-mark
  mistake: Lets an update take back the deletion of a pod.
  caughtBy: keeps a deleted pod
  file: small-api-server.ts
  find: "deletionTimestamp: old.metadata.deletionTimestamp"
  replace: "deletionTimestamp: sent.metadata?.deletionTimestamp && old.metadata.deletionTimestamp"
- step: "2.19"
  name: update-sets-the-creation-time
  mistake: Lets an update change the creationTimestamp.
  caughtBy: what only the server sets
  file: small-api-server.ts
  find: "creationTimestamp: old.metadata.creationTimestamp"
  replace: "creationTimestamp: sent.metadata?.creationTimestamp ?? old.metadata.creationTimestamp"
- step: "2.19"
  name: update-changes-a-pod
  mistake: Refuses another spec for a pod only in a patch, and not in an update.
  caughtBy: in an update, too
  file: small-api-server.ts
  find: return patch(ref, () => sent)
  replace: "return ref.kind === 'Pod' && !ref.isStatus ? change(ref, (old) => ({ ...withServerFields(old, sent), status: old.status })) : patch(ref, () => sent)"
- step: "2.19"
  name: same-spec-skips-the-preconditions
  mistake: Accepts an update with an old version if its content is the present one.
  caughtBy: an update that changes nothing
  file: small-api-server.ts
  find: const sent = applyPatch(old)
  replace: "const sent = applyPatch(old)\n      if (!ref.isStatus && isSameJson({ ...withServerFields(old, sent), status: old.status }, old)) return old"
- step: "2.19"
  name: writes-and-hides-it
  mistake: Writes an unchanged object, and answers with its old version.
  caughtBy: writes nothing if nothing changes
  file: small-api-server.ts
  find: if (isSameJson(next, old)) return old
  replace: if (isSameJson(next, old)) return store.compareAndPut(keyOf(ref), Number(old.metadata.resourceVersion), encode(old)).then(() => old)
- step: "2.19"
  name: same-manifest-rewrites-a-service
  mistake: Compares a Service before it has put the address back, so each manifest counts as a change.
  caughtBy: the same manifest of a Service
  file: small-api-server.ts
  find: if (isSameJson(next, old)) return old
  replace: if (isSameJson(next, old) && ref.kind !== 'Service') return old
- step: "2.19"
  name: ignores-the-grace-period-of-the-request
  mistake: Always takes the grace period from the pod's spec.
  caughtBy: keeps a deleted pod
  file: small-api-server.ts
  find: options.gracePeriodSeconds ?? spec?.terminationGracePeriodSeconds
  replace: "options.gracePeriodSeconds === 0 ? 0 : spec?.terminationGracePeriodSeconds"
- step: "2.19"
  name: marks-again
  mistake: Gives a pod a new deletionTimestamp with each deletion.
  caughtBy: keeps a deleted pod
  file: small-api-server.ts
  find: if (old.metadata.deletionTimestamp) return old
  replace: ""
- step: "2.19"
  name: mark-loses-the-status
  mistake: Drops the status of a pod when it marks the pod for deletion.
  caughtBy: that it binds or marks
  file: small-api-server.ts
  find: return { ...old, metadata }
  replace: "return { ...old, metadata, status: undefined }"
- step: "2.19"
  name: binding-loses-the-status
  mistake: Drops the status of a pod when it binds the pod.
  caughtBy: that it binds or marks
  file: small-api-server.ts
  find: "nodeName: binding.target.name } }"
  replace: "nodeName: binding.target.name }, status: undefined }"
- step: "2.19"
  name: binding-without-preconditions
  mistake: Binds a new pod for a scheduler that means an earlier one.
  caughtBy: binds a pod once
  file: small-api-server.ts
  find: checkPreconditions(ref, old, binding.metadata)
  replace: ""
- step: "2.19"
  name: deleted-has-its-old-version
  mistake: Sends DELETED with the last version of the object, so a client that resumes gets the event again.
  caughtBy: sends an event for each change
  file: small-api-server.ts
  find: "type: 'DELETED', object: before"
  replace: "type: 'DELETED', object: decode(previous!, revision - 1)"
- step: "2.19"
  name: added-has-only-metadata
  mistake: Sends a new object without its spec and status.
  caughtBy: sends an event for each change
  file: small-api-server.ts
  find: "'ADDED', object: after"
  replace: "'ADDED', object: wasSelected ? after : { metadata: after.metadata }"
- step: "2.19"
  name: watch-never-stops
  mistake: Keeps watching the store for a client that has stopped.
  caughtBy: sends an event for each change
  file: small-api-server.ts
  find: return { create, get, list, watch,
  replace: "return { create, get, list, watch: (...args) => (watch(...args), () => {}),"
- step: "2.19"
  name: compares-versions-as-strings
  mistake: "Compares versions as strings, so \"1000\" comes before \"999\"."
  caughtBy: one more digit
  file: small-api-server.ts
  find: const before = previous
  replace: "if (String(revision) <= version) return\n      const before = previous"
- step: "2.19"
  name: throws-in-a-watch
  mistake: Throws in the callback of the store's watch, which ends the process in a cluster.
  caughtBy: sends what enters and leaves
  file: small-api-server.ts
  find: before !== undefined && matches(before)
  replace: "after && matches(after) ? before !== undefined && matches(before) : matches(before!)"
- step: "2.19"
  name: reads-from-a-cache
  mistake: Finds objects in a cache that a watch fills, so a new object of another server is not found.
  caughtBy: changes reach it late
  file: small-api-server.ts
  find: const { items } = await store.list(keyOf(ref))
  replace: "const listed = await store.list(keyOf(ref))\n    const items = listed.items.filter(({ key }) => seen.has(key))"
  prepare:
    - find: "  async function create("
      replace: "  const seen = new Set<string>()\n  store.watch('/registry/', 0, ({ key }) => seen.add(key))\n  async function create("
- step: "2.19"
  name: failed-write-counts-as-done
  mistake: Answers with success when the store has failed.
  caughtBy: never reaches the store
  file: small-api-server.ts
  find: store.compareAndPut(keyOf(ref), revision, json)
  replace: "store.compareAndPut(keyOf(ref), revision, json).catch(() => ({ succeeded: true, revision }))"
- step: "2.19"
  name: failed-create-is-already-exists
  mistake: Answers with AlreadyExists when the store has failed.
  caughtBy: whose outcome is unknown
  file: small-api-server.ts
  find: const outcome = await store.compareAndPut(keyOf(ref), 0, encode(object))
  replace: "const outcome = await store.compareAndPut(keyOf(ref), 0, encode(object)).catch(() => ({ succeeded: false as const }))"
- step: "2.19"
  name: ignores-the-prefix-of-nodes
  mistake: Stores Nodes under a prefix that is made of their plural.
  caughtBy: stores each kind
  file: small-api-server.ts
  find: "return prefix + name"
  replace: "return prefix.replace('/minions/', '/nodes/') + name"
- step: "2.19"
  name: own-key-in-registry
  mistake: Keeps its claims of addresses among the objects, under /registry/.
  caughtBy: stores each kind
  file: small-api-server.ts
  find: "`/cluster-ips/${ip}`"
  replace: "`/registry/cluster-ips/${ip}`"
- step: "2.19"
  name: create-drops-status
  mistake: Drops the status of each new object, also that with which a kubelet registers its Node.
  caughtBy: stores each kind
  file: small-api-server.ts
  find: "if (ref.kind === 'Pod') object.status = { phase: 'Pending' }"
  replace: "object.status = ref.kind === 'Pod' ? { phase: 'Pending' } : undefined"
- step: "2.19"
  name: pending-merges
  mistake: Sets a new pod's phase, and keeps the rest of the status that was sent.
  caughtBy: begins a pod as Pending
  file: small-api-server.ts
  find: "object.status = { phase: 'Pending' }"
  replace: "object.status = { ...sent.status, phase: 'Pending' }"
- step: "2.19"
  name: create-only-spec
  mistake: Stores only the metadata, spec and status of a new object.
  caughtBy: stores each kind
  file: small-api-server.ts
  find: "{ ...sent, metadata: { ...sent.metadata, ...identity } }"
  replace: "{ kind: sent.kind, apiVersion: sent.apiVersion, spec: sent.spec, status: sent.status, metadata: { ...sent.metadata, ...identity } }"
- step: "2.19"
  name: node-gets-a-namespace
  mistake: Puts a Node into the default namespace.
  caughtBy: stores each kind
  file: small-api-server.ts
  find: "{ ...sent.metadata, ...identity }"
  replace: "{ namespace: 'default', ...sent.metadata, ...identity }"
- step: "2.19"
  name: delete-needs-spec
  mistake: Cannot delete an object that has no spec.
  caughtBy: lists and deletes each kind
  file: small-api-server.ts
  find: "const seconds = options.gracePeriodSeconds ?? spec?.termin"
  replace: "const seconds = options.gracePeriodSeconds ?? spec.termin"
- step: "2.19"
  name: delete-marked-at-once
  mistake: Removes a marked pod at a second deletion with a grace period.
  caughtBy: keeps the first mark
  file: small-api-server.ts
  find: "if (old.metadata.deletionTimestamp) return old"
  replace: "if (old.metadata.deletionTimestamp) return options.gracePeriodSeconds ? undefined : old"
- step: "2.19"
  name: second-delete-new-period
  mistake: Marks a pod again if the second deletion names a grace period.
  caughtBy: keeps the first mark
  file: small-api-server.ts
  find: "if (old.metadata.deletionTimestamp) return old"
  replace: "if (old.metadata.deletionTimestamp && !options.gracePeriodSeconds) return old"
- step: "2.19"
  name: only-shortens-the-grace-period
  mistake: Lets a request only shorten the pod's grace period.
  caughtBy: keeps the first mark
  file: small-api-server.ts
  find: "options.gracePeriodSeconds ?? spec?.terminationGracePeriodSeconds"
  replace: "Math.min(options.gracePeriodSeconds ?? Infinity, spec?.terminationGracePeriodSeconds)"
- step: "2.19"
  name: mark-drops-labels
  mistake: Loses a pod's labels and owner when it marks the pod.
  caughtBy: keeps the metadata of a pod
  file: small-api-server.ts
  find: "        ...old.metadata,\n"
  replace: "        ...old.metadata, labels: undefined, ownerReferences: undefined,\n"
- step: "2.19"
  name: status-drops-mark
  mistake: Takes the deletionTimestamp from a write of the status.
  caughtBy: keeps the first mark
  file: small-api-server.ts
  find: "return { ...old, status: sent.status }"
  replace: "return { ...old, metadata: { ...old.metadata, deletionTimestamp: sent.metadata.deletionTimestamp }, status: sent.status }"
- step: "2.19"
  name: marked-pod-keeps-its-status
  mistake: Ignores a new status of a marked pod.
  caughtBy: keeps the first mark
  file: small-api-server.ts
  find: "      const sent = applyPatch(old)\n"
  replace: "      const sent = applyPatch(old)\nif (old.metadata.deletionTimestamp && ref.isStatus) return old\n"
- step: "2.19"
  name: list-hides-marked
  mistake: Leaves marked pods out of a list.
  caughtBy: keeps the first mark
  file: small-api-server.ts
  find: "objects.filter((object) => matches(object))"
  replace: "objects.filter((object) => matches(object) && !object.metadata.deletionTimestamp)"
- step: "2.19"
  name: mark-is-deleted-event
  mistake: Sends DELETED for a pod that is only marked.
  caughtBy: through their lives
  file: small-api-server.ts
  find: "wasSelected ? 'MODIFIED' : 'ADDED'"
  replace: "after.metadata.deletionTimestamp ? 'DELETED' : wasSelected ? 'MODIFIED' : 'ADDED'"
- step: "2.19"
  name: watch-skips-status
  mistake: Sends no event for a new status.
  caughtBy: through their lives
  file: small-api-server.ts
  find: "      const wasSelected ="
  replace: "      if (before && after && !isSameJson(before.status, after.status)) return\n      const wasSelected ="
- step: "2.19"
  name: deleted-has-only-a-name
  mistake: Sends only the name and the version of a deleted object.
  caughtBy: through their lives
  file: small-api-server.ts
  find: "object: before })"
  replace: "object: { metadata: { name: before.metadata.name, resourceVersion: before.metadata.resourceVersion } } })"
- step: "2.19"
  name: watch-by-name
  mistake: Tells the objects of a watch apart by their names alone.
  caughtBy: through their lives
  file: small-api-server.ts
  find: "      const wasSelected = before !== undefined && matches(before)"
  replace: "      if (before && !known.has(before.metadata.name) && gone.has(before.metadata.name)) return\n if (after) known.add(after.metadata.name); else { known.delete(before.metadata.name); gone.add(before.metadata.name) }\n      const wasSelected = before !== undefined && matches(before)"
  prepare:
    - find: "const { prefix, matches } = selection"
      replace: "const { prefix, matches } = selection; const known = new Set(), gone = new Set()"
- step: "2.19"
  name: watch-direct-children
  mistake: Sends nothing in a watch of all namespaces.
  caughtBy: through their lives
  file: small-api-server.ts
  find: "({ revision, previous, value }) => {"
  replace: "({ key, revision, previous, value }) => { if (key.slice(prefix.length).includes('/')) return"
- step: "2.19"
  name: patch-needs-version
  mistake: Refuses a patch whose result has no version. In a cluster, an update can be such a patch.
  caughtBy: keeps spec and status apart
  file: small-api-server.ts
  find: "return { create, get, list, watch, update, patch, delete: remove, bind }"
  replace: "return { create, get, list, watch, update, delete: remove, bind, patch: (ref, f) => patch(ref, (old) => { const s = f(old); if (s.metadata.resourceVersion !== old.metadata.resourceVersion) throw conflict(ref, 'old'); return s }) }"
- step: "2.19"
  name: patch-merges
  mistake: Merges a patch's result into the old object, so a removed field comes back.
  caughtBy: removes a field with a patch
  file: small-api-server.ts
  find: "return { create, get, list, watch, update, patch, delete: remove, bind }"
  replace: "return { create, get, list, watch, update, delete: remove, bind, patch: (ref, f) => patch(ref, (old) => { const s = f(old); return { ...old, ...s, metadata: { ...old.metadata, ...s.metadata } } }) }"
- step: "2.19"
  name: patch-ignores-uid
  mistake: Checks the uid in an update, but not in a patch.
  caughtBy: based on an old version
  file: small-api-server.ts
  find: "return { create, get, list, watch, update, patch, delete: remove, bind }"
  replace: "return { create, get, list, watch, update, delete: remove, bind, patch: (ref, f) => patch(ref, (old) => { const s = f(old); return { ...s, metadata: { ...s.metadata, uid: undefined } } }) }"
- step: "2.19"
  name: patch-swallows-refusal
  mistake: Answers with success when applyPatch throws.
  caughtBy: removes a field with a patch
  file: small-api-server.ts
  find: "return { create, get, list, watch, update, patch, delete: remove, bind }"
  replace: "return { create, get, list, watch, update, delete: remove, bind, patch: (ref, f) => patch(ref, (old) => { try { return f(old) } catch { return old } }) }"
- step: "2.19"
  name: bind-drops-owner
  mistake: Loses a pod's owner and annotations in a binding.
  caughtBy: keeps the metadata of a pod
  file: small-api-server.ts
  find: "return { ...old, spec: { ...spec, nodeName"
  replace: "return { ...old, metadata: { ...old.metadata, ownerReferences: undefined, annotations: undefined }, spec: { ...spec, nodeName"
- step: "2.19"
  name: update-makes-a-service-headless
  mistake: "Lets an update set the cluster IP to \"None\"."
  caughtBy: take the address of another
  file: small-api-server.ts
  find: "const clusterIP = (old as Service).spec?.clusterIP"
  replace: "const clusterIP = sent.spec.clusterIP === 'None' ? 'None' : (old as Service).spec?.clusterIP"
- step: "2.19"
  name: lost-write-is-conflict
  mistake: Answers with a conflict if it does not find a write whose outcome is unknown.
  caughtBy: never reaches the store
  file: small-api-server.ts
  find: "      const outcome = await store.compareAndPut(keyOf(ref), revision, json)\n"
  replace: "      const outcome = await store.compareAndPut(keyOf(ref), revision, json).catch(async (e) => { if ((await get(ref)).metadata.resourceVersion === old.metadata.resourceVersion) throw conflict(ref, 'not written'); throw e })\n"
- step: "2.19"
  name: frees-the-address-after-looking
  mistake: Frees an address if it does not find the Service after the store's error.
  caughtBy: stored after its timeout
  file: small-api-server.ts
  find: "await store.compareAndPut(keyOf(ref), 0, encode(object))"
  replace: "await store.compareAndPut(keyOf(ref), 0, encode(object)).catch(async (e) => { if (ref.kind === 'Service' && !(await store.list(keyOf(ref))).items.length) { const [c] = (await store.list(`/cluster-ips/${object.spec.clusterIP}`)).items; await store.compareAndPut(c.key, c.modRevision, undefined) } throw e })"
- step: "2.19"
  name: changes-collection
  mistake: Adds the name to the collection that it was handed, which is frozen.
  caughtBy: returns what was created
  file: small-api-server.ts
  find: "const ref = { ...collection, name }"
  replace: "const ref = Object.assign(collection, { name })"
- step: "2.19"
  name: changes-options
  mistake: Writes the grace period into the options of a deletion, which are frozen.
  caughtBy: deletes the object that the client means
  file: small-api-server.ts
  find: "const seconds = options.gracePeriodSeconds ?? spec"
  replace: "const seconds = options.gracePeriodSeconds ??= spec"
- step: "2.19"
  name: keeps-an-ended-pod
  mistake: Neither marks nor removes a pod that has succeeded.
  caughtBy: a pod that has ended
  file: small-api-server.ts
  find: "if (old.metadata.deletionTimestamp) return old"
  replace: "if (old.metadata.deletionTimestamp || (old as Pod).status?.phase === 'Succeeded') return old"
- step: "2.1"
  name: selector-names-the-namespace
  mistake: Takes the namespace from the field selector of a list of namespaces.
  file: request-info.ts
  find: "    apiVersion,\n    namespace,"
  replace: "    apiVersion,\n    namespace: resource === 'namespaces' ? name : namespace,"
- step: "2.1"
  name: selector-names-a-patch
  mistake: Takes the name from the query for a PUT or PATCH of a collection.
  file: request-info.ts
  find: "verb === 'list' || verb === 'watch'"
  replace: "verb !== 'create' && verb !== 'deletecollection'"
- step: "2.1"
  name: only-status-belongs-to-a-namespace
  mistake: Takes finalize for a resource in the namespace.
  file: request-info.ts
  find: "!NAMESPACE_SUBRESOURCES.includes(parts[2])"
  replace: parts[2] !== 'status'
- step: "2.1"
  name: object-cannot-be-named-status
  mistake: Takes a path that ends with status for the path of its namespace.
  file: request-info.ts
  find: includes(parts[2])
  replace: includes(parts.at(-1)!)
- step: "2.1"
  name: namespaces-anywhere-in-the-path
  mistake: Takes an object with the name namespaces for the beginning of a namespace.
  file: request-info.ts
  find: parts[0] === 'namespaces'
  replace: parts.includes('namespaces')
- step: "2.1"
  name: drops-the-prefix-everywhere
  mistake: Drops every part that is called api, also the name of an object.
  file: request-info.ts
  find: subresource = ''] = parts
  replace: subresource = ''] = parts.filter((part) => part !== 'api')
- step: "2.1"
  name: missing-namespace-is-default
  mistake: A path without a namespace gets the namespace default.
  file: request-info.ts
  find: let namespace = ''
  replace: let namespace = 'default'
- step: "2.1"
  name: core-group-has-a-name
  mistake: Calls the core group "core".
  file: request-info.ts
  find: "(parts.shift() ?? '') : ''"
  replace: "(parts.shift() ?? '') : 'core'"
- step: "2.1"
  name: only-a-watch-has-a-selected-name
  mistake: A list does not get the name that its query selects.
  file: request-info.ts
  find: verb === 'list' || verb === 'watch'
  replace: verb === 'watch'
- step: "2.1"
  name: selected-name-makes-a-get
  mistake: A list that selects one name becomes a get.
  file: request-info.ts
  find: resourceVerb(request, pathName)
  replace: resourceVerb(request, pathName || selectedName(request.query))
- step: "2.1"
  name: selected-namespace-is-a-name
  mistake: Takes a selector for metadata.namespace for one that selects a name.
  file: request-info.ts
  find: "? selectedName(request.query)"
  replace: "? (/^metadata\\.name\\w*=([^,]*)/.exec(request.query.fieldSelector?.[0] ?? '')?.[1] ?? '')"
- step: "2.1"
  name: post-to-a-subresource-is-an-update
  mistake: A POST to a subresource gets the verb update.
  file: request-info.ts
  find: resourceVerb(request, pathName)
  replace: "subresource && request.method === 'POST' ? 'update' : resourceVerb(request, pathName)"
- step: "2.1"
  name: collection-has-the-verbs-of-an-object
  mistake: A request for a collection gets the verb for one object.
  file: request-info.ts
  find: ": verbForCollection(method, query)"
  replace: ": verbForOneObject(method)"
- step: "2.3"
  name: ignores-a-change-of-status
  mistake: Takes a change of the status alone for no change.
  file: storage/object-store.ts
  find: "value === storedText(current)"
  replace: "storedText({ ...outcome.put, status: 0 }) === storedText({ ...current, status: 0 })"
- step: "2.3"
  name: misses-the-winner-of-a-creation
  mistake: Ignores the object that another server has created in the meantime.
  file: storage/object-store.ts
  find: "{ current: answer.current &&"
  replace: "{ current: current && answer.current &&"
- step: "2.3"
  name: deletes-the-callers-version
  mistake: Deletes the version from the object that it was given.
  file: storage/object-store.ts
  find: return JSON.stringify({ ...object, metadata })
  replace: |-
    delete object.metadata?.resourceVersion
      return JSON.stringify(object)
- step: "2.3"
  name: drops-empty-metadata-values
  mistake: Does not store fields of the metadata whose value is 0 or an empty string.
  file: storage/object-store.ts
  find: "{ ...object, metadata })"
  replace: "{ ...object, metadata: Object.fromEntries(Object.entries(metadata).filter(([, value]) => value)) })"
- step: "2.3"
  name: version-is-a-number
  mistake: The version of a decoded object is a number.
  file: storage/object-store.ts
  find: "= String(modRevision)"
  replace: "= modRevision as never"
- step: "2.3"
  name: equal-texts-share-an-object
  mistake: Parses each text only once, so a later version changes an object that a client has already.
  file: storage/object-store.ts
  prepare:
    - find: const MAX_ATTEMPTS
      replace: |-
        const parsed = new Map<string, Stored<ApiObject>>()
        const MAX_ATTEMPTS
  find: const object = JSON.parse(value) as Stored<ApiObject>
  replace: |-
    const object = parsed.get(value) ?? JSON.parse(value)
      parsed.set(value, object)
- step: "2.3"
  name: decoding-drops-null
  mistake: Fields whose value is null are lost when the text is parsed.
  file: storage/object-store.ts
  find: JSON.parse(value)
  replace: JSON.parse(value, (_, field) => field ?? undefined)
- step: "2.3"
  name: creation-trusts-the-objects-version
  mistake: A creation replaces an existing object if it names the version of that object.
  file: storage/object-store.ts
  find: "modRevision: 0 }"
  replace: "modRevision: Number(object.metadata?.resourceVersion ?? 0) }"
- step: "2.3"
  name: creation-drops-the-lease
  mistake: A new object is stored without its lease.
  file: storage/object-store.ts
  find: storedText(object), lease }
  replace: storedText(object) }
- step: "2.3"
  name: blind-removal
  mistake: Deletes the key without comparing its version.
  file: storage/object-store.ts
  find: "{ compare, success: { delete: { key } }, failure }"
  replace: "{ success: { delete: { key } }, failure } as TxnRequest"
- step: "2.3"
  name: failed-removal-reads-nothing
  mistake: A removal that fails does not read the newer object.
  file: storage/object-store.ts
  find: "{ delete: { key } }, failure }"
  replace: "{ delete: { key } } }"
- step: "2.3"
  name: compares-the-version-of-the-put
  mistake: Compares the version in the new object, instead of the one that was read.
  file: storage/object-store.ts
  find: Number(current?.metadata.resourceVersion ?? 0)
  replace: "Number((current && 'put' in outcome ? outcome.put : current)?.metadata?.resourceVersion ?? 0)"
- step: "2.3"
  name: put-without-a-version-creates
  mistake: Takes a put without a version for a creation, although an object was read.
  file: storage/object-store.ts
  find: const value = storedText(outcome.put)
  replace: |-
    const value = storedText(outcome.put)
      if (!outcome.put.metadata?.resourceVersion) compare.modRevision = 0
- step: "2.3"
  name: versions-have-32-bits
  mistake: Cuts the version to 32 bits, so no update succeeds in an old cluster.
  file: storage/object-store.ts
  find: Number(current?.metadata.resourceVersion ?? 0)
  replace: Number(current?.metadata.resourceVersion) | 0
- step: "2.3"
  name: a-lease-is-a-change
  mistake: Writes an unchanged object again if it has a lease.
  file: storage/object-store.ts
  find: if (current && value
  replace: if (current && !outcome.lease && value
- step: "2.3"
  name: another-version-is-a-change
  mistake: Writes an unchanged object again if it names another version.
  file: storage/object-store.ts
  find: value === storedText(current)
  replace: JSON.stringify(outcome.put) === JSON.stringify(current)
- step: "2.3"
  name: removed-object-keeps-its-version
  mistake: Returns a removed object with its old version.
  file: storage/object-store.ts
  find: atRevision(current ?? {}, answer.revision)
  replace: current!
- step: "2.3"
  name: winner-gets-the-stores-revision
  mistake: Gives the newer object the revision of the whole store.
  file: storage/object-store.ts
  find: answer.current.modRevision
  replace: answer.revision
- step: "2.3"
  name: done-merges-current
  mistake: Merges the new object into the old one, so the client still sees removed fields.
  file: storage/object-store.ts
  find: "storedObject(storedText(outcome.put), answer.revision)"
  replace: "atRevision({ ...current, ...outcome.put }, answer.revision)"
- step: "2.7"
  name: deletes-after-all-other-changes
  mistake: Applies deletions last, and loses an object that is deleted and created again.
  file: storage/watch-cache.ts
  find: "this.#revision = Math.max("
  replace: "for (const { type, key } of changes) if (type === 'DELETED') this.#objects.delete(key)\n    this.#revision = Math.max("
- step: "2.7"
  name: history-never-shrinks
  mistake: Drops one old change for each new one, so a lower capacity never shrinks the history.
  file: storage/watch-cache.ts
  find: "[this.#history.length - this.#capacity - 1]"
  replace: "[Math.min(changes.length, this.#history.length - this.#capacity) - 1]"
- step: "2.7"
  name: shares-the-callers-map
  mistake: Keeps the map of a list, which the caller goes on changing.
  file: storage/watch-cache.ts
  find: "new Map(objects)"
  replace: "objects as Map<string, Stored<ApiObject>>"
- step: "2.7"
  name: late-report-goes-back
  mistake: A late report takes the cache back to an older revision.
  file: storage/watch-cache.ts
  find: "Math.max(this.#revision, revision)"
  replace: "revision"
- step: "2.7"
  name: list-never-goes-back
  mistake: Keeps its own revision after a list from an etcd that was restored.
  file: storage/watch-cache.ts
  find: "this.#revision = revision"
  replace: "this.#revision = Math.max(this.#revision, revision)"
- step: "2.7"
  name: expires-without-need
  mistake: The oldest position from which a watcher could continue has expired, too.
  file: storage/watch-cache.ts
  find: "#historyStart = forgotten.revision"
  replace: "#historyStart = forgotten.revision + 1"
- step: "2.7"
  name: watcher-ahead-expires
  mistake: A watcher that is ahead of the cache must list again.
  file: storage/watch-cache.ts
  find: "revision < this.#historyStart)"
  replace: "revision < this.#historyStart || revision > this.#revision)"
- step: "2.7"
  name: new-match-is-modified
  mistake: Sends MODIFIED for an object that the client does not have yet.
  file: storage/watch-cache.ts
  find: "type: matched ? 'MODIFIED' : 'ADDED'"
  replace: "type"
- step: "2.7"
  name: shows-what-does-not-match
  mistake: Sends the new content of an object that no longer matches the selector.
  file: storage/watch-cache.ts
  find: "{ ...previous, metadata: { ...previous.metadata,"
  replace: "{ ...object, metadata: { ...object.metadata,"
- step: "2.7"
  name: list-start-never-falls
  mistake: Keeps a later history start after a list.
  file: storage/watch-cache.ts
  find: "this.#historyStart = revision"
  replace: "this.#historyStart = Math.max(this.#historyStart, revision)"
- step: "2.7"
  name: same-revision-list-ignored
  mistake: Ignores a list at the revision that the cache has.
  file: storage/watch-cache.ts
  find: "    this.#objects = new Map(objects)"
  replace: "    if (revision === this.#revision) return\n    this.#objects = new Map(objects)"
- step: "2.7"
  name: shares-empty-history
  mistake: Returns the history itself while it is empty.
  file: storage/watch-cache.ts
  find: "    return this.#history.slice("
  replace: "    if (this.#history.length === 0) return this.#history\n    return this.#history.slice("
- step: "2.9"
  name: negative-period-without-a-kubelet
  mistake: Gives a pod without a kubelet one second if the number is negative.
  file: deletion.ts
  find: "if (!spec?.nodeName || isFinished)"
  replace: "if (seconds >= 0 && (!spec?.nodeName || isFinished))"
- step: "2.9"
  name: counts-back-by-the-spec
  mistake: Finds the time of the first DELETE with the period of the spec, and not the stored one.
  file: deletion.ts
  find: "(graceBefore - grace) * 1000"
  replace: "((graceBefore && gracePeriodSeconds(object, {}, traits)) - grace) * 1000"
- step: "2.9"
  name: later-negative-period-is-zero
  mistake: A later DELETE with a negative number removes a running pod at once.
  file: deletion.ts
  find: "named < 0 ? 1 : named"
  replace: "named < 0 ? 0 : named"
- step: "2.9"
  name: spec-wins-over-request
  mistake: The pod's grace period has priority over that of the request.
  file: deletion.ts
  find: "options.gracePeriodSeconds ?? spec?.terminationGracePeriodSeconds"
  replace: "spec?.terminationGracePeriodSeconds ?? options.gracePeriodSeconds"
- step: "2.9"
  name: failed-pod-has-grace
  mistake: A pod that has failed waits for a report of its kubelet.
  file: deletion.ts
  find: " || status?.phase === 'Failed'"
  replace: ""
- step: "2.9"
  name: each-delete-raises-the-generation
  mistake: Raises the generation again when a deletion is shortened.
  file: deletion.ts
  find: "metadata.generation && !onRecord ?"
  replace: "metadata.generation ?"
- step: "2.9"
  name: shortened-into-the-past
  mistake: A shortened grace period can end before now.
  file: deletion.ts
  find: "isLate ? nowMs : onRecord"
  replace: "onRecord"
- step: "2.9"
  name: policy-changes-during-grace
  mistake: A DELETE that does not shorten the grace period still changes the finalizers.
  file: deletion.ts
  find: "  if (onRecord && graceBefore > 0 && grace === graceBefore) return { action: 'wait' }\n  if"
  replace: "  if"
- step: "2.9"
  name: removes-a-full-namespace
  mistake: The finalizers in the spec of a namespace do not hold it.
  file: deletion.ts
  find: " || (traits.otherFinalizers ?? []).length > 0"
  replace: ""
- step: "2.9"
  name: update-ends-the-grace-period
  mistake: An update removes a marked pod whose containers may still run.
  file: deletion.ts
  find: " && deletionGracePeriodSeconds === 0"
  replace: ""
- step: "2.9"
  name: later-delete-asks-the-pod
  mistake: Computes the period of a later DELETE like that of the first, and so removes a pod that has ended before its kubelet has cleaned up.
  file: deletion.ts
  find: "Math.min(named < 0 ? 1 : named, graceBefore)"
  replace: "Math.min(gracePeriodSeconds(object, { gracePeriodSeconds: named }, traits), graceBefore)"
- step: "2.19"
  name: no-change-from-memory
  caughtBy: one history explains all answers under random faults
  hint: stage 8
  mistake: A server decides from its own last write that nothing changes, although the other server has written since.
  file: small-api-server.ts
  find: "      const old = await get(ref)\n"
  replace: "      const written = change as unknown as Record<string, Item>\n      const last = written[keyOf(ref)]\n      try {\n        if (last && isSameJson(edit(last), last)) return last\n      } catch {}\n      const old = await get(ref)\n      written[keyOf(ref)] = old\n"
- step: "2.19"
  name: shares-a-read
  caughtBy: one history explains all answers under random faults
  mistake: A request uses a read that has begun before it, and so misses a confirmed write.
  file: small-api-server.ts
  find: "await store.list(keyOf(ref))"
  replace: "await (Object(get)[keyOf(ref)] ??= store.list(keyOf(ref)).finally(() => delete Object(get)[keyOf(ref)]) as ReturnType<typeof store.list>)"
- step: "2.19"
  name: one-error-fails-later-reads
  caughtBy: one history explains all answers under random faults
  mistake: Reads take turns in a chain of promises, so the first error fails all later requests.
  file: small-api-server.ts
  find: "await store.list(keyOf(ref))"
  replace: "await (Object(get).last = Promise.resolve(Object(get).last).then(() => store.list(keyOf(ref))))"
- step: "2.19"
  name: failed-claim-counts
  caughtBy: one history explains all answers under random faults
  mistake: A claim whose outcome is unknown counts as won, so two Services get one address.
  file: small-api-server.ts
  find: "0, 'claimed')"
  replace: "0, 'claimed').catch(() => ({ succeeded: true }))"
- step: "2.19"
  name: trusts-its-clock
  caughtBy: one history explains all answers under random faults
  mistake: A mark that seems to lie in the future is set again, so a server with a slow clock moves it.
  file: small-api-server.ts
  find: "if (old.metadata.deletionTimestamp) return old"
  replace: "if (old.metadata.deletionTimestamp && old.metadata.deletionTimestamp <= timestamp()) return old"
