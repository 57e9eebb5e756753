/** How the kubelet recognises a static pod, and the mirror pod that shows it in the API server. */
import type { Pod } from '#kit/api/objects.ts'

/** The `resourceVersion` of a static pod as it comes from its file. */
export const NOT_IN_API = '0'

export const MIRROR = 'kubernetes.io/config.mirror'

/** The uid of the static pod that this pod mirrors, if it does. */
export function mirroredUid({ metadata }: Pod): string | undefined {
  return metadata?.annotations?.[MIRROR]
}
