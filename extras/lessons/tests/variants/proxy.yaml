# Edits of the proxy's checkpoints. extras/lessons/README.md describes the format.
dnat:
  - wrong: keeps the port of the Service
    edits: [["10.244.1.2:8080", "10.244.1.2"]]
    fails: at 10.244.1.2:80\.
  - wrong: takes each port
    edits: [[" --dport 80", ""]]
    fails: 10.96.0.10:81
  - right: names the address as a range
    edits: [["-d 10.96.0.10", "-d 10.96.0.10/32"]]
conditions:
  - wrong: leaves the protocol as it was
    edits: [["-p udp", "-p tcp"]]
    fails: meet no rule
  - wrong: takes each UDP port
    edits: [[" --dport 443", ""]]
    fails: 10.96.0.10:80
  - wrong: takes each address
    edits: [["-d 10.96.0.10 -p udp", "-p udp"]]
    fails: 10.96.0.11
  - wrong: takes a range of ports
    edits: [["--dport 443", "--dport 443:8443"]]
    fails: '10.96.0.10:8443: 100% at 10.244.1.2:8443'
slices:
  - wrong: reads only the first slice
    edits: [["backendsOf(slices())", "backendsOf(slices().slice(0, 1))"]]
  - wrong: reads only the first endpoint
    edits: [["slice.endpoints ?? []", "slice.endpoints?.slice(0, 1) ?? []"]]
    fails: No rule leads to
  - wrong: expects each slice to have ports
    edits: [["slice.ports?.[0]?.port", "slice.ports![0]!.port"]]
    fails: TypeError
  - wrong: expects each slice to have endpoints
    edits: [["slice.endpoints ?? []", "slice.endpoints"]]
    fails: TypeError
  - wrong: takes the last address of an endpoint
    edits: [["= endpoint.addresses", "= endpoint.addresses.slice(-1)"]]
    fails: 10.244.1.3
  - wrong: has the port typed in
    edits: [["${ip}:${port}", "${ip}:8080"]]
    fails: "Expected: 100% at 10.244.1.2:9090"
  - wrong: reads the cache only once
    edits: [["backendsOf(slices())", "backendsOf(first)"], ["  async function pass(", "  const first = slices()\n  async function pass("]]
    fails: 100% at 10.244.1.2
  - wrong: makes a cache in each pass
    edits: [["backendsOf(slices())", "backendsOf((await loop.cache<EndpointSlice>(resources.endpointSlices))())"]]
    fails: open watches already
  - wrong: has a rule for each address of an endpoint
    edits: [["backends.push({ ip, port })", "for (const ip of endpoint.addresses) backends.push({ ip, port })"]]
    fails: 'A rule leads to 10.244.1.3:9090, which is no backend'
  - wrong: takes the last port of a slice
    edits: [["slice.ports?.[0]?.port", "slice.ports?.at(-1)?.port"]]
    fails: 'No rule leads to 10.244.4.2:9090'
  - wrong: takes one port for all slices
    edits: [["slice.ports?.[0]?.port", "slice.ports && slices.find((each) => each.ports)?.ports?.[0]?.port"]]
    fails: 'No rule leads to 10.244.4.2:9090'
  - wrong: writes a rule for a slice without ports
    edits: [[" || port === undefined", ""]]
    fails: The port after the address is no number
  - wrong: guesses the port of a slice without ports
    edits: [["slice.ports?.[0]?.port", "slice.ports?.[0]?.port ?? 8080"]]
    fails: '10.96.0.10:80: 100% at 10.244.2.2:8080'
  - wrong: keeps the fixed rule for UDP
    edits: [["    await write(rules, iptables)", "    rules.nat.push('-A KUBE-SERVICES -d 10.96.0.10 -p udp --dport 443 -j DNAT --to-destination 10.244.1.2:8443')\n    await write(rules, iptables)"]]
    fails: 'A rule leads to 10.244.1.2:8443, which is no backend'
  - wrong: keeps the fixed rule behind the new ones
    edits: [["    await write(rules, iptables)", "    rules.nat.push(`${match} -j DNAT --to-destination 10.244.1.2:8080`)\n    await write(rules, iptables)"]]
    fails: 'A rule leads to 10.244.1.2:8080, which is no backend'
  - wrong: stops at a slice without endpoints
    edits: [["    for (const endpoint of", "    if (slice.ports && !slice.endpoints) break\n    for (const endpoint of"]]
    fails: '10.96.0.10:80: 100% meet no rule'
  - wrong: does not write if there is no backend
    edits: [["    await write(rules, iptables)", "    if (rules.nat.length > 0) await write(rules, iptables)"]]
    fails: 'A rule leads to 10.244.2.2:8080, which is no backend'
cluster-ip:
  - wrong: takes each port for TCP
    edits: [["(servicePort.protocol ?? 'TCP').toLowerCase()", "'tcp'"]]
    fails: UDP
  - wrong: has no default protocol
    edits: [["(servicePort.protocol ?? 'TCP')", "servicePort.protocol!"]]
    fails: TypeError
  - wrong: serves only the first port
    edits: [["of ports ?? []", "of ports?.slice(0, 1) ?? []"]]
    fails: "5353"
  - wrong: writes rules for the address None
    edits: [[" || clusterIP === 'None'", ""]]
    fails: refused
  - wrong: writes rules for a missing address
    edits: [["!clusterIP || ", ""]]
    fails: refused
  - wrong: serves only the first Service with an address
    edits: [["of services()) add", "of services().filter(({ spec }) => spec?.clusterIP?.includes('.')).slice(0, 1)) add"]]
    fails: '10.96.0.20:80: 100% meet no rule'
  - wrong: reads only the namespace default
    edits: [["of services()) add", "of services().filter(({ metadata }) => metadata.namespace === 'default')) add"]]
    fails: '10.96.0.20:80: 100% meet no rule'
  - wrong: makes a cache of the Services in each pass
    edits: [["of services()) add", "of (await loop.cache<Service>(resources.services))()) add"]]
    fails: open watches already
services:
  - wrong: finds slices by the beginning of their name
    edits: [["name === service.metadata?.name", "metadata?.name?.startsWith(`${service.metadata?.name}-`)"]]
  - wrong: forgets the namespace
    edits: [[" && metadata?.namespace === namespace", ""]]
  - wrong: takes only one slice of a Service
    edits: [["belongsTo(slice, service))", "belongsTo(slice, service)).slice(0, 1)"]]
  - wrong: finds slices by the beginning of the label
    edits: [["name === service.metadata?.name", "name?.startsWith(service.metadata!.name!)"]]
    fails: Connections to web reach 10.244.1.2, which is in no slice of web
  - wrong: expects each slice to have labels
    edits: [["labels?.['kubernetes", "labels!['kubernetes"]]
    fails: TypeError
  - wrong: gives a slice without the label to each Service
    edits: [["name === service.metadata?.name", "(!name || name === service.metadata?.name)"]]
    fails: '10.96.0.20:80: 100% at 10.244.2.2:8080'
  - wrong: takes all slices if the Service has none
    edits: [["const slices = allSlices.filter((slice) => belongsTo(slice, service))", "const own = allSlices.filter((slice) => belongsTo(slice, service)); const slices = own.length > 0 ? own : allSlices"]]
    fails: Connections to web reach 10.244.2.2, which is in no slice of web
  - wrong: looks at any label
    edits: [["name === service.metadata?.name", "Object.values(metadata?.labels ?? {}).includes(service.metadata!.name!)"]]
    fails: Connections to web reach 10.244.1.2, which is in no slice of web
  - wrong: matches the end of the label
    edits: [["name === service.metadata?.name", "name?.endsWith(service.metadata!.name!)"]]
    fails: Connections to web reach 10.244.3.2, which is in no slice of web
chance:
  - wrong: always takes a half
    edits: [["1 / count", "0.5"]]
    fails: should take a quarter
  - wrong: gives the last rule a probability, too
    edits: [["if (at === count - 1) return ''", ""]]
    fails: meet no rule
  - wrong: counts a pod twice
    edits: [["backends.set(ip,", "backends.set(`${slice.metadata?.name}/${ip}`,"]]
    fails: "Expected: 50%"
  - wrong: gives only the first rule a probability
    edits: [["at === count - 1", "at > 0 || count === 1"]]
    fails: Four pods get 25%, 75%, 0%, 0% of the connections
  - wrong: divides by the backends of the first slice
    edits: [["chanceOf(at, backends.length)", "at === backends.length - 1 ? '' : chanceOf(-1, backendsOf(slices.slice(0, 1)).length)"]]
    fails: '10.96.0.10:80: 100% at 10.244.1.2:8080'
  - wrong: gives a pod only to one Service
    edits:
      - ["backends.set(ip, { ip, port })", "if ((owners.get(ip) ?? slice.metadata?.labels?.['kubernetes.io/service-name']) === slice.metadata?.labels?.['kubernetes.io/service-name']) { owners.set(ip, slice.metadata?.labels?.['kubernetes.io/service-name']); backends.set(ip, { ip, port }) }"]
      - ["    const rules: Rules = { nat: [], filter: [] }", "    const rules: Rules = { nat: [], filter: [] }; owners.clear()"]
      - ["function chanceOf(", "const owners = new Map()\nfunction chanceOf("]
    fails: '10.96.0.20:80: 100% meet no rule'
  - wrong: stops at a pod that it knows
    edits: [["backends.set(ip, { ip, port })", "if (backends.has(ip)) break; backends.set(ip, { ip, port })"]]
    fails: '10.96.0.10:80: 100% at 10.244.1.2:8080'
  - wrong: gives the later rules a half
    edits: [["1 / count", "at === 0 ? 1 / count : 0.5"]]
    fails: Four pods get 25%, 38%, 19%, 19% of the connections
  - wrong: notices a pod only if it comes twice in a row
    edits: [["backends.set(ip, { ip, port })", "if ([...backends.values()].at(-1)?.ip !== ip) backends.set(String(backends.size), { ip, port })"]]
    fails: '10.96.0.10:80: 78% at 10.244.1.2:8080, 22% at 10.244.2.2:8080'
  - wrong: rounds to one digit
    edits: [["toFixed(10)", "toFixed(1)"]]
    fails: Four pods get 30%, 21%, 15%, 34% of the connections
  - right: has the equal shares of the next lesson already
    edits: [["1 / count", "1 / (count - at)"]]
shares:
  - wrong: is right only for up to four pods
    edits: [["1 / (count - at)", "1 / Math.min(4, count - at)"]]
    fails: "Expected: 14%"
  - wrong: is one off
    edits: [["1 / (count - at)", "1 / (count - at + 1)"]]
  - wrong: rounds to two digits
    edits: [["toFixed(10)", "toFixed(2)"]]
    fails: One pod gets 14.6% of the connections, and another 14.0%
  - right: rounds to five digits
    edits: [["toFixed(10)", "toFixed(5)"]]
port-names:
  - wrong: tells a missing name from the empty one
    edits: [["(each.name ?? '') === name", "each.name === name"]]
  - wrong: falls back to the first port
    edits: [["=== name)?.port", "=== name)?.port ?? slice.ports?.[0]?.port"]]
    fails: "9100"
  - wrong: looks up the port only in the first slice
    edits: [["slice.ports?.find", "slices[0]!.ports?.find"]]
  - wrong: matches the beginning of a name
    edits: [["(each.name ?? '') === name", "(each.name ?? '').startsWith(name)"]]
    fails: '10.96.0.10:80: 50% at 10.244.1.2:8080, 50% at 10.244.2.2:80'
  - wrong: takes the first port for a port without a name
    edits: [["(each.name ?? '') === name", "!name || each.name === name"]]
    fails: '10.96.0.20:80: 50% at 10.244.1.2:8080, 50% at 10.244.2.2:9100'
  - wrong: lets a slice's port without a name match all
    edits: [["(each.name ?? '') === name", "!each.name || each.name === name"]]
    fails: '10.96.0.10:80: 50% at 10.244.1.2:8080, 50% at 10.244.2.2:9090'
  - wrong: counts a pod only in its first slice
    edits:
      - ["    if (slice.addressType", "    const fresh = (slice.endpoints ?? []).filter(({ addresses }) => !seen.has(addresses[0]) && seen.add(addresses[0]))\n    if (slice.addressType"]
      - ["of slice.endpoints ?? []) {", "of fresh) {"]
      - ["  const backends = new Map", "  const seen = new Set()\n  const backends = new Map"]
    fails: '10.96.0.10:80: 100% meet no rule'
  - wrong: takes a port with the number of the Service
    edits:
      - ["{ name = '' }", "{ name = '', port: number }"]
      - ["(each.name ?? '') === name", "(each.name ?? '') === name || each.port === number"]
    fails: '10.96.0.10:80: 50% at 10.244.1.2:8080, 50% at 10.244.2.2:80'
reject:
  - wrong: needs ready to be true
    edits: [["endpoint.conditions?.ready === false", "!endpoint.conditions?.ready"]]
  - wrong: resets UDP
    edits: [["protocol === 'tcp' ? 'tcp-reset' : 'icmp-port-unreachable'", "'tcp-reset'"]]
    fails: UDP
  - wrong: forgets the packets of the node itself
    edits: [["['FORWARD', 'OUTPUT']", "['FORWARD']"]]
    fails: the node itself
  - wrong: rejects only if the Service has a slice
    edits: [["backends.length === 0", "backends.length === 0 && slices.length > 0"]]
    fails: meet no rule
  - wrong: stops after a port without pods
    edits: [["--reject-with ${reply}`)", "--reject-with ${reply}`); return"]]
    fails: '10.96.0.10:80: 100% meet no rule'
  - wrong: rejects only if no port has a pod
    edits: [["backends.length === 0", "ports!.every((each) => backendsOf(slices, each).length === 0)"]]
    fails: '10.96.0.10:81: 100% meet no rule'
  - wrong: rejects TCP and UDP alike at that port
    edits: [["rules.filter.push(`${match} -j REJECT --reject-with ${reply}`)", "for (const each of ['tcp', 'udp']) rules.filter.push(`-A KUBE-SERVICES -d ${clusterIP} -p ${each} --dport ${dport} -j REJECT`)"]]
    fails: '10.96.0.10:81: 100% are rejected'
  - wrong: rejects that port at each address
    edits: [["rules.filter.push(`${match}", "rules.filter.push(`-A KUBE-SERVICES -p ${protocol} --dport ${dport}"]]
    fails: '192.0.2.7:81: 100% are rejected'
  - wrong: drops a ready pod that another slice has as not ready
    edits: [["ready === false) continue", "ready === false) { backends.delete(endpoint.addresses[0]!); continue }"]]
    fails: '10.96.0.10:80: 100% are rejected'
  - wrong: drops a ready pod that an earlier slice has as not ready
    edits:
      - ["ready === false) continue", "ready === false) gone.add(endpoint.addresses[0])\n      if (gone.has(endpoint.addresses[0])) continue"]
      - ["  const backends = new Map", "  const gone = new Set()\n  const backends = new Map"]
    fails: '10.96.0.10:80: 100% are rejected'
  - wrong: takes a terminating pod for not ready
    edits: [["endpoint.conditions?.ready === false", "endpoint.conditions?.ready === false || endpoint.conditions?.terminating"]]
    fails: '10.96.0.10:80: 100% are rejected'
hairpin:
  - wrong: masquerades all that a backend gets
    edits: [["-s ${ip} -d ${ip}", "-d ${ip}"]]
    fails: sees the node as the sender
  - wrong: masquerades all that a backend sends
    edits: [["-s ${ip} -d ${ip}", "-s ${ip}"]]
    fails: sees the node as the sender
  - wrong: masquerades only for the first backend
    edits: [["rules.nat.push(`-A KUBE-POSTROUTING", "if (at === 0) rules.nat.push(`-A KUBE-POSTROUTING"]]
    fails: its own address
  - wrong: masquerades only TCP
    edits: [["-d ${ip} -j MASQ", "-d ${ip} -p tcp -j MASQ"]]
    fails: The pod 10.244.1.2 gets a packet from its own address
  - wrong: masquerades only for the first port
    edits: [["rules.nat.push(`-A KUBE-POSTROUTING -s ${ip} -d ${ip}", "if (servicePort === ports![0]) rules.nat.push(`-A KUBE-POSTROUTING -s ${ip} -d ${ip} -p ${protocol} --dport ${port}"]]
    fails: The pod 10.244.1.2 gets a packet from its own address
  - wrong: masquerades the neighbors of a backend, too
    edits: [["-s ${ip} -d", "-s ${ip}/24 -d"]]
    fails: The pod 10.244.1.2 is called by 10.244.1.3, but sees the node as the sender
  - wrong: masquerades all that a backend gets from no backend
    edits: [["      rules.nat.push(`-A KUBE-POSTROUTING", "      rules.nat.push(`-A KUBE-POSTROUTING ! -s 10.244.1.0/24 -d ${ip} -j MASQUERADE`)\n      rules.nat.push(`-A KUBE-POSTROUTING"]]
    fails: The pod 10.244.1.2 is called by 10.244.2.2, but sees the node as the sender
  - wrong: masquerades only for the first slice
    edits: [["rules.nat.push(`-A KUBE-POSTROUTING", "if (slices[0]!.endpoints?.some(({ addresses }) => addresses[0] === ip)) rules.nat.push(`-A KUBE-POSTROUTING"]]
    fails: The pod 10.244.2.2 gets a packet from its own address
  - wrong: masquerades only for the first Service
    edits: [["for (const service of services()) addRules(rules, service, slices())", "for (const [at, service] of services().entries()) { const own = { nat: [], filter: rules.filter }; addRules(own, service, slices()); rules.nat.push(...own.nat.filter((rule) => at === 0 || !rule.includes('MASQ'))) }"]]
    fails: The pod 10.244.1.2 gets a packet from its own address
rewrite:
  - wrong: compares only the table nat
    edits: [["JSON.stringify(rules)", "JSON.stringify(rules.nat)"]]
    fails: are rejected
  - wrong: trusts its memory for 25 seconds
    edits: [["REWRITE_MS = 10_000", "REWRITE_MS = 25_000"]]
    fails: meet no rule
  - wrong: trusts its memory forever
    edits: [[" && clock.now() < written.atMs + REWRITE_MS", ""]]
    fails: meet no rule
  - wrong: writes only by the clock
    edits: [["written?.text === text &&", "written &&"]]
    fails: 100% at 10.244.1.2
  - wrong: remembers a write before it has succeeded
    edits: [["written = undefined", "written = { text, atMs: clock.now() }"]]
    fails: refused
  - wrong: takes a failed save for an empty kernel
    edits: [["await iptables.save()", "await iptables.save().catch(() => '')"]]
    fails: The kernel has \d+ rules
  - wrong: waits until the changes pause
    edits:
      - ["let written:", "let seen = { text: '', atMs: 0 }\n  let written:"]
      - ["if (written?.text === text &&", "if (text !== seen.text) seen = { text, atMs: clock.now() }\n    if (written && clock.now() < seen.atMs + 600) return\n    if (written?.text === text &&"]
  - wrong: trusts its memory for 12 seconds
    edits: [["REWRITE_MS = 10_000", "REWRITE_MS = 12_000"]]
    fails: '10.96.0.10:80: 100% meet no rule'
  - wrong: notes the time before the write has succeeded
    edits: [["written = undefined", "if (written) written.atMs = clock.now()"]]
    fails: '10.96.0.10:80: 100% meet no rule'
  - wrong: waits three seconds after a failed write
    edits:
      - ["    await write(rules, iptables)\n", "    if (clock.now() < failedMs + 3_000) return\n    await write(rules, iptables).catch((error) => { failedMs = clock.now(); throw error })\n"]
      - ["  async function pass(", "  let failedMs = 0\n  async function pass("]
    fails: '10.96.0.10:80: 100% at 10.244.1.2:8080'
  - wrong: leaves two seconds between two writes
    edits: [["    written = undefined", "    if (written && clock.now() < written.atMs + 2_000) return\n    written = undefined"]]
    fails: '10.96.0.10:80: 100% at 10.244.1.2:8080'
  - wrong: does not notice a rule that is gone
    edits: [["written?.text === text", "written && [...rules.nat, ...rules.filter].every((rule) => written!.text.includes(rule))"]]
    fails: '10.96.0.20:80: 100% are rejected'
  - wrong: trusts its memory for 40 seconds if its chain exists
    edits: [["clock.now() < written.atMs + REWRITE_MS", "clock.now() < written.atMs + 40_000 && (await iptables.save()).includes('KUBE-SERVICES')"]]
    fails: '10.96.0.10:80: 100% meet no rule'
  - wrong: gives up after a second failed write
    edits:
      - ["    await write(rules, iptables)\n", "    if (failures++ < 2) await write(rules, iptables)\n    failures = 0\n"]
      - ["  async function pass(", "  let failures = 0\n  async function pass("]
    fails: '10.96.0.10:80: 100% at 10.244.1.2:8080'
  - right: writes again after five seconds
    edits: [["REWRITE_MS = 10_000", "REWRITE_MS = 5_000"]]
  # That design passes the step. These edits add what only the lessons ask for: it masquerades only hairpins, writes
  # each change at once, and has defaults and whole numbers.
  - right: polls, and has a chain for each port
    design: other-proxy.ts
    edits: &lessons-demands
      - ["nat.push(`-I ${chain} -j MARK --or-mark 0x1`)", "for (const [ip] of targets.map((each) => each.split(':'))) nat.push(`-A MASK -s ${ip} -d ${ip} -j MASQUERADE`)"]
      - ["  async function write()", "  let last = { text: '', atMs: 0 }\n  async function write()"]
      - - "await iptables.restore(lines.join('\\n'))"
        - |-
          const text = [...nat, ...filter].join()
          if (text === last.text && clock.now() < last.atMs + 8_000) return
          await iptables.restore(lines.join('\n'))
          last = { text, atMs: clock.now() }
      - ["pause(clock, 10_000,", "pause(clock, 1_000,"]
      - ["{ name = '', protocol, port }", "{ name = '', protocol = 'TCP', port }"]
      - ["{ port = 0, protocol }", "{ port = 0, protocol = 'TCP' }"]
      - ["return port > 0", "return Number.isInteger(port) && port > 0"]
slow-release:
  - wrong: writes in each pass again
    edits: [["JSON.stringify(rules)", "String(clock.now())"]]
    fails: in a quiet minute
check-values:
  - wrong: lets one error end the pass
    edits: [["await loop.attempt(what, async () => addRules(rules, service, slices()))", "addRules(rules, service, slices())"]]
  - wrong: does not check the cluster IP
    edits: [["  checkedIp(clusterIP)\n", ""]]
  - wrong: does not check the protocol
    edits: [["checkedProtocol(servicePort.protocol)", "(servicePort.protocol ?? 'TCP').toLowerCase()"]]
  - wrong: does not check the address of a pod
    edits: [["ip: checkedIp(ip)", "ip"]]
  - wrong: does not check the port of a pod
    edits: [["port: checkedPort(port)", "port"]]
  - wrong: takes a fraction for a port
    edits: [["Number.isInteger(port) && ", ""]]
    fails: refused
  - wrong: takes 0 for a port
    edits: [["port >= 1", "port >= 0"]]
    fails: 10.96.0.22:0
  - wrong: stops at the first bad Service
    edits: [["await loop.attempt(what, async () => addRules(rules, service, slices()))", "if (!(await loop.attempt(what, async () => addRules(rules, service, slices())))) break"]]
    fails: '10.96.0.10:80: 100% meet no rule'
  - wrong: checks the port only for a Service with pods
    edits: [["checkedPort(servicePort.port)", "backendsOf(slices, servicePort).length > 0 ? checkedPort(servicePort.port) : servicePort.port"]]
    fails: A port is a whole number up to 65535
  - wrong: checks the cluster IP only for a Service with pods
    edits:
      - ["  checkedIp(clusterIP)\n", ""]
      - ["      const chance =", "      checkedIp(clusterIP)\n      const chance ="]
    fails: any is no IPv4 address
  - wrong: checks only the first port
    edits: [["checkedPort(servicePort.port)", "checkedPort(ports![0]!.port) && servicePort.port"]]
    fails: A port is a whole number up to 65535
  - wrong: checks only the first backend
    edits: [["ip: checkedIp(ip)", "ip: backends.size > 0 ? ip : checkedIp(ip)"]]
    fails: pod-7 is no IPv4 address
  - wrong: checks the protocol, and loses its default
    edits: [["checkedProtocol(servicePort.protocol)", "checkedProtocol(servicePort.protocol ?? '')"]]
    fails: '10.96.0.10:80: 100% meet no rule'
  - wrong: checks the protocol only for a Service with pods
    edits: [["checkedProtocol(servicePort.protocol)", "backendsOf(slices, servicePort).length > 0 ? checkedProtocol(servicePort.protocol) : (servicePort.protocol ?? 'TCP').toLowerCase()"]]
    fails: A port needs -p tcp or -p udp before it
  - wrong: checks only the port of the first slice
    edits: [["port: checkedPort(port)", "port: slice === slices[0] ? checkedPort(port) : port"]]
    fails: A port is a whole number up to 65535
  - right: polls, and has a chain for each port
    design: other-proxy.ts
    edits: *lessons-demands
