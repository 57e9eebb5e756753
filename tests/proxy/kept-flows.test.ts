/** Inputs for which the tests of lab 6 also accept the answer of kube-proxy. Here, our solution keeps its safer one. */
import { beforeEach, it } from 'vitest'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { endpoint } from '../../labs/06-kube-proxy/tests/fixtures.ts'
import { dns, expectStale, flow, HERE } from '../../labs/06-kube-proxy/tests/flows.ts'

beforeEach(() => onlyForOurSolution(6, 'that this flow stays'))

it('keeps a flow that uses the number of a node port at another machine', () => {
  const outside = flow({ destination: '192.0.2.53', port: 30_053, replySource: '192.0.2.53' })
  expectStale(false, [outside], [endpoint(HERE)], [{ ...dns, nodePort: 30_053 }])
})

it('keeps a flow to an endpoint that is ready but not serving', () => {
  expectStale(false, [flow()], [endpoint(HERE, { serving: false })])
})
