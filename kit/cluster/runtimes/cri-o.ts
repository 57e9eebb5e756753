/**
 * CRI-O as the runtime of one node. It has no command that loads an image, so skopeo writes into its storage.
 *
 * Source: cri-o `docs/crio.conf.5.md`.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DEFAULT_REGISTRY } from '#kit/contracts/cri.ts'
import { PAUSE_IMAGE } from '../images/recipes.ts'
import { type PodNetwork, type RuntimeFiles, type RuntimeRecipe, tomlString } from './runtime-recipe.ts'

export const criO: RuntimeRecipe = {
  programs: { conmon: 'conmon', skopeo: 'skopeo' },
  // Caches of the library for images, which CRI-O shares with Podman.
  fixedFolders: ['/var/lib/containers/cache', '/var/cache/containers'],
  configure(files, network) {
    const file = join(files.dataFolder, 'crio.conf')
    const registries = join(files.dataFolder, 'registries.conf')
    writeFileSync(file, configuration(files, network))
    // So the name of an image means the same as with the other runtimes.
    writeFileSync(registries, `unqualified-search-registries = ["${DEFAULT_REGISTRY}"]\n`)
    return ['crio', '--config', file, '--config-dir', '', '--registries-conf', registries]
  },
  // skopeo cannot read the layers that several images in one archive share.
  loadsSeveralImages: false,
  loadCommand({ dataFolder, runFolder }, archive, [image]) {
    const storage = `containers-storage:[overlay@${join(dataFolder, 'root')}+${join(runFolder, 'state')}]`
    return ['skopeo', 'copy', `docker-archive:${archive}`, `${storage}${image}`]
  },
}

function configuration({ dataFolder, runFolder, socket }: RuntimeFiles, network: PodNetwork): string {
  return `[crio]
root = ${tomlString(dataFolder, 'root')}
runroot = ${tomlString(runFolder, 'state')}
storage_driver = "overlay"
log_dir = ${tomlString(dataFolder, 'logs')}
version_file = ${tomlString(runFolder, 'version')}
# With such a file, a loss of power would make it delete its images.
clean_shutdown_file = ""

[crio.api]
listen = ${tomlString(socket)}
stream_address = "${network.nodeIp}"

[crio.runtime]
default_runtime = "runc"
# The machine's systemd does not know the process ids of a node.
cgroup_manager = "cgroupfs"
container_exits_dir = ${tomlString(runFolder, 'exits')}
container_attach_socket_dir = ${tomlString(runFolder, 'attach')}
namespaces_dir = ${tomlString(runFolder)}
hooks_dir = []
# As with Docker, a pod may listen on port 80 without root.
default_sysctls = ["net.ipv4.ip_unprivileged_port_start=0"]

[crio.runtime.runtimes.runc]
runtime_root = ${tomlString(runFolder, 'runc')}
monitor_cgroup = "pod"

[crio.image]
pause_image = "${DEFAULT_REGISTRY}/${PAUSE_IMAGE}"
# The image's own command.
pause_command = ""

[crio.network]
plugin_dirs = [${tomlString(network.pluginFolder)}]
network_dir = ${tomlString(network.configFolder)}

[crio.nri]
enable_nri = false
`
}
