/**
 * Runs a program of the kit in a Worker, which can be ended at any time: an endless loop in there does not stop the
 * page.
 */

import { unpackText } from '#pages/linker/chunk.ts'
import type { ProgramToLoad, WorkerAnswer, WorkerQuestion, WorkerRequest } from '#pages/linker/program.ts'
import type { SiteData } from '../../course-data/lab-data.ts'
import { loadScript } from './load-script.ts'

/** The bundled worker.ts. */
declare const WORKER_CODE: string

const FORBIDDEN =
  'This page may not start the Worker that runs code. Probably, the Content-Security-Policy of its host forbids ' +
  "that: it must allow `blob:` and `'unsafe-eval'`. Please tell whoever hosts this site."

const site = globalThis as SiteData

export interface RunningProgram<Result> {
  readonly result: Promise<Result>
  /** Rejects with the program's words. */
  ask<Answer>(request: unknown): Promise<Answer>
  end(): void
}

export interface ProgramRequest<Sign> extends Omit<WorkerRequest, 'chunks'> {
  /** Names of the scripts that have its modules. */
  readonly chunks: readonly string[]
  readonly onSign: (sign: Sign) => void
}

/** A Worker that runs one program. The `chunks` of both methods are names of scripts. */
export interface IdleWorker {
  /** Loads a program ahead of time, so that its start need not wait for that. */
  load(program: ProgramToLoad): void
  start<Result, Sign>(request: ProgramRequest<Sign>): RunningProgram<Result>
}

export function startProgram<Result, Sign>(request: ProgramRequest<Sign>): RunningProgram<Result> {
  return createWorker().start(request)
}

export function createWorker(): IdleWorker {
  // A page that was opened as a file may start no Worker from another file.
  const address = URL.createObjectURL(new Blob([WORKER_CODE], { type: 'text/javascript' }))
  const worker = new Worker(address)
  const questions = new Map<number, { resolve: (answer: never) => void; reject: (error: Error) => void }>()
  let asked = 0
  let onSign: (sign: never) => void
  let fail: (error: Error) => void
  const result = new Promise<unknown>((resolve, reject) => {
    fail = reject
    // A Worker that may not start at all has no message.
    worker.onerror = ({ message }) => reject(new Error(!message || /EvalError/.test(message) ? FORBIDDEN : message))
    worker.onmessage = ({ data }: MessageEvent<WorkerAnswer>) => {
      if ('answer' in data) questions.get(data.question)!.resolve(data.answer as never)
      else if ('refusal' in data) questions.get(data.question)!.reject(new Error(data.refusal))
      else if ('sign' in data) onSign(data.sign as never)
      else if ('error' in data) reject(new Error(data.error))
      else resolve(data.result)
      // Its promise holds the answer, and a page may ask for hours.
      if ('question' in data) questions.delete(data.question)
    }
  })
  // A Worker can fail before anybody has started it.
  result.catch(() => {})

  const sentChunks = new Set<string>()
  let sent: Promise<unknown> = Promise.resolve()
  /** Rejects if a script cannot be loaded. The Worker stays usable, and the next message asks for that script again. */
  const send = (message: ProgramToLoad | WorkerRequest): Promise<void> => {
    const sending = sent.then(async () => {
      const chunks = await Promise.all(message.chunks.filter((name) => !sentChunks.has(name)).map(loadText))
      for (const name of message.chunks) sentChunks.add(name)
      worker.postMessage({ ...message, chunks })
    })
    sent = sending.catch(() => {})
    return sending
  }
  const running: Omit<RunningProgram<unknown>, 'result'> = {
    ask: (request) =>
      new Promise((resolve, reject) => {
        questions.set(asked, { resolve, reject })
        worker.postMessage({ question: asked++, request } satisfies WorkerQuestion)
      }),
    end() {
      worker.terminate()
      URL.revokeObjectURL(address)
    },
  }
  return {
    load: send,
    start<Result, Sign>({ onSign: listener, ...request }: ProgramRequest<Sign>) {
      onSign = listener
      send(request).catch(fail)
      return { ...running, result: result as Promise<Result> }
    },
  }
}

/** Packed modules of the site, by the name of their script. */
export async function loadChunk(name: string): Promise<string> {
  await loadScript(name)
  return site.kitChunks![name]!
}

/** The JSON in a script of the site, by the script's name. */
export async function loadText(name: string): Promise<string> {
  return unpackText(await loadChunk(name))
}

/** Packed data of the site, by the name of its script. */
export async function loadJson<Value>(name: string): Promise<Value> {
  return JSON.parse(await loadText(name)) as Value
}
