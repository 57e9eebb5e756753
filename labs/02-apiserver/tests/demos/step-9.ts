import { type DeletionTraits, decideDeletion, isReadyToBeRemoved } from '#apiserver/deletion.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import type { DeleteOptions } from '#kit/contracts/api-client.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { NOW, stored } from './objects.ts'

const USER = 'you'
const SERVER = 'API server'
const KUBELET = 'kubelet'
const CLOUD = 'cloud controller'
const START_MS = Date.parse(NOW)

export const demo: FigureDemo = {
  about: "You delete the pod of the shop's database while its node is out of reach.",
  lanes: [USER, SERVER, KUBELET],
  tests: ['can make a deletion faster', 'with a grace period of 0 removes', 'of a running pod sets'],
  play(show) {
    const server = serverWithPod(show, 'node-1')
    show({ text: 'The node is cut off. The database keeps running.' })
    for (const second of [0, 60]) {
      server.delete(USER, second)
      if (server.object) continue
      show({ who: KUBELET, text: 'still runs db', harm: true })
      return 'The pod is gone while its database runs, so a second one may start.'
    }
    show({ text: 'The node is back. Its kubelet stops the database.' })
    server.delete(KUBELET, 90, { gracePeriodSeconds: 0 })
    if (!server.object) return 'The pod is removed only after its database has stopped.'
    show({ who: SERVER, text: 'keeps the pod', harm: true })
    return 'The database has stopped, but its pod stays Terminating.'
  },
}

export const loadBalancer: FigureDemo = {
  about: 'You delete a Service with a load balancer while the controller that must release the load balancer is down.',
  lanes: [USER, SERVER, CLOUD],
  tests: ['of an object with a finalizer', 'that removes the last finalizer'],
  play(show) {
    const server = createServer(show, stored({ name: 'shop', finalizers: ['example.com/load-balancer'] }), {})
    show({ who: CLOUD, text: 'is down' })
    server.delete(USER, 0)
    if (server.object) server.delete(USER, 60)
    const service = server.object
    if (!service?.metadata.deletionTimestamp) {
      show({ who: CLOUD, text: 'is back, and sees nothing to do', harm: true })
      return 'Nobody releases the load balancer, and you keep paying for it.'
    }
    show({ who: CLOUD, text: 'is back, releases the load balancer' })
    show({ who: CLOUD, to: SERVER, text: 'remove finalizer' })
    const isRemoved = isReadyToBeRemoved({ ...service, metadata: { ...service.metadata, finalizers: [] } }, [])
    show({ who: SERVER, text: isRemoved ? 'removes shop' : 'keeps shop', harm: !isRemoved })
    return `The load balancer is released, and the Service ${isRemoved ? 'is gone' : 'is never removed'}.`
  },
}

export const repeated: FigureDemo = {
  about: 'A script deletes a pod, repeats its request, and then asks for a shorter grace period.',
  lanes: [USER, SERVER],
  tests: ['can make a deletion faster, but never slower'],
  play(show) {
    const server = serverWithPod(show, 'node-1')
    server.delete(USER, 0, { gracePeriodSeconds: 30 })
    for (const [second, gracePeriodSeconds] of [
      [10, 30],
      [15, 60],
      [20, 25],
    ] as const) {
      const before = server.deadline()
      server.delete(USER, second, { gracePeriodSeconds })
      if (server.deadline() > before) {
        show({ who: SERVER, text: 'the pod gets more time', harm: true })
        return `Another DELETE has postponed the deadline from ${before} s to ${server.deadline()} s.`
      }
    }
    return 'No DELETE has postponed the deadline.'
  },
}

export const withoutNode: FigureDemo = {
  about: 'You delete a pod that is still waiting for a node.',
  lanes: [USER, SERVER],
  tests: ['never waits for a report that nobody will send'],
  play(show) {
    const server = serverWithPod(show, undefined)
    server.delete(USER, 0)
    show({ text: 'No kubelet knows this pod.', harm: server.object !== undefined })
    return server.object ? 'The pod stays Terminating, although it has never run.' : 'The pod is gone.'
  },
}

export const updatedPod: FigureDemo = {
  about: "The kubelet reports the status of the shop's database, before and after you delete its pod.",
  lanes: [USER, SERVER, KUBELET],
  tests: ['that removes the last finalizer'],
  play(show) {
    const server = serverWithPod(show, 'node-1')
    server.update(KUBELET, 'status: running')
    server.delete(USER, 0)
    server.update(KUBELET, 'status: not ready')
    show({ who: KUBELET, text: 'still runs db', harm: !server.object })
    if (server.object) return 'The pod stays while its database runs.'
    return 'The pod is gone while its database runs, so a second one may start.'
  },
}

export const podWithFinalizer: FigureDemo = {
  about: "A controller has put a finalizer on the database's pod, because it must take a last backup.",
  lanes: [USER, SERVER, KUBELET],
  tests: ['with a grace period of 0 removes', 'of an object with a finalizer', 'that removes the last finalizer'],
  play(show) {
    const pod = stored({ name: 'db', finalizers: ['example.com/backup'] }, { spec: { nodeName: 'node-1' } })
    const server = createServer(show, pod, { gracefulDeletion: true })
    server.delete(USER, 0)
    server.delete(KUBELET, 5, { gracePeriodSeconds: 0 })
    server.update(USER, 'add a label')
    show({ text: 'The controller looks for the pod.', harm: !server.object })
    return server.object ? 'The pod waits for its backup.' : 'The pod is gone, and its last backup is never taken.'
  },
}

function serverWithPod(show: Show, nodeName: string | undefined) {
  const pod = stored({ name: 'db' }, { spec: { nodeName }, status: { phase: nodeName ? 'Running' : 'Pending' } })
  return createServer(show, pod, { gracefulDeletion: true })
}

/** Stores one object, and carries out what the step's code decides about it. */
function createServer(show: Show, initial: Stored<ApiObject>, traits: DeletionTraits) {
  const { name } = initial.metadata
  return {
    object: initial as Stored<ApiObject> | undefined,
    /** In seconds after the first DELETE. */
    deadline(): number {
      return (Date.parse(this.object?.metadata.deletionTimestamp ?? '') - START_MS) / 1000
    },
    /** An update that changes neither the finalizers nor the deadline. */
    update(who: string, text: string): void {
      if (!this.object) return
      show({ who, to: SERVER, text })
      if (isReadyToBeRemoved(this.object, [])) this.object = undefined
      show({ who: SERVER, text: `${this.object ? 'keeps' : 'removes'} ${name}` })
    },
    delete(who: string, second: number, options: DeleteOptions = {}): void {
      if (!this.object) return
      const grace = options.gracePeriodSeconds === undefined ? '' : `, grace period ${options.gracePeriodSeconds}`
      show({ who, to: SERVER, text: `${second} s: DELETE${grace}` })
      const decision = decideDeletion(this.object, options, traits, START_MS + second * 1000)
      if (decision.action === 'remove') this.object = undefined
      if (decision.action === 'mark') this.object = decision.object as Stored<ApiObject>
      const mark = traits.gracefulDeletion ? `sets deadline: ${this.deadline()} s` : `marks ${name}`
      show({ who: SERVER, text: { mark, remove: `removes ${name}`, wait: `keeps ${name}` }[decision.action] })
    },
  }
}
