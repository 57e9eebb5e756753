/** A new version comes into a student's folder, and into a teacher's. The editions here have only a few files. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import type { EditionFiles } from './add-on-edition.ts'
import { isFree } from './folder-kind.ts'
import { adviceAboutReadme } from './texts.ts'
import { writeStudentsFolder } from './write-students-folder.ts'
import { writeTeachersFolder } from './write-teachers-folder.ts'

const RECORD_FILE = 'labs/lesson-record.json'

describe('a kit for a class that is written again', () => {
  let folder: string
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'edition-'))
  })
  afterEach(() => rmSync(folder, { recursive: true, force: true }))

  const edition = (version: string, symbols: readonly string[]): EditionFiles => {
    const stub = symbols
      .map((name) => `export function ${name}(): string {\n  throw new Error('to do')\n}\n`)
      .join('\n')
    const lab = 'labs/03-scheduler'
    return new Map([
      [`${lab}/src/queue.ts`, stub],
      [`${lab}/.stubs/queue.ts`, stub],
      [`${lab}/tests/queue-${version}.test.ts`, ''],
    ])
  }
  const queue = () => join(folder, 'labs/03-scheduler/src/queue.ts')

  it('keeps the written parts, and adds new ones', () => {
    writeStudentsFolder(folder, edition('1', ['pop']), new Map())
    writeFileSync(queue(), readFileSync(queue(), 'utf8').replace("throw new Error('to do')", "return 'mine'"))
    writeFileSync(join(folder, 'notes.txt'), 'Ask about pop.')

    const { migrated, previous } = writeStudentsFolder(folder, edition('2', ['pop', 'push']), new Map())

    expect(migrated).toEqual(['03-scheduler'])
    expect(readFileSync(queue(), 'utf8')).toMatch(/function pop\(\): string \{\n {2}return 'mine'[\s\S]*function push/)
    expect(existsSync(join(folder, 'labs/03-scheduler/tests/queue-1.test.ts'))).toBe(false)
    expect(existsSync(join(folder, previous!, 'labs/03-scheduler/src/queue.ts'))).toBe(true)
    expect(existsSync(join(folder, 'notes.txt'))).toBe(true)
  })

  it.each([
    ['Windows-1252', (text: string) => Buffer.from(text, 'latin1'), Buffer.from('Größe', 'latin1')],
    ['UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'), Buffer.from('Größe')],
  ])('keeps the letters of a file in %s', (_, encode, letters) => {
    writeStudentsFolder(folder, edition('1', ['pop']), new Map())
    writeFileSync(queue(), encode(readFileSync(queue(), 'utf8').replace("throw new Error('to do')", "return 'Größe'")))
    writeStudentsFolder(folder, edition('2', ['pop', 'push']), new Map())
    expect(readFileSync(queue()).includes(letters)).toBe(true)
    expect(readFileSync(queue(), 'utf8')).toContain('function push')
  })

  it('keeps what somebody has changed or added beside the written parts', () => {
    const page = 'docs/cluster.md'
    const version = (text: string) => edition('1', ['pop']).set(page, text).set('.handed-out.json', '{}')
    const own = join(folder, 'labs/03-scheduler/tests/own.test.ts')
    writeStudentsFolder(folder, version('Old'), new Map())
    writeFileSync(own, '// Mine')
    writeFileSync(join(folder, page), 'Mine')
    const write = (text: string) => {
      const { notes } = writeStudentsFolder(folder, version(text), new Map())
      return [notes.length, readFileSync(join(folder, page), 'utf8'), readFileSync(own, 'utf8')]
    }
    expect(write('Old')).toEqual([0, 'Mine', '// Mine'])
    expect(write('New')).toEqual([1, 'New', '// Mine'])
    expect(readFileSync(join(folder, `${page}.mine`), 'utf8')).toBe('Mine')
    expect(write('Newer')).toEqual([0, 'Newer', '// Mine'])
  })

  it.each(['', '{"labs/03', 'null', '[1]', '{"labs": "1"}', '{"a": 1}'])(
    'keeps the work if its hashes are %j',
    (text) => {
      writeStudentsFolder(folder, edition('1', ['pop']), new Map())
      writeFileSync(queue(), readFileSync(queue(), 'utf8').replace("throw new Error('to do')", "return 'mine'"))
      writeFileSync(join(folder, RECORD_FILE), 'My record')
      writeFileSync(join(folder, '.handed-out.json'), text)

      const { notes } = writeStudentsFolder(folder, edition('2', ['pop', 'push']), new Map())

      expect(notes).toEqual([expect.stringContaining('.handed-out.json was damaged')])
      expect(readFileSync(queue(), 'utf8')).toMatch(/return 'mine'[\s\S]*function push/)
      expect(readFileSync(join(folder, RECORD_FILE), 'utf8')).toBe('My record')
      expect(writeStudentsFolder(folder, edition('3', ['pop', 'push']), new Map()).notes).toEqual([])
    },
  )

  it('removes a page that the new version lacks, and overwrites no file that it has not written', () => {
    writeStudentsFolder(folder, edition('1', ['pop']).set('docs/old.md', 'Old'), new Map())
    writeFileSync(join(folder, 'docs/new.md'), 'Mine')
    const { notes } = writeStudentsFolder(folder, edition('2', ['pop']).set('docs/new.md', 'New'), new Map())
    expect(readdirSync(join(folder, 'docs')).sort()).toEqual(['new.md', 'new.md.mine'])
    expect(notes).toEqual([expect.stringContaining('yours is kept as docs/new.md.mine')])
  })

  it("leaves a student's files under their names if their lab leaves the edition", () => {
    writeStudentsFolder(folder, edition('1', ['pop']), new Map())
    writeFileSync(queue(), '// Mine')
    const { notes } = writeStudentsFolder(folder, new Map([['labs/04-controllers/lab.yaml', '']]), new Map())
    expect(readFileSync(queue(), 'utf8')).toBe('// Mine')
    expect(notes).toEqual([expect.stringContaining('labs/03-scheduler is no longer part of the course')])
  })

  it('takes a file back that an earlier version had', () => {
    const answer = 'labs/03-scheduler/answer.diff'
    writeStudentsFolder(folder, edition('1', ['pop']).set(answer, '+bind()'), new Map())
    writeStudentsFolder(folder, edition('1', ['pop']), new Map())
    expect(existsSync(join(folder, answer))).toBe(false)
  })

  it('leaves no backup in a folder that is handed out', () => {
    const classroom = join(folder, 'classroom')
    writeTeachersFolder(classroom, edition('1', ['pop']), new Map())
    const { previous } = writeTeachersFolder(classroom, edition('2', ['pop']), new Map())
    expect(readdirSync(classroom).sort()).toEqual(['.handed-out.json', 'labs'])
    expect(existsSync(join(classroom, previous!, 'labs/03-scheduler/tests/queue-1.test.ts'))).toBe(true)
  })

  it('keeps what a teacher has changed or removed, and leaves nothing to merge for the teacher or a student', () => {
    const [classroom, student] = [join(folder, 'classroom'), join(folder, 'student')]
    const version = (text: string) =>
      edition('1', ['pop']).set('README.md', text).set('AGENTS.md', text).set(`docs/${text}.md`, '')
    const handOut = () => new Map(listFiles(classroom, true).map((path) => [path, readFileSync(join(classroom, path))]))
    writeTeachersFolder(classroom, version('Old'), new Map())
    writeFileSync(join(classroom, 'README.md'), 'My course')
    for (const path of ['AGENTS.md', 'docs']) rmSync(join(classroom, path), { recursive: true })
    writeFiles(student, handOut())
    writeFileSync(join(classroom, 'LICENSE.mine'), 'Left by an earlier version')

    const { previous, notes } = writeTeachersFolder(classroom, version('New'), new Map())

    expect(readdirSync(classroom).sort()).toEqual(['.handed-out-before', '.handed-out.json', 'README.md', 'labs'])
    expect(readFileSync(join(classroom, 'README.md'), 'utf8')).toBe('My course')
    expect(adviceAboutReadme(classroom)).toContain('- Run `npm run lab` just before you hand in.')
    expect(readFileSync(join(classroom, previous!, 'README.md.new'), 'utf8')).toBe('New')
    expect(notes.map((note) => note.split(' ')[0])).toEqual(['README.md', 'LICENSE.mine', 'AGENTS.md', 'docs'])

    writeFileSync(join(classroom, 'README.md'), 'My course, merged')
    expect(writeStudentsFolder(student, handOut(), new Map()).notes).toEqual([])
    expect(readFileSync(join(student, 'README.md'), 'utf8')).toBe('My course, merged')
  })

  it.each([
    ['cli', true],
    ['kit', true],
    ['kit/cluster/boot/boot.ts', true],
    ['extras', true],
    ['solutions', true],
    ['package.json', true],
    ['labs', true],
    ['labs/03-scheduler', true],
    ['labs/03-scheduler/.stubs', true],
    ['labs/03-scheduler/given', true],
    ['labs/03-scheduler/src/queue.ts', true],
    ['labs/03-scheduler/tests', true],
    ['labs/03-scheduler/tests/queue-1.test.ts', false],
    ['labs/03-scheduler/guide', false],
    ['labs/03-scheduler/README.md', false],
  ])('brings back %s only if the edition needs it to run: %s', (path, isNeeded) => {
    const classroom = join(folder, 'classroom')
    const files = edition('1', ['pop'])
    const ofLab = ['given/types.ts', 'guide/one.md', 'README.md'].map((file) => `labs/03-scheduler/${file}`)
    for (const file of [
      'cli/lab.ts',
      'extras/list.mjs',
      'kit/cluster/boot/boot.ts',
      'solutions/packed.js',
      'package.json',
      ...ofLab,
    ])
      files.set(file, '')
    writeTeachersFolder(classroom, files, new Map())
    rmSync(join(classroom, path), { recursive: true })
    expect(isFree(classroom)).toBe(true)

    const { notes } = writeTeachersFolder(classroom, files, new Map())

    expect(existsSync(join(classroom, path))).toBe(isNeeded)
    expect(notes).toEqual([expect.stringContaining(isNeeded ? 'is back' : 'stays removed')])
  })

  it("keeps a teacher's package.json, but with the imports of the new version", () => {
    const classroom = join(folder, 'classroom')
    const settings = (name: string, place: string) => JSON.stringify({ name, imports: { '#a/*': place } })
    const version = (place: string) => edition('1', ['pop']).set('package.json', settings('kit', place))
    writeTeachersFolder(classroom, version('./old/*'), new Map())
    writeFileSync(join(classroom, 'package.json'), settings('my-course', './old/*'))

    writeTeachersFolder(classroom, version('./new/*'), new Map())

    const written = JSON.parse(readFileSync(join(classroom, 'package.json'), 'utf8'))
    expect(written).toEqual({ name: 'my-course', imports: { '#a/*': './new/*' } })
  })

  it("keeps a student's changes to package.json, and drops a package that the kit has dropped", () => {
    const version = (dependencies: object) =>
      edition('1', ['pop']).set('package.json', JSON.stringify({ scripts: { lab: 'node lab' }, dependencies }))
    writeStudentsFolder(folder, version({ parser: '1' }), new Map())
    const own = { scripts: { lab: 'node --inspect lab' }, packageManager: 'pnpm@9' }
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ ...own, dependencies: { parser: '1', mine: '1' } }))

    writeStudentsFolder(folder, version({ other: '2' }), new Map())

    const written = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    expect(written).toEqual({ ...own, dependencies: { other: '2', mine: '1' } })
  })

  it('tells a teacher where their version is of a file that has left the kit', () => {
    const classroom = join(folder, 'classroom')
    writeTeachersFolder(classroom, edition('1', ['pop']).set('docs/old.md', 'Old'), new Map())
    writeFileSync(join(classroom, 'docs/old.md'), 'Mine')

    const { previous, notes } = writeTeachersFolder(classroom, edition('2', ['pop']), new Map())

    expect(notes).toEqual(['docs/old.md is no longer part of the kit: yours is in the previous version'])
    expect(readdirSync(join(classroom, 'docs'))).toEqual([])
    expect(readFileSync(join(classroom, previous!, 'docs/old.md'), 'utf8')).toBe('Mine')
  })

  it('does not overwrite other files', () => {
    expect(isFree(join(folder, 'new'))).toBe(true)
    mkdirSync(join(folder, '.git'))
    expect(isFree(folder)).toBe(true)
    writeFileSync(join(folder, 'thesis.txt'), '')
    expect(isFree(folder)).toBe(false)
  })
})
