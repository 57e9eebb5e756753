/**
 * The nftables counterpart of `../changed-rules.ts`: compares only rules that can differ, and writes many new chains in
 * groups.
 */
import { isDeepStrictEqual } from 'node:util'
import type { Chains } from '#kit/contracts/proxy-rules.ts'
import { nftChanges } from '#proxy/nftables.ts'
import { CHAINS_AT_ONCE, inGroups } from '../changed-rules.ts'
import type { Fragments } from '../fragments.ts'
import { mergeTables, type NodeTable } from './table.ts'

/**
 * What can differ between what was written and what is wanted. If elements have changed, they are looked up in all tables: two
 * Services may have the same external address.
 */
export function whatCanDiffer(tables: Fragments<NodeTable>): { present: NodeTable; wanted: NodeTable } {
  const { before, after } = tables.changed
  const present = mergeTables(before)
  const wanted = mergeTables(after)
  if (isDeepStrictEqual(present.maps, wanted.maps)) return { present, wanted }
  const { maps } = mergeTables([present, wanted])
  return {
    present: { ...present, maps: elementsOf(tables.before, maps) },
    wanted: { ...wanted, maps: elementsOf(tables.after, maps) },
  }
}

/** The elements of all tables, but only those whose keys `sought` has. */
function elementsOf(tables: readonly NodeTable[], sought: NodeTable['maps']): NodeTable['maps'] {
  const found = Object.entries(sought).map(([map, keys]) => {
    const elements = tables.flatMap(({ maps }) => Object.entries(maps[map] ?? {}).filter(([key]) => key in keys))
    return [map, Object.fromEntries(elements)]
  })
  return Object.fromEntries(found)
}

/** The texts for `nft -f` that turn `present` into `wanted`, in their order. */
export function textsBetween(present: NodeTable, wanted: NodeTable): string[] {
  const newSets = Object.entries(wanted.affinity).filter(([set]) => !(set in present.affinity))
  const staleSets = Object.keys(present.affinity).filter((set) => !(set in wanted.affinity))
  const created = Object.keys(wanted.chains).filter((chain) => !(chain in present.chains))
  const groups = created.length > CHAINS_AT_ONCE ? inGroups(created) : []
  const write = (chains: Chains) => nftChanges({ maps: {}, chains: {} }, { maps: {}, chains })
  const rulesOf = (chains: readonly string[]) =>
    Object.fromEntries(chains.map((chain) => [chain, wanted.chains[chain]!]))
  const renewal = renewSets({ ...present, chains: { ...present.chains, ...rulesOf(groups.flat()) } }, wanted)
  const [first = '', ...others] = [
    ...groups.map((chains) => write(Object.fromEntries(chains.map((chain) => [chain, []])))),
    ...groups.map((chains) => write(rulesOf(chains))),
    renewal.commands + nftChanges(renewal.after, wanted),
  ].map(withLastNewline)
  const texts = [newSets.map(addSet).join('') + first, ...others]
  const last = texts.pop() + staleSets.map(deleteSet).join('')
  return [...texts, last].filter((text) => text !== '')
}

/**
 * Replaces the sets whose timeout has changed, because older kernels cannot change it. A set can be deleted only while no
 * rule uses it. So these chains are emptied, and `nftChanges` fills them again in the same transaction.
 */
function renewSets(present: NodeTable, wanted: NodeTable): { commands: string; after: NodeTable } {
  const sets = new Map(
    Object.entries(wanted.affinity).filter(([set, seconds]) => (present.affinity[set] ?? seconds) !== seconds),
  )
  if (sets.size === 0) return { commands: '', after: present }
  const usesOne = (rule: string) => sets.has(/@(\S+)/.exec(rule)?.[1] ?? '')
  const users = Object.keys(present.chains).filter((chain) => present.chains[chain]!.some(usesOne))
  const commands = [
    ...users.map((chain) => `flush chain ip kube-proxy ${chain}\n`),
    ...[...sets.keys()].map(deleteSet),
    ...[...sets].map(addSet),
  ]
  const emptied = Object.fromEntries(users.map((chain) => [chain, []]))
  return { commands: commands.join(''), after: { ...present, chains: { ...present.chains, ...emptied } } }
}

/** Step 6.12 may end its text without a newline, but further commands may follow. */
function withLastNewline(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`
}

function addSet([name, seconds]: [string, number]): string {
  return `add set ip kube-proxy ${name} { type ipv4_addr; size 65535; flags dynamic,timeout; timeout ${seconds}s; }\n`
}

function deleteSet(name: string): string {
  return `delete set ip kube-proxy ${name}\n`
}
