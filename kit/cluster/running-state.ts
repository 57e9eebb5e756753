/** Which processes of a cluster run. Nothing here talks to Docker, so that commands which only look start quickly. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import { type ClusterDirectory, checkAccess, readJsonFile } from './cluster-directory.ts'
import type { ClusterState } from './supervisor.ts'

/** The state of a cluster whose supervisor runs, or undefined. Throws if it belongs to another user. */
export function runningState(directory: ClusterDirectory): ClusterState | undefined {
  checkAccess(directory)
  const state = readState(directory)
  return state && isSupervisor(state.supervisorPid) ? state : undefined
}

/** Components that still run after their supervisor was killed. They are not restarted when they exit. */
export function orphanedComponents(directory: ClusterDirectory): { readonly name: string; readonly pid: number }[] {
  const state = readState(directory)
  if (!state || state.container || isSupervisor(state.supervisorPid)) return []
  return Object.entries(state.components).flatMap(([name, { pid }]) =>
    pid !== undefined && commandLine(pid).includes(directory.root) ? [{ name, pid }] : [],
  )
}

/** A damaged file counts as none. The next start replaces it. */
function readState({ stateFile }: ClusterDirectory): ClusterState | undefined {
  const state = readJsonFile<ClusterState>(stateFile)
  const isWhole = Number.isInteger(state?.supervisorPid) && Object.values(state?.components ?? [null]).every(Boolean)
  return isWhole ? state : undefined
}

/** "" when there is no such process. */
export function commandLine(pid: number): string {
  try {
    // Small images of Linux have no `ps`.
    if (process.platform === 'linux') return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ')
    if (process.platform !== 'win32')
      return execFileSync('ps', ['-ww', '-o', 'args=', '-p', String(pid)], { encoding: 'utf8' })
    // It throws if the process is gone, and is much quicker than PowerShell.
    process.kill(pid, 0)
    const query = `[Console]::OutputEncoding = [Text.Encoding]::UTF8; (Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}').CommandLine`
    return execFileSync('powershell.exe', ['-NoProfile', '-Command', query], {
      encoding: 'utf8',
      windowsHide: true,
    }).trim()
  } catch {
    return ''
  }
}

/** The folders for a supervisor's program, as TypeScript and compiled. Its command line names one of them. */
const SUPERVISOR_PROGRAMS = ['kit/workshop/cli/', '.lab/commands/'].map((folder) => join(repositoryRoot, folder))

function isSupervisor(pid: number): boolean {
  const line = commandLine(pid)
  return pid === process.pid || SUPERVISOR_PROGRAMS.some((folder) => line.includes(folder))
}

export function noSuchComponent(component: string, known: readonly string[]): string {
  const list = known.length > 0 ? `It has ${known.join(', ')}.` : 'It has none yet.'
  return `The cluster has no component "${component}". ${list}`
}
