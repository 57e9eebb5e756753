replica-set:
  - wrong: only ever scales up
    edits: [["scale(current, wanted)", "scale(current, Math.max(wanted, current.spec.replicas))"]]
  - wrong: takes 0 for 1
    edits: [["scale(current, wanted)", "scale(current, wanted || 1)"]]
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
  - { right: moves one pod at a time, design: other-deployments.ts, edits: [] }
status:
  - wrong: counts the pods that are wanted
    edits: [["(set.status?.replicas ?? 0)", "(set.spec?.replicas ?? 0)"]]
  - wrong: counts the updated pods that are wanted
    edits: [["current.status?.replicas", "current.spec?.replicas"]]
  - wrong: always writes
    edits: [["hasFields(deployment.status, status)", "false"]]
  - { right: moves one pod at a time, design: other-deployments.ts, edits: [] }
