title: Why does a pod land on a machine without a GPU?
story: >-
  A **pod** is a running program, and says how much CPU, memory or other resources it **requests**. The **scheduler**
  looks for a machine, or **node**, that has enough left. This code is its filter: the pod fits if `reasons` stays
  empty.
hint: >-
  The loop goes through what the node has, so it never sees a resource that the node lacks. And can a request for 0 CPUs
  ever be too much?
found: >-
  The filter must check what the pod asks for, and nothing else. Kubernetes calls this filter **NodeResourcesFit**. If
  it refuses every node, the pod stays **Pending**, with a message such as `Insufficient cpu`.
task: Change these lines so that a pod fits if, and only if, the node can give it what it asks for.
result: Push a string such as `Insufficient cpu` to `reasons` for each resource that is short.
names:
  requests: "`{ cpu: 0, memory: 1073741824 }` or `{ 'example.com/gpu': 1 }`"
  node.allocatable: "`{ cpu: 3000, memory: 8589934592, pods: 110 }`, the node's size. 1000 is one CPU."
  node.requested: "`{ cpu: 4000, memory: 2147483648 }`, the sum for the pods that are already there."
  reasons: "`[]` at first."
situations: [demo, unusedGpus, twoShortages]
call: "yourLines({ requests, node: { allocatable: node.allocatable, requested: node.requested }, reasons })"
repair: |
  // Go through what the pod asks for, and not through what the node has.
  for (const [name, amount] of Object.entries(requests)) {
    const size = node.allocatable[name] ?? 0
    const total = (node.requested[name] ?? 0) + amount
    if (amount > 0 && total > size) reasons.push(`Insufficient ${name}`)
  }
secondDesign: |
  for (const name in { ...node.allocatable, ...requests }) {
    const free = Math.max(0, (node.allocatable[name] ?? 0) - (node.requested[name] ?? 0))
    if (requests[name] > free) reasons.push(`Not enough ${name}`)
  }
wrong:
  - harms: demo
    lines: |
      for (const name in requests) {
        if ((node.requested[name] ?? 0) + requests[name] > (node.allocatable[name] ?? 0)) reasons.push(name)
      }
  - harms: unusedGpus
    lines: |
      for (const name in requests) {
        if (requests[name] && !(node.requested[name] + requests[name] <= node.allocatable[name])) reasons.push(name)
      }
