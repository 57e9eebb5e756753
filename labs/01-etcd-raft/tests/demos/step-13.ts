import type { Demo } from '#testing/demo.ts'
import { simulate } from '../fixtures.ts'

/** Two majorities that share as few members as possible. */
function describeMajorities(before: readonly string[], after: readonly string[]): string {
  const size = (voters: readonly string[]) => Math.floor(voters.length / 2) + 1
  const old = before.slice(0, size(before))
  const next = after.slice(-size(after))
  const shared = old.filter((id) => next.includes(id))
  const outcome = shared.length > 0 ? `share ${shared.join(' ')}` : 'share nobody: each could elect a leader'
  return `the old majority ${old.join(' ')} and the new one ${next.join(' ')} ${outcome}`
}

export const demo: Demo = {
  about: 'The leader of a, b and c is asked for two more voters in the same moment. Later, it removes itself.',
  play(tell) {
    const cluster = simulate({ members: 3, seed: 1 })
    cluster.run(1000)
    const leader = cluster.leader() ?? 'a'
    const ask = (kind: 'AddVoter' | 'Remove', member: string) => {
      const isAppended = cluster.proposeChange(leader, { kind, member })
      tell(`  ${kind} ${member}: ${isAppended ? 'appended' : 'refused'}`)
      return isAppended
    }
    const wait = () => {
      cluster.run(1000)
      const { voters, leader: now } = cluster.status('d')!
      tell(`A second later: voters ${voters.join(' ')}, leader ${now}`)
    }
    const { voters } = cluster.status(leader)!
    const newcomers = [cluster.join(), cluster.join()]
    tell(`With both at once, ${describeMajorities(voters, [...voters, ...newcomers])}.`)
    const added = newcomers.filter((id) => ask('AddVoter', id))
    tell(`Now ${describeMajorities(voters, [...voters, ...added])}.`)
    wait()
    ask('Remove', leader)
    wait()
  },
}
