/** Stage 2: the kubelet starts the pods of its node, and reports their status. */
import { hasFields } from '#kit/api/has-fields.ts'
import { resources } from '#kit/api/resources.ts'
import { RULE_OF_ADMISSION, type Scene, SOURCE_OF_ADMISSION } from '#simulation/judge/scenes.ts'
import { whyNotStarted } from './checks.ts'
import { LIFECYCLE } from './sources.ts'
import { type DefineScene, REACTION_MS } from './world.ts'

export function podScenes(scene: DefineScene): Scene[] {
  return [
    scene('the container of a pod is started', LIFECYCLE, {
      scenario: 'A pod with one container is bound to your node.',
      rule: 'A pod needs a sandbox. Its container is created in the sandbox, and then started.',
      async play(world, judge) {
        const pod = world.addPod('web')
        world.start()
        await judge.eventually(() => whyNotStarted(world, pod), REACTION_MS)
      },
    }),
    scene('a pod that comes later is started, and nothing runs twice', LIFECYCLE, {
      scenario: 'One pod runs. Then a second one is bound to your node.',
      rule: 'Look at the pods again and again. Before you start something, ask the runtime whether it runs already.',
      async play(world, judge) {
        const first = world.addPod('first')
        world.start()
        await judge.eventually(() => whyNotStarted(world, first), REACTION_MS)
        await judge.run(2_000)
        const second = world.addPod('second')
        await judge.eventually(() => whyNotStarted(world, second), REACTION_MS)
        await judge.run(10_000)
      },
    }),
    scene('the pods of other nodes are left alone', LIFECYCLE, {
      scenario: 'One pod is bound to your node, one to node-2, and one has no node.',
      rule: 'A kubelet runs only the pods whose spec.nodeName is its node.',
      async play(world, judge) {
        world.addPod('foreign', ['demo'], { nodeName: 'node-2' })
        world.addPod('waiting', ['demo'], { nodeName: undefined })
        const pod = world.addPod('web')
        world.start()
        await judge.eventually(() => whyNotStarted(world, pod), REACTION_MS)
        await judge.run(5_000)
      },
    }),
    scene('a pod runs, and its status says so', LIFECYCLE, {
      scenario: 'A pod with two containers is bound to your node.',
      rule:
        'The containers of a pod run in one sandbox. The status has the phase, the podIP, the condition Ready, and ' +
        'an entry for each container.',
      async play(world) {
        const pod = world.addPod('web', ['demo', 'demo'])
        world.start()
        await world.running([pod])
      },
    }),
    scene('a container gets its whole spec', LIFECYCLE, {
      scenario: 'The container of a pod has a command, arguments and a variable.',
      rule: 'Hand createContainer the container as it is in the pod’s spec. The runtime needs more than its image.',
      async play(world, judge) {
        const fields = { command: ['serve'], args: ['--port=80'], env: [{ name: 'COLOR', value: 'blue' }] }
        const pod = world.addPod('web', [], { containers: [{ name: 'main', image: 'demo', ...fields }] })
        world.start()
        await judge.eventually(() => whyNotStarted(world, pod), REACTION_MS)
        const { spec } = world.runsOf(pod.metadata.uid)[0]!
        if (!hasFields(spec, fields)) judge.fail(`You have created the container from ${JSON.stringify(spec)}.`)
      },
    }),
    scene('a pod with the fields of admission runs', SOURCE_OF_ADMISSION, {
      scenario: 'A user creates a plain pod in the normal cluster, and it is bound to your node.',
      rule: `${RULE_OF_ADMISSION} Run such a pod like any other. You need not mount the volume.`,
      async play(world) {
        world.admitPods()
        const pod = world.addPod('web')
        world.start()
        await world.running([pod])
      },
    }),
    scene('pods in two namespaces may have the same name', LIFECYCLE, {
      scenario: 'The namespaces default and shop each have a pod "web" on your node.',
      rule: 'A name is unique only in its namespace. The uid identifies a pod.',
      async play(world) {
        const pods = [world.addPod('web'), world.addPod('shop/web')]
        world.start()
        await world.running(pods)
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
  ]
}
