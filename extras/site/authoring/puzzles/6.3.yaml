title: Why does the firewall let strangers in?
story: >-
  Only your office may use the shop's load balancer. A packet passes two tables of rules. First, `nat` can replace its
  destination with a pod's address. Then `filter` can drop it. In a rule, `-s` matches the source, `-d` the destination,
  `!` means "not", and `-j` names the action. The **node port**, a second way to the same pods, must stay open to
  everybody.
hint: >-
  In `filter`, the destination is already a pod's address, so `-d` never matches. What if `nat` changed only the packets
  of allowed clients?
found: >-
  The table `nat` decides, and `filter` drops whatever still has the load balancer's address. This is how **kube-proxy**
  enforces the field **loadBalancerSourceRanges** of a Service.
task: Change these rules so that a stranger's packet for the load balancer is dropped. The matches `-s` and `-d` are enough.
result: Return `{ nat, filter }`, each with a list of rules for its chain.
names:
  sourceRanges: "`['198.51.100.0/24']`, the clients that are allowed."
  loadBalancerIPs: "`['203.0.113.7']`"
  firewall: "is the chain (list of rules) for the load balancer's packets. If no rule matches, they go on to `filter` unchanged."
  serviceChain('EXT', service): "`'KUBE-EXT-…'`, the chain that replaces the destination with a pod's address."
situations: [demo, secondRange, secondAddress]
# iptables turns `-s a,b` into one rule for each address, unless it is negated. The simulator expects the single rules.
call: |
  const tables = required(yourLines({ sourceRanges, loadBalancerIPs, firewall, serviceChain, service }))
  const expand = (rule) => {
    const [, option, list] = /(?<!! )(-s|-d|--source|--destination) ([\d./]+,[\d./,]+)/.exec(rule) ?? []
    return list ? list.split(',').flatMap((one) => expand(rule.replace(`${option} ${list}`, `${option} ${one}`))) : [rule]
  }
  for (const chains of [tables.nat, tables.filter]) {
    for (const name in chains) chains[name] = chains[name].flatMap(expand)
  }
  return tables
repair: |
  // Only the packets of allowed clients get the address of a pod.
  const admits = sourceRanges.map(
    (range) => `-s ${range} -j ${serviceChain('EXT', service)}`,
  )
  // So a packet that still has the load balancer's address is a stranger's.
  const drops = loadBalancerIPs.map((ip) => `-d ${ip} -j DROP`)
  return {
    nat: { [firewall]: admits },
    filter: { 'KUBE-PROXY-FIREWALL': drops },
  }
secondDesign: |
  const admits = [`-s ${sourceRanges.join(',')} -j ${serviceChain('EXT', service)}`]
  return {
    nat: { [firewall]: [...admits, '-j MARK --set-xmark 0x8000/0x8000'] },
    filter: { 'KUBE-PROXY-FIREWALL': ['-m mark --mark 0x8000/0x8000 -j DROP'] },
  }
wrong:
  - harms: demo
    lines: |
      const admits = sourceRanges.map((range) => `-s ${range} -j ${serviceChain('EXT', service)}`)
      return { nat: { [firewall]: [...admits, '-j DROP'] } }
  - harms: demo
    lines: |
      return {
        nat: { [firewall]: [`-j ${serviceChain('EXT', service)}`] },
        filter: { 'KUBE-PROXY-FIREWALL': [`! -s ${sourceRanges[0]} -j DROP`] },
      }
  - harms: secondRange
    lines: |
      return {
        nat: { [firewall]: [`-s ${sourceRanges[0]} -j ${serviceChain('EXT', service)}`] },
        filter: { 'KUBE-PROXY-FIREWALL': loadBalancerIPs.map((ip) => `-d ${ip} -p tcp --dport 80 -j DROP`) },
      }
