/** Step 5.9 ★: a whole kubelet runs the probes, and acts on their results. */
import { describe, expect } from 'vitest'
import { labTest } from '#testing/lab-test.ts'
import { container, mainState } from './fixtures.ts'
import { withKubelet } from './simulated-kubelet.ts'

describe('A pod', () => {
  labTest(
    'with a failed liveness probe waits for its restart, too',
    {
      scenario: 'The liveness probe of a container always fails.',
      rule: 'The restart delay applies after a failed probe, too. The first two restarts are immediate, and the third one waits.',
      source: 'kubernetes kuberuntime_manager.go, doBackOff',
    },
    () =>
      withKubelet(async (rig) => {
        const livenessProbe = { exec: { command: ['false'] }, failureThreshold: 1, periodSeconds: 1 }
        const command = ['sh', '-c', 'trap "exit 0" TERM; sleep 1000']
        await rig.create('web', '', { containers: [container('main', { command, livenessProbe })] })
        const looping = await rig.until('web', (pod) => mainState(pod)?.waiting?.reason === 'CrashLoopBackOff')
        expect(looping.status?.containerStatuses?.[0]?.restartCount).toBe(2)
      }),
  )
})
