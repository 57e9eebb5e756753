/** @module-tag slow */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, posix } from 'node:path'
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { packedFiles } from '#authoring/gate/packed-files.ts'
import { courseSteps, parseLab, readCatalog, stepPagesOf } from '#course/catalog.ts'
import { PACKED_PARTS, readForTrial } from '#course/runner/parts/solution-files.ts'
import { parseFile } from '#course/stubs/declarations.ts'
import { kitVersion, VERSION_FILE } from '#incidents/kit-version.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { parseYaml } from '#kit/yaml.ts'
import { lastDiffFile, readCheckpoints } from '#lessons/engine/checkpoints.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import { RECORD_FILE } from '#lessons/engine/record.ts'
import { codeBlock } from '#site/markdown/code-block.ts'
import { describeWith } from '#testing/tools.ts'
import { type EditionFiles, editionFiles, publicTests } from './edition-files.ts'
import { withoutUnansweredQuestions } from './guide-files.ts'
import { chapterFiles, withoutBrokenLinks } from './lesson-files.ts'
import { withoutRecipes } from './recipes.ts'
import { createAnswerSearch } from './test-answers.ts'
import { adviceAboutReadme, template } from './texts.ts'
import { workshopFiles } from './workshop-files.ts'
import { isFree, writeEdition } from './write-edition.ts'

describe('the kit for a class', () => {
  let files: EditionFiles
  beforeAll(async () => {
    files = await editionFiles(
      root,
      readCatalog().filter((lab) => lab.number !== 2),
    )
  })

  it('has no answers but the packed parts of its own labs', () => {
    const findAnswers = createAnswerSearch(root)
    const known = [
      'solutions/03-scheduler/queue.ts',
      'extras/site/saved-work/released-7865fecc.fixture.json',
      'extras/incidents/hand-in-df213787.fixture.json',
      'extras/incidents/workloads/pending-pods/incident.ts',
    ].map((path) => [path, readFileSync(join(root, path))] as const)
    expect(findAnswers(known), 'the search finds what it is for').toHaveLength(known.length)
    const highlighted = Buffer.from(codeBlock(String(known[0]![1]), 'ts'))
    expect(findAnswers([['page.html', highlighted]]), 'also in a page').toHaveLength(1)

    const offered = readCatalog().filter(({ number }) => number !== 2)
    const packed = offered.map(({ name }) => `solutions/${name}/${PACKED_PARTS}`)
    const paths = [...files.keys()]
    expect(paths.filter((path) => path.endsWith(PACKED_PARTS))).toEqual(packed)
    expect(findAnswers([...files].filter(([path]) => !packed.includes(path)))).toEqual([])
    expect(
      paths.filter((path) =>
        /mutants|migrate\/stubs-|\.map$|^(authoring|checker|tests)|^(cli|kit).*\.test\.ts$/.test(path),
      ),
    ).toEqual([])
  })

  it.each(readCatalog())('can leave out the recipes of lab $number, and nothing else', (lab) => {
    const text = withoutRecipes(readFileSync(join(root, 'labs', lab.name, 'lab.yaml'), 'utf8'))
    const steps = lab.steps.map((step) => ({ ...step, hints: step.hints.map((hints) => ({ ...hints, recipe: '' })) }))
    expect(parseLab(lab.name, text, stepPagesOf(root, lab.name))).toEqual({ ...lab, steps })
  })

  it("has all of a lab's tests, but no hidden ones that lie among them", ({ onTestFinished }) => {
    for (const lab of readCatalog()) {
      expect(publicTests(root, lab)).toHaveLength(listFiles(join(root, 'labs', lab.name, 'tests'), true).length)
    }
    const folder = mkdtempSync(join(tmpdir(), 'edition-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const lab = readCatalog()[2]!
    const open = ['tests/fixtures.ts', lab.steps[0]!.tests[0]!]
    const hidden = ['tests/hidden/3.4/a.test.ts', 'tests/hidden/cases.ts', 'tests/exam/3.4/cases.ts', 'tests/a.test.ts']
    writeFiles(
      join(folder, 'labs', lab.name),
      [...open, ...hidden].map((path) => [path, '']),
    )
    expect(publicTests(folder, lab)).toEqual(open)
  })

  it('has packed parts that can stand in for each part of a learner', ({ onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), 'edition-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    writeFiles(
      folder,
      [...files].filter(([path]) => path.endsWith(PACKED_PARTS)),
    )
    const declared = (text: string) =>
      parseFile('file.ts', text).declarations.flatMap(({ symbol, kind, solutionOnly }) =>
        kind === 'type' ? [] : `${symbol} ${solutionOnly}`,
      )
    for (const lab of readCatalog().filter(({ number }) => number !== 2)) {
      for (const file of new Set(courseSteps(lab).flatMap((step) => step.files))) {
        const path = `solutions/${lab.name}/${file}`
        expect(declared(readForTrial(folder, path)), path).toEqual(declared(readForTrial(root, path)))
      }
    }
  })

  it('sets up the editor and the assistant, as a new workshop does', () => {
    const wanted = [...listFiles(join(root, '.vscode')).map((name) => `.vscode/${name}`), 'CLAUDE.md', 'GEMINI.md']
    for (const each of [files, workshopFiles(root)]) expect(wanted.filter((path) => !each.has(path))).toEqual([])
    expect(packedFiles(root)).toEqual(expect.arrayContaining(wanted))
  })

  it('keeps only the questions of the index whose answers it has', () => {
    const kept = '- [Why?](3/README.md#a "some words")\n'
    const index = `${kept}- [How?](4/README.md#b "other words")\n`
    const linked = withoutBrokenLinks('labs/questions.md', index, (path) => path === 'labs/3/README.md')
    expect(withoutUnansweredQuestions(linked)).toBe(kept)
  })

  it('has the book with its figures, as a new workshop does', () => {
    const wanted = [
      'labs/README.md',
      'labs/epilogue.figures.json',
      'labs/running/probes.runs.json',
      'labs/03-scheduler/README.figures.json',
      'labs/03-scheduler/guide/01-scheduling-queue.md',
    ]
    for (const each of [files, workshopFiles(root)]) expect(wanted.filter((path) => !each.has(path))).toEqual([])
    expect(files.get('labs/questions.md')).toContain('[Why is my pod pending?](03-scheduler/')
    expect(String(files.get('labs/03-scheduler/guide/01-scheduling-queue.md'))).not.toContain('```ts solution')
  })

  it('names the version of the kit, so that the checker knows its hand-ins', () => {
    expect(files.get(VERSION_FILE)).toBe(`${kitVersion(root)}\n`)
  })

  it('has some of the labs, and the components of the others', () => {
    const offered = ['src/queue.ts', 'lab.yaml', 'README.md', 'tests/step-1-queue.test.ts']
    expect(offered.filter((path) => !files.has(`labs/03-scheduler/${path}`))).toEqual([])
    expect(
      [...files.keys()].filter((path) => /^labs\/02-apiserver\/(src|tests|lessons|lab|README)/.test(path)),
    ).toEqual([])
    expect(files.has('solutions/02-apiserver/bundle.mjs')).toBe(true)
  })

  it('has the lessons of its labs, and their checkpoints only if it is asked to', ({ onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), 'edition-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    writeFiles(
      folder,
      [...files].filter(([path]) => /^(labs|solutions|kit\/shop|kit\/course\/lessons)\//.test(path)),
    )
    const chapters = readChapters(root).filter(({ lab }) => lab !== '02-apiserver')
    expect(readChapters(folder).map(({ id }) => id)).toEqual(chapters.map(({ id }) => id))
    expect([...files.keys()].filter((path) => /(?<!00-start)\.diff$/.test(path))).toEqual([])

    for (const chapter of chapters) {
      const checkpoints = readCheckpoints(root, chapter)
      expect(readCheckpoints(folder, chapter)).toEqual(checkpoints.slice(0, 1))
      writeFiles(folder, chapterFiles(root, chapter, true))
      expect(readCheckpoints(folder, chapter)).toEqual(checkpoints)
      rmSync(join(folder, lastDiffFile(root, chapter)))
      expect(readCheckpoints(folder, chapter), 'the packed solution is no checkpoint').toEqual(checkpoints.slice(0, -1))
    }
  })

  it('keeps only the text of a link to a lab that it does not have', () => {
    const page = '[Step 2.7](../2/README.md#27), [Step 3.1](README.md#31), [source](https://example.com/a)'
    expect(withoutBrokenLinks('labs/3/end.md', page, (path) => path === 'labs/3/README.md')).toBe(
      'Step 2.7, [Step 3.1](README.md#31), [source](https://example.com/a)',
    )
  })

  it('explains how to publish its site with only what it has', () => {
    const page = String(files.get('docs/publishing.md'))
    expect(page).toContain('## On a web server')
    expect(page).not.toMatch(/npm run stubs|Check and publish/)
  })

  it('has all pages and pictures that its pages link to', () => {
    const pages = [...files].filter(([path]) => /^((docs|labs)\/.*|README|AGENTS)\.md$/.test(path))
    const links = pages.flatMap(([path, text]) =>
      [...String(text).matchAll(/\]\(((?!\w+:)[^)#\s]+)/g)].map(([, link]) => posix.join(posix.dirname(path), link!)),
    )
    expect(links.length).toBeGreaterThan(0)
    expect(links.filter((link) => !files.has(link))).toEqual([])
  })
})

describeWith(['jq'], 'the workflow for GitHub', () => {
  it('writes a notice with the points', () => {
    const { jobs } = parseYaml(template('classroom.yml')) as Record<
      'jobs',
      Record<string, { steps: { run?: string }[] }>
    >
    const script = Object.values(jobs)[0]!.steps.at(-1)!.run!
    const place = mkdtempSync(join(tmpdir(), 'workflow-'))
    const labs = [
      { points: 30, maxPoints: 120 },
      { points: 5, maxPoints: 40 },
    ]
    writeFileSync(join(place, 'npm'), `#!/bin/sh\necho '${JSON.stringify({ labs })}'\n`, { mode: 0o755 })
    const env = { PATH: `${place}:${process.env.PATH}`, RUNNER_TEMP: place }
    const printed = execFileSync('bash', ['--norc', '-e', '-c', script], { env, encoding: 'utf8' })
    rmSync(place, { recursive: true })
    expect(printed).toBe('::notice title=Points::35 of 160\n')
  })
})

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
    writeEdition(folder, edition('1', ['pop']), new Map())
    writeFileSync(queue(), readFileSync(queue(), 'utf8').replace("throw new Error('to do')", "return 'mine'"))
    writeFileSync(join(folder, 'notes.txt'), 'Ask about pop.')

    const { migrated, previous } = writeEdition(folder, edition('2', ['pop', 'push']), new Map())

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
    writeEdition(folder, edition('1', ['pop']), new Map())
    writeFileSync(queue(), encode(readFileSync(queue(), 'utf8').replace("throw new Error('to do')", "return 'Größe'")))
    writeEdition(folder, edition('2', ['pop', 'push']), new Map())
    expect(readFileSync(queue()).includes(letters)).toBe(true)
    expect(readFileSync(queue(), 'utf8')).toContain('function push')
  })

  it('keeps what somebody has changed or added beside the written parts', () => {
    const page = 'docs/cluster.md'
    const version = (text: string) => edition('1', ['pop']).set(page, text).set('.handed-out.json', '{}')
    const own = join(folder, 'labs/03-scheduler/tests/own.test.ts')
    writeEdition(folder, version('Old'), new Map())
    writeFileSync(own, '// Mine')
    writeFileSync(join(folder, page), 'Mine')
    const write = (text: string) => {
      const { notes } = writeEdition(folder, version(text), new Map())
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
      writeEdition(folder, edition('1', ['pop']), new Map())
      writeFileSync(queue(), readFileSync(queue(), 'utf8').replace("throw new Error('to do')", "return 'mine'"))
      writeFileSync(join(folder, RECORD_FILE), 'My record')
      writeFileSync(join(folder, '.handed-out.json'), text)

      const { notes } = writeEdition(folder, edition('2', ['pop', 'push']), new Map())

      expect(notes).toEqual([expect.stringContaining('.handed-out.json was damaged')])
      expect(readFileSync(queue(), 'utf8')).toMatch(/return 'mine'[\s\S]*function push/)
      expect(readFileSync(join(folder, RECORD_FILE), 'utf8')).toBe('My record')
      expect(writeEdition(folder, edition('3', ['pop', 'push']), new Map()).notes).toEqual([])
    },
  )

  it('removes a page that the new version lacks, and overwrites no file that it has not written', () => {
    writeEdition(folder, edition('1', ['pop']).set('docs/old.md', 'Old'), new Map())
    writeFileSync(join(folder, 'docs/new.md'), 'Mine')
    const { notes } = writeEdition(folder, edition('2', ['pop']).set('docs/new.md', 'New'), new Map())
    expect(readdirSync(join(folder, 'docs')).sort()).toEqual(['new.md', 'new.md.mine'])
    expect(notes).toEqual([expect.stringContaining('yours is kept as docs/new.md.mine')])
  })

  it("leaves a student's files under their names if their lab leaves the edition", () => {
    writeEdition(folder, edition('1', ['pop']), new Map())
    writeFileSync(queue(), '// Mine')
    const { notes } = writeEdition(folder, new Map([['labs/04-controllers/lab.yaml', '']]), new Map())
    expect(readFileSync(queue(), 'utf8')).toBe('// Mine')
    expect(notes).toEqual([expect.stringContaining('labs/03-scheduler is no longer part of the course')])
  })

  it('takes checkpoints back that an earlier version had', () => {
    const checkpoint = 'extras/lessons/chapters/scheduler/01-bind.diff'
    writeEdition(folder, edition('1', ['pop']).set(checkpoint, '+bind()'), new Map())
    writeEdition(folder, edition('1', ['pop']), new Map())
    expect(existsSync(join(folder, checkpoint))).toBe(false)
  })

  it('leaves no backup in a folder that is handed out', () => {
    const classroom = join(folder, 'classroom')
    writeEdition(classroom, edition('1', ['pop']), new Map(), 'beside')
    const { previous } = writeEdition(classroom, edition('2', ['pop']), new Map(), 'beside')
    expect(readdirSync(classroom).sort()).toEqual(['.handed-out.json', 'labs'])
    expect(existsSync(join(classroom, previous!, 'labs/03-scheduler/tests/queue-1.test.ts'))).toBe(true)
  })

  it('keeps what a teacher has changed or removed, and leaves nothing to merge for the teacher or a student', () => {
    const [classroom, student] = [join(folder, 'classroom'), join(folder, 'student')]
    const version = (text: string) =>
      edition('1', ['pop']).set('README.md', text).set('AGENTS.md', text).set(`docs/${text}.md`, '')
    const handOut = () => new Map(listFiles(classroom, true).map((path) => [path, readFileSync(join(classroom, path))]))
    writeEdition(classroom, version('Old'), new Map(), 'beside')
    writeFileSync(join(classroom, 'README.md'), 'My course')
    for (const path of ['AGENTS.md', 'docs']) rmSync(join(classroom, path), { recursive: true })
    writeFiles(student, handOut())
    writeFileSync(join(classroom, 'LICENSE.mine'), 'Left by an earlier version')

    const { previous, notes } = writeEdition(classroom, version('New'), new Map(), 'beside')

    expect(readdirSync(classroom).sort()).toEqual(['.handed-out-before', '.handed-out.json', 'README.md', 'labs'])
    expect(readFileSync(join(classroom, 'README.md'), 'utf8')).toBe('My course')
    expect(adviceAboutReadme(classroom)).toContain('- Run `npm run lab` just before you hand in.')
    expect(readFileSync(join(classroom, previous!, 'README.md.new'), 'utf8')).toBe('New')
    expect(notes.map((note) => note.split(' ')[0])).toEqual(['README.md', 'LICENSE.mine', 'AGENTS.md', 'docs'])

    writeFileSync(join(classroom, 'README.md'), 'My course, merged')
    expect(writeEdition(student, handOut(), new Map()).notes).toEqual([])
    expect(readFileSync(join(student, 'README.md'), 'utf8')).toBe('My course, merged')
  })

  it.each([
    ['cli', true],
    ['kit', true],
    ['kit/cluster/boot/boot.ts', true],
    ['solutions', true],
    ['package.json', true],
    ['labs', true],
    ['labs/03-scheduler', true],
    ['labs/03-scheduler/.stubs', true],
    ['labs/03-scheduler/given', true],
    ['labs/03-scheduler/src/queue.ts', true],
    ['labs/03-scheduler/tests', true],
    ['labs/03-scheduler/tests/queue-1.test.ts', false],
    ['extras/lessons/chapters', false],
    ['labs/03-scheduler/README.md', false],
  ])('brings back %s only if the edition needs it to run: %s', (path, isNeeded) => {
    const classroom = join(folder, 'classroom')
    const files = edition('1', ['pop'])
    const ofLab = ['given/types.ts', 'lessons/one.yaml', 'README.md'].map((file) => `labs/03-scheduler/${file}`)
    for (const file of ['cli/lab.ts', 'kit/cluster/boot/boot.ts', 'solutions/packed.js', 'package.json', ...ofLab])
      files.set(file, '')
    writeEdition(classroom, files, new Map(), 'beside')
    rmSync(join(classroom, path), { recursive: true })
    expect(isFree(classroom)).toBe(true)

    const { notes } = writeEdition(classroom, files, new Map(), 'beside')

    expect(existsSync(join(classroom, path))).toBe(isNeeded)
    expect(notes).toEqual([expect.stringContaining(isNeeded ? 'is back' : 'stays removed')])
  })

  it('does not overwrite other files', () => {
    expect(isFree(join(folder, 'new'))).toBe(true)
    mkdirSync(join(folder, '.git'))
    expect(isFree(folder)).toBe(true)
    writeFileSync(join(folder, 'thesis.txt'), '')
    expect(isFree(folder)).toBe(false)
  })
})
