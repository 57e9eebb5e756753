import type { Scene } from '#simulation/judge/scenes.ts'
import type { EtcdWorld } from './world.ts'

export interface MemberScene extends Omit<Scene, 'play'> {
  /** Before the members start. */
  prepare?(world: EtcdWorld): void
  /** @param roles the names of the members, after the first election */
  play(
    world: EtcdWorld,
    roles: { readonly leader: string; readonly follower: string; readonly other: string },
  ): Promise<void>
}
