/**
 * iptables has two backends, nft and legacy. Each has its own tables in the kernel, and a packet must pass both.
 *
 * In GitHub Codespaces, an outer Docker engine has set the legacy tables to drop forwarded packets. An inner engine
 * that allows its bridges only in the nft tables then has containers that cannot reach each other.
 *
 * Source: kind `images/base/files/usr/local/bin/entrypoint`, which also follows the backend that is in use.
 */
import { runProgram } from '../images/host-program.ts'

const DROPS_FORWARDED = /^:FORWARD DROP|^-A FORWARD -j (DROP|REJECT)/m

/**
 * Switches to the legacy backend if its tables drop forwarded packets. Call it only before an engine is started, because
 * a running engine would not find its rules any more.
 *
 * @returns whether it has switched
 */
export async function followLegacyFirewall(): Promise<boolean> {
  const { stdout: version } = await runProgram('iptables', ['--version'])
  if (!version.includes('nf_tables')) return false
  const { stdout: rules } = await runProgram('iptables-legacy-save', [])
  return DROPS_FORWARDED.test(rules) && switchToLegacyIptables()
}

/** Changes the commands `iptables` and `ip6tables` of a Debian system. @returns whether that has worked for `iptables` */
export async function switchToLegacyIptables(): Promise<boolean> {
  const { ok } = await runProgram('update-alternatives', ['--set', 'iptables', '/usr/sbin/iptables-legacy'])
  await runProgram('update-alternatives', ['--set', 'ip6tables', '/usr/sbin/ip6tables-legacy'])
  return ok
}
