- object:
    apiVersion: v1
    kind: Service
    metadata: {name: x}
    spec:
      type: LoadBalancer
      selector: {app: web}
      ports: [{name: http, port: 80, targetPort: http, protocol: TCP, nodePort: 30080, appProtocol: http}, {name: dns, port: 53, targetPort: 53, protocol: UDP}]
      sessionAffinity: ClientIP
      sessionAffinityConfig: {clientIP: {timeoutSeconds: 100}}
      externalTrafficPolicy: Local
      internalTrafficPolicy: Cluster
      externalIPs: [192.0.2.1]
      loadBalancerSourceRanges: [192.0.2.0/24]
      loadBalancerClass: example.org/lb
      allocateLoadBalancerNodePorts: true
      publishNotReadyAddresses: true
      trafficDistribution: PreferClose
- object: {apiVersion: v1, kind: Service, metadata: {name: x}, spec: {type: ExternalName, externalName: example.org}}
- object: {apiVersion: v1, kind: Service, metadata: {name: x}, spec: {clusterIP: None, selector: {a: b}, ports: [{port: 80}]}}
- object: {apiVersion: v1, kind: Endpoints, metadata: {name: x}, subsets: [{addresses: [{ip: 192.0.2.1, hostname: h, nodeName: n, targetRef: {kind: Pod, name: p}}], notReadyAddresses: [{ip: 192.0.2.2}], ports: [{name: http, port: 80, protocol: TCP}]}]}
- object:
    apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata: {name: x, labels: {kubernetes.io/service-name: web}}
    addressType: IPv4
    endpoints: [{addresses: [192.0.2.1], conditions: {ready: true}, hostname: h, nodeName: n, zone: z, targetRef: {kind: Pod, name: p}, hints: {forZones: [{name: z}]}}]
    ports: [{name: http, port: 80, protocol: TCP}]
- object:
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: x}
    spec:
      ingressClassName: nginx
      defaultBackend: {service: {name: web, port: {number: 80}}}
      tls: [{hosts: [example.org], secretName: s}]
      rules: [{host: example.org, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}]}}]
- object: {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: x}, spec: {controller: example.org/c, parameters: {apiGroup: example.org, kind: Foo, name: p, scope: Namespace, namespace: default}}}
- object:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: x}
    spec:
      podSelector: {matchLabels: {app: web}}
      policyTypes: [Ingress, Egress]
      ingress: [{ports: [{port: 80, endPort: 90, protocol: TCP}], from: [{podSelector: {matchLabels: {a: b}}, namespaceSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}]}]
      egress: [{ports: [{port: http}], to: [{podSelector: {}}]}]
- object: {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: x}, rules: [{apiGroups: [""], resources: [pods], resourceNames: [p], verbs: [get]}]}
- object: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: x}, aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}, rules: [{nonResourceURLs: [/healthz], verbs: [get]}, {apiGroups: [""], resources: [pods], verbs: [get]}]}
- object: {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: x}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}, subjects: [{kind: User, name: u, apiGroup: rbac.authorization.k8s.io}, {kind: ServiceAccount, name: s, namespace: default}]}
- object: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: x}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}, subjects: [{kind: Group, name: g, apiGroup: rbac.authorization.k8s.io}, {kind: ServiceAccount, name: s, namespace: default}]}
