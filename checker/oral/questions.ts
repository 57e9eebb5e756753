/**
 * Questions for a minute each, with fresh numbers. Where a solution has the formula, it computes the answer, so that
 * the key agrees with what the labs teach.
 */
import { applyMergePatch } from '#apiserver/patch/merge-patch.ts'
import { staticBandSize } from '#apiserver/services/free-offset.ts'
import { firstAfter } from '#apiserver/storage/watch-cache.ts'
import { resolveFenceposts } from '#controllers/deployment/fenceposts.ts'
import { slowStartBatches } from '#controllers/replicaset/slow-start.ts'
import { followerCommitIndex, quorumIndex } from '#etcd/raft/commit.ts'
import { Backoff } from '#kubelet/backoff.ts'
import { gracePeriodSeconds } from '#kubelet/termination.ts'
import { usableEndpoints } from '#proxy/endpoints.ts'
import { backoffMs } from '#scheduler/queue.ts'
import { normalizeScores } from '#scheduler/scores/normalize.ts'
import type { Random } from '#simulators/random.ts'

export interface Question {
  readonly step: string
  readonly text: string
  readonly answer: string
}

/** Returns a whole number from `min` to `max`. */
type Draw = (min: number, max: number) => number
type MakeQuestion = (draw: Draw) => readonly [text: string, answer: string]

const several = <T>(length: number, make: (index: number) => T) => Array.from({ length }, (_, index) => make(index))

export const QUESTIONS: readonly (readonly [step: string, make: MakeQuestion])[] = [
  [
    '1.1',
    (draw) => {
      const small = draw(2, 4)
      const large = draw(4, 5)
      const members = small + large
      const hasMajority = quorumIndex(several(members, (index) => (index < large ? 1 : 0))) === 1
      return [
        `The network splits ${members} members into ${small} and ${large}. Which side can elect a leader, and why?`,
        `${hasMajority ? `The side with ${large}` : 'Neither'}: a majority is ${Math.floor(members / 2) + 1}.`,
      ]
    },
  ],
  [
    '1.3',
    (draw) => {
      const matched = several(draw(4, 7), () => draw(10, 40))
      return [
        `The logs of all members match the leader's up to the indexes ${matched.join(', ')}. All entries are of ` +
          `the leader's term. What is the commit index?`,
        `${quorumIndex(matched)}: the highest index that a majority has.`,
      ]
    },
  ],
  [
    '1.3',
    (draw) => {
      const own = draw(10, 20)
      const leader = draw(18, 40)
      const confirmed = draw(15, 35)
      return [
        `A follower has 45 entries and the commit index ${own}. The leader's message confirms its log up to ` +
          `${confirmed}, and has the commit index ${leader}. What is the follower's commit index now?`,
        `${followerCommitIndex(own, leader, confirmed)}: the smaller of the two numbers in the message, but it ` +
          'never decreases.',
      ]
    },
  ],
  [
    '2.7',
    (draw) => {
      const history = several(5, (index) => ({ revision: 100 + 10 * index + draw(0, 9) }))
      const from = history[draw(0, 3)]!.revision
      const listed = (changes: typeof history) => changes.map(({ revision }) => revision).join(', ')
      return [
        `The watch cache has changes at the revisions ${listed(history)}. A client watches from resourceVersion ` +
          `${from}. Which changes does it get?`,
        `${listed(history.slice(firstAfter(history, from)))}: those after its version.`,
      ]
    },
  ],
  [
    '2.8',
    (draw) => {
      const target = { a: draw(1, 9), b: { c: draw(1, 9), d: draw(1, 9) }, e: [draw(1, 9), draw(1, 9)] }
      const patch = { b: { [draw(0, 1) ? 'c' : 'd']: null, f: draw(1, 9) }, e: [draw(1, 9)] }
      return [
        `What does the JSON merge patch ${JSON.stringify(patch)} make of ${JSON.stringify(target)}?`,
        `${JSON.stringify(applyMergePatch(target, patch))}: maps are merged, null deletes, and lists are replaced.`,
      ]
    },
  ],
  [
    '2.12',
    (draw) => {
      const size = 2 ** draw(6, 14)
      return [
        'The static band is a 16th of the range of cluster IPs, at least 16 and at most 256. How large is it in a ' +
          `range of ${size}, and what is it for?`,
        `${staticBandSize(size)}. The server picks from the rest first, so that addresses that users choose ` +
          'rarely collide with its own.',
      ]
    },
  ],
  [
    '3.1',
    (draw) => {
      const attempts = draw(3, 8)
      const delays = several(attempts, (index) => backoffMs(index + 1) / 1000)
      return [
        `The back-off of the scheduling queue starts at 1 s, and is at most 10 s. A pod fails ${attempts} times. ` +
          'How long is it in back-off, in all?',
        `${delays.join(' + ')} = ${delays.reduce((sum, delay) => sum + delay)} s: it doubles each time.`,
      ]
    },
  ],
  [
    '3.3',
    (draw) => {
      const cpus = draw(2, 4)
      const requested = draw(8, 15) * 100
      const used = draw(1, 7) * 100
      const wanted = draw(3, 7) * 100
      return [
        `A node has ${cpus} allocatable CPUs. Its pods request ${requested}m, and use ${used}m. How many more ` +
          `pods fit that request ${wanted}m each?`,
        `${Math.floor((cpus * 1000 - requested) / wanted)}: only requests count, not usage.`,
      ]
    },
  ],
  [
    '3.6',
    (draw) => {
      const weights = several(3, () => draw(1, 9) * 10)
      return [
        `Three nodes match a pod's preferred node affinity with the total weights ${weights.join(', ')}. What are ` +
          'their normalized scores, and why are scores normalized?',
        `${normalizeScores(weights).join(', ')}: the highest becomes 100, so that the scores of different plugins ` +
          'can be added.',
      ]
    },
  ],
  [
    '4.3',
    (draw) => {
      const missing = draw(9, 60)
      return [
        `A ReplicaSet lacks ${missing} pods. In which batches does slow start create them, and why not all at once?`,
        `${slowStartBatches(missing).join(', ')}. If creation fails, for example at a quota, few requests are wasted.`,
      ]
    },
  ],
  [
    '4.5',
    (draw) => {
      const replicas = draw(6, 19)
      const surge = `${draw(1, 4) * 10}%`
      const unavailable = `${draw(1, 4) * 10}%`
      const { maxSurge, maxUnavailable } = resolveFenceposts(surge, unavailable, replicas)
      return [
        `A Deployment has ${replicas} replicas, maxSurge ${surge} and maxUnavailable ${unavailable}. During a ` +
          'rollout, how many pods may exist, and how many must be available?',
        `At most ${replicas + maxSurge}, and at least ${replicas - maxUnavailable}: maxSurge is rounded up, and ` +
          'maxUnavailable down.',
      ]
    },
  ],
  [
    '5.4',
    (draw) => {
      const restarts = draw(2, 7)
      const waitedSeconds = draw(1, 9)
      const backoff = new Backoff()
      for (let restart = 0; restart < restarts; restart++) backoff.next('main', 0, 0)
      return [
        'A container always crashes at once. Its first restart is immediate, and the second comes after 10 s. It ' +
          `has been restarted ${restarts} times, and crashed again ${waitedSeconds} s ago. How much longer does it ` +
          'wait?',
        `${backoff.remainingMs('main', 0, waitedSeconds * 1000) / 1000} s: the delay doubles, up to 300 s, and ` +
          'counts from the crash.',
      ]
    },
  ],
  [
    '5.7',
    (draw) => {
      const inSpec = draw(3, 9) * 10
      const inDeletion = draw(15, 29)
      const hookSeconds = draw(3, 9)
      const metadata = { deletionTimestamp: 'now', deletionGracePeriodSeconds: inDeletion }
      const seconds = gracePeriodSeconds({ metadata, spec: { containers: [], terminationGracePeriodSeconds: inSpec } })
      return [
        `A pod with terminationGracePeriodSeconds ${inSpec} is deleted with --grace-period=${inDeletion}. Its ` +
          `preStop hook takes ${hookSeconds} s. How long is it from SIGTERM to SIGKILL?`,
        `${seconds - hookSeconds} s: the deletion's period counts, and the hook is part of it.`,
      ]
    },
  ],
  [
    '6.1',
    (draw) => {
      const ready = draw(0, 1) * draw(2, 4)
      const serving = draw(5, 7)
      const stopped = draw(2, 4)
      const endpoints = several(ready + serving + stopped, (index) => ({
        ip: `10.244.0.${index}`,
        port: 80,
        isLocal: false,
        ready: index < ready,
        serving: index < ready + serving,
        terminating: index >= ready,
      }))
      return [
        `A Service has ${ready} ready endpoints, ${serving} that are terminating and serving, and ${stopped} that ` +
          'are terminating and not serving. How many get new connections?',
        `${usableEndpoints(endpoints).length}: the ready ones, or if there are none, those that still serve.`,
      ]
    },
  ],
  [
    '6.2',
    (draw) => {
      const endpoints = draw(4, 12)
      const rule = draw(2, endpoints - 1)
      return [
        `A Service has ${endpoints} endpoints, and a rule for each. Which probability does rule number ${rule} ` +
          'have, and which share of all connections does it get?',
        `1/${endpoints - rule + 1}, because it sees only what the rules before it left. It gets 1/${endpoints}.`,
      ]
    },
  ],
]

/** Prefers questions about steps that passed, then about steps that were due, then about their labs. */
export function drawQuestions(
  count: number,
  passed: readonly string[],
  due: readonly string[],
  random: Random,
): Question[] {
  const labOf = (step: string) => step.split('.')[0]
  const relevance = (step: string) =>
    [passed.includes(step), due.includes(step), due.some((each) => labOf(each) === labOf(step))].filter(Boolean).length
  const draw: Draw = (min, max) => min + random.below(max - min + 1)
  return QUESTIONS.map(([step, make]) => ({ step, make, rank: relevance(step) + random.next() }))
    .sort((a, b) => b.rank - a.rank)
    .slice(0, count)
    .map(({ step, make }) => {
      const [text, answer] = make(draw)
      return { step, text, answer }
    })
}
