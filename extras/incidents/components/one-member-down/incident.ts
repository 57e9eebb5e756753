/** etcd has three members, and one of them is down. The other two should be enough, but writes fail. */
import { resources } from '#kit/api/resources.ts'
import { app, repeat } from '#shop/app.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { table } from '#simulation/terminal/columns.ts'
import type { Command } from '#simulation/terminal/terminal.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandTraffic, openForCustomers } from '../../parts/demands.ts'
import { configMap, deployment, service } from '../../parts/manifests.ts'
import { withBug } from '../with-bug.ts'

const RENEW_MS = 500
/** The program stops serving when its lock is older. */
const LOCK_MS = 1_200

const followers = ({ cluster }: IncidentStage) =>
  [...cluster.raftStatus()]
    .filter(([, { role }]) => role !== 'leader')
    .map(([name]) => name)
    .sort()

type Cause = 'steps-down' | 'never-catches-up'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'one-member-down',
  title: 'Routine maintenance stops all writes',
  kind: 'component',
  minutes: 60,
  lab: 1,
  causes: ['steps-down', 'never-catches-up'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, requests, image, route } = details
  const bug = bugOf(details)
  return withBug({
    namespace,
    component: 'etcd',
    mutant: bug.mutant,
    place: bug.place,
    mistake: bug.mistake,
    effect: bug.effect,
    report:
      'We are replacing the disks of the control plane, one machine after the other, and one machine is switched ' +
      `off now. The cluster is built to survive that. But ${requests} fail, and kubectl is slow or gives up. The ` +
      'machine cannot come back today.',
    hints: [
      `${front} needs to write to the API server. Look at \`npm run cluster -- status\`, and at the logs of the ` +
        'components that a write passes.',
      'Two of three members are a quorum. Run `etcdctl endpoint status` a few times, and compare: who leads, in ' +
        'which term, and how far has each member come?',
    ],
    cluster: { etcd: 'raft', images: { [image(front)]: lockHolder() } },
    routes: [route(front)],
    commands: { 'etcdctl endpoint status': endpointStatus },
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage),
    path: pathOf(details),
    prevention:
      'Rehearse the loss of a member. Before you take the next one away, check that all others have caught up.',
  })
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const first = random.below(2)
  return { ...company, cause, first }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function bugOf(details: Details) {
  const { cause } = details
  return {
    'steps-down': {
      mutant: '1.11/does-not-hear-itself',
      place: ['hasLostQuorum', 'raft/check-quorum.ts'] as const,
      mistake: 'The leader does not count itself among the members that it has heard from.',
      effect: 'With one member down, each leader steps down a second after its election, although it has a quorum.',
      meaning:
        'Ask a few times: the term keeps rising. Elections succeed, so two members can talk. But no leader stays.',
    },
    'never-catches-up': {
      mutant: '1.5/replaces-the-log-and-not-the-state',
      place: ['replaceLog', 'raft/snapshot.ts'] as const,
      mistake:
        "A follower replaces its log by the leader's snapshot, but never hands that snapshot to its state machine.",
      effect:
        'The member that came back from the first maintenance never caught up, and the second maintenance left ' +
        'the leader alone.',
      meaning:
        'Two members run, but one of them is far behind, and stays there. It was away for long, so it has got a ' +
        'snapshot.',
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, namespace, front, image, first } = details
  const { cluster } = stage
  await stage.run(`kubectl create role lock --verb=patch --resource=configmaps
          kubectl create rolebinding lock --role=lock --serviceaccount=${namespace}:default`)
  await stage.apply(configMap('lock', {}), deployment(front, image(front), { replicas: 1 }), service(front))
  await openForCustomers(stage)
  const names = followers(stage)
  const earlier = names[first]!
  const later = names[1 - first]!
  if (cause === 'never-catches-up') {
    stage.note(`${earlier} is switched off.`)
    await cluster.play({ type: 'stop', component: earlier })
    await cluster.run(120_000)
    stage.note(`${earlier} is back.`)
    await cluster.play({ type: 'start', component: earlier })
    await cluster.run(10_000)
  }
  stage.note(`${later} is switched off.`)
  await cluster.play({ type: 'stop', component: later })
  await cluster.run(20_000)
}

async function check(stage: IncidentStage): Promise<void> {
  const { cluster } = stage
  await demandTraffic(stage, 20_000, 'With one member of etcd down')
  const applied = [...cluster.raftStatus().values()].map(({ appliedIndex }) => appliedIndex)
  demand(Math.max(...applied) - Math.min(...applied) < 10, 'A member of etcd that runs is far behind the leader.')
  await cluster.play({ type: 'stop', component: followers(stage)[0]! })
  await cluster.run(5_000)
  const isLeading = [...cluster.raftStatus().values()].some(({ role }) => role === 'leader')
  demand(!isLeading, 'With two members down, the third still calls itself the leader.')
}

function pathOf(details: Details): Explanation['path'] {
  const bug = bugOf(details)
  return [
    {
      command: 'npm run cluster -- status',
      shows: 'down',
      meaning: 'One member of etcd is down. Two of three are a quorum, so that is no reason.',
    },
    { command: 'etcdctl endpoint status', shows: 'TERM', meaning: bug.meaning },
  ]
}

const endpointStatus: Command = (_args, { cluster, out, err }) => {
  const members = cluster.components.filter(({ program }) => program === 'etcd')
  const rows = members.flatMap(({ name }) => {
    const status = cluster.raftStatus().get(name)
    if (!status) err(`Failed to get the status of endpoint ${name} (context deadline exceeded)\n`)
    return status
      ? [[name, status.role === 'leader', status.term, status.commitIndex, status.appliedIndex].map(String)]
      : []
  })
  out(table([['ENDPOINT', 'IS LEADER', 'RAFT TERM', 'RAFT INDEX', 'RAFT APPLIED INDEX'], ...rows]))
  return rows.length === members.length ? 0 : 1
}

/** It serves only while it holds a lock, which it renews through the API server. */
function lockHolder(): PretendImage {
  return app({
    serve(container, ordinary) {
      const { clock, pod } = container
      const client = container.client()
      const lock = { namespace: pod.metadata.namespace!, name: 'lock' }
      let renewedMs = clock.now()
      repeat(container, RENEW_MS, async () => {
        await client.patch(resources.configMaps, lock, 'application/merge-patch+json', {
          data: { renewed: `${clock.now()}` },
        })
        renewedMs = clock.now()
      })
      return (request) =>
        request.path === '/' && clock.now() - renewedMs > LOCK_MS
          ? { status: 503, body: 'could not renew the lock in the ConfigMap "lock" in time' }
          : ordinary(request)
    },
  })
}
