/** The names that a seed can give an application. The front serves the customers, and asks the back. */

import type { Route } from '#shop/traffic.ts'
import type { Random } from '#simulators/random.ts'

export interface Company {
  readonly namespace: string
  readonly front: string
  readonly back: string
  /** What customers ask for: "orders". */
  readonly requests: string
  /** Two versions that follow each other. */
  readonly oldTag: string
  readonly newTag: string
  image(name: string, tag?: string): string
  /** To the front. A good answer has passed through the program of this name. */
  route(expect: string): Route
}

const NAMES = [
  { namespace: 'shop', front: 'storefront', back: 'checkout', requests: 'orders' },
  { namespace: 'travel', front: 'portal', back: 'fares', requests: 'bookings' },
  { namespace: 'cinema', front: 'boxoffice', back: 'seating', requests: 'tickets' },
  { namespace: 'library', front: 'catalog', back: 'lending', requests: 'loans' },
  { namespace: 'courier', front: 'tracker', back: 'dispatch', requests: 'parcels' },
  { namespace: 'clinic', front: 'reception', back: 'calendar', requests: 'appointments' },
]

export function drawCompany(random: Random): Company {
  const names = random.pick(NAMES)
  const major = 1 + random.below(4)
  const minor = random.below(20)
  const oldTag = `${major}.${minor}.0`
  return {
    ...names,
    oldTag,
    newTag: `${major}.${minor + 1}.0`,
    image: (name, tag = oldTag) => `registry.example/${names.namespace}/${name}:${tag}`,
    route: (expect) => ({ name: names.requests, url: `http://${names.front}.${names.namespace}/`, expect }),
  }
}
