/** What the reader can do to each part of the picture. Together, these are all faults of the simulation. */
import type { ApiObject, Pod, Service, Stored } from '#kit/api/objects.ts'
import type { Overview, OverviewComponent, OverviewNode } from '#pages/picture/overview.ts'
import type { Move } from '#simulation/moves.ts'
import type { Action } from './messages.ts'

const FAULT_MS = 60_000

const play = (label: string, move: Move | Move[]): Action => ({ label, request: { do: 'play', move } })
const featured = (label: string, move: Move | Move[]): Action => ({ ...play(label, move), isFeatured: true })

/** The two faults that show most come first, unless they are in force. */
export function clusterActions({ nodes, pods, components }: Overview): Action[] {
  const podsOn = ({ name }: OverviewNode) => pods.filter(({ node }) => node === name).length
  const [busiest] = nodes.every(({ machine }) => machine === 'on')
    ? nodes.toSorted((a, b) => podsOn(b) - podsOn(a))
    : []
  const members = components.filter(({ program, state }) => program === 'etcd' && state === 'running')
  const stops = members.slice(1).map(({ name }): Move => ({ type: 'stop', component: name }))
  return [
    ...(busiest ? [featured(`Switch ${busiest.name} off`, { type: 'power-off', node: busiest.name })] : []),
    ...(stops.length > 0 ? [featured('Stop a majority of etcd', stops)] : []),
    play('End all faults', { type: 'heal' }),
    play('Crash all components', { type: 'crash', component: '*' }),
    ...networkActions('*'),
  ]
}

export function componentActions({ name: component, program, state }: OverviewComponent): Action[] {
  if (state !== 'running') return [play('Start it', { type: 'start', component })]
  return [
    play('Stop it', { type: 'stop', component }),
    play('Crash and restart', { type: 'crash', component }),
    play('Crash after its next write', { type: 'crash', component, afterWrites: 1 }),
    play('Pause for a minute', { type: 'pause', component, ms: FAULT_MS }),
    ...(program === 'etcd' || program === 'kube-apiserver' ? [] : networkActions(component)),
  ]
}

function networkActions(component: string): Action[] {
  const network = { type: 'network', component, ms: FAULT_MS } as const
  return [
    play('Slow network for a minute', { ...network, faults: { delayMs: 2_000, watchLagMs: 5_000 } }),
    play('Lossy network for a minute', {
      ...network,
      faults: { lostRequests: 0.2, lostAnswers: 0.2, repeatedRequests: 0.2 },
    }),
    play('Break watches', { type: 'break-watches', component, expired: true }),
  ]
}

export function nodeActions({ name: node, machine, status }: OverviewNode): Action[] {
  if (machine !== 'on') return [play('Restore it', { type: 'restore-node', node })]
  const verb = status.endsWith('cordoned') ? 'Uncordon' : 'Cordon'
  return [
    play('Power off', { type: 'power-off', node }),
    play('Cut off the network', { type: 'cut-off', node }),
    { label: verb, command: `kubectl ${verb.toLowerCase()} ${node}` },
  ]
}

export function objectActions(object: Stored<ApiObject>, nodes: readonly OverviewNode[]): Action[] {
  const { namespace = '', name } = object.metadata
  // Some kinds allow any character in a name. Those must not reach the shell.
  if (!/^[\w.:-]+$/.test(name)) return []
  const flag = namespace && namespace !== 'default' ? ` -n ${namespace}` : ''
  const it = `${String(object.kind).toLowerCase()} ${name}${flag}`
  return [
    ...(object.kind === 'Service' ? requestActions(object as Stored<Service>, nodes) : []),
    ...scaleActions(object, it),
    ...(object.kind === 'Pod' ? crashActions(object as Stored<Pod>) : []),
    { label: 'Describe', command: `kubectl describe ${it}` },
    { label: 'Delete', command: `kubectl delete ${it} --wait=false` },
  ]
}

/** @param words name the object in a command of kubectl */
function scaleActions(object: ApiObject, words: string): Action[] {
  const replicas = (object as { spec?: { replicas?: number } }).spec?.replicas
  if (replicas === undefined) return []
  const scale = (label: string, to: number) => ({ label, command: `kubectl scale ${words} --replicas=${to}` })
  const oneMore = scale('One more', replicas + 1)
  return replicas > 0 ? [oneMore, scale('One fewer', replicas - 1)] : [oneMore]
}

function crashActions({ metadata, status }: Stored<Pod>): Action[] {
  if (!status?.containerStatuses?.some(({ state }) => state?.running)) return []
  const { namespace = '', name } = metadata
  return [play('Crash its container', { type: 'exit-container', namespace, pod: name, exitCode: 1 })]
}

function requestActions({ metadata, spec }: Stored<Service>, nodes: readonly OverviewNode[]): Action[] {
  const ports = spec?.ports ?? []
  return ports.flatMap(({ port, nodePort }) =>
    nodes.flatMap(({ name: node }): Action[] => {
      const request = { do: 'request', service: `${metadata.namespace}/${metadata.name}:${port}`, node } as const
      const inside = {
        label: `Request from ${node}${ports.length > 1 ? ` to port ${port}` : ''}`,
        request: { ...request, from: 'pod' },
      } as const
      return nodePort
        ? [inside, { label: `From outside to ${node}:${nodePort}`, request: { ...request, from: 'outside' } }]
        : [inside]
    }),
  )
}
