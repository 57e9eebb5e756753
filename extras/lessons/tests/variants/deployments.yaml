replica-set:
  - wrong: only ever scales up
    edits: [["scale(current, wanted)", "scale(current, Math.max(wanted, current.spec.replicas))"]]
  - wrong: takes 0 for 1
    edits: [["scale(current, wanted)", "scale(current, wanted || 1)"]]
  - wrong: gives no ReplicaSet to a Deployment that wants 0 pods
    edits: [["if (!current) {", "if (!current) {\n      if (wanted === 0) return"]]
    fails: The Deployment default/web owns no ReplicaSet, so it has no pods
  - wrong: scales when the Deployment changes, and not whenever the numbers differ
    edits:
      - ["await scale(current, wanted)", "if (last.get(current.metadata.uid) === wanted) return\n    await scale(current, wanted)\n    last.set(current.metadata.uid, wanted)"]
      - ["const loop =", "const last = new Map(); const loop ="]
    fails: 'The ReplicaSet for web:1 wants 2 pods'
  - wrong: creates the ReplicaSet only once, and not whenever it is missing
    edits:
      - ["      await client.create(resources.replicaSets, replicaSetFor(deployment))", "      if (made.has(deployment.metadata.uid)) return\n      await client.create(resources.replicaSets, replicaSetFor(deployment))\n      made.add(deployment.metadata.uid)"]
      - ["const loop =", "const made = new Set(); const loop ="]
    fails: The Deployment default/web owns no ReplicaSet, so it has no pods
  - { right: moves one pod at a time, design: other-deployments.ts, edits: [] }
new-template:
  - wrong: scales only the first old ReplicaSet down
    edits: [["set of old)", "set of old.slice(0, 1))"]]
  - wrong: deletes the old ReplicaSets
    edits: [["await scale(set, 0)", "await client.delete(resources.replicaSets, set.metadata)"]]
  - { right: moves one pod at a time, design: other-deployments.ts, edits: [] }
no-gap:
  - wrong: lets the number of missing pods become negative
    edits: [["Math.max(0, wanted - readyOf(current))", "wanted - readyOf(current)"]]
  - wrong: lets each old ReplicaSet keep all that is missing
    edits: [["missing - kept)", "missing)"]]
  - wrong: keeps old pods that are not ready
    edits: [["Math.min(readyOf(set),", "Math.min(set.spec.replicas,"]]
  - wrong: keeps all old pods until all new ones are ready
    edits: [["Math.max(0, wanted - readyOf(current))", "readyOf(current) < wanted ? wanted : 0"]]
  - wrong: counts ready pods that the current one is about to lose
    edits: [["wanted - readyOf(current)", "wanted - (current.status?.readyReplicas ?? 0)"]]
    fails: That leaves 0 ready pods, and the Deployment wants 5
  - wrong: keeps 3 pods ready, and not as many as the Deployment wants
    edits: [["wanted - readyOf(current)", "3 - readyOf(current)"]]
    fails: That leaves 3 ready pods, and the Deployment wants 5
  - wrong: shares the number with only the old ReplicaSet before, and not with all
    edits: [["kept += keep", "kept = keep"]]
    fails: The old ReplicaSets keep 4 pods together, and only 3 are missing
  - right: scales the current ReplicaSet first
    edits: [["await scale(current, wanted)", ""], ["let kept = 0", "let kept = 0; await scale(current, wanted)"]]
  - { right: moves one pod at a time, design: other-deployments.ts, edits: [] }
one-at-a-time:
  - wrong: takes two extra pods
    edits: [["MAX_SURGE = 1", "MAX_SURGE = 2"]]
  - wrong: gives the current ReplicaSet more than is wanted
    edits: [["Math.min(wanted, room)", "room"]]
  - wrong: uses the room before it is made
    edits: [["      await scale(set, keep)", "      later.push(() => scale(set, keep))"], ["let kept = 0", "let kept = 0; const later = []"], ["room))", "room)); for (const write of later) await write()"]]
  - wrong: has a surge of a quarter, and not of one pod
    edits: [["wanted + MAX_SURGE - kept", "wanted + Math.ceil(wanted / 4) - kept"]]
    fails: Now the ReplicaSets want 7 pods together, and there is room for 6
  - wrong: uses the room although the write that makes it has failed
    edits: [["await scale(set, keep)", "await scale(set, keep).catch(() => {})"]]
    fails: Now the ReplicaSets want 7 pods together, and there is room for 6
  - wrong: takes no room away from the current ReplicaSet
    edits: [["Math.min(wanted, room)", "Math.min(wanted, Math.max(room, current.spec.replicas))"]]
    fails: The ReplicaSets want 5 pods together, and there is room for 4
  - wrong: scales with a patch that names no version
    edits: [["client.update(resources.replicaSets, { ...set, spec })", "client.patch(resources.replicaSets, set.metadata, 'application/merge-patch+json', { spec: { replicas } })"]]
    fails: Your request has arrived late
  - { right: moves one pod at a time, design: other-deployments.ts, edits: [] }
colleague:
  - wrong: counts the pods that the new ReplicaSet wants, and not the ready ones
    edits: [["wanted - readyOf(current))", "wanted - current.spec!.replicas!)"]]
    fails: no pod is ready
  - wrong: counts ready pods that the current one is about to lose
    edits: [["wanted - readyOf(current)", "wanted - (current.status?.readyReplicas ?? 0)"]]
    fails: That leaves 4 ready pods, and the Deployment wants 5
status:
  - wrong: counts the pods that are wanted
    edits: [["(set.status?.replicas ?? 0)", "(set.spec?.replicas ?? 0)"]]
  - wrong: counts the updated pods that are wanted
    edits: [["current.status?.replicas", "current.spec?.replicas"]]
  - wrong: always writes
    edits: [["hasFields(deployment.status, status)", "false"]]
  - wrong: counts only one old ReplicaSet, and not all
    edits: [["replicas: own.reduce", "replicas: [current, ...old.slice(0, 1)].reduce"]]
    fails: 'readyReplicas: Invalid value: 3: cannot be greater than status.replicas'
  - wrong: counts the ready pods of only one ReplicaSet, and not of all
    edits: [["own.reduce((sum, set) => sum + readyOf(set), 0)", "Math.max(...own.map(readyOf))"]]
    fails: The status of web has readyReplicas 2
  - wrong: reports the wanted pods as available
    edits: [["availableReplicas: ready", "availableReplicas: wanted"]]
    fails: 'availableReplicas: Invalid value: 3: cannot be greater than'
  - wrong: compares only replicas, and not all four numbers
    edits: [["hasFields(deployment.status, status)", "deployment.status?.replicas === status.replicas"]]
    fails: The status of web has readyReplicas 0
  - wrong: does not compare the ready pods
    edits: [["hasFields(deployment.status, status)", "hasFields(deployment.status, { replicas: status.replicas, updatedReplicas: status.updatedReplicas })"]]
    fails: The status of web has readyReplicas 0
  - { right: moves one pod at a time, design: other-deployments.ts, edits: [] }
