/**
 * Prepares the control groups of a container, such as the dev container, for a Docker engine inside it.
 *
 * Under cgroup v2, a group either has processes or hands controllers (cpu, memory) to its children. Only the machine's
 * root group may do both. A container's top group looks like the root, but is not, and it holds all the container's
 * processes. An engine that starts there cannot run a container with limits: "cannot enter cgroupv2 … threaded mode".
 * So the processes move into a child group first.
 *
 * Source: Linux `Documentation/admin-guide/cgroup-v2.rst`, "No Internal Process Constraint"; moby `hack/dind`.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** A process that starts during the move stays behind, and the kernel refuses the controllers. */
const ATTEMPTS = 10

/** Does nothing under cgroup v1, and outside a container. */
export function delegateControllers(top = '/sys/fs/cgroup'): void {
  // Every group of v2 has this file, except the machine's root.
  if (!existsSync(join(top, 'cgroup.type'))) return
  const list = (file: string) => readFileSync(join(top, file), 'utf8').split(/\s+/).filter(Boolean)
  const controllers = list('cgroup.controllers').map((name) => `+${name}`)
  for (let attempt = 1; ; attempt++) {
    try {
      mkdirSync(join(top, 'init'), { recursive: true })
      for (const pid of list('cgroup.procs')) moveProcess(pid, join(top, 'init'))
      writeFileSync(join(top, 'cgroup.subtree_control'), controllers.join(' '))
      return
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      if (code === 'EBUSY' && attempt < ATTEMPTS) continue
      throw new Error(
        `A Docker engine cannot run in this container, because its control groups cannot be changed (${message}). ` +
          'Start the container again, with --privileged.',
      )
    }
  }
}

function moveProcess(pid: string, group: string): void {
  try {
    writeFileSync(join(group, 'cgroup.procs'), `${pid}\n`, { flag: 'a' })
  } catch (error) {
    const hasEnded = (error as NodeJS.ErrnoException).code === 'ESRCH'
    if (!hasEnded) throw error
  }
}
