/**
 * Hand-ins of incidents go the way of all submissions. The command runs as it does for an instructor. Only the replay
 * is a stand-in, which takes a patch for a repair: `replay.test.ts` has real ones.
 *
 * @module-tag slow
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { main } from '#cli/checker.ts'
import { readSolution } from '#incidents/components/read-bug.ts'
import { parseHandIn, seedOf } from '#incidents/hand-in.ts'
import { kitVersion } from '#incidents/kit-version.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readTable } from '../../../checker/intake/spreadsheet.ts'
import { zipOf } from '../../../checker/intake/zip-of.ts'
import type { Grader } from './grade-hand-in.ts'
import { listCommands } from './list-commands.ts'

const NAME = 'incident-pending-pods.json'
const PEOPLE = ['Ann Ash', 'Bob Bell', 'Cy Cole', 'Dee Dunn', 'Eve Eng', 'Fay Fox', 'Gus Gray', 'Hal Hill']

vi.mock('./grade-hand-in.ts', () => ({ createGrader: async () => grader }))

const grader: Grader = async (_, { moves }) => {
  const methods = moves.map((move) => move.type === 'request' && move.method)
  if (methods.includes('PUT')) throw new Error('the sandbox has gone')
  return methods.includes('PATCH') ? { status: 'solved', reasons: [] } : { status: 'not solved', reasons: ['Pending.'] }
}

let place: string
let printed: string
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'hand-ins-'))
  const rows = PEOPLE.map((name, at) => `${101 + at},${name},${name.split(' ')[0]}@uni.example\n`)
  put('class.csv', `id,name,email\n${rows.join('')}`)
  for (const stream of ['log', 'error'] as const) {
    vi.spyOn(console, stream).mockImplementation((text: string) => {
      printed += `${text}\n`
    })
  }
})
afterEach(() => {
  vi.restoreAllMocks()
  rmSync(place, { recursive: true, force: true })
})

function put(path: string, content: string | Buffer): string {
  mkdirSync(dirname(join(place, path)), { recursive: true })
  writeFileSync(join(place, path), content)
  return join(place, path)
}

const request = (method: string, mark: unknown) => ({
  type: 'request',
  method,
  path: '/api/v1/nodes/a',
  body: { mark },
})
const handIn = (seed: number | string, moves: readonly object[] = [request('PATCH', seed)], code = {}) =>
  JSON.stringify({ incident: 'pending-pods', seed: seedOf(String(seed)), moves, code })
const zip = (files: Readonly<Record<string, string | Buffer>>) =>
  zipOf(Object.entries(files).map(([path, content]) => ({ path, content })))
const moodle = (id: number, file = NAME) => `${PEOPLE[id - 101]}_${id}_assignsubmission_file/${file}`
const result = (name: string) => readFileSync(join(place, 'out', name), 'utf8')
const column = (file: string, title: string) => {
  const table = readTable(join(place, 'out', file))
  return table.rows.map((cells) => cells[table.indexOf(title)])
}

/** Returns the points in `incidents.csv`, by id. */
async function grade(paths: readonly string[], ...options: string[]): Promise<Record<string, string>> {
  printed = ''
  const roster = options.includes('--gradebook') ? [] : ['--roster', join(place, 'class.csv')]
  const args = [...paths.map((path) => join(place, path)), '--incident', '1', '--out', join(place, 'out'), '--trust']
  await main([...args, ...roster, ...options], {
    kit: '',
    parts: { root: '', stubs: new Map(), exports: new Map() },
  })
  const points = column('incidents.csv', 'points')
  return Object.fromEntries(column('incidents.csv', 'id').map((id, at) => [id, points[at]]))
}

it('reads the zip of a platform, with hand-ins in every usual form', async () => {
  const files = {
    [moodle(101)]: `\ufeff${handIn(101)}`,
    [moodle(102)]: Buffer.from(`\ufeff${handIn(102)}`, 'utf16le'),
    [moodle(103, `${NAME}.txt`)]: handIn(103),
    [moodle(104, 'all.zip')]: zip({ [`kit-main/.lab/incidents/solved/${NAME}`]: handIn(104), 'kit-main/a.json': '{}' }),
    [moodle(105, 'homework.json')]: handIn(105),
    [moodle(106)]: handIn(106, [{ type: 'wait', ms: 5 }]),
  }
  put('moodle.zip', zip(files))
  const points = await grade(['moodle.zip'], '--own-seeds', '--feedback')
  expect(Object.values(points)).toEqual(['10', '10', '10', '10', '10', '0', '0', '0'])
  expect(printed).toMatch(/106 +not solved.*\n107 +missing/)
  expect(printed).toContain('Reports to upload (6)')
})

it('takes a file or a folder for each student', async () => {
  put('101.json', handIn(101))
  put(`102/week-1/${NAME}`, handIn(102))
  put('102/week-2/notes.txt', '')
  put(`103/${NAME}`, handIn(103))
  put(moodle(104), handIn(104))
  const points = await grade(['101.json', '102', `103/${NAME}`, moodle(104)])
  expect(points).toMatchObject({ 101: '10', 102: '10', 103: '10', 104: '10' })
})

it('asks about a damaged hand-in, and grades the others', async () => {
  put(moodle(101), `{"incident":"pending-pods","seed":5,"moves":[${'['.repeat(20_000)}${']'.repeat(20_000)}]}`)
  put(moodle(102), '')
  put(moodle(103), handIn(103).slice(0, 50))
  put(moodle(104), handIn(104).replace('pending-pods', 'of-tomorrow'))
  put(moodle(105), handIn(105, [request('PUT', 1)]))
  put(moodle(106, 'notes.txt'), '')
  symlinkSync(put(moodle(107), handIn(107)), join(place, moodle(106)))
  put(moodle(107, 'incident-2.json'), 'null')
  expect(Object.values(await grade(['.']))).toEqual(['', '', '', '', '', '', '10', '0'])
  const reasons = [
    'nested too deeply',
    'is empty',
    'cut off',
    'this version',
    'sandbox has gone',
    'a link',
    'no incident',
  ]
  for (const [at, reason] of reasons.entries()) expect(printed).toMatch(new RegExp(`^  ${101 + at}: .*${reason}`, 'm'))
})

it('gives a failing hand-in of this version its result, and asks about one of another version', async () => {
  const failing = (id: number, version: string) =>
    JSON.stringify({ ...JSON.parse(handIn(id, [request('DELETE', id)])), kitVersion: version })
  put(`101/${NAME}`, failing(101, kitVersion(repositoryRoot)))
  put(`102/${NAME}`, failing(102, '0123456789abcdef'))
  expect(await grade(['101', '102'])).toMatchObject({ 101: '0', 102: '' })
  expect(printed).toMatch(/^ {2}102: .*and is from another version of the kit/m)
})

it('asks about a hand-in that no longer replays, until the decisions answer', async () => {
  put(`101/${NAME}`, handIn(101, [request('DELETE', 1)]))
  expect((await grade(['101']))[101]).toBe('')
  expect(result('class.html')).toContain('may be from another version of the kit: Pending')
  put('out/overrides.yaml', 'students: { "101": { points: { incident.1: 7 } } }')
  expect((await grade(['101']))[101]).toBe('7')
})

it("asks about another student's seed, and says whose it is", async () => {
  put(`canvas/ashann_101_900_${NAME}`, handIn('Ann@uni.example'))
  put(`canvas/bellbob_102_901_${NAME}`, handIn('ann@uni.example'))
  expect(await grade(['canvas'], '--own-seeds')).toMatchObject({ 101: '10', 102: '' })
  expect(printed).toContain('102: "Pods stay Pending" was played with the seed of 101')
})

it('asks about equal moves or code under two seeds, but not about the solution itself', async () => {
  const path = '03-scheduler/cache.ts'
  const solution = readSolution(repositoryRoot, path)
  put(moodle(101), handIn(101))
  put(moodle(102), handIn(102, [{ type: 'wait', ms: 1 }, request('PATCH', 101)]))
  put(moodle(103), handIn(103, undefined, { [path]: `${solution}// mine` }))
  put(moodle(104), handIn(104, undefined, { [path]: `${solution}\r\n//  mine` }))
  put(moodle(105), handIn(105, undefined, { [path]: solution }))
  put(moodle(106), handIn(106, undefined, { [path]: solution }))
  expect(Object.values(await grade(['.'], '--own-seeds')).slice(0, 6)).toEqual(['', '', '', '', '10', '10'])
  expect(printed).toContain('101: incident.1: The hand-in of 102 has the same moves or code')
  put('out/overrides.yaml', 'students: { "101": { confirmed: true }, "102": { points: { incident.1: 0 } } }')
  expect(await grade(['.'], '--own-seeds')).toMatchObject({ 101: '10', 102: '0' })
})

it('lists a shared seed, but not one that all have', async () => {
  for (const id of [101, 102, 103]) put(`${id}/${NAME}`, handIn(4711))
  await grade(['101', '102', '103'])
  expect(printed).not.toContain('same seed')
  put(`103/${NAME}`, handIn(815))
  await grade(['101', '102', '103'])
  expect(printed).toContain('101: "Pods stay Pending" has the same seed as the hand-in of 102')
})

it('takes the latest hand-in, or the latest with the own seed', async () => {
  utimesSync(put('101/incident-old.json', handIn(101)), 1, 1)
  put('101/incident-new.json', handIn(7, []))
  expect((await grade(['101']))[101]).toBe('0')
  expect((await grade(['101'], '--own-seeds'))[101]).toBe('10')
})

it('counts late days and groups, and fills the gradebook', async () => {
  const gradebook = put(
    'worksheet.csv',
    `Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission)
Participant 101,Ann Ash,Submitted,,100.00,Yes,"Thursday, 5 March 2026, 8:14 PM"
Participant 102,Bob Bell,No submission,,100.00,Yes,-
Participant 103,Cy Cole,No submission,,100.00,Yes,-\n`,
  )
  put('out/overrides.yaml', 'due: 2026-03-01T23:59+01:00\nlate: { percent_per_day: 10 }\ngroups: [["101", "102"]]')
  put('moodle.zip', zip({ [moodle(101)]: handIn(102) }))
  await grade(['moodle.zip'], '--gradebook', gradebook, '--own-seeds')
  expect(column('gradebook.csv', 'Grade')).toEqual(['60', '60', ''])
})

it('writes the commands into the report, as text', async () => {
  put(`101/${NAME}`, handIn(101, [{ type: 'wait', ms: 65_000 }, request('PATCH', '<script>')]))
  await grade(['101'])
  for (const page of ['101.html', 'incidents/101.html']) {
    expect(result(page)).toContain('1:05  patch nodes/a {&quot;mark&quot;:&quot;&lt;script&gt;')
  }
  expect(result('incidents.csv')).toContain('101,Ann Ash,10,10')
  expect(listCommands([null, { type: 'request' }] as never)).toEqual(['  0:00  (no valid move)'])
})

it.each([
  [{ seed: 1, moves: [] }, 'no incident'],
  [{ incident: 'a', seed: -1, moves: [] }, 'no valid seed'],
  [{ incident: 'a', seed: 1, moves: {} }, 'no list of moves'],
  [{ incident: 'a', seed: 1, moves: [], code: { '03-scheduler/../../kit/check.ts': '' } }, 'files of a component'],
])('refuses %j', (value, reason) => {
  expect(() => parseHandIn(value)).toThrow(reason)
})
