title: Why does nobody notice that a container has died?
story: >-
  Once a second, the **kubelet** lists the containers of its machine. This code compares a container's state in the last
  two lists, and reports events. After each event except `ContainerRemoved`, the kubelet **syncs** the container's pod,
  which restarts whatever has died.
hint: >-
  If a container has vanished and was never seen as `exited`, two things have happened between the lists.
found: >-
  Two lists do not show all that happened between them, so you must infer the missing step. This part of the kubelet is
  the **pod lifecycle event generator**, or **PLEG**.
task: Change these lines so that the events report every death and every removal of a container, and none twice.
result: Return a list of events, `{ podUid, id, type }`, in the order in which they happened.
names:
  before, after: "`'running'`, `'exited'`, `'unknown'` or `'non-existent'`"
  podUid, id: "`'shop'` and `'shop'`, which name the pod and its container."
situations: [demo, neverSeenRunning, quickCrash, wholeLife]
call: return required(yourLines({ before, after, podUid, id }))
repair: |
  const types = {
    running: 'ContainerStarted',
    exited: 'ContainerDied',
    unknown: 'ContainerChanged',
    'non-existent': 'ContainerRemoved',
  } as const
  if (before === after) return []
  // A container that has vanished must have exited between the two lists.
  const missedExit = after === 'non-existent' && before !== 'exited'
  const states = missedExit ? ['exited', after] : [after]
  return states.map((state) => ({ podUid, id, type: types[state] }))
secondDesign: |
  if (before === after) return []
  const types = []
  if (after === 'unknown') types.push('ContainerChanged')
  else if (after === 'running') types.push('ContainerStarted')
  else if (before !== 'exited') types.push('ContainerDied')
  if (after === 'non-existent') types.push('ContainerRemoved')
  return types.map((type) => ({ podUid, id, type }))
wrong:
  - harms: demo
    lines: "return before === after ? [] : [{ podUid, id, type: 'ContainerDied' }]"
  - harms: neverSeenRunning
    lines: |
      return before === after ? [] : [{ podUid, id, type: before === 'running' ? 'ContainerDied' : 'ContainerRemoved' }]
  - harms: wholeLife
    lines: |
      const end = before === 'exited' ? 'ContainerRemoved' : 'ContainerDied'
      return before === after ? [] : [{ podUid, id, type: after === 'running' ? 'ContainerStarted' : end }]
