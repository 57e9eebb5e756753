/** Which failed visits count as lost customers. */
import { expect, it } from 'vitest'
import type { Sample } from '#incidents/traffic.ts'
import type { World } from './exercise.ts'
import { lostCustomers } from './faults.ts'

const TIMEOUT = 'dial tcp 10.96.0.7:80: i/o timeout'

/** A visit each second for 200 seconds, of which these time out. */
function lostWith(timeoutSeconds: readonly number[], deletionSeconds: readonly number[]): string | undefined {
  const visits = Array.from({ length: 200 }, (_, second): Sample => {
    const error = timeoutSeconds.includes(second) ? TIMEOUT : undefined
    return { atMs: second * 1000, route: 'shop', ok: !error, error }
  })
  const writes = deletionSeconds.map((second) => ({ verb: 'delete', resource: 'pods', atMs: second * 1000 }))
  const world = { cluster: { journal: { writes } }, customers: { since: () => visits } }
  return lostCustomers(world as unknown as World, 0, 'today')
}

it('excuses a timeout only in the seconds after a pod has gone', () => {
  expect(lostWith([50, 51, 55], [50])).toBeUndefined()
  expect(lostWith([49], [50])).toBe('1 % of the customers were lost today: nobody answers.')
  expect(lostWith([70], [50])).toContain('were lost')
})

it('excuses no timeout if no pod was deleted', () => {
  const mostSeconds = Array.from({ length: 180 }, (_, second) => second)
  expect(lostWith(mostSeconds, [])).toContain('90 % of the customers were lost')
})
