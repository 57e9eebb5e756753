title: Why does a healthy machine count as dead?
story: >-
  A dead machine cannot report its failure. So every ten seconds, each machine, or **node**, writes its current time
  into an object called its **Lease**. Every five seconds, a controller runs this code to find the time of the last such
  **heartbeat**. But the nodes' clocks may be wrong.
hint: >-
  You cannot trust the time in `renewTime`, but you can notice when it changes. Keep it in `seen`, and use only your own
  clock.
found: >-
  Never compare the clocks of two machines: note on your own clock when the value changed. The **node lifecycle
  controller** times **heartbeats** in this way. When they stop, kubectl shows the node as **NotReady**.
task: Change these lines so that the verdict is right, whatever a node's clock shows.
result: Return `{ seen, sinceMs }`. The node counts as dead if `sinceMs` is more than 50 seconds before `nowMs`.
names:
  lease?.spec?.renewTime: "`'2026-01-01T11:58:00Z'`, by the node's clock, or `undefined` if it has never sent a heartbeat."
  nowMs: "`1767268800000`, by the controller's clock."
  before: is what you returned for this node five seconds ago, or `undefined` at first. `seen` is for your own use.
situations: [demo, noLease]
call: return required(yourLines({ lease, nowMs, before }))
repair: |
  const renewTime = lease?.spec?.renewTime ?? ''
  // The same value as at the last check: the kubelet has not written since.
  if (before?.seen === renewTime) return before
  // Any other value is a heartbeat, which we note with our own clock.
  return { seen: renewTime, sinceMs: nowMs }
secondDesign: |
  const written = lease ? Date.parse(lease.spec.renewTime) : 0
  const silentChecks = before?.written === written ? before.silentChecks + 1 : 0
  return { written, silentChecks, sinceMs: nowMs - 5000 * silentChecks }
wrong:
  - harms: noLease
    lines: |
      const seen = lease?.spec?.renewTime
      return { seen, sinceMs: seen && seen === before?.seen ? before.sinceMs : nowMs }
  - harms: demo
    lines: "return { seen: '', sinceMs: Math.min(nowMs, Date.parse(lease.spec.renewTime)) }"
  - harms: demo
    lines: "return { seen: '', sinceMs: nowMs }"
  - harms: demo
    lines: |
      const seen = lease.spec.renewTime
      return !before || seen > before.seen ? { seen, sinceMs: nowMs } : before
  - harms: demo
    lines: |
      const seen = lease?.spec?.renewTime ?? ''
      if (globalThis.lastSeen?.seen !== seen) globalThis.lastSeen = { seen, sinceMs: nowMs }
      return globalThis.lastSeen
