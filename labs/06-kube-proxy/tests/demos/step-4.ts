import { allWalks, type RecentClients, walkPacket } from '#simulators/packet-walk.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { packet } from '../fixtures.ts'
import { podOf, shopRules } from './shop.ts'

const AFFINITY_MINUTES = 10

export const demo: FigureDemo = {
  about: `A customer fills a cart in one pod's memory, and keeps coming back. Affinity lasts ${AFFINITY_MINUTES} minutes.`,
  lanes: ['the customer connects', 'and reaches', 'the cart'],
  tests: ['a client comes back to its endpoint', 'affinity ends after', 'the match writes the client into the list'],
  play(show) {
    const { connect } = createCustomer()
    const first = connect(0, { byChance: 'last' })
    show({ cells: ['at first', first ?? 'no pod', first ? 'is filled' : 'stays empty'], harm: !first })
    if (!first) return 'The customer does not reach the shop.'
    let keepsCart = true
    for (const minutes of [8, 16]) {
      const pod = connect(minutes, { byChance: 'first' })
      const harm = pod !== first
      show({ cells: [`after ${minutes} minutes`, pod ?? 'no pod', harm ? 'is missing' : 'is there'], harm })
      if (harm) keepsCart = false
    }
    return `The cart is in ${first}, ${keepsCart ? 'and the customer stays there' : 'but the customer is sent elsewhere'}.`
  },
}

export const newClients: FigureDemo = {
  about: `A new customer connects, and then stays away for an hour. Affinity lasts ${AFFINITY_MINUTES} minutes.`,
  lanes: ['the customer connects', 'and can reach'],
  tests: ['a new client gets past the rules', 'affinity ends after'],
  play(show) {
    const { connect, possiblePods } = createCustomer()
    const atFirst = possiblePods(0)
    connect(0, { byChance: 'last' })
    const later = possiblePods(60)
    show({ cells: ['at first', `${atFirst} of 3 pods`], harm: atFirst < 3 })
    show({ cells: ['after an hour', `${later} of 3 pods`], harm: later < 3 })
    return `Customers without a session are spread over ${Math.min(atFirst, later)} of the 3 pods.`
  },
}

function createCustomer() {
  const rules = shopRules({ affinitySeconds: AFFINITY_MINUTES * 60 })
  const recent: RecentClients = new Map()
  return {
    /** `byChance` says which of the random rules wins, if the packet gets that far. */
    connect(minutes: number, { byChance }: { byChance: 'first' | 'last' }): string | undefined {
      const choose = () => byChance === 'first'
      return podOf(walkPacket(rules, packet(), { recent, nowSeconds: minutes * 60, choose }))
    },
    possiblePods(minutes: number): number {
      const walks = allWalks(rules, packet(), { recent, nowSeconds: minutes * 60 })
      return new Set(walks.flatMap((walk) => podOf(walk) ?? [])).size
    },
  }
}
