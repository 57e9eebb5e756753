import { SchedulingQueue } from '#scheduler/queue.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { pod } from '../fixtures.ts'

const SCHEDULER = 'scheduler'
const QUEUE = 'queue'
const MISSED_CHANGE = 'does not miss a change that happened during its attempt'
const LONGEST_BACKOFF_SECONDS = 10
const GIVE_UP_SECONDS = 600
const shop = pod('shop')

export const demo: FigureDemo = {
  about: 'All nodes are full. A new node joins while the scheduler is trying to place a pod of the shop.',
  lanes: [SCHEDULER, QUEUE],
  tests: [MISSED_CHANGE],
  play: (show) => joinDuringAttempt(show, { overlap: false }),
}

export const overlappingAttempts: FigureDemo = {
  about:
    "A new node joins during the attempt of the shop's pod, and the next attempt begins before that one has ended.",
  lanes: [SCHEDULER, QUEUE],
  tests: [MISSED_CHANGE],
  play: (show) => joinDuringAttempt(show, { overlap: true }),
}

export const quietCluster: FigureDemo = {
  about: 'A pod fits on no node, not even on the one that has just joined. Then nothing changes for a minute.',
  lanes: [],
  tests: ['is not tried again because of a change before its attempt', 'waits for a change in the cluster'],
  play: (show) => failForAMinute(show, 1, () => {}),
}

export const statusWrites: FigureDemo = {
  about: "A pod fits on no node. The reason is written into the pod's status, and the watch delivers each such write.",
  lanes: [],
  tests: ['a change of its status does not'],
  play: (show) =>
    failForAMinute(show, 1, (queue, nowMs) => queue.add({ ...shop, status: { message: `full at ${nowMs}` } }, nowMs)),
}

export const busyCluster: FigureDemo = {
  about: 'A pod fits on no node, in a cluster in which something changes every second.',
  lanes: [],
  tests: ['to back-off if its back-off has not ended', 'keeps the number of its attempts'],
  // The back-offs allow attempts after 0, 1, 3, 7, 15, 25, 35, 45 and 55 seconds.
  play: (show) => failForAMinute(show, 9, (queue, nowMs) => queue.moveAll(nowMs)),
}

function joinDuringAttempt(show: Show, { overlap }: { overlap: boolean }): string {
  const queue = new SchedulingQueue()
  // The cluster has changed before, so the new node is not the first change that the queue hears of.
  queue.moveAll(0)
  queue.add(shop, 0)
  const attempt = queue.pop(0)
  show({ who: QUEUE, to: SCHEDULER, text: `pop: ${attempt ? 'shop' : 'no pod'}`, harm: !attempt })
  if (!attempt) return "The queue did not hand out the shop's new pod."
  show({ who: SCHEDULER, text: 'finds that all nodes are full' })
  show({ text: 'An empty node joins the cluster.' })
  queue.moveAll(0)
  show({ who: SCHEDULER, to: QUEUE, text: 'moveAll' })
  if (overlap) {
    queue.add(pod('search'), 0)
    show({ who: QUEUE, to: SCHEDULER, text: `pop: ${queue.pop(0)?.pod.metadata?.name ?? 'no pod'}` })
  }
  queue.retryLater(attempt, 0, 'unschedulable')
  const places = Object.entries(queue.sizes()).filter(([, size]) => size > 0)
  const holds = { [QUEUE]: places.map(([place]) => ({ text: 'shop', note: place })) }
  show({ who: SCHEDULER, to: QUEUE, text: 'retryLater: shop did not fit', holds })
  for (let seconds = 0; seconds <= GIVE_UP_SECONDS; seconds++) {
    if (!queue.pop(seconds * 1000)) continue
    show({ who: QUEUE, to: SCHEDULER, text: `pop after ${seconds} s: shop`, harm: seconds > LONGEST_BACKOFF_SECONDS })
    return `A node was free, and the shop's pod waited for ${seconds} s.`
  }
  show({ who: QUEUE, text: 'hands out no pod', harm: true })
  return `A node is free, and the shop's pod is still waiting after ${GIVE_UP_SECONDS} s.`
}

function failForAMinute(
  show: Show,
  enough: number,
  eachSecond: (queue: SchedulingQueue, nowMs: number) => void,
): string {
  const queue = new SchedulingQueue()
  queue.add(shop, 0)
  queue.moveAll(0)
  const triedAt: number[] = []
  for (let nowMs = 0; nowMs < 60_000; nowMs += 1000) {
    const attempt = queue.pop(nowMs)
    if (attempt) {
      triedAt.push(nowMs / 1000)
      queue.retryLater(attempt, nowMs, 'unschedulable')
    }
    eachSecond(queue, nowMs)
  }
  show({ text: `The pod is tried at these seconds: ${triedAt.join(', ')}.`, harm: triedAt.length > enough })
  return `Attempts in one minute for a pod that cannot fit: ${triedAt.length}, where ${enough} would do.`
}
