/** A web server that gets slow under load. */
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { app, quietLog, repeat } from '../../parts/app.ts'

/** One pod answers so many requests per second without a queue. */
const CAPACITY = 20
const WINDOW_MS = 5_000
/** A pod counts as one that shares the load for this time after its last request. */
const SHARING_MS = 30_000
/** A busy server needs this much processor time. With a lower limit, it is slower by that factor. */
const BUSY_MILLICORES = 500
const IDLE_MILLICORES = 30
const IDLE_REPLY_MS = 20

/** @param busyMs how long a busy server needs for an answer, by path */
export function busyServer(busyMs: Readonly<Record<string, number>>): PretendImage {
  // One sample of the traffic stands for many requests and reaches one pod. A real Service spreads these requests
  // evenly, so the load is counted for all pods together.
  let totalRequests = 0
  const lastRequestMs = new Map<string, number>()
  const podsSharingAt = (nowMs: number) => [...lastRequestMs.values()].filter((ms) => nowMs - ms < SHARING_MS).length

  return app({
    startSeconds: 4,
    serve(container, ordinary) {
      const { pod, clock, cpuLimitMillicores } = container
      const slowdown = Math.max(1, BUSY_MILLICORES / cpuLimitMillicores)
      const log = quietLog(container)
      let requestsBefore = totalRequests
      let isBusy = false
      container.log('/healthz says whether the server answers; /status also runs a test query')
      repeat(container, WINDOW_MS, () => {
        const perSecond = (totalRequests - requestsBefore) / (WINDOW_MS / 1000)
        isBusy = perSecond > CAPACITY * podsSharingAt(clock.now())
        requestsBefore = totalRequests
        container.use({ cpuMillicores: isBusy ? BUSY_MILLICORES : IDLE_MILLICORES })
        if (!isBusy) return
        const times = Object.entries(busyMs).map(([path, ms]) => `${path} ${((ms * slowdown) / 1000).toFixed(1)}s`)
        log(`busy, response times: ${times.join(', ')}`)
        if (slowdown > 1) log(`throttled for ${Math.round(100 - 100 / slowdown)}% of the time`)
      })
      return (request) => {
        totalRequests += request.count
        if (request.count > 0) lastRequestMs.set(pod.metadata.uid, clock.now())
        const reply = request.path === '/status' ? { status: 200, body: 'ok' } : ordinary(request)
        return { ...reply, ms: isBusy ? (busyMs[request.path] ?? 0) * slowdown : IDLE_REPLY_MS }
      }
    },
  })
}
