/**
 * Loaded first where commands are typed in another way than `npm run lab 3`. In the installed package, messages then name its
 * command, `brain-and-muscle lab 3`. On Windows, they name `npm.cmd` where PowerShell needs that.
 */
import { withNpmCmd } from './user-shell.mjs'

const isPackage = new URL('../../..', import.meta.url).pathname.endsWith('/node_modules/')
const rename = isPackage ? withCommand : withNpmCmd

for (const stream of [process.stdout, process.stderr]) {
  const write = /** @type {(...args: unknown[]) => boolean} */ (stream.write.bind(stream))
  stream.write = (/** @type {string | Uint8Array} */ text, /** @type {unknown[]} */ ...rest) =>
    write(typeof text === 'string' ? rename(text) : text, ...rest)
}

/** @param {string} text */
function withCommand(text) {
  return text.replace(/\bnpm (?:run ([a-z]+)|start)\b( -- )?/g, (_, script, separator) => {
    return `brain-and-muscle ${script ?? 'up'}${separator ? ' ' : ''}`
  })
}
