/** The program of a Worker: a cluster that runs what somebody has written, and the solutions for the rest. */

import type { Host } from '#pages/linker/program.ts'
import { compileOwnFile } from '../workers/own-files.ts'
import type { ClusterSign, ClusterToRun } from './messages.ts'
import type { CreateScenario } from './scenario.ts'

export async function run(options: ClusterToRun, host: Host): Promise<void> {
  for (const [path, text] of Object.entries(options.files)) host.define(path, compileOwnFile(path, text))
  // Only now: the components must find these files.
  const { serveCluster } = await import('./serve-cluster.ts')
  const { scenario } = options
  const module = scenario && ((await host.load(scenario.module)) as { createScenario: CreateScenario<unknown> })
  const tell = (news: unknown) => host.say({ news } satisfies ClusterSign)
  await serveCluster(host, options, module?.createScenario(scenario?.input, tell))
}
