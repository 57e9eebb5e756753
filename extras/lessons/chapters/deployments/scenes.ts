/** Scenes that only the lessons use. Those before the surge is limited check only the limits that are known by then. */

import { replicaSetFor } from '#controllers/given/small/deployment-parts.ts'
import type { ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about } from '#simulation/judge/finding.ts'
import { type Scene, scenesIn } from '#simulation/judge/scenes.ts'
import { BROKEN, imageOf, type PlayedPod } from '../../../../labs/04-controllers/tests/deployments/replica-sets.ts'
import { type DeploymentController, DeploymentsWorld } from '../../../../labs/04-controllers/tests/deployments/world.ts'

const SOURCE = 'Kubernetes documentation "Deployments"'
const SOON_MS = 10_000

export function lessonScenes(controller: DeploymentController): Scene[] {
  const scene = scenesIn((judge) => new DeploymentsWorld(judge, controller))
  return [
    scene('a ReplicaSet is put right again', SOURCE, {
      scenario: 'The Deployment web wants 0 pods. Somebody scales its ReplicaSet by hand, and later deletes it.',
      rule: 'Compare in each pass. Each Deployment has a ReplicaSet, and that wants as many pods as the Deployment.',
      async play(world, judge) {
        world.addDeployment('web', 0)
        world.start()
        await world.rolledOut()
        await judge.run(2_000)
        const { name } = setOf(world, 'web:1')!.metadata
        judge.note('somebody scales the ReplicaSet to 2')
        world.change<ReplicaSet>(resources.replicaSets, name, ({ spec }) => Object.assign(spec!, { replicas: 2 }))
        await world.rolledOut()
        world.delete(resources.replicaSets, name)
        await world.rolledOut()
      },
    }),
    scene('a Deployment is scaled, and gets a new image', SOURCE, {
      scenario: 'A user scales web from 3 to 4, and changes its image to web:2. Later, the user goes back to web:1.',
      rule: 'Each template has one ReplicaSet. The current one gets all pods, and the others stay, with 0 pods.',
      async play(world) {
        world.limits = []
        await world.startWithWeb()
        world.scale(4)
        for (const image of ['web:2', 'web:1']) {
          world.setImage(image)
          await world.rolledOut()
        }
      },
    }),
    scene('every old ReplicaSet gives up its pods', SOURCE, {
      scenario: 'Your controller starts. web wants the image web:3, and two older ReplicaSets still have pods.',
      rule: 'All ReplicaSets but the current one end up with 0 pods.',
      async play(world) {
        world.limits = []
        await startAmidUpdate(world, 'web:3', { 'web:1': 2, 'web:2': 1 })
        await world.rolledOut()
      },
    }),
    scene('an old pod goes when a new one is ready', SOURCE, {
      scenario: 'Your controller starts. web wants 3 pods of web:2, and has 2. web:1 still has 3.',
      rule: 'The old ReplicaSets keep only as many ready pods as the current one lacks.',
      async play(world, judge) {
        world.limits = ['no gap']
        await startAmidUpdate(world, 'web:2', { 'web:1': 3, 'web:2': 2 })
        const isHalfway = () => readyPodsOf(world, 'web:2') === 2
        await world.until(() =>
          isHalfway() && wantedBy(world, 'web:1') > 1
            ? 'web:2 has 2 ready pods, so web:1 should keep only 1.'
            : undefined,
        )
        if (!isHalfway())
          judge.fail('web:2 had 2 ready pods, and web:1 has kept more than 1 until the third was ready.')
        await world.rolledOut()
      },
    }),
    scene('the old ReplicaSets share what is missing', SOURCE, {
      scenario:
        'web wants 3 pods of a broken image. web:1 and web:2 have 2 ready pods each, and web:3 has one. ' +
        'web:broken-0 has a pod that is not ready.',
      rule: 'Together, the old ReplicaSets keep what the current one lacks. They keep only pods that are ready.',
      async play(world) {
        world.limits = ['no gap']
        await startAmidUpdate(world, BROKEN, { [`${BROKEN}-0`]: 1, 'web:1': 2, 'web:2': 2, 'web:3': 1 })
        await world.until(() => {
          if (wantedBy(world, `${BROKEN}-0`) > 0) return `The old ${BROKEN}-0 keeps a pod that is not ready.`
          const kept = wantedBy(world, 'web:1') + wantedBy(world, 'web:2') + wantedBy(world, 'web:3')
          return kept === 3 ? undefined : `The old ReplicaSets keep ${kept} pods together, and only 3 are missing.`
        }, SOON_MS)
      },
    }),
    scene('scaling down after an update', SOURCE, {
      scenario: 'web has been updated to web:2. Then a user scales it from 3 to 1.',
      rule: 'If the current ReplicaSet has more ready pods than are wanted, the old ones keep 0.',
      async play(world) {
        world.limits = ['no gap']
        await startAmidUpdate(world, 'web:2', { 'web:1': 0, 'web:2': 3 })
        await world.judge.run(1_000)
        world.scale(1)
        await world.rolledOut()
      },
    }),
    scene('five pods stay ready, also in a quick rollback', SOURCE, {
      scenario:
        'web has 5 pods, and gets a new image. In the moment in which you scale web:1 down, the user goes back.',
      rule: 'As many pods stay ready as the Deployment wants. Count with readyOf: a status still has pods that will go.',
      async play(world) {
        world.limits = ['no gap']
        await startWithFivePods(world)
        world.setImage('web:2')
        await world.until(() => (wantedBy(world, 'web:1') < 5 ? undefined : 'web:1 still wants all 5 pods.'))
        world.setImage('web:1')
        await world.rolledOut()
      },
    }),
    scene('room that is refused cannot be used', SOURCE, {
      scenario: 'web has 5 pods, and gets a new image. For a while, the API server refuses to scale web:1.',
      rule: 'There is one extra pod, however large the Deployment is. Room exists only after its write has succeeded.',
      async play(world, judge) {
        await startWithFivePods(world)
        const old = setOf(world, 'web:1')!.metadata.name
        world.server.refuses = ({ verb, name }) => verb === 'update' && name === old
        world.setImage('web:2')
        await judge.run(6_000)
        world.server.refuses = () => false
        await world.rolledOut()
      },
    }),
    scene('a request that arrives late undoes nothing', SOURCE, {
      scenario: 'web gets a new image. Your first request to scale a ReplicaSet fails, and arrives 20 seconds later.',
      rule: 'Scale a ReplicaSet only in the version that you have read. Then the API server refuses an old request.',
      async play(world, judge) {
        await world.startWithWeb()
        world.past.beginExcusing()
        const end = world.addMishaps(({ verb, resource }) => {
          if (verb !== 'update' || resource !== resources.replicaSets) return undefined
          end()
          return { type: 'late request', lateMs: 20_000 }
        })
        world.setImage('web:2')
        await judge.run(23_000)
        await world.rolledOut()
      },
    }),
    scene('a broken version replaces no pod', SOURCE, {
      scenario: 'web has 3 ready pods, and gets an image whose pods never become ready.',
      rule: 'Give up a ready pod only for a new one that is ready.',
      async play(world, judge) {
        await world.startWithWeb()
        // The scene goes on after a wrong write, to show where the update ends.
        world.limits = []
        world.setImage(BROKEN)
        await judge.run(6_000)
        const ready = readyPodsOf(world, 'web:1')
        if (ready === 3) return
        const left = ready === 0 ? 'no pod is' : `only ${ready} of 3 pods are`
        judge.fail(about('visitors', `The update has gone on, and now ${left} ready.`))
      },
    }),
    scene('the status counts the pods that exist', SOURCE, {
      scenario: 'web gets an image whose pods never become ready. A ReplicaSet needs a moment to create a pod.',
      rule: 'The status counts the pods that the ReplicaSets have, and not those that they want.',
      async play(world, judge) {
        await world.startWithWeb()
        world.setImage(BROKEN)
        judge.always(() => {
          const { replicas = 0, updatedReplicas = 0 } = world.deployment().status ?? {}
          const isEarly = (replicas === 4 || updatedReplicas === 1) && podsOf(world, BROKEN).length === 0
          const says = `The status of web has replicas ${replicas} and updatedReplicas ${updatedReplicas}`
          return isEarly ? world.aboutStatus(`${says}, but the new pod does not exist yet.`) : undefined
        })
        await judge.run(3_000)
        await world.rightStatus({ replicas: 4, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 })
      },
    }),
    scene('the status adds up all ReplicaSets', SOURCE, {
      scenario: 'web wants 3 pods of a broken image. web:1 has 2 ready pods, and web:2 has one.',
      rule: 'There can be several old ReplicaSets, and the pods of each of them count.',
      async play(world, judge) {
        await startAmidUpdate(world, BROKEN, { 'web:1': 2, 'web:2': 1 })
        await judge.run(3_000)
        await world.rightStatus({ replicas: 4, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 })
      },
    }),
    scene('the status follows pods that become ready', SOURCE, {
      scenario: 'The first pods of web never become ready. Then the user sets an image that works.',
      rule: 'Only ready pods are available. Write the status whenever one of its four numbers is wrong.',
      async play(world) {
        await startAmidUpdate(world, BROKEN, { [BROKEN]: 3 })
        await world.rightStatus({ replicas: 3, updatedReplicas: 3, readyReplicas: 0, availableReplicas: 0 })
        world.setImage('web:1')
        await world.rolledOut()
        await world.rightStatus({ replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3 })
      },
    }),
  ]
}

/**
 * Starts the controller when the Deployment web, which wants 3 pods, has some ReplicaSets already.
 *
 * @param replicasByImage how many pods each of these ReplicaSets has
 */
async function startAmidUpdate(world: DeploymentsWorld, image: string, replicasByImage: Record<string, number>) {
  world.addDeployment('web', 3, image)
  for (const [earlierImage, replicas] of Object.entries(replicasByImage)) {
    const earlier = structuredClone(world.deployment())
    earlier.spec!.template.spec!.containers[0]!.image = earlierImage
    const set = replicaSetFor(earlier)
    world.create<ReplicaSet>(resources.replicaSets, set.metadata!.name!, { ...set, spec: { ...set.spec!, replicas } })
  }
  await world.judge.run(3_000)
  world.start()
}

async function startWithFivePods(world: DeploymentsWorld): Promise<void> {
  world.addDeployment('web', 5)
  world.start()
  await world.rolledOut()
}

function setOf(world: DeploymentsWorld, image: string) {
  return world.setsOf(world.deployment()).find((set) => imageOf(set) === image)
}

function wantedBy(world: DeploymentsWorld, image: string): number {
  return setOf(world, image)?.spec?.replicas ?? 0
}

function podsOf(world: DeploymentsWorld, image: string): PlayedPod[] {
  const set = setOf(world, image)
  return set ? world.replicaSets.podsOf(set.metadata.uid) : []
}

function readyPodsOf(world: DeploymentsWorld, image: string): number {
  return podsOf(world, image).filter(({ isReady }) => isReady).length
}
