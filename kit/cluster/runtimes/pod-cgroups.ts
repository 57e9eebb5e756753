/**
 * Limits for a whole pod with Docker. Docker can put containers into a common control group, but cannot give that
 * group any limits. So a short-lived container writes them into the group's files. This also works for a kubelet that
 * is not root, or that runs in a container itself.
 *
 * Under systemd, the group is a slice, and systemd resets its files whenever it reloads. So the slice also gets a unit
 * file with the same limits, in `/run`.
 *
 * Guarantee: the limits are written before each container of the pod is created. If that fails, no container starts.
 *
 * Source: Linux `Documentation/admin-guide/cgroup-v2.rst`; kubernetes `pkg/kubelet/cm/pod_container_manager_linux.go`.
 */
import type Dockerode from 'dockerode'
import type { LinuxContainerResources, RuntimeService } from '#kit/contracts/cri.ts'
import { PAUSE_IMAGE } from '../images/recipes.ts'
import { runInContainer } from '../images/run-in-container.ts'
import { CLUSTER_LABEL } from '../network/network.ts'

/** The arguments are pairs of a file and its value. A value that the kernel refuses does not stop the others. */
const WRITE_FILES = 'cd /cgroup; while [ $# -gt 0 ]; do echo "$2" > "$1" || failed=1; shift 2; done; [ -z "$failed" ]'
/** The folders differ between cgroup v1 and v2. */
const REMOVE_GROUP = 'rmdir "/cgroup/$1" /cgroup/*/"$1"; true'
const WRITE_UNIT = 'printf %s "$2" > "/units/$1"'
const REMOVE_UNIT = 'rm -f "/units/$1"'
const CGROUPS = '/sys/fs/cgroup:/cgroup'
const UNITS = '/run/systemd/system:/units'
const MAX_SHARES = 262_144

interface EngineInfo {
  readonly CgroupDriver?: string
  readonly CgroupVersion?: string
}

export function withPodCgroups<Runtime extends RuntimeService>(
  runtime: Runtime,
  docker: Dockerode,
  clusterName: string,
): Runtime {
  async function run(bind: string, script: string, args: readonly string[]): Promise<void> {
    const { exitCode, output } = await runInContainer(docker, {
      image: PAUSE_IMAGE,
      command: ['sh', '-c', script, 'sh', ...args],
      label: { [CLUSTER_LABEL]: clusterName },
      access: { Binds: [bind], NetworkMode: 'none', SecurityOpt: ['label=disable'] },
    })
    if (exitCode !== 0) throw new Error(`cannot set spec.resources in the pod's control group: ${output.trim()}`)
  }

  async function groupOf(sandboxId: string): Promise<string | undefined> {
    const { HostConfig } = await docker.getContainer(sandboxId).inspect()
    return /^(system-|\/docker\/)pod/.test(HostConfig.CgroupParent ?? '') ? HostConfig.CgroupParent : undefined
  }

  async function tellSystemd(group: string, resources: LinuxContainerResources): Promise<void> {
    if (isSlice(group)) await run(UNITS, WRITE_UNIT, [group, unitOf(resources)])
  }

  async function limit(group: string, resources: LinuxContainerResources): Promise<void> {
    const { CgroupVersion }: EngineInfo = await docker.info()
    await tellSystemd(group, resources)
    await run(CGROUPS, WRITE_FILES, Object.entries(limitFiles(group, resources, CgroupVersion === '2')).flat())
  }

  const changed: Partial<RuntimeService> = {
    async runPodSandbox(config) {
      if (!config.resources) return runtime.runPodSandbox(config)
      const { CgroupDriver }: EngineInfo = await docker.info()
      const cgroupParent = groupName(config.metadata.uid, CgroupDriver)
      await tellSystemd(cgroupParent, config.resources)
      return runtime.runPodSandbox({ ...config, cgroupParent })
    },
    async createContainer(sandboxId, config, sandbox) {
      const cgroupParent = sandbox.resources && (await groupOf(sandboxId))
      if (cgroupParent) await limit(cgroupParent, sandbox.resources!)
      return runtime.createContainer(sandboxId, { ...config, cgroupParent }, sandbox)
    },
    async updatePodSandboxResources(sandboxId, resources) {
      const group = await groupOf(sandboxId)
      if (!group) throw new Error('it was started without spec.resources, so its containers have no common limit')
      await limit(group, resources)
    },
    async removePodSandbox(sandboxId) {
      const group = await groupOf(sandboxId).catch(() => undefined)
      const sandbox = group && (await runtime.podSandboxStatus(sandboxId))
      await runtime.removePodSandbox(sandboxId)
      if (!sandbox || (await runtime.listPodSandbox({ podUid: sandbox.metadata.uid })).length > 0) return
      // systemd itself removes a slice when its last container has ended.
      await (isSlice(group) ? run(UNITS, REMOVE_UNIT, [group]) : run(CGROUPS, REMOVE_GROUP, [folderOf(group)]))
    },
  }
  return { ...runtime, ...changed }
}

/** The group is beside the engine's other containers, so that its CPU weight is compared with theirs. */
function groupName(podUid: string, driver: string | undefined): string {
  // For systemd, a dash separates the levels.
  return driver === 'systemd' ? `system-pod${podUid.replaceAll('-', '_')}.slice` : `/docker/pod${podUid}`
}

function isSlice(group: string): boolean {
  return group.endsWith('.slice')
}

function folderOf(group: string): string {
  return isSlice(group) ? `system.slice/${group}` : group.slice(1)
}

/** The value of each file, by its path below `/sys/fs/cgroup`. */
function limitFiles(group: string, resources: LinuxContainerResources, isV2: boolean): Record<string, string> {
  const { cpuShares = 2, cpuQuotaUs, cpuPeriodUs = 100_000, memoryLimitBytes } = resources
  const folder = folderOf(group)
  if (!isV2) {
    return {
      [`cpu/${folder}/cpu.shares`]: String(cpuShares),
      [`cpu/${folder}/cpu.cfs_quota_us`]: String(cpuQuotaUs ?? -1),
      [`memory/${folder}/memory.limit_in_bytes`]: String(memoryLimitBytes ?? -1),
      // Otherwise, the kernel would move the excess to swap. Under v2, the containers' own limits forbid that.
      [`memory/${folder}/memory.swappiness`]: '0',
    }
  }
  return {
    [`${folder}/cpu.weight`]: String(weightOf(cpuShares)),
    [`${folder}/cpu.max`]: `${cpuQuotaUs ?? 'max'} ${cpuPeriodUs}`,
    [`${folder}/memory.max`]: String(memoryLimitBytes ?? 'max'),
  }
}

function unitOf({
  cpuShares = 2,
  cpuQuotaUs,
  cpuPeriodUs = 100_000,
  memoryLimitBytes,
}: LinuxContainerResources): string {
  const quota = cpuQuotaUs === undefined ? '' : `${((100 * cpuQuotaUs) / cpuPeriodUs).toFixed(1)}%`
  return `[Unit]
StopWhenUnneeded=yes
[Slice]
CPUWeight=${weightOf(cpuShares)}
CPUQuota=${quota}
MemoryMax=${memoryLimitBytes ?? 'infinity'}
`
}

/** Shares range from 2 to 262,144, and weights from 1 to 10,000. */
function weightOf(cpuShares: number): number {
  return 1 + Math.floor(((Math.min(cpuShares, MAX_SHARES) - 2) * 9999) / (MAX_SHARES - 2))
}
