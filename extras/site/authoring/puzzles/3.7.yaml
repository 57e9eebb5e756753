title: Why is the scheduler so slow in a large cluster?
story: >-
  The **scheduler** chooses a machine, or **node**, for each new pod. It asks several filter plugins about each node,
  and keeps the first rejection. Nodes without one are **feasible**.
hint: >-
  Does `plugin.forPod(pod, nodes)` depend on `node`? And once a plugin has rejected a node, who needs the other answers?
found: >-
  Each plugin can examine the cluster once, and then judge each node quickly. Kubernetes calls these two phases
  **PreFilter** and **Filter**. It also stops at the first rejection of a node.
task: Change these lines so that they give the same answers without needless work.
result: Return `{ rejections, feasible }`, in the same form as the original code.
names:
  nodes: "`[{ name: 'node-1', pods: […], … }, …]`"
  FILTERS: "`[{ name: 'NodeUnschedulable', forPod }, …]`, with the cheap plugins first."
  plugin.forPod(pod, nodes): may examine every pod of the cluster, and returns a function `check`.
  check(node): "`{ fits: true }` or `{ fits: false, reasons: ['Insufficient cpu'], … }`"
situations: [demo, closedNodes, antiAffinity, noRoom, spreading]
notes:
  closedNodes: Only the first rejection of a node is kept.
call: return required(yourLines({ pod, nodes, FILTERS }))
repair: |
  // Each plugin examines the cluster once, before the loop over the nodes.
  const checks = FILTERS.map((plugin) => plugin.forPod(pod, nodes))
  const rejections = nodes.flatMap((node) => {
    for (const [index, check] of checks.entries()) {
      const result = check(node)
      if (result.fits) continue
      // One rejection is enough, so the other checks do not run.
      return { node: node.name, plugin: FILTERS[index].name, ...result }
    }
    return []
  })
  const rejected = new Set(rejections.map(({ node }) => node))
  const feasible = nodes.filter(({ name }) => !rejected.has(name))
  return { rejections, feasible }
secondDesign: |
  const rejections = []
  let feasible = nodes
  for (const plugin of FILTERS) {
    const check = plugin.forPod(pod, nodes)
    feasible = feasible.filter((node) => {
      const result = check(node)
      if (!result.fits) rejections.push({ node: node.name, plugin: plugin.name, ...result })
      return result.fits
    })
  }
  return { rejections, feasible }
wrong:
  - harms: demo
    lines: "return { rejections: [], feasible: nodes }"
  - harms: closedNodes
    lines: |
      const feasible = nodes.filter((node) => FILTERS.every((plugin) => plugin.forPod(pod, [node])(node).fits))
      return { rejections: [], feasible }
  - harms: closedNodes
    lines: |
      const checks = FILTERS.map((plugin) => plugin.forPod(pod, nodes))
      return { rejections: [], feasible: nodes.filter((node) => checks.map((check) => check(node).fits).every(Boolean)) }
  - harms: noRoom
    lines: |
      const checks = FILTERS.map((plugin) => plugin.forPod(pod, nodes))
      return { rejections: [], feasible: nodes.filter((node) => checks.every((check) => check(node).fits)) }
