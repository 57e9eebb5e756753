/**
 * The recorded scenarios that `our-controllers.test.ts` leaves out.
 *
 * @module-tag slow
 */
import { describe, it } from 'vitest'
import { groups, mainGroups, replay, titled } from './replay.ts'

describe('our controllers, in the small groups of scenarios', () => {
  const others = groups.filter((group) => !mainGroups.includes(group))
  it.each(titled(others))('$name …', ({ group }) => replay(group))
})
