/**
 * Keeps the work for a sync small: compares only rules that can differ, and writes many new chains in groups.
 *
 * `iptables-restore` (with nftables in the kernel) compares the name of each new chain with those of all others in the same text. So
 * 40,000 chains in one text take minutes, and in groups of 5,000 a few seconds.
 */
import { isDeepStrictEqual } from 'node:util'
import { BUILT_IN_CHAINS, type Chains, mergeRules, NO_RULES, type Rules } from '#kit/contracts/proxy-rules.ts'
import { changesBetween } from '#proxy/minimal-update.ts'
import { isServiceChain } from './chain-names.ts'
import type { Fragments } from './fragments.ts'
import type { Fragment } from './rules.ts'

export const CHAINS_AT_ONCE = 5_000

/**
 * The rules that can differ between what was written and what is wanted: the chains of changed fragments. A chain that Services share
 * is complete, because the order of its rules matters.
 */
export function whatCanDiffer(fragments: Fragments<Fragment>): { present: Rules; wanted: Rules } {
  const { before, after } = fragments.changed
  const present = mergeRules(...before)
  const wanted = mergeRules(...after)
  const areSharedEqual = isDeepStrictEqual(only(present, isShared), only(wanted, isShared))
  if (areSharedEqual) return { present: only(present, isServiceChain), wanted: only(wanted, isServiceChain) }
  const withShared = (changed: Rules, all: readonly Fragment[]) =>
    mergeRules(only(changed, isServiceChain), ...all.map((fragment) => only(fragment, isShared)))
  return { present: withShared(present, fragments.before), wanted: withShared(wanted, fragments.after) }
}

const isShared = (chain: string) => !isServiceChain(chain)

/**
 * The inputs for `iptables-restore --noflush` that turn `present` into `wanted`, in the order in which to apply them.
 *
 * Usually, one input is enough. If there are many new chains, earlier inputs create them in groups, and then fill them.
 * That is safe without a transaction, because no packet reaches these chains before the last input links to them.
 */
export function textsBetween(present: Rules, wanted: Rules): string[] {
  const isNew = (chain: string) => !(chain in present.nat) && !BUILT_IN_CHAINS.includes(chain)
  const created = Object.keys(wanted.nat).filter(isNew)
  if (created.length <= CHAINS_AT_ONCE) return [changesBetween(present, wanted)].filter((text) => text !== '')
  const groups = inGroups(created)
  const emptied = (chains: readonly string[]) => natOnly(chains.map((chain) => [chain, []]))
  const filled = (chains: readonly string[]) => natOnly(chains.map((chain) => [chain, wanted.nat[chain]!]))
  const nat = { ...present.nat, ...only(wanted, isNew).nat }
  return [
    ...groups.map((chains) => changesBetween(NO_RULES, emptied(chains))),
    // `changesBetween` is promised that `present` has the wanted chains that exist, so it does not
    // create them again.
    ...groups.map((chains) => changesBetween(emptied(chains), filled(chains))),
    changesBetween({ ...present, nat }, wanted),
  ].filter((text) => text !== '')
}

function natOnly(chains: readonly (readonly [string, readonly string[]])[]): Rules {
  return { nat: Object.fromEntries(chains), filter: {} }
}

export function inGroups(chains: readonly string[]): string[][] {
  const count = Math.ceil(chains.length / CHAINS_AT_ONCE)
  return Array.from({ length: count }, (_, i) => chains.slice(i * CHAINS_AT_ONCE, (i + 1) * CHAINS_AT_ONCE))
}

function only({ nat = {}, filter = {} }: Fragment, isWanted: (chain: string) => boolean): Rules {
  const some = (chains: Chains) => Object.fromEntries(Object.entries(chains).filter(([chain]) => isWanted(chain)))
  return { nat: some(nat), filter: some(filter) }
}
