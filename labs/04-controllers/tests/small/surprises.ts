/**
 * Remembers each pod that a ReplicaSet has gained or lost without a decision of its controller. A controller that has
 * counted the pods just before cannot know of it.
 */
import { controllerOf, type Pod, type ReplicaSet, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isActive } from './checks.ts'
import type { ControllersWorld } from './world.ts'

interface Surprise {
  readonly setUid: string | undefined
  readonly type: 'gain' | 'loss'
  readonly atMs: number
}

export class Surprises {
  readonly #world: ControllersWorld
  readonly #all: Surprise[] = []

  constructor(world: ControllersWorld) {
    this.#world = world
    world.onChange<Pod>(resources.pods, ({ isYours, before, after }) => {
      const wasActive = before !== undefined && isActive(before)
      if (wasActive === (after !== undefined && isActive(after))) return
      const pod = (after ?? before)!
      const node = pod.spec?.nodeName
      // An eviction is the decision of another controller.
      if (isYours && !world.past.isLate && !(node && world.mayBeDead(node))) return
      this.#all.push({ setUid: controllerOf(pod)?.uid, type: wasActive ? 'loss' : 'gain', atMs: world.elapsedMs })
    })
  }

  of(set: Stored<ReplicaSet>): Surprise[] {
    return this.#all.filter(({ setUid }) => setUid === set.metadata.uid)
  }

  /** How many of them the sender of the present write can have missed. */
  missed(set: Stored<ReplicaSet>, type: Surprise['type']): number {
    return this.of(set).filter((each) => each.type === type && this.#world.past.canHaveMissed(each.atMs)).length
  }
}
