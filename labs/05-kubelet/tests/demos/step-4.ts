import { Backoff, decideStart } from '#kubelet/backoff.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'

const SYNC_SECONDS = 5
const GIVE_UP_SECONDS = 900
const LANES = ['crashes after', 'should wait', 'really waits']
const shop = { podName: 'shop', podNamespace: 'default', podUid: '1', containerName: 'shop', containerHash: 'a' }

interface Crash {
  readonly runSeconds: number
  /** The delay that Kubernetes documents for this crash. */
  readonly dueSeconds: number
  /** Another hash stands for another image. */
  readonly containerHash?: string
}

const after = (runSeconds: number, delays: readonly number[]): Crash[] =>
  delays.map((dueSeconds) => ({ runSeconds, dueSeconds }))

export const demo: FigureDemo = {
  about: `The shop crashes at each start, because its database is down. The pod is synced every ${SYNC_SECONDS} seconds.`,
  lanes: LANES,
  tests: ['however often the kubelet asks', 'waits from the second restart on', 'counts from the failure'],
  play: (show) => playCrashes(show, after(1, [0, 10, 20, 40])),
}

export const slowCrashes: FigureDemo = {
  about: 'The shop has a memory leak, and crashes nine and a half minutes after each start.',
  lanes: LANES,
  tests: ['does not shorten the wait', 'does not reset the', 'each run that is too short', 'doubles from ten seconds'],
  play: (show) => playCrashes(show, after(570, [0, 10, 20, 40, 80, 160, 300])),
}

export const healthyRun: FigureDemo = {
  about: 'The shop crashes three times, runs well for an hour, and then crashes again.',
  lanes: LANES,
  tests: ['is reset after a run of more than ten minutes'],
  play: (show) => playCrashes(show, [...after(1, [0, 10, 20]), ...after(3600, [0]), ...after(1, [10])]),
}

export const newImage: FigureDemo = {
  about: 'The shop crashes three times. Then it gets another image, which crashes for the first time.',
  lanes: LANES,
  tests: ['does not wait for the crashes of others'],
  play: (show) => playCrashes(show, [...after(1, [0, 10, 20]), { runSeconds: 1, dueSeconds: 0, containerHash: 'b' }]),
}

function playCrashes(show: Show, crashes: readonly Crash[]): string {
  const backoff = new Backoff()
  let startMs = 0
  let firstMistake: string | undefined
  decideStart(backoff, shop, undefined, startMs)
  for (const { runSeconds, dueSeconds, containerHash = shop.containerHash } of crashes) {
    const crashMs = startMs + runSeconds * 1000
    const startsAfter = (seconds: number) =>
      decideStart(backoff, { ...shop, containerHash }, crashMs, crashMs + seconds * 1000).start
    let waited = 0
    while (waited <= GIVE_UP_SECONDS && !startsAfter(waited)) waited += SYNC_SECONDS
    const delay = waited > GIVE_UP_SECONDS ? `over ${GIVE_UP_SECONDS} s` : `${waited} s`
    const harm = waited !== dueSeconds
    show({ cells: [`${runSeconds} s`, `${dueSeconds} s`, delay], harm })
    if (harm) firstMistake ??= `The shop's restart was due after ${dueSeconds} s, and it waited for ${delay}.`
    if (waited > GIVE_UP_SECONDS) break
    startMs = crashMs + waited * 1000
  }
  return firstMistake ?? `All ${crashes.length} restarts of the shop came on time.`
}
