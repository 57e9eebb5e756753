/**
 * `npm run finale -- --labs`, with somebody else's six cores, and with only one first task.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag not-sampled
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { outsideOfTests, runCommand } from '#authoring/gate/command-line.ts'
import { createKitWithSolution, OTHER_SOLUTIONS } from '#authoring/other-solutions/kit-with-solution.ts'
import { clusterDirectory } from '#cluster/data/cluster-directory.ts'
import { readCatalog } from '#course/catalog.ts'
import { writtenFunctions } from '#course/runner/parts/parts.ts'
import { hasPlayedFinale } from '#course/runner/session/finale-record.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { eventually } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'

const NAME = `finale-${process.pid}`
const WITHIN_MS = 1_200_000
const END_OF_ACT =
  /Your functions that have just run:\n((?: {4}.*\n)+)\n|This needed none of your|Our functions have done/

/** @param keptFile if given, all other files are stubs */
function createKit(keptFile?: string): string {
  const { root, remove } = createKitWithSolution(OTHER_SOLUTIONS['six-cores'])
  onTestFinished(async () => {
    await runCommand(['cluster', 'down', '--delete-data', '--name', NAME], root)
    remove()
  })
  for (const { name } of keptFile ? readCatalog() : []) {
    const stubs = [...generateStubTree(root, name).files].filter(([path]) => path !== keptFile)
    writeFiles(join(root, 'labs', name, 'src'), stubs)
  }
  return root
}

/** Returns all output, and for the start and each letter the functions that the finale has named. */
async function play(root: string, letters: string): Promise<{ output: string; named: Record<string, string[]> }> {
  const options = { cwd: root, env: { ...outsideOfTests(), NO_COLOR: '1' } }
  const finale = spawn(process.execPath, ['cli/start.mjs', 'finale', '--labs', '--name', NAME], options)
  let output = ''
  for (const stream of [finale.stdout, finale.stderr]) stream.on('data', (text) => (output += text))
  const named: Record<string, string[]> = {}
  for (const act of ['start', ...letters]) {
    const from = act === 'start' ? 0 : output.length
    if (act !== 'start') finale.stdin.write(`${act}\n`)
    const endOfAct = () => END_OF_ACT.exec(output.slice(from))
    await eventually(async () => expect(endOfAct() || finale.exitCode, output).toBeTruthy(), WITHIN_MS)
    expect(finale.exitCode, output).toBeNull()
    const lines = (endOfAct()![1] ?? '').split('\n').filter(Boolean)
    named[act] = lines.flatMap((line) => line.replace(/^ {4}\S* +/, '').split(', '))
  }
  finale.kill('SIGINT')
  await once(finale, 'close')
  return { output, named }
}

function calledInLogs(root: string): string[] {
  const logs = [...readFiles(clusterDirectory(NAME, root).logs).values()].join('\n')
  return [...new Set(logs.match(/(?<= trace called ).*/g))]
}

describeWith(['docker'], 'the finale of the labs', () => {
  it("names only the learner's functions that have run, and leaves a page", { timeout: 0 }, async () => {
    const root = createKit()
    const { output, named } = await play(root, 'pcerno')
    const written = readCatalog().flatMap((lab) => writtenFunctions(root, lab))
    const called = calledInLogs(root)
    const ran = written.filter(({ file, symbol }) => called.includes(`${file}:${symbol}`)).map(({ symbol }) => symbol)
    expect(ran).toEqual(expect.arrayContaining(Object.values(named).flat()))
    expect(named.p).toContain('decideDeletion')
    expect(named.c).toContain('Backoff.next')
    expect(named.e).toEqual(['becomeCandidate', 'decideVote', 'tallyVotes'])
    expect(named.n).toContain('evictionTimeMs')
    expect(output.match(/yours, with \d+ functions/g)).toHaveLength(6)
    expect(output).toContain(`${ran.length} of your ${written.length} functions ran`)
    expect(output).toMatch(/tried all the letters.*Ctrl-C.*npm run guide epilogue.*Optional steps are left/s)
    expect(hasPlayedFinale(root)).toBe(true)
    const page = readdirSync(root).find((file) => file.startsWith('journey-'))!
    expect(readFileSync(join(root, page), 'utf8')).toContain('>your code</strong>')
  })

  it('names nothing of ours if only a first task is written', { timeout: 0 }, async () => {
    const { output, named } = await play(createKit('filters/resources.ts'), 'pc')
    expect(named).toEqual({ start: ['fitsResources'], p: ['fitsResources'], c: [] })
    expect(output.match(/ours stands in: you have not begun it/g)).toHaveLength(5)
    expect(output).toContain('1 of your 1 function ran')
  })
})
