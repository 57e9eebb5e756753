/**
 * The *outcome* of a scenario: what the controllers have made of the cluster when the scenario ends. It is a list of
 * facts, such as `Deployment live/d status.replicas: 4`, with one for each field that controllers write, and one for
 * each different Event.
 *
 * Two right controller managers send different writes, depending on their timing, but reach the same outcome. So the
 * facts leave out whatever depends on chance: times, ids, addresses, hashes, and the ends of generated names.
 */
import type { ApiObject, CoreEvent, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'

export const OUTCOMES = 'kube-controller-manager-outcomes.jsonl'

export interface Outcome {
  readonly scenario: string
  readonly facts: readonly string[]
}

export const KINDS = [
  'namespaces',
  'nodes',
  'pods',
  'endpoints',
  'endpointSlices',
  'configMaps',
  'secrets',
  'serviceAccounts',
  'replicationControllers',
  'replicaSets',
  'deployments',
  'daemonSets',
  'statefulSets',
  'controllerRevisions',
  'jobs',
  'cronJobs',
  'horizontalPodAutoscalers',
  'podDisruptionBudgets',
  'resourceQuotas',
  'persistentVolumes',
  'persistentVolumeClaims',
  'clusterRoles',
] as const

const WRITTEN_BY_CONTROLLERS =
  /^(metadata\.(labels|annotations|finalizers|ownerReferences|deletionTimestamp)|spec\.(replicas|taints|podCIDR|volumeName|claimRef|hostname|subdomain|tolerations)|status|subsets|endpoints|ports|rules|revision|data\.(ca\.crt|token|namespace))/
const LEFT_OUT = /(\.resourceVersion|\.uid|last-change-trigger-time)$|^status\.(nodeInfo|daemonEndpoints)/
/** A hash of a template, or the end of a generated name. Their alphabet has no vowels. */
const HASH = /(?<=^|-)[b-df-hj-np-tv-z0-9]{8,10}(?=$|[-\s".,])/g
const GENERATED_END = /-([b-df-hj-np-tv-z0-9]{5})(?=$|[\s".,\]])/g

export async function factsOf(client: ApiClient): Promise<string[]> {
  const lists = await Promise.all(KINDS.map((kind) => client.list<ApiObject>(resources[kind])))
  const objects = lists.flatMap(({ items }) => items).filter(belongsToScenario)
  const { items: events } = await client.list<CoreEvent>(resources.coreEvents)
  return [...objects.flatMap(factsOfObject), ...new Set(events.map(factOfEvent))].sort()
}

/** A new cluster already has some objects. */
export function belongsToScenario({ kind, metadata }: Stored<ApiObject>): boolean {
  const namespace = kind === 'Namespace' ? metadata.name : metadata.namespace
  return namespace ? namespace === 'live' : !metadata.labels?.['kubernetes.io/bootstrapping']
}

function factsOfObject(object: Stored<ApiObject>): string[] {
  const subject = `${object.kind} ${comparable(object.metadata.name)}`
  const fields = leavesOf(object, '').filter(([path]) => WRITTEN_BY_CONTROLLERS.test(path) && !LEFT_OUT.test(path))
  return [
    subject,
    ...fields.map(([path, value]) => `${subject} ${path}: ${path.startsWith('data.') ? '<data>' : comparable(value)}`),
  ]
}

function factOfEvent({ involvedObject: { kind, name = '' }, type, reason, message = '' }: CoreEvent): string {
  // Whether similar Events are combined depends on how many came before.
  const text = message.replace('(combined from similar events): ', '')
  return `Event ${kind} ${comparable(name)} ${type} ${reason}: ${comparable(text)}`
}

/** The paths and values of all fields. The order of a list does not count, and a condition is named by its type. */
function leavesOf(value: unknown, path: string): [path: string, value: string][] {
  if (value === null || value === undefined) return []
  if (Array.isArray(value)) return value.flatMap((item) => leavesOf(item, `${path}[${item?.type ?? ''}]`))
  if (typeof value !== 'object') return [[path, String(value)]]
  return Object.entries(value).flatMap(([field, inner]) => leavesOf(inner, path ? `${path}.${field}` : field))
}

function comparable(text: string): string {
  return text
    .replace(/[0-9a-f]{8}-[0-9a-f-]{27}/g, '<uid>')
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, '<time>')
    .replace(/\b10\.244\.\d+\.\d+\b(?!\/)/g, '<ip>')
    .replace(HASH, '<hash>')
    .replace(GENERATED_END, '-<generated>')
}
