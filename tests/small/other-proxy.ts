/**
 * A proxy of another shape, which the scenes of step 6.14 must accept. It polls, has a chain for each port of a
 * Service, marks the packets that it translates and masquerades all of them, takes the pods in turn, and rejects what
 * is left.
 */
import { parseIp } from '#kit/api/ip-address.ts'
import type { EndpointSlice, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { Iptables } from '#proxy/given/small/iptables.ts'

export async function runProxy({ client, clock, log, signal }: Context, iptables: Iptables): Promise<void> {
  async function write(): Promise<void> {
    const services = (await client.list<Service>(resources.services)).items
    const slices = (await client.list<EndpointSlice>(resources.endpointSlices)).items
    const saved = await iptables.save()
    const chains: string[] = []
    const nat = ['-A MASK -m mark --mark 0x1/0x1 -j MASQUERADE']
    const filter: string[] = []
    for (const { metadata, spec } of services.filter(({ spec }) => parseIp(spec?.clusterIP ?? ''))) {
      for (const { name = '', protocol, port } of spec?.ports?.filter(makesSense) ?? []) {
        const targets = slices
          .filter(
            (each) =>
              each.metadata.namespace === metadata.namespace &&
              each.metadata.labels?.['kubernetes.io/service-name'] === metadata.name,
          )
          .flatMap(({ ports, endpoints }) => {
            const number = ports?.find((each) => (each.name ?? '') === name && makesSense(each))?.port
            const ready = (endpoints ?? []).filter(
              ({ addresses, conditions }) => (conditions?.ready ?? true) && parseIp(addresses[0]!)?.family === 'IPv4',
            )
            return number ? ready.map(({ addresses }) => `${addresses[0]}:${number}`) : []
          })
        const chain = `PORT-${chains.length}`
        const kind = `-p ${protocol!.toLowerCase()}`
        const match = `-d ${spec!.clusterIP}/32 ${kind} --dport ${port}`
        chains.push(chain)
        nat.push(`-A KUBE-SERVICES ${match} -j ${chain}`)
        filter.push(`-A REST ${match} -j REJECT`)
        for (const [at, target] of [...new Set(targets)].entries()) {
          nat.push(
            `-I ${chain} ${kind} -m statistic --mode nth --every ${at + 1} --packet 0 -j DNAT ` +
              `--to-destination ${target}`,
          )
        }
        nat.push(`-I ${chain} -j MARK --or-mark 0x1`)
      }
    }
    const stale = (saved.match(/(?<=^:)PORT-\d+/gm) ?? []).filter((chain) => !chains.includes(chain))
    const jumps = (...pairs: string[]) =>
      pairs.filter((pair) => !saved.includes(`-A ${pair}`)).map((pair) => `-A ${pair}`)
    const lines = [
      '*nat',
      ...['KUBE-SERVICES', 'MASK', ...chains, ...stale].map((chain) => `:${chain} - [0:0]`),
      ...nat,
      ...jumps('PREROUTING -j KUBE-SERVICES', 'OUTPUT -j KUBE-SERVICES', 'POSTROUTING -j MASK'),
      ...stale.map((chain) => `-X ${chain}`),
      'COMMIT',
      '*filter',
      ':REST - [0:0]',
      ...filter,
      ...jumps('FORWARD -j REST', 'OUTPUT -j REST'),
      'COMMIT',
      '',
    ]
    await iptables.restore(lines.join('\n'))
  }
  for (; !signal.aborted; await pause(clock, 10_000, signal)) await write().catch((error) => log.error('failed', error))
}

function makesSense({ port = 0, protocol }: { readonly port?: number; readonly protocol?: string }): boolean {
  return port > 0 && port < 65_536 && (protocol === 'TCP' || protocol === 'UDP')
}
