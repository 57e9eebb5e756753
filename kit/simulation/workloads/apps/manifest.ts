/** An application is a list of manifests, which vary with the seed. */
import type { ApiObject, CronJob, Deployment, Pod, PodSpec } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource } from '#kit/api/resources.ts'
import type { Random } from '#simulators/random.ts'

export interface Manifest {
  readonly resource: Resource
  readonly object: ApiObject & { readonly metadata: { readonly name: string; readonly namespace?: string } }
}

/** @param nodeBytes the memory that one node has for pods */
export type App = (random: Random, nodeBytes: number) => Manifest[]

/** The spec of the pods that a manifest leads to, if it is a pod or has a template. */
export function podSpecOf({ resource, object }: Manifest): PodSpec | undefined {
  if (resource.kind === 'Pod') return (object as Pod).spec
  if (resource.kind === 'CronJob') return (object as CronJob).spec?.jobTemplate.spec?.template.spec
  return (object as Deployment).spec?.template?.spec
}

/** @param fields its `metadata` is added to the name */
export function manifest(
  resource: Resource,
  name: string,
  fields: { readonly metadata?: object; readonly [field: string]: unknown },
  namespace = 'default',
): Manifest {
  const metadata = { name, ...(resource.namespaced && { namespace }), ...fields.metadata }
  return { resource, object: { apiVersion: apiVersionOf(resource), kind: resource.kind, ...fields, metadata } }
}
