/**
 * The packages with a program for one kind of machine, such as `@esbuild/linux-x64`. npm calls them optional, so it drops
 * one whose download breaks off, and still reports success. But nothing works without those that fit this machine.
 */
import { existsSync, readFileSync } from 'node:fs'

/** @typedef {{ os?: string[], cpu?: string[], libc?: string[] }} Platforms */

/** @param {Platforms} platforms */
export function runsHere({ os, cpu }) {
  return allows(process.platform, os) && allows(process.arch, cpu)
}

/** @param {Platforms} platforms */
export function isNeededHere(platforms) {
  const { os, cpu, libc } = platforms
  if (!os || !cpu || !runsHere(platforms)) return false
  return libc === undefined || libc.includes(libcOfMachine())
}

/** The script `ldd` belongs to the C library, and names it. An unknown library is the empty string. */
function libcOfMachine() {
  const script = existsSync('/usr/bin/ldd') ? readFileSync('/usr/bin/ldd', 'latin1') : ''
  if (script.includes('musl')) return 'musl'
  return script.includes('GNU C Library') ? 'glibc' : ''
}

/** @param {string} name @param {string[]} names such as ["linux"] or ["!win32"] */
function allows(name, names = []) {
  const allowed = names.filter((each) => !each.startsWith('!'))
  return !names.includes(`!${name}`) && (allowed.length === 0 || allowed.includes(name) || allowed.includes('any'))
}
