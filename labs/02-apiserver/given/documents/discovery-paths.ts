/**
 * Which document of discovery belongs to `/api`, `/apis` and the paths below them. It needs no HTTP, so a server in
 * memory answers, too.
 */
import type { KindRow } from '#kit/contracts/kinds.ts'
import { negotiateDiscovery } from '../http/negotiation.ts'
import {
  aggregatedDiscovery,
  apiGroup,
  apiGroupList,
  apiResourceList,
  apiVersions,
  type UnavailableVersion,
} from './discovery.ts'

export interface DiscoverySources {
  readonly kinds: readonly KindRow[]
  /** "10.244.0.1:6443" */
  readonly serverAddress: string
  /** Versions of other API servers that do not answer now. */
  readonly unavailable?: readonly UnavailableVersion[] | undefined
}

export interface Discovered {
  /** Undefined if there is none at this path. */
  readonly document: object | undefined
  /** The media type of aggregated discovery. The other documents are plain JSON. */
  readonly type?: string
}

export function discoveryAt(
  path: string,
  accept: string | undefined,
  { kinds, serverAddress, unavailable }: DiscoverySources,
): Discovered {
  const [, prefix, ...rest] = path.split('/')
  const core = prefix === 'api'
  if (rest.length === 0) {
    const { as, version } = negotiateDiscovery(accept)
    if (as === 'APIGroupDiscoveryList') {
      const type = `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`
      return { type, document: aggregatedDiscovery(kinds, core, version, unavailable) }
    }
    return { document: core ? apiVersions(kinds, serverAddress) : apiGroupList(kinds, unavailable) }
  }
  const [group = '', version] = rest
  // The core group's only segment is its version; "apps/v1" is not to be found there.
  if (core) return { document: rest.length === 1 ? apiResourceList(kinds, group) : undefined }
  if (version === undefined) return { document: apiGroup(kinds, group, unavailable) }
  return { document: rest.length === 2 ? apiResourceList(kinds, `${group}/${version}`) : undefined }
}
