number: 2
title: API server
core:
  steps: ["2.1", "2.3", "2.7", "2.9"]
  firstTask:
    part: resourceVerb
    goal: tell what a request wants to do
    minutes: 10
  built: >-
    You have built the heart of an API server. It finds the object that a path names, loses no update, keeps each
    watcher's cache correct, and removes a deleted object only when nothing holds it any more.
steps:
  - id: "2.1"
    title: Request paths
    points: 5
    hours: 3
    files: [request-info.ts]
    size: { functions: 2, lines: 28 }
    order: [resourceVerb, parseRequestInfo]
    tests: [tests/step-1-request-info.test.ts]
    hints:
      resourceVerb:
        plan: >-
          If there is a name, ask `verbForOneObject`. Otherwise, ask `verbForCollection`.
        recipe: >-
          `return name ? verbForOneObject(method) : verbForCollection(method, query)`
      parseRequestInfo:
        question: >-
          Write the four paths of the comment below each other. Which parts must you take away, so that each begins with
          its resource?
        plan: >-
          Take the parts of the path from the left: prefix, group, version. If `namespaces` and a name come next, that
          is the namespace. Drop these two parts only if a resource follows them, and not a subresource of the
          namespace. What remains is always resource, name, subresource.
        recipe: >-
          Call `splitPath`, then `shift()` the prefix, the group (only for "apis") and the version. Return `nonResource`
          if the prefix is neither "api" nor "apis", or if there is nothing after the version. If
          `parts[0] === 'namespaces' && parts[1]`, store `parts[1]` as the namespace, and call `splice(0, 2)` if
          `parts[2]` exists and is not in `NAMESPACE_SUBRESOURCES`. Then `[resource, name, subresource] = parts`. Call
          `resourceVerb`, and for a list or watch without a name `selectedName`.
  - id: "2.2"
    title: Object metadata
    changed:
      2.0.0: >-
        If you have written `newMetadata` or `updatedMetadata` yourself: a node drops a namespace that was sent,
        `generateName` belongs to the user, the resourceVersion "0" counts as none, and the status counts for a kind
        with `statusRaisesGeneration`.
    points: 10
    hours: 1
    files: [metadata.ts]
    size: { functions: 1, lines: 3 }
    tests: [tests/step-2-metadata.test.ts]
    hints:
      countsAsChange:
        question: >-
          A ConfigMap has no `spec`. Is it easier to name the fields that count, or those that do not?
        plan: >-
          Compare everything except the `metadata` and the `status` of the object itself. Compare by value, and not as
          text.
        recipe: >-
          Take `metadata` and `status` out of both objects with a rest pattern. Return whether the two rests differ, by
          `isSameJson`.
  - id: "2.3"
    title: Optimistic concurrency
    points: 10
    hours: 3
    files: [storage/object-store.ts]
    size: { functions: 5, lines: 28 }
    tests: [tests/step-3-object-store.test.ts]
    hints:
      encodeObject:
        question: >-
          The object is frozen, so you cannot delete a field. Which two levels must you copy?
        plan: >-
          Copy the object and its metadata, leave `resourceVersion` out of that copy, and stringify the result.
        recipe: >-
          `const { resourceVersion, ...metadata } = object.metadata ?? {}`. Then stringify `{ ...object, metadata }`.
      decodeObject:
        plan: >-
          Parse the text, and put the revision into the metadata.
        recipe: >-
          Parse the text. The result is your own, so you may set its `metadata.resourceVersion` to
          `String(modRevision)`.
      creation:
        question: >-
          etcd compares and writes in one transaction. Which modRevision does a key have that does not exist?
        plan: >-
          Let etcd put the text only if the key does not exist. A key that does not exist has the modRevision 0.
        recipe: >-
          `compare` is `{ key, modRevision: 0 }`, and `success` is `{ put: { key, value: storedText(object), lease } }`.
      change:
        question: >-
          Nobody uses locks. How can etcd tell that the key is still as the writer has seen it? And if it is not, what
          does the writer need?
        plan: >-
          Compare the key with the version of `current`, or with 0 if there is none. On success, put or delete. On
          failure, read the key, because the next attempt needs the newer object. A put whose text is that of `current`
          needs no transaction.
        recipe: >-
          Return undefined for a put if there is a `current` with the same `storedText`. Otherwise, `compare` is `{ key,
          modRevision: Number(current?.metadata.resourceVersion ?? 0) }`, `success` is `{ put: { key, value, lease }
          }` or `{ delete: { key } }`, and `failure` is `{ get: { key } }`.
      afterChange:
        question: >-
          The answer has up to two revisions: that of the whole store, and that of the key which it has read. Which one
          is the version of your write, and which one that of the faster writer's?
        plan: >-
          After a success, the version is the revision of the transaction. After a failure, the object is the one that
          the transaction has read, and its version is its own `modRevision`.
        recipe: >-
          Without `answer.succeeded`, return `{ current }`: `answer.current`, if there is one, decoded with its own
          `modRevision`. Otherwise, `done` is `atRevision(current ?? {}, answer.revision)` for a removal, and
          `storedObject(storedText(outcome.put), answer.revision)` for a put.
  - id: "2.4"
    title: Defaulting
    changed:
      2.0.0: >-
        `defaultPullPolicy` gives Always for `web:latest@sha256:…`, `podSpecWithDefaults` adds no `hostPort`, and a
        ClusterIP with `externalIPs` gets an `externalTrafficPolicy`.
    points: 10
    hours: 0.5
    files: [kinds/pod-defaults.ts, kinds/deployment.ts, kinds/service-defaults.ts]
    size: { functions: 1, lines: 4 }
    tests: [tests/step-4-defaults.test.ts]
    hints:
      defaultPullPolicy:
        question: >-
          A colon can begin a port, a tag or a part of a digest. In which part of the image's name can only the colon of
          a tag be?
        plan: >-
          Cut off the digest. Then look for the tag only after the last slash, because a colon before it belongs to a
          port. A missing tag means `latest` only if there was no digest.
        recipe: >-
          Split the image at "@". Of the first part, take what follows the last slash, and split it at the colon. Return
          Always for the tag `latest`, and if there is neither a tag nor a digest.
  - id: "2.5"
    title: Validation
    points: 10
    hours: 1.5
    files: [validation/metadata.ts, validation/template.ts, validation/pod.ts]
    size: { functions: 2, lines: 27 }
    tests: [tests/step-5-validation.test.ts]
    hints:
      validateMetadataUpdate:
        question: >-
          An update may remove one finalizer and add another. What must you compare, if not their number? And which of
          the two objects says whether the deletion has begun?
        plan: >-
          Only an object whose stored version has a `deletionTimestamp` is checked. The finalizers at fault are those
          that the stored version lacks.
        recipe: >-
          Return no errors unless `old` has a `deletionTimestamp`. Filter the finalizers of `object` for those that
          `old` lacks. If there are any, return one `forbiddenField`, whose text ends with `goStrings(added)`.
      validateSelectorAndTemplate:
        question: >-
          Some checks have a meaning only if an earlier one has found nothing. Which ones need a usable selector, and
          which ones need a template?
        plan: >-
          Check that the selector is there and not empty, and that there is a template. Compare the two only if both are
          usable. Then validate the spec of the template like that of a pod, and check its `restartPolicy`. Collect the
          errors, and go on after each one.
        recipe: >-
          Keep one list of errors. `isEmptySelector` finds an empty selector. Return early if there is no
          `template?.spec`. Call `matchesLabelSelector` only with a selector that exists and is not empty, and show the
          labels as `goValue(labels)`. Add `validatePodSpec(template.spec,
          'spec.template.spec')`. The last error is `notSupported(field, found, [restartPolicy])`.
  - id: "2.6"
    title: Label and field selectors
    points: 10
    hours: 4
    files: [selectors/label-selector.ts, selectors/field-selector.ts]
    size: { functions: 4, lines: 56 }
    order: [parseRequirement, parseLabelSelector, matchesRequirements, parseFieldSelector]
    tests: [tests/step-6-selectors.test.ts]
    hints:
      parseRequirement:
        question: >-
          Only one form does not begin with its key. For all others, which token tells you the form? How many tokens
          does each form use up?
        plan: >-
          Handle `!` first. In all other forms, the token after the key says which form it is. Take only the tokens that
          belong to this form, and never a comma.
        recipe: >-
          Handle a leading `!` first. Otherwise, `const [key, operator, ...rest] = tokens`, check the key, and
          `switch (operator)`. Undefined or "," means exists, and the comma stays in the rest. "=", "==" and "!=" take
          the next token only if it is a word. ">" and "<" take an integer. "in" and "notin" call `parseValueSet(rest)`.
          For everything else, throw `unexpected(operator, …)`.
      parseLabelSelector:
        question: >-
          After a requirement, three things can follow: nothing, a comma, or something else. Which of them may be the
          end of the text?
        plan: >-
          Read one requirement after the other. After each, there must be the end, or a comma and another requirement.
        recipe: >-
          Loop while there are tokens, and call `parseRequirement`. If its `rest` begins with anything but a comma,
          throw. If `rest` is only a comma, throw, too. Continue with `rest.slice(1)`.
      matchesRequirements:
        question: >-
          Which operators are true for a label that does not exist? Is a label with the value "" such a label?
        plan: >-
          First find out whether the label exists, as a property of the object itself. If not, only `!`, `!=` and
          `notin` are true. Otherwise, compare its value.
        recipe: >-
          Use `every`. Read the value only if `labels && Object.hasOwn(labels, key)`. Without a value, return whether
          the operator is `!`, `!=` or `notin`. With one, `=` and `in` are `values.includes(value)`, and `!=` and
          `notin` the opposite. `>` and `<` need `isInteger(value)`, and compare numbers. Of the last two operators,
          only `exists` is true.
      parseFieldSelector:
        question: >-
          Where does the field end, if the value has an equals sign, too? What remains of two backslashes?
        plan: >-
          The field ends at the first operator, and the rest of the term is the value. Remove the backslashes in one
          pass from the left, so that an escaped backslash escapes nothing.
        recipe: >-
          Match each term of `splitTerms(text)` with `/^([^=!]+)(!=|==|=)((?:[^\\=]|\\[\\,=])*)$/`, and throw if it does
          not match. `==` becomes `=`. Remove the backslashes from the value with `replace(/\\(.)/g, '$1')`.
  - id: "2.7"
    title: Watch cache
    points: 15
    hours: 3.5
    files: [storage/watch-cache.ts]
    size: { functions: 4, lines: 26 }
    tests: [tests/step-7-watch-cache.test.ts]
    hints:
      WatchCache.replace:
        question: >-
          The class has four fields that describe what the cache knows. After a new list, which of them may keep
          anything from before?
        plan: >-
          Nothing from before stays. The objects are a copy of the list. Changes before the list are unknown, so the
          history is empty, and begins at the list.
        recipe: >-
          Copy the objects with `new Map(objects)`, and empty the history. Set both `#historyStart` and `#revision` to
          `revision`.
      WatchCache.apply:
        question: >-
          Three changes have the revision 12, and only two of them fit. Which positions can still get all that they have
          missed?
        plan: >-
          Apply each change to the objects, and add it to the history. If the history is too long, find the newest
          change that has no room. Delete it, all older ones, and all others of its revision. A watcher at that revision
          misses nothing, so the history now begins there.
        recipe: >-
          For each change, set or delete its key in `#objects`, and push it to the history. Raise `#revision` with
          `Math.max`. If there are more than `#capacity` changes, take the one at the index `length - capacity - 1`. Its
          revision is the new `#historyStart`, and the history continues at `firstAfter(history, thatRevision)`.
      WatchCache.changesAfter:
        question: >-
          A watcher has seen the change at its position. Does a watcher at exactly `#historyStart` miss anything?
        plan: >-
          A position before the start of the history is expired. Any other gets the changes with a greater revision, in
          a new array.
        recipe: >-
          Return "expired" if `revision < this.#historyStart`. Otherwise, `slice` the history from
          `firstAfter(history, revision)`.
      selectChange:
        question: >-
          The watcher has a cache of all objects that match. Was this object in its cache before, and must it be there
          afterwards?
        plan: >-
          Look at the client's cache. An object that enters it is ADDED, one that stays is MODIFIED, and one that
          leaves is DELETED, also if it still exists. In that last case, send the previous content, but with the
          `resourceVersion` of this change.
        recipe: >-
          Handle DELETED first: it is an event only if `matched`. Then, if `matches`, the type is MODIFIED or ADDED,
          depending on `matched`. If only `matched`, return DELETED with a copy of `previous`, whose copied metadata has
          the `resourceVersion` of `change.object`.
  - id: "2.8"
    title: Merge and strategic merge patch
    changed:
      2.0.0: >-
        The tests now check that `strategicMerge` leaves a field alone that the patch does not name, even if it contains
        a null or a directive.
    points: 15
    hours: 3.5
    files: [patch/merge-patch.ts, patch/strategic-merge.ts]
    size: { functions: 3, lines: 48 }
    tests: [tests/step-8-patches.test.ts]
    hints:
      applyMergePatch:
        question: >-
          The function calls itself for each field of the patch. When does it stop? What is the target if the patch is a
          map, and the target is not?
        plan: >-
          A patch that is no map is the result. Otherwise, begin with a copy of the target, or with an empty map. A null
          deletes its field, and every other field is patched in the same way.
        recipe: >-
          If the patch is no map (`isMap`), return it. Otherwise, start with a copy of the target, or with `{}` if the
          target is no map. For each field of the patch, null deletes it. Any other value sets it to
          `applyMergePatch(merged[field], value)`.
      strategicMerge:
        question: >-
          Apart from directives, this is a merge patch with one more case. Which lists are not replaced, and how do you
          get the rules for the next level?
        plan: >-
          Handle `$patch` first, then the two directives that delete. Then go through the fields that the patch changes
          or orders. A null deletes. A map is merged with the rules of its field, a list with a merge key goes to
          `mergeList`, and all else replaces the old value, without its directives.
        recipe: >-
          Return early for `$patch`. Apply `$retainKeys` and each `$deleteFromPrimitiveList/…` to a copy of the target.
          Then, for each field, take `rule = schema.fields[field] ?? {}`. Merge a map into the old map or `{}`, with
          `rule.of ?? NO_RULES`. Call `mergeList` if `rule.mergeKey !== undefined` (it is "" for plain values), and the
          patch has a list, or an order for a list that exists. A missing list is `[]` there. Any other value of the
          patch goes through `withoutDirectives`.
      mergeList:
        question: >-
          Keep two questions apart: which items are there afterwards, and in which order? Which data structure finds an
          item by its identity?
        plan: >-
          If one item says `$patch: replace`, the others are the new list. Otherwise, keep the items by their identity.
          Each item of the patch deletes its item, or is merged into it. A new item is merged into an empty map. Put
          them in order at the end.
        recipe: >-
          If an item is a map with `$patch: replace`, return the other items, through `withoutDirectives`. Otherwise,
          fill a `Map` from `identityOf(item, rule)` to the item with the target's items. For each change, delete the
          item, or set it to `strategicMerge(before or {}, change, rule.of ??
          NO_RULES)`, or to the plain value. At the end, call `arrange(map, identities of the target, identities of
          order ?? patch)`.
  - id: "2.9"
    title: Graceful deletion and finalizers
    changed:
      2.0.0: >-
        In a later DELETE, `decideDeletion` uses only the number in the request, even if the pod has ended since, and a
        request that shortens the period also applies its policy.
    points: 10
    hours: 3.5
    files: [deletion.ts]
    size: { functions: 3, lines: 41 }
    tests: [tests/step-9-deletion.test.ts]
    hints:
      gracePeriodSeconds:
        question: >-
          Which pods have no kubelet that could end their grace period? And is 0 in a request the same as no number?
        plan: >-
          No kubelet will report on a pod that has no node, or that has finished. So its period is 0, as for all other
          kinds. For other pods, take the first number that is there, also if it is 0.
        recipe: >-
          Return 0 without `traits.gracefulDeletion`, without a `spec.nodeName`, and for the two final phases.
          Otherwise, take `options.gracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? 30`, and turn a negative
          number into 1.
      decideDeletion:
        question: >-
          Two things hold an object: finalizers and a grace period. Compute both for this request first. How does the
          grace period of an earlier DELETE limit the new one?
        plan: >-
          First compute the finalizers and the grace period after this request. For a marked object, the period is the
          old one, unless the request names a shorter one. If an old period above 0 stays, wait. If nothing holds the
          object, remove it. If nothing differs from the stored mark, wait. Otherwise mark it. The first DELETE was at
          the old `deletionTimestamp` minus the old period, and the new end counts from there.
        recipe: >-
          `before` is the old `deletionGracePeriodSeconds ?? 0`. `grace` is `gracePeriodSeconds(…)` at the first DELETE.
          Later, it is the smaller of `before` and the request's number, if there is one; a negative number means 1. Ask
          in this order. Marked, `before > 0` and `grace === before`: wait. No finalizers of either sort, and `grace ===
          0`: remove. Marked, and neither the period nor the finalizers change: wait. Otherwise mark. The time is `nowMs
          + grace * 1000` at first, and later the old one minus `(before - grace) * 1000`. If `grace < before` and that
          time is before `nowMs`, take `nowMs` and the period `Math.min(grace, 1)`. `definedOnly` removes the fields
          that must be missing.
      isReadyToBeRemoved:
        plan: >-
          The object must be marked, and nothing may hold it: no finalizer of either sort, and no grace period.
        recipe: >-
          Connect four conditions with "and": there is a `deletionTimestamp`, both lists of finalizers are empty, and
          `deletionGracePeriodSeconds ?? 0` is not above 0.
  - id: "2.10"
    title: Subresources
    points: 5
    hours: 2.5
    files: [subresources/status.ts, subresources/scale.ts, subresources/binding.ts]
    size: { functions: 3, lines: 25 }
    tests: [tests/step-10-subresources.test.ts]
    hints:
      onlyStatus:
        question: >-
          You build one object from two. From which of them must a field come that you have never heard of?
        plan: >-
          Begin with the stored object, so that every unknown field comes from there. Replace its status, and its
          metadata if the draft has any.
        recipe: >-
          Return `definedOnly({ ...old, metadata: draft.metadata ?? old.metadata, status: draft.status })`.
      withScale:
        question: >-
          Given code compares two versions. Which one must your result have, so that an old Scale is refused?
        plan: >-
          Set the replicas in a copy of the object. If the Scale has a `resourceVersion`, give it to the copy. Then the
          check of every update sees which version the sender has read.
        recipe: >-
          Copy the object, its metadata and its spec with spreads. Set `replicas` to `scale.spec?.replicas ?? 0`, and
          `resourceVersion` to `scale.metadata?.resourceVersion || object.metadata.resourceVersion`.
      bindPod:
        question: >-
          First check, then build. Three parts of the pod change. What else is in each of them, and must stay?
        plan: >-
          Refuse a pod that is being deleted, or that has a node. Then set the node, merge the annotations, and replace
          the condition PodScheduled, which the scheduler may have set to False before.
        recipe: >-
          Throw `conflict(BINDING, name, why)` if there is a `deletionTimestamp` or a `nodeName`. Then copy the pod, its
          spec and its status with spreads. Set `nodeName` to `binding.target.name`. The conditions are those of other
          types, followed by `{ type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime: now }`.
          Spread the pod's annotations and then the binding's into one map. If it is empty, keep the old metadata.
  - id: "2.11"
    title: Authentication and authorization
    points: 10
    hours: 3.5
    files: [auth/authenticate.ts, auth/rbac.ts, auth/role-objects.ts, auth/node-authorizer.ts]
    size: { functions: 3, lines: 36 }
    tests: [tests/step-11-access.test.ts]
    hints:
      authenticate:
        question: >-
          A token can be missing, right or wrong. Who else reads the user that you find in the table?
        plan: >-
          Look at the certificate first, then at the token. A token that is not in the table is an error, and only a
          request with neither is anonymous. Add the group to a copy of the user.
        recipe: >-
          Ask `certificate?.commonName`, then `bearerToken`. The error is `new StatusError(401, 'Unauthorized',
          'Unauthorized')`. In both cases, return `{ ...user, groups: [...user.groups, AUTHENTICATED_GROUP] }`, unless
          the user has that group already.
      ruleAllows:
        question: >-
          Verb, group and resource ask the same of a list. Which small function answers all three? For which word do you
          look if the request has a subresource?
        plan: >-
          Check the verb first. For a path that is no resource, only `nonResourceURLs` counts. For a resource, the
          group, the resource with its subresource, and the name must all be allowed.
        recipe: >-
          Write `lists(list, word)`: the list contains `*` or the word. Return false unless the verb is listed. For
          other URLs, use `nonResourceURLs.some(…)`, where a `*` at the end means "begins with". For resources, check
          the group, the word (or `*/` and the subresource), and `resourceNames.length === 0 || (name !== '' &&
          resourceNames.includes(name))`. A missing list is empty.
      isAllowed:
        question: >-
          May one binding name the user, and another one have the rule? Is a list of the pods of all namespaces a
          request in the binding's namespace?
        plan: >-
          One and the same binding must name the user or one of the groups, apply to the namespace of the request, and
          have a rule that allows it. A binding with a namespace applies only to resource requests in exactly this
          namespace.
        recipe: >-
          Return true for the group `system:masters`. Otherwise, use `bindings.some(…)` with the three conditions,
          connected by "and". The second is `namespace === undefined || (info.isResourceRequest && namespace ===
          info.namespace)`.
  - id: "2.12"
    title: Admission control and ClusterIP allocation
    points: 10
    hours: 2
    files:
      - admission/default-tolerations.ts
      - services/free-offset.ts
      - admission/namespace-lifecycle.ts
      - admission/service-account.ts
      - admission/node-taints.ts
    size: { functions: 3, lines: 23 }
    tests: [tests/step-12-admission.test.ts, tests/scenarios-step-12-server.test.ts]
    hints:
      withDefaultTolerations:
        question: >-
          Decide for each of the two taints alone. Which keys and which effects of a toleration cover it?
        plan: >-
          For each of the two taints, look for one toleration that covers both its key and the effect NoExecute. Add a
          toleration only if there is none.
        recipe: >-
          A taint is tolerated if some toleration has `(!key || key === taint) && (!effect || effect ===
          'NoExecute')`. Filter `TAINTS` for the others, map them to tolerations, and append these to a copy of the
          list.
      freeOffset:
        question: >-
          The same search runs twice, in two parts of the range. How do you visit each number of a part once, if you
          start in its middle?
        plan: >-
          Search the part above the band, and then the band. In each, begin at the fraction of its length, and wrap
          around at its own end.
        recipe: >-
          For `[first, length]` of `[[band, size - band], [0, band]]`, start at `Math.floor(fraction * length)`. Try
          `first + ((start + step) % length)` for every step below `length`, and return the first number that is not
          taken.
      withOffset:
        question: >-
          `isTaken` shows where the bit of a number is. Which operations set and clear one bit, whatever it was before?
        plan: >-
          Copy the bitmap. Then set or clear one bit of one byte, and leave the other seven as they are.
        recipe: >-
          Copy with `Uint8Array.from(bitmap)`. The byte is at `offset >> 3`, and the bit is `1 << (offset & 7)`. Take it
          with `byte | bit`, and release it with `byte & ~bit`.
  - id: "2.13"
    title: Service account tokens
    points: 5
    hours: 1.5
    files: [auth/token-claims.ts, admission/service-account.ts]
    size: { functions: 2, lines: 15 }
    tests: [tests/step-13-tokens.test.ts]
    hints:
      acceptedAudiences:
        question: >-
          Nobody can take a token back. So for each way to misuse it, one claim says when to refuse it. Which claim is
          it? In which direction does the leeway move each of the two times?
        plan: >-
          Refuse a token of another issuer, and one outside of the time from `nbf` to `exp`. The leeway makes that time
          longer at both ends. Otherwise, keep the expected audiences that the token names.
        recipe: >-
          Return `[]` if `iss` is another issuer, if `nowSeconds > exp + LEEWAY_SECONDS`, or if
          `nowSeconds < nbf - LEEWAY_SECONDS`. Otherwise, filter the expected audiences for those in `aud`.
      bindingHolds:
        question: >-
          What tells an object from an earlier one of the same name? And do `deletionTimestamp` and `nowSeconds` have
          the same unit?
        plan: >-
          Check each object that the token names, except the node of a pod. It must be found with the same uid, and its
          deletion, if there is one, must not be older than the leeway.
        recipe: >-
          Make `{ serviceaccount, pod, secret, node: pod ? undefined : node
          }`. For every entry that exists, `found[kind]?.uid` must equal its uid. If the found object has a
          `deletionTimestamp`, `Date.parse(deletionTimestamp) / 1000` must be at least `nowSeconds - LEEWAY_SECONDS`.
  - id: "2.14"
    title: Managed fields
    points: 10
    hours: 3
    star: true
    files: [managed-fields/field-set.ts, managed-fields/compare.ts, managed-fields/update.ts]
    size: { functions: 2, lines: 44 }
    tests: [tests/step-14-managed-fields.test.ts]
    hints:
      combine:
        question: >-
          A set of fields is a tree. Where do you have to look inside a node, and where can you keep it or leave it out
          as a whole?
        plan: >-
          Go through the elements of both trees. A node that only one tree has is kept or left out as a whole. For a
          node of both, `keep` decides about the node itself, and `combine` about all below it. Leave out a node without
          members, and notice whether anything differs from `left`.
        recipe: >-
          Go through the elements of `left`, then through those that only `right` has, and skip ".". `keep(true, false)`
          or `keep(false, true)` decides about a node of one tree. For a node of both, compute `member =
          keep(isMember(mine), isMember(other))` and `below = combine(mine, other,
          keep)`. The new node is `mine` if `below === mine` and `member ===
          isMember(mine)`, and otherwise `nodeOf(member, below)`. If every node of `left` is still the same object, and
          none was added, return `left`.
      compareFields:
        question: >-
          You build two trees at once. A map of labels and a label in it are different fields. When is the map itself
          written or removed?
        plan: >-
          A field without parts is written, removed or unchanged. For one with parts, compare what is in it. The field
          itself is written only if there was no value before, and removed only if there is none afterwards.
        recipe: >-
          For each pair of `pairsOf(type, before, after)`, use the pair's own `type`. If neither side has parts, put
          `EMPTY` into `removed` if `after` is undefined, and otherwise into `written` unless
          `isSameJson(before, after)`. For other pairs, call `compareFields`. The nodes are
          `nodeOf(before === undefined, inside.written)` and `nodeOf(after === undefined, inside.removed)`. Store a node
          under `pair.element` unless it is undefined.
  - id: "2.15"
    title: Server-side apply
    changed:
      2.0.0: >-
        `mergeApplied` keeps a map that has entries when null is applied to it, and `fieldsOf` owns an empty list that is
        an entry of a map or has no schema.
    points: 10
    hours: 3.5
    star: true
    files: [managed-fields/fields-of.ts, managed-fields/merge.ts, managed-fields/apply.ts]
    size: { functions: 4, lines: 47 }
    tests: [tests/step-15-apply.test.ts]
    hints:
      fieldsOf:
        question: >-
          Each child has a type, and so has the value around it. Which of the two says whether the child is a field of a
          struct?
        plan: >-
          A child without parts is a member, unless it is an empty list of the shape list or set. Treat that like a
          child with parts, and collect its fields. It is a member itself unless the value around it is a struct.
        recipe: >-
          Go through each `[element, child]` of `childrenOf(type, value)`. If the child has parts, or is an array of the
          shape list or set, its node is `nodeOf(type.shape !== 'struct', fieldsOf(child.type, child.value))`. All
          others have `EMPTY`. Store a node unless it is undefined.
      mergeApplied:
        question: >-
          A merge never removes anything. With which of the two values do you start, so that nothing can get lost? Are 0
          and false applied values?
        plan: >-
          Begin with the live value, and merge each applied field into it, with the type of this field. Where nothing is
          divided, the applied value wins. Lists go to `mergeItems`.
        recipe: >-
          Follow the five cases in order, and compare with `===`. For the shapes list and set, return
          `mergeItems(type, live, applied)`. Otherwise, return `applied` unless both are maps (`isMap`). Copy `live`,
          and set each applied field to `mergeApplied(type.field(name), live[name], value)`.
      mergeItems:
        question: >-
          Play the example of the comment on paper. When you reach b, the queue is x, d, b. Which queued item decides
          whether it is b's turn, and why is it not x?
        plan: >-
          Walk through the live items, with the applied ones in a queue. An applied item has its turn when it is the
          first in the queue that is also live. Then it takes the new items before it along.
        recipe: >-
          Make a `Map` of the live items by `itemElement`, a `Set` of the applied elements, and the queue. Write
          `putNext()`, which takes the first queued item and adds it; for the shape list, as
          `mergeApplied(type.items, itsLiveItem, item)`. Add a live item that is not in the set. For one that is, `find`
          the first queued item that is in the map. If that has the same element, call `putNext()` until it is added. At
          the end, empty the queue.
      appliedObject:
        question: >-
          Which fields has the manager applied before that nobody wants now? How can a struct be among them, although no
          manager owns it?
        plan: >-
          Merge first. Then remove what the manager has applied before and nobody wants now. Add the structs to both
          sets before you subtract, so that a struct goes as a whole when nothing in it is wanted.
        recipe: >-
          Merge first. `unwanted` is `difference(withStructs(type, before), withStructs(type, wanted))`. Pass that to
          `withoutFields`, and take `{}` if nothing remains. Merge the configuration into that once more, and return the
          result.
  - id: "2.16"
    title: Quotas and disruption budgets
    points: 10
    hours: 2.5
    star: true
    showsHarm: true
    files: [counting/quotas.ts, counting/disruptions.ts]
    size: { functions: 4, lines: 31 }
    tests: [tests/step-16-counting.test.ts]
    hints:
      addedBy:
        plan: >-
          Subtract the old usage from the new one, and keep only the amounts above 0.
        recipe: >-
          Call `subtractAmounts(usage, before)`. Pass the result through `withoutNegatives` and `withoutZeros`.
      chargeQuota:
        question: >-
          A quota may be above its limit for pods already. Should that stop a ConfigMap? So which names do you compare
          with their limits?
        plan: >-
          Keep only the added amounts that the quota limits, and add them to the used ones. Compare only these names
          with their limits. The other used amounts stay as they are.
        recipe: >-
          `requested = onlyNamed(added, Object.keys(hard))`, and `total = addAmounts(used,
          requested)`. The exceeded names are `namesAbove(onlyNamed(total, Object.keys(requested)),
          hard)`. Without any, return a copy whose `status.used` is `total`. Otherwise, print `requested`, `used` and `hard`,
          each with only those names.
      chargeAll:
        question: >-
          Two clients that read a number at the same moment see the same number. So where must the decision be made? If
          `decide` is called several times, which call counts?
        plan: >-
          First read all quotas, and give up if one has no room. Then update one after the other. Somebody may have been
          faster, so `decide` checks again, and returns its argument if there is no room. Only its last call counts.
        recipe: >-
          Loop over the names twice. First, return `why` if `chargeQuota(await store.read(name), added)` does not fit.
          In the second loop, declare `let why`, and await `store.update`. In `decide`, call
          `chargeQuota(current, added)`, set `why` each time (also to undefined), and return the new quota or `current`.
          After the update, return `why` if there is one.
      mayGoUnhealthy:
        question: >-
          A pod has several conditions, or none. Which one says that it is healthy? Does AlwaysAllow say anything about
          a healthy pod?
        plan: >-
          A ready pod is healthy, whatever the policy. Any other may go with AlwaysAllow, or if the budget has as many
          healthy pods as it needs, and needs some.
        recipe: >-
          Return false if some condition has the type Ready and the status "True". Then return true for
          `budget.spec?.unhealthyPodEvictionPolicy ===
          'AlwaysAllow'`. Otherwise, take both numbers from `budget.status`, with 0 for a missing one, and return `desiredHealthy
          > 0 && currentHealthy >= desiredHealthy`.
  - id: "2.17"
    title: Custom resources
    changed:
      2.0.0: >-
        `pruned` keeps the unknown fields in the items of a list whose schema has
        `x-kubernetes-preserve-unknown-fields`.
    points: 10
    hours: 2.5
    star: true
    files: [custom-resources/defaults-and-pruning.ts]
    size: { functions: 2, lines: 37 }
    tests: [tests/step-17-custom-resources.test.ts]
    hints:
      withDefaults:
        question: >-
          A schema has the same form as its values, so you go through both at once. Is it enough to look at the fields
          that the value has? Or at those that the schema lists?
        plan: >-
          Go through the value and its schema together. In a map, take each field that the value has or the schema
          lists. If it is missing, take its default. Then fill in the defaults of that field in the same way, also if it
          is a default itself.
        recipe: >-
          Without a schema, return the value. Map a list with `schema.items`. For a map, go through each name in the
          value or in `schema.properties`. `isMissing` is true for undefined, and for a null that has a schema which is
          not nullable. Call `withDefaults(isMissing ? fieldSchema?.default : given, fieldSchema)`, and add the result
          unless it is undefined.
      pruned:
        question: >-
          There are three cases: a list, a map, and everything else. A field of a map can stay for three reasons. Which
          of them must you ask about first?
        plan: >-
          Go through the value and its schema together. A field of every object stays whole in an embedded resource.
          Otherwise, a field with a schema is pruned by that schema. A field without one stays whole if unknown fields
          are kept, and is removed if not.
        recipe: >-
          Map a list with `schema.items`, if there are any, and add `[index]` to the path. If the list keeps unknown
          fields, use a copy of that schema with `'x-kubernetes-preserve-unknown-fields': true`. For each field of a
          map, ask in this order. Is the schema an embedded resource, and the field one of every object? Keep it. Has it
          a schema? Prune it. Does the schema keep unknown fields? Keep it. Otherwise, push its path to `removed`; there
          is no dot after an empty path.
  - id: "2.18"
    title: Admission webhooks
    points: 10
    hours: 1.5
    star: true
    files: [admission/webhooks.ts]
    size: { functions: 2, lines: 18 }
    tests: [tests/step-18-webhooks.test.ts]
    hints:
      ruleCovers:
        question: >-
          All lists of a rule must match, and in each list, one item is enough. Which small function does that for a
          list? What is the second half of "pods"?
        plan: >-
          Ask the same of each list: does it have the word, or a star? Split each item of `resources` into its halves,
          where a missing second half is "". Both halves of one item must match.
        recipe: >-
          `const has = (list = [], wanted) => list.includes('*') ||
          list.includes(wanted)`. For some item of `resources`, take `const [resource, subresource = ''] =
          item.split('/')`, and ask `has([resource], write.resource) && has([subresource],
          write.subresource)`. The scope matches if `scope === '*' || (scope === 'Namespaced') === write.namespaced`,
          where a missing one is "*".
      webhookConcerns:
        question: >-
          A namespace without labels is not the same as no namespace. How does `WriteFacts` tell them apart? Which
          selector matches everything?
        plan: >-
          Some rule must cover the write. The namespace selector counts only if there are `namespaceLabels`. For the
          object selector, one of the sets of labels is enough.
        recipe: >-
          Take `{}` for a missing selector, and `[]` for missing rules. Connect three conditions with "and": some rule
          covers the write; `write.namespaceLabels` is undefined or matches; and some item of `write.objectLabels`
          matches.
  - id: "2.19"
    title: A small API server
    points: 30
    hours: 6
    whole: true
    changed:
      2.2.0: >-
        A new stage has random faults. Each answer must be right for a version that the store had while the request was
        open, so a server cannot answer from its memory.
    files: [small-api-server.ts]
    size: { functions: 1, lines: 141 }
    tests: [tests/step-19-small-api-server.test.ts]
    hints:
      stage 1:
        question: >-
          Another server uses the same store, so you can remember nothing. How does the store tell you that a name is
          taken? And where does an object's version come from?
        plan: >-
          Store the object as JSON, with a write that succeeds only if the key does not exist. The version is the
          revision of that write, so add it when you read. To get one object, list with its key as the prefix, and pick
          the exact key.
        recipe: >-
          `decode(json, revision)` parses, and sets `metadata.resourceVersion`. `create` sets the name, `uid` and
          `creationTimestamp`, calls `compareAndPut(key, 0, json)`, and throws `alreadyExists` unless that succeeds.
          `get` calls `store.list(key)`, finds the item with this key, and throws `notFound` without one.
      stage 2:
        question: >-
          A watch will continue from the version of a list. Is that the version of its newest object? And which object
          does a deletion with a `uid` mean?
        plan: >-
          A list has the revision that the store gives it. A deletion reads the object, checks the preconditions against
          it, and deletes the version that it has read.
        recipe: >-
          `list` decodes the items of `store.list(prefix)`, filters them with `matches`, and returns `String(revision)`.
          `delete` gets the object, throws `conflict` if a given `uid` or `resourceVersion` differs, and calls
          `compareAndPut(key, Number(resourceVersion), undefined)`.
      stage 3:
        question: >-
          Update and patch both make a next version from the stored one. Which of its fields come from the client, and
          which from the stored object?
        plan: >-
          Read the object, and apply the patch. Check the preconditions of the result. Then take either only its status,
          or all but the status and the server's fields. Write only if something has changed. An update is a patch that
          ignores the stored object.
        recipe: >-
          `patch` gets `old`, and computes `sent = applyPatch(old)`. Compare its `uid` and `resourceVersion` with those
          of `old`. With `ref.isStatus`, `next` is `{ ...old, status: sent.status }`. Otherwise it is `sent`, with the
          status and the server's fields of `old`. Return `old` if `isSameJson(next, old)`, and else compare-and-put
          with its revision. `update` is `patch(ref, () => object)`.
      stage 4:
        question: >-
          Who knows when the containers of a pod have stopped? And the store compares one key at a time: how can it
          decide who gets an address?
        plan: >-
          A binding sets the node, unless the pod has one. A pod on a node is only marked, until a deletion comes with
          the period 0. Give each address a key of its own, and let a Service have the address only if it has created
          that key.
        recipe: >-
          `bind` checks the preconditions, throws `conflict` if there is a `spec.nodeName`, and writes the pod with it.
          `delete` writes the two deletion fields for a pod with a node and a period above 0, unless it has them. For a
          Service, `create` puts a key such as `/ips/ADDRESS` with revision 0, and draws again until that succeeds. An
          update keeps the old `clusterIP`.
      stage 5:
        question: >-
          A watch must tell its client when an object enters or leaves the selection. Which two values does it need for
          that?
        plan: >-
          Ask the selector about the value before the change, and about the value after it. The event says what happens
          to the copy of the client. Its object has the revision of the change, so that the client can resume from
          there.
        recipe: >-
          Return `store.watch(prefix, Number(resourceVersion), …)`. Decode both values with the change's revision. If
          only the new one matches, the event is ADDED. If both do, it is MODIFIED. If only the old one does, it is
          DELETED, with the old value.
      stage 6:
        question: >-
          Update, patch, delete and bind each read an object, decide, and write. What can happen between the read and
          the write? Is your decision still right then?
        plan: >-
          If the write does not succeed, another server was faster. That is no conflict for the client. Read again, and
          decide again, with all checks, as often as it takes. An address, too, is yours only after a write has said so:
          two servers can both read that it is free.
        recipe: >-
          Write `change(ref, edit)` for all four verbs. In a loop: get the object, let `edit` check it and make the next
          version, and compare-and-put with the revision that you have read. Return when that succeeds.
      stage 7:
        question: >-
          The store has rejected a write. Has the write happened? What would a second try, or a cleanup, do if it has?
        plan: >-
          An error of the store is no lost race: the write may have happened. So let the error pass. Do not try again,
          do not give an address back, and do not report a failed read as a missing object.
        recipe: >-
          Catch no error of the store. Repeat a write only after `succeeded: false`. Keep nothing in memory that another
          server, or this one after a crash, would need.
      stage 8:
        question: >-
          Compare the answer with the last versions in the store. From which version has your server decided, and when
          did it read that version?
        plan: >-
          Decide each request from a read that has begun after the request. What your server has read or written before
          may be old, because the other server writes, too. And one request's error must not affect the next request.
        recipe: >-
          Keep no objects, reads or locks between requests. Begin each verb with `store.list`, and answer a write with
          the object that you have stored and the revision of its outcome.
