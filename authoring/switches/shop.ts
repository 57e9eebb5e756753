/** The shop that the stories share: its manifest, its program, and the words for what its customers notice. */
import type { Outline } from '#course/switches/recording.ts'
import { type AppOptions, app } from '#shop/app.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { shopImage } from '../../kit/examples/shop/releases.ts'
import type { Stage, Totals } from './stage.ts'

export const REQUESTS: Outline['counted'] = { label: 'requests', good: 'answered', bad: 'lost' }
export const EXAMPLE_IMAGE = '# This image is only an example. Use your own.'
export const PRE_STOP = `lifecycle:
  # Set the time that your load balancer needs to stop sending. It
  # and the shutdown must fit into the grace period (default: 30 s).
  preStop:
    sleep: { seconds: 5 }`
export const READINESS = `# Use your own path in each probe. It must not query the database.
${probe('readiness')}
  timeoutSeconds: 3`
export const TRIAL_PERIOD = '# A new pod must stay ready this long, so early crashes stop a release.'
export const KEEP_ALL_AVAILABLE = `# From four replicas on, the default lets a release remove good pods first.
# If that release gets stuck, they use up the budget, and block every drain.
strategy:
  rollingUpdate:
    maxUnavailable: 0`
export const PREFERRED_SPREAD = `# Only a preference, so it blocks no drain or release. If the pods end
# up on one node, "kubectl rollout restart" usually spreads them again.
${spread('ScheduleAnyway')}`

/** The YAML that a story adds at three levels of the Deployment. */
interface Additions {
  readonly deployment?: readonly string[]
  readonly pod?: readonly string[]
  readonly container: readonly string[]
}

export function shopManifest({ deployment = [], pod = [], container }: Additions): string {
  const lines = (texts: readonly string[], depth: number) =>
    texts.map((text) => `\n${text.replace(/^/gm, ' '.repeat(depth))}`).join('')
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:${lines(deployment, 2)}
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:${lines(pod, 6)}
      containers:
      - name: shop
        ${EXAMPLE_IMAGE}
        image: ${shopImage(1)}${lines(container, 8)}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: { app: shop }
  ports:
  - port: 80
    # Use your program's port here and in each probe.
    targetPort: 8080`
}

export function probe(kind: 'startup' | 'readiness' | 'liveness', path = '/alive'): string {
  return `${kind}Probe:\n  httpGet:\n    path: ${path}\n    port: 8080\n  periodSeconds: 5`
}

export function resources(cpu: string): string {
  return `# Measure what your own program needs.
resources:
  requests: { cpu: ${cpu}, memory: 128Mi }
  limits: { memory: 128Mi }`
}

export function spread(whenUnsatisfiable: 'ScheduleAnyway' | 'DoNotSchedule'): string {
  return `# This replaces the default spreading. If you have several zones,
# repeat the entry with the key topology.kubernetes.io/zone.
topologySpreadConstraints:
- maxSkew: 1
  topologyKey: kubernetes.io/hostname
  whenUnsatisfiable: ${whenUnsatisfiable}
  labelSelector:
    matchLabels: { app: shop }
  matchLabelKeys: [pod-template-hash]`
}

export function budget(limit: string): string {
  return `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: shop }
spec:
  # A drain waits for replacements, so other nodes need room for them.
  # With only one replica, a drain either causes an outage or is blocked.
  ${limit}
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app: shop }`
}

/** The server answers `/alive` by itself. It exits at once on SIGTERM, unless it hangs. */
export function shopProgram(stage: Stage, startSeconds: number, serve?: AppOptions['serve']): PretendImage {
  const { activities } = stage.pods
  const server = app({
    startSeconds,
    serve(container, ordinary) {
      const { name } = container.pod.metadata
      activities.set(name, 'answers')
      const answer = serve?.(container, ordinary) ?? ordinary
      return (request) => {
        if (activities.get(name) === 'hangs') return { status: 0, body: 'no answer', ms: Number.POSITIVE_INFINITY }
        return request.path === '/alive' ? { status: 200, body: 'ok' } : answer(request)
      }
    },
  })
  return (container) => {
    const { name } = container.pod.metadata
    const exit = (exitCode: number) => {
      activities.set(name, 'exited')
      container.exit(exitCode)
    }
    activities.set(name, 'starts')
    container.onSigterm(() => {
      if (activities.get(name) !== 'hangs') exit(0)
    })
    server({ ...container, exit })
  }
}

export function describeLoss({ bad, closedSeconds }: Totals): string {
  if (bad === 0) return 'No request was lost.'
  const loss = `The shop lost ${bad.toLocaleString('en')} requests`
  return closedSeconds > 0 ? `${loss}, and was closed for ${closedSeconds} s.` : `${loss}.`
}

export function podCount(pods: number): string {
  return pods === 1 ? '1 pod' : `${pods || 'no'} pods`
}
