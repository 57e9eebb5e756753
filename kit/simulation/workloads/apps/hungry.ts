/** Three pods that together use nearly all the memory of their node for a while, so that its kubelet must evict. */
import { resources } from '#kit/api/resources.ts'
import type { PretendImage } from '../../images/pretend-image.ts'
import { type App, manifest } from './manifest.ts'
import { HOST, plainPod } from './pod-templates.ts'

/** Any two leave enough memory. */
const USED_MEBIBYTES = { 'hungry-small': 2_048, 'hungry-medium': 2_560, 'hungry-large': 3_072 }
const HUNGRY_FROM_MS = 15_000
const HUNGRY_UNTIL_MS = 45_000

export const hungry: App = (random) => {
  const pods = Object.entries(USED_MEBIBYTES).map(([name, used]) => {
    const requests = { memory: `${random.pick([100, 2_000, used])}Mi` }
    const env = [{ name: 'MEBIBYTES', value: `${used}` }]
    const priorityClassName = random.pick([undefined, undefined, 'important', 'system-cluster-critical'])
    return plainPod(name, {
      ...(priorityClassName && { priorityClassName }),
      nodeSelector: { [HOST]: 'node-1' },
      containers: [{ name: 'main', image: 'hungry:1', env, resources: { requests } }],
    })
  })
  return [manifest(resources.priorityClasses, 'important', { value: 100 }), ...pods]
}

export const HUNGRY_IMAGES: Readonly<Record<string, PretendImage>> = {
  'hungry:1'({ clock, env, use }) {
    clock.setTimer(HUNGRY_FROM_MS, () => use({ memoryBytes: Number(env.MEBIBYTES) * 2 ** 20 }))
    clock.setTimer(HUNGRY_UNTIL_MS, () => use({ memoryBytes: 0 }))
  },
}
