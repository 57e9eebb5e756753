/**
 * Why a cluster does not become ready, with the way out.
 *
 * Everything waits for etcd, then for the API server, then for the kubelets and kube-proxies. So the first of them that
 * complains or keeps exiting has the cause: its last error since the start, or the end of its log. What people meet often has a sentence of its own here.
 */
import { describeError } from '#kit/contracts/log.ts'
import type { Component, Program } from '../components/components.ts'
import { nameFlag } from '../data/cluster-directory.ts'
import { howToTakeBack } from '../processes/rights.ts'

export interface Diagnosis {
  /** What happened, and where. */
  readonly cause: string
  /** What to do next. */
  readonly remedy: string
}

/** The log of one component since the start. */
export interface ComponentLog {
  readonly component: Pick<Component, 'name' | 'program'>
  readonly text: string
  /** How the component ended the last time, if it has done so several times in a row: "exited with code 9". */
  readonly keepsExiting?: string | undefined
}

const IN_ORDER_OF_NEED: readonly Program[] = ['etcd', 'kube-apiserver', 'container-runtime', 'kubelet', 'kube-proxy']

/** @param clusterName for hints at commands */
export function diagnose(logs: readonly ComponentLog[], clusterName = 'default'): Diagnosis | undefined {
  for (const program of IN_ORDER_OF_NEED) {
    for (const log of logs) {
      const { component, text } = log
      if (component.program !== program) continue
      if (log.keepsExiting) return diagnoseExits(log, clusterName)
      const complaint = lastError(text)
      if (complaint)
        return explainError(complaint, component.name, clusterName) ?? quote(complaint, component.name, clusterName)
    }
  }
  return undefined
}

/** Node may refuse to run a component, or its code may throw. Neither writes an error line, so the log's end is quoted. */
export function diagnoseExits(
  { component: { name }, text, keepsExiting }: ComponentLog,
  clusterName: string,
): Diagnosis {
  const lines = lastLines(text)
  const known = explainError(lastError(text) ?? lines.join('\n'), name, clusterName)
  const cause = [
    `${name} keeps exiting. The last time, it ${keepsExiting}. Its log ${lines.length > 0 ? 'ends with:' : 'is empty.'}`,
    ...lines.map((line) => `    ${line}`),
    ...(known ? [known.cause] : []),
  ]
  return { cause: cause.join('\n'), remedy: known?.remedy ?? seeLog(name, clusterName) }
}

function quote(complaint: string, component: string, clusterName: string): Diagnosis {
  return { cause: `${component} says: ${complaint}`, remedy: seeLog(component, clusterName) }
}

function seeLog(component: string, clusterName: string): string {
  return `See its log: npm run cluster -- logs ${component}${nameFlag(clusterName)}`
}

type KnownCause = readonly [
  sign: RegExp,
  cause: (who: string, found: string) => string,
  remedy: string | ((found: string, clusterName: string) => string),
]

const KNOWN_CAUSES: readonly KnownCause[] = [
  [
    /the encryption keys do not fit the data/,
    (who) => `${who} cannot decrypt the cluster's objects, so it has changed none of them.`,
    'Start with --encryption-provider-config and a file that has all earlier keys, and the provider "identity" for ' +
      'objects that are not encrypted. To drop a key, first write all objects again: see "Encryption at rest" in ' +
      'docs/compatibility.md.',
  ],
  [
    /stored NetworkPolicies would not be enforced: (.+)/,
    () => 'The cluster has NetworkPolicies, which the small proxy does not enforce. Its pods would not be isolated.',
    howToDeletePolicies,
  ],
  [
    /has been part of this cluster before, and its data directory is empty/,
    (who) => `${who} has lost its data, so etcd runs without this member.`,
    'Put its folder back, or replace the member: see "Replacing a member of etcd" in docs/cluster.md.',
  ],
  [
    /ENOSPC|no space left|system error -122|NOSPACE|database space exceeded/i,
    (who) => `${who} cannot write: the disk is full, or was full a moment ago.`,
    'Free space on the disk of this folder, or on that of the Docker engine, which has its own in products such as ' +
      'Docker Desktop ("docker system df" shows what fills it). Then start again.',
  ],
  [
    /EADDRINUSE[^\n]*?:(\d+)/,
    (who, port) => `${who} cannot listen: another program uses port ${port}.`,
    'Start again: the cluster then chooses another port.',
  ],
  [
    /EADDRNOTAVAIL[^\n]*?([\d.]+):\d+/,
    (who, address) => `${who} cannot listen on ${address}: this machine does not have that address.`,
    'The Docker engine seems to run on another machine: "npm run doctor" says more.',
  ],
  [
    /certificate (?:is not yet valid|has expired)|CERT_(?:NOT_YET_VALID|HAS_EXPIRED)/i,
    (who) => `${who} got a certificate that is not valid at this machine's time, ${new Date().toISOString()}.`,
    'Correct the clock if it is wrong, then start again: certificates are renewed at each start.',
  ],
  [
    /EMFILE|ENFILE|too many open files/i,
    (who) => `${who} has reached its limit of open files.`,
    'Raise the limit in this terminal ("ulimit -n 4096"), then start again.',
  ],
  [
    /(?:EACCES|EPERM)[^\n]*?'([^\n]+?)'(?= -> '|[^'\n]*$)/m,
    (who, path) => `${who} has no permission for ${path}: it belongs to another user, perhaps after a start with sudo.`,
    howToTakeBack,
  ],
  [
    /EROFS/,
    (who) => `${who} cannot write: the disk is read-only.`,
    'Move this folder to a writable disk, then start again.',
  ],
  [
    /heap out of memory|ENOMEM|was killed by SIGKILL/,
    (who) => `${who} was killed while it started, most likely because memory ran out.`,
    'Close other programs, or start a smaller cluster, as in: npm start -- --nodes 1',
  ],
]

/** @param policies each as NAMESPACE/NAME, with spaces between them */
function howToDeletePolicies(policies: string, clusterName: string): string {
  const commands = policies.split(' ').map((policy) => {
    const [namespace, name] = policy.split('/')
    return `    kubectl delete networkpolicy ${name} -n ${namespace} --context=brain-and-muscle-${clusterName}`
  })
  return ['Choose another --name. Or start this cluster without lab 6 in --small, and delete them:', ...commands].join(
    '\n',
  )
}

/**
 * @param who met the error: "kube-apiserver"
 * @param clusterName for hints at commands. Without it, they have a placeholder
 */
export function explainError(message: string, who: string, clusterName = 'NAME'): Diagnosis | undefined {
  for (const [sign, cause, remedy] of KNOWN_CAUSES) {
    const match = sign.exec(message)
    if (!match) continue
    const found = match[1] ?? ''
    return { cause: cause(who, found), remedy: typeof remedy === 'string' ? remedy : remedy(found, clusterName) }
  }
  return undefined
}

/** An error for people to read: with its cause and what to do, if they are known. */
export function explained(error: unknown, who = 'This command'): string {
  const message = describeError(error)
  const known = explainError(message, who)
  return known ? [message, known.cause, known.remedy].join('\n') : message
}

/** As `createLog` writes a line: time, level, component, message. The supervisor's notes are warnings. */
const LOG_LINE = /^\d{4}-\d\d-\d\dT\S+ (error|warn ) (.*)$/
const DEATH = /was killed by SIGKILL|heap out of memory/

const NOTE_OF_EXIT = /^\S+ warn {2}supervisor .*; starting it again .*$/m
const STACK_FRAME = /^\s+at /
const QUOTED_LINES = 8
const QUOTED_LINE_LENGTH = 300

/** What the component wrote before its last exit. Of a stack trace, only the first frame is kept. */
function lastLines(text: string): string[] {
  const lines = (text.split(NOTE_OF_EXIT).at(-2) ?? text).split(/\r?\n/).filter((line) => line.trim() !== '')
  return lines
    .filter((line, index) => !STACK_FRAME.test(line) || !STACK_FRAME.test(lines[index - 1] ?? ''))
    .slice(-QUOTED_LINES)
    .map((line) => line.slice(0, QUOTED_LINE_LENGTH))
}

/** Without time and name. */
function lastError(text: string): string | undefined {
  const complaints = text.split('\n').flatMap((line) => {
    if (DEATH.test(line)) return line
    const [, level, message = ''] = LOG_LINE.exec(line) ?? []
    return level === 'error' ? message.replace(/^\S+ (?:node-\d+ )?/, '') : []
  })
  return complaints.at(-1)
}
