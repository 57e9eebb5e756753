/**
 * Gives the pods of a small kubelet the name server of the cluster. The kubelet knows nothing of it: each container that
 * it creates gets a `/etc/resolv.conf` on its way to the runtime.
 */
import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RuntimeService } from '#kit/contracts/cri.ts'
import { type ClusterDns, resolvConf } from '../volumes/network-files.ts'

/** @param folder gets a file for each namespace, which all pods of that namespace share */
export function withClusterDns<T extends RuntimeService>(cri: T, dns: ClusterDns, folder: string): T {
  const createContainer: RuntimeService['createContainer'] = async (sandboxId, config, sandbox) => {
    const { namespace } = sandbox.metadata
    const hostPath = join(folder, `${namespace}.resolv.conf`)
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    writeIfChanged(hostPath, resolvConf({ metadata: { namespace } }, dns)!)
    const mounts = [...config.mounts, { hostPath, containerPath: '/etc/resolv.conf', readonly: true }]
    return cri.createContainer(sandboxId, { ...config, mounts }, sandbox)
  }
  return { ...cri, createContainer }
}

/** A write empties the file for a moment, and running pods may be reading it. */
function writeIfChanged(path: string, text: string): void {
  if (existsSync(path) && readFileSync(path, 'utf8') === text) return
  writeFileSync(path, text)
  // With a strict umask, only root could read it in a container.
  chmodSync(path, 0o644)
}
