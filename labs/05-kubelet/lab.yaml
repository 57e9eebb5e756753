number: 5
title: Kubelet
core:
  steps: ["5.4", "5.2", "5.5"]
  firstTask:
    part: decideStart
    goal: restart a crashed container on time
    minutes: 30
    clusterNeeds: kubectl
  built: >-
    You have built the decisions of a kubelet. It compares each pod with what really runs, so it can be killed at any
    moment. It restarts a crashing container less and less often, and notices a container's end even if nobody saw it.
steps:
  - id: "5.1"
    title: Node registration and heartbeats
    points: 10
    hours: 1.5
    files: [node-status.ts]
    size: { functions: 1, lines: 22 }
    tests: [tests/step-1-node.test.ts]
    hints:
      nodeConditions:
        question: >-
          Your result replaces the whole list. What in `previous` would be lost if you built it only from `verdicts`?
        plan: >-
          Compare each verdict with the previous condition of the same type. If only the reason or the message
          differs, the old transition time stays. Another status, or no previous condition, is a transition now.
          Conditions of other types are copied to the end.
        recipe: >-
          Let `own = verdicts(notReady)`. Map each of them to `{type, status, lastHeartbeatTime: now,
          lastTransitionTime, reason, message}`, where `lastTransitionTime` is the previous condition's if the status
          is equal, and otherwise now. Then append the previous conditions whose type is not in `own`.
  - id: "5.2"
    title: Pod sync and restart policy
    changed:
      2.0.0: >-
        `initProgress` counts an init container with the reason `OOMKilled` as failed, even if its exit code is 0.
    points: 20
    hours: 6.5
    files: [restart-policy.ts, pod-actions.ts]
    size: { functions: 4, lines: 91 }
    tests: [tests/step-2-pod-actions.test.ts]
    hints:
      shouldRestart:
        question: >-
          Which cases have an answer before you even look at the restart policy? One of them is about the pod, and the
          others about the container's newest attempt.
        plan: >-
          Only the newest attempt counts. A pod that is being deleted starts nothing. A container without an attempt,
          or with one that never started, starts. One that runs does not. Only for one that has exited, ask the
          policy.
        recipe: >-
          Return false if the pod has a `deletionTimestamp`. Then take `latestContainer(status, containerName)`. If
          there is none, return true. If it runs, return false. If its state is not CONTAINER_EXITED, return true.
          Otherwise: false under Never, `exitCode !== 0` under OnFailure, and else true.
      sandboxToCreate:
        question: >-
          The list begins with the newest sandbox. Which two things must be true so that the pod can keep it?
        plan: >-
          The pod needs a new sandbox when it has none, when the newest is not ready, or when several are ready. The
          new attempt follows that of the newest sandbox. The length of the list says nothing about it.
        recipe: >-
          Without a sandbox, return `{ create: true, attempt: 0 }`. Otherwise, `create` is true if the state of
          `sandboxes[0]` is not SANDBOX_READY, or if more than one sandbox has that state. `attempt` is its
          `metadata.attempt`, plus 1 if `create` is true. `sandboxId` is its id in both cases.
      initProgress:
        question: >-
          You cannot see what has happened, only what is there. If a container exists in the newest sandbox, what does
          that prove about those before it?
        plan: >-
          Ignore all attempts in other sandboxes. A container is created only after all before it have succeeded. So
          if an app container has an attempt, the init containers are done. Otherwise, find the last init container
          that has one: its newest attempt decides whether to wait, to start it, or to go on with the next.
        recipe: >-
          Keep only the containers whose `podSandboxId` is the newest sandbox's. If an app container is among them,
          return `done`. Else find the last init container that has an attempt there. There is none: `start` the
          first, or `done` if the pod has none. Otherwise, look at its newest attempt. It runs: `wait`. It has exited
          with 0, and its `reason` is not OOMKilled: `start` the next one, or `done` if there is none. It has exited in
          another way: `failed` under Never, else `start` it again. It never started: `start` it.
      computePodActions:
        question: >-
          Containers need a sandbox, and app containers need the init containers. Which of your three functions
          answers each question? And how do you know that the pod has ended?
        plan: >-
          There are three cases. With a new sandbox, everything is killed first, so do not ask `shouldRestart`: each
          app container is left to run, unless the policy has finished it. If none is left, create no sandbox.
          Otherwise, while the init containers are not done, they alone decide. After that, judge each app container
          on its own, and kill the pod if none goes on running and none is to start.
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
    hours: 2.5
    files: [docker-runtime.ts, pod-ips.ts, docker-options.ts, docker-status.ts]
    size: { functions: 2, lines: 18 }
    tests: [tests/step-3-docker.test.ts, tests/step-3-runtime.docker.test.ts]
    hints:
      createOnce:
        question: >-
          The second kubelet remembers nothing. Who does know that the container exists, and how does that show?
        plan: >-
          Simply try to create the container. A conflict is good news: the name identifies the attempt, so an earlier
          kubelet has created this very container. Look it up by its name. Every other error goes to the caller.
        recipe: >-
          `return await docker.createContainer(name, body)` inside `try`. In `catch`, throw the error again unless it
          is a `DockerError` with `statusCode` 409. Then call `docker.inspectContainer(name)`, and return its `Id`. If
          it finds nothing, throw the error.
      nextPodIp:
        question: >-
          The lowest free address may have been released a moment ago. You have no history, only `last`. Which
          addresses had their turn longest ago?
        plan: >-
          Think of the usable addresses as a ring of numbers (`toNumber`). Begin after `last`, walk around the ring
          once, and take the first address that is free. `last` itself comes at the very end.
        recipe: >-
          The first usable address is `first = toNumber(base) + 2`, and there are `count = 2 ** (32 - bits) - 3`.
          Begin at `start = toNumber(last) - first + 1`, or at 0 without `last`. For each `step` from 0 to `count -
          1`, return `toText(first + ((start + step) % count))` unless it is taken.
  - id: "5.4"
    title: CrashLoopBackOff and restart delay
    points: 10
    hours: 3
    files: [backoff.ts]
    size: { functions: 3, lines: 23 }
    order: [decideStart, Backoff.next, Backoff.remainingMs]
    tests: [tests/step-4-backoff.test.ts]
    hints:
      decideStart:
        question: >-
          The kubelet asks again and again while a container waits. At which of these calls may the delay change? And
          what tells two containers apart?
        plan: >-
          A first start does not touch the back-off. Any other start must wait for the rest of its delay. Only when
          the container really starts, set the next delay. The key consists of the pod's uid, the container's name and
          its hash, with slashes between them.
        recipe: >-
          Start if `lastFinishedMs` is undefined. The key is `${podUid}/${containerName}/${containerHash}`. Ask
          `remainingMs(key, lastFinishedMs, nowMs)`. If it is 0, call `next` with the same arguments, and start.
          Otherwise, it is `retryAfterMs`, and the message has `formatDuration(backoff.pauseMs(key))`.
      Backoff.next:
        question: >-
          You get two times. Which one ends the last run, and which one begins the next run?
        plan: >-
          Store the new delay in the key's entry, with the time of this restart. At the next call, that time is the
          beginning of the run, and `sinceMs` is its end. A new key, or a run that was long enough, gives the first
          delay. Otherwise, double the delay up to the limit.
        recipe: >-
          `pauseMs` is `FIRST_BACKOFF_MS` if the key has no entry, or if `sinceMs - entry.updatedMs >
          FORGIVEN_AFTER_MS`. Otherwise, it is `Math.min(2 * entry.pauseMs, MAX_BACKOFF_MS)`. Store it with
          `updatedMs: nowMs`.
      Backoff.remainingMs:
        question: >-
          You need no timer: the key's entry has the delay, and the time at which it was set. When does the waiting
          end? And between which two times did the container run?
        plan: >-
          The run lasted from the time in the entry to the crash. If it was long enough, or if there is no entry,
          nothing is left. Otherwise, the waiting ends one delay after the crash.
        recipe: >-
          Return 0 if the key has no entry, or if `sinceMs - entry.updatedMs > FORGIVEN_AFTER_MS`. Otherwise, return
          `Math.max(0, sinceMs + entry.pauseMs - nowMs)`.
  - id: "5.5"
    title: Pod lifecycle event generator (PLEG)
    points: 10
    hours: 1.5
    files: [pleg.ts]
    size: { functions: 2, lines: 19 }
    tests: [tests/step-5-pleg.test.ts]
    hints:
      lifecycleEvents:
        question: >-
          A container runs in the old list, and is missing in the new one. What must have happened to it in between?
          Would `podsToSync` notice?
        plan: >-
          An unchanged state gives no event. Otherwise, the new state decides. A container that has vanished must have
          ended first, so report its death before its removal, unless the old list has already shown it as exited.
        recipe: >-
          Return no events if the states are equal. Otherwise, `switch` on the new state. For `non-existent`, put
          ContainerDied before ContainerRemoved, unless the old state was `exited`.
      diffRelist:
        question: >-
          A container that is missing in one of the lists has a state there, too. Which ids must you look at, so that
          you miss neither new containers nor removed ones?
        plan: >-
          Go through the ids of both lists, each once: first those of the old list, then the new ones. A container
          that is missing in a list is `non-existent` there. `lifecycleEvents` does the rest.
        recipe: >-
          Make two Maps from id to state, and one Map from id to pod over `[...before, ...after]`: its order is the
          right one. For each of its entries, call `lifecycleEvents` with the two states, or `non-existent` for a
          missing one. `flatMap` joins the results.
  - id: "5.6"
    title: Pod phase, conditions and container states
    changed:
      2.0.0: >-
        The tests of `qosClass` now check that a request of zero does not equal its limit, and that 1073741824 equals
        1Gi.
    points: 20
    hours: 4
    files:
      - status/container-statuses.ts
      - status/phase.ts
      - status/conditions.ts
      - status/qos.ts
    size: { functions: 4, lines: 60 }
    tests: [tests/step-6-status.test.ts]
    hints:
      containerStatus:
        question: >-
          Begin with a container that runs. Then think of one that waits for its restart. Its `state` says why it
          waits. Where does the end of its newest attempt go?
        plan: >-
          Usually, the newest attempt gives `state`, and the one before it `lastState`. If a reason for waiting
          applies, it becomes the `state`. A newest attempt that has exited then moves to `lastState`. The number of
          the newest attempt is the restart count.
        recipe: >-
          Take `[newest, previous] = attemptsOf(runtime, name)`. `state` is `apiState(newest, …)`, and `lastState` is
          `apiState(previous, …)` if that has exited, else `{}`. Then, if `waiting[name]` exists and `shouldRestart`
          is true: move a terminated `state` to `lastState`, and make the reason the `state`, with `message ||
          undefined`. The probes are `probes[newest.id]`. `started`: it runs, and their `started` is not false.
          `ready`: it is started, and their `ready` is not false. `restartCount` is `newest?.metadata.attempt ?? 0`.
      podPhase:
        question: >-
          A container in a crash loop is `waiting`, and so is one that has never run. Which field tells them apart?
          `exitCode` already looks there.
        plan: >-
          Ask in this order. Is the pod terminal? Has an init container failed under Never? Has an init container not
          succeeded yet? Does an app container wait without having run? Does one run, or will the policy restart one?
          Otherwise, the exit codes decide. A container that waits for its restart has its exit code in `lastState`.
        recipe: >-
          A container has succeeded if `exitCode` is 0, and has failed if it is any other number. With `isTerminal`,
          return Succeeded if all have succeeded, else Failed. A failed init container under Never: Failed. An init
          container that has not succeeded: Pending. An app container that is `waiting` with an undefined `exitCode`:
          Pending. Return Running if one runs, if the policy is Always or missing, or if it is OnFailure and not all
          have succeeded. Otherwise, return Succeeded if all have, else Failed.
      condition:
        question: >-
          Which of the previous conditions matters, and which single field can you take from it?
        plan: >-
          The time stays if the previous condition of the same type has the same status. A new reason or message is no
          transition.
        recipe: >-
          Find the previous condition with this `type`. If its `status` equals the verdict's, keep its
          `lastTransitionTime`, and otherwise use `formatTime(nowMs)`. Return `{ type, ...verdict, lastProbeTime:
          NO_TIME, lastTransitionTime }`.
      qosClass:
        question: >-
          Think of a table with a row for each container and resource, and two columns: limit and request. What must
          hold in every row for BestEffort, and what for Guaranteed?
        plan: >-
          Collect the limit and the request for each container and each of the two resources. A missing request is the
          limit. Then ask whether all are missing, and whether all are there and equal.
        recipe: >-
          For each init container and app container, and each of `RESOURCES`, get `limit` and `request` with `amount`.
          If the container's `requests` lack the resource, `request` is `limit`. If all are undefined, return BestEffort.
          If each `limit` is defined and equals its `request`, return Guaranteed. Otherwise, return Burstable.
  - id: "5.7"
    title: Graceful termination
    points: 10
    hours: 2
    files: [termination.ts, status/settle.ts]
    size: { functions: 1, lines: 5 }
    tests:
      - tests/step-7-termination.test.ts
      - tests/scenarios-step-7-kubelet.test.ts
      - tests/step-7-kubelet.docker.test.ts
    hints:
      mayBeDeleted:
        question: >-
          When the object is gone, another pod with the same name may start. What of this pod could still be in its
          way, besides its containers?
        plan: >-
          A running container can write to the disk, and a ready sandbox has the address. Look at all of them, also at
          old ones. What has stopped or never started does no harm, and is removed only after your yes, so do not wait
          for empty lists.
        recipe: >-
          Three things must hold: there is a `deletionTimestamp`, no container is CONTAINER_RUNNING, and no sandbox is
          SANDBOX_READY.
  - id: "5.8"
    title: Container logs and exec
    points: 15
    hours: 1.5
    files: [container-logs.ts, remote-command.ts]
    size: { functions: 1, lines: 16 }
    tests: [tests/step-8-logs-exec.test.ts]
    hints:
      attemptForLogs:
        question: >-
          First leave out the attempts that do not count. Then only the two newest matter. When is the newest one
          already the previous one?
        plan: >-
          Leave out the attempts that never started. The previous attempt is usually the second of the rest. But a
          container that has exited and waits for its restart is already at its next attempt, so the newest one is the
          previous one.
        recipe: >-
          Leave out the attempts that are CONTAINER_CREATED. Without `previous`, take the first. With `previous`, take
          the first if it is CONTAINER_EXITED and there is a `waitingReason`, and else the second. If that attempt
          does not exist, return the message.
  - id: "5.9"
    title: Liveness, readiness and startup probes
    points: 10
    hours: 1.5
    star: true
    showsHarm: true
    files: [probes.ts]
    size: { functions: 3, lines: 16 }
    tests: [tests/step-9-probes.test.ts, tests/scenarios-step-9-probes.test.ts]
    hints:
      initialProbeState:
        question: >-
          The kubelet kills a container whose liveness result is `failure`, and sends traffic to one whose readiness
          result is `success`. Which results prevent both?
        plan: >-
          Until it has answered, a container counts as alive, but not as ready.
        recipe: >-
          `result` is `success` for liveness, `failure` for readiness, and `unknown` for startup. `lastAnswer` is
          undefined, and `inARow` is 0.
      observeAnswer:
        question: >-
          The state has three values. Which of them change with every answer, and which only when the threshold is
          reached?
        plan: >-
          Count equal answers in a row, and begin again when the answer changes. The result follows the answer only
          when the count has reached the threshold for that answer.
        recipe: >-
          `inARow` is one more than before if the answer equals `lastAnswer`, and otherwise 1. Take the threshold for
          this answer, with its default. `result` is the answer if `inARow >= threshold`, and otherwise stays.
          `lastAnswer` is the answer.
      isProbeDue:
        question: >-
          One condition is the same for all three kinds. The other one depends on `hasStarted`: which probe is needed
          only before that, and which only after it?
        plan: >-
          No probe runs before its delay is over. After that, the startup probe runs until the container has started,
          and the other two from then on.
        recipe: >-
          Return false if `nowMs < startedAtMs + initialDelaySeconds * 1000`, with 0 for a missing delay. After that,
          the startup probe runs while `hasStarted` is false, and the others run while it is true.
  - id: "5.10"
    title: Sidecar containers
    points: 10
    hours: 2
    star: true
    files: [sidecars.ts]
    size: { functions: 3, lines: 16 }
    tests: [tests/step-10-sidecars.test.ts]
    hints:
      asInitContainer:
        question: >-
          A sidecar does not run, or runs and has not started yet, or has started. Which row of the table leads to the
          right action under every restart policy?
        plan: >-
          Let a started sidecar look like a container that has succeeded. One that is still starting can stay as it
          is. One that does not run must look as if it never started, because any exit would either count as done or
          end the pod.
        recipe: >-
          If the sidecar does not run, return a copy with CONTAINER_CREATED. If it runs and has started, return a copy
          with CONTAINER_EXITED and `exitCode: 0`. Otherwise, return it unchanged.
      sidecarsToRestart:
        question: >-
          Write all containers of the pod in a row, in the order in which they start. How far has the pod come in its
          newest sandbox? Only sidecars before that place are your job.
        plan: >-
          In the newest sandbox, find the last container of the spec that has an attempt. `initProgress` takes care of
          that one and of all after it. Of those before it, each sidecar that does not run must start.
        recipe: >-
          Keep only the attempts whose `podSandboxId` is the newest sandbox's. Put `initContainers` and `containers`
          into one list, and find the last one with an attempt (`findLastIndex`). If there is none, return nothing. Of
          those before it, take the sidecars whose newest attempt is missing or does not run.
      stopOrder:
        question: >-
          `running` says which containers stop. But which list says in which order the sidecars stop?
        plan: >-
          All containers that are no sidecars stop first, together. Then follow the sidecars, each alone, in the
          reverse order of the spec. There are no empty groups.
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
    size: { functions: 2, lines: 6 }
    tests: [tests/step-11-eviction.test.ts]
    hints:
      hasPressure:
        plan: >-
          There is pressure if there ever was a shortage, and the last one is less than the transition time ago. The
          time 0 is a time, too.
        recipe: >-
          Return true if `lastBelowMs` is not undefined, and `nowMs - lastBelowMs` is less than
          `PRESSURE_TRANSITION_MS`.
      evictionOrder:
        question: >-
          Begin with two pods. An important one uses more than it has requested, and an unimportant one does not.
          Which promise decides?
        plan: >-
          Leave out the critical pods, and sort a copy. The first of these that tells two pods apart decides: whether
          a pod uses more than its request, then the lower priority, then the larger use minus request.
        recipe: >-
          `filter` the critical pods out, which also makes a copy. Then sort by "uses more than requested" (as 1 or 0,
          the larger first), `||` priority (the smaller first), `||` `usedBytes - requestedBytes` (the larger first).
  - id: "5.12"
    title: Image pull policy and ImagePullBackOff
    points: 10
    hours: 1
    star: true
    files: [image-pull.ts]
    size: { functions: 1, lines: 13 }
    tests: [tests/step-12-image-pull.test.ts]
    hints:
      decideImage:
        question: >-
          A pull has failed a second ago. For which containers does that matter now?
        plan: >-
          Ask three questions, in this order: may the image that is there be used? Is a pull forbidden? Is the pause
          after the last failure over? A container that waits for the pause waits only for its rest.
        recipe: >-
          If the image is present and the policy is not `Always`, `use` it. Otherwise, under `Never`, `wait` as
          `ErrImageNeverPull`, for `LOOK_AGAIN_MS`. The rest of the pause is `failure.atMs + failure.pauseMs - nowMs`.
          If there is no failure, or the rest is not more than 0, `pull`. Otherwise, `wait` for that rest as
          `ImagePullBackOff`.
  - id: "5.13"
    title: Pod workers
    points: 10
    hours: 1.5
    star: true
    files: [pod-worker.ts]
    size: { functions: 2, lines: 12 }
    tests: [tests/step-13-pod-worker.test.ts]
    hints:
      nextStep:
        question: >-
          The worker has four facts. Which of them decides alone, whatever the others say? Begin with that one.
        plan: >-
          Check the four cases in the order of the comment, and return at the first that applies. The pause after n
          failures is the first pause, doubled n - 1 times.
        recipe: >-
          If `isSyncing`, sleep with `wakeAfterMs: undefined`. If `hasNews`, sync. If `failures > 0`, sleep for
          `Math.min(FIRST_RETRY_MS * 2 ** (failures - 1), MAX_RETRY_MS)`. Otherwise, sleep for `resyncAfterMs`.
      mergeUpdate:
        question: >-
          Start with the update, and replace only the two fields that belong to the deletion. Is a grace period of 0
          there, or is it missing?
        plan: >-
          Without a known deletion, the update is the result. Otherwise, copy the update, keep the known timestamp if
          it has none, and take the shorter grace period of those that are there.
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
    size: { functions: 1, lines: 8 }
    tests: [tests/step-14-volume-update.test.ts]
    hints:
      updatePlan:
        question: >-
          Nobody sees the new files until `..data` leads to them. So what can you do before that moment, and what must
          wait until after it? And how does `..data` get its new target without a gap?
        plan: >-
          Write the new files, and make a second link to them. Rename it to `DATA`: this is the update. Only then make
          the links for the names, and remove everything that is no longer needed.
        recipe: >-
          The list is: `write` into `next`; `link` with the path `NEW_DATA` and the target `next`; `rename` from
          `NEW_DATA` to `DATA`; for each of `newNames`, a `link` with the target `${DATA}/${name}`; and a `remove` for
          each name of `present` that is neither `DATA` nor among `newNames`.
  - id: "5.15"
    title: A small kubelet
    points: 30
    hours: 7.5
    whole: true
    files: [small-kubelet.ts]
    size: { functions: 1, lines: 177 }
    tests: [tests/step-15-small-kubelet.test.ts]
    changed:
      2.1.0: >-
        The tests' API server now fills in defaults and validates, as a cluster does. So compare a status with
        `hasFields`. Read the Lease with `get`, and send its `resourceVersion` when you update it.
      2.2.0: >-
        The last stage has longer and harder faults. A deletion by force must not wait for the pod's grace period. A
        write can arrive late, so a patch of a pod's status needs the pod's `resourceVersion`.
    hints:
      stage 1:
        question: >-
          The Node and the Lease may exist already, or not. What must go on, whatever the pods do?
        plan: >-
          The heartbeat is a loop of its own. Every ten seconds, make sure that the Node exists and has the right
          status, and give the Lease a new time.
        recipe: >-
          In `loop.attempt`: get or create the Node, and update its status unless `hasFields(node.status, status)`.
          Get and update, or create, the Lease, with `new Date(clock.now()).toISOString().replace('Z', '000Z')`. Then
          `await pause(clock, 10_000, signal)`.
      stage 2:
        question: >-
          Remember nothing about containers. Who knows what a pod has already?
        plan: >-
          Write one function for one pod. It asks the runtime what the pod has, takes the missing steps, and writes
          the status if it differs. Call it for each pod in each pass, but never twice at the same time for one pod.
        recipe: >-
          `syncPod`: list the sandboxes of the pod's uid. If a container of the spec is missing, take the sandbox that
          `isRunning`, or run one. Then create and start the container. List again, build the status, and update
          unless `hasFields(pod.status, status)`.
      stage 3:
        question: >-
          All that you need to know about a container is in the newest one with its name. What does it say about the
          next start?
        plan: >-
          A container that has exited is due again if the policy says so and its pause is over. Compute the pause from
          what the runtime knows, and compare it with the clock in each pass.
        recipe: >-
          For `exited`, ask the policy. Then wait from `finishedAtMs` for a time that doubles with `restartCount`,
          from ten seconds to five minutes. The phase is final when all containers have exited, and the policy
          restarts none.
      stage 4:
        question: >-
          A pod may be marked, or simply be gone. Who finds the sandboxes whose pod is gone?
        plan: >-
          For a marked pod, stop its containers together, remove its sandboxes, and remove the object last. In each
          pass, also list all sandboxes, and remove those that belong to no pod. Identify pods by their uid.
        recipe: >-
          With a `deletionTimestamp`, whatever the phase is: stop all containers in a `Promise.all` with
          `deletionGracePeriodSeconds`, remove the sandboxes, and delete with `gracePeriodSeconds: 0` and the uid.
          Stop and remove the sandboxes whose `podUid` is in no cached pod.
      stage 5:
        question: >-
          What does a pass wait for? If it waits for nothing, how do you keep two calls for one pod apart?
        plan: >-
          Give each pod its own worker, which the pass starts and does not await. A pod whose worker is still busy
          gets no second one. A container that cannot start must not keep the status from being written.
        recipe: >-
          Start `syncPod` in `loop.attempt` without awaiting it, and keep a set of the uids for which it is still
          running. Put the start of each container into a `loop.attempt` of its own.
      stage 6:
        question: >-
          Is your function for one pod right wherever an earlier call of it was interrupted?
        plan: >-
          A container may be created and not started. A pod may have several sandboxes, of which only one runs. The
          runtime may have forgotten a pod that has ended. And before the first list of pods has come, no sandbox is
          an orphan.
        recipe: >-
          Await `loop.cache` before the first pass. Return for Succeeded and Failed. Look at the newest container with
          each name, in all sandboxes of the pod. If it is `created`, only start it. Use the sandbox that `isRunning`,
          and keep a stopped one while it has a newest container.
      stage 7:
        question: >-
          Any call can fail. What stops for ever, or is skipped, when it does?
        plan: >-
          No failure may end a loop, or leave a pod busy. Work from the cache, and start containers before you write
          the status: then restarts need no API server. A write may have happened in spite of its error, so keep no
          version of the Lease or the Node. An orphan must not wait for the worker that its pod had.
        recipe: >-
          Wrap each heartbeat and each pod's work in `loop.attempt`. Take the uid out of the busy set after a failure,
          too. After a failed heartbeat, try again in a second.
