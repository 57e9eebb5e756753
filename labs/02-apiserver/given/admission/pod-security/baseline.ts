/**
 * The level `baseline`: nothing that gives a container power over its node.
 *
 * Source: Pod Security Standards; k8s.io/pod-security-admission `policy/check_*.go`.
 */
import { allContainers } from '#apiserver/kinds/pod-defaults.ts'
import type { ObjectMeta, PodSpec } from '#kit/api/objects.ts'
import { APP_ARMOR_PREFIX } from '../../validation/pod-annotations.ts'

const appArmorProfile: PodSecurityCheck = (pod) => {
  const isWrong = (type = 'RuntimeDefault') => type !== 'RuntimeDefault' && type !== 'Localhost'
  const setters = settersOf(pod, ({ appArmorProfile }) => isWrong(appArmorProfile?.type))
  const types = contextsOf(pod).flatMap(({ appArmorProfile: profile }) =>
    isWrong(profile?.type) ? [profile!.type] : [],
  )
  const annotations = Object.entries(pod.metadata.annotations ?? {})
    .filter(([key, value]) => key.startsWith(APP_ARMOR_PREFIX) && !/^($|runtime\/default$|localhost\/)/.test(value))
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
  const values = [...distinct(types), ...annotations.sort()]
  if (values.length === 0) return undefined
  const who = [setters, annotations.length > 0 && plural('annotation', annotations.length)]
    .filter(Boolean)
    .join(' and ')
  const detail = `${who} must not set AppArmor profile type to ${quoted(values)}`
  return { reason: plural('forbidden AppArmor profile', values.length), detail }
}

const DEFAULT_CAPABILITIES =
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
    ' ',
  )

export const defaultCapabilities: PodSecurityCheck = (pod) => {
  const wrong = (add: readonly string[] = []) => add.filter((one) => !DEFAULT_CAPABILITIES.includes(one))
  const containers = containersWhere(pod, ({ securityContext }) => wrong(securityContext?.capabilities?.add).length > 0)
  const added = distinct(contextsOf(pod).flatMap(({ capabilities }) => wrong(capabilities?.add)))
  const what = `must not include ${quoted(added)} in securityContext.capabilities.add`
  return finding(containers, 'non-default capabilities', what)
}

const hostNamespaces: PodSecurityCheck = ({ spec }) => {
  const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((field) => spec[field])
  const detail = shared.map((field) => `${field}=true`).join(', ')
  return detail ? { reason: 'host namespaces', detail } : undefined
}

export const hostPathVolumes: PodSecurityCheck = ({ spec }) => {
  const names = (spec.volumes ?? []).filter(({ hostPath }) => hostPath).map(({ name }) => name)
  return names.length > 0 ? { reason: 'hostPath volumes', detail: named('volume', names) } : undefined
}

const hostPorts: PodSecurityCheck = (pod) => {
  const ports: string[] = []
  const containers = containersWhere(pod, (container) => {
    const used = (container.ports ?? []).flatMap(({ hostPort }) => (hostPort ? [String(hostPort)] : []))
    ports.push(...used)
    return used.length > 0
  })
  const all = distinct(ports)
  const use = containers.length === 1 ? 'uses' : 'use'
  return finding(containers, 'hostPort', `${use} ${plural('hostPort', all.length)} ${all.join(', ')}`)
}

/** The kubelet sends these requests from the node, so another host would let a pod reach whatever the node can. */
const probeHosts: PodSecurityCheck = (pod, minor) => {
  const hostsOf = ({ livenessProbe, readinessProbe, startupProbe, lifecycle }: Container) =>
    [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop]
      .flatMap((handler) => [handler?.httpGet?.host ?? '', handler?.tcpSocket?.host ?? ''])
      .filter(Boolean)
  if (minor < 34) return undefined
  const containers = distinct(containersWhere(pod, (container) => hostsOf(container).length > 0))
  const hosts = named('probe or lifecycle host', distinct(allContainers(pod.spec).flatMap(hostsOf)))
  return finding(containers, 'probe or lifecycle host', `${containers.length === 1 ? 'uses' : 'use'} ${hosts}`)
}

const privileged: PodSecurityCheck = (pod) => {
  const containers = containersWhere(pod, ({ securityContext }) => securityContext?.privileged === true)
  return finding(containers, 'privileged', 'must not set securityContext.privileged=true')
}

/** Root in a user namespace has no power over the node, so some checks do not apply to such a pod. */
export function hasUserNamespace({ spec }: CheckedPod, minor: number): boolean {
  return minor >= 35 && spec.hostUsers === false
}

export const procMountUnlessIsolated: PodSecurityCheck = (pod, minor) =>
  hasUserNamespace(pod, minor) ? undefined : procMount(pod, minor)

export const procMount: PodSecurityCheck = (pod) => {
  const isWrong = (value = 'Default') => value !== 'Default'
  const containers = containersWhere(pod, ({ securityContext }) => isWrong(securityContext?.procMount))
  const values = distinct(contextsOf(pod).flatMap(({ procMount: value }) => (value && isWrong(value) ? [value] : [])))
  return finding(containers, 'procMount', `must not set securityContext.procMount to ${quoted(values)}`)
}

const seLinuxOptions: PodSecurityCheck = (pod, minor) => {
  const allowed = [
    '',
    'container_t',
    'container_init_t',
    'container_kvm_t',
    ...(minor >= 31 ? ['container_engine_t'] : []),
  ]
  const isWrongType = (type = '') => !allowed.includes(type)
  const setters = settersOf(pod, ({ seLinuxOptions: { type, user, role } = {} }) =>
    Boolean(isWrongType(type) || user || role),
  )
  if (!setters) return undefined
  const options = contextsOf(pod).map((context) => context.seLinuxOptions ?? {})
  const types = distinct(options.flatMap(({ type }) => (type && isWrongType(type) ? [type] : [])))
  const wrong = [
    ...(types.length > 0 ? [named('type', types)] : []),
    ...(options.some(({ user }) => user) ? ['user may not be set'] : []),
    ...(options.some(({ role }) => role) ? ['role may not be set'] : []),
  ]
  return finding(setters, 'seLinuxOptions', `set forbidden securityContext.seLinuxOptions: ${wrong.join('; ')}`)
}

export const seccompProfile: PodSecurityCheck = (pod, minor) => {
  // Before 1.19, there were only annotations.
  if (minor < 19) return undefined
  const isWrong = (type = 'RuntimeDefault') => type !== 'RuntimeDefault' && type !== 'Localhost'
  const setters = settersOf(pod, (context) => isWrong(context.seccompProfile?.type))
  const types = contextsOf(pod).flatMap(({ seccompProfile: profile }) =>
    isWrong(profile?.type) ? [profile!.type] : [],
  )
  const what = `must not set securityContext.seccompProfile.type to ${quoted(distinct(types))}`
  return finding(setters, 'seccompProfile', what)
}

/** Each with the first version that allows it. */
const SAFE_SYSCTLS: ReadonlyMap<string, number> = new Map([
  ['kernel.shm_rmid_forced', 0],
  ['net.ipv4.ip_local_port_range', 0],
  ['net.ipv4.tcp_syncookies', 0],
  ['net.ipv4.ping_group_range', 0],
  ['net.ipv4.ip_unprivileged_port_start', 0],
  ['net.ipv4.ip_local_reserved_ports', 27],
  ['net.ipv4.tcp_keepalive_time', 29],
  ['net.ipv4.tcp_fin_timeout', 29],
  ['net.ipv4.tcp_keepalive_intvl', 29],
  ['net.ipv4.tcp_keepalive_probes', 29],
  ['net.ipv4.tcp_rmem', 32],
  ['net.ipv4.tcp_wmem', 32],
  ['net.ipv4.tcp_notsent_lowat', 37],
  ['net.ipv4.tcp_slow_start_after_idle', 37],
])

const sysctls: PodSecurityCheck = ({ spec }, minor) => {
  const names = (spec.securityContext?.sysctls ?? []).map(({ name }) => name)
  const isSafe = (since: number | undefined) => since !== undefined && since <= minor
  const forbidden = names.filter((name) => !isSafe(SAFE_SYSCTLS.get(name)))
  return forbidden.length > 0 ? { reason: 'forbidden sysctls', detail: forbidden.join(', ') } : undefined
}

const windowsHostProcess: PodSecurityCheck = (pod) => {
  const setters = settersOf(pod, ({ windowsOptions }) => windowsOptions?.hostProcess === true)
  return finding(setters, 'hostProcess', 'must not set securityContext.windowsOptions.hostProcess=true')
}

export const baselineChecks: readonly PodSecurityCheck[] = [
  appArmorProfile,
  defaultCapabilities,
  hostNamespaces,
  hostPathVolumes,
  hostPorts,
  probeHosts,
  privileged,
  procMountUnlessIsolated,
  seLinuxOptions,
  seccompProfile,
  sysctls,
  windowsHostProcess,
]

/** A pod, or the template of one. */
export interface CheckedPod {
  readonly metadata: ObjectMeta
  readonly spec: PodSpec
}

export interface Finding {
  /** "hostPort" */
  readonly reason: string
  /** 'container "web" uses hostPort 80' */
  readonly detail: string
}

/**
 * Undefined if the pod passes.
 *
 * @param minor of the version of the standard: 37 for "v1.37", Infinity for "latest"
 */
export type PodSecurityCheck = (pod: CheckedPod, minor: number) => Finding | undefined

type Container = PodSpec['containers'][number]
type SecurityContext = NonNullable<PodSpec['securityContext']> & NonNullable<Container['securityContext']>

export function containersWhere({ spec }: CheckedPod, isWrong: (container: Container) => boolean): string[] {
  return allContainers(spec)
    .filter((container) => isWrong(container))
    .map(({ name }) => name)
}

/** @param who the containers that do something wrong, or text. Nobody: all is well */
export function finding(
  who: readonly string[] | string | undefined,
  reason: string,
  what: string,
): Finding | undefined {
  if (!who?.length) return undefined
  return { reason, detail: `${typeof who === 'string' ? who : named('container', who)} ${what}` }
}

/** 'container "a"', 'containers "a", "b"' */
export function named(word: string, names: readonly string[]): string {
  return `${plural(word, names.length)} ${quoted(names)}`
}

export function plural(word: string, count: number): string {
  return count === 1 ? word : `${word}s`
}

export function quoted(names: readonly string[]): string {
  return names.map((name) => JSON.stringify(name)).join(', ')
}

export function distinct(values: readonly string[]): string[] {
  return [...new Set(values)].sort()
}

/** Some fields exist for the whole pod and for each container: 'pod and container "a"'. Undefined if no value is wrong. */
export function settersOf(
  pod: CheckedPod,
  isWrong: (context: Partial<SecurityContext>) => boolean,
): string | undefined {
  const containers = containersWhere(pod, ({ securityContext = {} }) => isWrong(securityContext as SecurityContext))
  const byPod = isWrong((pod.spec.securityContext ?? {}) as SecurityContext)
  const setters = [...(byPod ? ['pod'] : []), ...(containers.length > 0 ? [named('container', containers)] : [])]
  return setters.length > 0 ? setters.join(' and ') : undefined
}

/** The security contexts of the pod and of all its containers. */
export function contextsOf({ spec }: CheckedPod): readonly Partial<SecurityContext>[] {
  const all = [spec, ...allContainers(spec)].map(({ securityContext }) => securityContext ?? {})
  return all as readonly Partial<SecurityContext>[]
}
