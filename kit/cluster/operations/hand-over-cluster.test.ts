/** @module-tag own-process */
import { chownSync, linkSync, lstatSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { skipWithout } from '#testing/tools.ts'
import { clusterDirectory, writeJsonFile } from '../data/cluster-directory.ts'
import { handOverCluster } from './hand-over-cluster.ts'

const USER = 4321
const POD = 'data/kubelet-node-1/pods/uid'
const OWN_FILES = [
  'kubeconfig',
  'pki/ca.key',
  'logs/etcd-1.log',
  'data/etcd-1/wal/0.wal',
  `${POD}/etc-hosts`,
  `${POD}/volumes/settings.record`,
  `${POD}/containers/web/0-termination-log`,
]
const OTHER_FILES = [
  'data/volumes/pvc-1/table',
  'data/containerd-node-1/root/layer',
  `${POD}/volumes/scratch/note`,
  `${POD}/containers/web/sub-paths/0/note`,
  'my-host-path/note',
]

/** A cluster's folder as root has left it, in the folder of this owner. */
function afterSudo(ownerOfHome = USER) {
  const home = mkdtempSync(join(tmpdir(), 'hand-over-'))
  const directory = clusterDirectory('demo', home)
  const path = (file: string) => join(directory.root, file)
  for (const file of [...OWN_FILES, ...OTHER_FILES]) {
    mkdirSync(dirname(path(file)), { recursive: true })
    writeFileSync(path(file), '')
  }
  chownSync(home, ownerOfHome, ownerOfHome)
  vi.stubEnv('SUDO_UID', String(USER))
  vi.stubEnv('SUDO_GID', String(USER))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(home, { recursive: true })
  })
  return { directory, path, ownerOf: (file: string) => lstatSync(path(file)).uid }
}

describe('after a start with sudo', skipWithout(process.getuid?.() === 0 ? [] : ['root']), () => {
  it("the user gets the kit's own files, and no volume", () => {
    const { directory, ownerOf } = afterSudo()
    handOverCluster(directory)
    for (const file of [...OWN_FILES, ...OWN_FILES.map(dirname), '..', 'data/volumes'])
      expect(ownerOf(file), file).toBe(USER)
    for (const file of [...OTHER_FILES, ...OTHER_FILES.map(dirname)]) expect(ownerOf(file), file).toBe(0)
  })

  it("in the dev container, the folder's owner gets them", () => {
    const { directory, ownerOf } = afterSudo()
    vi.stubEnv('SUDO_UID', undefined)
    handOverCluster(directory)
    expect(ownerOf('kubeconfig')).toBe(0)
    vi.stubEnv('IN_DEV_CONTAINER', '1')
    handOverCluster(directory)
    expect(ownerOf('kubeconfig')).toBe(USER)
  })

  it('no link leads to another file', () => {
    const { directory, path, ownerOf } = afterSudo()
    symlinkSync(path('my-host-path'), path('logs/to-folder'))
    symlinkSync(path('data/volumes/pvc-1/table'), path('logs/to-file'))
    linkSync(path('data/containerd-node-1/root/layer'), path('logs/second-name'))
    handOverCluster(directory)
    for (const file of [...OTHER_FILES, 'my-host-path']) expect(ownerOf(file), file).toBe(0)
  })

  it("nothing changes hands in a folder that is not the user's", () => {
    const { directory, ownerOf } = afterSudo(0)
    handOverCluster(directory)
    for (const file of OWN_FILES) expect(ownerOf(file), file).toBe(0)
  })

  it('the user can still read the state after it has changed', () => {
    const { directory, ownerOf } = afterSudo()
    handOverCluster(directory)
    writeJsonFile(directory.stateFile, {})
    expect(ownerOf('state.json')).toBe(USER)
  })
})
