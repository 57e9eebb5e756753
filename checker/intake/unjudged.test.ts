/** Code that arrives and is not judged. `cli/checker/classes` tries combinations of these cases. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { receive } from './deliveries.ts'
import type { StoredId } from './path-names.ts'
import { readRoster } from './roster.ts'
import { zipOf } from './zip-of.ts'

type Files = Readonly<Record<string, string | Buffer>>

const labs = readCatalog()
const top = mkdtempSync(join(tmpdir(), 'unjudged-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))
writeFileSync(join(top, 'roster.csv'), 'id,name\n101,Ann Lee\n102,Bob Ray\n')
const roster = readRoster(join(top, 'roster.csv'))

const SRC = 'labs/03-scheduler/src'
const PORTS = `${SRC}/filters/ports.ts`
const FIRST = 'export function portsCollide() { return false }'
const FIXED = 'export function portsCollide() { return true }'
const ANN = 'Ann Lee_101_assignsubmission_file'
const zip = (files: Files) => zipOf(Object.entries(files).map(([path, content]) => ({ path, content })))
const DOWNLOAD = zip({ [`${ANN}/labs.zip`]: zip({ [PORTS]: FIRST }) })

function write(files: Files): string {
  const place = mkdtempSync(join(top, 'case-'))
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(place, path)), { recursive: true })
    writeFileSync(join(place, path), content)
  }
  return place
}

/** Ann's judged code, and the steps that become a question if they fail. */
async function receiveAnn(files: Files) {
  const scratch = write(files)
  const paths = Object.keys(files).map((path) => join(scratch, path))
  const ann = (await receive(paths, { labs, scratch, roster })).find(({ student }) => student.id === '101')!
  const steps = [...(ann.doubts ?? []).map(({ step }) => step), ...(ann.ambiguous ?? []).flatMap(({ steps }) => steps)]
  return { code: readFileSync(ann.work!.get('03-scheduler')!.get('filters/ports.ts')!, 'utf8'), steps }
}

it.each([
  'ports.ts',
  'labs/03-scheduler/ports.ts',
  'labs/03-scheduler/src-new/filters/ports.ts',
  `final/${PORTS}`,
  `${SRC}/ports.ts`,
  `${SRC}/filters/my-answer.ts`,
])('asks about other code in %s', async (path) => {
  expect(await receiveAnn({ '101.zip': zip({ [PORTS]: FIRST, [path]: FIXED }) })).toEqual({
    code: FIRST,
    steps: ['3.3'],
  })
})

it.each([
  ['labs/03-scheduler/src_old/filters/ports.ts', FIXED],
  [`${SRC}/filters/ports.bak.ts`, FIXED],
  [`${SRC}/filters/ports.test.ts`, FIXED],
  ['solutions/03-scheduler/filters/ports.ts', FIXED],
  ['.lab/backups/1/ports.ts', FIXED],
  ['ports.ts', FIRST],
  [
    'fresh/ports.ts',
    "/** @lab 3.3 */ export function portsCollide() { throw new NotImplemented('3.3', 'portsCollide') }",
  ],
  [`${SRC}/ports-notes.ts`, 'export const NOTES = []'],
])('does not ask about %s', async (path, text) => {
  expect(await receiveAnn({ '101.zip': zip({ [PORTS]: FIRST, [path]: text }) })).toEqual({ code: FIRST, steps: [] })
})

it.each(['part2.7z', 'part2.tar.xz', 'part2.zip'])('asks about every step if %s cannot be read', async (name) => {
  const files = { [`${ANN}/part1.zip`]: zip({ [PORTS]: FIRST }), [`${ANN}/${name}`]: 'damaged' }
  expect((await receiveAnn({ 'submissions.zip': zip(files) })).steps).toEqual(expect.arrayContaining(['3.3', '6.1']))
})

it('lays a file over the upload if the instructor has named it after the student', async () => {
  const files = { 'submissions.zip': DOWNLOAD, '101.zip': zip({ 'ports.ts': FIXED }) }
  expect(await receiveAnn(files)).toEqual({ code: FIXED, steps: [] })
})

it.each<[string, Files]>([
  ['102.zip', { [`${ANN}/${PORTS}`]: FIXED }],
  ['mine.zip', { [`${ANN}/${PORTS}`]: FIXED }],
  ['mine.zip', { '101.zip': zip({ [PORTS]: FIXED }), 'notes/a.txt': '' }],
  ['mine.zip', { [PORTS]: FIXED, 'student.txt': '101' }],
])('merges nothing because of a name inside %s', async (name, files) => {
  const download = zip({ [`${ANN}/${PORTS}`]: FIRST, [`Bob Ray_102_assignsubmission_file/${PORTS}`]: FIRST })
  expect(await receiveAnn({ 'lab.zip': download, [name]: zip(files) })).toEqual({ code: FIRST, steps: ['3.3'] })
})

async function idsOf(place: string, paths: string[], stored: StoredId[] = []): Promise<string[]> {
  const all = await receive(
    paths.map((path) => join(place, path)),
    { labs, scratch: place, stored },
  )
  return all.map(({ student, remarks = [] }) => [student.id, student.question && '?', ...remarks].join(' ').trim())
}

it('tells equal names apart by their folders, unless these name no person', async () => {
  const paths = ['ann/abgabe.zip', 'bob/abgabe.zip', 'week-1/ida.zip', 'week-2/ida.zip']
  const place = write(Object.fromEntries(paths.map((path) => [path, zip({ [PORTS]: FIRST })])))
  expect(await idsOf(place, paths)).toEqual(['ann', 'bob', 'ida'])
})

it('keeps an id that version 0.12 took from the archive, and gives it to nobody else', async () => {
  const place = write({ 'ann/final.zip': zip({ [PORTS]: FIRST }), 'bob/final.zip': zip({ [PORTS]: FIXED }) })
  const stored = [{ id: 'final', path: '/before/a/move/bob/final.zip' }]
  expect(await idsOf(place, ['bob'], stored)).toEqual(['final'])
  expect(await idsOf(place, ['ann'], stored)).toEqual([expect.stringMatching(/^ann .*also have the id "final"/)])
  const here = [{ id: 'final', path: join(place, 'bob/final.zip') }]
  expect(await idsOf(place, ['ann/final.zip'], here)).toEqual(['ann/final ?'])
  expect(await idsOf(place, ['ann/final.zip', 'bob/final.zip'], here)).toEqual([
    'ann',
    expect.stringMatching(/^bob .*under the id "final"/),
  ])
})
