number: 6
title: kube-proxy
core:
  steps: ["6.2", "6.4", "6.6"]
  built: >-
    You have built a kube-proxy. It gives a Service an address that no machine has, keeps a client with one pod, and
    changes live rules at once.
steps:
  - id: "6.1"
    title: Services and EndpointSlices
    points: 10
    hours: 3.5
    files: [service-ports.ts, endpoints.ts]
    order: [usableEndpoints, servicePortsOf, endpointsByServicePort]
    tests: [tests/step-1-tracking.test.ts]
    hints:
      usableEndpoints:
        question: >-
          The table has a first choice and a second one. When does the second one count, and which two conditions must
          such an endpoint have?
        recipe: >-
          Filter the ready endpoints. If there are none, filter those that are serving and terminating.
      servicePortsOf:
        question: >-
          Read the fields of `ServicePortInfo` in `#kit/contracts/proxy.ts`. Which Services give no record at all?
          Return early for those. Most fields are the same for all ports of a Service.
        recipe: >-
          Compute the common fields once, and spread them into one record for each port, whose name comes from
          `servicePortName`. `loadBalancerIPs` and `sourceRanges` are empty unless the type is LoadBalancer. For that
          type, keep the `ip` of each ingress that has one, unless its `ipMode` is "Proxy".
      endpointsByServicePort:
        question: >-
          An endpoint must count once, in whichever slice it stands. A Map of Maps does that: first by the name of the
          Service port, then by "ip:port".
        recipe: >-
          Write three nested loops, over slices, their ports and their endpoints. `servicePortName` makes the key from
          the slice's namespace, its label and the name of its port. Skip an "ip:port" that is in the Map already.
          Then sort each inner Map by its keys (compare strings with `<`), keep the values, and return
          `Object.fromEntries` of all.
  - id: "6.2"
    title: Cluster IPs and load balancing
    points: 20
    hours: 3.5
    files: [cluster-ip.ts]
    tests: [tests/step-2-cluster-ip.test.ts]
    hints:
      clusterIPRules:
        question: >-
          Two things happen to a packet for the cluster IP: a jump, and for some clients a mark. Which match tells these
          clients from pods? The result has the form `{ nat: { CHAIN: [rule, …] } }`.
        recipe: >-
          Get the match from `toAddress(service.clusterIP, service, 'cluster IP')`. In KUBE-SERVICES, write `<match> -j
          <chain>`. In `chain`, write `! -s <clusterCidr> <match> -j KUBE-MARK-MASQ`.
      balancingRules:
        question: >-
          Take three endpoints. The first rule must apply to one connection in three. Two thirds get past it: which
          share of those belongs to the second endpoint?
        recipe: >-
          Map the endpoints to `<chance> -j <endpointChain(service, endpoint)>`. At position i of n, counted from 0, the
          chance is `withProbability(1 / (n - i))`. The last rule needs none. Return `{ nat: { [chain]: rules } }`.
      endpointRules:
        question: >-
          DNAT ends the packet's way through the table. So which of your rules must come first? And which match tells
          that the endpoint itself has sent the packet?
        recipe: >-
          The chain `endpointChain(service, endpoint)` has two rules: `-s <ip> -j KUBE-MARK-MASQ`, and then `-p
          <protocol> <extraMatch> -j DNAT --to-destination <ip>:<port>`. The protocol is that of the Service port, and
          the address and the port are those of the endpoint.
      masqueradeRules:
        question: >-
          MASQUERADE ends the packet's way, so the bit must be cleared before it. But then no rule can see the bit any
          more. How do you get rid of the unmarked packets first?
        recipe: >-
          KUBE-MARK-MASQ has one rule: `-j MARK --set-xmark 0x4000/0x4000`. KUBE-POSTROUTING has three: `-m mark !
          --mark 0x4000/0x4000 -j RETURN`, then `-j MARK --set-xmark 0x0/0x4000`, which clears the bit, and then `-j
          MASQUERADE --random-fully`.
  - id: "6.3"
    title: Node ports, load balancers and external IPs
    points: 20
    hours: 3
    files: [external.ts]
    tests: [tests/step-3-external.test.ts]
    hints:
      externalCaptureRules:
        question: >-
          Each row of the table is one kind of rule. Which of them has no address, and when does it not exist at all?
        recipe: >-
          In KUBE-SERVICES, map each external IP to `<toAddress(ip, service, '…')> -j <EXT chain>`. Do the same for the
          load balancer's addresses, but with `serviceChain('FW', service)` if `isFirewalled(service)`. Unless
          `nodePort` is 0, KUBE-NODEPORTS gets `<toPort(service, service.nodePort, '…')> -j <EXT chain>`.
      clusterPolicyRules:
        recipe: >-
          The chain `serviceChain('EXT', service)` in `nat` has two rules without a match: `-j KUBE-MARK-MASQ`, and then
          a jump to `serviceChain('SVC', service)`.
      firewallRules:
        question: >-
          An allowed packet has the address of a pod when it reaches the table `filter`. So does the rule that drops
          need to look at the source? And which sources must KUBE-FW let go on?
        recipe: >-
          The allowed sources are `sourceRanges`. Add all `loadBalancerIPs` if there is a `config.nodeIp`, and
          `isInCidr(config.nodeIp, range)` holds for one of the ranges. In `nat`, `serviceChain('FW', service)` gets `-s
          <source> -j <EXT chain>` for each. In `filter`, KUBE-PROXY-FIREWALL gets `<toAddress(ip, service, '…')> -j
          DROP` for each address of the load balancer.
      rejectRules:
        recipe: >-
          Return two chains in `filter`. KUBE-SERVICES has `<toAddress(service.clusterIP, service, '…')> -j REJECT`. For
          KUBE-EXTERNAL-SERVICES, add ` -j REJECT` to each match of `externalDestinations(service, '…')`.
  - id: "6.4"
    title: Session affinity
    points: 10
    hours: 1.5
    files: [affinity.ts]
    tests: [tests/step-4-affinity.test.ts]
    hints:
      rememberClient:
        recipe: >-
          Return one string, without a target: `-m recent --set --name <list> <WHOLE_SOURCE>`.
      affinityRules:
        question: >-
          Each endpoint has its own list. What is the name of this list, and where must a client go that is in it?
        recipe: >-
          For each endpoint, `list` is `endpointChain(service, endpoint)`, and the rule is `-m recent --rcheck --seconds
          <affinitySeconds> --reap --name <list> <WHOLE_SOURCE> -j <list>`. Return `{ nat: { [chain]: rules } }`.
  - id: "6.5"
    title: Traffic policies
    points: 20
    hours: 3
    files: [traffic-policy.ts]
    tests: [tests/step-5-traffic-policy.test.ts]
    hints:
      chooseEndpoints:
        question: >-
          A terminating endpoint on this node may get local traffic, although another node has a ready one. So what must
          you do first for `local`: filter by node, or by readiness?
        recipe: >-
          `cluster` is `usableEndpoints(endpoints)` if `usesClusterEndpoints(service)`, and otherwise empty. If
          `usesLocalEndpoints(service)`, `local` is `usableEndpoints` of those with `isLocal`. For `reachable`, keep the
          given endpoints that are in one of both lists. `anywhere` is true if `usableEndpoints(endpoints)` is not
          empty.
      localPolicyRules:
        question: >-
          A packet does not come back from a chain that chooses an endpoint. So in which order must the rows of the
          table come? Which row needs two rules?
        recipe: >-
          The chain `serviceChain('EXT', service)` has these rules: `-s <clusterCidr> -j <SVC chain>`, then `-m addrtype
          --src-type LOCAL -j KUBE-MARK-MASQ`, then the same match with `-j <SVC chain>`. Only if `hasLocalEndpoints`,
          `-j <SVL chain>` comes last.
      dropRules:
        recipe: >-
          Return two chains in `filter`, and decide for each on its own. If `internalPolicyLocal`, KUBE-SERVICES has
          `<toAddress(service.clusterIP, service, '…')> -j DROP`. If `externalPolicyLocal`, KUBE-EXTERNAL-SERVICES has
          each match of `externalDestinations(service, '…')` with ` -j DROP`.
  - id: "6.6"
    title: Minimal iptables-restore input
    points: 20
    hours: 2.5
    files: [minimal-update.ts]
    tests: [tests/step-6-minimal-updates.test.ts, tests/step-6-loop.wire.test.ts, tests/step-6-node.docker.test.ts]
    hints:
      changesBetween:
        question: >-
          Work on one table at a time. Sort its chains into groups: equal, new or changed, stale, the kernel's own, and
          those of other programs. Which lines does each group need? Which of them must come before all rules, and which
          after?
        recipe: >-
          For each table, `changed` are the wanted chains that are not in BUILT_IN_CHAINS, and that are missing, have
          another length, or differ at some position. `stale` are the present chains that `isServiceChain` knows, and
          that are not wanted.


          Write `:CHAIN - [0:0]` for all changed and stale chains, `-A CHAIN <rule>` for the rules of the changed ones,
          `-A` for each wanted rule that a chain in BUILT_IN_CHAINS lacks, and `-X CHAIN` for the stale ones. If there
          are such lines, put `*<table>` before them and `COMMIT` after them. End each line with a newline.
  - id: "6.7"
    title: Connection tracking of UDP
    points: 10
    hours: 2
    star: true
    files: [stale-flows.ts]
    tests: [tests/step-7-stale-flows.test.ts]
    hints:
      staleFlows:
        question: >-
          First find the Service port to which a flow belongs. With one, what do you compare `replySource` with? And
          what does it mean if there is none?
        recipe: >-
          Filter the flows, and keep only UDP. Find the UDP Service port that has the flow's destination and port, or
          whose node port it uses at `config.nodeIp`. If there is none, the flow is stale if it does not go to
          `config.nodeIp`, and `replySource` differs from `destination`. Otherwise, it is stale unless an endpoint in
          `endpoints[service.name] ?? []` is ready or serving, and has the `ip` of `replySource`.
  - id: "6.8"
    title: DNS for Services
    points: 10
    hours: 1.5
    star: true
    files: [dns/services.ts]
    tests: [tests/step-8-service-names.test.ts]
    hints:
      recordsOf:
        recipe: >-
          The name is `serviceName(service, domain)`. The type ExternalName gives one CNAME, whose data is
          `spec.externalName`. No cluster IP, or "None", gives `[]`. Otherwise, return an A record from the name to the
          cluster IP, and a PTR record from `reverseName(clusterIP)` to the name.
      answer:
        question: >-
          This is a look-up in `records`. How must you change the client's name first? And what is the answer if the
          name is there, but no record has the wanted type?
        recipe: >-
          The name is `question.name.toLowerCase().replace(/\.$/, '')`. If `records.get(name)` exists, the result is
          `found`, with the records whose type is the wanted one or CNAME. Otherwise, it is `no such name` if the name
          is `domain` or ends with `.${domain}`, and else `elsewhere`.
  - id: "6.9"
    title: DNS for headless Services
    points: 10
    hours: 2
    star: true
    files: [dns/endpoints.ts]
    tests: [tests/step-9-endpoint-names.test.ts]
    hints:
      headlessRecords:
        question: >-
          Which three records does one ready pod need? Its subset does not matter here: how do you make sure that an
          address counts once?
        recipe: >-
          Return `[]` unless `clusterIP` is "None". Put the `addresses` of all subsets into a Map by `ip`. A pod's own
          name is `${hostname ?? ip.replaceAll('.', '-')}.${serviceName(service, domain)}`. Make three records of each
          entry: A for the Service's name, A for the own name, and PTR from `reverseName(ip)` to the own name.
      portRecords:
        question: >-
          A record has a port and a target. Where do both come from for a Service with a cluster IP, and where for a
          headless one?
        recipe: >-
          Return `[]` for an ExternalName. A record's name is `_<port name>._<protocol>.<name of the Service>`, with the
          protocol in small letters, and tcp by default. Skip ports without a name. With a cluster IP, write one record
          for each of `spec.ports`, with the Service's name as `target`. For "None", write one for each subset, each of
          its `addresses` and each of its `ports`, with the pod's own name as `target`.
  - id: "6.10"
    title: Network policies
    points: 10
    hours: 2.5
    star: true
    files: [policies/isolation.ts]
    tests: [tests/step-10-isolation.test.ts]
    hints:
      peerAddresses:
        question: >-
          Ask two questions about each pod: is it in the right namespace, and do its labels match? What does a missing
          selector mean for each of them?
        recipe: >-
          With an `ipBlock`, return `withoutRanges(ipBlock.cidr, ipBlock.except)`. Otherwise, filter the pods. The
          namespace is right if `matchesLabelSelector(namespaceSelector, namespaces[pod.namespace])`, or without that
          selector, if it is `namespace`. The labels match if `matchesLabelSelector(podSelector ?? {}, pod.labels)`.
          Return `${ip}/32` for each.
      isolationOf:
        question: >-
          One pod is selected by no policy, and another one by a policy without rules. How do their results differ? So
          what decides whether a direction has a list?
        recipe: >-
          Keep the policies in the pod's namespace whose `podSelector` matches its labels. Of these, keep those with
          "Ingress" in `policyTypes`. If there is none, leave `ingress` out. Otherwise, map each rule in their `ingress`
          lists to `{ peers, ports }`. `peers` is `[ANYWHERE]` if `from` is missing or empty, and else the
          `peerAddresses` of all its entries. Do the same for "Egress", `egress` and `to`.
  - id: "6.11"
    title: Network policies as rules
    points: 10
    hours: 2
    star: true
    files: [policies/policy-rules.ts]
    tests: [tests/step-11-policy-rules.test.ts]
    hints:
      policyRules:
        question: >-
          Both directions need the same kind of chain, so write one function and call it twice. A rule has one address
          and one range of ports: how many rules does an entry with two peers and three ports need?
        recipe: >-
          For a closed `ingress`, KUBE-FORWARD gets `! -s <ip> -d <ip> -j <IN chain>`. That chain has `-m conntrack
          --ctstate RELATED,ESTABLISHED -j RETURN`, then `-s <peer> -p <protocol> --dport <first>:<last> -j RETURN` for
          each entry, peer and port, and then `-j REJECT`. If `ports` is undefined, leave out `-p` and `--dport`. For
          `egress`, swap `-s` and `-d`, and use the OUT chain. Combine both directions with `mergeRules`.
  - id: "6.12"
    title: nftables
    points: 10
    hours: 2.5
    star: true
    files: [nftables.ts]
    tests: [tests/step-12-nftables.test.ts]
    hints:
      numberedChoice:
        recipe: >-
          Map the endpoints to `${index} : goto ${nftEndpointChain(service, endpoint)}`, and join them with ", ". Put
          this between `numgen random mod ${endpoints.length} vmap { ` and ` }`.
      serviceTable:
        recipe: >-
          `maps` is `{ 'service-ips': { [key]: verdict } }`. `chains` has `chain` with two rules: the one in the
          comment, and then `numberedChoice(service, endpoints)`. Take address, protocol and port from `service`, with
          the protocol in small letters. The addresses of pods are `config.clusterCidr`.
      nftChanges:
        question: >-
          A rule or an element may only lead to a chain that exists. Write down the commands for one new Service by
          hand, and then those for its end. Which order works for both?
        recipe: >-
          A wanted chain has changed if it is new or has other rules. A present chain that is not wanted is stale.
          Write, in this order: `add chain` for changed chains; `flush chain` for changed and stale ones; `add rule` for
          each rule of the changed ones; `delete element` for each key of `present` that `wanted` lacks or has with
          another verdict; `add element` the other way round, without ` : <verdict>` if the verdict is empty; `delete
          chain` for stale ones. End each command with a newline.
  - id: "6.13"
    title: IPVS
    points: 10
    hours: 2.5
    star: true
    files: [ipvs.ts]
    tests: [tests/step-13-ipvs.test.ts]
    hints:
      virtualServers:
        recipe: >-
          Use `flatMap` on the Services. The addresses are `[clusterIP, ...externalIPs, ...loadBalancerIPs]`, each with
          the Service's port, and `${nodeIp}:${nodePort}` unless `nodePort` is 0. Map them to `{ protocol, address,
          affinitySeconds, realServers }`. The real servers come from `usableEndpoints(endpoints[service.name] ?? [])`.
      ipvsChanges:
        question: >-
          What makes two virtual servers the same one? Compare these first, and then the real servers of each. Which
          three cases does a real server have that is not wanted any more?
        recipe: >-
          Identify a virtual server by its part of a command, such as `-t 10.96.5.1:80`. Write `-D` for each that is
          only in `present`. For each wanted one, write `-A` if it is new, and `-E` if its affinity has changed. For its
          real servers, write `-a` if one is new, and `-e` if it has another weight. For those that are only in
          `present`, write `-d` without connections, and otherwise `-e … -w 0`, unless the weight is 0 already.
  - id: "6.14"
    title: A whole kube-proxy
    points: 30
    hours: 4
    whole: true
    files: [small-proxy.ts]
    tests: [tests/step-14-small-proxy.test.ts]
    hints:
      runProxy:
        question: >-
          Do not add and remove single rules. Write a function from all Services and slices to the whole text, with your
          rules in chains of your own: naming a chain empties it. Which few lines cannot be in your own chains, and what
          happens if you send these twice?
        recipe: >-
          Three chains are enough: KUBE-SERVICES in `nat`, with jumps from PREROUTING and OUTPUT; KUBE-POSTROUTING in
          `nat`, from POSTROUTING; and one in `filter`, from FORWARD and OUTPUT. Await both caches before the first
          write. Before each write, read the kernel's rules, and add only the jumps that are missing. Write when the
          rules differ from the last write that succeeded, and also every 10 seconds.


          For each port of each Service, MATCH is `-d IP -p PROTOCOL --dport PORT`. Its ready endpoints come from the
          slices with the same namespace and the label, with the slice's port of the same name, each address once. For
          each, write `-A KUBE-SERVICES MATCH -m statistic --mode random --probability P -j DNAT --to-destination
          IP:PORT`, and `-A KUBE-POSTROUTING -s IP -d IP -j MASQUERADE`. Of n endpoints, the first gets 1/n, the next
          1/(n-1), and the last 1. Without any, write `MATCH -j REJECT` in `filter`.


          Build each Service's rules in a `try`. Throw for a port outside 1 to 65535, for a protocol other than TCP and
          UDP, and if `parseIp` gives no IPv4 address.
