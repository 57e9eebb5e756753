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
import type { RuntimeService } from '#kit/contracts/cri.ts'
import { describeError } from '#kit/contracts/log.ts'
import { isHttpSuccess } from '#kubelet/probes.ts'
import { httpGet, portNumber, UnknownPort } from './http-get.ts'

/**
 * Returns undefined if the probe succeeds, and otherwise why it has failed. Throws `UnknownPort` if it cannot be run.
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
  try {
    if (probe.exec) {
      const { exitCode, stdout, stderr } = await runtime.execSync(containerId, probe.exec.command ?? [], timeoutSeconds)
      return exitCode === 0 ? undefined : stdout + stderr
    }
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
    if (error instanceof UnknownPort) throw error
    return describeError(error)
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
