/** What must become true for a Website. Each check looks at the cluster or the DNS records, and says what is wrong. */
import { hostOf, WEBSITES, type Website, webServer } from '#controllers/given/operator/website.ts'
import { hasFields } from '#kit/api/has-fields.ts'
import { type ConfigMap, controllerOf, type Deployment, type Service, type Stored, splitKey } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { SimulatedDns } from './dns.ts'

export interface Observed {
  readonly cluster: SimulatedCluster
  readonly dns: SimulatedDns
}

/** @param key "default/shop" */
export type WebsiteCheck = (observed: Observed, key: string) => string | undefined

export const CHILDREN: readonly Resource[] = [resources.configMaps, resources.deployments, resources.services]

export function find<T>({ cluster }: Observed, resource: Resource, key: string): Stored<T> | undefined {
  const { namespace, name } = splitKey(key)
  return cluster.get<T>(resource, name, namespace)
}

export const hasChildren: WebsiteCheck = (observed, key) => {
  const website = find<Website>(observed, WEBSITES, key)
  if (!website) return `The Website ${key} is gone, and no user has deleted it.`
  const { html, replicas } = website.spec
  for (const resource of CHILDREN) {
    const child = find(observed, resource, key)
    if (!child) return `The Website ${key} has no ${resource.kind} with its name.`
    const owner = controllerOf(child)
    if (!owner) return `The ${resource.kind} ${key} has no owner reference with "controller: true".`
    const { uid, name } = website.metadata
    const wanted = `${apiVersionOf(WEBSITES)} ${WEBSITES.kind} ${name} with the uid ${uid}`
    const named = `${owner.apiVersion} ${owner.kind} ${owner.name} with the uid ${owner.uid}`
    if (named !== wanted) return `The owner of the ${resource.kind} ${key} is ${named}. The Website is ${wanted}.`
  }
  const page = find<ConfigMap>(observed, resources.configMaps, key)!.data?.['index.html']
  if (page !== html)
    return `The ConfigMap ${key} has ${JSON.stringify(page)} as index.html. The Website says "${html}".`
  const { spec } = find<Deployment>(observed, resources.deployments, key)!
  if (spec?.replicas !== replicas)
    return `The Deployment ${key} has ${spec?.replicas} replicas. The Website says ${replicas}.`
  if (!spec.template.spec?.volumes?.some(({ configMap }) => configMap?.name === website.metadata.name))
    return `The pods of the Deployment ${key} do not read the ConfigMap ${key}.`
  return serviceProblem(observed, key)
}

export const hasWebServers: WebsiteCheck = (observed, key) => {
  const podSpec = find<Deployment>(observed, resources.deployments, key)?.spec?.template.spec
  const { name } = splitKey(key)
  const wrong = `The pods of the Deployment ${key} do not have the spec webServer("${name}").`
  return hasChildren(observed, key) ?? (hasFields(podSpec, webServer(name)) ? undefined : wrong)
}

function serviceProblem(observed: Observed, key: string): string | undefined {
  const { metadata, spec } = find<Service>(observed, resources.services, key)!
  if (!spec?.ports?.some(({ port, targetPort }) => port === 80 && (targetPort === 'http' || targetPort === 8080)))
    return `The Service ${key} does not lead from port 80 to the port of the web servers (8080, or "http").`
  const selector = Object.entries(spec.selector ?? {})
  for (const deployment of observed.cluster.list<Deployment>(resources.deployments, metadata.namespace)) {
    const { name } = deployment.metadata
    const labels = deployment.spec?.template.metadata?.labels ?? {}
    const isSelected = selector.length > 0 && selector.every(([label, value]) => labels[label] === value)
    if (isSelected !== (name === metadata.name))
      return `The Service ${key} ${isSelected ? 'also selects' : 'does not select'} the pods of the Deployment ${name}.`
  }
  return undefined
}

export const hasStatus: WebsiteCheck = (observed, key) => {
  const { metadata, status } = find<Website>(observed, WEBSITES, key) ?? {}
  if (status?.observedGeneration !== metadata?.generation)
    return (
      `The Website ${key} has generation ${metadata?.generation}, ` +
      `and its status.observedGeneration is ${status?.observedGeneration}.`
    )
  const ready = find<Deployment>(observed, resources.deployments, key)?.status?.readyReplicas ?? 0
  if ((status?.readyReplicas ?? 0) === ready) return undefined
  return (
    `The Website ${key} has the status.readyReplicas ${status?.readyReplicas}, ` +
    `and its Deployment has ${ready} ready replicas.`
  )
}

export const hasRecord: WebsiteCheck = (observed, key) => {
  const host = hostOf({ metadata: splitKey(key) })
  const address = find<Service>(observed, resources.services, key)?.spec?.clusterIP
  const addresses = observed.dns.recordsOf(host).map((record) => record.address)
  if (addresses.length === 1 && addresses[0] === address) return undefined
  const has = addresses.length === 0 ? 'no DNS record' : `DNS records for: ${addresses.join(', ')}`
  return `${host} has ${has}. It needs exactly one, for ${address}, the cluster IP of the Website's Service.`
}

export const isComplete: WebsiteCheck = (observed, key) =>
  hasChildren(observed, key) ?? hasRecord(observed, key) ?? hasStatus(observed, key)

export const hasNoRecord: WebsiteCheck = ({ dns }, key) => {
  const [record] = dns.recordsOf(hostOf({ metadata: splitKey(key) }))
  return (
    record && `The Website ${key} was deleted, and its DNS record ${record.host} → ${record.address} is still there.`
  )
}

export const isGone: WebsiteCheck = (observed, key) => {
  const website = find<Website>(observed, WEBSITES, key)
  if (website)
    return `The Website ${key} was deleted, and still waits for the finalizers ${website.metadata.finalizers}.`
  const left = CHILDREN.find((resource) => find(observed, resource, key))
  return left ? `The Website ${key} is gone, and its ${left.kind} is still there.` : hasNoRecord(observed, key)
}

/** Returns a check that this object, which no Website owns, stays as it is now. Its status may change. */
export function staysUnchanged(observed: Observed, resource: Resource, key: string): () => string | undefined {
  const contentOf = () => {
    const object = find<{ data?: unknown; spec?: unknown }>(observed, resource, key)
    return JSON.stringify([object?.metadata.uid, object?.metadata.ownerReferences, object?.data, object?.spec])
  }
  const before = contentOf()
  const problem = `The operator has changed the ${resource.kind} ${key}, which no Website owns.`
  return () => (contentOf() === before ? undefined : problem)
}
