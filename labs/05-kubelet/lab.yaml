number: 5
title: Kubelet
core:
  steps: ["5.4", "5.2", "5.5"]
  built: >-
    You have built the mind of a kubelet. It decides from what really runs, restarts a crashing container with
    patience, and notices each change even if no event reports it.
steps:
  - id: "5.1"
    title: Node registration and heartbeats
    points: 10
    hours: 4.5
    files: [node-status.ts]
    order: [renewedLease, nodeConditions, newNode]
    tests: [tests/step-1-node.test.ts]
    hints:
      renewedLease:
        question: >-
          There are two cases: a Lease exists, or it does not. What is the same in both? Try `new
          Date(nowMs).toISOString()`, and count the digits after the point.
        recipe: >-
          `metadata` is `existing?.metadata`, or a new one with the name, the namespace and `ownerReferences`
          (apiVersion, kind, name and uid of the Node). `spec` is `{...existing?.spec, holderIdentity,
          leaseDurationSeconds, renewTime}`. For `renewTime`, take the ISO time and replace its `Z` by `000Z`.
      nodeConditions:
        question: >-
          A condition has two times. Which is always the current time (`formatTime`), and which may come from the
          previous condition of the same type?
        recipe: >-
          Let `own = verdicts(notReady)`. Map each of them to `{type, status, lastHeartbeatTime: now,
          lastTransitionTime, reason, message}`, where `lastTransitionTime` is the previous condition's if the status
          is equal, and otherwise now. Then append the previous conditions whose type is not in `own`.
      newNode:
        question: >-
          You return one plain object, and each field of `Machine` has a place in it. Let your editor suggest the
          fields of `spec`, `status` and `nodeInfo`.
        recipe: >-
          The labels and the annotation are those of the comment. `metadata` also has the name. `spec` has `podCIDR` and
          `podCIDRs`. `status` is `{...nodeResources(machine), conditions, addresses, daemonEndpoints, nodeInfo}`.
          `addresses` has `{type: 'InternalIP', address: machine.ip}`, and the port is in
          `daemonEndpoints.kubeletEndpoint.Port`.
  - id: "5.2"
    title: Pod sync and restart policy
    points: 20
    hours: 6
    files: [restart-policy.ts, pod-actions.ts]
    tests: [tests/step-2-pod-actions.test.ts]
    hints:
      shouldRestart:
        question: >-
          Which cases have an answer before you even look at the restart policy? One of them is about the pod, and the
          others about the container's newest attempt.
        recipe: >-
          Return false if the pod has a `deletionTimestamp`. Then take `latestContainer(status, containerName)`. If
          there is none, return true. If it runs, return false. If its state is not CONTAINER_EXITED, return true.
          Otherwise: false under Never, `exitCode !== 0` under OnFailure, and else true.
      sandboxToCreate:
        question: >-
          The list begins with the newest sandbox. Which two things must be true so that the pod can keep it?
        recipe: >-
          Without a sandbox, return `{ create: true, attempt: 0 }`. Otherwise, `create` is true if the state of
          `sandboxes[0]` is not SANDBOX_READY, or if more than one sandbox has that state. `attempt` is its
          `metadata.attempt`, plus 1 if `create` is true. `sandboxId` is its id in both cases.
      initProgress:
        question: >-
          Do not ask what has happened. Ask how far the pod has come in its newest sandbox: which is the last
          container that has an attempt there, and how is that attempt?
        recipe: >-
          Keep only the containers whose `podSandboxId` is the newest sandbox's. If an app container is among them,
          return `done`. Else find the last init container that has an attempt there. There is none: `start` the
          first, or `done` if the pod has none. Otherwise, look at its newest attempt. It runs: `wait`. It has exited
          with 0: `start` the next one, or `done` if there is none. It has exited with another code: `failed` under
          Never, else `start` it again. It never started: `start` it.
      computePodActions:
        question: >-
          Begin with the sandbox, because containers need one. Then look at the init containers, and only then at the
          app containers. Which of your three functions answers each question? And what must you count to know that
          the pod has ended?
        recipe: >-
          Every result has `attempt` and `sandboxId` of `sandboxToCreate`. With a new sandbox, list what would run in
          it: under Never, nothing if the pod has containers already; under OnFailure, not those whose newest attempt
          is CONTAINER_EXITED with 0. If anything is left, and the pod has init containers, the list is the first of
          them alone. Return `killPod: true`, and `createSandbox` if the list is not empty.


          Without a new sandbox, follow `initProgress`. When it is `done`, loop over the app containers. Not running
          and `shouldRestart`: start. Running, but `definitionChanged`: kill, and start again. Running, but its id is
          in `failedProbes`: kill, and start again except under Never. Any other running container keeps running.
          `killPod` is true if none keeps running and none is to start.
  - id: "5.3"
    title: Pod sandboxes and the container runtime
    points: 15
    hours: 6.5
    files: [docker-options.ts, docker-status.ts, docker-runtime.ts, pod-ips.ts]
    tests: [tests/step-3-docker.test.ts, tests/step-3-runtime.docker.test.ts]
    hints:
      sandboxOptions:
        question: >-
          There are two kinds of sandboxes: with an address, and without one. Which fields do both have? The type
          `ContainerCreateBody` lets your editor suggest Docker's fields.
        recipe: >-
          Both kinds have `Image: place.sandboxImage`, `HostConfig.IpcMode: 'shareable'`, and `Labels`:
          `labelsOf(config, place)`, with the type `podsandbox`, the attempt as a string, and `config.ip ?? ''`.
          Without an address, add only `HostConfig.NetworkMode`, which is `container:` and `place.nodeContainer`. With
          one, add `Hostname`, `Env: ['NODE_IP=…']` with `place.nodeIp`, `NetworkMode: place.network` and `CapAdd:
          ['NET_ADMIN']` in `HostConfig`, and the address in
          `NetworkingConfig.EndpointsConfig[place.network].IPAMConfig.IPv4Address`.
      containerOptions:
        question: >-
          Go through the table row by row. A field that is `undefined` is not sent, so most rows need no `if`. Which
          fields depend on two values of the config?
        recipe: >-
          `Entrypoint` is `command && [...command]`. `Cmd` is `[...(args ?? [])]` if there is `args` or `command`, and
          else undefined. `NetworkMode` and `IpcMode` are `container:` and `sandboxId`. `Memory` and `MemorySwap` are
          both `memoryLimitBytes`. `CpuPeriod` is `cpuQuotaUs && (cpuPeriodUs ?? 100_000)`. `Labels` has
          `...sandboxIdentity(sandbox)`, `...labelsOf(config, place)`, the type `container`, the sandbox's id, and the
          attempt as a string. Copy the other fields as the table says.
      containerStatus:
        question: >-
          `containerFromSummary` already reads the labels and the state. Which fields are left? Which of them have a
          value only after the container has exited?
        recipe: >-
          Begin with `containerFromSummary({ Id, Created: 0, State: State.Status, Labels: Config.Labels })`. Add
          `createdAtMs` and `startedAtMs` with `parseTime`, `image: Config.Image`, `imageRef: inspection.Image` and
          `message: State.Error`. If its `state` is CONTAINER_CREATED and `State.Error` is not empty, it is
          CONTAINER_EXITED with 128 and `StartError`, finished at `createdAtMs`. If its `state` is CONTAINER_EXITED,
          take the end and the code from `State`, and the reason `OOMKilled` if that is set, else `Completed` or
          `Error`. Otherwise, these three are 0, 0 and empty.
      createOnce:
        question: >-
          Simply try to create the container. Which error is good news, and which method of `DockerEngine` finds a
          container by its name?
        recipe: >-
          `return await docker.createContainer(name, body)` inside `try`. In `catch`, throw the error again unless it
          is a `DockerError` with `statusCode` 409. Then call `docker.inspectContainer(name)`, and return its `Id`. If
          it finds nothing, throw the error.
      nextPodIp:
        question: >-
          An address is a number (`toNumber`), and a range /29 has 2 ** (32 - 29) of them. How many can pods use?
          Think of these as a ring, and walk around it once.
        recipe: >-
          The first usable address is `first = toNumber(base) + 2`, and there are `count = 2 ** (32 - bits) - 3`.
          Begin at `start = toNumber(last) - first + 1`, or at 0 without `last`. For each `step` from 0 to `count -
          1`, return `toText(first + ((start + step) % count))` unless it is taken.
  - id: "5.4"
    title: CrashLoopBackOff and restart delay
    points: 10
    hours: 2.5
    files: [backoff.ts]
    tests: [tests/step-4-backoff.test.ts]
    hints:
      Backoff.remainingMs:
        question: >-
          You need no timer: the key's entry has the delay, and the time at which it was set. When does the waiting
          end? And between which two times did the container run?
        recipe: >-
          Return 0 if the key has no entry, or if `sinceMs - entry.updatedMs > FORGIVEN_AFTER_MS`. Otherwise, return
          `Math.max(0, sinceMs + entry.pauseMs - nowMs)`.
      Backoff.next:
        question: >-
          You get two times. Which one ends the last run, and which one begins the next run?
        recipe: >-
          `pauseMs` is `FIRST_BACKOFF_MS` if the key has no entry, or if `sinceMs - entry.updatedMs >
          FORGIVEN_AFTER_MS`. Otherwise, it is `Math.min(2 * entry.pauseMs, MAX_BACKOFF_MS)`. Store it with
          `updatedMs: nowMs`.
      decideStart:
        question: >-
          The kubelet asks again and again while a container waits. In which one of the three cases may the delay
          change?
        recipe: >-
          Start if `lastFinishedMs` is undefined. Else ask `remainingMs(key, lastFinishedMs, nowMs)`. If it is 0, call
          `next` with the same arguments, and start. Otherwise, it is `retryAfterMs`, and the message has
          `formatDuration(backoff.pauseMs(key))`.
  - id: "5.5"
    title: Pod lifecycle event generator (PLEG)
    points: 10
    hours: 1.5
    files: [pleg.ts]
    tests: [tests/step-5-pleg.test.ts]
    hints:
      lifecycleEvents:
        recipe: >-
          Return no events if the states are equal. Otherwise, `switch` on the new state. For `non-existent`, put
          ContainerDied before ContainerRemoved, unless the old state was `exited`.
      diffRelist:
        question: >-
          A container that is missing in one of the lists has a state there, too. Which ids must you look at, so that
          you miss neither new containers nor removed ones?
        recipe: >-
          Make two Maps from id to state, and one Map from id to pod over `[...before, ...after]`: its order is the
          right one. For each of its entries, call `lifecycleEvents` with the two states, or `non-existent` for a
          missing one. `flatMap` joins the results.
      podsToSync:
        recipe: >-
          Filter the ContainerRemoved events out, and map the others to their `podUid`. `[...new Set(…)]` keeps each
          one once, in order.
  - id: "5.6"
    title: Pod phase, conditions and container states
    points: 20
    hours: 6
    files:
      - status/container-statuses.ts
      - status/phase.ts
      - status/conditions.ts
      - status/qos.ts
    tests: [tests/step-6-status.test.ts]
    hints:
      apiState:
        recipe: >-
          Return an object with exactly one field: `running` for CONTAINER_RUNNING, `terminated` for CONTAINER_EXITED,
          and else `waiting`. `formatTime` writes the times. `containerID` is `${runtimeName}://${attempt.id}`, and
          `message` is `attempt.message || undefined`.
      containerStatus:
        question: >-
          Begin with the usual case, in which the two newest attempts give `state` and `lastState`. Then think of a
          container that waits for its restart. Its `state` says why it waits. Where does the end of its newest
          attempt go?
        recipe: >-
          Take `[newest, previous] = attemptsOf(runtime, name)`. `state` is `apiState(newest, …)`, and `lastState` is
          `apiState(previous, …)` if that has exited, else `{}`. Then, if `waiting[name]` exists and `shouldRestart`
          is true: move a terminated `state` to `lastState`, and make the reason the `state`, with `message ||
          undefined`. The probes are `probes[newest.id]`. `started`: it runs, and their `started` is not false.
          `ready`: it is started, and their `ready` is not false. `restartCount` is `newest?.metadata.attempt ?? 0`.
      initContainerStatus:
        recipe: >-
          Call `containerStatus` with `probes: {}` in its input. In the result, replace `ready` by whether
          `state.terminated?.exitCode` is 0.
      podPhase:
        question: >-
          A container in a crash loop is `waiting`, and so is one that has never run. Which field tells them apart?
          `exitCode` already looks there.
        recipe: >-
          Write one `if` for each rule, in their order. A container has succeeded if `exitCode` is 0, and has failed
          if it is any other number, but not if it is undefined. It waits for its first start if it is `waiting` and
          its `exitCode` is undefined. For rule 5, return Running if one container runs, if the policy is Always or
          missing, or if it is OnFailure and not all have succeeded.
      initialized:
        recipe: >-
          Answer for the phase Succeeded first. Then collect the names of the init containers that are not `ready`. If
          there are none, the status is True. Otherwise, the message has `names.join(' ')` in brackets.
      containersReady:
        recipe: >-
          Answer for the phases Succeeded and Failed first. Then collect the names of the containers that are not
          `ready`. If there are none, the status is True. Otherwise, the message has `names.join(' ')` in brackets.
      condition:
        question: >-
          Which of the previous conditions matters, and which single field can you take from it?
        recipe: >-
          Find the previous condition with this `type`. If its `status` equals the verdict's, keep its
          `lastTransitionTime`, and otherwise use `formatTime(nowMs)`. Return `{ type, ...verdict, lastProbeTime:
          NO_TIME, lastTransitionTime }`.
      qosClass:
        question: >-
          Think of a table with a row for each container and resource, and two columns: limit and request. What must
          hold in every row for BestEffort, and what for Guaranteed?
        recipe: >-
          For each init container and app container, and each of `RESOURCES`, get `limit` and `request` with `amount`.
          If all are undefined, return BestEffort. If each `limit` is defined and equals `request ?? limit`, return
          Guaranteed. Otherwise, return Burstable.
  - id: "5.7"
    title: Graceful termination
    points: 10
    hours: 3.5
    files: [termination.ts, status/settle.ts]
    tests:
      - tests/step-7-termination.test.ts
      - tests/step-7-kubelet.wire.test.ts
      - tests/step-7-kubelet.docker.test.ts
    hints:
      gracePeriodSeconds:
        question: >-
          Three values compete. In which order do you ask them, and what must happen if one of them is 0?
        recipe: >-
          Take `deletionGracePeriodSeconds ?? terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS`. Use `Math.max`
          with `MINIMUM_GRACE_SECONDS`.
      graceAfterHook:
        recipe: >-
          Subtract `Math.floor(hookMs / 1000)`, and use `Math.max` with `MINIMUM_GRACE_AFTER_HOOK_SECONDS`.
      planTermination:
        recipe: >-
          Filter the containers that are CONTAINER_RUNNING, and map each to its `id`, its `metadata.name` and
          `gracePeriodSeconds(pod)`. Filter the sandboxes that are SANDBOX_READY, and map each to its `id`.
      mayBeDeleted:
        question: >-
          When the object is gone, another pod with the same name may start. What of this pod could still be in its
          way, besides its containers?
        recipe: >-
          Three things must hold: there is a `deletionTimestamp`, no container is CONTAINER_RUNNING, and no sandbox is
          SANDBOX_READY.
      settleStatuses:
        question: >-
          Which statuses do you change at all? And where can you see whether such a container has run before?
        recipe: >-
          Map the statuses. Return one without `state.waiting` as it is. Copy any other with `state: { terminated }`,
          `lastState: {}`, `ready: false` and `started: false`. `terminated` is `lastState?.terminated`, or else the
          one of the comment, with the exit code 137.
  - id: "5.8"
    title: Container logs and exec
    points: 15
    hours: 5
    files: [container-logs.ts, remote-command.ts]
    tests: [tests/step-8-logs-exec.test.ts, tests/step-8-server.wire.test.ts]
    hints:
      parseLogOptions:
        question: >-
          Each parameter is a string from outside, or is missing. What does `Number` make of "1.5" and of "", and
          `parseInt` of "10x"? And which option may be 0?
        recipe: >-
          Check the options in the order of the table, and return at the first one that is there and wrong. `/^\d+$/`
          matches whole numbers, and `Date.parse` returns NaN for what is no time. In the result, a missing number is
          undefined, and `sinceMs` is `nowMs - 1000 * sinceSeconds`, or the parsed `sinceTime`.
      attemptForLogs:
        question: >-
          First leave out the attempts that do not count. Then only the two newest matter. When is the newest one
          already the previous one?
        recipe: >-
          Leave out the attempts that are CONTAINER_CREATED. Without `previous`, take the first. With `previous`, take
          the first if it is CONTAINER_EXITED and there is a `waitingReason`, and else the second. If that attempt
          does not exist, return the message.
      formatLogEntry:
        recipe: >-
          Return `${time} ${text}` with `timestamps`, and otherwise `text`. Add no newline, and remove none.
      cutToLimit:
        question: >-
          A character can have several bytes. So which comes first: the cut, or the conversion to bytes?
        recipe: >-
          `new TextEncoder().encode(text)` gives the bytes. `subarray(0, limitBytes)` cuts them, and keeps all if the
          limit is undefined.
      encodeFrame:
        recipe: >-
          Make a `Uint8Array` that is one byte longer than the content. Its first byte is `channel`, and
          `frame.set(bytes, 1)` copies the rest.
      decodeFrame:
        question: >-
          A frame is its first byte and the rest. It comes from outside: what happens in your code if the rest is `{`,
          or `null`?
        recipe: >-
          Look at `frame[0]`. For `channels.stdin`, the bytes are `frame.subarray(1)`. `CLOSE_CHANNEL` needs `frame[1]
          === channels.stdin`. For `channels.resize`, decode the rest with a `TextDecoder`. Inside `try`, parse it,
          and check that `Width > 0 && Height > 0`. Everything else is `unknown`.
      exitStatus:
        recipe: >-
          Both results have `metadata: {}`. A failure has `details: { causes: [{ reason: 'ExitCode', message }] }`,
          and this message is the code as a string.
  - id: "5.9"
    title: Liveness, readiness and startup probes
    points: 10
    hours: 1.5
    star: true
    files: [probes.ts]
    tests: [tests/step-9-probes.test.ts, tests/step-9-probes.wire.test.ts]
    hints:
      initialProbeState:
        question: >-
          The kubelet kills a container whose liveness result is `failure`, and sends traffic to one whose readiness
          result is `success`. Which results prevent both?
        recipe: >-
          `result` is `success` for liveness, `failure` for readiness, and `unknown` for startup. `lastAnswer` is
          undefined, and `inARow` is 0.
      observeAnswer:
        question: >-
          The state has three values. Which of them change with every answer, and which only when the threshold is
          reached?
        recipe: >-
          `inARow` is one more than before if the answer equals `lastAnswer`, and otherwise 1. Take the threshold for
          this answer, with its default. `result` is the answer if `inARow >= threshold`, and otherwise stays.
          `lastAnswer` is the answer.
      isProbeDue:
        question: >-
          One condition is the same for all three kinds. The other one depends on `hasStarted`: which probe is needed
          only before that, and which only after it?
        recipe: >-
          Return false if `nowMs < startedAtMs + initialDelaySeconds * 1000`, with 0 for a missing delay. After that,
          the startup probe runs while `hasStarted` is false, and the others run while it is true.
  - id: "5.10"
    title: Sidecar containers
    points: 10
    hours: 2
    star: true
    files: [sidecars.ts]
    tests: [tests/step-10-sidecars.test.ts]
    hints:
      asInitContainer:
        question: >-
          The comment lists three situations of a sidecar, and what must happen in each. Which row of the table leads
          to that action under every restart policy?
        recipe: >-
          If the sidecar does not run, return a copy with CONTAINER_CREATED. If it runs and has started, return a copy
          with CONTAINER_EXITED and `exitCode: 0`. Otherwise, return it unchanged.
      sidecarsToRestart:
        question: >-
          Write all containers of the pod in a row, in the order in which they start. How far has the pod come in its
          newest sandbox? Only sidecars before that place are your job.
        recipe: >-
          Keep only the attempts whose `podSandboxId` is the newest sandbox's. Put `initContainers` and `containers`
          into one list, and find the last one with an attempt (`findLastIndex`). If there is none, return nothing. Of
          those before it, take the sidecars whose newest attempt is missing or does not run.
      stopOrder:
        question: >-
          `running` says which containers stop. But which list says in which order the sidecars stop?
        recipe: >-
          Take the names of the sidecars from `initContainers`, and keep those that are in `running`. The other names
          of `running` are the first group. Then each sidecar is a group, in reverse. Leave out the first group if it
          is empty.
  - id: "5.11"
    title: Node-pressure eviction
    points: 10
    hours: 1
    star: true
    files: [eviction.ts]
    tests: [tests/step-11-eviction.test.ts]
    hints:
      isBelowThreshold:
        recipe: >-
          A threshold that ends with `%` is `capacityBytes * Number.parseFloat(threshold) / 100` bytes, and any other
          is `memoryBytes(threshold)`. Return whether `availableBytes` is less than that.
      hasPressure:
        recipe: >-
          Return true if `lastBelowMs` is not undefined, and `nowMs - lastBelowMs` is less than
          `PRESSURE_TRANSITION_MS`.
      evictionOrder:
        question: >-
          Begin with the comparison of two pods: `sort` takes a function that returns a number. Which operator
          continues with the next comparison when the one before is 0?
        recipe: >-
          `filter` the critical pods out, which also makes a copy. Then sort by "uses more than requested" (as 1 or 0,
          the larger first), `||` priority (the smaller first), `||` `usedBytes - requestedBytes` (the larger first).
  - id: "5.12"
    title: Image pull policy and ImagePullBackOff
    points: 10
    hours: 1.5
    star: true
    files: [image-pull.ts]
    tests: [tests/step-12-image-pull.test.ts]
    hints:
      decideImage:
        question: >-
          Ask three questions, in this order: may the image that is there be used? Is a pull forbidden? Is the pause
          after the last failure over?
        recipe: >-
          If the image is present and the policy is not `Always`, `use` it. Otherwise, under `Never`, `wait` as
          `ErrImageNeverPull`, for `LOOK_AGAIN_MS`. The rest of the pause is `failure.atMs + failure.pauseMs - nowMs`.
          If there is no failure, or the rest is not more than 0, `pull`. Otherwise, `wait` for that rest as
          `ImagePullBackOff`.
      pullFailure:
        recipe: >-
          `pauseMs` is `FIRST_BACKOFF_MS` without a previous failure, and otherwise `Math.min(previous.pauseMs * 2,
          MAX_BACKOFF_MS)`. The time and the message are the new ones.
  - id: "5.13"
    title: Pod workers
    points: 10
    hours: 1.5
    star: true
    files: [pod-worker.ts]
    tests: [tests/step-13-pod-worker.test.ts]
    hints:
      nextStep:
        question: >-
          The worker has four facts. Which of them decides alone, whatever the others say? Begin with that one.
        recipe: >-
          If `isSyncing`, sleep with `wakeAfterMs: undefined`. If `hasNews`, sync. If `failures > 0`, sleep for
          `Math.min(FIRST_RETRY_MS * 2 ** (failures - 1), MAX_RETRY_MS)`. Otherwise, sleep for `resyncAfterMs`.
      mergeUpdate:
        question: >-
          Start with the update, and replace only the two fields that belong to the deletion. Is a grace period of 0
          there, or is it missing?
        recipe: >-
          Return `update` if `known` has no `deletionTimestamp`. Otherwise, copy the update and its metadata.
          `deletionTimestamp` is the update's `??` the known one. Collect the grace periods that are not undefined in
          a list, and take `Math.min` of it if it is not empty.
  - id: "5.14"
    title: Atomic updates of volumes
    points: 10
    hours: 1
    star: true
    files: [volume-update.ts]
    tests: [tests/step-14-volume-update.test.ts]
    hints:
      updatePlan:
        question: >-
          Nobody sees the new files until `..data` leads to them. So what can you do before that moment, and what must
          wait until after it? And how does `..data` get its new target without a gap?
        recipe: >-
          The list is: `write` into `next`; `link` with the path `NEW_DATA` and the target `next`; `rename` from
          `NEW_DATA` to `DATA`; for each of `newNames`, a `link` with the target `${DATA}/${name}`; and a `remove` for
          each name of `present` that is neither `DATA` nor among `newNames`.
  - id: "5.15"
    title: A whole kubelet
    points: 30
    hours: 7.5
    whole: true
    files: [small-kubelet.ts]
    tests: [tests/step-15-small-kubelet.test.ts]
    hints:
      runKubelet:
        question: >-
          Remember nothing about containers. Write one function for one pod, which asks the runtime what the pod has,
          takes the missing steps, and writes the status if it differs. Is it right wherever an earlier call of it was
          interrupted? The heartbeat is a loop of its own.


          In each pass, call that function for each pod without awaiting it. How do you keep two calls for one pod
          apart? All that you need to know about a container is in the newest one with its name. And who finds the
          sandboxes whose pod is gone?
        recipe: >-
          A pass: for each cached pod, start `syncPod` in `loop.attempt` without awaiting it, and keep a set of the
          uids for which it is still running. Then list all sandboxes, and remove those whose `podUid` is in no cached
          pod.


          `syncPod`: with a `deletionTimestamp`, stop all containers together with `deletionGracePeriodSeconds`,
          remove the sandboxes, and delete with `gracePeriodSeconds: 0` and the uid. Return for Succeeded and Failed.
          Otherwise, find the containers that are due. Look at the newest one with each name, in all sandboxes of the
          pod: none or `created` means due. `exited` means ask the policy, and wait from `finishedAtMs` for a time
          that doubles with `restartCount`, from ten seconds to five minutes.


          If any are due, take the sandbox that `isRunning`, or run one. For each, in `loop.attempt`, create it unless
          its newest one is `created`, and start it. List again, build the status, and update unless
          `hasFields(pod.status, status)`.


          The heartbeat, every 10 seconds in `loop.attempt`: get or create the Node, and update its status if it
          differs. Get and update, or create, the Lease, with `new Date(clock.now()).toISOString().replace('Z',
          '000Z')`.
