/**
 * The controllers' picture: the API server with the objects of the scene, the learner's controllers, and their wires.
 *
 * A lesson can also show the `status` of ReplicaSets, the `nodes` with their heartbeats, and what the controllers were
 * `told`. With `traffic`, a scene that has Services shows the way of their requests instead.
 */

import { resources } from '#kit/api/resources.ts'
import { sentenceOf } from '#simulation/judge/fake-api-server.ts'
import { isWrite } from '#simulation/judge/fake-connection.ts'
import { SERVER, YOU } from '#simulation/judge/messages.ts'
import type { ControllersWorld } from '../../../../labs/04-controllers/tests/small/world.ts'
import type { Box, Picture, Wire } from '../../engine/picture.ts'
import { apiWires, markOfError } from '../../engine/picture-parts.ts'
import { drawNodes } from './draw-nodes.ts'
import { drawReplicaSets } from './draw-replica-sets.ts'
import { drawServices, drawTraffic } from './draw-services.ts'
import { LessonWorld } from './lesson-world.ts'
import type { View } from './view.ts'

export function draw(world: ControllersWorld, shows: readonly string[]): Picture {
  const truth: View = { objects: world, world, isTrue: true, blames: world.judge.problem !== undefined, shows }
  const calledAddress = world instanceof LessonWorld ? world.calledAddress : undefined
  if (shows.includes('traffic') && (calledAddress || world.list(resources.services).length > 0)) {
    return drawTraffic(truth, calledAddress)
  }
  const showsTold = shows.includes('told')
  const server: Box = {
    id: SERVER,
    title: 'API server',
    note: 'what is true',
    look: 'brain',
    grow: showsTold ? 1.4 : 3.4,
    boxes: drawObjects(truth),
  }
  const controllers: Box = {
    id: YOU,
    title: 'Your controllers',
    note: showsTold ? 'what they were told' : undefined,
    look: 'yours',
    grow: showsTold ? 1.4 : 1.1,
    ...markOfError(world.judge),
    boxes: showsTold ? drawObjects({ ...truth, objects: world.told, isTrue: false, blames: false }) : drawWrites(world),
  }
  const [toYou, toServer] = apiWires(world)
  return [server, toYou, withWrongWrite(world, toServer), controllers]
}

/** How often the controllers have sent each kind of write. */
function drawWrites({ requests }: ControllersWorld): Box[] {
  const counts = new Map<string, number>()
  for (const { verb, resource } of requests.filter(isWrite)) {
    const name = `${verb} ${resource?.kind}`
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  if (counts.size === 0) return [{ title: 'have written nothing' }]
  return [...counts].map(([title, count]) => ({ title, note: `${count} ×`, look: 'plain' }))
}

/** The write that has broken a rule stays on the wire. If it has deleted its object, it is the only mark of that. */
function withWrongWrite({ judge, requests }: ControllersWorld, wire: Wire): Wire {
  const write = requests.findLast(isWrite)
  if (!judge.problem?.caller || !judge.problem.about || !write) return wire
  return { ...wire, messages: [{ id: judge.problem.about.id, label: sentenceOf(write), state: 'wrong' }] }
}

function drawObjects(view: View): Box[] {
  // A lesson about nodes also plays the scenes of earlier lessons, in which the nodes do not matter.
  const { world, shows } = view
  const showsNodes = shows.includes('nodes') && (world.list(resources.nodes).length > 1 || shows.includes('told'))
  return [...(showsNodes ? drawNodes(view) : drawReplicaSets(view)), ...drawServices(view)]
}
