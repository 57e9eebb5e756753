/** Describes containers: what they run, how they are doing, and how they ended last time. */
import type { Container, ContainerPort, ContainerState, ContainerStatus, EnvVar, Probe } from '#kit/api/objects.ts'
import { fields, indent, type Lines, NONE, section, sortedEntries, time } from './text.ts'

/** @param margin before a container's name */
export function containers(
  title: string,
  all: readonly Container[] | undefined,
  statuses: readonly ContainerStatus[] = [],
  margin = '  ',
): Lines {
  const describeOne = (container: Container) => {
    const lines = indent(
      details(
        container,
        statuses.find(({ name }) => name === container.name),
      ),
    )
    return [`${margin}${container.name}:`, margin.length > 1 ? indent(lines) : lines]
  }
  return all && [`${title}:`, all.map(describeOne)]
}

export function amounts(title: string, all: Record<string, string> | undefined): Lines {
  return all && section(title, fields(Object.fromEntries(sortedEntries(all))))
}

function details(container: Container, status: ContainerStatus | undefined): Lines {
  const { image, ports = [], command, args, resources, env, envFrom, volumeMounts } = container
  const portList = (name: string, numberOf: (port: ContainerPort) => number) =>
    `${name}${ports.length > 1 ? 's' : ''}:\t` +
    `${ports.map((port) => `${numberOf(port)}/${port.protocol}${port.name ? ` (${port.name})` : ''}`).join(', ') || NONE}`
  const mounts = volumeMounts?.map(
    ({ mountPath, name, readOnly, subPath }) =>
      `${mountPath} from ${name} (${readOnly ? 'ro' : 'rw'}${subPath ? `,path="${subPath}"` : ''})`,
  )
  const sources = envFrom?.map(({ configMapRef, secretRef, prefix }) => {
    const { name, optional = false } = configMapRef ?? secretRef ?? {}
    return (
      `${name}\t${configMapRef ? 'ConfigMap' : 'Secret'}${prefix ? ` with prefix '${prefix}'` : ''}\tOptional: ` +
      `${optional}`
    )
  })
  return [
    fields({
      'Container ID': status && (status.containerID ?? ''),
      Image: image,
      'Image ID': status && (status.imageID ?? ''),
    }),
    portList('Port', (port) => port.containerPort),
    portList('Host Port', (port) => port.hostPort ?? 0),
    command &&
      section(
        'Command',
        command.map((word) => word.split('\n')),
      ),
    args &&
      section(
        'Args',
        args.map((word) => word.split('\n')),
      ),
    status && [
      state('State', status.state),
      status.lastState?.terminated && state('Last State', status.lastState),
      fields({ Ready: status.ready ? 'True' : 'False', 'Restart Count': status.restartCount }),
    ],
    amounts('Limits', resources?.limits),
    amounts('Requests', resources?.requests),
    fields({
      Liveness: probe(container.livenessProbe),
      Readiness: probe(container.readinessProbe),
      Startup: probe(container.startupProbe),
    }),
    sources && section('Environment Variables from', sources),
    section('Environment', env?.map(variable)),
    section('Mounts', mounts?.sort()),
  ]
}

function state(title: string, { running, waiting, terminated }: ContainerState = {}): Lines {
  if (running) return [`${title}:\tRunning`, indent(fields({ Started: time(running.startedAt) }))]
  if (!terminated) return [`${title}:\tWaiting`, indent(fields({ Reason: waiting?.reason }))]
  const { reason, message, exitCode, startedAt, finishedAt } = terminated
  return [
    `${title}:\tTerminated`,
    indent(
      fields({
        Reason: reason,
        Message: message,
        'Exit Code': exitCode,
        Started: time(startedAt),
        Finished: time(finishedAt),
      }),
    ),
  ]
}

function probe(given: Probe | undefined): string | undefined {
  if (!given) return undefined
  const { exec, httpGet: http, tcpSocket: tcp, grpc } = given
  const action =
    (exec && `exec [${exec.command?.join(' ')}]`) ??
    (http && `http-get ${http.scheme?.toLowerCase()}://${http.host ?? ''}:${http.port}${http.path}`) ??
    (tcp ? `tcp-socket ${tcp.host ?? ''}:${tcp.port}` : `grpc <pod>:${grpc?.port} ${grpc?.service ?? ''}`)
  const times =
    `delay=${given.initialDelaySeconds ?? 0}s timeout=${given.timeoutSeconds}s ` + `period=${given.periodSeconds}s`
  return `${action} ${times} successThreshold=${given.successThreshold} failureThreshold=${given.failureThreshold}`
}

function variable({ name, value = '', valueFrom = {} }: EnvVar): Lines {
  const { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef } = valueFrom
  const key = secretKeyRef ?? configMapKeyRef
  if (key)
    return (
      `${name}:\t<set to the key '${key.key}' ${secretKeyRef ? 'in secret' : 'of config map'} '${key.name}'>\t` +
      `Optional: ${key.optional ?? false}`
    )
  if (fieldRef) return `${name}:\t (${fieldRef.apiVersion}:${fieldRef.fieldPath})`
  if (resourceFieldRef) return `${name}:\t(${resourceFieldRef.resource})`
  return `${name}:\t${value}`.replaceAll('\n', '\n\t').split('\n')
}
