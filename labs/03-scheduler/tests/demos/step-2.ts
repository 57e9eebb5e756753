import { NodeCache } from '#scheduler/cache.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { container, node, pod } from '../fixtures.ts'

const NODE_CPUS = 4
const SEARCH_CPUS = 2
const BARS = { lanes: [], scale: 6 }
const node1 = node('node-1', { cpu: String(NODE_CPUS) })
const node2 = node('node-2', { cpu: String(NODE_CPUS) })
const search = pod('search', { containers: [container({ cpu: String(SEARCH_CPUS) })] })
const bound = pod('search', { ...search.spec, nodeName: 'node-1' })

export const demo: FigureDemo = {
  ...BARS,
  about: "The shop's search requests 2 CPUs, and goes to an empty node with 4. The bars show what the cache counts.",
  tests: ['a confirmed pod counts once', 'an assumed pod counts at once', 'the newest report of a pod replaces'],
  play(show) {
    const { cache, check } = assumeSearch(show)
    cache.setPod(bound)
    check('Event: search is bound to node-1.')
    cache.setPod({ ...bound, status: { phase: 'Running' } })
    return check('Event: search is running.')
  },
}

export const lostAnswer: FigureDemo = {
  ...BARS,
  about: "The API server stores a binding, but its answer is lost. The bars show what the scheduler's cache counts.",
  tests: ['but never a confirmed one'],
  play(show) {
    const { cache, check } = assumeSearch(show)
    cache.setPod(bound)
    check('Event: search is bound to node-1.')
    cache.forget(search)
    return check('The request for the binding times out.')
  },
}

export const refusedBinding: FigureDemo = {
  ...BARS,
  about: "The API server refuses a binding. The bars show what the scheduler's cache counts.",
  tests: ['forget removes an assumed pod'],
  play(show) {
    const { cache, check } = assumeSearch(show)
    cache.forget(search)
    return check('The binding is refused.', 0)
  },
}

export const boundElsewhere: FigureDemo = {
  ...BARS,
  about: 'Somebody else binds a pod first, to another node. The bars show what the cache counts on node-1.',
  tests: ['replaces an assumption'],
  play(show) {
    const { cache, check } = assumeSearch(show)
    cache.setNode(node2)
    cache.setPod(pod('search', { ...search.spec, nodeName: 'node-2' }))
    return check('Event: search is bound to node-2.', 0)
  },
}

export const boundHere: FigureDemo = {
  ...BARS,
  about: 'The scheduler chooses node-2, but somebody else binds the pod to node-1 first. The bars show node-1.',
  tests: ['replaces an assumption'],
  play(show) {
    const { cache, check } = createCache(show)
    cache.setNode(node1)
    cache.setNode(node2)
    cache.assume(search, 'node-2')
    check('The scheduler chooses node-2 for search.', 0)
    cache.setPod(bound)
    check('Event: search is bound to node-1.')
    cache.setPod({ ...bound, status: { phase: 'Running' } })
    return check('Event: search is running.')
  },
}

export const finishedPods: FigureDemo = {
  ...BARS,
  about: 'Somebody else puts two pods on node-1, one after the other. One succeeds, and one fails.',
  tests: ['the newest report of a pod replaces'],
  play(show) {
    const { cache, check } = createCache(show)
    const report = (name: string, phase: string, neededCpus: number) => {
      cache.setPod({ ...pod(name, bound.spec), status: { phase } })
      return check(`Event: ${name} has the phase ${phase}.`, neededCpus)
    }
    cache.setNode(node1)
    report('backup', 'Running', SEARCH_CPUS)
    report('backup', 'Succeeded', 0)
    report('import', 'Running', SEARCH_CPUS)
    report('import', 'Failed', 0)
    // A finished pod can still have events, for example when it gets a label.
    return report('backup', 'Succeeded', 0)
  },
}

export const podBeforeNode: FigureDemo = {
  ...BARS,
  about: 'The scheduler has restarted, and hears of a running pod before it hears of its node.',
  tests: ['a node that is reported after them'],
  play(show) {
    const { cache, check } = createCache(show)
    cache.setPod(bound)
    show({ text: 'Event: search is running on node-1.' })
    cache.setNode(node1)
    return check('Event: node-1 exists.')
  },
}

export const finishedBeforeNode: FigureDemo = {
  ...BARS,
  about: 'The scheduler has restarted, and hears of two pods before it hears of their node. One of them finishes.',
  tests: ['a node that is reported after them', 'the newest report of a pod replaces'],
  play(show) {
    const { cache, check } = createCache(show)
    const backup = pod('backup', bound.spec)
    cache.setPod(bound)
    cache.setPod(backup)
    show({ text: 'Events: search and backup are bound to node-1.' })
    cache.setPod({ ...backup, status: { phase: 'Succeeded' } })
    show({ text: 'Event: backup has the phase Succeeded.' })
    cache.setNode(node1)
    return check('Event: node-1 exists.')
  },
}

export const initContainer: FigureDemo = {
  ...BARS,
  about: 'The search builds its index in an init container with 3 CPUs, and then runs with 2.',
  tests: ['what its biggest init container needs'],
  play(show) {
    const { cache, check } = createCache(show)
    cache.setNode(node1)
    cache.setPod(pod('search', { ...bound.spec, initContainers: [container({ cpu: '3' })] }))
    return check('Event: search is bound to node-1.', 3)
  },
}

export const sidecar: FigureDemo = {
  ...BARS,
  about: 'The search starts a sidecar with 1 CPU, builds its index in an init container with 3, and then runs with 2.',
  tests: ['sidecar containers are added'],
  play(show) {
    const { cache, check } = createCache(show)
    const initContainers = [{ ...container({ cpu: '1' }), restartPolicy: 'Always' }, container({ cpu: '3' })]
    cache.setNode(node1)
    cache.setPod(pod('search', { ...bound.spec, initContainers }))
    return check('Event: search is bound to node-1.', 4)
  },
}

export const updatedNode: FigureDemo = {
  ...BARS,
  about: "The search runs on node-1, whose kubelet reports the node's status again.",
  tests: ['and on one that changes'],
  play(show) {
    const { cache, check } = assumeSearch(show)
    cache.setPod(bound)
    cache.setNode(node1)
    return check('Event: node-1 was modified.')
  },
}

function assumeSearch(show: Show) {
  const { cache, check } = createCache(show)
  cache.setNode(node1)
  cache.assume(search, 'node-1')
  check('The scheduler chooses node-1 for search.')
  return { cache, check }
}

function createCache(show: Show) {
  const cache = new NodeCache()
  let lastMistake: string | undefined

  /** Shows what counts on node-1. Returns the outcome so far. */
  function check(text: string, neededCpus = SEARCH_CPUS): string {
    const info = cache.snapshot().find(({ name }) => name === 'node-1')
    const cpus = (info?.requested.cpu ?? 0) / 1000
    const parts =
      info?.pods.map(({ metadata }) => ({ amount: cpus / info.pods.length, text: metadata?.name ?? '' })) ?? []
    const harm = cpus !== neededCpus
    show({ text, bars: [{ label: `${cpus} of ${NODE_CPUS} CPUs`, parts, limit: NODE_CPUS }], harm })
    const outcome = `The pods on node-1 needed ${neededCpus} CPUs, and the cache counted ${cpus}.`
    if (harm) lastMistake = outcome
    return lastMistake ?? outcome
  }

  return { cache, check }
}
