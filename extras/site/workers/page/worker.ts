/** The Worker's own code. All else comes as modules in the first message. */
import { parseChunk } from '#pages/linker/chunk.ts'
import { readableStack } from '#pages/linker/evaluate.ts'
import { createLinker } from '#pages/linker/linker.ts'
import type { Host, Program, WorkerAnswer, WorkerQuestion, WorkerRequest } from '#pages/linker/program.ts'

const tell = (message: WorkerAnswer) => postMessage(message)
let answer: (request: never) => Promise<unknown> = async () => {
  throw new Error('The program has not started yet.')
}

addEventListener('message', ({ data }: MessageEvent<WorkerRequest | WorkerQuestion>) => {
  if ('question' in data) void answerQuestion(data)
  else void runProgram(data)
})

async function runProgram({ chunks, moved, program, input }: WorkerRequest): Promise<void> {
  try {
    const linker = createLinker(new Map(chunks.flatMap((chunk) => [...parseChunk(chunk)])), moved)
    await linker.load('kit/pages/linker/node/globals.ts')
    const { run } = (await linker.load(program)) as { run: Program<unknown, unknown> }
    const host: Host = {
      ...linker,
      say: (sign) => tell({ sign }),
      listen(next) {
        answer = next
      },
    }
    tell({ result: await run(input, host) })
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
