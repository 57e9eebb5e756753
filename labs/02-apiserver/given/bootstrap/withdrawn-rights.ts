/**
 * Rights that an earlier version of the kit has stored in a cluster, and that a server takes back when it starts. For
 * example, the right to write Endpoints let a user of one namespace reach pods of another one (CVE-2021-25740).
 */
import type { PolicyRule } from '#apiserver/auth/rbac.ts'
import { ruleOf } from './roles.ts'

/** The rules of each role, exactly as they were written. */
const withdrawn: Readonly<Record<string, readonly string[]>> = {
  'system:aggregate-to-edit': [
    'create,delete,deletecollection,patch,update core configmaps,endpoints,events,persistentvolumeclaims,replicationcontrollers,replicationcontrollers/scale,secrets,serviceaccounts,services,services/proxy',
  ],
  'system:controller:endpointslice-controller': ['create discovery.k8s.io endpointslices/restricted'],
  'system:controller:endpointslicemirroring-controller': ['create discovery.k8s.io endpointslices/restricted'],
  'system:controller:expand-controller': ['get core services'],
  'system:controller:persistent-volume-binder': ['get core services'],
  'system::leader-locking-kube-controller-manager': [
    'watch core configmaps',
    'get,update core configmaps kube-controller-manager',
  ],
  'system::leader-locking-kube-scheduler': ['watch core configmaps', 'get,update core configmaps kube-scheduler'],
}

export const withdrawnRules = (role: string): readonly PolicyRule[] => (withdrawn[role] ?? []).map(ruleOf)

/** A ClusterRole and a ClusterRoleBinding with this name let each kubelet read all volumes. */
export const WITHDRAWN_ROLE = 'brain-and-muscle:volume-reader'
