import { describeError } from '#kit/contracts/log.ts'
import { mergeRules, NO_RULES, type Rules } from '#kit/contracts/proxy-rules.ts'
import { endpointChain, serviceChain } from '#proxy/given/chain-names.ts'
import { restoreChecked } from '#proxy/given/iptables-checks.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { changesBetween } from '#proxy/minimal-update.ts'
import { allWalks } from '#simulators/packet-walk.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { config, packet } from '../fixtures.ts'
import { PODS, podOf, SHOP, shopRules } from './shop.ts'

const SHOWN_LINES = 12

export const demo: FigureDemo = {
  about: "A release replaces the shop's pod a by pod b. kube-proxy sends these lines to the kernel.",
  lanes: [],
  tests: ['chains without rules are created', 'the chains of a deleted Service are deleted', 'any sequence of changes'],
  play(show) {
    const present = shopRules({}, [PODS['pod a']])
    const text = changesBetween(present, shopRules({}, [PODS['pod b']]))
    showLines(show, text)
    const pod = podOf(allWalks(restore(present, text, show), packet())[0]!)
    if (pod === 'pod b') return 'Customers now reach pod b.'
    show({ text: 'No rule leads to pod b.', harm: true })
    return pod ? `Customers are still sent to ${pod}, which is gone.` : 'Customers reach no pod of the shop.'
  },
}

export const newNode: FigureDemo = {
  about: "kube-proxy starts on a new node. All chains are new, and so are the jumps from the kernel's built-in chains.",
  lanes: [],
  tests: ['chains without rules are created', 'any sequence of changes'],
  play(show) {
    const text = changesBetween(NO_RULES, shopRules({}, [PODS['pod a']]))
    showLines(show, text)
    if (podOf(allWalks(restore(NO_RULES, text, show), packet())[0]!)) return 'Customers reach pod a.'
    show({ text: 'No rule leads to pod a.', harm: true })
    return 'On this node, customers reach no pod of the shop.'
  },
}

export const sharedKernel: FigureDemo = {
  about: 'kube-proxy starts on a node where Docker has rules, too. Then it syncs again, although nothing has changed.',
  lanes: [],
  tests: ['the rules of other programs stay', 'when nothing changed, nothing is written', 'is not added again'],
  play(show) {
    const docker = mergeRules(NO_RULES, { nat: { PREROUTING: ['-j DOCKER'], DOCKER: ['-j RETURN'] } })
    const wanted = shopRules()
    const after = restore(docker, changesBetween(docker, wanted), show)
    if (after === docker) return 'The first sync changes nothing, so the Services get no rules.'
    const isIntact = after.nat.PREROUTING?.includes('-j DOCKER') && after.nat.DOCKER?.length === 1
    const dockerRules = `Docker's rules are ${isIntact ? 'intact' : 'damaged'}`
    show({ text: `After the first sync, ${dockerRules}.`, harm: !isIntact })
    const repeated = linesOf(changesBetween(after, wanted)).length
    show({ text: `The second sync sends ${repeated} lines.`, harm: repeated > 0 })
    return `${dockerRules}, and a sync without a change sends ${repeated} lines.`
  },
}

export const deletedService: FigureDemo = {
  about: "You delete the shop's Service. Its chain KUBE-SVC-SHOP jumps to the chains of pod a and pod b.",
  lanes: [],
  tests: ['the chains of a deleted Service are deleted', 'any sequence of changes'],
  play(show) {
    const rules = shopRules({}, [PODS['pod a'], PODS['pod b']])
    // Chains can be listed in any order. Here, the Service's chain stands between those to which it jumps.
    const chains = [endpointChain(SHOP, PODS['pod a']), serviceChain('SVC', SHOP), endpointChain(SHOP, PODS['pod b'])]
    const present = { ...rules, nat: { ...Object.fromEntries(chains.map((chain) => [chain, []])), ...rules.nat } }
    const text = changesBetween(present, buildRules([], {}, config))
    showLines(show, text)
    const after = restore(present, text, show)
    const left = chains.filter((chain) => chain in after.nat).length
    const pod = podOf(allWalks(after, packet())[0]!)
    show({ text: `The kernel has ${left} of the shop's chains.`, harm: left > 0 })
    if (pod) return `The Service is deleted, but its address still leads to ${pod}.`
    return left > 0 ? 'The chains of deleted Services pile up in the kernel.' : "The shop's chains are gone."
  },
}

export const kubeletChain: FigureDemo = {
  about: 'kube-proxy starts on a node where the kubelet has a chain of its own, KUBE-FIREWALL.',
  lanes: [],
  tests: ['the rules of other programs stay'],
  play(show) {
    const present = mergeRules(NO_RULES, { filter: { 'KUBE-FIREWALL': ['-d 127.0.0.0/8 -j DROP'] } })
    const after = restore(present, changesBetween(present, shopRules()), show)
    if (after === present) return "The kernel has none of the shop's rules."
    const harm = !after.filter['KUBE-FIREWALL']?.length
    show({ text: `After the sync, the kubelet's rule is ${harm ? 'gone' : 'still there'}.`, harm })
    return `kube-proxy has ${harm ? 'removed' : 'kept'} a firewall rule that protects the node.`
  },
}

export const manyServices: FigureDemo = {
  about: "The same release replaces the shop's pod a by pod b in three clusters. No other Service changes.",
  lanes: ['other Services', 'lines sent to the kernel'],
  tests: ['only its chains are written', 'the length of the text depends on what changed'],
  play(show) {
    const counts: number[] = []
    for (const size of [0, 10, 100]) {
      const others = Array.from({ length: size }, (_, at) => ({
        ...SHOP,
        name: `other/s${at}`,
        clusterIP: `10.96.9.${at}`,
      }))
      const endpoints = Object.fromEntries(others.map(({ name }) => [name, [PODS['pod c']]]))
      const rulesWith = (pod: keyof typeof PODS) =>
        buildRules([SHOP, ...others], { ...endpoints, [SHOP.name]: [PODS[pod]] }, config)
      const count = linesOf(changesBetween(rulesWith('pod a'), rulesWith('pod b'))).length
      counts.push(count)
      show({ cells: [String(size), String(count)], harm: count > counts[0]! })
    }
    return `Customers wait for ${counts.at(-1)} lines to reach the kernel, where the shop alone takes ${counts[0]}.`
  },
}

/** The rules that the kernel has after it has accepted or refused the text. */
function restore(present: Rules, text: string, show: Show): Rules {
  try {
    return restoreChecked(present, text)
  } catch (error) {
    show({ text: `Refused: ${shorten(describeError(error))}`, harm: true })
    return present
  }
}

function showLines(show: Show, text: string): void {
  const lines = linesOf(text)
  for (const line of lines.slice(0, SHOWN_LINES)) show({ text: shorten(line), isCode: true })
  if (lines.length > SHOWN_LINES) show({ text: `… (${lines.length} lines in all)` })
}

function linesOf(text: string): string[] {
  return text.split('\n').filter((line) => line !== '')
}

/** Leaves out the matches of a rule, and puts names in the place of hashes. */
function shorten(line: string): string {
  return line
    .replace(/(-A \S+) .* (-j \S+).*/, '$1 … $2')
    .replaceAll(serviceChain('SVC', SHOP), 'KUBE-SVC-SHOP')
    .replaceAll(endpointChain(SHOP, PODS['pod a']), 'KUBE-SEP-A')
    .replaceAll(endpointChain(SHOP, PODS['pod b']), 'KUBE-SEP-B')
}
