/** Pods and their templates: metadata, names and DNS. Source: kubernetes `pkg/apis/core/validation/validation.go`. */

import type { PodTemplateSpec } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { ipAddress } from '../addresses.ts'
import {
  alike,
  all,
  annotationKeys,
  anyOf,
  between,
  dnsLabel,
  dnsSubdomain,
  each,
  type FieldCheck,
  type FieldChecks,
  forbidden,
  labels,
  MAX_INT32,
  needed,
  textNeeded,
} from '../checks.ts'
import { forbiddenField, goValue, invalidValue, required, tooLong } from '../field-errors.ts'
import { subdomainProblem, underscoreSubdomainProblem } from '../names.ts'
import { APP_ARMOR_PREFIX, MIRROR_ANNOTATION } from '../pod-annotations.ts'
import { labelKey } from './selectors.ts'

const dnsConfig: FieldCheck = (value, path, { dnsPolicy }) => {
  if (dnsPolicy !== 'None') return []
  if (!value) return [required(path, 'must provide `dnsConfig` when `dnsPolicy` is None')]
  return needed('must provide at least one DNS nameserver when `dnsPolicy` is None')(
    (value as { nameservers?: unknown }).nameservers,
    `${path}.nameservers`,
    {},
  )
}

/** The limits are those of the resolver in the C library. */
const atMostEntries =
  (limit: number, what: string): FieldCheck =>
  (value, path) =>
    Array.isArray(value) && value.length > limit
      ? [invalidValue(path, goValue(value), `must not have more than ${limit} ${what}`)]
      : []

/** Resolvers also accept "." and names with underscores, such as "_tcp.example.com". KEP-4427. */
const searchDomain = textNeeded((text) =>
  text === '.' ? undefined : underscoreSubdomainProblem(text.replace(/\.$/, '')),
)

/** The kernel has room for 64 bytes of a host name. KEP-4762. */
const hostnameOverride: FieldCheck = (value, path, spec) => {
  if (typeof value !== 'string') return []
  const conflicts = ['setHostnameAsFQDN', 'hostNetwork'].filter((field) => spec[field])
  return [
    ...conflicts.map((field) => forbiddenField(path, `may not be specified when ${field} is true`)),
    ...(value.length > 64 ? [tooLong(path, 64)] : []),
    ...textNeeded(subdomainProblem)(value, path, spec),
  ]
}

/** The annotations that Kubernetes itself reads. */
export function knownAnnotationErrors({ metadata, spec }: PodTemplateSpec, path: string): FieldError[] {
  if (!metadata?.annotations) return []
  const { containers = [], initContainers = [], ephemeralContainers = [], nodeName } = spec ?? {}
  const names = new Set([...containers, ...initContainers, ...ephemeralContainers].map(({ name }) => name))
  return Object.entries(metadata.annotations).flatMap(([key, value]) => {
    const invalid = (detail: string, shown = value) => [invalidValue(`${path}[${key}]`, JSON.stringify(shown), detail)]
    if (key === 'controller.kubernetes.io/pod-deletion-cost') {
      const isInt32 = /^(0|-\d+|[1-9]\d*)$/.test(value) && (Number(value) | 0) === Number(value)
      return isInt32 ? [] : invalid('must be a 32bit integer')
    }
    if (key === MIRROR_ANNOTATION) {
      return nodeName ? [] : invalid('must set spec.nodeName if mirror pod annotation is set')
    }
    if (key.startsWith(APP_ARMOR_PREFIX)) {
      const container = key.slice(APP_ARMOR_PREFIX.length)
      if (!names.has(container)) return invalid('container not found', container)
      const isProfile = /^(|runtime\/default|unconfined|localhost\/.*)$/.test(value)
      return isProfile ? [] : invalid(`invalid AppArmor profile name: ${JSON.stringify(value)}`)
    }
    const isSeccomp = /^(container\.)?seccomp\.security\.alpha\.kubernetes\.io\//.test(key)
    if (!isSeccomp || /^((runtime|docker)\/default|unconfined|localhost\/.*)$/.test(value)) return []
    return [invalidValue(`${path}.${key}`, JSON.stringify(value), 'must be a valid seccomp profile')]
  })
}

/** Upstream shows the fields without "metadata". */
export const templateMetadata: FieldCheck = (value, path) => {
  const template = (value ?? {}) as PodTemplateSpec
  return [
    ...labels(template.metadata?.labels, `${path}.labels`, {}),
    ...annotationKeys(template.metadata?.annotations, `${path}.annotations`, {}),
    ...knownAnnotationErrors(template, `${path}.annotations`),
  ]
}

const noEphemeralContainers: FieldCheck = (value, path) =>
  forbidden('ephemeral containers not allowed in pod template')(
    (value as PodTemplateSpec['spec'])?.ephemeralContainers,
    `${path}.ephemeralContainers`,
    {},
  )

export const podChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.Pod': { '': (pod) => knownAnnotationErrors(pod as PodTemplateSpec, 'metadata.annotations') },
  'core.v1.PodTemplateSpec': { '': templateMetadata, spec: noEphemeralContainers },
  'core.v1.PodSpec': {
    ...alike('hostname subdomain', dnsLabel),
    ...alike('serviceAccountName runtimeClassName', dnsSubdomain),
    activeDeadlineSeconds: between(1, MAX_INT32),
    dnsConfig,
    hostnameOverride,
  },
  'core.v1.PodDNSConfig': {
    nameservers: all(atMostEntries(3, 'nameservers'), each(ipAddress)),
    searches: all(atMostEntries(32, 'search paths'), each(searchDomain)),
  },
  'core.v1.PodDNSConfigOption': { '': anyOf(['name'], 'must not be empty') },
  'core.v1.HostAlias': { ip: ipAddress, hostnames: each(textNeeded(subdomainProblem)) },
  'core.v1.PodReadinessGate': { conditionType: labelKey },
}
