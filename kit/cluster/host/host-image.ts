/**
 * The image in which the components run when they cannot run on this machine: Debian, Node, and the programs of which the
 * kit makes its other images. The engine builds it, so it fits the engine's CPU. It is built once; that needs a network.
 */
import { createHash } from 'node:crypto'
import { createInterface } from 'node:readline'
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { userConfigFile } from '#kubelet/given/docker/docker-config.ts'
import { readJsonFile } from '../data/cluster-directory.ts'
import { engineAddress } from '../engine/engine-place.ts'
import { tarStream } from '../images/root-filesystem.ts'

export const HOST_IMAGE = 'brain-and-muscle/host:1'
const DEFAULT_BASE_IMAGE = 'node:22-bookworm-slim'
const PACKAGES = 'iptables nftables conntrack busybox-static ca-certificates'
/** A base image that has the programs needs no network. */
const INSTALL =
  'RUN command -v iptables && command -v busybox || (apt-get update --error-on=any && ' +
  `apt-get install --yes --no-install-recommends ${PACKAGES} && rm -rf /var/lib/apt/lists/*)`
const RECIPE = createHash('sha256').update(INSTALL).digest('hex')

const RECIPE_LABEL = 'brain-and-muscle.host-recipe'
const BASE_LABEL = 'brain-and-muscle.host-base'
const SHOWN_LINES = 6

export function baseImage(): string {
  return process.env.CLUSTER_BASE_IMAGE || DEFAULT_BASE_IMAGE
}

/** Without the setting, an image of any base will do: somebody with a mirror needs to name it only once. */
export async function hasHostImage(docker: Dockerode): Promise<boolean> {
  const [image] = await docker.listImages({ filters: { reference: [HOST_IMAGE] } })
  const labels = image?.Labels ?? {}
  return labels[RECIPE_LABEL] === RECIPE && (!process.env.CLUSTER_BASE_IMAGE || labels[BASE_LABEL] === baseImage())
}

export async function ensureHostImage(docker: Dockerode, report: (detail: string) => void): Promise<void> {
  if (await hasHostImage(docker)) return
  const base = baseImage()
  report(`building ${HOST_IMAGE} from ${base}. Only the first start does this`)
  const context = tarStream(
    new Map([['/Dockerfile', { kind: 'text', text: `FROM ${base}\n${INSTALL}\n`, mode: 0o644 }]]),
  )
  const labels = { [RECIPE_LABEL]: RECIPE, [BASE_LABEL]: base }
  const options = { t: HOST_IMAGE, forcerm: true, labels, buildargs: proxyArguments() }
  const printed: string[] = []
  try {
    const progress = await docker.buildImage(context as unknown as NodeJS.ReadableStream, options)
    const percentOf = createPercentage()
    for await (const line of createInterface({ input: progress })) {
      const news: BuildNews = JSON.parse(line || '{}')
      if (news.error) throw new Error(news.error)
      if (news.status === 'Downloading') report(`downloading ${base}: ${percentOf(news)} %`)
      if (news.stream?.includes(INSTALL)) report('installing iptables and busybox in it')
      else if (news.stream?.trim()) printed.push(news.stream.trim())
    }
  } catch (error) {
    const lines = [
      `The image for the components could not be built from ${base}. The first start needs a network for that.`,
      ...[...printed.slice(-SHOWN_LINES), describeError(error)].map((line) => `    ${line}`),
      'Check the network, then start again. Behind a proxy, the engine downloads the image with its own settings, and ' +
        `apt-get uses "proxies" in ${userConfigFile()}, as with "docker build".`,
      `To use a mirror, set the environment variable CLUSTER_BASE_IMAGE to its name for ${DEFAULT_BASE_IMAGE}.`,
    ]
    throw new Error(lines.join('\n'), { cause: error })
  }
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

interface BuildNews {
  readonly stream?: string
  readonly error?: string
  readonly status?: string
  /** Of a layer. */
  readonly id?: string
  readonly progressDetail?: { readonly current?: number; readonly total?: number }
}

/** Of all layers that have begun, in steps of five, so that a log gets few lines. */
function createPercentage(): (news: BuildNews) => number {
  const layers = new Map<string | undefined, BuildNews['progressDetail']>()
  const sum = (field: 'current' | 'total') =>
    [...layers.values()].reduce((all, layer) => all + (layer?.[field] ?? 0), 0)
  return ({ id, progressDetail }) => {
    layers.set(id, progressDetail)
    return 5 * Math.floor((20 * sum('current')) / Math.max(1, sum('total')))
  }
}
