- step: "6.1"
  name: captures-headless
  mistake: Treats "None" as an address, so headless Services get rules.
  file: service-ports.ts
  find: "if (type === 'ExternalName' || !clusterIP || clusterIP === 'None') return []"
  replace: "if (type === 'ExternalName' || !clusterIP) return []"
- step: "6.1"
  name: proxy-mode-ingress
  mistake: Treats load balancers that end connections themselves like those that pass packets through.
  file: service-ports.ts
  find: "(ip && ipMode !== 'Proxy' ? [ip] : [])"
  replace: "(ip ? [ip] : [])"
- step: "6.1"
  name: services-without-namespace
  mistake: Names Service ports by the Service's name alone, so two namespaces are mixed up.
  file: service-ports.ts
  find: "name: servicePortName(metadata.namespace ?? 'default', metadata.name ?? '', name),"
  replace: "name: servicePortName('default', metadata.name ?? '', name),"
- step: "6.1"
  name: slices-without-namespace
  mistake: Ignores the slice's namespace, so team-b/web gets the endpoints of team-a/web.
  file: endpoints.ts
  find: "servicePortName(slice.metadata?.namespace ?? 'default', service, name)"
  replace: "servicePortName('default', service, name)"
- step: "6.1"
  name: map-instead-of-object
  mistake: Returns the Map that endpoints were gathered in, so that nobody finds anything in it by brackets.
  file: endpoints.ts
  find: "return Object.fromEntries([...gathered].map(([name, endpoints]) => [name, inOrder(endpoints)]))"
  replace: "return new Map([...gathered].map(([name, endpoints]) => [name, inOrder(endpoints)])) as unknown as EndpointsByServicePort"
- step: "6.1"
  name: slices-of-nobody
  mistake: Treats a slice without the label as a slice of a Service with an empty name.
  file: endpoints.ts
  find: "    if (!service || slice.addressType !== 'IPv4') continue\n"
  replace: "    if (slice.addressType !== 'IPv4') continue\n"
- step: "6.1"
  name: missing-condition-is-false
  mistake: Treats a missing ready condition as "not ready".
  file: endpoints.ts
  find: "const { ready = true, serving = true, terminating = false } = conditions"
  replace: "const { ready = false, serving = true, terminating = false } = conditions"
- step: "6.1"
  name: duplicate-endpoints
  hint: endpointsByServicePort
  mistake: Counts an endpoint twice while it is in two slices, so it gets a double share.
  file: endpoints.ts
  find: "if (!ip || endpoints.has(`${ip}:${port}`)) continue"
  replace: |-
    if (!ip) continue
            if (endpoints.has(`${ip}:${port}`)) endpoints.set(`${ip}:${port}/again`, endpoints.get(`${ip}:${port}`)!)
- step: "6.1"
  name: order-of-arrival
  mistake: Keeps the order in which slices came, so equal endpoints make different rules.
  file: endpoints.ts
  find: "return [...endpoints].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, endpoint]) => endpoint)"
  replace: "return [...endpoints.values()]"
- step: "6.1"
  name: drops-terminating
  demo: true
  mistake: Returns no endpoints if all are terminating, although some still serve.
  file: endpoints.ts
  find: "return ready.length > 0 ? ready : endpoints.filter((endpoint) => endpoint.serving && endpoint.terminating)"
  replace: "return ready"
- step: "6.1"
  name: terminating-beside-ready
  mistake: Sends new connections to terminating endpoints while others are ready.
  file: endpoints.ts
  find: "const ready = endpoints.filter((endpoint) => endpoint.ready)"
  replace: "const ready = endpoints.filter((endpoint) => endpoint.ready || (endpoint.serving && endpoint.terminating))"
- step: "6.1"
  name: terminating-is-never-ready
  mistake: Leaves out ready endpoints that are terminating, so a Service with publishNotReadyAddresses loses them.
  file: endpoints.ts
  find: "const ready = endpoints.filter((endpoint) => endpoint.ready)"
  replace: "const ready = endpoints.filter((endpoint) => endpoint.ready && !endpoint.terminating)"
- step: "6.1"
  name: changes-its-input
  mistake: Sorts the endpoints of the EndpointSlice itself, which belongs to the informer's cache.
  file: endpoints.ts
  find: "for (const { addresses, conditions = {}, nodeName: on } of slice.endpoints ?? []) {"
  replace: "for (const { addresses, conditions = {}, nodeName: on } of (slice.endpoints ?? []).sort()) {"
- step: "6.2"
  name: a-third-each
  demo: true
  mistake: Gives every rule the probability 1/n, also the last one, so some connections match no rule.
  file: cluster-ip.ts
  find: |-
    const rules = endpoints.map((endpoint, position) => {
        const left = endpoints.length - position
        const about = comment(`${service.name} -> ${endpoint.ip}:${endpoint.port}`)
        const chance = left > 1 ? ` ${withProbability(1 / left)}` : ''
        return `${about}${chance} -j ${endpointChain(service, endpoint)}`
      })
  replace: |-
    const match = withProbability(1 / endpoints.length)
      const rules = endpoints.map(
        (pod) => `${match} -j ${endpointChain(service, pod)}`,
      )
- step: "6.2"
  name: same-chance-for-all
  hint: balancingRules
  mistake: Gives every rule the probability 1/n, although later rules get only the connections that earlier ones left.
  file: cluster-ip.ts
  find: "const chance = left > 1 ? ` ${withProbability(1 / left)}` : ''"
  replace: "const chance = left > 1 ? ` ${withProbability(1 / endpoints.length)}` : ''"
- step: "6.2"
  name: last-endpoint-asks-too
  mistake: The last rule has a probability, too, so some connections match no rule.
  file: cluster-ip.ts
  find: "const chance = left > 1 ? ` ${withProbability(1 / left)}` : ''"
  replace: "const chance = ` ${withProbability(1 / (left + 1))}`"
- step: "6.2"
  name: skips-the-chain-of-the-endpoint
  mistake: Replaces the destination at once, so hairpin traffic and session affinity do not work.
  file: cluster-ip.ts
  find: "${about}${chance} -j ${endpointChain(service, endpoint)}`"
  replace: "-p ${service.protocol.toLowerCase()} ${about}${chance} -j DNAT --to-destination ${endpoint.ip}:${endpoint.port}`"
- step: "6.2"
  name: masquerades-pods
  mistake: Inverts the match of the source, so endpoints never see the address of the client pod.
  file: cluster-ip.ts
  find: "`! -s ${config.clusterCidr} ${captured} -j KUBE-MARK-MASQ`"
  replace: "`-s ${config.clusterCidr} ${captured} -j KUBE-MARK-MASQ`"
- step: "6.2"
  name: no-hairpin
  mistake: Does not masquerade connections from a pod to itself.
  file: cluster-ip.ts
  find: "        `-s ${endpoint.ip}/32 ${about} -j KUBE-MARK-MASQ`,\n"
  replace: ""
- step: "6.2"
  name: keeps-service-port
  mistake: Rewrites the address but keeps the Service's port.
  file: cluster-ip.ts
  find: "-j DNAT --to-destination ${endpoint.ip}:${endpoint.port}`"
  replace: "-j DNAT --to-destination ${endpoint.ip}:${service.port}`"
- step: "6.2"
  name: masquerades-everything
  mistake: Leaves out the early return, so all traffic that leaves the node loses its source.
  file: cluster-ip.ts
  find: "'-m mark ! --mark 0x4000/0x4000 -j RETURN'"
  replace: "'-m mark ! --mark 0x4000/0x4000'"
- step: "6.2"
  name: overwrites-the-mark
  mistake: Sets the whole mark instead of one bit, and so destroys what others wrote into it.
  file: cluster-ip.ts
  find: "['-j MARK --set-xmark 0x4000/0x4000']"
  replace: "['-j MARK --set-xmark 0x4000/0xffffffff']"
- step: "6.2"
  name: accepts-unmarked-packets
  mistake: Ends the table for unmarked packets, so the masquerading rules of other programs never see them.
  file: cluster-ip.ts
  find: "'-m mark ! --mark 0x4000/0x4000 -j RETURN'"
  replace: "'-m mark ! --mark 0x4000/0x4000 -j ACCEPT'"
- step: "6.2"
  name: always-tcp
  mistake: Writes TCP into the DNAT rule of a UDP Service.
  file: cluster-ip.ts
  find: "const protocol = service.protocol.toLowerCase()"
  replace: "const protocol = 'tcp'"
- step: "6.2"
  name: backwards-not
  mistake: Puts the ! before -m, where iptables does not accept it.
  file: cluster-ip.ts
  find: "'-m mark ! --mark 0x4000/0x4000 -j RETURN'"
  replace: "'! -m mark --mark 0x0/0x4000 -j RETURN'"
- step: "6.2"
  name: flips-the-bit
  mistake: Flips the bit in the place of setting it, so a packet that is marked twice is not masqueraded.
  file: cluster-ip.ts
  find: "['-j MARK --set-xmark 0x4000/0x4000']"
  replace: "['-j MARK --set-xmark 0x4000/0x0']"
- step: "6.2"
  name: marks-all-in-the-chain
  mistake: Marks every packet from outside that enters the chain, so the policy Local hides the client.
  file: cluster-ip.ts
  find: "${config.clusterCidr} ${captured} -j"
  replace: "${config.clusterCidr} -j"
- step: "6.3"
  name: no-masquerade-outside
  mistake: Does not masquerade external traffic, so endpoints on other nodes reply past this one.
  file: external.ts
  find: "        `${comment(`masquerade traffic for ${service.name} external destinations`)} -j KUBE-MARK-MASQ`,\n"
  replace: ""
- step: "6.3"
  name: node-port-without-local
  mistake: Refuses the node port of every machine that is behind this one.
  file: external.ts
  find: "-m addrtype --dst-type LOCAL -m ${protocol} --dport ${nodePort}`"
  replace: "-m ${protocol} --dport ${nodePort}`"
- step: "6.3"
  name: drops-after-translation
  demo: true
  mistake: Translates for every client, and then drops strangers by an address that their packets no longer have.
  file: external.ts
  find: |-
    return {
        nat: {
          [firewall]: [
            ...sourceRanges.map((range) => `-s ${range} ${admit}`),
            ...(nodeMayPass ? loadBalancerIPs.map((ip) => `-s ${ip}/32 ${admit}`) : []),
            comment(`other traffic to ${name} will be dropped by KUBE-PROXY-FIREWALL`),
          ],
        },
        filter: { 'KUBE-PROXY-FIREWALL': loadBalancerIPs.map((ip) => `${toAddress(ip, service, refused)} -j DROP`) },
      }
  replace: |-
    const drops = loadBalancerIPs.map(
        (ip) => `! -s ${sourceRanges[0]} -d ${ip} -j DROP`,
      )
      return {
        nat: { [firewall]: [`-j ${serviceChain('EXT', service)}`] },
        filter: { 'KUBE-PROXY-FIREWALL': drops },
      }
- step: "6.3"
  name: firewall-in-nat-only
  hint: firewallRules
  mistake: Leaves out the drop in table filter, so clients outside the ranges are merely not translated.
  file: external.ts
  find: "filter: { 'KUBE-PROXY-FIREWALL': loadBalancerIPs.map("
  replace: "filter: { 'KUBE-PROXY-FIREWALL': [].map("
- step: "6.3"
  name: around-the-firewall
  mistake: Leads load balancer traffic straight to KUBE-EXT, past the source ranges.
  file: external.ts
  find: "const loadBalancer = isFirewalled(service) ? serviceChain('FW', service) : external"
  replace: "const loadBalancer = external"
- step: "6.3"
  name: node-always-passes
  mistake: Lets packets with the load balancer's own address as source pass, even where the node may not.
  file: external.ts
  find: "...(nodeMayPass ? loadBalancerIPs"
  replace: "...(nodeMayPass || true ? loadBalancerIPs"
- step: "6.3"
  name: rejects-only-inside
  mistake: Refuses the cluster IP, but lets clients outside wait for their timeout.
  file: external.ts
  find: "'KUBE-EXTERNAL-SERVICES': externalDestinations(service, about).map((destination) => `${destination} ${reject}`),"
  replace: "'KUBE-EXTERNAL-SERVICES': [],"
- step: "6.3"
  name: external-ips-behind-the-firewall
  mistake: Leads external IPs into the chain with the source ranges, too, so clients outside of them reach nobody.
  file: external.ts
  find: "...externalIPs.map((ip) => `${toAddress(ip, service, `${name} external IP`)} -j ${external}`),"
  replace: "...externalIPs.map((ip) => `${toAddress(ip, service, `${name} external IP`)} -j ${loadBalancer}`),"
- step: "6.3"
  name: node-only-in-the-first-range
  mistake: Looks for the node only in the first source range.
  file: external.ts
  find: "const nodeMayPass = sourceRanges.some("
  replace: "const nodeMayPass = sourceRanges.slice(0, 1).some("
- step: "6.3"
  name: node-port-always-tcp
  mistake: Captures the node port of a UDP Service over TCP.
  file: external.ts
  find: "'KUBE-NODEPORTS': nodePort === 0 ? [] : [`${toPort(service, nodePort, name)} -j ${external}`],"
  replace: "'KUBE-NODEPORTS': nodePort === 0 ? [] : [`${toPort({ ...service, protocol: 'TCP' }, nodePort, name)} -j ${external}`],"
- step: "6.3"
  name: tcp-reset-for-udp
  mistake: Rejects with a TCP reset whatever the protocol, and a real kernel refuses the whole text.
  file: external.ts
  find: "const reject = '-j REJECT --reject-with icmp-port-unreachable'"
  replace: "const reject = '-j REJECT --reject-with tcp-reset'"
- step: "6.3"
  name: drops-only-the-first-address
  mistake: Guards only the first address of a load balancer.
  file: external.ts
  find: "'KUBE-PROXY-FIREWALL': loadBalancerIPs.map("
  replace: "'KUBE-PROXY-FIREWALL': loadBalancerIPs.slice(0, 1).map("
- step: "6.4"
  name: list-of-the-service
  demo: true
  mistake: Keeps one list of known clients for the Service, so all of them go to the first endpoint.
  file: affinity.ts
  find: |-
    const rules = endpoints.map((endpoint) => {
        const list = endpointChain(service, endpoint)
        const about = comment(`${service.name} -> ${endpoint.ip}:${endpoint.port}`)
        const known = `-m recent --rcheck --seconds ${service.affinitySeconds} --reap --name ${list} ${WHOLE_SOURCE}`
        return `${about} ${known} -j ${list}`
      })
  replace: |-
    const isKnown = `-m recent --name ${chain} --rcheck`
      const rules = endpoints.map(
        (pod) => `${isKnown} -j ${endpointChain(service, pod)}`,
      )
      rules.push(`-m recent --name ${chain} --set`)
- step: "6.4"
  name: one-list-for-all
  hint: affinityRules
  mistake: Looks into one list for all endpoints, so every known client goes to the first one.
  file: affinity.ts
  find: "--reap --name ${list} ${WHOLE_SOURCE}`"
  replace: "--reap --name ${endpointChain(service, endpoints[0]!)} ${WHOLE_SOURCE}`"
- step: "6.4"
  name: affinity-only-for-ready-endpoints
  mistake: Leaves out endpoints that are terminating, so their clients are sent to any endpoint.
  file: affinity.ts
  find: "const rules = endpoints.map("
  replace: "const rules = endpoints.filter(({ ready }) => ready).map("
- step: "6.4"
  name: known-clients-without-hairpin
  mistake: Sends a known client to its endpoint directly, so a pod reaches itself only once.
  file: affinity.ts
  find: "return `${about} ${known} -j ${list}`"
  replace: "return `-p ${service.protocol.toLowerCase()} ${about} ${known} ${rememberClient(list)} -j DNAT --to-destination ${endpoint.ip}:${endpoint.port}`"
- step: "6.4"
  name: never-forgets
  mistake: Leaves the time out, so a client belongs to its endpoint forever.
  file: affinity.ts
  find: "-m recent --rcheck --seconds ${service.affinitySeconds} --reap --name"
  replace: "-m recent --rcheck --name"
- step: "6.4"
  name: remembers-by-asking
  mistake: Writes into the list while looking, so that everybody is sent to the first endpoint.
  file: affinity.ts
  find: "-m recent --rcheck --seconds ${service.affinitySeconds} --reap --name"
  replace: "-m recent --set --name"
- step: "6.4"
  name: looks-instead-of-remembering
  mistake: The match in the DNAT rule only looks, so new clients are never translated nor remembered.
  file: affinity.ts
  find: "`-m recent --set --name ${list} ${WHOLE_SOURCE}`"
  replace: "`-m recent --rcheck --name ${list} ${WHOLE_SOURCE}`"
- step: "6.4"
  name: always-in-the-cluster-chain
  mistake: Ignores the chain that the caller names, so Services with a Local policy lose their affinity.
  file: affinity.ts
  find: "return { nat: { [chain]: rules } }"
  replace: "return { nat: { [chain.replace('KUBE-SVL-', 'KUBE-SVC-')]: rules } }"
- step: "6.5"
  name: local-means-ready-anywhere
  hint: chooseEndpoints
  mistake: Applies readiness to the whole cluster first, so a terminating endpoint here is never used.
  file: traffic-policy.ts
  find: "const local = usesLocalEndpoints(service) ? usableEndpoints(here) : []"
  replace: "const local = usesLocalEndpoints(service) ? usable.filter((each) => here.includes(each)) : []"
- step: "6.5"
  name: none-here-is-none-anywhere
  mistake: Refuses traffic where it should be dropped, because it only looks at this node.
  file: traffic-policy.ts
  find: "anywhere: usable.length > 0 || local.length > 0 }"
  replace: "anywhere: reachable.length > 0 }"
- step: "6.5"
  name: masquerades-local-traffic
  demo: true
  mistake: Marks all external traffic, so the endpoint no longer sees the client.
  file: traffic-policy.ts
  find: "`${about('masquerade LOCAL')} ${fromNode} -j KUBE-MARK-MASQ`"
  replace: "`${about('masquerade LOCAL')} -j KUBE-MARK-MASQ`"
- step: "6.5"
  name: pods-are-outside
  mistake: Treats pods that use an external address like clients outside.
  file: traffic-policy.ts
  find: "        `-s ${config.clusterCidr} ${about('pod')} -j ${everywhere}`,\n"
  replace: ""
- step: "6.5"
  name: jumps-to-a-missing-chain
  mistake: Jumps to the chain of local endpoints even where there are none, and the kernel refuses everything.
  file: traffic-policy.ts
  find: "...(hasLocalEndpoints ? [`-j ${serviceChain('SVL', service)}`] : []),"
  replace: "`-j ${serviceChain('SVL', service)}`,"
- step: "6.5"
  name: drops-the-cluster-ip-too
  mistake: Drops traffic from pods because of the external policy.
  file: traffic-policy.ts
  find: "const internal = service.internalPolicyLocal ? ["
  replace: "const internal = service.internalPolicyLocal || service.externalPolicyLocal ? ["
- step: "6.5"
  name: local-means-ready
  mistake: Uses every endpoint of this node, so pods that are not ready get traffic.
  file: traffic-policy.ts
  find: "const local = usesLocalEndpoints(service) ? usableEndpoints(here) : []"
  replace: "const local = usesLocalEndpoints(service) ? here : []"
- step: "6.5"
  name: drops-for-one-policy
  mistake: Drops the traffic of only one policy if both are Local.
  file: traffic-policy.ts
  find: "const external = service.externalPolicyLocal ?"
  replace: "const external = service.externalPolicyLocal && !service.internalPolicyLocal ?"
- step: "6.6"
  name: one-chain-after-another
  demo: true
  mistake: Writes or deletes one chain after another, although chains jump to each other.
  file: minimal-update.ts
  find: |-
    return [
        ...[...changed, ...stale].map((chain) => `:${chain} - [0:0]`),
        ...changed.flatMap((chain) => wanted[chain]!.map((rule) => `-A ${chain} ${rule}`)),
        ...jumps,
        ...stale.map((chain) => `-X ${chain}`),
      ]
  replace: |-
    const lines: string[] = []
      for (const chain of changed) {
        lines.push(`:${chain} - [0:0]`)
        for (const rule of wanted[chain]!) lines.push(`-A ${chain} ${rule}`)
      }
      for (const chain of stale) lines.push(`-F ${chain}`, `-X ${chain}`)
      return [...lines, ...jumps]
- step: "6.6"
  name: rewrites-everything
  mistake: Writes all chains at every change.
  file: minimal-update.ts
  find: "const changed = own.filter((chain) => !sameRules(present[chain], wanted[chain]))"
  replace: "const changed = own.some((chain) => !sameRules(present[chain], wanted[chain])) ? own : []"
- step: "6.6"
  name: leaves-stale-chains
  mistake: Never deletes the chains of Services that are gone.
  file: minimal-update.ts
  find: "isServiceChain(chain) && !(chain in wanted))"
  replace: "isServiceChain(chain) && !(chain in wanted) && chain === '')"
- step: "6.6"
  name: deletes-too-early
  hint: changesBetween
  mistake: Deletes stale chains before the last jump to them is gone.
  file: minimal-update.ts
  find: |-
    ...[...changed, ...stale].map((chain) => `:${chain} - [0:0]`),
  replace: |-
    ...stale.flatMap((chain) => [`:${chain} - [0:0]`, `-X ${chain}`]),
        ...changed.map((chain) => `:${chain} - [0:0]`),
- step: "6.6"
  name: ignores-order
  mistake: Compares rules as sets, so a changed order is not noticed.
  file: minimal-update.ts
  find: "return wanted.every((rule, position) => rule === present[position])"
  replace: "return wanted.every((rule) => present.includes(rule))"
- step: "6.6"
  name: repeats-jumps
  mistake: Adds its jumps to the kernel's chains again at every start.
  file: minimal-update.ts
  find: "(wanted[chain] ?? []).filter((rule) => !present[chain]?.includes(rule)).map("
  replace: "(wanted[chain] ?? []).map("
- step: "6.6"
  name: deletes-what-is-not-ours
  mistake: Deletes every chain that it does not know.
  file: minimal-update.ts
  find: "Object.keys(present).filter((chain) => isServiceChain(chain) && !(chain in wanted))"
  replace: "Object.keys(present).filter((chain) => !BUILT_IN_CHAINS.includes(chain) && !(chain in wanted))"
- step: "6.6"
  name: all-jumps-or-none
  mistake: Adds all jumps of a chain of the kernel if one is missing, so the others are there twice.
  file: minimal-update.ts
  find: ".filter((rule) => !present[chain]?.includes(rule))"
  replace: ".filter((_, __, all) => all.some((rule) => !present[chain]?.includes(rule)))"
- step: "6.6"
  name: chain-by-chain
  mistake: Writes the rules of a chain before the next chain is created, so a rule jumps to a chain that does not exist yet.
  file: minimal-update.ts
  find: "...[...changed, ...stale].map((chain) => `:${chain} - [0:0]`),\n    ...changed.flatMap((chain) => wanted[chain]!.map((rule) => `-A ${chain} ${rule}`)),"
  replace: "...stale.map((chain) => `:${chain} - [0:0]`),\n    ...changed.flatMap((chain) => [`:${chain} - [0:0]`, ...wanted[chain]!.map((rule) => `-A ${chain} ${rule}`)]),"
- step: "6.7"
  name: tcp-too
  mistake: Deletes TCP connections, which would have ended by themselves.
  file: stale-flows.ts
  find: "    if (flow.protocol !== 'UDP') return false\n"
  replace: ""
- step: "6.7"
  name: services-without-endpoints
  mistake: Skips Services without endpoints, so their clients keep sending to an address that another pod may get.
  file: stale-flows.ts
  find: "return !answering.some(({ ip }) => ip === flow.replySource)"
  replace: "return answering.length > 0 && !answering.some(({ ip }) => ip === flow.replySource)"
- step: "6.7"
  name: forgets-deleted-services
  hint: staleFlows
  demo: true
  mistake: Looks only at Services that exist, so the flows of a deleted one stay.
  file: stale-flows.ts
  find: "if (!service) return !toNode && flow.replySource !== flow.destination"
  replace: "if (!service) return false"
- step: "6.7"
  name: forgets-node-ports
  mistake: Compares only the Service's own addresses, so flows to node ports stay.
  file: stale-flows.ts
  find: "      if (toNode && flow.port === nodePort) return true\n"
  replace: ""
- step: "6.7"
  name: flows-of-others
  mistake: Deletes every flow that belongs to no Service.
  file: stale-flows.ts
  find: "if (!service) return !toNode && flow.replySource !== flow.destination"
  replace: "if (!service) return true"
- step: "6.7"
  name: host-ports
  mistake: Treats every port of the node that leads to a pod as a node port of a deleted Service.
  file: stale-flows.ts
  find: "if (!service) return !toNode && flow.replySource !== flow.destination"
  replace: "if (!service) return flow.replySource !== flow.destination"
- step: "6.7"
  name: only-ready-endpoints
  mistake: Cuts clients off from endpoints that are terminating but still serve.
  file: stale-flows.ts
  find: "filter(({ ready, serving }) => ready || serving)"
  replace: "filter(({ ready }) => ready)"
- step: "6.7"
  name: any-port-of-the-address
  mistake: Ignores the port, so the flows of another Service at the same external IP are judged, too.
  file: stale-flows.ts
  find: "return flow.port === port && [clusterIP, ...externalIPs, ...loadBalancerIPs].includes(flow.destination)"
  replace: "return [clusterIP, ...externalIPs, ...loadBalancerIPs].includes(flow.destination)"
- step: "6.7"
  name: any-protocol
  mistake: Judges a UDP flow by the endpoints of the TCP port with the same number.
  file: stale-flows.ts
  find: "services.filter(({ protocol }) => protocol === 'UDP')"
  replace: "services.filter(({ protocol }) => protocol !== 'SCTP')"
- step: "6.7"
  name: only-node-ports-at-the-node
  mistake: Expects only node ports at the node's address, although a load balancer may have that address, too.
  file: stale-flows.ts
  find: "if (toNode && flow.port === nodePort) return true"
  replace: "if (toNode) return flow.port === nodePort"
- step: "6.8"
  name: ignores-the-namespace
  mistake: Gives Services of all namespaces the same name.
  file: dns/services.ts
  find: "const name = serviceName(service, domain)"
  replace: "const name = serviceName({ ...service, metadata: { ...service.metadata, namespace: 'shop' } }, domain)"
- step: "6.8"
  name: none-is-an-address
  mistake: Treats "None" as the address of a headless Service.
  file: dns/services.ts
  find: "if (!clusterIP || clusterIP === 'None') return []"
  replace: "if (!clusterIP) return []"
- step: "6.8"
  name: no-such-name-for-ipv6
  demo: true
  hint: answer
  mistake: Says that the name does not exist when it only has no record of the wanted type, and clients give up.
  file: dns/services.ts
  find: "  if (known) {\n"
  replace: "  if (known?.some(({ type }) => type === question.type || type === 'CNAME')) {\n"
- step: "6.8"
  name: letter-case
  mistake: Looks up the name as the client writes it.
  file: dns/services.ts
  find: "question.name.toLowerCase().replace(/\\.$/, '')"
  replace: "question.name.replace(/\\.$/, '')"
- step: "6.8"
  name: dot-at-the-end
  mistake: Does not find complete names, which end with a dot.
  file: dns/services.ts
  find: "question.name.toLowerCase().replace(/\\.$/, '')"
  replace: "question.name.toLowerCase()"
- step: "6.8"
  name: only-the-letters-of-the-domain
  mistake: Treats xcluster.local as a name of the cluster.
  file: dns/services.ts
  find: "`.${name}`.endsWith(`.${domain}`)"
  replace: "name.endsWith(domain)"
- step: "6.8"
  name: forwards-unknown-names
  mistake: Asks other name servers for Services that do not exist.
  file: dns/services.ts
  find: "'no such name' : 'elsewhere' }"
  replace: "'elsewhere' : 'elsewhere' }"
- step: "6.8"
  name: other-name-only-when-asked
  mistake: Returns a CNAME only to clients that ask for it, and no client does.
  file: dns/services.ts
  find: "type === question.type || type === 'CNAME')"
  replace: "type === question.type)"
- step: "6.9"
  name: pods-that-are-not-ready
  mistake: Gives out the addresses of pods that are still starting.
  file: dns/endpoints.ts
  find: "flatMap(({ addresses = [] }) => addresses)"
  replace: "flatMap(({ addresses = [], notReadyAddresses = [] }) => [...addresses, ...notReadyAddresses])"
- step: "6.9"
  name: addresses-twice
  mistake: Writes the records of an address for each subset that contains it.
  file: dns/endpoints.ts
  find: "const hostnames = new Map(ready.map(({ ip, hostname }) => [ip, hostname]))"
  replace: "const hostnames = ready.map(({ ip, hostname }): [string, string | undefined] => [ip, hostname])"
- step: "6.9"
  name: loses-hostnames
  mistake: Names all pods by their address, so the members of a StatefulSet do not find each other.
  file: dns/endpoints.ts
  find: "const own = ownName(ip, hostname, name)"
  replace: "const own = ownName(ip, hostname && undefined, name)"
- step: "6.9"
  name: port-of-the-service
  demo: true
  hint: portRecords
  mistake: Tells clients of a headless Service the port of the Service, where no pod listens.
  file: dns/endpoints.ts
  find: "ports.flatMap((port) => portRecord(port, name, ownName(ip, hostname, name)))"
  replace: "(service.spec?.ports ?? ports).flatMap((port) => portRecord(port, name, ownName(ip, hostname, name)))"
- step: "6.9"
  name: pods-behind-a-cluster-ip
  mistake: Writes these records for every Service, so clients sometimes get past the cluster IP.
  file: dns/endpoints.ts
  find: "  if (service.spec?.clusterIP !== 'None') return []\n"
  replace: ""
- step: "6.9"
  name: always-tcp
  mistake: Names every port as one of TCP.
  file: dns/endpoints.ts
  find: "`_${name}._${protocol.toLowerCase()}.${service}`"
  replace: "`_${name}._tcp.${service}`"
- step: "6.9"
  name: only-the-first-subset
  mistake: Reads the first subset alone, so pods with other ports have no names.
  file: dns/endpoints.ts
  find: "const ready = (endpoints?.subsets ?? [])"
  replace: "const ready = (endpoints?.subsets ?? []).slice(0, 1)"
- step: "6.9"
  name: ports-of-the-first-subset
  mistake: Writes the ports of the first subset alone.
  file: dns/endpoints.ts
  find: "return (endpoints?.subsets ?? [])"
  replace: "return (endpoints?.subsets ?? []).slice(0, 1)"
- step: "6.10"
  name: selectors-mean-or
  demo: true
  mistake: Allows a pod if one of the two selectors of an entry matches.
  file: policies/isolation.ts
  find: "inNamespace(pod) && matchesLabelSelector(podSelector ?? {}, pod.labels)"
  replace: "(namespaceSelector && podSelector ? inNamespace(pod) || matchesLabelSelector(podSelector, pod.labels) : inNamespace(pod) && matchesLabelSelector(podSelector ?? {}, pod.labels))"
- step: "6.10"
  name: missing-from-is-nobody
  mistake: Allows nobody if a rule has no list of peers.
  file: policies/isolation.ts
  find: "peers.length === 0 ? [ANYWHERE] : peers.flatMap("
  replace: "peers.flatMap("
- step: "6.10"
  name: empty-selector-is-nobody
  mistake: Treats an empty podSelector as one that matches nothing.
  file: policies/isolation.ts
  find: "matchesLabelSelector(podSelector ?? {}, pod.labels)"
  replace: "(!podSelector || (Object.keys(podSelector).length > 0 && matchesLabelSelector(podSelector, pod.labels)))"
- step: "6.10"
  name: policies-take-away
  mistake: Lets only the last policy count, as if policies replaced each other.
  file: policies/isolation.ts
  find: "const inbound = ingress.flatMap((spec) => spec.ingress ?? [])"
  replace: "const inbound = ingress.slice(-1).flatMap((spec) => spec.ingress ?? [])"
- step: "6.10"
  name: no-rules-is-open
  hint: isolationOf
  mistake: Closes a direction only if a policy has rules for it.
  file: policies/isolation.ts
  find: "...(egress.length > 0 && {"
  replace: "...(outbound.length > 0 && {"
- step: "6.10"
  name: forgets-exceptions
  mistake: Allows a whole range, with its exceptions.
  file: policies/isolation.ts
  find: "withoutRanges(ipBlock.cidr, ipBlock.except)"
  replace: "withoutRanges(ipBlock.cidr)"
- step: "6.10"
  name: pods-of-all-namespaces
  mistake: Looks for a podSelector in all namespaces.
  file: policies/isolation.ts
  find: ": pod.namespace === namespace"
  replace: ": true"
- step: "6.10"
  name: policies-of-all-namespaces
  mistake: Applies policies to the pods of all namespaces.
  file: policies/isolation.ts
  find: "spec && metadata?.namespace === pod.namespace && "
  replace: "spec && metadata && "
- step: "6.10"
  name: ignores-policy-types
  mistake: Lets each policy close the incoming direction.
  file: policies/isolation.ts
  find: "policyTypes?.includes('Ingress')"
  replace: "policyTypes !== undefined"
- step: "6.10"
  name: rules-of-the-other-type
  mistake: Takes the ingress rules of a policy that is only for Egress.
  file: policies/isolation.ts
  find: "const inbound = ingress.flatMap("
  replace: "const inbound = selecting.flatMap("
- step: "6.10"
  name: name-opens-the-numbers-of-all-pods
  mistake: Looks a named port up in all pods, so a peer is also open at the numbers of unrelated pods.
  file: policies/isolation.ts
  find: "portRanges(ports, [])"
  replace: "portRanges(ports, pods)"
- step: "6.10"
  name: name-opens-pods-that-are-no-peers
  mistake: Opens a named port at every pod that has it, whether the rule lists that pod or not.
  file: policies/isolation.ts
  find: "pods.filter(({ ip }) => isPeer(ip))"
  replace: "pods"
- step: "6.11"
  name: rejects-replies
  demo: true
  mistake: Rejects the replies of connections that were allowed.
  file: policies/policy-rules.ts
  find: "        '-m conntrack --ctstate RELATED,ESTABLISHED -j RETURN',\n"
  replace: ""
- step: "6.11"
  name: accepts-for-both
  mistake: Ends the table with ACCEPT, so the policies of the other pod are never asked.
  file: policies/policy-rules.ts
  find: "`${match.trimEnd()} -j RETURN`"
  replace: "`${match.trimEnd()} -j ACCEPT`"
- step: "6.11"
  name: nothing-allowed-is-open
  hint: policyRules
  mistake: Treats an empty list as "everything is allowed".
  file: policies/policy-rules.ts
  find: "isolation.ingress ? closedBy("
  replace: "isolation.ingress?.length ? closedBy("
- step: "6.11"
  name: no-ports-is-all-ports
  mistake: Treats an empty list of ports as all ports.
  file: policies/policy-rules.ts
  find: "(ports?.map(toPorts) ?? [''])"
  replace: "(ports?.length ? ports.map(toPorts) : [''])"
- step: "6.11"
  name: pod-without-itself
  mistake: Cuts a pod off from itself.
  file: policies/policy-rules.ts
  find: "`! -s ${pod.ip}/32 -d ${pod.ip}/32`"
  replace: "`-d ${pod.ip}/32`"
- step: "6.11"
  name: peers-are-always-sources
  mistake: Compares the peers with the source also for connections from the pod.
  file: policies/policy-rules.ts
  find: "! -d ${pod.ip}/32`, '-d', isolation.egress)"
  replace: "! -d ${pod.ip}/32`, '-s', isolation.egress)"
- step: "6.11"
  name: only-the-first-port
  mistake: Compares only the first port of a range.
  file: policies/policy-rules.ts
  find: "first === last ? first : `${first}:${last}`"
  replace: "first"
- step: "6.11"
  name: always-tcp
  mistake: Writes TCP into every rule.
  file: policies/policy-rules.ts
  find: "const name = protocol.toLowerCase()"
  replace: "const name = 'tcp'"
- step: "6.11"
  name: one-direction-replaces-the-other
  mistake: Merges both directions by chain name, so the rule for incoming connections replaces the other one in KUBE-FORWARD.
  file: policies/policy-rules.ts
  find: "  return mergeRules(\n"
  replace: "  return ((...parts: Partial<Rules>[]) => ({ filter: Object.assign({}, ...parts.reverse().map(({ filter }) => filter)) }))(\n"
- step: "6.11"
  name: one-chain-for-both-directions
  mistake: Puts the rules of both directions into one chain, so the first REJECT hides the second direction.
  file: policies/policy-rules.ts
  find: "outbound = policyChain('OUT', pod)\n"
  replace: "outbound = inbound\n"
- step: "6.11"
  name: first-peer-only
  mistake: Allows only the first peer of an entry.
  file: policies/policy-rules.ts
  find: "peers.flatMap("
  replace: "peers.slice(0, 1).flatMap("
- step: "6.11"
  name: first-range-only
  mistake: Allows only the first item in the ports of an entry.
  file: policies/policy-rules.ts
  find: "ports?.map(toPorts)"
  replace: "ports?.slice(0, 1).map(toPorts)"
- step: "6.11"
  name: first-entry-only
  mistake: Allows only what the first entry allows.
  file: policies/policy-rules.ts
  find: "allowed.flatMap("
  replace: "allowed.slice(0, 1).flatMap("
- step: "6.12"
  name: modulus-too-large
  mistake: Draws one number more than there are endpoints, so some connections get no answer.
  file: nftables.ts
  find: "numgen random mod ${endpoints.length} vmap"
  replace: "numgen random mod ${endpoints.length + 1} vmap"
- step: "6.12"
  name: numbers-from-one
  mistake: Counts the endpoints from 1, but the random numbers begin with 0.
  file: nftables.ts
  find: "`${number} : goto ${nftEndpointChain(service, endpoint)}`"
  replace: "`${number + 1} : goto ${nftEndpointChain(service, endpoint)}`"
- step: "6.12"
  name: key-without-the-protocol
  mistake: Writes TCP into every key, so a UDP Service gets no traffic.
  file: nftables.ts
  find: "`${clusterIP} . ${protocol} . ${port}`"
  replace: "`${clusterIP} . tcp . ${port}`"
- step: "6.12"
  name: masquerades-pods
  mistake: Masquerades connections from pods, but not those from outside.
  file: nftables.ts
  find: "ip saddr != ${config.clusterCidr}"
  replace: "ip saddr ${config.clusterCidr}"
- step: "6.12"
  name: deletes-chains-first
  hint: nftChanges
  mistake: Deletes a chain while an element still leads to it.
  file: nftables.ts
  find: "    ...elementsOnlyIn(present, wanted).map("
  replace: "    ...stale.splice(0).map((chain) => `delete chain ip kube-proxy ${chain}`),\n    ...elementsOnlyIn(present, wanted).map("
- step: "6.12"
  name: writes-everything-again
  demo: true
  mistake: Writes all chains at every change.
  file: nftables.ts
  find: "(chain) => !isDeepStrictEqual(present.chains[chain], wanted.chains[chain]),"
  replace: "() => !isDeepStrictEqual(present.chains, wanted.chains),"
- step: "6.12"
  name: adds-to-old-rules
  mistake: Does not empty a changed chain, so its old rules still decide.
  file: nftables.ts
  find: "...[...changed, ...stale].map((chain) => `flush chain"
  replace: "...stale.map((chain) => `flush chain"
- step: "6.12"
  name: adds-before-deleting
  mistake: Adds the new verdict of a key while the old one is still there.
  file: nftables.ts
  find: ".filter(([key, verdict]) => other.maps[map]?.[key] !== verdict)"
  replace: ".filter(([key]) => other.maps[map]?.[key] === undefined)"
- step: "6.12"
  name: deletes-chain-by-chain
  mistake: Empties and deletes one chain after the other, so a Service with a node port can never be deleted.
  file: nftables.ts
  find: "  return commands.map("
  replace: |2-
      const ends = stale.flatMap((chain) => [`flush chain ip kube-proxy ${chain}`, `delete chain ip kube-proxy ${chain}`])
      return [...commands.filter((command) => !ends.includes(command)), ...ends].map(
- step: "6.13"
  name: always-tcp
  mistake: Writes -t for every virtual server, also for UDP.
  file: ipvs.ts
  find: "{ TCP: '-t', UDP: '-u', SCTP: '--sctp-service' }"
  replace: "{ TCP: '-t', UDP: '-t', SCTP: '-t' }"
- step: "6.13"
  name: direct-routing
  mistake: Leaves out -m, so packets keep the cluster IP and the Service's port.
  file: ipvs.ts
  find: "-r ${address} -m -w ${weight}`"
  replace: "-r ${address} -w ${weight}`"
- step: "6.13"
  name: cuts-connections
  demo: true
  hint: ipvsChanges
  mistake: Deletes an endpoint that still has open connections.
  file: ipvs.ts
  find: "connections === 0 ||"
  replace: "connections >= 0 ||"
- step: "6.13"
  name: never-deletes
  mistake: Leaves endpoints with the weight 0 in the table for ever.
  file: ipvs.ts
  find: "connections === 0 ||"
  replace: "connections < 0 ||"
- step: "6.13"
  name: forgets-node-ports
  mistake: Has no virtual server for the node port.
  file: ipvs.ts
  find: "nodePort === 0 ? addresses :"
  replace: "nodePort >= 0 ? addresses :"
- step: "6.13"
  name: all-endpoints
  mistake: Sends connections to endpoints that are not ready.
  file: ipvs.ts
  find: "usableEndpoints(endpoints[service.name] ?? [])"
  replace: "[...(endpoints[service.name] ?? [])]"
- step: "6.13"
  name: forgets-affinity
  mistake: Compares only the addresses, so session affinity never changes.
  file: ipvs.ts
  find: "const isSame = present?.affinitySeconds === wanted.affinitySeconds"
  replace: "const isSame = present !== undefined"
- step: "6.13"
  name: only-ready-endpoints
  mistake: Loses all connections in a rolling update whose new pods are not ready yet.
  file: ipvs.ts
  find: "usableEndpoints(endpoints[service.name] ?? [])"
  replace: "(endpoints[service.name] ?? []).filter(({ ready }) => ready)"
- step: "6.13"
  name: affinity-of-no-time
  mistake: Writes -p for every virtual server, also without session affinity.
  file: ipvs.ts
  find: "wanted.affinitySeconds > 0 ?"
  replace: "wanted.affinitySeconds >= 0 ?"
- step: "6.13"
  name: drains-udp-too
  mistake: Keeps a real server of UDP while it has flows, so its clients stay with a pod that is gone.
  file: ipvs.ts
  find: " || wanted.protocol !== 'TCP'"
  replace: ""
- step: "6.12"
  name: changed-chain-not-flushed
  mistake: Adds the new rules of a chain behind its old ones.
  file: nftables.ts
  find: "[...changed, ...stale].map("
  replace: "stale.map("
- step: "6.14"
  name: same-probability
  hint: stage 1
  mistake: Every rule has the probability 1/n, so the first pod gets more than the others.
  file: small-proxy.ts
  find: "1 / (count - at)"
  replace: "1 / count"
- step: "6.14"
  name: adds-jumps-again
  caughtBy: rules do not pile up
  hint: stage 3
  mistake: The jumps are added with each write, so they pile up in the kernel's chains.
  file: small-proxy.ts
  find: "if (present[table][start]?.includes(`-j ${chain}`)) continue"
  replace: ""
- step: "6.14"
  name: acts-before-both-lists
  caughtBy: a restart disturbs no connection
  hint: stage 3
  mistake: After a restart, rules are written before the slices are listed, so all connections are rejected.
  file: small-proxy.ts
  find: "await loop.cache<EndpointSlice>(resources.endpointSlices)"
  replace: "await Promise.race([loop.cache<EndpointSlice>(resources.endpointSlices), new Promise<() => Stored<EndpointSlice>[]>((resolve) => clock.setTimer(1_000, () => resolve(() => [])))])"
- step: "6.14"
  name: trusts-its-memory
  demo: true
  caughtBy: lost rules come back
  hint: stage 4
  mistake: Rules are written only after a change, so rules that the node has lost never come back.
  file: small-proxy.ts
  find: " && clock.now() < written.atMs + REWRITE_MS"
  replace: ""
- step: "6.14"
  name: takes-any-port
  caughtBy: a bad port harms no other Service
  hint: stage 5
  mistake: A port that the kernel refuses gets into the rules, and no Service is updated any more.
  file: small-proxy.ts
  find: " && port <= 65_535"
  replace: ""
- step: "6.14"
  name: takes-any-address
  caughtBy: an address cannot add words to a rule
  mistake: An address is not checked, so a user's words become part of a rule.
  file: small-proxy.ts
  find: "if (parseIp(ip) && !ip.includes(':'))"
  replace: "if (/^\\d+\\.\\d+\\.\\d+\\.\\d+/.test(ip))"
- step: "6.14"
  name: one-failure-stops-all
  caughtBy: a bad port harms no other Service
  mistake: A Service that makes no sense ends the pass, so no rule is written.
  file: small-proxy.ts
  find: "await loop.attempt(what, async () => addRules(rules, service, slices()))"
  replace: "addRules(rules, service, slices())"
- step: "6.14"
  name: slices-of-all-namespaces
  caughtBy: a slice belongs to one Service
  mistake: A Service also gets the slices of its namesake in another namespace.
  file: small-proxy.ts
  find: " && metadata?.namespace === namespace"
  replace: ""
- step: "6.14"
  name: no-hairpin
  caughtBy: a pod can reach itself through its Service
  mistake: A pod that is sent to itself sees its own address as the sender.
  file: small-proxy.ts
  find: "-d ${ip} -j MASQUERADE"
  replace: "-d ${ip} -j RETURN"
- step: "6.14"
  name: forgets-output
  mistake: Only packets of pods are translated, and those of the node itself are not.
  file: small-proxy.ts
  find: "from: ['PREROUTING', 'OUTPUT']"
  replace: "from: ['PREROUTING']"
- step: "6.14"
  name: resets-udp
  mistake: A UDP port without pods is rejected with a TCP reset, and the kernel refuses the whole table.
  file: small-proxy.ts
  find: "protocol === 'tcp' ? 'tcp-reset' : 'icmp-port-unreachable'"
  replace: "'tcp-reset'"
- step: "6.14"
  name: takes-any-protocol
  mistake: A protocol that the kernel does not know gets into the text, and no Service is updated any more.
  file: small-proxy.ts
  find: "protocol === 'TCP' || protocol === 'UDP'"
  replace: "protocol !== ''"
- step: "6.14"
  name: masquerades-all-packets
  mistake: Every packet to a pod gets the node as its sender, also one that went to no Service.
  file: small-proxy.ts
  find: "-s ${ip} -d ${ip}"
  replace: "-d ${ip}"
- step: "6.14"
  name: masquerades-in-prerouting
  mistake: MASQUERADE stands in a chain that PREROUTING jumps to, which the kernel refuses.
  file: small-proxy.ts
  find: "-A KUBE-POSTROUTING -s"
  replace: "-A KUBE-SERVICES -s"
- step: "6.14"
  name: jumps-only-with-a-new-chain
  mistake: The jumps are added only together with their chain, so a lost jump never comes back.
  file: small-proxy.ts
  find: "present[table][start]?.includes(`-j ${chain}`)"
  replace: "present[table][chain]"
- step: "6.14"
  name: writes-nothing-without-services
  mistake: Without a Service, nothing is written, so npm start waits for the chain KUBE-SERVICES.
  file: small-proxy.ts
  find: "    written = undefined"
  replace: "    if (!written && rules.nat.length + rules.filter.length === 0) return\n    written = undefined"
- step: "6.14"
  name: empties-a-chain-of-the-kernel
  mistake: Empties FORWARD before it adds its jump, and so removes the rules of other programs.
  file: small-proxy.ts
  find: "        if (present[table][start]?.includes("
  replace: "        if (start === 'FORWARD') lines.push('-F FORWARD', `-A FORWARD -j ${chain}`)\n        if (start === 'FORWARD' || present[table][start]?.includes("
- step: "6.14"
  name: looks-for-its-own-spelling
  mistake: Looks for a jump as it has written it, but iptables-save spells it differently, so the jumps pile up.
  caughtBy: rules do not pile up
  file: small-proxy.ts
  find: lines.push(`-I ${start} -j ${chain}`)
  replace: "lines.push(`-I ${start} -m comment --comment \"services\" -j ${chain}`)"
  prepare:
    - find: includes(`-j ${chain}`)
      replace: "includes(`-m comment --comment \"services\" -j ${chain}`)"
- step: "6.14"
  name: matches-every-port
  mistake: Translates all ports of a cluster IP.
  caughtBy: other packets stay
  file: small-proxy.ts
  find: " --dport ${dport}`"
  replace: "`"
- step: "6.14"
  name: ready-only-if-it-says-so
  mistake: Leaves out an endpoint that does not say whether it is ready.
  caughtBy: only ready pods
  file: small-proxy.ts
  find: endpoint.conditions?.ready === false
  replace: "!endpoint.conditions?.ready"
- step: "6.14"
  name: ignores-readiness
  mistake: Sends connections to pods that are not ready.
  caughtBy: only ready pods
  file: small-proxy.ts
  find: if (endpoint.conditions?.ready === false) continue
  replace: ""
- step: "6.14"
  name: only-the-first-slice
  mistake: Looks at only one slice of a Service.
  caughtBy: all slices of a Service count
  file: small-proxy.ts
  find: for (const slice of slices)
  replace: for (const slice of slices.slice(0, 1))
- step: "6.14"
  name: counts-a-pod-twice
  mistake: Gives two shares to a pod that is in two slices.
  caughtBy: all slices of a Service count
  file: small-proxy.ts
  find: backends.set(ip,
  replace: backends.set(`${ip} ${backends.size}`,
- step: "6.14"
  name: first-port-of-the-slice
  mistake: Takes the first port of a slice, whatever its name is.
  caughtBy: ports are matched by their names
  file: small-proxy.ts
  find: slice.ports?.find((each) => (each.name ?? '') === name)?.port
  replace: slice.ports?.[0]?.port
- step: "6.14"
  name: no-name-is-another-name
  mistake: Does not take a missing name of a port for the empty name.
  caughtBy: a port without a name
  file: small-proxy.ts
  find: "(each.name ?? '') === name"
  replace: each.name === name
- step: "6.14"
  name: drops-instead-of-rejecting
  mistake: Drops the connections to a Service without pods, so clients wait for their timeout.
  caughtBy: a Service without pods refuses
  file: small-proxy.ts
  find: "-j REJECT --reject-with ${reply}"
  replace: "-j DROP"
- step: "6.14"
  name: rejects-only-pods
  mistake: Rejects the connections of pods, but not those of the node itself.
  caughtBy: a Service without pods refuses
  file: small-proxy.ts
  find: "['FORWARD', 'OUTPUT']"
  replace: "['FORWARD']"
- step: "6.14"
  name: notices-changes-late
  mistake: Looks at the Services only every 15 seconds.
  caughtBy: the rules follow the changes
  file: small-proxy.ts
  find: await loop.run(pass)
  replace: await loop.run(async () => { await pass(); await new Promise<void>((wake) => clock.setTimer(15_000, wake)) })
- step: "6.14"
  name: forgets-all-without-the-api-server
  mistake: Takes a failed list for an empty one, so the rules vanish with the API server.
  caughtBy: outlast the API server
  file: small-proxy.ts
  find: for (const service of services())
  replace: for (const service of await context.client.list(resources.services).then(services, () => []))
- step: "6.14"
  name: empties-its-chain-first
  mistake: After a change, empties its chain with one call and fills it with another, so all Services fail in between.
  caughtBy: disturbs no other Service
  file: small-proxy.ts
  find: "    written = undefined"
  replace: "    if (written && written.text !== text) await iptables.restore('*nat\\n:KUBE-SERVICES - [0:0]\\nCOMMIT\\n')\n    written = undefined"
- step: "6.14"
  name: keeps-old-hairpin-rules
  mistake: Never empties its chain for MASQUERADE, so those rules pile up.
  caughtBy: rules do not pile up
  file: small-proxy.ts
  find: "lines.push(`:${chain} - [0:0]`)"
  replace: "if (chain === 'KUBE-SERVICES' || !present[table][chain]) lines.push(`:${chain} - [0:0]`)"
- step: "6.14"
  name: repeats-a-write-late
  mistake: Waits 90 seconds after the first write that fails.
  caughtBy: the first write that fails
  file: small-proxy.ts
  find: await write(rules, iptables)
  replace: "await write(rules, iptables).catch(async (error) => {\n      if (!hasFailed) await new Promise<void>((wake) => clock.setTimer(90_000, wake))\n      hasFailed = true\n      throw error\n    })"
  prepare:
    - find: "  let written:"
      replace: "  let hasFailed = false\n  let written:"
- step: "6.14"
  name: rewrites-rarely
  mistake: Writes its rules again only after 100 seconds.
  caughtBy: lost rules come back
  file: small-proxy.ts
  find: REWRITE_MS = 10_000
  replace: REWRITE_MS = 100_000
- step: "6.14"
  name: stops-at-the-first-bad-service
  mistake: Writes the rules of the Services before one that makes no sense, and leaves out those after it.
  caughtBy: a later Service
  file: small-proxy.ts
  find: await loop.attempt(what, async () => addRules(rules, service, slices()))
  replace: if (!(await loop.attempt(what, async () => addRules(rules, service, slices())))) break
- step: "6.14"
  name: checks-ports-only-with-pods
  mistake: Checks the port of a Service only if it has pods, so a bad port gets into a rule for REJECT.
  caughtBy: a bad Service without pods
  file: small-proxy.ts
  find: checkedPort(servicePort.port)
  replace: "backendsOf(slices, servicePort).length > 0 ? checkedPort(servicePort.port) : servicePort.port"
- step: "6.14"
  name: expects-a-cluster-ip
  mistake: Fails the whole pass at a Service without a cluster IP.
  caughtBy: a later Service
  file: small-proxy.ts
  find: "      const what ="
  replace: "      if (service.spec!.clusterIP!.startsWith('None')) continue\n      const what ="
- step: "6.14"
  name: expects-a-list-of-endpoints
  mistake: Fails the whole pass at a slice whose endpoints are null.
  caughtBy: a missing field
  file: small-proxy.ts
  find: "    const rules: Rules = { nat: [], filter: [] }"
  replace: "    const rules: Rules = { nat: [], filter: [] }\n    for (const slice of slices()) void slice.endpoints.length"
- step: "6.14"
  name: ignores-the-signal
  mistake: The proxy still writes rules after its signal has aborted.
  caughtBy: when its signal aborts
  file: small-proxy.ts
  find: "const { clock } = context"
  replace: "context = { ...context, signal: new AbortController().signal }\n  const { clock } = context"
- step: "6.14"
  name: cleans-up-at-its-end
  mistake: Removes its rules when its signal aborts, so each restart of the proxy is an outage.
  caughtBy: when its signal aborts
  file: small-proxy.ts
  find: "await loop.run(pass)"
  replace: "await loop.run(pass)\n  await write({ nat: [], filter: [] }, iptables)"
- step: "6.14"
  name: repeats-the-same-text
  mistake: Repeats the text of a write that has failed, so the jumps of its first table are added twice.
  caughtBy: after its first table
  file: small-proxy.ts
  find: "await iptables.restore(`${lines.join('\\n')}\\n`)"
  replace: "const text = `${lines.join('\\n')}\\n`\n  await iptables.restore(text).catch(() => iptables.restore(text))"
- step: "6.14"
  name: gets-each-service
  mistake: Reads each Service with get, which a cluster forbids a proxy.
  caughtBy: a cluster IP leads to its pod
  file: small-proxy.ts
  find: "async () => addRules(rules, service, slices())"
  replace: "async () => addRules(rules, await context.client.get<Service>(resources.services, service.metadata), slices())"
- step: "6.2"
  name: marks-every-port-of-the-cluster-ip
  mistake: Marks packets in the chain by their address alone.
  file: cluster-ip.ts
  find: "${config.clusterCidr} ${captured}"
  replace: "${config.clusterCidr} -d ${service.clusterIP}/32"
- step: "6.2"
  name: captures-every-port
  mistake: Leads all ports of the cluster IP into the chain.
  file: cluster-ip.ts
  find: "`${captured} -j ${chain}`"
  replace: "`-d ${service.clusterIP} -j ${chain}`"
- step: "6.2"
  name: captures-external-ips
  mistake: Leads external IPs into the chain, past the rules for traffic from outside.
  file: cluster-ip.ts
  find: "[`${captured} -j ${chain}`]"
  replace: "[service.clusterIP, ...service.externalIPs].map((ip) => `${toAddress(ip, service, 'IP')} -j ${chain}`)"
- step: "6.2"
  name: node-keeps-its-address
  mistake: Does not masquerade a client on the node.
  file: cluster-ip.ts
  find: "${captured} -j KUBE-MARK-MASQ"
  replace: "${captured} -m addrtype ! --src-type LOCAL -j KUBE-MARK-MASQ"
- step: "6.2"
  name: local-policy-never-marks
  mistake: Applies the external policy Local to the cluster IP, and masquerades nobody.
  file: cluster-ip.ts
  find: "[chain]: [`! -s"
  replace: "[chain]: service.externalPolicyLocal ? [] : [`! -s"
- step: "6.2"
  name: pods-are-always-a-16
  mistake: Assumes that the range of the pods has 16 bits.
  file: cluster-ip.ts
  find: "${config.clusterCidr}"
  replace: "${config.clusterCidr.split('/')[0]}/16"
- step: "6.2"
  name: balances-only-ready-endpoints
  mistake: Leaves out terminating endpoints that the caller has chosen.
  file: cluster-ip.ts
  find: "const rules = endpoints.map("
  replace: "endpoints = endpoints.filter(({ ready }) => ready)\n  const rules = endpoints.map("
- step: "6.2"
  name: balances-by-the-policy
  mistake: Leaves out the endpoints of other nodes in every chain of a Service with a Local policy.
  file: cluster-ip.ts
  find: "const rules = endpoints.map("
  replace: "if (service.internalPolicyLocal) endpoints = endpoints.filter(({ isLocal }) => isLocal)\n  const rules = endpoints.map("
- step: "6.2"
  name: hairpin-for-neighbours
  mistake: Hides the addresses of all pods on the endpoint's node.
  file: cluster-ip.ts
  find: "${endpoint.ip}/32"
  replace: "${endpoint.ip}/24"
- step: "6.2"
  name: drops-the-extra-match
  mistake: Leaves out extraMatch.
  file: cluster-ip.ts
  find: "about, extraMatch,"
  replace: "about,"
- step: "6.2"
  name: extra-match-only-for-tcp
  mistake: Leaves out extraMatch for UDP and SCTP.
  file: cluster-ip.ts
  find: "about, extraMatch,"
  replace: "about, protocol === 'tcp' ? extraMatch : '',"
- step: "6.2"
  name: extra-match-in-both-rules
  mistake: Puts extraMatch into the rule for hairpin traffic, too.
  file: cluster-ip.ts
  find: "/32 ${about}"
  replace: "/32 ${about} ${extraMatch}"
- step: "6.2"
  name: marking-ends-the-table
  mistake: A marked packet does not come back to the caller's next rule.
  file: cluster-ip.ts
  find: "0x4000/0x4000']"
  replace: "0x4000/0x4000', '-j ACCEPT']"
- step: "6.2"
  name: leaves-with-the-bit
  mistake: Does not clear the bit of a masqueraded packet.
  file: cluster-ip.ts
  find: "'-j MARK --set-xmark 0x4000/0x0',"
  replace: ""
- step: "6.2"
  name: clears-the-whole-mark
  mistake: Clears the bits of other programs, too.
  file: cluster-ip.ts
  find: "--set-xmark 0x4000/0x0'"
  replace: "--set-mark 0x0'"
- step: "6.2"
  name: masquerades-only-tcp
  mistake: Marked UDP packets keep their source.
  file: cluster-ip.ts
  find: "-j MASQUERADE"
  replace: "-p tcp -j MASQUERADE"
- step: "6.3"
  name: admits-external-ips
  mistake: Lets packets from an external IP pass like those from a load balancer address.
  file: external.ts
  find: "nodeMayPass ? loadBalancerIPs.map"
  replace: "nodeMayPass ? [...loadBalancerIPs, ...service.externalIPs].map"
- step: "6.3"
  name: captures-only-the-first-external-ip
  mistake: Has a rule only for the first external IP.
  file: external.ts
  find: "...externalIPs.map("
  replace: "...externalIPs.slice(0, 1).map("
- step: "6.3"
  name: captures-node-port-zero
  mistake: Writes a rule for the node port 0.
  file: external.ts
  find: "nodePort === 0 ? [] : ["
  replace: "["
- step: "6.3"
  name: captures-the-health-check
  mistake: Sends the health checks of the load balancer to the endpoints.
  file: external.ts
  find: "[`${toPort(service, nodePort, name)} -j ${external}`]"
  replace: "[nodePort, service.healthCheckNodePort].filter(Boolean).map((port) => `${toPort(service, port, name)} -j ${external}`)"
- step: "6.3"
  name: ends-the-node-ports
  mistake: Ends the shared chain, so the node ports of later Services do not work.
  file: external.ts
  find: "name)} -j ${external}`]"
  replace: "name)} -j ${external}`, '-j RETURN']"
- step: "6.3"
  name: marks-while-capturing
  mistake: Marks all packets to a node port, so the policy Local hides the client.
  file: external.ts
  find: "[`${toPort(service, nodePort, name)} -j"
  replace: "[`${toPort(service, nodePort, name)} -j KUBE-MARK-MASQ`, `${toPort(service, nodePort, name)} -j"
- step: "6.3"
  name: outside-follows-the-internal-policy
  mistake: Applies internalTrafficPolicy to traffic from outside.
  file: external.ts
  find: "serviceChain('SVC', service)"
  replace: "serviceChain(service.internalPolicyLocal ? 'SVL' : 'SVC', service)"
- step: "6.3"
  name: admits-only-the-first-range
  mistake: Drops the clients of all ranges but the first.
  file: external.ts
  find: "...sourceRanges.map("
  replace: "...sourceRanges.slice(0, 1).map("
- step: "6.3"
  name: drops-every-port
  mistake: Drops packets to other ports of the load balancer's address.
  file: external.ts
  find: "${toAddress(ip, service, refused)}"
  replace: "-d ${ip}"
- step: "6.3"
  name: ranges-open-other-services
  mistake: Its clients leave the shared chain early, so other Services cannot drop them.
  file: external.ts
  find: "loadBalancerIPs.map((ip) => `${toAddress(ip, service, refused)} -j DROP`)"
  replace: "[...sourceRanges.map((range) => `-s ${range} -j RETURN`), ...loadBalancerIPs.map((ip) => `${toAddress(ip, service, refused)} -j DROP`)]"
- step: "6.3"
  name: missing-node-ip-passes
  mistake: Lets the node pass if its address is not known.
  file: external.ts
  find: "config.nodeIp !== undefined &&"
  replace: "config.nodeIp === undefined ||"
- step: "6.3"
  name: admits-the-node-ip
  mistake: Lets the node's own address pass, although it is in no range.
  file: external.ts
  find: "...sourceRanges.map("
  replace: "...sourceRanges.concat(config.nodeIp ?? []).map("
- step: "6.4"
  name: one-rule-for-each-address
  mistake: Has only one rule for endpoints that differ in their ports.
  file: affinity.ts
  find: "endpoints.map("
  replace: "[...new Map(endpoints.map((each) => [each.ip, each])).values()].map("
- step: "6.4"
  name: remembers-in-the-default-list
  mistake: Does not name the list into which it writes.
  file: affinity.ts
  find: "--set --name ${list}"
  replace: "--set"
- step: "6.4"
  name: forgets-clients-on-the-node
  mistake: The match does not apply to a client on the node.
  file: affinity.ts
  find: "`-m recent --set"
  replace: "`-m addrtype ! --src-type LOCAL -m recent --set"
- step: "6.4"
  name: always-ten-minutes
  mistake: Uses the time of the example for every Service.
  file: affinity.ts
  find: "${service.affinitySeconds}"
  replace: "600"
- step: "6.4"
  name: last-endpoint-has-no-rule
  mistake: The last endpoint does not keep its clients.
  file: affinity.ts
  find: "[chain]: rules"
  replace: "[chain]: rules.slice(0, -1)"
- step: "6.4"
  name: affinity-by-the-policy
  mistake: With a Local policy, the endpoints of other nodes lose their clients in every chain.
  file: affinity.ts
  find: "endpoints.map("
  replace: "endpoints.filter(({ isLocal }) => isLocal || !service.externalPolicyLocal).map("
- step: "6.4"
  name: new-clients-return
  mistake: A new client leaves the chain before an endpoint is chosen.
  file: affinity.ts
  find: "[chain]: rules"
  replace: "[chain]: [...rules, '-j RETURN']"
- step: "6.6"
  name: finds-a-rule-inside-another
  mistake: Takes a rule as present if its text is a part of another rule.
  file: minimal-update.ts
  find: "present[chain]?.includes(rule)"
  replace: "present[chain]?.join().includes(rule)"
- step: "6.6"
  name: deletes-in-a-second-transaction
  mistake: Changes a table in two transactions.
  file: minimal-update.ts
  find: "[`*${table}`, ...lines,"
  replace: "[`*${table}`, ...lines.flatMap((line, at) => (line.startsWith('-X') && !lines[at - 1]!.startsWith('-X') ? ['COMMIT', `*${table}`, line] : line)),"
- step: "6.6"
  name: no-last-newline
  mistake: The last line has no newline.
  file: minimal-update.ts
  find: "}).join('')"
  replace: "}).join('').trimEnd()"
- step: "6.6"
  name: names-an-unchanged-table
  mistake: Writes an empty part for a table that stays the same.
  file: minimal-update.ts
  find: "lines.length === 0 ? '' : ["
  replace: "["
- step: "6.6"
  name: empties-built-in-chains
  mistake: Treats the kernel's chains like its own, and removes the rules of other programs.
  file: minimal-update.ts
  find: "!BUILT_IN_CHAINS.includes(chain)"
  replace: "chain"
- step: "6.6"
  name: deletes-a-chain-with-rules
  mistake: Does not empty a stale chain before it deletes it.
  file: minimal-update.ts
  find: "[...changed, ...stale]"
  replace: "changed"
- step: "6.6"
  name: missing-is-empty
  mistake: Does not create a chain that has no rules.
  file: minimal-update.ts
  find: "sameRules(present[chain],"
  replace: "sameRules(present[chain] ?? [],"
- step: "6.6"
  name: misses-removed-rules
  mistake: Does not notice that the last rules of a chain must go.
  file: minimal-update.ts
  find: "present.length !== wanted.length"
  replace: "present.length < wanted.length"
- step: "6.6"
  name: compares-only-the-ends
  mistake: Misses a change in the middle of a chain.
  file: minimal-update.ts
  find: "wanted.every((rule, position) => rule === present[position])"
  replace: "wanted[0] === present[0] && wanted.at(-1) === present.at(-1)"
- step: "6.6"
  name: own-list-of-prefixes
  mistake: Knows only some kinds of chains, and leaves the others behind.
  file: minimal-update.ts
  find: "isServiceChain(chain)"
  replace: "/^KUBE-(SVC|SEP|EXT|FW|IN)-/.test(chain)"
- step: "6.6"
  name: rewrites-unchanged-endpoints
  mistake: Writes the chains of all endpoints of a changed Service again.
  file: minimal-update.ts
  find: "const stale ="
  replace: "const text = changed.flatMap((chain) => wanted[chain]).join()\n  changed.push(...own.filter((chain) => chain.includes('-SEP-') && text.includes(chain) && !changed.includes(chain)))\n  const stale ="
- step: "6.6"
  name: jump-found-anywhere
  mistake: Looks for a rule in all built-in chains.
  file: minimal-update.ts
  find: "present[chain]?.includes(rule)"
  replace: "BUILT_IN_CHAINS.some((other) => present[other]?.includes(rule))"
- step: "6.14"
  name: waits-for-quiet
  caughtBy: the rules stay right under random faults
  hint: stage 6
  mistake: Rules are written only after two seconds without a change, so one busy Service holds up all others.
  file: small-proxy.ts
  find: "    const text = JSON.stringify(rules)\n"
  replace: "    const text = JSON.stringify(rules)\n    const seen = pass as { text?: string; atMs?: number }\n    if (seen.text !== text) Object.assign(seen, { text, atMs: seen.text ? clock.now() : 0 })\n    if (clock.now() < seen.atMs! + 2_000) return\n"
- step: "6.14"
  name: failed-save-is-empty
  caughtBy: the rules stay right under random faults
  mistake: A call of save that fails counts as an empty kernel, so the jumps pile up.
  file: small-proxy.ts
  find: "await iptables.save()"
  replace: "await iptables.save().catch(() => '')"
- step: "6.14"
  name: pause-without-limit
  caughtBy: the rules stay right under random faults
  mistake: The pause after a failed write doubles without a limit, so the rules stay wrong long after a long failure.
  file: small-proxy.ts
  find: "    await write(rules, iptables)\n"
  replace: "    const retry = pass as { pauseMs?: number; atMs?: number }\n    if (clock.now() < (retry.atMs ?? 0)) return\n    retry.pauseMs = 2 * (retry.pauseMs ?? 500)\n    retry.atMs = clock.now() + retry.pauseMs\n    await write(rules, iptables)\n    Object.assign(retry, { pauseMs: 500, atMs: 0 })\n"
- step: "6.14"
  name: remembers-cluster-ip
  caughtBy: the rules stay right under random faults
  mistake: The address of a Service is remembered by its name, so a new Service with that name gets the old address.
  file: small-proxy.ts
  find: "      await loop.attempt(what, async () => addRules(rules, service, slices()))"
  replace: "      const ips = pass as unknown as Record<string, string | undefined>\n      ips[what] ??= service.spec?.clusterIP\n      const remembered = { ...service, spec: { ...service.spec, clusterIP: ips[what] } }\n      await loop.attempt(what, async () => addRules(rules, remembered, slices()))"
