/**
 * Finds the engine of the user behind `sudo`. Root does not see it, because it has other Docker contexts than the user.
 * The kit must not install or start an engine then. Debian's package conflicts with those of Docker Desktop, and rootless
 * Docker brings a `dockerd` that would run beside the user's.
 */
import { existsSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { readJsonFile } from '../data/cluster-directory.ts'
import { runProgram } from '../images/host-program.ts'

/** Names the engine, as in "Docker Desktop". Undefined without `sudo`, or if there is no sign of one. */
export async function engineOfSudoUser(): Promise<string | undefined> {
  const uid = Number(process.env.SUDO_UID)
  if (!(uid > 0)) return undefined
  for (const home of await possibleHomes(uid)) {
    if (existsSync(join(home, '.docker/desktop'))) return 'Docker Desktop'
    const context = readJsonFile<{ currentContext?: string }>(join(home, '.docker/config.json'))?.currentContext
    if (context && context !== 'default') return `the Docker context ${JSON.stringify(context)}`
  }
  if (existsSync('/opt/docker-desktop')) return 'Docker Desktop'
  const socket = ['docker.sock', 'podman/podman.sock'].map((name) => `/run/user/${uid}/${name}`).find(existsSync)
  return socket && `the socket ${socket}`
}

/** sudo drops the user's HOME, which need not be that of the account. Usually, the kit lies below it. */
async function possibleHomes(uid: number): Promise<string[]> {
  const ofAccount = (await runProgram('getent', ['passwd', String(uid)])).stdout.split(':')[5]
  const homes = ofAccount ? [ofAccount] : []
  for (let folder = process.cwd(); folder !== dirname(folder); folder = dirname(folder)) {
    if (statSync(folder).uid === uid) homes.push(folder)
  }
  return homes
}
