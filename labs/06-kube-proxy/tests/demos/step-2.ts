import type { EndpointInfo } from '#kit/contracts/proxy.ts'
import { allWalks, type Walk } from '#simulators/packet-walk.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { CLIENT_POD, endpoint, OUTSIDER, packet } from '../fixtures.ts'
import { PODS, podOf, shopRules } from './shop.ts'

export const demo: FigureDemo = {
  about: 'A client opens many connections to the shop, which has three healthy pods.',
  lanes: [],
  scale: 50,
  tests: ['each endpoint gets the same share', 'DNAT replaces the destination', 'traffic for the cluster IP enters'],
  play: (show) => spread(show, PODS, 'three'),
}

export const fivePods: FigureDemo = {
  ...demo,
  about: 'For a sale, you scale the shop to five pods.',
  play: (show) => spread(show, { ...PODS, 'pod d': endpoint('10.244.4.2'), 'pod e': endpoint('10.244.5.9') }, 'five'),
}

/** The simulator follows only the first packet. Which replies would miss the node is an assumption of this demo. */
const CLIENTS = [
  { name: 'another pod', source: CLIENT_POD, replyMissesNode: false },
  { name: 'the warehouse', source: OUTSIDER, replyMissesNode: true },
  { name: 'pod b itself', source: PODS['pod b'].ip, replyMissesNode: true },
]

export const replies: FigureDemo = {
  about: "Three clients connect to the shop's cluster IP, which leads to pod b. The warehouse is outside the cluster.",
  lanes: ['client', 'pod b sees', 'the connection'],
  tests: ['an endpoint sees the address of a pod', 'a pod can reach itself', 'marked packets are masqueraded'],
  play(show) {
    const rules = shopRules({}, [PODS['pod b']])
    let answered = 0
    let hidesPod = false
    for (const { name, source, replyMissesNode } of CLIENTS) {
      const walk = allWalks(rules, packet({ source }))[0]!
      const arrives = podOf(walk) !== undefined
      const works = arrives && (walk.masqueraded || !replyMissesNode)
      const isHidden = walk.masqueraded && !replyMissesNode
      const seen = walk.masqueraded ? "the node's address" : "the client's address"
      show({ cells: [name, arrives ? seen : 'nothing', works ? 'works' : 'fails'], harm: !works || isHidden })
      if (works) answered++
      hidesPod ||= isHidden
    }
    const outcome = `Replies reach ${answered} of the ${CLIENTS.length} clients.`
    return hidesPod ? `${outcome} The shop cannot tell which pod is calling.` : outcome
  },
}

function spread(show: Show, pods: Readonly<Record<string, EndpointInfo>>, countInWords: string): string {
  const walks = allWalks(shopRules({}, Object.values(pods)), packet())
  if (walks.some(({ probability }) => Number.isNaN(probability))) {
    show({ text: 'The probability of a rule is not a number.', harm: true })
    return 'The rules are refused, so nobody reaches the shop.'
  }
  const endOf = (walk: Walk) => {
    const reachesPod = walk.outcome === 'forwarded' && Object.values(pods).some(({ ip }) => ip === walk.destination)
    return podOf(walk, pods) ?? (reachesPod ? 'wrong port' : 'no pod')
  }
  const percentAt = (end: string) => {
    const arriving = walks.filter((walk) => endOf(walk) === end)
    return Math.round(100 * arriving.reduce((sum, { probability }) => sum + probability, 0))
  }
  const bar = (name: string, amount: number) => ({ label: `${name}: ${amount}%`, parts: [{ amount }] })
  const names = Object.keys(pods)
  const percents = names.map(percentAt)
  // A probability of 0.33 is near enough to a third.
  const isEven = Math.max(...percents) - Math.min(...percents) <= 1
  const lost = percentAt('no pod') + percentAt('wrong port')
  const failures = percentAt('wrong port') > 0 ? ['wrong port', 'no pod'] : ['no pod']
  const bars = [
    ...names.map((pod) => bar(pod, percentAt(pod))),
    ...failures.map((end) => ({ ...bar(end, percentAt(end)), limit: 0 })),
  ]
  show({ text: 'Where the connections end', bars, harm: lost > 0 || !isEven })
  if (lost > 0) return `All ${countInWords} pods are healthy, and ${lost}% of the connections fail.`
  return `Every connection reaches a pod, ${isEven ? 'and the load is even' : 'but the load is uneven'}.`
}
