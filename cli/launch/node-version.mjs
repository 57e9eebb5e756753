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
