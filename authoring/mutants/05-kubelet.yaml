- step: "5.1"
  name: transition-at-every-heartbeat
  demo: true
  hint: nodeConditions
  mistake: Every report moves lastTransitionTime, so nobody can tell for how long the node has been ready.
  file: node-status.ts
  find: "const lastTransitionTime = changed ? now : (before?.lastTransitionTime ?? now)"
  replace: "const lastTransitionTime = changed ? now : now"
- step: "5.1"
  name: drops-foreign-conditions
  mistake: Conditions that other components maintain are thrown away.
  file: node-status.ts
  find: "previous.map((before) => current.find(({ type }) => type === before.type) ?? before)"
  replace: "previous.flatMap((before) => current.find(({ type }) => type === before.type) ?? [])"
- step: "5.1"
  name: lease-made-anew
  mistake: The Lease is rebuilt at every renewal and loses its resourceVersion.
  file: node-status.ts
  find: "const metadata = existing?.metadata ?? {"
  replace: "const metadata = {"
- step: "5.1"
  name: wrong-address-type
  mistake: The node has no internal address, and the API server cannot dial its kubelet.
  file: node-status.ts
  find: "{ type: 'InternalIP', address: ip },"
  replace: "{ type: 'ExternalIP', address: ip },"
- step: "5.1"
  name: transition-by-reason
  mistake: A new reason counts as a transition.
  file: node-status.ts
  find: "const changed = before?.status !== verdict.status"
  replace: "const changed = before?.status !== verdict.status || before.reason !== verdict.reason"
- step: "5.1"
  name: conditions-without-message
  mistake: The conditions lack their message.
  file: node-status.ts
  find: "message: message ?? '',"
  replace: "message: message ? '' : '',"
- step: "5.1"
  name: changes-the-stored-lease
  mistake: Writes the new time into the Lease that it was given, which belongs to the caller.
  file: node-status.ts
  find: "const renewTime = new Date(nowMs).toISOString().replace('Z', '000Z')"
  replace: "const renewTime = new Date(nowMs).toISOString().replace('Z', '000Z')\n  if (existing?.spec) existing.spec.renewTime = renewTime"
- step: "5.2"
  name: never-restarts-first-turn
  mistake: Under Never, a container that was made but not started never gets its turn.
  file: restart-policy.ts
  find: "if (latest.state === 'CONTAINER_CREATED' || latest.state === 'CONTAINER_UNKNOWN') return true"
  replace: "if (latest.state === 'CONTAINER_UNKNOWN') return true"
- step: "5.2"
  name: onfailure-restarts-success
  mistake: OnFailure restarts what has succeeded.
  file: restart-policy.ts
  find: "return latest.exitCode !== 0"
  replace: "return latest.exitCode >= 0"
- step: "5.2"
  name: second-life-under-never
  mistake: A pod with policy Never whose sandbox died is started once more.
  file: pod-actions.ts
  find: "if (policy === 'Never' && attempt > 0 && status.containers.length > 0) return []"
  replace: ""
- step: "5.2"
  name: no-first-life-under-never
  mistake: A pod with policy Never whose sandbox died while it was empty never runs at all.
  file: pod-actions.ts
  find: "policy === 'Never' && attempt > 0 && status.containers.length > 0"
  replace: "policy === 'Never' && attempt > 0"
- step: "5.2"
  name: sandbox-attempt-not-counted
  mistake: The second sandbox has the number, and so the name, of the first.
  file: pod-actions.ts
  find: "return { create: true, attempt: newest.metadata.attempt + 1, sandboxId: newest.id }"
  replace: "return { create: true, attempt: newest.metadata.attempt, sandboxId: newest.id }"
- step: "5.2"
  name: init-containers-at-once
  mistake: All init containers are done as soon as none runs.
  file: pod-actions.ts
  find: "const next = succeeded ?"
  replace: "const next = latest ?"
- step: "5.2"
  name: app-beside-init-containers
  hint: initProgress
  mistake: After the sandbox died, app containers start beside the init containers that run again.
  file: pod-actions.ts
  find: "containers: status.containers.filter(({ podSandboxId }) => podSandboxId === sandboxId)"
  replace: "containers: status.containers.filter(({ podSandboxId }) => podSandboxId !== '' || sandboxId)"
- step: "5.2"
  name: asks-for-the-first-init-container
  mistake: Runs an init container again because its record was cleaned away.
  file: pod-actions.ts
  find: "names.findLast((name) => latestContainer(here, name))"
  replace: "names.find((name, at) => at === 0 || latestContainer(here, name))"
- step: "5.2"
  name: first-init-without-success
  demo: true
  mistake: Starts the first init container whose success it cannot see, even if that was only removed.
  file: pod-actions.ts
  find: |-
    const sandboxId = status.sandboxes[0]?.id
      const here = { ...status, containers: status.containers.filter(({ podSandboxId }) => podSandboxId === sandboxId) }
      if (pod.spec?.containers.some(({ name }) => latestContainer(here, name))) return { kind: 'done' }

      const names = (pod.spec?.initContainers ?? []).map(({ name }) => name)
      const reached = names.findLast((name) => latestContainer(here, name))
      const latest = reached === undefined ? undefined : latestContainer(here, reached)
      if (latest?.state === 'CONTAINER_RUNNING') return { kind: 'wait' }
      const succeeded = latest?.state === 'CONTAINER_EXITED' && latest.exitCode === 0 && latest.reason !== 'OOMKilled'
      const failed = latest?.state === 'CONTAINER_EXITED' && !succeeded
      if (failed && pod.spec?.restartPolicy === 'Never') return { kind: 'failed' }
      const next = succeeded ? names[names.indexOf(latest.metadata.name) + 1] : (reached ?? names[0])
      return next === undefined ? { kind: 'done' } : { kind: 'start', name: next }
  replace: |-
    for (const { name } of pod.spec?.initContainers ?? []) {
        const last = latestContainer(status, name)
        if (last?.state === 'CONTAINER_RUNNING') return { kind: 'wait' }
        if (!last || last.exitCode !== 0) return { kind: 'start', name }
      }
      return { kind: 'done' }
- step: "5.2"
  name: any-sandbox-will-do
  mistake: Goes on with an older sandbox when the newest one has died.
  file: pod-actions.ts
  find: "newest.state === 'SANDBOX_READY' && ready.length === 1"
  replace: "ready.length === 1"
- step: "5.2"
  name: startup-probe-is-ignored
  mistake: A container that its startup probe gave up runs on.
  file: pod-actions.ts
  find: "startup.includes(running.id) ? 'startup' : undefined"
  replace: "startup.includes('') ? 'startup' : undefined"
- step: "5.2"
  name: sandbox-kept-for-ever
  mistake: A pod that has ended keeps its sandbox and its address.
  file: pod-actions.ts
  find: "killPod: kept === 0 && containersToStart.length === 0"
  replace: "killPod: false"
- step: "5.2"
  name: init-again-after-success
  mistake: A pod of policy OnFailure that has succeeded runs its init containers again when its sandbox dies.
  file: pod-actions.ts
  find: "return firstInit && unfinished.length > 0 ? [firstInit.name] : unfinished"
  replace: "return firstInit ? [firstInit.name] : unfinished"
- step: "5.2"
  name: half-a-pod-under-never
  mistake: Under Never, judges each container alone, and starts those that never had their turn in a new sandbox.
  file: pod-actions.ts
  find: "if (policy === 'Never' && attempt > 0 && status.containers.length > 0) return []"
  replace: "if (policy === 'Never') return (pod.spec?.containers ?? []).flatMap(({ name }) => (latestContainer(status, name) ? [] : [name]))"
- step: "5.2"
  name: running-counts-as-succeeded
  mistake: A container that still runs has the exit code 0, so under OnFailure it is left out of the new sandbox.
  file: pod-actions.ts
  find: "return latest?.state === 'CONTAINER_EXITED' && latest.exitCode === 0"
  replace: "return latest?.exitCode === 0"
- step: "5.2"
  name: repeats-a-success-in-a-new-sandbox
  mistake: Starts each container that has not run in this sandbox, even one that has succeeded.
  file: pod-actions.ts
  find: |-
    if (shouldRestart(pod, name, status))
  replace: |-
    if (latest?.podSandboxId !== sandboxId || shouldRestart(pod, name, status))
- step: "5.2"
  name: kills-a-repeated-init-container
  mistake: Kills an init container that runs again after a failure, instead of waiting for it.
  file: pod-actions.ts
  find: |-
    if (init.kind === 'wait') return { ...nothing, containersToStart: [] }
  replace: |-
    if (init.kind === 'wait') {
      const repeated = status.containers.filter((one) => one.state === 'CONTAINER_RUNNING' && one.metadata.attempt > 0)
      const containersToKill = repeated.map(({ id, metadata }) => ({ id, name: metadata.name, message: 'failed' }))
      return { ...nothing, containersToKill, containersToStart: [] }
    }
- step: "5.3"
  name: keeps-image-arguments
  mistake: With a command and no args, the image's own arguments are appended to the command.
  file: docker-options.ts
  find: "Cmd: args || command ? [...(args ?? [])] : undefined,"
  replace: "Cmd: args && [...args],"
- step: "5.3"
  name: docker-restarts
  mistake: Docker restarts containers by itself, behind the kubelet's back.
  file: docker-options.ts
  find: "RestartPolicy: { Name: 'no' },"
  replace: "RestartPolicy: { Name: 'always' },"
- step: "5.3"
  name: own-network
  mistake: Every container gets a network of its own instead of the sandbox's.
  file: docker-options.ts
  find: |-
    NetworkMode: `container:${sandboxId}`,
  replace: |-
    NetworkMode: place.network,
- step: "5.3"
  name: conflict-is-an-error
  mistake: A name that is taken is an error, so a kubelet that was killed at the wrong moment never gets any further.
  file: docker-runtime.ts
  find: "error.statusCode === 409)) throw error"
  replace: "error.statusCode === 409)) throw error\n    throw error"
- step: "5.3"
  name: start-error-waits
  mistake: A container that could not start stays "created", and is waited for for ever.
  file: docker-status.ts
  find: "if (container.state === 'CONTAINER_CREATED' && State.Error) {"
  replace: "if (container.state === 'CONTAINER_UNKNOWN' && State.Error) {"
- step: "5.3"
  name: lowest-free-address
  demo: true
  hint: nextPodIp
  mistake: A pod gets the address that was set free a moment ago.
  file: pod-ips.ts
  find: "const start = last === undefined ? 0 : toNumber(last) - network - 1"
  replace: "const start = last === '' ? 1 : 0"
- step: "5.3"
  name: changes-the-routes-of-the-node
  mistake: The sandbox of a pod with hostNetwork also gets NODE_IP and NET_ADMIN, and makes the node its own gateway.
  file: docker-options.ts
  find: |-
    HostConfig: {
            NetworkMode: place.nodeContainer ? `container:${place.nodeContainer}` : 'host',
  replace: |-
    Env: [`NODE_IP=${place.nodeIp}`],
          HostConfig: {
            CapAdd: ['NET_ADMIN'],
            NetworkMode: place.nodeContainer ? `container:${place.nodeContainer}` : 'host',
- step: "5.3"
  name: container-without-image
  mistake: The options of a container lack its image.
  file: docker-options.ts
  find: "Image: config.image,"
  replace: ""
- step: "5.3"
  name: period-is-ignored
  mistake: The CPU period is always the default, so a quota means another share of a core.
  file: docker-options.ts
  find: "(resources.cpuPeriodUs ?? 100_000)"
  replace: "100_000"
- step: "5.3"
  name: dead-has-not-exited
  mistake: A container that is "dead" in Docker has no exit code and no reason.
  file: docker-status.ts
  find: "const exited = container.state === 'CONTAINER_EXITED'"
  replace: "const exited = State.Status === 'exited'"
- step: "5.3"
  name: range-begins-at-zero
  mistake: Takes the last number of the range for 0, so addresses of 10.244.1.128/25 lie outside of it.
  file: pod-ips.ts
  find: "const network = toNumber(base)"
  replace: "const network = toNumber(base) - (toNumber(base) % 256)"
- step: "5.3"
  name: last-address-never-again
  mistake: Finds no address when only the one that was given last is free.
  file: pod-ips.ts
  find: "step < usable;"
  replace: "step < usable - (last ? 1 : 0);"
- step: "5.4"
  name: waits-before-first-restart
  mistake: The pause is set before the first failure, so already the first restart waits.
  file: backoff.ts
  find: "if (lastFinishedMs === undefined) return { start: true }"
  replace: "if (lastFinishedMs === undefined) lastFinishedMs = nowMs"
- step: "5.4"
  name: no-longest-pause
  mistake: The pause doubles without end.
  file: backoff.ts
  find: "Math.min(entry.pauseMs * 2, MAX_BACKOFF_MS)"
  replace: "entry.pauseMs * 2"
- step: "5.4"
  name: never-forgives
  mistake: A container that ran well for an hour still waits as long as after its early failures.
  file: backoff.ts
  find: "const forgiven = !entry || sinceMs - entry.updatedMs > FORGIVEN_AFTER_MS"
  replace: "const forgiven = !entry"
- step: "5.4"
  name: counts-while-waiting
  hint: decideStart
  mistake: Each sync of a waiting container makes its pause longer.
  file: backoff.ts
  find: "const pause = formatDuration(backoff.pauseMs(key))"
  replace: "backoff.next(key, lastFinishedMs, nowMs)\n  const pause = formatDuration(backoff.pauseMs(key))"
- step: "5.4"
  name: doubles-at-each-sync
  demo: true
  mistake: Each sync that finds the container exited doubles its delay.
  file: backoff.ts
  find: |-
    const key = `${podUid}/${containerName}/${containerHash}`
      const retryAfterMs = backoff.remainingMs(key, lastFinishedMs, nowMs)
      if (retryAfterMs === 0) {
        backoff.next(key, lastFinishedMs, nowMs)
        return { start: true }
      }
      const pause = formatDuration(backoff.pauseMs(key))
      const pod = `${podName}_${podNamespace}(${podUid})`
      const message = `back-off ${pause} restarting failed container=${containerName} pod=${pod}`
      return { start: false, reason: 'CrashLoopBackOff', message, retryAfterMs }
  replace: |-
    const id = `${podUid}/${containerName}`
      const waitMs = backoff.remainingMs(id, lastFinishedMs, nowMs)
      // The container has crashed, so its next delay is twice as long.
      backoff.next(id, lastFinishedMs, nowMs)
      if (waitMs === 0) return { start: true }
      const reason = 'CrashLoopBackOff'
      return { start: false, reason, message: 'back-off', retryAfterMs: waitMs }
- step: "5.4"
  name: waiting-earns-forgiveness
  mistake: Counts the ten minutes up to now and not up to the failure, so a long pause is cut short.
  file: backoff.ts
  find: "if (!entry || sinceMs - entry.updatedMs > FORGIVEN_AFTER_MS) return 0"
  replace: "if (!entry || nowMs - entry.updatedMs > FORGIVEN_AFTER_MS) return 0"
- step: "5.4"
  name: next-forgives-by-another-rule
  mistake: Doubles only if the restart, not the failure, comes within ten minutes of the last one.
  file: backoff.ts
  find: "const forgiven = !entry || sinceMs - entry.updatedMs > FORGIVEN_AFTER_MS"
  replace: "const forgiven = !entry || nowMs - entry.updatedMs > FORGIVEN_AFTER_MS"
- step: "5.4"
  name: ten-minutes-are-enough
  mistake: Resets the delay after exactly ten minutes, and not after more than ten.
  file: backoff.ts
  find: "if (!entry || sinceMs - entry.updatedMs > FORGIVEN_AFTER_MS) return 0"
  replace: "if (!entry || sinceMs - entry.updatedMs >= FORGIVEN_AFTER_MS) return 0"
- step: "5.4"
  name: run-begins-at-the-crash
  mistake: Counts the waiting before a restart as a part of the next run, so the delay is reset too early.
  file: backoff.ts
  find: "updatedMs: nowMs"
  replace: "updatedMs: sinceMs"
- step: "5.4"
  name: key-without-the-uid-in-front
  mistake: The key begins with the name of the pod, so the delays of a pod that is gone stay for ever.
  file: backoff.ts
  find: "const key = `${podUid}/"
  replace: "const key = `${podName}/${podUid}/"
- step: "5.4"
  name: first-start-forgets-the-pod
  mistake: The first start of a container resets the delays of the pod's other containers.
  file: backoff.ts
  find: "if (lastFinishedMs === undefined) return { start: true }"
  replace: "if (lastFinishedMs === undefined) backoff.forget(`${podUid}/`)\n  if (lastFinishedMs === undefined) return { start: true }"
- step: "5.4"
  name: containers-share-a-delay
  mistake: The containers of a pod wait for each other's crashes.
  file: backoff.ts
  find: "/${containerName}/"
  replace: "/"
- step: "5.4"
  name: new-image-waits
  mistake: A corrected image waits for the crashes of the old one.
  file: backoff.ts
  find: "/${containerHash}`"
  replace: "`"
- step: "5.4"
  name: asking-resets-the-delay
  mistake: remainingMs deletes the entry of a container that has run for long.
  file: backoff.ts
  find: "FORGIVEN_AFTER_MS) return 0"
  replace: "FORGIVEN_AFTER_MS) {\n      this.#entries.delete(key)\n      return 0\n    }"
- step: "5.4"
  name: delay-counts-from-the-restart
  mistake: Counts the delay from the last restart, and not from the crash.
  file: backoff.ts
  find: "sinceMs + entry.pauseMs"
  replace: "entry.updatedMs + entry.pauseMs"
- step: "5.4"
  name: message-has-the-rest
  mistake: The message names the rest of the delay, and not the whole delay.
  file: backoff.ts
  find: "formatDuration(backoff.pauseMs(key))"
  replace: "formatDuration(retryAfterMs)"
- step: "5.4"
  name: retries-after-the-whole-delay
  mistake: Asks to be called again after the whole delay, although a part of it has passed.
  file: backoff.ts
  find: "message, retryAfterMs }"
  replace: "message, retryAfterMs: backoff.pauseMs(key) }"
- step: "5.4"
  name: sweeps-other-entries
  mistake: Removes the old entries of other containers, which may still be waiting.
  file: backoff.ts
  find: "this.#entries.set("
  replace: "for (const [other, { updatedMs }] of this.#entries) if (nowMs - updatedMs > FORGIVEN_AFTER_MS) this.#entries.delete(other)\n    this.#entries.set("
- step: "5.5"
  name: misses-vanished
  hint: diffRelist
  mistake: Loops only over the newer list, so it never notices a container that has vanished.
  file: pleg.ts
  find: "const podOf = new Map([...before, ...after].map((record) => [record.id, record.podUid]))"
  replace: "const podOf = new Map(after.map((record) => [record.id, record.podUid]))"
- step: "5.5"
  name: unseen-death
  mistake: A container that died and was removed between two lists never died.
  file: pleg.ts
  find: "return before === 'exited' ? [removed] : [{ podUid, type: 'ContainerDied', id }, removed]"
  replace: "return [removed]"
- step: "5.5"
  name: one-event-for-each-state
  demo: true
  mistake: Reports only the new state, so a container that vanishes has never died.
  file: pleg.ts
  find: |-
    if (before === after) return []
      switch (after) {
        case 'running':
          return [{ podUid, type: 'ContainerStarted', id }]
        case 'exited':
          return [{ podUid, type: 'ContainerDied', id }]
        case 'unknown':
          return [{ podUid, type: 'ContainerChanged', id }]
        case 'non-existent': {
          const removed = { podUid, type: 'ContainerRemoved' as const, id }
          return before === 'exited' ? [removed] : [{ podUid, type: 'ContainerDied', id }, removed]
        }
      }
  replace: |-
    const types = {
        running: 'ContainerStarted',
        exited: 'ContainerDied',
        unknown: 'ContainerChanged',
        'non-existent': 'ContainerRemoved',
      } as const
      return before === after ? [] : [{ podUid, id, type: types[after] }]
- step: "5.5"
  name: sync-per-event
  mistake: Syncs the pod once for each event, instead of once for all.
  file: pleg.ts
  find: "return [...new Set(events.filter(({ type }) => type !== 'ContainerRemoved').map(({ podUid }) => podUid))]"
  replace: "return events.filter(({ type }) => type !== 'ContainerRemoved').map(({ podUid }) => podUid)"
- step: "5.5"
  name: only-running-containers-die
  mistake: A container that was just created, and then exited and was removed unseen, has never died.
  file: pleg.ts
  find: "return before === 'exited' ? [removed] : [{ podUid, type: 'ContainerDied', id }, removed]"
  replace: "return before !== 'running' ? [removed] : [{ podUid, type: 'ContainerDied', id }, removed]"
- step: "5.5"
  name: changed-needs-no-sync
  mistake: Syncs a pod only when a container has started or died.
  file: pleg.ts
  find: "type !== 'ContainerRemoved'"
  replace: "type === 'ContainerStarted' || type === 'ContainerDied'"
- step: "5.6"
  name: crash-loop-is-pending
  demo: true
  hint: podPhase
  mistake: A container that waits for its restart counts as one that never ran.
  file: status/phase.ts
  find: "if (containers.some(({ state, lastState }) => state?.waiting && !lastState?.terminated)) return 'Pending'"
  replace: "if (containers.some(({ state }) => state?.waiting)) return 'Pending'"
- step: "5.6"
  name: ready-while-starting
  mistake: Ignores the startup probe, so traffic comes too early.
  file: status/container-statuses.ts
  find: "const started = state.running !== undefined && verdict?.started !== false"
  replace: "const started = state.running !== undefined"
- step: "5.6"
  name: last-state-lost
  mistake: A container in CrashLoopBackOff has no lastState.
  file: status/container-statuses.ts
  find: "if (state.terminated) lastState = state"
  replace: ""
- step: "5.6"
  name: succeeded-if-any
  mistake: The pod has the phase Succeeded as soon as one container has succeeded.
  file: status/phase.ts
  find: "const allSucceeded = containers.every(succeeded)"
  replace: "const allSucceeded = containers.some(succeeded)"
- step: "5.6"
  name: transition-by-reason
  mistake: A new reason counts as a transition.
  file: status/conditions.ts
  find: "const unchanged = before?.status === verdict.status ? before.lastTransitionTime : undefined"
  replace: "const unchanged = before?.status === verdict.status && before.reason === verdict.reason ? before.lastTransitionTime : undefined"
- step: "5.6"
  name: guaranteed-without-requests
  mistake: A missing request makes a pod with limits Burstable.
  file: status/qos.ts
  find: "request: hasRequest ? amount(container, 'requests', resource) : limit"
  replace: "request: hasRequest ? amount(container, 'requests', resource) : undefined"
- step: "5.6"
  name: counts-the-attempts-that-are-left
  mistake: Uses the number of containers that still exist as the number of restarts.
  file: status/container-statuses.ts
  find: "restartCount: newest?.metadata.attempt ?? 0"
  replace: "restartCount: Math.max(0, runtime.containers.filter((one) => one.metadata.name === name).length - 1)"
- step: "5.6"
  name: waits-instead-of-ending
  mistake: A remembered reason to wait hides that the container has ended for good.
  file: status/container-statuses.ts
  find: "if (failure && !state.running && shouldRestart(pod, name, runtime)) {"
  replace: "if (failure && !state.running) {"
- step: "5.6"
  name: time-of-any-condition
  mistake: Keeps the time of whatever condition has the same status, not of the one with the same type.
  file: status/conditions.ts
  find: "previous.find((one) => one.type === type)"
  replace: "previous.find((one) => one.status === verdict.status)"
- step: "5.7"
  name: spec-beats-deletion
  demo: true
  mistake: The spec's grace period is used although the deletion asked for another.
  file: termination.ts
  find: "const seconds = deletionTimestamp ? (deletionGracePeriodSeconds ?? fromSpec) : fromSpec"
  replace: "const seconds = deletionTimestamp ? (fromSpec ?? deletionGracePeriodSeconds) : fromSpec"
- step: "5.7"
  name: hook-for-free
  mistake: The preStop hook's time does not count.
  file: termination.ts
  find: "return Math.max(graceSeconds - Math.floor(hookMs / 1000), MINIMUM_GRACE_AFTER_HOOK_SECONDS)"
  replace: "return Math.max(graceSeconds, MINIMUM_GRACE_AFTER_HOOK_SECONDS + 0 * hookMs)"
- step: "5.7"
  name: object-goes-too-early
  hint: mayBeDeleted
  mistake: Deletes the Pod object while the sandbox still exists.
  file: termination.ts
  find: "status.sandboxes.every(({ state }) => state !== 'SANDBOX_READY')"
  replace: "status.sandboxes.every(({ state }) => state !== undefined)"
- step: "5.7"
  name: lost-container-succeeds
  mistake: A container that never ran is reported with exit code 0.
  file: status/settle.ts
  find: "exitCode: 137,"
  replace: "exitCode: 0,"
- step: "5.7"
  name: init-containers-lose-readiness
  mistake: Sets ready to false for all containers, also for init containers that have succeeded.
  file: status/settle.ts
  find: "if (!status.state?.waiting) return status"
  replace: "if (!status.state?.waiting) return { ...status, ready: false }"
- step: "5.8"
  name: logs-of-the-unstarted
  mistake: Shows the empty log of an attempt that has not started.
  file: container-logs.ts
  find: "const started = attempts.filter(({ state }) => state !== 'CONTAINER_CREATED')"
  replace: "const started = attempts"
- step: "5.8"
  name: limit-in-characters
  mistake: The limit counts characters.
  file: container-logs.ts
  find: "return limitBytes === undefined ? bytes : bytes.subarray(0, limitBytes)"
  replace: "return limitBytes === undefined ? bytes : Buffer.from(text.slice(0, limitBytes))"
- step: "5.8"
  name: resize-crashes
  mistake: A broken frame from the client throws.
  file: remote-command.ts
  find: "  } catch {"
  replace: "  } catch (error) {\n    if (error) throw error"
- step: "5.8"
  name: exit-code-as-number
  mistake: The exit code is where kubectl does not look for it.
  file: remote-command.ts
  find: "details: { causes: [{ reason: 'ExitCode', message: String(exitCode) }] },"
  replace: "code: exitCode,"
- step: "5.8"
  name: ended-means-previous
  mistake: With --previous, shows the newest attempt as soon as it has ended, although no restart is due.
  file: container-logs.ts
  find: "newest?.state === 'CONTAINER_EXITED' && waitingReason !== undefined ? newest : beforeThat"
  replace: "newest?.state === 'CONTAINER_EXITED' ? newest : beforeThat"
- step: "5.8"
  name: previous-is-the-running-one
  mistake: With --previous and an old reason for waiting, shows the attempt that runs.
  file: container-logs.ts
  find: "newest?.state === 'CONTAINER_EXITED' && waitingReason"
  replace: "waitingReason"
- step: "5.8"
  name: previous-skips-the-last-crash
  demo: true
  hint: attemptForLogs
  mistake: With --previous, skips the attempt that has just crashed, although the container waits for its restart.
  file: container-logs.ts
  find: "newest?.state === 'CONTAINER_EXITED' && waitingReason !== undefined ? newest : beforeThat"
  replace: "beforeThat"
- step: "5.8"
  name: height-is-not-checked
  mistake: Accepts a window with the height 0.
  file: remote-command.ts
  find: "Width > 0 && Height > 0"
  replace: "Width > 0"
- step: "5.8"
  name: empty-text-is-a-number
  mistake: Takes an empty tailLines for 0, as Number does, and sends no lines instead of an error.
  file: container-logs.ts
  find: '/^\d+$/.test(value)'
  replace: '/^\d*$/.test(value)'
- step: "5.9"
  name: failures-never-forgotten
  mistake: Failures are summed up, not counted in a row.
  file: probes.ts
  find: "return { result: inARow >= threshold ? answer : state.result, lastAnswer: answer, inARow }"
  replace: "return { result: inARow >= threshold ? answer : state.result, lastAnswer: answer === 'success' ? state.lastAnswer : answer, inARow }"
- step: "5.9"
  name: one-failure-is-enough
  demo: true
  hint: observeAnswer
  mistake: Treats a probe as failed after one failure, without waiting for failureThreshold.
  file: probes.ts
  find: "  return { result: inARow >= threshold ? answer : state.result, lastAnswer: answer, inARow }"
  replace: "  return { result: answer, lastAnswer: answer, inARow }"
- step: "5.9"
  name: liveness-during-start
  mistake: The liveness probe is asked while the container still starts.
  file: probes.ts
  find: "return kind === 'startup' ? !container.hasStarted : container.hasStarted"
  replace: "return kind === 'startup' ? !container.hasStarted : true"
- step: "5.10"
  name: waits-for-the-end
  demo: true
  hint: asInitContainer
  mistake: The next container waits until the sidecar has ended, which is never.
  file: sidecars.ts
  find: "return hasStarted ? { ...sidecar, state: 'CONTAINER_EXITED', exitCode: 0 } : sidecar"
  replace: "return sidecar"
- step: "5.10"
  name: running-is-started
  mistake: Does not wait for the startup probe.
  file: sidecars.ts
  find: "return hasStarted ? { ...sidecar, state: 'CONTAINER_EXITED', exitCode: 0 } : sidecar"
  replace: "return { ...sidecar, state: 'CONTAINER_EXITED', exitCode: 0 }"
- step: "5.10"
  name: failed-sidecar-fails-the-pod
  mistake: A sidecar that failed looks like a failed init container, which ends a pod with the policy Never.
  file: sidecars.ts
  find: "return { ...sidecar, state: 'CONTAINER_CREATED', exitCode: 0 }"
  replace: "return sidecar"
- step: "5.10"
  name: restarts-only-failures
  mistake: A sidecar that ended with exit code 0 is not restarted.
  file: sidecars.ts
  find: "isSidecar(container) && latestContainer(here, container.name)?.state !== 'CONTAINER_RUNNING')"
  replace: "isSidecar(container) && (latestContainer(here, container.name)?.exitCode ?? 0) !== 0)"
- step: "5.10"
  name: restarts-init-containers
  mistake: Init containers that have succeeded run again.
  file: sidecars.ts
  find: "isSidecar(container) && latest"
  replace: "latest"
- step: "5.10"
  name: starts-before-its-turn
  mistake: Starts all sidecars at once, also those whose turn has not come.
  file: sidecars.ts
  find: ".slice(0, Math.max(reached, 0))"
  replace: ""
- step: "5.10"
  name: newest-attempt-is-the-progress
  mistake: Takes the newest attempt for the pod's progress, so a sidecar is restarted only once.
  file: sidecars.ts
  find: "order.findLastIndex(({ name }) => latestContainer(here, name))"
  replace: "order.findIndex(({ name }) => name === here.containers[0]?.metadata.name)"
- step: "5.10"
  name: remembers-the-old-sandbox
  mistake: Containers in an older sandbox count, too.
  file: sidecars.ts
  find: "status.containers.filter(({ podSandboxId }) => podSandboxId === sandboxId)"
  replace: "status.containers.filter(() => sandboxId !== '')"
- step: "5.10"
  name: all-stop-together
  mistake: Sidecars stop at the same time as the app containers that need them.
  file: sidecars.ts
  find: "return [others, ...sidecars.reverse().map((name) => [name])].filter(({ length }) => length > 0)"
  replace: "return [[...others, ...sidecars]].filter(({ length }) => length > 0)"
- step: "5.10"
  name: stops-in-start-order
  mistake: The sidecar that started first stops first.
  file: sidecars.ts
  find: "...sidecars.reverse().map("
  replace: "...sidecars.map("
- step: "5.10"
  name: empties-the-list-it-was-given
  mistake: Takes the sidecars out of the caller's list instead of a copy.
  file: sidecars.ts
  find: "const others = running.filter((name) => !sidecars.includes(name))"
  replace: |-
    const others = running as string[]
    for (const name of sidecars) others.splice(others.indexOf(name), 1)
- step: "5.10"
  name: stops-in-order-of-the-list
  mistake: Stops the sidecars in the order in which the runtime lists them.
  file: sidecars.ts
  find: "...sidecars.reverse().map("
  replace: "...running.filter((name) => sidecars.includes(name)).reverse().map("
- step: "5.10"
  name: init-container-stops-as-sidecar
  mistake: Takes every init container for a sidecar when it orders them for the stop.
  file: sidecars.ts
  find: "    .filter(isSidecar)\n"
  replace: ""
- step: "5.11"
  name: exactly-enough-is-too-little
  mistake: Evicts pods when exactly as much is available as the threshold demands.
  file: eviction.ts
  find: "return availableBytes < bytes"
  replace: "return availableBytes <= bytes"
- step: "5.11"
  name: percent-of-what-is-left
  mistake: Takes the percentage of what is available, so the threshold is never reached.
  file: eviction.ts
  find: "(capacityBytes * Number.parseFloat(threshold)) / 100"
  replace: "(availableBytes * Number.parseFloat(threshold)) / 100"
- step: "5.11"
  name: pressure-ends-at-once
  mistake: Reports pressure only in the moment of the shortage.
  file: eviction.ts
  find: "nowMs - lastBelowMs < PRESSURE_TRANSITION_MS"
  replace: "nowMs === lastBelowMs"
- step: "5.11"
  name: zero-is-never
  mistake: Treats the time 0 as "never".
  file: eviction.ts
  find: "return lastBelowMs !== undefined && "
  replace: "return !!lastBelowMs && "
- step: "5.11"
  name: priority-before-requests
  demo: true
  hint: evictionOrder
  mistake: Evicts an unimportant pod that keeps within its request before an important one that does not.
  file: eviction.ts
  find: "exceeds(b) - exceeds(a) || a.priority - b.priority"
  replace: "a.priority - b.priority || exceeds(b) - exceeds(a)"
- step: "5.11"
  name: important-pods-first
  mistake: Evicts the most important pod first.
  file: eviction.ts
  find: "a.priority - b.priority"
  replace: "b.priority - a.priority"
- step: "5.11"
  name: largest-pod-first
  mistake: Compares what pods use, and not what they use beyond their requests.
  file: eviction.ts
  find: "excess(b) - excess(a))"
  replace: "b.usedBytes - a.usedBytes)"
- step: "5.11"
  name: as-requested-is-too-much
  mistake: A pod that uses exactly what it has requested counts as one that uses more.
  file: eviction.ts
  find: "Number(excess(candidate) > 0)"
  replace: "Number(excess(candidate) >= 0)"
- step: "5.11"
  name: evicts-critical-pods
  mistake: Evicts pods that the node needs.
  file: eviction.ts
  find: ".filter(({ isCritical }) => !isCritical)"
  replace: ".slice()"
- step: "5.12"
  name: always-uses-what-is-there
  mistake: Uses an image that is present, although the policy is Always.
  file: image-pull.ts
  find: "if (isPresent && policy !== 'Always')"
  replace: "if (isPresent)"
- step: "5.12"
  name: pulls-what-is-there
  hint: decideImage
  mistake: Pulls an image with the policy IfNotPresent although it is present.
  file: image-pull.ts
  find: "if (isPresent && policy !== 'Always')"
  replace: "if (isPresent && policy === 'Never')"
- step: "5.12"
  name: never-needs-the-registry
  mistake: Refuses the policy Never even if the image is present.
  file: image-pull.ts
  find: "if (isPresent && policy !== 'Always')"
  replace: "if (isPresent && policy === 'IfNotPresent')"
- step: "5.12"
  name: waits-for-the-whole-pause
  mistake: Waits for the whole pause again, however much of it has passed.
  file: image-pull.ts
  find: "failure.atMs + failure.pauseMs - nowMs"
  replace: "failure.pauseMs"
- step: "5.12"
  name: pulls-one-look-too-late
  mistake: Waits 0 milliseconds when the pause has just ended, and pulls only after that.
  file: image-pull.ts
  find: "retryAfterMs <= 0"
  replace: "retryAfterMs < 0"
- step: "5.12"
  name: pause-without-limit
  demo: true
  mistake: Doubles the pause without a limit, so an image that appears is found hours later.
  file: image-pull.ts
  find: "Math.min(previous.pauseMs * 2, MAX_BACKOFF_MS)"
  replace: "previous.pauseMs * 2"
- step: "5.12"
  name: same-pause-each-time
  mistake: Waits ten seconds after each failure.
  file: image-pull.ts
  find: "previous ? Math.min(previous.pauseMs * 2, MAX_BACKOFF_MS) : FIRST_BACKOFF_MS"
  replace: "FIRST_BACKOFF_MS"
- step: "5.12"
  name: first-message-for-ever
  mistake: Shows what the registry said at the first failure.
  file: image-pull.ts
  find: "return { atMs: nowMs, pauseMs, message }"
  replace: "return { atMs: nowMs, pauseMs, message: previous?.message ?? message }"
- step: "5.12"
  name: pause-from-the-first-failure
  mistake: Counts every pause from the first failure.
  file: image-pull.ts
  find: "return { atMs: nowMs,"
  replace: "return { atMs: previous?.atMs ?? nowMs,"
- step: "5.13"
  name: two-syncs-at-once
  demo: true
  hint: nextStep
  mistake: Starts a second sync when the pod changes during the first.
  file: pod-worker.ts
  find: "if (isSyncing) return"
  replace: "if (isSyncing && !hasNews) return"
- step: "5.13"
  name: wakes-during-the-sync
  mistake: Sets a timer while a sync runs.
  file: pod-worker.ts
  find: "return { action: 'sleep', wakeAfterMs: undefined }"
  replace: "return { action: 'sleep', wakeAfterMs: resyncAfterMs }"
- step: "5.13"
  name: news-wait-for-the-retry
  mistake: Lets a corrected pod wait until the retry.
  file: pod-worker.ts
  find: "if (hasNews) return"
  replace: "if (hasNews && failures === 0) return"
- step: "5.13"
  name: first-retry-too-late
  mistake: Doubles the time before the first retry.
  file: pod-worker.ts
  find: "2 ** (failures - 1)"
  replace: "2 ** failures"
- step: "5.13"
  name: retries-without-limit
  mistake: Waits hours after many failures.
  file: pod-worker.ts
  find: "Math.min(FIRST_RETRY_MS * 2 ** (failures - 1), MAX_RETRY_MS)"
  replace: "FIRST_RETRY_MS * 2 ** (failures - 1)"
- step: "5.13"
  name: forgets-to-wake
  mistake: Sleeps until something changes, so a container in its back-off never starts again.
  file: pod-worker.ts
  find: "retryAfterMs : resyncAfterMs"
  replace: "retryAfterMs : undefined"
- step: "5.13"
  name: failure-keeps-the-old-time
  mistake: Waits after a failure for the time that an earlier sync has asked for.
  file: pod-worker.ts
  find: "failures > 0 ? retryAfterMs : resyncAfterMs"
  replace: "resyncAfterMs ?? (failures > 0 ? retryAfterMs : undefined)"
- step: "5.13"
  name: termination-forgotten
  mistake: Starts a pod again when an update does not say that it is being deleted.
  file: pod-worker.ts
  find: "if (!known.metadata.deletionTimestamp) return update"
  replace: "if (!update.metadata.deletionTimestamp) return update"
- step: "5.13"
  name: keeps-the-old-pod
  mistake: Ignores updates of a pod that is being deleted.
  file: pod-worker.ts
  find: "return { ...update, metadata }"
  replace: "return known"
- step: "5.13"
  name: longer-grace-period
  mistake: The newest grace period counts, even if it is longer.
  file: pod-worker.ts
  find: "Math.min(...seconds)"
  replace: "seconds.at(-1)!"
- step: "5.13"
  name: first-deletion-time
  mistake: Keeps the first time of the deletion when the grace period becomes shorter.
  file: pod-worker.ts
  find: "update.metadata.deletionTimestamp ?? known.metadata.deletionTimestamp"
  replace: "known.metadata.deletionTimestamp"
- step: "5.13"
  name: negative-pause
  mistake: Shifts bits, so the pause is negative after 24 failures, and the worker never rests.
  file: pod-worker.ts
  find: "FIRST_RETRY_MS * 2 ** (failures - 1)"
  replace: "FIRST_RETRY_MS << (failures - 1)"
- step: "5.13"
  name: grace-of-zero-is-missing
  mistake: Takes a grace period of 0 for a missing one.
  file: pod-worker.ts
  find: "metadata.deletionGracePeriodSeconds ?? []"
  replace: "metadata.deletionGracePeriodSeconds || []"
- step: "5.14"
  name: replaces-the-link-with-a-gap
  mistake: Removes the link and makes it again, so for a moment there are no files.
  file: volume-update.ts
  find: "    { kind: 'link', path: NEW_DATA, target: next },\n    { kind: 'rename', from: NEW_DATA, to: DATA },\n"
  replace: "    { kind: 'link', path: DATA, target: next },\n"
- step: "5.14"
  name: no-links-after-the-first-crash
  mistake: Makes no links if the very first update was interrupted, so that the volume has no link ..data yet.
  file: volume-update.ts
  find: "...newNames.map("
  replace: "...(present.length === 0 || present.includes(DATA) ? newNames : []).map("
- step: "5.14"
  name: files-after-the-switch
  hint: updatePlan
  mistake: Points the link to the new directory before the files are in it.
  file: volume-update.ts
  find: "    { kind: 'write', directory: next },\n    { kind: 'link', path: NEW_DATA, target: next },\n    { kind: 'rename', from: NEW_DATA, to: DATA },\n"
  replace: "    { kind: 'link', path: NEW_DATA, target: next },\n    { kind: 'rename', from: NEW_DATA, to: DATA },\n    { kind: 'write', directory: next },\n"
- step: "5.14"
  name: links-past-the-data
  demo: true
  mistake: Leads each name to the new directory itself, so the files change one after the other.
  file: volume-update.ts
  find: "`${DATA}/${name}`"
  replace: "`${next}/${name}`"
- step: "5.14"
  name: removes-the-old-version-first
  mistake: Removes the old files before the new ones are in use.
  file: volume-update.ts
  find: "  return [\n"
  replace: "  return [\n    ...obsolete.map((path): FileOperation => ({ kind: 'remove', path })),\n"
- step: "5.14"
  name: old-versions-stay
  mistake: Never removes the directories of old versions.
  file: volume-update.ts
  find: "!newNames.includes(name))"
  replace: "!newNames.includes(name) && !name.startsWith('..'))"
- step: "5.14"
  name: old-names-stay
  mistake: Leaves links to files that are no longer there.
  file: volume-update.ts
  find: "!newNames.includes(name))"
  replace: "!newNames.includes(name) && name.startsWith('..'))"
- step: "5.14"
  name: removes-the-link-in-the-end
  mistake: Treats the link to the new files as part of the old version, and removes it.
  file: volume-update.ts
  find: "name !== DATA && "
  replace: ""
- step: "5.6"
  name: qos-without-units
  mistake: Compares requests and limits with parseFloat, so 1Mi equals 1Gi.
  file: status/qos.ts
  find: "String(parseQuantity(quantity).nanos)"
  replace: "String(Number.parseFloat(quantity))"
- step: "5.6"
  name: zero-request-equals-the-limit
  mistake: Takes a request of zero for a missing one, and so for the limit.
  file: status/qos.ts
  find: "hasRequest ? amount(container, 'requests', resource) : limit"
  replace: "(hasRequest && amount(container, 'requests', resource)) || limit"
- step: "5.7"
  name: spec-grace-of-zero-is-default
  mistake: "Takes terminationGracePeriodSeconds: 0 for a missing period."
  file: termination.ts
  find: "terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS"
  replace: "terminationGracePeriodSeconds || DEFAULT_GRACE_SECONDS"
- step: "5.7"
  name: one-second-without-a-hook
  mistake: Gives a container without a preStop hook only one second between SIGTERM and SIGKILL.
  file: termination.ts
  find: "return Math.max(graceSeconds - Math.floor(hookMs / 1000), MINIMUM_GRACE_AFTER_HOOK_SECONDS)"
  replace: "return hookMs === 0 ? graceSeconds : Math.max(graceSeconds - Math.floor(hookMs / 1000), MINIMUM_GRACE_AFTER_HOOK_SECONDS)"
- step: "5.14"
  name: links-only-at-first
  mistake: Makes links only in an empty volume, so a key that is added later never appears.
  file: volume-update.ts
  find: "...newNames.map("
  replace: "...(present.includes(DATA) ? [] : newNames).map("
- step: "5.15"
  name: acts-before-first-list
  caughtBy: containers do not notice a restart of the kubelet
  mistake: After a restart, an empty cache is taken for the truth, so all containers are killed.
  file: small-kubelet.ts
  find: "const pods = await loop.cache<Pod>(resources.pods, { fieldSelector })"
  replace: "let pods = (): Stored<Pod>[] => []\n  void loop.cache<Pod>(resources.pods, { fieldSelector }).then((cached) => { pods = cached })"
- step: "5.15"
  name: takes-created-for-running
  caughtBy: it may crash after any call
  hint: stage 6
  mistake: A container that was created before a crash is never started.
  file: small-kubelet.ts
  find: "if (!last || last.state === 'created') return true\n  if (last.state === 'running' ||"
  replace: "if (!last) return true\n  if (last.state !== 'exited' ||"
- step: "5.15"
  name: leaves-orphans
  caughtBy: it catches up with what happened while it was away
  hint: stage 4
  mistake: The sandbox of a pod that was removed meanwhile runs for ever.
  file: small-kubelet.ts
  find: "if (isWanted) continue"
  replace: "if (podUid) continue"
- step: "5.15"
  name: force-waits-for-grace
  caughtBy: random faults and changes
  mistake: A pod that is removed by force keeps running until the grace period of its first deletion is over.
  file: small-kubelet.ts
  find: "work(`${podUid}, an orphan`,"
  replace: "work(podUid,"
- step: "5.15"
  name: two-workers-for-a-pod
  caughtBy: the restartPolicy decides
  hint: stage 2
  mistake: A pod gets a second worker while the first one still pulls its image, so its container runs twice.
  file: small-kubelet.ts
  find: "if (busy.has(uid)) return"
  replace: ""
- step: "5.15"
  name: pods-wait-for-each-other
  caughtBy: pods do not wait for each other
  hint: stage 5
  mistake: Pods are synced one after the other, so one slow image holds up all.
  file: small-kubelet.ts
  find: "work(pod.metadata.uid, () => syncPod(pod))"
  replace: "await loop.attempt('a pod', () => syncPod(pod))"
- step: "5.15"
  name: deletes-object-first
  caughtBy: a deleted pod ends gracefully, and its object goes last
  mistake: The pod's object is removed while its containers still run.
  file: small-kubelet.ts
  find: "await killPod(uid, deletionGracePeriodSeconds)"
  replace: "void killPod(uid, deletionGracePeriodSeconds)"
- step: "5.15"
  name: kills-without-grace
  demo: true
  caughtBy: a deleted pod ends gracefully, and its object goes last
  mistake: Containers are killed at once, without their grace period.
  file: small-kubelet.ts
  find: "await Promise.all(sandbox.containers.map(stop))"
  replace: ""
- step: "5.15"
  name: deletes-by-name
  caughtBy: a new pod with an old name is another pod
  mistake: The final deletion has no uid, so it removes a new pod with the same name.
  file: small-kubelet.ts
  find: "{ gracePeriodSeconds: 0, preconditions: { uid } }"
  replace: "{ gracePeriodSeconds: 0 }"
- step: "5.15"
  name: no-back-off
  caughtBy: a container that keeps crashing backs off
  mistake: A container that keeps crashing is restarted at once, each time.
  file: small-kubelet.ts
  find: "return nowMs >= last.finishedAtMs + backOffMs(last.restartCount)"
  replace: "return true"
- step: "5.15"
  name: uses-dead-sandbox
  caughtBy: pods come back after a restart of the machine
  mistake: After a restart of the machine, containers are created in the sandbox that has stopped.
  file: small-kubelet.ts
  find: "sandboxes.find(({ isRunning }) => isRunning)"
  replace: "sandboxes[0]"
- step: "5.15"
  name: writes-status-in-each-pass
  caughtBy: at rest, no pod is written
  mistake: The status is written without comparing, so the kubelet is never at rest.
  file: small-kubelet.ts
  find: "if (hasFields(pod.status, status)) return"
  replace: ""
- step: "5.15"
  name: ready-only-once
  caughtBy: it catches up with what happened while it was away
  mistake: The Node's status is written only when it has none, so a node that was marked as Unknown stays so.
  file: small-kubelet.ts
  find: "if (hasFields(node.status, status))"
  replace: "if (node.status)"
- step: "5.15"
  name: finished-by-the-runtime-alone
  mistake: A pod that has ended runs again when the runtime has forgotten it.
  file: small-kubelet.ts
  find: "if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return"
  replace: ""
- step: "5.15"
  name: ready-if-some-container-is
  mistake: A pod is Ready although one of its containers has exited.
  file: small-kubelet.ts
  find: "isReady = runs.every("
  replace: "isReady = runs.some("
- step: "5.15"
  name: exited-container-is-ready
  mistake: A container that has exited is reported as ready.
  file: small-kubelet.ts
  find: "ready: last?.state === 'running'"
  replace: "ready: last !== undefined"
- step: "5.15"
  name: back-off-without-limit
  mistake: The pause before a restart doubles for ever.
  file: small-kubelet.ts
  find: "Math.min(10_000 * 2 ** (restartCount - 1), 300_000)"
  replace: "10_000 * 2 ** (restartCount - 1)"
- step: "5.15"
  name: constant-back-off
  mistake: The pause before a restart never grows.
  file: small-kubelet.ts
  find: "Math.min(10_000 * 2 ** (restartCount - 1), 300_000)"
  replace: "20_000"
- step: "5.15"
  name: stops-one-after-the-other
  mistake: Containers are stopped in turn, so the pod needs its grace period once for each.
  file: small-kubelet.ts
  find: "await Promise.all(sandbox.containers.map(stop))"
  replace: "for (const container of sandbox.containers) await stop(container)"
- step: "5.15"
  name: replaces-the-node
  mistake: The whole Node is written, so it loses its labels and its cordon.
  file: small-kubelet.ts
  find: "await context.client.update(resources.nodes, { ...node, status }, 'status')"
  replace: "await context.client.update(resources.nodes, { ...(await context.client.update(resources.nodes, { metadata: { name: machine.name } })), status }, 'status')"
- step: "5.15"
  name: grace-of-zero-is-missing
  caughtBy: a grace period of 0 is a grace period
  mistake: Takes a grace period of 0 for a missing one, and gives the containers 30 seconds.
  file: small-kubelet.ts
  find: "await killPod(uid, deletionGracePeriodSeconds)"
  replace: "await killPod(uid, deletionGracePeriodSeconds || 30)"
- step: "5.15"
  name: ready-before-it-exists
  caughtBy: a pod is Pending until all its containers exist
  mistake: A container that was never created is reported as ready.
  file: small-kubelet.ts
  find: "ready: last?.state === 'running'"
  replace: "ready: last?.state !== 'exited'"
- step: "5.15"
  name: first-container-decides-the-phase
  caughtBy: a pod has failed if any of its containers has
  mistake: A pod has Succeeded if its first container has, whatever the others did.
  file: small-kubelet.ts
  find: "runs.every(({ exitCode }) => exitCode === 0)"
  replace: "runs[0]?.exitCode === 0"
- step: "5.15"
  name: looks-only-at-the-oldest-sandbox
  caughtBy: a container restarts in the sandbox that runs
  mistake: A pod whose oldest sandbox has stopped gets a new one at each restart of a container.
  file: small-kubelet.ts
  find: "sandboxes.find(({ isRunning }) => isRunning)"
  replace: "sandboxes.slice(0, 1).find(({ isRunning }) => isRunning)"
- step: "5.15"
  name: node-without-allocatable
  caughtBy: it registers its Node
  mistake: The Node does not say what is allocatable, so no pod fits on it.
  file: small-kubelet.ts
  find: "capacity: allocatable,\n    allocatable,"
  replace: ""
- step: "5.15"
  name: node-without-address
  caughtBy: it registers its Node
  mistake: The Node has no InternalIP.
  file: small-kubelet.ts
  find: "type: 'InternalIP'"
  replace: "type: 'Hostname'"
- step: "5.15"
  name: rare-heartbeats
  caughtBy: it sends heartbeats
  mistake: A heartbeat is sent only every 30 seconds.
  file: small-kubelet.ts
  find: "const HEARTBEAT_MS = 10_000"
  replace: "const HEARTBEAT_MS = 30_000"
- step: "5.15"
  name: heartbeat-in-milliseconds
  caughtBy: it sends heartbeats
  mistake: The renewTime has three digits after the point.
  file: small-kubelet.ts
  find: ".replace('Z', '000Z')"
  replace: ""
- step: "5.15"
  name: failure-ends-heartbeats
  caughtBy: heartbeats go on after a request has failed
  mistake: The first heartbeat that fails is the last one.
  file: small-kubelet.ts
  find: "await pause(clock, isSent ? HEARTBEAT_MS : RETRY_MS, signal)"
  replace: "if (!isSent) return\n      await pause(clock, HEARTBEAT_MS, signal)"
- step: "5.15"
  name: heartbeat-waits-for-pods
  caughtBy: pods do not wait for each other
  mistake: No heartbeat is sent while a worker is busy with a pod.
  file: small-kubelet.ts
  find: "await renewLease(context, machine.name)"
  replace: "while (busy.size > 0) await pause(clock, 100, signal)\n        await renewLease(context, machine.name)"
- step: "5.15"
  name: runs-all-pods
  caughtBy: the pods of other nodes are left alone
  mistake: The pods of all nodes are run.
  file: small-kubelet.ts
  find: "(resources.pods, { fieldSelector })"
  replace: "(resources.pods)"
- step: "5.15"
  name: sandbox-for-each-start
  caughtBy: a container that exits is started again
  mistake: Each restart of a container makes a new sandbox.
  file: small-kubelet.ts
  find: "sandbox?.id ?? (await runtime.runSandbox(pod))"
  replace: "await runtime.runSandbox(pod)"
- step: "5.15"
  name: hands-on-only-the-image
  caughtBy: a container gets its whole spec
  mistake: The runtime gets only a container's name and image, so its command is lost.
  file: small-kubelet.ts
  find: "createContainer(sandboxId, spec)"
  replace: "createContainer(sandboxId, { name: spec.name, image: spec.image })"
- step: "5.15"
  name: keeps-first-address
  caughtBy: pods come back after a restart of the machine
  mistake: A pod with a new sandbox still reports its old address.
  file: small-kubelet.ts
  find: "podIP: sandboxes.findLast(({ isRunning }) => isRunning)?.ip"
  replace: "podIP: pod.status?.podIP ?? sandboxes.at(-1)?.ip"
- step: "5.15"
  name: restarts-despite-never
  caughtBy: the restartPolicy decides
  mistake: A container that fails is restarted, although the policy is Never.
  file: small-kubelet.ts
  find: "return policy === 'Never' || (policy === 'OnFailure' && exitCode === 0)"
  replace: "return policy !== 'Always' && exitCode === 0"
- step: "5.15"
  name: on-failure-as-always
  caughtBy: the restartPolicy decides
  mistake: With OnFailure, a container is restarted after the code 0, too.
  file: small-kubelet.ts
  find: "return policy === 'Never' || (policy === 'OnFailure' && exitCode === 0)"
  replace: "return policy === 'Never'"
- step: "5.15"
  name: always-as-on-failure
  caughtBy: a container that exits is started again
  mistake: With Always, a container is not restarted after the code 0.
  file: small-kubelet.ts
  find: "(policy === 'OnFailure' && exitCode === 0)"
  replace: "exitCode === 0"
- step: "5.15"
  name: pending-between-restarts
  caughtBy: a container that keeps crashing backs off
  mistake: A pod is Pending while its container waits for a restart.
  file: small-kubelet.ts
  find: "if (!runs.every((run) => isFinished(pod, run))) return 'Running'"
  replace: "if (!runs.every((run) => isFinished(pod, run))) return runs.some(({ state }) => state === 'running') ? 'Running' : 'Pending'"
- step: "5.15"
  name: running-with-a-missing-container
  caughtBy: a pod is Pending until all its containers exist
  mistake: A pod is Running as soon as one of its containers exists.
  file: small-kubelet.ts
  find: "if (!runs.every((run) => run !== undefined)) return 'Pending'"
  replace: "if (!runs.every((run) => run !== undefined)) return runs.some(Boolean) ? 'Running' : 'Pending'"
- step: "5.15"
  name: no-ready-false
  caughtBy: a pod is ready only while all its containers run
  mistake: A pod that is not ready has no condition Ready at all.
  file: small-kubelet.ts
  find: "conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }]"
  replace: "conditions: isReady ? [{ type: 'Ready', status: 'True' }] : []"
- step: "5.15"
  name: long-first-pauses
  caughtBy: a container that keeps crashing backs off
  mistake: The second restart comes only after two minutes.
  file: small-kubelet.ts
  find: "10_000 * 2 ** (restartCount - 1)"
  replace: "120_000 * 2 ** (restartCount - 1)"
- step: "5.15"
  name: count-falls-while-waiting
  caughtBy: a container that keeps crashing backs off
  mistake: A container that waits for its restart is reported with the restart count 0.
  file: small-kubelet.ts
  find: "restartCount: last?.restartCount ?? 0"
  replace: "restartCount: last?.state === 'running' ? last.restartCount : 0"
- step: "5.15"
  name: stops-the-other-containers
  caughtBy: a container that exits is started again
  mistake: When one container exits, the pod's other containers are restarted, too.
  file: small-kubelet.ts
  find: "const sandbox = sandboxes.find(({ isRunning }) => isRunning)"
  replace: "const sandbox = sandboxes.find(({ isRunning }) => isRunning)\n    for (const { id } of sandbox?.containers ?? []) await runtime.stopContainer(id, 30)"
- step: "5.15"
  name: removes-stopped-sandbox-early
  caughtBy: a container that has finished stays so in a new sandbox
  mistake: A stopped sandbox is removed while it is the only record of an exit code.
  file: small-kubelet.ts
  find: "if (isEmpty && !sandbox.isRunning)"
  replace: "if (!sandbox.isRunning)"
- step: "5.15"
  name: grace-from-the-spec
  caughtBy: a deleted pod ends gracefully, and its object goes last
  mistake: The containers get the grace period of the spec, and not that of the deletion.
  file: small-kubelet.ts
  find: "await killPod(uid, deletionGracePeriodSeconds)"
  replace: "await killPod(uid, pod.spec!.terminationGracePeriodSeconds ?? 30)"
- step: "5.15"
  name: never-confirms
  caughtBy: a deleted pod ends gracefully, and its object goes last
  mistake: The object of a deleted pod is never removed.
  file: small-kubelet.ts
  find: "await deleteForGood(context, pod)"
  replace: ""
- step: "5.15"
  name: keeps-the-sandbox
  caughtBy: a deleted pod ends gracefully, and its object goes last
  mistake: The sandbox of a deleted pod stays in the runtime.
  file: small-kubelet.ts
  find: "await Promise.all(sandbox.containers.map(stop))\n      await runtime.removeSandbox(sandbox.id)"
  replace: "await Promise.all(sandbox.containers.map(stop))"
- step: "5.15"
  name: phase-before-deletion
  caughtBy: a pod that has ended may still wait for its kubelet
  mistake: A pod that has ended is skipped, even if it is being deleted.
  file: small-kubelet.ts
  find: "if (pod.metadata.deletionTimestamp) return terminatePod(pod)"
  replace: "if (pod.metadata.deletionTimestamp && pod.status?.phase !== 'Succeeded') return terminatePod(pod)"
- step: "5.15"
  name: goes-on-after-failed-stop
  caughtBy: a call of the runtime that fails is made again
  mistake: After a stop has failed, the sandbox is removed anyway, so its containers get no grace period.
  file: small-kubelet.ts
  find: "await Promise.all(sandbox.containers.map(stop))"
  replace: "await Promise.allSettled(sandbox.containers.map(stop))"
- step: "5.15"
  name: leaves-stopped-orphans
  caughtBy: a stopped sandbox can be an orphan, too
  mistake: Only sandboxes that run count as orphans.
  file: small-kubelet.ts
  find: "for (const { podUid } of await runtime.listSandboxes())"
  replace: "for (const { podUid } of (await runtime.listSandboxes()).filter(({ isRunning }) => isRunning))"
- step: "5.15"
  name: failure-keeps-worker-busy
  caughtBy: a call of the runtime that fails is made again
  mistake: A pod whose worker has failed once is never synced again.
  file: small-kubelet.ts
  find: ".then(() => busy.delete(uid))"
  replace: ".then((isDone) => isDone && busy.delete(uid))"
- step: "5.15"
  name: asks-server-before-restart
  caughtBy: containers are restarted while the API server is away
  mistake: Each sync reads the pod from the API server, so nothing restarts while that is away.
  file: small-kubelet.ts
  find: "const sandboxes = await startContainers(pod)"
  replace: "const sandboxes = await startContainers(await client.get<Pod>(resources.pods, pod.metadata))"
- step: "5.15"
  name: looks-once-a-minute
  caughtBy: a pod that comes later is started, and nothing runs twice
  mistake: The kubelet looks at its pods only once a minute.
  file: small-kubelet.ts
  find: "await loop.run(pass)"
  replace: "await loop.run(() => pass().then(() => pause(clock, 60_000, signal)))"
- step: "5.15"
  name: polls-without-a-pause
  caughtBy: at rest, no pod is written
  mistake: The runtime is asked again and again, without a pause.
  file: small-kubelet.ts
  find: "await loop.run(pass)"
  replace: "while (!signal.aborted) await Promise.all([pass(), pass(), pass()])"
- step: "5.15"
  name: ignores-the-signal
  mistake: The kubelet goes on after its signal has aborted.
  caughtBy: when its signal aborts
  file: small-kubelet.ts
  find: "const { client, clock, signal } = context"
  replace: "context = { ...context, signal: new AbortController().signal }\n  const { client, clock, signal } = context"
- step: "5.15"
  name: heartbeats-after-the-abort
  mistake: Only the heartbeats go on after the signal has aborted, so the node looks alive.
  caughtBy: when its signal aborts
  file: small-kubelet.ts
  find: "while (!signal.aborted) {"
  replace: "while (true) {"
- step: "5.15"
  name: kills-pods-at-its-end
  mistake: Stops all containers when its signal aborts, so each restart of the kubelet is an outage.
  caughtBy: when its signal aborts
  file: small-kubelet.ts
  find: "await loop.run(pass)"
  replace: "await loop.run(pass)\n  for (const { metadata } of pods()) await killPod(metadata.uid, 30)"
- step: "5.15"
  name: lease-without-a-version
  mistake: Replaces the Lease without its resourceVersion, which the API server refuses for this kind.
  caughtBy: it sends heartbeats
  file: small-kubelet.ts
  find: "{ ...lease, spec }"
  replace: "{ metadata, spec }"
- step: "5.15"
  name: changes-a-sandbox
  mistake: Reverses the containers of a sandbox in place, which changes their order for the next search.
  file: small-kubelet.ts
  find: "const all = sandboxes.flatMap(({ containers }) => containers)"
  replace: "const all = sandboxes.flatMap(({ containers }) => (containers as RuntimeContainer[]).reverse())"
- step: "5.15"
  name: caches-the-leases
  mistake: Keeps a cache of Leases, which a cluster forbids a kubelet.
  caughtBy: it registers its Node
  file: small-kubelet.ts
  find: "void sendHeartbeats()"
  replace: "await loop.cache<Lease>(resources.leases)\n  void sendHeartbeats()"
- step: "5.15"
  name: skips-pods-with-volumes
  mistake: Starts no pod with volumes, but admission gives every pod a volume.
  caughtBy: the fields of admission
  file: small-kubelet.ts
  find: "const sandboxes = await startContainers(pod)"
  replace: "if (pod.spec?.volumes) return\n    const sandboxes = await startContainers(pod)"
- step: "5.2"
  name: new-image-repeats-a-success
  mistake: Starts a container that has finished for good, because its image has changed.
  file: pod-actions.ts
  find: "if (shouldRestart(pod, name, status))"
  replace: "if (shouldRestart(pod, name, status) || definitionChanged(container, latest?.annotations ?? {}))"
- step: "5.2"
  name: restarts-in-a-deleted-pod
  mistake: Starts containers of a pod that is being deleted.
  file: restart-policy.ts
  find: "if (pod.metadata?.deletionTimestamp) return false"
  replace: ""
- step: "5.2"
  name: oldest-attempt-decides
  mistake: Judges the first attempt of a container.
  file: restart-policy.ts
  find: "latestContainer(status, containerName)"
  replace: "status.containers.findLast(({ metadata }) => metadata.name === containerName)"
- step: "5.2"
  name: starts-a-running-container
  mistake: Under Always, starts a container that runs.
  file: restart-policy.ts
  find: "if (latest.state === 'CONTAINER_RUNNING') return false"
  replace: ""
- step: "5.2"
  name: default-is-on-failure
  mistake: A pod without a policy does not restart after a success.
  file: restart-policy.ts
  find: "switch (pod.spec?.restartPolicy)"
  replace: "switch (pod.spec?.restartPolicy ?? 'OnFailure')"
- step: "5.2"
  name: never-is-on-failure
  mistake: Treats the policy Never like OnFailure.
  file: restart-policy.ts
  find: "case 'Never':\n      return false"
  replace: "case 'Never':"
- step: "5.2"
  name: signal-is-no-failure
  mistake: OnFailure does not restart a container that a signal has stopped.
  file: restart-policy.ts
  find: "latest.exitCode !== 0"
  replace: "latest.exitCode !== 0 && latest.exitCode !== 143"
- step: "5.2"
  name: negative-code-is-success
  mistake: Takes only exit codes above 0 for failures.
  file: restart-policy.ts
  find: "latest.exitCode !== 0"
  replace: "latest.exitCode > 0"
- step: "5.2"
  name: keeps-two-sandboxes
  mistake: Keeps the newest sandbox although another one is ready.
  file: pod-actions.ts
  find: "ready.length === 1"
  replace: "ready.length >= 1"
- step: "5.2"
  name: attempt-is-the-length
  mistake: Counts the sandboxes in the list, although old ones may be removed.
  file: pod-actions.ts
  find: "newest.metadata.attempt + 1"
  replace: "status.sandboxes.length"
- step: "5.2"
  name: names-the-oldest-sandbox
  mistake: Puts containers into the oldest sandbox.
  file: pod-actions.ts
  find: "attempt, sandboxId: newest.id"
  replace: "attempt, sandboxId: status.sandboxes.at(-1)!.id"
- step: "5.2"
  name: init-in-order-of-names
  mistake: Runs the init containers in the order of their names.
  file: pod-actions.ts
  find: "initContainers ?? []).map(({ name }) => name)"
  replace: "initContainers ?? []).map(({ name }) => name).sort()"
- step: "5.2"
  name: init-stops-at-a-gap
  mistake: Runs a removed init container again if the one before it is still there.
  file: pod-actions.ts
  find: "names.findLast((name) => latestContainer(here, name))"
  replace: "names.find((name, at) => latestContainer(here, name) && !latestContainer(here, names[at + 1] ?? ''))"
- step: "5.2"
  name: created-init-has-succeeded
  mistake: Takes the exit code 0 of an init container that never started for a success.
  file: pod-actions.ts
  find: "const succeeded = latest?.state === 'CONTAINER_EXITED' && latest.exitCode"
  replace: "const succeeded = latest?.exitCode"
- step: "5.2"
  name: init-again-under-never
  mistake: Starts a failed init container again under Never.
  file: pod-actions.ts
  find: "if (failed && pod.spec?.restartPolicy === 'Never') return { kind: 'failed' }"
  replace: ""
- step: "5.2"
  name: init-again-after-the-app
  mistake: Runs removed init containers again beside an app container.
  file: pod-actions.ts
  find: "pod.spec?.containers.some(({ name }) => latestContainer(here, name))"
  replace: "!pod.spec?.initContainers"
- step: "5.2"
  name: kills-only-a-stopped-sandbox
  mistake: Creates a third sandbox beside two ready ones, without killing the pod.
  file: pod-actions.ts
  find: "killPod: true, createSandbox:"
  replace: "killPod: status.sandboxes[0]?.state !== 'SANDBOX_READY', createSandbox:"
- step: "5.2"
  name: actions-count-the-sandboxes
  mistake: The actions take the number of sandboxes in the list as the new attempt.
  file: pod-actions.ts
  find: "createSandbox: false, attempt,"
  replace: "createSandbox: false, attempt: create ? status.sandboxes.length : attempt,"
- step: "5.2"
  name: compares-with-the-first-container
  mistake: Compares each container with the definition of the first one.
  file: pod-actions.ts
  find: "definitionChanged(container,"
  replace: "definitionChanged(pod.spec!.containers[0]!,"
- step: "5.2"
  name: old-attempt-has-changed
  mistake: Reads the hash of the oldest attempt, and so kills the new container again.
  file: pod-actions.ts
  find: "container, latest, failedProbes)"
  replace: "container, { ...status.containers.findLast((one) => one.metadata.name === name)!, id: latest.id }, failedProbes)"
- step: "5.2"
  name: message-names-the-first-container
  mistake: Each message names the first container of the pod.
  file: pod-actions.ts
  find: "`Container ${name} definition"
  replace: "`Container ${pod.spec?.containers[0]?.name} definition"
- step: "5.2"
  name: new-image-obeys-never
  mistake: Under Never, kills a changed container without starting it again.
  file: pod-actions.ts
  find: "restart: true }"
  replace: "restart: pod.spec?.restartPolicy !== 'Never' }"
- step: "5.2"
  name: probe-before-definition
  mistake: A failed probe hides a changed definition.
  file: pod-actions.ts
  find: "running.annotations))"
  replace: "running.annotations) && !startup.includes(running.id))"
- step: "5.2"
  name: probe-restarts-under-never
  mistake: Starts a container again after a failed probe, even under Never.
  file: pod-actions.ts
  find: "if (fault.restart) containersToStart"
  replace: "containersToStart"
- step: "5.2"
  name: ends-beside-a-running-container
  mistake: Ends the pod as soon as one container has finished.
  file: pod-actions.ts
  find: "kept === 0 &&"
  replace: "kept < pod.spec!.containers.length &&"
- step: "5.2"
  name: never-counts-newest-sandbox
  mistake: Under Never, overlooks the containers of older sandboxes.
  file: pod-actions.ts
  find: "status.containers.length > 0"
  replace: "status.containers.some(({ podSandboxId }) => podSandboxId === status.sandboxes[0]?.id)"
- step: "5.2"
  name: trusts-the-exit-code-after-an-oom-kill
  mistake: Takes an init container for successful although the kernel has killed a part of its work.
  file: pod-actions.ts
  find: " && latest.reason !== 'OOMKilled'"
  replace: ""
- step: "5.5"
  name: groups-events-by-pod
  mistake: Orders the events by pod, and not as in the lists.
  file: pleg.ts
  find: "[...podOf].flatMap("
  replace: "[...podOf].sort((a, b) => a[1].localeCompare(b[1])).flatMap("
- step: "5.5"
  name: event-without-a-change
  mistake: Reports a running container at each list.
  file: pleg.ts
  find: "before === after"
  replace: "before === after && after !== 'running'"
- step: "5.5"
  name: dies-twice
  mistake: Reports the end of an exited container again when it is removed.
  file: pleg.ts
  find: "before === 'exited' ? [removed] : ["
  replace: "["
- step: "5.5"
  name: removed-before-it-died
  mistake: Reports the removal before the end.
  file: pleg.ts
  find: "[{ podUid, type: 'ContainerDied', id }, removed]"
  replace: "[removed, { podUid, type: 'ContainerDied', id }]"
- step: "5.5"
  name: unknown-has-died
  mistake: Reports a container in an unknown state as dead.
  file: pleg.ts
  find: "type: 'ContainerChanged', id"
  replace: "type: 'ContainerDied', id"
- step: "5.5"
  name: reports-an-unseen-start
  mistake: Reports the start of a container that has already exited.
  file: pleg.ts
  find: "case 'exited':"
  replace: "case 'exited':\n      if (before === 'non-existent') return [{ podUid, type: 'ContainerStarted', id }, { podUid, type: 'ContainerDied', id }]"
- step: "5.5"
  name: misses-new-containers
  mistake: Loops only over the old list.
  file: pleg.ts
  find: "[...before, ...after]"
  replace: "before"
- step: "5.5"
  name: order-of-the-new-list
  mistake: Orders all events as in the new list.
  file: pleg.ts
  find: "[...before, ...after]"
  replace: "[...after, ...before]"
- step: "5.5"
  name: ignores-an-empty-list
  mistake: Reports nothing when all containers have vanished.
  file: pleg.ts
  find: "const stateBefore ="
  replace: "if (after.length === 0) return []\n  const stateBefore ="
