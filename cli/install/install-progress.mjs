/** While npm installs, the main thread waits for it. This one counts the packages that have arrived. */
import { existsSync, writeSync } from 'node:fs'
import { workerData } from 'node:worker_threads'

const LOOK_AGAIN_MS = 300
const STDERR = 2

/** @type {string[]} */
const folders = workerData
setInterval(() => {
  const arrived = folders.filter((folder) => existsSync(`${folder}/package.json`)).length
  writeSync(STDERR, `\r  ${arrived} of ${folders.length} packages `)
}, LOOK_AGAIN_MS)
