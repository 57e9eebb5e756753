/**
 * etcd's picture: the members, the messages between them, and what their clients have asked and been told.
 *
 * A lesson shows some of these: Raft's `ticks`, the `log`, the `disk`, the `keys`, and the `messages`.
 */
import { type Box, type Chip, messagesPanel, type Panel, type Picture } from '#course/lessons/picture.ts'
import { describeCommand, type Life, logOn } from '../../tests/small/recording.ts'
import type { EtcdWorld, Request, Watch } from '../../tests/small/world.ts'

/** Of longer lists, the picture has only the end. */
const MAX_CHIPS = 4
const MAX_REQUESTS = 2
const ROLES = { follower: 'follower', 'pre-candidate': 'candidate', candidate: 'candidate', leader: 'leader' }
const REQUEST_STATES = { waiting: 'waiting', answered: 'ready', failed: 'failing' } as const

export function draw(world: EtcdWorld, shows: readonly string[]): Picture {
  const { voters } = world.members
  const panels: Panel[] = []
  if (voters.length === 1) panels.push({ title: 'Your store', boxes: [drawStore(world, voters[0]!)] })
  else {
    const title = shows.includes('log') ? 'The members, and their logs' : 'The members'
    panels.push({ title, boxes: voters.map((name) => drawMember(world, name, shows)) })
  }
  if (shows.includes('keys')) panels.push({ title: 'What the clients are told', boxes: drawClients(world) })
  if (shows.includes('messages')) panels.push(messagesPanel(world.judge.messages.current()))
  return panels
}

function drawStore({ recording }: EtcdWorld, name: string): Box {
  const chips = keysOf(recording?.lives.get(name)).map(({ key, value, revision }) => ({
    id: key,
    label: `${key}=${value}`,
    note: `revision ${revision}`,
  }))
  return { title: name, look: 'brain', chips }
}

function drawMember(world: EtcdWorld, name: string, shows: readonly string[]): Box {
  const life = world.running.includes(name) ? world.recording?.lives.get(name) : undefined
  const role = life ? ROLES[life.raft.status().role] : 'off'
  const isCutOff = world.cutOff.has(name)
  const box: Box = {
    title: `${name}, ${role}${isCutOff ? ', cut off' : ''}`,
    look: 'brain',
    state: !life || isCutOff ? 'off' : role === 'leader' ? 'active' : undefined,
  }
  if (life && shows.includes('ticks')) {
    const work: Chip = { id: name, label: 'Raft has work', state: 'waiting' }
    return { ...box, note: `${life.ticks} ticks`, chips: life.raft.hasReady() ? [work] : [] }
  }
  if (!shows.includes('log')) return box
  const keys = keysOf(life).map(({ key, value }) => `${key}=${value}`)
  return {
    ...box,
    note: keys.length > 0 ? `keys: ${keys.join(' ')}` : 'no keys',
    chips: drawLog(world, name, life, shows.includes('disk')),
  }
}

/** An entry has a dashed border until the member knows that it is committed. Of a crashed member, the disk is left. */
function drawLog({ members }: EtcdWorld, name: string, life: Life | undefined, showsDisk: boolean): Chip[] {
  const saved = logOn(members.disks.get(name)!)
  const commitIndex = life?.raft.status().commitIndex ?? 0
  return (life?.log ?? saved).slice(-MAX_CHIPS).map(({ index, term, data }): Chip => {
    const place = saved[index - 1]?.term === term ? 'on disk' : 'in memory'
    return {
      id: `${name} entry ${index}`,
      label: data === '' ? String(index) : `${index} ${describeCommand(data)}`,
      note: showsDisk && data !== '' ? place : undefined,
      state: !life ? 'done' : index <= commitIndex ? 'ready' : 'waiting',
    }
  })
}

function keysOf(life: Life | undefined) {
  return [...(life?.keys.values() ?? [])].slice(-MAX_CHIPS)
}

function drawClients({ requests, watches, judge, members }: EtcdWorld): Box[] {
  // A verdict about a wrong answer begins with the request.
  const wrong = requests.findLast(({ text, answer }) => answer && judge.problem?.message.startsWith(text))
  // Beside three members, there is room for only one line a request.
  const isAlone = members.voters.length === 1
  const first = Math.max(0, requests.length - MAX_REQUESTS - (isAlone ? 1 : 0))
  const rows = requests.slice(first).map((request, at): Box => {
    const state = request === wrong ? 'wrong' : REQUEST_STATES[request.state]
    const title = isAlone ? request.text : shortText(request)
    const label = isAlone ? shortResult(request) : shortResult(request).replace(/, revision \d+$/, '')
    return { title, chips: [{ id: `request ${first + at}`, label, state }] }
  })
  return [...rows, ...watches.slice(-MAX_REQUESTS).map(drawWatch)]
}

/** "etcd-1: put /a=red" */
function shortText({ text }: Request<unknown>): string {
  return text.replace(/compareAndPut\("(.*)", \d+, "(.*)"\)/, 'put $1=$2')
}

/** The result of a list becomes "/a=red at revision 1". */
function shortResult({ result = 'waits' }: Request<unknown>): string {
  return result.replace(/ = "(.*?)" \(modRevision \d+\)/g, '=$1').replace(/^\[(.*)\]/, (_, keys) => keys || 'no keys')
}

function drawWatch({ text, changes }: Watch, number: number): Box {
  const chips = changes.slice(-MAX_CHIPS).map(
    ({ key, value, revision }, at): Chip => ({
      id: `watch ${number} change ${at}`,
      label: value === undefined ? `${key} deleted` : `${key}=${value}`,
      note: `revision ${revision}`,
      state: 'ready',
    }),
  )
  return { title: text, chips }
}
