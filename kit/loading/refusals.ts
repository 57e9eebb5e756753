/**
 * Tells which failures in a component's log mean that the API server or the kernel refuses a result of its code.
 *
 * Right code fails, too: an object is deleted during a request, a quota is used up, or a node restarts. So a failure
 * counts at once only if the request itself is wrong. If it may come from a race, it counts when it keeps coming back.
 */
import { StatusError } from '#kit/api/status-error.ts'
import { describeError } from '#kit/contracts/log.ts'

export type Refuser = 'api-server' | 'kernel'

interface Refusal {
  readonly by: Refuser
  readonly mayBeRace: boolean
}

/** A race is over after this time and this many attempts. */
const RACE_MS = 2_000
const RACE_ATTEMPTS = 2
/** After such a pause, the same failure belongs to another race. */
const PAUSE_MS = 15_000
const MAX_REMEMBERED = 1_000

/** The status codes for a request that is wrong in itself. */
const WRONG_REQUEST = [400, 405, 413, 415, 422]
/** The user's own policies refuse right requests, too. */
const BY_POLICY = /admission webhook|ValidatingAdmissionPolicy/
const WITHOUT_PERMISSION = /cannot (create|update|patch|delete) resource/
/** kube-proxy has tried the rules of this Service on their own, so the node is not the cause. */
const SERVICE_LEFT_OUT = /^this node refuses the rules of /
/** The answer of a real kernel names the line. Without one, the node could not be reached. */
const REAL_KERNEL = /^(ip6?tables-restore|nft) .* exited with \d+: .*(\bline:? \d+|:\d+:[\d-]+: Error)/s
const REAL_IPVS = /^ipvsadm --restore in \S+ failed: \S/
const SIMULATED_KERNEL =
  /[\\/]06-kube-proxy[\\/]given[\\/](iptables-|ipvs[\\/]virtual-server|memory-iptables|rule-words|small[\\/]simulated-)/

/** Returns a function that gets each logged failure, and says who has refused, if the failure counts. */
export function createRefusalFilter(nowMs: () => number): (message: string, cause: unknown) => Refuser | undefined {
  const races = new Map<string, { firstMs: number; lastMs: number; attempts: number }>()
  return (message, cause) => {
    const refusal = refusalOf(message, cause)
    if (!refusal?.mayBeRace) return refusal?.by
    if (races.size >= MAX_REMEMBERED) races.clear()
    const key = `${message}: ${describeError(cause)}`
    const known = races.get(key)
    const { firstMs, attempts } = known && nowMs() - known.lastMs < PAUSE_MS ? known : { firstMs: nowMs(), attempts: 0 }
    races.set(key, { firstMs, lastMs: nowMs(), attempts: attempts + 1 })
    return attempts >= RACE_ATTEMPTS && nowMs() - firstMs >= RACE_MS ? refusal.by : undefined
  }
}

function refusalOf(message: string, cause: unknown): Refusal | undefined {
  if (SERVICE_LEFT_OUT.test(message)) return { by: 'kernel', mayBeRace: false }
  if (cause instanceof StatusError) return refusalOfRequest(cause)
  // A node that has restarted has lost chains, and refuses the next change of them.
  return isOfKernel(cause) ? { by: 'kernel', mayBeRace: true } : undefined
}

function refusalOfRequest({ code, reason, message }: StatusError): Refusal | undefined {
  if (BY_POLICY.test(message)) return undefined
  // An object that was replaced by one of the same name has another uid.
  if (WRONG_REQUEST.includes(code)) return { by: 'api-server', mayBeRace: message.includes('metadata.uid') }
  return reason === 'Conflict' || WITHOUT_PERMISSION.test(message) ? { by: 'api-server', mayBeRace: true } : undefined
}

function isOfKernel(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  const thrownAt = /^ +at .*/m.exec(error.stack ?? '')?.[0] ?? ''
  const isSimulated = error.name === 'Error' && SIMULATED_KERNEL.test(thrownAt)
  return isSimulated || REAL_KERNEL.test(error.message) || REAL_IPVS.test(error.message) || isOfKernel(error.cause)
}
