/** After the stop of a cluster, its containers are gone. Its pods run again, and their restart counts increase. */
import { expect, it } from 'vitest'
import { isRunning } from '../../labs/05-kubelet/tests/fixtures.ts'
import { startRig } from '../../labs/05-kubelet/tests/kubelet-rig.ts'

it('a container that the runtime has lost counts as a restart', async () => {
  const rig = await startRig()
  try {
    await rig.create('web', 'sleep 1000')
    const [first] = (await rig.until('web', isRunning)).status?.containerStatuses ?? []
    expect(first?.restartCount).toBe(0)
    for (const restarts of [1, 2]) {
      await rig.stopKubelet()
      for (const { id } of await rig.runtime.listContainers()) await rig.runtime.removeContainer(id)
      for (const { id } of await rig.runtime.listPodSandbox()) await rig.runtime.removePodSandbox(id)
      await rig.startKubelet()
      const runsAgain = await rig.until('web', ({ status }) => {
        const [now] = status?.containerStatuses ?? []
        return now?.state?.running !== undefined && now.restartCount === restarts
      })
      expect(runsAgain.status?.phase).toBe('Running')
    }
  } finally {
    await rig.stop()
  }
})
