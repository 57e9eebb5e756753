/** What a process of `start-process.ts` needs to answer the terminal. Code that never comes back can be killed here. */
import { url as inspectorUrl } from 'node:inspector'

export interface Question {
  readonly question: number
  readonly request: unknown
}

export type ChildMessage =
  | { readonly sign: unknown; readonly isDebugged: boolean }
  | { readonly question: number; readonly answer?: unknown; readonly refusal?: string }

const tell = (message: ChildMessage) => process.send!(message)

/** Sends a sign of life. */
export function say(sign: unknown): void {
  tell({ sign, isDebugged: inspectorUrl() !== undefined })
}

export function serveParent<Request>(answerTo: (request: Request) => Promise<unknown>): void {
  process.on('message', ({ question, request }: Question) => {
    answerTo(request as Request).then(
      (answer) => tell({ question, answer }),
      (error: Error) => tell({ question, refusal: String(error?.message ?? error) }),
    )
  })
  // A promise or a real timer of the learner's code may fail at any moment. What the simulation shows counts.
  process.on('unhandledRejection', () => {})
  process.on('uncaughtException', () => {})
  process.on('disconnect', () => process.exit())
}
