/**
 * Replay of the scenarios in which kube-controller-manager 1.37 was recorded. On the same requests of users and
 * kubelets, our controllers must reach the same outcomes (`outcome.ts`), except for the differences in `accepted.ts`.
 *
 * They must also make the writes in `scenarios/`. These are our own writes, so they show each change in how our
 * controllers get there. Upstream takes another way in some cases:
 * - It removes the taints of a recovered node one after the other.
 * - It deletes the contents of a namespace as collections.
 * - When a Deployment is rolled back, it writes the annotations of a ReplicaSet before it scales it.
 *
 * Usually, this file replays the largest group of scenarios for each subject, and `small-scenario-groups.test.ts` the others.
 * After an intended change, UPDATE=1 replays all scenarios, and stores the new writes. Review them with `git diff`.
 */
import { afterAll, describe, it } from 'vitest'
import { groups, mainGroups, replay, titled } from './replay.ts'
import { writeGroup } from './scenario-files.ts'

describe('our controllers', () => {
  it.each(titled(process.env.UPDATE ? groups : mainGroups))('$name …', ({ group }) => replay(group))
})

afterAll(() => {
  if (process.env.UPDATE) for (const group of groups) writeGroup(group)
})
