# The files of the core steps, as a model wrote them that had seen no solution. The stubs' comments are left out.
# authoring/gate/figures.test.ts checks that no demo shows harm with them.
cluster-ip.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { EndpointInfo, ProxyConfig, ServicePortInfo } from '#kit/contracts/proxy.ts'
  import { endpointChain } from '#proxy/given/chain-names.ts'
  import { toAddress, withProbability } from '#proxy/given/rule-text.ts'
  import type { Rules } from '#kit/contracts/proxy-rules.ts'

  export function clusterIPRules(service: ServicePortInfo, chain: string, config: ProxyConfig): Partial<Rules> {
    const match = toAddress(service.clusterIP, service, 'cluster IP')
    return { nat: { 'KUBE-SERVICES': [`${match} ! -s ${config.clusterCidr} -j KUBE-MARK-MASQ`, `${match} -j ${chain}`] } }
  }

  export function balancingRules(
    service: ServicePortInfo,
    chain: string,
    endpoints: readonly EndpointInfo[],
  ): Partial<Rules> {
    const rules = endpoints.map((e, i) => `${i < endpoints.length - 1 ? withProbability(1 / (endpoints.length - i)) : ''} -j ${endpointChain(service, e)}`)
    return { nat: { [chain]: rules } }
  }

  export function endpointRules(service: ServicePortInfo, endpoint: EndpointInfo, extraMatch = ''): Partial<Rules> {
    const dnat = `-p ${service.protocol} ${extraMatch} -j DNAT --to-destination ${endpoint.ip}:${endpoint.port}`
    return { nat: { [endpointChain(service, endpoint)]: [`-s ${endpoint.ip} -j KUBE-MARK-MASQ`, dnat] } }
  }

  export function masqueradeRules(): Partial<Rules> {
    return {
      nat: {
        'KUBE-MARK-MASQ': ['-j MARK --set-xmark 0x4000/0x4000'],
        'KUBE-POSTROUTING': ['-m mark ! --mark 0x4000/0x4000 -j RETURN', '-j MARK --set-xmark 0x4000/0x0', '-j MASQUERADE --random-fully'],
      },
    }
  }
external.ts: |
  import { serviceChain } from '#proxy/given/chain-names.ts'
  import { toPort } from '#proxy/given/rule-text.ts'
  import type { ProxyConfig, ServicePortInfo } from '#kit/contracts/proxy.ts'
  import type { Rules } from '#kit/contracts/proxy-rules.ts'
  import { comment, toAddress } from '#proxy/given/rule-text.ts'

  export function isExternallyReachable(service: ServicePortInfo): boolean {
    return service.nodePort !== 0 || service.externalIPs.length > 0 || service.loadBalancerIPs.length > 0
  }

  export function isFirewalled(service: ServicePortInfo): boolean {
    return service.loadBalancerIPs.length > 0 && service.sourceRanges.length > 0
  }

  export function externalCaptureRules(service: ServicePortInfo): Partial<Rules> {
    const ext = serviceChain('EXT', service)
    const lb = isFirewalled(service) ? serviceChain('FW', service) : ext
    return {
      nat: {
        'KUBE-SERVICES': [
          ...service.externalIPs.map((ip) => `${toAddress(ip, service, service.name)} -j ${ext}`),
          ...service.loadBalancerIPs.map((ip) => `${toAddress(ip, service, service.name)} -j ${lb}`),
        ],
        'KUBE-NODEPORTS': service.nodePort === 0 ? [] : [`${toPort(service, service.nodePort, service.name)} -j ${ext}`],
      },
    }
  }

  export function clusterPolicyRules(service: ServicePortInfo): Partial<Rules> {
    return { nat: { [serviceChain('EXT', service)]: ['-j KUBE-MARK-MASQ', `-j ${serviceChain('SVC', service)}`] } }
  }

  export function firewallRules(service: ServicePortInfo, config: ProxyConfig): Partial<Rules> {
    const { nodeIp } = config
    const nodeAllowed = nodeIp !== undefined && service.sourceRanges.some((range) => isInCidr(nodeIp, range))
    const sources = [...service.sourceRanges, ...(nodeAllowed ? service.loadBalancerIPs : [])]
    return {
      nat: { [serviceChain('FW', service)]: sources.map((source) => `-s ${source} -j ${serviceChain('EXT', service)}`) },
      filter: { 'KUBE-PROXY-FIREWALL': service.loadBalancerIPs.map((ip) => `${toAddress(ip, service, 'not allowed')} -j DROP`) },
    }
  }

  export function rejectRules(service: ServicePortInfo): Partial<Rules> {
    const about = `${service.name} has no endpoints`
    return {
      filter: {
        'KUBE-SERVICES': [`${toAddress(service.clusterIP, service, about)} -j REJECT`],
        'KUBE-EXTERNAL-SERVICES': externalDestinations(service, about).map((match) => `${match} -j REJECT`),
      },
    }
  }

  export function externalDestinations(service: ServicePortInfo, about: string): string[] {
    const { externalIPs, loadBalancerIPs, nodePort } = service
    const destinations = [...externalIPs, ...loadBalancerIPs].map((ip) => toAddress(ip, service, about))
    if (nodePort === 0) return destinations
    const protocol = service.protocol.toLowerCase()
    const local = `-p ${protocol} ${comment(about)} -m addrtype --dst-type LOCAL -m ${protocol} --dport ${nodePort}`
    return [...destinations, local]
  }

  export function isInCidr(address: string, cidr: string): boolean {
    const [network = '', length = '32'] = cidr.split('/')
    const toNumber = (text: string) => text.split('.').reduce((number, octet) => number * 256 + Number(octet), 0)
    const shift = 2 ** (32 - Number(length))
    return Math.floor(toNumber(address) / shift) === Math.floor(toNumber(network) / shift)
  }
affinity.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import type { EndpointInfo, ServicePortInfo } from '#kit/contracts/proxy.ts'
  import { endpointChain } from '#proxy/given/chain-names.ts'
  import type { Rules } from '#kit/contracts/proxy-rules.ts'

  const WHOLE_SOURCE = '--mask 255.255.255.255 --rsource'

  export function rememberClient(list: string): string {
    return `-m recent --set --name ${list} ${WHOLE_SOURCE}`
  }

  export function affinityRules(
    service: ServicePortInfo,
    chain: string,
    endpoints: readonly EndpointInfo[],
  ): Partial<Rules> {
    const rules = endpoints.map((e) => {
      const target = endpointChain(service, e)
      return `-m recent --rcheck --seconds ${service.affinitySeconds} --reap --name ${target} ${WHOLE_SOURCE} -j ${target}`
    })
    return { nat: { [chain]: rules } }
  }
minimal-update.ts: |
  import { BUILT_IN_CHAINS, TABLE_NAMES } from '#kit/contracts/proxy-rules.ts'
  import { isServiceChain } from '#proxy/given/chain-names.ts'
  import type { Rules } from '#kit/contracts/proxy-rules.ts'

  export function changesBetween(present: Rules, wanted: Rules): string {
    let text = ''
    for (const table of TABLE_NAMES) {
      const heads: string[] = []
      const adds: string[] = []
      for (const [chain, rules] of Object.entries(wanted[table])) {
        const old = present[table][chain]
        if (BUILT_IN_CHAINS.includes(chain)) {
          adds.push(...rules.filter((rule) => !old?.includes(rule)).map((rule) => `-A ${chain} ${rule}`))
        } else if (!old || old.length !== rules.length || rules.some((rule, i) => rule !== old[i])) {
          heads.push(`:${chain} - [0:0]`)
          adds.push(...rules.map((rule) => `-A ${chain} ${rule}`))
        }
      }
      const stale = Object.keys(present[table]).filter((chain) => isServiceChain(chain) && !(chain in wanted[table]))
      const lines = [...heads, ...stale.map((c) => `:${c} - [0:0]`), ...adds, ...stale.map((c) => `-X ${c}`)]
      if (lines.length > 0) text += `*${table}\n${lines.join('\n')}\nCOMMIT\n`
    }
    return text
  }
