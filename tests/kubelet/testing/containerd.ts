/**
 * A containerd for tests, with its own folders and socket. It has the kit's `pause` image, under the names of both images
 * that tests use, because they only need a shell.
 *
 * Its network plugin is a script that gives every pod the same address, and connects only loopback.
 */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import Dockerode from 'dockerode'
import { ensureImages } from '#cluster/images/ensure-images.ts'
import { DEMO_IMAGE, PAUSE_IMAGE } from '#cluster/images/recipes.ts'
import { connectCri } from '#kubelet/given/cri/cri-client.ts'
import { eventually } from '#testing/eventually.ts'

const run = promisify(execFile)

export const POD_IP = '192.0.2.7'

const NETWORK_PLUGIN = `#!/bin/sh
case $CNI_COMMAND in
  VERSION) echo '{"cniVersion":"0.4.0","supportedVersions":["0.4.0"]}' ;;
  ADD)
    nsenter --net="$CNI_NETNS" ip link set lo up
    echo '{"cniVersion":"0.4.0","interfaces":[{"name":"'"$CNI_IFNAME"'","sandbox":"'"$CNI_NETNS"'"}],'
    echo '"ips":[{"version":"4","interface":0,"address":"${POD_IP}/24"}]}' ;;
esac
`

export interface Containerd {
  /** "unix:///tmp/…/containerd.sock" */
  readonly endpoint: string
  /** A directory for the kubelet, which is removed with the runtime. */
  readonly directory: string
  stop(): Promise<void>
}

export async function startContainerd(): Promise<Containerd> {
  // The path of a socket must be short.
  const directory = mkdtempSync(join(tmpdir(), 'bm-cri-'))
  const path = (name: string) => join(directory, name)
  const socket = path('containerd.sock')
  writeFileSync(path('config.toml'), configuration(directory))
  mkdirSync(path('plugins'))
  mkdirSync(path('networks'))
  for (const name of ['loopback', 'test']) writeFileSync(path(`plugins/${name}`), NETWORK_PLUGIN, { mode: 0o755 })
  writeFileSync(path('networks/test.conf'), JSON.stringify({ cniVersion: '0.4.0', name: 'test', type: 'test' }))

  const log = openSync(path('log'), 'w')
  const server = spawn('containerd', ['--config', path('config.toml')], { stdio: ['ignore', log, log] })
  closeSync(log)
  const ended = once(server, 'exit')
  const stop = async () => {
    server.kill('SIGTERM')
    await ended
    rmSync(directory, { recursive: true, force: true })
  }
  try {
    const client = connectCri(`unix://${socket}`)
    await eventually(() => {
      if (server.exitCode !== null) throw new Error(`containerd has exited: ${readFileSync(path('log'), 'utf8')}`)
      return client.call('Version')
    }).finally(() => client.close())
    await importImages(socket, path('images.tar'))
  } catch (error) {
    await stop()
    throw error
  }
  return { endpoint: `unix://${socket}`, directory, stop }
}

function configuration(directory: string): string {
  return `version = 2
root = "${directory}/root"
state = "${directory}/state"
[grpc]
  address = "${directory}/containerd.sock"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "docker.io/${PAUSE_IMAGE}"
  restrict_oom_score_adj = true
  stream_server_address = "127.0.0.1"
  stream_server_port = "0"
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "${directory}/plugins"
    conf_dir = "${directory}/networks"
`
}

async function importImages(socket: string, file: string): Promise<void> {
  await ensureImages(new Dockerode(), undefined, [PAUSE_IMAGE])
  await run('docker', ['save', '--output', file, PAUSE_IMAGE])
  const ctr = (...args: string[]) => run('ctr', ['--address', socket, '--namespace', 'k8s.io', 'images', ...args])
  await ctr('import', file)
  await ctr('tag', `docker.io/${PAUSE_IMAGE}`, `docker.io/${DEMO_IMAGE}`)
}
