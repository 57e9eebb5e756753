/**
 * An edition as a student has it, in a folder of its own.
 *
 * @module-tag slow
 * @module-tag browser
 * @module-tag own-process
 */
import { execFile } from 'node:child_process'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { readExports } from '#course/migrate/homes.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { scenarioOf } from '#incidents/start.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { unpackText } from '#pages/linker/chunk.ts'
import { editorIn } from '#site/tests/editor-in-browser.ts'
import { openBrowser } from '#testing/open-browser.ts'
import { puppeteerTab } from '#testing/tab.ts'
import { describeWith } from '#testing/tools.ts'
import { zipOf } from '../../checker/intake/zip-of.ts'
import { type EditionFiles, editionFiles } from './edition-files.ts'
import { createAnswerSearch } from './test-answers.ts'
import { writeEdition } from './write-edition.ts'

let folder: string
let files: EditionFiles

/** The command's output. Rejects with it when the exit code is not 0. */
async function run(...args: string[]): Promise<string> {
  const options = { cwd: folder, env: { ...process.env, NO_COLOR: '1' } }
  const { stdout } = await promisify(execFile)(process.execPath, ['cli/start.mjs', ...args], options)
  return stdout
}

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'edition-'))
  const offered = readCatalog().filter((lab) => lab.number === 3)
  files = await editionFiles(root, offered)
  writeEdition(folder, files, readExports(root))
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'dir')
})
afterAll(async () => {
  await run('cluster', 'down', '--name', 'edition')
  rmSync(folder, { recursive: true, force: true })
})

describeWith(['chromium'], 'its site', () => {
  const inSite = (name = '') => join(folder, 'site', name)
  const solutionOf = (file: string) => readFileSync(join(root, 'solutions/03-scheduler', file), 'utf8')
  const { steps } = readCatalog().find((lab) => lab.number === 3)!
  beforeAll(() => run('site', '--out', inSite()))

  it('has no answers in plain text', () => {
    expect(createAnswerSearch(root)(readFiles(inSite()))).toEqual([])
  })

  it('has no solution: not to be shown, and not among the files that give the types', async () => {
    const scripts = readdirSync(inSite()).filter((name) => name.endsWith('.js'))
    const packed = scripts.map(
      (name) => /^\(globalThis\.kitChunks.* = '(.*)'/.exec(readFileSync(inSite(name), 'utf8'))?.[1],
    )
    const all = (await Promise.all(packed.map((text) => (text ? unpackText(text) : '')))).join('\n')
    const has = (line: string) => all.includes(JSON.stringify(line.trim()).slice(1, -1))
    const stubOf = (file: string) => String(files.get(`labs/03-scheduler/src/${file}`))
    const longLines = (text: string) => text.split('\n').filter((line) => line.trim().length > 90)

    expect(longLines(stubOf('queue.ts')).every(has), 'the search finds a stub').toBe(true)
    const ofSteps = steps.flatMap((step) => step.files)
    const stubs = ofSteps.map(stubOf).join('\n')
    const secrets = ofSteps
      .flatMap((file) => longLines(solutionOf(file)))
      .filter((line) => !stubs.includes(line.trim()))
    expect(secrets.length).toBeGreaterThan(20)
    expect(secrets.filter(has)).toEqual([])
    expect(scripts.filter((name) => name.includes('solutions'))).toEqual([])
  })

  it('has the book of its lab, and no pages with our code', () => {
    expect(readFileSync(inSite('read-prologue.html'), 'utf8')).toContain('rel="next" href="read-3.html"')
    expect(readFileSync(inSite('read-all.html'), 'utf8')).not.toMatch(/href="(solution-|read-4|[^":]*\.md)/)
    expect(readdirSync(inSite()).filter((name) => name.startsWith('solution-'))).toEqual([])
    expect(readdirSync(inSite()).filter((name) => name.includes('puzzle'))).toEqual([])
    expect(readFileSync(inSite('read-3.3.html'), 'utf8')).not.toContain('open-puzzle')
  })

  it('plays a packed incident', async ({ onTestFinished }) => {
    const { browser, page } = await openBrowser(join(folder, 'incident-profile'), {
      defaultViewport: { width: 1280, height: 720 },
    })
    onTestFinished(() => browser.close())
    await page.goto(`${pathToFileURL(inSite('incident-1.html')).href}#seed=anna`)
    const traffic = () => page.evaluate(`document.querySelector('#traffic')?.textContent`)
    await page.waitForFunction(`/\\d fail/.test(document.querySelector('#traffic')?.textContent)`)
    expect(await traffic()).toMatch(/(\d+) of \1 fail/)
  })

  it('judges the last step', async ({ onTestFinished }) => {
    const {
      id,
      files: [file],
    } = steps.at(-1)!
    const { browser, page } = await openBrowser(join(folder, 'profile'), {
      defaultViewport: { width: 1280, height: 720 },
    })
    onTestFinished(() => browser.close())
    const editor = editorIn(puppeteerTab(page))
    await page.goto(pathToFileURL(inSite(`lab-${id}.html`)).href)
    await editor.write(solutionOf(file!))
    expect(await editor.run()).toContain(`Step ${id} passes`)
  })
})

it('keeps its lab and stays without recipes in a new version, also in a lab.yaml that the teacher has changed', async () => {
  const classroom = join(folder, 'classroom')
  const labYaml = join(classroom, 'labs/03-scheduler/lab.yaml')
  const args = ['cli/start.mjs', 'edition', '--out', classroom]
  writeEdition(classroom, files, readExports(root), 'beside')
  writeFileSync(labYaml, `${readFileSync(labYaml, 'utf8')}# My remark\n`)
  for (const flags of [['--no-recipes'], []]) {
    const { stdout } = await promisify(execFile)(process.execPath, [...args, ...flags], { cwd: root })
    expect(stdout).toContain('The edition with lab 3 (Scheduler) is in')
    expect(stdout).toContain('It has no hints that are nearly the code')
    expect(readFileSync(labYaml, 'utf8')).toMatch(/question:[\s\S]*# My remark/)
    expect(readFileSync(labYaml, 'utf8')).not.toContain('recipe:')
  }
})

describe('a kit for a class with lab 3', () => {
  it('shows the first part to write', async () => {
    expect(await run('lab')).toContain('the scheduler: npm run lab 3')
    await expect(run('lab', '3.1')).rejects.toMatchObject({ stdout: expect.stringContaining('backoffMs') })
  })

  it('begins the first lesson with the start file, and offers no checkpoint', async ({ onTestFinished }) => {
    onTestFinished(() => {
      const file = 'labs/03-scheduler/src/small-scheduler.ts'
      writeFileSync(join(folder, file), files.get(file)!)
      rmSync(join(folder, 'labs/lesson-record.json'), { force: true })
    })
    const child = promisify(execFile)(process.execPath, ['cli/start.mjs', 'lesson'], { cwd: folder })
    child.child.stdin!.end()
    const { stdout } = await child.catch((failure: { stdout: string }) => failure)
    expect(stdout).toContain('Each save runs it')
    expect(stdout).not.toContain('take the checkpoint')
  })

  it('has the same incidents, although they are packed', async () => {
    const program = `import { INCIDENTS } from '#incidents/list.ts'
      import { scenarioOf } from '#incidents/start.ts'
      console.log(JSON.stringify(INCIDENTS.map((incident) => scenarioOf(incident, 5))))`
    const args = ['--import', './kit/loading/register.mjs', '--input-type=module', '-e', program]
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder })
    expect(stdout.trim()).toBe(JSON.stringify(INCIDENTS.map((incident) => scenarioOf(incident, 5))))
  })

  it('names the method at fault, and gives its hint', async ({ onTestFinished }) => {
    const queue = 'labs/03-scheduler/src/queue.ts'
    onTestFinished(() => writeFileSync(join(folder, queue), files.get(queue)!))
    const right = readFileSync(join(root, 'solutions/03-scheduler/queue.ts'), 'utf8')
    writeFileSync(join(folder, queue), right.replace('attempts + 1', 'attempts'))
    await expect(run('lab', '3.1')).rejects.toMatchObject({
      stdout: expect.stringMatching(/Fault in +SchedulingQueue\.pop/),
    })
    expect(await run('hint', '3.1')).toContain('SchedulingQueue.pop')
  })

  it('refuses commands that it does not have', async () => {
    await expect(run('solution', '3.1')).rejects.toMatchObject({
      stderr: expect.stringContaining('not part of this edition'),
    })
    await expect(run('lab', '2')).rejects.toMatchObject({ stderr: expect.stringContaining('There is no lab "2"') })
  })

  it('takes a new version from a zip, with the work in it', async () => {
    const queue = 'labs/03-scheduler/src/queue.ts'
    const own = 'labs/03-scheduler/tests/own.test.ts'
    const changed = 'labs/03-scheduler/lab.yaml'
    const page = 'docs/cluster.md'
    const read = (path: string) => readFileSync(join(folder, path), 'utf8')
    const write = (path: string, text: string) => writeFileSync(join(folder, path), text)
    write(queue, `${read(queue)}\nexport const mine = 1\n`)
    write(own, '// My test\n')
    write(changed, `${read(changed)}# My remark\n`)
    write(page, 'My notes\n')
    const next = new Map(files).set(queue, `${files.get(queue)}\nexport const isNew = 2\n`).set(page, 'New text\n')
    const zip = join(folder, 'New edition.zip')
    writeFileSync(zip, zipOf([...next].map(([path, content]) => ({ path: `classroom/${path}`, content }))))

    const said = await run('update', zip)

    expect(said).toContain(`${page} has changed in the new version, too: yours is kept as ${page}.mine`)
    for (const line of ['const mine = 1', 'const isNew = 2']) expect(read(queue)).toContain(line)
    expect([read(own), read(page), read(`${page}.mine`)]).toEqual(['// My test\n', 'New text\n', 'My notes\n'])
    expect(read(changed)).toContain('# My remark')
    expect(await run('lab')).toContain('the scheduler: npm run lab 3')
    const unpacked = join(folder, '.lab', 'New edition')
    writeFiles(unpacked, next.set(page, 'Newer text\n').set('docs/.DS_Store', ''))
    await run('update', unpacked)
    expect([read(page), read(own)]).toEqual(['Newer text\n', '// My test\n'])
    expect(read('.handed-out.json')).not.toContain('.DS_Store')
    writeFileSync(zip, zipOf([{ path: 'labs/03-scheduler/src/queue.ts' }]))
    await expect(run('update', zip)).rejects.toMatchObject({ stderr: expect.stringContaining('Nothing has changed') })
  })

  it('gives full points for a right solution, and runs a cluster with it', async () => {
    cpSync(join(root, 'solutions/03-scheduler'), join(folder, 'labs/03-scheduler/src'), { recursive: true })
    expect(await run('lab', '3')).toMatch(/All \d+ steps pass/)

    expect(await run('up', '--mine', '3', '--runtime', 'fake', '--name', 'edition', '--detach')).toContain('Ready')
  })
})
