/** `kubectl delete`. It waits until the objects are gone. */
import { fail, waitUntil } from '../program.ts'
import { command, type Kubectl } from './kubectl.ts'
import { SELECT_FLAGS, select } from './select.ts'
import { nameOf, type Target, typeName } from './types.ts'

const FORCE_WARNING =
  'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. ' +
  'The resource may continue to run on the cluster indefinitely.\n'
const POLICIES: Record<string, string> = {
  background: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
  true: 'Background',
  false: 'Orphan',
}

export const remove = command({
  usage: 'TYPE NAME…',
  flags:
    `${SELECT_FLAGS} field-selector= A|all-namespaces force now grace-period= cascade wait timeout= ` +
    'ignore-not-found',
  async run(kubectl) {
    const { args, io } = kubectl
    const propagationPolicy =
      POLICIES[args.get('cascade') ?? 'background'] ?? fail('--cascade must be "background", "foreground", or "orphan"')
    const seconds = args.has('now') ? 1 : (args.integer('grace-period') ?? -1)
    const isForced = args.has('force') && seconds <= 0
    const gracePeriodSeconds = isForced ? 0 : seconds < 0 ? undefined : Math.max(1, seconds)
    const timeoutMs = args.durationMs('timeout') || undefined
    if (isForced) io.err(FORCE_WARNING)
    const deleted: Target[] = []
    for (const target of await select(kubectl)) {
      await kubectl.attempt(async () => {
        await kubectl.request('DELETE', kubectl.pathOf(target), { body: { propagationPolicy, gracePeriodSeconds } })
        io.out(deletionLine(target, isForced))
        deleted.push(target)
      })
    }
    if (deleted.length === 0 && !kubectl.hasFailed && !args.has('ignore-not-found')) io.out('No resources found\n')
    if (args.get('wait') === 'false') return
    const left = () => deleted.filter((target) => !isGone(kubectl, target))
    if (!(await waitUntil(io, () => left().length === 0, timeoutMs)))
      fail(`timed out waiting for the condition on ${left().map(nameOf).join(', ')}`)
  },
})

export function deletionLine({ resource, object }: Target, isForced = false): string {
  const { name, namespace } = object.metadata ?? {}
  const place = namespace ? ` from ${namespace} namespace` : ''
  return `${typeName(resource)} "${name}" ${isForced ? 'force deleted' : 'deleted'}${place}\n`
}

/** Another object may have the name by now. */
export function isGone(kubectl: Kubectl, target: Target): boolean {
  return kubectl.peek(target)?.metadata?.uid !== target.object.metadata?.uid
}
