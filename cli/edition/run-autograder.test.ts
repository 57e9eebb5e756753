/** The script that Gradescope runs, with a stand-in for the checker. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { writeFiles } from '#kit/system/file-tree.ts'
import { template } from './texts.ts'

const PREVIOUS = [
  { submission_time: '2026-03-02T10:00:00.087023-07:00', score: '80.0' },
  { submission_time: '2026-03-03T10:00:00.087023-07:00', score: 0, autograder_error: true },
  { submission_time: '2026-03-04T10:00:00.087023-07:00', score: null },
  { submission_time: '2026-03-01T10:00:00.087023-07:00', score: 100 },
]

function resultWith(checker: string, previous: readonly object[] = PREVIOUS): unknown {
  const folder = mkdtempSync(join(tmpdir(), 'run-autograder-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFiles(folder, [
    ...['run_autograder', 'write-result.mjs'].map((name) => [`source/${name}`, template(name)] as const),
    ['source/labs.txt', '3'],
    ['source/cli/start.mjs', checker],
    ['submission_metadata.json', JSON.stringify({ previous_submissions: previous })],
  ])
  mkdirSync(join(folder, 'results'))
  const env = { ...process.env, AUTOGRADER: folder }
  execFileSync('bash', [join(folder, 'source/run_autograder')], { env, stdio: 'pipe' })
  return JSON.parse(readFileSync(join(folder, 'results/results.json'), 'utf8'))
}

// Gradescope's machines run Linux, and a Mac lacks the program `timeout`.
describe.runIf(process.platform === 'linux')('run_autograder', () => {
  it("writes the checker's result, also a lower one", () => {
    expect(resultWith('console.log(\'{"score": 0, "tests": []}\'); process.exitCode = 1')).toEqual({
      score: 0,
      tests: [],
    })
  })

  it.each([
    ['prints nothing', 'process.exitCode = 1'],
    ['is killed while it prints', 'console.log(\'{"sco\'); process.kill(process.pid, "SIGKILL")'],
  ])('keeps the previous points if the checker %s', (_, checker) => {
    expect(resultWith(checker)).toMatchObject({
      score: 80,
      output: expect.stringMatching(/failed.*keep the 80 points/),
    })
  })

  it('says why the checker has refused a first submission', () => {
    const result = resultWith('console.error("There are several."); process.exitCode = 2', [])
    expect(result).toMatchObject({ score: 0, output: expect.stringContaining('There are several. Submit again') })
  })
})
