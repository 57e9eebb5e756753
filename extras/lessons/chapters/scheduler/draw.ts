/**
 * The scheduler's picture: the API server with pods and nodes, the learner's scheduler, and the wires between them.
 *
 * A lesson can also show the `room` on the nodes, a pile of the `lists`, and what the scheduler was `told`.
 */

import type { SeenRequest } from '#simulation/judge/fake-api-server.ts'
import { SERVER, YOU } from '#simulation/judge/messages.ts'
import type { SchedulerWorld } from '../../../../labs/03-scheduler/tests/small-world.ts'
import type { Box, Chip, Picture, Wire } from '../../engine/picture.ts'
import { apiWires, markOfError } from '../../engine/picture-parts.ts'
import { describeInaction, misplacedPod } from './blame.ts'
import { drawObjects } from './draw-objects.ts'

const LISTS_ON_THE_WIRE = 3

export function draw(world: SchedulerWorld, shows: readonly string[]): Picture {
  const showsRoom = shows.includes('room')
  const showsTold = shows.includes('told')
  const showsLists = shows.includes('lists')
  const hasTwoHalves = showsTold || showsLists
  const server: Box = {
    id: SERVER,
    title: 'API server',
    note: 'what is true',
    look: 'brain',
    grow: hasTwoHalves ? 1.05 : 2.3,
    boxes: drawObjects(world, 'true', showsRoom),
  }
  const lists = showsLists ? drawLists(world) : []
  const scheduler: Box = {
    id: YOU,
    title: 'Your scheduler',
    note: showsTold ? 'what it has been told' : undefined,
    look: 'yours',
    grow: hasTwoHalves ? 1.15 : 0.85,
    ...(markOfError(world.judge) ?? stateOfScheduler(world)),
    boxes: showsTold ? drawObjects(world, 'told', showsRoom) : showsLists ? pilesOf(lists) : drawRequests(world),
  }
  const [toYou, toServer] = apiWires(world)
  const needless = lists.filter(({ state }) => state === 'wrong').slice(-LISTS_ON_THE_WIRE)
  const answers = needless.length > 0 ? { ...toYou, label: 'the same list, again and again' } : toYou
  return [server, withMore(answers, needless), withMore(toServer, drawWrongBinding(world)), scheduler]
}

function withMore(wire: Wire, messages: readonly Chip[]): Wire {
  return { ...wire, messages: [...messages, ...(wire.messages ?? [])] }
}

function stateOfScheduler(world: SchedulerWorld): Pick<Box, 'state' | 'caption'> {
  if (world.judge.activity.returnedMs !== undefined) return { state: 'off', caption: 'Its function has returned.' }
  const caption = describeInaction(world)
  return caption ? { state: 'wrong', caption } : {}
}

/** The request that has broken a rule stays on the wire. */
function drawWrongBinding(world: SchedulerWorld): Chip[] {
  const pod = misplacedPod(world)
  return pod
    ? [{ id: 'wrong-binding', label: `bind ${pod.metadata.name} to ${pod.spec?.nodeName}`, state: 'wrong' }]
    : []
}

/** How often the scheduler has sent each kind of request. */
function drawRequests({ requests }: SchedulerWorld): Box[] {
  const counts = new Map([['bind', 0]])
  for (const name of requests.map(nameOfRequest)) counts.set(name, (counts.get(name) ?? 0) + 1)
  return [{ title: 'has sent' }, { look: 'plain', code: [...counts].map(([name, count]) => `${count} × ${name}`) }]
}

function nameOfRequest({ verb, resource, subresource }: SeenRequest): string {
  return subresource === 'binding' ? 'bind' : `${verb} ${resource?.plural}`
}

/** A chip for each list, so that polling piles them up. */
function drawLists({ requests, judge }: SchedulerWorld): Chip[] {
  return requests.flatMap(({ verb, resource }, at): Chip[] => {
    const label = `all ${resource?.plural}`
    const isBlamed = judge.problem?.about?.id === label
    return verb === 'list' ? [{ id: `list-${at}`, label, state: isBlamed ? 'wrong' : undefined }] : []
  })
}

function pilesOf(lists: readonly Chip[]): Box[] {
  return [...new Set(lists.map(({ label }) => label))].map((label) => {
    const chips = lists.filter((each) => each.label === label).map((chip, at) => ({ ...chip, label: String(at + 1) }))
    return { id: label, title: `lists of ${label}`, look: 'plain', state: chips[0]?.state && 'wrong', chips }
  })
}
