/**
 * The roles and bindings that a new cluster begins with, as objects: upstream's (given, in short form, in
 * labs/02-apiserver/given/bootstrap/role-rules.ts), and a few for components that are more here than upstream.
 *
 * Source: kubernetes `plugin/pkg/auth/authorizer/rbac/bootstrappolicy/{policy,controller_policy,namespace_policy}.go`.
 */

import type { PolicyRule } from '#apiserver/auth/rbac.ts'
import type { RoleObject, Subject } from '#apiserver/auth/role-objects.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { withAggregatedRules } from '../auth/policy-view.ts'
import { clusterRoles, controllerRules, EVENTS_RULE, type RoleFacts, roles, withoutEvents } from './role-rules.ts'

const GROUP = resources.roles.group

export interface BootstrapObject {
  readonly resource: Resource
  readonly object: ApiObject
}

/**
 * Roles that only this cluster needs. Its controller manager is one identity, so it has at once what upstream gives its
 * controllers one by one (`system:controller:…`); upstream's cloud controller manager and metrics server bring theirs along.
 */
const ownRoles: Readonly<Record<string, RoleFacts>> = {
  'brain-and-muscle:all-controllers': {
    rules: [
      'create,patch,update core,events.k8s.io events',
      'create,delete,get,list,patch,update,watch coordination.k8s.io leases',
      // The garbage collector and the namespace controller must see and delete everything.
      'delete,deletecollection,get,list,patch,update,watch * *',
      'create core configmaps,endpoints,persistentvolumeclaims,persistentvolumes,pods,secrets,serviceaccounts,serviceaccounts/token',
      'create apps controllerrevisions,replicasets',
      'create batch jobs',
      'create discovery.k8s.io endpointslices',
      'create storage.k8s.io storageclasses',
      'approve,sign certificates.k8s.io signers kubernetes.io/*',
      // The rules of aggregated roles are more than it has itself.
      'escalate rbac.authorization.k8s.io clusterroles',
    ],
    subjects: ['User:system:kube-controller-manager'],
  },
  // As upstream's `system:kube-dns`, which was made before there were EndpointSlices.
  'brain-and-muscle:endpoint-names': {
    rules: ['list,watch discovery.k8s.io endpointslices'],
    subjects: ['ServiceAccount:kube-system/kube-dns'],
  },
  // Upstream leaves NetworkPolicies to a program of the network; here, kube-proxy writes their rules.
  'brain-and-muscle:network-policies': {
    rules: ['list,watch core namespaces,pods', 'list,watch networking.k8s.io networkpolicies'],
    subjects: ['User:system:kube-proxy'],
  },
  'system:aggregated-metrics-reader': {
    aggregatesTo: 'view',
    rules: ['get,list,watch metrics.k8s.io nodes,pods'],
  },
  // The manifests of other cloud controller managers create a binding named `system:cloud-controller-manager`.
  'brain-and-muscle:cloud-controllers': {
    rules: [
      'create,patch,update core,events.k8s.io events',
      'create,get,list,patch,update,watch coordination.k8s.io leases',
      'get,list,patch,update,watch core nodes,services',
      'patch,update core nodes/status,services/status',
    ],
    subjects: ['User:system:cloud-controller-manager'],
  },
}

/** The rules for kubelets. No binding grants them: auth/authorize.ts decides for which objects they hold. */
export const nodeRules: readonly PolicyRule[] = (clusterRoles['system:node']?.rules ?? []).map(ruleOf)

/** What the cluster roles of a new cluster allow this user, such as "system:kube-scheduler". */
export function rulesOfUser(name: string): PolicyRule[] {
  return Object.values({ ...clusterRoles, ...ownRoles })
    .filter(({ subjects }) => subjects?.includes(`User:${name}`))
    .flatMap(({ rules }) => rules.map(ruleOf))
}

export function bootstrapObjects(): BootstrapObject[] {
  const controllerRoles = Object.entries(controllerRules).map(([name, rules]): [string, RoleFacts] => [
    `system:controller:${name}`,
    {
      rules: rules.includes(EVENTS_RULE) || withoutEvents.includes(name) ? rules : [...rules, EVENTS_RULE],
      subjects: [`ServiceAccount:kube-system/${name}`],
    },
  ])
  const [ofCluster, bindings] = objectsOf({ ...clusterRoles, ...Object.fromEntries(controllerRoles), ...ownRoles })
  const inNamespaces = Object.entries(roles).map(([namespace, byName]) => objectsOf(byName, namespace))
  return [
    ...withAggregatedRules(ofCluster).map((object) => ({ resource: resources.clusterRoles, object })),
    ...bindings.map((object) => ({ resource: resources.clusterRoleBindings, object })),
    ...inNamespaces.flatMap(([found]) => found.map((object) => ({ resource: resources.roles, object }))),
    ...inNamespaces.flatMap(([, found]) => found.map((object) => ({ resource: resources.roleBindings, object }))),
  ]
}

function objectsOf(
  facts: Readonly<Record<string, RoleFacts>>,
  namespace?: string,
): [roles: RoleObject[], bindings: ApiObject[]] {
  const entries = Object.entries(facts)
  return [
    entries.map(([name, one]) => roleOf(name, one, namespace)),
    entries.flatMap(([name, { subjects }]) => (subjects ? [bindingOf(name, subjects, namespace)] : [])),
  ]
}

function metadataOf(name: string, namespace?: string, labels: Record<string, string> = {}): ApiObject['metadata'] {
  return {
    name,
    ...(namespace && { namespace }),
    labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults', ...labels },
    annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'true' },
  }
}

function roleOf(name: string, { aggregatesTo, aggregates, rules }: RoleFacts, namespace?: string): RoleObject {
  const label = (role: string) => ({ [`${GROUP}/aggregate-to-${role}`]: 'true' })
  return {
    metadata: metadataOf(name, namespace, aggregatesTo ? label(aggregatesTo) : {}),
    ...(aggregates && { aggregationRule: { clusterRoleSelectors: [{ matchLabels: label(aggregates) }] } }),
    rules: rules.map(ruleOf),
  }
}

/** "get,list core pods,services", "get core secrets tls", "get /healthz,/livez". */
export function ruleOf(text: string): PolicyRule {
  const [verbs = [], where = [], resourcesOfRule, resourceNames] = text.split(' ').map((word) => word.split(','))
  if (!resourcesOfRule) return { verbs, nonResourceURLs: where }
  const apiGroups = where.map((group) => (group === 'core' ? '' : group))
  return { verbs, apiGroups, resources: resourcesOfRule, ...(resourceNames && { resourceNames }) }
}

function bindingOf(role: string, subjects: readonly string[], namespace?: string): ApiObject {
  // Upstream gave one binding another name than its role.
  const name = role === 'extension-apiserver-authentication-reader' ? `system::${role}` : role
  return {
    metadata: metadataOf(name, namespace),
    roleRef: { apiGroup: GROUP, kind: namespace ? 'Role' : 'ClusterRole', name: role },
    ...(subjects.length > 0 && { subjects: subjects.map(subjectOf) }),
  }
}

function subjectOf(text: string): Subject {
  const [, kind = '', who = ''] = /^(\w+):(.*)$/.exec(text) ?? []
  if (kind !== 'ServiceAccount') return { kind, apiGroup: GROUP, name: who }
  const [namespace = '', name = ''] = who.split('/')
  return { kind, namespace, name }
}
