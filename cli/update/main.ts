/** The program that `take-version.mjs` starts inside the new version: `main.ts <folder of the clone> <commit>`. */
import { refuseOldNode } from '../launch/node-version.mjs'
import { GitError } from './repository.ts'
import { NotNow, update } from './update.ts'

// An earlier version may run on a Node that is too old for this one.
refuseOldNode()
const [root = '', target = ''] = process.argv.slice(2)
try {
  update(root, target, (line) => console.log(line))
} catch (error) {
  if (!(error instanceof NotNow || error instanceof GitError)) throw error
  console.error(error.message)
  process.exitCode = 1
}
