/**
 * A plain process: a process group of its own, and an empty environment. Node's permission model lets it write only to
 * its pipes. That stops accidents, but is no wall against malice, as Node's manual says, too.
 */
import { spawn } from 'node:child_process'
import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { killGroup, OWN_GROUP } from '#kit/system/processes.ts'
import { PROGRAM } from '../rpc/program-name.ts'
import { activityOf } from './activity.ts'
import { listenTo } from './output.ts'
import { MEMORY_FLAG, type Sandbox, type SandboxPlace } from './sandbox.ts'

export function startProcess(place: SandboxPlace): Sandbox {
  const { program, packages } = place
  // Node compares the paths as texts. The temporary folder is behind a link on macOS, and may have a short name on Windows.
  const pipes = realpathSync.native(place.pipes)
  // Only the bundler has packages. It must start esbuild, and runs none of the submission's code.
  const permissions = packages ? [] : permissionFlags(pipes)
  const child = spawn(process.execPath, [MEMORY_FLAG, ...permissions, join(program, PROGRAM), pipes], {
    cwd: program,
    ...OWN_GROUP,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {},
  })
  const kill = () => killGroup(child)
  return { kill, ended: listenTo(child, kill), activity: () => activityOf(child.pid) }
}

/** @param writable a folder, by its real path */
export function permissionFlags(writable: string): string[] {
  return ['--permission', '--allow-fs-read=*', `--allow-fs-write=${writable}`]
}
