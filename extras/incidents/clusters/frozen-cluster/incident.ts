/** etcd is out of space. Pods keep serving, but nothing can be changed, not even the program that fills it. */
import { resources } from '#kit/api/resources.ts'
import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandReplicas, demandTraffic, openForCustomers, waitUntil } from '../../parts/demands.ts'
import { deployment, namespaceNamed, patchCommand, service } from '../../parts/manifests.ts'
import { demandLeastRights } from '../../parts/rights.ts'
import { EtcdSpace, QUOTA_BYTES } from './etcd-space.ts'
import { describeMaintenance, maintenanceActions, maintenanceCommands } from './etcdctl.ts'
import { exporter, isSnapshot, SNAPSHOT_BYTES, snapshot } from './exporter.ts'

/** The API server compacts every five minutes, to the revision of five minutes before. */
const HISTORY_MS = 600_000
const WATCHED_MS = 130_000
/** The report allows ten minutes between two snapshots. */
const MAX_INTERVAL_MS = 605_000
const DAY_MS = 86_400_000

type Cause = 'too-often' | 'keeps-all' | 'cannot-delete'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'frozen-cluster',
  title: 'Nothing can be changed',
  kind: 'cluster',
  minutes: 45,
  lab: 1,
  causes: ['too-often', 'keeps-all', 'cannot-delete'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, newTag, image, route, tool, space, release } = details
  const story = storyOf(details)
  return {
    namespace,
    report: `${front} shows wrong prices, and the fix is ready. But this command fails, and so does every other
change:

    ${release}

Get the fix out, and see to it that the cluster stays writable. The other teams need their programs. What these save,
they must still save at least every ten minutes, and at no moment may their newest data be deleted. No service
account may have more rights than its work needs.`,
    hints: [
      'The error comes from behind the API server. Ask etcd itself: `etcdctl endpoint status` and `etcdctl alarm ' +
        'list`.',
      'A full etcd still reads, and deletes an object that needs no update first. Space comes back in three ' +
        'steps: compact the history, defragment the file, disarm the alarm. But what filled it? See `etcdctl get ' +
        '/registry --prefix --keys-only`, and the logs of the pods in other namespaces.',
      story.cause,
    ],
    cluster: {
      images: { [image(front)]: app(), [image(front, newTag)]: app(), [image(tool)]: exporter },
      wrapStore: (store) => space.wrap(store),
      actions: maintenanceActions(space),
    },
    commands: maintenanceCommands(space),
    describeMove: describeMaintenance,
    routes: [route(`${front} ${newTag}`)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    debrief: debriefOf(details),
    ...repairsOf(details),
  }
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const { front, newTag, image } = company
  const [team, tool] = random.pick([
    ['pricing', 'price-backup'],
    ['backoffice', 'archivist'],
  ] as const)
  const space = new EtcdSpace()
  const target = `deployment ${tool} -n ${team}`
  const release = `kubectl set image deployment ${front} ${front}=${image(front, newTag)}`
  const makeRoom =
    `etcdctl compact $(etcdctl endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d: -f2)\netcdctl ` +
    'defrag\netcdctl alarm disarm'
  const listOldest = `kubectl get configmaps -n ${team} -l kind=snapshot -o name | head -n 35`
  const deleteOld = `kubectl delete $(${listOldest}) -n ${team} --context=incident`
  const snapshots = ({ cluster }: IncidentStage) =>
    cluster
      .list(resources.configMaps, team)
      .map(({ metadata }) => metadata.name)
      .filter(isSnapshot)
  const pile = { ageHours: 0, isNewestDeleted: false }
  /** Adds snapshots from the past, as time would. */
  async function pileUp({ cluster }: IncidentStage, untilBytes: number): Promise<void> {
    while (space.presentBytes < untilBytes) {
      const old = snapshot(team, cluster.clock.now() - DAY_MS - ++pile.ageHours * 3_600_000)
      if (!(await cluster.client.create(resources.configMaps, old).catch(() => undefined))) return
    }
  }
  return { ...company, cause, team, tool, space, target, release, makeRoom, deleteOld, snapshots, pile, pileUp }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, team, tool, target, makeRoom, deleteOld } = details
  return {
    'too-often': {
      cause:
        `${tool} writes a large ConfigMap every second, not every minute. It deletes the old ones, but etcd ` +
        'keeps them as history until the next compaction, and that filled its quota.',
      shows: 'every 1s',
      repair: `${makeRoom}\nkubectl set env ${target} INTERVAL_SECONDS=60`,
    },
    'keeps-all': {
      cause:
        `${tool} writes a large ConfigMap every minute, and with KEEP=0 it never deletes one. They filled the ` +
        'quota of etcd.',
      shows: 'keeping all',
      repair: `${deleteOld}\n${makeRoom}\nkubectl set env ${target} KEEP=3`,
    },
    'cannot-delete': {
      cause:
        `${tool} writes a large ConfigMap every minute. It tries to delete the old ones, but its Role does not ` +
        'allow that. They filled the quota of etcd.',
      shows: 'cannot delete',
      repair: `${deleteOld}\n${makeRoom}\n${patchCommand(`role ${tool} -n ${team}`, '/rules/0/verbs/-', 'delete')}`,
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, image, team, tool, space, snapshots, pile, pileUp } = details
  const { cluster } = stage
  await stage.apply(namespaceNamed(team), deployment(front, image(front)), service(front))
  const verbs = cause === 'cannot-delete' ? 'create,list' : 'create,list,delete'
  await stage.run(`kubectl create serviceaccount ${tool} -n ${team}
kubectl create role ${tool} -n ${team} --resource=configmaps --verb=${verbs}
kubectl create rolebinding ${tool} -n ${team} --role=${tool} --serviceaccount=${team}:${tool}`)
  if (cause !== 'too-often') await pileUp(stage, space.presentBytes + 5 * SNAPSHOT_BYTES)
  const env = { INTERVAL_SECONDS: cause === 'too-often' ? '1' : '60', KEEP: cause === 'keeps-all' ? '0' : '3' }
  await stage.apply(
    deployment(tool, image(tool), { replicas: 1, namespace: team, env, pod: { serviceAccountName: tool } }),
  )
  await openForCustomers(stage)
  if (cause !== 'too-often') {
    stage.note(`The snapshots of ${tool} pile up.`)
    await pileUp(stage, QUOTA_BYTES)
  }
  await waitUntil(stage, () => space.hasAlarm, 300_000)
  stage.note('etcd raises the alarm NOSPACE.')
  await cluster.run(5_000)
  cluster.journal.onWrite(({ verb, resource, namespace: place, name }) => {
    const isDeleted = verb === 'delete' && resource === 'configmaps' && place === team && isSnapshot(name)
    // A snapshot has its time in its name.
    if (isDeleted && snapshots(stage).every((other) => other < name)) pile.isNewestDeleted = true
  })
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front, image, team, tool, space, snapshots, pile, pileUp } = details
  const { cluster } = stage
  demand(!pile.isNewestDeleted, `The newest snapshot of the team ${team} was deleted. Start the incident again.`)
  demand(!space.hasAlarm, 'The cluster refuses changes.')
  await demandReplicas(stage, front, 2)
  await demandReplicas(stage, `${team}/${tool}`, 1)
  await demandTraffic(stage, 2_000)
  // Some time later, the history is compacted, and more snapshots have come.
  await space.compact(space.revision)
  await pileUp(stage, 0.6 * QUOTA_BYTES)
  const beganMs = cluster.elapsedMs
  const writtenBefore = space.writtenBytes
  const before = snapshots(stage)
  const hasWritten = () => snapshots(stage).some((name) => !before.includes(name))
  await waitUntil(stage, () => space.hasAlarm, WATCHED_MS)
  await waitUntil(stage, () => space.hasAlarm || hasWritten(), MAX_INTERVAL_MS - WATCHED_MS)
  // The program deletes old snapshots after it has written a new one.
  await cluster.run(1_000)
  demand(!space.hasAlarm, 'Within minutes, the cluster refuses changes again.')
  const history = ((space.writtenBytes - writtenBefore) * HISTORY_MS) / (cluster.elapsedMs - beganMs)
  demand(
    space.presentBytes + history < QUOTA_BYTES,
    'At this rate of writes, the cluster will refuse changes again within ten minutes.',
  )
  demand(hasWritten(), `The team ${team} has got no new data in ten minutes.`)
  demand(
    snapshots(stage).length <= before.length,
    'The stored data keeps growing, so the cluster will refuse changes again.',
  )
  await demandLeastRights(stage, {
    image: image(tool),
    account: `${team}:${tool}`,
    namespace: team,
    rule: {
      verbs: ['get', 'list', 'watch', 'create', 'delete', 'deletecollection'],
      apiGroups: [''],
      resources: ['configmaps'],
    },
  })
}

function debriefOf(details: Details): Explanation {
  const { cause, team, tool, release } = details
  const story = storyOf(details)
  return {
    cause: story.cause,
    path: [
      { command: release, shows: 'database space exceeded', meaning: 'etcd refuses the write.' },
      {
        command: 'etcdctl endpoint status',
        shows: 'NOSPACE',
        meaning: 'Its file has reached the quota, and the alarm is on.',
      },
      {
        command: 'etcdctl get /registry/configmaps --prefix --keys-only',
        shows: 'snapshot-',
        meaning: `Somebody keeps snapshots in ConfigMaps of ${team}.`,
      },
      {
        command: `kubectl logs deployment/${tool} -n ${team}`,
        shows: story.shows,
        meaning: 'This program writes them, and its log says what is wrong.',
      },
    ],
    inPowerShell:
      'Read the revision from `etcdctl endpoint status`, and type it after `etcdctl compact`.' +
      (cause === 'too-often' ? '' : ' In the place of `head -n 35`, write `Select-Object -First 35`.'),
    prevention:
      'Alert on the size of etcd long before its quota, and on the rate of writes. Give each namespace a quota ' +
      "of objects. Large data belongs in a volume or an object store, not in the cluster's database.",
    inRealClusters:
      'The scheduler and the controller manager cannot renew their Leases there, and exit ten seconds after ' +
      'etcd is full. `kubectl delete pod` fails, too, because a graceful deletion begins with an update.',
    step: '1.7',
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, target, release, makeRoom, deleteOld } = details
  const story = storyOf(details)
  return {
    repairs: { 'make room, and stop the flood': `${story.repair}\n${release}` },
    wrongRepairs: {
      'too-often': { 'only make room': `${makeRoom}\n${release}` },
      'keeps-all': {
        'only make room': `${deleteOld}\n${makeRoom}\n${release}`,
        'only disarm the alarm': 'etcdctl alarm disarm',
      },
      'cannot-delete': {
        'scale it to zero': `${deleteOld}\n${makeRoom}\nkubectl scale ${target} --replicas=0\n${release}`,
      },
    }[cause] as Record<string, string>,
  }
}
