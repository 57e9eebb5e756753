/** The clients in etcd's picture: their last requests with the answers, and their watches. */

import type { Listing, Outcome } from '#kit/contracts/small-store.ts'
import type { EtcdWorld, Request, Watch } from '../../../../labs/01-etcd-raft/tests/small/world.ts'
import type { Box, Chip } from '../../engine/picture.ts'

const MAX_REQUESTS = 3
const MAX_WATCHES = 2
const MAX_CHANGES = 4

export function drawClients({ requests, watches, judge, members }: EtcdWorld): Box {
  const blamedId = judge.problem?.about?.id
  const isAlone = members.voters.length === 1
  const rows = requests.slice(-MAX_REQUESTS).map((request): Box => {
    const chip = { id: request.id, ...drawAnswer(request, isAlone) }
    return { title: titleOf(request, isAlone), chips: [chip.id === blamedId ? { ...chip, state: 'wrong' } : chip] }
  })
  const watchRows = watches.slice(-MAX_WATCHES).map((watch) => drawWatch(watch, watch.id === blamedId))
  return { title: 'What the clients are told', look: 'plain', boxes: [...rows, ...watchRows] }
}

/** "etcd-1: put /a=red". A single member needs no name, which leaves room for the condition. */
function titleOf({ member, call }: Request<unknown>, isAlone: boolean): string {
  if ('prefix' in call) return isAlone ? `list ${call.prefix}` : `${member}: list ${call.prefix}`
  const write = call.value === undefined ? `delete ${call.key}` : `put ${call.key}=${call.value}`
  if (!isAlone) return `${member}: ${write}`
  return `${write} if ${call.modRevision === 0 ? 'new' : `at revision ${call.modRevision}`}`
}

function drawAnswer({ state, answer, call }: Request<unknown>, showsRevision: boolean): Omit<Chip, 'id'> {
  if (state === 'waiting') return { label: 'waits', state: 'waiting' }
  if (state === 'failed') return { label: 'error', state: 'failing' }
  const answered = (label: string, revision: number): Omit<Chip, 'id'> => ({
    label,
    note: showsRevision ? `revision ${revision}` : undefined,
    state: 'ready',
    json: { now: answer as object },
  })
  if ('prefix' in call) {
    const { items, revision } = answer as Listing
    return answered(items.map((item) => `${item?.key}=${item?.value}`).join(' ') || 'no keys', revision)
  }
  const outcome = answer as Outcome
  return outcome.succeeded ? answered('succeeded', outcome.revision) : { label: 'not succeeded', state: 'done' }
}

function drawWatch({ id, text, changes }: Watch, isWrong: boolean): Box {
  const chips = changes.slice(-MAX_CHANGES).map(
    ({ key, value, revision }, at): Chip => ({
      id: `${id} change ${at}`,
      label: value === undefined ? `${key} deleted` : `${key}=${value}`,
      note: `revision ${revision}`,
    }),
  )
  return { id, title: text, look: 'plain', state: isWrong ? 'wrong' : undefined, chips }
}
