/** The table `kube-proxy` of nftables in a node container's network stack. */
import type Dockerode from 'dockerode'
import type { NftApplier } from '#kit/contracts/nft-table.ts'
import { execInContainer } from './container-exec.ts'

/** @param family for IPv6: "ip6" */
export function createNodeNftables(docker: Dockerode, container: string, family = 'ip'): NftApplier {
  const run = (input: string, ...command: string[]) => execInContainer(docker, container, command, input)
  return {
    async list() {
      const { exitCode, stdout, stderr } = await run('', 'nft', 'list', 'table', family, 'kube-proxy')
      if (exitCode === 0) return stdout
      if (stderr.includes('No such file')) return undefined
      throw new Error(`nft in ${container} exited with ${exitCode}: ${stderr || stdout}`)
    },
    async apply(text) {
      const { exitCode, stdout, stderr } = await run(text, 'nft', '-f', '-')
      if (exitCode !== 0) throw new Error(`nft in ${container} exited with ${exitCode}: ${stderr || stdout}`)
    },
  }
}

/**
 * Throws unless the node's kernel has `fib`, which the rules of node ports and load balancers need. Some kernels of WSL
 * lack it, and `nft` takes all rules or none, so one such Service would freeze the rules of all others.
 */
export async function demandNftables(docker: Dockerode, container: string, isDual: boolean): Promise<void> {
  const trial = (isDual ? ['ip', 'ip6'] : ['ip'])
    .map((family) => `table ${family} trial {\n  chain trial {\n    fib saddr type local accept\n  }\n}\n`)
    .join('')
  const { exitCode, stderr } = await execInContainer(docker, container, ['nft', '--check', '-f', '-'], trial)
  if (exitCode === 0) return
  throw new Error(
    `--proxy-mode nftables does not work with this Docker engine, because a node refuses a rule with "fib":\n` +
      `${stderr.trim()}\nStart without this option, to use iptables. On Windows, "wsl --update" gets a newer kernel.`,
  )
}
