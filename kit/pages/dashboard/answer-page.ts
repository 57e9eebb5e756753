/** Carries out what the page asks for, with the rights of the kubeconfig. */
import type { ApiObject, CoreEvent, Pod } from '#kit/api/objects.ts'
import { resourcePath, resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { counted } from '#kit/counted.ts'
import { yamlText } from '#kit/yaml.ts'
import type { Details, ObjectAddress, PageRequest } from './page-requests.ts'
import type { Processes } from './processes.ts'

/** Lines of a log. */
const SHOWN_LINES = 200
export const REMOTE_JOURNEY = 'Only a cluster of this machine records the journeys of its pods.'

export type PageResponse = Details | { readonly text: string }

/** @param processes of the cluster if they can be reached from here */
export async function answerPage(
  request: PageRequest,
  client: ApiClient,
  processes: Processes | undefined,
): Promise<PageResponse> {
  switch (request.do) {
    case 'details':
      return {
        ...(await detailsOf(request, client)),
        whyNoJourney: processes ? processes.whyNoJourneys() : REMOTE_JOURNEY,
      }
    case 'logs': {
      const path = resourcePath(resources.pods, { ...request, subresource: 'log' })
      const query = new URLSearchParams({ container: request.container, tailLines: String(SHOWN_LINES) })
      return { text: String((await client.raw('GET', `${path}?${query}`)) ?? '') }
    }
    case 'delete':
      await client.delete(resources.pods, request)
      return { text: `The pod ${request.name} is being deleted.` }
    case 'scale':
      await client.patch(
        resources[request.resource],
        { ...request, subresource: 'scale' },
        'application/merge-patch+json',
        {
          spec: { replicas: request.replicas },
        },
      )
      return {
        text: `${request.name} in the namespace ${request.namespace} gets ${counted(request.replicas, 'replica')}.`,
      }
    case 'kill':
      return { text: await reached(processes).kill(request.component) }
    case 'cut':
    case 'heal':
      return { text: await reached(processes)[request.do](request.component) }
    case 'switch-off':
      return { text: await reached(processes).switchOff(request.node) }
    case 'switch-on':
      return { text: await reached(processes).switchOn(request.node) }
    case 'component-log':
      return { text: reached(processes).log(request.component).split('\n').slice(-SHOWN_LINES).join('\n') }
  }
}

function reached(processes: Processes | undefined): Processes {
  if (processes) return processes
  throw new Error('This cluster runs on another machine: only its API can be reached.')
}

async function detailsOf({ resource, namespace, name }: ObjectAddress, client: ApiClient): Promise<Details> {
  const { kind } = resources[resource]
  const [object, events] = await Promise.all([
    client.get<ApiObject>(resources[resource], { namespace, name }),
    client.list<CoreEvent>(resources.coreEvents, {
      namespace: namespace || undefined,
      fieldSelector: `involvedObject.kind=${kind},involvedObject.name=${name}`,
    }),
  ])
  const { managedFields: _long, ...metadata } = object.metadata
  return {
    text: yamlText({ ...object, metadata }),
    events: events.items
      .filter((event) => isAbout(event, object))
      .map(({ type, reason = '', message = '', count }) => ({
        isWarning: type === 'Warning',
        reason,
        message,
        count: count ?? 1,
      })),
    containers: resource === 'pods' ? containersOf(object as Pod) : [],
    replicas: (object as { spec?: { replicas?: number } }).spec?.replicas,
  }
}

/** An earlier object may have had the same name, as the pods of a StatefulSet do. */
function isAbout({ involvedObject }: CoreEvent, { metadata }: ApiObject): boolean {
  const uid = involvedObject?.uid
  // A kubelet gives its node's name in the place of the uid, and knows a static pod by another uid than its mirror has.
  const known = [metadata?.uid, metadata?.name, metadata?.annotations?.['kubernetes.io/config.mirror']]
  return !uid || known.includes(uid)
}

function containersOf({ spec }: Pod): string[] {
  return [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].map(({ name }) => name)
}
