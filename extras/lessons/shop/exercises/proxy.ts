/** The shop in the proxy's chapter: a Service, a rush, and a shop that is down for two reasons. */
import { hasAtMost, isOpen, isReachable, isReady, podsOf, podsWithShopImage, requestsEnough } from '../conditions.ts'
import { APPLY, BEGIN, type Exercise, MANIFEST, type World } from '../exercise.ts'
import { RUSH_MS, rush as rushOfCustomers } from '../faults.ts'
import { deploymentText, manifest } from '../manifest.ts'

const REQUESTS = { cpu: '500m', memory: '64Mi' }
const BUDGET_PODS = 6
/** The controllers get so long to remove the pods that the pipeline has taken away. */
const SCALE_DOWN_MS = 5_000

export const service: Exercise = {
  manifest: `${deploymentText()}---\n# The Service goes here.\n`,
  goals: [
    {
      text: 'Write a Service with the name `shop`. Customers use port 80, and the pods listen on port 8080.',
      missing: isReachable,
    },
  ],
  answer: [{ manifest: manifest() }, APPLY, 'kubectl get service shop'],
}

export const rush: Exercise = {
  manifest: manifest({ replicas: 2, requests: { cpu: '500m' } }),
  goals: [
    {
      text: 'Get through the rush with at most six pods. At least 95 % of the customers must be served.',
      label: 'Start the rush',
      play: rushAfterPipeline,
    },
  ],
  answer: [{ manifest: manifest({ replicas: BUDGET_PODS, requests: { cpu: '500m' } }) }, APPLY, BEGIN],
}

export const down: Exercise = {
  manifest: manifest({ requests: { ...REQUESTS, memory: '64Gi' }, selector: { app: 'shops' } }),
  goals: [
    {
      text: 'Get the shop open, with three pods that request what they need.',
      missing: (world) => isOpen(world) ?? hasAtMost(world, 3) ?? requestsEnough(world, 64),
    },
  ],
  answer: [
    'kubectl describe pods --show-events',
    'kubectl describe service shop',
    { manifest: manifest({ requests: REQUESTS }) },
    APPLY,
  ],
}

/** The team's pipeline applies the file, and so undoes what was changed only in the cluster. */
async function rushAfterPipeline(world: World): Promise<string | undefined> {
  const before = podsOf(world).length
  const exitCode = await world.terminal.run(APPLY, { write() {} })
  if (exitCode !== 0) return `The pipeline cannot apply ${MANIFEST}. See why: ${APPLY}`
  const [missing, serving] = await Promise.all([rushOfCustomers(world), mostServingPods(world)])
  const pods = podsOf(world).length
  const most = Math.max(pods, serving)
  if (most > BUDGET_PODS) return `The shop had ${most} pods, and the budget pays for ${BUDGET_PODS}.`
  return missing && pods < before
    ? `The pipeline has taken the shop from ${before} pods to ${pods}. ${missing}`
    : missing
}

/** Counts the ready pods each second, until the rush ends. */
async function mostServingPods(world: World): Promise<number> {
  let most = 0
  await world.wait(SCALE_DOWN_MS)
  for (let passedMs = SCALE_DOWN_MS; passedMs < RUSH_MS; passedMs += 1_000) {
    most = Math.max(most, podsWithShopImage(world).filter(isReady).length)
    await world.wait(1_000)
  }
  return most
}
