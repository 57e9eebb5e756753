/** The part of a report that shows a Website at the moment of a failure, with its children and its DNS records. */
import { hostOf, WEBSITES, type Website } from '#controllers/given/operator/website.ts'
import {
  type ConfigMap,
  controllerOf,
  type Deployment,
  objectKey,
  type Service,
  type Stored,
} from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { find, type Observed } from './checks.ts'

/** So many characters of a uid tell two Websites with one name apart. */
const UID_LENGTH = 4

/** Describes the Website whose key or host the message names, or else the first one. */
export function describeWebsite(observed: Observed, message: string): string[] {
  const websites = observed.cluster.list<Website>(WEBSITES)
  const first = websites.find((website) => message.includes(hostOf(website))) ?? websites[0]
  const key = /\b(default|kube-public)\/[\w-]+/.exec(message)?.[0] ?? (first && objectKey(first))
  if (!key) return []

  function lineOf<T>(resource: Resource, fieldsOf: (object: Stored<T>) => object): string {
    const object = find<T>(observed, resource, key!)
    if (!object) return `no ${resource.kind}`
    const owner = controllerOf(object as Stored<object>)?.uid.slice(0, UID_LENGTH)
    const fields = Object.entries({ ...fieldsOf(object), owner }).filter(([, value]) => value !== undefined)
    return `the ${resource.kind}: ${fields.map(([name, value]) => `${name} ${JSON.stringify(value)}`).join(', ')}`
  }

  const [namespace, name] = key.split('/')
  const records = observed.dns.recordsOf(hostOf({ metadata: { namespace, name } }))
  const lines = [
    lineOf<Website>(WEBSITES, ({ metadata: { uid, generation, finalizers, deletionTimestamp }, spec, status }) => ({
      uid: uid.slice(0, UID_LENGTH),
      generation,
      finalizers,
      deletionTimestamp,
      spec,
      status,
    })),
    lineOf<ConfigMap>(resources.configMaps, ({ data }) => ({ data })),
    lineOf<Deployment>(resources.deployments, ({ spec, status }) => ({
      replicas: spec?.replicas,
      readyReplicas: status?.readyReplicas,
      'pod labels': spec?.template.metadata?.labels,
      image: spec?.template.spec?.containers[0]?.image,
    })),
    lineOf<Service>(resources.services, ({ spec }) => ({
      clusterIP: spec?.clusterIP,
      selector: spec?.selector,
      ports: spec?.ports,
    })),
    `DNS records: ${records.map(({ id, address }) => `${address} (${id})`).join(', ') || 'none'}`,
  ]
  return [[`The objects of ${key} at that moment:`, ...lines].join('\n- ')]
}
