/**
 * The one entry of every npm script. It checks Node, and hands over. An old Node must be able to read this file, or its
 * user would get a syntax error instead of advice. So it has no `await`.
 */
import { refuseOldNode } from './launch/node-version.mjs'

refuseOldNode()

/** If a command waits for something that never comes, Node ends it. That must not look like a success. */
function failUnfinished() {
  console.error('The command has ended before its work was done.')
  process.exitCode = 1
}

process.once('beforeExit', failUnfinished)
import('./run-command.mjs').then(() => process.off('beforeExit', failUnfinished))
