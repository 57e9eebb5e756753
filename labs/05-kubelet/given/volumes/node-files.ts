/**
 * The files that `hostPath` volumes and PersistentVolumes name. They are on the machine of the containers. Usually that is
 * the kubelet's machine. But a kubelet that runs in a container sees only its own files, and must ask the engine.
 */
import { chmod, mkdir, stat, writeFile } from 'node:fs/promises'

export interface NodeFiles {
  /** The type and permissions, as in stat(2). Undefined if nothing is there. */
  modeOf(path: string): Promise<number | undefined>
  /** Also creates the folders above it. */
  makeFolder(path: string, permissions: number): Promise<void>
  /** An empty one. The folder above it must exist. */
  makeFile(path: string): Promise<void>
}

/** For a kubelet in a container, which may not mount anything. */
export interface EngineFiles extends NodeFiles {
  /** Whether this process sees the same files at this path as the engine does. */
  isVisible(path: string): boolean
  /**
   * Has the engine mount a folder of a volume, and checks that the mounted folder is inside the volume. The mount stays
   * that folder, whatever a pod does to its path.
   *
   * @returns the path of the mount on the engine's machine
   */
  mountFolder(volume: string, subPath: string): Promise<{ readonly path: string; unmount(): Promise<void> }>
}

export const localFiles: NodeFiles = {
  modeOf: async (path) => (await stat(path).catch(() => undefined))?.mode,
  async makeFolder(path, permissions) {
    await mkdir(path, { recursive: true })
    await chmod(path, permissions)
  },
  makeFile: (path) => writeFile(path, '', { mode: 0o644 }),
}
