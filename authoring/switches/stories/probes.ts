/** The runs of `labs/running/probes.md`. The chapter tells its reader the numbers that are assumed here. */
import { isReady } from '#controllers/given/pods.ts'
import { type Switch, sum, type Verdict } from '#course/switches/recording.ts'
import { counted } from '#kit/counted.ts'
import type { AppOptions } from '#shop/app.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { shopImage } from '../../../kit/examples/shop/releases.ts'
import { backsOff, becomesReady, fromEvent, fromPod, killsAfterGracePeriod } from '../decisions.ts'
import { livePods } from '../pod-rows.ts'
import {
  budget,
  describeLoss,
  KEEP_ALL_AVAILABLE,
  PRE_STOP,
  PREFERRED_SPREAD,
  podCount,
  probe,
  REQUESTS,
  resources,
  shopManifest,
  shopProgram,
  TRIAL_PERIOD,
} from '../shop.ts'
import type { Stage } from '../stage.ts'
import { type Story, verdictOf } from '../story.ts'

const REPLICAS = 3
const START_SECONDS = 8
const SLOW_START_SECONDS = 40
const REQUESTS_PER_SECOND = 10
/** This lies about halfway between two probes, so it is neither the best case nor the worst. */
const TROUBLE_AT = 13
const OUTAGE_SECONDS = 50
const MAX_LOST = 75

const DEPLOYMENT = shopManifest({
  deployment: [`replicas: ${REPLICAS}`, TRIAL_PERIOD, 'minReadySeconds: 30', KEEP_ALL_AVAILABLE],
  pod: [PREFERRED_SPREAD],
  container: [resources('100m'), '{{readiness}}', '{{liveness}}', '{{startup}}', PRE_STOP],
})

const readiness = (path: string) => `# Use your own path in each probe. It must not query the database,
# and must answer within the timeout even under full load.
${probe('readiness', path)}
  timeoutSeconds: 3`

const liveness = (path: string) => `# More patient than readiness, because restarts make an overload
# worse. Leave it out if your program exits when it is broken.
${probe('liveness', path)}
  timeoutSeconds: 5
  failureThreshold: 6`

const startup = (path: string) => `# A program that needs over two minutes to start is restarted.
# Raise the threshold if yours can be that slow.
${probe('startup', path)}
  timeoutSeconds: 3
  failureThreshold: 24`

export const probes: Story = {
  manifest: `${DEPLOYMENT}\n${budget('maxUnavailable: 1')}`,
  switches: [
    probeSwitch('readiness', ['/alive', '/health'], readiness),
    probeSwitch('liveness', ['/alive', '/health'], liveness),
    probeSwitch('startup', ['/alive'], startup),
  ],
  goal: `In each situation, lose at most ${MAX_LOST} requests, and end with three pods that serve customers.`,
  counted: REQUESTS,
  decisions: [
    becomesReady,
    fromPod(
      (pod) => !isReady(pod),
      'kubelet',
      ({ status }) => (status?.containerStatuses?.[0]?.started ? 'marks the pod not ready' : undefined),
    ),
    fromEvent(/^Killing: .* failed (\w+) probe/, 'kubelet', 'begins a restart: the $1 probe failed'),
    killsAfterGracePeriod,
    backsOff,
  ],
  situations: [
    {
      name: 'slow',
      title: `A new pod needs ${SLOW_START_SECONDS} seconds to start`,
      seconds: 120,
      async play(stage) {
        await openShop(stage, { replicas: REPLICAS - 1, laterStartSeconds: SLOW_START_SECONDS })
        stage.notePeriod('you add a third pod')
        await stage.type(`kubectl scale deployment shop --replicas=${REPLICAS}`)
        return judge(stage)
      },
    },
    {
      name: 'hang',
      title: 'One pod hangs',
      seconds: 120,
      async play(stage) {
        await openShop(stage)
        stage.notePeriod('pod 1 hangs')
        stage.pods.activities.set(livePods(stage.cluster)[0]!.metadata.name, 'hangs')
        return judge(stage)
      },
    },
    {
      name: 'database',
      title: `The database is down for ${OUTAGE_SECONDS} seconds`,
      seconds: 120,
      async play(stage) {
        const database = await openShop(stage)
        database.isUp = false
        await stage.runTo(TROUBLE_AT + OUTAGE_SECONDS)
        database.isUp = true
        stage.notePeriod('no database', TROUBLE_AT)
        return judge(stage)
      },
    },
  ],
}

function probeSwitch(name: string, paths: readonly string[], yamlOf: (path: string) => string): Switch {
  const lines = Object.fromEntries(paths.map((path) => [path, yamlOf(path)]))
  return { name, label: name, values: ['none', ...paths], lines }
}

/** Runs the shop until the trouble begins. Returns its database. */
async function openShop(
  stage: Stage,
  { replicas = REPLICAS, laterStartSeconds = START_SECONDS } = {},
): Promise<{ isUp: boolean }> {
  const database = { isUp: true }
  const serve: AppOptions['serve'] = (_, ordinary) => (request) =>
    request.path === '/health' ? { status: database.isUp ? 200 : 503, body: '' } : ordinary(request)
  const image: PretendImage = (container) =>
    shopProgram(stage, stage.now < 0 ? START_SECONDS : laterStartSeconds, serve)(container)
  await stage.open({ images: { [shopImage(1)]: image } })
  await stage.type(`kubectl scale deployment shop --replicas=${replicas}`)
  await stage.begin(30)
  stage.sendCustomers(REQUESTS_PER_SECOND)
  await stage.runTo(TROUBLE_AT)
  return database
}

async function judge(stage: Stage): Promise<Verdict> {
  const totals = await stage.finish()
  const serving = totals.serving.at(-1)!
  const restarts = sum(livePods(stage.cluster).map(({ status }) => status?.containerStatuses?.[0]?.restartCount ?? 0))
  const afterRestarts = restarts === 0 ? '' : `, after ${counted(restarts, 'restart')}`
  const isWhole = serving === REPLICAS
  const end = `In the end, ${isWhole ? 'all' : 'only'} ${podCount(serving)} served${afterRestarts}.`
  const facts = [
    { text: describeLoss(totals), isGood: totals.bad <= MAX_LOST },
    { text: end, isGood: isWhole },
  ]
  // A small loss is allowed, but it does not explain why a run meets the goal.
  return verdictOf(...(totals.bad === 0 ? facts : facts.toReversed()))
}
