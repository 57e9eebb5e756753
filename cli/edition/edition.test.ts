/** @module-tag slow */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, posix } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { packedFiles } from '#authoring/gate/packed-files.ts'
import { courseSteps, parseLab, readCatalog, stepPagesOf } from '#course/catalog.ts'
import { PACKED_PARTS, readForTrial } from '#course/runner/parts/solution-files.ts'
import { parseFile } from '#course/stubs/declarations.ts'
import { EDITION_CHOICES } from '#course/stubs/stub-tree.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { parseYaml } from '#kit/yaml.ts'
import { describeWith } from '#testing/tools.ts'
import { answersOfLabs, createAnswerSearch } from '#tests/testing/answer-search.ts'
import { COMMANDS, FOR_MAINTAINERS } from '../launch/command-list.mjs'
import type { EditionFiles } from './add-on-edition.ts'
import { editionFiles, publicTests, refuseMissingImports } from './edition-files.ts'
import { withoutBrokenLinks, withoutUnansweredQuestions } from './guide-files.ts'
import { withoutRecipes } from './recipes.ts'
import { template } from './texts.ts'
import { workshopFiles } from './workshop-files.ts'

describe('the kit for a class', () => {
  let files: EditionFiles
  beforeAll(async () => {
    files = await editionFiles(
      root,
      readCatalog().filter((lab) => lab.number !== 2),
    )
  })

  it('has no answers but the packed parts of its own labs', () => {
    const findAnswers = createAnswerSearch(answersOfLabs(root))
    const known = 'solutions/03-scheduler/queue.ts'
    expect(findAnswers([[known, readFileSync(join(root, known))]]), 'the search finds what it is for').toHaveLength(1)

    const offered = readCatalog().filter(({ number }) => number !== 2)
    const packed = offered.map(({ name }) => `solutions/${name}/${PACKED_PARTS}`)
    expect([...files.keys()].filter((path) => path.endsWith(PACKED_PARTS))).toEqual(packed)
    // An add-on may hand out some of our lines on purpose, so its own tests search its files.
    const ofKit = [...files].filter(([path]) => !packed.includes(path) && !path.startsWith('extras/'))
    expect(findAnswers(ofKit)).toEqual([])
  })

  it('has no tools for authors or for grading, and no tests of the kit', () => {
    const forbidden = [
      /mutants|migrate\/stubs-|\.map$|\.fixture\./,
      /^(authoring|checker|tests)\//,
      /^extras\/[^/]+\/(authoring|edition|grading|tests)\//,
      /^(cli|extras|kit)\/.*\.test\.ts$/,
    ]
    expect([...files.keys()].filter((path) => forbidden.some((pattern) => pattern.test(path)))).toEqual([])
    const commands = COMMANDS.filter(({ file }) => files.has(file)).map(({ name }) => name)
    const withAnswers = ['checker', 'edition', 'new', 'solution', ...FOR_MAINTAINERS]
    expect(commands).toEqual(COMMANDS.map(({ name }) => name).filter((name) => !withAnswers.includes(name)))
  })

  it('is refused if one of its files imports one that is left out', () => {
    const withImport = new Map([
      ['package.json', files.get('package.json')!],
      ['labs/03-scheduler/tests/own.ts', "import './hidden/cases.ts'\n"],
    ])
    expect(() => refuseMissingImports(withImport)).toThrow('own.ts imports labs/03-scheduler/tests/hidden/cases.ts')
  })

  it('records what the teacher has chosen', () => {
    expect(JSON.parse(String(files.get(EDITION_CHOICES)))).toMatchObject({ labs: [1, 3, 4, 5, 6], checkpoints: false })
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

  it('has some of the labs, and the components of the others', () => {
    const offered = ['src/queue.ts', 'lab.yaml', 'README.md', 'tests/step-1-queue.test.ts']
    expect(offered.filter((path) => !files.has(`labs/03-scheduler/${path}`))).toEqual([])
    expect([...files.keys()].filter((path) => /^labs\/02-apiserver\/(src|tests|lab|README)/.test(path))).toEqual([])
    expect(files.has('solutions/02-apiserver/bundle.mjs')).toBe(true)
  })

  it('keeps only the text of a link to a lab that it does not have', () => {
    const page = '[Step 2.7](../2/README.md#27), [Step 3.1](README.md#31), [source](https://example.com/a)'
    expect(withoutBrokenLinks('labs/3/end.md', page, (path) => path === 'labs/3/README.md')).toBe(
      'Step 2.7, [Step 3.1](README.md#31), [source](https://example.com/a)',
    )
  })

  it('has all pages and pictures that its pages link to', () => {
    const pages = [...files].filter(([path]) => /^((docs|extras|labs)\/.*|README|AGENTS)\.md$/.test(path))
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
