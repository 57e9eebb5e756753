/**
 * Runs a probe once: a command in the container, an HTTP request, a TCP connection, or a question over gRPC.
 *
 * The kubelet runs on the host and reaches pods directly; only commands go through the runtime.
 *
 * Source: kubernetes `pkg/probe` (exec, http, tcp, grpc).
 */
import net from 'node:net'
import { joinHostPort } from '#kit/api/ip-address.ts'
import type { Container, Probe } from '#kit/api/objects.ts'
import { dialProblem } from '#kit/client/connect-problem.ts'
import { CommandTimedOut, type RuntimeService } from '#kit/contracts/cri.ts'
import { describeError } from '#kit/contracts/log.ts'
import { isHttpSuccess } from '#kubelet/probes.ts'
import { httpGet, portNumber, UnknownPort } from './http-get.ts'

/** A probe could not be run, which says nothing about the container's health. */
export class ProbeError extends Error {
  override readonly name = 'ProbeError'
}

/**
 * Returns undefined if the probe succeeds, and otherwise why it has failed. Throws `ProbeError` if it cannot be run: its
 * command does not start, or the container has no port of that name.
 *
 * @param warn is called if the probe succeeds with a redirect that was not followed
 */
export async function askOnce(
  runtime: RuntimeService,
  probe: Probe,
  container: Container,
  containerId: string,
  podIp: string,
  warn: (message: string) => void = () => {},
): Promise<string | undefined> {
  const timeoutSeconds = probe.timeoutSeconds ?? 1
  if (probe.exec) return runCommand(runtime, containerId, probe.exec.command ?? [], timeoutSeconds)
  try {
    if (runtime.hasNoNetwork) {
      const port = portNumber(container, (probe.httpGet ?? probe.tcpSocket ?? probe.grpc)?.port ?? 0)
      const path = probe.httpGet && (probe.httpGet.path ?? '/').replace(/^\/?/, '/')
      return runtime.pretendProbe?.(containerId, { podIp, port, path, timeoutMs: timeoutSeconds * 1000 })
    }
    if (probe.httpGet) {
      const timeoutMs = timeoutSeconds * 1000
      const question = { action: probe.httpGet, container, podIp, userAgent: 'kube-probe', timeoutMs }
      const statusCode = await httpGet(question)
      if (!isHttpSuccess(statusCode)) return `HTTP probe failed with statuscode: ${statusCode}`
      if (statusCode >= 300) warn('Probe terminated redirects')
      return undefined
    }
    if (probe.tcpSocket) {
      const { host, port } = probe.tcpSocket
      await connect(host || podIp, portNumber(container, port), timeoutSeconds * 1000)
    }
    if (probe.grpc) {
      // Loaded only if a pod has such a probe.
      const { grpcHealth } = await import('./grpc-health.ts')
      return await grpcHealth(joinHostPort(podIp, probe.grpc.port), probe.grpc.service ?? '', timeoutSeconds)
    }
    return undefined
  } catch (error) {
    if (error instanceof UnknownPort) throw new ProbeError(error.message, { cause: error })
    return describeError(error)
  }
}

/** Only an exit code or a timeout is an answer of the container. */
async function runCommand(
  runtime: RuntimeService,
  containerId: string,
  command: readonly string[],
  timeoutSeconds: number,
): Promise<string | undefined> {
  try {
    const { exitCode, stdout, stderr } = await runtime.execSync(containerId, command, timeoutSeconds)
    return exitCode === 0 ? undefined : stdout + stderr
  } catch (error) {
    if (error instanceof CommandTimedOut) return error.message
    throw new ProbeError(describeError(error), { cause: error })
  }
}

function connect(host: string, port: number, timeoutMs: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const socket = net.connect({ host, port, timeout: timeoutMs }, () => {
      socket.destroy()
      resolve()
    })
    socket.on('timeout', () => socket.destroy(new Error(`dial tcp ${joinHostPort(host, port)}: i/o timeout`)))
    socket.on('error', (error) => reject(new Error(dialProblem(host, port, error))))
  })
}
