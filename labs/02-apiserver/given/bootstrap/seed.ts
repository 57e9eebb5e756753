/**
 * Creates the server's own objects: those that every cluster needs, and those that only some clients, controllers and extension servers
 * read. The latter come after the server is ready, so nothing waits for them.
 *
 * Source: kubernetes `pkg/controlplane/controller/{apiserverleasegc,clusterauthenticationtrust}`; kube-aggregator
 * `pkg/controllers/autoregister`; apiserver `pkg/util/flowcontrol/apf_controller.go`.
 */

import { createHash } from 'node:crypto'
import { toRfc3339 } from '#apiserver/deletion.ts'
import { familyOf } from '#kit/api/ip-address.ts'
import type { ApiObject, ServiceCIDR } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { RequestHeaderOptions } from '../http/credentials.ts'
import { SYSTEM_CLASSES } from '../kinds/priority-class.ts'
import { addressAt, parseIpRanges } from '../services/cluster-ips.ts'
import { SERVICES } from '../storage/keys.ts'
import type { ApiContext } from '../verbs/context.ts'
import { ensure, ensureFields, repair } from './ensure.ts'
import { flowSchemas, localApiServices, priorityLevels } from './seed-objects.ts'

const IDENTITY_LEASE_SECONDS = 3600

export interface SeedOptions {
  readonly hostname: string
  /** New with each start of the server. */
  readonly serverUid: string
  /** PEM: the authorities that sign client certificates. Extension servers trust them, too. */
  readonly clientCertificateAuthority?: string | undefined
  readonly requestHeader?: RequestHeaderOptions | undefined
}

/** Creates missing objects, and renews the server's Lease. */
export async function createSeedObjects(context: ApiContext, options: SeedOptions): Promise<void> {
  const now = toRfc3339(context.clock.now())
  const served = context.kinds.builtIn.map(({ resource }) => resource)
  const ensureAll = (resource: Resource, objects: readonly object[]) =>
    Promise.all(objects.map((object) => ensure(context, resource, object as ApiObject)))
  await Promise.all([
    ensureAll(resources.priorityLevelConfigurations, priorityLevels()),
    ensureAll(resources.flowSchemas, flowSchemas(now)),
    ensureAll(resources.apiServices, localApiServices(served, now)),
    ensureAll(resources.configMaps, [tokenTracking(now)]),
    ensureTrust(context, options),
    renewIdentity(context, options),
  ])
}

/** The date since which the use of legacy tokens is tracked. They do not exist here, so nothing else is written. */
function tokenTracking(now: string): ApiObject {
  const metadata = { name: 'kube-apiserver-legacy-service-account-token-tracking', namespace: 'kube-system' }
  return { metadata, data: { since: now.slice(0, 'YYYY-MM-DD'.length) } }
}

/** Extension servers read from it which client certificates to accept. */
async function ensureTrust(
  context: ApiContext,
  { clientCertificateAuthority, requestHeader }: SeedOptions,
): Promise<void> {
  if (!clientCertificateAuthority) return
  const data = {
    'client-ca-file': clientCertificateAuthority,
    ...(requestHeader && {
      'requestheader-allowed-names': JSON.stringify(requestHeader.allowedNames),
      'requestheader-client-ca-file': requestHeader.clientCertificateAuthority,
      'requestheader-extra-headers-prefix': JSON.stringify(requestHeader.extraHeadersPrefix),
      'requestheader-group-headers': JSON.stringify(requestHeader.groupHeaders),
      'requestheader-username-headers': JSON.stringify(requestHeader.usernameHeaders),
    }),
  }
  const metadata = { name: 'extension-apiserver-authentication', namespace: 'kube-system' }
  await ensureFields(context, resources.configMaps, { metadata, data }, ['data'])
}

/** Each server has a Lease, so clients can see which servers exist. */
async function renewIdentity(context: ApiContext, { hostname, serverUid }: SeedOptions): Promise<void> {
  const name = serverName(hostname)
  const labels = { 'apiserver.kubernetes.io/identity': 'kube-apiserver', 'kubernetes.io/hostname': hostname }
  const spec = {
    holderIdentity: `${name}_${serverUid}`,
    leaseDurationSeconds: IDENTITY_LEASE_SECONDS,
    renewTime: new Date(context.clock.now()).toISOString().replace('Z', '000Z'),
  }
  const lease = { metadata: { name, namespace: 'kube-system', labels }, spec }
  await ensureFields(context, resources.leases, lease, ['spec'])
}

const BASE32 = 'abcdefghijklmnopqrstuvwxyz234567'
const HASH_BYTES = 16

/**
 * The identity of this server in the cluster: it consists of the host name and a number that is new with each start.
 *
 * "apiserver-4vv6plkmgkpx5tvtdb2zs5b3vu"
 *
 * Source: kubernetes `pkg/controlplane/apiserver/server.go` (APIServerID).
 */
export function serverName(hostname: string): string {
  const hash = createHash('sha256').update(hostname).digest().subarray(0, HASH_BYTES)
  const bits = [...hash].map((byte) => byte.toString(2).padStart(8, '0')).join('')
  const digits = bits.match(/.{1,5}/g) ?? []
  return `apiserver-${digits.map((five) => BASE32[Number.parseInt(five.padEnd(5, '0'), 2)]).join('')}`
}

const SYSTEM_NAMESPACES = ['default', 'kube-system', 'kube-public', 'kube-node-lease']

export interface BootstrapOptions {
  readonly serviceClusterIpRange: string
  /** The address of the API server for pods. */
  readonly advertiseAddress: string
  readonly port: number
}

/**
 * The objects of every new cluster: its four namespaces, the priorities of its own pods, and the Service `kubernetes`, by which
 * pods find the API server.
 */
export async function bootstrap(context: ApiContext, options: BootstrapOptions): Promise<void> {
  await Promise.all(SYSTEM_NAMESPACES.map((name) => ensure(context, resources.namespaces, { metadata: { name } })))
  await Promise.all(SYSTEM_CLASSES.map((one) => ensure(context, resources.priorityClasses, { ...one })))
  const { service, endpoints, endpointSlice } = kubernetesService(options)
  await ensure(context, resources.services, service)
  await ensureServiceRanges(context, options.serviceClusterIpRange.split(','))
  await ensureFields(context, resources.endpoints, endpoints, ['subsets'])
  await ensureFields(context, resources.endpointSlices, endpointSlice, ['endpoints', 'ports'])
}

/** Shows clients from which ranges Services get their addresses. A cluster that becomes dual-stack gets a second one. */
async function ensureServiceRanges(context: ApiContext, cidrs: string[]): Promise<void> {
  const ready = {
    type: 'Ready',
    status: 'True',
    reason: '',
    message: 'Kubernetes default Service CIDR is ready',
    lastTransitionTime: toRfc3339(context.clock.now()),
  }
  const ranges = { metadata: { name: 'kubernetes' }, spec: { cidrs }, status: { conditions: [ready] } }
  await ensure(context, resources.serviceCidrs, ranges)
  await repair(context, resources.serviceCidrs, ranges, (current) => {
    const stored = (current as ServiceCIDR).spec?.cidrs ?? []
    return stored.every((range, index) => range === cidrs[index]) ? { ...current, spec: { cidrs } } : current
  })
}

/**
 * Updates the address ranges from the existing Services: after a crash, a number may be allocated that no Service has.
 */
export async function repairAddresses(context: ApiContext): Promise<void> {
  const { cache } = context.caches.of(SERVICES)
  await context.addresses.repair([...cache.entries().values()])
}

function kubernetesService({ serviceClusterIpRange, advertiseAddress, port }: BootstrapOptions) {
  const [range] = parseIpRanges(serviceClusterIpRange)
  const labels = { component: 'apiserver', provider: 'kubernetes' }
  const name = 'kubernetes'
  const namespace = 'default'
  const service: ApiObject = {
    metadata: { name, namespace, labels },
    spec: {
      clusterIP: range && addressAt(range, 0),
      ports: [{ name: 'https', port: 443, protocol: 'TCP', targetPort: port }],
    },
  }
  const endpoints: ApiObject = {
    // The slice is ours to write, not the mirroring controller's.
    metadata: { name, namespace, labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' } },
    subsets: [{ addresses: [{ ip: advertiseAddress }], ports: [{ name: 'https', port, protocol: 'TCP' }] }],
  }
  const endpointSlice: ApiObject = {
    metadata: { name, namespace, labels: { 'kubernetes.io/service-name': name } },
    addressType: familyOf(advertiseAddress),
    endpoints: [{ addresses: [advertiseAddress], conditions: { ready: true } }],
    ports: [{ name: 'https', port, protocol: 'TCP' }],
  }
  return { service, endpoints, endpointSlice }
}
