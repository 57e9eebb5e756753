/** `npm run cluster -- explain` and `journey`: the subcommands about one pod. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { clusterDirectory } from '#cluster/data/cluster-directory.ts'
import { runningState } from '#cluster/processes/running-state.ts'
import { startCommand } from '#cluster/processes/start-command.ts'
import { hasSmallData } from '#cluster/small/small-cluster.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { registerHook } from '#loading/hook.mjs'
import { paint } from '#terminal/stdout-paint.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { describeCodeStatus, readCodeStatus } from '../own-code/code-status.ts'
import { checkApiServerIsStarted } from './stopped-api-server.ts'

export async function explain(pod: string, { name, namespace }: { name: string; namespace: string }): Promise<void> {
  const directory = clusterDirectory(name)
  const state = await runningState(directory)
  if (!state)
    throw new Error(`The cluster "${name}" is not running. Start it with "${startCommand(clusterDirectory(name))}".`)
  checkApiServerIsStarted(name, state)
  if (state.small?.includes(3))
    throw new Error(
      'The small scheduler cannot explain its choice. "explain" needs the normal cluster, which "npm start" runs.',
    )
  const podName = podNameOf(pod)
  const scheduler = readCodeStatus(directory, state).find(({ component }) => component === 'kube-scheduler')
  const notes = scheduler ? describeCodeStatus(scheduler, name, state) : []
  if (notes.length > 0) {
    const caveat = 'This explanation runs your files as they are now, so the running scheduler may act differently.'
    console.error(`${paint.open([...notes, caveat].join('\n'))}\n`)
  }
  if (state.mine && !process.env.LAB_MINE) {
    // The learner's scheduler decides, so its code has to explain.
    await registerHook(state.mine)
  }
  const { explainPod } = await import('./explain-pod.ts')
  const client = createApiClient(loadKubeconfig(directory.kubeconfig), 'explain')
  try {
    console.log(await explainPod(client, podName, namespace, state.schedulerConfig))
  } finally {
    client.close()
  }
}

export async function journey(
  pod: string,
  { name, namespace, output }: { name: string; namespace: string; output?: string },
): Promise<void> {
  if (hasSmallData(clusterDirectory(name))) {
    const start = startCommand(clusterDirectory('default'), ['--trace'])
    throw new Error(`The small components record no journey. It needs the normal cluster: ${start}`)
  }
  const podName = podNameOf(pod)
  const { journeyOf } = await import('#pages/journey/journey-of.ts')
  const { renderJourney } = await import('#pages/journey/render-journey.ts')
  const { isPageOfKit } = await import('#pages/picture/render-page.ts')
  const story = journeyOf(clusterDirectory(name), namespace, podName)
  const file = output ?? `journey-${podName}.html`
  if (existsSync(file) && !isPageOfKit(readFileSync(file, 'utf8'))) {
    throw new UsageError(`${file} exists, and the kit has not written it. Name another file with -o.`)
  }
  writeFileSync(file, renderJourney(`${namespace}/${podName}`, story))
  console.log(story.summary)
  console.log(`Open this page in a browser, keep it, or send it: ${file}`)
}

function podNameOf(pod: string): string {
  const [, name] = /^(?:pods?\/)?([^/]+)$/.exec(pod) ?? []
  if (name) return name
  throw new Error(
    `"${pod}" is not the name of a pod. Write it as pod/web-1, and add --namespace if it is not in default.`,
  )
}
