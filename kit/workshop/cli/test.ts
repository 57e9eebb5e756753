/**
 * `npm test [-- [--quick | --sampled | --all] <file or word> …]`: tests the kit itself: our solutions of all labs, the
 * tools, the course material, and the cluster with Docker. To test your own code, use `npm run lab`.
 *
 * With --quick it takes less than a minute and needs nothing but Node.js. It runs the labs' unit tests, and checks the
 * stubs and the guides.
 *
 * With --all, the slow tests follow, and then a list of the slowest files. The slow tests run alone with
 * `npm run soak -- tests`, or when you name one of them.
 *
 * With --sampled, it runs the same files as with --all, or those that you name. A test with many cases then runs only
 * the sample that `kit/testing/samples.ts` lists, and the run says what it has left out. CI does this.
 *
 * The last line is always `N passed, N failed, N skipped`, and the exit code is 0 only when something passed and
 * nothing failed. A test file that does not load, and an error that no test waited for, count as failed.
 */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Writable } from 'node:stream'
import { type InlineConfig, parseCLI, startVitest, type TestModule, type Vitest } from 'vitest/node'
import { listFiles } from '#course/stubs/stub-tree.ts'
import { UsageError } from '#course/terminal/usage-error.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { beginSampling, describeLeftOut } from '#testing/sampling.ts'
import { prepareTools } from './prepare-tools.ts'
import { describeSlowest, reportFailuresAtOnce } from './test-reports.ts'

export async function main(args: string[]): Promise<number> {
  // Without this, the tests of the labs would judge the learner's files: see vitest.config.ts.
  process.env.TEST_SOLUTIONS = '1'
  // Tests keep here what several of them need, such as the site.
  const runFolder = mkdtempSync(join(tmpdir(), 'test-run-'))
  process.env.TEST_RUN_FOLDER = runFolder
  process.once('exit', () => rmSync(runFolder, { recursive: true, force: true }))

  const isSampled = args.includes('--sampled')
  if (isSampled && args.includes('--all')) throw new UsageError('Choose one of --all and --sampled.')
  const samplesLog = join(runFolder, 'samples')
  if (isSampled) beginSampling(samplesLog)

  const withSlow = args.length === 1 && (args[0] === '--all' || isSampled)
  const chosen = args.filter((arg) => arg !== '--sampled')
  const runs = args.length === 0 || withSlow ? await runUsual() : [await runChosen(chosen)]
  if (withSlow) runs.push(await runProject('slow*'))
  const modules = runs.flatMap((vitest) => vitest.state.getTestModules())
  if (withSlow) console.log(describeSlowest(modules))
  if (isSampled) console.log(describeLeftOut(samplesLog))
  const counts = count(modules)
  const failed = counts.failed + runs.flatMap((vitest) => vitest.state.getUnhandledErrors()).length
  console.log(`${counts.passed} passed, ${failed} failed, ${counts.skipped} skipped`)
  return failed === 0 && counts.passed > 0 ? 0 : 1
}

async function runChosen(args: readonly string[]): Promise<Vitest> {
  const isQuick = args.includes('--quick')
  if (!isQuick) await prepareTools(console.error)
  const { filter, options } = parseCLI(['vitest', 'run', ...args.filter((arg) => arg !== '--quick')])
  const files = isQuick && filter.length === 0 ? quickFiles() : filter
  return startVitest('test', files, { ...options, root: repositoryRoot, watch: false })
}

/** The test files that show most in the shortest time. */
function quickFiles(): string[] {
  const ofLabs = listFiles(join(repositoryRoot, 'labs'), true).filter((path) =>
    /(?<!\.wire|\.docker)\.test\.ts$/.test(path),
  )
  return [...ofLabs.map((path) => `labs/${path}`), 'gate/stubs.test.ts', 'gate/guides.test.ts']
}

/** @param output takes Vitest's own report. Failures are always printed at once. */
function runProject(project: string, output?: Writable): Promise<Vitest> {
  const reporters: InlineConfig['reporters'] = [
    ['default', output ? { summary: false } : {}],
    reportFailuresAtOnce(console.log),
  ]
  const streams = output && { stdout: output, stderr: output }
  return startVitest('test', [], { root: repositoryRoot, watch: false, project, reporters }, undefined, streams)
}

/**
 * Three Vitests run side by side. The gate needs no tools, so it begins while they are installed. Tests with Docker run
 * one at a time and mostly wait for containers. The reports of these two follow that of the others.
 */
async function runUsual(): Promise<Vitest[]> {
  const startBeside = (project: string) => {
    const output = new LaterOutput()
    return { output, ended: runProject(project, output) }
  }
  const gate = startBeside('alone')
  await prepareTools(console.error)
  const docker = startBeside('docker')
  const runs = [await runProject('shared')]
  for (const { output, ended } of [gate, docker]) {
    output.show()
    runs.push(await ended)
  }
  return runs
}

/** Keeps what is written until it may be shown; from then on, shows it at once. */
class LaterOutput extends Writable {
  #kept: string[] | undefined = []

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    if (this.#kept) this.#kept.push(String(chunk))
    else process.stdout.write(chunk)
    done()
  }

  /** Vitest pipes the output of each worker into this stream, and a pipe ends its target. Other workers write on. */
  override end(): this {
    return this
  }

  show(): void {
    process.stdout.write(this.#kept?.join('') ?? '')
    this.#kept = undefined
  }
}

function count(modules: readonly TestModule[]): { passed: number; failed: number; skipped: number } {
  const counts = { passed: 0, failed: 0, skipped: 0 }
  for (const module of modules) {
    for (const test of module.children.allTests()) {
      const { state } = test.result()
      counts[state === 'pending' ? 'failed' : state]++
    }
    if (module.state() === 'failed' && [...module.children.allTests('failed')].length === 0) counts.failed++
  }
  return counts
}
