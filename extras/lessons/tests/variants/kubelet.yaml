# Edits of the kubelet's checkpoints. extras/lessons/README.md describes the format.
start:
  - wrong: starts only the first container
    edits: [["of pod.spec!.containers", "of pod.spec!.containers.slice(0, 1)"]]
    fails: side-1
  - wrong: runs a sandbox for each container
    edits:
      - ["    const sandboxId = await runtime.runSandbox(pod)\n", ""]
      - ["createContainer(sandboxId,", "createContainer(await runtime.runSandbox(pod),"]
    fails: second sandbox
  - wrong: creates, and does not start
    edits: [["await runtime.startContainer(id)", ""]]
    fails: have not started
look-first:
  - wrong: takes a sandbox for a pod that is complete
    edits: [["if (due.length === 0) return", "if (sandboxes.length > 0) return"]]
    fails: side-1
  - wrong: looks only at the first container
    edits: [["pod.spec!.containers.filter", "pod.spec!.containers.slice(0, 1).filter"]]
    fails: side-1
  - wrong: starts all containers if one is missing
    edits: [["for (const spec of due)", "for (const spec of pod.spec!.containers)"]]
    fails: still runs
  - wrong: runs a new sandbox for a missing container
    edits: [["sandbox?.id ?? ", ""]]
    fails: second sandbox
  - wrong: trusts its own memory
    edits:
      - ["const { runtime } = machine", "const { runtime } = machine\n  const seen = new Set<string>()"]
      - ["await runtime.listSandboxes(pod.metadata.uid)", "seen.has(pod.metadata.uid) ? await runtime.listSandboxes(pod.metadata.uid) : []\n    seen.add(pod.metadata.uid)"]
    fails: second sandbox
  - wrong: counts the containers, and does not ask which one is missing
    edits: [["filter(({ name }) => !newest(sandboxes, name))", "slice(sandboxes[0]?.containers.length ?? 0)"]]
    fails: You start the container "side-1" of the pod web again, while
  - wrong: runs a sandbox if no container exists, although only they are missing
    edits: [["const sandbox = sandboxes[0]", "const sandbox = sandboxes.find(({ containers }) => containers.length > 0)"]]
    fails: You run a second sandbox for the pod web
status:
  - wrong: is ready if some container runs
    edits: [["runs.every(", "runs.some("]]
    fails: is Ready, but not all
  - wrong: is ready if all containers exist
    edits: [["run?.state === 'running'", "run"]]
    fails: is Ready, but not all
  - wrong: goes back to Pending after an exit
    edits: [["runs.includes(undefined) ? 'Pending'", "!isReady ? 'Pending'"]]
    fails: should be Running
  - wrong: reports the address of the machine
    edits: [["sandboxes[0]?.ip", "'10.244.0.11'"]]
    fails: podIP
  - wrong: is Running before all its containers exist
    edits: [["runs.includes(undefined) ? 'Pending' : 'Running'", "'Running'"]]
    fails: The pod web has the phase Running
  - wrong: is Running as soon as one container exists
    edits: [["runs.includes(undefined) ? 'Pending' : 'Running'", "runs.some(Boolean) ? 'Running' : 'Pending'"]]
    fails: The pod web has the phase Running
  - wrong: is ready if the containers that exist run, although one is missing
    edits: [["runs.every((run) => run?.state === 'running')", "runs.filter(Boolean).every((run) => run.state === 'running')"]]
    fails: The pod web is Ready, but not all its containers run
  - wrong: is ready if the last container runs, and not if all do
    edits: [["runs.every((run) => run?.state === 'running')", "runs.at(-1)?.state === 'running'"]]
    fails: its condition Ready is True, and not 'False'
  - wrong: takes a container that is only created for one that runs
    edits: [["run?.state === 'running'", "run && run.state !== 'exited'"]]
    fails: The pod web is Ready, but its container was never started
  - wrong: takes the exit code 0 for a container that runs
    edits: [["run?.state === 'running'", "run?.exitCode === 0"]]
    fails: its condition Ready is True, and not 'False'
  - wrong: leaves the condition out, and does not say False
    edits: [["[{ type: 'Ready', status: isReady ? 'True' : 'False' }]", "isReady ? [{ type: 'Ready', status: 'True' }] : []"]]
    fails: The condition Ready of the pod web is missing
  - wrong: reports the address only while the pod is ready
    edits: [["sandboxes[0]?.ip", "isReady ? sandboxes[0]?.ip : undefined"]]
    fails: The pod web has the status\.podIP undefined
  - wrong: reports the address of the first pod for each pod
    edits: [["sandboxes[0]?.ip", "'10.244.1.2'"]]
    fails: The pod web has the status\.podIP 10\.244\.1\.2
  - right: reports the list from before the start, and the truth in the next pass
    edits: [["return runtime.listSandboxes(pod.metadata.uid)", "return sandboxes"]]
restart:
  - wrong: keeps the old containers
    edits: [["await removeLeftovers(machine, sandboxes)", ""]]
    fails: still has the old one
  - wrong: restarts only after an error
    edits: [["return last.state === 'exited'", "return last.state === 'exited' && last.exitCode !== 0"]]
    fails: side-1
  - wrong: removes the old container first
    edits: [["    for (const spec of due) {", "    for (const spec of due) {\n      const old = newest(sandboxes, spec.name)\n      if (old) await runtime.removeContainer(old.id)"]]
    fails: restart count is lost
  - wrong: restarts a container only once, and not each time
    edits: [["return last.state === 'exited'", "return last.state === 'exited' && last.restartCount === 0"]]
    fails: The container "side-1" of the pod web does not run
  - wrong: restarts only after the codes 0 and 1, and not after each exit
    edits: [["return last.state === 'exited'", "return last.state === 'exited' && last.exitCode <= 1"]]
    fails: The container "side-1" of the pod web does not run
restart-count:
  - wrong: describes only the first container
    edits: [["containerStatuses: pod.spec!.containers", "containerStatuses: pod.spec!.containers.slice(0, 1)"]]
    fails: side-1.* has no entry
  - wrong: describes each container by the first one of the sandbox
    edits: [["containerStatusOf(pod, name, newest(sandboxes, name))", "containerStatusOf(pod, name, sandboxes[0]?.containers[0])"]]
    fails: restartCount
  - wrong: has entries only for the containers that exist, and not for each that the pod should have
    edits: [["containerStatuses: pod.spec!.containers", "containerStatuses: pod.spec!.containers.filter(({ name }) => newest(sandboxes, name))"]]
    fails: 'its status has entries for: main'
  - wrong: has an entry for each run, and not one for each container
    edits: [["containerStatuses: pod.spec!.containers", "containerStatuses: [...sandboxes.flatMap(({ containers }) => containers), ...pod.spec.containers.filter(({ name }) => !newest(sandboxes, name))]"]]
    fails: 'its status has entries for: main, main, side-1'
bad-image:
  - right: tries no further container after an error
    edits: [["      await loop.attempt(`starting", "      const isStarted = await loop.attempt(`starting"], ["      })\n    }\n    return runtime", "      })\n      if (!isStarted) break\n    }\n    return runtime"]]
  - wrong: has entries only for containers that exist
    edits: [["containerStatuses: pod.spec!.containers", "containerStatuses: pod.spec!.containers.filter(({ name }) => newest(sandboxes, name))"]]
    fails: does not say that it is waiting
  - wrong: removes each container that has exited
    edits: [["sandbox.containers.filter(isReplaced)", "sandbox.containers.filter(({ state }) => state === 'exited')"]]
    fails: no new one has replaced it
  - wrong: calls each container ready
    edits: [["ready: last?.state === 'running'", "ready: true"]]
    fails: "ready: true"
  - wrong: calls each exit an error
    edits: [["last.exitCode === 0 ? 'Completed' : 'Error'", "'Error'"]]
    fails: Completed
  - wrong: is Running as soon as one container exists
    edits: [["runs.includes(undefined) ? 'Pending'", "!runs.some(Boolean) ? 'Pending'"]]
    fails: should be Pending
  - wrong: gives up on a container after an error, and never tries again
    edits:
      - ["      await loop.attempt(`starting", "      if (bad.has(pod.metadata.uid + spec.name)) continue\n      const isStarted = await loop.attempt(`starting"]
      - ["      })\n    }\n    return runtime", "      })\n      if (!isStarted) bad.add(pod.metadata.uid + spec.name)\n    }\n    return runtime"]
      - ["const loop =", "const bad = new Set(); const loop ="]
    fails: The container "main" of the pod web does not run
policy:
  - wrong: takes OnFailure for Always
    edits: [[" || (policy === 'OnFailure' && exitCode === 0)", ""]]
    fails: restartPolicy is OnFailure
  - wrong: takes OnFailure for Never
    edits: [["(policy === 'OnFailure' && exitCode === 0)", "policy === 'OnFailure'"]]
    fails: retried
  - wrong: has no default policy
    edits: [["policy === 'Never' ||", "!policy || policy === 'Never' ||"]]
    fails: does not run
  - wrong: ends the pod with its first container
    edits: [["!runs.every((run) => isFinished(pod, run))", "!runs.some((run) => isFinished(pod, run))"]]
    fails: should be Running
  - wrong: looks only at the exit code of the first container
    edits: [["runs.every(({ exitCode })", "runs.slice(0, 1).every(({ exitCode })"]]
    fails: should be Failed
  - wrong: succeeds if one container does
    edits: [["runs.every(({ exitCode })", "runs.some(({ exitCode })"]]
    fails: should be Failed
  - wrong: restarts only after the code 1, and not after each but 0
    edits: [["policy === 'OnFailure' && exitCode === 0", "policy === 'OnFailure' && exitCode !== 1"]]
    fails: The pod bills has the phase Failed
  - wrong: fails only with the code 1, and not with each but 0
    edits: [["({ exitCode }) => exitCode === 0", "({ exitCode }) => exitCode !== 1"]]
    fails: The pod bills has the phase Succeeded
  - wrong: ends a pod whose container has failed and gets a restart
    edits: [["runs.every((run) => isFinished(pod, run))", "runs.every((run) => run.state === 'exited' && (pod.spec.restartPolicy ?? 'Always') !== 'Always')"]]
    fails: The pod bills has the phase Failed
  - wrong: ends a pod although one of its containers does not exist yet
    edits: [["  if (!runs.every((run) => run !== undefined)) return 'Pending'", "  const made = runs.filter(Boolean)\n  if (made.length > 0 && made.every((run) => isFinished(pod, run))) runs = made\n  if (runs.includes(undefined)) return 'Pending'"]]
    fails: The pod bills has the phase Succeeded
  - wrong: restarts a finished container together with one that has failed
    edits: [["isDue(pod, newest(sandboxes, name)),", "isDue(pod, newest(sandboxes, name)) ||\n (newest(sandboxes, name).state === 'exited' && sandboxes[0].containers.some((run) => isDue(pod, run))),"]]
    fails: You start the container "main" of the pod bills again
final-phase:
  - wrong: forgets the pods that have failed
    edits: [[" || pod.status?.phase === 'Failed'", ""]]
    fails: pod bad
  - wrong: starts nothing, but reports Pending
    edits: [["'Failed') return\n", "'Failed') return writeStatus(pod, statusOf(pod, await runtime.listSandboxes(pod.metadata.uid)))\n"]]
    fails: has the phase Pending
  - wrong: keeps the phase only with the policy Never
    edits: [["if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return", "if (pod.spec.restartPolicy === 'Never') if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return"]]
    fails: You start the container "main" of the pod bills again
  - wrong: keeps the phase only if the runtime forgets the sandbox, too
    edits: [["if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return", "if ((await runtime.listSandboxes(pod.metadata.uid)).length === 0) if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return"]]
    fails: You start the container "main" of the pod bills again
back-off:
  - wrong: adds ten seconds each time
    edits: [["10_000 * 2 ** (restartCount - 1)", "10_000 * restartCount"]]
    fails: the last one is too short
  - wrong: triples the pause
    edits: [["10_000 * 2 **", "10_000 * 3 **"]]
    fails: the last one is too long
  - wrong: has no limit
    edits: [["300_000", "Infinity"]]
    fails: more than five minutes
  - wrong: stops doubling at one minute
    edits: [["300_000", "60_000"]]
    fails: should double
  - wrong: waits before the first restart
    edits: [["if (restartCount === 0) return 0", ""], ["(restartCount - 1)", "restartCount"]]
    fails: first restart comes at once
  - wrong: lets one pause hold up the whole pod
    edits: [["if (due.length === 0) return sandboxes", "const waits = ({ name }: { name: string }) => newest(sandboxes, name)?.state === 'exited' && !isFinished(pod, newest(sandboxes, name)!) && !due.some((each) => each.name === name)\n    if (due.length === 0 || pod.spec!.containers.some(waits)) return sandboxes"]]
    fails: waits for the pause
  - wrong: does not report the pause
    edits: [["reason: 'CrashLoopBackOff'", "reason: 'ContainerCreating'"]]
    fails: CrashLoopBackOff
  - wrong: reports a pause for a container that is finished
    edits: [["if (!isFinished(pod, last)) return { waiting", "return { waiting"]]
    fails: should be terminated
  - wrong: waits for 5 seconds before the first restart, which should come at once
    edits: [["if (restartCount === 0) return 0", ""]]
    fails: Your pauses were about \d+ seconds
  - wrong: backs off only with the policy Always, and not for each container
    edits: [["return nowMs >=", "return pod.spec.restartPolicy === 'OnFailure' || nowMs >="]]
    fails: The pause before a restart does not grow
  - wrong: reports the pause only with the policy Always
    edits: [["if (!isFinished(pod, last)) return { waiting", "if ((pod.spec.restartPolicy ?? 'Always') === 'Always') return { waiting"]]
    fails: its state is not waiting with the reason CrashLoopBackOff
  - wrong: reports a pause for a container that has never been created
    edits: [["reason: 'ContainerCreating'", "reason: 'CrashLoopBackOff'"]]
    fails: is in CrashLoopBackOff
  - wrong: counts the restarts in a variable, which a new kubelet lacks
    edits:
      - ["isDue(pod, newest(sandboxes, name), clock.now())", "isDue(pod, counted(newest(sandboxes, name)), clock.now())"]
      - ["const loop =", "const first = new Map()\n  const counted = (run) => run && { ...run, restartCount: run.restartCount - first.set(run.name, Math.min(run.restartCount, first.get(run.name) ?? 99)).get(run.name) }\n  const loop ="]
    fails: Your pauses were about 0, 10, 21, 40, \d+ seconds
deletion:
  - wrong: looks at the phase before the mark
    edits: [["if (pod.metadata.deletionTimestamp)", "if (pod.metadata.deletionTimestamp && pod.status?.phase !== 'Succeeded')"]]
    fails: still has
  - wrong: deletes by name
    edits: [[", preconditions: { uid }", ""]]
    fails: nobody wanted to delete
  - wrong: stops one container after the other
    edits: [["await Promise.all(sandbox.containers.map(stop))", "for (const each of sandbox.containers) await stop(each)"]]
    fails: grace period of 60 seconds is over
  - wrong: always gives 30 seconds
    edits: [["killPod(uid, deletionGracePeriodSeconds)", "killPod(uid, 30)"]]
    fails: 30 seconds to end
  - wrong: removes the object first
    edits: [["    await killPod(uid,", "    await deleteForGood(context, pod)\n    await killPod(uid,"]]
    fails: its containers still run
  - wrong: leaves the sandbox
    edits: [["await runtime.removeSandbox(sandbox.id)", ""]]
    fails: still has
  - wrong: starts a pod before it ends it
    edits: [["    const { uid, deletionGracePeriodSeconds", "    await startContainers(pod)\n    const { uid, deletionGracePeriodSeconds"]]
    fails: which is being deleted
  - wrong: goes on after the end of a pod, and starts it again
    edits: [["if (pod.metadata.deletionTimestamp) return terminatePod(pod)", "if (pod.metadata.deletionTimestamp) await terminatePod(pod)"]]
    fails: You have run a sandbox for the pod web, which is being deleted
  - wrong: leaves a marked pod that has failed, whatever its phase
    edits: [["if (pod.metadata.deletionTimestamp) return terminatePod(pod)", "if (pod.status?.phase === 'Failed') return\n    if (pod.metadata.deletionTimestamp) return terminatePod(pod)"]]
    fails: Nothing of the pod job runs, but its object is still there
  - wrong: removes the sandbox although a stop has failed, so a program gets no grace period
    edits: [["Promise.all(sandbox", "Promise.allSettled(sandbox"]]
    fails: You kill container-\d+ at once
  - wrong: removes the object although the sandbox is left
    edits: [["await runtime.removeSandbox(sandbox.id)", "await runtime.removeSandbox(sandbox.id).catch(() => {})"]]
    fails: the runtime still has its sandbox-\d+
orphans:
  - wrong: removes an orphan without stopping it
    edits: [["for (const { podUid } of", "for (const { id, podUid } of"], ["await killPod(podUid, ORPHAN_GRACE_SECONDS)", "await runtime.removeSandbox(id)"]]
    fails: without SIGTERM
  - wrong: looks for orphans only if the node has no pod
    edits: [["pods().some(({ metadata }) => metadata.uid === podUid)", "pods().length > 0"]]
    fails: still has
  - wrong: stops only the first container of an orphan
    edits: [["sandbox.containers.map(stop)", "sandbox.containers.slice(0, graceSeconds === 2 ? 1 : undefined).map(stop)"]]
    fails: side-1.* without SIGTERM
  - right: stops the containers of an orphan one after the other
    edits: [["await Promise.all(sandbox.containers.map(stop))", "if (graceSeconds === 2) for (const one of sandbox.containers) await stop(one)\n      else await Promise.all(sandbox.containers.map(stop))"]]
  - wrong: gives an orphan 30 seconds
    edits: [["SECONDS = 2", "SECONDS = 30"]]
    fails: 30 seconds
  - wrong: knows only the pods that it has seen go
    edits:
      - ["const { runtime } = machine", "const { runtime } = machine\n  const seen = new Set<string>()"]
      - ["if (!isWanted) await", "if (isWanted) seen.add(podUid)\n      else if (seen.has(podUid)) await"]
    fails: still has
  - wrong: leaves an orphan that has no container
    edits: [["for (const { podUid } of await runtime.listSandboxes())", "for (const { podUid } of (await runtime.listSandboxes()).filter(({ containers }) => containers.length > 0))"]]
    fails: the runtime still has its sandbox-\d+
workers:
  - wrong: never forgets a worker that has failed
    edits: [[".then(() => busy.delete(uid))", ".then((isDone) => isDone && busy.delete(uid))"]]
    fails: the runtime still has its sandbox
  - wrong: lets a pod have two workers
    edits: [["if (busy.has(uid)) return", ""]]
  - wrong: waits for all pods together
    edits: [["for (const pod of pods()) work(pod.metadata.uid, () => syncPod(pod))", "await Promise.allSettled(pods().map(syncPod))"]]
    fails: has waited for
  - wrong: waits for each orphan
    edits: [["work(`${podUid}, an orphan`, () => killPod(podUid, ORPHAN_GRACE_SECONDS))", "await killPod(podUid, ORPHAN_GRACE_SECONDS)"]]
    fails: has waited for
  - wrong: waits for a pod that is being deleted
    edits: [["for (const pod of pods()) work(", "for (const pod of pods()) if (pod.metadata.deletionTimestamp) await terminatePod(pod); else work("]]
    fails: has waited for
  - wrong: gives an orphan a new worker in each pass, and not only one at a time
    edits: [["work(`${podUid}, an orphan`, () => killPod(podUid, ORPHAN_GRACE_SECONDS))", "void loop.attempt('orphan', () => killPod(podUid, ORPHAN_GRACE_SECONDS))"]]
    fails: You call stopContainer for container-\d+, while another worker of its
  - wrong: has one worker for all orphans, so that they wait for each other
    edits: [["work(`${podUid}, an orphan`,", "work('orphans',"]]
    fails: The orphan old-6 still waits for the other orphans
  - wrong: lets an orphan wait for the worker of its pod
    edits: [["`${podUid}, an orphan`", "podUid"]]
    fails: the runtime still has its sandbox
  - wrong: gives a marked pod a second worker
    edits: [["work(pod.metadata.uid,", "work(pod.metadata.uid + Boolean(pod.metadata.deletionTimestamp),"]]
    fails: You call removeSandbox for sandbox-\d+, while another worker of its pod
  - wrong: gives a marked pod a new worker in each pass
    edits: [["for (const pod of pods()) work(", "for (const pod of pods()) if (pod.metadata.deletionTimestamp) void loop.attempt('end', () => syncPod(pod)); else work("]]
    fails: You call removeSandbox for sandbox-\d+, while another worker of its pod
register:
  - wrong: writes the status without comparing
    edits: [["if (hasFields(node.status, status)) return", ""]]
    fails: Nothing has changed
  - wrong: writes the status only into a new Node
    edits: [["hasFields(node.status, status)", "node.status?.allocatable"]]
    fails: Unknown
  - wrong: writes the Node, and not its status
    edits: [["{ ...node, status }, 'status')", "{ ...node, status })"]]
    fails: Ready
  - wrong: compares only the conditions, and not the whole status
    edits: [["hasFields(node.status, status)", "hasFields(node.status, { conditions: status.conditions })"]]
    fails: 'The Node''s status\.allocatable lacks cpu: 4'
  - wrong: compares all but the address
    edits: [["hasFields(node.status, status)", "hasFields(node.status, { ...status, addresses: node.status?.addresses })"]]
    fails: The Node's status\.addresses lack the InternalIP 10\.244\.0\.11
  - right: reports the Node in each pass
    edits: [["  async function pass(): Promise<void> {", "  async function pass(): Promise<void> {\n    await loop.attempt('node', () => reportNode(context, machine))"]]
heartbeat:
  - wrong: sends only one heartbeat
    edits: [["while (!signal.aborted) {", "{"]]
    fails: evicted
  - wrong: sends one each second
    edits: [["HEARTBEAT_MS = 10_000", "HEARTBEAT_MS = 1_000"]]
    fails: times in a minute
  - wrong: sends one each 30 seconds
    edits: [["HEARTBEAT_MS = 10_000", "HEARTBEAT_MS = 30_000"]]
    fails: has not got a new
  - wrong: ends at the first error
    edits: [["      await pause(clock, isSent", "      if (!isSent) return\n      await pause(clock, isSent"]]
    fails: has not got a new
  - wrong: reports the Node only at its start
    edits: [["        await reportNode(context, machine)\n", ""], ["  void sendHeartbeats()", "  await reportNode(context, machine)\n  void sendHeartbeats()"]]
    fails: Unknown
  - wrong: makes the Node ready again only after a request has failed
    edits:
      - ["        await reportNode(context, machine)\n", "        if (!wasSent) await reportNode(context, machine)\n"]
      - ["      await pause(clock, isSent", "      wasSent = isSent\n      await pause(clock, isSent"]
      - ["const loop =", "let wasSent = false; const loop ="]
    fails: The Node's condition Ready is Unknown
  - wrong: waits so long after one lost request that its pods are evicted
    edits: [["RETRY_MS = 1_000", "RETRY_MS = 35_000"]]
    fails: The next heartbeat has not come
  - wrong: sends one each 18 seconds, and not about every 10
    edits: [["HEARTBEAT_MS = 10_000", "HEARTBEAT_MS = 18_000"]]
    fails: The next heartbeat has not come
  - right: looks at its Node only every 30 seconds
    edits:
      - ["        await reportNode(context, machine)\n", "        if (round++ % 3 === 0) await reportNode(context, machine)\n"]
      - ["const loop =", "let round = 0; const loop ="]
  - right: waits ten seconds after an error, too
    edits: [["isSent ? HEARTBEAT_MS : RETRY_MS", "HEARTBEAT_MS"]]
two-teams:
  - wrong: lets a pod have two workers, so that none is skipped
    edits: [["work(pod.metadata.uid,", "work(pod.metadata.name,"], ["if (busy.has(uid)) return", ""]]
half-done:
  - wrong: replaces the container that was only created
    edits: [["if (last?.state === 'created') return runtime.startContainer(last.id)", ""]]
    fails: created a second container
  - wrong: removes the created container, and makes it twice
    edits: [["if (last?.state === 'created') return runtime.startContainer(last.id)", "if (last?.state === 'created') await runtime.removeContainer(last.id)"]]
    fails: You have created a second container
  - wrong: finishes a first start, and not a restart
    edits: [["if (last?.state === 'created') return", "if (last?.state === 'created' && last.restartCount === 0) return"]]
    fails: You have created a second container
  - wrong: finishes the start of only the first container
    edits: [["if (last?.state === 'created') return", "if (last?.state === 'created' && spec === pod.spec.containers[0]) return"]]
    fails: You have created a second container
  - wrong: starts it and creates another
    edits: [["return runtime.startContainer(last.id)", "await runtime.startContainer(last.id)"]]
    fails: You have created a second container
  - wrong: does not catch the error of that start, and writes no status
    edits: [["    for (const spec of due) {", "    for (const spec of due) {\n      const made = newest(sandboxes, spec.name)\n      if (made?.state === 'created') { await runtime.startContainer(made.id); continue }"]]
    fails: The container "main" cannot be started, and the status does not say
  # That design passes the step. These edits add what only the lessons ask for: states, removal of old containers,
  # the default policy, grace for orphans, and a Node that is compared before it is written.
  - right: has a loop for each pod, and patches
    design: other-kubelet.ts
    edits: &lessons-demands
      - - "restartCount: last?.restartCount ?? 0,"
        - |
          restartCount: last?.restartCount ?? 0,
          state: {
            running: last?.state === 'running' ? {} : undefined,
            terminated: isFinished(pod, last) ? { exitCode: last!.exitCode, reason: last!.exitCode ? 'Error' : 'Completed' } : undefined,
            waiting: last?.state === 'running' || isFinished(pod, last) ? undefined : { reason: last?.state === 'exited' ? 'CrashLoopBackOff' : 'ContainerCreating' },
          },
      - - "    if (!sandbox) return isOver"
        - |-
          for (const old of containers) if (!runs.some(({ last }) => last === old)) await runtime.removeContainer(old.id)
          for (const old of sandboxes) if (!old.isRunning && old.containers.length === 0) await runtime.removeSandbox(old.id)
          if (!sandbox) return isOver
      - ["return runtime.createContainer(sandbox.id, spec)", "await runtime.createContainer(sandbox.id, spec).then(runtime.startContainer, ignore)"]
      - ["spec?.restartPolicy !== 'Always'", "(spec?.restartPolicy ?? 'Always') !== 'Always'"]
      - ["const { id, podUid } of", "const { id, podUid, containers } of"]
      - - "if (!isWanted) await runtime.removeSandbox(id)"
        - |-
          if (isWanted || followed.has(id)) continue
          followed.add(id)
          const stopped = Promise.all(containers.map((each) => runtime.stopContainer(each.id, 2)))
          void stopped.then(() => runtime.removeSandbox(id)).catch(() => followed.delete(id))
      - - "    await client\n      .patch(resources.nodes"
        - |-
          const node = await client.get<{ status?: object }>(resources.nodes, { name }).catch(ignore)
          if (!hasFields(node?.status, status)) await client.patch(resources.nodes
reboot:
  - wrong: never removes a stopped sandbox
    edits: [["if (isEmpty && !sandbox.isRunning) await runtime.removeSandbox(sandbox.id)", ""]]
    fails: have been replaced, but the runtime still has it
  - wrong: removes each stopped sandbox
    edits: [["isEmpty && !sandbox.isRunning", "!sandbox.isRunning"]]
    fails: restartPolicy is OnFailure
  - wrong: reports the address of the first sandbox
    edits: [["sandboxes.findLast(({ isRunning }) => isRunning)?.ip", "sandboxes[0]?.ip"]]
    fails: Its running sandbox has
  - wrong: also removes an empty sandbox that has not stopped
    edits: [["isEmpty && !sandbox.isRunning", "isEmpty"]]
    fails: You remove sandbox-\d+, which has not stopped
  - wrong: keeps a stopped sandbox that never had a container
    edits: [["isEmpty && !sandbox.isRunning", "isEmpty && !sandbox.isRunning && replaced.length > 0"]]
    fails: the runtime still has it
  - wrong: looks for a running sandbox only in the first place, and runs another one
    edits: [["sandboxes.find(({ isRunning }) => isRunning)\n", "sandboxes[0]?.isRunning ? sandboxes[0] : undefined\n"]]
    fails: You run a second sandbox for the pod job
  - right: has a loop for each pod, and patches
    design: other-kubelet.ts
    edits: *lessons-demands
