/** The types that kubectl knows, and how they are named on the command line and in its output. */
import type { ApiObject, CustomResourceDefinition } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { SMALL_RESOURCES } from '#kit/api/small-resources.ts'
import type { SimulatedCluster } from '../../cluster.ts'
import { fail } from '../program.ts'

/** No component reads or writes it, so `resources` lacks it. */
const COMPONENT_STATUSES: Resource = {
  group: '',
  version: 'v1',
  kind: 'ComponentStatus',
  plural: 'componentstatuses',
  singular: 'componentstatus',
  namespaced: false,
  shortNames: ['cs'],
  categories: [],
}
const BUILT_IN: readonly Resource[] = [...Object.values(resources), COMPONENT_STATUSES]

/** The built-in types, and each version that a definition serves. */
export function servedResources(cluster: SimulatedCluster): Resource[] {
  const custom = cluster.list<CustomResourceDefinition>(resources.customResourceDefinitions).flatMap(({ spec }) => {
    const { kind, plural, singular = kind.toLowerCase(), shortNames = [], categories = [] } = spec.names
    const versions = spec.versions.filter(({ served }) => served).sort((a, b) => Number(b.storage) - Number(a.storage))
    const namespaced = spec.scope === 'Namespaced'
    return versions.map(({ name: version }) => ({
      group: spec.group,
      version,
      kind,
      plural,
      singular,
      namespaced,
      shortNames,
      categories,
    }))
  })
  return [...BUILT_IN, ...custom]
}

/** @param type "po", "Pod", "deployments.apps" */
export function findResource(cluster: SimulatedCluster, type: string): Resource {
  const [name = '', ...domain] = type.toLowerCase().split('.')
  const found = servedResources(cluster).find(
    ({ plural, singular, shortNames, group, version }) =>
      [plural, singular, ...shortNames].includes(name) && ['', group, `${version}.${group}`].includes(domain.join('.')),
  )
  return found ?? fail(`the server doesn't have a resource type "${name}"`)
}

const ALL = 'po rc svc ds deploy rs sts hpa cj job'.split(' ')

/** @param types "pods,services", "all" */
export function findResources(cluster: SimulatedCluster, types: string): Resource[] {
  const all = () => ALL.map((type) => findResource(cluster, type)).filter((resource) => isServed(cluster, resource))
  return types.split(',').flatMap((type) => (type === 'all' ? all() : [findResource(cluster, type)]))
}

/** kubectl also knows the types that the small cluster lacks, so that its API server can say where to find them. */
export function isServed(cluster: SimulatedCluster, resource: Resource): boolean {
  return !cluster.isSmall || SMALL_RESOURCES.includes(resource)
}

export function isCustom(resource: Resource): boolean {
  return !BUILT_IN.includes(resource)
}

/** "deployment.apps" */
export function typeName({ kind, group }: Resource): string {
  return kind.toLowerCase() + (group && `.${group}`)
}

export interface Target<T = ApiObject> {
  readonly resource: Resource
  readonly object: T
}

/** "deployment.apps/web" */
export function nameOf({ resource, object }: Target<Pick<ApiObject, 'metadata'>>): string {
  return `${typeName(resource)}/${object.metadata?.name}`
}
