/**
 * `npm run lesson` from the outside, in a copy of the kit.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { spawn } from 'node:child_process'
import { cpSync, existsSync, globSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { SHOP_MANIFEST } from '../../../kit/examples/shop/releases.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { parseName, RECORD_FILE, recordText } from '../engine/record.ts'
import { changeRecord, readRecord } from '../engine/record-file.ts'
import { RELEASED_LESSONS } from '../tests/released-lessons.ts'

const FILE = 'labs/03-scheduler/src/small-scheduler.ts'
let root: string
const ownText = () => readFileSync(join(root, FILE), 'utf8')

beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), 'lesson-'))
  for (const path of ['cli', 'extras', 'kit', 'labs', 'solutions', 'package.json', 'package-lock.json']) {
    cpSync(join(repositoryRoot, path), join(root, path), { recursive: true })
  }
  symlinkSync(join(repositoryRoot, 'node_modules'), join(root, 'node_modules'))
  rmSync(join(root, RECORD_FILE), { force: true })
  writeFileSync(join(root, FILE), generateStubTree(root, '03-scheduler').files.get('small-scheduler.ts')!)
})
afterAll(() => rmSync(root, { recursive: true, force: true }))

function start(...args: string[]) {
  const child = spawn(process.execPath, ['cli/start.mjs', ...args], {
    cwd: root,
    env: { ...process.env, NO_COLOR: '1' },
  })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
  const exitCode = new Promise((resolve) => child.on('close', resolve))
  const text = () => output.replace(/\s+/g, ' ')
  return {
    type: (line: string) => child.stdin.write(`${line}\n`),
    says: (words: string) => expect.poll(text).toContain(words),
    text,
    end() {
      child.stdin.end()
      return exitCode
    },
  }
}

/** Runs the command to its end, with these lines as its input. */
async function finish(args: readonly string[], ...lines: string[]) {
  const command = start(...args)
  for (const line of lines) command.type(line)
  return { exitCode: await command.end(), text: command.text() }
}

/** The texts of all copies that the commands have kept. */
function copies(): string[] {
  const folder = join(root, '.lab/backups')
  return listFiles(folder).map((path) => readFileSync(join(folder, path), 'utf8'))
}

it('changes nothing for a look at a later lesson', async () => {
  const stub = ownText()
  expect((await finish(['lesson', 'scheduler-14'])).exitCode).toBe(1)
  expect([ownText(), existsSync(join(root, RECORD_FILE))]).toEqual([stub, false])
})

it('asks first, runs at each save, marks the line of a wrong write, and goes on', async () => {
  const lesson = start('lesson')
  await lesson.says('Type the number of your answer')
  expect(lesson.text()).not.toContain('Your turn')
  lesson.type('1')
  await lesson.says('Each save runs it')
  writeFileSync(join(root, FILE), ownText().replace('// Your first line goes here.', "await bind(pod, 'node-9')"))
  await lesson.says(`there is no such node. at ${FILE}:`)
  writeFileSync(join(root, FILE), ownText().replace('node-9', 'node-1'))
  await lesson.says('Passed.')
  lesson.type('')
  await lesson.says('lesson 2 of')
  expect(await lesson.end()).toBe(1)
  expect(readRecord(root, 'scheduler-1')).toMatchObject({ passed: true, firstAnswer: 0, runs: 2 })
})

it('does not ask again in a lesson that is passed, and exits with the verdict of this run', async () => {
  const work = ownText()
  writeFileSync(join(root, FILE), work.replace("'node-1'", "'node-9'"))
  const { exitCode, text } = await finish(['lesson', 'scheduler-bind'])
  writeFileSync(join(root, FILE), work)
  expect([exitCode, readRecord(root, 'scheduler-1').passed]).toEqual([1, true])
  expect(text).not.toContain('Type the number')
})

it('keeps the work of somebody who begins a later lesson from its checkpoint', async () => {
  const work = `${ownText()}// My own note.\n`
  writeFileSync(join(root, FILE), work)
  expect((await finish(['lesson', 'scheduler-5'], '1', 's', 'u')).text).toContain(
    'contains other code that you have written',
  )
  expect(ownText()).toBe(work)
  expect((await finish(['lesson', 'scheduler-5'], 'h', 'c')).exitCode).toBe(0)
  expect(copies()).toContain(work)
  expect(readRecord(root, 'scheduler-5')).toMatchObject({ hints: 1, tookCheckpoint: true })
})

it('shows a chapter under way as its lesson, and reset starts it again', async () => {
  const overview = start('lab', 'small')
  await overview.end()
  expect(overview.text()).toMatch(/3\.13 A small scheduler lesson \d+ of \d+ /)
  const record = readFileSync(join(root, RECORD_FILE), 'utf8')
  expect(await start('reset', 'scheduler').end()).toBe(0)
  expect(ownText()).toContain('NotImplemented')
  expect(copies()).toContain(record)
  expect(readRecord(root, 'scheduler-1').passed).toBe(false)
})

it('lets a hunt be repaired in a copy', async () => {
  const hunt = readChapters(root)[0]!.lessons.find(({ kind }) => kind === 'hunt')!
  const own = ownText()
  const { exitCode, text } = await finish(['lesson', hunt.name], '1', 'c')
  expect(text).toContain(`Write in .lab/hunts/${hunt.name}.ts`)
  expect([exitCode, ownText()]).toEqual([0, own])
})

it('sets each damaged record aside, and leaves the code alone', async () => {
  await finish(['lesson', 'scheduler-14'], '1', 'c')
  const finished = ownText()
  for (const aside of ['damaged', 'damaged-2']) {
    writeFileSync(join(root, RECORD_FILE), `{"version":1,"${aside}`)
    expect((await finish(['lesson'], '1')).text).toContain(`It is now ${RECORD_FILE}.${aside}. `)
  }
  expect(readFileSync(join(root, `${RECORD_FILE}.damaged`), 'utf8')).toBe('{"version":1,"damaged')
  expect(ownText()).toBe(finished)
})

it('leaves the record of a newer version alone, and keeps what it does not know in its own', async () => {
  writeFileSync(join(root, RECORD_FILE), '{"version":2}')
  expect(await finish(['lesson'], '1')).toMatchObject({ exitCode: 2, text: expect.stringContaining('newer version') })
  expect(readFileSync(join(root, RECORD_FILE), 'utf8')).toBe('{"version":2}')

  const later = { version: 1, more: 1, lessons: { 'Later!': { passed: true }, 'scheduler-1': { more: 2 } } }
  writeFileSync(join(root, RECORD_FILE), Buffer.from(`\ufeff${JSON.stringify(later)}`, 'utf16le'))
  changeRecord(root, 'scheduler-1', { runs: 1 })
  expect(JSON.parse(readFileSync(join(root, RECORD_FILE), 'utf8'))).toMatchObject(later)
})

it('goes on where a learner of the release 53904300 is, with their own file', async () => {
  writeFiles(root, Object.entries(RELEASED_LESSONS.folder))
  const { file, lessons } = readChapters(root).find(({ id }) => id === 'controllers')!
  const { text } = await finish(['lesson'], '1')
  expect(text).toContain(lessons.find(({ id }) => id === 'controllers-6')!.title)
  expect(text).toContain(`Write in ${file}`)
  const lines = readFileSync(join(root, file), 'utf8').split('\n')
  expect(lines).toEqual(expect.arrayContaining(RELEASED_LESSONS.folder[file]!.split('\n')))
})

it('merges a download of that release into the folder, and takes it back', async () => {
  // An earlier test has passed the chapter's step, and a lesson's file does not replace such work.
  for (const note of globSync('labs/*/src/passed-*.txt', { cwd: root })) rmSync(join(root, note))
  writeFiles(root, [
    [FILE, '// The work in the folder.\n'],
    ['my-labs.zip', Buffer.from(RELEASED_LESSONS.downloadBase64, 'base64')],
  ])
  const { exitCode, text } = await finish(['import', 'my-labs.zip'])
  expect([exitCode, ownText()]).toEqual([0, JSON.parse(RELEASED_LESSONS.storage[`kit.file.${FILE}`]!).text])
  expect(['scheduler-8', 'controllers-5'].map((id) => readRecord(root, id).passed)).toEqual([true, true])
  await finish(['import', ...text.split('npm run import -- ')[1]!.split(' ').slice(0, 2)])
  expect(ownText()).toBe('// The work in the folder.\n')
})

it('takes the manifest and the name from an unpacked download, and keeps a file that is further on', async () => {
  const files = { [FILE]: '// Older.', [SHOP_MANIFEST]: 'kind: Service', [RECORD_FILE]: recordText({}, 'Ana') }
  writeFiles(join(root, 'unpacked'), Object.entries(files))
  expect((await finish(['import', 'unpacked/labs'])).text).toContain('it is further on')
  expect(ownText()).toBe('// The work in the folder.\n')
  expect(readFileSync(join(root, SHOP_MANIFEST), 'utf8')).toBe('kind: Service')
  expect(parseName(readFileSync(join(root, RECORD_FILE), 'utf8'))).toBe('Ana')
})

it("opens the shop on the learner's scheduler, with the customers as a line of text", async () => {
  rmSync(join(root, RECORD_FILE), { force: true })
  for (const { file } of readChapters(root)) rmSync(join(root, file))
  await finish(['lesson', 'scheduler-loop'], '1', 'c')
  const shop = start('lesson')
  await shop.says('No customer is served: there is no Service')
  shop.type('kubectl apply -f shop.yaml')
  await shop.says('6 customers a second, and all are served.')
  expect(shop.text()).toMatch(/Your scheduler bound shop-\S+ to node-1 \(line \d+/)
  const manifest = join(root, '.lab/shop/shop-open/shop.yaml')
  writeFileSync(manifest, readFileSync(manifest, 'utf8').replace('replicas: 1', 'replicas: 3'))
  shop.type('kubectl apply -f shop.yaml')
  await shop.says('Press Enter to go on')
  expect([await shop.end(), readRecord(root, 'shop-open').passed]).toEqual([0, true])
})

it('says if the code is the cause in a shop lesson, offers ours, and lets the lesson be skipped', {
  tags: 'not-sampled',
}, async () => {
  const work = ownText()
  const lines = ['ours', 'kubectl scale deployment shop --replicas=3', 'begin']
  const night = await finish(['lesson', 'shop-night'], ...lines)
  expect(night.text).toMatch(
    /does not reach the goals with your scheduler.* before: all on node-1 \S_+ your cluster now/,
  )
  expect([night.exitCode, ownText()]).toEqual([0, work])
  expect((await finish(['lesson', 'shop-open'], 'next')).text).toContain('lesson 3 of')
})
