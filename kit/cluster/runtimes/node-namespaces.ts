/**
 * The Linux namespaces in which a node's runtime and its pods run. They are programs of this machine, but they share
 * the network and the process ids of the node's container. Their mounts are in a namespace of their own, which an idle
 * process, the *holder*, keeps while the runtime restarts.
 *
 * Guarantee: when the node's container stops, for whatever reason, the kernel kills all these processes, and their
 * mounts and networks go with them. Only folders and empty control groups remain for `removeRuntimeRemains`.
 *
 * Source: the man pages pid_namespaces(7) and mount_namespaces(7).
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { commandLine } from '#kit/system/processes.ts'
import { runProgram, searchPath } from '../images/host-program.ts'
import type { RuntimeFiles } from './runtime-recipe.ts'

const OF_NODE_CONTAINER = ['--net', '--pid', '--uts', '--ipc']

/** The kubelet mounts volumes in its folder later on. Only a shared mount passes these on to another namespace. */
const SHARE_FOLDER = `
  findmnt --noheadings --output PROPAGATION --target "$1" | grep -q shared && exit
  mount --rbind "$1" "$1" && mount --make-rshared "$1"`

/**
 * The runtime pulls images from the node's network, so it needs the node's name server. A mount on resolv.conf is lost
 * when the machine replaces that file, as on another Wi-Fi. So the namespace gets an overlay on /etc with a file of its
 * own, and the mount is only for a kernel that refuses the overlay. An overlay does not show mounts below /etc, such as
 * the hosts file of a dev container.
 */
export const USE_OWN_RESOLV_CONF = `
  layer=$run_folder/etc
  mkdir "$layer"
  mount -t tmpfs tmpfs "$layer"
  mkdir -m 755 "$layer/upper" "$layer/work"
  cp "$run_folder/resolv.conf" "$layer/upper"
  chmod 644 "$layer/upper/resolv.conf"
  ! mountpoint -q /etc/hosts || cp -p /etc/hosts "$layer/upper"
  mount -t overlay -o "lowerdir=/etc,upperdir=$layer/upper,workdir=$layer/work" overlay /etc ||
    [ ! -e /etc/resolv.conf ] || mount --bind "$run_folder/resolv.conf" /etc/resolv.conf`

/** The holder reads its process id before it mounts the node's /proc, so that it gets the id that this machine knows. */
const HOLD = `
  set -e
  run_folder=$1
  shift
  read -r pid _ </proc/self/stat
  mount -t proc proc /proc
  ${USE_OWN_RESOLV_CONF}
  for folder in "$@"; do
    mkdir -p "$folder"
    mount -t tmpfs tmpfs "$folder"
  done
  echo 1 >/proc/sys/net/ipv4/conf/eth0/proxy_arp
  echo 0 >/proc/sys/net/ipv4/neigh/eth0/proxy_delay
  echo "$pid" >"$run_folder/holder.pid"
  exec >/dev/null 2>&1
  while :; do sleep 86400; done`

/** The command gets the signal that is named on the input, and SIGKILL if the input ends because its writer has died. */
const RUN_UNTIL_INPUT_ENDS = `
  exec 3<&0 </dev/null
  { while read -r signal; do kill -s "$signal" $$; done; kill -s KILL $$; } <&3 2>/dev/null &
  exec "$@" 3<&-`

/** The holder's process id. Undefined if the node is off, or if no runtime has run since it was switched on. */
export function holderOf({ runFolder }: Pick<RuntimeFiles, 'runFolder'>): number | undefined {
  const file = join(runFolder, 'holder.pid')
  const pid = existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0
  return commandLine(pid).includes(`${runFolder} `) ? pid : undefined
}

/**
 * For a node that has no holder. Its run folder is emptied, as by a restart of a machine.
 *
 * @param nodePid of the first process in the node's container
 */
export async function createNamespaces(
  files: RuntimeFiles,
  nodePid: number,
  kubeletFolder: string,
  fixedFolders: readonly string[],
): Promise<void> {
  const { runFolder } = files
  rmSync(runFolder, { recursive: true, force: true })
  for (const folder of [runFolder, kubeletFolder]) mkdirSync(folder, { recursive: true, mode: 0o700 })
  copyFileSync(`/proc/${nodePid}/root/etc/resolv.conf`, join(runFolder, 'resolv.conf'))
  const shared = await runProgram('sh', ['-c', SHARE_FOLDER, 'sh', kubeletFolder])
  if (!shared.ok) throw new Error(`${kubeletFolder} cannot be shared with the runtime: ${shared.stderr.trim()}`)
  const { stderr } = await runProgram('nsenter', [
    ...[`--target=${nodePid}`, ...OF_NODE_CONTAINER],
    ...['unshare', '--mount', '--propagation=slave'],
    ...['setsid', '--fork'],
    ...['sh', '-c', HOLD, 'sh', runFolder, ...fixedFolders],
  ])
  if (!holderOf(files)) throw new Error(`The namespaces of ${files.nodeContainer} cannot be set up: ${stderr.trim()}`)
}

/** The arguments of `nsenter` that run this command beside the node's runtime. */
export function inNamespaces(files: RuntimeFiles, command: readonly string[]): string[] {
  const holder = holderOf(files)
  if (!holder) throw new Error(`The container ${files.nodeContainer} has stopped.`)
  return [`--target=${holder}`, ...OF_NODE_CONTAINER, '--mount', ...command]
}

/** The process ends together with this one. To send it a signal, write a line such as "TERM" to its input. */
export function spawnInNamespaces(files: RuntimeFiles, command: readonly string[]): ChildProcess {
  return spawn('nsenter', inNamespaces(files, ['sh', '-c', RUN_UNTIL_INPUT_ENDS, 'sh', ...command]), {
    stdio: ['pipe', 'inherit', 'inherit'],
    env: { ...process.env, PATH: searchPath().join(':') },
  })
}
