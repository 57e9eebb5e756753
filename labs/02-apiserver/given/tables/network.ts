/**
 * Services, their endpoints, Ingresses and network policies, in one line.
 *
 * Source: kubernetes `pkg/printers/internalversion/printers.go`.
 */
import { joinHostPort } from '#kit/api/ip-address.ts'
import type { EndpointSlice, Endpoints, Ingress, IngressClass, NetworkPolicy, Service } from '#kit/api/objects.ts'
import {
  ageColumn,
  column,
  firstThree,
  labelsText,
  NONE,
  nameColumn,
  namedPrinter,
  type Printer,
  printerOf,
  selectorText,
  UNSET,
  wideColumn,
} from './columns.ts'

export const networkPrinters: Readonly<Record<string, Printer<never>>> = {
  'v1/Service': printerOf<Service>(
    nameColumn,
    column('Type', 'How the service is exposed.', 'spec.type'),
    column(
      'Cluster-IP',
      'The virtual address within the cluster.',
      ({ spec }) => spec?.clusterIPs?.[0] ?? spec?.clusterIP ?? NONE,
    ),
    column('External-IP', 'Addresses outside the cluster.', externalIp),
    column('Port(s)', 'Ports, with their node ports.', portsText),
    ageColumn,
    wideColumn('Selector', 'The labels of the pods behind the service.', ({ spec }) => labelsText(spec?.selector)),
  ),
  'v1/Endpoints': namedPrinter<Endpoints>(
    column('Endpoints', 'Addresses that are ready, with their ports.', readyAddresses),
  ),
  'discovery.k8s.io/v1/EndpointSlice': namedPrinter<EndpointSlice>(
    column('AddressType', 'The family of the addresses.', 'addressType'),
    column(
      'Ports',
      'The ports of every endpoint.',
      ({ ports }) => firstThree((ports ?? []).map(({ port, name }) => `${port ?? name ?? '*'}`)) || UNSET,
    ),
    column(
      'Endpoints',
      'Addresses, ready or not.',
      ({ endpoints }) => firstThree((endpoints ?? []).flatMap(({ addresses }) => addresses ?? [])) || UNSET,
    ),
  ),
  'networking.k8s.io/v1/Ingress': namedPrinter<Ingress>(
    column(
      'Class',
      'The ingress class.',
      ({ metadata, spec }) => spec?.ingressClassName ?? metadata?.annotations?.['kubernetes.io/ingress.class'] ?? NONE,
    ),
    column(
      'Hosts',
      'The host names of its rules.',
      ({ spec }) => firstThree((spec?.rules ?? []).flatMap(({ host }) => host || [])) || '*',
    ),
    column('Address', 'Addresses of the load balancer.', ({ status }) => {
      const addresses = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, hostname }) => ip || hostname || [])
      return [...new Set(addresses)].sort().join(',')
    }),
    column('Ports', 'Its ports: 443 only with certificates.', ({ spec }) => (spec?.tls?.length ? '80, 443' : '80')),
  ),
  'networking.k8s.io/v1/IngressClass': printerOf<IngressClass>(
    {
      ...nameColumn,
      cell({ metadata }) {
        const isDefault = metadata?.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true'
        return `${metadata?.name ?? ''}${isDefault ? ' (default)' : ''}`
      },
    },
    column('Controller', 'The controller for ingresses of this class.', 'spec.controller'),
    column('Parameters', 'An object with parameters of the class.', ({ spec }) => {
      const { kind, apiGroup, name } = spec?.parameters ?? {}
      return kind ? `${[kind, apiGroup].filter(Boolean).join('.')}/${name}` : NONE
    }),
    ageColumn,
  ),
  'networking.k8s.io/v1/NetworkPolicy': namedPrinter<NetworkPolicy>(
    column('Pod-Selector', 'The labels of the selected pods.', ({ spec }) => selectorText(spec?.podSelector)),
  ),
}

function externalIp(service: Service): string {
  const external = service.spec?.externalIPs ?? []
  switch (service.spec?.type) {
    case 'ClusterIP':
    case 'NodePort':
      return external.join(',') || NONE
    case 'LoadBalancer': {
      const ingress = service.status?.loadBalancer?.ingress ?? []
      const balancers = [...new Set(ingress.map(({ ip, hostname }) => ip || hostname || ''))].filter(Boolean).sort()
      return [...balancers, ...external].join(',') || '<pending>'
    }
    case 'ExternalName':
      return service.spec.externalName ?? ''
    default:
      return '<unknown>'
  }
}

function portsText(service: Service): string {
  const ports = (service.spec?.ports ?? []).map(({ port, nodePort, protocol = 'TCP' }) =>
    nodePort ? `${port}:${nodePort}/${protocol}` : `${port}/${protocol}`,
  )
  return ports.join(',') || NONE
}

function readyAddresses({ subsets = [] }: Endpoints): string {
  if (subsets.length === 0) return NONE
  const addresses = subsets.flatMap((subset) => {
    const ips = (subset.addresses ?? []).map(({ ip }) => ip ?? '')
    return subset.ports?.length ? subset.ports.flatMap(({ port }) => ips.map((ip) => joinHostPort(ip, port ?? 0))) : ips
  })
  return firstThree(addresses)
}
