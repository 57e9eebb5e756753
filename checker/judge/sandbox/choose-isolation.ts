/** Chooses the strongest sandbox for submissions that this machine supports. */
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
  try {
    await (await connectEngine(PING_MS)).ping()
  } catch {
    return whyNoNamespaces() ? processIsolation : namespaceIsolation
  }
  // Only here: it needs a part of the kubelet, which a kit for a single lab may lack.
  const { ensureImages } = await import('#cluster/images/ensure-images.ts')
  await ensureImages(await connectEngine(0), undefined, [DEMO_IMAGE])
  return dockerIsolation
}

/** Why `strongestIsolation` has found only a plain process, and what to do. */
export function whyNoSandbox(platform = process.platform): string {
  if (platform === 'linux')
    return `No Docker engine answers, and ${whyNoNamespaces()}. docs/grading-reference.md says what to do.`
  return (
    'The sandboxes need Linux, also where Docker runs. Open this folder in its dev container (.devcontainer), and ' +
    'run the same command there. Or let a cluster judge: --on-cluster --image NAME.'
  )
}
