/**
 * A volume can be mounted inside another one: a Secret at `/etc/app/private`, inside a ConfigMap at `/etc/app`. The
 * runtime cannot create the inner mount point if the outer volume is read-only, so the kubelet creates it first.
 *
 * Source: kubernetes `pkg/volume/util/nested_volumes.go` (MakeNestedMountpoints).
 */
import { posix } from 'node:path'
import type { Pod } from '#kit/api/objects.ts'

/** By volume: the paths in it at which a container mounts another volume. No path leads out of its volume. */
export function nestedMountPoints({ spec }: Pod): ReadonlyMap<string, readonly string[]> {
  const containers = [spec?.initContainers ?? [], spec?.containers ?? [], spec?.ephemeralContainers ?? []].flat()
  const points = new Map((spec?.volumes ?? []).map(({ name }) => [name, [] as string[]]))
  for (const { volumeMounts = [] } of containers) {
    // With a slash at its end, each path sorts directly before those inside it.
    const mounts = volumeMounts
      .map((mount) => ({ ...mount, path: posix.normalize(`/${mount.mountPath}/`) }))
      .sort((a, b) => (a.path < b.path ? -1 : 1))
    const enclosing: typeof mounts = []
    for (const mount of mounts) {
      while (!mount.path.startsWith(enclosing.at(-1)?.path ?? '/')) enclosing.pop()
      const outer = enclosing.at(-1)
      if (outer && outer.path !== mount.path && !outer.subPath && !outer.subPathExpr) {
        points.get(outer.name)?.push(mount.path.slice(outer.path.length, -1))
      }
      enclosing.push(mount)
    }
  }
  return points
}
