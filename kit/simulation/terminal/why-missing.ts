/** What the terminal says about a command that it does not have: a typo, a program of a pod, or one of real kubectl. */

/** The words that can follow in the real kubectl. */
const REAL_WORDS: Readonly<Record<string, string>> = {
  kubectl: `annotate api-resources api-versions apply attach auth autoscale certificate cluster-info completion config
    cordon cp create debug delete describe diff drain edit events exec explain expose get kuberc kustomize label logs options
    patch plugin port-forward proxy replace rollout run scale set taint top uncordon version wait`,
  'kubectl auth': 'can-i reconcile whoami',
  'kubectl config': `current-context delete-cluster delete-context delete-user get-clusters get-contexts get-users
    rename-context set set-cluster set-context set-credentials unset use-context view`,
  'kubectl rollout': 'history pause restart resume status undo',
  'kubectl set': 'env image resources selector serviceaccount subject',
  'kubectl top': 'node pod',
}
const NETWORK_TOOLS = ['curl', 'wget', 'nslookup', 'nc']
/** For commands of the real kubectl whose job another command does here. */
const ALTERNATIVES: Readonly<Record<string, string>> = {
  'kubectl debug': 'Here, use kubectl exec POD -- COMMAND, or kubectl run test --rm -it --image=busybox -- COMMAND.',
}
const MAX_TYPOS = 2

/**
 * @param name the words that were recognized, or the first word
 * @param rest the words after them
 * @param known the words that can follow `name` here
 */
export function whyMissing(name: string, rest: readonly string[], known: readonly string[]): string {
  const [next] = rest
  if (known.length === 0) return `${name}: command not found in this simulated terminal. ${hintFor(name, rest)}`
  if (!next || /^(-h|--help|help)$/.test(next)) return `${name} needs one of: ${known.join(', ')}.`
  const here = `Here, ${name} has: ${known.join(', ')}.`
  if (next.startsWith('-')) return `Put ${next} after the command. ${here}`
  const real = Object.hasOwn(REAL_WORDS, name) ? REAL_WORDS[name]!.split(/\s+/) : undefined
  if (!real) return `This terminal has no "${name} ${next}". ${here}`
  if (real.includes(next)) return `"${name} ${next}" needs the real kubectl. ${ALTERNATIVES[`${name} ${next}`] ?? here}`
  const meant = nearest(next, real)
  return `error: unknown command "${next}" for "${name}"\n\n${meant ? `Did you mean this?\n\t${meant}` : here}`
}

function hintFor(name: string, rest: readonly string[]): string {
  if (NETWORK_TOOLS.includes(name)) {
    const example = `kubectl exec POD -- ${[name, ...rest].join(' ')}`
    return `The names and addresses of Services work only inside the cluster. Run it in a pod: ${example}`
  }
  return nearest(name, ['kubectl']) ? 'Did you mean kubectl?' : 'Type help to see what it has.'
}

/** The word that was probably meant. */
export function nearest(typed: string, words: readonly string[]): string | undefined {
  const near = words
    .filter((word) => Math.abs(word.length - typed.length) <= MAX_TYPOS)
    .map((word) => ({ word, typos: editDistance(typed, word) }))
    .filter(({ typos }) => typos <= MAX_TYPOS)
  return near.sort((a, b) => a.typos - b.typos)[0]?.word
}

/** How many letters must be added, removed or replaced (Levenshtein). */
function editDistance(from: string, to: string): number {
  let above = Array.from({ length: to.length + 1 }, (_, at) => at)
  for (const letter of from) {
    const row = [above[0]! + 1]
    for (let at = 0; at < to.length; at++) {
      row.push(Math.min(row[at]! + 1, above[at + 1]! + 1, above[at]! + (letter === to[at] ? 0 : 1)))
    }
    above = row
  }
  return above.at(-1)!
}
