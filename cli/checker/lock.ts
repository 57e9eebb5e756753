/**
 * Only one run at a time uses a folder of results, because each rewrites its history.
 *
 * A run first leaves a file with its process id, and then looks for those of others. So of two runs, at least one sees
 * the other. This needs no hard links, which a USB stick may lack.
 */
import { mkdirSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '#course/terminal/usage-error.ts'
import { commandLine, isAlive } from '#kit/system/processes.ts'
import { writeWhole } from '../../checker/grade/store.ts'

export const LOCK_FILE = /^\.running-(\d+)$/

export async function withLockedResults<Result>(folder: string, work: () => Promise<Result>): Promise<Result> {
  const isNew = mkdirSync(folder, { recursive: true }) !== undefined
  const own = join(folder, `.running-${process.pid}`)
  writeWhole(own, commandLine(process.pid))
  try {
    for (const name of readdirSync(folder)) {
      const pid = Number(LOCK_FILE.exec(name)?.[1])
      if (!pid || pid === process.pid) continue
      if (isHeld(join(folder, name), pid)) {
        throw new UsageError(`Another run (process ${pid}) is using ${folder}. Try again when it has ended.`)
      }
      rmSync(join(folder, name), { force: true })
    }
    return await work()
  } finally {
    rmSync(own, { force: true })
    if (isNew && readdirSync(folder).length === 0) rmdirSync(folder)
  }
}

/** The command line tells a killed run from a later process that has got its id. */
function isHeld(file: string, pid: number): boolean {
  try {
    return isAlive(pid) && readFileSync(file, 'utf8') === commandLine(pid)
  } catch {
    // That run has just ended.
    return false
  }
}
