/**
 * Plugins that fill in new pods.
 *
 * Source: kubernetes `plugin/pkg/admission/{serviceaccount,priority,runtimeclass,defaulttolerationseconds}`.
 */

import { isDeepStrictEqual } from 'node:util'
import { withDefaultTolerations } from '#apiserver/admission/default-tolerations.ts'
import { TOKEN_VOLUME_PREFIX, withServiceAccount, withTokenVolume } from '#apiserver/admission/service-account.ts'
import type { Pod, PodSpec, PriorityClass, RuntimeClass, ServiceAccount } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { secretsOfPod } from '../../auth/secret-references.ts'
import { forbidden } from '../../errors.ts'
import { systemClassNamed } from '../../kinds/priority-class.ts'
import { isMirrorPod } from '../../validation/pod-annotations.ts'
import { type AdmissionPlugin, type AdmissionReview, type ClusterView, createdObject } from '../plugin.ts'
import { unlistedSecretProblem } from './mountable-secrets.ts'

/** A new namespace gets its default account a moment later. */
const ATTEMPTS_FOR_DEFAULT = 10
const RETRY_MS = 150

/**
 * Checks that the account exists, and mounts its token into the pod. Mirror pods, which only show pods that a kubelet runs by
 * itself, are not changed. They have no account, and may not name one.
 */
export const serviceAccount: AdmissionPlugin = {
  name: 'ServiceAccount',
  async admit(review, cluster) {
    const pod = createdObject<Pod>('Pod', review)
    if (pod) await giveAccount(review, pod, cluster)
    if (review.subresource === 'ephemeralcontainers') await checkEphemeralContainers(review, cluster)
  },
}

async function giveAccount(review: AdmissionReview, pod: Pod, cluster: ClusterView): Promise<void> {
  if (!pod.spec) return
  if (isMirrorPod(pod)) return checkMirrorPod(review, pod)
  const spec = withServiceAccount(pod.spec)
  const account = await accountOf(review, spec.serviceAccountName, cluster)
  pod.spec = withTokenVolume(spec, account, `${TOKEN_VOLUME_PREFIX}${cluster.newSuffix()}`)
  const { imagePullSecrets = [] } = account
  if (imagePullSecrets.length > 0 && !spec.imagePullSecrets?.length) {
    pod.spec.imagePullSecrets = structuredClone(imagePullSecrets)
  }
  checkSecrets(review, pod.spec, account)
}

/** A container that is added later must keep to the account's Secrets, too (CVE-2023-2728). */
async function checkEphemeralContainers(review: AdmissionReview, cluster: ClusterView): Promise<void> {
  const { serviceAccountName, ephemeralContainers = [] } = (review.draft as Pod).spec ?? {}
  if (!serviceAccountName) return
  checkSecrets(review, { ephemeralContainers }, await accountOf(review, serviceAccountName, cluster))
}

function checkSecrets({ row, name }: AdmissionReview, spec: Partial<PodSpec>, account: ServiceAccount): void {
  const problem = unlistedSecretProblem(spec, account)
  if (problem) throw forbidden(row.resource, name, problem)
}

async function accountOf(review: AdmissionReview, name: string, cluster: ClusterView): Promise<ServiceAccount> {
  const { row, namespace, name: podName } = review
  const attempts = name === 'default' ? ATTEMPTS_FOR_DEFAULT : 1
  for (let attempt = 1; attempt <= attempts; attempt++) {
    if (attempt > 1) await cluster.pause(RETRY_MS)
    const account = await cluster.find<ServiceAccount>(resources.serviceAccounts, name, namespace)
    if (account) return account
  }
  const why = `error looking up service account ${namespace}/${name}: serviceaccount "${name}" not found`
  throw forbidden(row.resource, podName, why)
}

function checkMirrorPod({ row, name }: AdmissionReview, pod: Pod): void {
  const { serviceAccountName, volumes = [] } = pod.spec ?? {}
  const refuse = (what: string) => forbidden(row.resource, name, `a mirror pod may not ${what}`)
  if (serviceAccountName) throw refuse('reference service accounts')
  if (secretsOfPod(pod).length > 0) throw refuse('reference secrets')
  const usesTokens = volumes.some(({ projected }) => projected?.sources?.some((source) => source.serviceAccountToken))
  if (usesTokens) throw refuse('use ServiceAccountToken volume projections')
}

/**
 * Priority: the importance of a pod, as a number. The pod names a PriorityClass, or gets the default one. The number of
 * the class is stored in the pod, so nobody has to look up the class again. Users cannot choose the number themselves:
 * the cluster's administrator decides which users may use which class.
 */
export const priority: AdmissionPlugin = {
  name: 'Priority',
  async admit(review, cluster) {
    const pod = createdObject<Pod>('Pod', review)
    if (!pod?.spec) return
    const found = await classOf(pod.spec, review, cluster)
    const problem = ownChoice(pod.spec, found)
    if (problem) throw forbidden(review.row.resource, review.name, problem)
    pod.spec = withPriority(pod.spec, found)
  },
}

async function classOf({ priorityClassName: wanted }: PodSpec, { row, name }: AdmissionReview, cluster: ClusterView) {
  if (!wanted) return defaultClass(cluster.all<PriorityClass>(resources.priorityClasses))
  const found = systemClassNamed(wanted) ?? (await cluster.find<PriorityClass>(resources.priorityClasses, wanted))
  if (!found) throw forbidden(row.resource, name, `no PriorityClass with name ${wanted} was found`)
  return found
}

function valuesOf(found: PriorityClass | undefined) {
  const { value = 0, preemptionPolicy = 'PreemptLowerPriority' } = found ?? {}
  return { priority: value, preemptionPolicy }
}

/** The error if the pod has other values than those of its class. The same values are allowed, because pods are copied. */
export function ownChoice(spec: PodSpec, found: PriorityClass | undefined): string | undefined {
  const { priority, preemptionPolicy } = valuesOf(found)
  const refusal = (what: string, computed: number | string) =>
    `the ${what} must not be provided in pod spec; priority admission controller computed ${computed} from the given PriorityClass name`
  if ((spec.priority ?? priority) !== priority) return refusal(`integer value of priority (${spec.priority})`, priority)
  if ((spec.preemptionPolicy ?? preemptionPolicy) !== preemptionPolicy)
    return refusal(`string value of PreemptionPolicy (${spec.preemptionPolicy})`, preemptionPolicy)
  return undefined
}

/** @param found the class that the pod names, or else the default one, if there is any. */
export function withPriority(spec: PodSpec, found: PriorityClass | undefined): PodSpec {
  const name = found?.metadata?.name
  return { ...spec, ...valuesOf(found), ...(name && { priorityClassName: name }) }
}

/** If there are several defaults, the lowest one counts. Two may have been created at the same moment. */
export function defaultClass(classes: Iterable<PriorityClass>): PriorityClass | undefined {
  return [...classes].filter(({ globalDefault }) => globalDefault).sort((a, b) => a.value - b.value)[0]
}

/**
 * RuntimeClass: a pod may only name a class that exists. It gets the class's overhead, its node selector and its tolerations.
 */
export const runtimeClass: AdmissionPlugin = {
  name: 'RuntimeClass',
  async admit(review, cluster) {
    const pod = createdObject<Pod>('Pod', review)
    const wanted = pod?.spec?.runtimeClassName
    if (!pod?.spec || !wanted) return
    const found = await cluster.find<RuntimeClass>(resources.runtimeClasses, wanted)
    const why = found ? conflictWith(pod.spec, found) : `RuntimeClass "${wanted}" not found`
    if (why) throw forbidden(review.row.resource, review.name, `pod rejected: ${why}`)
    pod.spec = withRuntimeClass(pod.spec, found!)
  },
}

function conflictWith(spec: PodSpec, { overhead, scheduling }: RuntimeClass): string | undefined {
  if (spec.overhead && !isDeepStrictEqual(spec.overhead, overhead?.podFixed)) {
    return "Pod's Overhead doesn't match RuntimeClass's defined Overhead"
  }
  const selector = spec.nodeSelector ?? {}
  const key = Object.entries(scheduling?.nodeSelector ?? {}).find(([key, value]) => (selector[key] ?? value) !== value)
  return (
    key &&
    `conflict: runtimeClass.scheduling.nodeSelector[${key[0]}] = ${key[1]}; pod.spec.nodeSelector[${key[0]}] = ${selector[key[0]]}`
  )
}

function withRuntimeClass(spec: PodSpec, { overhead, scheduling }: RuntimeClass): PodSpec {
  const { nodeSelector, tolerations = [] } = scheduling ?? {}
  const own = spec.tolerations ?? []
  const added = tolerations.filter((one) => !own.some((other) => isDeepStrictEqual(one, other)))
  const filled = { ...spec }
  if (overhead?.podFixed) filled.overhead = overhead.podFixed
  if (nodeSelector) filled.nodeSelector = { ...nodeSelector, ...spec.nodeSelector }
  if (added.length > 0) filled.tolerations = [...own, ...added]
  return filled
}

/** DefaultTolerationSeconds: a new pod tolerates a lost node for five minutes, unless it says otherwise. */
export const defaultTolerationSeconds: AdmissionPlugin = {
  name: 'DefaultTolerationSeconds',
  admit(review) {
    const { spec } = createdObject<Pod>('Pod', review) ?? {}
    if (spec) spec.tolerations = withDefaultTolerations(spec.tolerations ?? [])
  },
}
