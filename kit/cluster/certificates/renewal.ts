/**
 * Renews the certificates of a running cluster, months before they expire.
 *
 * Components read certificates when they start, so they are started again, one after the other. The old certificates are still valid then,
 * so the cluster keeps running.
 */
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { areCredentialsCurrent, ensureCredentials } from './credentials.ts'

const LOOK_EVERY_MS = 24 * 60 * 60 * 1000

export function startRenewal(
  directory: ClusterDirectory,
  layout: ClusterLayout,
  restartComponents: () => Promise<void>,
): { stop(): void } {
  const look = async (): Promise<void> => {
    if (areCredentialsCurrent(directory, layout)) return
    await ensureCredentials(directory, layout)
    await restartComponents()
  }
  const timer = setInterval(() => void look().catch((error) => console.error(error)), LOOK_EVERY_MS)
  return { stop: () => clearInterval(timer) }
}
