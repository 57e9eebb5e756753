import { describeError } from '#kit/contracts/log.ts'
import { mergeRules, NO_RULES, type Rules } from '#kit/contracts/proxy-rules.ts'
import { endpointChain, serviceChain } from '#proxy/given/chain-names.ts'
import { restoreChecked } from '#proxy/given/iptables-checks.ts'
import { changesBetween } from '#proxy/minimal-update.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { allWalks } from '#testing/simulators/packet-walk.ts'
import { packet } from '../fixtures.ts'
import { PODS, podOf, SHOP, shopRules } from './shop.ts'

const SHOWN_LINES = 12

export const demo: FigureDemo = {
  about: "A release replaces the shop's pod a by pod b. kube-proxy sends these lines to the kernel.",
  lanes: [],
  tests: ['chains without rules are created', 'the chains of a deleted Service are deleted', 'any sequence of changes'],
  play(show) {
    const present = shopRules({}, [PODS['pod a']])
    const text = changesBetween(present, shopRules({}, [PODS['pod b']]))
    const lines = linesOf(text)
    for (const line of lines.slice(0, SHOWN_LINES)) show({ text: shorten(line) })
    if (lines.length > SHOWN_LINES) show({ text: `… (${lines.length} lines in all)` })
    const pod = podOf(allWalks(restore(present, text, show), packet())[0]!)
    if (pod === 'pod b') return 'Customers now reach pod b.'
    show({ text: 'No rule leads to pod b.', harm: true })
    return pod ? `Customers are still sent to ${pod}, which is gone.` : 'Customers reach no pod of the shop.'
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
    const isIntact = after.nat.PREROUTING?.includes('-j DOCKER') && after.nat.DOCKER?.length === 1
    const dockerRules = `Docker's rules are ${isIntact ? 'intact' : 'damaged'}`
    show({ text: `After the first sync, ${dockerRules}.`, harm: !isIntact })
    const repeated = linesOf(changesBetween(after, wanted)).length
    show({ text: `The second sync sends ${repeated} lines.`, harm: repeated > 0 })
    return `${dockerRules}, and a sync without a change sends ${repeated} lines.`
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
