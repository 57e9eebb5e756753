/**
 * etcd's picture: the members side by side, and what their clients have asked and been told.
 *
 * A lesson shows some of these: Raft's `ticks`, the `log`, the `disk`, the `keys`, and the `messages`.
 */
import { type Box, type Chip, messagesPanel, type Panel, type Picture } from '#course/lessons/picture.ts'
import { describeCommand, type Life, logOn } from '../../tests/small/recording.ts'
import type { EtcdWorld, Request, Watch } from '../../tests/small/world.ts'

/** Of longer lists, the picture has only the end. */
const MAX_CHIPS = 4
const MAX_REQUESTS = 3
const ROLES = { follower: 'follower', 'pre-candidate': 'candidate', candidate: 'candidate', leader: 'leader' }
const REQUEST_STATES = { waiting: 'waiting', answered: 'ready', failed: 'failing' } as const

export function draw(world: EtcdWorld, shows: readonly string[]): Picture {
  const members = world.members.voters.map((name) => drawMember(world, name, shows))
  const title = members.length === 1 ? 'Your store' : 'The members'
  const panels: Panel[] = [{ title, boxes: [{ boxes: members, isRow: true }] }]
  if (shows.includes('keys')) panels.push({ title: 'What the clients are told', boxes: drawClients(world) })
  if (shows.includes('messages')) panels.push(messagesPanel(world.judge.messages.current()))
  return panels
}

function drawMember(world: EtcdWorld, name: string, shows: readonly string[]): Box {
  const life = world.running.includes(name) ? world.recording?.lives.get(name) : undefined
  const role = life?.raft.status().role
  const isCutOff = world.cutOff.has(name)
  const isAlone = world.members.voters.length === 1
  const rows: Box[] = []
  if (life && shows.includes('ticks')) rows.push(...drawRaft(name, life))
  if (life && shows.includes('log') && !isAlone) rows.push({ title: 'log', chips: drawLog(name, life) })
  if (shows.includes('disk')) rows.push({ title: 'disk', chips: drawDisk(world, name) })
  if (life && shows.includes('keys')) rows.push({ title: 'keys', chips: drawKeys(name, life, isAlone) })
  const words = [role ? !isAlone && ROLES[role] : 'off', isCutOff && 'cut off']
  const leads = role === 'leader' && !isAlone
  return {
    title: name,
    note: words.filter(Boolean).join(', '),
    look: 'brain',
    state: !life || isCutOff ? 'off' : leads ? 'active' : undefined,
    boxes: rows,
  }
}

function drawRaft(name: string, { raft, ticks }: Life): Box[] {
  const work: Chip = { id: `${name} work`, label: 'has work', state: 'waiting' }
  return [{ title: `${ticks} ticks` }, { title: 'Raft', chips: raft.hasReady() ? [work] : [] }]
}

/** An entry has a dashed border until this member knows that it is committed. */
function drawLog(name: string, { raft, log }: Life): Chip[] {
  const { commitIndex } = raft.status()
  return log.slice(-MAX_CHIPS).map(({ index, data }) => ({
    id: `${name} entry ${index}`,
    label: data === '' ? String(index) : `${index} ${describeCommand(data)}`,
    state: index <= commitIndex ? 'ready' : 'waiting',
  }))
}

function drawDisk({ members }: EtcdWorld, name: string): Chip[] {
  const entries = logOn(members.disks.get(name)!).slice(-MAX_CHIPS)
  return entries.map(({ index }) => ({ id: `${name} disk ${index}`, label: String(index) }))
}

function drawKeys(name: string, { keys }: Life, showsRevisions: boolean): Chip[] {
  return [...keys.values()].slice(-MAX_CHIPS).map(({ key, value, revision }) => ({
    id: `${name} key ${key}`,
    label: `${key}=${value}`,
    note: showsRevisions ? `revision ${revision}` : undefined,
  }))
}

function drawClients({ requests, watches, judge }: EtcdWorld): Box[] {
  // A verdict about a wrong answer begins with the request.
  const wrong = requests.findLast(({ text, answer }) => answer && judge.problem?.message.startsWith(text))
  const first = Math.max(0, requests.length - MAX_REQUESTS)
  return [
    ...requests.slice(first).map((request, at) => drawRequest(request, first + at, request === wrong)),
    ...watches.slice(-MAX_REQUESTS).map(drawWatch),
  ]
}

function drawRequest({ text, state, result = 'waits' }: Request<unknown>, number: number, isWrong: boolean): Box {
  const chip: Chip = { id: `request ${number}`, label: result, state: isWrong ? 'wrong' : REQUEST_STATES[state] }
  return { title: text, chips: [chip] }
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
