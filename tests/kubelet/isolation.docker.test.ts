/** Effects of a container's security settings, and of a pod's volumes in memory, on a real Docker Engine. */
import { randomUUID } from 'node:crypto'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { ContainerConfig } from '#kit/contracts/cri.ts'
import { lowestOomScoreAdj } from '#kubelet/given/containers/container-security.ts'
import { runHere } from '#kubelet/given/volumes/run-as-root.ts'
import { holdSubPaths } from '#kubelet/given/volumes/sub-path.ts'
import { describeWith } from '#testing/tools.ts'
import { createDockerPod, type DockerPod } from './docker-pod.ts'

const CACHE = `/tmp/${randomUUID()}/cache`

describeWith(['docker'], 'the isolation of containers', () => {
  let pod: DockerPod
  let count = 0

  beforeAll(async () => {
    const memoryVolumes = [{ hostPath: CACHE, sizeBytes: 2 * 1024 * 1024, gid: 3000 }]
    pod = await createDockerPod('safe', { memoryVolumes })
  })
  afterAll(() => pod?.remove())

  /** Output of a shell script in a container with these settings. */
  async function output(script: string, changes: Partial<ContainerConfig>): Promise<string> {
    const { runtime, start } = pod
    const id = await start(`main-${count++}`, 'sleep 1000', changes)
    const { stdout, stderr } = await runtime.execSync(id, ['sh', '-c', script], 30)
    await runtime.removeContainer(id)
    return (stdout + stderr).trim()
  }

  it('adds groups', async () => {
    expect(await output('id -G', { user: '1000:1000', supplementalGroups: [3000, 4000] })).toBe('1000 3000 4000')
  })

  it('forbids new privileges, filters system calls, and sets the out-of-memory score', async () => {
    const status = (changes: Partial<ContainerConfig>) =>
      output(
        'grep -E "^(NoNewPrivs|Seccomp):" /proc/1/status | tr -s "\\t\\n" "  "; cat /proc/1/oom_score_adj',
        changes,
      )
    expect(await status({ noNewPrivileges: true, seccomp: 'unconfined', oomScoreAdj: 750 })).toBe(
      'NoNewPrivs: 1 Seccomp: 0 750',
    )
    const profile = JSON.stringify({ defaultAction: 'SCMP_ACT_ALLOW' })
    expect(await status({ seccomp: { profile }, oomScoreAdj: 1000 })).toBe('NoNewPrivs: 0 Seccomp: 2 1000')
    const oomScoreAdj = lowestOomScoreAdj()
    expect(await status({ seccomp: 'unconfined', oomScoreAdj })).toBe(`NoNewPrivs: 0 Seccomp: 0 ${oomScoreAdj}`)
  })

  it('mounts a part of a volume that a kubelet without rights of its own holds open', async () => {
    const volume = await mkdtemp(join(tmpdir(), 'held-'))
    try {
      await mkdir(join(volume, 'part'))
      await writeFile(join(volume, 'part', 'file'), 'held')
      const volumeMounts = [{ name: 'v', mountPath: '/part', subPath: 'part' }]
      const mounts = [{ hostPath: join(volume, 'part'), containerPath: '/part', readonly: false }]
      const options = { folder: join(volume, 'places'), asRoot: runHere, mayMount: false }
      const held = await holdSubPaths({}, { name: 'c', volumeMounts }, mounts, { v: volume }, options)
      expect(await output('cat /part/file', { mounts: held.mounts })).toBe('held')
      await held.release()
    } finally {
      await rm(volume, { recursive: true })
    }
  })

  it('mounts a volume at a path with a colon, beside an ordinary one', async () => {
    const mounts = [
      { hostPath: CACHE, containerPath: '/at:noon', readonly: true },
      { hostPath: CACHE, containerPath: '/cache', readonly: false },
    ]
    const script = 'echo shared > /cache/colon; cat /at:noon/colon; touch /at:noon/new 2>&1 | grep -o Read-only'
    expect(await output(script, { mounts })).toBe('shared\nRead-only')
  })

  it('keeps a volume in memory as long as the sandbox, and within its size', async () => {
    const mounts = [{ hostPath: CACHE, containerPath: '/cache', readonly: false }]
    const script = 'grep -o "^tmpfs /cache tmpfs" /proc/mounts; stat -c "%a %g" /cache; echo kept > /cache/note'
    expect(await output(script, { mounts })).toBe('tmpfs /cache tmpfs\n2777 3000')
    const fill = 'cat /cache/note; dd if=/dev/zero of=/cache/big bs=1M count=4 2>&1 | grep -o "No space left.*"'
    expect(await output(fill, { mounts })).toBe('kept\nNo space left on device')
  })
})
