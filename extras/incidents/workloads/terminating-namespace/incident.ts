/**
 * A namespace stays Terminating. A finalizer is a promise of some controller, and the question is why that controller
 * does not keep it.
 */
import { resources } from '#kit/api/resources.ts'
import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandCommand, openForCustomers, waitUntil } from '../../parts/demands.ts'
import { CONTAINER, deployment, namespaceNamed, patchCommand, service } from '../../parts/manifests.ts'
import { demandLeastRights } from '../../parts/rights.ts'
import { DATABASES, type DatabaseServer, DEFINITION, databaseIn, FINALIZER, GROUP, operator } from './operator.ts'

const passwordFrom = (secretName: string) => ({
  name: 'ARCHIVE_PASSWORD',
  valueFrom: { secretKeyRef: { name: secretName, key: 'password' } },
})

const isGone = (stage: IncidentStage, gone: string) =>
  waitUntil(stage, () => !stage.cluster.get(resources.namespaces, gone), 60_000)

type Cause = 'scaled-down' | 'rights' | 'password' | 'not-watched'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'terminating-namespace',
  title: 'A namespace stays Terminating',
  kind: 'workload',
  minutes: 25,
  lab: 4,
  causes: ['scaled-down', 'rights', 'password', 'not-watched'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, image, route, preview, name, server } = details
  const story = storyOf(details)
  return {
    namespace,
    report: `Each pull request gets a preview: a namespace with a database. The pipeline deleted ${preview}, but
the namespace is still there, and it blocks the next preview. Customers notice nothing, so far.

Get rid of it. Like every preview, it must leave its data in the archive, and no database behind that we pay for. The
next preview must go away without you. No service account may have more rights than its work needs.`,
    hints: [
      'A namespace goes when it is empty. Its conditions say what is left: `kubectl describe namespace ' +
        `${preview}\`. \`kubectl get all\` does not show every kind.`,
      'A finalizer means that some controller has work to do first. Which one is it, where does it run, and what ' +
        'does it log?',
      story.cause,
    ],
    cluster: { images: { [image(front)]: app(), [image(name)]: operator(server) } },
    routes: [route(front)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    debrief: debriefOf(details),
    ...repairsOf(details),
  }
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const preview = `preview-${100 + random.below(800)}`
  const platform = random.pick(['platform', 'infra'])
  const name = random.pick(['db-operator', 'data-controller'])
  const server: DatabaseServer = { password: `key-${random.below(1e6)}`, databases: new Set(), archived: new Set() }
  const target = `deployment ${name} -n ${platform}`
  return { ...company, cause, preview, platform, name, server, target }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, platform, name, target } = details
  const setVerbs = (...verbs: string[]) => patchCommand(`clusterrole ${name}`, '/rules/0/verbs', verbs)
  const logs = `kubectl logs deployment/${name} -n ${platform}`
  return {
    'scaled-down': {
      change: `kubectl scale ${target} --replicas=0`,
      cause: `${name} must archive the database and then remove its finalizer. Somebody scaled it to zero.`,
      next: {
        command: 'kubectl get deployments -A',
        shows: '0/0',
        meaning: `${name}, whose finalizer it is, has no pods.`,
      },
      repair: `kubectl scale ${target} --replicas=1`,
    },
    rights: {
      change: setVerbs('get', 'list', 'watch'),
      cause:
        `${name} has archived the database, but may not remove its finalizer: its ClusterRole has lost the verb ` +
        'patch.',
      next: {
        command: logs,
        shows: 'cannot patch',
        meaning: 'The API server refuses the write that would remove the finalizer.',
      },
      repair: setVerbs('get', 'list', 'watch', 'patch'),
    },
    password: {
      change: patchCommand(target, `${CONTAINER}/env`, [passwordFrom('archive-2025')]),
      cause:
        `${name} cannot archive the database, so it keeps its finalizer. It reads the expired password in the ` +
        'Secret archive-2025, not that in archive-2026.',
      next: {
        command: logs,
        shows: 'refuses ARCHIVE_PASSWORD',
        meaning: 'Its password is refused. Its namespace has a newer Secret.',
      },
      repair: patchCommand(target, `${CONTAINER}/env`, [passwordFrom('archive-2026')]),
    },
    'not-watched': {
      change: `kubectl set env ${target} WATCH_NAMESPACES=prod-`,
      cause: `${name} must remove the finalizer. Since somebody set WATCH_NAMESPACES=prod-, it ignores the previews.`,
      next: {
        command: logs,
        shows: 'begin with "prod-"',
        meaning: 'It runs without an error, but does not look at this namespace.',
      },
      repair: `kubectl set env ${target} WATCH_NAMESPACES-`,
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { front, image, preview, platform, name, server } = details
  const story = storyOf(details)
  const secret = (secretName: string, password: string) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: secretName, namespace: platform },
    stringData: { password },
  })
  await stage.apply(
    DEFINITION,
    namespaceNamed(platform),
    namespaceNamed(preview),
    secret('archive-2025', 'expired'),
    secret('archive-2026', server.password),
  )
  await stage.run(`kubectl create serviceaccount ${name} -n ${platform}
kubectl create clusterrole ${name} --verb=get,list,watch,patch --resource=databases.${GROUP}
kubectl create clusterrolebinding ${name} --clusterrole=${name} --serviceaccount=${platform}:${name}`)
  await stage.apply(
    deployment(front, image(front)),
    service(front),
    databaseIn(preview),
    deployment(name, image(name), {
      replicas: 1,
      namespace: platform,
      pod: { serviceAccountName: name },
      container: { env: [passwordFrom('archive-2026')] },
    }),
  )
  await openForCustomers(stage)
  stage.note(`Somebody runs: ${story.change}`)
  await stage.run(`${story.change}; sleep 10`)
  stage.note(`The pipeline deletes ${preview}.`)
  await stage.run(`kubectl delete namespace ${preview} --wait=false; sleep 20`)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { image, preview, platform, name, server } = details
  demand(await isGone(stage, preview), `The namespace ${preview} is still there after a minute.`)
  demand(
    server.archived.has(preview),
    `The database of ${preview} was not archived, and still runs outside the cluster. Start the incident again.`,
  )
  const forgotten = [...server.databases].find((each) => stage.cluster.list(DATABASES, each).length === 0)
  demand(
    !forgotten || stage.rules < 3,
    `The database of ${forgotten} was not archived, and still runs outside the cluster. Start the incident again.`,
  )
  // Its number begins with another digit than that of any first preview.
  const next = 'preview-901'
  await demandCommand(
    stage,
    `echo '${JSON.stringify(databaseIn(next))}' > next.json; kubectl create namespace ${next} && kubectl ` +
      'create -f next.json',
    'The next preview cannot be created',
  )
  await stage.attempt(`sleep 6; kubectl delete namespace ${next} --wait=false`)
  demand(await isGone(stage, next), 'The next preview stays Terminating, too.')
  demand(server.archived.has(next), 'The next preview goes, but its database is not archived.')
  await demandLeastRights(stage, {
    image: image(name),
    account: `${platform}:${name}`,
    rule: {
      verbs: ['get', 'list', 'watch', 'patch', 'update'],
      apiGroups: [GROUP],
      resources: ['databases', 'databases/status', 'databases/finalizers'],
    },
  })
}

function debriefOf(details: Details): Explanation {
  const { cause, preview, name } = details
  const story = storyOf(details)
  return {
    cause: story.cause,
    path: [
      {
        command: `kubectl describe namespace ${preview}`,
        shows: FINALIZER,
        meaning: 'A Database is left, and a finalizer keeps it.',
      },
      { command: 'kubectl get deployments -A', shows: name, meaning: `${name} is the controller of that kind.` },
      ...(cause === 'scaled-down' ? [] : [story.next]),
    ],
    prevention:
      'Alert on objects that have been deleting for long. To remove a finalizer by hand skips the work that it ' +
      'stands for: do that only after you have done the work yourself.',
    step: '4.8',
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, preview, target } = details
  const story = storyOf(details)
  const strip = patchCommand(`database main -n ${preview}`, '/metadata/finalizers')
  return {
    repairs: { 'let the operator finish': story.repair },
    wrongRepairs: {
      'remove the finalizer': strip,
      ...(cause === 'password' && { 'restart the operator': `kubectl rollout restart ${target}` }),
      ...(cause === 'not-watched' && {
        'watch only this preview': `kubectl set env ${target} WATCH_NAMESPACES=${preview}`,
      }),
    },
  }
}
