/** The scenes of step 1.14. Each begins with three new members that have elected a leader. */
import type { Scene, Stages } from '#simulation/judge/scenes.ts'
import { MEMBERS } from '#simulation/small/members.ts'
import { CALM_STAGES } from './calm-stages.ts'
import { FAULT_STAGES } from './fault-stages.ts'
import type { MemberScene } from './member-scene.ts'
import { EtcdWorld, type StartMember } from './world.ts'

export function stagesOf(startMember: StartMember): Stages {
  const withWorld = ({ play, prepare, ...texts }: MemberScene): Scene => ({
    ...texts,
    async play(judge) {
      const world = new EtcdWorld(judge, startMember)
      prepare?.(world)
      world.start(...MEMBERS)
      const { leader, followers } = await world.elect()
      await play(world, { leader, follower: followers[0]!, other: followers[1]! })
    },
  })
  const stages = Object.entries({ ...CALM_STAGES, ...FAULT_STAGES })
  return Object.fromEntries(stages.map(([name, scenes]) => [name, scenes.map(withWorld)]))
}
