/** All programs of the terminal. */
import { CLUSTER_COMMANDS } from './cluster-commands.ts'
import { alignTabs } from './columns.ts'
import { etcdctlGet } from './etcdctl.ts'
import { apply, replace } from './kubectl/apply.ts'
import { canI } from './kubectl/auth.ts'
import { apiResources, clusterInfo, currentContext, getContexts, setContext, version } from './kubectl/config.ts'
import { create } from './kubectl/create.ts'
import { CREATE_KINDS } from './kubectl/create-kinds.ts'
import { remove } from './kubectl/delete.ts'
import { describe } from './kubectl/describe/describe.ts'
import { cordon, drain, uncordon } from './kubectl/drain.ts'
import { edit } from './kubectl/edit.ts'
import { events } from './kubectl/events.ts'
import { exec } from './kubectl/exec.ts'
import { explain } from './kubectl/explain.ts'
import { expose } from './kubectl/expose.ts'
import { get } from './kubectl/get.ts'
import { annotate, label } from './kubectl/label.ts'
import { logs } from './kubectl/logs.ts'
import { patch } from './kubectl/patch.ts'
import { ROLLOUT } from './kubectl/rollout.ts'
import { run } from './kubectl/run.ts'
import { autoscale, scale } from './kubectl/scale.ts'
import { SET } from './kubectl/set.ts'
import { taint } from './kubectl/taint.ts'
import { TOP } from './kubectl/top.ts'
import { wait } from './kubectl/wait.ts'
import { type Io, listed, nextWords, type Program, type Programs } from './program.ts'
import { TOOLS } from './shell/tools.ts'

const SHELL =
  'The shell has quotes, variables, $(…), pipes, && and ||, for, > and <, here-documents, and timeout SECONDS COMMAND.'
/** The small cluster lacks what these commands need, so its help leaves them out. */
const ONLY_BIG = /^kubectl (top|exec|drain|autoscale|auth)/

export function programsWith(added: readonly [string, Program][] = []): Programs {
  const programs: Programs = new Map([
    ...under('kubectl', {
      get,
      describe,
      logs,
      exec,
      events,
      wait,
      apply,
      create,
      replace,
      delete: remove,
      edit,
      patch,
    }),
    ...under('kubectl', { run, expose, scale, autoscale, label, annotate, taint, cordon, uncordon, drain }),
    ...under('kubectl', { 'auth can-i': canI, 'api-resources': apiResources, explain, version }),
    ...under('kubectl', { 'cluster-info': clusterInfo }),
    ...under('kubectl config', {
      'current-context': currentContext,
      'get-contexts': getContexts,
      'set-context': setContext,
    }),
    ...under('kubectl create', CREATE_KINDS),
    ...under('kubectl rollout', ROLLOUT),
    ...under('kubectl set', SET),
    ...under('kubectl top', TOP),
    ...under('', { ...CLUSTER_COMMANDS, 'etcdctl get': etcdctlGet, ...TOOLS }),
    ...added,
    ['help', { usage: '', run: (_args, io) => io.out(help(programs, io)) }],
  ])
  return programs
}

/** A name such as "deployment|deploy" has other spellings, which help and completion leave out. */
function under(start: string, programs: Record<string, Program>): [string, Program][] {
  return Object.entries(programs).flatMap(([names, program]) =>
    names
      .split('|')
      .map((name, at): [string, Program] => [
        `${start} ${name}`.trim(),
        at === 0 ? program : { ...program, usage: undefined },
      ]),
  )
}

function help(programs: Programs, { cluster, edit }: Io): string {
  const works = (name: string) => (name === 'kubectl edit' ? edit : !(cluster.isSmall && ONLY_BIG.test(name)))
  const all = listed(programs).filter(([name]) => works(name))
  const others = all
    .filter(([name]) => /^(npm|etcdctl) /.test(name))
    .map(([name, { usage }]) => `${name} ${usage}`.trim())
  const inLines = (words: string[]) => words.join(' ').replace(/(.{1,64})(?: |$)/g, '\t$1\n')
  const tools = nextWords(all, '').filter((name) => !/^(kubectl|npm|etcdctl)$/.test(name))
  const lists = alignTabs(`kubectl${inLines(nextWords(all, 'kubectl'))}tools${inLines(tools)}`, 2)
  const end = 'k is short for kubectl. Add --help to a command to see its flags.'
  return `This terminal works on a simulated cluster.\n\n${lists}\n${others.join('\n')}\n\n${SHELL}\n${end}\n`
}
