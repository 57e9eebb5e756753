/** Stage 3: the status says what the operator has done, and how many servers are ready. */
import type { Deployment } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { find, hasChildren, hasStatus, type WebsiteCheck } from './checks.ts'
import { type StartOperator, startWorld } from './world.ts'

const SHOP = 'default/shop'
const CONVENTIONS = 'Kubernetes API conventions'

export function statusScenes(start: StartOperator): Scene[] {
  return [
    {
      title: 'reports the generation that it has applied, and the servers that are ready',
      scenario:
        'A Website gets two web servers. Then the user asks for a new page and a third server, which starts only ' +
        'later.',
      rule:
        'status.observedGeneration names a generation only when its spec is in the children. status.readyReplicas ' +
        'follows the Deployment.',
      source: CONVENTIONS,
      async play(judge) {
        const world = await startWorld(judge, start, 1)
        await world.create(SHOP, 'open', 2)
        await world.expect(hasReady(2), SHOP)
        await world.fault('the scheduler stops, so new pods wait', { type: 'stop', component: 'kube-scheduler' })
        await world.change(SHOP, { spec: { html: 'sale', replicas: 3 } })
        await world.expect(hasReady(2), SHOP)
        await world.fault('the scheduler starts again', { type: 'start', component: 'kube-scheduler' })
        await world.expect(hasReady(3), SHOP)
        await world.change(SHOP, { spec: { replicas: 0 } })
        await world.expect(hasReady(0), SHOP)
      },
    },
  ]
}

function hasReady(wanted: number): WebsiteCheck {
  return (observed, key) => {
    const ready = find<Deployment>(observed, resources.deployments, key)?.status?.readyReplicas ?? 0
    const waiting = ready === wanted ? undefined : `The Deployment ${key} has ${ready} ready replicas, not ${wanted}.`
    return hasChildren(observed, key) ?? waiting ?? hasStatus(observed, key)
  }
}
