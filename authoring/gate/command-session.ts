/**
 * Runs many commands in one process, for tests of what commands print: most of a command's processor time is spent on loading Node and
 * Vitest. `runCommand` also tests how a command starts, and how it explains errors.
 */
import { fork } from 'node:child_process'
import { join } from 'node:path'
import { type CommandResult, outsideOfTests } from './command-line.ts'

export interface CommandSession {
  /** One at a time. */
  run(...args: string[]): Promise<CommandResult>
  close(): Promise<void>
}

const END = '--- end of the command ---'

/** @param root of a repository whose commands to run */
export function startCommandSession(root: string): CommandSession {
  const child = fork(join(import.meta.dirname, 'session-process.mjs'), {
    cwd: root,
    silent: true,
    execArgv: [],
    env: { ...outsideOfTests(), NO_COLOR: '1' },
  })
  const output = { stdout: '', stderr: '' }
  let check = () => {}
  for (const name of ['stdout', 'stderr'] as const) {
    child[name]!.setEncoding('utf8').on('data', (text: string) => {
      output[name] += text
      check()
    })
  }
  const ended = new Promise<void>((resolve) => child.on('close', () => resolve()))
  const failed = async () => {
    await ended
    throw new Error(`The session has ended:\n${output.stderr}`)
  }
  return {
    run(...args) {
      Object.assign(output, { stdout: '', stderr: '' })
      const result = new Promise<CommandResult>((resolve) => {
        check = () => {
          const [stdout, exitCode] = output.stdout.split(END)
          const [stderr, again] = output.stderr.split(END)
          if (exitCode?.endsWith('\n') && again?.endsWith('\n')) {
            resolve({ exitCode: Number(exitCode), stdout: stdout!, stderr: stderr! })
          }
        }
      })
      child.send({ args, end: END })
      return Promise.race([result, failed()])
    },
    close() {
      child.kill()
      return ended
    },
  }
}
