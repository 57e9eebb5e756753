/**
 * Runs the recorded commands with the real kubectl on our cluster, and compares its output.
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Log } from '#kit/contracts/log.ts'
import { createKubectl, type Kubectl } from '#tests/apiserver/testing/kubectl.ts'
import { ACCEPTED, type AcceptedDifference, judge } from './accepted.ts'
import { type CompatCluster, startCompatCluster } from './cluster.ts'
import { compareTranscripts, type Transcript } from './compare.ts'
import { normalise } from './normalise.ts'

/** For commands that end by themselves, and for those that the recorder stopped. */
const LIMIT_MS = 40_000
const WATCH_LIMIT_MS = 5_000
/** A stopped command may still have more output than expected. */
const LINGER_MS = 300

export interface Comparison extends ReturnType<typeof judge> {
  /** Counted from 1. */
  readonly number: number
  readonly ours: Transcript
}

export interface Replay {
  readonly comparisons: readonly Comparison[]
  /** Accepted differences that never occurred; known only after all commands. */
  readonly outdated: readonly AcceptedDifference[]
}

export interface ReplayOptions {
  /** The numbers of the compared commands. Default: all. Earlier commands run, too, for their effects. */
  readonly only?: ReadonlySet<number> | undefined
  /** Ends the replay before the next command. */
  readonly signal?: AbortSignal | undefined
  onComparison?(comparison: Comparison): void
}

export async function replayCommands(
  transcripts: readonly Transcript[],
  log: Log,
  { only, signal, onComparison }: ReplayOptions = {},
): Promise<Replay> {
  const cluster = await startCompatCluster(log)
  const kubectl = kubectlFor(cluster)
  const comparisons: Comparison[] = []
  const occurred = new Set<AcceptedDifference>()
  const last = only ? Math.max(...only) : transcripts.length
  try {
    for (const [index, theirs] of transcripts.slice(0, last).entries()) {
      if (signal?.aborted) break
      const ours = await give(theirs, transcripts[index + 1], kubectl, cluster)
      if (only && !only.has(index + 1)) continue
      const judged = judge(theirs.command, compareTranscripts(ours, theirs), occurred)
      const comparison = { number: index + 1, ours, ...judged }
      comparisons.push(comparison)
      onComparison?.(comparison)
    }
  } finally {
    kubectl.remove()
    await cluster.stop()
  }
  return { comparisons, outdated: only || signal?.aborted ? [] : ACCEPTED.filter((rule) => !occurred.has(rule)) }
}

type Target = Omit<CompatCluster, 'stop'>

/** A kubectl whose folder has the files that the commands name. */
export function kubectlFor(cluster: Target, program?: string): Kubectl {
  const { server, certificateAuthority, certificate, privateKey } = cluster
  const kubectl = createKubectl({ server, certificateAuthority, token: 'admin' }, program)
  mkdirSync(join(kubectl.directory, 'pki'))
  writeFileSync(join(kubectl.directory, 'pki/api.crt'), certificate)
  writeFileSync(join(kubectl.directory, 'pki/api.key'), privateKey)
  return kubectl
}

/** Runs the command of a transcript, and returns the new transcript. */
export async function give(
  theirs: Transcript,
  next: Transcript | undefined,
  kubectl: Kubectl,
  cluster: Target,
): Promise<Transcript> {
  const { command, stdin, exit } = theirs
  const wanted = normalise(theirs.stdout)
  let isStopped = false
  const { code, stdout, stderr } = await kubectl(command.replace(/^kubectl /, ''), {
    stdin: stdin ?? '',
    // An editor that changes nothing.
    environment: { EDITOR: 'true' },
    limitMs: exit === 'timeout' ? WATCH_LIMIT_MS : LIMIT_MS,
    async enough(text) {
      const isAll = exit === 'timeout' && wanted !== '' && normalise(text) === wanted
      if (isAll) await sleep(LINGER_MS)
      isStopped ||= isAll
      return isAll
    },
  })
  // `rollout status` was recorded during the rollout.
  if (!next?.command.startsWith('kubectl rollout status')) await cluster.quiet()
  const hasEnded = code === 0 || (code !== null && !isStopped)
  return { command, exit: hasEnded ? code : 'timeout', stdout: withoutExplanations(command, stdout), stderr }
}

/** `kubectl explain` indents descriptions with four spaces. They are upstream's text, so only the fields are kept. */
function withoutExplanations(command: string, stdout: string): string {
  if (!command.startsWith('kubectl explain')) return stdout
  return stdout.replace(command.includes('--recursive') ? /^ {4}[^\t\n]*\n/gm : /^ {4}.*\n/gm, '')
}
