/**
 * The level `restricted`: a container must give up everything that it does not need. It adds to `baseline`, and replaces
 * four of its checks with stricter ones.
 *
 * Source: Pod Security Standards; k8s.io/pod-security-admission `policy/check_*.go`.
 */
import {
  baselineChecks,
  type CheckedPod,
  containersWhere,
  contextsOf,
  defaultCapabilities,
  distinct,
  finding,
  hasUserNamespace,
  hostPathVolumes,
  named,
  type PodSecurityCheck,
  plural,
  procMount,
  procMountUnlessIsolated,
  quoted,
  seccompProfile,
  settersOf,
} from './baseline.ts'

/** Windows has none of these features. */
function isExempt({ spec }: CheckedPod, minor: number): boolean {
  return minor >= 25 && spec.os?.name === 'windows'
}

const allowPrivilegeEscalation: PodSecurityCheck = (pod, minor) => {
  if (minor < 8 || isExempt(pod, minor)) return undefined
  const containers = containersWhere(pod, ({ securityContext }) => securityContext?.allowPrivilegeEscalation !== false)
  const what = 'must set securityContext.allowPrivilegeEscalation=false'
  return finding(containers, 'allowPrivilegeEscalation != false', what)
}

const restrictedCapabilities: PodSecurityCheck = (pod, minor) => {
  if (isExempt(pod, minor)) return undefined
  const wrong = (add: readonly string[] = []) => add.filter((one) => one !== 'NET_BIND_SERVICE')
  const keeping = containersWhere(pod, ({ securityContext }) => !securityContext?.capabilities?.drop?.includes('ALL'))
  const adding = containersWhere(pod, ({ securityContext }) => wrong(securityContext?.capabilities?.add).length > 0)
  const added = distinct(contextsOf(pod).flatMap(({ capabilities }) => wrong(capabilities?.add)))
  const details = [
    ...(keeping.length > 0
      ? [`${named('container', keeping)} must set securityContext.capabilities.drop=["ALL"]`]
      : []),
    ...(adding.length > 0
      ? [`${named('container', adding)} must not include ${quoted(added)} in securityContext.capabilities.add`]
      : []),
  ]
  return details.length > 0 ? { reason: 'unrestricted capabilities', detail: details.join('; ') } : undefined
}

const ALLOWED_VOLUMES = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
]

const restrictedVolumes: PodSecurityCheck = ({ spec }) => {
  const types = (spec.volumes ?? []).flatMap(({ name, ...volume }) => {
    const [type] = Object.keys(volume)
    return type === undefined || ALLOWED_VOLUMES.includes(type) ? [] : [{ name, type }]
  })
  if (types.length === 0) return undefined
  const wrong = distinct(types.map(({ type }) => type))
  const volumes = named(
    'volume',
    types.map(({ name }) => name),
  )
  const use = types.length === 1 ? 'uses' : 'use'
  const detail = `${volumes} ${use} ${plural('restricted volume type', wrong.length)} ${quoted(wrong)}`
  return { reason: 'restricted volume types', detail }
}

/** A container without its own value inherits the pod's. */
const runAsNonRoot: PodSecurityCheck = (pod, minor) => {
  if (hasUserNamespace(pod, minor)) return undefined
  const reason = 'runAsNonRoot != true'
  const setters = settersOf(pod, ({ runAsNonRoot: value }) => value === false)
  if (setters) return finding(setters, reason, 'must not set securityContext.runAsNonRoot=false')
  if (pod.spec.securityContext?.runAsNonRoot) return undefined
  const containers = containersWhere(pod, ({ securityContext }) => securityContext?.runAsNonRoot === undefined)
  const detail = `pod or ${named('container', containers)} must set securityContext.runAsNonRoot=true`
  return containers.length > 0 ? { reason, detail } : undefined
}

const runAsUser: PodSecurityCheck = (pod, minor) => {
  if (minor < 23 || hasUserNamespace(pod, minor)) return undefined
  const setters = settersOf(pod, ({ runAsUser: user }) => user === 0)
  return finding(setters, 'runAsUser=0', 'must not set runAsUser=0')
}

const requiredSeccompProfile: PodSecurityCheck = (pod, minor) => {
  if (minor < 19 || isExempt(pod, minor)) return undefined
  const wrong = seccompProfile(pod, minor)
  if (wrong || pod.spec.securityContext?.seccompProfile) return wrong
  const containers = containersWhere(pod, ({ securityContext }) => !securityContext?.seccompProfile)
  const detail = `pod or ${named('container', containers)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`
  return containers.length > 0 ? { reason: 'seccompProfile', detail } : undefined
}

const replaced = [defaultCapabilities, hostPathVolumes, procMountUnlessIsolated, seccompProfile]

export const restrictedChecks: readonly PodSecurityCheck[] = [
  ...baselineChecks.filter((check) => !replaced.includes(check)),
  allowPrivilegeEscalation,
  (pod, minor) => (minor < 22 ? defaultCapabilities : restrictedCapabilities)(pod, minor),
  procMount,
  restrictedVolumes,
  runAsNonRoot,
  runAsUser,
  requiredSeccompProfile,
]
