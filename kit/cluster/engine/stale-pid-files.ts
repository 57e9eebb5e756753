/**
 * A stopped dev container keeps `/run`, and numbers its processes from the beginning at its next start. If another process
 * then has the number in an old pid file, the engine believes that it is running already, or waits for a wrong containerd.
 */
import { readFile, rm } from 'node:fs/promises'

/** By the name of the program. */
const PID_FILES: Readonly<Record<string, string>> = {
  dockerd: '/var/run/docker.pid',
  containerd: '/var/run/docker/containerd/containerd.pid',
}

/** Removes each file unless its process really is that program. */
export async function removeStalePidFiles(files = PID_FILES): Promise<void> {
  for (const [program, file] of Object.entries(files)) {
    const pid = Number(await textOf(file))
    if ((await textOf(`/proc/${pid}/comm`)) !== program) await rm(file, { force: true })
  }
}

async function textOf(file: string): Promise<string> {
  return (await readFile(file, 'utf8').catch(() => '')).trim()
}
