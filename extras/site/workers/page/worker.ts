/** The Worker's own code. All else comes as modules in its messages. */
import { parseChunk } from '#pages/linker/chunk.ts'
import { readableStack } from '#pages/linker/evaluate.ts'
import { createLinker } from '#pages/linker/linker.ts'
import type {
  Host,
  ProgramModule,
  ProgramToLoad,
  WorkerAnswer,
  WorkerQuestion,
  WorkerRequest,
} from '#pages/linker/program.ts'

const tell = (message: WorkerAnswer) => postMessage(message)
let answer: (request: never) => Promise<unknown> = async () => {
  throw new Error('The program has not started yet.')
}

let linker: ReturnType<typeof createLinker>

addEventListener('message', ({ data }: MessageEvent<ProgramToLoad | WorkerRequest | WorkerQuestion>) => {
  if ('question' in data) void answerQuestion(data)
  else if ('input' in data) void runProgram(data)
  // If this fails, the run will fail, too, and tell the page.
  else prepareProgram(data).catch(() => {})
})

async function loadProgram({ chunks, moved, program }: ProgramToLoad): Promise<ProgramModule> {
  const modules = new Map(chunks.flatMap((chunk) => [...parseChunk(chunk)]))
  linker ??= createLinker(modules, moved)
  for (const [path, text] of modules) if (linker.read(path) === undefined) linker.define(path, text)
  await linker.load('kit/pages/linker/node/globals.ts')
  return (await linker.load(program)) as ProgramModule
}

async function prepareProgram(request: ProgramToLoad): Promise<void> {
  const { warmUp } = await loadProgram(request)
  warmUp?.()
}

async function runProgram(request: WorkerRequest): Promise<void> {
  try {
    const { run } = await loadProgram(request)
    const host: Host = {
      ...linker,
      say: (sign) => tell({ sign }),
      listen(next) {
        answer = next
      },
    }
    tell({ result: await run(request.input, host) })
  } catch (error) {
    tell({ error: error instanceof Error ? `${error.message}\n${readableStack(error.stack)}` : String(error) })
  }
}

async function answerQuestion({ question, request }: WorkerQuestion): Promise<void> {
  try {
    tell({ question, answer: await answer(request as never) })
  } catch (error) {
    tell({ question, refusal: error instanceof Error ? error.message : String(error) })
  }
}
