/**
 * All informers of one process: one for each kind, started when the first controller needs it, with the indexes that
 * the controllers use. Given.
 */

import type { IndexPaths } from '#controllers/informer-store.ts'
import type * as api from '#kit/api/objects.ts'
import { type Resource, resourcePath, resources } from '#kit/api/resources.ts'
import type { AnyObject, ResourceName } from '#kit/contracts/controllers.ts'
import { type CustomKinds, startCustomKinds } from './custom-kinds.ts'
import { type Informer, type InformerOptions, startInformer } from './informer.ts'

/** Paths of the fields by which controllers look objects up. */
export const INDEXES = {
  byNamespace: 'metadata.namespace',
  byOwner: 'metadata.ownerReferences.uid',
  byNode: 'spec.nodeName',
} as const satisfies IndexPaths

/** The type of the objects of each resource. Of all others, only the metadata is used. */
interface KindOf {
  pods: api.Pod
  configMaps: api.ConfigMap
  nodes: api.Node
  namespaces: api.Namespace
  services: api.Service
  endpoints: api.Endpoints
  endpointSlices: api.EndpointSlice
  leases: api.Lease
  deployments: api.Deployment
  replicaSets: api.ReplicaSet
  replicationControllers: api.ReplicationController
  statefulSets: api.StatefulSet
  daemonSets: api.DaemonSet
  controllerRevisions: api.ControllerRevision
  persistentVolumes: api.PersistentVolume
  persistentVolumeClaims: api.PersistentVolumeClaim
  storageClasses: api.StorageClass
  horizontalPodAutoscalers: api.HorizontalPodAutoscaler
  certificateSigningRequests: api.CertificateSigningRequest
  clusterRoles: api.ClusterRole
  jobs: api.Job
  cronJobs: api.CronJob
  podDisruptionBudgets: api.PodDisruptionBudget
  resourceQuotas: api.ResourceQuota
  secrets: api.Secret
  serviceAccounts: api.ServiceAccount
}
export type Kind<Name extends ResourceName> = Name extends keyof KindOf ? KindOf[Name] : AnyObject

export type Informers = ReturnType<typeof createInformers>

export function createInformers(options: Omit<InformerOptions, 'resource' | 'indexes'>) {
  /** By the path of the resource. */
  const started = new Map<string, Informer<unknown>>()
  let customKinds: CustomKinds | undefined
  const start = <T>(resource: Resource) => startInformer<T>({ ...options, resource, indexes: INDEXES })

  /** The informer of a built-in kind, by its name in `resources`. */
  function of<Name extends ResourceName>(name: Name): Informer<Kind<Name>>
  /** The informer of any kind, also of a custom one. It waits until the API server serves the kind. */
  function of<T = api.ApiObject>(resource: Resource): Informer<T>
  function of(kind: ResourceName | Resource): Informer<unknown> {
    const resource = typeof kind === 'string' ? resources[kind] : kind
    if (!resource)
      throw new Error(`"${kind}" is not a built-in resource. Pass customResource(apiVersion, kind) instead.`)
    const path = resourcePath(resource)
    if (!started.has(path)) started.set(path, start(resource))
    return started.get(path)!
  }

  return {
    of,
    /** Several, in this order. */
    all<const Names extends readonly ResourceName[]>(...names: Names) {
      return names.map((name) => of(name)) as unknown as { readonly [At in keyof Names]: Informer<Kind<Names[At]>> }
    },
    /** Those of kinds that are defined while the cluster runs. */
    ofCustomKinds(): CustomKinds {
      customKinds ??= startCustomKinds(options, [of('customResourceDefinitions'), of('apiServices')], start)
      return customKinds
    },
    stop(): void {
      customKinds?.stop()
      for (const informer of started.values()) informer.stop()
    },
  }
}
