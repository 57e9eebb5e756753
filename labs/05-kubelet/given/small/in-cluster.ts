/** Runs a small kubelet in a cluster, simulated or real, with the given code around it. */
import type { Context } from '#kit/contracts/component-context.ts'
import { runComponent } from '#kit/contracts/component-end.ts'
import type { ImageService, RuntimeService } from '#kit/contracts/cri.ts'
import { kubeletClient } from './kubelet-client.ts'
import type { Machine } from './machine.ts'
import { reportOnPods } from './pod-reports.ts'
import type { Dial } from './readiness.ts'
import { smallRuntime } from './small-runtime.ts'

export interface Host extends Omit<Machine, 'runtime'> {
  readonly podCidr: string
  readonly cri: RuntimeService & ImageService
  /** Without it, the pods have no network, and the runtime answers their probes. */
  readonly dial?: Dial | undefined
}

export function kubeletInCluster(
  run: (context: Context, machine: Machine) => Promise<void>,
  context: Context,
  { name, ip, allocatable, podCidr, cri, dial }: Host,
): Promise<void> {
  const runtime = smallRuntime(cri, podCidr, context.clock)
  const machine = { name, ip, allocatable, runtime }
  const pretend: Dial = async (id, podIp, port) => cri.pretendProbe?.(id, { podIp, port, timeoutMs: 1_000 })
  const client = kubeletClient(reportOnPods(context, name, runtime, dial ?? pretend), machine)
  return runComponent(run, { ...context, client }, machine)
}
