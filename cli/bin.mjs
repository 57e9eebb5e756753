#!/usr/bin/env node
/**
 * The command `brain-and-muscle` of the installed package. `brain-and-muscle lab 3` does what `npm run lab 3` does in a clone.
 *
 * In a workshop or a clone, the kit of that folder answers, not the installed one: it is the version that the work there belongs to.
 */
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'

/** Every version has this file. Another project may have a `cli/start.mjs`, which we must not run. */
const START = join('kit', 'workshop', 'cli', 'start.mjs')

const own = process.argv[2] === 'new' ? undefined : kitAbove(process.cwd())
// Without `await`, for the same reason as in `start.mjs`.
import(own === undefined ? './start.mjs' : pathToFileURL(own).href)

/**
 * @param {string} folder
 * @returns {string | undefined}
 */
function kitAbove(folder) {
  const start = join(folder, START)
  if (existsSync(start)) return start
  return dirname(folder) === folder ? undefined : kitAbove(dirname(folder))
}
