/**
 * The image in which the components run when they cannot run on this machine: Debian, Node, and the programs of which the
 * kit makes its other images. The engine builds it, so it fits the engine's CPU. It is built once for each major
 * version of Node that the kit needs; that needs a network.
 */
import { createHash } from 'node:crypto'
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { userConfigFile } from '#kubelet/given/docker/docker-config.ts'
import { registryOf, userCredentials } from '#kubelet/given/docker/docker-pull.ts'
import { type ProgressLine, watchDownload } from '#kubelet/given/docker/download-watchdog.ts'
import { readJsonFile } from '../data/cluster-directory.ts'
import { engineAddress } from '../engine/engine-place.ts'
import { tarStream } from '../images/root-filesystem.ts'

export const HOST_IMAGE = 'brain-and-muscle/host:1'
const DEFAULT_BASE_IMAGE = 'node:26-bookworm-slim'
const PACKAGES = 'iptables nftables conntrack busybox-static ca-certificates'
/** A base image that has the programs needs no network. */
const INSTALL =
  'RUN command -v iptables && command -v busybox || (apt-get update --error-on=any && ' +
  `apt-get install --yes --no-install-recommends ${PACKAGES} && rm -rf /var/lib/apt/lists/*)`
/** It includes the usual base, even with a mirror, so that a kit for a newer Node builds the image again. */
const RECIPE = createHash('sha256').update(`${DEFAULT_BASE_IMAGE}\n${INSTALL}`).digest('hex')

const RECIPE_LABEL = 'brain-and-muscle.host-recipe'
const BASE_LABEL = 'brain-and-muscle.host-base'
const SHOWN_LINES = 6
const REFUSED_LOGIN = /unauthorized|denied|authentication|incorrect username/i

export function baseImage(): string {
  return process.env.CLUSTER_BASE_IMAGE || DEFAULT_BASE_IMAGE
}

/** Without the setting, an image of any base will do: somebody with a mirror needs to name it only once. */
export async function hasHostImage(docker: Dockerode): Promise<boolean> {
  const [image] = await docker.listImages({ filters: { reference: [HOST_IMAGE] } })
  const labels = image?.Labels ?? {}
  const hasRightBase = !process.env.CLUSTER_BASE_IMAGE || labels[BASE_LABEL] === baseImage()
  return labels[RECIPE_LABEL] === RECIPE && hasRightBase && !(await isForOtherCpu(docker, HOST_IMAGE))
}

export async function ensureHostImage(docker: Dockerode, report: (detail: string) => void): Promise<void> {
  if (await hasHostImage(docker)) return
  const base = baseImage()
  report(`building ${HOST_IMAGE} from ${base}. Only the first start does this`)
  // The builder takes a local image for any CPU, even if it is given a platform, unless it must pull.
  const mustPull = await isForOtherCpu(docker, base)
  const platform = mustPull ? { pull: true, platform: `linux/${(await docker.version()).Arch}` } : {}
  const login = await loginFor(docker, base)
  const printed: string[] = []
  try {
    await build(docker, { ...platform, ...login }, report, printed).catch((error: unknown) => {
      // A registry refuses an expired login, even for an image that needs none.
      if (!login || !REFUSED_LOGIN.test(describeError(error))) throw error
      printed.push(`With your login: ${describeError(error)}`)
      return build(docker, platform, report, printed)
    })
  } catch (error) {
    const lines = [
      `The image for the components could not be built from ${base}. The first start needs a network for that.`,
      ...(mustPull
        ? [`The engine has ${base} only for another kind of CPU, so it must download the image again.`]
        : []),
      ...[...printed.slice(-SHOWN_LINES), describeError(error)].map((line) => `    ${line}`),
      'Check the network, then start again. Behind a proxy, the engine downloads the image with its own settings, and ' +
        `apt-get uses "proxies" in ${userConfigFile()}, as with "docker build".`,
      'If the registry asks for a login, or says that there are too many requests, type "docker login".',
      `To use a mirror, set the environment variable CLUSTER_BASE_IMAGE to its name for ${DEFAULT_BASE_IMAGE}.`,
    ]
    throw new Error(lines.join('\n'), { cause: error })
  }
}

/** An engine may emulate that CPU, but iptables does not work in an emulator. False if the engine lacks the image. */
async function isForOtherCpu(docker: Dockerode, reference: string): Promise<boolean> {
  const image = await docker
    .getImage(reference)
    .inspect()
    .catch(() => undefined)
  return Boolean(image?.Architecture) && image?.Architecture !== (await docker.version()).Arch
}

/** @param printed gets the lines of the build's output */
async function build(docker: Dockerode, more: object, report: (detail: string) => void, printed: string[]) {
  const base = baseImage()
  const context = tarStream(
    new Map([['/Dockerfile', { kind: 'text', text: `FROM ${base}\n${INSTALL}\n`, mode: 0o644 }]]),
  )
  const labels = { [RECIPE_LABEL]: RECIPE, [BASE_LABEL]: base }
  const options = { t: HOST_IMAGE, forcerm: true, labels, buildargs: proxyArguments(), ...more }
  const percentOf = createPercentage()
  await watchDownload(
    (abortSignal) => docker.buildImage(context as never, { ...options, abortSignal }),
    (line) => {
      if (line.status === 'Downloading') report(`downloading ${base}: ${percentOf(line)} %`)
      if (line.stream?.includes(INSTALL)) report('installing iptables and busybox in it')
      else if (line.stream?.trim()) printed.push(line.stream.trim())
    },
  )
}

/** The option of a build with the user's `docker login` for this image's registry, if there is one. */
async function loginFor(docker: Dockerode, image: string): Promise<object | undefined> {
  const { IndexServerAddress: defaultRegistry = '' } = await docker.info()
  const [login] = await userCredentials(image, defaultRegistry)
  if (!login) return undefined
  const serverAddress = registryOf(image, defaultRegistry)
  const { username, password, identityToken: identitytoken } = login
  const logins = JSON.stringify({
    [serverAddress]: { serveraddress: serverAddress, username, password, identitytoken },
  })
  // The engine reads Base64 for URLs, with padding. dockerode would write the usual alphabet.
  const base64 = Buffer.from(logins).toString('base64').replaceAll('+', '-').replaceAll('/', '_')
  return { registryconfig: { base64 } }
}

/**
 * The command `docker build` adds these arguments, and the engine does not. They are not stored in the image.
 *
 * Source: https://docs.docker.com/engine/cli/proxy/
 */
function proxyArguments(): Record<string, string> {
  const proxies = readJsonFile<{ proxies?: Record<string, Record<string, string>> }>(userConfigFile())?.proxies
  const settings = proxies?.[engineAddress()] ?? proxies?.default
  const variables: Record<string, string> = {}
  for (const kind of ['http', 'https', 'ftp', 'all', 'no']) {
    const value = settings?.[`${kind}Proxy`]
    if (!value) continue
    variables[`${kind}_proxy`] = value
    variables[`${kind.toUpperCase()}_PROXY`] = value
  }
  return variables
}

/** Of all layers that have begun, in steps of five, so that a log gets few lines. */
function createPercentage(): (line: ProgressLine) => number {
  const layers = new Map<string | undefined, ProgressLine['progressDetail']>()
  const sum = (field: 'current' | 'total') =>
    [...layers.values()].reduce((all, layer) => all + (layer?.[field] ?? 0), 0)
  return ({ id, progressDetail }) => {
    layers.set(id, progressDetail)
    return 5 * Math.floor((20 * sum('current')) / Math.max(1, sum('total')))
  }
}
