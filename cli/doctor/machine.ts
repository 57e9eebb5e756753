/** Programs, room and rights on this machine. (No zx here: the labs also run on Windows, which has no Bash.) */

import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync, statfsSync } from 'node:fs'
import { createServer } from 'node:net'
import { availableParallelism, devNull } from 'node:os'
import { join } from 'node:path'
import { otherClusterWarning } from '#cluster/operations/other-cluster.ts'
import { howToTakeBack } from '#cluster/processes/rights.ts'
import { versionNumber } from '#course/version-number.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { availableMemoryBytes } from '#kit/system/memory.ts'

/** One thing that something needs, and whether this machine has it. */
export interface Finding {
  readonly what: string
  /** `limited`: something is optional, or not tried. `failed`: a cluster starts, but its pods do not work. */
  readonly verdict: 'fine' | 'limited' | 'failed' | 'missing'
  readonly found: string
  /** What to do; only when it is not fine. */
  readonly remedy?: string
}

export const MIB = 2 ** 20
const NEEDED_DISK_MIB = 1024
export const NEEDED_MEMORY_MIB = 1500

export function kit(): Finding {
  return { what: 'Brain & Muscle', verdict: 'fine', found: `version ${versionNumber()}` }
}

export function node(): Finding {
  return {
    what: 'Node.js',
    verdict: 'fine',
    found: `${process.versions.node} on ${process.platform} ${process.arch}, ${availableParallelism()} processors`,
  }
}

export function program(name: string, args: readonly string[], purpose: string, source: string): Finding {
  // The kubectl of Google's Cloud SDK contacts the current cluster even for "version --client".
  const env = { ...process.env, KUBECONFIG: devNull }
  const result = spawnSync(name, args, { encoding: 'utf8', timeout: 20_000, env })
  if (result.status === 0) {
    const version = /v?\d+\.\d+(\.\d+)?/.exec(result.stdout)?.[0] ?? 'here'
    return { what: name, verdict: 'fine', found: version }
  }
  return { what: name, verdict: 'limited', found: 'not installed', remedy: `Needed ${purpose}. ${source}` }
}

export function otherCluster(): Finding[] {
  const remedy = otherClusterWarning()
  return remedy ? [{ what: 'kubeconfig', verdict: 'limited', found: 'names another cluster', remedy }] : []
}

export async function port(number: number): Promise<Finding> {
  const what = `Port ${number}`
  const free = await new Promise<boolean>((resolve) => {
    const server = createServer()
    server.on('error', () => resolve(false))
    server.listen(number, '127.0.0.1', () => server.close(() => resolve(true)))
  })
  if (free) return { what, verdict: 'fine', found: 'free' }
  const remedy =
    'A cluster of yours may be running (npm run cluster -- status). npm start then uses the next free port, or one that you choose, as in: npm start -- --port 7443'
  return { what, verdict: 'limited', found: 'in use', remedy }
}

export function disk(what = 'Disk', directory = repositoryRoot): Finding {
  const { bavail, bsize } = statfsSync(directory)
  const freeMib = Math.floor((bavail * bsize) / MIB)
  const finding = { what, found: `${freeMib} MiB free on this machine` }
  if (freeMib >= NEEDED_DISK_MIB) return { ...finding, verdict: 'fine' }
  return {
    ...finding,
    verdict: 'missing',
    remedy: `Images and data need ${NEEDED_DISK_MIB} MiB. Free some space on the disk of ${directory}.`,
  }
}

export function memory(): Finding {
  const freeMib = Math.floor(availableMemoryBytes() / MIB)
  const finding = { what: 'Memory', found: `about ${freeMib} MiB available` }
  if (freeMib >= NEEDED_MEMORY_MIB) return { ...finding, verdict: 'fine' }
  const remedy = `A cluster has eleven processes and needs about ${NEEDED_MEMORY_MIB} MiB. A smaller one needs less: npm start -- --nodes 1 --etcd-members 1`
  return { ...finding, verdict: 'limited', remedy }
}

/** A start with sudo leaves data that the user may not read. */
export function rights(root = repositoryRoot): Finding {
  const what = 'Data'
  const clusters = join(root, '.cluster')
  const directories = existsSync(clusters)
    ? [clusters, ...listFolder(clusters).map((name) => join(clusters, name))]
    : []
  const closed = directories.find((directory) => !mayUse(directory))
  if (!closed) return { what, verdict: 'fine', found: directories.length > 0 ? 'yours' : 'none yet' }
  const remedy = `This happens after a start with sudo. ${howToTakeBack(closed)}`
  return { what, verdict: 'missing', found: `${closed} belongs to another user`, remedy }
}

function mayUse(path: string): boolean {
  try {
    accessSync(path, constants.R_OK | constants.W_OK)
    return true
  } catch {
    return false
  }
}
