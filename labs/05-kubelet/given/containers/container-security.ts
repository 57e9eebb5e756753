/**
 * The security settings of a container: its groups, the filter for its system calls, and how soon the kernel kills it
 * when memory runs out.
 *
 * Source: kubernetes `pkg/kubelet/kuberuntime/security_context.go`, `pkg/kubelet/qos/policy.go`.
 */

import { existsSync, readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import type { ContainerConfig } from '#kit/contracts/cri.ts'
import { podAmounts } from '#kit/counting/pod-amounts.ts'
import { qosClass } from '#kubelet/status/qos.ts'
import { containersInStartOrder, SYSTEM_CRITICAL_PRIORITY } from '../sync/pod-containers.ts'
import { ContainerConfigError } from './config-error.ts'

export type Security = Pick<
  ContainerConfig,
  'supplementalGroups' | 'noNewPrivileges' | 'seccomp' | 'unmaskedProc' | 'oomScoreAdj'
>

const GUARANTEED_SCORE = -997
const BEST_EFFORT_SCORE = 1000

/** @param rootDir has the folder `seccomp`, with the profiles of type `Localhost` */
export async function containerSecurity(
  pod: Pod,
  container: Container,
  { rootDir, memoryCapacityBytes }: { readonly rootDir: string; readonly memoryCapacityBytes: number },
): Promise<Security> {
  const { fsGroup, supplementalGroups = [] } = pod.spec?.securityContext ?? {}
  const { allowPrivilegeEscalation, procMount } = container.securityContext ?? {}
  return {
    supplementalGroups: [...(fsGroup === undefined ? [] : [fsGroup]), ...supplementalGroups],
    noNewPrivileges: allowPrivilegeEscalation === false,
    seccomp: await seccompOf(pod, container, rootDir),
    unmaskedProc: procMount === 'Unmasked',
    oomScoreAdj: Math.max(oomScoreAdj(pod, container, memoryCapacityBytes), lowestOomScoreAdj()),
  }
}

async function seccompOf(pod: Pod, container: Container, rootDir: string): Promise<Security['seccomp']> {
  const profile = container.securityContext?.seccompProfile ?? pod.spec?.securityContext?.seccompProfile
  if (profile?.type === 'Unconfined') return 'unconfined'
  if (profile?.type !== 'Localhost') return undefined
  const path = join(rootDir, 'seccomp', profile.localhostProfile ?? '')
  try {
    return { profile: await readFile(path, 'utf8'), path: resolve(path) }
  } catch (error) {
    throw new Error(`cannot load seccomp profile "${path}": ${(error as Error).message}`, { cause: error })
  }
}

/** The more memory a Burstable container has requested, the later it is killed. */
export function oomScoreAdj(pod: Pod, container: Container, memoryCapacityBytes: number): number {
  if ((pod.spec?.priority ?? 0) >= SYSTEM_CRITICAL_PRIORITY) return GUARANTEED_SCORE
  const qos = pod.status?.qosClass ?? qosClass(pod)
  if (qos === 'Guaranteed') return GUARANTEED_SCORE
  if (qos === 'BestEffort') return BEST_EFFORT_SCORE
  const { requests, limits } = container.resources ?? {}
  const requested = memoryBytes(requests?.memory ?? limits?.memory ?? 0) + shareOfPodRequest(pod)
  const score = BEST_EFFORT_SCORE - Math.floor((BEST_EFFORT_SCORE * requested) / memoryCapacityBytes)
  // Between the two other classes in any case.
  return Math.min(Math.max(score, BEST_EFFORT_SCORE + GUARANTEED_SCORE), BEST_EFFORT_SCORE - 1)
}

/** The memory that the pod requests beyond the requests of its containers is divided equally among them. */
function shareOfPodRequest(pod: Pod): number {
  const { spec } = pod
  if (!spec?.resources?.requests?.memory) return 0
  const ofContainers = podAmounts({ ...spec, resources: {}, overhead: {} }, 'requests').memory ?? 0
  return (memoryBytes(spec.resources.requests.memory) - memoryBytes(ofContainers)) / containersInStartOrder(pod).length
}

const SYS_RESOURCE = 24n
const LOWEST_SCORE = -1000

/**
 * How far the kernel's out-of-memory killer can be told to spare a container.
 *
 * Only with the capability SYS_RESOURCE may a process lower its score. Some virtual machines and containers withhold it from
 * everybody inside. There, a container with a negative score would not start.
 *
 * @param status of any process: `CapBnd` are the capabilities that it and its children can ever have
 *
 * Source: `man 5 proc_pid_oom_score_adj`, `man 7 capabilities`.
 */
export function lowestOomScoreAdj(status = ownStatus()): number {
  const [, capabilities] = /^CapBnd:\s*(\w+)$/m.exec(status) ?? []
  const isWithheld = capabilities !== undefined && ((BigInt(`0x${capabilities}`) >> SYS_RESOURCE) & 1n) === 0n
  return isWithheld ? 0 : LOWEST_SCORE
}

/** Empty on systems without `/proc`. */
function ownStatus(): string {
  const path = '/proc/self/status'
  return existsSync(path) ? readFileSync(path, 'utf8') : ''
}

/**
 * `runAsNonRoot`: a container that would run as root is not created.
 *
 * @param imageUser "1000", "1000:1000", "app"; empty or undefined is root
 *
 * Source: kubernetes `pkg/kubelet/kuberuntime/security_context_others.go` (verifyRunAsNonRoot).
 */
export function verifyRunAsNonRoot(pod: Stored<Pod>, container: Container, imageUser: string | undefined): void {
  const { runAsNonRoot, runAsUser } = { ...pod.spec?.securityContext, ...container.securityContext }
  if (!runAsNonRoot) return
  const { name, namespace = 'default', uid } = pod.metadata
  const where = `(pod: "${name}_${namespace}(${uid})", container: ${container.name})`
  if (runAsUser !== undefined) {
    if (runAsUser === 0) throw new ContainerConfigError(`container's runAsUser breaks non-root policy ${where}`)
    return
  }
  const [user = ''] = (imageUser ?? '').split(':')
  if (user === '' || user === '0' || user === 'root') {
    throw new ContainerConfigError(`container has runAsNonRoot and image will run as root ${where}`)
  }
  if (!/^\d+$/.test(user)) {
    const problem = `container has runAsNonRoot and image has non-numeric user (${user}), cannot verify user is non-root`
    throw new ContainerConfigError(`${problem} ${where}`)
  }
}
