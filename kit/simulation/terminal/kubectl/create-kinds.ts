/** `kubectl create deployment` and its like: each makes one object from flags. */
import type { CronJob } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { Args } from '../args.ts'
import { fail, type Program, readInput } from '../program.ts'
import { numberOrText } from './expose.ts'
import { command, type Kubectl, WRITE_FLAGS } from './kubectl.ts'
import { pairsOf } from './label.ts'
import { findResource } from './types.ts'

const RBAC = 'rbac.authorization.k8s.io'
const DATA_FLAGS = 'from-literal= from-file='
const RULE_FLAGS = 'verb= resource= resource-name='
const SUBJECT_FLAGS = 'clusterrole= user= group= serviceaccount='

export const CREATE_KINDS: Record<string, Program> = {
  'namespace|ns': kind(resources.namespaces, '', () => ({})),
  'serviceaccount|sa': kind(resources.serviceAccounts, '', () => ({})),
  'configmap|cm': kind(resources.configMaps, DATA_FLAGS, async (kubectl) => ({ data: await dataOf(kubectl, 'utf8') })),
  'secret generic': kind(resources.secrets, `${DATA_FLAGS} type=`, async (kubectl) => ({
    type: kubectl.args.get('type'),
    data: await dataOf(kubectl, 'base64'),
  })),
  'deployment|deploy': kind(resources.deployments, 'image= r|replicas= port=', ({ args }, name) => {
    const labels = { app: name }
    args.required('image')
    const containers = args.list('image').map((image) => ({
      ...containerOf(args, image.split('/').at(-1)!.split(/[:@]/)[0]!.replace(/[_.]/g, '-'), image),
      ports: args.has('port') ? [{ containerPort: args.integer('port') }] : undefined,
    }))
    const template = { metadata: { labels }, spec: { containers } }
    return {
      metadata: { name, labels },
      spec: { replicas: args.integer('replicas') ?? 1, selector: { matchLabels: labels }, template },
    }
  }),
  job: kind(resources.jobs, 'image= from=', async (kubectl, name) => {
    const from = kubectl.args.get('from')?.replace(/^(cronjobs?|cj)\//, '')
    if (!from) return { spec: jobSpec(kubectl.args, name, 'Never') }
    const { spec } = await kubectl.request<CronJob>('GET', kubectl.path(resources.cronJobs, from))
    return { spec: spec?.jobTemplate.spec }
  }),
  'cronjob|cj': kind(resources.cronJobs, 'image= schedule= restart=', ({ args }, name) => ({
    spec: {
      schedule: args.required('schedule'),
      jobTemplate: { metadata: { name }, spec: jobSpec(args, name, args.get('restart') ?? 'OnFailure') },
    },
  })),
  'service clusterip|svc clusterip': service('ClusterIP', 'clusterip='),
  'service nodeport|svc nodeport': service('NodePort', 'node-port='),
  'service loadbalancer|svc loadbalancer': service('LoadBalancer', ''),
  'quota|resourcequota': kind(resources.resourceQuotas, 'hard=', ({ args }) => ({
    spec: { hard: pairsOf(args.list('hard')) },
  })),
  'poddisruptionbudget|pdb': kind(
    resources.podDisruptionBudgets,
    'selector= min-available= max-unavailable=',
    ({ args }) => ({
      spec: {
        selector: { matchLabels: pairsOf(args.required('selector').split(',')) },
        minAvailable: numberOrText(args.get('min-available')),
        maxUnavailable: numberOrText(args.get('max-unavailable')),
      },
    }),
  ),
  'priorityclass|pc': kind(
    resources.priorityClasses,
    'value= global-default description= preemption-policy=',
    ({ args }) => ({
      value: args.integer('value') ?? 0,
      globalDefault: args.has('global-default') || undefined,
      description: args.get('description'),
      preemptionPolicy: args.get('preemption-policy') ?? 'PreemptLowerPriority',
    }),
  ),
  role: kind(resources.roles, RULE_FLAGS, rules),
  clusterrole: kind(resources.clusterRoles, RULE_FLAGS, rules),
  rolebinding: kind(resources.roleBindings, `role= ${SUBJECT_FLAGS}`, binding),
  clusterrolebinding: kind(resources.clusterRoleBindings, SUBJECT_FLAGS, binding),
  token: command({
    usage: 'NAME',
    flags: 'audience= duration=',
    async run(kubectl) {
      const { args } = kubectl
      const spec = {
        audiences: args.all('audience'),
        expirationSeconds: (args.durationMs('duration') ?? 0) / 1000 || undefined,
      }
      const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec }
      const path = kubectl.path(resources.serviceAccounts, onlyName(args), undefined, 'token')
      kubectl.io.out(`${(await kubectl.request<{ status: { token: string } }>('POST', path, { body })).status.token}\n`)
    },
  }),
}

function kind(
  resource: Resource,
  flags: string,
  fieldsOf: (kubectl: Kubectl, name: string) => object | Promise<object>,
): Program {
  return command({
    usage: 'NAME',
    flags: `${flags} ${WRITE_FLAGS}`,
    manager: 'kubectl-create',
    async run(kubectl) {
      const name = onlyName(kubectl.args)
      await kubectl.create(resource, { metadata: { name }, ...(await fieldsOf(kubectl, name)) })
    },
  })
}

function onlyName({ words }: Args): string {
  return words.length === 1 ? words[0]! : fail(`exactly one NAME is required, got ${words.length}`)
}

async function dataOf({ args, io }: Kubectl, encoding: 'utf8' | 'base64'): Promise<Record<string, string> | undefined> {
  const entries = Object.entries(pairsOf(args.all('from-literal')))
  for (const source of args.list('from-file')) {
    const [path = '', key = path.split('/').at(-1)!] = source.split('=').reverse()
    entries.push([key, await readInput(io, path)])
  }
  return entries.length > 0
    ? Object.fromEntries(entries.map(([key, text]) => [key, Buffer.from(text).toString(encoding)]))
    : undefined
}

function containerOf({ rest }: Args, name: string, image: string): object {
  return { name, image, command: rest.length > 0 ? rest : undefined }
}

function jobSpec(args: Args, name: string, restartPolicy: string): object {
  return { template: { spec: { containers: [containerOf(args, name, args.required('image'))], restartPolicy } } }
}

function service(type: string, flags: string): Program {
  return kind(resources.services, `tcp= ${flags}`, ({ args }, name) => {
    const ports = args.list('tcp').map((pair) => {
      const [port, targetPort = port] = pair.split(':').map(numberOrText)
      return { name: pair.replace(':', '-'), protocol: 'TCP', port, targetPort, nodePort: args.integer('node-port') }
    })
    return {
      metadata: { name, labels: { app: name } },
      spec: { type, selector: { app: name }, ports, clusterIP: args.get('clusterip') },
    }
  })
}

/** A rule for each API group. */
function rules({ args, io }: Kubectl): object {
  for (const flag of ['verb', 'resource']) args.required(flag)
  const byGroup = new Map<string, string[]>()
  for (const text of args.list('resource')) {
    const [type = '', ...subresource] = text.split('/')
    const { group, plural } = type.startsWith('*')
      ? { group: type.slice(2), plural: '*' }
      : findResource(io.cluster, type)
    byGroup.set(group, [...(byGroup.get(group) ?? []), [plural, ...subresource].join('/')])
  }
  const resourceNames = args.has('resource-name') ? args.list('resource-name') : undefined
  return {
    rules: [...byGroup.keys()]
      .sort()
      .map((group) => ({ apiGroups: [group], resources: byGroup.get(group), resourceNames, verbs: args.list('verb') })),
  }
}

function binding({ args }: Kubectl): object {
  if (args.has('role') === args.has('clusterrole')) fail('exactly one of clusterrole or role must be specified')
  const accounts = args.all('serviceaccount').map((text) => {
    const [namespace, name = fail('serviceaccount must be <namespace>:<name>')] = text.split(':')
    return { kind: 'ServiceAccount', namespace, name }
  })
  const named = (kind: string) => args.all(kind.toLowerCase()).map((name) => ({ apiGroup: RBAC, kind, name }))
  return {
    roleRef: [...named('Role'), ...named('ClusterRole')][0],
    subjects: [...named('User'), ...named('Group'), ...accounts],
  }
}
