/**
 * Pulls an image as `docker pull` does: with the credentials that are for its registry, if there are any.
 *
 * The credentials of the caller are tried first, one after the other, and then those of the user who runs this process.
 *
 * Source: kubernetes `pkg/credentialprovider/keyring.go`, `pkg/kubelet/kuberuntime/kuberuntime_image.go` (PullImage);
 * https://docs.docker.com/reference/cli/docker/login/#credential-stores.
 */
import { spawn } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { text } from 'node:stream/consumers'
import type Docker from 'dockerode'
import type { AuthConfig } from '#kit/contracts/cri.ts'
import { describeError } from '#kit/contracts/log.ts'
import { credentialsIn, type DockerConfig, userConfigFile } from './docker-config.ts'
import { StalledDownload } from './download-watchdog.ts'

/** A credential helper may wait for a password that nobody types. */
const HELPER_TIMEOUT_MS = 60_000

export interface PullOptions {
  readonly authconfig?: Docker.AuthConfig
}

/** @param pull asks the engine, and resolves at the end */
export async function pullWithCredentials(
  image: string,
  credentials: readonly AuthConfig[],
  defaultRegistry: string,
  pull: (options: PullOptions) => Promise<void>,
): Promise<void> {
  const brought = credentialsFor(image, credentials, defaultRegistry)
  const candidates = [...brought, ...(await userCredentials(image, defaultRegistry))]
  if (candidates.length === 0) return pull({})
  const refusals = new Set<string>()
  // The containerd store compares this address with the image's host, so it cannot be a Secret's pattern.
  const serveraddress = registryOf(image, defaultRegistry)
  for (const { username, password, identityToken: identitytoken } of candidates) {
    try {
      return await pull({ authconfig: { username, password, serveraddress, identitytoken } })
    } catch (error) {
      if (error instanceof StalledDownload) throw error
      refusals.add(describeError(error))
    }
  }
  throw new Error([...refusals].join('; '))
}

/**
 * Those for the image's registry, the most specific first. Addresses may have a path, which is that of the images, and `*` for a part of
 * the host's name.
 *
 * @param defaultRegistry where images come from whose names begin with no host
 */
export function credentialsFor(
  image: string,
  credentials: readonly AuthConfig[],
  defaultRegistry: string,
): AuthConfig[] {
  const [host, ...path] = fullName(image, defaultRegistry).split('/')
  const isDefault = host === withoutScheme(defaultRegistry)
  return credentials
    .filter(({ serverAddress }) => {
      const [wantedHost = '', ...wantedPath] = withoutScheme(serverAddress).split('/')
      const isShortName = isDefault && `index.${wantedHost}` === host
      return (isShortName || isHost(host!, wantedHost)) && path.join('/').startsWith(wantedPath.join('/'))
    })
    .sort((a, b) => withoutScheme(b.serverAddress).localeCompare(withoutScheme(a.serverAddress)))
}

/** "web" → "<default registry>/web". The default registry may also be named without its `index.`. */
export function fullName(image: string, defaultRegistry: string): string {
  const index = withoutScheme(defaultRegistry)
  const [first = '', ...rest] = image.split('/')
  const hasHost = rest.length > 0 && (/[.:]/.test(first) || first === 'localhost')
  if (!hasHost) return `${index}/${image}`
  return `index.${first}` === index ? `index.${image}` : image
}

/** The address of the image's registry, as `docker login` writes it. */
export function registryOf(image: string, defaultRegistry: string): string {
  const host = fullName(image, defaultRegistry).split('/')[0]!
  return host === withoutScheme(defaultRegistry) ? defaultRegistry : host
}

/** Without the version of the registry's API either, which `docker login` writes for the default registry. */
function withoutScheme(address: string): string {
  return address.replace(/^https?:\/\//, '').replace(/\/(v[12]\/?)?$/, '')
}

function isHost(host: string, pattern: string): boolean {
  const parts = host.split('.')
  const wanted = pattern.split('.')
  return parts.length === wanted.length && wanted.every((part, at) => part === '*' || part === parts[at])
}

/** Of the user's own `docker login`. */
export async function userCredentials(image: string, defaultRegistry: string): Promise<AuthConfig[]> {
  const config = await readUserConfig()
  const host = fullName(image, defaultRegistry).split('/')[0]!
  const helper = config.credHelpers?.[host] ?? config.credsStore
  if (!helper) return credentialsFor(image, credentialsIn(config.auths), defaultRegistry)
  return askHelper(helper, registryOf(image, defaultRegistry))
}

async function readUserConfig(): Promise<DockerConfig> {
  try {
    return JSON.parse(await readFile(userConfigFile(), 'utf8'))
  } catch {
    return {}
  }
}

/** Runs `docker-credential-<helper> get`. It fails where it knows nothing. */
async function askHelper(helper: string, serverAddress: string): Promise<AuthConfig[]> {
  const program = spawn(`docker-credential-${helper}`, ['get'], { stdio: ['pipe', 'pipe', 'ignore'] })
  program.on('error', () => {})
  program.stdin.on('error', () => {})
  program.stdin.end(serverAddress)
  const timer = setTimeout(() => {
    program.kill()
    program.stdout.destroy()
  }, HELPER_TIMEOUT_MS)
  try {
    const { Username: username, Secret: secret } = JSON.parse(await text(program.stdout))
    return [{ serverAddress, ...(username === '<token>' ? { identityToken: secret } : { username, password: secret }) }]
  } catch {
    return []
  } finally {
    clearTimeout(timer)
  }
}
