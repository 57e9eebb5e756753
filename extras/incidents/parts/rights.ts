/**
 * Judges what service accounts may do. The API server answers for each account, so it does not matter which role,
 * binding or group has granted a right.
 */
import type { PolicyRule } from '#apiserver/auth/rbac.ts'
import { uncoveredRules } from '#apiserver/given/auth/rule-cover.ts'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type IncidentStage, TooManyRights } from '../incident.ts'
import { oneLine } from '../one-line.ts'

/** The one program of an incident that talks to the API server. */
export interface Needs {
  readonly image: string
  /** The service account with which it began, as "namespace:name". */
  readonly account: string
  /** What it needs, and the verbs that people grant for the same work. */
  readonly rule: PolicyRule
  /** Where it needs that. Default: in all namespaces. */
  readonly namespace?: string
}

/** In a new cluster, each service account may ask who it is and what it may do, and may read the trust bundles. */
const OF_EVERY_ACCOUNT: readonly PolicyRule[] = [
  {
    verbs: ['create'],
    apiGroups: ['authentication.k8s.io', 'authorization.k8s.io'],
    resources: ['selfsubjectreviews', 'selfsubjectaccessreviews', 'selfsubjectrulesreviews'],
  },
  { verbs: ['get', 'list', 'watch'], apiGroups: ['certificates.k8s.io'], resources: ['clustertrustbundles'] },
]

/** No account may do more than its program needs. Call it last: see `TooManyRights`. */
export async function demandLeastRights(stage: IncidentStage, needs: Needs): Promise<void> {
  const { cluster } = stage
  const accountOf = ({ metadata, spec }: Pod) => `${metadata?.namespace}:${spec?.serviceAccountName}`
  const pods = cluster.list<Pod>(resources.pods)
  const ownPods = pods.filter(({ spec }) => spec?.containers.some(({ image }) => image === needs.image))
  const ownAccounts = new Set([needs.account, ...ownPods.map(accountOf)])
  // The accounts of the controllers need their rights, unless a pod borrows one.
  const others = cluster.list(resources.serviceAccounts).filter(({ metadata }) => metadata.namespace !== 'kube-system')
  const accounts = [
    ...ownAccounts,
    ...pods.map(accountOf),
    ...others.map(({ metadata }) => `${metadata.namespace}:${metadata.name}`),
  ]
  // In all namespaces without a RoleBinding, an account has the same rights.
  const namespaces = ['default', ...cluster.list(resources.roleBindings).map(({ metadata }) => metadata.namespace!)]

  for (const account of new Set(accounts)) {
    for (const namespace of new Set(namespaces)) {
      const isAtWork = ownAccounts.has(account) && (needs.namespace ?? namespace) === namespace
      const allowed = isAtWork ? [...OF_EVERY_ACCOUNT, needs.rule] : OF_EVERY_ACCOUNT
      const [spare] = uncoveredRules(allowed, await rulesOf(stage, account, namespace))
      if (!spare) continue
      const verb = spare.verbs[0] === '*' ? 'do anything with' : spare.verbs[0]
      const resource = spare.resources?.[0] === '*' ? 'every resource' : spare.resources?.[0]
      const right = `may ${verb} ${resource} in the namespace ${namespace}`
      throw new TooManyRights(oneLine(`The service account ${account} ${right}. No work of it needs that.`))
    }
  }
}

async function rulesOf({ cluster }: IncidentStage, account: string, namespace: string): Promise<PolicyRule[]> {
  const response = await cluster.play({
    type: 'request',
    method: 'POST',
    path: '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews',
    body: { apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectRulesReview', spec: { namespace } },
    impersonate: { user: `system:serviceaccount:${account}`, groups: [], extra: {} },
  })
  const { status } = response!.object as { status: { resourceRules?: PolicyRule[] } }
  if (response!.code >= 400) throw new TooManyRights(oneLine(`The rights of ${account} cannot be reviewed.`))
  return status.resourceRules ?? []
}
