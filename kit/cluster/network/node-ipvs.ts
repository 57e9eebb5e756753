/** IPVS in a node container's network stack, through the program `ipvsadm` in it, and the checks that it can work. */
import { existsSync } from 'node:fs'
import { release } from 'node:os'
import type Dockerode from 'dockerode'
import type { Protocol } from '#kit/contracts/proxy.ts'
import type { IpvsApplier, RealServer, VirtualServer } from '#proxy/given/ipvs/virtual-server.ts'
import { demandProgram, runProgram } from '../images/host-program.ts'
import { NODE_IMAGE } from '../images/recipes.ts'
import { runInContainer } from '../images/run-in-container.ts'
import { SERVICE_CIDR } from './cluster-services.ts'
import { execInContainer } from './container-exec.ts'
import { CLUSTER_LABEL } from './network.ts'

export const IPVS_SYSCTLS = {
  // Without connection tracking, iptables could neither masquerade a connection of IPVS nor recognise its replies.
  'net.ipv4.vs.conntrack': '1',
  // A UDP client of a deleted real server gets another one.
  'net.ipv4.vs.expire_nodest_conn': '1',
  // So does a client with session affinity, for its new connections, once its real server has the weight 0.
  'net.ipv4.vs.expire_quiescent_template': '1',
}

const WAYS_OUT =
  'Start without this option, to use iptables. Or add --runtime fake: kube-proxy then keeps the table in memory, and ' +
  'logs its commands.'

export function createNodeIpvs(docker: Dockerode, container: string): IpvsApplier {
  async function ipvsadm(option: string, input?: string): Promise<string> {
    const { exitCode, stdout, stderr } = await execInContainer(docker, container, ['ipvsadm', option], input)
    // The exit code of --restore is only that of its last command.
    if (exitCode === 0 && stderr === '') return stdout
    throw new Error(`ipvsadm ${option} in ${container} failed: ${(stderr || stdout).trim()}`)
  }
  return {
    list: async () => parseIpvsTable(await ipvsadm('-Ln')),
    async restore(text) {
      await ipvsadm('--restore', `${text.trim()}\n`)
    },
  }
}

/** Reads the lines `TCP  10.96.5.1:80 rr persistent 600` and `  -> 10.244.1.5:8080  Masq  1  2  0` of `ipvsadm -Ln`. */
export function parseIpvsTable(text: string): VirtualServer[] {
  const servers: (VirtualServer & { realServers: RealServer[] })[] = []
  for (const line of text.split('\n')) {
    const [first = '', address = '', , weight, active, inactive] = line.trim().split(/\s+/)
    if (['TCP', 'UDP', 'SCTP'].includes(first)) {
      const affinitySeconds = Number(/ persistent (\d+)/.exec(line)?.[1] ?? 0)
      servers.push({ protocol: first as Protocol, address, affinitySeconds, realServers: [] })
    } else if (first === '->') {
      // A connection that one side has closed is inactive, but the other side may still be sending.
      const connections = Number(active) + Number(inactive)
      servers.at(-1)?.realServers.push({ address, weight: Number(weight), connections })
    }
  }
  return servers
}

/** Whether the kernel of this machine has IPVS, or can load it. */
export async function hasIpvs(): Promise<boolean> {
  return existsSync('/proc/net/ip_vs') || (await runProgram('modprobe', ['--dry-run', 'ip_vs'])).ok
}

/** Throws if real nodes cannot have IPVS, as far as that is known before anything is started. */
export async function checkIpvs(inContainer: boolean): Promise<void> {
  if (inContainer) {
    throw new Error(
      '--proxy-mode ipvs does not work with this Docker engine: the components run in a container, whose image has no ' +
        `ipvsadm. ${WAYS_OUT}`,
    )
  }
  if (!(await hasIpvs())) {
    throw new Error(
      `--proxy-mode ipvs needs a kernel with IPVS, but this machine's Linux ${release()} has no module ip_vs. ${WAYS_OUT}`,
    )
  }
  await demandProgram('ipvsadm', 'ipvsadm', '--proxy-mode ipvs')
}

/**
 * Tries in a container what a node will do, and throws if the kernel refuses it. The kernel loads its modules on the
 * way. That must happen before a node starts, because IPVS_SYSCTLS do not exist without them.
 */
export async function loadIpvs(docker: Dockerode, clusterName: string): Promise<void> {
  const trial = [
    `NODE_IP=127.0.0.1 GATEWAY=127.0.0.1 SERVICE_CIDR=${SERVICE_CIDR} /node-ipvs`,
    'iptables -A OUTPUT -j CONNMARK --set-mark 1',
    'ipvsadm -A -t 127.0.0.1:1 -s rr',
  ].join(' && ')
  const { exitCode, output } = await runInContainer(docker, {
    image: NODE_IMAGE,
    command: ['sh', '-c', trial],
    label: { [CLUSTER_LABEL]: clusterName },
    capabilities: ['NET_ADMIN', 'NET_RAW'],
    access: { NetworkMode: 'none', SecurityOpt: ['label=disable'] },
  })
  if (exitCode === 0) return
  throw new Error(
    '--proxy-mode ipvs does not work with this Docker engine. It needs the kernel modules ip_vs, ip_vs_rr, xt_ipvs and ' +
      `xt_connmark, and an engine that runs as root. A trial in a container failed:\n${output.trim()}\n${WAYS_OUT}`,
  )
}
