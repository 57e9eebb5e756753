/**
 * Finds what goes wrong when commands are pasted into the default shell of a Mac, an interactive zsh. It reads the text
 * and runs nothing, so it knows only the differences that are listed here.
 */

type Rule = readonly [pattern: RegExp, problem: string]

const QUOTED = /\\[\s\S]|'[^']*'|"(?:[^"\\]|\\[\s\S])*"/g
const HERE_DOCUMENT = /<<-? ?'(\w+)'.*\n[\s\S]*?^\1$/gm
/** Programs after `kubectl exec` or `docker exec` run on Linux, and do not stand at the start of a command. */
const COMMAND_START = String.raw`(?:^|[|;&(]|\b(?:do|then|time|xargs) ) *`
const NOT_ON_A_MAC = 'nproc|timeout|watch|wget|free|ip|ss|tac|shuf|sha256sum|md5sum|xdg-open|getent|pidof|setsid'
const GNU_OPTIONS = 'sed -i|grep -[a-zA-Z]*P[a-zA-Z]*|date -d|stat -c|base64 -w0?|head -n -[0-9]+'

const OUTSIDE_QUOTES: readonly Rule[] = [
  [/(^|\s)#/, 'zsh has no comments at the prompt: move the remark into the prose'],
  [/[^\s$]\?|\[\S*\]|=\S*\*/, 'zsh takes ?, [] and * for a file pattern, and stops if no file matches: add quotes'],
  [/\s=[\w=]/, 'zsh takes a word that begins with = for the name of a program: add quotes'],
  [new RegExp(`${COMMAND_START}(${NOT_ON_A_MAC})(?![\\w=-])`), 'a Mac lacks this program'],
  [new RegExp(`${COMMAND_START}(${GNU_OPTIONS})( |$)`), 'this option is missing on a Mac, or means something else'],
]
const OUTSIDE_SINGLE_QUOTES: readonly Rule[] = [
  [/(?<!\$)![^\s=(]/, 'the shell looks for the word after ! in its history: use single quotes'],
  [/\$\w+(\[|:[aAcehlPqQrstu])/, 'zsh reads a subscript or a modifier after this variable: put its name in braces'],
]
/** Ctrl-C also discards the rest of what was pasted. */
const ENDLESS_COMMANDS = [
  '(npm start|npm run cluster -- up)(?!.* --detach)',
  'npm run (etcd|finale|dashboard)',
  'npm run cluster -- (open|run)',
  'npm run .* --(serve|watch|follow)',
  'etcdctl watch',
  'kubectl (port-forward|proxy|logs -f|get .*(--watch|-w))',
]
const RUNS_UNTIL_CTRL_C = new RegExp(`^(${ENDLESS_COMMANDS.join('|')})( |$)`)
/** `--silent` is meant for npm. */
const FLAG_FOR_NPM = /\bnpm(\.cmd)? (run|start|test)( (?!-- )[^\s|;&]+)* (?!--silent)--?[a-z]/

/** Each problem names its line. */
export function pasteProblems(commands: string): string[] {
  const text = commands.replace(HERE_DOCUMENT, '').trim()
  const unquoted = text.replace(QUOTED, '…').split('\n')
  const expanded = text.replace(QUOTED, (quoted) => (quoted.startsWith('"') ? quoted : '…')).split('\n')
  const splitting = [...text.matchAll(/^(\w+)=(?:'[^' ]* |"[^" ]* )/gm)].map(
    ([, name]): Rule => [new RegExp(`\\$\\{?${name}\\b`), 'zsh does not split a variable into words'],
  )
  return [...check(unquoted, [...OUTSIDE_QUOTES, ...splitting]), ...check(expanded, OUTSIDE_SINGLE_QUOTES)]
}

/** Whether a flag for the kit stands before the `--`, or without one. npm 12 refuses such a command. */
export function givesFlagToNpm(command: string): boolean {
  return FLAG_FOR_NPM.test(command.replace(QUOTED, '…'))
}

/** The commands that never end, and so keep the rest of their block from running. */
export function blockingCommands(block: string): string[] {
  const lines = block.trim().split(/\n */)
  return lines.slice(0, -1).filter((line) => RUNS_UNTIL_CTRL_C.test(line) && !line.endsWith(' &'))
}

function check(lines: readonly string[], rules: readonly Rule[]): string[] {
  return lines.flatMap((line) =>
    rules.filter(([pattern]) => pattern.test(line)).map(([, problem]) => `${line.trim()} (${problem})`),
  )
}
