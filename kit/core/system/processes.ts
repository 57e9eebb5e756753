/**
 * What differs between the processes of Linux, macOS and Windows.
 *
 * Windows has no process groups, and no signal that a process can catch: `kill` ends it at once. But there, Node puts
 * each child that is not `detached` into a job object, and the system ends such a child together with its parent.
 *
 * Source: libuv `src/win/process.c`.
 */
import { type ChildProcess, execFileSync, type SpawnOptions } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const isWindows = process.platform === 'win32'
const KERNEL_THREADS_PARENT = 2

/** Options of `spawn` for a process that `killGroup` can end. Except on Windows, Ctrl-C does not reach it. */
export const OWN_GROUP = { detached: !isWindows } satisfies SpawnOptions

/** Ends a process that was started with `OWN_GROUP`, and all that it has started. */
export function killGroup(child: ChildProcess): void {
  try {
    if (isWindows) child.kill('SIGKILL')
    else if (child.pid) process.kill(-child.pid, 'SIGKILL')
  } catch {
    // The group is gone already.
  }
}

/** A process that has ended is not alive, also if its parent has not noticed that yet. */
export function isAlive(pid: number): boolean {
  if (isWindows) return processExists(pid)
  const line = commandLine(pid)
  return line === '' ? isEnding(pid) : !line.includes('<defunct>')
}

/** On Linux, a process loses its command line before it closes its ports. They are closed when its last thread ends. */
function isEnding(pid: number): boolean {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8')
    const hasEnded = /^State:\s+[ZX]/m.test(status) && /^Threads:\s+[01]$/m.test(status)
    // A thread of the kernel has no command line, either, and may have got the id of an earlier process.
    const isOfKernel = pid === KERNEL_THREADS_PARENT || status.includes(`\nPPid:\t${KERNEL_THREADS_PARENT}\n`)
    return !hasEnded && !isOfKernel && !isThread(pid)
  } catch {
    return false
  }
}

/** Unlike `isAlive`, this starts no `ps` on macOS. But a process exists until its parent has noticed its end. */
export function processExists(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 0)
  } catch (error) {
    // The process belongs to another user.
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

/** "" when there is no such process, and on a Windows whose PowerShell may not run. */
export function commandLine(pid: number): string {
  try {
    // Small images of Linux have no `ps`.
    if (process.platform === 'linux') {
      return isThread(pid) ? '' : readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ')
    }
    if (!isWindows) return execFileSync('ps', ['-ww', '-o', 'args=', '-p', String(pid)], { encoding: 'utf8' })
    // This is much quicker than PowerShell.
    if (!processExists(pid)) return ''
    const query = `[Console]::OutputEncoding = [Text.Encoding]::UTF8; (Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}').CommandLine`
    return execFileSync('powershell.exe', ['-NoProfile', '-Command', query], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
      windowsHide: true,
    }).trim()
  } catch {
    return ''
  }
}

/** Threads take their ids from the same numbers as processes, and /proc shows them in the same way. */
function isThread(id: number): boolean {
  return !readFileSync(`/proc/${id}/status`, 'utf8').includes(`\nTgid:\t${id}\n`)
}

/** The path of a Unix socket or a named pipe with this name, for `listen` and `connect`. */
export function localSocketPath(name: string): string {
  return join(isWindows ? '\\\\.\\pipe' : tmpdir(), name)
}
