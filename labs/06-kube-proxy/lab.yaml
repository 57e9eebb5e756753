number: 6
title: kube-proxy
core:
  steps: ["6.2", "6.3", "6.4", "6.6"]
  firstTask:
    part: balancingRules
    goal: spread connections evenly over three pods
    minutes: 30
    clusterNeeds: Docker, kubectl
  built: >-
    You have built the rules of a kube-proxy. They give a Service an address that no machine has, let clients in from
    outside, and keep a client with one pod. They change while traffic flows, and no packet sees half of a change.
steps:
  - id: "6.1"
    title: Services and EndpointSlices
    points: 10
    hours: 2
    files: [endpoints.ts, service-ports.ts]
    size: { functions: 2, lines: 20 }
    order: [usableEndpoints, endpointsByServicePort]
    tests: [tests/step-1-tracking.test.ts]
    hints:
      usableEndpoints:
        question: >-
          There is a first choice and a second one. When does the second one count?
        plan: >-
          If any endpoint is ready, only the ready ones get traffic. Otherwise, all that are terminating and still serve
          get it.
        recipe: >-
          Filter the ready endpoints. If there are none, filter those that are serving and terminating.
      endpointsByServicePort:
        question: >-
          An endpoint is in two slices. What tells you that both entries are the same endpoint?
        plan: >-
          Gather the endpoints of each Service port under the key "ip:port", so that each counts once, in whichever
          slice it stands. Sort by these keys at the end.
        recipe: >-
          Write three nested loops, over slices, their ports and their endpoints. `servicePortName` makes the key from
          the slice's namespace, its label and the name of its port. Skip an "ip:port" that is in the Map already.
          Then sort each inner Map by its keys (compare strings with `<`), keep the values, and return
          `Object.fromEntries` of all.
  - id: "6.2"
    title: Cluster IPs and load balancing
    points: 20
    hours: 4
    files: [cluster-ip.ts]
    size: { functions: 4, lines: 39 }
    order: [balancingRules, clusterIPRules, endpointRules, masqueradeRules]
    tests: [tests/step-2-cluster-ip.test.ts]
    hints:
      balancingRules:
        question: >-
          Take three endpoints. The first rule must apply to one connection in three. Two thirds get past it: which
          share of those belongs to the second endpoint?
        plan: >-
          Write one rule for each endpoint. A rule sees only what the rules before it have left, and must take an equal
          share of that: its chance depends on how many endpoints are left. The last rule takes all the rest.
        recipe: >-
          Map the endpoints to `<chance> -j <endpointChain(service, endpoint)>`. At position i of n, counted from 0, the
          chance is `withProbability(1 / (n - i))`. The last rule needs none. Return `{ nat: { [chain]: rules } }`.
      clusterIPRules:
        question: >-
          Two things happen to a packet for the cluster IP: a jump, and for some clients a mark. Which match tells these
          clients from pods? The result has the form `{ nat: { CHAIN: [rule, …] } }`.
        plan: >-
          One rule in KUBE-SERVICES jumps to `chain`. A second rule sends packets through KUBE-MARK-MASQ before an
          endpoint is chosen, if they go to the cluster IP and its port, and their source is not in the range of the
          pods.
        recipe: >-
          Get the match from `toAddress(service.clusterIP, service, 'cluster IP')`. In KUBE-SERVICES, write `<match> -j
          <chain>`. In `chain`, write `! -s <clusterCidr> <match> -j KUBE-MARK-MASQ`.
      endpointRules:
        question: >-
          DNAT ends the packet's way through the table. So which of your rules must come first? And which match tells
          that the endpoint itself has sent the packet?
        plan: >-
          First send packets whose source is the endpoint itself through KUBE-MARK-MASQ. Then replace the destination,
          in a rule that matches the protocol and has `extraMatch`.
        recipe: >-
          The chain `endpointChain(service, endpoint)` has two rules: `-s <ip> -j KUBE-MARK-MASQ`, and then `-p
          <protocol> <extraMatch> -j DNAT --to-destination <ip>:<port>`. The protocol is that of the Service port, and
          the address and the port are those of the endpoint.
      masqueradeRules:
        question: >-
          MASQUERADE ends the packet's way, so the bit must be cleared before it. But then no rule can see the bit any
          more. How do you get rid of the unmarked packets first?
        plan: >-
          KUBE-MARK-MASQ sets the bit, with a mask that spares all others. In KUBE-POSTROUTING, packets without the bit
          return at once. All that are left lose the bit, and are then masqueraded.
        recipe: >-
          KUBE-MARK-MASQ has one rule: `-j MARK --set-xmark 0x4000/0x4000`. KUBE-POSTROUTING has three: `-m mark !
          --mark 0x4000/0x4000 -j RETURN`, then `-j MARK --set-xmark 0x0/0x4000`, which clears the bit, and then `-j
          MASQUERADE --random-fully`.
  - id: "6.3"
    title: Node ports, load balancers and external IPs
    points: 20
    hours: 3
    files: [external.ts]
    size: { functions: 3, lines: 35 }
    tests: [tests/step-3-external.test.ts]
    hints:
      externalCaptureRules:
        question: >-
          There are three ways in. Which of them has no address, and when does it not exist at all?
        plan: >-
          Each external IP and each address of the load balancer gets a rule in KUBE-SERVICES. The node port gets one in
          KUBE-NODEPORTS, which needs no address, because only packets to the node enter that chain.
        recipe: >-
          In KUBE-SERVICES, map each external IP to `<toAddress(ip, service, '…')> -j <EXT chain>`. Do the same for the
          load balancer's addresses, but with `serviceChain('FW', service)` if `isFirewalled(service)`. Unless
          `nodePort` is 0, KUBE-NODEPORTS gets `<toPort(service, service.nodePort, '…')> -j <EXT chain>`.
      clusterPolicyRules:
        question: >-
          To which address does the endpoint send its reply, and which machine can undo the DNAT?
        plan: >-
          The reply must pass this node, so the node must be the source. Mark every packet for masquerading, and then
          let KUBE-SVC choose.
        recipe: >-
          The chain `serviceChain('EXT', service)` in `nat` has two rules without a match: `-j KUBE-MARK-MASQ`, and then
          a jump to `serviceChain('SVC', service)`.
      firewallRules:
        question: >-
          Which destination does a packet have in the table `filter` if KUBE-FW has sent it on, and which if not?
        plan: >-
          Decide in `nat`: only packets from allowed sources go on to KUBE-EXT, and get the address of a pod. All others
          keep their destination. So `filter` drops whatever still goes to the load balancer's address and port, without
          a look at the source.
        recipe: >-
          The allowed sources are `sourceRanges`. Add all `loadBalancerIPs` if there is a `config.nodeIp`, and
          `isInCidr(config.nodeIp, range)` holds for one of the ranges. In `nat`, `serviceChain('FW', service)` gets `-s
          <source> -j <EXT chain>` for each. In `filter`, KUBE-PROXY-FIREWALL gets `<toAddress(ip, service, '…')> -j
          DROP` for each address of the load balancer.
  - id: "6.4"
    title: Session affinity
    points: 10
    hours: 1.5
    files: [affinity.ts]
    size: { functions: 2, lines: 12 }
    tests: [tests/step-4-affinity.test.ts]
    hints:
      rememberClient:
        plan: >-
          Use the match `recent`, with the option that writes and the name of the list.
        recipe: >-
          Return one string, without a target: `-m recent --set --name <list> <WHOLE_SOURCE>`.
      affinityRules:
        question: >-
          Into which list does `rememberClient` write a client? What does the name of that list tell you?
        plan: >-
          Each endpoint has a list with the name of its chain. Ask each list without writing, and jump to that
          endpoint's chain. It handles hairpin traffic, and writes the client into the list again.
        recipe: >-
          For each endpoint, `list` is `endpointChain(service, endpoint)`, and the rule is `-m recent --rcheck --seconds
          <affinitySeconds> --reap --name <list> <WHOLE_SOURCE> -j <list>`. Return `{ nat: { [chain]: rules } }`.
  - id: "6.5"
    title: Traffic policies
    points: 20
    hours: 2
    files: [traffic-policy.ts]
    size: { functions: 2, lines: 24 }
    tests: [tests/step-5-traffic-policy.test.ts]
    hints:
      chooseEndpoints:
        question: >-
          A terminating endpoint on this node may get local traffic, although another node has a ready one. So what must
          you do first for `local`: filter by node, or by readiness?
        plan: >-
          Ask `usableEndpoints` twice: about all endpoints for `cluster` and `anywhere`, and about only those of this
          node for `local`. `reachable` has what is in either list.
        recipe: >-
          `cluster` is `usableEndpoints(endpoints)` if `usesClusterEndpoints(service)`, and otherwise empty. If
          `usesLocalEndpoints(service)`, `local` is `usableEndpoints` of those with `isLocal`. For `reachable`, keep the
          given endpoints whose address and port are in either list. `anywhere` is true if
          `usableEndpoints(endpoints)` is not empty.
      localPolicyRules:
        question: >-
          A packet does not come back from a chain that chooses an endpoint. So in which order must you treat the three
          kinds of clients? Which kind needs two rules?
        plan: >-
          Send pods to KUBE-SVC first. Then mark the node's own packets for masquerading, and send them there, too. What
          is left came from outside, and goes to KUBE-SVL without a mark, if that chain exists.
        recipe: >-
          The chain `serviceChain('EXT', service)` has these rules: `-s <clusterCidr> -j <SVC chain>`, then `-m addrtype
          --src-type LOCAL -j KUBE-MARK-MASQ`, then the same match with `-j <SVC chain>`. Only if `hasLocalEndpoints`,
          `-j <SVL chain>` comes last.
  - id: "6.6"
    title: Minimal iptables-restore input
    points: 20
    hours: 3
    files: [minimal-update.ts]
    size: { functions: 1, lines: 22 }
    tests: [tests/step-6-minimal-updates.test.ts, tests/scenarios-step-6-loop.test.ts, tests/step-6-node.docker.test.ts]
    hints:
      changesBetween:
        question: >-
          Write the lines for one new Service by hand, and then those for its end. Its chains jump to each other, and
          come in any order. Which order of lines always works?
        plan: >-
          Work on one table at a time, and find its new or changed chains, and its stale ones. Do not go chain by chain,
          but in three rounds: create or empty all of these chains, then write the rules, then delete the stale chains.
          The kernel's own chains only get the wanted rules that they lack.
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
    hours: 1.5
    star: true
    files: [stale-flows.ts]
    size: { functions: 1, lines: 17 }
    tests: [tests/step-7-stale-flows.test.ts]
    hints:
      staleFlows:
        question: >-
          First find the Service port to which a flow belongs. With one, what do you compare `replySource` with? And
          what does it mean if there is none?
        plan: >-
          Find the UDP Service port of a flow by its destination and port. If there is one, the flow is stale unless an
          endpoint that answers is the one that replies. If there is none, a reply from another address than the
          destination shows that a Service was there once, unless the flow goes to the node.
        recipe: >-
          Filter the flows, and keep only UDP. Find the UDP Service port that has the flow's destination and port, or
          whose node port it uses at `config.nodeIp`. If there is none, the flow is stale if it does not go to
          `config.nodeIp`, and `replySource` differs from `destination`. Otherwise, it is stale unless an endpoint in
          `endpoints[service.name] ?? []` is ready or serving, and has the `ip` of `replySource`.
  - id: "6.8"
    title: DNS for Services
    points: 10
    hours: 1
    star: true
    files: [dns/services.ts]
    size: { functions: 1, lines: 6 }
    tests: [tests/step-8-service-names.test.ts]
    hints:
      answer:
        question: >-
          This is a look-up in `records`. How must you change the client's name first? And what is the answer if the
          name is there, but no record has the wanted type?
        plan: >-
          Look up the name in small letters, without its last dot. If it is there, the result is `found`, even if no
          record fits. Only for an unknown name does the domain decide. Compare whole labels: xcluster.local is not
          below cluster.local.
        recipe: >-
          The name is `question.name.toLowerCase().replace(/\.$/, '')`. If `records.get(name)` exists, the result is
          `found`, with the records whose type is the wanted one or CNAME. Otherwise, it is `no such name` if the name
          is `domain` or ends with `.${domain}`, and else `elsewhere`.
  - id: "6.9"
    title: DNS for headless Services
    points: 10
    hours: 1
    star: true
    files: [dns/endpoints.ts]
    size: { functions: 1, lines: 16 }
    tests: [tests/step-9-endpoint-names.test.ts]
    hints:
      portRecords:
        question: >-
          A record has a port and a target. Where do both come from for a Service with a cluster IP, and where for a
          headless one?
        plan: >-
          With a cluster IP, the rules of the node replace address and port, so a record has the Service's name and
          port. For a headless Service, nothing replaces them. So each ready pod needs its own records, with its own
          name and the ports of its subset.
        recipe: >-
          Return `[]` for an ExternalName. A record's name is `_<port name>._<protocol>.<name of the Service>`, with the
          protocol in small letters, and tcp by default. Skip ports without a name. With a cluster IP, write one record
          for each of `spec.ports`, with the Service's name as `target`. For "None", write one for each subset, each of
          its `addresses` and each of its `ports`, with the pod's own name as `target`.
  - id: "6.10"
    title: Network policies
    changed:
      2.0.0: >-
        For egress, `isolationOf` opens a named port at each receiving pod only at that pod's own number.
    points: 10
    hours: 3
    star: true
    files: [policies/isolation.ts]
    size: { functions: 2, lines: 44 }
    tests: [tests/step-10-isolation.test.ts]
    hints:
      peerAddresses:
        question: >-
          Ask two questions about each pod: is it in the right namespace, and do its labels match? What does a missing
          selector mean for each of them?
        plan: >-
          An `ipBlock` needs no pods. Otherwise, a pod must pass two tests. Without a `namespaceSelector`, the namespace
          must be that of the policy. Without a `podSelector`, any labels will do.
        recipe: >-
          With an `ipBlock`, return `withoutRanges(ipBlock.cidr, ipBlock.except)`. Otherwise, filter the pods. The
          namespace is right if `matchesLabelSelector(namespaceSelector, namespaces[pod.namespace])`, or without that
          selector, if it is `namespace`. The labels match if `matchesLabelSelector(podSelector ?? {}, pod.labels)`.
          Return `${ip}/32` for each.
      isolationOf:
        question: >-
          One pod is selected by no policy, and another one by a policy without rules. How do their results differ? So
          what decides whether a direction has a list?
        plan: >-
          For each direction, find the policies that are about the pod and this direction. Without any, the direction is
          undefined. Otherwise, each of their rules gives one entry, so the list may be empty. Decide about `ANYWHERE`
          before you look up addresses. Named ports are those of `pod` for ingress. An egress rule with a name also
          needs an entry for each pod among its peers.
        recipe: >-
          Keep the policies in the pod's namespace whose `podSelector` matches its labels. Of these, keep those with
          "Ingress" in `policyTypes`. If there is none, leave `ingress` out. Otherwise, map each rule in their `ingress`
          lists to `{ peers, ports }`. `peers` is `[ANYWHERE]` if `from` is missing or empty, and else the
          `peerAddresses` of all its entries. Do the same for "Egress", `egress` and `to`, with `portRanges(ports, [])`,
          which leaves the names out. If an egress rule has a named port, add an entry for each pod for which
          `addressesIn(peers)(ip)` is true: its own address, with `portRanges(ports, [thatPod])`.
  - id: "6.11"
    title: Network policies as rules
    points: 10
    hours: 2
    star: true
    files: [policies/policy-rules.ts]
    size: { functions: 1, lines: 30 }
    tests: [tests/step-11-policy-rules.test.ts]
    hints:
      policyRules:
        question: >-
          Both directions need the same kind of chain, so write one function and call it twice. A rule has one address
          and one range of ports: how many rules does an entry with two peers and three ports need?
        plan: >-
          For each closed direction, KUBE-FORWARD sends the pod's packets to its chain, except those from the pod to
          itself. There, packets of known connections return, and so do those with an allowed pair of peer and port. The
          last rule rejects. Never use ACCEPT: it ends the table before the other pod's rules.
        recipe: >-
          For a closed `ingress`, KUBE-FORWARD gets `! -s <ip> -d <ip> -j <IN chain>`. That chain has `-m conntrack
          --ctstate RELATED,ESTABLISHED -j RETURN`, then `-s <peer> -p <protocol> --dport <first>:<last> -j RETURN` for
          each entry, peer and port, and then `-j REJECT`. If `ports` is undefined, leave out `-p` and `--dport`. For
          `egress`, swap `-s` and `-d`, and use the OUT chain. Combine both directions with `mergeRules`.
  - id: "6.12"
    title: nftables
    points: 10
    hours: 1.5
    star: true
    files: [nftables.ts]
    size: { functions: 1, lines: 22 }
    tests: [tests/step-12-nftables.test.ts]
    hints:
      nftChanges:
        question: >-
          A rule or an element may only lead to a chain that exists. Write down the commands for one new Service by
          hand, and then those for its end. Which order works for both?
        plan: >-
          Work in rounds, and not chain by chain. Create all new chains, and empty those that change or go. Then write
          the rules. Delete old elements before you add new ones, because a key may get another verdict. Delete chains
          last, when nothing leads to them.
        recipe: >-
          A wanted chain has changed if it is new or has other rules. A present chain that is not wanted is stale.
          Write, in this order: `add chain` for changed chains; `flush chain` for changed and stale ones; `add rule` for
          each rule of the changed ones; `delete element` for each key of `present` that `wanted` lacks or has with
          another verdict; `add element` the other way round, without ` : <verdict>` if the verdict is empty; `delete
          chain` for stale ones. End each command with a newline.
  - id: "6.13"
    title: IPVS
    changed:
      2.0.0: >-
        `ipvsChanges` drains only TCP, and deletes an unwanted real server of UDP or SCTP at once.
    points: 10
    hours: 2
    star: true
    files: [ipvs.ts]
    size: { functions: 1, lines: 30 }
    tests: [tests/step-13-ipvs.test.ts]
    hints:
      ipvsChanges:
        question: >-
          What makes two virtual servers the same one? Compare these first, and then the real servers of each. Which
          three cases does a real server have that is not wanted any more?
        plan: >-
          A virtual server is its protocol and its address. Compare the virtual servers first, and then the real servers
          of each. One that is not wanted but has TCP connections gets the weight 0, and a later call deletes it. If it
          is wanted again before that, it gets its weight back.
        recipe: >-
          Identify a virtual server by its part of a command, such as `-t 10.96.5.1:80`. Write `-D` for each that is
          only in `present`. For each wanted one, write `-A` if it is new, and `-E` if its affinity has changed. For its
          real servers, write `-a` if one is new, and `-e` if it has another weight. For those that are only in
          `present`, write `-d` if there are no connections or the protocol is not TCP, and otherwise `-e … -w 0`,
          unless the weight is 0 already.
  - id: "6.14"
    title: A small kube-proxy
    points: 30
    hours: 4.5
    whole: true
    changed:
      2.2.0: A new stage has random faults. `save` can fail, failures can last for minutes, and changes may never pause.
    files: [small-proxy.ts]
    size: { functions: 1, lines: 98 }
    tests: [tests/step-14-small-proxy.test.ts]
    hints:
      stage 1:
        question: >-
          Do not add and remove single rules. Can you write a function from all Services and slices to the whole text?
        plan: >-
          Keep your rules in chains of your own, and write them anew after each change: naming a chain empties it. The
          kernel's chains only jump to them. Each rule for a pod takes an equal share of what the rules before it have
          left.
        recipe: >-
          Await both caches. In each pass, write `*nat`, `:KUBE-SERVICES - [0:0]`, the rules and `COMMIT`, also without
          Services. PREROUTING and OUTPUT need a jump to the chain. For each ready endpoint, write `-A KUBE-SERVICES -d
          IP -p PROTOCOL --dport PORT -m statistic --mode random --probability P -j DNAT --to-destination IP:PORT`. Of n
          endpoints, the first gets 1/n, the next 1/(n-1), and the last 1.
      stage 2:
        question: >-
          Which slices belong to a port of a Service, and at which port do their pods listen? Which chain sees a packet
          that no rule in `nat` has changed?
        plan: >-
          Collect the endpoints for each port of each Service: from all slices with its namespace and label, at each
          slice's port of the same name, each once. A port without any needs a rule in `filter`. A pod that is sent to
          itself needs one in POSTROUTING.
        recipe: >-
          Put `IP:PORT` of each endpoint whose `ready` is not false into a Set. Compare the names of ports with `?? ''`.
          For each endpoint, write `-A KUBE-POSTROUTING -s IP -d IP -j MASQUERADE`, and jump to that chain from
          POSTROUTING. Without any, write `-d IP -p PROTOCOL --dport PORT -j REJECT` into a chain in `filter`, with
          jumps from FORWARD and OUTPUT.
      stage 3:
        question: >-
          Which few lines cannot be in your own chains, and what happens if you send these twice?
        plan: >-
          The kernel still has the rules of your last life, so read them, and add only the jumps that are missing. Write
          nothing while you know only half of the objects.
        recipe: >-
          Await both caches before the first write. Before each write, call `parseIptablesSave(await iptables.save())`,
          and write `-I CHAIN -j YOURS` only if that chain of the kernel lacks `-j YOURS`. Never empty a chain of the
          kernel.
      stage 4:
        question: >-
          No object changes, and no event comes. How would your proxy find out that the kernel has other rules than it
          thinks?
        plan: >-
          Do not trust your memory. A write counts only when it has succeeded, and even then only for a while.
        recipe: >-
          Remember the text and the time of the last write that succeeded. Write when the rules differ, and also every
          10 seconds. Each time, check each jump on its own, in both tables.
      stage 5:
        question: >-
          One line that the kernel refuses fails the whole table. Which words of your rules come from users?
        plan: >-
          Check each port, protocol and address before it becomes part of a rule. Build the rules of each Service on
          their own, and leave out a Service that fails.
        recipe: >-
          Build each Service's rules in a `try`. Throw for a port outside 1 to 65535, for a protocol other than TCP and
          UDP, and if `parseIp` gives no IPv4 address. Read each list with `?? []`, and the labels with `?.`.
      stage 6:
        question: >-
          Read the faults under "What has led to it". What did your proxy assume when the call failed, or while the
          changes went on?
        plan: >-
          A call that has failed tells you nothing about the kernel, so begin the whole write again. Never wait for the
          changes to pause, and remember nothing about a Service from one pass to the next.
        recipe: >-
          Compute all rules from the caches in each pass. If `save` or `restore` throws, end the pass, and forget what you
          have written. The next pass then tries again. If you pause after a failure, keep the pause below a minute.
