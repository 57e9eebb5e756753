/**
 * Games of release 2ad227ea, in which the player adds an autoscaler or a schedule with "@every".
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { check } from '#incidents/check.ts'
import type { HandIn } from '#incidents/hand-in.ts'
import { INCIDENTS } from '#incidents/list.ts'
import type { Deployment } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { momentIn } from '../cluster/moment-link.ts'
import { plainScenario } from '../cluster/serve-cluster.ts'
import { Session } from '../cluster/session.ts'

const text = readFileSync(new URL('controller-games-2ad227ea.fixture.json', import.meta.url), 'utf8')
const { handIns, link }: { handIns: HandIn[]; link: string } = JSON.parse(text)

it.each(handIns)('a hand-in still solves $incident', { timeout: 120_000 }, async ({ incident, seed, moves }) => {
  const verdict = await check(INCIDENTS.find(({ id }) => id === incident)!, seed, moves, { rules: 2 })
  expect(verdict).toEqual({ solved: true, problems: [] })
})

it('a link to the playground still ends with five replicas and one completed Job', async () => {
  const moment = await momentIn(link)
  const session = await Session.start(plainScenario({}), moment, false)
  await session.replay(Number.POSITIVE_INFINITY, () => {})
  expect(session.cluster.get<Deployment>(resources.deployments, 'busy')?.status?.readyReplicas).toBe(5)
  expect(session.cluster.list(resources.jobs)).toMatchObject([{ status: { succeeded: 1 } }])
})
