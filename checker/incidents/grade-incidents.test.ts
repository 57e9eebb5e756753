/** Whose hand-in is whose, whose seed it has, and what the reports show. No replay runs here: `replay.test.ts` has those. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { parseHandIn, seedOf } from '#incidents/hand-in.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { readRoster } from '../delivery/roster.ts'
import { findHandIns } from './find-hand-ins.ts'
import { gradeIncidents } from './grade-incidents.ts'
import { listCommands } from './list-commands.ts'
import { tableOf, writeReports } from './reports.ts'

const incident = INCIDENTS[0]!
const REPAIR = { type: 'request', method: 'PATCH', path: '/api/v1/nodes/node-2', body: { a: '<script>' } } as const
let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hand-ins-'))
  writeFileSync(
    join(folder, 'class.csv'),
    'id,name,email\n11,Anna Alt,anna@uni.example\n12,Ben Berg,ben@uni.example\n13,Cleo Chen,cleo@uni.example\n',
  )
})
afterEach(() => rmSync(folder, { recursive: true }))

function handIn(path: string, seed: string, moves: readonly object[] = [REPAIR]): string {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), JSON.stringify({ incident: incident.id, seed: seedOf(seed), moves }))
  return join(folder, path)
}

function grade(paths: readonly string[], ownSeeds: boolean) {
  const roster = readRoster(join(folder, 'class.csv'))
  return gradeIncidents(
    findHandIns(
      paths.map((path) => join(folder, path)),
      { roster },
    ),
    {
      incidents: [incident],
      roster,
      ownSeeds,
      onGraded() {},
      judge: async (_, { moves }) => ({ status: moves.length > 0 ? 'solved' : 'not solved', reasons: [] }),
    },
  )
}

it("gives no points for another student's seed, and says whose it is", async () => {
  handIn('canvas/altanna_11_900_incident-pending-pods.json', 'Anna@uni.example')
  handIn('canvas/bergben_12_901_incident-pending-pods.json', 'anna@uni.example')
  const grades = await grade(['canvas'], true)
  expect(grades.map(({ student, incidents: [own] }) => [student.id, own!.status, own!.points])).toEqual([
    ['11', 'solved', 10],
    ['12', 'needs a look', 0],
    ['13', 'missing', 0],
  ])
  expect(tableOf(grades)).toContain('12: "Pods stay Pending" was played with the seed of 11')
})

it('lists a shared seed, but not one that all have', async () => {
  for (const id of ['11', '12', '13']) handIn(`${id}/incident.json`, '4711')
  expect(tableOf(await grade(['11', '12', '13'], false))).not.toContain('same seed')
  handIn('13/incident.json', '815')
  expect(tableOf(await grade(['11', '12', '13'], false))).toContain(
    '11: "Pods stay Pending" has the same seed as the hand-in of 12',
  )
})

it('takes the newest hand-in, follows no link, and names files that are none', async () => {
  utimesSync(handIn('11/incident-old.json', '11'), 1, 1)
  handIn('11/incident-new.json', '11', [])
  mkdirSync(join(folder, '12'))
  symlinkSync(join(folder, '11/incident-old.json'), join(folder, '12/incident.json'))
  writeFileSync(join(folder, '13.json'), '{')
  const table = tableOf(await grade(['11', '12', '13.json'], false))
  expect(table).toMatch(/11 +not solved.*\n12 +missing.*\n13 +missing/)
  expect(table).toMatch(/12: .* it is a link.*\n.*13: .* it is not JSON/)
})

it('writes the commands into the report, as text', async () => {
  handIn('11/incident.json', '11', [{ type: 'wait', ms: 65_000 }, REPAIR])
  writeReports(join(folder, 'out'), await grade(['11'], true), 'Sandbox: none.')
  expect(readFileSync(join(folder, 'out/incidents/11.html'), 'utf8')).toContain(
    '1:05  patch nodes/node-2 {&quot;a&quot;:&quot;&lt;script&gt;',
  )
  expect(readFileSync(join(folder, 'out/incidents.csv'), 'utf8')).toContain('11,Anna Alt,10,10')
  expect(listCommands([null, { type: 'request' }] as never)).toEqual(['  0:00  (no valid move)'])
})

it.each([
  [{ seed: 1, moves: [] }, 'no incident'],
  [{ incident: 'a', seed: -1, moves: [] }, 'no valid seed'],
  [{ incident: 'a', seed: 1, moves: {} }, 'no list of moves'],
  [
    { incident: 'a', seed: 1, moves: [], code: { '03-scheduler/../../kit/incidents/check.ts': '' } },
    'files of a component',
  ],
])('refuses %j', (value, reason) => {
  expect(() => parseHandIn(value)).toThrow(reason)
})
