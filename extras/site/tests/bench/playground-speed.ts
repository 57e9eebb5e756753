/** The playground, as a newcomer opens it: from a folder, in Chromium. */
import type { BenchContext, Benchmark } from '#tests/bench/benchmark.ts'
import { type Interaction, Playground } from './playground.ts'

/** The page should never answer more slowly than at the start by more than this factor. */
const MAX_FACTOR = 3
const AT_START = 'at the start'

export const playgroundSpeed: Benchmark = {
  name: 'playground',
  about: 'The playground: its start, and a click and Back with 200 pods and after an hour',
  run: measurePage,
}

async function measurePage(context: BenchContext): Promise<void> {
  const { quick, measured, progress } = context
  progress('building the site')
  const playground = await Playground.create(context)
  const measure = createMeasure(playground, context)

  progress('the start')
  for (let round = 0; round < (quick ? 1 : 3); round++) {
    const { textMs, podsMs } = await playground.open()
    measured({ what: 'text', unit: 's', value: textMs / 1000 })
    measured({ what: 'running pods are in the picture', unit: 's', value: podsMs / 1000 })
  }
  await measure('a click', AT_START)
  await measure('Back', AT_START)

  progress('200 pods')
  await playground.open()
  await playground.type('kubectl scale deployment hello --replicas=200')
  await playground.waitForManyPods()
  await measure('a click', 'while 200 pods start')
  await playground.waitForReplicas(200)
  await measure('a click', 'with 200 pods')
  await measure('Back', 'with 200 pods')

  await playground.open()
  // Its pods come and go all the time, so the hour fills the timeline.
  await playground.type('kubectl apply -f cron-job.yaml')
  // Without a graphics card, an hour of moving dots takes much processor time. Nothing is measured meanwhile.
  await playground.allowMotion(false)
  await playground.setSpeed(60)
  for (const minutes of [10, 20, 30, 40, 50, 60]) {
    progress(`the cluster runs until minute ${minutes} of 60`)
    await playground.waitForMinute(minutes)
  }
  await playground.setSpeed(1)
  await playground.allowMotion(true)
  await measure('a click', 'after an hour')
  await measure('Back', 'after an hour')
  await playground.leave()
}

/** Returns a function that reports the median time of an answer, and how many times as long it is as at the start. */
function createMeasure(
  playground: Playground,
  { measured, note }: BenchContext,
): (answer: Interaction, when: string) => Promise<void> {
  const atStartMs = new Map<Interaction, number>()
  return async (answer, when) => {
    const what = `${answer} ${when}`
    const ms = await playground.medianMs(answer)
    measured({ what, unit: 'ms', value: ms })
    if (when === AT_START) return void atStartMs.set(answer, ms)
    const factor = ms / atStartMs.get(answer)!
    measured({ what: `${what}, compared with the start`, unit: 'times', value: factor })
    if (factor > MAX_FACTOR) note(`**Too slow:** ${what} takes more than ${MAX_FACTOR} times as long as at the start.`)
  }
}
