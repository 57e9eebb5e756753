import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { clusterDirectory, createDirectories } from '#cluster/data/cluster-directory.ts'
import { type PodCheck, recordPodCheck, recordStart } from '#cluster/data/last-start.ts'
import { engineAddress } from '#cluster/engine/engine-place.ts'
import { type EngineInfo, engineMemory, productOf } from './engine-facts.ts'
import { pods } from './pods.ts'

const FAILED: PodCheck = { result: 'failed', message: 'Packets are lost.' }

function stoppedCluster(engine: string, check: PodCheck | undefined) {
  const base = mkdtempSync(join(tmpdir(), 'doctor-'))
  onTestFinished(() => rmSync(base, { recursive: true }))
  const directory = clusterDirectory('default', base)
  createDirectories(directory)
  recordStart(directory, engine)
  if (check) recordPodCheck(directory, check)
  return directory
}

it('repeats what the last start has found, also when the cluster is stopped', async () => {
  const finding = await pods([stoppedCluster(engineAddress(), FAILED)])
  expect(finding).toMatchObject({ verdict: 'failed', remedy: expect.stringContaining('Packets are lost.') })
})

it.each<[string, string, PodCheck | undefined]>([
  ['a start of version 1.0', engineAddress(), undefined],
  ['a start on another engine', 'tcp://127.0.0.1:1', FAILED],
  ['a check that ran out of time', engineAddress(), { result: 'not checked', message: 'Not checked.' }],
  ['a cluster that has been stopped since', engineAddress(), { result: 'passed' }],
])('gives no verdict about pods after %s', async (_, engine, check) => {
  const finding = await pods([stoppedCluster(engine, check)])
  expect(finding).toMatchObject({ verdict: 'limited', found: expect.stringMatching(/not (tried|checked)/) })
})

it.each([
  ['Docker Desktop', 'docker-desktop', 'Docker Desktop'],
  ['Alpine Linux v3.21', 'lima-rancher-desktop', 'Rancher Desktop'],
  ['Ubuntu 24.04.1 LTS', 'colima', 'Colima'],
  ['Debian GNU/Linux 12 (bookworm)', 'laptop', 'Docker Engine'],
])('names the product of an engine on %s', (OperatingSystem, Name, product) => {
  expect(productOf({ OperatingSystem, Name } as EngineInfo, false)).toBe(product)
})

it("warns about an engine with Colima's default of 2 GiB, and not about one with 4 GiB", () => {
  expect(engineMemory({ MemTotal: 2 * 2 ** 30 }).verdict).toBe('limited')
  expect(engineMemory({ MemTotal: 4 * 2 ** 30 }).verdict).toBe('fine')
})
