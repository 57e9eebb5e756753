/** Applications that run for ever: Deployments, a DaemonSet, and a pod without an owner. */
import { resources } from '#kit/api/resources.ts'
import type { PretendImage } from '../../images/pretend-image.ts'
import { type App, manifest } from './manifest.ts'
import { service } from './network.ts'
import {
  DEDICATED,
  IMAGE,
  MAINTENANCE,
  podTemplate,
  replicated,
  selectorOf,
  serverTemplate,
  ZONE,
} from './pod-templates.ts'

export const web: App = (random) => {
  const [maxSurge, maxUnavailable] = random.pick([
    ['25%', '25%'],
    [1, 0],
    [0, 1],
    [2, 1],
    ['50%', '10%'],
  ] as const)
  const exporter = {
    name: 'exporter',
    image: IMAGE,
    ports: [{ name: 'metrics', containerPort: 8125, protocol: 'UDP' }],
  }
  const spec = {
    ...replicated(random, 'web', { containers: random.chance(0.3) ? [exporter] : [] }),
    strategy: { rollingUpdate: { maxSurge, maxUnavailable } },
    minReadySeconds: random.pick([0, 0, 5]),
    revisionHistoryLimit: random.pick([0, 1, 10]),
    progressDeadlineSeconds: random.pick([15, 600]),
  }
  const budget = random.pick([{ minAvailable: 2 }, { maxUnavailable: 1 }, { minAvailable: '50%' }])
  return [
    manifest(resources.deployments, 'web', { spec }),
    service(random, 'web', 80),
    manifest(resources.podDisruptionBudgets, 'web', { spec: { selector: selectorOf('web'), ...budget } }),
  ]
}

/** Its host port is that of "cache", with another protocol or at another address. */
export const agent: App = (random) => {
  const rollingUpdate = random.pick([{ maxUnavailable: 1 }, { maxUnavailable: 2 }, { maxUnavailable: 0, maxSurge: 1 }])
  const port = { containerPort: 8125, hostPort: 6379, ...random.pick([{ protocol: 'UDP' }, { hostIP: '127.0.0.1' }]) }
  const hasPort = !rollingUpdate.maxSurge && random.chance(0.4)
  const placement = random.chance(0.3) ? { nodeSelector: { [ZONE]: 'a' } } : {}
  const template = serverTemplate(random, 'agent', placement, hasPort ? { ports: [port] } : {})
  const spec = { selector: selectorOf('agent'), template, updateStrategy: { rollingUpdate }, revisionHistoryLimit: 2 }
  return [manifest(resources.daemonSets, 'agent', { spec })]
}

/**
 * Each container uses a quarter of its request, so the autoscaler goes to its maximum, stays, or goes to its minimum.
 */
export const elastic: App = (random) => {
  const target = { type: 'Utilization', averageUtilization: random.pick([10, 20, 22, 25, 60]) }
  const spec = {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'elastic' },
    minReplicas: 1 + random.below(2),
    maxReplicas: 3 + random.below(3),
    metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }],
    behavior: { scaleDown: { stabilizationWindowSeconds: random.pick([0, 30]) } },
  }
  return [
    manifest(resources.deployments, 'elastic', { spec: replicated(random, 'elastic') }),
    manifest(resources.horizontalPodAutoscalers, 'elastic', { spec }),
  ]
}

export const solo: App = (random) => {
  const volumes = [{ name: 'settings', configMap: { name: 'solo', optional: true } }]
  const restartPolicy = random.pick(['Always', 'OnFailure', 'Never'])
  const mounts = { volumeMounts: [{ name: 'settings', mountPath: '/settings' }] }
  // A controller would replace a pod with these tolerations again and again.
  const leaveSoon = [MAINTENANCE, DEDICATED].map(({ key }) => ({
    key,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: random.pick([0, 5, 20]),
  }))
  const spec = { restartPolicy, volumes, ...(random.chance(0.4) && { tolerations: leaveSoon }) }
  return [
    manifest(resources.configMaps, 'solo', { data: { colour: 'blue' } }),
    manifest(resources.pods, 'solo', { spec: serverTemplate(random, 'solo', spec, mounts).spec }),
  ]
}

/** A server that runs and stays ready only if the kubelet takes its probes as they are meant. */
export const probed: App = (random) => {
  const check = { httpGet: { port: 8080 }, periodSeconds: 5, failureThreshold: 2 }
  const container = random.pick([
    { image: 'flaky:1', livenessProbe: check },
    { image: 'slow:1', livenessProbe: check, startupProbe: { ...check, failureThreshold: 10 } },
    { image: 'stuck:1', startupProbe: check },
  ])
  const imagePullPolicy = random.pick(['Always', 'IfNotPresent', 'Never'])
  const template = podTemplate(random, 'probed', {}, { ...container, imagePullPolicy })
  const spec = { replicas: 1, selector: selectorOf('probed'), template }
  return [manifest(resources.deployments, 'probed', { spec })]
}

const OK = { status: 200, body: 'ok' }
const BUSY = { status: 503, body: 'busy' }
const FLAKY_PERIOD_MS = 20_000
const FLAKY_BUSY_MS = 4_000
const SLOW_START_MS = 18_000

export const PROBED_IMAGES: Readonly<Record<string, PretendImage>> = {
  /** This server fails every fourth probe. */
  'flaky:1': ({ clock, listen }) => listen(8080, () => (clock.now() % FLAKY_PERIOD_MS < FLAKY_BUSY_MS ? BUSY : OK)),
  'slow:1': ({ clock, listen }) => void clock.setTimer(SLOW_START_MS, () => listen(8080, () => OK)),
  /** This server hangs at its first start. */
  'stuck:1'({ pod, listen }) {
    if (pod.status?.containerStatuses?.[0]?.containerID) listen(8080, () => OK)
  },
}
