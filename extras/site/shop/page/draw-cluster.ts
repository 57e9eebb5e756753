/** The shop's cluster: the Brain with what it stores, and the nodes with their pods. The learner's components are marked. */
import type { ComponentName } from '#lessons/shop/components.ts'
import type { NodeView, PodView, ShopView } from '#lessons/shop/view.ts'
import { html } from '#pages/elements.ts'

/** With more pods on a node, they stand in two columns, under the end of their names. */
const PODS_IN_ONE_COLUMN = 3
const SHOWN_WAITING = 3
const STARTING = ['Pending', 'ContainerCreating', 'not ready']

export function drawCluster(view: ShopView, own: ReadonlySet<ComponentName>): HTMLElement[] {
  const component = (name: ComponentName, title: string, down = '') => {
    const state = down ? 'down' : own.has(name) ? 'own' : 'ours'
    return html('span', { class: 'component', 'data-state': state }, `${own.has(name) ? 'your ' : ''}${title}${down}`)
  }
  const membersDown = view.down.filter((name) => name.startsWith('etcd')).length
  const waiting = view.pods.filter(({ node }) => !view.nodes.some(({ name }) => name === node))
  const brain = html(
    'div',
    { class: 'brain' },
    html(
      'div',
      { class: 'components' },
      html('b', {}, 'Brain'),
      component('scheduler', 'scheduler'),
      component('controllers', 'controllers'),
      component('deployments', 'Deployments'),
      component('etcd', 'etcd', membersDown > 0 ? `: ${membersDown} of 3 down` : ''),
    ),
    html(
      'div',
      { class: 'stored' },
      component('api-server', 'API server', view.down.includes('kube-apiserver') ? ': down' : ''),
      html('span', { class: 'objects' }, view.stored.join(' · ') || 'no desired state yet'),
      ...(waiting.length > 0 ? [drawWaiting(waiting)] : []),
    ),
  )
  const agents = () => [component('kubelet', 'kubelet'), component('proxy', 'proxy')]
  const nodes = view.nodes.map((node) => drawNode(node, view.pods, agents()))
  return [brain, html('div', { class: 'muscle' }, html('b', {}, 'Muscle'), ...nodes)]
}

/** The pods that have no node. */
function drawWaiting(pods: readonly PodView[]): HTMLElement {
  const more = pods.length > SHOWN_WAITING ? [html('small', {}, `and ${pods.length - SHOWN_WAITING} more`)] : []
  return html('div', { class: 'pods waiting' }, ...drawPods(pods.slice(0, SHOWN_WAITING), true, 2), ...more)
}

function drawNode(node: NodeView, all: readonly PodView[], agents: readonly HTMLElement[]): HTMLElement {
  const { name, hasPower, isReady, cpus, requestedCpus } = node
  const pods = all.filter((pod) => pod.node === name)
  const room = requestedCpus > 0 ? `${requestedCpus} of ${cpus} CPUs` : `${cpus} CPUs`
  const note = hasPower ? (isReady ? room : 'not ready') : isReady ? 'off, not noticed' : 'off, given up'
  const isCrowded = pods.length > PODS_IN_ONE_COLUMN
  return html(
    'div',
    { class: hasPower ? 'node' : 'node off' },
    html('p', {}, html('b', {}, name), html('small', {}, note)),
    html('div', { class: 'components' }, ...agents),
    html('div', { class: isCrowded ? 'pods crowded' : 'pods' }, ...drawPods(pods, hasPower, PODS_IN_ONE_COLUMN)),
  )
}

/** @param roomy up to so many pods have their longer names */
function drawPods(pods: readonly PodView[], hasPower: boolean, roomy: number): HTMLElement[] {
  return pods.map((pod) => {
    const { name, status, isReady, version } = pod
    const short = pods.length > roomy ? `…${name.slice(-5)}` : name.replace(/-.*-/, '-…-')
    const attributes = {
      class: 'pod',
      'data-id': name,
      'data-state': stateOf(pod, hasPower),
      title: `${name}: ${status}`,
    }
    const isShop = name.startsWith('shop-')
    return html(
      'span',
      attributes,
      html('code', {}, short),
      html('small', {}, isReady ? (isShop ? `v${version}` : '') : status),
    )
  })
}

function stateOf({ name, status, isReady }: PodView, hasPower: boolean): string {
  if (!hasPower || status === 'Terminating') return 'gone'
  if (isReady) return name.startsWith('shop-') ? 'ready' : 'other'
  return STARTING.includes(status) ? 'starting' : 'failing'
}
