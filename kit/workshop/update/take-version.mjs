// `npm run update` of an earlier release reads this path from the fetched commit, and pipes it into Node.
// The new version is not on the disk yet, so the updater must come from Git, too. Only ASCII in this file.
import { spawnSync } from 'node:child_process'

const commit = process.argv[2] ?? 'FETCH_HEAD'
const updater = spawnSync('git', ['show', `${commit}:cli/update/take-version.mjs`])
if (updater.status === 0) {
  await import(`data:text/javascript;base64,${updater.stdout.toString('base64')}`)
} else {
  console.error(`There is no updater in ${commit}. Go to your clone of the kit, and run "git fetch origin HEAD" first.`)
  process.exitCode = 1
}
