/** Every form in which submissions arrive: each row of the table in docs/grading-reference.md. */
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createGzip } from 'node:zlib'
import { pack } from 'tar-stream'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { writeFiles } from '#tests/testing/small-repository.ts'
import { Allowance } from './allowance.ts'
import { receive } from './deliveries.ts'
import { findCode } from './find-code.ts'
import { readRoster } from './roster.ts'
import { RejectedSubmission, takeIn } from './take-in.ts'
import { unpack } from './unpack.ts'
import { type ZipEntry, zipOf } from './zip-of.ts'

const labs = readCatalog()
const labNames = labs.map((lab) => lab.name)
const file = 'labs/03-scheduler/src/cache.ts'
const LINK = 0o120777

let place: string
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'deliveries-'))
})
afterEach(() => rmSync(place, { recursive: true, force: true }))

function put(name: string, content: string | Buffer): string {
  mkdirSync(join(place, name, '..'), { recursive: true })
  writeFileSync(join(place, name), content)
  return join(place, name)
}
const zip = (name: string, ...entries: ZipEntry[]) => put(name, zipOf(entries))

async function tarGz(name: string, entries: readonly { name: string; text?: string; linkname?: string }[]) {
  const tar = pack()
  for (const { name, text = '', linkname } of entries) {
    if (linkname) tar.entry({ name, linkname, type: 'symlink' })
    else tar.entry({ name }, text)
  }
  tar.finalize()
  const chunks: Buffer[] = []
  for await (const chunk of tar.pipe(createGzip())) chunks.push(chunk as Buffer)
  return put(name, Buffer.concat(chunks))
}

const scratch = () => mkdtempSync(join(place, 'scratch-'))
const receiveAll = (paths: string[], roster?: string) =>
  receive(paths, { labs, scratch: scratch(), roster: roster ? readRoster(roster) : undefined })

/** The received files of each student, `alice: 03-scheduler/cache.ts`, or the reason why there are none. */
async function rows(paths: string[], roster?: string): Promise<string[]> {
  const deliveries = await receiveAll(paths, roster)
  return deliveries.map(({ student, work, problem }) => {
    if (!work) return `${student.id}: ${problem}`
    const labs = [...takeIn(work, labNames).labs]
    const paths = labs.flatMap(([lab, files]) => [...files.keys()].sort().map((path) => `${lab}/${path}`))
    return `${student.id}: ${paths.join(' ')}`
  })
}

describe('a submission', () => {
  it('is a checkout, labs itself, or the folders of the labs', async () => {
    const checkout = writeFiles(join(place, 'alice'), { [file]: '' })
    writeFiles(join(place, 'bob'), { '03-scheduler/src/cache.ts': '' })
    expect(await rows([checkout, join(place, 'bob')])).toEqual([
      'alice: 03-scheduler/cache.ts',
      'bob: 03-scheduler/cache.ts',
    ])
    expect(await rows([join(checkout, 'labs')])).toEqual(['alice: 03-scheduler/cache.ts'])
  })

  it('is never made of several people’s work', async () => {
    writeFiles(join(place, 'class'), { 'cache.ts': '', 'ann/cache.ts': '', [`bob/${file}`]: '' })
    expect(await rows([join(place, 'class')])).toEqual(['ann: 03-scheduler/cache.ts', 'bob: 03-scheduler/cache.ts'])
    writeFiles(join(place, 'labs-first'), {
      'lab3/ann/cache.ts': '',
      'lab3/bob/cache.ts': '',
      'lab6/ann/endpoints.ts': '',
    })
    expect((await receiveAll([join(place, 'labs-first')])).map(({ student }) => student.id)).toEqual(['ann', 'bob'])
  })

  it('is named after the folder above when all have the same name', async () => {
    const homes = ['ann', 'bob', 'eve'].map((name) => writeFiles(join(place, name, 'my-labs'), { [file]: '' }))
    expect((await receiveAll(homes)).map(({ student }) => student.id)).toEqual(['ann', 'bob', 'eve'])
  })

  it('is a zip with an outer folder and the files of macOS', async () => {
    const archive = zip(
      'alice.zip',
      { path: 'brain-and-muscle-main-1a2b3c4/' },
      { path: `brain-and-muscle-main-1a2b3c4/${file}`, content: 'text' },
      { path: `brain-and-muscle-main-1a2b3c4/labs/03-scheduler/src/._cache.ts`, content: '\0' },
      { path: `__MACOSX/brain-and-muscle-main-1a2b3c4/._labs`, content: '\0' },
      { path: 'brain-and-muscle-main-1a2b3c4/node_modules/.bin/tsx', content: '../tsx', mode: LINK },
    )
    expect(await rows([archive])).toEqual(['alice: 03-scheduler/cache.ts'])
  })

  it.each([
    ['dl', 'wanda.zip', 'wanda'],
    ['ann', 'labs (1).zip', 'ann'],
    ['ann', 'lab3.zip', 'ann'],
    ['ann', 'homework-2.zip', 'ann'],
  ])('in the folder %s with only %s is that of %s', async (folder, archive, id) => {
    zip(`${folder}/${archive}`, { path: file })
    expect(await rows([join(place, folder)])).toEqual([`${id}: 03-scheduler/cache.ts`])
  })

  it("keeps its folder's name if the roster or the decisions know that name", async () => {
    zip('ann/final.zip', { path: file })
    const roster = readRoster(put('roster.csv', 'id,name\n1,Ann\n'))
    for (const course of [{ roster }, { owners: { ann: ['1'] } }]) {
      expect(await receive([join(place, 'ann')], { labs, scratch: scratch(), ...course })).toMatchObject([
        { student: { id: '1' } },
      ])
    }
  })

  it('is a tar.gz', async () => {
    expect(await rows([await tarGz('bob.tar.gz', [{ name: `kit/${file}`, text: 'text' }])])).toEqual([
      'bob: 03-scheduler/cache.ts',
    ])
  })

  it('is refused alone, with a reason', async () => {
    const nothing = 'it contains no code of a lab'
    writeFiles(join(place, 'empty'), { 'one/a.ts': '', 'two/b.ts': '' })
    const paths = [
      join(place, 'empty'),
      join(place, 'nowhere'),
      put('carol.pdf', 'a report'),
      put('dave.zip', 'PK, no zip'),
    ]
    const found = await rows(paths)
    expect(found.slice(0, 2)).toEqual([`empty: ${nothing}`, 'nowhere: there is no such file or folder'])
    expect(found[2]).toContain('carol.pdf is neither a folder nor a zip')
    expect(found[3]).toContain('the archive cannot be unpacked')
  })
})

describe('a download from a course platform', () => {
  it('gives a row for each student (Moodle)', async () => {
    const labs = zipOf([{ path: file, content: 'text' }])
    const archive = zip(
      'course.zip',
      { path: 'Jürg Maier_101_assignsubmission_file_/labs.zip', content: labs },
      { path: 'Jörg Maier_102_assignsubmission_file_/labs.zip', content: labs },
      { path: 'Ann Lee_103_assignsubmission_file_/report.pdf', content: 'words' },
      { path: 'Rob Ray_104_assignsubmission_onlinetext/onlinetext.html', content: 'words' },
      { path: 'Una Kim_105_assignsubmission_file_cache.ts' },
    )
    expect((await receiveAll([archive])).map(({ student }) => student)).toMatchObject([
      { id: '103', name: 'Ann Lee' },
      { id: '102', name: 'Jörg Maier' },
      { id: '101', name: 'Jürg Maier', entry: 'Jürg Maier_101_assignsubmission_file_' },
      { id: '104', name: 'Rob Ray' },
      { id: '105', name: 'Una Kim' },
    ])
    expect(await rows([archive])).toEqual([
      '103: it contains no code of a lab',
      '102: 03-scheduler/cache.ts',
      '101: 03-scheduler/cache.ts',
      '104: submitted as text on the platform, without a file',
      '105: 03-scheduler/cache.ts',
    ])
  })

  it('gives a row for each student (Canvas), and the latest of two', async () => {
    const folder = join(place, 'submissions')
    const old = zip('submissions/leeann_7_900_labs.zip', { path: file })
    utimesSync(old, 1, 1)
    zip('submissions/leeann_7_901_labs-1.zip', { path: file }, { path: 'labs/06-kube-proxy/src/rules.ts' })
    zip('submissions/maierjurg_LATE_8_902_labs.zip', { path: file })
    const deliveries = await receiveAll([folder])
    expect(deliveries.map(({ student }) => student.id)).toEqual(['7', '8'])
    expect(deliveries[0]?.replaced).toEqual([old])
    expect((await rows([folder]))[0]).toBe('7: 03-scheduler/cache.ts 06-kube-proxy/rules.ts')
  })
})

/** Metadata that each platform adds to the files. */
describe('whose it is, is taken from', () => {
  it('the names of Canvas, which may contain an underscore, and what was typed into its page', async () => {
    const folder = join(place, 'submissions')
    zip('submissions/o_neil_finn_LATE_2004_900_labs.zip', { path: file })
    put('submissions/leeann_2005_901_cache.ts', '')
    put('submissions/leeann_2005_902_queue-1.ts', '')
    put('submissions/raybob_2006_text.html', '<p>My code</p>')
    put('submissions/krugida_LATE_2007_link.html', '<a>')
    expect((await rows([folder])).sort()).toEqual([
      '2004: 03-scheduler/cache.ts',
      '2005: 03-scheduler/cache.ts 03-scheduler/queue.ts',
      '2006: submitted as text on the platform, without a file',
      '2007: submitted as a link, without a file',
    ])
  })

  it('the metadata of Gradescope, also for a group', async () => {
    const metadata = `submission_71:
  :submitters:
  - :name: Ann Lee
    :sid: s3002
    :email: alee@uni.example
  - :name: Bob Ray
    :sid: ''
    :email: bray@uni.example
  :created_at: 2026-03-01 10:00:00.123456000 Z
`
    const archive = zip(
      'export.zip',
      { path: 'assignment_9_export/submission_metadata.yml', content: metadata },
      { path: 'assignment_9_export/submission_71/cache.ts' },
    )
    const roster = put(
      'roster.csv',
      'First Name,Last Name,SID,Email,Role,Sections\nBob,Ray,s3003,bray@uni.example,Student,A\n',
    )
    expect((await receiveAll([archive], roster)).map(({ student }) => student)).toEqual([
      { id: 's3002', name: 'Ann Lee', submitted: '2026-03-01 10:00:00.123456000 Z', question: expect.any(String) },
      { id: 's3003', name: 'Bob Ray', submitted: '2026-03-01 10:00:00.123456000 Z' },
    ])
  })

  it('the attempts of Blackboard', async () => {
    const attempt = 'Lab 6_j_maier_attempt_2026-03-01-10-00-00'
    put(`bb/${attempt}.txt`, 'Name: Jürg Maier (j_maier)\nAssignment: Lab 6\n')
    zip(`bb/${attempt}_lab3.zip`, { path: 'cache.ts' })
    const [delivery, ...others] = await receiveAll([join(place, 'bb')])
    expect(delivery?.student).toEqual({ id: 'j_maier', name: 'Jürg Maier', submitted: '2026-03-01T10:00:00' })
    expect([delivery?.problem, others]).toEqual([undefined, []])
  })

  it('the names of GitHub Classroom’s repositories, but only a whole user name counts', async () => {
    const roster = put(
      'classroom.csv',
      '"identifier","github_username","github_id","name"\n"s1","JMaier","11","Jürg Maier"\n"s2","","","Ann Lee"\n"s3","lee","13","Kim Lee"\n',
    )
    const names = ['lab-6-jmaier', 'lab-6-lee', 'lab-6-ann-lee']
    const clones = names.map((name) => writeFiles(join(place, 'lab-6-submissions', name), { [file]: '' }))
    const ids = async (paths: string[], assignment?: string) => {
      const options = { labs, scratch: scratch(), roster: readRoster(roster), assignment }
      return (await receive(paths, options)).map(({ student }) => `${student.id} ${student.question ?? ''}`.trim())
    }
    const nobody = 'lab-6-ann-lee no match on the roster for the GitHub account "ann-lee"'
    expect(await ids(clones)).toEqual(['s1', 's3', nobody])
    expect(await ids([join(place, 'lab-6-submissions')])).toEqual([nobody, 's1', 's3'])
    const elsewhere = writeFiles(join(place, 'elsewhere/lab-6-ann-lee'), { [file]: '' })
    expect(await ids([elsewhere])).toEqual([expect.stringContaining('name the assignment with --assignment')])
    expect(await ids([elsewhere], 'lab-6')).toEqual([nobody])
  })

  it('nobody who only says so in an archive of their own', async () => {
    const honest = zip('101.zip', { path: file })
    const thief = zip('thief.zip', { path: `Ann Lee_101_assignsubmission_file_/labs/06-kube-proxy/src/rules.ts` })
    const [ann, ...others] = await receiveAll([honest, thief])
    expect([ann?.student.id, ann?.source, ann?.replaced, others]).toEqual([
      '101',
      honest,
      [`${thief}/Ann Lee_101_assignsubmission_file_`],
      [],
    ])
  })
})

describe('a roster', () => {
  const clone = (name: string, files = {}) => writeFiles(join(place, 'clones', name), { [file]: '', ...files })

  it.each([
    ['Canvas', 'Student,ID,SIS User ID,SIS Login ID,Section\n"Maier, Jürg",4711,s1,jmaier,A\n', 'Jürg Maier', '4711'],
    [
      'Canvas with names apart',
      'LastName,FirstName,ID,SIS Login ID\n    Points Possible,,,\nMaier,Jürg,4711,jm\n',
      'jürg maier',
      '4711',
    ],
    ['Blackboard', 'Nachname,Vorname,Benutzername,Nr,"Labor [Punkte: 9] |7"\nMaier,Jürg,jm,s4,\n', 'Jürg Maier', 'jm'],
    ['a list with titles above it', 'Kubernetes 2026\n\nname,email\nJürg Maier,jm@x.org\n', 'Jürg Maier', 'jm@x.org'],
    ['Moodle', 'Identifier;Full name;Email address\nParticipant 12;Jürg Maier;j@x.org\n', 'jürg_maier', '12'],
    [
      'GitHub Classroom',
      '"identifier","github_username","github_id","name"\n"s-1","Jmaier","9",""\n',
      'k8s-jmaier',
      's-1',
    ],
  ])('of %s gives the id, in each encoding of Unicode', async (title, text, folder, id) => {
    const encodings: [string, Buffer][] = [
      ['utf-8', Buffer.from(text)],
      ['mark', Buffer.from(`\ufeff${text}`)],
      ['utf-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ]
    for (const [encoding, bytes] of encodings) {
      const roster = put(`${title}-${encoding}.csv`, bytes)
      expect((await receiveAll([clone(folder)], roster))[0]?.student.id).toBe(id)
    }
  })

  it('is refused if it is not valid Unicode, because a guess would garble the names', () => {
    const roster = put('excel.csv', Buffer.from('id,name\n1,Ann Lee\n2,Jürg Maier\n', 'latin1'))
    expect(() => readRoster(roster)).toThrow(/excel.csv has an unknown .* line 3 .*"CSV UTF-8"/)
  })

  it('has the accounts in a column "github", as the sample does, and the question says so', async () => {
    const page = readFileSync(new URL('../../docs/grading.md', import.meta.url), 'utf8')
    const sample = page.split('```csv')[1]!.split('```')[0]!.trim()
    const studentBy = async (roster: string) =>
      (await receiveAll([clone('k8s-submissions/k8s-annlee')], put('roster.csv', roster)))[0]!.student
    expect(await studentBy(sample)).toEqual({ id: '4711', name: 'Ann Lee' })
    expect((await studentBy('Identifier,Full name,GitHub\nParticipant 12,Ann Lee,annlee')).id).toBe('12')
    expect((await studentBy('id,name\n4711,Ann Lee')).question).toContain('Add a column "github"')
  })

  it('knows who it is by student.txt, but lets nobody take another’s row', async () => {
    const roster = put('roster.csv', 'identifier,name\nann,Ann Lee\nbob,Bob Ray\n')
    const ann = clone('ann')
    const bob = clone('x17', { 'student.txt': 'bob\n' })
    const thief = clone('zed', { 'student.txt': 'ann' })
    const deliveries = await receiveAll([ann, bob, thief], roster)
    expect(deliveries.map(({ student, source }) => [student.id, source])).toEqual([
      ['ann', ann],
      ['bob', bob],
    ])
    expect(deliveries[0]?.replaced).toEqual([thief])
  })

  it('does not follow a student.txt that is a link', async () => {
    const own = clone('x17')
    symlinkSync(put('elsewhere.txt', 'bob'), join(own, 'student.txt'))
    const roster = put('roster.csv', 'identifier,name\nbob,Bob Ray\n')
    expect((await receiveAll([own], roster))[0]?.student.id).toBe('x17')
  })
})

describe('an archive is refused', () => {
  const limits = { entries: 3, bytes: 10_000, ratio: 100, alwaysBytes: 10_000 }
  const open = async (archive: string, kind: 'zip' | 'gzip' = 'zip') => {
    const folder = scratch()
    await unpack(archive, kind, folder, new Allowance(0, limits))
    return folder
  }

  it.each([
    ['a path that leaves it', [{ path: `../${file}` }], 'invalid relative path'],
    ['a path into the folder beside it', [{ path: `../alice-2/${file}` }], 'invalid relative path'],
    ['an absolute path', [{ path: `/${file}` }], 'absolute path'],
    ['too many entries', ['1', '2', '3', '4'].map((path) => ({ path })), 'more than 3 entries'],
    ['too many bytes', [{ path: file, content: 'x'.repeat(20_000) }], 'unpacks to more than'],
  ])('for %s', async (title, entries, reason) => {
    const refused = open(zip(`${title}.zip`, ...entries))
    await expect(refused).rejects.toThrow(RejectedSubmission)
    await expect(refused).rejects.toThrow(reason)
  })

  it('for a size that lies', async () => {
    const bytes = zipOf([{ path: file, content: 'x'.repeat(20_000) }])
    bytes.writeUInt32LE(10, bytes.indexOf('PK\x01\x02', 0, 'latin1') + 24)
    await expect(open(put('size.zip', bytes))).rejects.toThrow('cannot be unpacked')
  })

  it('when all archives in it together are too large', async () => {
    const inner = zipOf([{ path: file, content: 'x'.repeat(3 * 2 ** 20) }])
    const files = Array.from({ length: 60 }, (_, index) => ({ path: `${index}/labs.zip`, content: inner }))
    const sizeOf = (folder: string) =>
      readdirSync(folder, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .reduce((total, entry) => total + statSync(join(entry.parentPath, entry.name)).size, 0)
    const options = { labs, scratch: scratch() }
    const deliveries = await receive([zip('sixty.zip', ...files)], options)
    expect(deliveries.some(({ problem }) => problem?.includes('unpacks to more than 32 MB'))).toBe(true)
    expect(sizeOf(options.scratch)).toBeLessThan(33 * 2 ** 20)
  })

  it('for what a tar.gz holds, too', async () => {
    await expect(open(await tarGz('a.tgz', [{ name: `../${file}` }]), 'gzip')).rejects.toThrow('relative path')
    await expect(open(await tarGz('b.tgz', [{ name: 'x', text: 'x'.repeat(20_000) }]), 'gzip')).rejects.toThrow(
      'more than',
    )
  })

  it('by intake when it holds a link, which leads nowhere', async () => {
    const zipped = await open(zip('link.zip', { path: file, content: '/etc/hostname', mode: LINK }))
    const tarred = await open(await tarGz('link.tgz', [{ name: file, linkname: '/etc/hostname' }]), 'gzip')
    for (const folder of [zipped, tarred]) {
      expect(() => takeIn(findCode(folder, labs), labNames)).toThrow('is a link')
      expect(readFileSync(join(folder, file), 'utf8')).toBe('')
    }
  })
})
