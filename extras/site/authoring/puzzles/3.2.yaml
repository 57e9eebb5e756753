title: Why does a half-empty machine look full?
story: >-
  The **scheduler** assigns, or **binds**, pods to machines, called **nodes**. Its cache adds up the CPUs that each
  node's pods request, and counts a pod as soon as its node is chosen. Later, each event about that pod calls this
  method.
hint: >-
  `this.#pods` says where the pod has been counted so far. Take it away from there first, and then treat it as a new
  pod. A finished pod must also leave `this.#pods`.
found: >-
  An event carries the whole state of a pod, so it replaces what the cache knew. Kubernetes calls this the **scheduler
  cache**. A pod that counts there before its binding is confirmed is an **assumed pod**.
task: Change this method so that each pod counts exactly once, on the right node, and only until it has finished.
result: The method `setPod` must keep `this.#nodes` and `this.#pods` up to date.
names:
  pod.status?.phase: "`'Running'`, for example. A finished pod has `'Succeeded'` or `'Failed'`."
  this.#pods.get(podIdentity(pod)): "`{ pod, nodeName: 'node-1', assumed: true }`, or `undefined` for an unknown pod."
  this.#nodes.get('node-1'): "returns the node's `info`: `{ pods: […], requested: { cpu: 2000 }, … }`, or `undefined` for an unknown node."
  withPod(info, pod), withoutPod(info, pod): return a new `info`, and leave the old one as it is.
situations: [demo, boundElsewhere, boundHere, finishedPods, finishedBeforeNode]
notes:
  finishedBeforeNode: When a node appears, the cache counts all pods that `this.#pods` has for it.
call: |
  readonly #yours = new (yourLines({ withPod, withoutPod, podIdentity }))(this.#nodes, this.#pods)
  setPod(pod: Pod): void {
    this.#yours.setPod(pod)
  }
before: "return class { #nodes; #pods; constructor(nodes, pods) { this.#nodes = nodes; this.#pods = pods }"
after: "}"
repair: |
  setPod(pod: Pod): void {
    // First, take back whatever the cache has counted for this pod.
    const known = this.#pods.get(podIdentity(pod))
    const old = known && this.#nodes.get(known.nodeName)
    if (old) this.#nodes.set(known.nodeName, withoutPod(old, pod))
    this.#pods.delete(podIdentity(pod))
    if (['Succeeded', 'Failed'].includes(pod.status?.phase)) return

    const nodeName = pod.spec?.nodeName ?? ''
    const info = this.#nodes.get(nodeName)
    if (info) this.#nodes.set(nodeName, withPod(info, pod))
    this.#pods.set(podIdentity(pod), { pod, nodeName, assumed: false })
  }
secondDesign: |
  #finished = new Set(['Succeeded', 'Failed'])
  setPod(pod: Pod): void {
    const { nodeName } = pod.spec
    for (const [name, info] of this.#nodes) {
      const counts = name === nodeName && !this.#finished.has(pod.status?.phase)
      this.#nodes.set(name, counts ? withPod(withoutPod(info, pod), pod) : withoutPod(info, pod))
    }
    this.#pods.set(podIdentity(pod), { pod, nodeName, assumed: false })
    if (this.#finished.has(pod.status?.phase)) this.#pods.delete(podIdentity(pod))
  }
wrong:
  - harms: boundElsewhere
    lines: setPod(pod) {}
  - harms: boundElsewhere
    throws: "ReferenceError: minusPod is not defined"
    lines: |
      setPod(pod) {
        const { nodeName } = this.#pods.get(podIdentity(pod))
        if (nodeName !== pod.spec.nodeName) this.#nodes.set(nodeName, minusPod(this.#nodes.get(nodeName), pod))
      }
  - harms: finishedPods
    lines: |
      setPod(pod) {
        for (const [name, info] of this.#nodes) this.#nodes.set(name, withoutPod(info, pod))
        this.#nodes.set(pod.spec.nodeName, withPod(this.#nodes.get(pod.spec.nodeName), pod))
      }
  - harms: finishedBeforeNode
    lines: |
      setPod(pod) {
        const { nodeName } = pod.spec
        for (const [name, info] of this.#nodes) this.#nodes.set(name, withoutPod(info, pod))
        if (['Succeeded', 'Failed'].includes(pod.status?.phase)) return
        if (this.#nodes.has(nodeName)) this.#nodes.set(nodeName, withPod(this.#nodes.get(nodeName), pod))
        this.#pods.set(podIdentity(pod), { pod, nodeName, assumed: false })
      }
