/**
 * A local image comes from `docker build`, `docker tag` or the like. It is never pulled, whatever the pod's policy says:
 * the registry has no image of that name, or another one.
 *
 * A pulled image is recognised by its second name, `repository@digest`. That name is kept in the engine, so the kubelets
 * of all nodes see it, also after a restart. Docker's classic image store adds it with each pull. The containerd store
 * shows one in `RepoDigests` for every image, but has one in `RepoTags` only if the image was pulled by its digest.
 * A newer engine also names the repositories that an image was pulled from or pushed to, in `Identity.Pull`.
 * With an older one, only the registry can tell whether an image of `docker pull` is one of its own.
 */
import type Docker from 'dockerode'
import { fullName } from './docker-pull.ts'

/** The part of `GET /info` that matters here. */
export interface ImageStore {
  /** The default registry. */
  readonly IndexServerAddress?: string
  readonly DriverStatus?: readonly (readonly [string, string])[] | null
}

interface ImageNames extends Pick<Docker.ImageInspectInfo, 'RepoTags' | 'RepoDigests'> {
  readonly Identity?: { readonly Pull?: readonly { readonly Repository?: string }[] | null } | null
}

/** @param image the name in the pod's spec, under which the engine has found the image */
export function isLocalImage(image: string, found: ImageNames, store: ImageStore): boolean {
  const { RepoTags, RepoDigests, Identity } = found
  const isSameRepository = (name: string) => fullRepository(name, store) === fullRepository(image, store)
  if (Identity?.Pull?.some(({ Repository = '' }) => isSameRepository(Repository))) return false
  const names = [...(RepoTags ?? []), ...(isContainerdStore(store) ? [] : (RepoDigests ?? []))]
  // `docker tag` can give a pulled image a name in another repository, which is a local name.
  const inRepository = names.filter(isSameRepository)
  // The spec may also name an image by its id, which has no repository.
  return !(inRepository.length > 0 ? inRepository : names).some((name) => name.includes('@'))
}

/** Whether the engine describes an image of `docker pull` just as one of `docker build`. */
export function hidesOrigin({ Identity }: ImageNames, store: ImageStore): boolean {
  return isContainerdStore(store) && !Identity
}

export function isContainerdStore({ DriverStatus }: ImageStore): boolean {
  return DriverStatus?.some(([, value]) => value.startsWith('io.containerd.snapshotter')) ?? false
}

/** "web:1" → "web@sha256:…" */
export function withDigest(image: string, digest: string): string {
  return `${repositoryOf(image)}@${digest}`
}

function repositoryOf(image: string): string {
  return image.replace(/@.*/, '').replace(/:[^/:]*$/, '')
}

/** In the default registry, "web" is short for "library/web". */
function fullRepository(image: string, { IndexServerAddress: defaultRegistry = '' }: ImageStore): string {
  const top = fullName('', defaultRegistry)
  return fullName(repositoryOf(image), defaultRegistry).replace(`${top}library/`, top)
}
