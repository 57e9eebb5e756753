/**
 * Security contexts, and the namespaces that a pod shares with its node. Source: kubernetes
 * `pkg/apis/core/validation/validation.go`.
 */
import type { Container, PodSpec } from '#kit/api/objects.ts'
import {
  all,
  chosen,
  each,
  eachContainer,
  type FieldCheck,
  type FieldChecks,
  forbidden,
  isMissing,
  needed,
  relativePath,
  textThat,
  uniqueBy,
  userId,
  wordOf,
} from '../checks.ts'
import { forbiddenField, invalidValue, required } from '../field-errors.ts'
import { goJson } from '../go-json.ts'

const SYSCTL = '([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?'
const sysctlName = textThat((text) =>
  text.length <= 253 && new RegExp(`^${SYSCTL}$`).test(text)
    ? undefined
    : `must have at most 253 characters and match regex ^${SYSCTL}$`,
)

/** Sysctls belong to a namespace of the kernel. A pod may not set those of the node. */
const SYSCTLS_OF = { hostNetwork: /^net[./]/, hostIPC: /^(kernel[./](shm|msg|sem$)|fs[./]mqueue[./])/ } as const

const hostNamespaces: FieldCheck = (value, path) => {
  const spec = value as PodSpec
  const at = `${path}.securityContext`
  const sysctlErrors = (spec.securityContext?.sysctls ?? []).flatMap(({ name }, i) =>
    (['hostNetwork', 'hostIPC'] as const)
      .filter((field) => spec[field] && SYSCTLS_OF[field].test(name))
      .map((field) =>
        invalidValue(`${at}.sysctls[${i}].name`, JSON.stringify(name), `may not be specified when '${field}' is true`),
      ),
  )
  if (!spec.hostPID || !spec.shareProcessNamespace) return sysctlErrors
  const detail = 'ShareProcessNamespace and HostPID cannot both be enabled'
  return [...sysctlErrors, invalidValue(`${path}.shareProcessNamespace`, 'true', detail)]
}

/** A pod with users of its own cannot share other namespaces with its node. Only such a pod may see all of `/proc`. */
const userNamespace: FieldCheck = (value, path) => {
  const spec = value as PodSpec
  const hasOwnUsers = spec.hostUsers === false
  const detail = 'when `hostUsers` is false'
  const shared = Object.entries({ hostNetwork: spec.hostNetwork, HostPID: spec.hostPID, HostIPC: spec.hostIPC })
  const inContainers = eachContainer(({ securityContext, volumeDevices }, at) => {
    if (hasOwnUsers) return forbidden(detail)(volumeDevices, `${at}.volumeDevices`, {})
    if (securityContext?.procMount !== 'Unmasked') return []
    const field = `${at}.securityContext.procMount`
    return [invalidValue(field, '"Unmasked"', '`hostUsers` must be false to use `Unmasked`')]
  })
  return [
    ...shared.filter(([, isSet]) => hasOwnUsers && isSet).map(([field]) => forbiddenField(`${path}.${field}`, detail)),
    ...inContainers(spec, path, {}),
  ]
}

const escalation: FieldCheck = (value, path) => {
  const { allowPrivilegeEscalation, privileged, capabilities } = value as NonNullable<Container['securityContext']>
  const conflict = (other: string) => [
    invalidValue(
      path,
      goJson('core/v1.SecurityContext', value),
      `cannot set \`allowPrivilegeEscalation\` to false and ${other}`,
    ),
  ]
  if (allowPrivilegeEscalation !== false) return []
  if (privileged) return conflict('`privileged` to true')
  return capabilities?.add?.includes('CAP_SYS_ADMIN') ? conflict('`capabilities.Add` CAP_SYS_ADMIN') : []
}

/** Only a profile of the type Localhost has a name on the node. */
function profile(field: string, title: string, name: FieldCheck): FieldChecks {
  return {
    type: chosen(['Localhost', 'RuntimeDefault', 'Unconfined'], `type is required when ${field} is set`),
    localhostProfile(value, path, part) {
      const { type } = part
      const shown = field === 'seccompProfile' ? goJson('core/v1.SeccompProfile', part) : JSON.stringify(value)
      const when = `when ${title} type is Localhost`
      if (type === 'Localhost') return all(needed(`must be set ${when}`), name)(value, path, {})
      return value === undefined ? [] : [invalidValue(path, shown, `can only be set ${when}`)]
    },
  }
}

const unpadded = textThat((text) => (text === text.trim() ? undefined : 'must not be padded with whitespace'))

/** In the security context of a pod or a container. */
const LINUX_ONLY = [
  'allowPrivilegeEscalation',
  'appArmorProfile',
  'capabilities',
  'fsGroup',
  'fsGroupChangePolicy',
  'privileged',
  'procMount',
  'readOnlyRootFilesystem',
  'runAsGroup',
  'runAsUser',
  'seLinuxOptions',
  'seccompProfile',
  'supplementalGroups',
  'supplementalGroupsPolicy',
  'seLinuxChangePolicy',
  'sysctls',
]

/** A pod that names its operating system may not use the fields of the other one. */
const operatingSystem: FieldCheck = (value, path) => {
  const spec = value as PodSpec
  if (!spec.os) return []
  const { name } = spec.os
  if (!name) return [required(`${path}.os.name`)]
  if (name !== 'linux' && name !== 'windows') return wordOf(['linux', 'windows'])(name, `${path}.os`, {})
  const isLinux = name === 'linux'
  const detail = isLinux ? 'windows options cannot be set for a linux pod' : 'cannot be set for a windows pod'
  const errorsIn = (part: object | undefined, at: string, fields: readonly string[]) =>
    Object.entries(part ?? {}).flatMap(([field, set]) =>
      fields.includes(field) && !isMissing(set) ? [forbiddenField(`${at}.${field}`, detail)] : [],
    )
  const inContext = ({ securityContext }: PodSpec | Container, at: string) =>
    errorsIn(securityContext, `${at}.securityContext`, isLinux ? ['windowsOptions'] : LINUX_ONLY)
  return [
    ...errorsIn(spec, path, isLinux ? [] : ['hostPID', 'hostIPC', 'hostUsers', 'shareProcessNamespace']),
    ...inContext(spec, path),
    ...eachContainer(inContext)(spec, path, {}),
  ]
}

export const securityChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.PodSpec': { '': all(hostNamespaces, userNamespace, operatingSystem) },
  'core.v1.PodSecurityContext': {
    runAsUser: userId,
    runAsGroup: userId,
    fsGroup: userId,
    supplementalGroups: each(userId),
    sysctls: uniqueBy('name'),
  },
  'core.v1.SecurityContext': { runAsUser: userId, runAsGroup: userId, '': escalation },
  'core.v1.Sysctl': { name: all(needed(), sysctlName) },
  'core.v1.SeccompProfile': profile('seccompProfile', 'seccomp', relativePath),
  'core.v1.AppArmorProfile': profile('appArmorProfile', 'AppArmor', unpadded),
}
