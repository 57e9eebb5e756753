/** Programs of this machine, and how to get more where apt-get has them. */
import { findProgram, runProgram } from '../images/host-program.ts'

/** It downloads large packages, perhaps over a slow network. */
const APT_TIMEOUT_MS = 1_800_000

export async function hasProgram(name: string): Promise<boolean> {
  return (await findProgram(name)) !== undefined
}

/**
 * If a package conflicts with one that is installed, this fails, and removes nothing.
 *
 * @param ifKnown packages that not every version of Debian has
 * @returns what apt-get complained about, or undefined when all are installed.
 */
export async function aptInstall(
  packages: readonly string[],
  ifKnown: readonly string[] = [],
): Promise<string | undefined> {
  const aptGet = (...args: string[]) =>
    runProgram('apt-get', ['-q', ...args], { DEBIAN_FRONTEND: 'noninteractive' }, APT_TIMEOUT_MS)
  await aptGet('update')
  const wanted = [...packages]
  for (const name of ifKnown) if ((await runProgram('apt-cache', ['show', name])).ok) wanted.push(name)
  const result = await aptGet('-y', 'install', '--no-remove', '--no-install-recommends', ...wanted)
  return result.ok ? undefined : result.stderr.trimEnd()
}

export function lastLines(text: string): string {
  return text.trimEnd().split('\n').slice(-10).join('\n')
}
