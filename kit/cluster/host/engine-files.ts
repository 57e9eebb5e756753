/**
 * How a kubelet in the host container reaches the files of the engine's machine: each operation is a short-lived container
 * that has the path mounted. Only the cluster's volume needs none, because the host container has it at the same path.
 */
import { posix } from 'node:path'
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { ContainerConfigError } from '#kubelet/given/containers/config-error.ts'
import { mountOfFolder } from '#kubelet/given/docker/docker-isolation.ts'
import { ROTATED_LOG } from '#kubelet/given/docker/docker-logs.ts'
import { type EngineFiles, localFiles } from '#kubelet/given/volumes/node-files.ts'
import { PAUSE_IMAGE } from '../images/recipes.ts'
import { runInContainer } from '../images/run-in-container.ts'
import { execInContainer } from '../network/container-exec.ts'
import { CLUSTER_LABEL } from '../network/network.ts'

/** SELinux would forbid the files, or give them other labels. */
const ONLY_FILES = { NetworkMode: 'none', SecurityOpt: ['label=disable'] }
/** If the kubelet is killed, a container that holds a mount removes itself after this time. */
const HOLD_SECONDS = 600
/** `cd` opens the folder, the kernel tells where it lies, and `-ef` compares it with the mounted one. */
const IS_PART_OF_VOLUME =
  'cd "/volume/$0" && readlink /proc/self/cwd | head -n 1 | grep -qE "^/volume(/|$)" && [ . -ef /part ]'

/** @param sharedFolder the path of the cluster's volume */
export function engineFiles(docker: Dockerode, clusterName: string, sharedFolder: string): EngineFiles {
  const label = { [CLUSTER_LABEL]: clusterName }
  const isVisible = (path: string) => `${posix.normalize(path)}/`.startsWith(`${sharedFolder}/`)

  async function run(command: readonly string[], mounts: Pick<Dockerode.HostConfig, 'Binds' | 'Mounts'>) {
    const access = { ...ONLY_FILES, ...mounts }
    const { exitCode, output } = await runInContainer(docker, { image: PAUSE_IMAGE, command, label, access })
    if (exitCode !== 0) throw new Error(output.trim())
    return output
  }

  /** The engine creates a missing folder for `Binds`, but not for `Mounts`. */
  const existing = (path: string) => ({ Mounts: [{ Type: 'bind' as const, Source: path, Target: '/path' }] })

  return {
    isVisible,
    async modeOf(path) {
      if (isVisible(path)) return localFiles.modeOf(path)
      try {
        return Number.parseInt(await run(['stat', '-c', '%f', '/path'], existing(path)), 16)
      } catch (error) {
        if (/does not exist|no such file/i.test(describeError(error))) return undefined
        throw error
      }
    },
    async makeFolder(path, permissions) {
      if (isVisible(path)) return localFiles.makeFolder(path, permissions)
      await run(['chmod', permissions.toString(8), '/path'], { Binds: [`${path}:/path`] })
    },
    async makeFile(path) {
      await run(['touch', `/path/${posix.basename(path)}`], existing(posix.dirname(path)))
    },
    async mountFolder(volume, subPath) {
      const Binds = [`${volume}:/volume`]
      const makeFolder = ['sh', '-c', 'mkdir -p -m "$(stat -c %a /volume)" "/volume/$0"', subPath]
      // The engine follows links. So it mounts the folder for a container that only checks it, and then keeps it mounted.
      const Mounts = [mountOfFolder({ hostPath: `${volume}/${subPath}`, containerPath: '/part', readonly: false })]
      const holder = await docker.createContainer({
        Image: PAUSE_IMAGE,
        Entrypoint: ['sleep', String(HOLD_SECONDS)],
        Labels: label,
        HostConfig: { ...ONLY_FILES, Binds, Mounts, AutoRemove: true, LogConfig: ROTATED_LOG },
      })
      // It fails if the container has removed itself.
      const unmount = () => holder.remove({ force: true, v: true }).catch(() => {})
      try {
        // If this fails, the mount or its check says why.
        if (!isVisible(volume)) await run(makeFolder, { Binds }).catch(() => {})
        await holder.start()
        const { exitCode } = await execInContainer(docker, holder.id, ['sh', '-c', IS_PART_OF_VOLUME, subPath])
        if (exitCode !== 0) throw new ContainerConfigError(`subPath "${subPath}" leads outside its volume`)
        const part = (await holder.inspect()).Mounts.find(({ Destination }) => Destination === '/part')
        return { path: part!.Source, unmount }
      } catch (cause) {
        await unmount()
        if (cause instanceof ContainerConfigError) throw cause
        // Without the engine's message: it has new ids each time, so each attempt would make another Event.
        const message = `The engine cannot mount subPath "${subPath}" as a folder. Mount the whole volume.`
        throw new ContainerConfigError(message, { cause })
      }
    },
  }
}
