/**
 * A second Docker engine, as Docker Desktop has it: its bridges are not on this machine, and it cannot see the kit's
 * folder. It has no network either. It needs root, and changes nothing outside its own namespaces and folder.
 */
import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import Dockerode from 'dockerode'
import { importImage } from '#cluster/images/ensure-images.ts'
import { demandProgram, librariesOf } from '#cluster/images/host-program.ts'
import { demoRecipe, nodeRecipe } from '#cluster/images/recipes.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { eventually } from '#testing/eventually.ts'

export const mayStartEngine = process.getuid?.() === 0 && spawnSync('dockerd', ['--version']).status === 0

/** Whether packets between two containers pass the iptables rules of the engine's machine. */
export const filtersBridges = () => existsSync('/proc/sys/net/bridge/bridge-nf-call-iptables')

const START = `
  mount --make-rprivate /
  busybox ip link set lo up
  mount -t tmpfs none /run
  mount -t tmpfs none "$1"
  mount --make-rshared /
  exec dockerd --host "unix://$0/docker.sock" --host unix:///run/docker.sock \
    --data-root "$0/data" --exec-root /run/engine --pidfile "$0/pid" $2`
const START_TIMEOUT_MS = 60_000

/** @param flags more flags for dockerd, separated by spaces */
export async function startOtherEngine(flags = '') {
  const home = mkdtempSync(join(tmpdir(), 'engine-'))
  const args = ['--net', '--mount', 'sh', '-ec', START, home, repositoryRoot, flags]
  const engine = spawn('unshare', args, { stdio: 'ignore', cwd: home })
  const ended = once(engine, 'exit')
  const docker = new Dockerode({ socketPath: join(home, 'docker.sock') })
  await eventually(() => docker.ping(), START_TIMEOUT_MS)
  return {
    docker,
    socket: join(home, 'docker.sock'),
    /** For DOCKER_HOST. */
    address: `unix://${home}/docker.sock`,
    /** Changes the rules in the engine's own network namespace, which stands for a virtual machine. */
    iptables(words: string): void {
      execFileSync('nsenter', ['--net', '--target', String(engine.pid), 'iptables', '--wait', ...words.split(' ')])
    },
    /** Runs a line of shell in that network namespace, and resolves with its output. */
    async shell(line: string, environment: NodeJS.ProcessEnv = {}): Promise<string> {
      const words = ['--net', '--target', String(engine.pid), 'sh', '-ec', line]
      const options = { cwd: repositoryRoot, env: { ...process.env, ...environment } }
      return (await promisify(execFile)('nsenter', words, options)).stdout
    },
    async stop(): Promise<void> {
      engine.kill()
      await ended
      rmSync(home, { recursive: true, force: true })
    },
  }
}

/** Stands in for the official image of Node. It is made of this machine's programs, and has iptables and busybox already. */
export async function makeBaseImage(docker: Dockerode, reference: string): Promise<void> {
  const demo = await demoRecipe()
  const files = new Map([...(await nodeRecipe()).files, ...demo.files])
  const bash = await demandProgram('bash', 'bash', 'This test')
  for (const path of ['/bin/bash', '/usr/bin/bash']) files.set(path, { kind: 'host', source: bash })
  for (const path of await librariesOf([bash])) files.set(path, { kind: 'host', source: path })
  files.set('/usr/bin/ldd', { kind: 'host', source: await demandProgram('ldd', 'libc-bin', 'This test') })
  // As in Debian. Some engines fail if their socket is mounted behind this link.
  files.set('/var/run', { kind: 'link', to: '/run' })
  const config = (await nodeRecipe()).config.filter((line) => line.startsWith('ENV'))
  await importImage(docker, { reference, files, config, check: 'ldd /usr/bin/node' }, 'test')
}
