/**
 * A new version is in CrashLoopBackOff. Its last state and its previous log tell who ended it: the program, the kernel
 * or the kubelet.
 */

import { type AppOptions, app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import type { Explanation, Incident, IncidentScenario, IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandNewPods, demandReplicas, openForCustomers } from '../../parts/demands.ts'
import { Servers } from '../../parts/guards.ts'
import { CONTAINER, configMap, deployment, httpProbe, patchCommand, service } from '../../parts/manifests.ts'

type Cause = 'variable' | 'file' | 'memory' | 'slow-start'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'crash-loop',
  title: 'The new version keeps restarting',
  kind: 'workload',
  minutes: 15,
  lab: 5,
  causes: ['variable', 'file', 'memory', 'slow-start'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const {
    cause,
    namespace,
    front,
    back,
    requests,
    oldTag,
    newTag,
    image,
    route,
    variable,
    database,
    folder,
    memoryMi,
    startSeconds,
    servers,
    schema,
  } = details
  const story = storyOf(details)
  const newVersion: AppOptions = {
    variable: {
      whyNotStart: ({ env }) => {
        if (!env[variable]) return `no database is configured: ${variable} is not set`
        return env[variable] === database ? undefined : `cannot connect to the database ${env[variable]}`
      },
    } satisfies AppOptions,
    file: {
      whyNotStart: ({ files }) =>
        files.has(`${folder}/settings.yaml`) ? undefined : `open ${folder}/settings.yaml: no such file or directory`,
    } satisfies AppOptions,
    memory: { memoryMi, starting: `loading the index into memory (about ${memoryMi - 30} MiB)` },
    'slow-start': { startSeconds, starting: `warming the cache, which takes about ${startSeconds} seconds` },
  }[cause]
  return {
    namespace,
    report: `We released ${back} ${newTag} a minute ago, and since then all ${requests} fail. It ran fine on the
developer's laptop.

The release has migrated the database, so there is no way back to ${oldTag}. Get ${newTag} running, with two
replicas, so that new pods start within a minute. Our rules hold also today: a server of ${back} that hangs is
restarted within two minutes, and one that leaks memory is killed before it has 4 GiB.`,
    hints: [
      `The pods of ${back} start, and end again. Find out who ends them: the program itself, the kernel, or the ` +
        'kubelet.',
      '`kubectl describe pod NAME` shows the last state, with its reason and exit code, and the events. `kubectl logs ' +
        '--previous` shows what the last container said.',
      story.cause,
    ],
    cluster: {
      images: {
        [image(front)]: app({ calls: 'BACKEND_URL' }),
        [image(back)]: app({ whyNotStart: () => (schema.isMigrated ? 'the database has a newer schema' : undefined) }),
        [image(back, newTag)]: servers.track(app(newVersion)),
      },
    },
    routes: [route(back)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    debrief: debriefOf(details),
    ...repairsOf(details),
  }
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const { back } = company
  const variable = random.pick(['DATABASE_URL', 'POSTGRES_URL'])
  const database = `postgres://db-${1 + random.below(9)}.example/${back}`
  const folder = random.pick([`/etc/${back}`, '/app/config'])
  const memoryMi = 150 + 10 * random.below(20)
  const startSeconds = 22 + random.below(8)
  const target = `deployment ${back}`
  const servers = new Servers()
  const schema = { isMigrated: false }
  return { ...company, cause, variable, database, folder, memoryMi, startSeconds, target, servers, schema }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, newTag, variable, database, folder, memoryMi, startSeconds, target } = details
  return {
    variable: {
      cause:
        `Version ${newTag} reads the address of its database from ${variable}. The Deployment still calls that ` +
        'variable DB_URL.',
      ended: { shows: 'Exit Code:    1', meaning: 'The program ended by itself, so its log should say why.' },
      logged: {
        shows: `${variable} is not set`,
        meaning: 'It misses a variable. The pod has its value under another name.',
      },
      repair: `kubectl set env ${target} ${variable}=${database}`,
    },
    file: {
      cause: `Version ${newTag} looks for its settings in ${folder}. The Deployment still mounts them at /config.`,
      ended: { shows: 'Exit Code:    1', meaning: 'The program ended by itself, so its log should say why.' },
      logged: { shows: 'no such file', meaning: 'It misses a file. The pod has that file in another folder.' },
      repair: patchCommand(target, `${CONTAINER}/volumeMounts/0/mountPath`, folder),
    },
    memory: {
      cause: `Version ${newTag} needs ${memoryMi} MiB of memory. Its limit is 128Mi, so the kernel kills it.`,
      ended: { shows: 'OOMKilled', meaning: 'The kernel killed it at its memory limit.' },
      logged: {
        shows: 'loading the index',
        meaning: 'The log just ends, because a killed program cannot say anything.',
      },
      repair: `kubectl set resources ${target} --requests=memory=384Mi --limits=memory=384Mi`,
    },
    'slow-start': {
      cause:
        `Version ${newTag} needs ${startSeconds} seconds before it listens. The liveness probe gives up after 9, ` +
        'and the kubelet restarts it.',
      ended: {
        shows: 'Liveness probe failed',
        meaning: 'The kubelet ends it, because nothing answers the liveness probe.',
      },
      logged: { shows: 'warming the cache', meaning: 'There is no error. The program was still starting.' },
      repair: patchCommand(target, `${CONTAINER}/startupProbe`, httpProbe({ periodSeconds: 2, failureThreshold: 30 })),
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { front, back, oldTag, newTag, image, database, schema } = details
  const release = (tag: string) =>
    deployment(back, image(back, tag), {
      env: { DB_URL: database },
      spec: { strategy: { type: 'Recreate' } },
      pod: { volumes: [{ name: 'settings', configMap: { name: back } }] },
      container: {
        volumeMounts: [{ name: 'settings', mountPath: '/config' }],
        resources: { requests: { cpu: '100m', memory: '64Mi' }, limits: { memory: '128Mi' } },
        livenessProbe: httpProbe({ initialDelaySeconds: 3, periodSeconds: 3 }),
      },
    })
  await stage.apply(
    configMap(back, { 'settings.yaml': 'currency: EUR\npageSize: 50\n' }),
    release(oldTag),
    service(back),
    deployment(front, image(front), { replicas: 1, env: { BACKEND_URL: `http://${back}/` } }),
    service(front),
  )
  await openForCustomers(stage)
  stage.note(`The database is migrated, and ${back} ${newTag} is released.`)
  schema.isMigrated = true
  await stage.apply(release(newTag))
  await stage.cluster.run(50_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { back, servers } = details
  await demandReplicas(stage, back, 2)
  await demandNewPods(stage, back, 2)
  await servers.demandRestartAfterHang(stage, back)
  await servers.demandKillAfterLeak(stage, back)
}

function debriefOf(details: Details): Explanation {
  const { cause, back } = details
  const story = storyOf(details)
  const lastLog = `kubectl logs deployment/${back} --previous`
  const describe = `kubectl describe pods -l app=${back} --show-events`
  return {
    cause: story.cause,
    path: [
      { command: 'kubectl get pods', shows: '0/1', meaning: `The pods of ${back} are not ready, and restart.` },
      { command: describe, ...story.ended },
      { command: lastLog, ...story.logged },
    ],
    prevention:
      'Release a program together with its manifest, and try both before production. With a rolling update, ' +
      'and a migration that the old version can live with, the old pods would have kept serving.',
    step: cause === 'slow-start' ? '5.9' : '5.4',
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, variable, target } = details
  const story = storyOf(details)
  return {
    repairs: { 'give it what it needs': story.repair },
    wrongRepairs: {
      variable: { 'set any value': `kubectl set env ${target} ${variable}=x` },
      file: { 'roll back': `kubectl rollout undo ${target}` },
      memory: { 'remove the limit': patchCommand(target, `${CONTAINER}/resources/limits`) },
      'slow-start': { 'remove the probe': patchCommand(target, `${CONTAINER}/livenessProbe`) },
    }[cause] as Record<string, string>,
  }
}
