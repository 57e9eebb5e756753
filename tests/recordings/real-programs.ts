/**
 * Starts upstream's own programs for a recorder: an etcd, a kube-apiserver, and further programs that use this server.
 *
 * They listen only on free ports of 127.0.0.1, and keep their files in one temporary folder. With `await using`, the
 * programs end and the folder is removed when the block ends, also after an error.
 */
import { spawn } from 'node:child_process'
import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { closeSync, existsSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { createApiClient } from '#kit/client/api-client.ts'
import type { Connection } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { freePort, startRealEtcd } from '#kit/etcd-api/real-etcd.ts'

export interface RealUser {
  readonly name: string
  readonly token: string
  readonly groups?: readonly string[]
}

export interface RealProgram extends AsyncDisposable {
  /** Everything that the program has printed so far. */
  log(): string
  /** Repeats `check` until it returns true. Throws with the end of the log if the program ends first, or after five minutes. */
  until(what: string, check: () => boolean | Promise<boolean>): Promise<void>
}

export interface RealApiServer extends AsyncDisposable {
  /** Such as "https://127.0.0.1:20443". The server has signed its own certificate. */
  readonly url: string
  /** The token of the user `admin`, who is in the group `system:masters`. */
  readonly token: string
  /** The path of the administrator's kubeconfig. */
  readonly kubeconfig: string
  /** The administrator's connection, with the certificate that verifies the server. */
  readonly connection: Connection
  readonly client: ApiClient
  /** The temporary folder. Its file `service-account.key` signs tokens. */
  readonly folder: string
  /** Starts another program of upstream, such as `kube-scheduler`. It ends with the server at the latest. */
  start(program: string, flags: readonly string[]): RealProgram
}

const WAIT_LIMIT_MS = 300_000
const CHECK_EVERY_MS = 50
const SHOWN_LOG_CHARACTERS = 3_000

/**
 * Resolves when the server is ready.
 *
 * @param programs the folder with upstream's programs. If it has no `etcd`, the one on the PATH is used.
 * @param extraFlags further flags of kube-apiserver. They come last, so they override the defaults.
 * @param users further users, besides the administrator
 */
export async function startRealApiServer(
  programs: string,
  extraFlags: readonly string[] = [],
  users: readonly RealUser[] = [],
): Promise<RealApiServer> {
  await using stack = new AsyncDisposableStack()
  const { path: folder } = stack.use(await mkdtempDisposable(join(tmpdir(), 'real-programs-')))
  const ownEtcd = join(programs, 'etcd')
  const etcd = await startRealEtcd({ program: existsSync(ownEtcd) ? ownEtcd : 'etcd' })
  stack.defer(() => etcd.stop())

  const port = await freePort()
  const url = `https://127.0.0.1:${port}`
  const token = randomUUID()
  const flags = [
    `--etcd-servers=${etcd.endpoint}`,
    '--bind-address=127.0.0.1',
    '--advertise-address=127.0.0.1',
    `--secure-port=${port}`,
    // The Endpoints of the Service `kubernetes` may not have a loopback address.
    '--endpoint-reconciler-type=none',
    '--service-cluster-ip-range=10.96.0.0/16',
    '--authorization-mode=Node,RBAC',
    '--allow-privileged',
    `--cert-dir=${folder}`,
    ...writeCredentials(folder, [{ name: 'admin', token, groups: ['system:masters'] }, ...users]),
    ...extraFlags,
  ]
  const server = stack.use(startProgram(programs, 'kube-apiserver', flags, folder))
  await server.until('it is ready', () => isReady({ server: url, token, insecureSkipTlsVerify: true }))

  const connection = { server: url, token, certificateAuthority: readFileSync(join(folder, 'apiserver.crt'), 'utf8') }
  const client = stack.adopt(createApiClient(connection), (one) => one.close())
  const kubeconfig = writeKubeconfig(join(folder, 'admin.kubeconfig'), connection)
  const running = stack.move()
  return {
    url,
    token,
    kubeconfig,
    connection,
    client,
    folder,
    start: (program, flags) => running.use(startProgram(programs, program, flags, folder)),
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  }
}

/** Writes a kubeconfig for a connection with a fixed token, or without credentials. @returns the path */
export function writeKubeconfig(path: string, { server, token, certificateAuthority }: Connection): string {
  const authority = certificateAuthority && Buffer.from(certificateAuthority).toString('base64')
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'real', cluster: { server, 'certificate-authority-data': authority } }],
    users: [{ name: 'real', user: { token } }],
    contexts: [{ name: 'real', context: { cluster: 'real', user: 'real' } }],
    'current-context': 'real',
  }
  writeFileSync(path, JSON.stringify(config), { mode: 0o600 })
  return path
}

/** Writes the users' tokens and the key of service accounts. @returns the flags that name these files */
function writeCredentials(folder: string, users: readonly RealUser[]): string[] {
  const tokens = join(folder, 'tokens.csv')
  const lines = users.map(({ token, name, groups }) => [token, name, name, ...(groups ? [`"${groups}"`] : [])].join())
  writeFileSync(tokens, lines.join('\n'))
  const key = join(folder, 'service-account.key')
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  writeFileSync(key, privateKey.export({ type: 'pkcs8', format: 'pem' }))
  return [
    `--token-auth-file=${tokens}`,
    `--service-account-key-file=${key}`,
    `--service-account-signing-key-file=${key}`,
    '--service-account-issuer=https://kubernetes.default.svc',
  ]
}

async function isReady(connection: Connection): Promise<boolean> {
  const client = createApiClient(connection)
  try {
    await client.raw('GET', '/readyz')
    await client.raw('GET', '/api/v1/namespaces/default')
    return true
  } catch {
    return false
  } finally {
    client.close()
  }
}

function startProgram(programs: string, name: string, flags: readonly string[], folder: string): RealProgram {
  const file = join(programs, name)
  if (!existsSync(file)) throw new Error(`The folder ${programs} has no ${name}.`)
  const logFile = join(folder, `${name}-${randomUUID()}.log`)
  const output = openSync(logFile, 'w')
  const child = spawn(file, flags, { stdio: ['ignore', output, output] })
  closeSync(output)
  const exit = once(child, 'exit')
  const log = () => readFileSync(logFile, 'utf8')
  const failure = (text: string) => new Error(`${text}. Its log ends with:\n${log().slice(-SHOWN_LOG_CHARACTERS)}`)
  return {
    log,
    async until(what, check) {
      const deadlineMs = Date.now() + WAIT_LIMIT_MS
      while (!(await check())) {
        if (child.exitCode !== null || child.signalCode !== null) throw failure(`${name} ended before ${what}`)
        if (Date.now() > deadlineMs) throw failure(`Timed out while waiting for ${name} until ${what}`)
        await sleep(CHECK_EVERY_MS)
      }
    },
    async [Symbol.asyncDispose]() {
      // Its data is thrown away, so it needs no orderly shutdown.
      child.kill('SIGKILL')
      await exit
    },
  }
}
