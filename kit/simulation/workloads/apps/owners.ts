/** Applications in which it matters what belongs to whom: namespaces, overlapping selectors, custom resources. */
import { type Resource, resources } from '#kit/api/resources.ts'
import { type App, manifest } from './manifest.ts'
import { service } from './network.ts'
import { replicated } from './pod-templates.ts'

export const WIDGETS: Resource = {
  ...resources.configMaps,
  group: 'example.com',
  kind: 'Widget',
  plural: 'widgets',
  singular: 'widget',
  shortNames: [],
}

/** Its pods have the labels of "web", and its Service has that name, in another namespace. */
export const team: App = (random) => [
  manifest(resources.namespaces, 'team', {}),
  manifest(resources.resourceQuotas, 'pods', { spec: { hard: { pods: '4' } } }, 'team'),
  manifest(resources.deployments, 'shop', { spec: replicated(random, 'web') }, 'team'),
  service(random, 'web', 81, 'team'),
]

/** Two ReplicaSets with the same selector. */
export const twins: App = (random) =>
  ['twin-a', 'twin-b'].map((name) =>
    manifest(resources.replicaSets, name, { spec: { ...replicated(random, 'twin'), replicas: 1 + random.below(2) } }),
  )

export const widgets: App = () => {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const spec = {
    group: WIDGETS.group,
    scope: 'Namespaced',
    names: { kind: WIDGETS.kind, plural: WIDGETS.plural },
    versions: [{ name: 'v1', served: true, storage: true, schema }],
  }
  return [
    manifest(resources.customResourceDefinitions, 'widgets.example.com', { spec }),
    manifest(WIDGETS, 'gadget', {}),
    manifest(WIDGETS, 'gizmo', {}),
  ]
}
