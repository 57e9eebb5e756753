/** Invalid fields, with the messages of kube-apiserver 1.32. `npm run compat -- --server URL` compares many more. */
import { describe, expect, it } from 'vitest'
import { decodeObject } from '#apiserver/given/encoding/decode-object.ts'
import { checkFields } from '#apiserver/given/validation/field-checks.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'

const errorsIn = (apiVersion: string, kind: string, rest: object) =>
  checkFields({ apiVersion, kind, ...rest }).map(({ field, message }) => `${field}: ${message}`)

const container = { name: 'main', image: 'web:1' }
const podWith = (spec: object) => ({ spec: { containers: [container], ...spec } })
const containerWith = (fields: object) => podWith({ containers: [{ ...container, ...fields }] })

describe('a pod', () => {
  it.each<[object, string]>([
    [podWith({ hostname: 'web-' }), 'spec.hostname: Invalid value: "web-": a lowercase RFC 1123 label must consist of'],
    [
      podWith({ activeDeadlineSeconds: 0 }),
      'spec.activeDeadlineSeconds: Invalid value: 0: must be between 1 and 2147483647, inclusive',
    ],
    [
      podWith({ dnsPolicy: 'None' }),
      'spec.dnsConfig: Required value: must provide `dnsConfig` when `dnsPolicy` is None',
    ],
    [
      podWith({ hostAliases: [{ ip: 'db' }] }),
      'spec.hostAliases[0].ip: Invalid value: "db": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
    ],
    [
      podWith({ tolerations: [{ key: 'a', effect: 'Never' }] }),
      'spec.tolerations[0].effect: Unsupported value: "Never": supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"',
    ],
    [
      podWith({ tolerations: [{ operator: 'Equal' }] }),
      'spec.tolerations[0].operator: Invalid value: "Equal": operator must be Exists when `key` is empty, which means "match all values and all keys"',
    ],
    [podWith({ volumes: [{ name: 'a', configMap: {} }] }), 'spec.volumes[0].configMap.name: Required value'],
    [
      podWith({ volumes: [{ name: 'a', hostPath: { path: '/a', type: 'Folder' } }] }),
      'spec.volumes[0].hostPath.type: Unsupported value: "Folder": supported values: "", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket"',
    ],
    [
      containerWith({ livenessProbe: { periodSeconds: 5 } }),
      'spec.containers[0].livenessProbe: Required value: must specify a handler type',
    ],
    [
      containerWith({ livenessProbe: { tcpSocket: { port: 80 }, successThreshold: 2 } }),
      'spec.containers[0].livenessProbe.successThreshold: Invalid value: 2: must be 1',
    ],
    [
      containerWith({ ports: [{ name: 'Web_1', containerPort: 80 }] }),
      'spec.containers[0].ports[0].name: Invalid value: "Web_1": must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)',
    ],
    [
      containerWith({ env: [{ name: 'A', valueFrom: {} }] }),
      'spec.containers[0].env[0].valueFrom: Invalid value: "": must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`',
    ],
  ])('%j', (pod, expected) => {
    const [first, ...others] = errorsIn('v1', 'Pod', pod)
    expect(first?.slice(0, expected.length)).toBe(expected)
    expect(others).toEqual([])
  })

  it('has the same rules in a template, except in a StatefulSet', () => {
    const spec = { template: podWith({ hostname: 'web-' }) }
    expect(errorsIn('apps/v1', 'Deployment', { spec })[0]).toContain(
      'spec.template.spec.hostname: Invalid value: "web-"',
    )
    expect(errorsIn('apps/v1', 'StatefulSet', { spec })).toEqual([])
  })

  it('is right with what people usually write', () => {
    const probe = { httpGet: { path: '/', port: 'http', scheme: 'HTTP' }, periodSeconds: 5 }
    const fields = {
      ports: [{ name: 'http', containerPort: 80 }],
      livenessProbe: probe,
      env: [{ name: 'A', value: '' }],
    }
    expect(errorsIn('v1', 'Pod', containerWith(fields))).toEqual([])
  })
})

describe('another kind', () => {
  it.each<[string, string, object, string]>([
    [
      'apps/v1',
      'Deployment',
      { minReadySeconds: -1 },
      'spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0',
    ],
    [
      'apps/v1',
      'Deployment',
      { minReadySeconds: 9, progressDeadlineSeconds: 9 },
      'spec.progressDeadlineSeconds: Invalid value: 9: must be greater than minReadySeconds',
    ],
    ['v1', 'Service', { type: 'ExternalName' }, 'spec.externalName: Required value'],
    [
      'networking.k8s.io/v1',
      'Ingress',
      { defaultBackend: { service: { name: 'web' } } },
      'spec.defaultBackend: Required value: port name or number is required',
    ],
    [
      'networking.k8s.io/v1',
      'NetworkPolicy',
      { policyTypes: ['In'] },
      'spec.policyTypes[0]: Unsupported value: "In": supported values: "Ingress", "Egress"',
    ],
    ['v1', 'PersistentVolume', { accessModes: [] }, 'spec: Required value: must specify a volume type'],
    [
      'autoscaling/v2',
      'HorizontalPodAutoscaler',
      { scaleTargetRef: { kind: 'Deployment', name: 'web' }, metrics: [{ type: 'Pods' }] },
      'spec.metrics[0].pods: Required value: must populate information for the given metric source',
    ],
  ])('%s %s %j', (apiVersion, kind, spec, expected) => {
    expect(errorsIn(apiVersion, kind, { spec })).toContain(expected)
  })
})

describe('a body', () => {
  const decode = (object: object) => decodeObject(resources.pods, object as ApiObject)

  it('loses empty values, except those that mean something', () => {
    const spec = {
      hostname: '',
      priority: 0,
      nodeSelector: {},
      containers: [],
      hostNetwork: false,
      automountServiceAccountToken: false,
    }
    expect(decode({ metadata: { labels: {} }, spec }).object).toEqual({
      metadata: {},
      spec: { priority: 0, containers: [], automountServiceAccountToken: false },
    })
  })

  it.each<[object, string]>([
    [
      { metadata: { labels: { a: 1 } } },
      'json: cannot unmarshal number into Go struct field ObjectMeta.metadata.labels of type string',
    ],
    [
      { spec: { restartPolicy: 1 } },
      'json: cannot unmarshal number into Go struct field PodSpec.spec.restartPolicy of type v1.RestartPolicy',
    ],
    [
      { spec: { containers: [{ resources: { limits: { cpu: 'one' } } }] } },
      "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
    ],
    [
      { metadata: { creationTimestamp: 'now' } },
      'parsing time "now" as "2006-01-02T15:04:05Z07:00": cannot parse "now" as "2006"',
    ],
  ])('%j has a value of the wrong type', (object, expected) => {
    expect(decode(object).typeProblem).toBe(expected)
  })
})
