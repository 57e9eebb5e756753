/** The finale of the lessons: the small cluster, with each of the learner's components that passes its chapter. */
import { readCatalog } from '#course/catalog.ts'
import { FINALE_OF_LABS } from '#course/core.ts'
import { writtenFunctions } from '#course/runner/parts/parts.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { readUpFlags } from '../up/cluster-options.ts'
import type { Cast } from './cast.ts'
import { isWholeRaft, judgeOwnComponents, whoseComponent } from './own-components.ts'
import type { ShopManifest } from './shop-manifest.ts'

export async function castOfLessons(root: string, name: string, manifest: ShopManifest): Promise<Cast> {
  if (readCatalog(root).some((lab) => writtenFunctions(root, lab).length > 0)) {
    console.log(`This is the finale of the lessons. To run your code of the labs: ${paint.link(FINALE_OF_LABS)}\n`)
  }
  const components = await judgeOwnComponents(root)
  const own = components.filter(({ state }) => state === 'finished')
  const mine = [...new Set(own.map(({ lab }) => lab))].join()
  const raft = own.some(({ step }) => isWholeRaft(step)) ? ['--whole-raft'] : []
  return {
    introduction: components.map(whoseComponent).join('\n'),
    flags: {
      ...readUpFlags(['--small', '--name', name, '--mine', mine, ...raft]),
      ownFiles: own.map(({ file }) => file),
    },
    manifest,
    howToEnd: 'Ctrl-C stops everything.',
    sayFarewell: async () => console.log(inviteOwnApp([...(mine ? ['--mine', mine] : []), ...raft])),
  }
}

/** @param ownFlags those that choose the learner's finished components */
function inviteOwnApp(ownFlags: readonly string[]): string {
  return [
    '',
    `${paint.strong('Now run your own app.')} Any image that you build runs on this Kubernetes:`,
    `    npm start -- ${['--small', ...ownFlags, '--detach'].join(' ')}`,
    '    docker build --tag my-app:1 path/to/your/app',
    '    kubectl apply -f my-app.yaml',
    '    npm run cluster -- open my-app',
    'docs/own-app.md has the manifest, and leads you from a Dockerfile to your page in the browser.',
  ].join('\n')
}
