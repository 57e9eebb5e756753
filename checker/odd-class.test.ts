/**
 * A class as it really hands in: twenty-four students on Moodle, each in another way. Each gets the points of the code, or a cause that says what
 * to do. The judge is a stand-in that knows right code by its text.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { runStubs } from '#course/stubs/command.ts'
import { createSmallRepository, type SmallRepository, writeFiles } from '#tests/testing/small-repository.ts'
import { gradeAll } from './grade/run.ts'
import { receive } from './intake/deliveries.ts'
import { readRoster } from './intake/roster.ts'
import { type ZipEntry, zipOf } from './intake/zip-of.ts'
import { gradeLab } from './judge/judge.ts'
import { processIsolation } from './judge/sandbox/isolate.ts'
import { writeReports } from './report/write-reports.ts'
import type { LabGrade, SubmissionGrade } from './shared/results.ts'

const RIGHT = 'export const add = (a: number, b: number) => a + b // größer\n'
const WRONG = 'export const add = () => 0\n'
const SCHEDULER = 'labs/03-scheduler/src/add.ts'
const PROXY = 'labs/06-kube-proxy/src/rules/write.ts'
const LINK = 0o120777

let small: SmallRepository
let place: string
let grades: readonly SubmissionGrade[]

const zip = (...entries: ZipEntry[]) => zipOf(entries)
const right = (path: string): ZipEntry => ({ path, content: RIGHT })
const LOCKED = zip(right(SCHEDULER))
// In both places that have flags, bit 0 stands for a password.
for (const [mark, offset] of [
  ['PK\x03\x04', 6],
  ['PK\x01\x02', 8],
] as const)
  LOCKED[LOCKED.indexOf(mark, 0, 'latin1') + offset]! |= 1

/** A student's submission, by file name, and its result: points, or a part of the error message. */
const CLASS: readonly (readonly [
  name: string,
  files: Readonly<Record<string, string | Buffer>>,
  result: number | string,
])[] = [
  ['Jürg Maier', { 'labs.zip': zip(right(SCHEDULER)) }, 10],
  ['Jörg Maier', { 'labs.zip': zip({ path: SCHEDULER, content: WRONG }) }, 0],
  ['王小明', { 'src.zip': zip(right('src/add.ts')) }, 10],
  ['Ann Lee', { 'add.ts': RIGHT }, 10],
  ['Bob Ray', { 'lab3.zip': zip(right('lab3/add.ts')) }, 10],
  ['Eve Öz', { 'all.zip': zip({ path: 'homework.zip', content: zip(right(SCHEDULER)) }) }, 10],
  ["Finn O'Neil", { 'a.zip': zip(right(`Documents/uni/kubernetes/my version/${SCHEDULER}`)) }, 10],
  [
    'Gül Şahin',
    { 'a.zip': zip(right('labs/03-scheduler (1)/src/add.ts'), right('labs/06-kube-proxy (1)/src/rules/write.ts')) },
    30,
  ],
  ['Hans_Peter Müller', { 'add.ts.txt': RIGHT }, 10],
  ['Ida Krug', { 'add.ts': Buffer.from(`\ufeff${RIGHT}`, 'utf16le') }, 10],
  ['Max Twice', { 'lab3.zip': zip(right(SCHEDULER)), 'lab6.zip': zip(right(PROXY)) }, 30],
  ['Nia Report', { 'report.pdf': 'words', 'add.ts': RIGHT, 'write.ts': RIGHT }, 30],
  ['Pia Src', { 'code.zip': zip(right('03-scheduler/src/add.ts'), right('03-scheduler/src/own.ts')) }, 10],
  [
    'Quin Renamed',
    { 'labs.zip': zip(right('labs/03-scheduler/src/my-add.ts')) },
    'add.ts is missing. my-add.ts seems to be it',
  ],
  ['Rob Link', { 'labs.zip': zip({ path: SCHEDULER, content: '/etc/hostname', mode: LINK }) }, 'is a link'],
  [
    'Sue Clone',
    { 'kit.zip': zip(right(`kit-main/${SCHEDULER}`), right('kit-main/solutions/06-kube-proxy/rules/write.ts')) },
    10,
  ],
  ['Tom Latin', { 'add.ts': Buffer.from(RIGHT, 'latin1') }, 10],
  ['Una Rar', { 'labs.rar': 'Rar!\x1a\x07\x01\x00' }, 'a rar archive cannot be read: hand in a zip'],
  ['Val Seven', { 'labs.7z': Buffer.from('377abcaf271c0004', 'hex') }, 'a 7z archive cannot be read: hand in a zip'],
  ['Pat Password', { 'labs.zip': LOCKED }, 'protected with a password'],
  ['Wes Empty', { 'labs.zip': zip() }, 'it is empty'],
  ['Xia Nothing', { 'labs.zip': '' }, 'labs.zip is empty'],
  ['Yan Report', { 'report.pdf': 'words' }, 'it contains no code of a lab'],
  ['Zoe Broken', { 'labs.zip': gzipSync('no tar').subarray(0, 12) }, 'cannot be unpacked'],
]

const idOf = (index: number) => String(1001 + index)

beforeAll(async () => {
  place = mkdtempSync(join(tmpdir(), 'odd-class-'))
  vi.stubEnv('TMPDIR', place)
  small = createSmallRepository(false)
  const yaml = readFileSync(join(small.root, 'labs/03-scheduler/lab.yaml'), 'utf8')
  writeFiles(small.root, {
    'package.json': '{"imports": {}}',
    'solutions/06-kube-proxy/rules/write.ts': small.plus.replaceAll('3.2', '6.1'),
    'labs/06-kube-proxy/lab.yaml':
      yaml.slice(0, yaml.indexOf('  - id: "3.1"')).replace('3', '6') +
      yaml.slice(yaml.indexOf('  - id: "3.2"')).replace('3.2', '6.1').replace('plus.ts', 'rules/write.ts'),
  })
  runStubs(small.root, { labs: [], check: false, force: false })
  const labs = readCatalog(small.root).map((lab) => ({
    ...lab,
    steps: lab.steps.filter(({ files }) => !files.includes('plus.ts')),
  }))
  const download = CLASS.flatMap(([name, files], index) =>
    Object.entries(files).map(([file, content]) => ({
      path: `${name}_${idOf(index)}_assignsubmission_file_/${file}`,
      content,
    })),
  )
  writeFileSync(join(place, 'course.zip'), zipOf(download))
  const rows = CLASS.map(([name], index) => `Participant ${idOf(index)},${name},Submitted,,50.00,Yes,-,-,- please come`)
  const header =
    'Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments'
  writeFileSync(join(place, 'sheet.csv'), [header, ...rows, ''].join('\n'))
  const roster = readRoster(join(place, 'sheet.csv'))
  const deliveries = await receive([join(place, 'course.zip')], {
    labs,
    scratch: mkdtempSync(join(place, 'scratch-')),
    roster,
  })
  const bounds = { timeoutMs: 60_000, stuckAfterMs: 3_000, outputBytes: 1_000_000 }
  grades = await gradeAll(deliveries, { root: small.root, labs, isolation: processIsolation, bounds, judge })
}, 600_000)

afterAll(() => {
  vi.unstubAllEnvs()
  small.remove()
  rmSync(place, { recursive: true, force: true })
})

async function judge(lab: Lab, folder: string): Promise<LabGrade> {
  const read = (path: string) => {
    try {
      return readFileSync(join(folder, 'labs', lab.name, 'submitted', path), 'utf8')
    } catch {
      return ''
    }
  }
  const codeOf = (text: string) => text.replace(/\/\/.*/, '')
  const steps = lab.steps.map(({ id, files }) => {
    const status = codeOf(read(files[0]!)) === codeOf(RIGHT) ? ('passed' as const) : ('wrong' as const)
    return { step: id, status, passed: 1, total: 1, detail: '', report: '' }
  })
  return gradeLab(lab, { steps })
}

it.each(CLASS.map(([name, , result], index) => ({ name, result, id: idOf(index) })))(
  '$name: $result',
  ({ name, result, id }) => {
    const grade = grades.find((each) => each.id === id)
    const causes = [grade?.reason, ...(grade?.labs.flatMap((lab) => lab.steps.map(({ detail }) => detail)) ?? [])].join(
      '\n',
    )
    expect(grade?.name).toBe(name)
    if (typeof result === 'string') expect(causes).toContain(result)
    else expect(`${grade?.status} ${grade?.reason}: ${grade?.points}`).toBe(`graded undefined: ${result}`)
  },
)

it('puts these points into the worksheet, and nothing else', () => {
  const missed = writeReports(join(place, 'out'), grades, processIsolation, { gradebook: join(place, 'sheet.csv') })
  const before = readFileSync(join(place, 'sheet.csv'), 'utf8').split('\n')
  // A renamed file is a question to the instructor.
  const settled = grades.filter(({ name }) => name !== 'Quin Renamed')
  const points = new Map(
    settled.map(({ id, status, points }) => [id, status === 'graded' ? String((points / 30) * 50) : '']),
  )
  const filled = before.map((line, index) => {
    const grade = Number(points.get(idOf(index - 1)) || Number.NaN)
    return Number.isNaN(grade) ? line : line.replace(',,50.00', `,${Math.round(grade * 100) / 100},50.00`)
  })
  expect(readFileSync(join(place, 'out/gradebook.csv'), 'utf8').split('\n')).toEqual(filled)
  expect(missed.join('\n')).toContain('without points from this run: Quin Renamed; Rob Link; Una Rar')
})
