/** The command that continues a cluster. A start with other flags can lose nodes, or the key to encrypted Secrets. */
import { join } from 'node:path'
import { type ClusterDirectory, readJsonFile, writeJsonFile } from '../data/cluster-directory.ts'
import type { ClusterState } from '../data/cluster-state.ts'
import { isCriRuntime } from '../data/runtime-names.ts'
import { hasSmallData, SMALL_CLUSTER } from '../small/small-cluster.ts'
import { isUnderSudo, withSudo } from './rights.ts'

export interface TypedStart {
  /** Each flag with its value, quoted for the shell: "--nodes 3". */
  readonly flags: readonly string[]
  readonly hasSudo: boolean
}

/** `--watch` needs the terminal, and restarts single processes. */
const REPLACED_BY_WATCH = /^--(mine|watch|detach|in-process)\b/

export function recordTypedStart(directory: ClusterDirectory, start: TypedStart): void {
  writeJsonFile(recordFile(directory), start)
}

/**
 * As it was typed when the cluster last became ready.
 * @param watchedLabs the command runs the learner's code of these labs under `--watch`, instead of what it ran
 */
export function startCommand(directory: ClusterDirectory, watchedLabs?: readonly number[]): string {
  const recorded = readJsonFile<TypedStart>(recordFile(directory))
  const start = Array.isArray(recorded?.flags) ? recorded : startFromState(directory)
  if (!watchedLabs) return commandOf(start)
  const others = start.flags.filter((flag) => !REPLACED_BY_WATCH.test(flag))
  return commandOf({ ...start, flags: [`--mine ${watchedLabs.join()}`, '--watch', ...others] })
}

export function commandOf({ flags, hasSudo }: TypedStart): string {
  const command = flags.length === 0 ? 'npm start' : `npm start -- ${flags.join(' ')}`
  return hasSudo ? withSudo(command) : command
}

/** For a cluster that version 1.4 or earlier has started, or that has never been ready. */
function startFromState(directory: ClusterDirectory): TypedStart {
  const { mine, watch, small, runtime, cloud } = { ...readJsonFile<ClusterState>(directory.stateFile) }
  const isSmall = hasSmallData(directory)
  const flags: string[] = []
  if (isSmall) flags.push('--small')
  else if (small) flags.push(`--small ${small.join()}`)
  if (directory.name !== (isSmall ? SMALL_CLUSTER : 'default')) flags.push(`--name ${directory.name}`)
  if (mine) flags.push(`--mine ${mine}`)
  if (watch) flags.push('--watch')
  if (runtime && runtime !== 'docker') flags.push(`--runtime ${runtime}`)
  if (cloud) flags.push('--cloud')
  return { flags, hasSudo: isCriRuntime(runtime) && isUnderSudo() }
}

function recordFile({ root }: ClusterDirectory): string {
  return join(root, 'typed-start.json')
}
