/** Stage 5: the API server refuses requests, and the network loses them. */
import { resources } from '#kit/api/resources.ts'
import type { SeenRequest } from '#simulation/judge/fake-api-server.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { EXPECTATIONS, GARBAGE, NODES, REPLICA_SET, SLICES } from './sources.ts'
import { type DefineScene, REACTION_MS } from './world.ts'

export function requestScenes(scene: DefineScene): Scene[] {
  return [
    scene('one ReplicaSet that fails does not stop the others', REPLICA_SET, {
      scenario: 'The API server refuses every pod in the namespace "broke", until later.',
      rule: 'A failure with one object never stops the others. That object is tried again, after a pause. Its status counts only pods that exist.',
      async play(world, judge) {
        world.server.refuses = (request) => createsPod(request) && request.namespace === 'broke'
        world.addReplicaSet('broke/web', 1)
        world.addReplicaSet('web', 2)
        world.start()
        await world.rightPods(REACTION_MS, 'broke/web')
        await judge.run(5_000)
        await world.rightStatus('broke/web')
        judge.note('the API server accepts the pods now')
        world.server.refuses = () => false
        await world.rightPods(60_000)
      },
    }),
    scene('failures in one namespace do not stop the other Services', SLICES, {
      scenario: 'The API server refuses every pod and every slice in the namespace "broke", until later.',
      rule: 'A ReplicaSet or a Service that fails never stops another Service.',
      async play(world, judge) {
        world.server.refuses = ({ verb, namespace }) => verb === 'create' && namespace === 'broke'
        world.addReplicaSet('broke/web', 1)
        for (const key of ['broke/web', 'web']) world.addService(key)
        world.addPod('a')
        world.start()
        await judge.run(1_000)
        await world.rightSlices(REACTION_MS, 'broke/web')
        judge.note('the API server accepts everything now')
        world.server.refuses = () => false
        await world.rightPods(60_000)
        await world.rightSlices(60_000)
      },
    }),
    scene('one node that fails does not stop the others', NODES, {
      scenario: 'node-2, node-3 and node-4 die, each with a pod. The API server refuses to change node-3, until later.',
      rule: 'A failure with one node never stops the others. That node is tried again.',
      async play(world, judge) {
        const dying = ['node-2', 'node-3', 'node-4']
        for (const name of dying) world.addNode(name)
        for (const name of ['a', 'b', 'c', 'd']) world.addPod(name)
        world.server.refuses = ({ verb, resource, name }) =>
          verb === 'update' && resource === resources.nodes && name === 'node-3'
        world.start()
        await judge.run(1_000)
        for (const name of dying) world.kubelets.kill(name)
        for (const name of ['node-2', 'node-4']) await world.evacuated(name, 90_000 + REACTION_MS)
        judge.note('the API server accepts changes of node-3 now')
        world.server.refuses = () => false
        await world.evacuated('node-3', 90_000 + REACTION_MS)
      },
    }),
    scene('a deletion that fails does not stop the other deletions', GARBAGE, {
      scenario: 'The owner of three pods is gone. The API server refuses to delete the pod b, until later.',
      rule: 'A failure with one pod never stops the others. That pod is tried again.',
      async play(world, judge) {
        const set = world.addReplicaSet('web', 3)
        const deleted = (names: string[]) => () => {
          const left = world.podsOf(set).find(({ metadata }) => names.includes(metadata.name))
          return left && `The deleted ReplicaSet still has the pod ${left.metadata.name}.`
        }
        for (const name of ['a', 'b', 'c']) world.addPod(name, 'web', set)
        world.delete(resources.replicaSets, 'web')
        world.server.refuses = ({ verb, name }) => verb === 'delete' && name === 'b'
        await judge.run(1_000)
        world.start()
        await judge.eventually(deleted(['a', 'c']), REACTION_MS)
        judge.note('the API server accepts the deletion now')
        world.server.refuses = () => false
        await judge.eventually(deleted(['b']), 60_000)
      },
    }),
    scene('a read that fails does not mean that the owner is gone', GARBAGE, {
      scenario:
        'A ReplicaSet and its pod are created together. Watch events of ReplicaSets are 10 seconds late. Meanwhile, ' +
        'the API server refuses to get or list ReplicaSets.',
      rule: 'Only NotFound says that an object is gone. After any other error, you know nothing, and ask again later.',
      async play(world, judge) {
        world.start()
        await judge.run(2_000)
        world.lag(resources.replicaSets, 10_000)
        world.server.refuses = ({ verb, resource }) => resource === resources.replicaSets && /get|list/.test(verb)
        world.addPod('web-1', 'web', world.addReplicaSet('web', 1))
        await judge.run(10_000)
        judge.note('the API server answers all requests again')
        world.server.refuses = () => false
        await judge.run(10_000)
        await world.rightStatus('web')
      },
    }),
    scene('a creation without an answer may or may not have happened', EXPECTATIONS, {
      scenario:
        'One request for a pod is lost. Another is stored, but its answer is lost. Both give a ConnectionError. ' +
        'Watch events of pods are 10 seconds late.',
      rule: 'After a ConnectionError, find out what is stored before you create another pod.',
      async play(world, judge) {
        world.addReplicaSet('web', 3)
        world.lag(resources.pods, 10_000)
        world.lose('request', createsPod)
        world.lose('answer', createsPod)
        world.start()
        await world.rightPods(60_000)
        await judge.run(20_000)
      },
    }),
  ]
}

function createsPod({ verb, resource }: SeenRequest): boolean {
  return verb === 'create' && resource === resources.pods
}
