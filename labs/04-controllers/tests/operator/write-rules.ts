/** What must be true at each write, and how a write reads in the timeline. */
import { hostOf, WEBSITES, type Website } from '#controllers/given/operator/website.ts'
import { type ConfigMap, type Deployment, objectKey, type Stored } from '#kit/api/objects.ts'
import type { Write } from '#simulation/journal.ts'
import type { SimulatedDns } from './dns.ts'

/** The finalizer of another controller, which the tests play. */
export const OTHER_FINALIZER = 'tests.example.org/backup'

/** Returns a function that must see all writes, and says what is wrong with one. */
export function createWriteRules(dns: SimulatedDns): (write: Write) => string | undefined {
  /** The spec of each generation of each Website, by "uid generation". */
  const specs = new Map<string, Website['spec']>()
  /** All values that children have ever had. */
  const applied = new Set<string>()

  function claimProblem({ metadata, status }: Stored<Website>): string | undefined {
    const key = objectKey({ metadata })
    const spec = specs.get(`${metadata.uid} ${status?.observedGeneration}`)
    const claim = `The status of the Website ${key} says observedGeneration: ${status?.observedGeneration}`
    if (!spec) return `${claim}, but it never had this generation.`
    if (!applied.has(`${key} html ${spec.html}`))
      return `${claim}, but the page of that generation is not in the ConfigMap yet.`
    if (applied.has(`${key} replicas ${spec.replicas}`)) return undefined
    return `${claim}, but the replicas of that generation are not in the Deployment yet.`
  }

  return (write) => {
    const key = objectKey({ metadata: write })
    if (write.resource === 'configmaps') applied.add(`${key} html ${(write.after as ConfigMap)?.data?.['index.html']}`)
    if (write.resource === 'deployments') applied.add(`${key} replicas ${(write.after as Deployment)?.spec?.replicas}`)
    if (write.resource !== WEBSITES.plural) return undefined

    const [before, after] = [write.before, write.after] as (Stored<Website> | undefined)[]
    if (after) specs.set(`${after.metadata.uid} ${after.metadata.generation}`, after.spec)
    const [had, has] = [before, after].map((website) => website?.metadata.finalizers?.includes(OTHER_FINALIZER))
    if (write.by === 'operator' && had && !has)
      return (
        `The operator has removed the finalizer ${OTHER_FINALIZER} from the Website ${key}. ` +
        'It belongs to another controller.'
      )
    const [record] = after ? [] : dns.recordsOf(hostOf({ metadata: write }))
    if (record)
      return (
        `The Website ${key} is gone, and its DNS record ${record.host} → ${record.address} still exists. ` +
        'Nothing will remind anybody of it.'
      )
    const claimed = after?.status?.observedGeneration
    const isNewClaim = write.by === 'operator' && claimed && claimed !== before?.status?.observedGeneration
    const problem = isNewClaim ? claimProblem(after) : undefined
    return problem && `${problem} A user who waits for this status would go on too early.`
  }
}

/** "updates Website default/shop: finalizers are ["example.com/dns"]" */
export function describeWebsiteWrite({ verb, before, after, request }: Write): string {
  const object = (after ?? before)!
  // The API server deletes a marked object within the write that removes its last finalizer.
  if (!after && request && request.method !== 'DELETE') {
    return `removes the last finalizer of ${object.kind} ${objectKey(object)}`
  }
  const action = `${verb}s ${object.kind} ${objectKey(object)}`
  if (!before || !after) return action
  const partsOf = ({ metadata: { finalizers = [], ownerReferences }, data, spec, status }: typeof object) => ({
    finalizers,
    ownerReferences,
    data,
    spec,
    status,
  })
  const old: Record<string, unknown> = partsOf(before)
  const changes = Object.entries(partsOf(after)).flatMap(([part, value]) => {
    const text = JSON.stringify(value)
    if (text === JSON.stringify(old[part])) return []
    return text === undefined || text.length > 90 ? part : `${part} = ${text}`
  })
  return `${action}: ${changes.join(', ') || 'metadata'}`
}
