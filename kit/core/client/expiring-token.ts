/**
 * Tokens that end: from a file that is written anew (`tokenFile` in a kubeconfig), or from a program (`exec`), as clouds give them.
 *
 * Source: client-go `transport/token_source.go`, `plugin/pkg/client/auth/exec/exec.go`; `pkg/apis/clientauthentication/v1/types.go`.
 */
import { execFile, execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { promisify } from 'node:util'
import { isMissingProgram } from '../system/missing-program.ts'

interface ExpiringToken {
  readonly token: string
  readonly untilMs: number
}

/** How long a token is used that does not say when it ends. */
const USUAL_MS = 60_000
/** A request takes time as well. */
const MARGIN_MS = 10_000

/** Asks for a new token when the last one has ended. Requests that come meanwhile wait for the same one. */
function renewed(first: ExpiringToken, next: () => Promise<ExpiringToken>): () => Promise<string> {
  let known = first
  let asking: Promise<ExpiringToken> | undefined
  return async () => {
    if (Date.now() < known.untilMs) return known.token
    asking ??= next().finally(() => {
      asking = undefined
    })
    known = await asking
    return known.token
  }
}

export function tokenOfFile(path: string): () => Promise<string> {
  const used = (text: string) => ({ token: text.trim(), untilMs: Date.now() + USUAL_MS })
  return renewed(used(readFileSync(path, 'utf8')), async () => used(await readFile(path, 'utf8')))
}

/** `users[].user.exec` of a kubeconfig. */
export interface ExecConfig {
  readonly apiVersion?: string
  readonly command: string
  readonly args?: readonly string[] | null
  readonly env?: readonly { readonly name: string; readonly value: string }[] | null
  readonly installHint?: string
  readonly provideClusterInfo?: boolean
}

interface ExecStatus {
  readonly token?: string
  readonly clientCertificateData?: string
  readonly clientKeyData?: string
  readonly expirationTimestamp?: string
}

export interface ExecCredentials {
  readonly token?: () => Promise<string>
  /** It is not renewed: a component that runs for longer must be started again. */
  readonly clientCertificate?: string | undefined
  readonly clientKey?: string | undefined
}

/**
 * Runs the program once, and again whenever its token has ended.
 *
 * @param kubeconfig its path. A command such as `./login` is in the same folder.
 * @param cluster what the program learns about the cluster, if it asks for that
 */
export function credentialsOf(config: ExecConfig, kubeconfig: string, cluster: object): ExecCredentials {
  const { apiVersion = 'client.authentication.k8s.io/v1', command, args, env, installHint, provideClusterInfo } = config
  const program = command.includes('/') ? resolve(dirname(kubeconfig), command) : command
  const spec = { interactive: false, ...(provideClusterInfo && { cluster }) }
  const own = Object.fromEntries((env ?? []).map(({ name, value }) => [name, value]))
  const KUBERNETES_EXEC_INFO = JSON.stringify({ apiVersion, kind: 'ExecCredential', spec })
  const options = { encoding: 'utf8' as const, env: { ...process.env, ...own, KUBERNETES_EXEC_INFO } }

  const failed = (error: unknown): never => {
    const { message } = error as Error
    const why = isMissingProgram(error, program)
      ? `There is no program "${command}". ${installHint ?? ''}`.trim()
      : message
    throw new Error(`${kubeconfig}: no credentials from "${command}": ${why}`, { cause: error })
  }
  const statusOf = (output: string): ExecStatus => {
    const { status } = JSON.parse(output) as { status?: ExecStatus }
    if (status?.token || status?.clientCertificateData) return status
    throw new Error('It printed neither a token nor a certificate.')
  }
  const tokenOf = ({ token = '', expirationTimestamp }: ExecStatus): ExpiringToken => {
    const endMs = expirationTimestamp ? Date.parse(expirationTimestamp) - MARGIN_MS : Date.now() + USUAL_MS
    return { token, untilMs: endMs }
  }

  let first: ExecStatus
  try {
    first = statusOf(execFileSync(program, args ?? [], { ...options, stdio: ['ignore', 'pipe', 'inherit'] }))
  } catch (error) {
    return failed(error)
  }
  const again = async () => {
    const { stdout } = await promisify(execFile)(program, args ?? [], options)
    return tokenOf(statusOf(stdout))
  }
  return {
    ...(first.token && { token: renewed(tokenOf(first), () => again().catch(failed)) }),
    clientCertificate: first.clientCertificateData,
    clientKey: first.clientKeyData,
  }
}
