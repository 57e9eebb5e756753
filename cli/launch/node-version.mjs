/** The versions of Node that the kit runs on. Any older Node must be able to load this file. */

export const OLDEST_NODE = 26

/**
 * Why the kit cannot run on this Node, and what to do. Undefined if it can.
 *
 * @param {string} version such as "26.1.0"
 */
export function problemOfNode(version) {
  if (Number.parseInt(version, 10) >= OLDEST_NODE) return undefined
  return `Brain & Muscle needs Node.js ${OLDEST_NODE} or newer, and this is ${version}. Nothing has changed.
Install a current version from https://nodejs.org, then run the command again.`
}

/** Ends this process if the kit cannot run on its Node. */
export function refuseOldNode() {
  const problem = problemOfNode(process.versions.node)
  if (!problem) return
  console.error(problem)
  process.exit(1)
}
