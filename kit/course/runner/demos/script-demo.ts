/** The commands of a demo, typed into a simulated cluster like the one on a step's page. */
import { createCluster } from '#simulation/cluster.ts'
import { createTerminal } from '#simulation/terminal/terminal.ts'
import type { Demo } from '#testing/demo.ts'
import { REGISTRY } from '../../registry.ts'
import type { DemoScript } from './find-demo.ts'

/** As if somebody typed the commands. Otherwise, no controller would get a turn. */
const PAUSE_MS = 1_000

/** @param files the example manifests, by path */
export function scriptDemo({ about, setUp, commands }: DemoScript, files: Record<string, string>): Demo {
  // Three members with Raft would take more time than all the rest, so only a demo that mentions etcd gets them.
  const etcd = [about, setUp, ...commands].some((text) => text.includes('etcd')) ? 'raft' : 'quick'
  return {
    about,
    async play(tell) {
      const cluster = await createCluster({ nodes: 2, etcd, seed: 1, ...REGISTRY })
      const terminal = createTerminal({ cluster, files })
      const run = async (script: string) => {
        let output = ''
        let failure: number | undefined
        await cluster.run(PAUSE_MS)
        const lastExitCode = await terminal.run(script, {
          write(text) {
            output += text
          },
          onFailure(exitCode) {
            failure ??= exitCode
          },
        })
        return { exitCode: failure ?? lastExitCode, output: output.trimEnd() }
      }
      const prepared = await run(setUp)
      if (prepared.exitCode !== 0) throw new Error(`The cluster could not be prepared: ${prepared.output}`)
      for (const command of commands) {
        tell(`$ ${command}`)
        const { exitCode, output } = await run(command)
        if (output !== '') tell(output)
        if (exitCode !== 0) tell(`(exit code ${exitCode})`)
      }
      if (cluster.errors[0]) throw cluster.errors[0]
    },
  }
}
