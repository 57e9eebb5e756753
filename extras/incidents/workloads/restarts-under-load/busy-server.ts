/** A web server that gets slow under load. */

import { app, quietLog } from '#shop/app.ts'
import { CAPACITY, SharedLoad } from '#shop/shared-load.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'

const WINDOW_MS = 5_000
/** A busy server needs this much CPU time. With a lower limit, it is slower by that factor. */
const BUSY_MILLICORES = 500
const IDLE_MILLICORES = 30
const IDLE_REPLY_MS = 20

/** @param busyMs how long a busy server needs for an answer, by path */
export function busyServer(busyMs: Readonly<Record<string, number>>): PretendImage {
  const load = new SharedLoad()

  return app({
    startSeconds: 4,
    serve(container, ordinary) {
      const slowdown = Math.max(1, BUSY_MILLICORES / container.cpuLimitMillicores)
      const log = quietLog(container)
      let isBusy = false
      container.log('/healthz says whether the server answers; /status also runs a test query')
      load.measure(container, WINDOW_MS, (perSecond) => {
        isBusy = perSecond > CAPACITY
        container.use({ cpuMillicores: isBusy ? BUSY_MILLICORES : IDLE_MILLICORES })
        if (!isBusy) return
        const times = Object.entries(busyMs).map(([path, ms]) => `${path} ${((ms * slowdown) / 1000).toFixed(1)}s`)
        log(`busy, response times: ${times.join(', ')}`)
        if (slowdown > 1) log(`throttled for ${Math.round(100 - 100 / slowdown)}% of the time`)
      })
      return (request) => {
        load.add(container, request.count)
        const reply = request.path === '/status' ? { status: 200, body: 'ok' } : ordinary(request)
        return { ...reply, ms: isBusy ? (busyMs[request.path] ?? 0) * slowdown : IDLE_REPLY_MS }
      }
    },
  })
}
