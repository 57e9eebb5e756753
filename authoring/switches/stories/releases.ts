/** The runs of `labs/running/releases.md`. The chapter tells its reader the numbers that are assumed here. */
import type { Verdict } from '#course/switches/recording.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { AppOptions } from '#shop/app.ts'
import { shopImage } from '../../../kit/examples/shop/releases.ts'
import { becomesReady, fromEvent, fromPod, lastExitCode } from '../decisions.ts'
import { livePods } from '../pod-rows.ts'
import {
  budget,
  describeLoss,
  KEEP_ALL_AVAILABLE,
  PRE_STOP,
  PREFERRED_SPREAD,
  podCount,
  READINESS,
  REQUESTS,
  resources,
  shopManifest,
  shopProgram,
  TRIAL_PERIOD,
} from '../shop.ts'
import type { Stage } from '../stage.ts'
import { type Story, verdictOf } from '../story.ts'

const START_SECONDS = 8
const REQUESTS_PER_SECOND = 10
const PROXY_LAG_MS = 2_000
const CRASH_AFTER_SECONDS = 25
const RELEASE_AT = 5
const REPLICAS = 3

const DEPLOYMENT = shopManifest({
  deployment: [`replicas: ${REPLICAS}`, TRIAL_PERIOD, 'minReadySeconds: {{minReadySeconds}}', '{{strategy}}'],
  pod: [PREFERRED_SPREAD],
  container: [resources('600m'), '{{readiness}}', '{{preStop}}'],
})

const ADD_FIRST = `# A rolling update needs room for extra pods, and both versions must be
# able to run at the same time.
${KEEP_ALL_AVAILABLE}`

const REMOVE_FIRST = `# Only for a cluster without room for an extra pod. With one replica,
# every release is an outage.
strategy:
  rollingUpdate:
    maxSurge: 0
    maxUnavailable: 1`

export const releases: Story = {
  manifest: `${DEPLOYMENT}\n${budget('maxUnavailable: 1')}`,
  switches: [
    { name: 'minReadySeconds', label: 'minReadySeconds', values: ['0', '30'] },
    {
      name: 'strategy',
      label: 'strategy',
      values: ['add-first', 'remove-first', 'Recreate'],
      lines: {
        'add-first': ADD_FIRST,
        'remove-first': REMOVE_FIRST,
        Recreate: '# Every release is an outage.\nstrategy:\n  type: Recreate',
      },
    },
    { name: 'readiness', label: 'readiness', values: ['none', '/alive'], lines: { '/alive': READINESS } },
    { name: 'preStop', label: 'preStop', values: ['none', 'sleep'], lines: { sleep: PRE_STOP } },
  ],
  goal: 'Release a good version without losing a request. If the new version crashes, keep all three old pods.',
  counted: REQUESTS,
  labelOf: (pod) => (isOld(pod) ? 'version 1' : 'version 2'),
  decisions: [
    becomesReady,
    fromPod(
      ({ metadata }) => metadata.deletionTimestamp !== undefined,
      'Deployment controller',
      () => 'scales the old version down',
    ),
    fromEvent(/^FailedScheduling: .*Insufficient cpu/, 'scheduler', 'finds no node with enough CPU'),
    fromPod(
      (pod) => lastExitCode(pod) === 1,
      'kubelet',
      () => 'restarts the program after each crash',
    ),
  ],
  situations: [
    {
      name: 'good',
      title: 'You release a version that works',
      seconds: 180,
      async play(stage) {
        await beginRelease(stage, { cpusOfNode: 4 })
        noteRemovalsFromRules(stage)
        return judgeGoodVersion(stage)
      },
    },
    {
      name: 'crash',
      title: `You release a version that crashes after ${CRASH_AFTER_SECONDS} seconds`,
      seconds: 180,
      async play(stage) {
        await beginRelease(stage, { cpusOfNode: 4 }, ({ clock, exit }, ordinary) => {
          clock.setTimer(CRASH_AFTER_SECONDS * 1000, () => exit(1))
          return ordinary
        })
        const totals = await stage.finish()
        const left = livePods(stage.cluster).filter(isOld).length
        const share = left === REPLICAS ? 'all ' : left > 0 ? 'only ' : ''
        return verdictOf(
          { text: `The release left ${share}${podCount(left)} of version 1.`, isGood: left === REPLICAS },
          { text: describeLoss(totals) },
        )
      },
    },
    {
      name: 'full',
      title: 'You release on a cluster that has no room for a fourth pod',
      seconds: 180,
      isException: true,
      async play(stage) {
        await beginRelease(stage, { cpusOfNode: 1 })
        return judgeGoodVersion(stage)
      },
    },
  ],
}

function isOld({ spec }: Pod): boolean {
  return spec?.containers[0]?.image === shopImage(1)
}

async function beginRelease(
  stage: Stage,
  { cpusOfNode }: { cpusOfNode: number },
  serveVersion2?: AppOptions['serve'],
): Promise<void> {
  await stage.open({
    machine: { cpus: cpusOfNode, memoryBytes: 2 ** 33 },
    images: {
      [shopImage(1)]: shopProgram(stage, START_SECONDS),
      [shopImage(2)]: shopProgram(stage, START_SECONDS, serveVersion2),
    },
  })
  const { cluster } = stage
  for (const { name } of cluster.nodes) {
    await cluster.play({ type: 'network', component: `kube-proxy-${name}`, faults: { watchLagMs: PROXY_LAG_MS } })
  }
  await stage.begin(50)
  stage.sendCustomers(REQUESTS_PER_SECOND)
  await stage.runTo(RELEASE_AT)
  stage.notePeriod('you release version 2')
  await stage.type(`kubectl set image deployment shop shop=${shopImage(2)}`)
}

/** kube-proxy writes nothing to the API server, so we look for the old pods in the rules of one node. */
function noteRemovalsFromRules(stage: Stage): void {
  const node = stage.cluster.nodes[0]!
  const oldPods = livePods(stage.cluster).filter(isOld)
  node.onRulesWritten(() => {
    const rules = Object.values(node.iptables.rules.nat).flat()
    for (const { metadata, status } of oldPods) {
      if (rules.some((rule) => rule.includes(`${status!.podIP}:`))) continue
      stage.noteDecision({
        component: 'kube-proxy',
        text: 'of each node removes the pod from its rules',
        pod: metadata.name,
      })
    }
  })
}

async function judgeGoodVersion(stage: Stage): Promise<Verdict> {
  const hasEnded = await stage.type('kubectl rollout status deployment shop')
  const seconds = Math.max(1, stage.now - RELEASE_AT)
  const totals = await stage.finish()
  const fewest = Math.min(...totals.serving)
  const capacity = fewest > 0 ? `, and at least ${podCount(fewest)} always served` : ''
  const progress = hasEnded ? `The release took ${seconds} s${capacity}.` : 'The release is stuck.'
  return verdictOf({ text: describeLoss(totals), isGood: totals.bad === 0 }, { text: progress, isGood: hasEnded })
}
