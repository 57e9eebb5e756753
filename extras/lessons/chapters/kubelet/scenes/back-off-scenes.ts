/** Scenes of the lesson in which a container keeps crashing. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { about } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { LIFECYCLE } from '../../../../../labs/05-kubelet/tests/small/sources.ts'
import { type DefineScene, type KubeletWorld, REACTION_MS } from '../../../../../labs/05-kubelet/tests/small/world.ts'
import { entryOf } from './moves.ts'

const MAX_STARTS_IN_A_MINUTE = 10
const LONGEST_PAUSE_MS = 300_000
/** A pause looks longer than it was meant, because a kubelet looks at the runtime only now and then. */
const TOLERANCE_MS = 6_000
/** A restart without a pause comes within this time. */
const AT_ONCE_MS = 4_000
/** The first pause that is not zero has nothing that it could be the double of. */
const FIRST_PAUSE_MS = 10_000

export function backOffScenes(scene: DefineScene): Scene[] {
  return [
    scene('a minute of crashes', LIFECYCLE, {
      scenario: 'A container exits a second after each start.',
      rule: 'The pause before a restart grows. During the pause, the container waits with the reason CrashLoopBackOff.',
      async play(world, judge) {
        const pod = world.addPod('web', ['crashing'])
        world.start()
        await judge.run(60_000)
        const starts = world.runsOf(pod.metadata.uid).length
        const tooOften = world.aboutSandboxOf(pod, `You have started the container ${starts} times in a minute.`)
        if (starts > MAX_STARTS_IN_A_MINUTE) judge.fail(tooOften)
        await expectReportedPause(world, pod)
      },
    }),
    scene('the pause doubles, up to five minutes', LIFECYCLE, {
      scenario: 'A container exits a second after each start, for more than ten minutes. Once, your kubelet restarts.',
      rule: 'Each pause is twice as long as the one before, and none is longer than five minutes.',
      async play(world, judge) {
        const pod = world.addPod('web', ['crashing'])
        const runs = () => world.runsOf(pod.metadata.uid)
        world.start()
        await judge.eventually(() => (runs().length === 0 ? 'The container does not run.' : undefined), REACTION_MS)
        const pausesMs: number[] = []
        while ((pausesMs.at(-1) ?? 0) < LONGEST_PAUSE_MS - TOLERANCE_MS) {
          const count = runs().length
          const late = 'The container exited more than five minutes ago, and has not been started again.'
          await judge.eventually(() => (runs().length > count ? undefined : late), LONGEST_PAUSE_MS + TOLERANCE_MS)
          pausesMs.push(runs()[count]!.startedAtMs - runs()[count - 1]!.finishedAtMs)
          const problem = whyNotDoubled(pausesMs)
          if (problem) judge.fail(world.aboutSandboxOf(pod, problem))
          if (pausesMs.length === 4) world.crash()
        }
      },
    }),
    scene('one container’s pause holds up no other', LIFECYCLE, {
      scenario:
        'A pod has the restartPolicy OnFailure. Its first container keeps crashing. During one of its pauses, the ' +
        'second one exits.',
      rule: 'Each container has a pause of its own. Skip the one that must wait, and go on with the others.',
      async play(world, judge) {
        const pod = world.addPod('web', ['crashing', 'demo'], { restartPolicy: 'OnFailure' })
        const runsOf = (name: string) => world.runsOf(pod.metadata.uid, name)
        world.start()
        await judge.eventually(() => {
          const last = runsOf('main').at(-1)
          const hasLongPause = last?.state === 'exited' && world.clock.now() - last.finishedAtMs > 25_000
          return hasLongPause ? undefined : 'The pause before a restart does not grow.'
        }, LONGEST_PAUSE_MS)
        await expectReportedPause(world, pod)
        world.exit(pod, 1, 'side-1')
        const waits = 'The container "side-1" has crashed for the first time, and waits for the pause of "main".'
        await judge.eventually(() => (runsOf('side-1').length > 1 ? undefined : waits), TOLERANCE_MS)
      },
    }),
  ]
}

function expectReportedPause(world: KubeletWorld, pod: Stored<Pod>): Promise<void> {
  const message = 'The container waits for its restart, but its state is not waiting with the reason CrashLoopBackOff.'
  const isReported = () => entryOf(world, pod)?.state?.waiting?.reason === 'CrashLoopBackOff'
  return world.judge.eventually(() => (isReported() ? undefined : about(pod.metadata.uid, message)), REACTION_MS)
}

function whyNotDoubled(pausesMs: readonly number[]): string | undefined {
  const pauseMs = pausesMs.at(-1)!
  const doubledMs = Math.min(2 * (pausesMs.at(-2) ?? 0), LONGEST_PAUSE_MS)
  const longestMs = pausesMs.length === 1 ? AT_ONCE_MS : Math.max(doubledMs, FIRST_PAUSE_MS) + TOLERANCE_MS
  const isClose = pauseMs >= doubledMs - TOLERANCE_MS && pauseMs <= longestMs
  // Short pauses always lie within the tolerance, so their number has a limit, too.
  if (isClose && pausesMs.length <= 2 * MAX_STARTS_IN_A_MINUTE) return undefined
  const seconds = pausesMs.map((ms) => Math.round(ms / 1000)).join(', ')
  return (
    `Your pauses were about ${seconds} seconds, and the last one is too ${pauseMs > longestMs ? 'long' : 'short'}. ` +
    'The first restart comes at once, the second after at most 10 seconds, and then the pause should double.'
  )
}
