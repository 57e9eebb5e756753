/** The phases of a boot on the screen: a line for each one that is over, and the moving line for the current one. */

import type { BootResult, Cluster } from '#cluster/boot/boot.ts'
import type { BootPhase } from '#cluster/boot/boot-context.ts'
import { createProgressLine } from '#course/terminal/progress-line.ts'
import { paint } from '#course/terminal/stdout-paint.ts'
import type { UpFlags } from '../cluster-options.ts'

/** Resolves or rejects as the boot does, after the list has shown its end. */
export async function bootWithProgress(cluster: Cluster, flags: UpFlags): Promise<BootResult> {
  const titles: Record<BootPhase, string> = {
    runtime:
      flags.runtime === 'fake'
        ? 'Containers are simulated, so no container engine is needed'
        : 'Docker engine and images',
    files: `Certificates and programs${flags.mine ? ` with lab ${flags.mine} from labs/` : ''}`,
    host: 'The components run in a container',
    components: 'etcd, API server, scheduler, controllers, kubelets, kube-proxies',
    nodes: 'Nodes become ready',
  }
  const progress = createProgressLine(process.stdout)
  let current: BootPhase = 'runtime'
  let shown = ''
  const endPhase = (isDone: boolean) => {
    progress.clear()
    console.log(`${isDone ? paint.good('✔') : paint.bad('✖')} ${titles[current]}`)
  }
  const show = (phase: BootPhase, detail?: string) => {
    if (phase !== current) endPhase(true)
    current = phase
    const text = detail ? `${titles[phase]}: ${detail}` : titles[phase]
    if (process.stdout.isTTY) progress.show(text)
    else if (text !== shown) console.log(`❯ ${text}`)
    shown = text
  }
  let result: BootResult | undefined
  try {
    result = await cluster.start(show)
    return result
  } finally {
    endPhase(result?.ready === true)
  }
}
