/** Containers, their probes and their hooks. Source: kubernetes `pkg/apis/core/validation/validation.go`. */
import type { Container, PodSpec } from '#kit/api/objects.ts'
import {
  aboveZero,
  alike,
  all,
  atList,
  each,
  eachContainer,
  type FieldCheck,
  type FieldChecks,
  ifGiven,
  needed,
  notBelowZero,
  orZero,
  port,
  portName,
  repeatedItems,
  uniqueBy,
  wordOf,
} from '../checks.ts'
import { duplicate, forbiddenField, invalidValue, required } from '../field-errors.ts'

const HANDLERS = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep']
const handler: FieldCheck = (_value, path, part) => {
  const given = HANDLERS.filter((field) => part[field] !== undefined)
  if (given.length === 0) return [required(path, 'must specify a handler type')]
  return given.slice(1).map((field) => forbiddenField(`${path}.${field}`, 'may not specify more than 1 handler type'))
}

/** A probe that succeeds once is enough where failing has consequences. */
const succeedsOnce: FieldCheck = (value, path) => {
  const { successThreshold = 1 } = (value ?? {}) as { successThreshold?: number }
  return successThreshold === 1 ? [] : [invalidValue(`${path}.successThreshold`, String(successThreshold), 'must be 1')]
}

/** A readiness probe never stops its container. */
const withoutGracePeriod: FieldCheck = (value, path) => {
  const seconds = (value as Container['readinessProbe'])?.terminationGracePeriodSeconds
  const at = `${path}.terminationGracePeriodSeconds`
  return seconds === undefined ? [] : [invalidValue(at, String(seconds), 'must not be set for readinessProbes')]
}

const headerName: FieldCheck = (value, path) => {
  const { name = '' } = value as { name?: string }
  const detail =
    "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')"
  return /^[-A-Za-z0-9]+$/.test(name) ? [] : [invalidValue(path, JSON.stringify(name), detail)]
}

/** Containers that run at the same time cannot have the same port of the node. */
function hostPortErrors(containers: readonly Container[], pathOf: (index: number) => string) {
  const used = containers.flatMap(({ ports = [] }, i) =>
    ports.flatMap(({ hostPort, hostIP = '', protocol }, j) =>
      hostPort ? [{ key: `${protocol}/${hostIP}/${hostPort}`, at: `${pathOf(i)}.ports[${j}].hostPort` }] : [],
    ),
  )
  return repeatedItems(used, ({ key }) => key).map(([, { key, at }]) => duplicate(at, JSON.stringify(key)))
}

const mainContainers: FieldCheck = (value, path, { hostNetwork }) => {
  const containers = (value ?? []) as Container[]
  const ownErrors = containers.flatMap(({ ports = [] }, i) =>
    ports.flatMap(({ hostPort, containerPort }, j) => {
      const detail = 'must match `containerPort` when `hostNetwork` is true'
      const isMapped = hostNetwork && hostPort && hostPort !== containerPort
      return isMapped ? [invalidValue(`${path}[${i}].ports[${j}].hostPort`, String(hostPort), detail)] : []
    }),
  )
  return [...ownErrors, ...hostPortErrors(containers, (i) => `${path}[${i}]`)]
}

/** Only a sidecar keeps running, so only a sidecar has probes and hooks. */
const initContainer: FieldCheck = (value, path) => {
  const container = value as Container
  const fields = (['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const).filter(
    (field) => container[field] && container.restartPolicy !== 'Always',
  )
  const detail = 'may not be set for init containers without restartPolicy=Always'
  return [
    ...fields.map((field) => forbiddenField(`${path}.${field}`, detail)),
    ...hostPortErrors([container], () => path),
  ]
}

function sleepErrors({ lifecycle }: Container, path: string, { terminationGracePeriodSeconds: limit = 30 }: PodSpec) {
  const detail = `must be non-negative and less than terminationGracePeriodSeconds (${limit})`
  return (['postStart', 'preStop'] as const).flatMap((hook) => {
    const { sleep } = lifecycle?.[hook] ?? {}
    const seconds = sleep?.seconds ?? 0
    const isWrong = sleep && (seconds < 0 || seconds > limit)
    return isWrong ? [invalidValue(`${path}.lifecycle.${hook}.sleep`, String(seconds), detail)] : []
  })
}

/** Only in a pod. In a template, some tools write " " for an image that they fill in later. */
const trimmedImages: FieldCheck = (value, path) =>
  eachContainer(({ image = '' }, at) =>
    image === image.trim()
      ? []
      : [invalidValue(`${at}.image`, JSON.stringify(image), 'must not have leading or trailing whitespace')],
  )(value ?? {}, path, {})

export const containerChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.Pod': { spec: trimmedImages },
  'core.v1.PodSpec': {
    containers: all(needed(), mainContainers),
    initContainers: each(initContainer),
    '': eachContainer(sleepErrors),
  },
  'core.v1.Container': {
    ports: uniqueBy('name'),
    terminationMessagePolicy: wordOf(['File', 'FallbackToLogsOnError']),
    livenessProbe: succeedsOnce,
    readinessProbe: withoutGracePeriod,
    startupProbe: succeedsOnce,
  },
  'core.v1.ContainerPort': { name: ifGiven(portName) },
  'core.v1.Probe': {
    '': handler,
    ...alike('initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold', notBelowZero),
    terminationGracePeriodSeconds: aboveZero,
  },
  'core.v1.LifecycleHandler': { '': handler },
  'core.v1.HTTPGetAction': { path: needed(), port: orZero(port) },
  'core.v1.HTTPHeader': { '': atList(headerName) },
  'core.v1.TCPSocketAction': { port: orZero(port) },
  'core.v1.GRPCAction': { port },
  'core.v1.ExecAction': { command: needed() },
}
