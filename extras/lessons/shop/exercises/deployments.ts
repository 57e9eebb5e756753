/** The shop in the chapter on Deployments: a release without a gap, and the way back from a bad one. */

import type { Deployment } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { lossWithoutGracePeriod } from '#shop/traffic.ts'
import { SHOP, shopImage } from '../../../../kit/examples/shop/releases.ts'
import { hasAtMost, isOpen, runsVersion } from '../conditions.ts'
import { APPLY, type Exercise, type World } from '../exercise.ts'
import { lostCustomers, lostInRelease } from '../faults.ts'
import { manifest } from '../manifest.ts'

const VERSION_2 = manifest({ image: shopImage(2), hasProbe: true })

export const readiness: Exercise = {
  manifest: manifest(),
  goals: [
    {
      text: 'Release version 2, and lose no customer on the way.',
      missing: (world) => runsVersion(world, 2) ?? isOpen(world) ?? lostInLastRelease(world),
    },
  ],
  answer: [{ manifest: VERSION_2 }, APPLY, 'kubectl get pods'],
}

export const undo: Exercise = {
  manifest: VERSION_2,
  setUp: [APPLY, 'kubectl rollout status deployment/shop', `kubectl set image deployment/shop shop=${shopImage(3)}`],
  goals: [
    {
      text: 'Take the release back. Three pods of version 2 must run, and no others. Lose no customer.',
      missing: (world) => runsVersion(world, 2) ?? isOpen(world) ?? hasAtMost(world, 3) ?? lostOnTheWayBack(world),
    },
  ],
  answer: [
    'kubectl rollout history deployment/shop',
    'kubectl rollout undo deployment/shop',
    'kubectl rollout status deployment/shop',
  ],
}

/** A release begins when the shop last had only pods of version 1. So one can go back and try again. */
function lostInLastRelease(world: World): string | undefined {
  const { history } = world
  const hadOnlyOldPodsBefore = (atMs: number) => {
    const pods = history.podsAt(SHOP.name, atMs - 1)
    return pods.length > 0 && pods.every(({ image }) => image === shopImage(1))
  }
  const changesMs = history.podsOf(SHOP.name).flatMap(({ fromMs, untilMs = 0 }) => [fromMs, untilMs])
  const beganMs = changesMs.sort((a, b) => a - b).findLast(hadOnlyOldPodsBefore)
  const lost = lostInRelease(world, beganMs ?? 0)
  return lost && `${lost} Go back to version 1, or start the lesson again.`
}

function lostOnTheWayBack(world: World): string | undefined {
  const lost = lostCustomers(world, world.goalBeganMs, 'on the way back')
  if (lost) return `${lost} Start the lesson again.`
  return lossWithoutGracePeriod(world.cluster.get<Deployment>(resources.deployments, SHOP.name) ?? {})
}
