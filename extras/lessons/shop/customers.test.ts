/** Which failed visits count as lost customers. */
import { expect, it } from 'vitest'
import type { Write } from '#simulation/journal.ts'
import { isExcused } from './customers.ts'

function isTimeoutExcused(second: number, deletionSeconds: readonly number[]): boolean {
  const visit = { atMs: second * 1000, route: 'shop', ok: false, error: 'dial tcp 10.96.0.7:80: i/o timeout' }
  const writes = deletionSeconds.map((each) => ({ verb: 'delete', resource: 'pods', atMs: each * 1000 }) as Write)
  return isExcused(visit, writes)
}

it('excuses a timeout only for as long as right controllers and a right proxy may need after a deletion', () => {
  expect([50, 89, 91].map((second) => isTimeoutExcused(second, [10, 50]))).toEqual([true, true, false])
})

it('excuses no timeout if no pod was deleted', () => {
  expect(isTimeoutExcused(50, [])).toBe(false)
})
