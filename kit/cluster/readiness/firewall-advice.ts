/**
 * The commands that let a cluster's packets through a firewall. Only root may read a firewall's rules, so the kit cannot
 * tell which one a machine has. A packet must pass all of them: an accept in one table does not undo a drop in another.
 */
import type { TestPodPlace } from './test-pod.ts'

/** Where the kernel filters a packet: on its way to the machine, from it, or between two containers. */
export type Hook = 'input' | 'output' | 'forward'

/** The cluster's address range follows each of these beginnings. */
const RULES: Readonly<Record<Hook, { readonly ufw: string; readonly iptables: readonly string[] }>> = {
  input: { ufw: 'prepend allow from', iptables: ['INPUT -s'] },
  output: { ufw: 'prepend allow out to', iptables: ['OUTPUT -d'] },
  // With each new network, Docker moves its chain DOCKER-USER to the top of FORWARD.
  forward: {
    ufw: 'route prepend allow from',
    iptables: ['FORWARD -s', 'FORWARD -d', 'DOCKER-USER -s', 'DOCKER-USER -d'],
  },
}

export function openFirewall(hooks: readonly Hook[], { subnet, inContainer }: TestPodPlace): string {
  const rules = hooks.map((hook) => RULES[hook])
  const hookNames = new Intl.ListFormat('en', { type: 'disjunction' }).format(hooks)
  return [
    `If ${inContainer ? "the engine's" : 'this'} machine has firewalls, allow the cluster's addresses in each. ` +
      'A VPN may have its own: allow local networks in its settings, or disconnect it.',
    'With ufw:',
    ...rules.map(({ ufw }) => `    sudo ufw ${ufw} ${subnet}`),
    'With iptables (skip a chain that does not exist, and in Codespaces, type iptables-legacy):',
    ...rules.flatMap(({ iptables }) => iptables).map((rule) => `    sudo iptables -I ${rule} ${subnet} -j ACCEPT`),
    `With nftables, "sudo nft list chains" shows the names. For each filter chain with the hook ${hookNames}:`,
    `    sudo nft insert rule FAMILY TABLE CHAIN ip saddr ${subnet} accept`,
    `    sudo nft insert rule FAMILY TABLE CHAIN ip daddr ${subnet} accept`,
  ].join('\n')
}
