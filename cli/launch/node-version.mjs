/**
 * The versions of Node that the kit runs on. Its packages need `require` of ES modules, which 21 and early versions of
 * 22 lack.
 */

export const SUPPORTED = '24, or another version from 22.12 on (20.19 and later versions of 20 also work)'

/** @param {string} version such as "22.12.0" */
export function isSupported(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number)
  return major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19)
}

/**
 * Why the kit cannot run on this Node, or undefined if it can.
 *
 * @param {string} version
 * @param {string} platform
 * @param {readonly string[]} folders those in which the kit deletes files
 */
export function problemOfNode(version, platform, folders) {
  if (!isSupported(version)) return `Brain & Muscle needs Node.js ${SUPPORTED}; this is ${version}.`
  const [major = 0, minor = 0, patch = 0] = version.split('.').map(Number)
  // In these versions, `rmSync` deletes nothing there, and reports no error. Source: nodejs/node, issue 61067.
  const cannotDelete = major === 23 || (major === 24 && (minor < 13 || (minor === 13 && patch === 0)))
  const folder = platform === 'win32' && cannotDelete && folders.find((each) => /\P{ASCII}/u.test(each))
  if (!folder) return undefined
  return `On Windows, Node.js ${version} cannot delete files in ${folder}, because that path has letters that are not ASCII. Node.js 24.15 can.`
}
