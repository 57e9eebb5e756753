/** The world of the scenes that only the lessons use. */

import type { ReplicaSet, Stored } from '#kit/api/objects.ts'
import type { Finding } from '#simulation/judge/finding.ts'
import type { Caller } from '#simulation/judge/judge.ts'
import type { scenesIn } from '#simulation/judge/scenes.ts'
import { ControllersWorld } from '../../../../labs/04-controllers/tests/small/world.ts'

export type DefineScene = ReturnType<typeof scenesIn<LessonWorld>>

export interface WrongWrite {
  readonly problem: Finding
  readonly caller: Caller
}

export const SOON_MS = 10_000

export class LessonWorld extends ControllersWorld {
  /** A client calls this address of a pod, instead of a Service. */
  calledAddress: string | undefined

  /** The pods are named web-1, web-2, and so on. */
  addWithPods(name: string, replicas: number): Stored<ReplicaSet> {
    const set = this.addReplicaSet(name, replicas, name)
    for (let number = 1; number <= replicas; number++) this.addPod(`${name}-${number}`, name, set)
    return set
  }

  /**
   * Lets time pass, and goes on after a wrong write, to show where it leads. Returns the first one.
   *
   * @param afterEach is called after each wrong write
   */
  async runDespiteWrongWrites(ms: number, afterEach = () => {}): Promise<WrongWrite | undefined> {
    const { onWrongWrite } = this
    let first: WrongWrite | undefined
    this.onWrongWrite = (problem) => {
      first ??= { problem, caller: this.requests.findLast(({ verb }) => /create|update|delete/.test(verb))?.caller }
      afterEach()
    }
    await this.judge.run(ms)
    this.onWrongWrite = onWrongWrite
    return first
  }
}
