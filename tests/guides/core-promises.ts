/** What the first tasks and the sections "See it" promise, and the mistakes that they invite to. */
import { type Edit, firstLine, obviousBody, printedFirstLine, replacing } from './edits.ts'
import { rows } from './promised-outputs.ts'
import type { Promised } from './second-terminal.ts'

export interface StepPromises {
  /** Points 3 and 5 of a first task. */
  readonly firstTask?: { readonly harm: Promised; readonly cure: Promised }
  readonly experiment: Promised
  readonly mistake?: Mistake
  readonly withoutDocker?: Promised
  /** The apps that stay in the cluster for the next step. */
  readonly leaves?: readonly string[]
}

export interface Mistake {
  /** In the lab's folder `src`. */
  readonly file: string
  readonly edit: Edit
  readonly harm: Promised
  /** The guide says to try again if the harm does not show. */
  readonly isRace?: boolean
  /** What the guide's commands show after the repair. If it heals nothing, the experiment is repeated instead. */
  readonly cure?: Readonly<Record<string, RegExp>>
}

const ON_NODE_1 = /Running .* node-1 /
const ON_NODE_2 = /Running .* node-2 /
const SEARCH_FILLS_NODES = rows([2, ON_NODE_1], [2, ON_NODE_2], [1, /Pending/])
const PHOTOS_WERE_TRIED = { 'kubectl patch': 'kubectl wait pod -l app=photos --for=condition=PodScheduled=false' }
const SHOP_HAS_MOVED = /^(?=[\s\S]*Terminating .* node-2 )(?:[\s\S]*?Running .* node-1 ){3}/
const NODE_2_IS_OPEN = { 'kubectl apply': `test -z "$(kubectl get node node-2 -o jsonpath='{.spec.taints}')"` }
/** The server's partner is not the pod itself. */
const BOTH_ENDS = /:80 +ESTABLISHED.*::ffff:(\S+):8080 +::ffff:(?!\1:)\S+ +ESTABLISHED/s
const ANSWER = /Socks & Co\./
const CALLS_STAY = /^ +8 Socks .*\n$/
const CALLS_ARE_SPREAD = /^( +\d Socks .*\n){2,8}$/

const TEN_LABELS = 'seq 10 | xargs -P 10 -I N kubectl label configmap prices sock-N=5'

export const STATUS = 'npm run cluster -- status'
export const AT_OLD_LEADER = 'ETCDCTL_ENDPOINTS=$OLD etcdctl'
const NO_ANSWER = /timed out|timeout|deadline exceeded|unable to return a response/i
const TERM_WITH_TWO_LEADERS = /("raftTerm":\d+\n).*\1/s
const LEADER_IS_REPLACED = rows([1, /leader .* connected/], [1, /cut off/])
const TWO_BELIEVE_TO_LEAD = rows([2, /etcd-\d +leader /])
export const LOGS_END_ALIKE = /etcd-1 +\w+ +(\d+ +\d+) .*\netcd-2 +\w+ +\1 .*\netcd-3 +\w+ +\1 /
export const STALE_READ = /^payment-key\nv1\n$/
const FRESH_READ = /^payment-key\nv2\n$/

/** By the step's id. */
export const CORE_PROMISES: Readonly<Record<string, StepPromises>> = {
  '3.3': {
    firstTask: {
      harm: { shows: { 'kubectl get pods': /photos-\S+ +1\/1 +Running/ } },
      cure: {
        shows: {
          'kubectl get pods': /Pending/,
          'kubectl get events': /0\/2 nodes are available: 2 Insufficient example\.com\/gpu/,
        },
      },
    },
    experiment: {
      shows: {
        'kubectl get pods': rows([1, ON_NODE_1], [1, ON_NODE_2], [1, /Pending/]),
        'kubectl get events':
          /0\/2 nodes are available: 2 node\(s\) didn't have free ports for the requested pod ports/,
      },
    },
    leaves: ['photos'],
  },
  '3.2': {
    experiment: { shows: { 'kubectl get pods': SEARCH_FILLS_NODES } },
    mistake: {
      file: 'cache.ts',
      edit: replacing(/(?<=setPod\(pod: Pod\): void \{[\s\S]*?)this\.removePod\(pod\)/, ''),
      harm: { shows: { 'kubectl get pods': rows([2, /Running/], [3, /Pending .* <none> +<none> +<none> +<none>/]) } },
      cure: { 'kubectl get pods': SEARCH_FILLS_NODES },
    },
    leaves: ['photos'],
  },
  '3.1': {
    experiment: { shows: { 'kubectl get pods': [/Pending/, ON_NODE_2] }, before: PHOTOS_WERE_TRIED },
    mistake: {
      file: 'queue.ts',
      edit: firstLine('SchedulingQueue.moveAll', 'return'),
      harm: {
        shows: { 'kubectl rollout status': /timed out/, 'kubectl get pods': [/Pending/, /Pending/] },
        before: PHOTOS_WERE_TRIED,
      },
      cure: { 'kubectl get pods': ON_NODE_2 },
    },
  },
  '3.7': {
    experiment: { shows: { 'kubectl get pods': rows([2, ON_NODE_1], [2, ON_NODE_2]) } },
    mistake: {
      file: 'scheduling-cycle.ts',
      edit: replacing(/const highest = .*/, 'const highest = Math.min(...totals)'),
      harm: { shows: { 'kubectl get pods': rows([4, ON_NODE_1]) } },
    },
  },

  '4.3': {
    firstTask: {
      harm: { shows: { 'kubectl get': /replicaset\.apps\/shop-\w+ +[012] / } },
      cure: { shows: { 'kubectl get': /apps\/mailer-\w+ +1 +1 +1 .*apps\/shop-\w+ +3 +3 +3 /s } },
    },
    experiment: { shows: { 'kubectl get pods': rows([3, /Terminating/], [6, /slow-/]) } },
    mistake: {
      file: 'replicaset/reconcile.ts',
      edit: replacing('pods.filter(isActive)', 'pods'),
      harm: { shows: { 'kubectl get pods': rows([3, /Terminating/], [3, /slow-/]) }, lastsMs: 5_000 },
    },
  },
  '4.2': {
    experiment: { shows: { 'kubectl get deployment': / [123]\/3 +3 +0 .* 3\/3 +3 +3 /s } },
    mistake: {
      file: 'workqueue.ts',
      edit: firstLine('Workqueue.done', 'return'),
      harm: { shows: { 'kubectl get deployment': /shop +3\/4 +3 / }, lastsMs: 5_000 },
      cure: { 'kubectl get deployment': /shop +4\/4 / },
    },
  },
  '4.6': {
    experiment: { shows: { 'kubectl get nodes': /node-2 +NotReady/, 'kubectl get pods': SHOP_HAS_MOVED } },
    mistake: {
      file: 'nodes/heartbeat.ts',
      edit: obviousBody('observeHeartbeat'),
      harm: {
        shows: { 'kubectl get nodes': /node-2 +Ready/, 'kubectl get pods': ON_NODE_2 },
        before: NODE_2_IS_OPEN,
      },
      cure: { 'kubectl get pods': SHOP_HAS_MOVED },
    },
  },

  '5.4': {
    firstTask: {
      harm: { shows: { 'kubectl get pod': [/CrashLoopBackOff +1 /, /back-off (40s|\dm)/] } },
      cure: { shows: { 'kubectl get pod': [/CrashLoopBackOff +3 /, /back-off 40s restarting/] } },
    },
    experiment: { shows: { 'kubectl get pod': /CrashLoopBackOff +1 .*CrashLoopBackOff +2 .* 3 \(/s } },
    mistake: {
      file: 'backoff.ts',
      edit: firstLine('Backoff.remainingMs', 'return this.pauseMs(key)'),
      harm: { shows: { 'kubectl get pod': /^(?!.* 2 \().*CrashLoopBackOff +1 /s }, lastsMs: 25_000 },
      cure: { 'kubectl get pod': / 2 \(/ },
    },
  },
  '5.2': {
    experiment: { shows: { 'kubectl exec': /^migrated\n$/ }, lastsMs: 5_000 },
    mistake: {
      file: 'pod-actions.ts',
      edit: obviousBody('initProgress'),
      harm: { shows: { 'kubectl exec': /^migrated\nmigrated\n$/ } },
    },
    withoutDocker: { shows: { 'kubectl get pod': /Init:Error +0 / } },
  },
  '5.5': {
    experiment: { shows: { 'kubectl get pod': /1\/1 +Running +1 /, 'kubectl exec': /^alive\n$/ } },
    mistake: {
      file: 'pleg.ts',
      edit: obviousBody('lifecycleEvents'),
      harm: { shows: { 'kubectl get pod': /1\/1 +Running/, 'kubectl exec': /container not found/ } },
      isRace: true,
      cure: { 'kubectl exec': /^alive\n$/ },
    },
    withoutDocker: { shows: { 'kubectl get pod': /Completed/ } },
  },

  '6.2': {
    firstTask: {
      harm: { shows: { 'kubectl exec': /download timed out/ } },
      cure: { shows: { 'kubectl exec': /^( *\d+ Socks & Co\..*\n){3}$/ } },
    },
    experiment: { shows: { 'kubectl exec': BOTH_ENDS } },
    mistake: {
      file: 'cluster-ip.ts',
      edit: replacing(/`-s \S+\/32 .* -j KUBE-MARK-MASQ`,/, ''),
      harm: { shows: { 'kubectl exec': /SYN_SENT/ } },
      cure: { 'kubectl exec': BOTH_ENDS },
    },
    leaves: ['shop'],
  },
  '6.3': {
    experiment: { shows: { 'kubectl exec': [/download timed out/, ANSWER] } },
    mistake: {
      file: 'external.ts',
      edit: replacing(/-s \$\{range\} /, ''),
      harm: { shows: { 'kubectl exec': ANSWER } },
      cure: { 'kubectl exec': /download timed out/ },
    },
    leaves: ['shop'],
  },
  '6.4': {
    experiment: { shows: { 'kubectl exec': [CALLS_STAY, CALLS_ARE_SPREAD] } },
    mistake: {
      file: 'affinity.ts',
      edit: replacing(/--seconds \$\{service\.affinitySeconds\} --reap /, ''),
      harm: { shows: { 'kubectl exec': CALLS_STAY } },
      cure: { 'kubectl exec': CALLS_ARE_SPREAD },
    },
    leaves: ['shop'],
  },
  '6.6': {
    experiment: {
      shows: { 'kubectl exec': /^( +\d+ Socks .*\n){4,6}$/, 'npm run cluster': /applied \d+ lines/ },
      again: 'kubectl rollout status deployment shop && kubectl rollout restart deployment shop',
    },
    mistake: {
      file: 'minimal-update.ts',
      edit: (code, obviousCode) => code.replace(/(?<=\n {2})return \[\n[\s\S]*?\n {2}\]/, () => obviousCode),
      harm: { shows: { 'kubectl exec': /^wget: / }, lastsMs: 5_000 },
      cure: { 'kubectl exec': ANSWER },
    },
  },

  '2.1': {
    experiment: {
      shows: {
        'kubectl get': [
          /cannot get resource "deployments\/scale" in API group "apps" in the namespace "socks"/,
          /cannot watch resource "pods" in API group "" at the cluster scope/,
          /cannot get resource "namespaces\/status" in API group "" in the namespace "socks"/,
        ],
      },
    },
    mistake: {
      file: 'request-info.ts',
      edit: replacing(' && !NAMESPACE_SUBRESOURCES.includes(parts[2])', ''),
      harm: { shows: { 'kubectl get namespace': /stuck +Terminating/ }, lastsMs: 10_000 },
    },
  },
  '2.3': {
    experiment: { shows: { echo: /Conflict/, 'kubectl get': /(sock-\d+=5,){9}sock-\d+=5/ } },
    mistake: {
      file: 'storage/object-store.ts',
      edit: replacing('if (!answer.succeeded) {', 'if (false) {'),
      harm: {
        shows: { seq: rows([10, /labeled/]), 'kubectl get': / (sock-\d+=5,){0,8}sock-\d+=5\n/ },
        again: `kubectl create configmap prices --dry-run=client -o yaml | kubectl replace -f - && ${TEN_LABELS}`,
      },
    },
  },
  '2.7': {
    experiment: {
      shows: {
        'kubectl get': [
          /^\{"type":"ADDED".*\n\{"type":"DELETED".*\n$/,
          /"ERROR".*too old resource version.*"code":410/,
        ],
      },
    },
    mistake: {
      file: 'storage/watch-cache.ts',
      edit: obviousBody('WatchCache.changesAfter'),
      harm: {
        shows: { 'kubectl get': /^\{"type":"ADDED".*"name":"offers".*\n$/ },
        before: { 'kubectl create': 'kubectl get configmaps' },
      },
    },
  },
  '2.9': {
    experiment: { shows: { 'kubectl get pod': [/Terminating/, /NotFound/] } },
    mistake: {
      file: 'deletion.ts',
      edit: (code, obviousCode) =>
        firstLine('decideDeletion', `{ const { metadata } = object\n${obviousCode} }`)(code, obviousCode),
      harm: { shows: { 'kubectl get pods': ON_NODE_1 } },
    },
  },

  '1.1': {
    experiment: {
      shows: {
        for: new RegExp(`^(?!.*${TERM_WITH_TWO_LEADERS.source})"leader"`, 's'),
        [STATUS]: LEADER_IS_REPLACED,
      },
    },
    mistake: {
      file: 'raft/election.ts',
      edit: printedFirstLine('tallyVotes'),
      harm: { shows: { for: TERM_WITH_TWO_LEADERS } },
    },
  },
  '1.2': {
    experiment: {
      shows: {
        [`${AT_OLD_LEADER} put`]: NO_ANSWER,
        [STATUS]: [TWO_BELIEVE_TO_LEAD, LOGS_END_ALIKE],
        for: /^(\S+:\n){3}$/,
      },
    },
    mistake: {
      file: 'raft/log.ts',
      edit: printedFirstLine('findConflict'),
      harm: { shows: { [`${AT_OLD_LEADER} put`]: NO_ANSWER, for: rows([1, /order-17 paid/], [2, /\d:(?=\n)/]) } },
    },
  },
  '1.3': {
    experiment: { shows: { 'kubectl create': /^error/i, 'kubectl get': /NotFound/ } },
    mistake: {
      file: 'raft/commit.ts',
      edit: printedFirstLine('quorumIndex'),
      harm: { shows: { 'kubectl create': /order-17 created/, 'kubectl get': /NotFound/ } },
    },
  },
  '1.9': {
    experiment: { shows: { [`${AT_OLD_LEADER} get`]: [NO_ANSWER, STALE_READ, FRESH_READ] } },
    mistake: {
      file: 'raft/read-index.ts',
      edit: printedFirstLine('beginRead'),
      harm: { shows: { [`${AT_OLD_LEADER} get`]: [STALE_READ, STALE_READ, FRESH_READ] } },
    },
  },
}
