/** Stage 6: the kubelet restarts, or its whole machine does. */

import type { Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about } from '#simulation/judge/finding.ts'
import { RULE_OF_SIGNAL, type Scene, SOURCE_OF_SIGNAL } from '#simulation/judge/scenes.ts'
import { whyNotUnready, whyWrongContainerStatuses } from './checks.ts'
import { CLEANUP, LIFECYCLE, NODES, SYNC } from './sources.ts'
import { DEFAULT_GRACE_MS, type DefineScene, EARLY_RESTART_MS, REACTION_MS } from './world.ts'

export function restartScenes(scene: DefineScene): Scene[] {
  return [
    scene('containers do not notice a restart of the kubelet', CLEANUP, {
      scenario: 'A pod runs. Your kubelet is killed, and starts again. Its first list of pods takes 5 seconds.',
      rule:
        'The runtime knows what runs: start nothing twice. Stop nothing before the first list has come: an empty ' +
        'cache does not mean that there are no pods.',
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
    scene('it ends when its signal aborts, and its containers run on', SOURCE_OF_SIGNAL, {
      scenario: 'Two pods run. Then your signal aborts. A minute later, a container exits, and a new pod is created.',
      rule: RULE_OF_SIGNAL,
      async play(world) {
        const pod = world.addPod('web')
        const other = world.addPod('db')
        world.start()
        await world.running([pod, other])
        await world.registered()
        await world.expectEnd(() => {
          world.exit(other, 1)
          world.addPod('late')
        })
        await world.running([pod])
      },
    }),
    scene('it catches up with what happened while it was away', CLEANUP, {
      scenario:
        'Your kubelet is down. One pod is removed by force, the container of another one exits, and the Node is ' +
        'marked as Unknown.',
      rule:
        'No event tells you about a pod that is gone: look for sandboxes without a pod. A Node that exists is made ' +
        'Ready again.',
      async play(world) {
        const old = world.addPod('old')
        const pod = world.addPod('web')
        world.start()
        await world.running([old, pod])
        await world.registered()
        world.kill()
        world.delete(resources.pods, 'old', { gracePeriodSeconds: 0 })
        world.exit(pod, 1)
        world.markNodeUnknown()
        world.start()
        world.expectHeartbeats()
        await world.gone(old, DEFAULT_GRACE_MS)
        await world.runningAgain(pod)
        await world.registered()
      },
    }),
    scene('a Node keeps what its users have set', NODES, {
      scenario:
        'A user gives your Node a label, and cordons it, so that it gets no new pods. Your kubelet restarts, and ' +
        'finds the Node marked as Unknown.',
      rule: 'Of a Node that exists, a kubelet writes only the status. Labels and spec belong to the users.',
      async play(world, judge) {
        const { name } = world.machine
        world.start()
        await world.registered()
        world.change<Node>(resources.nodes, name, (node) => {
          Object.assign(node.metadata, { labels: { ...node.metadata.labels, disk: 'ssd' } })
          Object.assign(node, { spec: { unschedulable: true } })
        })
        judge.always(() => {
          const node = world.get<Node>(resources.nodes, name)
          if (node?.metadata.labels?.disk !== 'ssd') return about('Node', 'The Node has lost its label disk=ssd.')
          return node.spec?.unschedulable
            ? undefined
            : about('Node', 'The Node has lost its cordon, spec.unschedulable.')
        })
        world.crash()
        world.markNodeUnknown()
        await world.registered()
        await judge.run(20_000)
      },
    }),
    scene('it may crash after any call', SYNC, {
      scenario:
        'Your kubelet is killed directly after each of its first three changes in the runtime. For example, a ' +
        'container is created, but not started.',
      rule: 'Each pass continues from what the runtime shows. A container in the state "created" does not run yet.',
      async play(world) {
        let changes = 0
        world.runtime.onChange = () => ++changes <= 3 && world.crash()
        const pod = world.addPod('web')
        world.start()
        await world.runningAgain(pod)
      },
    }),
    scene('pods come back after a restart of the machine', SYNC, {
      scenario: 'The machine restarts. One pod was running, and one had Succeeded.',
      rule:
        'A sandbox that has stopped takes no containers. The pod gets a new one, and reports its new address. Do ' +
        'not remove the old one too early: its containers hold the restart counts and exit codes. A pod that has ' +
        'ended stays so.',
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
        await world.runningAgain(pod)
        await judge.run(10_000)
        await world.unready(job, 'Succeeded')
      },
    }),
    scene('a stopped sandbox can be an orphan, too', CLEANUP, {
      scenario: 'The machine restarts. While it is down, its pod is removed by force.',
      rule: 'Nothing of a pod that is gone stays in the runtime, not even a sandbox that has stopped.',
      async play(world) {
        const pod = world.addPod('web')
        world.start()
        await world.running([pod])
        world.crash()
        world.runtime.reboot()
        world.deletePod(pod, 0)
        await world.gone(pod, DEFAULT_GRACE_MS)
      },
    }),
    scene('a container that has finished stays so in a new sandbox', SYNC, {
      scenario:
        'A pod has the restartPolicy OnFailure. One of its two containers has exited with 0. Then the machine ' +
        'restarts. Later, the pod is deleted.',
      rule:
        'Keep a stopped sandbox while one of its containers has no successor: it is the only record of that exit ' +
        'code. A deletion removes all sandboxes of the pod.',
      async play(world, judge) {
        const pod = world.addPod('job', ['demo', 'demo'], { restartPolicy: 'OnFailure' })
        world.start()
        await world.running([pod])
        world.exit(pod, 0)
        await judge.run(5_000)
        world.crash()
        world.runtime.reboot()
        await judge.eventually(() => {
          const isBack = world.runsOf(pod.metadata.uid, 'side-1').length > 1
          return isBack
            ? undefined
            : 'The container "side-1" was killed by the restart, and has not been started again.'
        }, EARLY_RESTART_MS + REACTION_MS)
        await judge.run(REACTION_MS)
        world.deletePod(pod, 10)
        await world.gone(pod, 10_000)
      },
    }),
    scene('a container restarts in the sandbox that runs', SYNC, {
      scenario:
        'After a restart of the machine, a pod has a new sandbox, and the old one with a container that has ' +
        'finished. Then its other container exits with 1.',
      rule: 'Look at all sandboxes of a pod. Use the one that runs, and go on counting the restarts.',
      async play(world, judge) {
        const pod = world.addPod('job', ['demo', 'demo'], { restartPolicy: 'OnFailure' })
        const restarted = (times: number) =>
          judge.eventually(() => {
            const isBack = world.runsOf(pod.metadata.uid, 'side-1').length > times
            return isBack ? whyWrongContainerStatuses(world, pod) : 'The container "side-1" has not been started again.'
          }, EARLY_RESTART_MS + REACTION_MS)
        world.start()
        await world.running([pod])
        world.exit(pod, 0)
        world.crash()
        world.runtime.reboot()
        await restarted(1)
        world.exit(pod, 1, 'side-1')
        await restarted(2)
      },
    }),
    scene('a pod that has ended never runs again, even if the runtime forgets it', LIFECYCLE, {
      scenario:
        'One pod has Succeeded, and one has Failed. While your kubelet is down, somebody removes their sandboxes ' +
        'from the runtime.',
      rule: 'The phases Succeeded and Failed are final. Read the phase in the pod’s status before you start anything.',
      async play(world, judge) {
        const good = world.addPod('good', ['demo'], { restartPolicy: 'Never' })
        const bad = world.addPod('bad', ['demo'], { restartPolicy: 'Never' })
        world.start()
        await world.running([good, bad])
        world.exit(good, 0)
        world.exit(bad, 1)
        await world.unready(good, 'Succeeded')
        await world.unready(bad, 'Failed')
        world.crash()
        world.runtime.removeAll()
        judge.always(() => whyNotUnready(world, good, 'Succeeded') ?? whyNotUnready(world, bad, 'Failed'))
        await judge.run(REACTION_MS)
      },
    }),
  ]
}
