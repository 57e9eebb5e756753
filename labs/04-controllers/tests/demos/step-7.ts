import { MOST_PER_SLICE, type PortGroup, packSlices, recycle } from '#controllers/endpoints/pack.ts'
import { targetPort } from '#controllers/endpoints/pod-endpoint.ts'
import type { Endpoint, EndpointSlice, ServicePort, Stored } from '#kit/api/objects.ts'
import { counted } from '#kit/counted.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'
import { pod, stored } from '../support/objects.ts'

const LANES = ['the change', 'slices afterwards', 'sent to every node']

interface Change {
  /** It continues "When". */
  readonly what: string
  readonly groups: readonly PortGroup[]
  readonly slices?: readonly PortGroup[]
  /** How many slices the change concerns. */
  readonly concerns: number
}

const endpoint = (number: number, ready = true): Endpoint => ({
  addresses: [`10.244.${Math.floor(number / 100)}.${(number % 100) + 2}`],
  conditions: { ready, serving: ready, terminating: false },
  targetRef: { kind: 'Pod', namespace: 'default', name: `shop-${number}`, uid: `uid-${number}` },
})
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, at) => endpoint(from + at))
const group = (endpoints: Endpoint[], port = 8080): PortGroup => ({
  ports: [{ name: 'http', protocol: 'TCP', port }],
  endpoints,
})
const PODS = range(0, 250)
const SLICES = [group(range(0, 100)), group(range(100, 200)), group(range(200, 250))]

export const demo: FigureDemo = {
  about:
    'Each row starts from a shop with 250 pods in slices of 100, 100 and 50. Each slice that is written goes to every node.',
  lanes: LANES,
  tests: [
    'changes only the slices that must change',
    'removes endpoints that are gone',
    'fills the fullest slices first',
    'creates slices of at most 100',
  ],
  play(show) {
    const changes = [
      { what: 'nothing changes', groups: [group(PODS)], concerns: 0 },
      { what: 'a pod is added', groups: [group(range(0, 251))], concerns: 1 },
      { what: 'a pod stops being ready', groups: [group(PODS.with(120, endpoint(120, false)))], concerns: 1 },
      { what: 'the first pod is deleted', groups: [group(PODS.slice(1))], concerns: 1 },
    ]
    return showRows(show, changes.map(carryOut), 'A change of one pod sends one slice to the nodes.')
  },
}

export const largeChanges: FigureDemo = {
  about: 'Each row starts from a shop with 250 pods on port 8080, in slices of 100, 100 and 50.',
  lanes: LANES,
  tests: [
    'creates slices of at most 100',
    'changes only the slices that must change',
    'removes endpoints that are gone',
    'puts endpoints with different ports',
    'leaves no endpoint in two slices',
    'keeps one empty slice',
  ],
  play(show) {
    const changes = [
      { what: 'the pods are listed in another order', groups: [group(PODS.toReversed())], concerns: 0 },
      { what: 'the shop grows to 420 pods', groups: [group(range(0, 420))], concerns: 3 },
      { what: 'the shop shrinks to 200 pods', groups: [group(range(0, 200))], concerns: 1 },
      { what: 'the shop shrinks to 0 pods', groups: [group([])], concerns: 3 },
      { what: 'a new pod has port 9090', groups: [group(PODS), group([endpoint(250)], 9090)], concerns: 1 },
      { what: 'all pods move to port 9090', groups: [group(PODS, 9090)], concerns: 3 },
      {
        what: 'a crash has left a pod in two slices',
        groups: [group(PODS)],
        slices: SLICES.with(2, group(range(199, 250))),
        concerns: 1,
      },
    ]
    return showRows(show, changes.map(carryOut), "The nodes know each of the shop's pods exactly once.")
  },
}

export const namedPorts: FigureDemo = {
  about:
    "The shop's pod has the ports admin (9000) and http (8080) for TCP. Its second container has metrics (9100) for TCP, and quic (8443) for UDP.",
  lanes: ["the Service's port 80 has", 'its traffic goes to'],
  tests: ['is a number, or the name of a port of the pod', 'must have the same protocol'],
  play(show) {
    const containers = [
      {
        name: 'shop',
        ports: [
          { name: 'admin', containerPort: 9000 },
          { name: 'http', containerPort: 8080 },
        ],
      },
      {
        name: 'proxy',
        ports: [
          { name: 'metrics', containerPort: 9100, protocol: 'TCP' },
          { name: 'quic', containerPort: 8443, protocol: 'UDP' },
        ],
      },
    ]
    const describe = (port: number | undefined) => (port === undefined ? 'no port' : `port ${port}`)
    const connect = (fields: Partial<ServicePort>, meant: number | undefined): Row => {
      const reached = targetPort({ port: 80, ...fields }, pod('shop', { spec: { containers } }))
      const what = `targetPort ${fields.targetPort ?? 'unset'}, ${fields.protocol ?? 'no protocol'}`
      const cells = [what, describe(reached)]
      if (reached === meant) return { cells }
      if (meant === undefined)
        return { cells, damage: `Customers are sent to port ${reached}, which does not serve them.` }
      return { cells, damage: `Traffic that is meant for the shop's port ${meant} goes to ${describe(reached)}.` }
    }
    const rows = [
      connect({ targetPort: 8080 }, 8080),
      connect({}, 80),
      connect({ targetPort: 'http', protocol: 'TCP' }, 8080),
      connect({ targetPort: 'metrics' }, 9100),
      connect({ targetPort: 'quic', protocol: 'UDP' }, 8443),
      connect({ targetPort: 'quic', protocol: 'TCP' }, undefined),
      connect({ targetPort: 'https' }, undefined),
    ]
    return showRows(show, rows, 'Traffic reaches only the port that the Service names.')
  },
}

function carryOut({ what, groups, slices = SLICES, concerns }: Change): Row {
  const existing = slices.map(fromServer)
  const plan = recycle(packSlices(groups, existing))
  const kept = slices.flatMap((content, at) => {
    const isThis = ({ metadata }: Stored<EndpointSlice>) => metadata.name === existing[at]!.metadata.name
    return plan.delete.some(isThis) ? [] : [plan.update.find(({ slice }) => isThis(slice))?.content ?? content]
  })
  const after = [...kept, ...plan.create]
  const writes = plan.create.length + plan.update.length + plan.delete.length
  const sizes = after.length > 8 ? `${after.length} slices` : after.map(({ endpoints }) => endpoints.length).join(', ')
  const waste = writes > concerns ? `every node receives ${counted(writes, 'slice')} instead of ${concerns}` : undefined
  const problem = problemOf(groups, after) ?? waste
  return { cells: [what, sizes || 'none', counted(writes, 'slice')], damage: problem && `When ${what}, ${problem}.` }
}

/** Compares where the nodes send customers with where the shop answers. */
function problemOf(groups: readonly PortGroup[], slices: readonly PortGroup[]): string | undefined {
  const answering = readyAddresses(groups)
  const routed = readyAddresses(slices)
  const dead = routed.find((address) => !answering.includes(address))
  if (dead) return `customers are sent to ${dead}, where nobody answers`
  const idle = answering.filter((address) => !routed.includes(address))
  if (idle.length > 0) return `the shop has ${counted(idle.length, 'ready pod')} that no customer can reach`
  if (routed.length > answering.length) return 'the nodes are told about the same pod twice'
  const sizes = slices.map(({ endpoints }) => endpoints.length)
  if (Math.max(...sizes) > MOST_PER_SLICE)
    return `a slice gets ${Math.max(...sizes)} endpoints, although the limit is ${MOST_PER_SLICE}`
  if (sizes.length === 0)
    return 'the Service has no slice, so clients cannot tell whether it is empty or not processed yet'
  if (sizes.length > 1 && sizes.includes(0)) return 'every node has to keep a useless, empty slice'
  return undefined
}

function readyAddresses(groups: readonly PortGroup[]): string[] {
  return groups.flatMap(({ ports, endpoints }) =>
    endpoints.filter(({ conditions }) => conditions?.ready).map(({ addresses }) => `${addresses[0]}:${ports[0]?.port}`),
  )
}

/** The server returns the fields of an endpoint in an order of its own. */
function fromServer(content: PortGroup, at: number): Stored<EndpointSlice> {
  const { ports, endpoints } = structuredClone(content)
  const reordered = endpoints.map(({ addresses, ...rest }) => ({ ...rest, addresses }))
  return stored('EndpointSlice', `shop-${at}`, {
    addressType: 'IPv4',
    ports: [...ports],
    endpoints: reordered,
  }) as Stored<EndpointSlice>
}
