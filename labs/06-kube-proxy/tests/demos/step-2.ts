import type { FigureDemo } from '#testing/demo.ts'
import { allWalks } from '#testing/simulators/packet-walk.ts'
import { CLIENT_POD, OUTSIDER, packet } from '../fixtures.ts'
import { PODS, podOf, shopRules } from './shop.ts'

export const demo: FigureDemo = {
  about: "A pod opens many connections to the shop's cluster IP. The shop has three healthy pods.",
  lanes: [],
  scale: 50,
  tests: ['each endpoint gets the same share', 'DNAT replaces the destination', 'traffic for the cluster IP enters'],
  play(show) {
    const walks = allWalks(shopRules(), packet())
    const percentAt = (pod: string | undefined) => {
      const arriving = walks.filter((walk) => podOf(walk) === pod)
      return Math.round(100 * arriving.reduce((sum, { probability }) => sum + probability, 0))
    }
    const bar = (name: string, amount: number) => ({ label: `${name}: ${amount}%`, parts: [{ amount }] })
    const pods = Object.keys(PODS)
    const isEven = new Set(pods.map(percentAt)).size === 1
    const lost = percentAt(undefined)
    const bars = [...pods.map((pod) => bar(pod, percentAt(pod))), { ...bar('no pod', lost), limit: 0 }]
    show({ text: 'Where the connections end', bars, harm: lost > 0 || !isEven })
    if (lost > 0) return `All three pods are healthy, and ${lost}% of the connections fail.`
    return `Every connection reaches a pod, ${isEven ? 'and the load is even' : 'but the load is uneven'}.`
  },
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
