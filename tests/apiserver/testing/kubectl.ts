/**
 * Runs the real kubectl with a home directory of its own, so that it neither reads nor writes the user's configuration
 * and caches.
 */
import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { yamlText } from '#kit/yaml.ts'

/** kubectl 1.34 and newer name the namespace of a deleted object. Without these words, all versions print the same. */
export const DELETION_NAMESPACE = /(?<= deleted) from \S+ namespace/g

export interface KubectlResult {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

export interface KubectlOptions {
  readonly stdin?: string
  /** More environment variables, such as EDITOR. */
  readonly environment?: Readonly<Record<string, string>>
  /** Called with the whole output so far, whenever there is more. True ends the command like Ctrl-C. */
  enough?(stdout: string): boolean | Promise<boolean>
  /** After this time, the command is killed, and its exit code is null. */
  readonly limitMs?: number
}

export interface Kubectl {
  /** `kubectl('get pods -l "app in (a, b)"')`: words are split as a shell does it. */
  (command: string, options?: KubectlOptions): Promise<KubectlResult>
  /** Resolves with the output. Throws the error message if the command fails. */
  output(command: string, options?: KubectlOptions): Promise<string>
  /** The file with the server's address and the credentials. */
  readonly kubeconfig: string
  /** The working directory of the commands. */
  readonly directory: string
  remove(): void
}

export interface KubectlTarget {
  readonly server: string
  readonly certificateAuthority?: string
  readonly clientCertificate?: string
  readonly clientKey?: string
  readonly token?: string
}

/** @param program another version than the one that is called kubectl */
export function createKubectl(target: KubectlTarget, program = 'kubectl'): Kubectl {
  const home = mkdtempSync(join(tmpdir(), 'brain-and-muscle-kubectl-'))
  const kubeconfig = join(home, 'kubeconfig')
  writeFileSync(kubeconfig, kubeconfigText(target), { mode: 0o600 })
  // Most commands are short, and garbage collection would take a quarter of their time.
  const frugal = { GOGC: 'off', GOMEMLIMIT: '256MiB' }
  // kubectl 1.32 reads a WebSocket before it has created its streams, and discards output that arrives in between
  // (kubernetes/kubernetes#131203). SPDY has no such race. `streams.wire.test.ts` tests both protocols.
  const spdy = { KUBECTL_REMOTE_COMMAND_WEBSOCKETS: 'false' }
  const environment = { PATH: process.env.PATH, HOME: home, KUBECONFIG: kubeconfig, ...frugal, ...spdy }

  const kubectl = (command: string, { stdin, enough, limitMs, environment: more }: KubectlOptions = {}) =>
    new Promise<KubectlResult>((resolve, reject) => {
      const child = spawn(program, splitWords(command), { cwd: home, env: { ...environment, ...more } })
      let stdout = ''
      let stderr = ''
      child.stdout.setEncoding('utf8').on('data', (text) => {
        stdout += text
        void Promise.resolve(enough?.(stdout)).then((isEnough) => isEnough && child.kill('SIGINT'))
      })
      child.stderr.setEncoding('utf8').on('data', (text) => {
        stderr += text
      })
      child.stdin.on('error', () => {})
      child.stdin.end(stdin ?? '')
      const limit = limitMs === undefined ? undefined : setTimeout(() => child.kill('SIGKILL'), limitMs)
      child.once('error', reject)
      child.once('close', (code) => {
        clearTimeout(limit)
        resolve({ code, stdout: stdout.replace(DELETION_NAMESPACE, ''), stderr })
      })
    })
  return Object.assign(kubectl, {
    kubeconfig,
    directory: home,
    async output(command: string, options?: KubectlOptions) {
      const { code, stdout, stderr } = await kubectl(command, options)
      if (code !== 0) throw new Error(`kubectl ${command} exited with ${code}: ${stderr}${stdout}`)
      return stdout
    },
    remove: () => rmSync(home, { recursive: true, force: true }),
  })
}

/** As a shell does it, without its substitutions: quotes keep words together, a backslash keeps one character. */
export function splitWords(command: string): string[] {
  const words = command.match(/(?:[^\s"'\\]|\\.|"(?:[^"\\]|\\.)*"|'[^']*')+/g) ?? []
  return words.map((word) =>
    word.replace(/'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)/g, (_, single, double, character) => {
      return single ?? double?.replace(/\\(["\\$`])/g, '$1') ?? character
    }),
  )
}

function kubeconfigText({ server, certificateAuthority, clientCertificate, clientKey, token }: KubectlTarget): string {
  const field = (name: string, pem: string | undefined) =>
    pem && { [`${name}-data`]: Buffer.from(pem).toString('base64') }
  const cluster = { server, ...field('certificate-authority', certificateAuthority) }
  const user = { ...field('client-certificate', clientCertificate), ...field('client-key', clientKey), token }
  return yamlText({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'test',
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    clusters: [{ name: 'test', cluster }],
    users: [{ name: 'test', user }],
  })
}
