/** What the controllers have yet to do, at one moment of the random stage. */
import type { EndpointSlice, Pod, ReplicaSet, Service } from '#kit/api/objects.ts'
import { controllerOf, objectKey } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { about } from '#simulation/judge/finding.ts'
import type { Debt } from '#simulation/judge/random-stage.ts'
import { isReady, whyNotEvacuated, whyWrongCount, whyWrongSlices, whyWrongStatus, wrongTargets } from './checks.ts'
import { type ControllersWorld, MAX_SILENCE_MS, REACTION_MS } from './world.ts'

export const EVACUATION_MS = MAX_SILENCE_MS + REACTION_MS

export function* debtsOf(world: ControllersWorld): Iterable<Debt> {
  yield* replicaSetDebts(world)
  yield* serviceDebts(world)
  yield* garbageDebts(world, resources.pods, resources.replicaSets)
  yield* garbageDebts(world, resources.endpointSlices, resources.services)
  for (const [name, diedMs] of world.kubelets.deaths) {
    const finding = whyNotEvacuated(world, name)
    if (finding) yield { key: `${name} ${diedMs}`, finding, withinMs: EVACUATION_MS }
  }
}

function* replicaSetDebts(world: ControllersWorld): Iterable<Debt> {
  for (const set of world.list<ReplicaSet>(resources.replicaSets)) {
    const { uid, generation } = set.metadata
    const wrongCount = whyWrongCount(world, set)
    if (wrongCount) {
      const key = `pods of ${uid} ${generation} ${world.surprises.of(set).at(-1)?.atMs}`
      yield { key, finding: wrongCount, withinMs: REACTION_MS }
    }
    const wrongStatus = whyWrongStatus(world, objectKey(set))
    if (wrongStatus) {
      const pods = world.podsOf(set)
      const key = `status of ${uid} ${pods.length} ${pods.filter(isReady).length}`
      yield { key, finding: wrongStatus, withinMs: REACTION_MS }
    }
  }
}

/** Each endpoint has a deadline of its own, so a pod that changes all the time excuses no other one. */
function* serviceDebts(world: ControllersWorld): Iterable<Debt> {
  for (const service of world.list<Service>(resources.services)) {
    const finding = whyWrongSlices(world, service)
    if (!finding) continue
    const targets = wrongTargets(world, service)
    for (const target of targets.length > 0 ? targets : ['slices']) {
      yield { key: `${target} of ${service.metadata.uid}`, finding, withinMs: REACTION_MS }
    }
  }
}

function* garbageDebts(world: ControllersWorld, kind: Resource, ownerKind: Resource): Iterable<Debt> {
  const owners = new Set(world.list(ownerKind).map(({ metadata }) => metadata.uid))
  for (const object of world.list<Pod | EndpointSlice>(kind)) {
    const { uid, deletionTimestamp } = object.metadata
    const owner = controllerOf(object)
    if (owner?.kind !== ownerKind.kind || owners.has(owner.uid) || deletionTimestamp) continue
    const message = `The ${kind.kind} ${objectKey(object)} has lost its owner, and is not being deleted.`
    yield { key: `garbage ${uid}`, finding: about(uid, message), withinMs: REACTION_MS }
  }
}
