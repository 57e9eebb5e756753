/** The scenes of step 5.15. In all of them, every call of the runtime is checked when it happens: see `small-world.ts`. */
import type { Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type Stages, scenesIn } from '#simulation/judge/scenes.ts'
import { type Kubelet, KubeletWorld, MACHINE } from './small-world.ts'

const NODES = 'Kubernetes documentation "Nodes" (Self-registration, Node heartbeats)'
const LIFECYCLE = 'Kubernetes documentation "Pod Lifecycle"'
const TERMINATION = 'Kubernetes documentation "Pod Lifecycle" (Termination of Pods)'
const WORKERS = 'kubelet pod_workers.go (podWorkers)'
const SYNC = 'kubelet kuberuntime/kuberuntime_manager.go (SyncPod)'
const CLEANUP = 'kubelet kubelet_pods.go (HandlePodCleanups)'

export function stagesOf(kubelet: Kubelet): Stages {
  const scene = scenesIn((judge) => new KubeletWorld(judge, kubelet))
  return {
    'the node': [
      scene('it registers its Node', NODES, {
        scenario: 'Your kubelet starts on a new machine.',
        rule: 'A kubelet creates its Node. The status has the condition Ready, what is allocatable, and the machine’s InternalIP.',
        async play(world) {
          world.start()
          await world.registered()
        },
      }),
      scene('it sends heartbeats', NODES, {
        scenario: 'Your kubelet runs for a minute.',
        rule: 'A kubelet renews the Lease with its node’s name in the namespace kube-node-lease, about every 10 seconds.',
        async play(world, judge) {
          world.start()
          world.expectHeartbeats()
          await judge.run(60_000)
        },
      }),
    ],

    'running pods': [
      scene('a pod runs, and its status says so', LIFECYCLE, {
        scenario:
          'A pod with two containers is bound to your node. Another pod is bound to node-2, and one has no node.',
        rule: 'Each pod of the node gets one sandbox, and its containers run in it, each once. The status has the phase, the podIP, the condition Ready, and an entry for each container.',
        async play(world, judge) {
          world.addPod('foreign', ['demo'], { nodeName: 'node-2' })
          world.addPod('waiting', ['demo'], { nodeName: undefined })
          const first = world.addPod('web', ['demo', 'demo'])
          world.start()
          await world.running([first])
          await world.running([first, world.addPod('later')])
          await judge.run(5_000)
        },
      }),
      scene('at rest, no pod is written', LIFECYCLE, {
        scenario: 'A pod runs, and nothing changes for a minute.',
        rule: 'Compare before you write. Each write of a status wakes every watcher of pods, also your own.',
        async play(world, judge) {
          const pod = world.addPod('web')
          world.start()
          await world.running([pod])
          await judge.run(5_000)
          await world.expectRest(60_000, [resources.leases, resources.nodes])
        },
      }),
    ],

    'containers that exit': [
      scene('a container that exits is started again', LIFECYCLE, {
        scenario:
          'One of the two containers of a pod exits with the code 0, and later with 1. The restartPolicy is Always.',
        rule: 'No event tells you: look at the runtime again and again. The new container runs in the same sandbox, and restartCount counts it.',
        async play(world) {
          const pod = world.addPod('web', ['demo', 'demo'])
          world.start()
          for (const exitCode of [0, 1]) {
            await world.running([pod], 60_000)
            world.exit(pod, exitCode)
          }
          await world.running([pod], 60_000)
        },
      }),
      scene('the restartPolicy decides', LIFECYCLE, {
        scenario:
          'With the policy Never, one container exits with 0, and one with 1. With OnFailure, a container exits with 1, and then with 0.',
        rule: 'Never restarts nothing, and OnFailure only after a code other than 0. When all containers have ended for good, the phase is Succeeded if all codes are 0, and otherwise Failed.',
        async play(world, judge) {
          const good = world.addPod('good', ['demo'], { restartPolicy: 'Never' })
          const bad = world.addPod('bad', ['demo'], { restartPolicy: 'Never' })
          const retried = world.addPod('retried', ['demo'], { restartPolicy: 'OnFailure' })
          world.start()
          await world.running([good, bad, retried])
          world.exit(good, 0)
          world.exit(bad, 1)
          world.exit(retried, 1)
          await world.unready(good, 'Succeeded')
          await world.unready(bad, 'Failed')
          await world.running([retried], 60_000)
          world.exit(retried, 0)
          await world.unready(retried, 'Succeeded')
          await judge.run(30_000)
        },
      }),
      scene('a container that keeps crashing backs off', LIFECYCLE, {
        scenario: 'A container exits a second after each start, for three minutes.',
        rule: 'The pause before a restart grows: 3 to 10 starts in three minutes. Meanwhile, the pod is Running, but not Ready.',
        async play(world, judge) {
          const pod = world.addPod('web', ['crashing'])
          const starts = () => world.runsOf(pod.metadata.uid).length
          world.start()
          judge.always(() => (starts() > 10 ? `You have started the container ${starts()} times.` : undefined))
          await judge.run(180_000)
          if (starts() < 3) judge.fail(`You have started the container only ${starts()} times.`)
          await world.unready(pod, 'Running')
        },
      }),
    ],

    'deleting pods': [
      scene('a deleted pod ends gracefully, and its object goes last', TERMINATION, {
        scenario:
          'A pod is deleted with a grace period of 12 seconds. One container ends 3 seconds after SIGTERM, and one ignores it.',
        rule: 'A pod with a deletionTimestamp: stop its containers with its deletionGracePeriodSeconds, remove its sandbox, and then delete the object with gracePeriodSeconds: 0.',
        async play(world) {
          const pod = world.addPod('web', ['demo', 'stubborn'])
          world.start()
          await world.running([pod])
          world.delete(resources.pods, 'web', { gracePeriodSeconds: 12 })
          await world.gone(pod, 30_000)
        },
      }),
      scene('a new pod with an old name is another pod', TERMINATION, {
        scenario:
          'A pod is being deleted. Before its container has ended, a user removes the object by force, and creates a new pod with the same name.',
        rule: 'A pod is identified by its uid: in the runtime, and as the precondition of your deletion.',
        async play(world, judge) {
          const old = world.addPod('web', ['stubborn'])
          world.start()
          await world.running([old])
          world.delete(resources.pods, 'web', { gracePeriodSeconds: 10 })
          await judge.run(5_000)
          world.delete(resources.pods, 'web', { gracePeriodSeconds: 0 })
          const pod = world.addPod('web')
          await world.gone(old, 45_000)
          await world.running([pod])
          await judge.run(5_000)
        },
      }),
    ],

    'pods that are slow or broken': [
      scene('an image that is missing does not stop the others', WORKERS, {
        scenario: 'The image of the first pod cannot be pulled: createContainer fails each time.',
        rule: 'A failure with one pod never stops the others. That pod stays Pending.',
        async play(world, judge) {
          const broken = world.addPod('broken', ['missing'])
          const pod = world.addPod('web')
          world.start()
          await world.running([pod])
          await judge.run(10_000)
          await world.unready(broken, 'Pending')
          world.delete(resources.pods, 'broken', { gracePeriodSeconds: 30 })
          await world.gone(broken)
        },
      }),
      scene('pods do not wait for each other', WORKERS, {
        scenario:
          'One pod needs a minute to pull its image, and one needs a minute to end. Meanwhile, a third pod is created.',
        rule: 'Each pod has a worker of its own, and only one at a time. Heartbeats wait for no pod.',
        async play(world, judge) {
          const old = world.addPod('old', ['stubborn'])
          world.start()
          world.expectHeartbeats()
          await world.running([old])
          world.delete(resources.pods, 'old', { gracePeriodSeconds: 60 })
          const large = world.addPod('large', ['large'])
          await judge.run(5_000)
          await world.running([world.addPod('web')])
          await world.running([large], 70_000)
          await world.gone(old)
        },
      }),
    ],

    restarts: [
      scene('containers do not notice a restart of the kubelet', CLEANUP, {
        scenario: 'A pod runs. Your kubelet is killed, and starts again. Its first list of pods takes 5 seconds.',
        rule: 'The runtime knows what runs: start nothing twice. Stop nothing before the first list has come: an empty cache does not mean that there are no pods.',
        async play(world, judge) {
          const pod = world.addPod('web')
          world.start()
          await world.running([pod])
          world.server.listDelayMs.set(resources.pods, 5_000)
          world.crash()
          await judge.run(20_000)
          await world.running([pod])
        },
      }),
      scene('it catches up with what happened while it was away', CLEANUP, {
        scenario:
          'Your kubelet is down. One pod is removed by force, the container of another one exits, and the Node is marked as Unknown.',
        rule: 'No event tells you about a pod that is gone: look for sandboxes without a pod. A Node that exists is made Ready again.',
        async play(world) {
          const old = world.addPod('old')
          const pod = world.addPod('web')
          world.start()
          await world.running([old, pod])
          await world.registered()
          world.kill()
          world.delete(resources.pods, 'old', { gracePeriodSeconds: 0 })
          world.exit(pod, 1)
          const conditions = [{ type: 'Ready', status: 'Unknown' }]
          world.change<Node>(resources.nodes, MACHINE.name, ({ status }) => Object.assign(status!, { conditions }))
          world.start()
          world.expectHeartbeats()
          await world.gone(old, 45_000)
          await world.running([pod], 60_000)
          await world.registered()
        },
      }),
      scene('it may crash after any call', SYNC, {
        scenario:
          'Your kubelet is killed directly after each of its first three changes in the runtime. For example, a container is created, but not started.',
        rule: 'Each pass continues from what the runtime shows. A container in the state "created" does not run yet.',
        async play(world) {
          let changes = 0
          world.runtime.onChange = () => ++changes <= 3 && world.crash()
          const pod = world.addPod('web')
          world.start()
          await world.running([pod], 60_000)
        },
      }),
      scene('pods come back after a restart of the machine', SYNC, {
        scenario: 'The machine restarts. One pod was running, and one had Succeeded.',
        rule: 'A sandbox that has stopped takes no containers. The pod gets a new one, and reports its new address. Do not remove the old one too early: its containers hold the restart counts and exit codes. A pod that has ended stays so.',
        async play(world, judge) {
          const job = world.addPod('job', ['demo'], { restartPolicy: 'Never' })
          const pod = world.addPod('web')
          world.start()
          await world.running([job, pod])
          world.exit(job, 0)
          await world.unready(job, 'Succeeded')
          world.crash()
          await judge.run(500)
          world.runtime.reboot()
          await world.running([pod], 60_000)
          await judge.run(10_000)
          await world.unready(job, 'Succeeded')
        },
      }),
    ],

    'all at once': [
      scene('containers are restarted while the API server is away', SYNC, {
        scenario:
          'Your kubelet cannot reach the API server for a minute. A container exits, and the Node is marked as Unknown.',
        rule: 'A kubelet keeps its pods running from its cache. Afterwards, it reports the pods and the Node again.',
        async play(world, judge) {
          const pod = world.addPod('web')
          world.start()
          await world.running([pod])
          await world.registered()
          const reconnect = world.disconnect()
          world.exit(pod, 1)
          await judge.run(60_000)
          if (world.runsOf(pod.metadata.uid).length < 2) judge.fail('The container has not been started again.')
          const conditions = [{ type: 'Ready', status: 'Unknown' }]
          world.change<Node>(resources.nodes, MACHINE.name, ({ status }) => Object.assign(status!, { conditions }))
          reconnect()
          await world.running([pod], 60_000)
          await world.registered(30_000)
        },
      }),
      scene('crashes, lags, a bad network and a runtime that fails', SYNC, {
        scenario:
          'Pods come and go, and containers exit. Messages are late or lost, calls of the runtime fail before or after their work, and your kubelet is killed at times.',
        rule: 'No container ever runs twice, or is stopped without a reason. When the faults are over, runtime and status match the pods.',
        seeds: 4,
        async play(world, judge) {
          const { random, runtime } = world
          const pods = [world.addPod('first')]
          const deleted = [] as ReturnType<KubeletWorld['addPod']>[]
          runtime.failures = 0.1
          runtime.onChange = () => random.chance(0.1) && world.crash()
          world.disturb({ delayMs: 100, watchLagMs: 2_000, lostRequests: 0.05, lostAnswers: 0.1 })
          world.start()
          for (let n = 1; n <= 6; n++) {
            pods.push(world.addPod(`pod-${n}`, random.pick([['demo'], ['demo', 'demo']])))
            await judge.run(random.below(10_000))
            if (random.chance(0.5)) world.exit(random.pick(pods), 1)
            if (random.chance(0.5)) continue
            deleted.push(...pods.splice(random.below(pods.length), 1))
            world.delete(resources.pods, deleted.at(-1)!.metadata.name, { gracePeriodSeconds: random.pick([0, 10]) })
          }
          runtime.failures = 0
          runtime.onChange = () => {}
          world.disturb({})
          await world.running(pods, 360_000)
          for (const pod of deleted) await world.gone(pod, 60_000)
          await world.registered(30_000)
        },
      }),
    ],
  }
}
