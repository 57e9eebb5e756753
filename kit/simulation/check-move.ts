/**
 * Refuses a fault with a misspelt field or a wrong number. It would do nothing, and its test would pass for that
 * reason.
 */
import type { Fault, NetworkFaults } from './moves.ts'

const FIELDS: Readonly<Record<Fault['type'], readonly string[]>> = {
  crash: ['component', 'afterWrites', 'downMs'],
  stop: ['component'],
  start: ['component'],
  pause: ['component', 'ms'],
  network: ['component', 'faults', 'ms'],
  'break-watches': ['component', 'expired'],
  'cut-off': ['node', 'ms'],
  'power-off': ['node', 'ms'],
  'restore-node': ['node'],
  'exit-container': ['namespace', 'pod', 'container', 'exitCode'],
  action: ['name', 'value'],
  heal: [],
}

const SHARES: readonly (keyof NetworkFaults)[] = ['lostRequests', 'repeatedRequests', 'lostAnswers']
const DELAYS: readonly (keyof NetworkFaults)[] = ['delayMs', 'watchLagMs']
const AMOUNTS = ['ms', 'downMs', 'afterWrites', ...DELAYS]

export function checkFields(fault: Fault): void {
  const { type, ...fields } = fault
  if (!Object.hasOwn(FIELDS, type)) return
  check(`The move "${type}"`, fields, FIELDS[type])
  if (fault.type !== 'network') return
  if (!fault.faults) throw new Error('The move "network" needs the field "faults", such as { watchLagMs: 3000 }.')
  check('The "faults" of the move "network"', fault.faults, [...DELAYS, ...SHARES])
}

function check(subject: string, fields: object, known: readonly string[]): void {
  for (const [name, value] of Object.entries(fields)) {
    if (!known.includes(name)) {
      throw new Error(`${subject} cannot have the field "${name}". The fields are: ${known.join(', ') || 'none'}.`)
    }
    const isAmount = typeof value === 'number' && value >= 0
    if (AMOUNTS.includes(name) && !isAmount) {
      throw new RangeError(`${subject}: "${name}" must be a number from 0, not ${JSON.stringify(value)}.`)
    }
    if (SHARES.some((share) => share === name) && !(isAmount && value <= 1)) {
      throw new RangeError(`${subject}: "${name}" must be a share from 0 to 1, not ${JSON.stringify(value)}.`)
    }
  }
}
