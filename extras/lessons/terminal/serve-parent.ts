/**
 * The child's end of `start-process.ts`: it answers the terminal's questions. The learner's code runs in this process,
 * so that the terminal can kill it if it loops forever.
 */
import { url as inspectorUrl } from 'node:inspector'

export interface Question {
  /** The answer has the same id. */
  readonly id: number
  readonly request: unknown
}

export type ChildMessage =
  | { readonly sign: unknown; readonly isDebugged: boolean }
  | { readonly id: number; readonly answer?: unknown; readonly refusal?: string }

const send = (message: ChildMessage) => process.send!(message)

/** Tells the terminal that this process is not stuck. */
export function sendHeartbeat(sign: unknown): void {
  send({ sign, isDebugged: inspectorUrl() !== undefined })
}

export function serveParent<Request>(answerTo: (request: Request) => Promise<unknown>): void {
  process.on('message', ({ id, request }: Question) => {
    answerTo(request as Request).then(
      (answer) => send({ id, answer }),
      (error: Error) => send({ id, refusal: String(error?.message ?? error) }),
    )
  })
  // A promise or a real timer of the learner's code may fail at any moment. That must not end the process,
  // because a lesson is judged only by what happens in the simulation.
  process.on('unhandledRejection', () => {})
  process.on('uncaughtException', () => {})
  process.on('disconnect', () => process.exit())
}
