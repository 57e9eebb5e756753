/**
 * The files that a volume is made of: from ConfigMaps, Secrets, the fields of the pod, its token and certificates.
 *
 * Source: kubernetes `pkg/volume/{configmap,secret,downwardapi,projected}`.
 */
import type { ClusterTrustBundleProjection, Pod, PodCertificateProjection, Stored, Volume } from '#kit/api/objects.ts'
import { ContainerConfigError } from '../containers/config-error.ts'
import { type EnvironmentSources, podField } from '../containers/environment.ts'
import { resourceField } from '../containers/resource-field.ts'
import { findContainer } from '../sync/pod-containers.ts'
import type { VolumeFile, VolumeFiles } from './atomic-files.ts'
import type { FindPersistentVolume } from './persistent-volumes.ts'
import type { Credentials } from './pod-certificates.ts'
import type { TokenProjection } from './pod-tokens.ts'

/** The data that volumes get from the API server besides ConfigMaps and Secrets. */
export interface VolumeSources extends EnvironmentSources {
  serviceAccountToken(pod: Stored<Pod>, projection: TokenProjection): Promise<string>
  trustAnchors(projection: ClusterTrustBundleProjection): Promise<string>
  /** @param place identifies the source within the pod */
  podCertificate(pod: Stored<Pod>, place: string, projection: PodCertificateProjection): Promise<Credentials>
  readonly persistentVolume: FindPersistentVolume
}

const DEFAULT_MODE = 0o644

type Projected = NonNullable<Volume['projected']>
type Source = NonNullable<Projected['sources']>[number]
type DownwardItems = NonNullable<NonNullable<Volume['downwardAPI']>['items']>

/** Whether the volume is made of files that the kubelet writes, and which may change while the pod runs. */
export function isMadeOfFiles({ configMap, secret, downwardAPI, projected }: Volume): boolean {
  return Boolean(configMap || secret || downwardAPI || projected)
}

export async function volumeFiles(pod: Stored<Pod>, volume: Volume, sources: VolumeSources): Promise<VolumeFiles> {
  const { configMap, secret, downwardAPI, projected } = volume
  if (configMap) return filesOf(pod, { configMap }, modeOf(configMap), sources)
  if (downwardAPI) return filesOf(pod, { downwardAPI }, modeOf(downwardAPI), sources)
  if (secret) {
    const { secretName = '', ...reference } = secret
    return filesOf(pod, { secret: { ...reference, name: secretName } }, modeOf(secret), sources)
  }
  // All at once: a pod must not wait for its token, and then for its certificate.
  const parts = (projected?.sources ?? []).map(async (source, position) => {
    const credentials = await credentialsOf(pod, source, `${volume.name}/${position}`, sources)
    return credentials
      ? credentialFiles(pod, credentials, modeOf(projected))
      : filesOf(pod, source, modeOf(projected), sources)
  })
  return Object.assign({}, ...(await Promise.all(parts)))
}

function modeOf({ defaultMode = DEFAULT_MODE }: { readonly defaultMode?: number } = {}): number {
  return defaultMode
}

async function filesOf(pod: Stored<Pod>, source: Source, mode: number, sources: VolumeSources): Promise<VolumeFiles> {
  const { namespace = 'default' } = pod.metadata
  const { configMap, secret, downwardAPI } = source
  if (configMap) {
    const found = await sources.configMap(namespace, configMap.name ?? '')
    if (!found && !configMap.optional) throw new ContainerConfigError(`configmap "${configMap.name}" not found`)
    const values = { ...buffers(found?.data, 'utf8'), ...buffers(found?.binaryData, 'base64') }
    return select('configmap', values, configMap, mode)
  }
  if (secret) {
    const found = await sources.secret(namespace, secret.name ?? '')
    if (!found && !secret.optional) throw new ContainerConfigError(`secret "${secret.name}" not found`)
    return select('secret', buffers(found?.data, 'base64'), secret, mode)
  }
  return downwardFiles(pod, downwardAPI?.items ?? [], mode, sources)
}

/** The texts of a token or of certificates, by their paths. Undefined for another kind of source. */
async function credentialsOf(
  pod: Stored<Pod>,
  { serviceAccountToken: token, clusterTrustBundle: bundle, podCertificate }: Source,
  place: string,
  sources: VolumeSources,
): Promise<[path: string | undefined, text: string][] | undefined> {
  if (token) return [[token.path, await sources.serviceAccountToken(pod, token)]]
  if (bundle) return [[bundle.path, await sources.trustAnchors(bundle)]]
  if (!podCertificate) return undefined
  const { privateKey, chain } = await sources.podCertificate(pod, place, podCertificate)
  return [
    [podCertificate.credentialBundlePath, privateKey + chain],
    [podCertificate.keyPath, privateKey],
    [podCertificate.certificateChainPath, chain],
  ]
}

/** If the pod names its user or its group, nobody else may read these files. */
function credentialFiles(pod: Pod, texts: readonly [string | undefined, string][], mode: number): VolumeFiles {
  const uid = userOfAll(pod)
  const isOpen = uid === undefined && pod.spec?.securityContext?.fsGroup === undefined
  const rights = { mode: isOpen ? mode : 0o600, owner: { uid: uid ?? 0, gid: 0 } }
  return Object.fromEntries(
    texts.flatMap(([path, text]) => (path ? [[path, { content: Buffer.from(text), ...rights }]] : [])),
  )
}

/** The user of all containers, if the pod names one. Its credentials belong to this user. Source: kubernetes `pkg/volume/util/util.go` (FsUserFrom). */
function userOfAll({ spec }: Pod): number | undefined {
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
  const users = containers.map(({ securityContext }) => securityContext?.runAsUser ?? spec?.securityContext?.runAsUser)
  return users.every((user) => user === users[0]) ? users[0] : undefined
}

function downwardFiles(pod: Pod, items: DownwardItems, mode: number, sources: VolumeSources): VolumeFiles {
  const files = items.map(({ path, fieldRef, resourceFieldRef, mode: ownMode }): [string, VolumeFile] => {
    const text = resourceFieldRef
      ? resourceField(
          findContainer(pod, resourceFieldRef.containerName ?? ''),
          resourceFieldRef,
          sources.allocatable,
          pod,
        )
      : podField(pod, fieldRef?.fieldPath ?? '', sources)
    return [path, { content: Buffer.from(text), mode: ownMode ?? mode }]
  })
  return Object.fromEntries(files)
}

function buffers(values: Readonly<Record<string, string>> = {}, encoding: 'utf8' | 'base64'): Record<string, Buffer> {
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, Buffer.from(value, encoding)]))
}

/** All keys as files of that name, or only the listed ones, under the paths that they are given. */
function select(
  kind: 'configmap' | 'secret',
  values: Readonly<Record<string, Buffer>>,
  { items, optional }: { readonly items?: readonly Item[]; readonly optional?: boolean },
  mode: number,
): VolumeFiles {
  const all = items ?? Object.keys(values).map((key): Item => ({ key, path: key }))
  const files = all.flatMap(({ key, path, mode: ownMode }): [string, VolumeFile][] => {
    const content = values[key]
    if (content) return [[path, { content, mode: ownMode ?? mode }]]
    if (optional) return []
    const what = kind === 'configmap' ? 'config' : 'secret'
    throw new ContainerConfigError(`${kind} references non-existent ${what} key: ${key}`)
  })
  return Object.fromEntries(files)
}

interface Item {
  readonly key: string
  readonly path: string
  readonly mode?: number
}
