/**
 * containerd as the runtime of one node. Version 2 of its configuration works with containerd 1 and 2.
 *
 * Source: containerd `docs/cri/config.md`.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PAUSE_IMAGE } from '../images/recipes.ts'
import { type PodNetwork, type RuntimeFiles, type RuntimeRecipe, tomlString } from './runtime-recipe.ts'

export const containerd: RuntimeRecipe = {
  programs: { containerd: 'containerd', ctr: 'containerd' },
  // The sockets of its shims, and the state of runc.
  fixedFolders: ['/run/containerd/s', '/run/containerd/runc'],
  configure(files, network) {
    const file = join(files.dataFolder, 'config.toml')
    writeFileSync(file, configuration(files, network))
    return ['containerd', '--config', file]
  },
  loadsSeveralImages: true,
  loadCommand({ socket }, archive) {
    return ['ctr', '--address', socket, '--namespace', 'k8s.io', 'images', 'import', archive]
  },
}

function configuration({ dataFolder, runFolder, socket }: RuntimeFiles, network: PodNetwork): string {
  return `version = 2
imports = []
root = ${tomlString(dataFolder, 'root')}
state = ${tomlString(runFolder, 'state')}

[grpc]
address = ${tomlString(socket)}

[plugins."io.containerd.internal.v1.opt"]
path = ${tomlString(dataFolder, 'opt')}

[plugins."io.containerd.nri.v1.nri"]
disable = true

[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "${PAUSE_IMAGE}"
stream_server_address = "${network.nodeIp}"
netns_mounts_under_state_dir = true
restrict_oom_score_adj = true
# As with Docker, a pod may listen on port 80 without root.
enable_unprivileged_ports = true

[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = ${tomlString(network.pluginFolder)}
conf_dir = ${tomlString(network.configFolder)}
`
}
