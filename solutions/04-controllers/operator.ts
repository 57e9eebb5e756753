/**
 * An operator: a custom kind, Website, and its controller. For each Website it keeps a ConfigMap, a Deployment and a
 * Service in the cluster, and a DNS record outside.
 *
 * It remembers nothing. Each reconcile compares one Website with what exists, so three faults do no harm:
 *
 * - A crash between two writes: the next reconcile finds what is missing. Only the order of the writes matters. The
 *   finalizer is added before the record is created, and removed after the record is deleted. The status is written
 *   last.
 * - A stale view: each change names the resourceVersion that it is based on, so the server refuses an outdated one. The
 *   provider has no such check, so the operator asks it each time.
 * - A missed event: events only say which Website to look at.
 *
 * Source: kubernetes `staging/src/k8s.io/sample-controller`; the Kubebuilder book, "Using Finalizers".
 *
 * @whole
 */
import { createReconcileLoop } from '#controllers/given/framework/control-loop.ts'
import { createInformers, type Informers } from '#controllers/given/framework/informers.ts'
import { hostOf, type OperatorContext, WEBSITES, type Website, webServer } from '#controllers/given/operator/website.ts'
import { hasFields } from '#kit/api/has-fields.ts'
import { controllerOf, type Deployment, objectKey, type Service, type Stored } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'

const FINALIZER = 'example.com/dns-record'
const MERGE = 'application/merge-patch+json'
/** The loop doubles its delay after each failure, up to 1,000 seconds. That is too long after an outage. */
const MAX_RETRY_MS = 30_000

type Labels = Record<string, string>
type Context = OperatorContext & { readonly informers: Informers }

/**
 * Defines the kind Website, and then keeps all Websites right for as long as the process lives. The guide says what a
 * Website consists of. The promise may resolve as soon as the work has begun.
 *
 * @lab 4.19 Write the operator
 */
export async function startOperator({ client, dns, clock, log }: OperatorContext): Promise<void> {
  const informers = createInformers({ client, clock, log })
  const context = { client, dns, clock, log, informers }
  await defineWebsites(context)

  const loop = createReconcileLoop({ name: 'website', clock, log, reconcile: reconcileOrRetry })
  async function reconcileOrRetry(key: string): Promise<void> {
    try {
      await reconcile(context, key)
    } catch (error) {
      // Of this delay and the loop's own, the shorter one counts.
      loop.enqueueAfter(key, MAX_RETRY_MS)
      throw error
    }
  }

  const kinds = [WEBSITES, resources.configMaps, resources.deployments, resources.services]
  const watched = kinds.map((resource) => informers.of(resource))
  // A child has the name of its Website, and so the same key.
  for (const informer of watched) informer.subscribe(({ object }) => loop.enqueue(objectKey(object)))
  await Promise.all(watched.map(({ synced }) => synced))
  loop.start()
}

/** If it throws, the loop calls it again later. */
async function reconcile(context: Context, key: string): Promise<void> {
  let website = context.informers.of<Website>(WEBSITES).get(key)
  if (!website) return
  const { finalizers = [], deletionTimestamp } = website.metadata
  const others = finalizers.filter((finalizer) => finalizer !== FINALIZER)

  // The garbage collector deletes the children, but knows nothing about the record.
  if (deletionTimestamp) {
    if (!finalizers.includes(FINALIZER)) return
    await setAddress(context, website, undefined)
    await unlessMissing(setFinalizers(context, website, others))
    return
  }

  if (!finalizers.includes(FINALIZER)) website = await setFinalizers(context, website, [...others, FINALIZER])
  const children = childrenOf(website)
  await keepChild(context, website, resources.configMaps, children.configMap)
  const deployment = await keepChild<Deployment>(context, website, resources.deployments, children.deployment)
  const service = await keepChild<Service>(context, website, resources.services, children.service)
  await keepSelector(context, service, children.service.spec.selector)
  await setAddress(context, website, service.spec?.clusterIP)
  await reportStatus(context, website, deployment)
}

/** The fields that the operator decides. The API server adds defaults, and others may add more. */
function childrenOf({ metadata: { name }, spec: { html, replicas } }: Stored<Website>) {
  const labels = { website: name }
  const template = { metadata: { labels }, spec: webServer(name) }
  return {
    configMap: { data: { 'index.html': html } },
    deployment: { spec: { replicas, selector: { matchLabels: labels }, template } },
    service: { spec: { selector: labels, ports: [{ port: 80, targetPort: 'http' }] } },
  }
}

/** Creates the child, or corrects these fields of it. */
async function keepChild<T>(
  { client, informers }: Context,
  website: Stored<Website>,
  resource: Resource,
  fields: T,
): Promise<Stored<T>> {
  const { namespace, name, uid } = website.metadata
  const child = informers.of<T>(resource).get(objectKey(website))
  if (!child) {
    const owner = { apiVersion: apiVersionOf(WEBSITES), kind: WEBSITES.kind, name, uid, controller: true }
    return client.create<T>(resource, { ...fields, metadata: { namespace, name, ownerReferences: [owner] } })
  }
  if (controllerOf(child)?.uid !== uid)
    throw new Error(`the ${resource.kind} ${name} exists, and is not this Website's`)
  if (hasFields(child, fields)) return child
  const { resourceVersion } = child.metadata
  return client.patch<T>(resource, { namespace, name }, MERGE, { ...fields, metadata: { resourceVersion } })
}

/** Added fields do no harm, except in a selector: with one label more, the Service finds no pods. */
async function keepSelector({ client }: Context, service: Stored<Service>, selector: Labels): Promise<void> {
  if (Object.keys(service.spec?.selector ?? {}).length === Object.keys(selector).length) return
  await client.update(resources.services, { ...service, spec: { ...service.spec, selector } })
}

/** Leaves exactly one record with this address. Without an address, it leaves none. */
async function setAddress({ dns }: Context, website: Stored<Website>, address: string | undefined): Promise<void> {
  const records = await dns.find(hostOf(website))
  const right = records.find((record) => record.address === address)
  if (address && !right) await dns.create(hostOf(website), address)
  for (const record of records) if (record !== right) await dns.delete(record.id)
}

/** The patch replaces the whole list. Without the resourceVersion, it could drop a finalizer that the cache lacks. */
function setFinalizers({ client }: Context, website: Stored<Website>, finalizers: string[]): Promise<Stored<Website>> {
  const { namespace, name, resourceVersion } = website.metadata
  return client.patch<Website>(WEBSITES, { namespace, name }, MERGE, { metadata: { finalizers, resourceVersion } })
}

async function reportStatus({ client }: Context, website: Stored<Website>, deployment: Deployment): Promise<void> {
  const status = {
    observedGeneration: website.metadata.generation,
    readyReplicas: deployment.status?.readyReplicas ?? 0,
  }
  if (!hasFields(website.status, status)) await client.update(WEBSITES, { ...website, status }, 'status')
}

/** Creates the definition, or brings that of an earlier version up to date. */
async function defineWebsites({ client }: Context): Promise<void> {
  const { group, version, kind, plural } = WEBSITES
  const name = `${plural}.${group}`
  const served = { name: version, served: true, storage: true, subresources: { status: {} } }
  const spec = {
    group,
    scope: 'Namespaced',
    names: { kind, plural, shortNames: ['site'] },
    versions: [{ ...served, schema: { openAPIV3Schema: SCHEMA }, additionalPrinterColumns: COLUMNS }],
  }
  const definitions = resources.customResourceDefinitions
  const patched = await unlessMissing(client.patch(definitions, { name }, MERGE, { spec }))
  if (!patched) await client.create(definitions, { metadata: { name }, spec })
}

/** The API server drops each field that the schema does not name. */
const SCHEMA = {
  type: 'object',
  required: ['spec'],
  properties: {
    spec: {
      type: 'object',
      required: ['html'],
      properties: {
        html: { type: 'string', description: 'The page that visitors see.' },
        replicas: { type: 'integer', minimum: 0, default: 1, description: 'How many web servers there are.' },
      },
    },
    status: {
      type: 'object',
      properties: { observedGeneration: { type: 'integer' }, readyReplicas: { type: 'integer' } },
    },
  },
}

/** For `kubectl get websites`. */
const COLUMNS = [
  { name: 'Ready', type: 'integer', jsonPath: '.status.readyReplicas' },
  { name: 'Wanted', type: 'integer', jsonPath: '.spec.replicas' },
]
