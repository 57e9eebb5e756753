/** What `npm run finale` says. */
import { relative } from 'node:path'
import chalk from 'chalk'
import type { ClusterDirectory } from '#cluster/cluster-directory.ts'
import { APP } from '#cluster/finale/app.ts'
import { EXPERIMENTS } from './experiments.ts'
import type { ClusterPart } from './finished-parts.ts'

export function whoseParts(parts: readonly ClusterPart[]): string {
  const lines = parts.map(({ step, state }) => {
    const why = state === 'not begun' ? 'you have not begun it' : `yours does not pass "npm run lab ${step.id}" yet`
    const whose = state === 'finished' ? chalk.green('yours') : `ours stands in: ${why}`
    return `    ${step.files[0]!.padEnd(22)} ${whose}`
  })
  return ['', 'The components of this cluster:', ...lines, ''].join('\n')
}

export function howToPlay(url: string, { kubeconfig }: ClusterDirectory): string {
  const experiments = [...EXPERIMENTS].flatMap(([key, { title, effect }]) => [
    `    ${chalk.bold(key)}  ${title}`,
    ...effect.map((line) => chalk.dim(`       ${line}`)),
  ])
  return [
    '',
    `Open this page in your browser: ${chalk.bold(url)}`,
    '',
    'Keep it in sight, and break something. Type a letter here, and press Enter:',
    ...experiments,
    '',
    'To look inside, in a second terminal:',
    `    export KUBECONFIG=${relative(process.cwd(), kubeconfig)}`,
    '    kubectl get pods -o wide --watch',
    `    kubectl logs --selector app=${APP.name} --prefix`,
    '',
    'Ctrl-C stops everything.',
  ].join('\n')
}
