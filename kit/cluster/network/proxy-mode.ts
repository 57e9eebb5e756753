/** How kube-proxy writes the rules of Services: `--proxy-mode`, as upstream. */
export const PROXY_MODES = ['iptables', 'nftables'] as const
export type ProxyMode = (typeof PROXY_MODES)[number]
