/**
 * etcd's picture: the members under each other, the cables between them, and what their clients have been told.
 *
 * A lesson shows some of these: Raft's `ticks`, the `log`, the `disk`, the `keys` with the clients, and the `messages`.
 */

import type { Entry } from '#etcd/given/raft/messages.ts'
import { describeCommand, type Life, logOn } from '../../../../labs/01-etcd-raft/tests/small/recording.ts'
import { CLUSTER, type EtcdWorld } from '../../../../labs/01-etcd-raft/tests/small/world.ts'
import type { Box, Chip, Picture, Wire } from '../../engine/picture.ts'
import { withMessages } from '../../engine/picture-parts.ts'
import { drawClients } from './draw-clients.ts'

/** Of longer lists, the picture has only the end. */
const MAX_CELLS = 5
const MAX_KEYS = 4
const ROLES = { follower: 'follower', 'pre-candidate': 'candidate', candidate: 'candidate', leader: 'leader' }

export function draw(world: EtcdWorld, shows: readonly string[]): Picture {
  const { voters } = world.members
  if (voters.length === 1) return [drawClients(world), drawStore(world, voters[0]!)]
  const members = shows.includes('log')
    ? drawLogs(world, shows.includes('disk'))
    : { boxes: voters.map((name) => drawTicks(world, name)) }
  const cables = shows.includes('messages') ? drawCables(world) : []
  const cluster: Box = { ...members, id: CLUSTER, grow: 3.2, boxes: [...members.boxes!, ...cables] }
  return shows.includes('keys') ? [cluster, drawClients(world)] : [cluster]
}

function drawStore(world: EtcdWorld, name: string): Box {
  const chips = keysOf(lifeOf(world, name)).map(({ key, value, revision }) => ({
    id: key,
    label: `${key}=${value}`,
    note: `revision ${revision}`,
    json: { now: { key, value, modRevision: revision } },
  }))
  return { title: 'Your store', note: 'its keys', look: 'yours', chips }
}

function drawMember(world: EtcdWorld, name: string): Box {
  const life = lifeOf(world, name)
  const role = life ? ROLES[life.raft.status().role] : 'off'
  const isCutOff = world.cutOff.has(name)
  return {
    id: name,
    title: `${name}, ${role}${isCutOff ? ', cut off' : ''}`,
    look: 'brain',
    state: !life || isCutOff ? 'off' : role === 'leader' ? 'active' : undefined,
  }
}

function drawTicks(world: EtcdWorld, name: string): Box {
  const life = lifeOf(world, name)
  const box = drawMember(world, name)
  const work: Chip = { id: name, label: 'Raft has work', state: 'waiting' }
  return {
    ...box,
    note: `${life?.ticks ?? 0} ticks`,
    state: world.judge.problem?.about?.id === CLUSTER ? 'wrong' : box.state,
    chips: life?.raft.hasReady() ? [work] : [],
  }
}

/** All logs begin at the same index, so that their entries form columns. Of a crashed member, the disk is left. */
function drawLogs(world: EtcdWorld, showsDisk: boolean): Box {
  const { voters, disks } = world.members
  const logs = voters.map((name) => lifeOf(world, name)?.log ?? logOn(disks.get(name)!))
  const hidden = Math.max(0, ...logs.map(({ length }) => length - MAX_CELLS))
  const boxes = voters.map((name, at): Box => {
    const keys = keysOf(lifeOf(world, name)).map(({ key, value }) => `${key}=${value}`)
    return {
      ...drawMember(world, name),
      note: keys.length > 0 ? `keys: ${keys.join(' ')}` : 'no keys',
      isLog: true,
      chips: drawEntries(world, name, logs[at]!.slice(hidden), showsDisk),
    }
  })
  const after = indexOfMajority(logs) - hidden
  const line = after > 0 ? { after, label: '← a majority has these' } : undefined
  const areDisksEmpty = voters.every((name) => logOn(disks.get(name)!).length === 0)
  const state = world.judge.problem?.about?.id === CLUSTER ? 'wrong' : undefined
  if (!showsDisk || !world.judge.problem || !areDisksEmpty) return { boxes, line, state }
  return { boxes, line, state: 'wrong', caption: 'The disks are empty, so a restart loses every entry.' }
}

/** An entry has a dashed border until the member knows that it is committed. It is green only if it is safe. */
function drawEntries(world: EtcdWorld, name: string, entries: readonly Entry[], showsDisk: boolean): Chip[] {
  const life = lifeOf(world, name)
  const saved = showsDisk ? logOn(world.members.disks.get(name)!) : []
  const commitIndex = life?.raft.status().commitIndex ?? 0
  return entries.map((entry): Chip => {
    const { index, term, data } = entry
    const isSaved = saved[index - 1]?.term === term
    const place = isSaved ? 'on disk' : 'in memory'
    const committedState = isSaved || !showsDisk ? 'ready' : undefined
    return {
      id: `${name} entry ${index}`,
      label: `${index} ${data === '' ? 'empty' : describeCommand(data)}`,
      note: showsDisk ? place : undefined,
      state: !life ? 'done' : index <= commitIndex ? committedState : 'waiting',
      json: { now: entry },
    }
  })
}

/** How far most logs have the same entries. It stops before a stray entry, which must not stand left of the line. */
function indexOfMajority(logs: readonly (readonly Entry[])[]): number {
  const isOnMajority = ({ index, term }: Entry) =>
    logs.filter((log) => log[index - 1]?.term === term).length > logs.length / 2
  const entries = logs.flat()
  const last = Math.max(0, ...entries.filter(isOnMajority).map(({ index }) => index))
  return Math.min(last, ...entries.filter((entry) => !isOnMajority(entry)).map(({ index }) => index - 1))
}

function drawCables({ judge, members, cutOff }: EtcdWorld): Wire[] {
  const [first, second, third] = members.voters as readonly [string, string, string]
  const cable = (from: string, to: string) =>
    withMessages(judge, { from, to, isBothWays: true, state: cutOff.has(from) || cutOff.has(to) ? 'cut' : undefined })
  return [cable(first, second), cable(second, third), cable(first, third)].map(withoutRepeats)
}

/** A leader sends a lost entry again with each heartbeat. */
function withoutRepeats(wire: Wire): Wire {
  const byLabel = new Map(wire.messages?.map((message) => [`${message.isBack} ${message.label}`, message]))
  return { ...wire, messages: [...byLabel.values()] }
}

function lifeOf({ running, recording }: EtcdWorld, name: string): Life | undefined {
  return running.includes(name) ? recording?.lives.get(name) : undefined
}

function keysOf(life: Life | undefined) {
  return [...(life?.keys.values() ?? [])].slice(-MAX_KEYS)
}
