/** The endings of the two parts of the course. Both run the learner's own manifest. */
import { isReachable } from '../conditions.ts'
import { APPLY, BEGIN, type Exercise, type Goal } from '../exercise.ts'
import { crash, deadNode, outage, release, rush } from '../faults.ts'
import { manifest } from '../manifest.ts'

export const READY_FOR_ALL = { replicas: 6, requests: { cpu: '500m' }, hasProbe: true }
const OPEN: Goal = { text: 'Open the shop.', missing: (world) => isReachable(world, 1) }
const RUSH: Goal = { text: 'A rush: serve 95 % of the customers.', label: 'Start the day', play: rush }
const DEAD_NODE: Goal = { text: 'A node dies: recover without it.', label: 'Go on with the day', play: deadNode }
const RELEASE: Goal = { text: 'Version 2 comes: lose no customer.', label: 'Go on with the day', play: release }

export const badDay: Exercise = {
  manifest: '',
  isOwnManifest: true,
  setUp: [],
  goals: [
    OPEN,
    RUSH,
    { text: 'A container crashes: recover.', label: 'Go on with the day', play: crash },
    DEAD_NODE,
    RELEASE,
  ],
  answer: [{ manifest: manifest(READY_FOR_ALL) }, APPLY, BEGIN],
}

export const worseDay: Exercise = {
  manifest: manifest(READY_FOR_ALL),
  isOwnManifest: true,
  setUp: [],
  goals: [
    OPEN,
    RUSH,
    {
      text: 'The API server crashes: lose no customer.',
      label: 'Go on with the day',
      play: (world) => outage(world, 'the API server crashes', ['kube-apiserver']),
    },
    {
      text: "etcd's leader dies: lose no customer.",
      label: 'Go on with the day',
      play(world) {
        const [leader = 'etcd-1'] = [...world.cluster.raftStatus()].find(([, { role }]) => role === 'leader') ?? []
        return outage(world, "etcd's leader dies", [leader])
      },
    },
    {
      text: 'etcd loses its majority: lose no customer.',
      label: 'Go on with the day',
      play: (world) => outage(world, 'etcd has no majority', ['etcd-1', 'etcd-2']),
    },
    DEAD_NODE,
    RELEASE,
  ],
  answer: [{ manifest: manifest(READY_FOR_ALL) }, APPLY, BEGIN],
}
