/**
 * Atomic updates of volumes: when a ConfigMap or a Secret changes, so do the files in the volumes that show it.
 *
 * The files of one version lie in a directory of their own, and the link `..data` leads to it. All other names lead through
 * this link:
 *
 *     token     →  ..data/token
 *     ca.crt    →  ..data/ca.crt
 *     ..data    →  ..d3aF9kQ
 *     ..d3aF9kQ/   token  ca.crt
 *
 * Guarantee: a process that reads the volume sees either all old files or all new ones.
 *
 * Source: kubernetes `pkg/volume/util/atomic_writer.go` (Write).
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'


/** All paths are relative to the volume. */
export type FileOperation =
  /** Writes the new files into this directory. */
  | { readonly kind: 'write'; readonly directory: string }
  /**
   * Makes a symbolic link. If something else is at `path`, it is removed first, so for a moment there is nothing. If the link is
   * there already, nothing happens.
   */
  | { readonly kind: 'link'; readonly path: string; readonly target: string }
  /** Gives a link another name. If another link has this name, it is replaced in the same moment. */
  | { readonly kind: 'rename'; readonly from: string; readonly to: string }
  /** Removes a link, or a directory with its files. If there is nothing at `path`, nothing happens. */
  | { readonly kind: 'remove'; readonly path: string }

export interface VolumeUpdate {
  /**
   * All names in the volume's directory: files as a process sees them, such as `token`, but also `..data`, the
   * directory of the old version, and the leftovers of an update that a crash has interrupted.
   */
  readonly present: readonly string[]
  /** The directory for the new files. It is not among `present`. */
  readonly next: string
  /** What a process should see after the update. */
  readonly newNames: readonly string[]
}

export const DATA = '..data'
export const NEW_DATA = '..data_tmp'

/**
 * The operations that update a volume, in their order. After each of them:
 *
 * - all files that a process can read are of the same version;
 * - a file that both versions have can be read.
 *
 * In the end, the volume has only the new names, the link `DATA`, and the directory `next`. Only the operation `rename`
 * replaces a link without a gap. `NEW_DATA` is a name for a second link, which no process reads.
 *
 * @lab 5.14 Put the operations in order
 */
export function updatePlan({ present, next, newNames }: VolumeUpdate): FileOperation[] {
  throw new NotImplemented('5.14', 'updatePlan', 'Put the operations in order', 'labs/05-kubelet/src/volume-update.ts')
}
