import { X509Certificate } from 'node:crypto'
import { chmodSync, copyFileSync, cpSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { type ClusterDirectory, clusterDirectory, createDirectories } from '../data/cluster-directory.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { ensureCredentials } from './credentials.ts'
import { startRenewal } from './renewal.ts'

const layoutAt = (gateway: string): ClusterLayout => ({
  network: { subnet: '10.244.0.0/16', gateway },
  apiServerPort: 6443,
  dnsPort: 10_053,
  etcdMembers: [],
  nodes: [],
})

const DAY_MS = 24 * 60 * 60 * 1000

/** The credentials of a cluster that was started on this day, for each test to begin with. */
const FIRST_DAY = '2027-06-01'
let first: string
beforeAll(async () => {
  first = mkdtempSync(join(tmpdir(), 'credentials-'))
  directory = clusterDirectory('test', first)
  createDirectories(directory)
  await startOn(FIRST_DAY)
  vi.useRealTimers()
})
afterAll(() => rmSync(first, { recursive: true }))

let base: string
let directory: ClusterDirectory
beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), 'credentials-'))
  cpSync(first, base, { recursive: true })
  directory = clusterDirectory('test', base)
})
afterEach(() => {
  vi.useRealTimers()
  rmSync(base, { recursive: true })
})

it('other users of the machine cannot enter the folders of a cluster, also of one that an earlier version has made', () => {
  const folders = [directory.root, directory.data, directory.logs, directory.pki]
  for (const path of folders) chmodSync(path, 0o755)
  createDirectories(directory)
  expect(folders.map((path) => statSync(path).mode & 0o777)).toEqual(folders.map(() => 0o700))
})

const certificate = (file: string) => new X509Certificate(readFileSync(join(directory.pki, `${file}.crt`)))

/** Starts the cluster's credentials on a day, as the machine's clock has it. */
async function startOn(day: string, gateway = '10.244.0.1'): Promise<void> {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.parse(day) })
  await ensureCredentials(directory, layoutAt(gateway))
  for (const file of ['ca', 'apiserver', 'admin']) {
    expect(Date.parse(certificate(file).validFrom), `${file} has begun`).toBeLessThanOrEqual(Date.now())
    expect(Date.parse(certificate(file).validTo), `${file} has not ended`).toBeGreaterThan(Date.now())
  }
}

describe('certificates', () => {
  it('stay the same while they are valid, even if the clock goes back by months', async () => {
    await startOn(FIRST_DAY)
    const { serialNumber } = certificate('apiserver')
    await startOn('2027-07-01')
    await startOn('2026-08-01')
    expect(certificate('apiserver').serialNumber).toBe(serialNumber)
  })

  it('are renewed by the same authority after they have expired', async () => {
    await startOn(FIRST_DAY)
    const authority = certificate('ca')
    await startOn('2028-06-02')
    expect(certificate('ca').serialNumber).toBe(authority.serialNumber)
    expect(certificate('apiserver').verify(authority.publicKey)).toBe(true)
  })

  it('are renewed if they are not valid yet, and older certificates of the authority stay valid', async () => {
    await startOn(FIRST_DAY)
    const before = certificate('apiserver')
    await startOn('2015-01-01')
    expect(before.verify(certificate('ca').publicKey)).toBe(true)
    await startOn('2027-06-02')
  })

  it('are renewed months before they expire while the cluster runs, and the components restart', async () => {
    await startOn(FIRST_DAY)
    const endsBefore = certificate('apiserver').validTo
    vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'], now: Date.parse('2027-06-01') })
    let restarts = 0
    const restarted = new Promise<void>((resolve) => {
      const restart = async () => {
        restarts++
        resolve()
      }
      onTestFinished(startRenewal(directory, layoutAt('10.244.0.1'), restart).stop)
    })
    vi.advanceTimersByTime(DAY_MS)
    expect(certificate('apiserver').validTo).toBe(endsBefore)
    vi.setSystemTime(Date.parse('2028-03-01'))
    vi.advanceTimersByTime(DAY_MS)
    await restarted
    expect(restarts).toBe(1)
    expect(Date.parse(certificate('apiserver').validTo)).toBeGreaterThan(Date.parse(endsBefore) + 200 * DAY_MS)
  })

  it('are renewed when the cluster gets another address', async () => {
    await startOn(FIRST_DAY)
    await startOn('2027-06-01', '10.245.0.1')
    expect(certificate('apiserver').checkIP('10.245.0.1')).toBeDefined()
  })

  it('of etcd and of the front proxy have authorities of their own, also in a cluster that had one for all', async () => {
    await startOn(FIRST_DAY)
    const { ca, client } = { ca: certificate('ca'), client: certificate('admin') }
    for (const file of ['etcd', 'apiserver-etcd-client', 'front-proxy-client'])
      for (const extension of ['crt', 'key'])
        copyFileSync(join(directory.pki, `admin.${extension}`), join(directory.pki, `${file}.${extension}`))
    await startOn('2027-06-02')
    expect([certificate('ca').raw, certificate('admin').raw]).toEqual([ca.raw, client.raw])
    for (const [file, authority] of Object.entries({
      etcd: 'etcd-ca',
      'apiserver-etcd-client': 'etcd-ca',
      'front-proxy-client': 'front-proxy-ca',
      admin: 'ca',
    })) {
      const trusting = ['ca', 'etcd-ca', 'front-proxy-ca'].filter((one) =>
        certificate(file).verify(certificate(one).publicKey),
      )
      expect(trusting, file).toEqual([authority])
    }
  })
})

it.each(['ca.crt', 'ca.key', 'service-account.key'])('sets a damaged %s aside, and makes it anew', async (name) => {
  const said = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => said.mockRestore())
  const text = (file: string) => readFileSync(join(directory.pki, file), 'utf8')
  const other = text('etcd-ca.key')
  writeFileSync(join(directory.pki, name), '-----BEGIN')
  await startOn(FIRST_DAY)
  expect(text(`${name}.damaged`)).toBe('-----BEGIN')
  expect(text(name)).toContain('-----END')
  expect(text('etcd-ca.key')).toBe(other)
  expect(said).toHaveBeenCalledOnce()
})
