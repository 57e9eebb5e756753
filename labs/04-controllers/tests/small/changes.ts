/** What users and nodes do in the random stage. There are only a few names and values, so each of them returns. */
import { controllerOf, type Node, objectKey, type Pod, type ReplicaSet, type Service } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { Change } from '#simulation/judge/random-stage.ts'
import type { Random } from '#simulators/random.ts'
import { isActive, isReady } from './checks.ts'
import type { ControllersWorld } from './world.ts'

/** node-1 never dies, so each pod finds a node. */
export const MORTAL_NODES = ['node-2', 'node-3']
/** Of ReplicaSets and Services. */
const KEYS = ['web', 'web', 'blog', 'shop/web']
const SINGLE_PODS = ['single', 'shop/single']
const APPS = ['web', 'web', 'blog']
const TARGET_PORTS = [8080, 9090, 'http', 7070]
const MAX_REPLICAS = 4
const CLOCKS = [
  { errorMs: 0, text: 'is right' },
  { errorMs: -3_600_000, text: 'is an hour behind' },
  { errorMs: -120_000, text: 'is two minutes behind' },
  { errorMs: 3_600_000, text: 'is an hour ahead' },
]

export function changesOf(world: ControllersWorld): Record<string, Change> {
  const writes = Object.entries({ ...replicaSetChanges(world), ...serviceChanges(world), ...podChanges(world) })
  const unlessCutOff = (change: Change): Change => ({
    ...change,
    make: (random, repetition) => (world.kubelets.areCutOff ? undefined : change.make(random, repetition)),
  })
  return { ...Object.fromEntries(writes.map(([name, change]) => [name, unlessCutOff(change)])), ...nodeChanges(world) }
}

function replicaSetChanges(world: ControllersWorld): Record<string, Change> {
  return {
    scale: {
      make(random) {
        const key = pickKey(world, resources.replicaSets, random)
        if (!key) return undefined
        const replicas = random.below(MAX_REPLICAS + 1)
        world.scale(key, replicas)
        return `a user scales the ReplicaSet ${key} to ${replicas}`
      },
    },
    'new template': {
      make(random) {
        const key = pickKey(world, resources.replicaSets, random)
        if (!key) return undefined
        const version = random.pick(['1', '2'])
        world.change<ReplicaSet>(resources.replicaSets, key, ({ spec }) => {
          spec!.template!.metadata!.annotations = { version }
        })
        return `a user gives the template of ${key} the annotation version=${version}`
      },
    },
    'ReplicaSet comes or goes': {
      make(random) {
        const key = random.pick(KEYS)
        const existed = deleteIfPresent(world, resources.replicaSets, key)
        if (existed && random.chance(0.4)) return `a user deletes the ReplicaSet ${key}`
        const replicas = 1 + random.below(MAX_REPLICAS - 1)
        const app = random.pick(APPS)
        const set = world.addReplicaSet(key, replicas, app)
        const text = `a user ${existed ? 'replaces' : 'creates'} the ReplicaSet ${key}, with replicas ${replicas}`
        if (random.chance(0.5)) return text
        const podKey = `${key}-1`
        deleteIfPresent(world, resources.pods, podKey)
        world.addPod(podKey, app, set)
        return `${text} and its pod ${podKey}`
      },
    },
  }
}

function serviceChanges(world: ControllersWorld): Record<string, Change> {
  return {
    'Service comes or goes': {
      make(random) {
        const key = random.pick(KEYS)
        const existed = deleteIfPresent(world, resources.services, key)
        if (existed && random.chance(0.4)) return `a user deletes the Service ${key}`
        const app = random.pick(APPS)
        world.addService(key, { selector: { app } })
        return `a user ${existed ? 'replaces' : 'creates'} the Service ${key}, which selects app=${app}`
      },
    },
    'new selector': {
      make(random) {
        const key = pickKey(world, resources.services, random)
        if (!key) return undefined
        const app = world.get<Service>(resources.services, key)!.spec!.selector!.app === 'web' ? 'blog' : 'web'
        world.changeService(key, { selector: { app } })
        return `a user lets the Service ${key} select app=${app}`
      },
    },
    'new port': {
      canBeSteady: true,
      make(random, repetition) {
        const key = pickKey(world, resources.services, random)
        if (!key) return undefined
        const targetPort = TARGET_PORTS[(random.below(TARGET_PORTS.length) + repetition) % TARGET_PORTS.length]!
        world.changeService(key, { ports: [{ protocol: 'TCP', port: 80, targetPort }] })
        return `a user changes the targetPort of the Service ${key}`
      },
    },
  }
}

function podChanges(world: ControllersWorld): Record<string, Change> {
  /** Only a pod on a living node has a kubelet that reports its status. */
  function pickRunningPod(random: Random) {
    const running = world
      .list<Pod>(resources.pods)
      .filter((pod) => isActive(pod) && world.kubelets.isAlive(pod.spec?.nodeName ?? ''))
    return running.length > 0 ? random.pick(running) : undefined
  }

  return {
    readiness: {
      canBeSteady: true,
      make(random) {
        const pod = pickRunningPod(random)
        if (!pod) return undefined
        world.setStatus(objectKey(pod), 'Running', isReady(pod) ? 'False' : 'True')
        return `the pod ${objectKey(pod)} ${isReady(pod) ? 'stops being' : 'becomes'} ready`
      },
    },
    'pod ends': {
      make(random) {
        const pod = pickRunningPod(random)
        if (!pod) return undefined
        const phase = random.pick(['Failed', 'Succeeded'])
        world.setStatus(objectKey(pod), phase, 'False')
        return `the pod ${objectKey(pod)} gets the phase ${phase}`
      },
    },
    'pod is deleted': {
      make(random) {
        const pod = pickRunningPod(random)
        if (!pod) return undefined
        const gracePeriodSeconds = random.pick([30, 0])
        world.delete(resources.pods, objectKey(pod), { gracePeriodSeconds })
        return `a user deletes the pod ${objectKey(pod)}${gracePeriodSeconds === 0 ? ' by force' : ''}`
      },
    },
    'pod without a ReplicaSet': {
      make(random) {
        const key = random.pick(SINGLE_PODS)
        const pod = world.get<Pod>(resources.pods, key)
        if (pod && !controllerOf(pod) && random.chance(0.5)) {
          const app = pod.metadata.labels?.app === 'web' ? 'blog' : 'web'
          world.change<Pod>(resources.pods, key, ({ metadata }) => Object.assign(metadata, { labels: { app } }))
          return `a user gives the pod ${key} the label app=${app}`
        }
        deleteIfPresent(world, resources.pods, key)
        const owner = random.chance(0.3) ? world.get<Node>(resources.nodes, 'node-1') : undefined
        world.addPod(key, random.pick(APPS), owner)
        return `a user ${pod ? 'replaces' : 'creates'} the pod ${key}, ${owner ? 'which a Node owns' : 'without an owner'}`
      },
    },
    'slice is deleted': {
      make(random) {
        const key = pickKey(world, resources.endpointSlices, random)
        if (!key) return undefined
        world.delete(resources.endpointSlices, key)
        return `a user deletes the EndpointSlice ${key}`
      },
    },
  }
}

function nodeChanges({ kubelets }: ControllersWorld): Record<string, Change> {
  return {
    'node dies or returns': {
      isAlwaysOn: true,
      make(random) {
        const name = random.pick(MORTAL_NODES)
        const wasAlive = kubelets.isAlive(name)
        if (wasAlive) kubelets.kill(name)
        else kubelets.revive(name)
        return `${name} ${wasAlive ? 'dies' : 'is back'}`
      },
    },
    'clock jumps': {
      make(random) {
        const name = random.pick(['node-1', ...MORTAL_NODES])
        const { errorMs, text } = random.pick(CLOCKS)
        kubelets.setClock(name, errorMs)
        return `the clock of ${name} jumps, and ${text} now`
      },
    },
  }
}

function pickKey(world: ControllersWorld, kind: Resource, random: Random): string | undefined {
  const objects = world.list(kind)
  return objects.length > 0 ? objectKey(random.pick(objects)) : undefined
}

/** Deletes by force, and returns whether the object existed. */
function deleteIfPresent(world: ControllersWorld, kind: Resource, key: string): boolean {
  if (!world.get(kind, key)) return false
  world.delete(kind, key, { gracePeriodSeconds: 0 })
  return true
}
