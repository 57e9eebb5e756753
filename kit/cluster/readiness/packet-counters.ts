/**
 * Counts the packets of the test pod that arrive at a node, with one iptables rule for each destination.
 *
 * The rules are in the chain NODE-TEST-POD of the table `mangle`, which node-init.sh makes for them. A packet passes it
 * before any rule of kube-proxy, and is dropped there, so the rules of a learner neither see nor change it.
 */
import type Dockerode from 'dockerode'
import { execInContainer } from '../network/container-exec.ts'
import type { Destination, TestPod } from './test-pod.ts'

export interface PacketCounters {
  begin(): Promise<void>
  /** The destinations for which no packet has arrived so far. */
  missing(): Promise<Destination[]>
  end(): Promise<void>
}

export function countPackets(docker: Dockerode, nodeContainer: string, pod: TestPod): PacketCounters {
  /** In the spelling of `iptables-save`. */
  const ruleFor = ({ protocol, ip, port }: Destination) =>
    `-A NODE-TEST-POD -d ${ip}/32 -p ${protocol} -m ${protocol} --sport ${pod.sourcePort} --dport ${port} -j DROP`

  async function run(command: readonly string[], input?: string): Promise<string> {
    const { exitCode, stdout, stderr } = await execInContainer(docker, nodeContainer, command, input)
    if (exitCode !== 0) throw new Error(`${command[0]} has failed in the container ${nodeContainer}: ${stderr.trim()}`)
    return stdout
  }

  async function replaceRules(rules: readonly string[]): Promise<void> {
    const lines = ['*mangle', '-F NODE-TEST-POD', ...rules, 'COMMIT', '']
    await run(['iptables-restore', '--wait', '--noflush'], lines.join('\n'))
  }

  return {
    begin: () => replaceRules(pod.destinations.map(ruleFor)),
    async missing() {
      // Each line has the counters "[packets:bytes]", and then the rule.
      const lines = (await run(['iptables-save', '--counters', '--table', 'mangle'])).split('\n')
      return pod.destinations.filter((destination) => {
        const line = lines.find((each) => each.endsWith(ruleFor(destination)))
        if (!line) throw new Error(`The rules that count packets are gone from the container ${nodeContainer}.`)
        return line.startsWith('[0:')
      })
    },
    end: () => replaceRules([]),
  }
}
