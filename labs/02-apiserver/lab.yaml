number: 2
title: API server
core:
  steps: ["2.1", "2.3", "2.7", "2.9"]
  built: >-
    You have built the heart of an API server. It finds the object that a path names, loses no update, keeps each
    watcher's copy true, and removes a deleted object only when nothing holds it any more.
steps:
  - id: "2.1"
    title: Request paths
    points: 5
    hours: 2.5
    files: [request-info.ts]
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
    points: 10
    hours: 4
    files: [metadata.ts]
    tests: [tests/step-2-metadata.test.ts]
    hints:
      generatedName:
        recipe: >-
          Cut the prefix with `slice` to `MAX_GENERATED_PREFIX` characters. Only then append the suffix.
      newMetadata:
        question: >-
          Make two lists: the fields that the user sets, and the fields that the server sets. How do you keep all of the
          first kind, also those that you have never heard of, and none of the second?
        recipe: >-
          Do the two checks first. Check the namespace for every kind: for a node, the parameter is "". Make the 500
          with `new StatusError(500, 'InternalError', message)`. Then take the server's fields out with a rest pattern:
          `const { deletionTimestamp, deletionGracePeriodSeconds, managedFields, selfLink, resourceVersion, ...usersPart
          } = sent`. Return `definedOnly({ ...usersPart, name, namespace, uid, creationTimestamp, generation })`, with
          undefined for a namespace or generation that the kind does not have.
      updatedMetadata:
        question: >-
          Each field of the result has one source: the draft or the stored object. What must happen to a field of the
          server that the draft has, and the stored object does not?
        recipe: >-
          Write one `if` for each check, in the order of the comment, such as `sent.uid && sent.uid !== kept.uid`. Then
          return `definedOnly({ ...sent, name: kept.name, uid: kept.uid, … })` with every field of the server, so that
          an undefined one erases what was sent. `selfLink` is undefined. If the kind has generations, `generation` is
          `(kept.generation ?? 1) + (countsAsChange(draft, old) ? 1 : 0)`.
      countsAsChange:
        question: >-
          A ConfigMap has no `spec`. Is it easier to name the fields that count, or those that do not?
        recipe: >-
          Take `metadata` and `status` out of both objects with a rest pattern. Return whether the two rests differ, by
          `isSameJson`.
  - id: "2.3"
    title: Optimistic concurrency
    points: 10
    hours: 2.5
    files: [storage/object-store.ts]
    tests: [tests/step-3-object-store.test.ts, tests/step-3-object-store.wire.test.ts]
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
    points: 10
    hours: 6
    files: [kinds/pod-defaults.ts, kinds/deployment.ts, kinds/service-defaults.ts]
    order:
      [
        defaultPullPolicy, probeWithDefaults, containerWithDefaults, podSpecWithDefaults,
        deploymentSpecWithDefaults, serviceSpecWithDefaults,
      ]
    tests: [tests/step-4-defaults.test.ts]
    hints:
      defaultPullPolicy:
        question: >-
          A colon can begin a port, a tag or a part of a digest. In which part of the image's name can only the colon of
          a tag be?
        recipe: >-
          Return IfNotPresent if there is an "@". Otherwise, take what follows the last slash, and split it at the
          colon. The tag `latest`, or none, means Always.
      probeWithDefaults:
        question: >-
          A default fills in only what is missing. How can you write an object in JavaScript so that the user's fields
          win over others?
        recipe: >-
          Write the four numbers, then `...probe`. If there is an `httpGet`, replace it by `{ path: '/', scheme: 'HTTP',
          ...probe.httpGet }`.
      containerWithDefaults:
        question: >-
          A spread copies one level. Which parts of a container have defaults further down? What should become of such a
          part if the user has not sent it?
        recipe: >-
          Write the three defaults, then `...container`. `resources` is a copy of the user's, with `canonicalAmounts`
          for the limits and for the requests, where they exist. Then replace only what exists: `if (ports) filled.ports
          = ports.map((port) => ({ protocol: 'TCP', ...port }))`. Do the same for `env`, where only a variable with a
          `valueFrom.fieldRef` changes, and for the three probes.
      podSpecWithDefaults:
        question: >-
          A pod has three lists of containers, and all need the same. Which default of a container depends on the pod
          around it?
        recipe: >-
          Write the five defaults, then `...spec`. If there is a `spec.serviceAccountName || spec.serviceAccount`, set
          both fields to it. Write one function that calls `containerWithDefaults`, and with `hostNetwork` turns each
          port into `{ hostPort: port.containerPort, ...port }`. Map each of the three lists with it, if the list
          exists. Map the volumes with `volumeWithDefaults`.
      deploymentSpecWithDefaults:
        question: >-
          A user may send half a strategy, such as only `maxSurge`. At how many levels can something be missing? Which
          strategy has no numbers?
        recipe: >-
          Write the three numbers, then `...spec`, then `template`, if there is one, and `strategy`. The strategy is `{
          ...spec.strategy, type }`, where `type` is `spec.strategy?.type ?? 'RollingUpdate'`. Only for RollingUpdate,
          add `rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%', ...spec.strategy?.rollingUpdate }`.
      serviceSpecWithDefaults:
        question: >-
          Most defaults depend on the type, which may be a default itself. So what do you compute first?
        recipe: >-
          Write the defaults, those of some types as `...(isExternal && { externalTrafficPolicy: 'Cluster' })`, and then
          `...spec`. After it come the two nested parts: `sessionAffinityConfig`, only for ClientIP, and the ports, each
          as `{ protocol: 'TCP', targetPort: port.port, ...port }`.
  - id: "2.5"
    title: Validation
    points: 10
    hours: 5
    files: [validation/metadata.ts, validation/pod.ts, validation/template.ts]
    tests: [tests/step-5-validation.test.ts]
    hints:
      validateMetadata:
        question: >-
          Collect the errors in a list, and never stop at the first one. The functions of `names.ts` return a problem or
          undefined. Which small function of your own would turn each such answer into an error, or into none?
        recipe: >-
          Write `complain(field, text, problem)`, which adds `invalidValue(field, JSON.stringify(text), problem)` if
          there is a problem. Call it with `nameProblem(name, nameFormat)`; for each label with
          `qualifiedNameProblem(key)` and `labelValueProblem(value)`; and for each annotation with
          `qualifiedNameProblem(key.toLowerCase())`. The size is the `Buffer.byteLength` of all keys and values. Last,
          loop over the owners and their four fields.
      validateMetadataUpdate:
        question: >-
          An update may remove one finalizer and add another. What must you compare, if not their number? And which of
          the two objects says whether the deletion has begun?
        recipe: >-
          Return no errors unless `old` has a `deletionTimestamp`. Filter the finalizers of `object` for those that
          `old` lacks. If there are any, return one `forbiddenField`, whose text ends with `goValue(added)`.
      validatePodSpec:
        question: >-
          What must you remember while you go through the volumes and the containers? Does an init container share its
          names with the others?
        recipe: >-
          Use one `Set` for the names of volumes, and one for those of all containers. Loop over `['initContainers',
          'containers']`, and over each list with `entries()`. Add the errors of `validateContainer(container, at,
          volumes)`, and then a `duplicate` if the name is already in the set. End with two calls of `oneOf`.
      validateResources:
        question: >-
          "500m" is less than "1", so you must parse both. What does `parseQuantity` do with "lots", and may a
          validation do that?
        recipe: >-
          Begin with the errors of `validateQuantities` for `<path>.limits` and for `<path>.requests`. Then go through
          the requests. Skip one that has no limit, or if `isQuantity` is false for the request or the limit. It is an
          error if `compareQuantities(parseQuantity(request), parseQuantity(limit)) > 0`.
      validateSelectorAndTemplate:
        question: >-
          Some checks have a meaning only if an earlier one has found nothing. Which ones need a usable selector, and
          which ones need a template?
        recipe: >-
          Follow the five points with one list of errors. Return early if there is no `template?.spec`. Call
          `matchesLabelSelector` only with a selector that exists and is not empty, and show the labels as
          `goValue(labels ?? {})`. The last error is `notSupported(field, found, [restartPolicy])`.
  - id: "2.6"
    title: Label and field selectors
    points: 10
    hours: 4
    files: [selectors/label-selector.ts, selectors/field-selector.ts]
    order: [parseRequirement, parseLabelSelector, matchesRequirements, parseFieldSelector, matchesFields]
    tests: [tests/step-6-selectors.test.ts]
    hints:
      parseRequirement:
        question: >-
          Only one form does not begin with its key. For all others, which token tells you the form? How many tokens
          does each form use up?
        recipe: >-
          Handle a leading `!` first. Otherwise, `const [key, operator, ...rest] = tokens`, check the key, and `switch
          (operator)`. Undefined or "," means exists, and the comma stays in the rest. "=", "==" and "!=" take the next
          token only if it is a word. ">" and "<" take an integer. "in" and "notin" call `parseValueSet(rest)`. For
          everything else, throw `unexpected(operator, …)`.
      parseLabelSelector:
        question: >-
          After a requirement, three things can follow: nothing, a comma, or something else. Which of them may be the
          end of the text?
        recipe: >-
          Loop while there are tokens, and call `parseRequirement`. If its `rest` begins with anything but a comma,
          throw. If `rest` is only a comma, throw, too. Continue with `rest.slice(1)`.
      matchesRequirements:
        question: >-
          Which operators are true for a label that does not exist? Is a label with the value "" such a label?
        recipe: >-
          Use `every`. Read the value only if `labels && Object.hasOwn(labels, key)`. Without a value, return whether
          the operator is `!`, `!=` or `notin`. With one, `=` and `in` are `values.includes(value)`, and `!=` and
          `notin` the opposite. `>` and `<` need `isInteger(value)`, and compare numbers. Of the last two operators,
          only `exists` is true.
      parseFieldSelector:
        question: >-
          A term is a field, an operator and a value. Which characters may be in the value only after a backslash? What
          remains of the backslash?
        recipe: >-
          Match each term of `splitTerms(text)` with `/^([^=!]+)(!=|==|=)((?:[^\\=]|\\[\\,=])*)$/`, and throw if it does
          not match. `==` becomes `=`. Remove the backslashes from the value with `replace(/\\(.)/g, '$1')`.
      matchesFields:
        question: >-
          `spec.nodeName=` selects the pods without a node. With which value do you compare if the field is missing?
        recipe: >-
          Use `every`. Compute whether `fields[field] ?? ''` equals the value. For `=`, that must be true, and for `!=`
          false.
  - id: "2.7"
    title: Watch cache
    points: 15
    hours: 3
    files: [storage/watch-cache.ts]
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
          The watcher has a copy of all objects that match. Was this object in its copy before, and must it be there
          afterwards?
        plan: >-
          Look at the copy of the client. An object that enters it is ADDED, one that stays is MODIFIED, and one that
          leaves is DELETED, also if it still exists. In that last case, send the previous content, but with the
          `resourceVersion` of this change.
        recipe: >-
          Handle DELETED first: it is an event only if `matched`. Then, if `matches`, the type is MODIFIED or ADDED,
          depending on `matched`. If only `matched`, return DELETED with a copy of `previous`, whose copied metadata has
          the `resourceVersion` of `change.object`.
  - id: "2.8"
    title: Merge and strategic merge patch
    points: 15
    hours: 3.5
    files: [patch/merge-patch.ts, patch/strategic-merge.ts]
    tests: [tests/step-8-patches.test.ts]
    hints:
      applyMergePatch:
        question: >-
          The function calls itself for each field of the patch. When does it stop? What is the target if the patch is a
          map, and the target is not?
        recipe: >-
          If the patch is no map (`isMap`), return it. Otherwise, start with a copy of the target, or with `{}` if the
          target is no map. For each field of the patch, null deletes it. Any other value sets it to
          `applyMergePatch(merged[field], value)`.
      strategicMerge:
        question: >-
          Apart from directives, this is a merge patch with one more case. Which lists are not replaced, and how do you
          get the rules for the next level?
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
        recipe: >-
          If an item is a map with `$patch: replace`, return the other items, through `withoutDirectives`. Otherwise,
          fill a `Map` from `identityOf(item, rule)` to the item with the target's items. For each change, delete the
          item, or set it to `strategicMerge(before or {}, change, rule.of ?? NO_RULES)`, or to the plain value. At the
          end, call `arrange(map, identities of the target, identities of order ?? patch)`.
  - id: "2.9"
    title: Graceful deletion and finalizers
    points: 10
    hours: 3
    files: [deletion.ts]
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
          Later, it is `before` if the request names no period, and otherwise the smaller of the two. Ask in this order.
          Marked, `before > 0` and `grace === before`: wait. No finalizers of either sort, and `grace === 0`: remove.
          Marked, and neither the period nor the finalizers change: wait. Otherwise mark. The time is
          `nowMs + grace * 1000` at first, and later the old one minus `(before - grace) * 1000`. If `grace < before`
          and that time is before `nowMs`, take `nowMs` and the period `Math.min(grace, 1)`. `definedOnly` removes the
          fields that must be missing.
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
    tests: [tests/step-10-subresources.test.ts]
    hints:
      onlyStatus:
        question: >-
          You build one object from two. From which of them must a field come that you have never heard of?
        recipe: >-
          Return `definedOnly({ ...old, metadata: draft.metadata ?? old.metadata, status: draft.status })`.
      scaleOf:
        question: >-
          An autoscaler compares two numbers. Where does the object say what it wants, and where what it has?
        recipe: >-
          Return `kind`, `apiVersion`, the five fields of the metadata, `spec: { replicas }` and `status: { replicas,
          selector }`. The numbers come from the object's `spec` and `status`, each with `?? 0`. Call `selectorText`
          only if there is a `spec.selector`.
      withScale:
        question: >-
          Two fields can change, each one level down. Which `resourceVersion` does the result have if the Scale has
          none?
        recipe: >-
          Copy the object, its metadata and its spec with spreads. Set `replicas` to `scale.spec?.replicas ?? 0`, and
          `resourceVersion` to `scale.metadata?.resourceVersion || object.metadata.resourceVersion`.
      bindPod:
        question: >-
          First check, then build. Three parts of the pod change. What else is in each of them, and must stay?
        recipe: >-
          Throw `conflict(BINDING, name, why)` if there is a `deletionTimestamp` or a `nodeName`. Then copy the pod, its
          spec and its status with spreads. Set `nodeName` to `binding.target.name`. The conditions are those of other
          types, followed by `{ type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime: now }`.
          Spread the pod's annotations and then the binding's into one map. If it is empty, keep the old metadata.
  - id: "2.11"
    title: Authentication and authorization
    points: 10
    hours: 5.5
    files: [auth/authenticate.ts, auth/rbac.ts, auth/role-objects.ts, auth/node-authorizer.ts]
    tests: [tests/step-11-access.test.ts]
    hints:
      authenticate:
        question: >-
          A token can be missing, right or wrong. Which of these is the empty token? And who else reads the user that
          you find in the table?
        recipe: >-
          Ask `certificate?.commonName`, then `bearerToken !== undefined`. The error is `new StatusError(401,
          'Unauthorized', 'Unauthorized')`. In both cases, return `{ ...user, groups: [...user.groups,
          AUTHENTICATED_GROUP] }`, unless the user has that group already.
      ruleAllows:
        question: >-
          Verb, group and resource ask the same of a list. Which small function answers all three? For which word do you
          look if the request has a subresource?
        recipe: >-
          Write `lists(list, word)`: the list contains `*` or the word. Return false unless the verb is listed. For
          other URLs, use `nonResourceURLs.some(…)`, where a `*` at the end means "begins with". For resources, check
          the group, the word (or `*/` and the subresource), and `resourceNames.length === 0 || (name !== '' &&
          resourceNames.includes(name))`. A missing list is empty.
      isAllowed:
        question: >-
          May one binding name the user, and another one have the rule? Is a list of the pods of all namespaces a
          request in the binding's namespace?
        recipe: >-
          Return true for the group `system:masters`. Otherwise, use `bindings.some(…)` with the three conditions,
          connected by "and". The second is `namespace === undefined || (info.isResourceRequest && namespace ===
          info.namespace)`.
      resolveBindings:
        question: >-
          Two roles may have the same name. What else tells them apart, and where does a binding say which one it means?
        recipe: >-
          Make a `Map` of the roles by namespace (or "") and name. Then `flatMap` over the bindings. Look the role up
          with the binding's namespace if `roleRef.kind` is Role, and with "" otherwise. Return `[]` if there is none.
          Sort the subjects into `users` and `groups` by their kind. The rules are `role.rules ?? []`.
      nodeNameOf:
        recipe: >-
          Return undefined unless the groups include `NODES_GROUP` and the name starts with `USER_PREFIX`. Then cut the
          prefix off. Return the rest, or undefined if it is empty.
      nodeMay:
        question: >-
          Everything that the comment does not allow is forbidden. For each resource, which of verb, subresource,
          namespace and name decide?
        recipe: >-
          Write one `switch` over the resource, joined with its subresource if there is one, as in "pods/status". What
          has the name of the node: `verb === 'create' || name === nodeName`, and for a lease also the namespace. Its
          own pod: `pods.some` with the same name and namespace. What pods use: take the pods of this namespace, and
          look for the name in their `referencedNames` or `serviceAccountName`. In `default`, look the word up in
          `ALWAYS`.
  - id: "2.12"
    title: Admission control and ClusterIP allocation
    points: 10
    hours: 4
    files:
      - admission/namespace-lifecycle.ts
      - admission/service-account.ts
      - admission/node-taints.ts
      - admission/default-tolerations.ts
      - services/free-offset.ts
    tests: [tests/step-12-admission.test.ts, tests/step-12-server.wire.test.ts]
    hints:
      checkNamespace:
        question: >-
          To empty a namespace, controllers must still update and delete objects in it. So which writes are checked at
          all?
        recipe: >-
          First refuse the DELETE of a Namespace whose name is in `IMMORTAL`. Then return unless it is a CREATE of a
          namespaced kind. Throw `notFound(NAMESPACES, review.namespace)` without a namespace. If it has a
          `deletionTimestamp`, call `forbidden(row.resource, review.name, why)`. Throw a new `StatusError` with the
          code, reason and message of that error, and with `causes` added to its details.
      withServiceAccount:
        recipe: >-
          The account is `spec.serviceAccountName || spec.serviceAccount || 'default'`. Return a copy of the spec with
          it in both fields.
      withNotReadyTaint:
        recipe: >-
          Ask with `some` whether a taint has both the key `NOT_READY` and the effect NoSchedule. Return a copy of the
          list, with this taint at its end if there was none.
      withDefaultTolerations:
        question: >-
          Decide for each of the two taints alone. Which keys and which effects of a toleration cover it?
        recipe: >-
          A taint is tolerated if some toleration has `(!key || key === taint) && (!effect || effect === 'NoExecute')`.
          Filter `TAINTS` for the others, map them to tolerations, and append these to a copy of the list.
      freeOffset:
        question: >-
          The same search runs twice, in two parts of the range. How do you visit each number of a part once, if you
          start in its middle?
        recipe: >-
          For `[first, length]` of `[[band, size - band], [0, band]]`, start at `Math.floor(fraction * length)`. Try
          `first + ((start + step) % length)` for every step below `length`, and return the first number that is not
          taken.
      withOffset:
        question: >-
          `isTaken` shows where the bit of a number is. Which operations set and clear one bit, whatever it was before?
        recipe: >-
          Copy with `Uint8Array.from(bitmap)`. The byte is at `offset >> 3`, and the bit is `1 << (offset & 7)`. Take it
          with `byte | bit`, and release it with `byte & ~bit`.
  - id: "2.13"
    title: Service account tokens
    points: 5
    hours: 4
    files: [auth/token-claims.ts, admission/service-account.ts]
    tests: [tests/step-13-tokens.test.ts]
    hints:
      claimsFor:
        recipe: >-
          Return the eight fields of `TokenClaims`. `iat` and `nbf` are `nowSeconds`, `exp` is `nowSeconds +
          expirationSeconds`, and `jti` is the `id`.
      acceptedAudiences:
        question: >-
          Nobody can take a token back. So for each way to misuse it, one claim says when to refuse it. Which claim is
          it? In which direction does the leeway move each of the two times?
        recipe: >-
          Return `[]` if `iss` is another issuer, if `nowSeconds > exp + LEEWAY_SECONDS`, or if `nowSeconds < nbf -
          LEEWAY_SECONDS`. Otherwise, filter the expected audiences for those in `aud`.
      bindingHolds:
        question: >-
          What tells an object from an earlier one of the same name? And do `deletionTimestamp` and `nowSeconds` have
          the same unit?
        recipe: >-
          Make `{ serviceaccount, pod, secret, node: pod ? undefined : node }`. For every entry that exists,
          `found[kind]?.uid` must equal its uid. If the found object has a `deletionTimestamp`,
          `Date.parse(deletionTimestamp) / 1000` must be at least `nowSeconds - LEEWAY_SECONDS`.
      userOfClaims:
        recipe: >-
          Start `extra` with the key `EXTRA + 'credential-id'`. For the pod and for the node, each if it exists, add the
          keys that end with `pod-name` and `pod-uid`, or `node-name` and `node-uid`. Each value is a list of one
          string. Return it with `name`, `uid` and the two groups.
      withTokenVolume:
        question: >-
          Whether the pod needs the volume depends on its containers. So what do you do first? Which name does a mount
          have if the pod has a token volume already?
        recipe: >-
          Return `spec` if `spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true` is false.
          The mount has the name of a volume that starts with the prefix, or else `name`. Write `mountIn(container)`,
          which returns the container itself or a copy with one more mount, and remembers whether it has added one. Map
          both lists with it. Append `tokenVolume(name)` only if a mount was added and there was no such volume.
  - id: "2.14"
    title: Managed fields
    points: 10
    hours: 4
    star: true
    files: [managed-fields/field-set.ts, managed-fields/compare.ts, managed-fields/update.ts]
    tests: [tests/step-14-managed-fields.test.ts]
    hints:
      combine:
        question: >-
          A set of fields is a tree. Where do you have to look inside a node, and where can you keep it or leave it out
          as a whole?
        recipe: >-
          Go through the elements of `left`, then through those that only `right` has, and skip ".". `keep(true, false)`
          or `keep(false, true)` decides about a node of one tree. For a node of both, compute `member =
          keep(isMember(mine), isMember(other))` and `below = combine(mine, other, keep)`. The new node is `mine` if
          `below === mine` and `member === isMember(mine)`, and otherwise `nodeOf(member, below)`. If every node of
          `left` is still the same object, and none was added, return `left`.
      compareFields:
        question: >-
          You build two trees at once. A map of labels and a label in it are different fields. When is the map itself
          written or removed?
        recipe: >-
          For each pair of `pairsOf(type, before, after)`, use the pair's own `type`. If neither side has parts, put
          `EMPTY` into `removed` if `after` is undefined, and otherwise into `written` unless `isSameJson(before,
          after)`. For other pairs, call `compareFields`. The nodes are `nodeOf(before === undefined, inside.written)`
          and `nodeOf(after === undefined, inside.removed)`. Store a node under `pair.element` unless it is undefined.
      entriesAfterUpdate:
        question: >-
          The writer may have an entry already, and may have removed some of its own fields. Do you look for that entry
          before or after the entries have lost their fields?
        recipe: >-
          `flatMap` the entries with `withoutChanged(entry, changesIn(entry.apiVersion))`. If
          `changesIn(writer.apiVersion)` has no written fields, return them `inOrder`. Otherwise, find the writer's
          entry among the remaining ones. Replace it by `entryOf(writer, fields, now)`, where `fields` is the `union` of
          its fields and the written ones. Return `inOrder(capped(…))`.
  - id: "2.15"
    title: Server-side apply
    points: 10
    hours: 4.5
    star: true
    files: [managed-fields/fields-of.ts, managed-fields/merge.ts, managed-fields/apply.ts]
    tests: [tests/step-15-apply.test.ts]
    hints:
      fieldsOf:
        question: >-
          Each child has a type, and so has the value around it. Which of the two says whether the child is a field of a
          struct?
        recipe: >-
          Go through each `[element, child]` of `childrenOf(type, value)`. If the child has parts, its node is
          `nodeOf(type.shape !== 'struct', fieldsOf(child.type, child.value))`. An empty array whose type is no leaf has
          no node. All others have `EMPTY`. Store a node unless it is undefined.
      mergeApplied:
        question: >-
          A merge never removes anything. With which of the two values do you start, so that nothing can get lost? Are 0
          and false applied values?
        recipe: >-
          Follow the four cases in order, and compare with `=== undefined`. For the shapes list and set, return
          `mergeItems(type, live, applied)`. Otherwise, copy `live`, and set each applied field to
          `mergeApplied(type.field(name), live[name], value)`.
      mergeItems:
        question: >-
          Play the example of the comment on paper. When you reach b, the queue is x, d, b. Which queued item decides
          whether it is b's turn, and why is it not x?
        recipe: >-
          Make a `Map` of the live items by `itemElement`, a `Set` of the applied elements, and the queue. Write
          `putNext()`, which takes the first queued item and adds it; for the shape list, as `mergeApplied(type.items,
          itsLiveItem, item)`. Add a live item that is not in the set. For one that is, `find` the first queued item
          that is in the map. If that has the same element, call `putNext()` until it is added. At the end, empty the
          queue.
      appliedObject:
        question: >-
          Which fields has the manager applied before that nobody wants now? How can a struct be among them, although no
          manager owns it?
        recipe: >-
          Merge first. `unwanted` is `difference(withStructs(type, before), withStructs(type, wanted))`. Return
          `withoutFields(type, merged, unwanted) ?? {}`.
      entriesAfterApply:
        question: >-
          An update adds to the fields of its manager. Why must an apply replace them? What do you still need from the
          old entry?
        recipe: >-
          Find the old entry with `isSameWriter`. `flatMap` all others with `withoutChanged(entry,
          changesIn(entry.apiVersion))`. Unless `own` is empty, add `entryOf(writer, own, now ?? old?.time)`. Return the
          entries `inOrder`.
  - id: "2.16"
    title: Quotas and disruption budgets
    points: 10
    hours: 4
    star: true
    files: [counting/quotas.ts, counting/disruptions.ts]
    tests: [tests/step-16-counting.test.ts]
    hints:
      addedBy:
        recipe: >-
          Call `subtractAmounts(usage, before)`. Pass the result through `withoutNegatives` and `withoutZeros`.
      chargeQuota:
        question: >-
          A quota may be above its limit for pods already. Should that stop a ConfigMap? So which names do you compare
          with their limits?
        recipe: >-
          `requested = onlyNamed(added, Object.keys(hard))`, and `total = addAmounts(used, requested)`. The exceeded
          names are `namesAbove(onlyNamed(total, Object.keys(requested)), hard)`. Without any, return a copy whose
          `status.used` is `total`. Otherwise, print `requested`, `used` and `hard`, each with only those names.
      chargeAll:
        question: >-
          Two clients that read a number at the same moment see the same number. So where must the decision be made? If
          `decide` is called several times, which call counts?
        recipe: >-
          Loop over the names twice. First, return `why` if `chargeQuota(await store.read(name), added)` does not fit.
          In the second loop, declare `let why`, and await `store.update`. In `decide`, call `chargeQuota(current,
          added)`, set `why` each time (also to undefined), and return the new quota or `current`. After the update,
          return `why` if there is one.
      servesNobody:
        recipe: >-
          Return whether there is a `metadata.deletionTimestamp`, or `status?.phase` is one of the three phases. Name
          these three, because Running is not the only other one.
      mayGoUnhealthy:
        question: >-
          A pod has several conditions, or none. Which one says that it is healthy? Does AlwaysAllow say anything about
          a healthy pod?
        recipe: >-
          Return false if some condition has the type Ready and the status "True". Then return true for
          `budget.spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow'`. Otherwise, take both numbers from
          `budget.status`, with 0 for a missing one, and return `desiredHealthy > 0 && currentHealthy >=
          desiredHealthy`.
      takeDisruption:
        question: >-
          The function may be called again with a newer budget, so it changes nothing that it gets. Which three levels
          must you copy? Must the condition see the old number or the new one?
        recipe: >-
          Throw in the order of the comment. A missing `observedGeneration` is 0. Then make `taken = { ...status,
          disruptionsAllowed: disruptionsAllowed - 1, disruptedPods: { ...disruptedPods, [podName]: now } }`. Return `{
          ...budget, status: withDisruptionCondition(taken, now) }`.
  - id: "2.17"
    title: Custom resources
    points: 10
    hours: 2.5
    star: true
    files: [custom-resources/defaults-and-pruning.ts]
    tests: [tests/step-17-custom-resources.test.ts]
    hints:
      withDefaults:
        question: >-
          A schema has the same form as its values, so you go through both at once. Is it enough to look at the fields
          that the value has? Or at those that the schema lists?
        recipe: >-
          Without a schema, return the value. Map a list with `schema.items`. For a map, go through each name in the
          value or in `schema.properties`. `isMissing` is true for undefined, and for a null that has a schema which is
          not nullable. Call `withDefaults(isMissing ? fieldSchema?.default : given, fieldSchema)`, and add the result
          unless it is undefined.
      pruned:
        question: >-
          There are three cases: a list, a map, and everything else. A field of a map can stay for three reasons. Which
          of them must you ask about first?
        recipe: >-
          Map a list with `schema.items`, if there are any, and add `[index]` to the path. For each field of a map, ask
          in this order. Is the schema an embedded resource, and the field one of every object? Keep it. Has it a
          schema? Prune it. Does the schema keep unknown fields? Keep it. Otherwise, push its path to `removed`; there
          is no dot after an empty path.
  - id: "2.18"
    title: Admission webhooks
    points: 10
    hours: 2
    star: true
    files: [admission/webhooks.ts]
    tests: [tests/step-18-webhooks.test.ts]
    hints:
      ruleCovers:
        question: >-
          All lists of a rule must match, and in each list, one item is enough. Which small function does that for a
          list? What is the second half of "pods"?
        recipe: >-
          `const has = (list = [], wanted) => list.includes('*') || list.includes(wanted)`. For some item of
          `resources`, take `const [resource, subresource = ''] = item.split('/')`, and ask `has([resource],
          write.resource) && has([subresource], write.subresource)`. The scope matches if `scope === '*' || (scope ===
          'Namespaced') === write.namespaced`, where a missing one is "*".
      webhookConcerns:
        question: >-
          A namespace without labels is not the same as no namespace. How does `WriteFacts` tell them apart? Which
          selector matches everything?
        recipe: >-
          Take `{}` for a missing selector, and `[]` for missing rules. Connect three conditions with "and": some rule
          covers the write; `write.namespaceLabels` is undefined or matches; and some item of `write.objectLabels`
          matches.
      refusalOf:
        question: >-
          There are three kinds of answers: yes, no and none. For which of them does the `failurePolicy` matter?
        recipe: >-
          First handle `'problem' in answer`. Then return undefined if the response is `allowed`. Otherwise, the
          explanation is `status.message || status.reason`, and the code is `Math.max(status.code ?? 0, 400)`.
  - id: "2.19"
    title: A whole API server
    points: 30
    hours: 6
    whole: true
    files: [small-api-server.ts]
    tests: [tests/step-19-small-api-server.test.ts]
    hints:
      startApiServer:
        question: >-
          Remember nothing: another server writes to the same store. What do update, patch, delete and bind have in
          common? Each reads an object, decides, and writes. What can happen between the read and the write, and how
          does the store tell you?


          A watch must tell its client when an object enters or leaves the selection. Which two values does it need for
          that? And the store compares one key at a time: how can it decide who gets an address?
        recipe: >-
          `decode(json, revision)` parses, and sets `metadata.resourceVersion`. `get` lists with the key as prefix, and
          picks the exact key. `create` puts with revision 0. For a Service, it first puts a key such as `/ips/ADDRESS`
          with revision 0, and draws again until that succeeds.


          Write `change(ref, edit)` for update, patch, delete and bind: get the object, let `edit` check it and make the
          next version, and compare-and-put with the revision that you have read. If that does not succeed, begin again
          with the get. Return early if `isSameJson(next, old)`.


          `patch` is a `change`: apply the patch, check `uid` and `resourceVersion` of the result against the old
          object, then take either only its status, or all but the status and the server's fields. `update` is a patch
          that returns its argument.


          In `watch`, decode both values with the change's revision. If only the new one matches, the event is ADDED; if
          both do, MODIFIED; if only the old one does, DELETED.
