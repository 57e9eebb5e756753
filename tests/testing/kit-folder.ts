/**
 * A temporary folder for the kit's commands, as a second copy of the kit: they keep their data there.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'

export interface CommandRun {
  readonly process: ChildProcess
  /** Standard output and standard error so far. */
  output(): string
  /** Resolves when the output matches. Rejects when the command ends without. */
  says(text: RegExp): Promise<void>
  readonly exitCode: Promise<number | null>
}

export interface KitFolder {
  readonly path: string
  /** As `npm start`, `npm run cluster -- …` and so on: the words after `start.mjs`. */
  run(args: readonly string[], environment?: NodeJS.ProcessEnv): CommandRun
  /** The same with a clock that starts on another day: "2028-02-01 10:00:00". Needs the tool `faketime`. */
  runOn(day: string, args: readonly string[]): CommandRun
  /** A command line for bash, with its own process group, so that a test can send Ctrl-C to it. */
  shell(command: string, environment?: NodeJS.ProcessEnv): CommandRun
  /** The same in a pseudo-terminal. To kill its process is like closing the window. */
  runInTerminal(args: readonly string[]): CommandRun
  remove(): void
}

const START = join(repositoryRoot, 'cli/start.mjs')

export function createKitFolder(): KitFolder {
  const path = realpathSync(mkdtempSync(join(tmpdir(), 'kit-folder-')))
  symlinkSync(join(repositoryRoot, 'node_modules'), join(path, 'node_modules'))
  const start = (command: string, args: readonly string[], environment: NodeJS.ProcessEnv = {}): CommandRun =>
    follow(spawn(command, args, { cwd: path, env: { ...process.env, NO_COLOR: '1', ...environment } }))
  return {
    path,
    run: (args, environment) => start(process.execPath, [START, ...args], environment),
    runOn: (day, args) => start('faketime', [day, process.execPath, START, ...args]),
    shell: (command, environment) => runShell(path, command, { ...process.env, NO_COLOR: '1', ...environment }),
    runInTerminal: (args) => start('script', ['-qec', [process.execPath, START, ...args].join(' '), '/dev/null']),
    remove: () => rmSync(path, { recursive: true, force: true }),
  }
}

/** A command line for bash, with its own process group. */
export function runShell(folder: string, command: string, environment: NodeJS.ProcessEnv): CommandRun {
  return follow(
    spawn('bash', ['-c', command], {
      cwd: folder,
      env: environment,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    }),
  )
}

function follow(child: ChildProcess): CommandRun {
  let output = ''
  const listeners = new Set<() => void>()
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on('data', (text: Buffer) => {
      output += text.toString()
      for (const listener of listeners) listener()
    })
  }
  const exitCode = new Promise<number | null>((resolve) => child.once('close', resolve))
  return {
    process: child,
    output: () => output,
    exitCode,
    says: (text) =>
      new Promise((resolve, reject) => {
        const look = (): void => {
          if (text.test(output)) resolve()
        }
        listeners.add(look)
        void exitCode.then((code) => reject(new Error(`exited with ${code} before the output ${text}:\n${output}`)))
        look()
      }),
  }
}
