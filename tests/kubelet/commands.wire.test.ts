/** `kubectl exec`, `cp` and `logs` on a cluster with simulated containers. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { describeWith } from '#testing/tools.ts'
import { type KubeletCluster, startKubeletCluster } from './testing/kubelet-cluster.ts'

let cluster: KubeletCluster
let folder: string

describeWith(['kubectl'], 'kubectl on the fake runtime', () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'kubectl-cp-'))
    cluster = await startKubeletCluster()
    const command = ['sh', '-c', 'printf one; echo " line"; trap "exit 0" TERM; sleep 1000']
    await cluster.runPod('web', { containers: [{ name: 'main', image: 'demo:1', command }] })
  })
  afterAll(async () => {
    await cluster?.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  it('exec of a command that the fake runtime does not know ends with a reason', async () => {
    const { code, stderr } = await cluster.kubectl('exec web -- ls /')
    expect(code).toBe(127)
    expect(stderr).toContain('ls: the fake runtime runs nothing')
  })

  it('cp ends with a reason in both directions', async () => {
    const file = join(folder, 'file')
    writeFileSync(file, 'x'.repeat(100_000))
    const to = await cluster.kubectl(`cp ${file} web:/file`)
    expect([to.code, to.stderr]).toEqual([127, expect.stringContaining('tar: the fake runtime runs nothing')])
    // Copying from a pod, kubectl puts tar's complaint on stdout, and may end before it has seen tar's exit code.
    const from = await cluster.kubectl(`cp web:/file ${file}-back`)
    expect(from.stdout + from.stderr).toContain('tar: the fake runtime runs nothing')
    expect(existsSync(`${file}-back`)).toBe(false)
  })

  it('logs --timestamps shows one time before each line, even if it was written in parts', async () => {
    expect(await cluster.kubectl.output('logs web --timestamps')).toMatch(/^\d{4}-\S+Z one line\n$/)
  })
})
