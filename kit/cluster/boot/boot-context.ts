/** The context that `boot.ts` passes to each step of a boot. */

import type Dockerode from 'dockerode'
import type { OwnTexts } from '#loading/own-texts.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import type { ControlSocket } from '../processes/control-socket.ts'
import type { BootJournal } from '../readiness/boot-journal.ts'
import type { BootOptions } from './boot-options.ts'
import type { StoppableSteps } from './stoppable-steps.ts'

/**
 * `host` comes only where the components run in a container, `copy` only if the data was copied, and `pods` only with
 * real containers.
 */
export type BootPhase = 'runtime' | 'files' | 'host' | 'copy' | 'components' | 'nodes' | 'pods'
/**
 * Called when a phase begins, and with a detail whenever there is news within it.
 *
 * @param isSlow whether the detail is about a download or an installation, which may take minutes
 */
export type ReportProgress = (phase: BootPhase, detail?: string, isSlow?: boolean) => void

/** What all steps of one boot use. Their results are not here: `runBoot` passes them on. */
export interface Boot {
  readonly options: BootOptions
  readonly directory: ClusterDirectory
  /** The learner's code at the moment of the start. */
  readonly texts: OwnTexts
  /** The socket at which other commands reach this process. */
  readonly controlSocket: ControlSocket | undefined
  readonly docker: Dockerode
  readonly steps: StoppableSteps
  readonly journal: BootJournal
  readonly report: ReportProgress
  /** Records a limitation that does not keep the cluster from running. */
  readonly warn: (limitation: string) => void
  /** Says that the cluster cannot go on. */
  readonly giveUp: (reason: string) => void
}
