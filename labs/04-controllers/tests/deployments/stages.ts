/** The scenes of step 4.20. In all of them, every write of a ReplicaSet is checked at once: see `rules.ts`. */
import { replicaSetFor } from '#controllers/given/small/deployment-parts.ts'
import { referenceTo } from '#controllers/given/small/object-parts.ts'
import type { Pod, ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { RULE_OF_SIGNAL, type Scene, SOURCE_OF_SIGNAL, type Stages, scenesIn } from '#simulation/judge/scenes.ts'
import { randomScene } from './random-scene.ts'
import { BROKEN, RESTARTED_AT } from './replica-sets.ts'
import { type DefineScene, type DeploymentController, DeploymentsWorld, REACTION_MS } from './world.ts'

const SOURCE = 'Kubernetes documentation "Deployments"'

export function stagesOf(controller: DeploymentController): Stages {
  const scene = scenesIn((judge) => new DeploymentsWorld(judge, controller))
  return {
    ReplicaSets: replicaSetScenes(scene),
    'rolling updates': rollingScenes(scene),
    'status and faults': lastScenes(scene),
    'random faults': [randomScene(scene)],
  }
}

function replicaSetScenes(scene: DefineScene): Scene[] {
  return [
    scene('a Deployment gets a ReplicaSet', SOURCE, {
      scenario: 'The Deployment web wants 3 pods. Later, a user scales it to 4, to 2, and then to 0.',
      rule: 'A Deployment owns one ReplicaSet with its template, which wants as many pods as the Deployment, also if that is 0.',
      async play(world) {
        await world.startWithWeb()
        for (const replicas of [4, 2, 0]) {
          world.scale(replicas)
          await world.rolledOut()
        }
      },
    }),
    scene('one Deployment that fails does not stop the others', SOURCE, {
      scenario: 'There is a Deployment web in three namespaces. For a while, one of them refuses new ReplicaSets.',
      rule: 'A Deployment whose ReplicaSet is refused does not stop the others, and gets its ReplicaSet when the refusals end.',
      async play(world) {
        const keys = ['blog/web', 'web', 'shop/web']
        for (const key of keys) world.addDeployment(key, 2)
        world.server.refuses = ({ verb, namespace }) => verb === 'create' && namespace === 'blog'
        world.start()
        for (const key of keys.slice(1)) await world.rolledOut(key)
        world.server.refuses = () => false
        await world.rolledOut('blog/web')
      },
    }),
    scene('ReplicaSets go with their Deployment', SOURCE, {
      scenario: 'A user deletes the Deployment web, and creates a new one with this name. A ReplicaSet has no owner.',
      rule: 'The ReplicaSets of a deleted Deployment are deleted, also if a new one has its name. A ReplicaSet without an owner stays.',
      async play(world) {
        world.create<ReplicaSet>(resources.replicaSets, 'by-hand', { spec: { replicas: 1, selector: {} } })
        await world.startWithWeb()
        const { uid } = world.setsOf(world.deployment())[0]!.metadata
        world.delete(resources.deployments, 'web')
        world.addDeployment('web', 2)
        await world.until(() => {
          const isLeft = world.list(resources.replicaSets).some(({ metadata }) => metadata.uid === uid)
          return isLeft ? 'The first Deployment web is gone, but its ReplicaSet is still there.' : undefined
        })
        await world.rolledOut()
      },
    }),
    scene('the ReplicaSets of the last Deployment go, too', SOURCE, {
      scenario: 'A user deletes the only Deployment. One ReplicaSet has an owner of another kind.',
      rule: 'Delete the ReplicaSets of a Deployment also if it was the last one. Leave those of other owners alone.',
      async play(world, judge) {
        const owner = { apiVersion: 'example.com/v1', kind: 'Rollout', name: 'blog', uid: 'blog', controller: true }
        world.create<ReplicaSet>(resources.replicaSets, 'foreign', {
          metadata: { ownerReferences: [owner] },
          spec: { replicas: 1, selector: {} },
        })
        await world.startWithWeb()
        const web = world.deployment()
        world.delete(resources.deployments, 'web')
        const left = 'The Deployment web is gone, but its ReplicaSet is still there.'
        await world.until(() => (world.setsOf(web).length > 0 ? left : undefined))
        await judge.run(5_000)
      },
    }),
    scene('a new template gets a new ReplicaSet', SOURCE, {
      scenario: 'A user changes the image from web:1 to web:2, and later back.',
      rule: 'Each template has one ReplicaSet. The current one gets all pods, and the others stay, with 0 pods.',
      async play(world) {
        world.limits = []
        await world.startWithWeb()
        for (const image of ['web:2', 'web:1']) {
          world.setImage(image)
          await world.rolledOut()
        }
      },
    }),
    scene('a template is more than its image', SOURCE, {
      scenario: 'A user adds an environment variable to the template, and later an annotation. The image stays.',
      rule: 'Any change makes a new template. Its ReplicaSet gets the whole template, with its metadata.',
      async play(world) {
        world.limits = []
        await world.startWithWeb()
        world.changeTemplate('adds an environment variable to the template of web', ({ spec }) => {
          spec!.containers[0]!.env = [{ name: 'GREETING', value: 'hello' }]
        })
        await world.rolledOut()
        world.changeTemplate('adds an annotation to the template of web', ({ metadata }) => {
          metadata!.annotations = { [RESTARTED_AT]: '2025-01-01T00:00:00Z' }
        })
        await world.rolledOut()
      },
    }),
    scene('it never touches a pod', SOURCE, {
      scenario: 'The ReplicaSet for web:1 owns a Pod. A user changes the image.',
      rule: 'Only change how many pods a ReplicaSet wants. Another controller creates and deletes its pods.',
      async play(world) {
        world.limits = []
        await world.startWithWeb()
        const set = world.setsOf(world.deployment())[0]!
        const { metadata, spec } = set.spec!.template!
        const ownerReferences = [referenceTo(resources.replicaSets, set)]
        world.create<Pod>(resources.pods, 'web-1', { metadata: { ...metadata, ownerReferences }, spec })
        world.setImage('web:2')
        await world.rolledOut()
      },
    }),
  ]
}

function rollingScenes(scene: DefineScene): Scene[] {
  async function update(world: DeploymentsWorld): Promise<void> {
    await world.startWithWeb()
    world.setImage('web:2')
    await world.rolledOut()
  }

  return [
    scene('an update leaves no gap', SOURCE, {
      scenario: 'web has 3 ready pods, and gets a new image. A new pod needs two seconds until it is ready.',
      rule: 'Give up a ready pod only if as many ready pods remain as the Deployment wants.',
      play(world) {
        world.limits = ['no gap']
        return update(world)
      },
    }),
    scene('a broken version takes no ready pod away', SOURCE, {
      scenario: 'web gets three images in a row whose pods never become ready. Then the user goes back to web:1.',
      rule: 'As many ready pods remain as the Deployment wants, and old pods that are not ready do not block the next template.',
      async play(world, judge) {
        world.limits = ['no gap']
        await world.startWithWeb()
        for (const image of [BROKEN, `${BROKEN}-2`, `${BROKEN}-3`]) {
          world.setImage(image)
          await judge.run(10_000)
        }
        world.setImage('web:1')
        await world.rolledOut()
      },
    }),
    scene('an update needs only one extra pod', SOURCE, {
      scenario: 'web has 3 ready pods, and gets a new image. There is room for 4.',
      rule: 'Together, the ReplicaSets never want more than one pod above the number of the Deployment.',
      play: update,
    }),
    scene('the template changes in the middle of an update', SOURCE, {
      scenario: 'While web:2 rolls out, the user sets a broken image, and then web:3.',
      rule: 'However many old ReplicaSets there are, as many ready pods remain as the Deployment wants, and all ReplicaSets together want at most one pod more.',
      async play(world, judge) {
        await world.startWithWeb()
        world.setImage('web:2')
        await world.until(() => {
          const withReadyPods = world.setsOf(world.deployment()).filter(({ status }) => status?.readyReplicas)
          return withReadyPods.length === 2 ? undefined : 'No pod of web:2 is ready beside those of web:1.'
        })
        world.setImage(BROKEN)
        await judge.run(10_000)
        world.setImage('web:3')
        await world.rolledOut()
      },
    }),
    scene('a Deployment shrinks in the middle of an update', SOURCE, {
      scenario: 'The update of web to a broken image waits. A user scales web from 3 to 4, and later back to 3.',
      rule: 'The current ReplicaSet gets the room that the old ones leave, also if that is less than it has.',
      async play(world, judge) {
        await world.startWithWeb()
        world.setImage(BROKEN)
        world.scale(4)
        await judge.run(10_000)
        world.scale(3)
        await world.until(() => {
          const total = world.setsOf(world.deployment()).reduce((sum, { spec }) => sum + spec!.replicas!, 0)
          return total <= 4 ? undefined : `The ReplicaSets want ${total} pods together, and there is room for 4.`
        }, REACTION_MS)
      },
    }),
  ]
}

function lastScenes(scene: DefineScene): Scene[] {
  async function restoreFromBackup(world: DeploymentsWorld): Promise<void> {
    world.start()
    await world.judge.run(2_000)
    world.lag(resources.deployments, 10_000)
    world.addDeployment('web', 3)
    const old = structuredClone(world.deployment())
    old.spec!.template.spec!.containers[0]!.image = 'web:0'
    const set = replicaSetFor(old)
    world.create<ReplicaSet>(resources.replicaSets, set.metadata!.name!, set)
  }

  return [
    scene('the status tells that an update is stuck', SOURCE, {
      scenario: 'web gets an image whose pods never become ready. Later, the user goes back to web:1, and on to web:2.',
      rule: 'In the status, replicas counts the pods of all ReplicaSets, updatedReplicas those of the current one, and readyReplicas and availableReplicas the ready ones of all. At rest, nothing is written.',
      async play(world, judge) {
        await world.startWithWeb()
        world.setImage(BROKEN)
        await judge.run(3_000)
        await world.rightStatus({ replicas: 4, updatedReplicas: 1, readyReplicas: 3, availableReplicas: 3 })
        for (const image of ['web:1', 'web:2']) {
          world.setImage(image)
          await world.rolledOut()
          await world.rightStatus({ replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3 })
        }
        await judge.run(3_000)
        await world.expectRest(5_000)
      },
    }),
    scene('the status leaves out pods that are only wanted', SOURCE, {
      scenario: 'A user scales web from 3 to 5, but its ReplicaSet gets no new pods.',
      rule: 'The status counts the pods that the ReplicaSets have, in status.replicas, and not those that they want.',
      async play(world, judge) {
        await world.startWithWeb()
        judge.note('from now on, no ReplicaSet gets a new pod')
        world.replicaSets.areNewPodsRefused = true
        world.scale(5)
        await judge.run(10_000)
        await world.rightStatus({ replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3 })
      },
    }),
    scene('a scale-down that fails makes no room', SOURCE, {
      scenario: 'web gets a new image. For a while, the API server refuses to change the ReplicaSet for web:1.',
      rule: 'The ReplicaSets want at most one pod more than the Deployment, also if an old one could not be scaled down.',
      async play(world, judge) {
        await world.startWithWeb()
        const old = world.setsOf(world.deployment())[0]!.metadata.name
        world.server.refuses = ({ verb, name }) => verb === 'update' && name === old
        world.setImage('web:2')
        await judge.run(10_000)
        judge.note('the API server accepts all changes again')
        world.server.refuses = () => false
        await world.rolledOut('web', 120_000)
      },
    }),
    scene('a rollback while events are late', SOURCE, {
      scenario:
        'Events of ReplicaSets are 10 seconds late. When web:1 has lost a pod, ' +
        'updates are refused for a moment, and the user goes back to web:1.',
      rule: 'As many ready pods remain as the Deployment wants, also while your cache still counts pods that you have given up.',
      async play(world, judge) {
        await world.startWithWeb()
        const { name } = world.setsOf(world.deployment())[0]!.metadata
        world.lag(resources.replicaSets, 10_000)
        world.setImage('web:2')
        const wish = () => world.get<ReplicaSet>(resources.replicaSets, name)?.spec?.replicas
        world.server.refuses = ({ verb }) => verb === 'update' && wish() !== 3
        await world.until(() => (wish() === 3 ? 'The ReplicaSet for web:1 still wants all 3 pods.' : undefined))
        world.setImage('web:1')
        await judge.run(1_000)
        world.server.refuses = () => false
        await world.rolledOut('web', 120_000)
      },
    }),
    scene('a rollback before the status has followed', SOURCE, {
      scenario: 'In the moment in which you scale down the ReplicaSet for web:1, the user goes back to web:1.',
      rule: 'As many ready pods remain as the Deployment wants, also while a status still counts pods that its ReplicaSet no longer wants.',
      async play(world) {
        await world.startWithWeb()
        const { name } = world.setsOf(world.deployment())[0]!.metadata
        world.setImage('web:2')
        const wish = () => world.get<ReplicaSet>(resources.replicaSets, name)?.spec?.replicas
        await world.until(() => (wish() === 3 ? 'The ReplicaSet for web:1 still wants all 3 pods.' : undefined))
        world.setImage('web:1')
        await world.rolledOut()
      },
    }),
    scene('a new ReplicaSet with an old name stays', SOURCE, {
      scenario: 'Events of ReplicaSets are 10 seconds late. A user deletes the Deployment web, and creates it again.',
      rule: 'A ReplicaSet stays while its owner exists, also if a ReplicaSet that had to go had the same name.',
      async play(world, judge) {
        await world.startWithWeb()
        world.lag(resources.replicaSets, 10_000)
        world.delete(resources.deployments, 'web')
        world.addDeployment('web', 3)
        await judge.run(15_000)
        await world.rolledOut()
      },
    }),
    scene('the pods of an earlier Deployment do not count', SOURCE, {
      scenario:
        'A user replaces the Deployment web by a new one, whose pods never become ready. ' +
        'For a while, deletions are refused.',
      rule: 'A ReplicaSet belongs to the Deployment with the uid of its owner, not to a later one with that name.',
      async play(world, judge) {
        await world.startWithWeb()
        world.server.refuses = ({ verb }) => verb === 'delete'
        world.delete(resources.deployments, 'web')
        world.addDeployment('web', 2, BROKEN)
        judge.always(() => {
          const ready = world.deployment().status?.readyReplicas
          if (!ready) return undefined
          return world.aboutStatus(`The status of the new web has readyReplicas ${ready}. None of its pods is ready.`)
        })
        await judge.run(10_000)
        world.server.refuses = () => false
        await world.rightStatus({ replicas: 2, updatedReplicas: 2 })
      },
    }),
    scene('a ReplicaSet stays if its Deployment is only late', SOURCE, {
      scenario:
        'Events of Deployments are 10 seconds late. A user restores the Deployment web from a backup, together with ' +
        'the ReplicaSet of an old template.',
      rule: 'A ReplicaSet stays while its owner exists, also if your cache does not show that owner yet.',
      async play(world) {
        await restoreFromBackup(world)
        await world.rolledOut()
      },
    }),
    scene('a read that fails does not mean that the Deployment is gone', SOURCE, {
      scenario:
        'Events of Deployments are 10 seconds late. A user restores the Deployment web and a ReplicaSet of it. ' +
        'Meanwhile, the API server refuses to get or list Deployments.',
      rule: 'Only NotFound says that an object is gone. After any other error, ask again later.',
      async play(world, judge) {
        await restoreFromBackup(world)
        world.server.refuses = ({ verb, resource }) => resource === resources.deployments && /get|list/.test(verb)
        await judge.run(5_000)
        judge.note('the API server answers all requests again')
        world.server.refuses = () => false
        await world.rolledOut('web', 120_000)
      },
    }),
    scene('a Deployment without pods comes to rest', SOURCE, {
      scenario: 'A user scales web to 0. Then nothing changes.',
      rule: 'At rest, nothing is written. The API server leaves out most counts of 0, so a missing count is no difference.',
      async play(world, judge) {
        await world.startWithWeb()
        world.scale(0)
        await world.rolledOut()
        await world.rightStatus({ replicas: 0, updatedReplicas: 0, readyReplicas: 0, availableReplicas: 0 })
        await judge.run(3_000)
        await world.expectRest(30_000)
      },
    }),
    scene('it ends when its signal aborts', SOURCE_OF_SIGNAL, {
      scenario: 'web has its 3 pods. Then your signal aborts. A minute later, a user changes the image.',
      rule: RULE_OF_SIGNAL,
      async play(world) {
        await world.startWithWeb()
        await world.expectEnd(() => world.setImage('web:2'))
      },
    }),
  ]
}
