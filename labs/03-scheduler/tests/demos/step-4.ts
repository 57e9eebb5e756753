import type { Taint, Toleration } from '#kit/api/objects.ts'
import { toleratesTaints } from '#scheduler/filters/taints.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'
import { nodeInfo, pod, reasonsOf, UNTOLERATED, withoutNameOf } from '../fixtures.ts'

const FOR_DATABASE: Taint = { key: 'team', value: 'db', effect: 'NoSchedule' }
const FOR_MAIL: Taint = { key: 'team', value: 'mail', effect: 'NoSchedule' }
const REPAIR: Taint = { key: 'repair', effect: 'NoSchedule' }
const OFFLINE: Taint = { key: 'offline', effect: 'NoExecute' }
const SLOW: Taint = { key: 'slow', effect: 'PreferNoSchedule' }

interface Attempt {
  /** It continues "a node that". */
  readonly node: string
  readonly taints: readonly Taint[]
  readonly tolerations: readonly Toleration[]
  /** The taint with which the administrator means to keep this pod away. */
  readonly barrier?: Taint
}

export const demo: FigureDemo = {
  about: "The shop's database tolerates the taint team=db:NoSchedule. In each row, only one node has room for it.",
  lanes: ['the node', 'its taints', 'the database'],
  tests: [
    'a toleration matches a taint with the same key',
    'a taint keeps away pods',
    'NoExecute keeps pods away too',
    'all taints must be tolerated',
  ],
  play(show) {
    const nodes = [
      { node: 'is open to all', taints: [] },
      { node: 'is kept for databases', taints: [FOR_DATABASE] },
      { node: 'is kept for mail', taints: [FOR_MAIL], barrier: FOR_MAIL },
      { node: 'is a little slow', taints: [SLOW] },
      { node: 'has lost its network', taints: [OFFLINE], barrier: OFFLINE },
      { node: 'is about to be switched off', taints: [FOR_DATABASE, REPAIR], barrier: REPAIR },
    ]
    const tolerations = [{ ...FOR_DATABASE, operator: 'Equal' }]
    const rows = nodes.map((each) => place(each.node, "The shop's database", { ...each, tolerations }))
    return showRows(show, rows, "The shop's database runs only on nodes that are meant for it.")
  },
}

export const patterns: FigureDemo = {
  about: 'In each row, a pod of the shop has different tolerations, and only one node has room for it.',
  lanes: ['the pod tolerates', "the node's taints", 'the pod'],
  tests: [
    'a toleration matches a taint with the same key',
    'a toleration with operator Exists',
    'a missing value is the same',
    'a toleration without an effect',
    'a taint keeps away pods',
  ],
  play(show) {
    const reserved = { node: 'is kept for databases', taints: [FOR_DATABASE] }
    const inRepair = { node: 'is being repaired', taints: [REPAIR] }
    const offline = { node: 'has lost its network', taints: [OFFLINE] }
    const attempts: Attempt[] = [
      { ...reserved, tolerations: [], barrier: FOR_DATABASE },
      { ...reserved, tolerations: [{ key: 'team', value: 'db' }] },
      { ...reserved, tolerations: [{ key: 'team', operator: 'Exists' }] },
      { ...reserved, tolerations: [{ key: 'team' }], barrier: FOR_DATABASE },
      { ...inRepair, tolerations: [{ key: 'team', operator: 'Exists' }], barrier: REPAIR },
      { ...inRepair, tolerations: [{ key: 'repair', value: '' }] },
      { ...offline, tolerations: [{ operator: 'Exists' }] },
      { ...offline, tolerations: [{ key: '', operator: 'Exists', effect: '' }] },
      { ...offline, tolerations: [{ operator: 'Exists', effect: 'NoSchedule' }], barrier: OFFLINE },
    ]
    const rows = attempts.map((each) => place(describeTolerations(each.tolerations), 'A pod of the shop', each))
    return showRows(show, rows, 'Each pod gets past exactly the taints that it tolerates.')
  },
}

function place(label: string, subject: string, { node, taints, tolerations, barrier }: Attempt): Row {
  const result = toleratesTaints(pod('shop', { tolerations: [...tolerations] }), nodeInfo('node-1', { taints }))
  const cells = [label, taints.map(describeTaint).join(' ') || 'none', result.fits ? 'runs there' : 'stays Pending']
  if (result.fits) return { cells, damage: barrier && `${subject} lands on a node that ${node}.` }
  if (!barrier) return { cells, damage: `${subject} stays Pending, although it may use the node that ${node}.` }
  if (withoutNameOf(barrier, reasonsOf(result)) === UNTOLERATED) return { cells }
  return {
    cells,
    damage: `${subject} waits because of ${describeTaint(barrier)}, but its event says "${reasonsOf(result)}".`,
  }
}

function describeTaint({ key, value, effect }: Taint): string {
  return `${key}${value ? `=${value}` : ''}:${effect}`
}

function describeTolerations(tolerations: readonly Toleration[]): string {
  const fields = tolerations.flatMap((toleration) => Object.entries(toleration))
  return fields.map(([name, value]) => `${name}=${value || '""'}`).join(' ') || 'nothing'
}
