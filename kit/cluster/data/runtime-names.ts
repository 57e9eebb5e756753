/** The values of `--runtime`: what runs the containers of a cluster's pods. */

/** These serve the Container Runtime Interface (CRI). Each node gets one of its own: see ../runtimes. */
export const CRI_RUNTIMES = ['containerd', 'cri-o'] as const
export const RUNTIMES = ['docker', ...CRI_RUNTIMES, 'fake'] as const

export type CriRuntimeName = (typeof CRI_RUNTIMES)[number]
export type RuntimeName = (typeof RUNTIMES)[number]

export function isCriRuntime(runtime: string | undefined): runtime is CriRuntimeName {
  return CRI_RUNTIMES.some((name) => name === runtime)
}
