/** How kube-proxy writes the rules of Services: `--proxy-mode`, as upstream. */
export const PROXY_MODES = ['iptables', 'nftables', 'ipvs'] as const
export type ProxyMode = (typeof PROXY_MODES)[number]

export const IPVS_IS_IPV4_ONLY =
  '--proxy-mode ipvs knows only IPv4. For a dual-stack cluster, use the mode iptables or nftables.'
