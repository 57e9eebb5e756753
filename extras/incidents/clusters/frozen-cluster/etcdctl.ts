/** The commands of etcdctl for maintenance. Each change is an action of the cluster, so it replays. */
import type { Fault } from '#simulation/moves.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import { table } from '#simulation/terminal/columns.ts'
import { fail } from '#simulation/terminal/program.ts'
import type { Command } from '#simulation/terminal/terminal.ts'
import { type EtcdSpace, QUOTA_BYTES } from './etcd-space.ts'

const ALARM = 'memberID:1 alarm:NOSPACE\n'
const size = (bytes: number) => `${Math.round(bytes / 1000)} kB`

export function maintenanceActions(space: EtcdSpace): NonNullable<ClusterOptions['actions']> {
  return {
    compact: (revision) => space.compact(Math.min(revision, space.revision)),
    defragment: () => space.defragment(),
    disarm() {
      space.hasAlarm = false
    },
  }
}

/** Undefined for a move that these commands cannot make. */
export function describeMaintenance(move: Fault): string | undefined {
  if (move.type !== 'action' || !Number.isInteger(move.value ?? 0)) return undefined
  if (move.name === 'compact') return `You compact the history of etcd up to revision ${move.value ?? 0}.`
  if (move.name === 'defragment') return 'You defragment etcd.'
  return move.name === 'disarm' ? 'You disarm the alarm of etcd.' : undefined
}

export function maintenanceCommands(space: EtcdSpace): Record<string, Command> {
  const compact: Command = async (args, { cluster, out }) => {
    const revision = Number(
      args.find((arg) => /^\d+$/.test(arg)) ??
        fail('Usage: etcdctl compact REVISION. `etcdctl endpoint status` shows the present one.'),
    )
    if (revision > space.revision) fail('Error: etcdserver: mvcc: required revision is a future revision')
    await cluster.play({ type: 'action', name: 'compact', value: revision })
    out(`compacted revision ${revision}\n`)
    return 0
  }
  return {
    'etcdctl endpoint status'(args, { out }) {
      const { fileBytes, usedBytes, revision, hasAlarm } = space
      const status = { header: { revision }, dbSize: fileBytes, dbSizeInUse: usedBytes, dbSizeQuota: QUOTA_BYTES }
      const row = [
        'etcd-1',
        size(fileBytes),
        size(usedBytes),
        size(QUOTA_BYTES),
        revision,
        hasAlarm ? 'alarm:NOSPACE' : '',
      ]
      if (args.some((arg) => arg.endsWith('json'))) out(`${JSON.stringify([{ Endpoint: 'etcd-1', Status: status }])}\n`)
      else out(table([['ENDPOINT', 'DB SIZE', 'IN USE', 'QUOTA', 'REVISION', 'ERRORS'], row]))
      return 0
    },
    'etcdctl alarm list'(_args, { out }) {
      if (space.hasAlarm) out(ALARM)
      return 0
    },
    async 'etcdctl alarm disarm'(_args, { cluster, out }) {
      if (space.hasAlarm) out(ALARM)
      await cluster.play({ type: 'action', name: 'disarm' })
      return 0
    },
    'etcdctl compact': compact,
    'etcdctl compaction': compact,
    async 'etcdctl defrag'(_args, { cluster, out }) {
      await cluster.play({ type: 'action', name: 'defragment' })
      out('Finished defragmenting etcd member[etcd-1]\n')
      return 0
    },
  }
}
