# Edits of the proxy's checkpoints. kit/course/lessons/README.md describes the format.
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
    edits: [["backendsOf(slices())", "backendsOf(first)"], ["  /** Runs after", "  const first = slices()\n  /** Runs after"]]
    fails: 100% at 10.244.1.2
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
services:
  - wrong: finds slices by the beginning of their name
    edits: [["name === service.metadata?.name", "metadata?.name?.startsWith(`${service.metadata?.name}-`)"]]
  - wrong: forgets the namespace
    edits: [[" && metadata?.namespace === namespace", ""]]
  - wrong: takes only one slice of a Service
    edits: [["belongsTo(slice, service))", "belongsTo(slice, service)).slice(0, 1)"]]
chance:
  - wrong: always takes a half
    edits: [["1 / count", "0.5"]]
    fails: should take a fifth
  - wrong: gives the last rule a probability, too
    edits: [["if (at === count - 1) return ''", ""]]
    fails: meet no rule
  - wrong: counts a pod twice
    edits: [["backends.set(ip,", "backends.set(`${slice.metadata?.name}/${ip}`,"]]
    fails: "Expected: 50%"
  - right: has the equal shares of the next lesson already
    edits: [["1 / count", "1 / (count - at)"]]
shares:
  - wrong: is right only for up to three pods
    edits: [["1 / (count - at)", "at === 0 ? 1 / count : 0.5"]]
    fails: "Expected: 14%"
  - wrong: is one off
    edits: [["1 / (count - at)", "1 / (count - at + 1)"]]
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
  - right: polls, and has a chain for each port
    design: other-proxy.ts
    edits: *lessons-demands
