/**
 * The flags on which a cluster's data depends. A start that lacks one uses the recorded one, and says so. To drop such a
 * flag, the user types it with another value.
 */
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { commandOf, nameOfFlag, recordedStart, type TypedStart } from '#cluster/processes/start-command.ts'
import { hasSmallData } from '#cluster/small/small-cluster.ts'
import { isUsageError, UsageError } from '#terminal/usage-error.ts'
import { readUpFlags, type UpFlags } from './cluster-options.ts'
import { argumentsOf } from './typed-start.ts'

interface DataFlag {
  readonly flag: RegExp
  /** Completes "This start keeps FLAG, because". */
  readonly reason: string
  /** What to type to drop the flag. */
  readonly dropWith: string
}

const DATA_FLAGS: readonly DataFlag[] = [
  {
    flag: /^--encryption-provider-config (?!none$)/,
    reason: 'objects are encrypted with its keys',
    dropWith: '--encryption-provider-config none',
  },
  { flag: /^--etcd-endpoints (?!none$)/, reason: 'the objects are in that etcd', dropWith: '--etcd-endpoints none' },
  { flag: /^--nodes 0*[3-9]$/, reason: 'pods and volumes may be on these nodes', dropWith: '--nodes 2' },
  { flag: /^--ip-family dual$/, reason: 'Services may have IPv6 addresses', dropWith: '--ip-family ipv4' },
]

export interface CompletedStart {
  readonly flags: UpFlags
  /** What to record, and to recommend. */
  readonly start: TypedStart
  /** One for each flag that was added. */
  readonly notes: readonly string[]
}

/** Throws if a typed flag cannot be used with a recorded one. */
export function withDataFlags(directory: ClusterDirectory, typed: TypedStart): CompletedStart {
  const isTyped = (flag: string) => typed.flags.some((each) => nameOfFlag(each) === nameOfFlag(flag))
  const withAdded = (added: readonly string[]) => ({ ...typed, flags: [...typed.flags, ...added] })
  const kept = recordedStart(directory).flags.flatMap((flag) => {
    const rule = DATA_FLAGS.find((each) => each.flag.test(flag))
    if (!rule || isTyped(flag)) return []
    const note =
      `This start keeps ${flag}, because ${rule.reason}.\n` +
      `To drop it on purpose: ${commandOf(withAdded([rule.dropWith]))}`
    return [{ flag, note }]
  })
  if (hasSmallData(directory) && !isTyped('--small')) {
    const note = `This start keeps --small, because the cluster "${directory.name}" is a small one. A normal one needs another --name.`
    kept.push({ flag: '--small', note })
  }
  const start = withAdded(kept.map(({ flag }) => flag))
  const notes = kept.map(({ note }) => note)
  try {
    return { flags: readUpFlags(argumentsOf(start)), start, notes }
  } catch (error) {
    if (!isUsageError(error)) throw error
    throw new UsageError([(error as Error).message, ...notes].join('\n'))
  }
}
