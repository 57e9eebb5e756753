/** Compares what each pod's program does with what Kubernetes believes, and arranges the pods in the rows of a figure. */
import { isReady } from '#controllers/given/pods.ts'
import type { Bar, PodState, Row } from '#course/switches/recording.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'

export type Activity = 'starts' | 'answers' | 'hangs' | 'overloaded' | 'exited' | 'sends'

export class PodRows {
  /** The programs report here what they do, by the name of their pod. */
  readonly activities = new Map<string, Activity>()
  readonly existing: number[] = []
  readonly serving: number[] = []
  readonly #lives = new Map<string, { pod: Pod; bars: Bar[] }>()

  /** Call it once in each second. */
  observe(cluster: SimulatedCluster, second: number): void {
    const pods = livePods(cluster)
    let serving = 0
    for (const pod of pods) {
      const text = this.#textOf(cluster, pod)
      const state = stateOf(pod, text)
      const bars = this.#lives.get(pod.metadata.name)?.bars ?? []
      const continues = bars.at(-1)?.state === state && bars.at(-1)?.text === text
      const from = continues ? bars.pop()!.from : second
      bars.push({ from, to: second + 1, state, text })
      this.#lives.set(pod.metadata.name, { pod, bars })
      if (state === 'serving') serving++
    }
    this.existing.push(pods.length)
    this.serving.push(serving)
  }

  /** A pod continues the row of an earlier one with the same label, if that row is free. */
  arrange(labelOf: (pod: Pod) => string = () => ''): { rows: Row[]; rowOfPod: Map<string, number> } {
    const lives = [...this.#lives].map(([name, { pod, bars }]) => ({ name, bars, label: labelOf(pod) }))
    const rows: { label: string; bars: Bar[] }[] = []
    const rowOfPod = new Map<string, number>()
    for (const { name, bars, label } of lives.toSorted((a, b) => a.label.localeCompare(b.label, 'en'))) {
      let index = rows.findIndex((row) => row.label === label && row.bars.at(-1)!.to < bars[0]!.from)
      if (index < 0) index = rows.push({ label, bars: [] }) - 1
      rows[index]!.bars.push(...bars)
      rowOfPod.set(name, index)
    }
    return { rows: rows.map(({ label, bars }, index) => ({ label: label || `pod ${index + 1}`, bars })), rowOfPod }
  }

  #textOf(cluster: SimulatedCluster, { metadata, spec, status }: Stored<Pod>): string {
    const node = cluster.nodes.find(({ name }) => name === spec?.nodeName)
    if (!node) return 'Pending'
    if (node.state === 'off') return 'dead'
    if (status?.containerStatuses?.[0]?.state?.waiting?.reason === 'CrashLoopBackOff') return 'back-off'
    return this.activities.get(metadata.name) ?? 'starts'
  }
}

export function livePods(cluster: SimulatedCluster): Stored<Pod>[] {
  const pods = cluster.list<Pod>(resources.pods, 'default')
  return pods.filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
}

function stateOf(pod: Stored<Pod>, text: string): PodState {
  if (pod.metadata.deletionTimestamp) return 'terminating'
  if (!pod.spec?.nodeName || text === 'back-off') return 'waiting'
  // Readiness means nothing for the pod of a Job.
  if (pod.spec.restartPolicy !== 'Always') return 'running'
  if (isReady(pod)) return text === 'answers' ? 'serving' : 'failing'
  return text === 'answers' ? 'unused' : 'down'
}
