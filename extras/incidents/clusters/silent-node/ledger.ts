/**
 * A database on a volume that every machine can mount. It takes no lock, so two servers on the same volume destroy its
 * data.
 */

import { app, repeat } from '#shop/app.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'

export const DATA = '/data'

export interface Disk {
  entries: number
  isCorrupt: boolean
}

/** @param disks by the paths of their volumes */
export function ledger(disks: Map<string, Disk>): PretendImage {
  return app({
    whyNotStart: ({ volumeAt }) => (volumeAt(DATA) ? undefined : `${DATA} is not a persistent volume`),
    serve(container, ordinary) {
      const path = container.volumeAt(DATA)!
      const disk = disks.get(path) ?? { entries: 0, isCorrupt: false }
      disks.set(path, disk)
      let known = disk.entries
      container.log(`opened ${DATA} with ${known} entries; only one server may have it open`)
      // It books interest every second, also without requests.
      repeat(container, 1_000, () => {
        if (disk.entries !== known) disk.isCorrupt = true
        known = ++disk.entries
        if (disk.isCorrupt) throw new Error(`${DATA} is corrupt: two servers have written to it`)
      })
      return (request) => {
        if (request.path !== '/') return ordinary(request)
        return disk.isCorrupt
          ? { status: 500, body: 'the data is corrupt' }
          : { status: 200, body: `the data of ${path}` }
      }
    },
  })
}
