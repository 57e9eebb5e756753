/** What the reader can do to each part of the picture. Together, these are all faults of the simulation. */
import type { ApiObject, Service, Stored } from '#kit/api/objects.ts'
import type { Move } from '#simulation/moves.ts'
import type { OverviewComponent, OverviewNode } from '../picture/overview.ts'
import type { Action } from './messages.ts'

const FAULT_MS = 60_000

const play = (label: string, move: Move): Action => ({ label, request: { do: 'play', move } })

export function clusterActions(): Action[] {
  return [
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
  const it = `${String(object.kind).toLowerCase()} ${name}${namespace && namespace !== 'default' ? ` -n ${namespace}` : ''}`
  const replicas = (object as { spec?: { replicas?: number } }).spec?.replicas
  const scale = (label: string, to: number) => ({ label, command: `kubectl scale ${it} --replicas=${to}` })
  return [
    ...(object.kind === 'Service' ? requestActions(object as Stored<Service>, nodes) : []),
    ...(replicas === undefined
      ? []
      : [scale('One more', replicas + 1), ...(replicas > 0 ? [scale('One fewer', replicas - 1)] : [])]),
    ...(object.kind === 'Pod'
      ? [play('Crash its container', { type: 'exit-container', namespace, pod: name, exitCode: 1 })]
      : []),
    { label: 'Describe', command: `kubectl describe ${it}` },
    { label: 'Delete', command: `kubectl delete ${it} --wait=false` },
  ]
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
