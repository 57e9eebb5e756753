title: Why does a restart take five minutes?
story: >-
  The **kubelet** is the program that runs the containers of one machine. It restarts a crashed container at once. If
  the container keeps crashing, the kubelet should wait 10 seconds, then 20, then 40. It runs this code at each check,
  or **sync**, which here is every five seconds.
hint: >-
  The code runs many times during one wait. Which of its two `return` lines is reached only once for each crash?
found: >-
  A check that is repeated must change nothing while it waits, so the delay grows only at a restart. This is an
  **exponential back-off**. During the wait, Kubernetes shows the status **CrashLoopBackOff**.
task: Change these lines so that the delay doubles once for each crash.
result: "Return `{ start: true }` to restart the container now, or `{ start: false, retryAfterMs }` with the rest of the delay."
names:
  podUid, containerName: "`'1'` and `'shop'`"
  lastFinishedMs, nowMs: "`10000` and `15000`, the times of the crash and of this sync."
  backoff.remainingMs(id, lastFinishedMs, nowMs): "`5000`, or `0` if the delay is over, or none is stored yet."
  backoff.next(id, lastFinishedMs, nowMs): stores a delay of 10 seconds, or doubles the stored one.
situations: [demo, slowCrashes, healthyRun, neighbours]
call: return required(yourLines({ podUid, containerName, lastFinishedMs, nowMs, backoff }))
repair: |
  const id = `${podUid}/${containerName}`
  const waitMs = backoff.remainingMs(id, lastFinishedMs, nowMs)
  if (waitMs === 0) {
    // There are many syncs for each crash, but only one restart.
    backoff.next(id, lastFinishedMs, nowMs)
    return { start: true }
  }
  const reason = 'CrashLoopBackOff'
  return { start: false, reason, message: 'back-off', retryAfterMs: waitMs }
secondDesign: |
  const crash = [`${podUid}/${containerName}`, lastFinishedMs, nowMs] as const
  const retryAfterMs = backoff.remainingMs(...crash)
  if (retryAfterMs > 0) return { start: false, retryAfterMs }
  backoff.next(...crash)
  return { start: true }
wrong:
  - harms: demo
    lines: "return { start: backoff.remainingMs(podUid, lastFinishedMs, nowMs) === 0 }"
  - harms: demo
    lines: |
      const waitMs = backoff.remainingMs(podUid, lastFinishedMs, nowMs)
      if (nowMs === lastFinishedMs) backoff.next(podUid, lastFinishedMs, nowMs)
      return { start: waitMs === 0 }
  - harms: neighbours
    lines: |
      const retryAfterMs = backoff.remainingMs(podUid, lastFinishedMs, nowMs)
      if (retryAfterMs === 0) backoff.next(podUid, lastFinishedMs, nowMs)
      return { start: retryAfterMs === 0, retryAfterMs }
  - harms: neighbours
    lines: |
      const id = `${podUid}/${containerName}`
      const start = backoff.remainingMs(id, lastFinishedMs, nowMs) === 0
      if (start) backoff.next(id, lastFinishedMs, nowMs)
      return { start }
