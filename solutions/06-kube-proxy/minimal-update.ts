/**
 * Finds the smallest text for `iptables-restore` that turns the rules in the kernel into the wanted rules.
 *
 * Guarantees: each table changes in one transaction, so no packet meets half of an update. Chains that stay the same
 * are not mentioned, so a change of one Service among thousands is cheap. Rules of other programs stay as they are.
 *
 * Source: kubernetes `pkg/proxy/iptables/proxier.go` (partial syncs), KEP-3453; iptables-restore(8), `--noflush`.
 */
import { BUILT_IN_CHAINS, type Chains, type Rules, TABLE_NAMES } from '#kit/contracts/proxy-rules.ts'
import { isServiceChain } from '#proxy/given/chain-names.ts'

/**
 * The text for `iptables-restore --noflush` that turns `present` into `wanted`. Every line ends with a newline. The
 * kernel checks the lines one after the other, and one line that it refuses fails the whole table.
 *
 * | line | what it does |
 * |---|---|
 * | `*nat` or `*filter`, and later `COMMIT` | begin and end the lines of one table |
 * | `:A - [0:0]` | creates the chain A, or empties it. It is not for the kernel's own chains |
 * | `-A A <rule>` | adds a rule at the end of A. A must exist, and so must a chain to which the rule jumps |
 * | `-X A` | deletes A. It must have no rules, and no rule may jump to it |
 *
 * - Afterwards, each wanted chain has exactly the wanted rules, in their order. Equal rules have equal texts.
 * - The kernel's own chains (`BUILT_IN_CHAINS`) are the exception: they always exist, and other programs have rules in
 *   them. They keep all their rules. A wanted rule is added, at any position, only if the chain does not have it yet.
 * - A chain for which `isServiceChain` is true is deleted, unless it is wanted. Other unwanted chains belong to other
 *   programs.
 * - The text has no line for a chain or a table that stays the same. If nothing changes, it is empty.
 *
 * @lab 6.6 Write only what has changed
 */
export function changesBetween(present: Rules, wanted: Rules): string {
  return TABLE_NAMES.map((table) => {
    const lines = tableChanges(present[table], wanted[table])
    return lines.length === 0 ? '' : [`*${table}`, ...lines, 'COMMIT', ''].join('\n')
  }).join('')
}

/** @solution-only */
function tableChanges(present: Chains, wanted: Chains): string[] {
  const own = Object.keys(wanted).filter((chain) => !BUILT_IN_CHAINS.includes(chain))
  const changed = own.filter((chain) => !sameRules(present[chain], wanted[chain]))
  const stale = Object.keys(present).filter((chain) => isServiceChain(chain) && !(chain in wanted))
  const jumps = BUILT_IN_CHAINS.flatMap((chain) =>
    (wanted[chain] ?? []).filter((rule) => !present[chain]?.includes(rule)).map((rule) => `-A ${chain} ${rule}`),
  )
  // Chains jump to each other, so the text cannot go chain by chain. It first creates or empties the chains, and then
  // adds the rules. Stale chains are deleted last, when no rule jumps to them any more.
  return [
    ...[...changed, ...stale].map((chain) => `:${chain} - [0:0]`),
    ...changed.flatMap((chain) => wanted[chain]!.map((rule) => `-A ${chain} ${rule}`)),
    ...jumps,
    ...stale.map((chain) => `-X ${chain}`),
  ]
}

/** @solution-only */
function sameRules(present: readonly string[] | undefined, wanted: readonly string[] | undefined): boolean {
  if (!present || !wanted || present.length !== wanted.length) return false
  return wanted.every((rule, position) => rule === present[position])
}
