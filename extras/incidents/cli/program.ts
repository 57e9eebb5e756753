/**
 * All that needs a cluster runs in a process of its own: this program. It is bundled for each task, so that a bug and
 * the player's code can take the place of a solution's files, and so that an endless loop in them can be ended.
 */
import { replay } from '../check.ts'
import { debriefText, judgeWithDebrief } from '../debrief.ts'
import type { HandIn } from '../hand-in.ts'
import { INCIDENTS } from '../list.ts'
import { serveIncident } from './server.ts'

export interface Task extends HandIn {
  readonly do: keyof Results
}

export interface Results {
  /** It is sent when the server is ready. */
  readonly serve: object
  readonly check: { readonly solved: boolean; readonly problems: readonly string[]; readonly debrief: string }
  readonly debrief: { readonly debrief: string }
}

export type TaskResult = { readonly result: Results[keyof Results] } | { readonly failure: string }

const tell = (outcome: TaskResult) => new Promise((resolve) => process.send!(outcome, undefined, undefined, resolve))
/** The command that waits for the outcome is gone. */
const giveUp = () => process.exit(1)

async function carryOut(task: Task): Promise<void> {
  const incident = INCIDENTS.find(({ id }) => id === task.incident)!
  const run = await replay(incident, task.seed, task.moves, { rules: task.rules })
  if (task.do === 'serve') {
    return serveIncident(run, task.kitVersion!, () => {
      process.off('disconnect', giveUp)
      void tell({ result: {} })
    })
  }
  await tell({ result: task.do === 'check' ? await judgeWithDebrief(run) : { debrief: debriefText(run) } })
}

process.once('disconnect', giveUp)
// A component with a bug may reject a promise that nobody handles. The cluster goes on, as it does in the page.
process.on('unhandledRejection', (error) => console.error(error))
process.once('message', async (task: Task) => {
  await carryOut(task).catch(async (error: Error) => {
    console.error(error)
    if (process.connected) await tell({ failure: error.message })
  })
  process.exit(0)
})
