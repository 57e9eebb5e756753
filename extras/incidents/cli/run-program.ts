/** Bundles `program.ts` with some files of the solutions replaced, and gives it a task. */
import { spawn } from 'node:child_process'
import { mkdirSync, openSync } from 'node:fs'
import { join, relative } from 'node:path'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { replaceFile } from '#kit/system/files.mjs'
import { type BuildFailure, bundle, REQUIRE } from '#loading/bundle.mjs'
import { ensureCurrent } from '#loading/cache.mjs'
import { embedSchemas } from '#loading/plugins/embed-schemas.ts'
import { ownPlaces } from '#loading/plugins/own-places.mjs'
import { smallDockerClient } from '#loading/plugins/small-docker-client.mjs'
import { FOLDER, PROGRAMS, placesOf, SERVER_LOG } from './places.ts'
import type { Results, Task, TaskResult } from './program.ts'

/** Far longer than the replay of the longest incident takes. */
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
const TIMEOUT_MS = 10 * 60_000
/** Changed code starts from the beginning, which takes seconds. */
const TIMEOUT_WITH_CODE_MS = 2 * 60_000

/** `task.code` has all files that differ from the solutions. The process of the task "serve" keeps running. */
export async function runProgram<Do extends keyof Results>(
  task: Task & { readonly do: Do },
): Promise<Results[Do] & { readonly pid: number }> {
  mkdirSync(FOLDER, { recursive: true, mode: 0o700 })
  const program = await bundleProgram(task)
  const isServer = task.do === 'serve'
  const logFile = isServer ? SERVER_LOG : join(FOLDER, 'check.log')
  const log = openSync(logFile, 'w')
  const child = spawn(process.execPath, [program], {
    stdio: ['ignore', log, log, 'ipc'],
    detached: isServer,
    windowsHide: true,
  })
  const end = () => child.kill('SIGKILL')
  const interrupt = () => {
    end()
    process.exit(130)
  }
  for (const signal of SIGNALS) process.once(signal, interrupt)
  const timeoutMs = task.code && task.moves.length === 0 ? TIMEOUT_WITH_CODE_MS : TIMEOUT_MS
  let timer: NodeJS.Timeout | undefined
  const outcome = await new Promise<TaskResult>((resolve) => {
    timer = setTimeout(resolve, timeoutMs, {
      failure: `it took more than ${timeoutMs / 60_000} minutes. Is there an endless loop?`,
    })
    child.once('message', resolve).once('error', ({ message }) => resolve({ failure: message }))
    child.once('close', () => resolve({ failure: 'its process has ended' }))
    child.send({ ...task, code: undefined }, () => {})
  })
  clearTimeout(timer)
  for (const signal of SIGNALS) process.off(signal, interrupt)
  if ('failure' in outcome) {
    end()
    throw new Error(`The cluster could not be run: ${outcome.failure}\nIts log is ${relative('.', logFile)}`)
  }
  if (child.connected) child.disconnect()
  child.unref()
  return { ...(outcome.result as Results[Do]), pid: child.pid! }
}

async function bundleProgram({ incident, code = {}, do: task }: Task): Promise<string> {
  const replaced = new Map(Object.entries(code).map(([path, text]) => [join(root, 'solutions', path), text]))
  const name = replaced.size === 0 ? 'solutions' : task
  const program = join(PROGRAMS, `${name}.mjs`)
  const cached = { record: join(PROGRAMS, `${name}.json`), root, variant: JSON.stringify(code) }
  await ensureCurrent(cached, async () => {
    const { text, sources } = await bundle({
      runsIn: 'node',
      replaced,
      absWorkingDir: root,
      entryPoints: [join(import.meta.dirname, 'program.ts')],
      banner: { js: REQUIRE },
      plugins: [embedSchemas, ownPlaces, smallDockerClient],
    }).catch((error: BuildFailure) => {
      const [first] = error.errors ?? []
      if (!first?.location || replaced.size === 0) throw error
      const file = first.location.file.replace('solutions', relative('.', placesOf(incident).code))
      throw new Error(`${file}:${first.location.line}: ${first.text}`)
    })
    replaceFile(program, text)
    return sources
  })
  return program
}
