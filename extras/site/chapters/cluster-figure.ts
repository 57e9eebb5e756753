/** A small figure of the whole cluster, in which the component of one chapter stands out. */
import type { Chapter } from '#lessons/engine/lesson.ts'

const NODES = ['node-1', 'node-2', 'node-3']

export function clusterFigure({ id }: Pick<Chapter, 'id'>): string {
  // The controller of Deployments is one of the controllers.
  const own = id === 'deployments' ? 'controllers' : id
  const part = (chapter: string, name: string, job = '') =>
    `<span class="component ${chapter}">${chapter === own ? `<mark>${name}</mark>` : name} <small>${job}</small></span>`
  const nodes = NODES.map(
    (name) =>
      `<div class="machine"><small>${name}</small>${part('kubelet', 'kubelet', 'runs pods')}` +
      `${part('proxy', 'proxy', 'routes packets')}</div>`,
  )
  return `<figure class="cluster-figure">
<div class="side brain"><p><b>Brain</b> decides what should run where</p>
${part('scheduler', 'scheduler', 'picks a node for each pod')}
${part('controllers', 'controllers', 'keep the desired state')}
${part('etcd', 'etcd', 'stores all objects')}
${part('api-server', 'API server', 'all others talk only to it')}</div>
<div class="side muscle"><p><b>Muscle</b> runs it, on each node</p>${nodes.join('')}</div>
<figcaption>This chapter builds the highlighted component.</figcaption>
</figure>`
}
