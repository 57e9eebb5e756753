/**
 * Upstream's default roles as data: the permissions in a new cluster.
 *
 * A rule is a line: verbs, API groups ("core" for the group without a name), resources and, if there is a fourth word, the
 * only names that it is for. A line of two words is about paths.
 *
 * Source: kubernetes `plugin/pkg/auth/authorizer/rbac/bootstrappolicy/{policy,controller_policy}.go`.
 */

export interface RoleFacts {
  /** Part of these roles. */
  readonly aggregatesTo?: string
  /** Made of all roles that aggregate to this one. */
  readonly aggregates?: string
  readonly rules: readonly string[]
  /**
   * The subjects that get the role, through a binding of the same name: "User:system:kube-scheduler",
   * "Group:system:masters", "ServiceAccount:kube-system/job-controller".
   */
  readonly subjects?: readonly string[]
}

export const clusterRoles: Readonly<Record<string, RoleFacts>> = {
  admin: { aggregates: 'admin', rules: [] },
  'cluster-admin': { rules: ['* * *', '* *'], subjects: ['Group:system:masters'] },
  edit: { aggregatesTo: 'admin', aggregates: 'edit', rules: [] },
  'system:aggregate-to-admin': {
    aggregatesTo: 'admin',
    rules: [
      'create authorization.k8s.io localsubjectaccessreviews',
      'create,delete,deletecollection,get,list,patch,update,watch rbac.authorization.k8s.io rolebindings,roles',
    ],
  },
  'system:aggregate-to-edit': {
    aggregatesTo: 'edit',
    rules: [
      'get,list,watch core pods/attach,pods/exec,pods/portforward,pods/proxy,secrets,services/proxy',
      'impersonate core serviceaccounts',
      'create,delete,deletecollection,patch,update core pods,pods/attach,pods/exec,pods/portforward,pods/proxy',
      'create core pods/eviction',
      'create,delete,deletecollection,patch,update core configmaps,persistentvolumeclaims,replicationcontrollers,replicationcontrollers/scale,secrets,serviceaccounts,services,services/proxy',
      'create,delete,deletecollection,patch,update core,events.k8s.io events',
      'create core serviceaccounts/token',
      'create,delete,deletecollection,patch,update apps daemonsets,deployments,deployments/rollback,deployments/scale,replicasets,replicasets/scale,statefulsets,statefulsets/scale',
      'create,delete,deletecollection,patch,update autoscaling horizontalpodautoscalers',
      'create,delete,deletecollection,patch,update batch cronjobs,jobs',
      'create,delete,deletecollection,patch,update extensions daemonsets,deployments,deployments/rollback,deployments/scale,ingresses,networkpolicies,replicasets,replicasets/scale,replicationcontrollers/scale',
      'create,delete,deletecollection,patch,update policy poddisruptionbudgets',
      'create,delete,deletecollection,patch,update networking.k8s.io ingresses,networkpolicies',
      'create,delete,deletecollection,get,list,patch,update,watch coordination.k8s.io leases',
      'create,delete,deletecollection,patch,update resource.k8s.io resourceclaims,resourceclaimtemplates',
    ],
  },
  'system:aggregate-to-view': {
    aggregatesTo: 'view',
    rules: [
      'get,list,watch core configmaps,endpoints,persistentvolumeclaims,persistentvolumeclaims/status,pods,replicationcontrollers,replicationcontrollers/scale,serviceaccounts,services,services/status',
      'get,list,watch core bindings,limitranges,namespaces/status,pods/log,pods/status,replicationcontrollers/status,resourcequotas,resourcequotas/status',
      'get,list,watch core,events.k8s.io events',
      'get,list,watch core namespaces',
      'get,list,watch discovery.k8s.io endpointslices',
      'get,list,watch apps controllerrevisions,daemonsets,daemonsets/status,deployments,deployments/scale,deployments/status,replicasets,replicasets/scale,replicasets/status,statefulsets,statefulsets/scale,statefulsets/status',
      'get,list,watch autoscaling horizontalpodautoscalers,horizontalpodautoscalers/status',
      'get,list,watch batch cronjobs,cronjobs/status,jobs,jobs/status',
      'get,list,watch extensions daemonsets,daemonsets/status,deployments,deployments/scale,deployments/status,ingresses,ingresses/status,networkpolicies,replicasets,replicasets/scale,replicasets/status,replicationcontrollers/scale',
      'get,list,watch policy poddisruptionbudgets,poddisruptionbudgets/status',
      'get,list,watch networking.k8s.io ingresses,ingresses/status,networkpolicies',
      'get,list,watch resource.k8s.io resourceclaims,resourceclaims/status,resourceclaimtemplates',
    ],
  },
  'system:auth-delegator': {
    rules: ['create authentication.k8s.io tokenreviews', 'create authorization.k8s.io subjectaccessreviews'],
  },
  'system:basic-user': {
    rules: [
      'create authorization.k8s.io selfsubjectaccessreviews,selfsubjectrulesreviews',
      'create authentication.k8s.io selfsubjectreviews',
    ],
    subjects: ['Group:system:authenticated'],
  },
  'system:certificates.k8s.io:certificatesigningrequests:nodeclient': {
    rules: ['create certificates.k8s.io certificatesigningrequests/nodeclient'],
  },
  'system:certificates.k8s.io:certificatesigningrequests:selfnodeclient': {
    rules: ['create certificates.k8s.io certificatesigningrequests/selfnodeclient'],
  },
  'system:certificates.k8s.io:kube-apiserver-client-approver': {
    rules: ['approve certificates.k8s.io signers kubernetes.io/kube-apiserver-client'],
  },
  'system:certificates.k8s.io:kube-apiserver-client-kubelet-approver': {
    rules: ['approve certificates.k8s.io signers kubernetes.io/kube-apiserver-client-kubelet'],
  },
  'system:certificates.k8s.io:kubelet-serving-approver': {
    rules: ['approve certificates.k8s.io signers kubernetes.io/kubelet-serving'],
  },
  'system:certificates.k8s.io:legacy-unknown-approver': {
    rules: ['approve certificates.k8s.io signers kubernetes.io/legacy-unknown'],
  },
  'system:cluster-trust-bundle-discovery': {
    rules: ['get,list,watch certificates.k8s.io clustertrustbundles'],
    subjects: ['Group:system:serviceaccounts'],
  },
  'system:discovery': {
    rules: ['get /api,/api/*,/apis,/apis/*,/healthz,/livez,/openapi,/openapi/*,/readyz,/version,/version/'],
    subjects: ['Group:system:authenticated'],
  },
  'system:heapster': {
    rules: ['get,list,watch core events,namespaces,nodes,pods', 'get,list,watch extensions deployments'],
  },
  'system:kube-aggregator': { rules: ['get,list,watch core endpoints,services'] },
  'system:kube-controller-manager': {
    rules: [
      'create,patch,update core,events.k8s.io events',
      'create coordination.k8s.io leases',
      'get,update coordination.k8s.io leases kube-controller-manager',
      'create core secrets,serviceaccounts',
      'delete core secrets',
      'get core configmaps,namespaces,secrets,serviceaccounts',
      'update core secrets,serviceaccounts',
      'create authentication.k8s.io tokenreviews',
      'create authorization.k8s.io subjectaccessreviews',
      'list,watch * *',
      'create core serviceaccounts/token',
    ],
    subjects: ['User:system:kube-controller-manager'],
  },
  'system:kube-dns': {
    rules: ['list,watch core endpoints,services'],
    subjects: ['ServiceAccount:kube-system/kube-dns'],
  },
  'system:kube-scheduler': {
    rules: [
      'create,patch,update core,events.k8s.io events',
      'create coordination.k8s.io leases',
      'get,list,update,watch coordination.k8s.io leases kube-scheduler',
      'create,delete,deletecollection,get,list,patch,update,watch coordination.k8s.io leasecandidates',
      'get,list,watch core nodes',
      'delete,get,list,watch core pods',
      'create core bindings,pods/binding',
      'patch,update core pods/status',
      'get,list,watch core replicationcontrollers,services',
      'get,list,watch apps,extensions replicasets',
      'get,list,watch apps statefulsets',
      'get,list,watch policy poddisruptionbudgets',
      'get,list,watch core persistentvolumeclaims,persistentvolumes',
      'create authentication.k8s.io tokenreviews',
      'create authorization.k8s.io subjectaccessreviews',
      'get,list,watch storage.k8s.io csinodes',
      'get,list,watch storage.k8s.io volumeattachments',
      'get,list,watch core namespaces',
      'get,list,watch storage.k8s.io csidrivers',
      'get,list,watch storage.k8s.io csistoragecapacities',
      'get,list,watch resource.k8s.io deviceclasses',
      'get,list,patch,update,watch resource.k8s.io resourceclaims',
      'get,list,patch,update,watch resource.k8s.io resourceclaims/status',
      'update core pods/finalizers',
      'get,list,watch resource.k8s.io resourceslices',
      'create,delete resource.k8s.io resourceclaims',
      'get,list,watch resource.k8s.io devicetaintrules',
      'patch,update resource.k8s.io resourceclaims/binding',
    ],
    subjects: ['User:system:kube-scheduler'],
  },
  'system:kubelet-api-admin': {
    rules: [
      'get,list,watch core nodes',
      'proxy core nodes',
      '* core nodes/log,nodes/metrics,nodes/proxy,nodes/stats',
      '* core nodes/configz,nodes/healthz,nodes/pods',
    ],
  },
  'system:monitoring': {
    rules: [
      'get /flagz,/healthz,/healthz/*,/livez,/livez/*,/metrics,/metrics/slis,/readyz,/readyz/*,/statusz',
      'get core nodes/metrics',
    ],
    subjects: ['Group:system:monitoring'],
  },
  'system:node': {
    rules: [
      'create authentication.k8s.io tokenreviews',
      'create authorization.k8s.io localsubjectaccessreviews,subjectaccessreviews',
      'get,list,watch core services',
      'create,get,list,watch core nodes',
      'patch,update core nodes/status',
      'patch,update core nodes',
      'create,patch,update core,events.k8s.io events',
      'get,list,watch core pods',
      'create,delete core pods',
      'patch,update core pods/status',
      'create core pods/eviction',
      'get,list,watch core configmaps,secrets',
      'get core persistentvolumeclaims,persistentvolumes',
      'get core endpoints',
      'create,get,list,watch certificates.k8s.io certificatesigningrequests',
      'create,delete,get,patch,update coordination.k8s.io leases',
      'get storage.k8s.io volumeattachments',
      'create core serviceaccounts/token',
      'get,patch,update core persistentvolumeclaims/status',
      'get,list,watch storage.k8s.io csidrivers',
      'create,delete,get,patch,update storage.k8s.io csinodes',
      'get,list,watch node.k8s.io runtimeclasses',
      'get resource.k8s.io resourceclaims',
      'deletecollection resource.k8s.io resourceslices',
      'get,list,watch certificates.k8s.io clustertrustbundles',
      'get core serviceaccounts',
      'create,get,list,watch certificates.k8s.io podcertificaterequests',
    ],
    subjects: [],
  },
  'system:node-bootstrapper': { rules: ['create,get,list,watch certificates.k8s.io certificatesigningrequests'] },
  'system:node-problem-detector': {
    rules: ['get core nodes', 'patch core nodes/status', 'create,patch,update core,events.k8s.io events'],
  },
  'system:node-proxier': {
    rules: [
      'list,watch core endpoints,services',
      'get,list,watch core nodes',
      'create,patch,update core,events.k8s.io events',
      'list,watch discovery.k8s.io endpointslices',
      'list,watch networking.k8s.io servicecidrs',
    ],
    subjects: ['User:system:kube-proxy'],
  },
  'system:persistent-volume-provisioner': {
    rules: [
      'create,delete,get,list,watch core persistentvolumes',
      'get,list,update,watch core persistentvolumeclaims',
      'get,list,watch storage.k8s.io storageclasses',
      'watch core events',
      'create,patch,update core,events.k8s.io events',
    ],
  },
  'system:public-info-viewer': {
    rules: ['get /healthz,/livez,/readyz,/version,/version/'],
    subjects: ['Group:system:authenticated', 'Group:system:unauthenticated'],
  },
  'system:service-account-issuer-discovery': {
    rules: [
      'get /.well-known/openid-configuration,/.well-known/openid-configuration/,/openid/v1/jwks,/openid/v1/jwks/',
    ],
    subjects: ['Group:system:serviceaccounts'],
  },
  'system:volume-scheduler': {
    rules: [
      'get,list,patch,update,watch core persistentvolumes',
      'get,list,watch storage.k8s.io storageclasses',
      'get,list,patch,update,watch core persistentvolumeclaims',
    ],
    subjects: ['User:system:kube-scheduler'],
  },
  view: { aggregatesTo: 'edit', aggregates: 'view', rules: [] },
}

/**
 * The rules of `system:controller:…`, which the service account of the controller gets. Most controllers may write events,
 * too: that is their last rule, if it is not here, and the controller is not one of `withoutEvents`.
 */
export const controllerRules: Readonly<Record<string, readonly string[]>> = {
  'attachdetach-controller': [
    'list,watch core persistentvolumeclaims,persistentvolumes',
    'get,list,watch core nodes',
    'patch,update core nodes/status',
    'list,watch core pods',
    'create,patch,update core,events.k8s.io events',
    'create,delete,get,list,watch storage.k8s.io volumeattachments',
    'get,list,watch storage.k8s.io csidrivers',
    'get,list,watch storage.k8s.io csinodes',
  ],
  'certificate-controller': [
    'delete,get,list,watch certificates.k8s.io certificatesigningrequests',
    'update certificates.k8s.io certificatesigningrequests/approval,certificatesigningrequests/status',
    'approve certificates.k8s.io signers kubernetes.io/kube-apiserver-client-kubelet',
    'sign certificates.k8s.io signers kubernetes.io/kube-apiserver-client,kubernetes.io/kube-apiserver-client-kubelet,kubernetes.io/kubelet-serving,kubernetes.io/legacy-unknown',
    'create authorization.k8s.io subjectaccessreviews',
  ],
  'clusterrole-aggregation-controller': ['escalate,get,list,patch,update,watch rbac.authorization.k8s.io clusterroles'],
  'cronjob-controller': [
    'get,list,update,watch batch cronjobs',
    'create,delete,get,list,patch,update,watch batch jobs',
    'update batch cronjobs/status',
    'update batch cronjobs/finalizers',
    'delete,list,watch core pods',
  ],
  'daemon-set-controller': [
    'get,list,watch apps,extensions daemonsets',
    'update apps,extensions daemonsets/status',
    'update apps,extensions daemonsets/finalizers',
    'list,watch core nodes',
    'create,delete,list,patch,watch core pods',
    'create core pods/binding',
    'create,delete,get,list,patch,update,watch apps controllerrevisions',
  ],
  'deployment-controller': [
    'get,list,update,watch apps,extensions deployments',
    'update apps,extensions deployments/status',
    'update apps,extensions deployments/finalizers',
    'create,delete,get,list,patch,update,watch apps,extensions replicasets',
    'get,list,update,watch core pods',
  ],
  'device-taint-eviction-controller': [
    'delete,get,list,watch core pods',
    'patch,update core pods/status',
    'get,list,watch resource.k8s.io resourceclaims',
    'get,list,watch resource.k8s.io resourceslices',
    'get,list,watch resource.k8s.io deviceclasses',
    'patch,update resource.k8s.io devicetaintrules/status',
    'get,list,watch resource.k8s.io devicetaintrules',
  ],
  'disruption-controller': [
    'get,list,watch apps,extensions deployments',
    'get,list,watch apps,extensions replicasets',
    'get,list,watch core replicationcontrollers',
    'get,list,watch policy poddisruptionbudgets',
    'get,list,watch apps statefulsets',
    'update policy poddisruptionbudgets/status',
    'patch,update core pods/status',
    'get * */scale',
  ],
  'endpoint-controller': [
    'get,list,watch core pods,services',
    'create,delete,get,list,update,watch core endpoints',
    'create core endpoints/restricted',
  ],
  'endpointslice-controller': [
    'get,list,watch core nodes,pods,services',
    'update core services/finalizers',
    'create,delete,get,list,update,watch discovery.k8s.io endpointslices',
  ],
  'endpointslicemirroring-controller': [
    'get,list,watch core endpoints,services',
    'update core services/finalizers',
    'update core endpoints/finalizers',
    'create,delete,get,list,update,watch discovery.k8s.io endpointslices',
  ],
  'ephemeral-volume-controller': [
    'get,list,watch core pods',
    'update core pods/finalizers',
    'create,get,list,watch core persistentvolumeclaims',
  ],
  'expand-controller': [
    'get,list,patch,update,watch core persistentvolumes',
    'patch,update core persistentvolumeclaims/status',
    'get,list,watch core persistentvolumeclaims',
  ],
  'generic-garbage-collector': ['delete,get,list,patch,update,watch * *'],
  'horizontal-pod-autoscaler': [
    'get,list,watch autoscaling horizontalpodautoscalers',
    'update autoscaling horizontalpodautoscalers/status',
    'get,update * */scale',
    'list,watch core pods',
    'list,watch metrics.k8s.io pods',
    'get,list,watch custom.metrics.k8s.io *',
    'get,list,watch external.metrics.k8s.io *',
  ],
  'job-controller': [
    'get,list,patch,update,watch batch jobs',
    'update batch jobs/status',
    'update batch jobs/finalizers',
    'create,delete,list,patch,watch core pods',
  ],
  'kube-apiserver-serving-clustertrustbundle-publisher': [
    'attest certificates.k8s.io signers kubernetes.io/kube-apiserver-serving',
    'create,delete,list,update,watch certificates.k8s.io clustertrustbundles',
  ],
  'legacy-service-account-token-cleaner': [
    'get core configmaps kube-apiserver-legacy-service-account-token-tracking',
    'delete,patch core secrets',
  ],
  'namespace-controller': [
    'delete,get,list,watch core namespaces',
    'update core namespaces/finalize,namespaces/status',
    'delete,deletecollection,get,list,watch * *',
  ],
  'node-controller': [
    'delete,get,list,patch,update,watch core nodes',
    'patch,update core nodes/status',
    'patch,update core pods/status',
    'delete,get,list,watch core pods',
    'get,list,watch coordination.k8s.io leases',
  ],
  'persistent-volume-binder': [
    'create,delete,get,list,update,watch core persistentvolumes',
    'update core persistentvolumes/status',
    'get,list,update,watch core persistentvolumeclaims',
    'update core persistentvolumeclaims/status',
    'create,delete,get,list,watch core pods',
    'get,list,watch storage.k8s.io storageclasses',
    'list,watch core nodes',
    'create,patch,update core,events.k8s.io events',
    'watch core events',
  ],
  'pod-garbage-collector': ['delete,list,watch core pods', 'get,list,watch core nodes', 'patch core pods/status'],
  podcertificaterequestcleaner: ['delete,get,list,watch certificates.k8s.io podcertificaterequests'],
  'pv-protection-controller': ['get,list,update,watch core persistentvolumes'],
  'pvc-protection-controller': [
    'get,list,update,watch core persistentvolumeclaims',
    'get,list,watch core pods',
    'update core persistentvolumeclaims/status',
  ],
  'replicaset-controller': [
    'get,list,update,watch apps,extensions replicasets',
    'update apps,extensions replicasets/status',
    'update apps,extensions replicasets/finalizers',
    'create,delete,list,patch,watch core pods',
  ],
  'replication-controller': [
    'get,list,update,watch core replicationcontrollers',
    'update core replicationcontrollers/status',
    'update core replicationcontrollers/finalizers',
    'create,delete,list,patch,watch core pods',
  ],
  'resource-claim-controller': [
    'get,list,watch core pods',
    'update core pods/finalizers',
    'create,delete,get,list,watch resource.k8s.io resourceclaims',
    'patch,update resource.k8s.io resourceclaims,resourceclaims/status',
    'patch,update core pods/status',
    'patch,update resource.k8s.io resourceclaims/binding',
  ],
  'resourcequota-controller': ['list,watch * *', 'update core resourcequotas/status'],
  'root-ca-cert-publisher': ['create,update core configmaps'],
  'route-controller': ['list,watch core nodes', 'patch core nodes/status'],
  'selinux-warning-controller': [
    'get,list,watch core persistentvolumes',
    'get,list,watch core persistentvolumeclaims',
    'get,list,watch core pods',
    'get,list,watch storage.k8s.io csidrivers',
  ],
  'service-account-controller': ['create core serviceaccounts'],
  'service-cidrs-controller': [
    'get,list,patch,update,watch networking.k8s.io servicecidrs',
    'patch,update networking.k8s.io servicecidrs/finalizers',
    'patch,update networking.k8s.io servicecidrs/status',
    'get,list,watch networking.k8s.io ipaddresses',
  ],
  'service-controller': ['get,list,watch core services', 'patch,update core services/status', 'list,watch core nodes'],
  'statefulset-controller': [
    'list,watch core pods',
    'get,list,watch apps statefulsets',
    'update apps statefulsets/status',
    'update apps statefulsets/finalizers',
    'create,delete,get,patch,update core pods',
    'create,delete,get,list,patch,update,watch apps controllerrevisions',
    'create,get,list,watch core persistentvolumeclaims',
    'create,patch,update core,events.k8s.io events',
    'delete,update core persistentvolumeclaims',
    'update core pods/finalizers',
  ],
  'storage-version-migrator-controller': [
    'list,patch * *',
    'get apiextensions.k8s.io customresourcedefinitions',
    'patch apiextensions.k8s.io customresourcedefinitions/status',
    'update storagemigration.k8s.io storageversionmigrations/status',
  ],
  'ttl-after-finished-controller': ['delete,get,list,watch batch jobs'],
  'ttl-controller': ['list,patch,update,watch core nodes'],
  'validatingadmissionpolicy-status-controller': [
    'get,list,watch admissionregistration.k8s.io validatingadmissionpolicies',
    'get,patch,update admissionregistration.k8s.io validatingadmissionpolicies/status',
  ],
  'volumeattributesclass-protection-controller': [
    'get,list,watch core persistentvolumeclaims',
    'get,list,watch core persistentvolumes',
    'get,list,update,watch storage.k8s.io volumeattributesclasses',
  ],
}

export const EVENTS_RULE = 'create,patch,update core,events.k8s.io events'
export const withoutEvents: readonly string[] = [
  'clusterrole-aggregation-controller',
  'legacy-service-account-token-cleaner',
  'namespace-controller',
  'pod-garbage-collector',
  'podcertificaterequestcleaner',
  'storage-version-migrator-controller',
]

/** By namespace, then by name. */
export const roles: Readonly<Record<string, Readonly<Record<string, RoleFacts>>>> = {
  'kube-public': {
    'system:controller:bootstrap-signer': {
      rules: [
        'get,list,watch core configmaps',
        'update core configmaps cluster-info',
        'create,patch,update core,events.k8s.io events',
      ],
      subjects: ['ServiceAccount:kube-system/bootstrap-signer'],
    },
  },
  'kube-system': {
    'extension-apiserver-authentication-reader': {
      rules: ['get,list,watch core configmaps extension-apiserver-authentication'],
      subjects: ['User:system:kube-controller-manager', 'User:system:kube-scheduler'],
    },
    'system::leader-locking-kube-controller-manager': {
      rules: [
        'create,get,list,update,watch coordination.k8s.io leases',
        'create,get,list,update,watch coordination.k8s.io leasecandidates',
      ],
      subjects: [
        'User:system:kube-controller-manager',
        'ServiceAccount:kube-system/kube-controller-manager',
        'ServiceAccount:kube-system/leader-election-controller',
      ],
    },
    'system::leader-locking-kube-scheduler': {
      rules: [
        'create,get,list,update,watch coordination.k8s.io leases',
        'create,get,list,update,watch coordination.k8s.io leasecandidates',
      ],
      subjects: ['User:system:kube-scheduler', 'ServiceAccount:kube-system/kube-scheduler'],
    },
    'system:controller:bootstrap-signer': {
      rules: ['get,list,watch core secrets'],
      subjects: ['ServiceAccount:kube-system/bootstrap-signer'],
    },
    'system:controller:cloud-provider': {
      rules: ['create,get,list,watch core configmaps'],
      subjects: ['ServiceAccount:kube-system/cloud-provider'],
    },
    'system:controller:token-cleaner': {
      rules: ['delete,get,list,watch core secrets', 'create,patch,update core,events.k8s.io events'],
      subjects: ['ServiceAccount:kube-system/token-cleaner'],
    },
  },
}
