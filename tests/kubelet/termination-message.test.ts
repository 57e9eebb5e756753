/** Termination messages of containers, compared with recordings of the real kubelet. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { Container, Pod } from '#kit/api/objects.ts'
import type { ContainerStatus, RuntimeService } from '#kit/contracts/cri.ts'
import { terminationMount, withTerminationMessages } from '#kubelet/given/containers/termination-message.ts'

let podDir: string
beforeEach(async () => {
  podDir = await mkdtemp(join(tmpdir(), 'termination-'))
})
afterEach(() => rm(podDir, { recursive: true, force: true }))

const lines = Array.from({ length: 100 }, (_, at) => `line ${at}\n`)
let logReads = 0
const runtime = {
  async *containerLogs(_id: string, { tailLines = 0 }: { tailLines?: number }) {
    logReads++
    for (const text of lines.slice(-tailLines)) yield { stream: 'stdout', time: '', text }
  },
} as unknown as RuntimeService

/** The termination message in the status of a container that has written this text and exited with this code. */
async function messageOf(written: string, exitCode: number, more: Partial<Container> = {}) {
  const container: Container = { name: 'main', ...more }
  const mount = await terminationMount(podDir, container, 0)
  await writeFile(mount.hostPath, written)
  const ended = { metadata: { name: 'main', attempt: 0 }, id: 'c', state: 'CONTAINER_EXITED', exitCode, message: '' }
  const status = { sandboxes: [], containers: [ended as unknown as ContainerStatus] }
  const pod: Pod = { spec: { containers: [container] } }
  const look = async () => (await withTerminationMessages(runtime, pod, podDir, status)).containers[0]?.message
  const first = await look()
  expect(await look(), 'at the next look').toBe(first)
  return { mount, message: first }
}

it('termination messages are in terminationMessagePath, or in /dev/termination-log', async () => {
  const custom = await messageOf('custom message', 1, { terminationMessagePath: '/tmp/tm' })
  expect(custom).toMatchObject({ message: 'custom message', mount: { containerPath: '/tmp/tm', readonly: false } })
  const ok = await messageOf('done-ok\n', 0)
  expect(ok).toMatchObject({ message: 'done-ok\n', mount: { containerPath: '/dev/termination-log' } })
  expect((await messageOf('x'.repeat(5000), 0)).message).toHaveLength(4096)
})

it('termination messages come from the log only with FallbackToLogsOnError, after a failure', async () => {
  const terminationMessagePolicy = 'FallbackToLogsOnError'
  expect((await messageOf('', 1)).message).toBe('')
  expect((await messageOf('', 0, { terminationMessagePolicy })).message).toBe('')
  expect((await messageOf('own', 2, { terminationMessagePolicy })).message).toBe('own')
  expect(logReads).toBe(0)
  const { mount, message } = await messageOf('', 2, { terminationMessagePolicy })
  expect(message).toBe(lines.slice(20).join(''))
  expect(logReads, 'the log is read once').toBe(1)
  expect(await readFile(mount.hostPath, 'utf8')).toBe(message)
})
