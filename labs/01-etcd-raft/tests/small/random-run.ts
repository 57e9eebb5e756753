/** The random stage of step 1.14: clients write, list and watch while the members and their network fail. */
import { about } from '#simulation/judge/finding.ts'
import { type Debt, playFaults } from '#simulation/judge/random-stage.ts'
import { MEMBERS } from '#simulation/small/members.ts'
import { HistoryMonitor } from './history-monitor.ts'
import { CATCH_UP_MS, Machines } from './machines.ts'
import { memberFaults } from './member-faults.ts'
import { Clients } from './random-clients.ts'
import { DEADLINE_MS, describeChange, type EtcdWorld } from './world.ts'

const BEAT_MS = 200
/** For a change that a watch has yet to report, once its member has caught up. */
const WATCH_MS = 2_000

export async function playRandomRun(world: EtcdWorld): Promise<void> {
  const { judge } = world
  const monitor = new HistoryMonitor(world)
  const machines = new Machines(world)
  const clients = new Clients(world, monitor, machines)
  machines.onStart = (member) => clients.resumeWatchesOn(member)
  for (const member of MEMBERS) clients.resumeWatchesOn(member)
  judge.always(() => monitor.check())

  function* debtsOfWatches(): Iterable<Debt> {
    for (const judged of monitor.watches) {
      const { id, text } = judged.watch
      const next = monitor.nextChangeOf(judged)
      const isConfirmedAhead = judged.prefix === '' && monitor.confirmedRevision > judged.revision
      if (judged.finalCount !== undefined || !(next || isConfirmedAhead)) continue
      const missing = next ? describeChange(next) : `revision ${monitor.confirmedRevision}, which is confirmed`
      const finding = about(id, `${text} has not reported ${missing}.`)
      yield { key: `${id} ${judged.revision}`, finding, withinMs: WATCH_MS }
    }
  }

  await playFaults(judge, {
    faults: memberFaults(world, machines),
    changes: clients.changes(),
    beatMs: BEAT_MS,
    restMs: DEADLINE_MS,
    debts: () => (machines.calmPeriod() === undefined ? [] : debtsOfWatches()),
  })

  // Each member must work again. After these writes, the history is long enough to judge each earlier answer.
  await world.elect()
  await judge.run(CATCH_UP_MS)
  for (const member of MEMBERS) {
    await world.revisionOf(monitor.write(member, `/end/${member}`, 0, 'end'), 'the key does not exist')
    await world.answerTo(monitor.list(member, '/'))
  }
  await world.revisionOf(monitor.write(MEMBERS[0], '/end', 0, 'end'), 'the key does not exist')
  await judge.eventually(() => [...debtsOfWatches()][0]?.finding, WATCH_MS)
}
