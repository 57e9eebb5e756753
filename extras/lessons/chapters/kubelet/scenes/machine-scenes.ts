/** Scenes of the lessons that are about the whole machine: its Node, its heartbeats, and its restart. */

import type { Lease, Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isWrite } from '#simulation/judge/fake-connection.ts'
import { about } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { NODES, SYNC } from '../../../../../labs/05-kubelet/tests/small/sources.ts'
import { type DefineScene, type KubeletWorld, REACTION_MS } from '../../../../../labs/05-kubelet/tests/small/world.ts'
import { started, startWith } from './moves.ts'

/** After this time without a heartbeat, the controller takes a node for dead. */
const MAX_SILENCE_MS = 40_000
const MAX_HEARTBEATS_IN_A_MINUTE = 15
const MAX_HEARTBEAT_GAP_MS = 16_000
/** The task names this time. */
const READY_AGAIN_MS = 40_000

export function machineScenes(scene: DefineScene): Scene[] {
  return [
    scene('a new machine joins the cluster', NODES, {
      scenario: 'The pod web has the name of your node in it. The pod cart waits for the scheduler.',
      rule: 'A kubelet creates its Node. The status has the condition Ready, what is allocatable, and an InternalIP.',
      async play(world, judge) {
        const cart = world.addPod('cart', ['demo'], { nodeName: undefined })
        await startWith(world, world.addPod('web'))
        await world.registered()
        await judge.run(1_000)
        judge.note('the scheduler sees the new Node, and binds cart to it')
        world.change<Pod>(resources.pods, 'cart', ({ spec }) => Object.assign(spec!, { nodeName: world.machine.name }))
        await world.running([cart])
      },
    }),
    scene('a Node that is right is not written', NODES, {
      scenario: 'Your kubelet has registered its Node, and is restarted. Then nothing changes for half a minute.',
      rule: 'Compare before you write. Each write of a Node goes to everybody who watches the nodes.',
      async play(world, judge) {
        world.start()
        await world.registered()
        await judge.run(2_000)
        world.crash()
        await world.expectRest(30_000, [resources.leases])
      },
    }),
    scene('a Node follows its machine', NODES, {
      scenario: 'Your kubelet restarts twice. First its Node has too few CPUs, and then an old address.',
      rule: 'Compare the whole status. A Node that is ready can still be out of date.',
      async play(world) {
        world.start()
        await world.registered()
        for (const old of [
          { allocatable: { cpu: '1' } },
          { addresses: [{ type: 'InternalIP', address: '10.0.0.1' }] },
        ]) {
          world.crash()
          world.change<Node>(resources.nodes, world.machine.name, ({ status }) => Object.assign(status!, old))
          await world.registered()
        }
      },
    }),
    scene('a healthy node is not taken for dead', NODES, {
      scenario: 'A pod runs for a minute. A controller evicts the pods of a node that has been silent for 40 seconds.',
      rule: 'A kubelet writes the time into its Lease, about every 10 seconds.',
      async play(world, judge) {
        const pod = world.addPod('web')
        const startMs = world.clock.now()
        const isSilent = () => {
          const lease = world.get<Lease>(resources.leases, `kube-node-lease/${world.machine.name}`)
          const lastMs = Date.parse(String(lease?.spec?.renewTime)) || startMs
          return world.clock.now() - lastMs > MAX_SILENCE_MS
        }
        await startWith(world, pod)
        await world.registered()
        while (world.elapsedMs < 60_000 && !isSilent()) await judge.run(1_000)
        if (isSilent()) {
          judge.note('the controller misses the heartbeats, and evicts the pod web')
          world.markNodeUnknown()
          world.deletePod(pod, 30)
          await judge.run(2_000)
          const message =
            'The healthy pod web was evicted. For 40 seconds, no Lease in kube-node-lease had a new renewTime.'
          judge.fail(about('Lease', message))
        }
        const count = world.requests.filter((each) => isWrite(each) && each.resource === resources.leases).length
        if (count <= MAX_HEARTBEATS_IN_A_MINUTE) return
        judge.fail(
          about('Lease', `You have written the Lease ${count} times in a minute. Once in 10 seconds is enough.`),
        )
      },
    }),
    scene('one lost heartbeat costs no pod', NODES, {
      scenario:
        'The controller marks your Node, although no request of yours has failed. Later, one heartbeat is lost.',
      rule: 'Make a marked Node ready within 40 seconds. Renew the Lease about every 10, whatever has happened before.',
      async play(world) {
        world.start()
        await nextHeartbeat(world, REACTION_MS)
        await world.registered()
        world.markNodeUnknown()
        await world.registered(READY_AGAIN_MS)
        await nextHeartbeat(world, MAX_HEARTBEAT_GAP_MS)
        await nextHeartbeat(world, MAX_HEARTBEAT_GAP_MS)
        world.lose('request', (request) => isWrite(request) && request.resource === resources.leases)
        await nextHeartbeat(world, MAX_SILENCE_MS)
      },
    }),
    scene('the machine loses its power, and comes back', SYNC, {
      scenario:
        'The pod web runs. Of the two containers of the pod job, one has finished, and one still runs. Then the ' +
        'machine restarts.',
      rule:
        'A pod whose sandbox has stopped gets a new one, and reports its new address. A stopped sandbox is removed ' +
        'when all its containers have been replaced, and no earlier.',
      async play(world, judge) {
        const web = world.addPod('web')
        const job = world.addPod('job', ['demo', 'demo'], { restartPolicy: 'OnFailure' })
        const sandboxesOf = (uid: string) => world.runtime.sandboxes.filter(({ podUid }) => podUid === uid)
        world.start()
        await world.running([web, job])
        world.exit(job, 0)
        await judge.run(3_000)
        world.crash()
        await judge.run(500)
        world.runtime.reboot()
        await started(world, web)
        await world.running([web])
        await judge.eventually(() => {
          const { uid } = job.metadata
          const ip = sandboxesOf(uid).find(({ isRunning }) => isRunning)?.ip
          const isDown = world.runsOf(uid, 'side-1').length < 2
          if (isDown) return world.aboutSandboxOf(job, 'The container "side-1" of the pod job does not run.')
          const podIP = world.podOf(uid)?.status?.podIP
          if (podIP !== ip)
            return about(uid, `The pod job has the status.podIP ${podIP}. Its running sandbox has ${ip}.`)
          const old = sandboxesOf(web.metadata.uid).find(({ isRunning }) => !isRunning)
          if (!old) return undefined
          const message = `All containers of the stopped ${old.id} have been replaced, but the runtime still has it.`
          return about(old.id, message, 'Nothing needs it any more.')
        }, REACTION_MS)
        await judge.run(3_000)
      },
    }),
    scene('a pod needs only one new sandbox', SYNC, {
      scenario:
        'The container of api cannot be created. One container of job has finished. The machine restarts, and ' +
        'later the other container of job crashes.',
      rule: 'Use the sandbox that runs, wherever it is in the list. Remove an empty sandbox only if it has stopped.',
      async play(world, judge) {
        const api = world.addPod('api', ['missing'])
        const job = world.addPod('job', ['demo', 'demo'], { restartPolicy: 'OnFailure' })
        const sandboxesOfApi = () => world.runtime.sandboxes.filter(({ podUid }) => podUid === api.metadata.uid)
        await startWith(world, job)
        world.exit(job, 0)
        await judge.run(2_000)
        world.crash()
        world.runtime.reboot()
        world.runtime.beforeCall = (call, id) => {
          if (call !== 'removeSandbox' || !sandboxesOfApi().some((each) => each.id === id && each.isRunning)) return
          judge.report(about(id, `You remove ${id}, which has not stopped. The pod api loses its address.`))
        }
        await judge.run(6_000)
        world.exit(job, 1, 'side-1')
        await judge.run(13_000)
        const old = sandboxesOfApi().find(({ isRunning }) => !isRunning)
        if (old) judge.fail(about(old.id, `The stopped ${old.id} has no containers, but the runtime still has it.`))
      },
    }),
  ]
}

function nextHeartbeat(world: KubeletWorld, withinMs: number): Promise<void> {
  const renewTime = () => world.get<Lease>(resources.leases, `kube-node-lease/${world.machine.name}`)?.spec?.renewTime
  const last = renewTime()
  const silence = about('Lease', 'The next heartbeat has not come. It is due about 10 seconds after the last try.')
  return world.judge.eventually(() => (renewTime() === last ? silence : undefined), withinMs)
}
