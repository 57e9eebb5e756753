/** Runs a small kubelet in a cluster, simulated or real, with the given code around it. */
import { parseCidr, parseIp } from '#kit/api/ip-address.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { runComponent } from '#kit/contracts/component-end.ts'
import type { ImageService, RuntimeService } from '#kit/contracts/cri.ts'
import { describeError } from '#kit/contracts/log.ts'
import { deepFreeze } from '#kit/deep-freeze.ts'
import { askOnce } from '../probes/probe-questions.ts'
import { admittingRuntime } from './admitting-runtime.ts'
import { holdingRuntime } from './holding-runtime.ts'
import { kubeletClient, type ReadNodeInfo } from './kubelet-client.ts'
import type { Machine, Runtime } from './machine.ts'
import { type AskProbe, reportOnPods } from './pod-reports.ts'
import { rememberingRuntime } from './remembering-runtime.ts'
import { smallRuntime } from './small-runtime.ts'

export interface Host extends Omit<Machine, 'runtime'> {
  readonly podCidr: string
  readonly cri: RuntimeService & ImageService
  readonly readNodeInfo?: ReadNodeInfo
  /** Shows runs that the runtime has lost. Default: false, because a simulated runtime loses none. */
  readonly remembersRuns?: boolean
  /** It runs in the big cluster, whose API server does not warn of the fields that it ignores. Default: false. */
  readonly isAmongBig?: boolean
}

export function kubeletInCluster(
  run: (context: Context, machine: Machine) => Promise<void>,
  context: Context,
  { name, ip, allocatable, podCidr, cri, readNodeInfo, remembersRuns, isAmongBig = false }: Host,
): Promise<void> {
  const runtime = smallRuntime(cri, podCidr, context.clock)
  let machine: Machine = { name, ip, allocatable: Object.freeze({ ...allocatable }), runtime }
  const client = kubeletClient(reportOnPods(context, name, runtime, probesWithin(podCidr, cri)), machine, readNodeInfo)
  machine = { ...machine, runtime: admittingRuntime(context, machine) }
  if (remembersRuns) machine = { ...machine, runtime: rememberingRuntime(context, machine) }
  machine = { ...machine, runtime: withFrozenSandboxes(holdingRuntime(context, machine, isAmongBig)) }
  return runComponent(run, { ...context, client }, machine)
}

/** As in the tests of step 5.15. */
function withFrozenSandboxes(runtime: Runtime): Runtime {
  return { ...runtime, listSandboxes: async (podUid) => (await runtime.listSandboxes(podUid)).map(deepFreeze) }
}

/** Only pods of this node are probed. So the address from a pod's status is checked, and a probe's `host` is left out. */
function probesWithin(podCidr: string, cri: RuntimeService): AskProbe {
  const { family, first, last } = parseCidr(podCidr)!
  return async ({ httpGet, tcpSocket, ...probe }, spec, containerId, podIp) => {
    const address = parseIp(podIp)
    const isOwn = address?.family === family && address.number >= first && address.number <= last
    if (!isOwn) return `${podIp} is not the address of a pod of this node`
    const withoutHost = {
      ...probe,
      httpGet: httpGet && { ...httpGet, host: podIp },
      tcpSocket: tcpSocket && { ...tcpSocket, host: podIp },
    }
    return askOnce(cri, withoutHost, spec, containerId, podIp).catch(describeError)
  }
}
