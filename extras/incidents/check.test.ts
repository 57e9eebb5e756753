/**
 * The engine, with the smallest incident that has traffic, a fault and a repair.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { app } from '#shop/app.ts'
import { check, judge, replay } from './check.ts'
import { debriefText, judgeWithDebrief } from './debrief.ts'
import { type HandIn, parseHandIn } from './hand-in.ts'
import type { Incident } from './incident.ts'
import { INCIDENTS } from './list.ts'
import { demandTraffic } from './parts/demands.ts'
import { deployment, service } from './parts/manifests.ts'
import { type Run, scenarioOf, seedFor, start } from './start.ts'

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
    expect(debriefText(again)).toMatch(/begin to fail.*You change services\/web: spec.selector.app.*stop failing/s)
  })

  it('has a timeline that ends with the recovery, also if the check comes right after the repair', async () => {
    const run = await start(tiny, 5)
    await run.run('sleep 2; kubectl set selector service web app=web; sleep 1')
    const { solved, debrief } = await judgeWithDebrief(run)
    expect(solved).toBe(true)
    expect(debrief).toMatch(/begin to fail.*The check finds that requests for orders succeed again\.\n```/s)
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

describe('a command in a pod', () => {
  const COMMANDS = {
    fetches: 'wget -qO- web',
    fails: 'wget -qO- nobody',
    exits: `sh -c 'curl -sf nobody || exit 3; echo never'`,
    unknown: 'dig web',
    interactive: 'sh',
    sleeps: 'sleep infinity',
  }
  let run: Run
  const stateOf = (name: string) =>
    run.cluster.get<Pod>(resources.pods, name, 'shop')?.status?.containerStatuses?.[0]?.state

  beforeAll(async () => {
    run = await start(tiny, 5)
    await run.run('kubectl set selector service web app=web; sleep 2')
    for (const [name, command] of Object.entries(COMMANDS))
      await run.run(`kubectl run ${name} --image=busybox --restart=Never -- ${command}`)
    // A look is no move, so it must not change which server a pod reaches.
    await run.run('kubectl exec deployment/web -- curl web; sleep 5')
  })

  it.each([
    ['fetches', 0, /^web 1\n$/],
    ['fails', 1, /bad address 'nobody'/],
    ['exits', 3, /^$/],
    ['unknown', 127, /no program "dig". It has: .*nslookup/],
    ['interactive', 127, /no interactive shell/],
  ])('%s, and ends with the code %i', async (name, exitCode, log) => {
    expect(stateOf(name)?.terminated?.exitCode).toBe(exitCode)
    expect(await run.run(`kubectl logs ${name}`)).toMatch(log)
  })

  it('may sleep for ever', () => {
    expect(stateOf('sleeps')).toHaveProperty('running')
  })

  it('replays exactly', async () => {
    expect((await replay(tiny, 5, run.moves)).cluster.journal.digest).toBe(run.cluster.journal.digest)
  })
})

describe('the cluster of an incident', () => {
  it('says in its component statuses which components run', async () => {
    const run = await start(tiny, 5)
    const request = { type: 'request', method: 'GET', path: '/api/v1/componentstatuses/scheduler' } as const
    expect((await run.cluster.play(request))?.object).toMatchObject({ conditions: [{ status: 'True' }] })
    await run.cluster.play({ type: 'crash', component: 'kube-scheduler' })
    expect((await run.cluster.play(request))?.object).toMatchObject({ conditions: [{ status: 'False' }] })
    expect(debriefText(run)).toContain('You kill kube-scheduler.')
  })

  it('has no warning of its set-up, and its timeline has the moves of its own commands', async () => {
    const run = await start(INCIDENTS[11]!, seedFor(INCIDENTS[11]!, 'kubelet-down'))
    const node = /(node-\d) +NotReady/.exec(await run.run('kubectl get nodes'))![1]
    expect(await run.run('kubectl events')).not.toContain('FailedScheduling')
    await run.run(`machine power-off ${node}; kubectl delete $(kubectl get pods -o name | grep '[-]0$') --force`)
    expect(debriefText(run)).toMatch(/You switch node-\d off.*You force the deletion of pods/s)
    expect(debriefText(run)).not.toContain('FailedScheduling')
  })
})

it('passes a hand-in of release df213787', async () => {
  const text = readFileSync(new URL('hand-in-df213787.fixture.json', import.meta.url), 'utf8')
  const { incident, seed, moves } = parseHandIn(JSON.parse(text))
  const verdict = await check(INCIDENTS.find(({ id }) => id === incident)!, seed, moves, { rules: 1 })
  expect(verdict).toEqual({ solved: true, problems: [] })
})

describe.each(INCIDENTS)('the commands that the incident $id shows', (incident) => {
  /** PowerShell has no grep, head or cut. Its version 5 has no `&&`, and drops double quotes within an argument. */
  const NEEDS_UNIX_SHELL = /\||&&|<<|'[^']*"[^']*'|\\"/

  it.each(incident.causes)('work in PowerShell with the cause %s', (cause) => {
    const { report, hints, debrief, repairs } = scenarioOf(incident, seedFor(incident, cause)).scenario
    const texts = [report, ...hints, debrief.cause, debrief.prevention, debrief.inRealClusters].join('\n')
    const [repair = ''] = debrief.inPowerShell ? [] : Object.values(repairs)
    const commands = [
      ...(texts.match(/`[^`]*`|^ {4}.*/gm) ?? []),
      ...debrief.path.map(({ command }) => command),
      repair,
    ]
    expect(commands.filter((command) => NEEDS_UNIX_SHELL.test(command))).toEqual([])
  })
})

describe.each(INCIDENTS.filter(({ kind }) => kind === 'workload' || kind === 'cluster'))(
  'the incident $id',
  (incident) => {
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
  },
)

describe.each([
  ['df213787', 'deletes a pod by its name'],
  ['2ad227ea', 'has a deleted ConfigMap or failing probes'],
])('a save of release %s that %s', (release) => {
  const text = readFileSync(new URL(`saves-${release}.fixture.json`, import.meta.url), 'utf8')
  const saves: (HandIn & { readonly solved: boolean })[] = JSON.parse(text)

  it.each(saves)('keeps its moves and its verdict in $incident $seed', async ({ incident, seed, moves, solved }) => {
    const run = await replay(INCIDENTS.find(({ id }) => id === incident)!, seed, moves, { rules: 2 })
    expect(run.moves).toEqual(moves)
    const deletesPod = moves.some(
      (move) => move.type === 'request' && move.method === 'DELETE' && /pods/.test(move.path),
    )
    expect(/You delete pods/.test(debriefText(run))).toBe(deletesPod)
    expect(await judge(run)).toMatchObject({ solved })
  })
})
