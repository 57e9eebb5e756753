/**
 * The bug of an incident of a component is one of the kit's mutants. The scenario only names it. Whoever runs the
 * incident reads it (`read-bug.ts`), and loads the components with that file in the place of the solution's.
 */
import type { Incident } from '../incident.ts'
import { oneLine } from '../one-line.ts'

export interface Bug {
  /** Below `solutions/`: `03-scheduler/cache.ts`. */
  readonly path: string
  /** The whole file, with the mistake. */
  readonly source: string
  readonly wrong: string
  readonly right: string
}

/** The code of each component, by the name of its program. */
export const CODE_FOLDERS = {
  etcd: '01-etcd-raft',
  'kube-apiserver': '02-apiserver',
  'kube-scheduler': '03-scheduler',
  'kube-controller-manager': '04-controllers',
  kubelet: '05-kubelet',
  'kube-proxy': '06-kube-proxy',
} as const

export const WHY_NO_CODE =
  'It needs the code of the solutions, which this edition of the kit does not have. The other incidents work.'

export function needsCode({ kind }: Incident): boolean {
  return kind === 'component'
}

/** The checker gives points only for code that also passes the tests of its step. So every check runs them. */
export function describeFailedStep(step: string, detail: string): string {
  return oneLine(`The scenario passes, but your code fails the tests of step ${step}: ${detail}`)
}

/** For the debrief, as Markdown. */
export function describeBug({ path, wrong, right }: Bug): string {
  const marked = (sign: string, text: string) => (text ? text.split('\n').map((line) => `${sign} ${line}`) : [])
  return [
    '## The repair',
    '',
    `In \`${path}\`:`,
    '',
    '```diff',
    ...marked('-', wrong),
    ...marked('+', right),
    '```',
  ].join('\n')
}
