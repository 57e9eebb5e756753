/** A release fails, because the API server has stored something else than the manifest says. */
import type { Container, Deployment } from '#kit/api/objects.ts'
import { yamlText } from '#kit/yaml.ts'
import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { containerOf, demandCommand, demandReplicas, demandTraffic, openForCustomers } from '../../parts/demands.ts'
import { deployment, httpProbe, service } from '../../parts/manifests.ts'
import { withBug } from '../with-bug.ts'

type Cause = 'lost-variable' | 'probe-timeout'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'works-in-staging',
  title: 'A release that works in staging fails here',
  kind: 'component',
  minutes: 40,
  lab: 2,
  causes: ['lost-variable', 'probe-timeout'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, requests, newTag, image, route, variable, isVariable, next } = details
  const bug = bugOf(details)
  const newProgram = app({
    starting: isVariable ? 'reading the settings' : 'the health check asks the database now, which takes 2 seconds',
    whyNotStart: (container) => (container.env[variable] ? undefined : `${variable} is not set`),
    serve: (_, ordinary) => (request) => ({
      ...ordinary(request),
      ...(!isVariable && request.path === '/healthz' && { ms: 2_000 }),
    }),
  })
  return withBug({
    namespace,
    component: 'kube-apiserver',
    mutant: bug.mutant,
    place: bug.place,
    mistake: bug.mistake,
    effect: bug.effect,
    report:
      `No ${requests} get through since we released ${front} ${newTag} with \`kubectl apply -f release.yaml\`. ` +
      'The new pods do not come up. The very same file works in staging, where we applied it over the same old ' +
      'version.',
    hints: [
      'Find out why the pods are not ready. Does that reason agree with release.yaml?',
      'Compare release.yaml with the pod, the ReplicaSet and the Deployment, as the cluster has them. Which is ' +
        'the first object that differs, and which component was the only one to touch it?',
    ],
    files: { 'release.yaml': yamlText(next) },
    cluster: { images: { [image(front)]: app(), [image(front, newTag)]: newProgram } },
    routes: [route(front)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    path: pathOf(details),
    prevention:
      'After a release, compare the stored object with the manifest. In tests of a server, read back what you ' +
      'have written.',
  })
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const { front, newTag, image } = company
  const variable = random.pick(['DATABASE_URL', 'CACHE_URL', 'QUEUE_URL'])
  const timeoutSeconds = 3 + random.below(2)
  const release = (tag: string, env: Record<string, string>, timeout?: number) =>
    deployment(front, image(front, tag), {
      env,
      spec: { strategy: { type: 'Recreate' } },
      container: { readinessProbe: httpProbe({ periodSeconds: 5, ...(timeout && { timeoutSeconds: timeout }) }) },
    }) as Deployment
  const env = { [variable]: 'tcp://10.0.0.7', LOG_LEVEL: 'info' }
  const isVariable = cause === 'lost-variable'
  const next = release(newTag, env, isVariable ? undefined : timeoutSeconds)
  return { ...company, cause, variable, timeoutSeconds, release, env, isVariable, next }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function bugOf(details: Details) {
  const { front, newTag, variable, timeoutSeconds, isVariable } = details
  return isVariable
    ? {
        mutant: '2.8/replaces-keyed-list',
        place: ['strategicMerge', 'patch/strategic-merge.ts'] as const,
        mistake: 'It replaces a list that has a merge key, and does not merge its items.',
        effect:
          'kubectl apply sends only what has changed: the name and the image of the container. So the container ' +
          'lost all other fields.',
        symptom: {
          command: `kubectl logs deployment/${front}`,
          shows: variable,
          meaning: `The program misses ${variable}, which the manifest has.`,
        },
        stored: 'resources: {}',
      }
    : {
        mutant: '2.4/probe-timeout-overwritten',
        place: ['probeWithDefaults', 'kinds/pod-defaults.ts'] as const,
        mistake: 'It puts the default of `timeoutSeconds` over the value that the user has set.',
        effect:
          `The health check of ${newTag} takes 2 seconds. The manifest allows ${timeoutSeconds}, but the kubelet ` +
          'was told 1.',
        symptom: {
          command: 'kubectl events --types=Warning',
          shows: 'deadline exceeded',
          meaning: `The probe times out, although the manifest allows ${timeoutSeconds} seconds.`,
        },
        stored: 'timeoutSeconds: 1',
      }
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { front, oldTag, newTag, release, env, next } = details
  await stage.apply(release(oldTag, env), service(front))
  await openForCustomers(stage)
  stage.note(`${front} ${newTag} is released. Its strategy is Recreate, so the old pods go first.`)
  await stage.apply(next)
  await stage.cluster.run(30_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front, newTag, variable, release } = details
  await demandReplicas(stage, front, 2)
  await demandTraffic(stage, 5_000)
  const summary = ({ env = [], readinessProbe }: Container) =>
    `the variables ${env.map(({ name }) => name).join(', ')} and a timeout of ` +
    `${readinessProbe?.timeoutSeconds ?? 'no'} seconds`
  const changed = { [variable]: 'tcp://10.0.0.8' }
  // The first release changes one item of a list inside a container, and the other item must stay.
  const releases = [
    { env: { ...details.env, ...changed }, timeout: 7 },
    { env: changed, timeout: undefined },
  ]
  for (const { env, timeout } of releases) {
    const manifest = JSON.stringify(release(newTag, env, timeout))
    await demandCommand(stage, `echo '${manifest}' | kubectl apply -f -`, 'The next release is refused')
    const stored = summary(containerOf(stage, front))
    const wanted = `the variables ${Object.keys(env).join(', ')} and a timeout of ${timeout ?? 1} seconds`
    demand(stored === wanted, `The next release should have ${wanted}. The stored Deployment has ${stored}.`)
  }
}

function pathOf(details: Details): Explanation['path'] {
  const { front } = details
  const bug = bugOf(details)
  return [
    bug.symptom,
    {
      command: `kubectl get deployment ${front} -o yaml`,
      shows: bug.stored,
      meaning:
        'Already the Deployment differs from the file. No controller writes its spec, so the API server has ' +
        'stored it wrongly.',
    },
  ]
}
