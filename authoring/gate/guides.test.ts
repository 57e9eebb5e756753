/** The files, commands and symbols in guides and other pages exist. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { COMMANDS } from '#cli/launch/command-list.mjs'
import { helpOf } from '#cli/launch/help.mjs'
import { OLDEST_NODE } from '#cli/launch/node-version.mjs'
import { UNSERVED_RESOURCES } from '#cluster/components/unserved-resources.ts'
import { readAddresses } from '#course/addresses.ts'
import { guideSection, readCatalog } from '#course/catalog.ts'
import { AROUND_LABS } from '#course/guides/figure-blocks.ts'
import { chapterFilesOf, experimentOf, readLabPages, readPage } from '#course/guides/guide-files.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { TO_LAB, TO_LESSONS } from '#loading/ways-in.mjs'
import { escapeHtml } from '#pages/escape-html.ts'
import { readBook } from '#pages/guides/book.ts'
import { MAX_COLUMNS, renderDiagram } from '#pages/guides/diagram.ts'
import { readGuidePages } from '#pages/guides/guide-pages.ts'
import { checkGuide, type GuideWorld } from './guide-claims.ts'
import { checkGlossary, checkPage, codeSpans, type PageWorld } from './page-claims.ts'
import { fillReadme } from './readme.ts'

const labs = readCatalog()
const packageJson = readFileSync(join(root, 'package.json'), 'utf8')
const { scripts } = JSON.parse(packageJson) as { scripts: Record<string, string> }
const world: PageWorld = {
  root,
  labs,
  scripts: new Map(Object.entries(scripts).map(([name, script]) => [name, optionsOf(script)])),
}

/** The options that a script's help names. */
function optionsOf(script: string): string[] {
  const [, command] = /start\.mjs (\w+)/.exec(script) ?? []
  const file = COMMANDS.find(({ name }) => name === command)?.file
  const help = file ? helpOf(join(root, file)) : ''
  return help.match(/--[a-z][a-z-]*/g) ?? []
}

/** The text of all source files below these folders, without tests. */
function readSources(...folders: string[]): string {
  return folders
    .flatMap((folder) =>
      listFolder(join(root, folder), { recursive: true })
        .filter((file) => /\.m?ts$|\.mjs$/.test(file) && !file.endsWith('.test.ts'))
        .map((file) => readFileSync(join(root, folder, file), 'utf8')),
    )
    .join('\n')
}

describe('the guides', () => {
  it.each(labs.map((lab) => ({ lab, name: lab.name })))(
    '$name refers only to files, commands and symbols that exist',
    ({ lab }) => {
      const experiment = { id: 'experiment', source: experimentOf(lab), markdown: readPage(root, experimentOf(lab)) }
      const pages = [...readLabPages(root, lab), experiment]
      const stubs = generateStubTree(root, lab.name)
      // The schemas have the fields of all API objects.
      const givenCode = readSources(`labs/${lab.name}/given`, 'kit/core', 'labs/02-apiserver/given/schemas')
      expect(checkGuide(pages, { ...world, lab, stubs, givenCode })).toEqual([])
    },
  )

  it('have the pages that reports link to', () => {
    const links = labs.flatMap((lab) => lab.steps.map((step) => `[${step.id}](${guideSection(lab, step)})`))
    expect(links).toContain('[4.19](labs/04-controllers/guide/19-an-operator-of-your-own.md)')
    expect(checkPage('README.md', links.join('\n'), world)).toEqual([])
  })
})

describe('the other pages', () => {
  const pages = listFolder(join(root, 'docs')).filter((name) => name.endsWith('.md'))
  it.each([
    'README.md',
    'CONTRIBUTING.md',
    ...AROUND_LABS,
    ...labs.flatMap(({ name }) => chapterFilesOf(root, name)),
    'kit/README.md',
    'kit/loading/README.md',
    ...listFiles(join(root, 'extras')).flatMap((path) => (path.endsWith('README.md') ? `extras/${path}` : [])),
    'kit/simulation/README.md',
    'tests/README.md',
    'tests/recordings/upstream/README.md',
    'authoring/gate/README.md',
    ...pages.map((name) => `docs/${name}`),
  ])('%s refers only to files, commands and symbols that exist', (page) => {
    expect(checkPage(page, readFileSync(join(root, page), 'utf8'), world)).toEqual([])
  })

  it('docs/README.md and the site list every page', () => {
    const index = readFileSync(join(root, 'docs/README.md'), 'utf8')
    const inSite = readGuidePages(root).map(({ source }) => source)
    const isListed = (name: string) => index.includes(`](${name})`) && inSite.includes(`docs/${name}`)
    expect(pages.filter((name) => !isListed(name))).toEqual(['README.md'])
  })

  it('diagrams fit a phone, and their lines are drawn', () => {
    const guides = readGuidePages(root)
    const withoutTask = readBook(root, labs, guides).stops.filter(({ twin }) => !twin)
    const diagrams = [...guides, ...withoutTask].flatMap(({ file, markdown }) =>
      [...markdown.matchAll(/^```diagram\n([\s\S]*?)^```$/gm)].map(([, text]) => ({ file, text: text! })),
    )
    expect(diagrams).not.toEqual([])
    for (const { file, text } of diagrams) {
      const tooWide = text.split('\n').filter((line) => line.length > MAX_COLUMNS)
      expect(tooWide, `${file}: lines of more than ${MAX_COLUMNS} columns`).toEqual([])
      const words = renderDiagram(text).match(/(?<=>)[^<]+(?=<\/text>)/g) ?? []
      const undrawn = words.filter((word) => /[←-⇿─-◿]/.test(word))
      expect(undrawn, `${file}: characters that are not drawn (see docs/authoring.md)`).toEqual([])
    }
  })

  it('a diagram has its words and arrows as alternative text', () => {
    const svg = renderDiagram('┌─────┐\n│ "a" ├──▶ pod\n└─────┘\n ● ready\n')
    expect(svg).toContain(`role="img" aria-label="${escapeHtml('Diagram: "a" → pod; dot ready')}"`)
  })

  it('docs/compatibility.md lists the resources that have no controller', () => {
    const page = readFileSync(join(root, 'docs/compatibility.md'), 'utf8')
    const [, section = ''] = /^## Kinds that are only stored$([\s\S]*?)^## /m.exec(page) ?? []
    const rows = section.split('\n').filter((line) => line.startsWith('| `'))
    const listed = rows.flatMap((row) => codeSpans(row.split('|')[1]!))
    expect(listed.sort()).toEqual([...UNSERVED_RESOURCES].sort())
  })

  it('docs/likely-mistakes.md lists every step with a likely mistake (if not: npm run stubs)', () => {
    const page = readFileSync(join(root, 'docs/likely-mistakes.md'), 'utf8')
    const ids = labs.flatMap((lab) => lab.steps.map(({ id }) => id))
    expect(page.match(/(?<=^\| )\d\.\d+(?= )/gm)).toEqual(ids)
  })

  it('kit/upstream-names.md maps names of the kit to upstream', () => {
    const components = ['etcd', 'API server', 'Scheduler', 'Controllers', 'Kubelet', 'kube-proxy']
    const problems = checkGlossary(readFileSync(join(root, 'kit/upstream-names.md'), 'utf8'), (section) => {
      const { name } = labs[components.indexOf(section)]!
      return readSources(`solutions/${name}`, `labs/${name}/given`, 'kit/core')
    })
    expect(problems).toEqual([])
  })
})

describe('the oldest version of Node that the commands accept', () => {
  it('is that of package.json', () => {
    expect(JSON.parse(packageJson)).toMatchObject({ engines: { node: `>=${OLDEST_NODE}` } })
  })

  it.each(['README.md', 'docs/compatibility.md', 'cli/edition/files/README.md'])('is that of %s', (page) => {
    expect(readFileSync(join(root, page), 'utf8')).toContain(`Node ${OLDEST_NODE} or newer`)
  })
})

describe('the README', () => {
  const readme = readFileSync(join(root, 'README.md'), 'utf8')

  it('has the address of the site that package.json has (if not: npm run stubs)', () => {
    expect(readme).toBe(fillReadme(readme, readAddresses(root).site))
  })

  const fenced = (language: string, number = 1) => readme.split(`\`\`\`${language}\n`)[number]!.split('```')[0]!

  it('shows the beginning of a real stub', () => {
    const stub = generateStubTree(root, '03-scheduler').files.get('filters/resources.ts')
    expect(stub).toContain(fenced('ts').split('…')[0])
  })

  it("shows the draft of lab 3's first task", () => {
    // cli/command-tests/first-task.test.ts checks the report that this draft gets.
    const guide = readPage(root, 'labs/03-scheduler/guide/03-filtering-by-resources-and-host-ports.md')
    expect(guide).toContain(`\`\`\`ts\n${fenced('ts', 2)}\`\`\``)
  })

  it('has one way in, before any other command', () => {
    expect(readme.split('```\n')[1]).toBe(`${TO_LAB.command}\n`)
  })

  it.each(['labs/README.md', 'docs/labs.md'])('leads to the same two ways in as %s', (page) => {
    const text = readFileSync(join(root, page), 'utf8')
      .replace(/\[|\]\(.*?\)/g, '')
      .replace(/\s+/g, ' ')
    for (const { words } of [TO_LESSONS, TO_LAB]) expect(text).toContain(words)
  })

  it('links to the site only while its address is set', () => {
    const linked = fillReadme(readme, 'https://example.org/kit/')
    expect(linked).toContain('](<https://example.org/kit/>)')
    expect(checkPage('README.md', linked, world)).toEqual([])
    expect(fillReadme(linked, undefined)).not.toContain('example.org')
  })
})

describe('the check of the glossary', () => {
  const check = (row: string) =>
    checkGlossary(`# Glossary\n## etcd\n| here | there |\n|---|---|\n${row}\n`, () => 'class Raft {}')

  it('accepts a name that exists and has a link', () => {
    expect(check('| `Raft` | `raft` in `raft/raft.go` |')).toEqual([])
  })

  it('finds names that do not exist, and rows without a link', () => {
    expect(check('| `Raftt` | `raft` |')).toEqual(['there is no Raftt', '`Raftt` leads to no file or page of upstream'])
  })
})

describe('the check of guides', () => {
  const step = { id: '3.1', title: 'The queue', points: 1, star: false, files: ['queue.ts'], tests: [], hints: [] }
  const lab = {
    number: 3,
    name: '03-scheduler',
    title: 'Scheduler',
    core: { steps: ['3.1'], built: '' },
    steps: [step],
  }
  const small: GuideWorld = {
    root,
    lab,
    labs: [lab],
    scripts: new Map(Object.entries({ lab: ['--watch'], lesson: [], start: ['--mine'] })),
    givenCode: '',
    stubs: {
      lab: lab.name,
      files: new Map([['queue.ts', 'export class Queue {\n  pop(): void {}\n}\n']]),
      tasks: [{ step: '3.1', symbol: 'Queue.pop', task: 'Pop', file: 'labs/03-scheduler/src/queue.ts' }],
    },
  }
  const guide = `# Lab 3

Or begin with \`npm run lesson scheduler\`.

# 3.1 The queue

> **First task**: write \`Queue.pop\`.

## Why it exists
## The idea
## Invariants
## Predict
<details><summary>Answer</summary></details>

## Task

> **Task 3.1** — file [\`kit/simulators/random.ts\`](../../../kit/simulators/random.ts) and
> [\`src/queue.ts\`](../src/queue.ts), symbols \`Queue.pop\`

## See it
\`npm run lab 3.1\`, \`npm start -- --mine 3\`
## What production does differently

Read the real thing: [\`queue.go\`](https://example.org/queue.go), function \`Pop\`.
`
  function accepted(text: string, world = small): string[] {
    const [front = '', page = ''] = text.split(/^(?=# 3\.1)/m)
    const pages = [
      { id: '3.0', source: 'labs/03-scheduler/README.md', markdown: front },
      { id: '3.1', source: 'labs/03-scheduler/guide/01-scheduling-queue.md', markdown: page },
    ]
    return checkGuide(pages, world).map((problem) => problem.replace(/^\S+\.md: /, ''))
  }

  it('accepts a right guide', () => {
    expect(accepted(guide)).toEqual([])
  })

  it('finds a box that begins with a file in which there is nothing to write', () => {
    const tasks = small.stubs.tasks.map((task) => ({ ...task, file: 'labs/03-scheduler/src/cache.ts' }))
    expect(accepted(guide, { ...small, stubs: { ...small.stubs, tasks } })).toContain(
      'the box of 3.1 begins with src/queue.ts, which has nothing to write',
    )
  })

  it.each([
    [
      'a title that is not lab.yaml’s',
      'The queue\n',
      'The line\n',
      'there is no page that begins with "# 3.1 The queue"',
    ],
    ['an opening without the lessons', 'lesson scheduler', 'lab', 'the opening does not point to the lessons'],
    ['a first task that is no part', 'write `Queue.pop`', 'write `Queue`', expect.stringContaining('**First task**')],
    [
      'an import for a link',
      '[`src/queue.ts`](../src/queue.ts)',
      '`#scheduler/queue.ts`',
      '#scheduler/queue.ts is named without a link',
    ],
    [
      'a link to another file',
      '(../src/queue.ts)',
      '(../src/cache.ts)',
      'the link src/queue.ts leads to another file, ../src/cache.ts',
    ],
    ['a missing part of the rhythm', '## Task\n', '', 'step 3.1 lacks "## Task"'],
    ['a part that the box forgets', ', symbols `Queue.pop`', '', 'the box of 3.1 does not name the symbol Queue.pop'],
    [
      'a made-up symbol in the box',
      'symbols `Queue.pop`',
      'symbols `Queue.pop`. Use `sortPods(pods)`',
      'the box of 3.1 names sortPods, which is not in the stubs or the given code',
    ],
    [
      'a member that does not exist',
      '## The idea\n',
      '## The idea\n`Queue.push`\n',
      'Queue has no member push (`Queue.push`)',
    ],
    [
      'a file that does not exist',
      'kit/simulators/random.ts',
      'kit/simulators/dice.ts',
      'there is no kit/simulators/dice.ts',
    ],
    ['a step that does not exist', 'npm run lab 3.1', 'npm run lab 3.9', '`npm run lab 3.9` names what does not exist'],
    [
      'a script that does not exist',
      'npm run lab 3.1',
      'npm run laboratory',
      'there is no script for `npm run laboratory`',
    ],
    ['an option of another command', '--mine', '--watch', 'start does not take --watch'],
    [
      'a script that imports what does not exist',
      '## The idea\n',
      "## The idea\n```sh\nimport { Line } from '#scheduler/queue.ts'\n```\n",
      'src/queue.ts has no Line',
    ],
    [
      'a missing way to the source',
      ', function `Pop`',
      '',
      'step 3.1 lacks "Read the real thing: [`FILE`](https://…), function `NAME`."',
    ],
    [
      'a link that leads nowhere',
      '## The idea\n',
      '## The idea\n[x](nowhere.md)\n',
      'the link nowhere.md leads nowhere',
    ],
    [
      'an anchor that does not exist',
      '## The idea\n',
      '## The idea\n[x](#34-no)\n',
      'the link #34-no names no heading',
    ],
  ])('finds %s', (_, right, wrong, problem) => {
    expect(accepted(guide.replace(right, wrong))).toContainEqual(problem)
  })
})
