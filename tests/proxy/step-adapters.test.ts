/** Given code keeps the promises of the steps' comments, and understands every result that their tests accept. */
import { expect, it, vi } from 'vitest'
import type { EndpointSlice, Stored } from '#kit/api/objects.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { NO_RULES } from '#kit/contracts/proxy-rules.ts'
import { usableEndpoints } from '#proxy/endpoints.ts'
import { CHAINS_AT_ONCE, textsBetween } from '#proxy/given/changed-rules.ts'
import { endpointsOfSlices } from '#proxy/given/dns/zone.ts'
import { KernelIpvs } from '#proxy/given/ipvs/kernel-ipvs.ts'
import { chosenEndpoints } from '#proxy/given/rules.ts'
import { ipvsChanges } from '#proxy/ipvs.ts'
import { changesBetween } from '#proxy/minimal-update.ts'
import { chooseEndpoints } from '#proxy/traffic-policy.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { endpoint, servicePort } from '../../labs/06-kube-proxy/tests/fixtures.ts'

vi.mock('#proxy/endpoints.ts', { spy: true })
vi.mock('#proxy/ipvs.ts', { spy: true })
vi.mock('#proxy/minimal-update.ts', { spy: true })
vi.mock('#proxy/traffic-policy.ts', { spy: true })

it('topology hints keep an endpoint reachable if the chosen lists have copies of it', () => {
  const [near, far] = [endpoint('10.244.2.7'), endpoint('10.244.3.9')]
  const reachable = [{ ...near }, { ...far }]
  vi.mocked(chooseEndpoints).mockReturnValueOnce({ cluster: [near, far], local: [], reachable, anywhere: true })
  const service = { ...servicePort(), nodePort: 30_080, externalPolicyLocal: true }
  expect(chosenEndpoints(service, [near, far], new Set([near.ip])).reachable).toEqual([near])
})

it('our step 6.5 can stand in beside a step 6.1 that returns copies of the endpoints', () => {
  onlyForOurSolution(6, "that it works with somebody else's step 6.1")
  const only = endpoint('10.244.2.7')
  vi.mocked(usableEndpoints).mockReturnValueOnce([{ ...only }])
  const service = { ...servicePort(), nodePort: 30_080, externalPolicyLocal: true }
  expect(chosenEndpoints(service, [only], undefined).reachable).toEqual([only])
})

it('chains that an earlier group has created are present when they are filled', () => {
  const chains = Array.from({ length: CHAINS_AT_ONCE + 1 }, (_, i) => [`KUBE-SEP-${i}`, ['-j RETURN']])
  textsBetween(NO_RULES, { nat: Object.fromEntries(chains), filter: {} })
  const shown = vi.mocked(changesBetween).mock.calls.filter(([, wanted]) => 'KUBE-SEP-0' in wanted.nat)
  expect(shown.map(([present]) => present.nat['KUBE-SEP-0'])).toEqual([undefined, [], ['-j RETURN']])
})

it('the subsets for DNS have neither null nor an empty name of a port', () => {
  const metadata = { namespace: 'default', labels: { 'kubernetes.io/service-name': 'web' } }
  const slices = [
    { metadata, endpoints: null, ports: null },
    { metadata, endpoints: [], ports: [{ name: '', port: 80 }, { port: null }] },
  ] as unknown as Stored<EndpointSlice>[]
  expect(endpointsOfSlices(slices).get('default/web')?.subsets).toEqual([
    { addresses: [], ports: [] },
    { addresses: [], ports: [{ port: 80 }] },
  ])
})

it('a deletion reaches ipvsadm without the options that it refuses there', async () => {
  vi.mocked(ipvsChanges).mockReturnValueOnce('-D -u 10.96.5.2:53 -s rr\n-d -t 10.96.5.1:80 -m -r 10.244.1.5:80 -w 0\n')
  const restore = vi.fn(async () => {})
  const applier = { list: async () => [], restore }
  const ipvs = new KernelIpvs({ applier, nodeIp: '10.244.0.11', log: silentLog, warn() {}, syncAgain() {} })
  await ipvs.apply(new Map(), new Set())
  expect(restore).toHaveBeenCalledWith('-D -u 10.96.5.2:53\n-d -t 10.96.5.1:80 -r 10.244.1.5:80\n')
})
