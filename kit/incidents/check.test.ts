/** The engine, with the smallest incident that has traffic, a fault and a repair. */
import { describe, expect, it } from 'vitest'
import { check, replay } from './check.ts'
import { debriefText } from './debrief.ts'
import type { Incident } from './incident.ts'
import { INCIDENTS } from './list.ts'
import { app } from './parts/app.ts'
import { demandTraffic } from './parts/demands.ts'
import { deployment, service } from './parts/manifests.ts'
import { scenarioOf, start } from './start.ts'

const tiny: Incident = {
  id: 'tiny',
  title: 'Nothing answers',
  kind: 'workload',
  minutes: 1,
  lab: 6,
  causes: ['selector'],
  plan: () => ({
    report: 'Nothing answers.',
    hints: ['a', 'b', 'c'],
    namespace: 'shop',
    repairs: {},
    wrongRepairs: {},
    cluster: { nodes: 1, images: { 'web:1': app() } },
    routes: [{ name: 'orders', url: 'http://web.shop/', expect: 'web 1' }],
    async setUp(stage) {
      await stage.apply(deployment('web', 'web:1'), service('web', { selector: { app: 'other' } }))
      await stage.cluster.play({ type: 'stop', component: 'cloud-controller-manager' })
      await stage.cluster.run(4_000)
    },
    check: (stage) => demandTraffic(stage, 1_000),
    debrief: { cause: 'The selector.', path: [], prevention: 'Test it.', step: '6.1' },
  }),
}

describe('an attempt', () => {
  it('replays exactly from its moves, however much the player has only looked, and is judged on a copy', async () => {
    const run = await start(tiny, 5)
    expect(await run.run('sleep 2; traffic')).toContain('4 of 4')
    await run.run('kubectl set selector service web app=web; sleep 12')
    expect(await run.run('kubectl exec deployment/web -- sh -c "curl web; curl web; curl web"')).toContain('web 1')
    await run.run('sleep 3')
    const { digest } = run.cluster.journal
    const moves: unknown = JSON.parse(JSON.stringify(run.moves))

    const again = await replay(tiny, 5, moves)
    expect(again.cluster.journal.digest).toBe(digest)
    expect(again.traffic.samples).toEqual(run.traffic.samples)
    expect(await check(tiny, 5, moves)).toEqual({ solved: true, problems: [] })
    expect(run.cluster.journal.digest).toBe(digest)
    expect(debriefText(again)).toMatch(/begin to fail.*You change services\/web.*stop failing/s)
  })

  it('says what is still wrong', async () => {
    const problem = '2 of 2 requests for orders fail: dial tcp web.shop:80: connect: connection refused'
    expect(await check(tiny, 5, [])).toEqual({ solved: false, problems: [problem] })
  })

  it.each([
    [{ type: 'heal' }, 'none that a player can make'],
    [{ type: 'crash', component: 'cloud-controller-manager' }, 'none that a player can make'],
    [{ type: 'request', method: 'GET', path: 7 }, 'none that a player can make'],
    [{ type: 'wait', ms: 1e12 }, 'too long to check'],
  ])('is refused with the move %j', async (move, words) => {
    expect(await check(tiny, 5, [move])).toEqual({ solved: false, problems: [expect.stringContaining(words)] })
  })
})

describe.each(INCIDENTS.filter(({ kind }) => kind !== 'component'))('the incident $id', (incident) => {
  const planned = Array.from({ length: 60 }, (_, seed) => scenarioOf(incident, seed))

  it('has several causes, and the seeds reach all of them with several sets of names', () => {
    expect(incident.causes.length).toBeGreaterThan(2)
    for (const cause of incident.causes) {
      const reports = planned.filter((each) => each.cause === cause).map(({ scenario }) => scenario.report)
      expect(new Set(reports).size, cause).toBeGreaterThan(2)
    }
  })

  it('has a repair and a wrong repair for each cause', () => {
    for (const { scenario } of planned) {
      expect(Object.keys(scenario.repairs)).not.toEqual([])
      expect(Object.keys(scenario.wrongRepairs)).not.toEqual([])
    }
  })
})
