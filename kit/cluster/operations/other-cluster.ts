/**
 * Many learners have a kubeconfig for a cluster at work, and kubectl uses it in each new terminal.
 *
 * Guarantee: the files are only read. No cluster is contacted, and no program for credentials is run.
 */
import { homedir } from 'node:os'
import { join } from 'node:path'
import { readCurrentContext } from '#kit/client/kubeconfig.ts'

const CONTEXT_OF_KIT = /^(brain-and-muscle-.+|incident)$/

/** Undefined if kubectl talks to no other cluster, neither in this terminal nor in one without KUBECONFIG. */
export function otherClusterWarning(kubeconfig = process.env.KUBECONFIG, home = homedir()): string | undefined {
  const contexts = [kubeconfig, join(home, '.kube', 'config')].map((path) => path && contextIn(path))
  const other = contexts.find((context) => context && !CONTEXT_OF_KIT.test(context))
  if (!other) return undefined
  return `In a terminal without the kit's KUBECONFIG, kubectl talks to another cluster: ${JSON.stringify(other)}.`
}

function contextIn(path: string): string | undefined {
  try {
    return readCurrentContext(path)
  } catch {
    // kubectl cannot use such a file either.
    return undefined
  }
}
