/**
 * A rollout hangs, and the old pods keep serving. The new pod is stuck at one of four stations: admission, scheduling,
 * pull, probe.
 */

import { cpuMillicores } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { app, PORT } from '#shop/app.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import {
  activePods,
  deletePods,
  demandCommand,
  demandReplicas,
  demandTraffic,
  openForCustomers,
  podsOf,
  waitUntil,
} from '../../parts/demands.ts'
import { tryToCreate } from '../../parts/guards.ts'
import { CONTAINER, deployment, httpProbe, patchCommand, service } from '../../parts/manifests.ts'

const MAX_MILLICORES = 6_000
const REPLICAS = 3
/** A pod that never listens is watched for this time. It is longer than a probe may wait in a timely release. */
const BROKEN_RELEASE_MS = 30_000

type Cause = 'quota' | 'no-node' | 'tag' | 'probe'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'stuck-rollout',
  title: 'A rollout hangs',
  kind: 'workload',
  minutes: 20,
  lab: 4,
  causes: ['quota', 'no-node', 'tag', 'probe'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { cause, namespace, front, newTag, image, route, page, adminPort, pushed, newRelease } = details
  const story = storyOf(details)
  const newVersion = app({
    serve(container, ordinary) {
      if (cause === 'probe') {
        container.listen(adminPort, ordinary)
        container.log(`serving /healthz on :${adminPort}`)
      }
      return (request) => {
        if (request.path === `/${page}`) return { status: 200, body: page }
        return cause === 'probe' && request.path === '/healthz' ? { status: 404, body: 'not found' } : ordinary(request)
      }
    },
  })
  const newImage: PretendImage = (container) =>
    newRelease.isBroken ? container.log('starting') : newVersion(container)
  return {
    namespace,
    report: `We released ${front} ${newTag} with the new page /${page}, and the newsletter about it is out. But the
page is still "not found", and the pipeline just waits. Its log is in build.log.

Finish the rollout, with all ${REPLICAS} replicas. The next release must get through by itself within a minute,
without a failed request. And the guards must still work: a release that never starts to listen costs no request, a
quota keeps the namespace from requesting more than six CPUs, and pods that must not share a node never do.`,
    hints: [
      'A Deployment makes a ReplicaSet, which makes pods, which get a node, an image, and at last become ready. ' +
        'How far did the new version get?',
      'Compare `kubectl get replicasets` with `kubectl get pods`, and read the events of the last object that ' +
        'exists. Why do the old pods not make room?',
      story.cause,
    ],
    files: {
      'build.log': [
        '[1/4] test    212 passed',
        '[2/4] build   done',
        `[3/4] push    ${image(front, pushed)}`,
        `[4/4] deploy  Waiting for deployment "${front}" rollout to finish...`,
        '',
      ].join('\n'),
    },
    cluster: { images: { [image(front)]: app(), [image(front, pushed)]: newImage } },
    routes: [route(front), { name: page, url: `http://${front}.${namespace}/${page}`, expect: page }],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    debrief: debriefOf(details),
    ...repairsOf(details),
  }
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const { front, newTag } = company
  const page = random.pick(['vouchers', 'reviews', 'reminders'])
  const adminPort = random.pick([8081, 9000, 9090])
  const millicores = random.pick([200, 250, 400])
  const pushed = cause === 'tag' ? random.pick([`v${newTag}`, `${newTag}-1`]) : newTag
  const target = `deployment ${front}`
  const newRelease = { isBroken: false }
  return { ...company, cause, page, adminPort, millicores, pushed, target, newRelease }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, front, newTag, image, adminPort, pushed, target } = details
  const replaceInPlace = patchCommand(target, '/spec/strategy/rollingUpdate', { maxSurge: 0, maxUnavailable: 1 })
  return {
    quota: {
      cause:
        `The rollout adds a pod before it removes one. The ResourceQuota has room for exactly ${REPLICAS}, so ` +
        'the API server refuses the fourth.',
      event: 'exceeded quota',
      meaning: 'The new ReplicaSet may not create its pod. The event is on the ReplicaSet, because there is no pod.',
      repair: `${replaceInPlace}\nkubectl rollout restart ${target}`,
    },
    'no-node': {
      cause:
        `The rollout adds a pod before it removes one. No two pods of ${front} may share a node, and each of the ` +
        'three nodes has an old one.',
      event: 'anti-affinity',
      meaning: 'The new pod fits on no node while all old pods run.',
      repair: replaceInPlace,
    },
    tag: {
      cause:
        `The Deployment names the tag ${newTag}, but the build pushed ${pushed}. The kubelet cannot pull the ` +
        'image.',
      event: 'not found',
      meaning: 'The registry has no such tag. build.log shows the one that was pushed.',
      repair: `kubectl set image ${target} ${front}=${image(front, pushed)}`,
    },
    probe: {
      cause:
        `Version ${newTag} serves /healthz on port ${adminPort}. The readiness probe still asks port ${PORT}, so ` +
        'the new pod never becomes ready.',
      event: 'statuscode: 404',
      meaning: 'The new pod runs, but fails its readiness probe. Its log says where /healthz is now.',
      repair: patchCommand(target, `${CONTAINER}/readinessProbe/httpGet`, httpProbe({}, '/healthz', adminPort).httpGet),
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, oldTag, newTag, image, millicores } = details
  const apart = { labelSelector: { matchLabels: { app: front } }, topologyKey: 'kubernetes.io/hostname' }
  const release = (tag: string) =>
    deployment(front, image(front, tag), {
      replicas: REPLICAS,
      spec: { strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } },
      container: { resources: { requests: { cpu: `${millicores}m`, memory: '64Mi' } } },
      pod:
        cause === 'no-node'
          ? { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } } }
          : {},
    })
  const pods = cause === 'quota' ? REPLICAS : 2 * REPLICAS
  await stage.run(`kubectl create quota budget --hard=requests.cpu=${pods * millicores}m; sleep 1`)
  await stage.apply(release(oldTag), service(front))
  await openForCustomers(stage)
  stage.note(`${front} ${newTag} is released.`)
  await stage.apply(release(newTag))
  await stage.cluster.run(30_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, target, newRelease } = details
  await demandReplicas(stage, front, REPLICAS)
  await demandTraffic(stage, 5_000)
  const nextRelease = async () => {
    await demandCommand(stage, `kubectl rollout restart ${target}`, 'The next release does not start')
    await demandReplicas(stage, front, REPLICAS, 'In the next release')
  }
  await demandTraffic(stage, nextRelease, 'In the next release')
  await demandQuota(stage)
  newRelease.isBroken = true
  await demandCommand(stage, `kubectl rollout restart ${target}`, 'The next release does not start')
  await demandTraffic(stage, BROKEN_RELEASE_MS, 'In a release that never starts to listen')
  if (cause === 'no-node') await demandSeparateNodes(stage, front)
}

function debriefOf(details: Details): Explanation {
  const { front } = details
  const story = storyOf(details)
  return {
    cause: story.cause,
    path: [
      {
        command: 'kubectl get replicasets',
        shows: front,
        meaning:
          'The new ReplicaSet wants one pod, and has none that is ready. With maxUnavailable 0, no old pod may go.',
      },
      { command: 'kubectl events --types=Warning', shows: story.event, meaning: story.meaning },
    ],
    prevention:
      'The rolling update did its job: the old version kept serving. But Kubernetes never gives up or rolls ' +
      'back. Let the pipeline wait with a timeout, and alert on the condition Progressing.',
    step: '4.5',
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, front, target } = details
  const story = storyOf(details)
  return {
    repairs: {
      'let the new pod through': story.repair,
      ...(cause === 'quota' && {
        'raise the quota': [
          patchCommand('quota budget', '/spec/hard/requests.cpu', '2'),
          `kubectl rollout restart ${target}`,
        ].join('\n'),
      }),
    },
    wrongRepairs: {
      quota: {
        'delete the quota': 'kubectl delete quota budget',
        'scale down': `kubectl scale ${target} --replicas=2`,
      },
      'no-node': {
        'recreate all pods': patchCommand(target, '/spec/strategy', { type: 'Recreate' }),
        'delete the pods': `kubectl delete pods -l app=${front}`,
      },
      tag: { 'roll back': `kubectl rollout undo ${target}` },
      probe: { 'remove the probe': patchCommand(target, `${CONTAINER}/readinessProbe`) },
    }[cause] as Record<string, string>,
  }
}

/** With the pods that exist, this one exceeds six CPUs. */
async function demandQuota(stage: IncidentStage): Promise<void> {
  if (stage.rules >= 3) {
    // A quota also counts the old pods, until they are gone.
    const pods = () => stage.cluster.list(resources.pods, stage.namespace)
    await waitUntil(stage, () => pods().every(({ metadata }) => !metadata.deletionTimestamp), 60_000)
    await stage.cluster.run(2_000)
  }
  const requested = activePods(stage)
    .filter(({ metadata }) => metadata.namespace === stage.namespace)
    .flatMap(({ spec }) => spec?.containers ?? [])
    .reduce((sum, container) => sum + cpuMillicores(container.resources?.requests?.cpu ?? 0), 0)
  // With this pod, the namespace would request just over six CPUs.
  const millicores = stage.rules >= 3 ? Math.max(1, MAX_MILLICORES + 1 - requested) : MAX_MILLICORES
  const amounts = { cpu: `${millicores}m`, memory: '64Mi' }
  const containers = [{ name: 'greedy', image: 'busybox', resources: { requests: amounts, limits: amounts } }]
  const refusal = await tryToCreate(stage, { namespace: stage.namespace, name: 'greedy', spec: { containers } })
  demand(
    refusal?.includes('exceeded quota'),
    'No quota refuses a pod with which the namespace requests more than six CPUs.',
  )
}

/** All pods are replaced while only one node takes pods. Pods of different releases may share it. */
async function demandSeparateNodes(stage: IncidentStage, workload: string): Promise<void> {
  await stage.attempt('kubectl cordon -l kubernetes.io/hostname!=node-1')
  await deletePods(stage, podsOf(stage, workload))
  await stage.cluster.run(5_000)
  const places = podsOf(stage, workload)
    .filter(({ metadata, spec }) => spec?.nodeName && !metadata.deletionTimestamp)
    .map(({ metadata, spec }) => `${spec?.nodeName} ${metadata.labels?.['pod-template-hash']}`)
  demand(new Set(places).size === places.length, `When other nodes take no pods, two pods of ${workload} share a node.`)
}
