/**
 * A plain process: a process group of its own, and an empty environment. It keeps accidents from the judge,
 * and is no wall against malice: the code can read and write what the user can.
 */
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { killGroup, OWN_GROUP } from '#kit/system/processes.ts'
import { PROGRAM } from '../rpc/program-name.ts'
import { activityOf } from './activity.ts'
import { listenTo } from './output.ts'
import { MEMORY_FLAG, type Sandbox, type SandboxPlace } from './sandbox.ts'

export function startProcess({ program, pipes }: SandboxPlace): Sandbox {
  const child = spawn(process.execPath, [MEMORY_FLAG, join(program, PROGRAM), pipes], {
    cwd: program,
    ...OWN_GROUP,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {},
  })
  const kill = () => killGroup(child)
  return { kill, ended: listenTo(child, kill), activity: () => activityOf(child.pid) }
}
