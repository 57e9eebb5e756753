/**
 * Recorded answers of Docker 26 on Debian 13, with cgroup v2 and systemd, shortened to the fields that matter. The
 * container was resized to 750m and 48Mi, and wrote a file of 4 MB. First a child process exceeded the memory limit, and
 * then the main process did.
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { ignoredLimitsWarning } from '#cluster/images/engine-limits.ts'
import { containerStatus } from '#kubelet/docker-status.ts'
import { dockerResources, resourcesOf } from '#kubelet/given/docker/docker-resources.ts'
import { workingSet } from '#kubelet/given/docker/docker-usage.ts'

const { info, statistics, afterChildKilled, afterMainKilled } = JSON.parse(
  readFileSync(new URL('cgroup-v2.fixture.json', import.meta.url), 'utf8'),
)

it('finds that the engine applies limits', () => {
  expect(ignoredLimitsWarning(info)).toBeUndefined()
})

it('asks for a resize as the engine has accepted it, and reads the new limits back', () => {
  const resized = { cpuShares: 256, cpuQuotaUs: 75_000, cpuPeriodUs: 100_000, memoryLimitBytes: 48 * 2 ** 20 }
  expect(dockerResources(resized)).toEqual(afterChildKilled.HostConfig)
  expect(resourcesOf(afterChildKilled)).toEqual(resized)
})

it('does not count the cached file as memory in use', () => {
  expect(workingSet(statistics)).toBe(647_168)
})

it('reports OOMKilled only when the container has ended, although Docker says so after any kill', () => {
  expect(containerStatus(afterChildKilled)).toMatchObject({ state: 'CONTAINER_RUNNING', reason: '' })
  expect(containerStatus(afterMainKilled)).toMatchObject({
    state: 'CONTAINER_EXITED',
    reason: 'OOMKilled',
    exitCode: 137,
  })
})
