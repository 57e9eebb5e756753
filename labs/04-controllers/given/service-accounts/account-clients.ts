/**
 * An identity for each controller: a service account in `kube-system`, which has the rights that this controller needs
 * and no others. For `--use-service-account-credentials`. Given.
 *
 * The API server has the roles of these accounts from the start; the accounts themselves are created here.
 *
 * Source: kubernetes `staging/src/k8s.io/controller-manager/pkg/clientbuilder` (DynamicControllerClientBuilder).
 */
import type { ServiceAccount } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import type { Connection } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, systemClock } from '#kit/contracts/clock.ts'

/** Controller → account. Controllers that are missing here use the identity of the whole process. */
const ACCOUNTS: Readonly<Record<string, string>> = {
  serviceaccount: 'service-account-controller',
  deployment: 'deployment-controller',
  replicaset: 'replicaset-controller',
  replicationcontroller: 'replication-controller',
  daemonset: 'daemon-set-controller',
  statefulset: 'statefulset-controller',
  job: 'job-controller',
  joborphans: 'job-controller',
  cronjob: 'cronjob-controller',
  ttlafterfinished: 'ttl-after-finished-controller',
  horizontalpodautoscaler: 'horizontal-pod-autoscaler',
  endpointslice: 'endpointslice-controller',
  endpoint: 'endpoint-controller',
  endpointslicemirroring: 'endpointslicemirroring-controller',
  nodelifecycle: 'node-controller',
  nodeipam: 'node-controller',
  tainteviction: 'node-controller',
  podgc: 'pod-garbage-collector',
  terminatedpodgc: 'pod-garbage-collector',
  unscheduledpodgc: 'pod-garbage-collector',
  ttl: 'ttl-controller',
  persistentvolumebinder: 'persistent-volume-binder',
  persistentvolumeclaimprotection: 'pvc-protection-controller',
  persistentvolumeprotection: 'pv-protection-controller',
  ephemeralvolume: 'ephemeral-volume-controller',
  disruption: 'disruption-controller',
  stalepoddisruption: 'disruption-controller',
  resourcequota: 'resourcequota-controller',
  garbagecollector: 'generic-garbage-collector',
  namespace: 'namespace-controller',
  clusterroleaggregation: 'clusterrole-aggregation-controller',
  csrcleaner: 'certificate-controller',
  csrapproving: 'certificate-controller',
  csrsigning: 'certificate-controller',
  rootcapublisher: 'root-ca-cert-publisher',
}

const TOKEN_SECONDS = 3600
/** A token is replaced when this share of its time has passed. */
const RENEWED_AFTER = 0.8

/** @param client with the identity of the process, which may create accounts and their tokens */
export function accountClients(connection: Connection, client: ApiClient) {
  const { server, certificateAuthority, insecureSkipTlsVerify, tlsServerName } = connection
  const clients = new Map<string, ApiClient>()
  return {
    clientOf(controller: string): ApiClient {
      const account = ACCOUNTS[controller]
      if (!account) return client
      let own = clients.get(account)
      if (!own) {
        const token = accountToken(client, account)
        own = createApiClient({ server, certificateAuthority, insecureSkipTlsVerify, tlsServerName, token }, account)
        clients.set(account, own)
      }
      return own
    },
    close(): void {
      for (const own of clients.values()) own.close()
    },
  }
}

/** The token of an account, for as long as it is wanted: a new one is requested before the old one ends. */
export function accountToken(client: ApiClient, name: string, clock: Clock = systemClock): () => Promise<string> {
  let token: Promise<string> | undefined
  let renewAtMs = 0
  return () => {
    if (!token || clock.now() >= renewAtMs) {
      renewAtMs = clock.now() + TOKEN_SECONDS * 1000 * RENEWED_AFTER
      token = requestToken(client, name)
      // The next request of the controller tries again.
      token.catch(() => {
        token = undefined
      })
    }
    return token
  }
}

async function requestToken(client: ApiClient, name: string): Promise<string> {
  const account = { namespace: 'kube-system', name }
  const spec = { expirationSeconds: TOKEN_SECONDS }
  const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec }
  const request = () => client.create<object>(resources.serviceAccounts, body, { ...account, subresource: 'token' })
  const answer = await request().catch(async (error: unknown) => {
    if (!hasReason(error, 'NotFound')) throw error
    await client.create<ServiceAccount>(resources.serviceAccounts, { metadata: account }).catch(unlessThere)
    return request()
  })
  return (answer as { status?: { token?: string } }).status?.token ?? ''
}

function unlessThere(error: unknown): void {
  if (!hasReason(error, 'AlreadyExists')) throw error
}
