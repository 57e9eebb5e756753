- object: &service {apiVersion: v1, kind: Service, metadata: {name: x}, spec: {ports: [{port: 80}]}}
  at: spec
  create:
  - {ports: null}
  - {ports: [{port: 80}, {port: 81}]}
  - {ports: [{port: 80, name: HTTP}]}
  - {ports: [{port: 80, name: a}, {port: 81, name: a}]}
  - {ports: [{port: 80, name: a}, {port: 80, name: b}]}
  - {ports: [{port: 70000}]}
  - {ports: [{port: 80, protocol: HTTP}]}
  - {ports: [{port: 80, targetPort: "8080"}]}
  - {ports: [{port: 80, targetPort: 0}]}
  - {ports: [{port: 80, appProtocol: "a b"}]}
  - {ports: [{port: 80, nodePort: 30080}]}
  - {type: NodePort, ports: [{name: a, port: 80, nodePort: 30080}, {name: b, port: 81, nodePort: 30080}]}
  - {type: Internal}
  - {type: NodePort, clusterIP: None}
  - {type: LoadBalancer, clusterIP: None}
  - {type: ExternalName}
  - {type: ExternalName, externalName: "https://example.org"}
  - {type: ExternalName, externalName: example.org.}
  - {type: ExternalName, externalName: example.org, clusterIP: 10.96.0.9}
  - {type: ExternalName, externalName: example.org, ipFamilies: [IPv4]}
  - {selector: {app: "a b"}}
  - {sessionAffinity: Cookie}
  - {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 86401}}}
  - {clusterIP: none}
  - {clusterIPs: [10.96.0.9]}
  - {ipFamilies: [IPv5]}
  - {ipFamilyPolicy: Both}
  - {externalIPs: [host]}
  - {externalIPs: [0.0.0.0]}
  - {externalIPs: [127.0.0.1]}
  - {externalIPs: [169.254.1.1]}
  - {externalIPs: [224.0.0.1]}
  - {externalIPs: [192.0.2.1], externalTrafficPolicy: Local}
  - {externalTrafficPolicy: Local}
  - {type: NodePort, externalTrafficPolicy: Node}
  - {internalTrafficPolicy: Node}
  - {healthCheckNodePort: 30080}
  - {loadBalancerSourceRanges: [192.0.2.0/24]}
  - {type: LoadBalancer, loadBalancerSourceRanges: [192.0.2.1]}
  - {type: LoadBalancer, loadBalancerSourceRanges: [" 192.0.2.0/24"]}
  - {allocateLoadBalancerNodePorts: true}
  - {loadBalancerClass: example.com/a}
  - {type: LoadBalancer, loadBalancerClass: "a b"}
  update:
  - {clusterIP: None, clusterIPs: [None]}
  - {type: LoadBalancer}
  - {externalTrafficPolicy: Local}
- object: *service
  at: metadata
  create:
  - {name: 1st}
  - {annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: 192.0.2.0/24}}
  - {annotations: {service.kubernetes.io/topology-mode: Auto, service.kubernetes.io/topology-aware-hints: Disabled}}
- object: {apiVersion: v1, kind: Endpoints, metadata: {name: x}, subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]}
  at: subsets.0
  create:
  - {addresses: null}
  - {addresses: [{ip: db}]}
  - {ports: [{port: 80}, {port: 81}]}
  - {ports: [{name: a}]}
- object: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: x}, spec: {podSelector: {}}}
  at: spec
  create:
  - {podSelector: {matchLabels: {app: "a b"}}}
  - {policyTypes: [ingress]}
  - {policyTypes: [Ingress, Egress, Ingress]}
  - {ingress: [{ports: [{protocol: ICMP}]}]}
  - {ingress: [{ports: [{port: 0}]}]}
  - {ingress: [{ports: [{port: "80"}]}]}
  - {ingress: [{ports: [{endPort: 80}]}]}
  - {ingress: [{ports: [{port: http, endPort: 80}]}]}
  - {ingress: [{ports: [{port: 81, endPort: 80}]}]}
  - {ingress: [{ports: [{port: 81, endPort: 70000}]}]}
  - {ingress: [{from: [{}]}]}
  - {ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8}, podSelector: {}}]}]}
  - {ingress: [{from: [{namespaceSelector: {}, podSelector: {}}]}]}
  - {egress: [{to: [{ipBlock: {}}]}]}
  - {egress: [{to: [{ipBlock: {cidr: 10.0.0.1}}]}]}
  - {egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.0.0.1]}}]}]}
  - {egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [192.0.2.0/24]}}]}]}
  - {egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.0.0.0/8]}}]}]}
  - {egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8]}}]}]}
