/** The program that `take-version.mjs` starts inside the new version: `main.ts <folder of the clone> <commit>`. */
import { GitError } from './repository.ts'
import { NotNow, update } from './update.ts'

const [root = '', target = ''] = process.argv.slice(2)
try {
  update(root, target, (line) => console.log(line))
} catch (error) {
  if (!(error instanceof NotNow || error instanceof GitError)) throw error
  console.error(error.message)
  process.exitCode = 1
}
