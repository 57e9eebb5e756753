/**
 * The objects that the checker creates in a cluster: a namespace without a network, and an Indexed Job with a pod for each submission.
 *
 * A pod is the wall between students. Inside, a second one keeps the submitted code from the judge: it has a container of its own, which can see
 * a program and its pipes, and neither tests nor solutions.
 */
import type { Container, Job, Namespace, NetworkPolicy } from '#kit/api/objects.ts'
import { CODE_MEMORY_BYTES, SHARED } from '../judge/sandbox/pod-isolation.ts'

export const NAMESPACE = 'brain-and-muscle-grading'
export const JUDGE = 'judge'
const POD_LABELS = { 'app.kubernetes.io/name': 'brain-and-muscle-checker' }
/** In the image, as the Dockerfile says. */
const KIT = '/kit'
const LAUNCHER = '/programs/checker/cluster/launcher.mjs'
export const WORKER = '/programs/checker/cluster/worker.mjs'

/** The checker moves the end of its Job forward. A Job whose checker has gone ends by itself. */
export const LEASE_SECONDS = 30 * 60
const KEPT_SECONDS = 10 * 60
/** A pod may be lost with its node, or make room for others. */
const RETRIES = 5
const NODE_MAY_BE_SILENT_SECONDS = 30

export interface JobOptions {
  readonly name: string
  readonly namespace: string
  readonly nodeSelector?: Readonly<Record<string, string>> | undefined
  readonly image: string
  readonly submissions: number
  readonly workers: number
}

export const defaultNamespace: Namespace = {
  metadata: { name: NAMESPACE, labels: { 'pod-security.kubernetes.io/enforce': 'baseline' } },
}

/** Selects only the checker's pods, because the instructor's namespace may have others. */
export function noNetworkIn(namespace: string): NetworkPolicy {
  return {
    metadata: { name: 'checker-without-network', namespace },
    spec: { podSelector: { matchLabels: POD_LABELS }, policyTypes: ['Ingress', 'Egress'] },
  }
}

/**
 * Without a `podFailurePolicy`, because a Job that has one replaces no pod of a node that does not answer.
 */
export function jobFor({ name, namespace, nodeSelector, image, submissions, workers }: JobOptions): Job {
  const silentNode = ['not-ready', 'unreachable'].map((state) => ({
    key: `node.kubernetes.io/${state}`,
    operator: 'Exists' as const,
    effect: 'NoExecute' as const,
    tolerationSeconds: NODE_MAY_BE_SILENT_SECONDS,
  }))
  return {
    metadata: { name, namespace },
    spec: {
      completionMode: 'Indexed',
      completions: submissions,
      parallelism: workers,
      backoffLimitPerIndex: RETRIES,
      activeDeadlineSeconds: LEASE_SECONDS,
      ttlSecondsAfterFinished: KEPT_SECONDS,
      template: {
        metadata: { labels: POD_LABELS },
        spec: {
          ...(nodeSelector && { nodeSelector }),
          restartPolicy: 'Never',
          automountServiceAccountToken: false,
          enableServiceLinks: false,
          terminationGracePeriodSeconds: 1,
          tolerations: silentNode,
          securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
          initContainers: [codeContainer(image)],
          containers: [judgeContainer(image)],
          volumes: [
            { name: 'shared', emptyDir: { sizeLimit: '256Mi' } },
            { name: 'scratch', emptyDir: { sizeLimit: '2Gi' } },
            { name: 'nothing', emptyDir: {} },
          ],
        },
      },
    },
  }
}

/** The checker starts the judge in it, and says when its result has arrived. */
function judgeContainer(image: string): Container {
  return {
    name: JUDGE,
    image,
    // The judge gets a second to say that all went well.
    command: ['sh', '-c', 'trap "sleep 1; exit 0" USR1; sleep 2147483 & wait'],
    resources: {
      requests: { cpu: '500m', memory: '768Mi', 'ephemeral-storage': '256Mi' },
      limits: { cpu: '2', memory: '2Gi', 'ephemeral-storage': '2Gi' },
    },
    securityContext: {
      runAsUser: 0,
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
    },
    volumeMounts: [
      { name: 'shared', mountPath: SHARED },
      { name: 'scratch', mountPath: '/tmp' },
    ],
  }
}

/** A sidecar: it ends with the judge, and is started again if the code has used up its memory. */
function codeContainer(image: string): Container {
  return {
    name: 'code',
    image,
    restartPolicy: 'Always',
    command: ['node', LAUNCHER],
    resources: {
      requests: { cpu: '500m', memory: '256Mi', 'ephemeral-storage': '16Mi' },
      limits: { cpu: '1', memory: `${CODE_MEMORY_BYTES}`, 'ephemeral-storage': '64Mi' },
    },
    securityContext: {
      runAsUser: 0,
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      // To give each process a user without rights.
      capabilities: { drop: ['ALL'], add: ['SETGID', 'SETUID'] },
    },
    volumeMounts: [
      { name: 'shared', mountPath: SHARED },
      { name: 'nothing', mountPath: KIT, readOnly: true },
      // The containers of a pod would share it.
      { name: 'nothing', mountPath: '/dev/shm', readOnly: true },
    ],
  }
}
