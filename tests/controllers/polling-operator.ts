/**
 * A second operator for Websites, which shares no design with the solution: it has no watch, no copy and no queue.
 * Every two seconds it lists everything. It replaces objects instead of patching them, and deletes a DNS record before
 * it creates the next one.
 */
import { hostOf, type OperatorContext, WEBSITES, type Website, webServer } from '#controllers/given/operator/website.ts'
import { hasFields } from '#kit/api/has-fields.ts'
import {
  type ApiObject,
  type ConfigMap,
  controllerOf,
  type Deployment,
  type Service,
  type Stored,
} from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'

const FINALIZER = 'example.com/polling-operator'

export async function startPollingOperator(context: OperatorContext): Promise<void> {
  const { client, clock, log } = context
  const complain = (error: unknown) => log.warn('will try again', error)
  const definitions = resources.customResourceDefinitions
  const old = await unlessMissing(client.get(definitions, DEFINITION.metadata))
  await (old ? client.update(definitions, { ...old, spec: DEFINITION.spec }) : client.create(definitions, DEFINITION))
  for (;;) {
    await new Promise<void>((resolve) => clock.setTimer(2_000, resolve))
    const list = await client.list<Website>(WEBSITES).catch(complain)
    for (const website of list?.items ?? []) await visit(context, website).catch(complain)
  }
}

async function visit({ client, dns }: OperatorContext, website: Stored<Website>): Promise<unknown> {
  const { metadata, spec } = website
  const { name, namespace, uid, finalizers = [] } = metadata
  const setFinalizers = (finalizers: string[]) =>
    client.update(WEBSITES, { ...website, metadata: { ...metadata, finalizers } })
  const records = await dns.find(hostOf(website))
  if (metadata.deletionTimestamp) {
    await Promise.all(records.map(({ id }) => dns.delete(id)))
    return finalizers.includes(FINALIZER) && setFinalizers(finalizers.filter((each) => each !== FINALIZER))
  }
  if (!finalizers.includes(FINALIZER)) return setFinalizers([FINALIZER, ...finalizers])

  async function keep<T>(resource: Resource, wanted: ApiObject, isRight: (child: Stored<T>) => boolean) {
    const owner = {
      apiVersion: 'example.com/v1',
      kind: 'Website',
      name,
      uid,
      controller: true,
      blockOwnerDeletion: true,
    }
    const child = await unlessMissing(client.get<T>(resource, { namespace, name }))
    if (!child)
      return client.create(resource, { ...wanted, metadata: { name, namespace, ownerReferences: [owner] } } as T)
    if (controllerOf(child)?.uid !== uid) throw new Error(`${resource.kind} ${name} is taken`)
    return isRight(child) ? child : client.update(resource, { ...child, ...wanted } as T)
  }

  const labels = { 'app.kubernetes.io/instance': name }
  const template = { metadata: { labels }, spec: webServer(name) }
  const [service, deployment] = await Promise.all([
    keep<Service>(
      resources.services,
      { spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] } },
      (child) => child.spec?.ports?.[0]?.port === 80 && JSON.stringify(child.spec.selector) === JSON.stringify(labels),
    ),
    keep<Deployment>(
      resources.deployments,
      { spec: { replicas: spec.replicas, selector: { matchLabels: labels }, template } },
      (child) => child.spec?.replicas === spec.replicas && hasFields(child.spec.template, template),
    ),
    keep<ConfigMap>(
      resources.configMaps,
      { data: { 'index.html': spec.html } },
      ({ data }) => data?.['index.html'] === spec.html,
    ),
  ])
  const status = { observedGeneration: metadata.generation, readyReplicas: deployment.status?.readyReplicas ?? 0 }
  if (JSON.stringify(status) !== JSON.stringify(website.status))
    await client.patch(WEBSITES, { namespace, name, subresource: 'status' }, 'application/merge-patch+json', { status })
  const address = service.spec!.clusterIP!
  if (records.length === 1 && records[0]?.address === address) return
  for (const { id } of records) await dns.delete(id)
  return dns.create(hostOf(website), address)
}

const fields = (properties: object, required?: string[]) => ({ type: 'object', properties, required })
const count = { type: 'integer', minimum: 0 }
const openAPIV3Schema = fields(
  {
    spec: fields({ html: { type: 'string' }, replicas: { ...count, default: 1 } }, ['html']),
    status: fields({ observedGeneration: count, readyReplicas: count }),
  },
  ['spec'],
)
const DEFINITION = {
  metadata: { name: 'websites.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Website', plural: 'websites' },
    versions: [{ name: 'v1', served: true, storage: true, subresources: { status: {} }, schema: { openAPIV3Schema } }],
  },
}
