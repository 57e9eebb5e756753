/** The runs of `labs/running/drains.md`. The chapter tells its reader the numbers that are assumed here. */
import { applyManifest } from '#simulation/apply-manifest.ts'
import { shopImage } from '../../../kit/examples/shop/releases.ts'
import { fromEvent, fromPod } from '../decisions.ts'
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
  spread,
  TRIAL_PERIOD,
} from '../shop.ts'
import type { Stage } from '../stage.ts'
import { type Story, verdictOf } from '../story.ts'

const START_SECONDS = 40
const UPGRADE_SECONDS = 10
const REQUESTS_PER_SECOND = 4
const TROUBLE_AT = 15
const REFUSAL = /error when evicting pods\/"(.+?)"/

const REQUIRED_SPREAD = `# A pod stays Pending rather than break this rule. With more than two
# replicas, a drain needs at least three worker nodes with room. On a single
# node, as in minikube or kind, "minDomains" lets only one pod run.
${spread('DoNotSchedule')}
  nodeTaintsPolicy: Honor
  minDomains: 2`

const DEPLOYMENT = shopManifest({
  deployment: [
    '# Run at least two, and one more than your peak load needs.',
    'replicas: {{replicas}}',
    TRIAL_PERIOD,
    'minReadySeconds: 30',
    KEEP_ALL_AVAILABLE,
  ],
  pod: ['{{spreading}}'],
  container: [resources('100m'), READINESS, PRE_STOP],
})

export const drains: Story = {
  manifest: `${DEPLOYMENT}\n{{budget}}`,
  switches: [
    { name: 'replicas', label: 'replicas', values: ['1', '2', '3'] },
    {
      name: 'spreading',
      label: 'spreading',
      values: ['default', 'preferred', 'required'],
      lines: { preferred: PREFERRED_SPREAD, required: REQUIRED_SPREAD },
    },
    {
      name: 'budget',
      label: 'budget',
      values: ['none', 'maxUnavailable:1', 'minAvailable:2'],
      lines: { 'minAvailable:2': budget('minAvailable: 2'), 'maxUnavailable:1': budget('maxUnavailable: 1') },
    },
  ],
  goal: 'Upgrade all three nodes without losing a request, and keep the shop open when a node dies.',
  counted: REQUESTS,
  labelOf: ({ spec }) => spec?.nodeName ?? 'waiting',
  decisions: [
    fromPod(
      ({ status }) => status?.conditions?.some(({ reason }) => reason === 'EvictionByEvictionAPI') ?? false,
      'API server',
      () => 'allows the eviction',
    ),
    fromEvent(/^NodeNotReady: Node is not ready/, 'node controller', 'marks the pod not ready: its node is silent'),
    fromEvent(/^TaintManagerEviction: Marking/, 'taint eviction controller', 'deletes the pod, so it gets replaced'),
  ],
  situations: [
    {
      name: 'upgrade',
      title: 'The three nodes are drained and upgraded in turn',
      seconds: 300,
      async play(stage) {
        await openShop(stage)
        const stuckNode = await upgradeNodes(stage)
        const progress = stuckNode
          ? `The drain of ${stuckNode} is still waiting.`
          : `The upgrade took ${stage.now - TROUBLE_AT} s.`
        const totals = await stage.finish()
        return verdictOf(
          { text: describeLoss(totals), isGood: totals.bad === 0 },
          { text: progress, isGood: !stuckNode },
        )
      },
    },
    {
      name: 'failure',
      title: 'A node dies',
      seconds: 480,
      async play(stage) {
        await openShop(stage)
        stage.notePeriod('node-1 loses power')
        await stage.cluster.play({ type: 'power-off', node: 'node-1' })
        const totals = await stage.finish()
        const fewest = Math.min(...totals.serving)
        const state =
          fewest > 0
            ? `The shop stayed open with ${podCount(fewest)}.`
            : `The shop was closed for ${totals.closedSeconds} s.`
        return verdictOf(
          { text: state, isGood: fewest > 0 },
          { text: `It lost ${totals.bad.toLocaleString('en')} requests.` },
        )
      },
    },
  ],
}

/** A pod that reserves three quarters of a node. */
function otherProgram(node: string): string {
  return `apiVersion: v1
kind: Pod
metadata: { name: other-${node}, labels: { app: other } }
spec:
  nodeName: ${node}
  containers:
  - { name: other, image: other, resources: { requests: { cpu: 3, memory: 6Gi } } }`
}

/** The shop is installed while node-2 and node-3 are busy. Within one zone, that outweighs the default spreading. */
async function openShop(stage: Stage): Promise<void> {
  await stage.open({ images: { [shopImage(1)]: shopProgram(stage, START_SECONDS) } }, async () => {
    await stage.type('kubectl label nodes node-1 node-2 node-3 topology.kubernetes.io/zone=a --overwrite')
    for (const node of ['node-2', 'node-3']) await applyManifest(stage.cluster, otherProgram(node))
  })
  await stage.type('sleep 5; kubectl delete pods -l app=other')
  await stage.begin(70)
  stage.sendCustomers(REQUESTS_PER_SECOND)
  await stage.runTo(TROUBLE_AT)
}

/** Returns the node whose drain has not ended, if there is one. */
async function upgradeNodes(stage: Stage): Promise<string | undefined> {
  // A refusal writes nothing, so only kubectl's output shows it.
  const noteRefusal = (output: string) => {
    const pod = REFUSAL.exec(output)?.[1]
    if (pod) stage.noteDecision({ component: 'API server', text: 'refuses the eviction because of the budget', pod })
  }
  for (const [index, { name }] of stage.cluster.nodes.entries()) {
    const from = stage.now
    const isDrained = await stage.type(`kubectl drain ${name}`, noteRefusal)
    if (isDrained) await stage.type(`sleep ${UPGRADE_SECONDS}; kubectl uncordon ${name}`)
    stage.notePeriod(`drain ${index + 1}`, from)
    if (!isDrained) return name
  }
  return undefined
}
