/** What differs between the finale of the lessons and that of the labs. `cli/finale.ts` has all that they share. */
import type { BootOptions } from '#cluster/boot/boot-options.ts'
import type { UpFlags } from '../up/cluster-options.ts'
import type { Finale } from './experiments.ts'
import type { ShopManifest } from './shop-manifest.ts'

export interface Cast {
  /** Which components are the learner's. */
  readonly introduction: string
  readonly flags: UpFlags & Pick<BootOptions, 'onStarted' | 'repeatsCalls'>
  readonly manifest: ShopManifest
  beforeAct?(): void
  /**
   * Tells what the learner's code has done, also after the shop has opened.
   * @param functions those that do the act's work
   * @param nextAct aborts if the learner does not wait for that
   */
  afterAct?(finale: Finale, functions: readonly string[], nextAct: AbortSignal): Promise<void>
  /** Names all of the learner's functions that have run in the last act. */
  listCalls?(): string
  /** How the finale ends, and what the learner gets then. */
  readonly howToEnd: string
  /** Is called when the cluster has stopped. */
  sayFarewell(): Promise<void>
}
