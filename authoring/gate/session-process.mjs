/**
 * The process of a `CommandSession`: runs the commands that its parent sends, one after the other. The end of a command's output is
 * a line in both streams, because streams and messages do not arrive in order.
 */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'

/** A copy of the kit, which loads its commands with its own loader. */
const root = process.cwd()
const loading = pathToFileURL(join(root, 'kit', 'loading')).href

process.on('message', async (/** @type {{ args: string[], end: string }} */ { args: [name, ...args], end }) => {
  const source = join(root, 'cli', `${name}.ts`)
  const { compileCommand } = await import(`${loading}/commands.mjs`)
  const compiled = await compileCommand(root, source)
  if (!compiled) await import(`${loading}/register.mjs`)
  const { main } = await import(pathToFileURL(compiled ?? source).href)
  const exitCode = await main(args)
  for (const stream of [process.stdout, process.stderr]) stream.write(`${end} ${exitCode}\n`)
})
