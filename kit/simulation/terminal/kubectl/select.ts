/** Which objects a command means: `pods`, `pod a b`, `pod/a svc/b`, `-l app=web`, `--all`, or those of a manifest. */
import { selectorText } from '#apiserver/given/tables/columns.ts'
import type { ApiObject, LabelSelector, Pod } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { findContainer } from '#kubelet/given/sync/pod-containers.ts'
import { readManifest } from '../../read-manifest.ts'
import { fail, readInput, similarFile } from '../program.ts'
import type { Kubectl } from './kubectl.ts'
import { findResources, servedResources, type Target } from './types.ts'

export const SELECT_FLAGS = 'l|selector= f|filename= all'

/** One object, or all of a type that the selectors match. */
export interface Wanted {
  readonly resource: Resource
  readonly name?: string | undefined
  /** "" for all namespaces. */
  readonly namespace: string
}

export async function wantedBy(kubectl: Kubectl, words: readonly string[]): Promise<Wanted[]> {
  const { args, io } = kubectl
  if (args.has('filename')) {
    const targets = await readManifests(kubectl)
    return targets.map(({ resource, object: { metadata } }) => ({
      resource,
      name: metadata?.name ?? fail('resource name may not be empty'),
      namespace: metadata?.namespace ?? '',
    }))
  }
  const [
    first = fail('You must specify the type of resource, such as pods. "kubectl api-resources" lists them.'),
    ...names
  ] = words
  if (words.some((word) => word.includes('/') !== first.includes('/')))
    fail('name all objects as TYPE/NAME, or give one type and then names')
  const pairs = first.includes('/')
    ? words.map((word) => word.split('/'))
    : names.length > 0
      ? names.map((name) => [first, name])
      : [[first]]
  const namespace = args.has('all-namespaces') ? '' : kubectl.namespace
  return pairs.flatMap(([types = '', name]) => {
    if (name === '') fail('resource name may not be empty')
    if (name && (args.has('selector') || args.has('all'))) fail('name cannot be provided when a selector is specified')
    return findResources(io.cluster, types).map((resource) => {
      if (name && !namespace && resource.namespaced)
        fail('a resource cannot be retrieved by name across all namespaces')
      return { resource, name, namespace }
    })
  })
}

export function selectors({ args }: Kubectl): Record<string, string | undefined> {
  return { labelSelector: args.get('selector'), fieldSelector: args.get('field-selector') }
}

/**
 * Fetches the objects. One that is missing is told, and left out.
 *
 * @param typeMeansAll otherwise, a type without a name needs `--all` or a selector
 */
export async function select<T = ApiObject>(
  kubectl: Kubectl,
  words = kubectl.args.words,
  typeMeansAll = false,
  ignoresMissing = kubectl.args.has('ignore-not-found'),
): Promise<Target<T>[]> {
  const { args } = kubectl
  const targets: Target<T>[] = []
  for (const { resource, name, namespace } of await wantedBy(kubectl, words)) {
    if (!name && !typeMeansAll && !['all', 'selector', 'field-selector'].some((flag) => args.has(flag)))
      fail('resource(s) were provided, but no name was specified')
    const objects = await kubectl.attempt(async () => {
      if (!name) return kubectl.list<T>(resource, namespace, selectors(kubectl))
      const request = kubectl.request<T>('GET', kubectl.path(resource, name, namespace))
      return [await (ignoresMissing ? unlessMissing(request) : request)]
    })
    for (const object of objects ?? []) if (object) targets.push({ resource, object })
  }
  return targets
}

/** The objects of `-f`, each with its namespace. */
export async function readManifests(kubectl: Kubectl): Promise<Target[]> {
  const { args, io } = kubectl
  if (!args.has('filename')) fail(`name the file with -f, as in: -f ${args.words[0] ?? 'web.yaml'}`)
  const targets: Target[] = []
  for (const given of args.list('filename')) {
    const path = given.replace(/^\.\/|\/$/g, '')
    const inFolder = [...io.files.keys()].filter(
      (file) => file === path || file.replace(/\/[^/]+\.(ya?ml|json)$/, '') === path,
    )
    if (inFolder.length === 0 && path !== '-') fail(`the path "${given}" does not exist${similarFile(io, path)}`)
    for (const file of path === '-' ? [path] : inFolder.sort()) {
      for (const object of readManifest(await readInput(io, file), file === '-' ? 'STDIN' : file))
        await kubectl.attempt(async () => targets.push(targetOf(kubectl, object, file)))
    }
  }
  return targets.length > 0 || kubectl.hasFailed ? targets : fail('no objects passed')
}

function targetOf({ args, io, namespace }: Kubectl, object: ApiObject, file: string): Target {
  const { kind, apiVersion, metadata } = object
  const resource = servedResources(io.cluster).find((each) => each.kind === kind && apiVersionOf(each) === apiVersion)
  if (!resource)
    fail(`no matches for kind "${kind}" in version "${apiVersion}" from "${file}"\nensure CRDs are installed first`)
  if (!resource.namespaced) return { resource, object }
  if (args.has('namespace') && (metadata?.namespace ?? namespace) !== namespace) {
    fail(
      `the namespace from the provided object "${metadata?.namespace}" does not match the namespace ` +
        `"${namespace}". You must pass '--namespace=${metadata?.namespace}' to perform this operation.`,
    )
  }
  return { resource, object: { ...object, metadata: { namespace, ...metadata } } }
}

/** The selector of a workload or a Service, as `-l` takes it. */
export function podSelectorOf({ kind, spec }: ApiObject): string {
  const { selector = fail(`this ${kind} selects no pods`) } = (spec ?? {}) as { selector?: Record<string, string> }
  return selectorText(
    kind === 'Service' || kind === 'ReplicationController' ? { matchLabels: selector } : (selector as LabelSelector),
  )
}

/** For logs and exec: "web-1", "pod/web-1", or the best pod of "deployment/web". */
export async function selectPod(kubectl: Kubectl, word: string | undefined): Promise<{ pod: Pod; among: number }> {
  if (!word) fail('name a pod, or TYPE/NAME')
  const [wanted] = await wantedBy(kubectl, [word.includes('/') ? word : `pod/${word}`])
  const object = await kubectl.request('GET', kubectl.path(wanted!.resource, wanted!.name))
  if (object.kind === 'Pod') return { pod: object as Pod, among: 1 }
  const pods = await kubectl.list<Pod>(resources.pods, undefined, { labelSelector: podSelectorOf(object) })
  const rank = ({ spec, status }: Pod) =>
    Number(!!spec?.nodeName) +
    Number(status?.phase === 'Running') +
    Number(!!status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True'))
  return { pod: pods.sort((a, b) => rank(b) - rank(a))[0] ?? fail(`${word} has no pods`), among: pods.length }
}

/** The container of `-c`, or the pod's first one. */
export function selectContainer({ args, io }: Kubectl, { metadata, spec }: Pod): string {
  const chosen = args.get('container') ?? metadata?.annotations?.['kubectl.kubernetes.io/default-container']
  const names = [
    ...spec!.containers.map(({ name }) => name),
    ...(spec!.initContainers ?? []).map(({ name }) => `${name} (init)`),
  ]
  if (chosen) {
    const found = findContainer({ spec }, chosen)
    return found?.name ?? fail(`container ${chosen} is not valid for pod ${metadata?.name} out of: ${names.join(', ')}`)
  }
  if (names.length > 1) io.err(`Defaulted container "${names[0]}" out of: ${names.join(', ')}\n`)
  return names[0]!
}
