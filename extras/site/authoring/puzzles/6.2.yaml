title: Why do connections get lost?
story: >-
  A web shop runs in three copies, called **pods**. For each new connection, the kernel goes down a list of rules, and
  the first rule that matches picks the pod. This code gives each pod a rule that matches at random, a third of the
  time.
hint: >-
  The second rule sees only the connections that the first has left. What share of those should it take? `map` also
  passes each pod's position: `(pod, i) => …`.
found: >-
  Each rule must divide by the number of pods that are left: a third, then half, then all. Kubernetes calls one address
  for several pods a **Service**, and **kube-proxy** writes these very rules on each machine to balance its load.
task: Change these lines so that every connection reaches a pod, and all pods get the same share.
result: Put the rules into a list named `rules`. Each is a string with a match, then `-j`, then a chain.
names:
  endpoints: "`[{ ip: '10.244.1.5', port: 8080 }, …]`, one for each pod."
  withProbability(0.25): returns a match that succeeds a quarter of the time.
  endpointChain(service, pod): "names a further list of rules, or chain, that leads to this pod. `-j` jumps there."
situations: [demo, fivePods]
call: "const rules = required(yourLines({ endpoints: [...endpoints], service, withProbability, endpointChain }))"
after: return rules
repair: |
  const rules = endpoints.map((pod, position) => {
    // A rule sees only what the earlier rules have left: 1/3, 1/2, and all.
    const match = withProbability(1 / (endpoints.length - position))
    return `${match} -j ${endpointChain(service, pod)}`
  })
secondDesign: |
  const rules = []
  for (const pod of endpoints) {
    const jump = `-j ${endpointChain(service, pod)}`
    rules.unshift(`${rules.length === 0 ? '' : withProbability(1 / (rules.length + 1))} ${jump}`)
  }
wrong:
  - harms: demo
    lines: |
      const rules = endpoints.map((pod) => `${withProbability(1 / (endpoints.length - pod))} -j ${endpointChain(service, pod)}`)
  - harms: demo
    lines: |
      const rules = endpoints.map((pod, i) => `${withProbability((i + 1) / endpoints.length)} -j ${endpointChain(service, pod)}`)
  - harms: fivePods
    lines: |
      const chance = (i) => (i === endpoints.length - 1 ? 1 : i === 0 ? 1 / 3 : 1 / 2)
      const rules = endpoints.map((pod, i) => `${withProbability(chance(i))} -j ${endpointChain(service, pod)}`)
