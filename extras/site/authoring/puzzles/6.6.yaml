title: Why do customers still go to the old pod?
story: >-
  **kube-proxy** leads connections from a **Service** (an address) to its pods, with named lists of rules, called
  **chains**. It sends its changes to the kernel as lines of text. `:NAME` creates or empties a chain, `-A` appends a
  rule, `-F` empties a chain, and `-X` deletes it. A rule can jump (`-j`) to another chain. If one line is refused,
  nothing changes.
hint: >-
  A chain must exist before a rule jumps to it, and can be deleted only when no rule does. Do one kind of line for all
  chains, and then the next kind.
found: >-
  If you first create or empty all chains, and delete last, you need not know which chain jumps to which. No packet sees
  the empty chains, because kube-proxy applies the lines as one **transaction**, with **iptables-restore**.
task: Change the order of the lines so that none is refused, however the chains jump to each other.
result: Return the list of lines.
names:
  changed: "`['KUBE-SVC-SHOP', 'KUBE-SEP-B']`, the new or changed chains, in any order."
  stale: "`['KUBE-SEP-A']`, the chains to delete, in any order."
  wanted[chain]: "`['… -j KUBE-MARK-MASQ', '… -j KUBE-SEP-B']`, the rules of a chain."
  jumps: "`['-A OUTPUT … -j KUBE-SERVICES', …]`, finished lines that a new node needs."
situations: [demo, deletedService, newNode]
call: return required(yourLines({ changed, stale, wanted, jumps }))
repair: |
  const lines: string[] = []
  // First, every chain exists and is empty. So no old jump is left.
  for (const chain of changed) lines.push(`:${chain} - [0:0]`)
  for (const chain of stale) lines.push(`-F ${chain}`)
  // Now a rule can jump to any chain, and any stale chain can go.
  for (const chain of changed) {
    for (const rule of wanted[chain]!) lines.push(`-A ${chain} ${rule}`)
  }
  for (const chain of stale) lines.push(`-X ${chain}`)
  return [...lines, ...jumps]
secondDesign: |
  const lines = [...jumps]
  for (const chain of [...stale, ...changed]) {
    lines.unshift(`:${chain} - [0:0]`)
    lines.push(...(wanted[chain]?.map((rule) => `-A ${chain} ${rule}`) ?? [`-X ${chain}`]))
  }
  return lines
wrong:
  - harms: demo
    lines: return []
  - harms: deletedService
    lines: |
      const rules = changed.flatMap((chain) => wanted[chain].map((rule) => `-A ${chain} ${rule}`))
      const deletions = stale.flatMap((chain) => [`-F ${chain}`, `-X ${chain}`])
      return [...changed.map((chain) => `:${chain} - [0:0]`), ...rules, ...deletions, ...jumps]
  - harms: newNode
    lines: |
      const rules = changed.flatMap((chain) => wanted[chain].map((rule) => `-A ${chain} ${rule}`))
      return [...[...changed, ...stale].map((chain) => `:${chain} - [0:0]`), ...rules, ...stale.map((chain) => `-X ${chain}`)]
