/**
 * The part of a report that shows the moment of a failure: the objects as they are stored, what the learner's code has
 * been told of them, and its last write to the object concerned. The timeline tells only what has changed.
 */
import type {
  ApiObject,
  EndpointSlice,
  Lease,
  Node,
  Pod,
  ReplicaSet,
  Service,
  ServicePort,
  Stored,
} from '#kit/api/objects.ts'
import { controllerOf } from '#kit/api/objects.ts'
import { titleOf } from './describe-change.ts'
import type { FullFinding } from './finding.ts'
import type { SentWrite } from './last-write.ts'
import { seconds } from './timeline.ts'

type AnyObject = Stored<ApiObject>
type Fields = Readonly<Record<string, unknown>>

const SHOWN_OBJECTS = 8
const MAX_BODY_LENGTH = 600
/** An update repeats these fields of the stored object, and no rule is about them. */
const UNCHANGING = ['creationTimestamp', 'generation', 'managedFields']
/** The same is true of the fields that admission adds to a pod. */
const FROM_ADMISSION = /^(serviceAccount(Name)?|volumes|volumeMounts|tolerations|priority|preemptionPolicy)$/
/** So many characters of a uid tell two objects with one name apart. */
const UID_LENGTH = 4

/** The fields that the rules of the steps are about, by kind. Those that an object lacks are left out. */
const FIELDS: Readonly<Record<string, (object: never) => Fields>> = {
  Node: ({ metadata, spec, status }: Node) => ({
    Ready: readyOf(status) ?? 'missing',
    unschedulable: spec?.unschedulable,
    labels: pairs(metadata?.labels),
    allocatable: pairs(status?.allocatable),
  }),
  Pod: ({ metadata, spec, status }: Pod) => ({
    node: spec?.nodeName ?? 'none',
    phase: status?.phase,
    Ready: readyOf(status),
    podIP: status?.podIP,
    labels: pairs(metadata?.labels),
    nodeSelector: pairs(spec?.nodeSelector),
    requests: spec?.containers.flatMap(({ resources }) => pairs(resources?.requests) || []).join(' + '),
  }),
  Lease: ({ spec }: Lease) => ({ renewTime: spec?.renewTime }),
  ReplicaSet: workloadFields,
  Deployment: workloadFields,
  Service: ({ spec }: Service) => ({
    clusterIP: spec?.clusterIP,
    selector: pairs(spec?.selector) || 'none',
    ports: spec?.ports?.map(describePort).join(' '),
  }),
  EndpointSlice: ({ metadata, ports, endpoints }: EndpointSlice) => ({
    service: metadata?.labels?.['kubernetes.io/service-name'],
    ports: JSON.stringify(ports),
    endpoints: JSON.stringify(endpoints),
  }),
}

export function describeLastWrite({ request, body, atMs, target, refusal, stored }: SentWrite): string {
  const lines = [
    request,
    shortJson(body),
    refusal && `It was refused. ${refusal}`,
    stored && `The API server already has, in its own form: ${shortJson(stored)}`,
  ]
  const object = target ? `to ${titleOf({ kind: target.kind, metadata: target })}` : 'until then'
  return [`Your last write ${object}, at ${seconds(atMs)}:`, ...lines.filter(Boolean)].join('\n')
}

export function describeDroppedFields(fields: ReadonlySet<string>): string {
  return ['The API server has dropped fields of your writes. Are they misspelt?', ...fields].join('\n- ')
}

function shortJson(value: unknown): string {
  // Only a stored pod has a uid. In a new pod or a template, the learner's code has written these fields itself.
  const { kind, metadata } = Object(value) as ApiObject
  const isStoredPod = kind === 'Pod' && metadata?.uid !== undefined
  const isLeftOut = (field: string) => UNCHANGING.includes(field) || (isStoredPod && FROM_ADMISSION.test(field))
  const json = JSON.stringify(value, (field, part) => (isLeftOut(field) ? undefined : part)) ?? ''
  // A status comes last, so the middle is left out.
  const half = MAX_BODY_LENGTH / 2
  return json.length > MAX_BODY_LENGTH ? `${json.slice(0, half)} … ${json.slice(-half)}` : json
}

/**
 * The objects that the finding names come first. Then follow their pods, and what else they own.
 *
 * @param told what lists and watch events have shown
 * @param read what the answers to `get` have shown
 */
export function describeObjects(
  finding: FullFinding,
  stored: AnyObject[],
  told: AnyObject[],
  read: AnyObject[],
): string {
  const withUid = (objects: AnyObject[], { metadata }: AnyObject) =>
    objects.find((each) => each.metadata.uid === metadata.uid)
  const words = finding.message.split(/[^\w-]+/)
  const rankOf = ({ metadata: { uid, name } }: AnyObject) =>
    Number(finding.about?.id.startsWith(uid) ?? false) + Number(words.includes(name))
  const all = [...stored, ...told.filter((object) => !withUid(stored, object))]
  const named = all.filter((object) => rankOf(object) > 0).sort((a, b) => rankOf(b) - rankOf(a))
  const related = all.filter((object) => named.some((other) => belongsTo(object, other)))
  const shown = [...new Set([...named, ...related, ...all])].slice(0, SHOWN_OBJECTS)
  const lines = shown.map((object) => {
    const title = `${titleOf(object)} (uid ${object.metadata.uid.slice(0, UID_LENGTH)})`
    return `${title}: ${compare(withUid(stored, object), withUid(told, object), withUid(read, object))}`
  })
  if (all.length > shown.length) lines.push(`and ${all.length - shown.length} more`)
  return ['The objects at that moment:', ...lines].join('\n- ')
}

/** Whether the other object is its node or its owner. */
function belongsTo(object: AnyObject, { kind, metadata }: AnyObject): boolean {
  if (kind === 'Node' && (object as Pod).spec?.nodeName === metadata.name) return true
  const owners = object.metadata.ownerReferences
  // The learner's code can write a field of any shape.
  return Array.isArray(owners) && owners.some((owner) => owner?.uid === metadata.uid)
}

/** "node node-1, phase Pending. Your last list or event had node none." */
function compare(stored: AnyObject | undefined, told: AnyObject | undefined, read: AnyObject | undefined): string {
  const is: Fields = stored ? fieldsOf(stored) : { is: 'gone' }
  const list = (fields: Fields, names: string[]) => names.map((name) => `${name} ${fields[name] ?? 'unset'}`).join(', ')
  const now = list(is, Object.keys(is))
  const seen = told ?? read
  if (!seen) return `${now}. No list or event has shown it to you.`
  const known = fieldsOf(seen)
  const outdated = Object.keys({ ...(stored ? is : {}), ...known }).filter((name) => is[name] !== known[name])
  if (outdated.length === 0) return now
  return `${now}. Your last ${told ? 'list or event' : 'get'} had ${list(known, outdated)}.`
}

function fieldsOf(object: AnyObject): Fields {
  try {
    const owner = controllerOf(object)
    const fields = {
      ...FIELDS[String(object.kind)]?.(object as never),
      owner: owner && `${owner.kind} ${owner.name} (uid ${owner.uid?.slice(0, UID_LENGTH)})`,
      deletionTimestamp: object.metadata.deletionTimestamp && 'set',
    }
    return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined && value !== ''))
  } catch {
    // The learner's code can write a field of any shape.
    return { is: 'malformed' }
  }
}

/** "80→8080", "dns:53/UDP→5353" */
function describePort({ name, port, protocol = 'TCP', targetPort = port }: ServicePort): string {
  return `${name ? `${name}:` : ''}${port}${protocol === 'TCP' ? '' : `/${protocol}`}→${targetPort}`
}

function workloadFields({ spec, status }: ReplicaSet): Fields {
  return { image: spec?.template?.spec?.containers[0]?.image, replicas: spec?.replicas, status: pairs(status) }
}

function readyOf(status: Pod['status'] | Node['status']): string | undefined {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status
}

/** "cpu=1 memory=1Gi" */
function pairs(fields: object = {}): string {
  return Object.entries(fields)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ')
}
