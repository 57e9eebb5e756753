/** The runs of `labs/running/autoscaling.md`. The chapter tells its reader the numbers that are assumed here. */
import { sum } from '#course/switches/recording.ts'
import type { HorizontalPodAutoscaler } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { CAPACITY, SharedLoad } from '#shop/shared-load.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import type { Write } from '#simulation/journal.ts'
import { shopImage } from '../../../kit/examples/shop/releases.ts'
import type { SeenDecision } from '../decisions.ts'
import {
  budget,
  describeLoss,
  KEEP_ALL_AVAILABLE,
  PRE_STOP,
  PREFERRED_SPREAD,
  podCount,
  READINESS,
  REQUESTS,
  shopManifest,
  shopProgram,
  TRIAL_PERIOD,
} from '../shop.ts'
import type { Stage, Totals } from '../stage.ts'
import { type Fact, type Story, verdictOf } from '../story.ts'

const START_SECONDS = 30
/** A pod at its `CAPACITY` uses one CPU. */
const MILLICORES_PER_REQUEST = 1000 / CAPACITY
const SAMPLES_PER_SECOND = 4
/** In requests per second. */
const RATES = { quiet: 20, rush: 75, peak: 100 }
const CHANGE_AT = 30
const RISE_SECONDS = 300
const MAX_IDLE_PODS = 4

const RESOURCES = `# Measure what your own program needs. Request the CPU that a fully
# busy pod uses. Every container needs a CPU request, even a sidecar.
resources:
  requests:
    cpu: {{request}}
    memory: 128Mi
  limits: { memory: 128Mi }`

const DEPLOYMENT = shopManifest({
  deployment: [TRIAL_PERIOD, 'minReadySeconds: 30', KEEP_ALL_AVAILABLE],
  pod: [PREFERRED_SPREAD],
  container: [RESOURCES, READINESS, PRE_STOP],
})

export const autoscaling: Story = {
  manifest: `# The autoscaler sets "replicas". If you have applied that field before,
# first remove it with "kubectl apply edit-last-applied deployment/shop".
# Otherwise, applying this file scales the shop down to one pod.
${DEPLOYMENT}
${budget('maxUnavailable: 1')}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop
  # These pods must carry a sudden rush alone, until new ones are ready.
  minReplicas: {{minimum}}
  # Enough for your peak, and no more than your nodes and database can take.
  maxReplicas: 8
  # This needs metrics-server, and helps only if CPU is what runs out.
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: {{target}}`,
  switches: [
    { name: 'request', label: 'CPU request', values: ['250m', '1000m', '2000m'] },
    { name: 'minimum', label: 'minReplicas', values: ['2', '4', '8'] },
    { name: 'target', label: 'averageUtilization', values: ['50', '90'] },
  ],
  goal: 'Lose no request, and begin and end the day with at most four pods.',
  counted: REQUESTS,
  decisions: [rescales],
  situations: [
    {
      name: 'rise',
      title: `Morning: from ${RATES.quiet} to ${RATES.peak} requests a second in five minutes`,
      seconds: 420,
      async play(stage) {
        await openShop(stage, () => {
          const progress = Math.min(1, Math.max(0, (stage.now - CHANGE_AT) / RISE_SECONDS))
          return RATES.quiet + progress * (RATES.peak - RATES.quiet)
        })
        await stage.begin(150)
        await stage.runTo(CHANGE_AT + RISE_SECONDS)
        stage.notePeriod('more and more customers', CHANGE_AT)
        const totals = await stage.finish()
        const pods = totals.existing[0]!
        const waste = pods > MAX_IDLE_PODS ? [{ text: `The quiet shop already ran ${pods} pods.`, isGood: false }] : []
        return verdictOf(...waste, ...factsOfGrowth(stage, totals))
      },
    },
    {
      name: 'rush',
      title: `Noon: from ${RATES.quiet} to ${RATES.rush} requests a second at once`,
      seconds: 240,
      async play(stage) {
        await openShop(stage, () => (stage.now < CHANGE_AT ? RATES.quiet : RATES.rush))
        await stage.begin(150)
        await stage.runTo(CHANGE_AT)
        stage.notePeriod('the newsletter goes out')
        return verdictOf(...factsOfGrowth(stage, await stage.finish()))
      },
    },
    {
      name: 'lull',
      title: `Evening: from ${RATES.rush} back to ${RATES.quiet} requests a second`,
      seconds: 420,
      async play(stage) {
        await openShop(stage, () => (stage.now < CHANGE_AT ? RATES.rush : RATES.quiet), 8)
        await stage.begin(90)
        await stage.runTo(CHANGE_AT)
        stage.notePeriod('most customers leave')
        const totals = await stage.finish()
        const pods = totals.existing.at(-1)!
        return verdictOf(
          { text: describeEnd(stage, totals), isGood: pods <= MAX_IDLE_PODS },
          { text: describeLoss(totals), isGood: totals.bad === 0 },
        )
      },
    },
  ],
}

async function openShop(stage: Stage, rate: () => number, replicas?: number): Promise<void> {
  await stage.open({ machine: { cpus: 8, memoryBytes: 2 ** 33 }, images: { [shopImage(1)]: busyShop(stage) } })
  if (replicas) await stage.type(`kubectl scale deployment shop --replicas=${replicas}`)
  stage.sendCustomers(SAMPLES_PER_SECOND, rate)
}

/** The shop uses CPU in proportion to its load, and refuses the share of the requests that exceeds its capacity. */
function busyShop(stage: Stage): PretendImage {
  const load = new SharedLoad()
  // A sample cannot be refused in part, so the excess adds up until it makes a whole one.
  let excess = 0
  return shopProgram(stage, START_SECONDS, (container, ordinary) => {
    let excessShare = 0
    load.measure(container, 1000, (perSecond) => {
      excessShare = Math.max(0, 1 - CAPACITY / perSecond)
      container.use({ cpuMillicores: Math.min(perSecond, CAPACITY) * MILLICORES_PER_REQUEST })
      stage.pods.activities.set(container.pod.metadata.name, excessShare > 0 ? 'overloaded' : 'answers')
    })
    return (request) => {
      load.add(container, request.count)
      excess += excessShare
      if (excess < 1) return ordinary(request)
      excess--
      return { status: 503, body: 'overloaded' }
    }
  })
}

function rescales({ resource, before, after }: Write): SeenDecision | undefined {
  if (resource !== 'horizontalpodautoscalers' || !before || !after) return undefined
  const autoscaler = after as HorizontalPodAutoscaler
  if (autoscaler.status?.lastScaleTime === (before as HorizontalPodAutoscaler).status?.lastScaleTime) return undefined
  const text = `sees ${utilizationOf(autoscaler)}%, and wants ${autoscaler.status?.desiredReplicas} pods`
  return { component: 'autoscaler', text }
}

function utilizationOf({ status }: HorizontalPodAutoscaler): number | undefined {
  return status?.currentMetrics?.[0]?.resource?.current.averageUtilization
}

function factsOfGrowth(stage: Stage, totals: Totals): Fact[] {
  const average = (sum(totals.existing) / stage.seconds).toFixed(1)
  return [
    { text: describeLoss(totals), isGood: totals.bad === 0 },
    { text: `You paid for ${average} pods on average.` },
    { text: describeEnd(stage, totals) },
  ]
}

function describeEnd({ cluster }: Stage, { existing }: Totals): string {
  const percent = utilizationOf(cluster.get<HorizontalPodAutoscaler>(resources.horizontalPodAutoscalers, 'shop')!)
  return `In the end, ${podCount(existing.at(-1)!)} ran, at ${percent}% utilization.`
}
