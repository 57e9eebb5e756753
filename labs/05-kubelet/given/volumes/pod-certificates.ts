/**
 * The certificates of this node's pods. For each `podCertificate` source, the kubelet makes a key, and creates a
 * PodCertificateRequest. The signer that the pod names puts the certificate into its status, and says when to renew it.
 *
 * Guarantees: a pod waits only for its first certificate. It keeps that one until the next has been issued. The private
 * keys are only in this process and in the pod's volume, so a kubelet that restarts asks for new certificates.
 *
 * Source: KEP-4317; kubernetes `pkg/kubelet/podcertificate/podcertificatemanager.go`.
 */
import type {
  Node,
  Pod,
  PodCertificateProjection,
  PodCertificateRequest,
  ServiceAccount,
  Stored,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { EventRecorder } from '#kit/client/event-recorder.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { ListWatch } from '#kit/contracts/list-watch.ts'
import { describeError, type Log } from '#kit/contracts/log.ts'
import { ContainerConfigError } from '../containers/config-error.ts'
import { eventSubject } from '../sync/pod-containers.ts'
import type { PodKey } from './pod-keys.ts'

/** Both as PEM. */
export interface Credentials {
  readonly privateKey: string
  readonly chain: string
}

interface PodCertificatesOptions {
  readonly client: ApiClient
  readonly clock: Clock
  readonly log: Log
  readonly recorder: EventRecorder
  readonly nodeName: string
  createKey(keyType: string): Promise<PodKey>
}

/** The state of one source of one volume. */
interface Certificate {
  issued?: Credentials & { readonly refreshMs: number; readonly expiresMs: number }
  pending?: { readonly name: string; readonly privateKey: string; readonly createdMs: number } | undefined
  /** Resolves when the request that is being made has been created. */
  asking?: Promise<void> | undefined
  /** A signer's refusal is final. */
  refusal?: string
}

/** A request that the watch does not show after this time has been deleted. */
const LOST_AFTER_MS = 60_000

export function createPodCertificates({ client, clock, log, recorder, nodeName, createKey }: PodCertificatesOptions) {
  const byPod = new Map<string, Map<string, Certificate>>()
  let requests: ListWatch<PodCertificateRequest> | undefined
  let onAnswered: (podUid: string) => void = () => {}
  let isStopped = false

  function watchRequests(): void {
    if (requests || isStopped) return
    const seen = ({ spec, status }: PodCertificateRequest) => {
      if (status?.conditions?.length) onAnswered(spec.podUID)
    }
    const selection = { resource: resources.podCertificateRequests, fieldSelector: `spec.nodeName=${nodeName}` }
    requests = startListWatch({ client, clock, log, ...selection, handlers: { added: seen, updated: seen } })
  }

  async function ask(pod: Stored<Pod>, source: PodCertificateProjection, certificate: Certificate): Promise<void> {
    const { namespace, name: podName, uid: podUID } = pod.metadata
    const serviceAccountName = pod.spec?.serviceAccountName ?? 'default'
    const { privateKey, request } = await createKey(source.keyType)
    const account = await client.get<ServiceAccount>(resources.serviceAccounts, { namespace, name: serviceAccountName })
    const node = await client.get<Node>(resources.nodes, { name: nodeName })
    watchRequests()
    const owner = { apiVersion: 'v1', kind: 'Pod', name: podName, uid: podUID }
    const { metadata } = await client.create<PodCertificateRequest>(resources.podCertificateRequests, {
      metadata: { namespace, generateName: 'req-', ownerReferences: [owner] },
      spec: {
        signerName: source.signerName,
        podName,
        podUID,
        serviceAccountName,
        serviceAccountUID: account.metadata.uid,
        nodeName,
        nodeUID: node.metadata.uid,
        maxExpirationSeconds: source.maxExpirationSeconds,
        stubPKCS10Request: request,
        unverifiedUserAnnotations: source.userAnnotations,
      },
    })
    certificate.pending = { name: `${namespace}/${metadata.name}`, privateKey, createdMs: clock.now() }
  }

  function takeAnswer(pod: Stored<Pod>, certificate: Certificate): void {
    if (!certificate.pending) return
    const { name, privateKey, createdMs } = certificate.pending
    const request = requests?.get(name)
    const { conditions: [answer] = [], certificateChain = '', beginRefreshAt, notAfter } = request?.status ?? {}
    if (answer || (!request && clock.now() - createdMs > LOST_AFTER_MS)) certificate.pending = undefined
    if (!answer) return
    if (answer.type === 'Issued') {
      const times = { refreshMs: Date.parse(beginRefreshAt!), expiresMs: Date.parse(notAfter!) }
      certificate.issued = { privateKey, chain: certificateChain, ...times }
      return
    }
    const outcome = answer.type === 'Denied' ? 'was denied' : 'failed'
    certificate.refusal = `PodCertificateRequest ${name} ${outcome}, reason="${answer.reason}", message="${answer.message}"`
    recorder.record(eventSubject(pod), 'Warning', answer.type, certificate.refusal)
  }

  return {
    /** Throws while the pod has no certificate. @param place identifies the source within the pod */
    async credentialsFor(pod: Stored<Pod>, place: string, source: PodCertificateProjection): Promise<Credentials> {
      const ofPod = byPod.get(pod.metadata.uid) ?? new Map<string, Certificate>()
      const certificate = ofPod.get(place) ?? {}
      byPod.set(pod.metadata.uid, ofPod.set(place, certificate))
      takeAnswer(pod, certificate)
      const { issued, pending, refusal } = certificate
      if (!pending && !refusal && clock.now() >= (issued?.refreshMs ?? 0)) {
        certificate.asking ??= ask(pod, source, certificate).finally(() => {
          certificate.asking = undefined
        })
      }
      if (!issued) {
        await certificate.asking
        throw new ContainerConfigError(refusal ?? 'credential bundle is not issued yet')
      }
      certificate.asking?.catch((error: unknown) => {
        log.warn(`the certificate of pod ${pod.metadata.name} was not renewed: ${describeError(error)}`)
      })
      if (clock.now() >= issued.expiresMs) {
        recorder.record(eventSubject(pod), 'Warning', 'CertificateExpired', 'PodCertificate expired')
      }
      return issued
    },
    /** The listener hears of each request that a signer has answered. */
    onAnswered(listener: (podUid: string) => void) {
      onAnswered = listener
    },
    forget: (podUid: string) => byPod.delete(podUid),
    stop() {
      isStopped = true
      requests?.stop()
    },
  }
}
