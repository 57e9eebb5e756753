/** `traffic` in the terminal: how the customers' requests have ended. */

import type { Traffic } from '#shop/traffic.ts'
import { table } from '#simulation/terminal/columns.ts'
import type { Command } from '#simulation/terminal/terminal.ts'

const WATCH_MS = 5_000
const SLOT_MS = 10_000
const SLOTS = 30
const USAGE =
  'Usage: traffic [-w]\nShows how the requests of customers have ended. With -w, it prints a line every 5 seconds.\n'

export function trafficCommand(traffic: Traffic): Command {
  return async (args, { cluster, out, err, sleep }) => {
    if (args.some((arg) => !/^(-w|--watch)$/.test(arg))) {
      err(USAGE)
      return args.includes('--help') ? 0 : 1
    }
    while (args.length > 0) {
      await sleep(WATCH_MS)
      for (const { route, sent, failed, error = '' } of traffic.summary(WATCH_MS))
        out(`${`${clockTime(cluster.elapsedMs)}  ${route}: ${failed} of ${sent} failed  ${error}`.trim()}\n`)
    }
    const summary = traffic.summary(SLOT_MS)
    const rows = summary.map(({ route, sent, failed }) => [
      route,
      `${failed} of ${sent}`,
      history(traffic, route, cluster.elapsedMs),
    ])
    out(table([['REQUESTS', 'FAILED IN 10s', 'LAST 5m (. none failed, x some, X all)'], ...rows]))
    for (const { route, error } of summary) if (error) out(`${route}: ${error}\n`)
    return 0
  }
}

/** As logs and events show it: a simulated cluster starts at midnight. */
export function clockTime(elapsedMs: number): string {
  return new Date(elapsedMs).toISOString().slice(11, 19)
}

/** A character for ten seconds. */
export function history({ samples }: Traffic, name: string, nowMs: number): string {
  const slots = Array.from({ length: SLOTS }, () => ({ sent: 0, failed: 0 }))
  for (const { atMs, route, ok } of samples) {
    const slot = slots[SLOTS - 1 - Math.floor((nowMs - atMs) / SLOT_MS)]
    if (!slot || route !== name) continue
    slot.sent++
    if (!ok) slot.failed++
  }
  return slots.map(({ sent, failed }) => (sent === 0 ? '' : failed === 0 ? '.' : failed < sent ? 'x' : 'X')).join('')
}
