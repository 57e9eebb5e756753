title: Why does the database migration run twice?
story: >-
  Before the shop starts, two **init containers** must succeed, in order: `migrate` and `catalog`. The **kubelet**
  starts them, but keeps no notes. Each time, this code finds the next action from the container runtime's list,
  `status`, which includes exited containers until somebody removes them.
hint: >-
  A container is created only after all init containers before it have succeeded. So what does it prove if `catalog` or
  `shop` exists?
found: >-
  A later container proves that the earlier **init containers** have succeeded. The kubelet needs no memory, because
  each **pod sync** decides from the current state. Kubernetes calls such a design **level-triggered**.
task: Change these lines so that an init container does not run again merely because it was removed.
result: "Return `{ kind: 'start', name }` for an init container, `{ kind: 'wait' }`, or `{ kind: 'done' }` once all have succeeded."
names:
  pod.spec.initContainers: "`[{ name: 'migrate' }, { name: 'catalog' }]`"
  pod.spec.containers: "`[{ name: 'shop' }]`"
  latestContainer(status, 'migrate'): "`{ state: 'CONTAINER_EXITED', exitCode: 0 }`, or `undefined` if the runtime lists none."
situations: [demo, earlyCleanUp, crashAfterCleanUp, firstStart, failedMigration, retryAfterCleanUp, largerPod]
# A reader may well reverse the list of containers in place.
call: "return required(yourLines({ pod: structuredClone(pod), status, latestContainer }))"
repair: |
  // A container that exists proves that all before it have succeeded.
  const exists = ({ name }) => latestContainer(status, name) !== undefined
  if (pod.spec.containers.some(exists)) return { kind: 'done' }
  const inits = pod.spec?.initContainers ?? []
  const reached = Math.max(0, inits.findLastIndex(exists))

  for (const { name } of inits.slice(reached)) {
    const last = latestContainer(status, name)
    if (last?.state === 'CONTAINER_RUNNING') return { kind: 'wait' }
    if (!last || last.exitCode !== 0) return { kind: 'start', name }
  }
  return { kind: 'done' }
secondDesign: |
  let next = { kind: 'done' }
  if (pod.spec.containers.some(({ name }) => latestContainer(status, name))) return next
  for (const { name } of [...pod.spec.initContainers].reverse()) {
    const last = latestContainer(status, name)
    if (last?.state === 'CONTAINER_RUNNING') return { kind: 'wait' }
    if (last?.exitCode !== 0) next = { kind: 'start', name }
    if (last) break
  }
  return next
wrong:
  - harms: earlyCleanUp
    lines: "return { kind: 'done' }"
  - harms: firstStart
    lines: |
      for (const { name } of pod.spec.initContainers) {
        const last = latestContainer(status, name)
        if (last?.state === 'CONTAINER_RUNNING') return { kind: 'wait' }
        if (last && last.exitCode !== 0) return { kind: 'start', name }
      }
      return { kind: 'done' }
