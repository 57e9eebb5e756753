/**
 * Gives equal rules equal texts. The steps may spell a rule as they like.
 *
 * The kernel prints rules in its own spelling: `-d 10.96.5.1` comes back as `-d 10.96.5.1/32`, and `--or-mark 0x4000`
 * as `--set-xmark 0x4000/0x4000`. If texts were compared as they are, kube-proxy would write such a rule again and
 * again.
 */
import { parseCidr } from '#kit/api/ip-address.ts'
import type { Chains, Rules } from '#kit/contracts/proxy-rules.ts'
import { type Match, parseRule } from './iptables-rule.ts'
import { withSingleSpaces } from './rule-words.ts'

/**
 * A step may write further white space into a rule, which iptables ignores. Without it, the code
 * that reads the texts later need not expect any.
 */
export function withoutExtraSpaces({ nat, filter }: Rules): Rules {
  const tidy = (chains: Chains) =>
    Object.fromEntries(Object.entries(chains).map(([chain, rules]) => [chain, rules.map(withSingleSpaces)]))
  return { nat: tidy(nat), filter: tidy(filter) }
}

/** The present rules. One that means the same as a wanted rule in its chain has the text of the wanted rule. */
export function inSpellingOf(wanted: Rules, present: Rules): Rules {
  return { nat: respellChains(wanted.nat, present.nat), filter: respellChains(wanted.filter, present.filter) }
}

function respellChains(wanted: Chains, present: Chains): Chains {
  return Object.fromEntries(
    Object.entries(present).map(([chain, rules]) => [chain, respell(wanted[chain] ?? [], rules)]),
  )
}

function respell(wanted: readonly string[], present: readonly string[]): readonly string[] {
  if (wanted.length === 0 || present.every((rule, position) => rule === wanted[position])) return present
  const texts = new Set(wanted)
  const same = new Set(present.filter((rule) => texts.has(rule)))
  const spellings = new Map(wanted.filter((rule) => !same.has(rule)).map((rule) => [meaningOf(rule), rule]))
  if (spellings.size === 0) return present
  return present.map((rule) => (same.has(rule) ? rule : (spellings.get(meaningOf(rule)) ?? rule)))
}

/** Equal for two rules that do the same. Rules of other programs may use what `parseRule` does not know: they stay texts. */
function meaningOf(rule: string): string {
  try {
    const { target, ...parsed } = parseRule(rule)
    // The kernel prints matches in an order of its own.
    const matches = parsed.matches
      .filter((match) => !matchesAll(match))
      .map((match) => JSON.stringify(inKernelValues(match)))
    const [, quoted, bare] = /--comment (?:"((?:[^"\\]|\\.)*)"|(\S+))/.exec(rule) ?? []
    const flags = ['--random', '--random-fully', '--reap'].filter((flag) => rule.includes(flag))
    // `parseRule` ends the address of a target at its first colon, which is too early for IPv6.
    const translated = /--to\S* (\S+)/.exec(rule)?.[1]
    return JSON.stringify([matches.sort(), target, translated, quoted ?? bare, flags])
  } catch {
    return rule
  }
}

/** The kernel leaves out a match for all addresses, or for all ports. */
function matchesAll(match: Match): boolean {
  if ('cidr' in match) return !match.not && match.cidr.endsWith('/0')
  return 'to' in match && !match.not && match.from === 0 && match.to === 65_535
}

function inKernelValues(match: Match): Match {
  if (match.kind === 'source' || match.kind === 'destination') return { ...match, cidr: networkOf(match.cidr) }
  // The kernel keeps 31 bits.
  if (match.kind === 'random') return { ...match, probability: Math.round(match.probability * 2 ** 31) }
  return match
}

/**
 * "10.244.1.5/16" is "10.244.0.0/16", and "10.96.5.1" is "10.96.5.1/32". In the words of IPv4, "/32" is also one address
 * of IPv6.
 */
function networkOf(cidr: string): string {
  const range = parseCidr(cidr.replace(/\/32$/, ''))
  return range ? `${range.first}/${range.length}` : cidr
}
