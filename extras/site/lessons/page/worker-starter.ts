/** Starts a Worker for the learner's code. An endless loop in there does not stop the page. */
import type { StartProcess } from '#lessons/engine/connection.ts'
import { mayPause } from '../../workers/may-pause.ts'
import { type ProgramRequest, startProgram } from '../../workers/page/start-worker.ts'

/** @param runningTexts returns the learner's files that the Worker runs */
export function workerStarter<Sign>(
  program: Pick<ProgramRequest<Sign>, 'chunks' | 'program' | 'input'>,
  silentSeconds: number,
  runningTexts: () => readonly string[],
): StartProcess<Sign> {
  return (onSign, onEnd) => {
    const worker = startProgram<void, Sign>({ ...program, moved: {}, onSign })
    worker.result.catch((error: Error) => onEnd(error.message))
    return {
      get silentSeconds() {
        return runningTexts().some(mayPause) ? Number.POSITIVE_INFINITY : silentSeconds
      },
      end: worker.end,
      ask: (request) => worker.result.then(() => worker.ask(request)),
    }
  }
}
