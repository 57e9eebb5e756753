/**
 * No rule blames the solutions for a valid manifest. These have the fields that the random scenarios leave out.
 *
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { applyManifest } from '../apply-manifest.ts'
import { createCluster } from '../cluster.ts'
import { HOST, probe, selectorOf, shell, ZONE } from '../workloads/apps/pod-templates.ts'
import { watchRules } from './watch-rules.ts'

const MAIN = { name: 'main', image: 'web:1' }
const ONE_GIBIBYTE = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

const object = (apiVersion: string, kind: string, name: string, fields: object, metadata = {}) => ({
  apiVersion,
  kind,
  metadata: { name, ...metadata },
  ...fields,
})
const template = (app: string, spec = {}) => ({ metadata: { labels: { app } }, spec: { containers: [MAIN], ...spec } })
const pod = (name: string, spec = {}, metadata = {}) =>
  object('v1', 'Pod', name, { spec: template(name, spec).spec }, { labels: { app: name }, ...metadata })
const workload = (kind: string, name: string, spec: object, podSpec = {}, metadata = {}) =>
  object(
    'apps/v1',
    kind,
    name,
    { spec: { selector: selectorOf(name), template: template(name, podSpec), ...spec } },
    metadata,
  )
const service = (name: string, app: string, spec = {}) =>
  object('v1', 'Service', name, { spec: { selector: { app }, ports: [{ port: 80, targetPort: 8080 }], ...spec } })
const node = (name: string, labels: object, spec = {}) => object('v1', 'Node', name, { spec }, { labels })
const required = (term: object) => ({ requiredDuringSchedulingIgnoredDuringExecution: [term] })

function spread(app: string, replicas: number, constraint = {}, podSpec = {}): object {
  const usual = { maxSkew: 1, topologyKey: HOST, whenUnsatisfiable: 'DoNotSchedule', labelSelector: selectorOf(app) }
  const topologySpreadConstraints = [{ ...usual, ...constraint }]
  return workload('Deployment', app, { replicas }, { topologySpreadConstraints, ...podSpec })
}

const IN_TEAM = { namespace: 'team' }
const WITH_HOST_PORT = {
  initContainers: [{ ...MAIN, name: 'sidecar', restartPolicy: 'Always', ports: [{ containerPort: 90, hostPort: 90 }] }],
}

const MANIFESTS: Readonly<Record<string, readonly object[]>> = {
  scheduling: [
    node('node-1', { [ZONE]: 'a' }, { taints: [{ key: 'reserved', effect: 'NoSchedule' }] }),
    node('node-2', { [ZONE]: 'b' }),
    spread('few-domains', 4, { minDomains: 5 }),
    spread('honors-taints', 4, { nodeTaintsPolicy: 'Honor' }),
    spread('ignores-affinity', 2, { nodeAffinityPolicy: 'Ignore' }, { nodeSelector: { [ZONE]: 'b' } }),
    spread('by-revision', 2, { matchLabelKeys: ['pod-template-hash'] }),
    spread('by-revision', 2, { matchLabelKeys: ['pod-template-hash'] }, { containers: [{ ...MAIN, image: 'web:2' }] }),
    workload('Deployment', 'host-port', { replicas: 3 }, WITH_HOST_PORT),
    object('v1', 'Namespace', 'team', {}),
    pod(
      'friend',
      {
        affinity: {
          podAffinity: required({ labelSelector: selectorOf('host-port'), namespaceSelector: {}, topologyKey: HOST }),
        },
      },
      IN_TEAM,
    ),
    pod('no-device', { containers: [{ ...MAIN, resources: { limits: { 'example.com/gpu': '1' } } }] }),
    pod('gated', { schedulingGates: [{ name: 'example.com/wait' }] }),
    pod('no-class', {
      volumes: [
        { name: 'data', ephemeral: { volumeClaimTemplate: { spec: { ...ONE_GIBIBYTE, storageClassName: 'none' } } } },
      ],
    }),
  ],
  pods: [
    pod('probed', { restartPolicy: 'OnFailure', containers: [{ ...MAIN, livenessProbe: probe('false') }] }),
    pod('updated', { restartPolicy: 'Never' }),
    pod('updated', { restartPolicy: 'Never', containers: [{ ...MAIN, image: 'web:2' }] }),
    workload('Deployment', 'gated', { replicas: 1 }, { readinessGates: [{ conditionType: 'example.com/open' }] }),
    workload('Deployment', 'patient', { replicas: 1, minReadySeconds: 500 }),
    pod('half-done', {
      restartPolicy: 'Never',
      containers: [MAIN, { ...MAIN, name: 'once', command: shell('exit 0') }],
    }),
    pod('long-init', { initContainers: [{ ...MAIN, name: 'setup', command: shell('sleep 100000') }] }),
    pod('no-settings', {
      volumes: [{ name: 'settings', configMap: { name: 'missing' } }],
      containers: [{ ...MAIN, volumeMounts: [{ name: 'settings', mountPath: '/settings' }] }],
    }),
    pod('no-secret', { containers: [{ ...MAIN, envFrom: [{ secretRef: { name: 'missing' } }] }] }),
    pod('deadline', { activeDeadlineSeconds: 5 }),
    pod('crashing', { containers: [{ ...MAIN, command: shell('exit 1') }] }),
  ],
  'StatefulSets that replace two pods at a time': ['web:1', 'web:2'].flatMap((image) =>
    ['OrderedReady', 'Parallel'].map((podManagementPolicy) => {
      const updateStrategy = { rollingUpdate: { maxUnavailable: 2 } }
      const spec = { replicas: 3, serviceName: 'db', podManagementPolicy, updateStrategy }
      return workload('StatefulSet', podManagementPolicy.toLowerCase(), spec, { containers: [{ ...MAIN, image }] })
    }),
  ),
  'Services and refused pods': [
    node('node-1', { [ZONE]: 'a' }),
    node('node-2', { [ZONE]: 'b' }),
    node('node-3', { [ZONE]: 'b', 'node.kubernetes.io/exclude-from-external-load-balancers': '' }),
    spread('web', 3),
    service('close', 'web', { trafficDistribution: 'PreferClose' }),
    service('same-node', 'web', { trafficDistribution: 'PreferSameNode' }),
    service('balanced', 'web', { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false }),
    service('alias', 'web', { type: 'ExternalName', externalName: 'example.com' }),
    pod('on-host', { hostNetwork: true }),
    service('on-host', 'on-host', { type: 'NodePort' }),
    object('v1', 'Namespace', 'team', {}),
    object('v1', 'ResourceQuota', 'none', { spec: { hard: { pods: '0' } } }, IN_TEAM),
    workload('Deployment', 'shop', { replicas: 1 }, {}, IN_TEAM),
    workload('StatefulSet', 'db', { replicas: 1, serviceName: 'db' }, {}, IN_TEAM),
    workload('DaemonSet', 'agent', {}, {}, IN_TEAM),
    object('batch/v1', 'Job', 'batch', { spec: { template: template('batch', { restartPolicy: 'Never' }) } }, IN_TEAM),
  ],
}

it.each(Object.entries(MANIFESTS))('no rule blames the solutions for valid manifests: %s', async (_, manifests) => {
  const cluster = await createCluster({ nodes: 3, leaderElection: false })
  const rules = watchRules(cluster)
  for (const manifest of manifests) {
    await applyManifest(cluster, JSON.stringify(manifest))
    await cluster.run(3_000)
  }
  await cluster.run(90_000)
  // A container that restarts for ever keeps its kubelet writing.
  const atEnd = (await rules.checkEnd()).filter(({ rule }) => rule.name !== 'writes-stop')
  expect([...rules.violations(), ...atEnd].map(({ message }) => message)).toEqual([])
})
