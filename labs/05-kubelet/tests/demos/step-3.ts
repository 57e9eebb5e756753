import { nextPodIp } from '#kubelet/pod-ips.ts'
import type { Demo } from '#testing/demo.ts'

export const demo: Demo = {
  about:
    'A node has five addresses. The pod db stays, while jobs come and go. Late packets for one job must not reach the next.',
  play(tell) {
    const taken = new Set<string>()
    let last: string | undefined
    for (const name of ['db', 'job-1', 'job-2', 'job-3', 'job-4', 'job-5']) {
      last = nextPodIp('10.244.1.0/29', last, taken)
      if (name === 'db' && last) taken.add(last)
      tell(`${name} gets ${last}, and ${name === 'db' ? 'keeps it' : 'releases it when it ends'}`)
    }
  },
}
