/** What `npm run finale` says. */
import { relative } from 'node:path'
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { paint } from '#course/terminal/stdout-paint.ts'
import { SHOP, SHOP_MANIFEST } from '../../kit/examples/shop/releases.ts'
import { useKubeconfig } from '../user-shell.mjs'
import { EXPERIMENTS } from './experiments.ts'
import type { OwnComponent } from './own-components.ts'
import type { ShopManifest } from './shop-manifest.ts'

/** @param mine the labs of which the learner has finished a component */
export function inviteOwnApp(mine: string): string {
  return [
    '',
    `${paint.strong('Now run your own app.')} Any image that you build runs on this Kubernetes:`,
    `    npm start -- --small${mine ? ` --mine ${mine}` : ''} --detach`,
    '    docker build --tag my-app:1 path/to/your/app',
    '    kubectl apply -f my-app.yaml',
    '    npm run cluster -- open my-app',
    'docs/own-app.md has the manifest, and leads you from a Dockerfile to your page in the browser.',
  ].join('\n')
}

export function whoseComponents(components: readonly OwnComponent[], { file }: ShopManifest): string {
  const lines = components.map(({ step, state }) => {
    const why = state === 'not begun' ? 'you have not begun it' : `yours does not pass "npm run lab ${step.id}" yet`
    const whose = state === 'finished' ? paint.good('yours') : `ours stands in: ${why}`
    return `    ${step.files[0]!.padEnd(22)} ${whose}`
  })
  const whose = file === SHOP_MANIFEST ? paint.good('yours') : `ours stands in: you have none in ${SHOP_MANIFEST}`
  return [
    '',
    'The components of this cluster:',
    ...lines,
    '',
    'The manifest of the shop:',
    `    ${file.padEnd(22)} ${whose}`,
    '',
  ].join('\n')
}

export function howToPlay(url: string, { kubeconfig }: ClusterDirectory, { file }: ShopManifest): string {
  const experiments = [...EXPERIMENTS].flatMap(([key, { title, effect }]) => [
    `    ${paint.strong(key)}  ${title}`,
    ...effect.map((line) => paint.quiet(`       ${line}`)),
  ])
  return [
    '',
    `Open the shop in your browser: ${paint.strong(url)}`,
    '',
    'Keep it in sight, and break something. Type a letter here, and press Enter:',
    ...experiments,
    '',
    'To look inside, in a second terminal:',
    `    ${useKubeconfig(relative(process.cwd(), kubeconfig))}`,
    '    kubectl get pods -o wide --watch',
    `    kubectl logs deployment/${SHOP.name}`,
    `    kubectl apply -f ${file}`,
    '',
    'Ctrl-C stops everything.',
  ].join('\n')
}
