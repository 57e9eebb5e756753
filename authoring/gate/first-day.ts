/** The real commands in a learner's copy of the kit, for the tests of a first day. They also run on macOS and Windows. */
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { readFileSync, rmSync, symlinkSync, unlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect } from 'vitest'
import { createLearnersCopy } from '#tests/testing/learners-copy.ts'
import { outsideOfTests } from './command-line.ts'

/** Call it at the top of a test file. The copy is removed after the file's last test. */
export function beginFirstDay() {
  // As on a Mac, the commands reach the temporary folder through a link. Windows does not read TMPDIR.
  const TMPDIR = join(tmpdir(), `link-${randomBytes(4).toString('hex')}`)
  const root = createLearnersCopy()
  if (process.platform !== 'win32') symlinkSync(tmpdir(), TMPDIR)
  afterAll(() => {
    if (process.platform !== 'win32') unlinkSync(TMPDIR)
    rmSync(root, { recursive: true, force: true, maxRetries: 10 })
  })

  const read = (path: string) => readFileSync(join(root, path), 'utf8')

  function environment(): NodeJS.ProcessEnv {
    // `down` looks for containers, and must leave those of the machine's engine alone.
    return { ...outsideOfTests(), TMPDIR, NO_COLOR: '1', DOCKER_HOST: `unix://${join(root, 'no-engine')}` }
  }

  /** As `npm run` starts a command. */
  function start(...args: string[]) {
    const child = spawn(process.execPath, ['cli/start.mjs', ...args], { cwd: root, env: environment() })
    let stdout = ''
    let output = ''
    child.stdout.on('data', (text) => (stdout += text))
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
    const exitCode = new Promise((resolve) => child.on('close', resolve))
    return {
      type: (line: string) => child.stdin.write(`${line}\n`),
      output: () => output,
      /** Ends the input, and waits for one of these exit codes. Resolves with the standard output. */
      async endsWith(...expected: number[]): Promise<string> {
        child.stdin.end()
        const actual = await exitCode
        expect(expected, `${args.join(' ')}\n${output}`).toContain(actual)
        return stdout
      },
    }
  }

  return { root, read, environment, start }
}
