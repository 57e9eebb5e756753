/** The program of a sandbox: it checks the hand-in that lies beside it, and writes the verdict to its pipe. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { sendAnswer } from '../../../checker/judge/rpc/pipe.ts'
import { checkLinked } from '../check-linked.ts'

const [, program = '', pipes = ''] = process.argv
const read = (name: string) => JSON.parse(readFileSync(join(dirname(program), name), 'utf8'))

// A component with a bug may reject a promise that nobody handles. The cluster goes on, as it does in the page.
process.on('unhandledRejection', () => {})
const { solved, problems } = await checkLinked(new Map(read('modules.json')), read('hand-in.json')).catch(
  (error: Error) => ({
    solved: false,
    problems: [`It cannot be replayed: ${error.message}`],
  }),
)
sendAnswer(pipes, JSON.stringify({ solved, problems }))
process.exit(0)
