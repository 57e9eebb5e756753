/** The table in the kernel, in nftables mode. */
import type { Clock } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { NftApplier } from '#kit/contracts/nft-table.ts'
import type { ProxyConfig } from '#kit/contracts/proxy.ts'
import type { Fragments } from '../fragments.ts'
import { type Difference, RulesInKernel } from '../kernel-rules.ts'
import { baseTable } from './base-table.ts'
import { isNftServiceChain } from './chain-names.ts'
import { textsBetween, whatCanDiffer } from './changed-table.ts'
import { parseNftTable, parseSetTimeouts } from './parse-table.ts'
import { inSpellingOf } from './rule-spelling.ts'
import { mergeTables, type NodeTable } from './table.ts'

export class KernelTable extends RulesInKernel<NodeTable, NodeTable> {
  readonly #applier: NftApplier
  readonly #config: ProxyConfig
  protected override readonly whatCanDiffer = whatCanDiffer
  protected override readonly textsBetween = textsBetween

  constructor(applier: NftApplier, config: ProxyConfig, clock: Clock, log: Log) {
    super(clock, log)
    this.#applier = applier
    this.#config = config
  }

  protected override async read({ after }: Fragments<NodeTable>): Promise<Difference<NodeTable>> {
    const wanted = mergeTables(after)
    let text = await this.#applier.list()
    if (text === undefined) {
      text = baseTable(this.#config)
      await this.#applier.apply(text)
    }
    const present = ofServices(text)
    return { present: { ...present, chains: inSpellingOf(wanted.chains, present.chains) }, wanted }
  }

  protected override write(changes: string): Promise<void> {
    return this.#applier.apply(changes)
  }
}

/** Without the parts that every node has. */
function ofServices(text: string): NodeTable {
  const { maps, chains } = parseNftTable(text)
  const timeouts = parseSetTimeouts(text)
  const isAffinity = (name: string) => name.startsWith('affinity-')
  const affinitySets = Object.keys(maps).filter(isAffinity)
  return {
    maps: Object.fromEntries(Object.entries(maps).filter(([name]) => name !== 'nodeport-ips' && !isAffinity(name))),
    chains: Object.fromEntries(Object.entries(chains).filter(([chain]) => isNftServiceChain(chain))),
    affinity: Object.fromEntries(affinitySets.map((name) => [name, timeouts[name] ?? 0])),
  }
}
