/** The flags on which a cluster's data depends. A start that lacks one says so, and the record keeps it. */
import { relative } from 'node:path'
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { commandOf, nameOfFlag, recordedStart, recordFile, type TypedStart } from '#cluster/processes/start-command.ts'

interface DataFlag {
  readonly flag: RegExp
  /** What happens without it. */
  readonly harm: string
  /** With one of these flags, a start would refuse it. */
  readonly excludedBy?: RegExp
}

const DATA_FLAGS: readonly DataFlag[] = [
  { flag: /^--encryption-provider-config /, harm: 'encrypted objects cannot be read, and new ones are not encrypted' },
  { flag: /^--etcd-endpoints /, harm: 'the objects in that etcd are missing' },
  { flag: /^--nodes [3-9]$/, harm: 'only two nodes run, and pods with volumes on the others cannot start' },
  {
    flag: /^--ip-family dual$/,
    harm: 'the IPv6 addresses of Services do not work',
    excludedBy: /^--(small|proxy-mode ipvs|runtime containerd|runtime cri-o)/,
  },
]

export interface CompletedStart {
  /** What to record, and to recommend. */
  readonly start: TypedStart
  /** Undefined if nothing was lacking. */
  readonly warning?: string
}

/** A flag that is typed with another value is not lacking. */
export function withDataFlags(directory: ClusterDirectory, typed: TypedStart): CompletedStart {
  const lacking = recordedStart(directory).flags.flatMap((flag) => {
    const rule = DATA_FLAGS.find((each) => each.flag.test(flag))
    const isOverruled = typed.flags.some(
      (each) => nameOfFlag(each) === nameOfFlag(flag) || rule?.excludedBy?.test(each),
    )
    return rule && !isOverruled ? [{ flag, harm: rule.harm }] : []
  })
  if (lacking.length === 0) return { start: typed }
  const start = { ...typed, flags: [...typed.flags, ...lacking.map(({ flag }) => flag)] }
  const lines = [
    ...lacking.map(({ flag, harm }) => `This start lacks ${flag}, which the cluster had before. So ${harm}.`),
    `Stop the cluster, and start it with: ${commandOf(start)}`,
    `If the change is intended, delete ${relative(process.cwd(), recordFile(directory))} to end this warning.`,
  ]
  return { start, warning: lines.join('\n') }
}
