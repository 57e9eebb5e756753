/** Chooses the strongest sandbox for submissions that this machine supports. */
import { release } from 'node:os'
import type Dockerode from 'dockerode'
import { DEMO_IMAGE } from '#cluster/images/recipes.ts'
import { connectEngine } from './docker.ts'
import { dockerIsolation, type Isolation, namespaceIsolation, processIsolation } from './isolate.ts'
import { whyNoNamespaces } from './namespace.ts'

/** An engine that takes longer to say that it is there is too busy for a sandbox for each test file. */
const PING_MS = 10_000

export async function strongestIsolation(platform = process.platform): Promise<Isolation> {
  // The image is made of this machine's programs, and named pipes do not reach into the virtual machine of Docker on a
  // Mac.
  if (platform !== 'linux') return processIsolation
  if (!(await engineAnswers()) || !(await suitsSandboxes(await connectEngine(), () => !whyNoNamespaces())))
    return whyNoNamespaces() ? processIsolation : namespaceIsolation
  // Only here: it needs a part of the kubelet, which a kit for a single lab may lack.
  const { ensureImages } = await import('#cluster/images/ensure-images.ts')
  await ensureImages(await connectEngine(0), undefined, [DEMO_IMAGE])
  return dockerIsolation
}

async function engineAnswers(): Promise<boolean> {
  try {
    await (await connectEngine(PING_MS)).ping()
    return true
  } catch {
    return false
  }
}

/**
 * Whether this engine's containers are the best sandboxes here. The judge talks to a sandbox through named pipes, which
 * need a common kernel. It also reads the CPU time of the sandbox's process, to tell an endless loop from a busy machine.
 */
export async function suitsSandboxes(docker: Dockerode, hasNamespaces: () => boolean): Promise<boolean> {
  // It needs a part of the kubelet, too.
  const { isEngineHere, isRootless } = await import('#cluster/engine/engine-place.ts')
  // The check may fail because the engine makes no networks, but sandboxes need none.
  if (await isEngineHere(docker).catch(() => false)) return true
  if ((await docker.info()).KernelVersion !== release()) return false
  // What remains is a rootless engine, or one like Docker Desktop in WSL, whose processes we cannot see. There, an
  // endless loop counts as a timeout, which is still better than having no sandbox.
  return (await isRootless(docker)) || !hasNamespaces()
}

/** Why `strongestIsolation` has found only a plain process, and what to do. */
export function whyNoSandbox(platform = process.platform): string {
  if (platform === 'linux') {
    return (
      `No Docker engine answers on this machine, and ${whyNoNamespaces()}. An engine in a virtual machine, such as ` +
      'Docker Desktop, does not count. docs/grading-reference.md says what to do.'
    )
  }
  return (
    'The sandboxes need Linux, also where Docker runs. Open this folder in its dev container (.devcontainer), and ' +
    'run the same command there. Or let a cluster judge: --on-cluster --image NAME.'
  )
}
