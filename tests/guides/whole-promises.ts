/** What the section "See it" of each whole component promises, and the mistake that it invites to. */
import { AT_OLD_LEADER, LOGS_END_ALIKE, STALE_READ, STATUS } from './core-promises.ts'
import { replacing } from './edits.ts'
import { rows } from './promised-outputs.ts'
import type { Promised } from './second-terminal.ts'

export interface WholePromises {
  readonly experiment: Promised
  /** It changes the step's file. */
  readonly mistake: (code: string) => string
  readonly harm: Promised
}

const SHOP = 'kubectl get deployment'
const PODS = 'kubectl get pods'
const SLICES = 'kubectl get endpointslices'
const VISIT = 'docker exec bm-book-node-1 wget'
const SHOP_IS_READY = 'kubectl rollout status deployment shop'
const VERSION_1 = /^Socks & Co\. version 1, /
const TIMED_OUT = /download timed out/

/** By the step's id. */
export const WHOLE_PROMISES: Readonly<Record<string, WholePromises>> = {
  '1.14': {
    experiment: { shows: { [SHOP]: [/^Error from server/, /shop +4\/4 /] } },
    mistake: replacing(/while \(!raft\.readIndex\(id\)\)[\s\S]*?(?=\} finally)/, ''),
    harm: { shows: { [SHOP]: [/shop +2\/2 /, /shop +4\/4 /] } },
  },
  '1.15': {
    experiment: { shows: { [STATUS]: [/candidate .* cut off/, LOGS_END_ALIKE] } },
    mistake: replacing(/(?<=\bread\(id: string\): void \{)/, 'return this.#host.confirmRead(id, this.#commitIndex);'),
    harm: { shows: { [`${AT_OLD_LEADER} get`]: STALE_READ } },
  },
  '2.19': {
    experiment: { shows: { [VISIT]: [/^Socks & Co\. version 2, /, VERSION_1] } },
    mistake: replacing('next.spec = { ...(sent as Service).spec, clusterIP }', ''),
    harm: { shows: { 'kubectl get service': /shop +ClusterIP +<none> /, [SHOP]: /shop +3\/3 /, [VISIT]: TIMED_OUT } },
  },
  '3.13': {
    experiment: {
      shows: { [PODS]: rows([3, /1\/1 +Running/]), [SHOP]: /shop +3\/3 / },
      before: { 'kubectl delete': SHOP_IS_READY },
    },
    mistake: replacing(/while \(!signal\.aborted\)(?= \{\s+try \{\s+await listAndWatch)/, ''),
    harm: {
      shows: { [PODS]: rows([3, /Pending/], [0, /Running/]), [SHOP]: /shop +0\/3 / },
      before: { 'kubectl delete': SHOP_IS_READY },
    },
  },
  '4.18': {
    experiment: {
      shows: {
        [PODS]: /^(?=[\s\S]*Terminating .* node-2 )(?:[\s\S]*?1\/1 +Running .* node-1 ){3}/,
        [SLICES]: / 8080 +[\d.]+,[\d.]+,[\d.]+ /,
      },
    },
    mistake: replacing('?.uid === uid && isActive(pod)', '?.uid === uid && isActive({ status: pod.status })'),
    harm: { shows: { [PODS]: rows([3, /Terminating .* node-1 /], [3, /shop-/]), [SLICES]: /IPv4 +\S+ +<unset> / } },
  },
  '4.19': {
    experiment: {
      shows: { 'kubectl get service': /greeting +ClusterIP /, cat: [rows([1, /"address"/]), rows([1, /"address"/])] },
      before: {
        'kubectl apply': 'kubectl get websites',
        'kubectl get service': `grep -F \\"$(kubectl get service greeting -o jsonpath='{.spec.clusterIP}')\\" .lab/dns-records.json`,
      },
    },
    mistake: replacing(
      /(?<=if \(!website\) return\n)/,
      'if (website.status?.observedGeneration === website.metadata.generation) return\n',
    ),
    harm: {
      shows: {
        node: /waits for Websites/,
        'kubectl get website': /readyReplicas: 2/,
        'kubectl get service': /NotFound/,
        cat: rows([1, /"address"/]),
      },
    },
  },
  '4.20': {
    experiment: {
      shows: { [PODS]: rows([3, /1\/1 +Running/], [1, /CrashLoopBackOff/], [4, /shop-/]), [VISIT]: VERSION_1 },
    },
    mistake: replacing('wanted - readyOf(current)', 'wanted - (current.status?.replicas ?? 0)'),
    harm: { shows: { [PODS]: rows([3, /0\/1 /], [3, /shop-/]), [VISIT]: /refused/ } },
  },
  '5.15': {
    experiment: {
      shows: { [PODS]: [rows([3, /1\/1 +Running +0 /]), rows([3, /1\/1 +Running +1 /])], [VISIT]: VERSION_1 },
    },
    mistake: replacing('sandboxes.find(({ isRunning }) => isRunning)', 'sandboxes.at(-1)'),
    harm: {
      shows: {
        [PODS]: rows([3, /0\/1 /], [3, /shop-/]),
        [VISIT]: /refused/,
        'npm run cluster -- logs': /the sandbox \S+ is not running/,
      },
    },
  },
  '6.14': {
    experiment: {
      shows: {
        [VISIT]: [VERSION_1, VERSION_1],
        'docker exec bm-book-node-1 sh': TIMED_OUT,
        'docker exec bm-book-node-1 iptables-save': rows([3, /DNAT .*:8080/]),
      },
    },
    mistake: replacing(' && clock.now() < written.atMs + REWRITE_MS', ''),
    harm: {
      shows: { [VISIT]: TIMED_OUT, 'docker exec bm-book-node-2': VERSION_1, [SHOP]: /shop +3\/3 / },
      // A proxy that is slow to start writes its first rules after the fault.
      again: 'docker exec bm-book-node-1 iptables -t nat -F KUBE-SERVICES',
    },
  },
}
